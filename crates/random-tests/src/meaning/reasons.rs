//! Verdicts, and the explanations that depend on the state.

use highwater_engine::event::RemovedBy;
use highwater_engine::verdict::{Loss, LostBy, Verdict};
use highwater_engine::{Event, Fact, Node};
use highwater_messages::tell::{self, LossCause, Reason};
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, Offset, RecordId};

use super::evidence::Evidence;
use super::state::{State, set};

pub(super) fn holds(
    evidence: &Evidence<'_>,
    state: State<'_>,
    event: &Event,
    reason: &Reason,
) -> Option<bool> {
    let batch = event.fact.batch().map(|id| state.0.ledger().batch(id));
    let id = event.fact.partition().or(batch.map(|it| it.partition));
    let is_unclean = || Some(state.unclean_election(id?)? == UncleanElection::Enabled);
    let are_unavailable =
        |brokers: &[BrokerId]| id.map(|id| brokers.iter().all(|it| !state.is_available(*it, id)));
    Some(match *reason {
        Reason::TooFewInSync { isr, min_isr } => {
            let min = state.minimum(id?, state.min_insync_replicas(id?).into())?;
            isr < min_isr && (isr as usize, min_isr as usize) == (state.isr(id?).len(), min)
        }
        Reason::MinimumOf { ref ends, hw } => ends.iter().map(|(_, end)| *end).min()? == hw.0,
        Reason::NoReplicaAvailable => {
            is_unclean()? && are_unavailable(&state.registration(id?)?.replicas)?
        }
        Reason::OnlyReplicaUnavailable => {
            let replicas = &state.0.registration(id?)?.replicas;
            replicas.len() == 1 && are_unavailable(replicas)?
        }
        Reason::HighWatermarkAtLogStart(at) => {
            let Fact::HighWatermarkMoved { broker, .. } = event.fact else { return None };
            state.log(broker, id?)?.start() == at
        }
        Reason::UploadsBlocked => {
            let Fact::DiskFilled { broker, .. } = event.fact else { return None };
            state.0.is_remote_storage_down()
                && state.0.broker(broker)?.replicas.keys().any(|id| state.0.is_tiered(*id))
        }
        Reason::UncleanIgnored => is_unclean()? && !state.kafka().supports_unclean_setting(),
        Reason::NoEligibleReplica { ref isr, has_elr } => {
            !is_unclean()?
                && has_elr == state.kafka().has_elr()
                && set(isr) == state.isr(id?)
                && are_unavailable(isr)?
                && are_unavailable(&state.registration(id?)?.elr)?
        }
        Reason::NotAwaited(ref name, count) => {
            (&*batch?.name, batch?.count, batch?.acks) == (name, count, Acks::None)
        }
        Reason::ElectedUnresponsive => {
            matches!(
                event.fact,
                Fact::LeaderElected { leader, .. }
                    if !state.responds_to(leader, Node::Controller)
            )
        }
        Reason::StoppedWithDisk(broker) => loses_disk(evidence, event, broker),
        Reason::DiskLost(broker) => {
            !state.has_process(broker) && state.broker(broker)?.replicas.is_empty()
        }
        Reason::StartedEmpty => {
            matches!(
                event.fact,
                Fact::Started { broker }
                    if state.partitions().all(|id| state.log(broker, id).is_none())
            )
        }
        Reason::LogRestarted(broker, at) => {
            [state.log(broker, id?)?.start(), state.log(broker, id?)?.end()] == [at; 2]
        }
        Reason::ShortLog { count, is_power_cut } => {
            let Fact::Broken(Verdict::HighWatermarkWentBack { partition, leader, from, .. }) =
                event.fact
            else {
                return None;
            };
            let lost_power = || {
                evidence.has(|it| {
                    matches!(
                        *it,
                        Fact::Removed { broker, by: RemovedBy::PowerCut, .. }
                            if broker == leader
                    )
                })
            };
            // Where leaders have reused an offset, the record of the latest one counts.
            let latest_at = |offset: u32| {
                let batches =
                    state.ledger().batches().filter(|(_, batch)| batch.partition == partition);
                let appended = batches.flat_map(|(_, batch)| {
                    batch.appends.iter().filter_map(move |append| {
                        let index = offset
                            .checked_sub(append.first.0)
                            .filter(|index| *index < batch.count)?;
                        Some((append.epoch, append.at, RecordId(batch.first.0 + index)))
                    })
                });
                appended.max().map(|(.., record)| (record, Offset(offset)))
            };
            let (end, deleted) =
                (state.log(leader, partition)?.end(), evidence.deleted_in(state, partition));
            let lost = (end.0..from.0)
                .filter(|offset| latest_at(*offset).is_none_or(|place| !deleted.contains(&place)));
            end < from && lost.count() == count as usize && (!is_power_cut || lost_power())
        }
    })
}

