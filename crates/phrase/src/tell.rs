//! Events as sentences: each fact is said here, with the numbers of the state around it.
//!
//! One arm a fact, without a wildcard, so that a new fact asks for its sentence. What takes more than a line
//! is in the module of its family. Numbers are looked up and nothing is decided; what is said under a key
//! stands in `words/`.

mod clients;
mod control;
mod group;
mod replication;
mod verdict;

pub(crate) use replication::said as log_ends_said;
pub use replication::{held, log_ends};
pub use verdict::Card;
#[doc(hidden)]
pub use verdict::loss_cause;
pub(crate) use verdict::{cut_short, who_lost};

use highwater_engine::event::{Event, Fact, HighWatermarkCause, RemovedBy, Weight};
use highwater_engine::idempotence::Idempotence;
use highwater_engine::ledger::BatchId;
use highwater_engine::verdict::Verdict;
use highwater_engine::{Cluster, EventId, Node, Stop};
use highwater_protocol::ErrorCode;
use highwater_protocol::control::{PreviousShutdown, UncleanElection};
use highwater_protocol::generation::IsrChange;

use crate::compose::{TextValue, sentence, text};

use crate::lang::Lang;

/// An event in one language.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Sentence {
    /// What happened.
    pub what: String,
    /// Why, or what it means; empty where there is nothing to add.
    pub why: String,
}

impl Sentence {
    /// Both parts.
    pub(crate) fn new(what: String, why: impl Into<String>) -> Sentence {
        Sentence { what, why: why.into() }
    }
}

/// Looks up how an earlier event removed records: the ledger keeps what was removed, not why.
pub type RemovedByEvent<'a> = &'a dyn Fn(EventId) -> Option<RemovedBy>;

/// How an event removed records, if it did.
#[must_use]
pub fn removed_by(event: &Event) -> Option<RemovedBy> {
    match event.fact {
        Fact::Removed { by, .. } => Some(by),
        _ => None,
    }
}

/// An event in a sentence, given the state after it.
#[must_use]
pub fn sentence(
    cluster: &Cluster,
    event: &Event,
    removed_by: RemovedByEvent<'_>,
    lang: Lang,
) -> Sentence {
    let mut sentence = Teller { cluster, removed_by, lang }.fact(&event.fact);
    if let Some(id) = event.fact.partition()
        && cluster.config().must_name(id)
    {
        let name = cluster.config().partition_name(id);
        sentence.what = format!("[{name}] {}", sentence.what);
    }
    sentence
}

/// The event that a reader should hear of first: the weightiest, and of equals the last. Broken
/// promises come before all else.
#[must_use]
pub fn headline<'a>(events: &[&'a Event]) -> Option<&'a Event> {
    let rank = |event: &Event| match &event.fact {
        Fact::Broken(verdict) if verdict.breaks_a_promise() => 4,
        // It follows from the election that is told of anyway.
        Fact::Broken(_) => 2,
        fact => match fact.weight() {
            Weight::Detail => 0,
            Weight::Meaningful => 1,
            Weight::Landmark => 3,
        },
    };
    events.iter().copied().max_by_key(|event| rank(event))
}

/// The verdicts that break a promise first, each as a card with its event, oldest first.
#[must_use]
pub fn cards(
    cluster: &Cluster,
    removed_by: RemovedByEvent<'_>,
    lang: Lang,
) -> Vec<(EventId, bool, Card)> {
    let teller = Teller { cluster, removed_by, lang };
    let card = |(event, verdict): &(EventId, Verdict)| {
        (*event, verdict.breaks_a_promise(), teller.card(verdict))
    };
    let (broken, noted): (Vec<_>, Vec<_>) =
        cluster.verdicts().iter().map(card).partition(|(_, breaks, _)| *breaks);
    broken.into_iter().chain(noted).collect()
}

struct Teller<'a> {
    cluster: &'a Cluster,
    removed_by: RemovedByEvent<'a>,
    lang: Lang,
}

