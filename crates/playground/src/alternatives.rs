//! The settings that a run can be compared with.

use highwater_assessment::changed::differing_settings;
use highwater_messages::Lang;
use highwater_protocol::{Generation, KafkaVersion};
use highwater_scenario::{Settings, Timeline};

/// The usual settings, other versions of Kafka and the previous settings. Each is named by how it differs from the run,
/// and no two play alike.
#[must_use]
pub fn alternatives(
    run: &Timeline,
    usual: Settings,
    previous: Option<Settings>,
    lang: Lang,
) -> Vec<(String, Settings)> {
    let (scenario, now) = (run.model(), &run.settings().with_fast_forward(None));
    let mut versions: Vec<KafkaVersion> = match run.last().kafka().release() {
        Some(_) => KafkaVersion::common().collect(),
        None => Generation::ALL.into_iter().rev().map(Into::into).collect(),
    };
    versions.retain(|it| !(it.uses_zookeeper() && run.last().config().is_combined));
    let candidates = [usual]
        .into_iter()
        .chain(versions.into_iter().map(|it| now.with_kafka(it)))
        .chain(previous);
    let mut distinct = vec![*now];
    for settings in candidates {
        if !distinct.iter().any(|it| scenario.plays_alike(it, &settings)) {
            distinct.push(settings);
        }
    }
    let with_acks = |it: &Settings| it.with_acks(scenario.effective_settings(it).acks());
    let name = |it| differing_settings(scenario, &with_acks(now), &with_acks(it), lang);
    distinct[1..].iter().map(|it| (name(it), *it)).collect()
}
