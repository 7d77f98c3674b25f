//! The sentence of an event, and the usual explanation of its kind.

use highwater_assessment::narration;
use highwater_engine::broker::Process;
use highwater_engine::event::{HighWatermarkCause, IsrChangedBy, RemovedBy};
use highwater_engine::host::HostAction;
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::pair::MirrorState;
use highwater_engine::verdict::Verdict;
use highwater_engine::{Event, Fact, Node, Stop};
use highwater_protocol::Offset;
use highwater_protocol::follower::CutRule;
use highwater_protocol::produce::Acks;

use super::evidence::Evidence;
use super::said::{Said, is_held};
use super::state::{State, records};
use super::tiers::is_uploaded;
use super::{Report, claims_nothing, reasons};

pub(super) fn check(report: &mut Report, evidence: &Evidence<'_>, state: State<'_>, event: &Event) {
    let reason = narration::reason(evidence.run, &state, event);
    let said = Said { evidence, state, event, has_reason: reason.is_some() };
    report.check(state, &event.fact, said.holds());
    if let Some(reason) = reason {
        report.check(state, &reason, reasons::holds(evidence, state, event, &reason));
    }
}

impl Said<'_> {
    fn holds(&self) -> Option<bool> {
        let Said { evidence, state, event, has_reason } = *self;
        let batch = || event.fact.batch().map(|id| state.0.ledger().batch(id));
        let log = |broker| state.log(broker, event.fact.partition()?);
        let known = || state.0.registration(event.fact.partition()?);
        let member = |id| state.0.members().iter().find(|it| it.id.consumer == id);
        // A consumer can give up a partition later in the same step.
        let has_given_up = |id, partition| {
            let before = evidence.run.state_at(evidence.run.position_of(event.id)? - 1);
            let had_it = before
                .members()
                .iter()
                .any(|it| it.id.consumer == id && it.reading.contains_key(&partition));
            // A rebalance in the same step can return the partition, without its position or at the committed one.
            let reading = member(id)?.reading.get(&partition);
            let restarts = self.is_followed_by(
                |it| matches!(*it, Fact::ReadsOn { partition: of, .. } if of == partition),
            );
            Some(had_it && (restarts || reading.is_none_or(|it| it.position.is_none())))
        };
        let topic = |name: &str| {
            state
                .partitions()
                .find(|id| state.config().partition(*id).is_some_and(|(it, _)| *it.name == *name))
        };
        // The state no longer shows what a process did just before it halted.
        if self.is_followed_by(|it| {
            matches!(
                it,
                Fact::HaltedByLogDir { .. }
                    | Fact::MemberStopped { .. }
                    | Fact::PositionUnknown { .. }
            )
        }) {
            return Some(true);
        }
        Some(match event.fact {
            Fact::ProduceSent { partition, to, .. } => {
                batch()?.partition == partition && state.broker(to).is_some()
            }
            Fact::Appended { broker, partition, first, end, epoch, .. } => {
                let stored = log(broker)?.range(first, end).iter().map(|it| (it.record, it.epoch));
                state.leads(broker, partition) && stored.eq(records(batch()?).map(|it| (it, epoch)))
            }
            Fact::Recognized { broker, .. } => {
                batch()?.numbered.is_some()
                    && records(batch()?).any(|it| evidence.stored.contains(&(it, broker)))
            }
            Fact::Restored { broker, batch: id, .. } => known()?.leader == Some(broker)
                && records(batch()?).all(|it| state.holds(broker, it))
                && evidence.has(
                    |it| matches!(it, Fact::Broken(Verdict::AckedRecordLost(it)) if it.batch == id),
                ),
            Fact::Acked { .. } => match batch()?.acks {
                Acks::None => has_reason,
                Acks::Leader => !batch()?.appends.is_empty(),
                Acks::All => records(batch()?).all(|it| evidence.committed.contains(&it)),
            },
            Fact::Refused { error, .. } => {
                batch()?.outcome == ProduceOutcome::Refused(error) && batch()?.appends.is_empty()
            }
            Fact::Unknown { error, .. } => batch()?.outcome == ProduceOutcome::Unknown(error),
            // With acks=0, the retry can count as written in the same step.
            Fact::WillRetry { batch: id, .. } => {
                let mut later = evidence.run.events().filter(|it| it.id > event.id);
                !matches!(batch()?.outcome, ProduceOutcome::Acked(_))
                    || later.any(|it| it.fact == Fact::Acked { batch: id })
            }
            Fact::LeaderLearned { leader, epoch, .. } => {
                epoch < known()?.leader_epoch || leader.is_none() || leader == known()?.leader
            }
            Fact::Consumed { from, to, hidden, .. } => {
                state.consumer()?.position == to && hidden <= to.0 - from.0
            }
            Fact::ConsumerStarted { to, .. } | Fact::ConsumerReset { to, .. } => {
                state.consumer()?.position == to
            }
            Fact::TransactionEnded { ref transaction, .. }
            | Fact::DelayedEndApplied { ended: ref transaction, .. } => {
                state.ledger().transactions().ended_by(transaction).is_some()
            }
            Fact::ProducerCrashed => !state.producer().is_up(),
            Fact::ProducerStarted => state.producer().is_up(),

            Fact::FetchSent { follower, leader } | Fact::EpochAsked { follower, leader, .. } => {
                state.has_process(follower)
                    && !state.is_cut(Node::Broker(follower), Node::Broker(leader))
            }
            Fact::FetchAnswered { leader, .. } | Fact::FetchRefused { leader, .. } => {
                !state.is_frozen(leader)
            }
            Fact::FetchNoted { leader, log_end, .. } => log_end <= log(leader)?.end(),
            Fact::DivergenceReported { leader, at, .. } => at.end <= log(leader)?.end(),
            Fact::EpochAnswered { leader, answer, .. } => {
                answer.map(|it| it.end) <= log(leader).map(|it| it.end())
            }
            Fact::Replicated { broker, from, to, .. } => from < to && log(broker)?.end() == to,
            Fact::FollowerSettled { broker, log_end, .. }
            | Fact::CutRefused { broker, log_end, .. } => log(broker)?.end() == log_end,
            Fact::Removed { broker, by, from, to, .. } => {
                let log = log(broker)?;
                log.end() == to
                    && (has_reason || to <= from)
                    && match by {
                        RemovedBy::PowerCut => {
                            state.broker(broker)?.process == Process::Down(Stop::PowerCut)
                        }
                        RemovedBy::Cut(
                            CutRule::OwnHighWatermark | CutRule::HighWatermarkForLackOfEpoch,
                        ) => log.high_watermark() == to,
                        RemovedBy::Cut(_) => state.has_process(broker),
                    }
            }
            Fact::HighWatermarkMoved { broker, from, to, cause, .. } => match cause {
                HighWatermarkCause::LeaderMinimum { .. } => {
                    from < to && to <= log(broker)?.high_watermark()
                }
                HighWatermarkCause::FollowerResponse { leader_value } => {
                    has_reason || to == leader_value.min(log(broker)?.end())
                }
            },
            Fact::LastStable { broker, at, high_watermark, .. } => {
                at <= high_watermark && high_watermark <= log(broker)?.high_watermark()
            }
            Fact::HighWatermarkHeld { broker, partition, at, why } => {
                is_held(state, broker, partition, at, why)?
            }
            Fact::WrittenBack { broker, to, .. } | Fact::LogFlushed { broker, to, .. } => {
                log(broker)?.on_disk() == to
            }
            Fact::Flushed { broker } => self.is_flushed(broker)?,
            Fact::RecordsDeleted { broker, to, .. } => to <= log(broker)?.start(),
            Fact::LogCompacted { broker, records, .. } => {
                let log = log(broker)?;
                records as usize
                    <= (0..log.end().0).filter(|it| log.entry(Offset(*it)).is_none()).count()
            }

            Fact::IsrChangeProposed { leader, ref isr, .. } => isr.contains(&leader),
            Fact::IsrChangeRefused { leader: id, .. } => evidence
                .has(|it| matches!(*it, Fact::IsrChangeProposed { leader, .. } if leader == id)),
            Fact::IsrChanged { ref from, ref to, ref elr, by, .. } => {
                let has_new_member = to.iter().any(|it| !from.contains(it));
                self.is_superseded()
                    || (to, elr) == (&known()?.isr, &known()?.elr)
                        && (by != IsrChangedBy::Controller || !has_new_member || to.len() == 1)
            }
            Fact::ElrChanged { ref to, .. } => self.is_superseded() || *to == known()?.elr,
            Fact::LeaderElected { partition, leader, from, .. } => {
                self.is_superseded() || self.is_elected(partition, leader, from)?
            }
            Fact::WentOffline { .. } => self.is_superseded() || known()?.leader.is_none(),
            Fact::ReplicasChanged { ref replicas, .. }
            | Fact::PartitionCreated { ref replicas, .. } => {
                self.is_superseded() || *replicas == known()?.replicas
            }
            Fact::CopyDeleted { broker, .. } => {
                log(broker).is_none_or(|it| it.entries().is_empty())
                    && (has_reason || state.has_process(broker))
            }
            Fact::BecameLeader { broker, partition, log_end, .. } => {
                state.leads(broker, partition) && log_end <= log(broker)?.end()
            }
            Fact::BecameFollower { broker, partition, .. } => !state.leads(broker, partition),
            Fact::UncleanRecovery { broker, partition, log_end } => {
                // The log can have changed while the controller's decision was being committed.
                let end_at =
                    |at| Some(evidence.run.state_at(at).replica(broker, partition)?.log.end());
                let mut past = (0..=evidence.run.position_of(event.id)?).rev();
                if state.voters().is_empty() {
                    log(broker)?.end() == log_end
                } else {
                    past.any(|at| end_at(at) == Some(log_end))
                }
            }

            Fact::ShutdownStarted { broker }
            | Fact::ShutdownAccepted { broker }
            | Fact::BrokerTimedOut { broker, .. } => {
                state.broker(broker)?.process != Process::Running
            }
            Fact::Stopped { broker, how } => {
                let keeps_log =
                    how == Stop::PowerCut || !reasons::loses_disk(evidence, event, broker);
                state.broker(broker)?.process == Process::Down(how)
                    && (has_reason
                        || keeps_log && (how != Stop::Clean || self.is_flushed(broker)?))
            }
            Fact::Started { broker } => {
                state.has_process(broker)
                    && (has_reason || !state.broker(broker)?.replicas.is_empty())
            }
            Fact::Registered { broker: id, .. }
            | Fact::RegistrationRefused { broker: id, .. }
            | Fact::RestartUnnoticed { broker: id } => evidence.has(|it| match *it {
                Fact::Started { broker } | Fact::Fenced { broker } => broker == id,
                _ => false,
            }),
            Fact::Fenced { broker } | Fact::Unregistered { broker } => {
                !state.is_active(broker)
                    || self.is_followed_by(|it| *it == Fact::Unfenced { broker })
            }
            Fact::Unfenced { broker } => {
                state.standing(broker) != highwater_protocol::isr::BrokerStanding::Fenced
                    || self.is_followed_by(|it| {
                        matches!(it, Fact::Fenced { .. } | Fact::Registered { .. })
                            || *it == Fact::Unregistered { broker }
                    })
            }
            Fact::MetadataApplied { broker } => state.has_process(broker),
            Fact::HaltedByLogDir { broker, .. } | Fact::MetadataTruncationRefused { broker } => {
                !state.has_process(broker)
            }
            Fact::LogDirOffline { broker, dir } => {
                state.hosts().disk_faults(broker).any(|(it, _)| it == dir)
            }
            Fact::HostChanged { broker, action } => match action {
                HostAction::Freeze => state.is_frozen(broker),
                HostAction::Resume => !state.is_frozen(broker),
                HostAction::FillDisk(dir) | HostAction::FailDisk(dir) => {
                    state.hosts().disk_faults(broker).any(|(it, _)| it == dir)
                }
                HostAction::RepairDisk => state.hosts().disk_faults(broker).next().is_none(),
                HostAction::Limit(limit, value) => state.hosts().limit(broker, limit) == value,
                HostAction::Throttle(rate) => state.hosts().throttle(broker) == rate,
            },
            Fact::TimeSkipped { time } => super::sizes::could_skip(evidence, event, time)?,
            Fact::DiskFilled { broker, size, .. } => super::sizes::is_full(state, broker, size),
            Fact::ProducersSlowed { .. }
            | Fact::LeaderSaturated { .. }
            | Fact::BufferFull { .. }
            | Fact::SendAwaitsMetadata
            | Fact::SendTimedOut { .. }
            | Fact::SendResumed
            | Fact::SendAwaitsAck
            | Fact::SentByApplication { .. }
            | Fact::ProducersLimited { .. }
            | Fact::ProducersCaughtUp { .. } => super::producers::fact_holds(state, &event.fact),
            Fact::LogRecoveryStarted { broker, bytes, .. } => {
                bytes <= state.hosts().disk_used(broker) && !state.broker(broker)?.is_up()
            }
            Fact::SegmentsUploaded { broker, partition, from, to } => {
                state.leads(broker, partition)
                    && to <= log(broker)?.high_watermark()
                    && is_uploaded(state, broker, partition, from..to)?
            }
            Fact::LocalSegmentsDeleted { broker, partition, to }
            | Fact::RemoteSegmentsSkipped { broker, partition, to, .. } => {
                let start = log(broker)?.local_start(); // Later checks of a skip can delete more.
                (start == to || to < start && event.at < state.now())
                    && to <= log(broker)?.high_watermark()
                    && is_uploaded(state, broker, partition, Offset(to.0 - 1)..to)?
            }
            Fact::RemoteSegmentsDeleted { partition, segments, .. } => {
                segments as usize <= self.before().remote_segments(partition).count()
            }
            Fact::LogStartReset { broker, to, .. } => log(broker)?.start() == to,
            Fact::RemoteStorageStopped => state.is_remote_storage_down(),
            Fact::RemoteStorageStarted => !state.is_remote_storage_down(),
            Fact::MirrorFetched { from, to, .. } => {
                from < to && self.of_pair(|it| it.state() != MirrorState::Stopped)?
            }
            Fact::MirrorPositionStored { partition, offset } => {
                self.of_pair(|it| it.stored_position(partition))?? == offset
            }
            Fact::MirrorPositionReset { partition, from, to } => {
                from != to
                    && self.of_pair(|it| {
                        it.source
                            .acting_leader(partition)
                            .map(|it| (it.log.start()..=it.log.end()).contains(&to))
                    })??
            }
            Fact::CheckpointEmitted { partition, source, .. } => {
                self.of_pair(|it| it.source.committed(partition))?? == source
            }
            Fact::GroupOffsetSynced { partition, offset } => self.of_pair(|it| {
                it.target
                    .ledger()
                    .batches()
                    .filter_map(|(_, batch)| it.target.ledger().commit_in(batch.first))
                    .any(|it| (it.partition, it.offset) == (partition, offset))
            })?,
            Fact::ClusterStopped { cluster, .. } => self.of_pair(|it| {
                it.get(cluster).brokers().iter().all(|broker| {
                    broker.process != Process::Running
                        || it.get(cluster).frozen_brokers().contains(broker.id)
                })
            })?,
            Fact::FailedOver { unmirrored } => {
                self.of_pair(|it| super::pair::lacking(it).contains(&unmirrored))?
            }
            Fact::Overtaken { broker, partition } => state.hosts().log_size(broker, partition) == 0,
            Fact::BrokerAdded { broker } => state.broker(broker)?.replicas.is_empty(),
            Fact::RetirementStarted { broker } => state.broker(broker).is_some(),
            Fact::Drained { broker } => state
                .partitions()
                .filter_map(|id| state.registration(id))
                .all(|it| !it.replicas.contains(&broker)),
            Fact::ReadReplicaChosen { broker, .. } => {
                state.broker(broker).is_some() && state.consumer().is_some()
            }
            Fact::LinkCut { a, b } => state.is_cut(a, b),
            Fact::LinkHealed { a, b } => state.cut_links().all(|it| it != (a.min(b), a.max(b))),
            Fact::Slowed { broker, extra } => state.broker(broker)?.slow == extra,
            Fact::MinInsyncReplicasSet { topic: ref of, value } => {
                self.has_min(topic(of), value)?
            }
            Fact::ClusterMinIsrSet { value } => self.is_inherited_min(value),
            Fact::InheritedMinIsrLowered { from, to } => self.is_lowered_by_elr(from, to),
            Fact::Finalized { kafka } => self.is_superseded() || state.kafka() == kafka,
            Fact::UncleanElectionSet { topic: ref name, value } => {
                self.is_commanded()
                    || self.is_superseded()
                    || state.unclean_election(topic(name)?)? == value
            }

            Fact::RecoveryStrategySet { topic: ref name, value } => {
                self.is_commanded()
                    || self.is_superseded()
                    || state.recovery_strategy(topic(name)?)? == value
            }
            Fact::StaleMajority { .. }
            | Fact::StaleControllerElected { .. }
            | Fact::ControllerStopped { .. }
            | Fact::ControllerExited { .. }
            | Fact::ControllerStarted { .. }
            | Fact::ControllerLost { .. }
            | Fact::ControllerElected { .. }
            | Fact::VotersChanged { .. }
            | Fact::ControllerEmptied { .. } => self.holds_for_controllers()?,

            Fact::MemberStarted { member: id } => member(id)?.is_up || self.is_commanded(),
            Fact::MemberStopped { member: id, .. } | Fact::PositionUnknown { member: id, .. } => {
                !member(id)?.is_up
            }
            Fact::MemberSlowed { member: id, extra } => member(id)?.slow == extra,
            Fact::ReadsOn { member: id, partition, .. }
            | Fact::Polled { member: id, partition, .. } => {
                member(id)?.reading.contains_key(&partition) || has_given_up(id, partition)?
            }
            Fact::PositionReset { member: id, partition, to, .. }
            | Fact::PositionSet { member: id, partition, to } => {
                member(id)?.reading.get(&partition).is_some_and(|it| it.position == Some(to))
                    || self
                        .is_followed_by(|it| matches!(*it, Fact::Polled { from, .. } if from == to))
                    || has_given_up(id, partition)?
            }
            Fact::WorkDone { member: id, offset, .. }
            | Fact::WorkFailed { member: id, offset, .. }
            | Fact::PutAside { member: id, offset, .. }
            | Fact::DuplicateSkipped { member: id, offset, .. }
            | Fact::ResultDiscarded { member: id, offset, .. } => evidence.has(|it| {
                it.partition() == event.fact.partition()
                    && matches!(
                        *it,
                        Fact::Polled { member, from, to, .. }
                            if member == id && (from..to).contains(&offset)
                    )
            }),
            Fact::OffsetCommitted { offset, .. } | Fact::OffsetExpired { offset, .. } => {
                super::groups::was_committed(evidence, state, event, offset)
            }
            Fact::GroupRebalanced { generation, .. } => {
                state.groups().any(|it| generation <= it.state().generation)
            }
            Fact::GroupAdded { ref group } => state.group_named(&Some(group.clone())).is_some(),
            Fact::CoordinatorUnavailable { shortage } => shortage.available < shortage.required,
            Fact::SessionTimeoutRejected { session_timeout, .. } => {
                state.groups().any(|it| it.config().session_timeout == session_timeout)
            }
            Fact::WriteHeld { ref name } => state.ledger().by_name(name).is_none(),

            // These say only what a command has asked for.
            Fact::TransactionBegun { .. }
            | Fact::MaxInFlightSet { .. }
            | Fact::IdempotenceSet { .. }
            | Fact::ClientSet { .. }
            | Fact::ApplicationConfigured { .. }
            | Fact::GateClosed { .. }
            | Fact::MirrorStarted
            | Fact::MirrorStopped { .. }
            | Fact::MirrorLinkCut { .. }
            | Fact::MirrorLinkHealed { .. }
            | Fact::ClusterStarted { .. }
            | Fact::GateOpened { .. } => self.is_commanded(),
            Fact::RetentionSet { ref topic, .. } => {
                self.is_commanded()
                    || super::pair::has_source_retention(
                        evidence.run.clusters_at(self.position()).pair()?,
                        topic,
                    )
            }
            Fact::OffsetWithheld { .. }
            | Fact::RequestRefused { .. }
            | Fact::ElectionRefused { .. }
            | Fact::VotersRefused { .. }
            | Fact::OffsetCommitRefused { .. }
            | Fact::DelayedEndIgnored { .. } => {
                claims_nothing("it repeats a response that changed no state")
            }
            Fact::MemberGone { .. }
            | Fact::PartitionRevoked { .. }
            | Fact::PartitionLost { .. }
            | Fact::MemberPaused { .. }
            | Fact::MemberResumed { .. }
            | Fact::SnapshotTaken { .. }
            | Fact::SnapshotLoaded { .. }
            | Fact::EventRelayed { .. } => {
                claims_nothing("it repeats a step of a group or an application, which no log shows")
            }
            Fact::Broken(ref verdict) => {
                reasons::verdict_holds(evidence, state, verdict, has_reason)?
            }
        })
    }
}
