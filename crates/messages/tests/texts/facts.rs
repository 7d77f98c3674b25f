//! Every fact of the engine, told in both languages: a new one asks for its row.

use highwater_engine::mirror::Site;
use std::rc::Rc;

use highwater_engine::command::{Node, Stop};
use highwater_engine::consumer::LogEdge;
use highwater_engine::event::{ElectedFrom, HeldBack, HighWatermarkCause, IsrChangedBy, RemovedBy};
use highwater_engine::idempotence::Idempotence;
use highwater_engine::ledger::BatchId;
use highwater_engine::transactions::TransactionEnd;
use highwater_engine::{Fact as F, PartitionId};
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::control::{LeaderRecoveryState, PreviousShutdown, UncleanElection};
use highwater_protocol::epoch_cache::EpochEnd;
use highwater_protocol::group::MemberGone;
use highwater_protocol::internal_topics::{InternalTopic, Shortage};
use highwater_protocol::lifecycle::BrokerTimeout;
use highwater_protocol::unclean_recovery::RecoveryStrategy;
use highwater_protocol::{
    BrokerEpoch, BrokerId, BrokerList, BrokerSet, ErrorCode, LeaderEpoch, Offset,
};

use super::page::{Page, broker, locale, number, rounds};
use super::runs::{REMOVALS, Run};

/// The partition of the runs.
pub(crate) const P: PartitionId = PartitionId(0);

/// Two ends each.
pub(crate) const LINKS: [(Node, Node); 8] = [
    (Node::Broker(BrokerId(1)), Node::Broker(BrokerId(2))),
    (Node::Broker(BrokerId(2)), Node::Broker(BrokerId(1))),
    (Node::Controller, Node::Broker(BrokerId(3))),
    (Node::Producer, Node::Broker(BrokerId(0))),
    (Node::Broker(BrokerId(0)), Node::Consumer),
    (Node::Consumer, Node::Producer),
    (Node::Voter(BrokerId(1)), Node::Voter(BrokerId(2))),
    (Node::Broker(BrokerId(1)), Node::Member(2)),
];

pub(crate) fn b(index: usize) -> BrokerId {
    BrokerId(broker(index))
}

pub(crate) fn o(index: usize) -> Offset {
    Offset(number(index))
}

fn e(index: usize) -> LeaderEpoch {
    LeaderEpoch(number(index))
}

fn batch(index: usize) -> BatchId {
    BatchId(index as u16)
}

/// Brokers in braces: the last one decides a particle.
fn set(index: usize) -> BrokerList {
    [&[0, 1][..], &[2], &[2, 3], &[]][index % 4].iter().map(|id| BrokerId(*id)).collect()
}

pub(crate) fn put(page: &mut Page) {
    page.heading("nodes");
    for (node, _) in LINKS {
        page.text(node, |lang| locale(lang).node(node));
    }
    // Numbers of every size are said in the same way.
    page.text("grouped", |_| highwater_messages::grouped(u64::from(number(6)) * 1_000));

    page.heading("facts");
    facts(page);

    page.heading("facts where the state says more");
    let torn = Run::torn();
    for fact in [
        F::Refused { batch: batch(0), error: ErrorCode::NotEnoughReplicas },
        F::WentOffline { partition: P, before: None, epoch: e(1) },
        F::HighWatermarkMoved {
            partition: P,
            broker: b(8),
            from: o(0),
            to: o(1),
            cause: HighWatermarkCause::LeaderMinimum { held_by: BrokerSet::default() },
        },
    ] {
        page.sentence(fact.clone(), |lang| torn.tell(&fact, lang));
    }
    let open = Run::open();
    for fact in [
        F::WentOffline { partition: P, before: None, epoch: e(1) },
        F::IsrChangeProposed { partition: P, leader: b(1), isr: set(0) },
        F::IsrChangeRefused { partition: P, leader: b(1), error: ErrorCode::InvalidUpdateVersion },
        F::Registered { broker: b(1), epoch: BrokerEpoch(1), previous: PreviousShutdown::Clean },
        F::RegistrationRefused { broker: b(1), error: ErrorCode::DuplicateBrokerRegistration },
        F::Fenced { broker: b(1) },
        F::Unfenced { broker: b(1) },
    ] {
        page.sentence(fact.clone(), |lang| open.tell(&fact, lang));
    }
}

