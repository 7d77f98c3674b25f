//! The table of the rules and defaults that depend on the version of Kafka.
//!
//! A row has the rule's name, the method that asks for it, the releases that have it with ZooKeeper and with KRaft, the
//! generations that assume it, and its source. A generation spans several releases, and keeps what it has always assumed.

use super::{KafkaVersion, MetadataMode, Release};
use crate::generation::Generation::{self, Elr, Hw, Kip101, Kip279, Kip320, Strict};

/// The releases from the first up to, but not including, the second.
#[derive(Clone, Copy)]
struct Releases(Release, Release);

const OLDEST: Release = Release(0, 0);
const FUTURE: Release = Release(u32::MAX, 0);
const ALWAYS: Releases = Releases(OLDEST, FUTURE);
const NEVER: Releases = Releases(OLDEST, OLDEST);

const fn since(major: u32, minor: u32) -> Releases {
    Releases(Release(major, minor), FUTURE)
}

impl Releases {
    const fn before(self, major: u32, minor: u32) -> Releases {
        Releases(self.0, Release(major, minor))
    }
}

struct Row {
    zookeeper: Releases,
    kraft: Releases,
    source: &'static str,
}

macro_rules! rules {
    ($($(#[doc = $doc:literal])* $rule:ident, $method:ident: $zookeeper:expr, $kraft:expr, [$($generations:pat)?], $source:literal;)*) => {
        /// A rule or a default that only some versions of Kafka have.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum Rule {
            $($(#[doc = $doc])* $rule,)*
        }

        impl Rule {
            /// All rules, in the order of the table.
            pub const ALL: &[Rule] = &[$(Rule::$rule,)*];

            pub(super) const fn is_assumed_by(self, generation: Generation) -> bool {
                match self {
                    $(Rule::$rule => false $(|| matches!(generation, $generations))?,)*
                }
            }
        }

        static ROWS: &[Row] = &[$(Row { zookeeper: $zookeeper, kraft: $kraft, source: $source },)*];

        impl KafkaVersion {$(
            $(#[doc = $doc])*
            #[inline]
            #[must_use]
            pub fn $method(self) -> bool {
                self.has(Rule::$rule)
            }
        )*}
    };
}

rules! {
    // Metadata and elections

    /// Metadata is in ZooKeeper.
    ZooKeeper, uses_zookeeper: ALWAYS, NEVER, [Hw | Kip101 | Kip279], "KIP-500";
    /// The controller keeps eligible leader replicas. The range is that of the default.
    EligibleLeaderReplicas, has_elr: NEVER, since(4, 1), [Elr], "KIP-966";
    /// `unclean.leader.election.enable` defaults to true.
    UncleanByDefault, unclean_election_default: ALWAYS.before(0, 11), NEVER, [Hw], "KIP-106";
    /// The controller reads `unclean.leader.election.enable`.
    UncleanSetting, supports_unclean_setting: ALWAYS, since(3, 9), [_], "ConfigurationControlManager.uncleanLeaderElectionEnabledForTopic";
    /// Enabling it starts an election at once.
    UncleanWhenEnabled, elects_when_unclean_is_enabled: since(2, 1), NEVER, [], "KafkaController.TopicUncleanLeaderElectionEnable";
    /// The controller looks for unclean elections every five minutes.
    UncleanTask, has_unclean_task: NEVER, since(3, 9), [_], "ReplicationControlManager.maybeElectUncleanLeaders";
    /// An operator can request an unclean election.
    UncleanRequest, has_unclean_request: since(2, 4), ALWAYS, [_], "KIP-460";
    /// The controller implements `auto.leader.rebalance.enable`.
    PreferredTask, has_preferred_task: ALWAYS, since(3, 2), [_], "ReplicationControlManager.maybeBalancePartitionLeaders";
    /// The controller notices a restart even if the broker is back before the controller has handled its shutdown.
    BrokerEpochs, has_broker_epochs: since(2, 2), ALWAYS, [Kip320 | Strict | Elr], "KIP-380";
    /// Fencing a broker ends its session, so it can register right after a controlled shutdown.
    FencingEndsSession, fencing_ends_session: ALWAYS, ALWAYS.before(4, 0), [Hw | Kip101 | Kip279 | Kip320], "BrokerHeartbeatManager.hasValidSession";
    /// `zookeeper.session.timeout.ms` defaults to 18 s instead of 6 s.
    LongZooKeeperSession, has_long_zookeeper_session: since(2, 5), NEVER, [], "KIP-537";
    /// The leader of the quorum resigns when no majority fetches from it.
    CheckQuorum, checks_quorum: ALWAYS, since(3, 7), [Hw | Kip101 | Kip279 | Strict | Elr], "KAFKA-15489";
    /// Brokers stay with a replaced leader of the quorum while they reach it and it has not resigned.
    FollowReplacedController, follows_replaced_controller: NEVER, ALWAYS, [], "KafkaRaftClient.pollFollowerAsObserver";
    /// A new controller looks for ended sessions only after its first heartbeat.
    ScanAfterHeartbeat, scans_sessions_after_heartbeat: NEVER, ALWAYS.before(4, 0), [], "QuorumController.rescheduleMaybeFenceStaleBrokers";
    /// A controller asks for votes that bind nobody before it begins an epoch.
    PreVote, has_pre_vote: NEVER, since(4, 0), [Strict | Elr], "KIP-996";
    /// Controllers can be added and removed.
    DynamicQuorum, changes_voters: NEVER, since(3, 9), [Strict | Elr], "KIP-853";

    // Replication

    /// Replicas keep a leader epoch cache, and truncate by it.
    LeaderEpochs, has_epoch_cache: since(0, 11), ALWAYS, [Kip101 | Kip279 | Kip320 | Strict | Elr], "KIP-101";
    /// The leader names the epoch that its end offset belongs to, and the follower asks until they agree.
    EpochInResponse, names_epoch_of_end_offset: since(2, 0), ALWAYS, [Kip279 | Kip320 | Strict | Elr], "KIP-279";
    /// A follower checks its log again when only the leader epoch has changed.
    TruncateOnNewEpoch, restarts_fetcher_on_epoch: since(2, 0), ALWAYS, [Kip279 | Kip320 | Strict | Elr], "Partition.makeFollower";
    /// A new leader records its epoch before its first record. It came with 2.0.1.
    EpochAtElection, writes_epoch_at_election: since(2, 0), ALWAYS, [Kip320 | Strict | Elr], "KAFKA-7415";
    /// A follower truncates to a shorter leader instead of halting.
    TruncateToShorterLeader, cuts_to_shorter_leader: since(2, 0), ALWAYS, [Kip320 | Strict | Elr], "ReplicaFetcherThread.handleOffsetOutOfRange";
    /// Requests carry the leader epoch, and are fenced by it.
    FetchFencing, fences_fetch: since(2, 1), ALWAYS, [Kip320 | Strict | Elr], "KIP-320";
    /// The response to a fetch reports where the logs diverge.
    TruncateOnFetch, truncates_on_fetch: since(2, 8), ALWAYS, [Kip320 | Strict | Elr], "ReplicaFetcherThread.isTruncationOnFetchSupported";
    /// A follower with the leader's log end offset is in sync, however old its last fetch is.
    EqualEndIsInSync, equal_end_is_caught_up: since(2, 1), ALWAYS, [Kip320 | Strict | Elr], "Partition.getOutOfSyncReplicas";
    /// `replica.lag.time.max.ms` defaults to 30 s instead of 10 s.
    LongReplicaLagTime, has_long_replica_lag_time: since(2, 5), ALWAYS, [Kip320 | Strict | Elr], "KIP-537";
    /// A follower closes the connection if its request gets no response in time.
    ReplicaRequestTimeout, times_out_replica_requests: ALWAYS, ALWAYS, [], "NetworkClient.handleTimedOutRequests";
    /// A leader asks the controller to change the ISR, instead of writing to ZooKeeper.
    AlterPartition, has_alter_partition: since(2, 7), ALWAYS, [Kip320 | Strict | Elr], "KIP-497";
    /// When the controller confirms an ISR shrink, the high watermark stays until the next append or replicated record.
    HighWatermarkStaysOnShrink, holds_high_watermark_on_shrink: since(2, 7).before(3, 1), NEVER, [], "KAFKA-13091";
    /// A fetch carries the broker epoch, and a stale one can't join the ISR.
    BrokerEpochInFetch, checks_broker_epoch: NEVER, since(3, 5), [Strict | Elr], "KIP-903";
    /// When the controller shrinks the ISR and the leader stays, so does the leader epoch.
    EpochStaysOnShrink, keeps_epoch_on_shrink: NEVER, since(3, 6), [Strict | Elr], "KAFKA-15021";
    /// The high watermark does not advance while the ISR is below the minimum.
    StrictMinIsr, gates_high_watermark: since(3, 7), since(3, 7), [Strict | Elr], "KAFKA-15583";
    /// A changed setting, or another broker's fencing, does not advance the high watermark. The next append does.
    HighWatermarkStaysOnSettings, holds_high_watermark_on_settings: ALWAYS, ALWAYS, [], "Partition.maybeIncrementLeaderHW";
    /// `min.insync.replicas` is capped by the replication factor.
    CappedMinIsr, caps_min_isr: since(3, 7), since(3, 7), [Strict | Elr], "Partition.effectiveMinIsr";

    // Reassignments

    /// Partitions can be reassigned.
    Reassignment, has_reassignment: ALWAYS, since(3, 0), [_], "ReplicationControlManager.alterPartitionReassignments";
    /// A reassignment can be cancelled.
    CancelReassignment, cancels_reassignment: since(2, 4), since(3, 0), [_], "KIP-455";
    /// A new reassignment starts from the original replicas, and each replica that leaves the ISR bumps the leader epoch.
    ReassignInSteps, reassigns_in_steps: ALWAYS, NEVER, [], "KafkaController.onPartitionReassignment";
    /// A reassignment is rejected if it adds a broker that is down.
    ReassignToLiveBrokers, reassigns_to_live_brokers: since(2, 4), NEVER, [], "KafkaController.validateReplicas";
    /// New partitions are placed on running brokers only.
    PlaceOnLiveBrokers, places_on_live_brokers: ALWAYS, NEVER, [], "AdminZkClient.getBrokerMetadatas";
    /// A reassignment completes only when every target replica is in the ISR.
    CompleteWithAllTargets, completes_with_all_targets: ALWAYS, since(3, 8).before(4, 3), [Hw | Kip101 | Kip279], "KafkaController.onPartitionReassignment, KAFKA-15665";
    /// It needs them all if it lowers the replication factor, and otherwise only the added ones.
    ShrinkWithAllTargets, shrinks_with_all_targets: NEVER, since(4, 3), [Kip320 | Strict | Elr], "KAFKA-19975";

    // Brokers and disks

    /// The operating system writes the page cache back in the background.
    Writeback, has_writeback: ALWAYS, ALWAYS, [], "Linux: mm/page-writeback.c";
    /// There is `max.compaction.lag.ms`.
    MaxCompactionLag, has_max_compaction_lag: since(2, 3), ALWAYS, [_], "KIP-354";
    /// A broker goes on without a failed log directory.
    SurviveLogDirFailure, survives_log_dir_failure: since(1, 0), ALWAYS, [Kip279 | Kip320 | Strict | Elr], "KIP-112";
    /// It tells the controller, which moves the leaderships.
    ReportLogDirFailure, reports_log_dir_failure: since(1, 0), since(3, 7), [_], "KIP-112, KIP-858";
    /// It begins a controlled shutdown if it can't do so within `log.dir.failure.timeout.ms`.
    LogDirReportTimeout, has_log_dir_report_timeout: NEVER, since(3, 8), [Strict | Elr], "BrokerLifecycleManager.OfflineDirBrokerFailureEvent";
    /// A broker that can't reach the controller or ZooKeeper gives up starting, and stops without a controlled shutdown.
    LifecycleTimeouts, has_lifecycle_timeouts: ALWAYS, ALWAYS, [Kip320 | Strict | Elr], "BrokerLifecycleManager, BrokerServer.shutdown, KafkaServer.controlledShutdown";
    /// A broker reads the next request of a connection only after it has responded to the last.
    OneRequestAtATime, reads_one_request_at_a_time: ALWAYS, ALWAYS, [], "SocketServer.Processor.processCompletedReceives";

    // Transactions

    /// There are idempotent producers and transactions.
    Transactions, has_transactions: since(0, 11), since(3, 0), [Kip101 | Kip279 | Kip320 | Strict | Elr], "KIP-98, KIP-730";
    /// `__transaction_state` needs three brokers, and two replicas in sync.
    TransactionLogDefaults, has_transaction_log_defaults: since(0, 11), since(3, 0), [], "TransactionLog";
    /// The coordinator looks for timed-out transactions every 10 s instead of every minute.
    FrequentTransactionCheck, checks_transactions_often: since(2, 5), ALWAYS, [Kip320 | Strict | Elr], "TransactionStateManager.DefaultAbortTimedOutTransactionsIntervalMs";
    /// A leader asks the coordinator whether its partition is in the transaction.
    VerifyTransactions, verifies_transactions: since(3, 6), since(3, 6), [Strict | Elr], "KIP-890";
    /// Every commit and abort bumps the producer epoch (`transaction.version=2`).
    EpochPerTransaction, bumps_epoch_per_transaction: NEVER, since(4, 0), [Elr], "KIP-890";

    // Consumers

    /// `__consumer_offsets` is created only when there are `offsets.topic.replication.factor` brokers.
    OffsetsTopicNeedsReplicas, offsets_topic_needs_replicas: since(0, 11), ALWAYS, [Kip101 | Kip279 | Kip320 | Strict | Elr], "KIP-115";
    /// The default of `offsets.retention.minutes` is seven days instead of one.
    OffsetsKeptForAWeek, keeps_offsets_for_a_week: since(2, 0), ALWAYS, [Kip279 | Kip320 | Strict | Elr], "KIP-186";
    /// Offsets expire only once their group has been empty, instead of by their own age.
    OffsetsExpireWithGroup, expires_offsets_with_group: since(2, 1), ALWAYS, [Kip320 | Strict | Elr], "KIP-211";
    /// The broker limits the session timeout of a group's members.
    SessionTimeoutLimits, limits_session_timeout: ALWAYS, ALWAYS, [], "GroupCoordinator.handleJoinGroup, KIP-848";
    /// There is the sticky assignor.
    StickyAssignor, has_sticky_assignor: since(0, 11), ALWAYS, [Kip101 | Kip279 | Kip320 | Strict | Elr], "KIP-54";
    /// There is `group.instance.id`, and `group.max.session.timeout.ms` defaults to 30 min instead of 5 min.
    StaticMembers, has_static_members: since(2, 3), ALWAYS, [Kip320 | Strict | Elr], "KIP-345";
    /// There is the cooperative sticky assignor.
    CooperativeAssignor, has_cooperative_assignor: since(2, 4), ALWAYS, [Kip320 | Strict | Elr], "KIP-429";
    /// There is `group.protocol=consumer`.
    ConsumerProtocol, has_group_shares: NEVER, since(4, 0), [Strict | Elr], "KIP-848";
    /// A new leader withholds the latest offset while its high watermark is behind the start of its epoch.
    MonotonicOffsets, guards_latest_offset: since(2, 2), ALWAYS, [Kip320 | Strict | Elr], "KIP-207";
    /// A consumer validates its position after a leader change.
    ValidatePositions, validates_positions: since(2, 3), ALWAYS, [Kip320 | Strict | Elr], "KIP-320";
    /// Consumers can fetch from followers.
    FetchFromFollowers, fetches_from_followers: since(2, 4), ALWAYS, [Kip320 | Strict | Elr], "KIP-392";

    // Errors and retries

    /// The Java producer defaults to `acks=all` and idempotence.
    DurableJavaProducer, has_durable_java_producer: since(3, 0), since(3, 0), [_], "KIP-679";
    /// A record that fails validation gets `INVALID_RECORD` instead of `CORRUPT_MESSAGE`.
    InvalidRecordError, has_invalid_record_error: since(2, 4), ALWAYS, [Kip320 | Strict | Elr], "KIP-467";
    /// `NOT_LEADER_FOR_PARTITION` is called `NOT_LEADER_OR_FOLLOWER`.
    NotLeaderOrFollowerError, has_not_leader_or_follower_error: since(2, 6), ALWAYS, [Kip320 | Strict | Elr], "Errors";
    /// A producer reports a request timeout as such, not as a network error.
    TimeoutError, tells_timeouts_apart: since(3, 5), since(3, 5), [Strict | Elr], "KAFKA-14317";
    /// Clients double their backoff after each failure.
    ExponentialBackoff, grows_client_backoff: since(3, 7), since(3, 7), [Strict | Elr], "KIP-580";
    /// `NOT_LEADER_OR_FOLLOWER` names the new leader.
    LeaderInErrors, names_leader_in_errors: since(3, 7), since(3, 7), [Strict | Elr], "KIP-951";
    /// A producer with `enable.idempotence=true` does not start without `acks=all` and retries.
    ValidateIdempotence, validates_idempotence: ALWAYS, ALWAYS, [], "ProducerConfig.postProcessAndValidateIdempotenceConfigs";
    /// After `OFFSET_OUT_OF_RANGE`, a consumer commits its new position without waiting for a record.
    CommitAfterReset, commits_after_reset: ALWAYS, ALWAYS, [], "SubscriptionState.allConsumed";

    // Replaced disks

    /// A broker with a new disk reports its directories under its former registration, before it can register again.
    EarlyDirectoryReport, reports_directories_early: NEVER, since(3, 9), [], "AssignmentsManager, ReplicationControlManager.handleAssignReplicasToDirs";

    // Java's producer

    /// Records without keys go to one partition until its batch is sent or full.
    StickyPartitioner, has_sticky_partitioner: since(2, 4), ALWAYS, [Kip320 | Strict | Elr], "KIP-480";
    /// Records without keys go to one partition for `batch.size` bytes, and avoid partitions with long queues.
    AdaptivePartitioner, has_adaptive_partitioner: since(3, 3), since(3, 3), [Kip320 | Strict | Elr], "KIP-794";
    /// There is `metadata.recovery.strategy`.
    Rebootstrap, has_rebootstrap: since(3, 8), since(3, 8), [Strict | Elr], "KIP-899";
    /// A producer that reaches no broker discards its metadata by default.
    RebootstrapByDefault, rebootstraps_by_default: NEVER, since(4, 0), [Elr], "KIP-1102";
    /// `linger.ms` defaults to 5 instead of 0.
    LingerByDefault, lingers_by_default: NEVER, since(4, 0), [], "KIP-1030";
}

impl Rule {
    /// Whether a release has it in a mode.
    #[must_use]
    pub fn applies_to(self, release: Release, mode: MetadataMode) -> bool {
        let row = &ROWS[self as usize];
        let Releases(first, end) = match mode {
            MetadataMode::ZooKeeper => row.zookeeper,
            MetadataMode::KRaft => row.kraft,
        };
        (first..end).contains(&release)
    }

    /// The first and the last release that have it in a mode.
    #[must_use]
    pub fn releases(self, mode: MetadataMode) -> Option<(Release, Release)> {
        let all = Release::ALL.iter().copied();
        let mut with_it = all.filter(|it| it.supports(mode) && self.applies_to(*it, mode));
        let first = with_it.next()?;
        Some((first, with_it.next_back().unwrap_or(first)))
    }

    /// The KIP, issue or class of Kafka that it comes from.
    #[must_use]
    pub fn source(self) -> &'static str {
        ROWS[self as usize].source
    }
}

impl KafkaVersion {
    /// Whether a feature can't be used. A release rejects a feature that it lacks. A generation spans several releases, so
    /// it accepts the request and does what it can.
    #[doc(hidden)]
    #[must_use]
    pub fn rejects(self, feature: Rule) -> bool {
        self.release().is_some() && !self.has(feature)
    }
}

/// Features that change nothing unless they are configured, and so don't tell two versions' rules apart.
#[doc(hidden)]
impl KafkaVersion {
    /// KIP-405. It was in early access until 3.9.
    #[must_use]
    pub fn has_tiered_storage(self) -> bool {
        self.is_at_least(Release(3, 6), Strict)
    }

    /// `follower.fetch.last.tiered.offset.enable` (KIP-1023). It works only with [`Self::lists_pending_upload_offset`].
    #[must_use]
    pub fn has_last_tiered_offset(self) -> bool {
        self.is_at_least(Release(4, 3), Strict)
    }

    /// Cluster-wide defaults that change without a restart (KIP-226).
    #[must_use]
    pub fn has_dynamic_broker_configs(self) -> bool {
        self.release().is_none_or(|release| release >= Release(1, 1))
    }

    /// MirrorMaker 2 (KIP-382).
    #[must_use]
    pub fn has_mirror_maker(self) -> bool {
        self.is_at_least(Release(2, 4), Kip320)
    }

    /// MirrorMaker's `sync.group.offsets.enabled` (KIP-545).
    #[doc(hidden)]
    #[must_use]
    pub fn has_group_offset_sync(self) -> bool {
        self.release().is_none_or(|release| release >= Release(2, 7))
    }

    /// Whether the controller elects only a replica whose log directory is in its broker's registration (KIP-858).
    /// Source: `ReplicationControlManager.LeaderAcceptor`.
    #[doc(hidden)]
    #[must_use]
    pub fn election_checks_directory(self) -> bool {
        self.release().is_some() && !self.uses_zookeeper() && self.reports_log_dir_failure()
    }

    /// Whether turning tiered storage off needs `remote.log.delete.on.disable`. Before 3.9 the change is accepted, and a
    /// broker only logs a warning. Source: `LogConfig.validateTurningOffRemoteStorageWithDelete`, `TopicConfigHandler`.
    pub(crate) fn validates_disabling_tiering(self) -> bool {
        self.is_at_least(Release(3, 9), Strict)
    }

    /// Whether a broker with tiered storage can have several log directories. Source: `KafkaConfig.validateValues`.
    pub(crate) fn has_tiered_log_dirs(self) -> bool {
        self.is_at_least(Release(3, 8), Strict)
    }

    /// The minimum of a topic's `segment.bytes`. KIP-1030 raised it, but 4.0 checks only the broker's setting (KAFKA-19080).
    pub(crate) fn min_segment_bytes(self) -> u64 {
        if self.is_at_least(Release(4, 1), Elr) { 1 << 20 } else { 14 }
    }

    fn is_at_least(self, release: Release, generation: Generation) -> bool {
        self.release().map_or(self.generation() >= generation, |it| it >= release)
    }
}