impl Teller<'_> {
    /// A batch by name, with how many records it has.
    fn records(&self, id: BatchId) -> TextValue<'_> {
        let batch = self.cluster.ledger().batch(id);
        TextValue::Records(&batch.name, batch.count)
    }

    /// An error by the name that it has in these releases.
    fn error(&self, error: ErrorCode) -> &'static str {
        self.cluster.generation().error_name(error)
    }

    /// Whether brokers are known by their sessions with ZooKeeper: fencing came with KRaft.
    fn has_zookeeper(&self) -> bool {
        self.cluster.generation().uses_zookeeper()
    }

    fn isr_change(&self) -> IsrChange {
        self.cluster.generation().isr_change()
    }

    fn fact(&self, fact: &Fact) -> Sentence {
        let lang = self.lang;
        match fact {
            Fact::ProduceSent { batch, to, attempt, .. } => self.sent(*batch, *to, *attempt),
            Fact::Appended { batch, broker, first, end, epoch, .. } => {
                let (records, offsets) = (self.records(*batch), TextValue::Offsets(first.0, end.0));
                sentence!(lang, Appended { broker, records, offsets, epoch, end })
            }
            Fact::Recognized { batch, broker, first, .. } => {
                let end = first.plus(self.cluster.ledger().batch(*batch).count);
                let (records, offsets) = (self.records(*batch), TextValue::Offsets(first.0, end.0));
                sentence!(lang, Recognized { broker, records, offsets })
            }
            Fact::Acked { batch } => self.acked(*batch),
            Fact::Refused { batch, error } => self.refused(*batch, *error),
            Fact::Unknown { batch, error } => self.unknown(*batch, *error),
            Fact::WillRetry { batch, error } => self.will_retry(*batch, *error),
            Fact::LeaderLearned { client, leader, epoch, .. } => match (client, leader) {
                (Node::Consumer, Some(leader)) => {
                    sentence!(lang, ConsumerLearnedLeader { leader, epoch })
                }
                (Node::Consumer, None) => sentence!(lang, ConsumerLearnedNoLeader),
                (_, Some(leader)) => sentence!(lang, ProducerLearnedLeader { leader, epoch }),
                (_, None) => sentence!(lang, ProducerLearnedNoLeader),
            },
            Fact::Consumed { from, to, broker, hidden, .. } => {
                let offsets = TextValue::Offsets(from.0, to.0);
                match hidden {
                    0 => sentence!(lang, Consumed { offsets, broker }),
                    _ => sentence!(lang, ConsumedWithHidden { offsets, hidden }),
                }
            }
            Fact::ConsumerStarted { edge, to, .. } => {
                sentence!(lang, ReadingStarted { edge: edge.name(), offset: to })
            }
            Fact::OffsetWithheld { broker, error, .. } => self.withheld(*broker, *error),
            Fact::ConsumerReset { from, to, .. } => sentence!(lang, Reset { from, to }),
            Fact::TransactionEnded { transaction, end } => self.ended(transaction, *end),
            Fact::TransactionBegun { transaction, after } => {
                sentence!(lang, TransactionBegun { transaction, after })
            }
            Fact::DelayedEndApplied { transaction, end, ended } => {
                sentence!(lang, DelayedEndApplied { transaction, end: end.name(), ended })
            }
            Fact::DelayedEndIgnored { transaction, end } => {
                sentence!(lang, DelayedEndIgnored { transaction, end: end.name() })
            }
            Fact::MaxInFlightSet { value } => sentence!(lang, MaxInFlightSet { value }),
            Fact::ProducerCrashed => sentence!(lang, ProducerCrashed),
            Fact::ProducerStarted => sentence!(lang, ProducerStarted),

            Fact::FetchSent { follower, leader } => {
                sentence!(lang, FetchSent { follower, leader })
            }
            Fact::FetchNoted { leader, follower, log_end, .. } => {
                sentence!(lang, FetchNoted { leader, follower, leo: log_end })
            }
            Fact::FetchAnswered { follower, leader } => {
                sentence!(lang, FetchAnswered { leader, follower })
            }
            Fact::FetchRefused { leader, follower, error, .. } => Sentence::new(
                text!(lang, FetchRefused { leader, follower, error: self.error(*error) }),
                replication::refused(lang, *error),
            ),
            Fact::DivergenceReported { leader, follower, at, .. } => {
                sentence!(lang, Diverged { leader, follower, epoch: at.epoch, end: at.end })
            }
            Fact::EpochAsked { follower, leader, epoch, .. } => {
                sentence!(lang, EpochAsked { follower, leader, epoch })
            }
            Fact::EpochAnswered { leader, asked, answer, .. } => match answer {
                Some(at) if at.epoch == *asked => {
                    sentence!(lang, EpochEndsAt { leader, epoch: at.epoch, end: at.end })
                }
                Some(at) => {
                    let (epoch, end) = (at.epoch, at.end);
                    sentence!(lang, EpochUnknownEndsAt { leader, asked, epoch, end })
                }
                None => sentence!(lang, EpochUnknown { leader, asked }),
            },
            Fact::Replicated { broker, from, to, .. } => {
                sentence!(
                    lang,
                    Replicated { broker, offsets: TextValue::Offsets(from.0, to.0), leo: to }
                )
            }
            Fact::FollowerSettled { broker, log_end, .. } => {
                sentence!(lang, Settled { broker, leo: log_end })
            }
            Fact::Removed { partition, broker, by, from, to } => {
                let records = self.removed(*partition, *broker, *from, *to);
                match by {
                    RemovedBy::PowerCut => sentence!(lang, PowerCut { broker, records: &records }),
                    RemovedBy::Cut(rule) if from == to => {
                        replication::nothing_cut(lang, *broker, *to, *rule)
                    }
                    RemovedBy::Cut(rule) => Sentence::new(
                        text!(lang, Cut { broker, records: &records }),
                        replication::why_cut(lang, *to, *rule),
                    ),
                }
            }
            Fact::HighWatermarkMoved { partition, broker, from, to, cause } => match cause {
                HighWatermarkCause::LeaderMinimum { held_by } => {
                    let ends = log_ends(self.cluster, *partition, *broker, *held_by);
                    let ends = log_ends_said(lang, &ends);
                    sentence!(lang, LeaderHw { broker, from, to, ends: &ends })
                }
                HighWatermarkCause::FollowerResponse { leader_value: leaders_hw } => {
                    let replica = self.cluster.replica(*broker, *partition);
                    let leo = replica.map_or(*to, |replica| replica.log.end());
                    sentence!(lang, FollowerHw { broker, from, to, leaders_hw, leo })
                }
            },
            Fact::LastStable { broker, at: lso, high_watermark: hw, .. } if lso < hw => {
                sentence!(lang, LastStableBehind { broker, lso, hw })
            }
            Fact::LastStable { broker, at: lso, high_watermark: hw, .. } => {
                sentence!(lang, LastStableAtHw { broker, lso, hw })
            }
            Fact::HighWatermarkHeld { broker, at, why, .. } => held(lang, *broker, *at, *why),

            Fact::IsrChangeProposed { leader, isr, .. } => match self.isr_change() {
                IsrChange::AlterPartition => sentence!(lang, IsrProposed { leader, isr }),
                IsrChange::ZooKeeperWrite => sentence!(lang, IsrWritten { leader, isr }),
            },
            Fact::IsrChangeRefused { leader, error, .. } => match self.isr_change() {
                IsrChange::AlterPartition => sentence!(lang, IsrRefused { leader, error }),
                IsrChange::ZooKeeperWrite => sentence!(lang, IsrConflict { leader }),
            },
            Fact::IsrChanged { from, to, elr, by, .. } => Sentence::new(
                control::isr_changed(lang, from, to),
                self.why_isr_changed(from, to, elr, *by),
            ),
            Fact::ElrChanged { from, to, .. } => sentence!(lang, ElrChanged { from, to }),
            Fact::LeaderElected { leader, before, epoch, from, .. } => {
                if *before == Some(*leader) {
                    return sentence!(lang, EpochRaised { leader, epoch });
                }
                Sentence::new(text!(lang, Elected { leader, epoch }), control::elected(lang, *from))
            }
            Fact::WentOffline { partition, .. } => self.offline(*partition),
            Fact::ReplicasChanged { replicas, adding, removing, .. } => {
                if adding.is_empty() && removing.is_empty() {
                    return sentence!(lang, ReplicasNow { replicas });
                }
                sentence!(lang, Moving { adding, removing })
            }
            Fact::PartitionCreated { partition, replicas } => {
                let known = self.cluster.registration(*partition);
                let leader = known.and_then(|known| known.leader).map_or(0, |id| id.0);
                sentence!(lang, PartitionCreated { replicas, leader })
            }
            Fact::CopyDeleted { broker, .. } => sentence!(lang, CopyDeleted { broker }),
            Fact::RequestRefused { error, .. } => sentence!(lang, RequestRefused { error }),
            Fact::ElectionRefused { error, .. } => sentence!(lang, ElectionRefused { error }),
            Fact::BecameLeader { broker, epoch, log_end: leo, high_watermark: hw, .. } => {
                sentence!(lang, BecameLeader { broker, epoch, leo, hw })
            }
            Fact::BecameFollower { broker, leader, epoch, log_end: leo, .. } => match leader {
                Some(leader) => sentence!(lang, BecameFollower { broker, leader, epoch, leo }),
                None => sentence!(lang, BecameIdle { broker, leo }),
            },

            Fact::CutRefused { broker, log_end, leader_end, .. } => {
                sentence!(lang, CutRefused { broker, leo: log_end, end: leader_end })
            }

            Fact::ShutdownStarted { broker } => sentence!(lang, ShutdownStarted { broker }),
            Fact::ShutdownAccepted { broker: _ } => Sentence::default(),
            Fact::Stopped { broker, how } => match how {
                Stop::Clean => sentence!(lang, StoppedClean { broker }),
                Stop::Crash => sentence!(lang, StoppedCrash { broker }),
                Stop::PowerCut => sentence!(lang, StoppedPowerCut { broker }),
            },
            Fact::Started { broker } => sentence!(lang, Started { broker }),
            Fact::Registered { broker, .. } if self.has_zookeeper() => {
                sentence!(lang, RegisteredZk { broker })
            }
            Fact::Registered { broker, previous, .. } => match previous {
                PreviousShutdown::Clean => sentence!(lang, RegisteredClean { broker }),
                PreviousShutdown::Unclean => sentence!(lang, RegisteredUnclean { broker }),
            },
            Fact::RestartUnnoticed { broker } => sentence!(lang, RestartUnnoticed { broker }),
            Fact::RegistrationRefused { broker, .. } if self.has_zookeeper() => {
                sentence!(lang, RegisteredTwice { broker })
            }
            Fact::RegistrationRefused { broker, error } => {
                sentence!(lang, RegistrationRefused { broker, error })
            }
            Fact::Fenced { broker } if self.has_zookeeper() => {
                sentence!(lang, SessionEnded { broker })
            }
            Fact::Fenced { broker } => sentence!(lang, WasFenced { broker }),
            Fact::Unregistered { broker } => sentence!(lang, Unregistered { broker }),
            Fact::Unfenced { broker } if self.has_zookeeper() => {
                sentence!(lang, SessionNoticed { broker })
            }
            Fact::Unfenced { broker } => sentence!(lang, Unfenced { broker }),
            Fact::MetadataApplied { broker } => {
                Sentence::new(text!(lang, MetadataApplied { broker }), "")
            }
            Fact::LinkCut { a, b } => sentence!(lang, LinkWasCut { a, b }),
            Fact::LinkHealed { a, b } => Sentence::new(text!(lang, LinkHealed { a, b }), ""),
            Fact::Slowed { broker, extra: 0 } => {
                Sentence::new(text!(lang, NormalSpeed { broker }), "")
            }
            Fact::Slowed { broker, extra: millis } => sentence!(lang, Slowed { broker, millis }),
            Fact::MinInsyncReplicasSet { topic, value } => {
                sentence!(lang, MinIsrSet { topic, value })
            }
            Fact::UncleanElectionSet { topic, value } => match value {
                UncleanElection::Enabled => sentence!(lang, UncleanOn { topic }),
                UncleanElection::Disabled => sentence!(lang, UncleanOff { topic }),
            },
            Fact::IdempotenceSet { value } => match value {
                Idempotence::On => sentence!(lang, IdempotenceOn),
                Idempotence::Off => sentence!(lang, IdempotenceOff),
            },
            Fact::Flushed { broker } => sentence!(lang, Flushed { broker }),
            Fact::HostChanged { broker, action } => crate::hosts::event(lang, *broker, *action),
            Fact::LogDirOffline { broker, dir } => sentence!(lang, LogDirOffline { broker, dir }),
            Fact::HaltedByLogDir { broker, dir } => sentence!(lang, HaltedByLogDir { broker, dir }),
            Fact::ReadReplicaChosen { broker, .. } => sentence!(lang, ReadReplicaChosen { broker }),
            Fact::RecoveryStrategySet { topic, value } => {
                sentence!(lang, RecoveryStrategySet { topic, value: value.name() })
            }
            Fact::UncleanRecovery { broker, log_end: leo, .. } => {
                sentence!(lang, UncleanRecovery { broker, leo })
            }

            Fact::ControllerStopped { controller, how: _ } => {
                sentence!(lang, ControllerStopped { controller })
            }
            Fact::ControllerStarted { controller } => {
                Sentence::new(text!(lang, ControllerStarted { controller }), "")
            }
            Fact::ControllerLost { controller } => sentence!(lang, ControllerLost { controller }),
            Fact::VotersChanged { voters } => {
                let _ids = highwater_protocol::node_ids::NodeIds::default().enter();
                sentence!(lang, VotersChanged { voters })
            }
            Fact::VotersRefused { controller, error } => {
                sentence!(lang, VotersRefused { controller, error })
            }
            Fact::ControllerEmptied { controller } => {
                sentence!(lang, ControllerEmptied { controller })
            }
            Fact::ControllerElected { controller, epoch } => {
                sentence!(lang, ControllerElected { controller, epoch })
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
            | Fact::OffsetCommitted { .. }) => group::said(lang, fact),
            Fact::OffsetCommitRefused { member, offset, error, .. } => {
                sentence!(lang, OffsetCommitRefused { member, offset, error: self.error(*error) })
            }

            Fact::Broken(verdict) => self.verdict(verdict),
        }
    }
}