/// Whether a broker has no log left when the millisecond of an event ends.
pub(super) fn loses_disk(evidence: &Evidence<'_>, event: &Event, id: BrokerId) -> bool {
    let has_logs = |position| {
        evidence.run.state_at(position).broker(id).is_some_and(|it| !it.replicas.is_empty())
    };
    evidence.run.position_of(event.id).is_some_and(has_logs)
        && !has_logs(evidence.run.position_at(event.at))
}

pub(super) fn verdict_holds(
    evidence: &Evidence<'_>,
    state: State<'_>,
    verdict: &Verdict,
    has_reason: bool,
) -> Option<bool> {
    Some(match *verdict {
        Verdict::AckedRecordLost(ref loss) => {
            let record = first_lost(state, loss);
            let has_copies = loss.last_copies.iter().all(|it| state.holds(it, record));
            has_copies && loss_holds(evidence, state, loss)?
        }
        Verdict::Diverged { partition, leader, follower, offset } => {
            let (a, b) = (state.log(leader, partition)?, state.log(follower, partition)?);
            a.entry(offset)? != b.entry(offset)?
                && offset < a.high_watermark().min(b.high_watermark())
        }
        Verdict::ConsumedRecordLost { partition, offset, leader } => {
            let kept = state.log(leader, partition)?.entry(offset).map(|it| it.record);
            crate::consumed::consumed_at(state.0, partition, offset)
                .any(|entry| Some(entry.record) != kept)
        }
        Verdict::HighWatermarkWentBack { partition, leader, from, to } => {
            to < from && (has_reason || from <= state.log(leader, partition)?.end())
        }
        Verdict::MetadataLost(ref loss) => super::metadata::loss_holds(evidence, state, loss)?,
        Verdict::TombstoneMissed { broker, ref key, record, .. } => {
            let deletes = |it: &RecordId| {
                state.ledger().key_of(*it).is_some_and(|it| it.is_tombstone && it.name == *key)
            };
            state.holds(broker, record)
                && evidence.committed.iter().any(|it| deletes(it) && !state.holds(broker, *it))
        }
        Verdict::KeyOrderBroken { ref key, record, later } => {
            record < later
                && [record, later]
                    .iter()
                    .all(|it| state.ledger().key_of(*it).is_some_and(|it| it.name == *key))
        }
        Verdict::TransactionEndedEarly { ref transaction } => evidence
            .has(|it| matches!(it, Fact::DelayedEndApplied { ended, .. } if ended == transaction)),
    })
}

fn first_lost(state: State<'_>, loss: &Loss) -> RecordId {
    let batch = state.ledger().batch(loss.batch);
    RecordId(batch.first.0 + batch.acked_append.map_or(0, |at| loss.first.0 - at.first.0))
}

/// The broker that a loss names, and the cause that is given for it.
pub(super) fn loss_cause(
    evidence: &Evidence<'_>,
    state: State<'_>,
    loss: &Loss,
) -> (BrokerId, LossCause) {
    let (broker, by) = match loss.by {
        LostBy::NeverHad(broker) => (broker, None),
        LostBy::Removal(broker, event) => {
            (broker, evidence.run.event(event).and_then(tell::removed_by))
        }
    };
    (broker, LossCause::of(state.ledger(), loss, by))
}

fn loss_holds(evidence: &Evidence<'_>, state: State<'_>, loss: &Loss) -> Option<bool> {
    let (record, (id, cause)) = (first_lost(state, loss), loss_cause(evidence, state, loss));
    let had_it = evidence.stored.contains(&(record, id));
    // Compaction can have removed the first of them before the broker copied the batch.
    let had_rest = crate::topics::is_compacted(&state, loss.partition)
        && (1..loss.end.0 - loss.first.0)
            .any(|it| evidence.stored.contains(&(RecordId(record.0 + it), id)));
    let was_removed = |how| {
        (had_it || had_rest)
            && evidence.has(
                |it| matches!(*it, Fact::Removed { broker, by, .. } if (broker, by) == (id, how)),
            )
    };
    let is_cause = match cause {
        LossCause::NotAppended => {
            return Some(loss.acks == Acks::None && state.batch_of(record)?.appends.is_empty());
        }
        LossCause::Truncated(rule) => was_removed(RemovedBy::Cut(rule)),
        LossCause::PowerCut => was_removed(RemovedBy::PowerCut),
        LossCause::EmptyLog => {
            evidence.has(|it| *it == Fact::CopyDeleted { partition: loss.partition, broker: id })
        }
        LossCause::Retried => state.batch_of(record)?.appends.len() > 1,
        LossCause::NeverHad => !had_it,
    };
    Some(is_cause && evidence.missed.contains(&record))
}
