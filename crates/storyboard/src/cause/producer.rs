//! What the producer or its application has decided, mostly by one setting in two runs that are otherwise alike.

use highwater_assessment::assessment::Measure;
use highwater_engine::config::ClusterConfig;
use highwater_engine::{Fact, PartitionId};
use highwater_messages::{Lang, decisions as words, outcome::duration};
use highwater_protocol::buffer::SendMode;
use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;

use super::{Decision, DecisionKind, Question, backpressure, retry};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ProducerDecision {
    /// A batch waited for this `linger.ms`.
    Lingered(Millis),
    /// Batches were ready more often than requests completed.
    RequestsQueued,
    DidNotAwaitAck,
    /// The application sent no record again.
    LeftRetriesToProducer,
    /// The source kept the records that fell due while `send()` blocked.
    SourceWaited,
    /// The application dropped those records.
    SourceDidNotWait,
    /// `send()` blocked for at most this `max.block.ms`.
    Blocked(Millis),
    /// Writes reached this `delivery.timeout.ms`.
    Expired(Millis),
    NoneExpired(Millis),
    /// The producer crashed with writes that had no ack yet.
    Crashed,
}

impl ProducerDecision {
    pub(super) fn question(self) -> Question {
        match self {
            Self::LeftRetriesToProducer
            | Self::Expired(_)
            | Self::NoneExpired(_)
            | Self::Crashed => Question::Retry,
            _ => Question::Backpressure,
        }
    }

    pub(super) fn clause(self, lang: Lang) -> String {
        match self {
            Self::Lingered(0) => words::did_not_linger(lang),
            Self::Lingered(time) => words::lingered(lang, time),
            Self::RequestsQueued => words::requests_queued(lang),
            Self::DidNotAwaitAck => words::did_not_await_ack(lang),
            Self::LeftRetriesToProducer => words::left_retries_to_producer(lang),
            Self::SourceWaited => words::source_waited(lang),
            Self::SourceDidNotWait => words::source_did_not_wait(lang),
            Self::Blocked(0) => words::failed_at_once(lang),
            Self::Blocked(time) => words::blocked_up_to(lang, duration(lang, time)),
            Self::Expired(time) => words::writes_expired(lang, duration(lang, time)),
            Self::NoneExpired(time) => words::no_write_expired(lang, duration(lang, time)),
            Self::Crashed => words::producer_crashed(lang),
        }
    }
}

/// The crash of the producer, if that is what made the first write fail.
pub(super) fn of_crash(run: &Timeline, partition: PartitionId) -> Option<Decision> {
    let position = first_failure(run)?;
    let has_crashed = run.events_at(position).iter().any(|it| it.fact == Fact::ProducerCrashed);
    let kind = DecisionKind::Producer(ProducerDecision::Crashed);
    has_crashed.then(|| Decision::new(kind, partition, position))
}

/// The decisions of the better and the worse run, if a setting of the producer explains their difference in a measure.
pub(super) fn of_change(
    runs: [&Timeline; 2],
    measure: Measure,
    partition: PartitionId,
) -> Option<[Decision; 2]> {
    use Measure::*;
    use ProducerDecision as Producer;

    let configs = runs.map(|run| run.last().config());
    if runs[0].acks() != runs[1].acks()
        || without_producer(configs[0]) != without_producer(configs[1])
    {
        return None;
    }
    let [better, worse] = configs.map(|config| config.producer_buffer);
    // Both runs are shown at the time of a decision in one of them.
    let both_at = |run: usize, position, decide: &dyn Fn(usize) -> DecisionKind| {
        let time = runs[run].time_at(position);
        let position = |own: usize| if own == run { position } else { runs[own].position_at(time) };
        Some([0, 1].map(|own| Decision::new(decide(own), partition, position(own))))
    };
    let at_block = |decide: &dyn Fn(usize) -> DecisionKind| {
        let block = |run: usize| Some((run, backpressure::of_block(runs[run], partition)?));
        let (run, position) = block(1)
            .or_else(|| block(0))
            .map_or((1, runs[1].len()), |(run, block)| (run, block.position));
        both_at(run, position, decide)
    };
    let timeouts =
        runs.map(|run| run.last().config().delivery_timeout(run.last().producer().client()));
    match measure {
        Duplicated | Reprocessed if better.mode != worse.mode => {
            let again = retry::sent_by_application(runs[1], None)?;
            let position = runs[0].position_at(runs[1].time_at(again.position));
            let kind = DecisionKind::Producer(Producer::LeftRetriesToProducer);
            Some([Decision::new(kind, again.partition, position), again])
        }
        Blocked | NeverSent | SourceWait
            if better.mode == SendMode::Async && worse.mode != SendMode::Async =>
        {
            let awaited = backpressure::of_block(runs[1], partition)
                .filter(|block| block.kind == DecisionKind::AwaitedEachAck)?;
            both_at(1, awaited.position, &|run| {
                [DecisionKind::Producer(Producer::DidNotAwaitAck), awaited.kind][run]
            })
        }
        Blocked | NeverSent | SourceWait if better.source_waits != worse.source_waits => {
            at_block(&|run| {
                let waits = configs[run].producer_buffer.source_waits;
                DecisionKind::Producer(if waits {
                    Producer::SourceWaited
                } else {
                    Producer::SourceDidNotWait
                })
            })
        }
        // An application that waits for each ack also waits for each batch to linger.
        Blocked | NeverSent | SourceWait
            if configs[0].linger() < configs[1].linger() && worse.mode != SendMode::Async =>
        {
            at_block(&|run| DecisionKind::Producer(Producer::Lingered(configs[run].linger())))
        }
        Blocked | NeverSent | SendTimeouts if better.max_block() != worse.max_block() => {
            at_block(&|run| {
                DecisionKind::Producer(Producer::Blocked(configs[run].producer_buffer.max_block()))
            })
        }
        Rejected | Unknown | Expired
            if let [Some(long), Some(short)] = timeouts
                && long > short =>
        {
            let position = first_failure(runs[1])?;
            let better = match first_failure(runs[0]) {
                Some(_) => Producer::Expired(long),
                None => Producer::NoneExpired(long),
            };
            both_at(1, position, &|run| {
                DecisionKind::Producer([better, Producer::Expired(short)][run])
            })
        }
        AckTime if configs[0].linger() != configs[1].linger() && better.mode == worse.mode => {
            Some(runs.map(|run| {
                let linger = run.last().config().linger();
                let queues = run.last().traffic().usual_wait() > linger;
                let kind =
                    if queues { Producer::RequestsQueued } else { Producer::Lingered(linger) };
                Decision::of_whole_run(run, partition, DecisionKind::Producer(kind))
            }))
        }
        _ => None,
    }
}

fn without_producer(config: &ClusterConfig) -> ClusterConfig {
    let mut config = config.clone();
    (config.producer_buffer, config.producer_timeouts) = Default::default();
    config.timings.delivery_timeout = 0;
    config
}

fn first_failure(run: &Timeline) -> Option<usize> {
    let is_failure = |fact: &Fact| matches!(fact, Fact::Refused { .. } | Fact::Unknown { .. });
    run.position_of(run.events().find(|event| is_failure(&event.fact))?.id)
}
