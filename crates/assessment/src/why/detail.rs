//! What the numbers around an event add to its sentence. Looks them up; decides nothing.

use highwater_engine::command::Node;
use highwater_engine::event::ElectedFrom;
use highwater_engine::ledger::BatchId;
use highwater_engine::{Cluster, Event, Fact, PartitionId};
use highwater_messages::cause::Detail;
use highwater_messages::tell::Reason;
use highwater_protocol::control::{PartitionRegistration, isr_needs_no_elr};
use highwater_protocol::isr::BrokerStanding;
use highwater_protocol::read::Isolation;
use highwater_protocol::{BrokerId, BrokerSet, ErrorCode, Offset};

use super::past::Past;
use crate::narration;

/// Words a detail.
type Say<'a> = &'a dyn Fn(Detail<'_>) -> String;

/// What the numbers around an event add to it.
pub(super) fn of(past: Past<'_>, event: &Event, state: &Cluster, say: Say<'_>) -> Option<String> {
    match &event.fact {
        Fact::LeaderElected { partition, from, .. } => {
            let with_elr = *from != ElectedFrom::AnyReplica || state.kafka().has_elr();
            candidates(past, event, *partition, with_elr, say)
        }
        Fact::WentOffline { partition, .. } => candidates(past, event, *partition, true, say),
        Fact::Fenced { broker } => session(past, event, *broker, say),
        Fact::Stopped { .. } if is_disk_failure(past, event, state) => None,
        Fact::Stopped { broker, .. } => checkpoint(past, event, *broker, say),
        Fact::IsrChanged { partition, to, elr, .. } => {
            let kept: BrokerSet = to.iter().chain(elr).copied().collect();
            left_elr(past, event, *partition, kept, say)
        }
        Fact::Consumed { broker, partition, .. } if reads_committed(state) => {
            let hw = state.replica(*broker, *partition)?.log.high_watermark().0;
            let lso = state.last_stable(*broker, *partition).0;
            (lso < hw).then(|| say(Detail::ReadsUpTo { lso, hw }))
        }
        Fact::Unknown { batch, .. } | Fact::WillRetry { batch, .. }
            if let Some(broker) = silent(past, event, *batch) =>
        {
            let millis = past.before(event.id).request_timeout_of(*batch)?;
            Some(say(Detail::Silent { broker: broker.0, millis }))
        }
        Fact::Unknown { batch, error: ErrorCode::RequestTimedOut } => {
            let batch = state.ledger().batch(*batch);
            let append = batch.appends.last()?;
            let log = &state.replica(append.broker, batch.partition)?.log;
            let required = append.first.plus(batch.count);
            waited_for(required, log.high_watermark(), say)
        }
        _ => None,
    }
}

/// Whether a broker stopped because its disk died.
pub(super) fn is_disk_failure(past: Past<'_>, event: &Event, state: &Cluster) -> bool {
    matches!(narration::reason(past.timeline, state, event), Some(Reason::StoppedWithDisk(_)))
}

fn reads_committed(state: &Cluster) -> bool {
    state.consumer().is_some_and(|consumer| consumer.isolation == Isolation::ReadCommitted)
}

/// The broker to which a batch was under way until the producer closed a connection on which nothing came.
fn silent(past: Past<'_>, event: &Event, batch: BatchId) -> Option<BrokerId> {
    let before = past.before(event.id);
    let to = before.producer().pending.get(&batch)?.to?;
    (before.is_cut(Node::Producer, Node::Broker(to)) && past.command_of(event.id).is_none())
        .then_some(to)
}

fn waited_for(required: Offset, at: Offset, say: Say<'_>) -> Option<String> {
    (at < required).then(|| say(Detail::WaitedFor { required: required.0, at: at.0 }))
}

/// Whom the controller could choose from, as it was before it wrote.
fn candidates(
    past: Past<'_>,
    event: &Event,
    id: PartitionId,
    with_elr: bool,
    say: Say<'_>,
) -> Option<String> {
    let (before, after) = (past.before(event.id), past.after(event.id));
    let known: &PartitionRegistration = before.registration(id)?;
    let ids = |list: &[BrokerId]| list.iter().map(|id| id.0).collect::<Vec<u8>>();
    let is_alive = |id: &&BrokerId| matches!(after.standing(**id), BrokerStanding::Active(_));
    let alive: Vec<u8> = known.replicas.iter().filter(is_alive).map(|id| id.0).collect();
    let elr = ids(&known.elr);
    let elr = (with_elr && before.kafka().has_elr()).then_some(elr.as_slice());
    let (replicas, isr) = (ids(&known.replicas), ids(&known.isr));
    Some(say(Detail::Candidates { replicas: &replicas, isr: &isr, elr, alive: &alive }))
}

/// That no heartbeat came, unless the broker was let go in order.
fn session(past: Past<'_>, event: &Event, broker: BrokerId, say: Say<'_>) -> Option<String> {
    let state = past.before(event.id);
    let cause = event.cause.and_then(|id| past.event(id)).map(|event| &event.fact);
    if matches!(cause, Some(Fact::ShutdownAccepted { .. })) {
        return None;
    }
    let setting = state.session_timeout_setting();
    let millis = state.config().timings.session_timeout;
    // A new active controller has not heard a broker that asked its predecessor to shut down.
    let shutdown = past
        .last(event.id, |it| *it == Fact::ShutdownStarted { broker })
        .and_then(|id| past.event(id));
    // It goes on sending heartbeats until that shutdown ends.
    let is_stop = |it: &Fact| matches!(*it, Fact::Stopped { broker: id, .. } if id == broker);
    let end = past.last(event.id, is_stop).filter(|end| {
        shutdown.is_some_and(|it| it.id < *end && past.last(*end, is_stop) < Some(it.id))
    });
    let heard = state
        .ledger()
        .run_time(state.last_heard(broker))
        .max(end.and_then(|id| past.event(id)).or(shutdown).map_or(0, |it| it.at));
    (heard + millis <= event.at).then(|| say(Detail::SessionOver { setting, millis }))
}

/// That a high watermark falls back to the checkpoint's, where one copy is concerned.
fn checkpoint(past: Past<'_>, event: &Event, home: BrokerId, say: Say<'_>) -> Option<String> {
    let (before, after) = (past.before(event.id), past.after(event.id));
    let hw =
        |state: &Cluster, id| state.replica(home, id).map(|replica| replica.log.high_watermark().0);
    let mut changed = after.broker(home)?.replicas.keys().filter_map(|id| {
        let (hw, checkpoint) = (hw(&before, *id)?, hw(&after, *id)?);
        (hw != checkpoint).then_some(Detail::HwFromCheckpoint { hw, checkpoint })
    });
    let only = changed.next().filter(|_| changed.next().is_none())?;
    Some(say(only))
}

/// Who left the ELR without joining the ISR, and why.
fn left_elr(
    past: Past<'_>,
    event: &Event,
    id: PartitionId,
    kept: BrokerSet,
    say: Say<'_>,
) -> Option<String> {
    let (before, after) = (past.before(event.id), past.after(event.id));
    let left = before.registration(id)?.elr.iter().filter(|id| !kept.contains(**id));
    let left: Vec<u8> = left.map(|id| id.0).collect();
    if left.is_empty() {
        return None;
    }
    let known = after.registration(id)?;
    let (isr, min_isr) = (known.isr.len(), after.controller_min_isr(id));
    let brokers = left.as_slice();
    let detail = if isr_needs_no_elr(isr, min_isr) {
        Detail::ElrEmptied { isr: isr as u8, min_isr: min_isr as u8, elr: brokers }
    } else {
        Detail::ElrLeft { brokers }
    };
    Some(say(detail))
}
