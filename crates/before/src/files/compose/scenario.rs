//! Writes a cluster as a scenario, and says where the playground differs from it.

use highwater_kafka_text::paste::blocks::is_name;
use highwater_kafka_text::paste::{MIN_ISR, UNCLEAN, VOTERS};
use highwater_phrase::{Lang, files as text};
use highwater_scenario::failures::{self, Failure};
use highwater_scenario::{format, parse};

use super::cluster::Cluster;
use super::topic::Topic;

const MAX_VOTERS: usize = 5;
const MAX_RACK_NAME: usize = 40;

/// `brokers=N` is a count below this, and an id from here on.
const MIN_SINGLE_ID: u32 = 101;

pub(super) fn write(
    cluster: &Cluster<'_>,
    topic: &Topic,
    notes: &mut Vec<String>,
    lang: Lang,
) -> Option<String> {
    let brokers: Vec<_> = cluster.brokers().collect();
    let ids = match brokers[..] {
        [only] if only.id < MIN_SINGLE_ID => {
            notes.extend((only.id != 0).then(|| text::single_broker(lang, only.id)));
            "1".into()
        }
        _ => brokers.iter().map(|it| it.id.to_string()).collect::<Vec<_>>().join(","),
    };
    let voters = cluster.voters.min(MAX_VOTERS);
    let mut options =
        format!("brokers={ids} generation={} controllers={voters}", cluster.generation);

    // In a scenario the combined nodes are the first brokers.
    let is_combined = brokers.iter().any(|it| it.is_controller);
    let is_exact = brokers.iter().enumerate().all(|(at, it)| it.is_controller == (at < voters));
    if is_combined {
        options += " process.roles=broker,controller";
        notes.extend((!is_exact).then(|| text::combined_first(lang, voters.min(brokers.len()))));
    }
    notes.extend((voters < cluster.voters).then(|| text::fewer_voters(lang, voters)));
    if cluster.uses_zookeeper {
        notes
            .extend((!cluster.generation.uses_zookeeper()).then(|| text::zookeeper_as_kraft(lang)));
    } else if brokers.iter().any(|it| it.service.settings.contains_key(VOTERS)) {
        options += " quorum=static";
    }

    let racks: Vec<&str> =
        brokers.iter().filter_map(|it| Some(&*it.service.get("broker.rack")?.text)).collect();
    let is_valid = |rack: &&str| rack.len() <= MAX_RACK_NAME && is_name(&rack.replace('/', "-"));
    if racks.len() == brokers.len() && racks.iter().all(is_valid) {
        options += &format!(" broker.rack={}", racks.join(","));
        notes.extend((!is_combined).then(|| text::controller_racks(lang)));
    } else if !racks.is_empty() {
        notes.push(text::racks_dropped(lang));
    }

    let Topic { name, min_isr, unclean, .. } = topic;
    let setup = format!(
        "scenario {slug}\ntitle \"{title}\"\n\ncluster {options}\ntopic {name} rf={rf} {MIN_ISR}={min_isr} {UNCLEAN}={unclean}\n",
        slug = failures::OWN_CLUSTER,
        title = text::scenario_title(lang),
        rf = topic.rf.min(brokers.len() as u32),
    );
    Some(format(&Failure::NONE.on(&parse(&setup).ok()?)))
}
