//! Which rules of Kafka there are to name as the reason of an event, and where they come from.
//!
//! The words are Kafka's own (a KIP, an issue, a class, a setting, and the release that brought it) and
//! are the same in every language. No rule is decided here: a fact names the one that did.

use std::sync::LazyLock;

use highwater_protocol::control::PreviousShutdown;
use highwater_protocol::follower::CutRule;
use highwater_protocol::version::{self, MetadataMode};
use highwater_protocol::{BrokerId, ErrorCode, KafkaVersion};

use super::{IsrChangedBy, RemovedBy};

/// A source, with the first release that has a row of the version table.
macro_rules! source {
    ($source:literal) => {
        $source
    };
    ($source:literal, $row:ident) => {{
        static DATED: LazyLock<String> = LazyLock::new(|| dated($source, version::Rule::$row));
        &DATED
    }};
}

fn dated(source: &str, row: version::Rule) -> String {
    let (first, _) = MetadataMode::ALL
        .into_iter()
        .filter_map(|mode| row.releases(mode))
        .min()
        .expect("some release has the rule");
    format!("{source} · Kafka {first}")
}

macro_rules! rules {
    ($($name:ident = $source:literal $(since $row:ident)?;)*) => {
        /// A rule of Kafka that can be named as the reason of an event.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        #[expect(missing_docs, reason = "what a rule is, its source says")]
        pub enum Rule {
            /// None of Kafka's: somebody's command, an accident, or a message that only says what others decided.
            Nobodys,
            $($name,)*
        }

        impl Rule {
            /// Where it comes from; empty where no rule decided.
            #[must_use]
            pub fn source(self) -> &'static str {
                match self {
                    Rule::Nobodys => "",
                    $(Rule::$name => source!($source $(, $row)?),)*
                }
            }
        }
    };
}

