//! What a reader must know about the release, the client and the settings to draw the right conclusion from a run.

use highwater_engine::pair::{MirrorLimit, SlowMirror};
use highwater_engine::table::SmallSet;
use highwater_engine::verdict::{LostBy, Verdict};
use highwater_engine::{Category, Event, Fact};
use highwater_messages::{Lang, Locale, capacity, caption, mirror, releases as words};
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerSet, ErrorCode, KafkaVersion};
use highwater_scenario::model::Scenario;
use highwater_scenario::{RunOutcome, Settings, Timeline};

use crate::{assumptions, narration, notices};

/// The settings of a scenario that its release ignores.
#[must_use]
pub fn ignored_settings(scenario: &Scenario, settings: &Settings, lang: Lang) -> Vec<String> {
    let kafka = settings.kafka(scenario);
    let is_unclean =
        scenario.effective_settings(settings).unclean() == Some(UncleanElection::Enabled);
    let unclean = (is_unclean && !kafka.supports_unclean_setting())
        .then(|| words::unclean_ignored(lang, kafka));
    unsupported(scenario, settings, lang).chain(unclean).collect()
}

fn unsupported(
    scenario: &Scenario,
    settings: &Settings,
    lang: Lang,
) -> impl Iterator<Item = String> + use<> {
    let kafka = settings.kafka(scenario);
    settings
        .unsupported(scenario)
        .into_iter()
        .map(move |it| words::setting_ignored(lang, kafka, it))
}

/// Whether the Java producer that came with these brokers has `acks=1` by default.
#[must_use]
pub fn has_old_clients(kafka: KafkaVersion) -> bool {
    kafka.release().is_some_and(|release| !kafka.with_client(release).has_durable_java_producer())
}

/// A warning if a run has `acks=all`, and the Java producer of its release would not.
#[must_use]
pub fn old_java_producer(scenario: &Scenario, settings: &Settings, lang: Lang) -> Option<String> {
    let effective = scenario.effective_settings(settings);
    let applies = has_old_clients(settings.kafka(scenario))
        && scenario.config().client_release.is_none()
        && effective.client().is_none_or(|client| client == ClientLibrary::Java)
        && effective.acks() == Some(Acks::All);
    applies.then(|| words::old_java_producer(lang))
}

/// Why a follower never catches up at the end of a run. The playground has this in its result.
#[must_use]
pub fn endless_copy(run: &Timeline, lang: Lang) -> Option<String> {
    let copy = &run.last().catch_ups().into_iter().find(|it| it.time_left.is_none())?;
    let locale = &Locale::of(lang, run.last());
    Some(format!("{} {}", capacity::catch_up(locale, copy), capacity::bottleneck(locale, copy)))
}

/// Why MirrorMaker never catches up at the end of a run, or did not before the source was lost or left.
#[must_use]
pub fn slow_mirror(run: &Timeline, lang: Lang) -> Option<String> {
    let pair = run.pair().filter(|pair| pair.source.has_sizes())?;
    let before_failover = || {
        let is_end = |event: &&highwater_engine::Event| {
            matches!(event.fact, Fact::FailedOver { .. } | Fact::ClusterStopped { .. })
        };
        let end = (pair.has_failed_over() && pair.backlog().total.number() > 0)
            .then(|| run.events().find(is_end))??;
        run.clusters_at(run.position_of(end.id)? - 1).pair()?.slow_mirror()
    };
    let SlowMirror { rate, write_rate, limit } = pair.slow_mirror().or_else(before_failover)?;
    let round_trip = caption::time(lang, 2 * pair.config().delay);
    let cause = match limit {
        MirrorLimit::LinkSpeed => mirror::by_link(lang),
        MirrorLimit::SocketBuffer => {
            mirror::by_round_trip(lang, "consumer.receive.buffer.bytes", round_trip)
        }
        MirrorLimit::FetchSize => {
            mirror::by_round_trip(lang, "consumer.max.partition.fetch.bytes", round_trip)
        }
        MirrorLimit::Target => mirror::by_target(lang),
    };
    Some(format!(
        "{} {cause}",
        mirror::copies_only(lang, capacity::speed(rate), capacity::speed(write_rate))
    ))
}

/// The remarks on a run with this outcome.
#[must_use]
pub fn of_run(run: &Timeline, outcome: &RunOutcome, lang: Lang) -> Vec<String> {
    let mut remarks = of_settings(run, outcome, lang);
    remarks.extend(slow_mirror(run, lang).into_iter().chain(assumptions::paragraph(run, lang)));
    remarks
}