/// Verdicts are told by themselves.
fn facts(page: &mut Page) {
    let run = Run::calm();
    let say = |fact: F| page.sentence(fact.clone(), |lang| run.tell(&fact, lang));
    let topic: Rc<str> = "orders".into();
    let error = ErrorCode::NotLeaderOrFollower;
    samples! { say; F;
        F::ProduceSent { .. } => [1, 2, 3].map(|attempt| rounds(|i| F::ProduceSent { batch: batch(i), partition: P, to: b(i + 1), attempt })).concat(),
        F::Appended { .. } => rounds(|i| F::Appended { batch: batch(i), partition: P, broker: b(i + 1), first: o(i), end: o(i).plus([1, 1, 100][i]), epoch: e(i + 2) }),
        F::Recognized { .. } => rounds(|i| F::Recognized { batch: batch(i), partition: P, broker: b(i + 1), first: o(i) }),
        F::Restored { .. } => rounds(|i| F::Restored { batch: batch(i), partition: P, broker: b(i + 1) }),
        F::Acked { .. } => rounds(|i| F::Acked { batch: batch(i) }),
        F::Refused { .. } => rounds(|i| F::Refused { batch: batch(i), error }),
        F::Unknown { .. } => rounds(|i| F::Unknown { batch: batch(i), error: ErrorCode::RequestTimedOut }),
        F::WillRetry { .. } => rounds(|i| F::WillRetry { batch: batch(i), error }),
        F::LeaderLearned { .. } => leader_learned(),
        F::Consumed { .. } => rounds(|i| F::Consumed { partition: P, from: o(i), to: o(i).plus([1, 3, 1][i]), broker: b(i + 1), hidden: [0, 1, 1_000][i] }),
        F::ConsumerStarted { .. } => rounds(|i| F::ConsumerStarted { partition: P, edge: [LogEdge::Earliest, LogEdge::Latest, LogEdge::Latest][i], to: o(i) }),
        F::OffsetWithheld { .. } => [ErrorCode::OffsetNotAvailable, error].map(|error| F::OffsetWithheld { partition: P, broker: b(0), error }),
        F::ConsumerReset { .. } => rounds(|i| F::ConsumerReset { partition: P, from: o(i), to: o(i + 4) }),
        F::MaxInFlightSet { .. } => [F::MaxInFlightSet { value: 1 }],
        F::ProducerCrashed => [F::ProducerCrashed],
        F::ProducerStarted => [F::ProducerStarted],
        F::TransactionBegun { .. } => [F::TransactionBegun { transaction: "t2".into(), after: "t1".into() }],
        F::DelayedEndApplied { .. } => [F::DelayedEndApplied { transaction: "t1".into(), end: TransactionEnd::Abort, ended: "t2".into() }],
        F::DelayedEndIgnored { .. } => [F::DelayedEndIgnored { transaction: "t1".into(), end: TransactionEnd::Abort }],
        F::TransactionEnded { .. } => [TransactionEnd::Commit, TransactionEnd::Abort].map(|end| F::TransactionEnded { transaction: "t1".into(), end }),

        F::FetchSent { .. } => rounds(|i| F::FetchSent { follower: b(i), leader: b(i + 1) }),
        F::FetchNoted { .. } => rounds(|i| F::FetchNoted { partition: P, leader: b(i), follower: b(i + 1), log_end: o(i + 2) }),
        F::FetchAnswered { .. } => rounds(|i| F::FetchAnswered { leader: b(i), follower: b(i + 1) }),
        F::FetchRefused { .. } => fetch_refused(),
        F::DivergenceReported { .. } => rounds(|i| F::DivergenceReported { partition: P, leader: b(i), follower: b(i + 1), at: epoch_end(i + 2) }),
        F::EpochAsked { .. } => rounds(|i| F::EpochAsked { partition: P, follower: b(i), leader: b(i + 1), epoch: e(i + 2) }),
        F::EpochAnswered { .. } => epoch_answered(),
        F::Replicated { .. } => rounds(|i| F::Replicated { partition: P, broker: b(i + 1), from: o(i), to: o(i).plus([1, 3, 40][i]) }),
        F::FollowerSettled { .. } => rounds(|i| F::FollowerSettled { partition: P, broker: b(i), log_end: o(i + 1) }),
        F::Removed { .. } => removed(),
        F::HighWatermarkMoved { .. } => high_watermark_moved(),
        F::LastStable { .. } => [(5, 5), (3, 5), (2, 1_000)].map(|(at, hw)| F::LastStable { partition: P, broker: b(0), at: Offset(at), high_watermark: Offset(hw) }),
        F::HighWatermarkHeld { .. } => high_watermark_held(),

        F::IsrChangeProposed { .. } => rounds(|i| F::IsrChangeProposed { partition: P, leader: b(i), isr: set(i) }),
        F::IsrChangeRefused { .. } => rounds(|i| F::IsrChangeRefused { partition: P, leader: b(i), error: ErrorCode::IneligibleReplica }),
        F::IsrChanged { .. } => isr_changed(),
        F::ElrChanged { .. } => [0, 1, 2, 3].map(|i| F::ElrChanged { partition: P, from: vec![BrokerId(7), BrokerId(8)], to: set(i) }),
        F::LeaderElected { .. } => elected(),
        F::WentOffline { .. } => [F::WentOffline { partition: P, before: None, epoch: e(1) }],
        F::ReplicasChanged { .. } => replicas_changed(),
        F::PartitionCreated { .. } => rounds(|i| F::PartitionCreated { partition: P, replicas: set(i) }),
        F::CopyDeleted { .. } => rounds(|i| F::CopyDeleted { partition: P, broker: b(i) }),
        F::RequestRefused { .. } => [F::RequestRefused { partition: P, error: ErrorCode::InvalidReplicaAssignment }],
        F::ElectionRefused { .. } => [F::ElectionRefused { partition: P, error: ErrorCode::ElectionNotNeeded }],
        F::BecameLeader { .. } => rounds(|i| F::BecameLeader { partition: P, broker: b(i), epoch: e(i + 1), log_end: o(i + 2), high_watermark: o(i + 3) }),
        F::BecameFollower { .. } => [true, false].map(|has_leader| rounds(|i| F::BecameFollower { partition: P, broker: b(i), leader: has_leader.then(|| b(i + 1)), epoch: e(i + 2), log_end: o(i + 3) })).concat(),

        F::CutRefused { .. } => rounds(|i| F::CutRefused { partition: P, broker: b(i), log_end: o(i + 2), leader_end: o(i + 1) }),

        F::ShutdownStarted { .. } => rounds(|i| F::ShutdownStarted { broker: b(i) }),
        F::ShutdownAccepted { .. } => [F::ShutdownAccepted { broker: b(0) }],
        F::Stopped { .. } => [Stop::Clean, Stop::Crash, Stop::PowerCut].map(|how| rounds(|i| F::Stopped { broker: b(i), how })).concat(),
        F::Started { .. } => rounds(|i| F::Started { broker: b(i) }),
        F::Registered { .. } => [PreviousShutdown::Clean, PreviousShutdown::Unclean].map(|previous| rounds(|i| F::Registered { broker: b(i), epoch: BrokerEpoch(1), previous })).concat(),
        F::RestartUnnoticed { .. } => rounds(|i| F::RestartUnnoticed { broker: b(i) }),
        F::RegistrationRefused { .. } => rounds(|i| F::RegistrationRefused { broker: b(i), error: ErrorCode::DuplicateBrokerRegistration }),
        F::Fenced { .. } => rounds(|i| F::Fenced { broker: b(i) }),
        F::Unfenced { .. } => rounds(|i| F::Unfenced { broker: b(i) }),
        F::MetadataApplied { .. } => rounds(|i| F::MetadataApplied { broker: b(i) }),

        F::LinkCut { .. } => LINKS.map(|(a, b)| F::LinkCut { a, b }),
        F::LinkHealed { .. } => LINKS.map(|(a, b)| F::LinkHealed { a, b }),
        F::Slowed { .. } => rounds(|i| F::Slowed { broker: b(i), extra: [0, 1, 12_000][i] }),
        F::MinInsyncReplicasSet { .. } => rounds(|i| F::MinInsyncReplicasSet { topic: topic.clone(), value: broker(i) }),
        F::UncleanElectionSet { .. } => [UncleanElection::Enabled, UncleanElection::Disabled].map(|value| F::UncleanElectionSet { topic: topic.clone(), value }),
        F::IdempotenceSet { .. } => [Idempotence::On, Idempotence::Off].map(|value| F::IdempotenceSet { value }),
        F::Unregistered { .. } => rounds(|i| F::Unregistered { broker: b(i) }),
        F::HostChanged { .. } => super::HOST_ACTIONS.map(|action| F::HostChanged { broker: b(0), action }),
        F::LogDirOffline { .. } => rounds(|i| F::LogDirOffline { broker: b(i), dir: 2 }),
        F::HaltedByLogDir { .. } => rounds(|i| F::HaltedByLogDir { broker: b(i), dir: 1 }),
        F::ReadReplicaChosen { .. } => rounds(|i| F::ReadReplicaChosen { partition: P, broker: b(i) }),
        F::RecoveryStrategySet { .. } => RecoveryStrategy::ALL.map(|value| F::RecoveryStrategySet { topic: topic.clone(), value }),
        F::UncleanRecovery { .. } => rounds(|i| F::UncleanRecovery { partition: P, broker: b(i), log_end: Offset(3) }),
        F::Flushed { .. } => rounds(|i| F::Flushed { broker: b(i) }),
        F::ControllerStopped { .. } => rounds(|i| F::ControllerStopped { controller: b(i), how: Stop::Crash }),
        F::ControllerStarted { .. } => rounds(|i| F::ControllerStarted { controller: b(i) }),
        F::ControllerLost { .. } => rounds(|i| F::ControllerLost { controller: b(i) }),
        F::VotersChanged { .. } => [F::VotersChanged { voters: [b(1), b(3)].into() }],
        F::VotersRefused { .. } => [F::VotersRefused { controller: b(2), error: ErrorCode::DuplicateVoter }],
        F::MetadataTruncationRefused { .. } => rounds(|i| F::MetadataTruncationRefused { broker: b(i) }),
        F::ControllerExited { .. } => rounds(|i| F::ControllerExited { controller: b(i) }),
        F::StaleControllerElected { .. } => rounds(|i| F::StaleControllerElected { controller: b(i) }),
        F::StaleMajority { .. } => [F::StaleMajority { voters: vec![b(1), b(2)] }],
        F::ControllerEmptied { .. } => rounds(|i| F::ControllerEmptied { controller: b(i) }),
        F::ControllerElected { .. } => rounds(|i| F::ControllerElected { controller: b(i), epoch: e(i) }),
        F::MemberStarted { .. } => rounds(|i| F::MemberStarted { member: broker(i) }),
        F::MemberStopped { .. } => [Stop::Clean, Stop::Crash].map(|how| rounds(|i| F::MemberStopped { member: broker(i), how })).concat(),
        F::MemberSlowed { .. } => rounds(|i| F::MemberSlowed { member: broker(i), extra: [0, 1, 12_000][i] }),
        F::MemberGone { .. } => GONE.map(|why| rounds(|i| F::MemberGone { member: broker(i), why })).concat(),
        F::GroupRebalanced { .. } => rounds(|i| F::GroupRebalanced { generation: i as u32 + 1, members: 2 }),
        F::ReadsOn { .. } => [0, 1, 3].map(|skipped| rounds(|i| F::ReadsOn { member: broker(i), partition: P, from: o(i), skipped })).concat(),
        F::Polled { .. } => rounds(|i| F::Polled { member: broker(i), partition: P, from: o(i), to: o(i).plus([1, 3, 40][i]) }),
        F::WorkDone { .. } => [1, 2, 3].map(|times| rounds(|i| F::WorkDone { member: broker(i), partition: P, offset: o(i), times })).concat(),
        F::LogCompacted { .. } => rounds(|i| F::LogCompacted { partition: P, broker: b(i), records: number(i) }),
        F::RecordsDeleted { .. } => rounds(|i| F::RecordsDeleted { partition: P, broker: b(i), to: o(i) }),
        F::WorkFailed { .. } => rounds(|i| F::WorkFailed { member: broker(i), partition: P, offset: o(i), times: number(i) }),
        F::GroupAdded { .. } => [F::GroupAdded { group: "audit".into() }],
        F::ApplicationConfigured { .. } => [F::ApplicationConfigured { name: "inbox".into(), value: "true".into() }],
        F::RetentionSet { .. } => [F::RetentionSet { topic: "orders".into(), name: "retention.ms".into(), value: "60000".into() }],
        F::DuplicateSkipped { .. } => [F::DuplicateSkipped { member: 1, partition: P, offset: o(1) }],
        F::ResultDiscarded { .. } => [F::ResultDiscarded { member: 1, partition: P, offset: o(1) }],
        F::PartitionRevoked { .. } => [F::PartitionRevoked { member: 1, partition: P }],
        F::PartitionLost { .. } => [F::PartitionLost { member: 1, partition: P }],
        F::MemberPaused { .. } => [F::MemberPaused { member: 1 }],
        F::MemberResumed { .. } => [F::MemberResumed { member: 1 }],
        F::PositionSet { .. } => [F::PositionSet { member: 1, partition: P, to: o(1) }],
        F::SnapshotTaken { .. } => [F::SnapshotTaken { keys: 2 }],
        F::SnapshotLoaded { .. } => [F::SnapshotLoaded { keys: 2 }],
        F::GateClosed { .. } => [F::GateClosed { topic: "orders".into() }],
        F::GateOpened { .. } => [F::GateOpened { topic: "orders".into() }],
        F::WriteHeld { .. } => [F::WriteHeld { name: "a".into() }],
        F::EventRelayed { .. } => [F::EventRelayed { name: "a".into(), partition: P }],
        F::PutAside { .. } => rounds(|i| F::PutAside { member: broker(i), partition: P, offset: o(i), is_skipped: i % 2 == 1 }),
        F::PositionUnknown { .. } => rounds(|i| F::PositionUnknown { member: broker(i), partition: P, at: o(i) }),
        F::PositionReset { .. } => rounds(|i| F::PositionReset { member: broker(i), partition: P, from: o(i), to: o(i + 1) }),
        F::OffsetCommitted { .. } => rounds(|i| F::OffsetCommitted { member: broker(i), partition: P, offset: o(i) }),
        F::OffsetCommitRefused { .. } => rounds(|i| F::OffsetCommitRefused { member: broker(i), partition: P, offset: o(i), error: ErrorCode::UnknownMemberId }),
        F::WrittenBack { .. } => rounds(|i| F::WrittenBack { partition: P, broker: b(i), from: o(i), to: o(i).plus([1, 3, 40][i]) }),
        F::LogFlushed { .. } => rounds(|i| F::LogFlushed { partition: P, broker: b(i), from: o(i), to: o(i).plus([1, 3, 40][i]) }),
        F::BrokerTimedOut { .. } => rounds(|i| F::BrokerTimedOut { broker: b(i), timeout: TIMEOUTS[i] }),
        F::CoordinatorUnavailable { .. } => [InternalTopic::Offsets, InternalTopic::Transactions].map(|topic| {
            [false, true].map(|exists| F::CoordinatorUnavailable { shortage: Shortage { topic, exists, available: 1, required: 3 } })
        }).concat(),
        F::SessionTimeoutRejected { .. } => [6_000, 3_000].map(|limit| F::SessionTimeoutRejected { member: 1, session_timeout: 4_000, limit }),
        F::OffsetExpired { .. } => rounds(|i| F::OffsetExpired { partition: P, offset: o(i) }),
        F::ClientSet { .. } => ClientLibrary::ALL.map(|value| F::ClientSet { value }),
        F::TimeSkipped { .. } => [F::TimeSkipped { time: 5_400_000 }],
        F::ProducersSlowed { .. } => [F::ProducersSlowed { partition: P, broker: b(1), rate: 500_000, offered: 1_000_000 }],
        F::ProducersLimited { .. } => [F::ProducersLimited { partition: P, rate: 500_000, offered: 1_000_000 }],
        F::SendAwaitsAck => [F::SendAwaitsAck],
        F::SentByApplication { .. } => [F::SentByApplication { batch: BatchId(0), time: 3_000 }],
        F::LeaderSaturated { .. } => [F::LeaderSaturated { partition: P, broker: b(1), rate: 500_000, offered: 1_000_000 }],
        F::ProducersCaughtUp { .. } => [F::ProducersCaughtUp { partition: P }],
        F::BufferFull { .. } => [F::BufferFull { memory: 32 << 20 }],
        F::SendAwaitsMetadata => [F::SendAwaitsMetadata],
        F::SendTimedOut { .. } => [F::SendTimedOut { time: 60_000 }],
        F::SendResumed => [F::SendResumed],
        F::DiskFilled { .. } => [F::DiskFilled { broker: b(1), dir: 1, size: 1 << 40 }],
        F::LogRecoveryStarted { .. } => [F::LogRecoveryStarted { broker: b(1), bytes: 588_000_000, time: 2_100 }],
        F::Overtaken { .. } => [F::Overtaken { partition: P, broker: b(1) }],
        F::BrokerAdded { .. } => [F::BrokerAdded { broker: b(1) }],
        F::RetirementStarted { .. } => [F::RetirementStarted { broker: b(1) }],
        F::Drained { .. } => [F::Drained { broker: b(1) }],
        F::SegmentsUploaded { .. } => [F::SegmentsUploaded { partition: P, broker: b(1), from: Offset(10), to: Offset(30) }],
        F::LocalSegmentsDeleted { .. } => [F::LocalSegmentsDeleted { partition: P, broker: b(1), to: Offset(20) }],
        F::RemoteSegmentsDeleted { .. } => [F::RemoteSegmentsDeleted { partition: P, broker: b(1), segments: 3 }],
        F::RemoteSegmentsSkipped { .. } => [F::RemoteSegmentsSkipped { partition: P, broker: b(1), from: Offset(10), to: Offset(30) }],
        F::LogStartReset { .. } => [F::LogStartReset { partition: P, broker: b(1), to: Offset(20) }],
        F::RemoteStorageStopped => [F::RemoteStorageStopped],
        F::Finalized { .. } => [F::Finalized { kafka: highwater_protocol::KafkaVersion::latest() }],
        F::InheritedMinIsrLowered { .. } => [F::InheritedMinIsrLowered { from: 2, to: 1 }],
        F::ClusterMinIsrSet { .. } => [F::ClusterMinIsrSet { value: 2 }],
        F::RemoteStorageStarted => [F::RemoteStorageStarted],
        F::MirrorFetched { .. } => [F::MirrorFetched { partition: P, from: Offset(10), to: Offset(30) }],
        F::MirrorPositionStored { .. } => [F::MirrorPositionStored { partition: P, offset: Offset(3) }],
        F::MirrorPositionReset { .. } => [F::MirrorPositionReset { partition: P, from: Offset(10), to: Offset(30) }, F::MirrorPositionReset { partition: P, from: Offset(3), to: Offset(1) }],
        F::CheckpointEmitted { .. } => [F::CheckpointEmitted { partition: P, source: Offset(50), target: Offset(1) }],
        F::GroupOffsetSynced { .. } => [F::GroupOffsetSynced { partition: P, offset: Offset(1) }],
        F::MirrorStopped { .. } => [F::MirrorStopped { how: Stop::Clean }, F::MirrorStopped { how: Stop::Crash }],
        F::MirrorStarted => [F::MirrorStarted],
        F::MirrorLinkCut { .. } => [F::MirrorLinkCut { cluster: Site::Source }],
        F::MirrorLinkHealed { .. } => [F::MirrorLinkHealed { cluster: Site::Target }],
        F::ClusterStopped { .. } => [F::ClusterStopped { cluster: Site::Source, how: Stop::Crash }],
        F::ClusterStarted { .. } => [F::ClusterStarted { cluster: Site::Target }],
        F::FailedOver { .. } => [F::FailedOver { unmirrored: 0 }, F::FailedOver { unmirrored: 2 }],
        F::Broken(_) => [F::Broken(super::outcome::diverged(0))],
    }
}

