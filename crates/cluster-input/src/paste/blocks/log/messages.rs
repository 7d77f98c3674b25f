//! What the known log messages say.

/// What a line says. Lists of brokers are as `1,2,3`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    IsrShrank {
        from: String,
        to: String,
    },
    IsrExpanded {
        from: String,
        to: String,
    },
    IsrUpdated {
        isr: String,
        is_under_min: bool,
    },
    /// ZooKeeper or the controller has a newer state of the partition.
    IsrUpdateRejected,
    /// A fetcher is about to truncate. Unlike the line of the truncation itself, this one names the broker.
    Truncating {
        offset: String,
    },
    Truncated {
        offset: String,
    },
    TruncatedCommitted {
        offset: String,
        high_watermark: String,
    },
    /// Up to 1.1, a follower exits rather than truncate to a leader with a shorter log.
    TruncationRefused,
    /// A broker's session ended.
    Fenced {
        brokers: String,
    },
    ControlledShutdown {
        broker: String,
    },
    Stopped {
        broker: String,
    },
    /// A step of a broker's shutdown or failure, which another line reports.
    BrokerLeaving,
    /// A step of a broker's start. A broker that was killed logs nothing else about that.
    BrokerStarting,
    /// The last step of a start.
    Started,
    /// A coordinator loads or unloads a partition in a leader epoch after the first.
    CoordinatorChanged,
    LogCreated,
    LogDirFailed,
    /// A broker stops because it has no log directory left.
    AllLogDirsFailed,
    DiskFull,
    OutOfMemory,
    BecameLeader {
        epoch: String,
        offset: String,
        isr: Option<String>,
    },
    BecameFollower {
        high_watermark: String,
    },
    /// `change` identifies the metadata record, which every controller logs whenever it replays it.
    UncleanElection {
        change: Option<String>,
    },
    /// The controller calls an election unclean although the new leader was in sync or eligible.
    CleanElection {
        leader: String,
        isr: String,
    },
    /// A follower has stopped fetching a partition.
    FetcherFailed,
    FatalError,
    /// The quorum's leader has lost its majority.
    NoMajority,
    HeartbeatTimedOut,
    /// Strimzi does not restart a broker because of `min.insync.replicas`.
    RestartRefused {
        broker: String,
    },
    /// A broker was asked for the settings of another.
    WrongBroker,
    TooFewBrokers,
    MissingListener,
    ConnectionFailed {
        node: Option<String>,
    },
    /// One of the bootstrap servers does not answer. The client tries the next.
    BootstrapFailed,
    UnknownPartition,
    MetadataTimedOut,
    OutOfOrderSequence,
    /// A request of unknown kind timed out or lost its connection.
    NoResponse,
    /// The group has rebalanced, or is doing so.
    Rebalanced,
    NoLeader,
    /// The ISR's members or size, and the minimum, where the line has them.
    NotEnoughReplicas {
        isr: Option<String>,
        size: Option<usize>,
        min: Option<String>,
    },
    NotEnoughReplicasAfterAppend,
    LeaderChanged,
    /// A produce request timed out or lost its connection.
    NoProduceResponse,
    BatchExpired,
    /// The consumer is no longer a member of its group's generation.
    CommitRejected,
    CommitFailed,
    PollTimeout,
    ConsumerSawTruncation,
    OffsetOutOfRange,
    /// A step of an event that another line reports, such as a truncation that has no effect.
    Routine,
    /// A node exits because the quorum's leader lacks metadata below the node's high watermark.
    MetadataTruncationRefused {
        offset: u64,
        high_watermark: u64,
    },
    /// `is_committed` is set if a node has refused this truncation before.
    MetadataTruncated {
        offset: u64,
        is_committed: bool,
    },
    /// A node exits because another node names it as the quorum's leader, which it is not.
    NamedAsLeader {
        node: String,
    },
    /// A node exits because it hears of a second leader in its epoch of the quorum.
    TwoLeaders {
        epoch: String,
    },
    /// A broker has a log that the metadata does not assign to it. `directory` is the log's new path.
    StrayLog {
        cause: StrayCause,
        directory: Option<String>,
    },
}

/// Why a log is stray.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StrayCause {
    NotLogged,
    /// The partition has other replicas now.
    Reassigned,
    /// The log has no `partition.metadata` file.
    NoTopicId,
    /// The metadata lacks the topic id, as it does after a deletion.
    UnknownTopic,
    /// The metadata lacks the topic id, and an earlier line shows that the quorum lost committed metadata.
    LostMetadata,
}

impl Message {
    /// Whether it can mean that a replica or a broker has dropped out. Every message does unless it is listed here.
    #[must_use]
    pub fn is_fault(&self) -> bool {
        !matches!(
            self,
            Message::IsrExpanded { .. }
                | Message::IsrUpdated { is_under_min: false, .. }
                | Message::BecameLeader { .. }
                | Message::CommitRejected
                | Message::PollTimeout
                | Message::OffsetOutOfRange
                | Message::Truncating { .. }
                | Message::BecameFollower { .. }
                | Message::CleanElection { .. }
                | Message::WrongBroker
                | Message::BootstrapFailed
                | Message::Rebalanced
                | Message::LogCreated
                | Message::Routine
        )
    }

    /// Whether a node exits because its metadata log or quorum state contradicts that of the other nodes.
    pub(crate) fn is_quorum_conflict(&self) -> bool {
        matches!(
            self,
            Message::MetadataTruncationRefused { .. }
                | Message::NamedAsLeader { .. }
                | Message::TwoLeaders { .. }
        )
    }

    /// The ISR after the event, if the line has it.
    pub(crate) fn isr(&self) -> Option<&str> {
        match self {
            Message::IsrShrank { to: isr, .. }
            | Message::IsrExpanded { to: isr, .. }
            | Message::CleanElection { isr, .. }
            | Message::IsrUpdated { isr, .. } => Some(isr),
            Message::BecameLeader { isr, .. } | Message::NotEnoughReplicas { isr, .. } => {
                isr.as_deref()
            }
            _ => None,
        }
    }
}
