//! The explanations of an event that depend on the state around it.

use highwater_engine::event::{ElectedFrom, Fact, HighWatermarkCause, RemovedBy};
use highwater_engine::ledger::{BatchId, Ledger};
use highwater_engine::verdict::{Loss, LostBy, Verdict};
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::control::UncleanElection;
use highwater_protocol::follower::CutRule;
use highwater_protocol::isr::BrokerStanding;
use highwater_protocol::leader::effective_min_isr;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, BrokerList, ErrorCode, Offset};

use super::{RemovedByEvent, Sentence, log_ends, log_ends_said};
use crate::Locale;
use crate::compose::{TextValue, sentence, text};

/// What is said of an event in place of the usual explanation of its kind.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Reason {
    /// A write was rejected by `min.insync.replicas`.
    TooFewInSync {
        isr: u32,
        min_isr: u32,
    },
    /// A leader's high watermark is the least of these log end offsets.
    MinimumOf {
        ends: Vec<(u8, u32)>,
        hw: Offset,
    },
    /// There is no leader although unclean election is on.
    NoReplicaAvailable,
    /// The controller ignores that unclean election is on.
    UncleanIgnored,
    /// There is no leader, and unclean election is off.
    NoEligibleReplica {
        isr: BrokerList,
        has_elr: bool,
    },
    /// A new leader's log ends below the former high watermark, and lacks so many records that had not been deleted.
    ShortLog {
        count: u32,
        is_power_cut: bool,
    },
    /// With `acks=0` a write succeeds without a response.
    NotAwaited(String, u32),
    /// The elected broker is down or frozen.
    ElectedUnresponsive,
    /// A broker's disk died as it went down. Only the rest of the run shows that.
    StoppedWithDisk(BrokerId),
    DiskLost(BrokerId),
    StartedEmpty,
    /// A follower's log ended before its leader's began.
    LogRestarted(BrokerId, Offset),
    /// A follower's log begins above its leader's high watermark.
    HighWatermarkAtLogStart(Offset),
    /// There is no leader, and no replica that an unclean election could choose.
    OnlyReplicaUnavailable,
    /// A disk is full of segments that can't be uploaded.
    UploadsBlocked,
}

impl Reason {
    /// The reason for a fact, given the state after it.
    #[must_use]
    pub fn of(cluster: &Cluster, fact: &Fact, removed_by: RemovedByEvent<'_>) -> Option<Reason> {
        match *fact {
            Fact::Refused { batch, error: ErrorCode::NotEnoughReplicas } => {
                too_few_in_sync(cluster, batch)
            }
            Fact::HighWatermarkMoved {
                partition,
                broker,
                to,
                cause: HighWatermarkCause::LeaderMinimum { held_by },
                ..
            } => {
                let ends = log_ends(cluster, partition, broker, held_by);
                // The ISR can have changed again in the same step.
                (ends.iter().map(|(_, end)| *end).min() == Some(to.0))
                    .then_some(Reason::MinimumOf { ends, hw: to })
            }
            Fact::HighWatermarkMoved {
                to,
                cause: HighWatermarkCause::FollowerResponse { leader_value },
                ..
            } => (leader_value < to).then_some(Reason::HighWatermarkAtLogStart(to)),
            Fact::Acked { batch } => {
                let batch = cluster.ledger().batch(batch);
                (batch.acks == Acks::None)
                    .then(|| Reason::NotAwaited(batch.name.to_string(), batch.count))
            }
            Fact::LeaderElected { leader, from: ElectedFrom::Isr, .. } => {
                let responds = cluster.broker(leader)?.has_process()
                    && !cluster.frozen_brokers().contains(leader);
                (!responds).then_some(Reason::ElectedUnresponsive)
            }
            Fact::CopyDeleted { broker, .. } => {
                cluster.has_new_disk(cluster.broker(broker)?).then_some(Reason::DiskLost(broker))
            }
            Fact::Started { broker } => {
                cluster.broker(broker)?.replicas.is_empty().then_some(Reason::StartedEmpty)
            }
            Fact::Removed { broker, from, to, .. } => {
                (from < to).then_some(Reason::LogRestarted(broker, to))
            }
            Fact::DiskFilled { broker, dir, size } => uploads_blocked(cluster, broker, dir, size),
            Fact::WentOffline { partition, .. } => offline(cluster, partition),
            Fact::Broken(ref verdict) => short_log(cluster, verdict, removed_by),
            _ => None,
        }
    }

    /// The sentence of its event, given the usual one.
    pub(super) fn explain(&self, locale: &Locale, usual: Sentence) -> Sentence {
        let why = match self {
            Reason::TooFewInSync { isr, min_isr } => {
                text!(locale, RefusedTooFewInSync { isr, min_isr })
            }
            Reason::MinimumOf { ends, hw } => {
                let ends = &log_ends_said(locale, ends);
                format!("{} {}", text!(locale, LeaderHwMinimum { ends, hw }), usual.why)
            }
            Reason::ShortLog { count: 0, .. } => text!(locale, WhyHwBackDeleted),
            Reason::ShortLog { count, is_power_cut: true } => {
                text!(locale, WhyHwBackPowerCut { count })
            }
            Reason::ShortLog { count, is_power_cut: false } => {
                text!(locale, WhyHwBackShortLog { count })
            }
            Reason::ElectedUnresponsive => text!(locale, ElectedUnresponsive),
            Reason::HighWatermarkAtLogStart(offset) => {
                text!(locale, FollowerHwAtLogStart { offset })
            }
            Reason::OnlyReplicaUnavailable => text!(locale, OfflineOnlyReplica),
            Reason::UploadsBlocked => text!(locale, DiskAwaitsUploads),
            Reason::StartedEmpty => text!(locale, StartedEmpty),
            Reason::NotAwaited(name, count) => {
                let records = TextValue::Records(name, *count);
                return Sentence { what: text!(locale, WriteNotAwaited { records }), ..usual };
            }
            Reason::StoppedWithDisk(broker) => {
                return sentence!(locale, StoppedWithDisk { broker });
            }
            Reason::DiskLost(broker) => return sentence!(locale, DiskLost { broker }),
            Reason::LogRestarted(broker, offset) => {
                return sentence!(locale, LogRestarted { broker, offset });
            }
            Reason::NoReplicaAvailable => return sentence!(locale, OfflineForAll),
            Reason::UncleanIgnored => return sentence!(locale, OfflineUncleanIgnored),
            Reason::NoEligibleReplica { isr, has_elr: true } => {
                return sentence!(locale, OfflineWithElr { isr });
            }
            Reason::NoEligibleReplica { isr, has_elr: false } => {
                return sentence!(locale, Offline { isr });
            }
        };
        Sentence { why, ..usual }
    }
}