rules! {
    // Clients.
    Produce = "ProduceRequest, acks · Kafka 0.8";
    Append = "Partition.appendRecordsToLeader · Kafka 0.8";
    ExactlyOnce = "KIP-98" since Transactions;
    AckNone = "acks=0 · Kafka 0.8";
    AckLeader = "acks=1 · Kafka 0.8";
    AckAll = "acks=all, DelayedProduce · Kafka 0.8";
    MinIsr = "min.insync.replicas, KAFKA-1555 · Kafka 0.8.2";
    MinIsrAfterAppend = "DelayedProduce, KAFKA-1555 · Kafka 0.8.2";
    Timeout = "request.timeout.ms, delivery.timeout.ms";
    Connection = "NetworkClient: NETWORK_EXCEPTION";
    Retry = "RetriableException, retries";
    ClientMetadata = "Metadata.requestUpdate · Kafka 0.8";
    ReadBound = "FetchIsolation.HIGH_WATERMARK · Kafka 0.8";
    ReadCommitted = "isolation.level=read_committed, KIP-98" since Transactions;
    ListOffsets = "ListOffsets, auto.offset.reset";
    LatestGuard = "KIP-207" since MonotonicOffsets;
    // Replication.
    Fetch = "ReplicaFetcherThread · Kafka 0.8";
    FetchState = "Partition.updateFollowerFetchState · Kafka 0.8";
    FetchFencing = "KIP-320" since FetchFencing;
    WrongBroker = "NOT_LEADER_OR_FOLLOWER, Partition.getLocalLog · Kafka 0.8";
    FetchRange = "OFFSET_OUT_OF_RANGE, AbstractFetcherThread · Kafka 0.8";
    EpochEnd = "KIP-101, OffsetsForLeaderEpoch" since LeaderEpochs;
    EpochAndEnd = "KIP-279, OffsetsForLeaderEpoch" since EpochInResponse;
    Diverging = "KIP-595, KAFKA-10554" since TruncateOnFetch;
    CutOwnHighWatermark = "ReplicaManager.makeFollowers · Kafka 0.8 – 0.10";
    CutNoEpoch = "KIP-101" since LeaderEpochs;
    NoFsync = "log.flush.interval.messages = 9223372036854775807";
    LeaderMinimum = "Partition.maybeIncrementLeaderHW · Kafka 0.8";
    MinIsrGate = "KAFKA-15583 (KIP-966)" since StrictMinIsr;
    FollowerHw = "ReplicaFetcherThread.processPartitionData · Kafka 0.8";
    // The controller.
    IsrGrow = "Partition.maybeExpandIsr · Kafka 0.8";
    IsrShrink = "Partition.maybeShrinkIsr, replica.lag.time.max.ms · Kafka 0.8";
    IsrConflictZk = "Partition.updateIsr, zkVersion · Kafka 0.8";
    AlterPartitionGrow = "Partition.maybeExpandIsr, KIP-497" since AlterPartition;
    AlterPartitionShrink = "Partition.maybeShrinkIsr, KIP-497" since AlterPartition;
    AlterPartition = "KIP-497" since AlterPartition;
    IsrBrokerGone = "ReplicationControlManager.generateLeaderAndIsrUpdates · KRaft";
    IsrBrokerGoneZk = "KafkaController.onBrokerFailure · ZooKeeper";
    Elr = "KIP-966 · Kafka 4.0";
    Elect = "PartitionChangeBuilder · KRaft";
    ElectZk = "PartitionStateMachine · ZooKeeper";
    Unclean = "unclean.leader.election.enable, KAFKA-1028 · Kafka 0.8.2";
    CleanByDefault = "unclean.leader.election.enable=false, KIP-106 · Kafka 0.11";
    ElectLeaders = "KIP-460" since UncleanRequest;
    Reassignment = "KIP-455" since CancelReassignment;
    Growth = "KIP-195 · Kafka 1.0";
    MakeLeader = "Partition.makeLeader · Kafka 0.8";
    EpochCache = "Partition.makeLeader, KIP-101" since LeaderEpochs;
    EpochAtElection = "Partition.makeLeader, KAFKA-7415" since EpochAtElection;
    MakeFollower = "Partition.makeFollower · Kafka 0.8";
    // Processes.
    Shutdown = "controlled.shutdown.enable · Kafka 0.8";
    Load = "replication-offset-checkpoint, LogLoader";
    Register = "ClusterControlManager.registerBroker · KRaft";
    RegisterZk = "/brokers/ids · ZooKeeper";
    UnseenRestart = "KIP-380" since BrokerEpochs;
    Session = "broker.session.timeout.ms, KIP-631 · Kafka 2.8";
    SessionZk = "zookeeper.session.timeout.ms · ZooKeeper";
    Heartbeat = "BrokerHeartbeat, KIP-631 · Kafka 2.8";
    Quorum = "KafkaRaftClient, KIP-595 · Kafka 2.8";
    Voters = "AddRaftVoter, RemoveRaftVoter, KIP-853" since DynamicQuorum;
    // Machines.
    LogDirFailure = "ReplicaManager.handleLogDirFailure, KIP-112" since SurviveLogDirFailure;
    Throttle = "follower.replication.throttled.rate, KIP-73 · Kafka 0.10.1";
    FollowerFetch = "RackAwareReplicaSelector, KIP-392" since FetchFromFollowers;
    UncleanRecovery = "unclean.recovery.strategy · KIP-966";

    // Consumer groups.
    Group = "GroupCoordinator · Kafka 0.9";
    MemberSession = "session.timeout.ms · Kafka 0.9";
    PollInterval = "max.poll.interval.ms, KIP-62 · Kafka 0.10.1";
    Retention = "retention.ms, DeleteRecords (KIP-107) · Kafka 0.8, 0.11";
    Compaction = "cleanup.policy=compact, LogCleaner · Kafka 0.8.1";
    OffsetCommit = "OffsetCommit, __consumer_offsets · Kafka 0.9";
    OffsetsRetention = "offsets.retention.minutes, KIP-211" since OffsetsExpireWithGroup;
    SessionLimits = "group.min.session.timeout.ms, group.max.session.timeout.ms · Kafka 0.9";
    InternalTopics = "COORDINATOR_NOT_AVAILABLE, KIP-115" since OffsetsTopicNeedsReplicas;

    // Disks and timeouts.
    Writeback = "vm.dirty_expire_centisecs, vm.dirty_writeback_centisecs · Linux";
    ScheduledFlush = "flush.ms, log.flush.scheduler.interval.ms";
    RegistrationTimeout = "initial.broker.registration.timeout.ms · KRaft";
    ConnectionTimeoutZk = "zookeeper.connection.timeout.ms · ZooKeeper";
    LogDirReportTimeout = "log.dir.failure.timeout.ms" since LogDirReportTimeout;
    TieredStorage = "RemoteLogManager, KIP-405 · Kafka 3.6";
    MirrorMaker = "MirrorSourceTask, KIP-382 · Kafka 2.4";
    OffsetTranslation = "MirrorCheckpointTask, KIP-545 · Kafka 2.7";
    Features = "FeatureControlManager.updateFeatures, KIP-778 · Kafka 3.3";
}

