//! What a reader must know to draw the right conclusion from the score, the table and the grid.

use highwater_assessment::assessment::{Assessment, Measure};
use highwater_engine::capacity::Amount;
use highwater_engine::idempotence::Idempotence;
use highwater_engine::{Cluster, Fact};
use highwater_messages::capacity;
use highwater_messages::metadata;
use highwater_messages::{Lang, tradeoffs as words};
use highwater_protocol::control::UncleanElection;
use highwater_scenario::RunOutcome;
use highwater_scenario::Timeline;
use highwater_scenario::outcome::user_partitions;
use highwater_scenario::own_cluster::ProducerSetup;
use highwater_scenario::sweep::Position;
use highwater_storyboard::label::short_duration;

use crate::comparison::{FailureResults, Row};
use crate::stress::{Estimate, Trial};

/// MirrorMaker and an outbox relay also duplicate records, which idempotence does not prevent.
#[must_use]
pub fn duplicated_by_retries(state: &Cluster) -> u64 {
    let ledger = state.ledger();
    user_partitions(state)
        .flat_map(|id| state.duplicated_records(id))
        .filter_map(|it| ledger.batch_of(it))
        .filter(|(id, _)| !ledger.is_external(*id) && ledger.batch(*id).appends.len() > 1)
        .count() as u64
}

/// The duplicates and the reordered records that retries have left in the logs: `1 duplicated`, `3 out of order`.
#[must_use]
pub fn retry_harms(state: &Cluster, duplicated: u64, lang: Lang) -> Vec<String> {
    let reordered: u32 = user_partitions(state).map(|id| state.reordered_records(id)).sum();
    let duplicates = (duplicated > 0).then(|| {
        let all = RunOutcome::of_records(state);
        let amount = if all.duplicated == duplicated {
            all.amounts().duplicated
        } else {
            Amount::Records(duplicated)
        };
        capacity::duplicated(lang, amount)
    });
    duplicates
        .into_iter()
        .chain((reordered > 0).then(|| words::reordered(lang, reordered)))
        .collect()
}

/// The same as a sentence with its remedy, for a run with traffic.
#[must_use]
pub fn of_retries(state: &Cluster, duplicated: u64, lang: Lang) -> Option<String> {
    let harms = retry_harms(state, duplicated, lang);
    (state.traffic().records > 0 && !harms.is_empty())
        .then(|| words::retries_harm(lang, harms.join(", ")))
}

/// The sentences below the table of failures.
#[must_use]
pub fn of_table(comparison: &FailureResults<'_>, lang: Lang) -> Vec<String> {
    let cells = || comparison.rows.iter().flat_map(|row| [row.cell, row.reference]);
    let scenario = &comparison.healthy.failure.scenario;
    let ProducerSetup { retries, idempotence, .. } = ProducerSetup::of(scenario);
    let producer = [
        retries.map(|count| format!("retries={count}")),
        idempotence.map(|it| format!("enable.idempotence={}", it == Idempotence::On)),
    ];
    let producer: Vec<String> = producer.into_iter().flatten().collect();
    // The titles of the columns name the producers and the brokers of two clusters.
    let is_one_cluster = comparison.own.has_cluster_of(comparison.reference);
    let has_one_producer =
        ProducerSetup::of(scenario) == ProducerSetup::of(&comparison.reference.healthy().scenario);
    let [own, other] = [comparison.own, comparison.reference]
        .map(|column| column.settings.config(scenario).brokers.len());
    let fewer_wait_less = comparison.rows.iter().map(Row::comparison).any(|row| {
        [row.gains(), row.costs()].iter().any(|measures| {
            measures.contains(&Measure::Storage) && measures.contains(&Measure::WithoutWrites)
        })
    });
    let sentences = [
        fewer_wait_less.then(|| words::fewer_replicas_wait_less(lang)),
        cells().any(|cell| cell.depends_on_timing()).then(|| metadata::race_advice(lang)),
        (has_one_producer && !producer.is_empty())
            .then(|| words::own_producer(lang, producer.join(", "))),
        (is_one_cluster && own < other).then(|| words::added_brokers(lang, other)),
    ];
    sentences.into_iter().flatten().collect()
}

/// The sentences below the grid of a run: what its rows and columns don't decide.
#[must_use]
pub fn of_grid(run: &Timeline, cells: &[Assessment], lang: Lang) -> Vec<String> {
    let state = run.last();
    let offsets = state.config().group.map(|group| group.offsets).filter(|_| {
        state.config().broker_settings.offsets_replication_factor.is_some()
            && cells.iter().any(|it| it.outcome.lost_commits > 0)
    });
    let offsets = offsets.and_then(|id| {
        Some(words::offsets_topic(
            lang,
            state.registration(id)?.replicas.len(),
            state.min_insync_replicas(id),
        ))
    });
    let changes = run.events().filter(|_| run.is_live()).filter_map(|event| {
        let setting = match event.fact {
            Fact::MinInsyncReplicasSet { value, .. } => format!("min.insync.replicas={value}"),
            Fact::UncleanElectionSet { value, .. } => {
                format!("unclean.leader.election.enable={}", value == UncleanElection::Enabled)
            }
            _ => return None,
        };
        Some(words::set_later(lang, short_duration(lang, event.at), setting))
    });
    let race = cells.iter().any(Assessment::depends_on_timing).then(|| metadata::race_advice(lang));
    changes.chain(offsets).chain(race).collect()
}

/// The sentence for a stress test in which one replica loses records in fewer incidents than three do.
#[must_use]
pub fn of_stress(
    trials: impl Fn(Position) -> Vec<Trial>,
    unclean: bool,
    lang: Lang,
) -> Option<String> {
    let [one, three] = [(1, 1), (3, 2)]
        .map(|(rf, min_isr)| Estimate::of(trials(Position { rf, min_isr, unclean }).into_iter()));
    let (one, three) = (one?, three?);
    (one.with_loss < three.with_loss).then(|| match three.lost_bytes {
        0 => words::stress_single(lang, one.lost, three.lost),
        bytes => {
            capacity::stress_single(lang, capacity::size(one.lost_bytes), capacity::size(bytes))
        }
    })
}
