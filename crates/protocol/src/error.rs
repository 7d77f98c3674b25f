//! Kafka's error codes, as far as this model can answer them.
//!
//! Names, numbers and Java exceptions are those of `org.apache.kafka.common.protocol.Errors`.

use std::fmt;

macro_rules! error_codes {
    ($($(#[$doc:meta])* $variant:ident = $code:literal, $name:literal, $exception:literal;)*) => {
        /// An error that a broker or the controller answers.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum ErrorCode {
            $($(#[$doc])* $variant = $code,)*
        }

        impl ErrorCode {
            /// Every code, in numeric order.
            pub const ALL: &'static [ErrorCode] = &[$(ErrorCode::$variant,)*];

            /// Kafka's own name for the error.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self {
                    $(ErrorCode::$variant => $name,)*
                }
            }

            pub(crate) fn exception(self) -> &'static str {
                match self {
                    $(ErrorCode::$variant => $exception,)*
                }
            }
        }
    };
}

error_codes! {
    /// An error that the server did not expect.
    UnknownServerError = -1, "UNKNOWN_SERVER_ERROR", "UnknownServerException";
    /// A fetch below the log start offset or above the log end offset.
    OffsetOutOfRange = 1, "OFFSET_OUT_OF_RANGE", "OffsetOutOfRangeException";
    /// A record failed its checksum or, before 2.4, any other validation.
    CorruptMessage = 2, "CORRUPT_MESSAGE", "CorruptRecordException";
    /// The partition isn't in the metadata.
    UnknownTopicOrPartition = 3, "UNKNOWN_TOPIC_OR_PARTITION", "UnknownTopicOrPartitionException";
    /// The partition has no leader that a client could write to.
    LeaderNotAvailable = 5, "LEADER_NOT_AVAILABLE", "LeaderNotAvailableException";
    /// The broker does not lead the partition (or not any more).
    NotLeaderOrFollower = 6, "NOT_LEADER_OR_FOLLOWER", "NotLeaderOrFollowerException";
    /// An `acks=all` write did not commit in time. The record stays in the leader's log.
    RequestTimedOut = 7, "REQUEST_TIMED_OUT", "TimeoutException";
    /// The connection broke before an answer came.
    NetworkException = 13, "NETWORK_EXCEPTION", "NetworkException";
    /// No broker coordinates the group now.
    CoordinatorNotAvailable = 15, "COORDINATOR_NOT_AVAILABLE", "CoordinatorNotAvailableException";
    /// The topic's name is not allowed.
    InvalidTopicException = 17, "INVALID_TOPIC_EXCEPTION", "InvalidTopicException";
    /// An `acks=all` write was refused before the append: too few members in the ISR.
    NotEnoughReplicas = 19, "NOT_ENOUGH_REPLICAS", "NotEnoughReplicasException";
    /// An `acks=all` write was appended, then the ISR fell below the minimum.
    NotEnoughReplicasAfterAppend = 20, "NOT_ENOUGH_REPLICAS_AFTER_APPEND", "NotEnoughReplicasAfterAppendException";
    /// `acks` is none of -1, 0, 1.
    InvalidRequiredAcks = 21, "INVALID_REQUIRED_ACKS", "InvalidRequiredAcksException";
    /// The member is of an earlier generation of its group.
    IllegalGeneration = 22, "ILLEGAL_GENERATION", "IllegalGenerationException";
    /// The group has no such member (any more).
    UnknownMemberId = 25, "UNKNOWN_MEMBER_ID", "UnknownMemberIdException";
    /// The group's members have to join again.
    RebalanceInProgress = 27, "REBALANCE_IN_PROGRESS", "RebalanceInProgressException";
    /// The broker does not know the request's version.
    UnsupportedVersion = 35, "UNSUPPORTED_VERSION", "UnsupportedVersionException";
    /// The topic exists already.
    TopicAlreadyExists = 36, "TOPIC_ALREADY_EXISTS", "TopicExistsException";
    /// The number of partitions is not allowed.
    InvalidPartitions = 37, "INVALID_PARTITIONS", "InvalidPartitionsException";
    /// The replication factor is not allowed or can't be reached.
    InvalidReplicationFactor = 38, "INVALID_REPLICATION_FACTOR", "InvalidReplicationFactorException";
    /// A manual assignment is not valid.
    InvalidReplicaAssignment = 39, "INVALID_REPLICA_ASSIGNMENT", "InvalidReplicaAssignmentException";
    /// A configuration is not valid.
    InvalidConfig = 40, "INVALID_CONFIG", "InvalidConfigurationException";
    /// The controller has never seen an epoch this new.
    NotController = 41, "NOT_CONTROLLER", "NotControllerException";
    /// The request contradicts itself or the partition.
    InvalidRequest = 42, "INVALID_REQUEST", "InvalidRequestException";
    /// A sequence number that is not the next one.
    OutOfOrderSequenceNumber = 45, "OUT_OF_ORDER_SEQUENCE_NUMBER", "OutOfOrderSequenceException";
    /// A producer epoch older than the one stored.
    InvalidProducerEpoch = 47, "INVALID_PRODUCER_EPOCH", "InvalidProducerEpochException";
    /// The request does not fit the state of its transaction.
    InvalidTxnState = 48, "INVALID_TXN_STATE", "InvalidTxnStateException";
    /// An operation that wasn't tried, because another one is pending.
    OperationNotAttempted = 55, "OPERATION_NOT_ATTEMPTED", "OperationNotAttemptedException";
    /// The log directory is offline.
    KafkaStorageError = 56, "KAFKA_STORAGE_ERROR", "KafkaStorageException";
    /// The request carries an older leader epoch.
    FencedLeaderEpoch = 74, "FENCED_LEADER_EPOCH", "FencedLeaderEpochException";
    /// The request carries a newer leader epoch.
    UnknownLeaderEpoch = 75, "UNKNOWN_LEADER_EPOCH", "UnknownLeaderEpochException";
    /// The request carries a broker epoch that isn't the registered one.
    StaleBrokerEpoch = 77, "STALE_BROKER_EPOCH", "StaleBrokerEpochException";
    /// The new leader's high watermark has not yet reached the start of its epoch.
    OffsetNotAvailable = 78, "OFFSET_NOT_AVAILABLE", "OffsetNotAvailableException";
    /// The preferred replica can't lead now.
    PreferredLeaderNotAvailable = 80, "PREFERRED_LEADER_NOT_AVAILABLE", "PreferredLeaderNotAvailableException";
    /// Another process has taken the place of this static member.
    FencedInstanceId = 82, "FENCED_INSTANCE_ID", "FencedInstanceIdException";
    /// No replica can lead now.
    EligibleLeadersNotAvailable = 83, "ELIGIBLE_LEADERS_NOT_AVAILABLE", "EligibleLeadersNotAvailableException";
    /// The partition already has the wanted leader.
    ElectionNotNeeded = 84, "ELECTION_NOT_NEEDED", "ElectionNotNeededException";
    /// There is no reassignment to cancel.
    NoReassignmentInProgress = 85, "NO_REASSIGNMENT_IN_PROGRESS", "NoReassignmentInProgressException";
    /// A record that the topic can't take, such as one without a key where only the newest of each key is kept.
    InvalidRecord = 87, "INVALID_RECORD", "InvalidRecordException";
    /// The transaction coordinator has a newer epoch for this `transactional.id`.
    ProducerFenced = 90, "PRODUCER_FENCED", "ProducerFencedException";
    /// The request carries an old partition epoch (or a feature level that can't be).
    InvalidUpdateVersion = 95, "INVALID_UPDATE_VERSION", "InvalidUpdateVersionException";
    /// The topic id isn't in the metadata.
    UnknownTopicId = 100, "UNKNOWN_TOPIC_ID", "UnknownTopicIdException";
    /// Another incarnation of the broker still has a live session.
    DuplicateBrokerRegistration = 101, "DUPLICATE_BROKER_REGISTRATION", "DuplicateBrokerRegistrationException";
    /// The broker is not registered.
    BrokerIdNotRegistered = 102, "BROKER_ID_NOT_REGISTERED", "BrokerIdNotRegisteredException";
    /// The broker belongs to another cluster.
    InconsistentClusterId = 104, "INCONSISTENT_CLUSTER_ID", "InconsistentClusterIdException";
    /// A proposed ISR member is fenced, shutting down, or of another incarnation.
    IneligibleReplica = 107, "INELIGIBLE_REPLICA", "IneligibleReplicaException";
    /// The change was made, and it moved the leadership away from the sender.
    NewLeaderElected = 108, "NEW_LEADER_ELECTED", "NewLeaderElectedException";
    /// A follower fetches below the leader's local log start offset.
    OffsetMovedToTieredStorage = 109, "OFFSET_MOVED_TO_TIERED_STORAGE", "OffsetMovedToTieredStorageException";
    /// The member is in another epoch than it says.
    FencedMemberEpoch = 110, "FENCED_MEMBER_EPOCH", "FencedMemberEpochException";
    /// The group still has another member with this `group.instance.id`.
    UnreleasedInstanceId = 111, "UNRELEASED_INSTANCE_ID", "UnreleasedInstanceIdException";
    /// The member commits in another epoch than it is in.
    StaleMemberEpoch = 113, "STALE_MEMBER_EPOCH", "StaleMemberEpochException";
    /// The registration is not valid.
    InvalidRegistration = 119, "INVALID_REGISTRATION", "InvalidRegistrationException";
    /// The write belongs to no ongoing transaction, and the producer has to abort.
    TransactionAbortable = 120, "TRANSACTION_ABORTABLE", "TransactionAbortableException";
    /// A controller of this id votes already, maybe with another disk.
    DuplicateVoter = 126, "DUPLICATE_VOTER", "DuplicateVoterException";
    /// No such controller votes, or nobody else does.
    VoterNotFound = 127, "VOTER_NOT_FOUND", "VoterNotFoundException";
}

impl ErrorCode {
    /// Kafka's number for the error.
    #[must_use]
    pub fn code(self) -> i16 {
        self as i16
    }

    /// The code with this name, if there is one.
    #[must_use]
    pub fn by_name(name: &str) -> Option<ErrorCode> {
        ErrorCode::ALL.iter().copied().find(|code| code.name() == name)
    }
}

impl fmt::Display for ErrorCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
