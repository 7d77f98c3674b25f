//! The usual sentence of each fact.
//!
//! There is no wildcard, so a new fact needs its sentence. What takes more than a line is in the module of its family.

use highwater_engine::event::Fact;
use highwater_engine::idempotence::Idempotence;
use highwater_engine::{Node, Stop};
use highwater_protocol::ErrorCode;
use highwater_protocol::control::{PreviousShutdown, UncleanElection};
use highwater_protocol::generation::IsrChange;

use super::{Sentence, Teller, control, group, replication};
use crate::capacity::{estimate, size};
use crate::compose::{TextValue, sentence, text};
use crate::mirror;

impl Teller<'_> {
    pub(super) fn fact(&self, fact: &Fact) -> Sentence {
        let locale = self.locale;
        match fact {
            Fact::ProduceSent { batch, to, attempt, .. } => self.sent(*batch, *to, *attempt),
            Fact::Appended { batch, broker, first, end, epoch, .. } => {
                let (records, offsets) = (self.records(*batch), TextValue::Offsets(first.0, end.0));
                sentence!(locale, Appended { broker, records, offsets, epoch, end })
            }
            Fact::Recognized { batch, broker, first, .. } => {
                let end = first.plus(self.cluster.ledger().batch(*batch).count);
                let (records, offsets) = (self.records(*batch), TextValue::Offsets(first.0, end.0));
                sentence!(locale, Recognized { broker, records, offsets })
            }
            Fact::Restored { batch, broker, .. } => {
                sentence!(locale, Restored { broker, records: self.records(*batch) })
            }
            Fact::Acked { batch } if self.cluster.ledger().is_external(*batch) => {
                sentence!(locale, MirrorAcked { records: self.records(*batch) })
            }
            Fact::Acked { batch } => self.acked(*batch),
            Fact::Refused { batch, error } => self.refused(*batch, *error),
            Fact::Unknown { batch, error } => self.unknown(*batch, *error),
            Fact::WillRetry { batch, error } => self.will_retry(*batch, *error),
            Fact::LeaderLearned { client, leader, epoch, .. } => match (client, leader) {
                (Node::Consumer, Some(leader)) => {
                    sentence!(locale, ConsumerLearnedLeader { leader, epoch })
                }
                (Node::Consumer, None) => sentence!(locale, ConsumerLearnedNoLeader),
                (_, Some(leader)) => sentence!(locale, ProducerLearnedLeader { leader, epoch }),
                (_, None) => sentence!(locale, ProducerLearnedNoLeader),
            },
            Fact::Consumed { from, to, broker, hidden, .. } => {
                let offsets = TextValue::Offsets(from.0, to.0);
                match hidden {
                    0 => sentence!(locale, Consumed { offsets, broker }),
                    _ => sentence!(locale, ConsumedWithHidden { offsets, hidden }),
                }
            }
            Fact::ConsumerStarted { edge, to, .. } => {
                sentence!(locale, ReadingStarted { edge: edge.name(), offset: to })
            }
            Fact::OffsetWithheld { broker, error, .. } => self.withheld(*broker, *error),
            Fact::ConsumerReset { from, to, .. } => sentence!(locale, Reset { from, to }),
            Fact::TransactionEnded { transaction, end } => self.ended(transaction, *end),
            Fact::TransactionBegun { transaction, after } => {
                sentence!(locale, TransactionBegun { transaction, after })
            }
            Fact::DelayedEndApplied { transaction, end, ended } => {
                sentence!(locale, DelayedEndApplied { transaction, end: end.name(), ended })
            }
            Fact::DelayedEndIgnored { transaction, end } => {
                sentence!(locale, DelayedEndIgnored { transaction, end: end.name() })
            }
            Fact::MaxInFlightSet { value } => sentence!(locale, MaxInFlightSet { value }),
            Fact::ProducerCrashed => sentence!(locale, ProducerCrashed),
            Fact::ProducerStarted => sentence!(locale, ProducerStarted),

            Fact::FetchSent { follower, leader } => {
                sentence!(locale, FetchSent { follower, leader })
            }
            Fact::FetchNoted { leader, follower, log_end, .. } => {
                sentence!(locale, FetchNoted { leader, follower, leo: log_end })
            }
            Fact::FetchAnswered { follower, leader } => {
                sentence!(locale, FetchAnswered { leader, follower })
            }
            Fact::FetchRefused { leader, follower, error, .. } => Sentence::new(
                text!(locale, FetchRefused { leader, follower, error: self.error(*error) }),
                replication::refused(locale.lang, *error),
            ),
            Fact::DivergenceReported { leader, follower, at, .. } => {
                sentence!(locale, Diverged { leader, follower, epoch: at.epoch, end: at.end })
            }
            Fact::EpochAsked { follower, leader, epoch, .. } => {
                sentence!(locale, EpochAsked { follower, leader, epoch })
            }
            Fact::EpochAnswered { leader, asked, answer, .. } => {
                self.epoch_answered(*leader, *asked, *answer)
            }
            Fact::Replicated { broker, from, to, .. } => {
                sentence!(
                    locale,
                    Replicated { broker, offsets: TextValue::Offsets(from.0, to.0), leo: to }
                )
            }
            Fact::FollowerSettled { broker, log_end, .. } => {
                sentence!(locale, Settled { broker, leo: log_end })
            }
            Fact::Removed { partition, broker, by, from, to } => {
                self.records_removed(*partition, *broker, *by, *from, *to)
            }
            Fact::HighWatermarkMoved { partition, broker, from, to, cause } => {
                self.high_watermark_moved(*partition, *broker, *from, *to, cause)
            }
            Fact::LastStable { broker, at: lso, high_watermark: hw, .. } if lso < hw => {
                sentence!(locale, LastStableBehind { broker, lso, hw })
            }
            Fact::LastStable { broker, at: lso, high_watermark: hw, .. } => {
                sentence!(locale, LastStableAtHw { broker, lso, hw })
            }
            Fact::HighWatermarkHeld { broker, at, why, .. } => {
                locale.held_high_watermark(*broker, *at, *why)
            }

            Fact::IsrChangeProposed { leader, isr, .. } => match self.isr_change() {
                IsrChange::AlterPartition | IsrChange::ZooKeeperController => {
                    sentence!(locale, IsrProposed { leader, isr })
                }
                IsrChange::ZooKeeperWrite => sentence!(locale, IsrWritten { leader, isr }),
            },
            Fact::IsrChangeRefused { leader, error, .. } => match self.isr_change() {
                IsrChange::AlterPartition | IsrChange::ZooKeeperController => {
                    sentence!(locale, IsrRefused { leader, error })
                }
                IsrChange::ZooKeeperWrite => sentence!(locale, IsrConflict { leader }),
            },
            Fact::IsrChanged { from, to, elr, by, .. } => Sentence::new(
                control::isr_changed(locale, from, to),
                self.why_isr_changed(from, to, elr, *by),
            ),
            Fact::ElrChanged { to, .. } if to.is_empty() => sentence!(locale, ElrEmpty),
            Fact::ElrChanged { to, .. } => sentence!(locale, ElrChanged { to }),
            Fact::LeaderElected { leader, before, epoch, from, .. } => {
                if *before == Some(*leader) {
                    return sentence!(locale, EpochRaised { leader, epoch });
                }
                Sentence::new(
                    text!(locale, Elected { leader, epoch }),
                    control::elected(locale.lang, *from),
                )
            }
            Fact::WentOffline { .. } => Sentence::new(text!(locale, WentOffline), ""),
            Fact::ReplicasChanged { replicas, adding, removing, .. } => {
                if adding.is_empty() && removing.is_empty() {
                    return sentence!(locale, ReplicasNow { replicas });
                }
                sentence!(locale, Moving { adding, removing })
            }
            Fact::PartitionCreated { partition, replicas } => self.created(*partition, replicas),
            Fact::CopyDeleted { broker, .. } => sentence!(locale, CopyDeleted { broker }),
            Fact::TimeSkipped { time } => {
                sentence!(locale, TimeSkipped { time: &estimate(locale.lang, *time) })
            }
            Fact::ProducersSlowed { broker, rate, offered, .. } => sentence!(
                locale,
                ProducersSlowed { broker, offered: &self.rate(*offered), rate: &self.rate(*rate) }
            ),
            Fact::ProducersLimited { rate, offered, .. } => self.limited(*rate, *offered),
            Fact::SendAwaitsAck => sentence!(locale, SendAwaitsAck),
            Fact::SentByApplication { batch, time } => self.sent_by_application(*batch, *time),
            Fact::LeaderSaturated { broker, rate, offered, .. } => sentence!(
                locale,
                LeaderSaturated { broker, offered: &self.rate(*offered), rate: &self.rate(*rate) }
            ),
            Fact::BufferFull { memory } => sentence!(locale, BufferFull { size: &size(*memory) }),
            Fact::SendAwaitsMetadata => sentence!(locale, SendAwaitsMetadata),
            Fact::SendTimedOut { time } => {
                sentence!(
                    locale,
                    SendTimedOut { time: &crate::outcome::duration(locale.lang, *time) }
                )
            }
            Fact::SendResumed => sentence!(locale, SendResumed),
            Fact::ProducersCaughtUp { .. } => sentence!(locale, ProducersCaughtUp),
            Fact::DiskFilled { broker, size: bytes, .. } => {
                sentence!(locale, DiskFilled { broker, size: &size(*bytes) })
            }
            Fact::LogRecoveryStarted { broker, bytes, time } => sentence!(
                locale,
                LogRecoveryStarted {
                    broker,
                    size: &size(*bytes),
                    time: &estimate(locale.lang, *time)
                }
            ),
            Fact::SegmentsUploaded { broker, to, .. } => {
                sentence!(locale, SegmentsUploaded { broker, to })
            }
            Fact::LocalSegmentsDeleted { broker, to, .. } => {
                sentence!(locale, LocalSegmentsDeleted { broker, to })
            }
            Fact::RemoteSegmentsDeleted { broker, segments, .. } => {
                sentence!(locale, RemoteSegmentsDeleted { broker, segments })
            }
            Fact::RemoteSegmentsSkipped { broker, to, .. } => {
                sentence!(locale, RemoteSegmentsSkipped { broker, to })
            }
            Fact::LogStartReset { broker, to, .. } => {
                sentence!(locale, LogStartReset { broker, to })
            }
            Fact::MirrorFetched { from, to, .. } => sentence!(locale, MirrorFetched { from, to }),
            Fact::MirrorPositionStored { offset, .. } => {
                sentence!(locale, MirrorPositionStored { offset })
            }
            Fact::MirrorPositionReset { from, to, .. } => {
                sentence!(locale, MirrorPositionReset { from, to })
            }
            Fact::CheckpointEmitted { source, target, .. } => {
                sentence!(locale, CheckpointEmitted { source, target })
            }
            Fact::GroupOffsetSynced { offset, .. } => {
                sentence!(locale, GroupOffsetSynced { offset })
            }
            Fact::RemoteStorageStopped => sentence!(locale, RemoteStorageStopped),
            Fact::RemoteStorageStarted => sentence!(locale, RemoteStorageStarted),
            Fact::MirrorStarted => sentence!(locale, MirrorStarted),
            Fact::MirrorLinkCut { cluster } => {
                sentence!(locale, MirrorLinkCut { cluster: mirror::site(locale.lang, *cluster) })
            }
            Fact::MirrorLinkHealed { cluster } => {
                sentence!(locale, MirrorLinkHealed { cluster: mirror::site(locale.lang, *cluster) })
            }
            Fact::ClusterStopped { cluster, .. } => {
                sentence!(locale, ClusterStopped { cluster: mirror::site(locale.lang, *cluster) })
            }
            Fact::ClusterStarted { cluster } => {
                sentence!(locale, ClusterStarted { cluster: mirror::site(locale.lang, *cluster) })
            }
            Fact::MirrorStopped { how: highwater_engine::Stop::Clean } => {
                sentence!(locale, MirrorShutDown)
            }
            Fact::MirrorStopped { .. } => sentence!(locale, MirrorCrashed),
            Fact::FailedOver { unmirrored: 0 } => sentence!(locale, FailedOverWhole),
            // Counting the bytes takes both clusters.
            Fact::FailedOver { .. } if self.cluster.has_sizes() => {
                sentence!(locale, FailedOver { records: text!(locale, PairSomeData) })
            }
            Fact::FailedOver { unmirrored } => {
                let records = mirror::records(locale.lang, (*unmirrored).into());
                sentence!(locale, FailedOver { records })
            }
            Fact::Overtaken { broker, .. } => sentence!(locale, Overtaken { broker }),
            Fact::BrokerAdded { broker } => sentence!(locale, BrokerAdded { broker }),
            Fact::RetirementStarted { broker } => sentence!(locale, RetirementStarted { broker }),
            Fact::Drained { broker } => sentence!(locale, Drained { broker }),
            Fact::RequestRefused { error: error @ ErrorCode::InvalidReplicationFactor, .. } => {
                sentence!(locale, TooFewBrokersFor { error })
            }
            Fact::RequestRefused { error, .. } => sentence!(locale, RequestRefused { error }),
            Fact::ElectionRefused { error, .. } => self.election_refused(*error),
            Fact::BecameLeader { broker, epoch, log_end: leo, high_watermark: hw, .. } => {
                sentence!(locale, BecameLeader { broker, epoch, leo, hw })
            }
            Fact::BecameFollower { broker, leader, epoch, log_end: leo, .. } => match leader {
                Some(leader) => sentence!(locale, BecameFollower { broker, leader, epoch, leo }),
                None => sentence!(locale, BecameIdle { broker, leo }),
            },

            Fact::CutRefused { broker, log_end, leader_end, .. } => {
                sentence!(locale, CutRefused { broker, leo: log_end, end: leader_end })
            }

            Fact::ShutdownStarted { broker } => sentence!(locale, ShutdownStarted { broker }),
            Fact::ShutdownAccepted { broker } => sentence!(locale, ShutdownAccepted { broker }),
            Fact::Stopped { broker, how } => match how {
                Stop::Clean => sentence!(locale, StoppedClean { broker }),
                Stop::Crash => sentence!(locale, StoppedCrash { broker }),
                Stop::PowerCut => sentence!(locale, StoppedPowerCut { broker }),
            },
            Fact::Started { broker } => sentence!(locale, Started { broker }),
            Fact::Registered { broker, .. } if self.has_zookeeper() => {
                sentence!(locale, RegisteredZk { broker })
            }
            Fact::Registered { broker, previous, .. } => match previous {
                PreviousShutdown::Clean => sentence!(locale, RegisteredClean { broker }),
                PreviousShutdown::Unclean => sentence!(locale, RegisteredUnclean { broker }),
            },
            Fact::RestartUnnoticed { broker } => sentence!(locale, RestartUnnoticed { broker }),
            Fact::RegistrationRefused { broker, .. } if self.has_zookeeper() => {
                sentence!(locale, RegisteredTwice { broker })
            }
            Fact::RegistrationRefused { broker, error } => {
                sentence!(locale, RegistrationRefused { broker, error })
            }
            Fact::Fenced { broker } if self.has_zookeeper() => {
                sentence!(locale, SessionEnded { broker })
            }
            Fact::Fenced { broker } => sentence!(locale, WasFenced { broker }),
            Fact::Unregistered { broker } => sentence!(locale, Unregistered { broker }),
            Fact::Unfenced { broker } if self.has_zookeeper() => {
                sentence!(locale, SessionNoticed { broker })
            }
            Fact::Unfenced { broker } => sentence!(locale, Unfenced { broker }),
            Fact::MetadataApplied { broker } => {
                Sentence::new(text!(locale, MetadataApplied { broker }), "")
            }
            Fact::LinkCut { a, b } => sentence!(locale, LinkWasCut { a, b }),
            Fact::LinkHealed { a, b } => Sentence::new(text!(locale, LinkHealed { a, b }), ""),
            Fact::Slowed { broker, extra: 0 } => {
                Sentence::new(text!(locale, NormalSpeed { broker }), "")
            }
            Fact::Slowed { broker, extra: millis } => sentence!(locale, Slowed { broker, millis }),
            Fact::Finalized { kafka } => {
                let kafka = kafka.finalized().map_or(kafka.label(), |level| level.to_string());
                sentence!(locale, Finalized { kafka })
            }
            Fact::InheritedMinIsrLowered { from, to } => {
                sentence!(locale, InheritedMinIsrLowered { from, to })
            }
            Fact::ClusterMinIsrSet { value } => sentence!(locale, ClusterMinIsrSet { value }),
            Fact::MinInsyncReplicasSet { topic, value } => {
                sentence!(locale, MinIsrSet { topic, value })
            }
            Fact::UncleanElectionSet { topic, value } => match value {
                UncleanElection::Enabled if !self.cluster.kafka().supports_unclean_setting() => {
                    sentence!(locale, UncleanOnIgnored { topic })
                }
                UncleanElection::Enabled => sentence!(locale, UncleanOn { topic }),
                UncleanElection::Disabled => sentence!(locale, UncleanOff { topic }),
            },
            Fact::IdempotenceSet { value } => match value {
                Idempotence::On => sentence!(locale, IdempotenceOn),
                Idempotence::Off => sentence!(locale, IdempotenceOff),
            },
            Fact::Flushed { broker } => sentence!(locale, Flushed { broker }),
            Fact::HostChanged { broker, action } => crate::hosts::event(locale, *broker, *action),
            Fact::LogDirOffline { broker, dir } => self.log_dir_offline(*broker, *dir),
            Fact::HaltedByLogDir { broker, dir } => {
                sentence!(locale, HaltedByLogDir { broker, dir })
            }
            Fact::ReadReplicaChosen { broker, .. } => {
                sentence!(locale, ReadReplicaChosen { broker })
            }
            Fact::RecoveryStrategySet { topic, value } => {
                sentence!(locale, RecoveryStrategySet { topic, value: value.name() })
            }
            Fact::UncleanRecovery { broker, log_end: leo, .. } => {
                sentence!(locale, UncleanRecovery { broker, leo })
            }

            Fact::ControllerStopped { controller, how: _ } => {
                sentence!(locale, ControllerStopped { controller })
            }
            Fact::ControllerStarted { controller } => {
                Sentence::new(text!(locale, ControllerStarted { controller }), "")
            }
            Fact::ControllerLost { controller } => sentence!(locale, ControllerLost { controller }),
            Fact::VotersChanged { voters } => {
                sentence!(locale, VotersChanged { voters: &locale.controller_ids(voters) })
            }
            Fact::StaleMajority { voters } => {
                sentence!(locale, StaleMajority { voters: &locale.controller_ids(voters) })
            }
            Fact::ControllerExited { controller } => {
                sentence!(locale, ControllerExited { controller })
            }
            Fact::StaleControllerElected { controller } => {
                sentence!(locale, StaleControllerElected { controller })
            }
            Fact::VotersRefused { controller, error } => {
                sentence!(locale, VotersRefused { controller, error })
            }
            Fact::MetadataTruncationRefused { broker } => {
                sentence!(locale, MetadataTruncationRefused { broker })
            }
            Fact::ControllerEmptied { controller } if self.cluster.has_static_quorum() => {
                sentence!(locale, StaticVoterEmptied { controller })
            }
            Fact::ControllerEmptied { controller } => {
                sentence!(locale, ControllerEmptied { controller })
            }
            Fact::ControllerElected { controller, epoch } => {
                sentence!(locale, ControllerElected { controller, epoch })
            }

            fact @ (Fact::MemberStarted { .. }
            | Fact::MemberStopped { .. }
            | Fact::MemberSlowed { .. }
            | Fact::MemberGone { .. }
            | Fact::GroupRebalanced { .. }
            | Fact::ReadsOn { .. }
            | Fact::LogCompacted { .. }
            | Fact::RecordsDeleted { .. }
            | Fact::PositionUnknown { .. }
            | Fact::PositionReset { .. }
            | Fact::Polled { .. }
            | Fact::WorkFailed { .. }
            | highwater_engine::application_fact!()
            | Fact::PutAside { .. }
            | Fact::WorkDone { .. }
            | Fact::OffsetCommitted { .. }) => group::said(locale, fact),
            Fact::OffsetCommitRefused { member, offset, error, .. } => {
                sentence!(locale, OffsetCommitRefused { member, offset, error: self.error(*error) })
            }

            Fact::WrittenBack { broker, from, to, .. } => self.written_back(*broker, *from, *to),
            Fact::LogFlushed { broker, from, to, .. } => self.log_flushed(*broker, *from, *to),
            Fact::BrokerTimedOut { broker, timeout } => self.timed_out(*broker, *timeout),
            Fact::CoordinatorUnavailable { shortage } => self.shortage(*shortage),
            Fact::SessionTimeoutRejected { member, session_timeout, limit } => {
                self.session_rejected(*member, *session_timeout, *limit)
            }
            Fact::OffsetExpired { offset, .. } => sentence!(locale, OffsetExpired { offset }),
            Fact::ClientSet { value } => self.client(*value),
            Fact::Broken(verdict) => self.verdict(verdict),
        }
    }
}