const TIMEOUTS: [BrokerTimeout; 3] =
    [BrokerTimeout::Registration, BrokerTimeout::ControlledShutdown, BrokerTimeout::LogDirReport];

const GONE: [MemberGone; 5] = [
    MemberGone::Left,
    MemberGone::PolledTooLate,
    MemberGone::SessionExpired,
    MemberGone::NotRejoined,
    MemberGone::Unreleased,
];

fn epoch_end(index: usize) -> EpochEnd {
    EpochEnd { epoch: e(index), end: o(index + 1) }
}

fn leader_learned() -> Vec<F> {
    let mut all = Vec::new();
    for client in [Node::Producer, Node::Consumer] {
        let learned = |leader, epoch| F::LeaderLearned { client, partition: P, leader, epoch };
        all.extend(rounds(|i| learned(Some(b(i)), e(i + 1))));
        all.push(learned(None, e(2)));
    }
    all
}

fn fetch_refused() -> Vec<F> {
    let errors = [
        ErrorCode::FencedLeaderEpoch,
        ErrorCode::UnknownLeaderEpoch,
        ErrorCode::OffsetOutOfRange,
        ErrorCode::NotLeaderOrFollower,
        ErrorCode::KafkaStorageError,
    ];
    let refused =
        |(i, error)| F::FetchRefused { partition: P, leader: b(i), follower: b(i + 1), error };
    errors.into_iter().enumerate().map(refused).collect()
}