fn too_few_in_sync(cluster: &Cluster, batch: BatchId) -> Option<Reason> {
    let id = cluster.ledger().batch(batch).partition;
    let state = cluster.registration(id).filter(|_| cluster.producer().is_up())?;
    let configured = cluster.min_insync_replicas(id).into();
    let min_isr = effective_min_isr(configured, state.replicas.len(), cluster.kafka()) as u32;
    let isr = state.isr.len() as u32;
    (isr < min_isr).then_some(Reason::TooFewInSync { isr, min_isr })
}

/// An outage of remote storage explains a full disk if records that are not uploaded take most of it.
fn uploads_blocked(cluster: &Cluster, broker: BrokerId, dir: u8, size: u64) -> Option<Reason> {
    let partitions = cluster.broker(broker)?.replicas.keys();
    let on_disk = partitions.filter(|id| cluster.hosts().dir_of(broker, **id) == dir);
    let waiting: u64 = on_disk.filter_map(|id| cluster.bytes_to_upload(broker, *id)).sum();
    (cluster.is_remote_storage_down() && waiting > size / 2).then_some(Reason::UploadsBlocked)
}

fn offline(cluster: &Cluster, id: PartitionId) -> Option<Reason> {
    let (state, kafka) = (cluster.registration(id)?, cluster.kafka());
    let is_active = |it: &BrokerId| matches!(cluster.standing(*it), BrokerStanding::Active(_));
    Some(match cluster.unclean_election(id)? {
        // The same step can elect a leader, and a recovery strategy overrides the setting.
        _ if state.leader.is_some() || cluster.recovery_strategy(id).is_some() => return None,
        UncleanElection::Disabled if matches!(&state.replicas[..], [only] if !is_active(only)) => {
            Reason::OnlyReplicaUnavailable
        }
        UncleanElection::Enabled
            if cluster.elects_uncleanly(id) && state.replicas.iter().any(is_active) =>
        {
            return None;
        }
        UncleanElection::Enabled if kafka.supports_unclean_setting() => Reason::NoReplicaAvailable,
        UncleanElection::Enabled => Reason::UncleanIgnored,
        // With ZooKeeper, a replaced reassignment can remove the leader without an election.
        UncleanElection::Disabled
            if state.isr.iter().any(|it| {
                is_active(it)
                    && state.replicas.contains(it)
                    && !cluster.hosts().is_offline(*it, id)
                    && cluster.broker(*it).is_some_and(|it| it.is_up())
            }) =>
        {
            return None;
        }
        UncleanElection::Disabled => {
            Reason::NoEligibleReplica { isr: state.isr.clone(), has_elr: kafka.has_elr() }
        }
    })
}

/// Why a high watermark went back, if the new leader lacks committed records and is not merely a round behind.
pub(super) fn short_log(
    cluster: &Cluster,
    verdict: &Verdict,
    removed_by: RemovedByEvent<'_>,
) -> Option<Reason> {
    let Verdict::HighWatermarkWentBack { partition, leader, from, .. } = *verdict else {
        return None;
    };
    let (event, _) = cluster.verdicts().iter().rfind(|(_, it)| it == verdict)?;
    let end = cluster.log_end_at_verdict(*event)?;
    let count = from.0.checked_sub(end.0).filter(|count| *count > 0)?;
    let is_power_cut = cluster.ledger().removals.iter().any(|removal| {
        (removal.broker, removal.partition, removal.first) == (leader, partition, end)
            && removed_by(removal.event) == Some(RemovedBy::PowerCut)
    });
    Some(Reason::ShortLog { count: count - cluster.deleted_before_verdict(*event), is_power_cut })
}

/// Why the broker of a [`Loss`] lacks its records.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LossCause {
    Truncated(CutRule),
    PowerCut,
    /// Its whole log was deleted after they had been written.
    EmptyLog,
    NeverHad,
    /// It lacks the append that was acknowledged, and may have another.
    Retried,
    /// They were sent to it with `acks=0`.
    NotAppended,
}

impl LossCause {
    /// `by` is what removed the records, if anything did.
    #[must_use]
    pub fn of(ledger: &Ledger, loss: &Loss, by: Option<RemovedBy>) -> LossCause {
        let (LostBy::NeverHad(broker) | LostBy::Removal(broker, _)) = loss.by;
        let batch = ledger.batch(loss.batch);
        match by {
            Some(RemovedBy::Cut(rule)) => LossCause::Truncated(rule),
            Some(RemovedBy::PowerCut) => LossCause::PowerCut,
            None if batch.acked_append.is_none() => LossCause::NotAppended,
            None if ledger.was_log_deleted(broker, batch) => LossCause::EmptyLog,
            None if batch.appends.len() > 1 => LossCause::Retried,
            None => LossCause::NeverHad,
        }
    }
}