/// What the release, the client and the disks have done to a run with this outcome.
#[must_use]
pub fn of_settings(run: &Timeline, outcome: &RunOutcome, lang: Lang) -> Vec<String> {
    let (scenario, settings) = (run.model(), run.settings());
    let client = scenario.effective_settings(settings).client();
    let limited = client.and_then(|client| Some((client.name(), client.defaults().retries?)));
    let retries = limited
        .filter(|_| outcome.rejected > 0)
        .map(|(client, count)| words::retries_run_out(lang, client, count));
    // The captions of a script for a generation are about that generation's producer.
    let has_real_clients = client.is_some() || run.captions().next().is_none();
    let java = old_java_producer(scenario, settings, lang).filter(|_| has_real_clients);
    let mut remarks = Vec::from_iter(notices::min_above_rf(run, lang));
    let least = run.last().config().missed_delivery_timeout();
    remarks.extend(least.map(|least| words::delivery_timeout_too_short(lang, least)));
    remarks.extend(unsupported(scenario, settings, lang).chain(java).chain(retries));

    // A script with captions explains these itself, and a live run without sizes has too many events to search for each frame.
    if run.last().kafka().release().is_some()
        && (!run.is_live() || run.last().has_sizes())
        && run.captions().next().is_none()
    {
        remarks.extend(full_disks(run, lang));
        for event in run.events().filter(|event| is_obstacle(run, event)) {
            let sentence = narration::sentence(run, event, lang);
            let text = format!("{} {}", sentence.what, sentence.why);
            if !remarks.contains(&text) {
                remarks.push(text);
            }
        }
    }
    remarks
}

/// When each disk first became full. Disks that filled for the same cause share a remark.
fn full_disks(run: &Timeline, lang: Lang) -> Vec<String> {
    let mut disks = SmallSet::default();
    let mut by_cause: Vec<(String, Vec<String>)> = Vec::new();
    for event in run.events() {
        if let Fact::DiskFilled { broker, size, .. } = event.fact
            && disks.insert((broker, size))
        {
            let filled = capacity::disk_filled_at(
                lang,
                run.model().node_id(broker),
                capacity::size(size),
                capacity::estimate(lang, event.at),
            );
            let cause = narration::sentence(run, event, lang).why;
            match by_cause.iter_mut().find(|(known, _)| *known == cause) {
                Some((_, sentences)) => sentences.push(filled),
                None => by_cause.push((cause, vec![filled])),
            }
        }
    }
    by_cause.iter().map(|(cause, sentences)| format!("{} {cause}", sentences.join(" "))).collect()
}

/// Whether something keeps a client or a broker from working, which no figure of the outcome shows.
fn is_obstacle(run: &Timeline, event: &Event) -> bool {
    match event.fact {
        Fact::CoordinatorUnavailable { .. }
        | Fact::SessionTimeoutRejected { .. }
        | Fact::RequestRefused {
            error: ErrorCode::InvalidReplicationFactor | ErrorCode::InvalidConfig,
            ..
        }
        | Fact::ControllerExited { .. }
        | Fact::MetadataTruncationRefused { .. }
        | Fact::InheritedMinIsrLowered { .. }
        | Fact::BrokerTimedOut { .. } => true,
        Fact::RegistrationRefused { .. } => run.last().kafka().uses_zookeeper(),
        _ => false,
    }
}

/// Why the new leader was behind the writes before the fault in which the run first lost records.
#[must_use]
pub fn lag_before_loss(run: &Timeline, lang: Lang) -> Option<String> {
    let (found, loss) = run.last().verdicts().iter().find_map(|(id, verdict)| match verdict {
        Verdict::AckedRecordLost(loss) if loss.acks != Acks::All => Some((*id, loss)),
        _ => None,
    })?;
    let LostBy::NeverHad(follower) = loss.by else { return None };
    let fault = run.events().rfind(|it| it.id < found && it.fact.category() == Category::Fault)?;
    let state = run.state_at(run.position_of(fault.id)?.checked_sub(1)?);
    let copy = state.catch_ups().into_iter().find(|copy| {
        (copy.partition, copy.follower) == (loss.partition, follower) && copy.rate < copy.write_rate
    })?;
    let locale = &Locale::of(lang, &state);
    let lag = capacity::was_behind(lang, locale.broker_names(BrokerSet::of(follower)));
    Some(format!("{lag} {}", capacity::bottleneck(locale, &copy)))
}