fn epoch_answered() -> Vec<F> {
    let with = |answer: fn(usize) -> Option<EpochEnd>| {
        rounds(|i| F::EpochAnswered {
            partition: P,
            leader: b(i),
            follower: b(i + 1),
            asked: e(i + 2),
            answer: answer(i + 2),
        })
    };
    [with(|i| Some(epoch_end(i))), with(|i| Some(epoch_end(i + 1))), with(|_| None)].concat()
}

/// What broker 2 lost has names; nothing else has.
fn removed() -> Vec<F> {
    let mut all = Vec::new();
    for by in REMOVALS {
        let removed = |broker, from, to| F::Removed { partition: P, broker, by, from, to };
        all.push(removed(BrokerId(2), Offset(2), Offset(0)));
        all.extend(rounds(|i| removed(b(i + 1), o(i).plus([1, 3, 40][i]), o(i))));
        if by != RemovedBy::PowerCut {
            all.push(removed(b(0), o(1), o(1)));
        }
    }
    all
}

fn high_watermark_moved() -> Vec<F> {
    let moved = |broker, i, cause| F::HighWatermarkMoved {
        partition: P,
        broker,
        from: o(i + 1),
        to: o(i + 2),
        cause,
    };
    // Broker 0 leads, broker 3 has no copy.
    let held_by: BrokerSet = [BrokerId(1)].into_iter().collect();
    let mut all = vec![moved(BrokerId(0), 0, HighWatermarkCause::LeaderMinimum { held_by })];
    all.extend(rounds(|i| {
        let cause = HighWatermarkCause::FollowerResponse { leader_value: o(i + 3) };
        moved(BrokerId([1, 2, 3][i]), i, cause)
    }));
    all
}