/// Rules that depend on more than which fact it is.
impl Rule {
    /// Of a write that failed with this error.
    pub(super) fn of_failed_write(error: ErrorCode) -> Rule {
        match error {
            ErrorCode::NotEnoughReplicas => Rule::MinIsr,
            ErrorCode::NotEnoughReplicasAfterAppend => Rule::MinIsrAfterAppend,
            ErrorCode::RequestTimedOut => Rule::Timeout,
            ErrorCode::NetworkException => Rule::Connection,
            ErrorCode::OutOfOrderSequenceNumber
            | ErrorCode::InvalidProducerEpoch
            | ErrorCode::TransactionAbortable
            | ErrorCode::ProducerFenced
            | ErrorCode::OperationNotAttempted => Rule::ExactlyOnce,
            ErrorCode::KafkaStorageError => Rule::LogDirFailure,
            ErrorCode::LeaderNotAvailable => Rule::ClientMetadata,
            _ => Rule::WrongBroker,
        }
    }

    /// Of questions where an epoch ends.
    pub(super) fn of_epoch_end(kafka: KafkaVersion) -> Rule {
        if kafka.names_epoch_of_end_offset() { Rule::EpochAndEnd } else { Rule::EpochEnd }
    }

    /// By which records disappeared.
    #[must_use]
    pub fn of_removal(by: RemovedBy) -> Rule {
        match by {
            RemovedBy::PowerCut => Rule::NoFsync,
            RemovedBy::Cut(CutRule::OwnHighWatermark) => Rule::CutOwnHighWatermark,
            RemovedBy::Cut(CutRule::HighWatermarkForLackOfEpoch) => Rule::CutNoEpoch,
            RemovedBy::Cut(CutRule::EpochEndOffset) => Rule::EpochEnd,
            RemovedBy::Cut(CutRule::EpochAndEndOffset) => Rule::EpochAndEnd,
            RemovedBy::Cut(CutRule::DivergingEpoch) => Rule::Diverging,
            RemovedBy::Cut(CutRule::OutOfRange) => Rule::FetchRange,
        }
    }

    /// Of an ISR that was changed.
    pub(super) fn of_changed_isr(
        kafka: KafkaVersion,
        from: &[BrokerId],
        to: &[BrokerId],
        by: IsrChangedBy,
    ) -> Rule {
        let (zk, grows) = (kafka.uses_zookeeper(), from.len() < to.len());
        let has_outsider = to.iter().any(|id| !from.contains(id));
        match by {
            // Who is elected from outside begins a new ISR.
            IsrChangedBy::Controller if has_outsider => Rule::of_election(kafka),
            IsrChangedBy::Reassignment => Rule::Reassignment,
            IsrChangedBy::Controller if zk => Rule::IsrBrokerGoneZk,
            IsrChangedBy::Controller => Rule::IsrBrokerGone,
            IsrChangedBy::Leader => match (zk, grows) {
                (true, true) => Rule::IsrGrow,
                (true, false) => Rule::IsrShrink,
                (false, true) => Rule::AlterPartitionGrow,
                (false, false) => Rule::AlterPartitionShrink,
            },
        }
    }

    /// Of a leader that came from the ISR.
    pub(super) fn of_election(kafka: KafkaVersion) -> Rule {
        if kafka.uses_zookeeper() { Rule::ElectZk } else { Rule::Elect }
    }

    /// Of what a broker does that begins to lead.
    pub(super) fn of_new_leader(kafka: KafkaVersion) -> Rule {
        if kafka.writes_epoch_at_election() {
            Rule::EpochAtElection
        } else if kafka.has_epoch_cache() {
            Rule::EpochCache
        } else {
            Rule::MakeLeader
        }
    }

    /// Of a broker that is registered: with ELR, one that can't prove a clean shutdown leaves it.
    pub(super) fn of_registration(kafka: KafkaVersion, previous: PreviousShutdown) -> Rule {
        if kafka.has_elr() && previous == PreviousShutdown::Unclean {
            Rule::Elr
        } else if kafka.uses_zookeeper() {
            Rule::RegisterZk
        } else {
            Rule::Register
        }
    }
}
