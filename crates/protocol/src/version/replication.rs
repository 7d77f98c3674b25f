//! Which versions do the same to a partition when a broker stops, loses data or is isolated.

use super::{KafkaVersion, Rule};

/// The rules that make no difference to that. A rule that is not listed, such as a new one, counts as making one.
const UNRELATED: &[Rule] = &[
    // Defaults of settings
    Rule::UncleanByDefault,
    Rule::LongZooKeeperSession,
    Rule::LongReplicaLagTime,
    Rule::DurableJavaProducer,
    Rule::LingerByDefault,
    // Failures of controllers and of single log directories
    Rule::CheckQuorum,
    Rule::ScanAfterHeartbeat,
    Rule::PreVote,
    Rule::DynamicQuorum,
    Rule::SurviveLogDirFailure,
    Rule::ReportLogDirFailure,
    Rule::LogDirReportTimeout,
    // Requested elections, compaction and transactions
    Rule::UncleanRequest,
    Rule::MaxCompactionLag,
    Rule::FrequentTransactionCheck,
    Rule::VerifyTransactions,
    Rule::EpochPerTransaction,
    // Consumers
    Rule::StaticMembers,
    Rule::CooperativeAssignor,
    Rule::ConsumerProtocol,
    Rule::MonotonicOffsets,
    Rule::ValidatePositions,
    Rule::FetchFromFollowers,
    // Names of errors
    Rule::InvalidRecordError,
    Rule::NotLeaderOrFollowerError,
    Rule::TimeoutError,
];

/// The rules that make a difference only with a reassignment.
const OF_REASSIGNMENTS: &[Rule] = &[
    Rule::Reassignment,
    Rule::CancelReassignment,
    Rule::ReassignToLiveBrokers,
    Rule::CompleteWithAllTargets,
    Rule::ShrinkWithAllTargets,
];

impl KafkaVersion {
    /// Whether both have the same rules for replication and automatic elections, given the same settings and a working controller.
    #[doc(hidden)]
    #[must_use]
    pub fn replicates_like(self, other: KafkaVersion, has_reassignment: bool) -> bool {
        self.differences(other).all(|rule| {
            UNRELATED.contains(&rule) || !has_reassignment && OF_REASSIGNMENTS.contains(&rule)
        })
    }
}