fn high_watermark_held() -> Vec<F> {
    let held = |i, why| F::HighWatermarkHeld { partition: P, broker: b(i), at: o(i + 1), why };
    let mut all =
        rounds(|i| held(i, HeldBack::BelowMinIsr { isr: broker(i + 2), min_isr: broker(i + 3) }));
    all.extend(rounds(|i| held(i, HeldBack::Unknown { replica: b(i + 2) })));
    all
}

fn isr_changed() -> Vec<F> {
    let ids = |ids: &[u8]| ids.iter().map(|id| BrokerId(*id)).collect::<BrokerList>();
    let changes: [(&[u8], &[u8]); 7] = [
        (&[0, 1], &[0]),
        (&[0, 1, 2, 3], &[0, 1]),
        (&[0], &[0, 2]),
        (&[0], &[0, 1, 3]),
        (&[0, 1], &[1, 2]),
        (&[1], &[1]),
        (&[1], &[]),
    ];
    let mut all = Vec::new();
    for by in [IsrChangedBy::Leader, IsrChangedBy::Controller, IsrChangedBy::Reassignment] {
        for (from, to) in changes {
            let elr = set(if all.len() < 8 { all.len() } else { 3 });
            all.push(F::IsrChanged { partition: P, from: ids(from), to: ids(to), elr, by });
        }
    }
    all
}

fn elected() -> Vec<F> {
    let elected = |leader, before, epoch, from| F::LeaderElected {
        partition: P,
        leader,
        before,
        epoch,
        from,
        recovery: LeaderRecoveryState::Recovered,
    };
    let mut all = rounds(|i| elected(b(i), Some(b(i)), e(i + 1), ElectedFrom::Isr));
    for from in
        [ElectedFrom::Isr, ElectedFrom::Elr, ElectedFrom::LastKnownLeader, ElectedFrom::AnyReplica]
    {
        let before = [None, Some(BrokerId(7)), None];
        all.extend(rounds(|i| elected(b(i), before[i], e(i + 1), from)));
    }
    all
}

fn replicas_changed() -> Vec<F> {
    let changed = |replicas, adding, removing| F::ReplicasChanged {
        partition: P,
        replicas,
        adding,
        removing,
    };
    let mut all = rounds(|i| changed(set(0), set(i), set(i + 1)));
    all.extend([0, 1, 2].map(|i| changed(set(i), set(3), set(3))));
    all
}
