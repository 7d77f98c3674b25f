//! The table of settings. The parser, links, flags, controls, TypeScript types and the reference page come from it.
//!
//! Scenarios and links are written in the order of the rows.

use highwater_engine::application::Safeguard;
use highwater_engine::capacity::Limit;
use highwater_engine::config::LOG_DIRS_MAX;
use highwater_engine::consumer::LogEdge;
use highwater_engine::group::{CONSUMERS_MAX, CommitTime};
use highwater_engine::ledger::RECORDS_MAX;
use highwater_protocol::KafkaVersion;
use highwater_protocol::bandwidth::{self, FETCH_MAX};
use highwater_protocol::batching::LINGER;
use highwater_protocol::buffer::{BUFFER_MEMORY, MAX_BLOCK, RESEND_AFTER};
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::group::POLL_RECORDS_MAX;
use highwater_protocol::internal_topics::{
    CONSUMER_SESSION_TIMEOUT, MIN_SESSION_TIMEOUT, REPLICATION_FACTOR, TRANSACTION_MIN_ISR,
    default_offsets_retention_minutes, max_session_timeout,
};
use highwater_protocol::log_config::{LogSetting, SAME_AS_TOTAL, UNLIMITED};
use highwater_protocol::read::Isolation;
use highwater_protocol::retention::{CHECK_INTERVAL, DEFAULT_TIME, FIRST_CHECK};
use highwater_protocol::segments::{DELETE_DELAY, SEGMENT_TIME};
use highwater_protocol::tiers::TASK_INTERVAL;
use highwater_protocol::version::MetadataMode;

use super::row::Fallback::{Release, Required, Value};
use super::row::Kind::{Boolean, Bytes, Duration, Generation, List, Long, Number, Words};
use super::row::{Field, Kind, Row, Scope};
use super::value::Encoded;
use super::{MOST_BROKERS, MOST_MS, MOST_PARTITIONS, MOST_QUEUED, READER_BROKERS_MAX};

/// A number of brokers or replicas.
const COUNT: Kind = Number(1, MOST_BROKERS);
/// The largest value of Kafka's type `int`.
const INT_MAX: u32 = i32::MAX as u32;
/// A time in ms. With 0, a cluster could be busy without time going on.
const MS: Kind = Number(1, INT_MAX);
/// A time in ms that can be 0.
const MS_OR_ZERO: Kind = Number(0, INT_MAX);
/// A delay of the simulation, in ms.
const DELAY: Kind = Number(1, MOST_MS);

/// The size of a fetch. Kafka returns at least one batch, whose size is not modelled.
const FETCH_SIZE: Kind = Number(1_024, INT_MAX);
/// The size of a socket's buffer. Operating systems have a minimum.
const SOCKET_BUFFER: Kind = Kind::SocketBuffer(1_024, INT_MAX);
/// The longest delay between racks, in ms. With more, controllers would miss their fetch timeout, which is not modelled.
const RACK_DELAY_MAX: u32 = 500;

/// Makes an enum of the rows' names.
macro_rules! settings {
    ($($name:ident: $row:expr;)*) => {
        /// A row of the table.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        #[expect(missing_docs, reason = "each has its help in the reference")]
        #[non_exhaustive]
        pub enum Setting {
            $($name,)*
        }

        impl Setting {
            /// All settings, in the order of the table.
            pub const ALL: &[Setting] = &[$(Setting::$name,)*];
        }

        pub(super) static ROWS: &[Row] = &[$($row,)*];
    };
}

/// A setting that is a field of the engine's configuration: `field!(Group.workers)`.
macro_rules! field {
    (Cluster $(.$path:tt)+) => {
        Field::Cluster(|it| it$(.$path)+.encode(), |it, value| it$(.$path)+ = Encoded::decode(value))
    };
    (Config $(.$path:tt)+?) => {
        Field::Config(|config| config$(.$path)+.map(Encoded::encode_long), |config, value| config$(.$path)+ = Some(Encoded::decode_long(value)))
    };
    (Config $(.$path:tt)+) => {
        Field::Config(|config| Some(config$(.$path)+.encode_long()), |config, value| config$(.$path)+ = Encoded::decode_long(value))
    };
    ($variant:ident $(.$path:tt)+?) => {
        Field::$variant(|it| it$(.$path)+.map(Encoded::encode), |it, value| it$(.$path)+ = Some(Encoded::decode(value)))
    };
    ($variant:ident $(.$path:tt)+) => {
        Field::$variant(|it| Some(it$(.$path)+.encode()), |it, value| it$(.$path)+ = Encoded::decode(value))
    };
}

macro_rules! timing {
    ($name:literal, $field:ident) => {
        timing!($name, $field, MS)
    };
    ($name:literal, $field:ident, $kind:expr) => {
        Row::new(Scope::Set, $name, $kind, Field::Timing(|it| it.$field, |it, ms| it.$field = ms))
    };
}

const fn cluster(name: &'static str, kind: Kind, field: Field) -> Row {
    Row::new(Scope::Cluster, name, kind, field)
}

const fn config(name: &'static str, kind: Kind, field: Field) -> Row {
    Row::new(Scope::Set, name, kind, field)
}

const fn topic(name: &'static str, kind: Kind, field: Field) -> Row {
    Row::new(Scope::Topic, name, kind, field)
}

const fn group(name: &'static str, kind: Kind, field: Field) -> Row {
    Row::new(Scope::Group, name, kind, field)
}

const fn log(setting: LogSetting, kind: Kind) -> Row {
    topic(setting.name(), kind, Field::Log(setting))
}

const fn tiered(setting: LogSetting, kind: Kind) -> Row {
    log(setting, kind).only_in(KafkaVersion::has_tiered_storage)
}

const fn mirror(name: &'static str, kind: Kind, field: Field) -> Row {
    Row::new(Scope::Mirror, name, kind, field)
}

const fn safeguard(which: Safeguard) -> Row {
    Row::new(Scope::App, which.name(), Boolean, Field::Safeguard(which)).compared()
}

settings! {
    Generation: cluster("generation", Generation, Field::Other).compared().in_link("gen").option("generation");
    Kafka: cluster("kafka", Kind::Release, Field::Other).compared().flag("kafka").option("kafka");
    Metadata: cluster("metadata", Words(&MetadataMode::NAMES), Field::Other)
        .compared().flag("metadata").option("metadata").other_words(&[("zk", "zookeeper"), ("ZooKeeper", "zookeeper"), ("KRaft", "kraft")]);
    Elr: cluster("elr", Words(&["off", "on"]), Field::Other)
        .compared().flag("elr").option("elr").other_words(&[("false", "off"), ("true", "on")]);
    Finalized: cluster("finalized", Kind::Release, Field::Other).compared().flag("finalized").option("finalized");
    Brokers: cluster("brokers", List("3"), Field::Other).default(Required)
        .in_link("brokers").flag("brokers").option("brokers").reader_range(1, READER_BROKERS_MAX);
    Controllers: cluster("controllers", Number(1, 5), Field::Other).default(Value("1"));
    Quorum: cluster("quorum", Words(&["static", "dynamic"]), Field::Other);
    ProcessRoles: cluster("process.roles", List("broker,controller"), Field::Other).default(Value("broker"));
    Racks: cluster("broker.rack", List("a,b,c"), Field::Other);
    ControllerRacks: cluster("controller.rack", List("a,b,c"), Field::Other);
    Names: cluster("names", List("A,B,C"), Field::Other);
    RackDelay: cluster("rack.delay.ms", Number(0, RACK_DELAY_MAX), field!(Cluster.rack_delay));
    LogDirs: cluster("log.dirs", Number(1, LOG_DIRS_MAX as u32), field!(Cluster.log_dirs));
    NetworkSpeed: cluster("network.speed", List("125MB/s"), Field::Limit(Limit::NetworkSpeed));
    DiskSpeed: cluster("disk.speed", List("250MB/s"), Field::Limit(Limit::DiskSpeed));
    DiskSize: cluster("disk.size", List("2TB"), Field::Limit(Limit::DiskSize));
    ClusterMinInsyncReplicas: cluster("min.insync.replicas", COUNT, field!(Cluster.min_insync_replicas));
    AutoLeaderRebalance: cluster("auto.leader.rebalance.enable", Boolean, field!(Cluster.auto_leader_rebalance))
        .only_in(KafkaVersion::has_preferred_task);
    Client: cluster("client", Words(&ClientLibrary::NAMES), Field::Other).compared().flag("client").option("client");
    ClientVersion: cluster("client.version", Kind::Release, Field::Other).only_in(|kafka| kafka.release().is_some());
    FastForward: cluster("fast.forward", Words(&["full", "basic", "off"]), field!(Cluster.capacity.fast_forward))
        .in_link("fast.forward");
    Placement: cluster("placement", Number(0, 1_000_000), Field::Other);

    Partitions: topic("partitions", Number(1, MOST_PARTITIONS), field!(Topic.partitions));
    ReplicationFactor: topic("replication.factor", COUNT, field!(Topic.replication_factor)).default(Required)
        .compared().in_text("rf").in_link("rf").flag("rf").option("rf").reader_range(1, READER_BROKERS_MAX)
        .control("replication.factor");
    MinInsyncReplicas: topic("min.insync.replicas", COUNT, field!(Topic.min_insync_replicas))
        .compared().in_link("min").flag("min-isr").option("minIsr").reader_range(1, READER_BROKERS_MAX)
        .control("min.insync.replicas");
    UncleanElection: topic("unclean.leader.election.enable", Boolean, field!(Topic.unclean?))
        .default(Release(|kafka| kafka.unclean_election_default().into()))
        .compared().in_link("unclean").on_off_in_link().flag("unclean").option("unclean")
        .control("unclean election");
    CleanupPolicy: log(LogSetting::CleanupPolicy, List("compact,delete")).default(Value("delete"));
    RetentionMs: log(LogSetting::RetentionMs, Long(UNLIMITED)).default(Release(|_| DEFAULT_TIME.encode()));
    DeleteRetentionMs: log(LogSetting::DeleteRetentionMs, Long(0)).default(Value("86400000"));
    MinCompactionLag: log(LogSetting::MinCompactionLag, Long(0)).default(Value("0"));
    MaxCompactionLag: log(LogSetting::MaxCompactionLag, Long(1)).only_in(KafkaVersion::has_max_compaction_lag);
    RetentionBytes: log(LogSetting::RetentionBytes, Bytes(UNLIMITED)).default(Value("-1"));
    SegmentBytes: log(LogSetting::SegmentBytes, Bytes(1)).default(Value("1GiB"));
    SegmentMs: log(LogSetting::SegmentMs, Long(1)).default(Release(|_| SEGMENT_TIME.encode()));
    RetentionRecords: log(LogSetting::RetentionRecords, Long(UNLIMITED)).default(Value("-1"));
    SegmentRecords: log(LogSetting::SegmentRecords, Number(1, RECORDS_MAX));
    RemoteStorage: tiered(LogSetting::RemoteStorage, Boolean).default(Value("false")).compared();
    LocalRetentionMs: tiered(LogSetting::LocalRetentionMs, Long(SAME_AS_TOTAL)).default(Value("-2"));
    LocalRetentionBytes: tiered(LogSetting::LocalRetentionBytes, Bytes(SAME_AS_TOTAL)).default(Value("-2"));
    LocalRetentionRecords: tiered(LogSetting::LocalRetentionRecords, Long(SAME_AS_TOTAL)).default(Value("-2"));
    FlushMessages: log(LogSetting::FlushMessages, Long(1));
    FlushMs: log(LogSetting::FlushMs, Long(0));
    RecoveryStrategy: Row::new(Scope::SetTopic, "unclean.recovery.strategy", Words(&["Aggressive", "Balanced", "None"]), Field::Other);

    Acks: Row::new(Scope::Produce, "acks", Words(&["all", "1", "0"]), Field::Other).default(Value("all"))
        .compared().flag("acks").option("acks").other_words(&[("-1", "all")]).control("acks");

    NetworkDelay: timing!("network.delay.ms", network_delay, DELAY);
    ReplicaLagTimeMax: timing!("replica.lag.time.max.ms", replica_lag_time_max)
        .in_link("lag").reader_range(0, u32::MAX);
    ReplicaFetchWaitMax: timing!("replica.fetch.wait.max.ms", replica_fetch_wait_max, MS_OR_ZERO);
    ReplicaFetchBackoff: timing!("replica.fetch.backoff.ms", replica_fetch_backoff);
    CheckpointInterval: timing!("replica.high.watermark.checkpoint.interval.ms", high_watermark_checkpoint_interval);
    BrokerHeartbeatInterval: timing!("broker.heartbeat.interval.ms", heartbeat_interval)
        .only_in(|kafka| kafka.release().is_none() || !kafka.uses_zookeeper());
    BrokerSessionTimeout: timing!("broker.session.timeout.ms", session_timeout).other_name("zookeeper.session.timeout.ms");
    RequestTimeout: timing!("request.timeout.ms", request_timeout).compared();
    RetryBackoff: timing!("retry.backoff.ms", retry_backoff);
    DeliveryTimeout: timing!("delivery.timeout.ms", delivery_timeout).compared();
    Linger: config("linger.ms", Number(0, MOST_MS), field!(Config.producer_buffer.linger?))
        .default(Release(|kafka| if kafka.lingers_by_default() { LINGER.encode() } else { 0 })).compared();
    BufferMemory: config("buffer.memory", Bytes(16_384), field!(Config.producer_buffer.memory?))
        .default(Release(|_| BUFFER_MEMORY.encode()));
    MaxBlock: config("max.block.ms", Long(0), field!(Config.producer_buffer.max_block?))
        .default(Release(|_| MAX_BLOCK.encode())).compared();
    SendMode: config("send", Words(&["async", "sync", "resend"]), field!(Config.producer_buffer.mode)).compared();
    ResendAfter: config("resend.after.ms", MS, field!(Config.producer_buffer.resend_after?))
        .default(Release(|_| RESEND_AFTER.encode())).compared();
    SourceWaits: config("source.waits", Boolean, field!(Config.producer_buffer.source_waits)).compared();
    MetadataRecovery: config("metadata.recovery.strategy", Words(&["none", "rebootstrap"]), field!(Config.producer_buffer.rebootstraps?))
        .default(Release(|kafka| kafka.rebootstraps_by_default().encode())).only_in(KafkaVersion::has_rebootstrap);
    TransactionTimeout: timing!("transaction.timeout.ms", transaction_timeout);
    Boot: timing!("boot.ms", boot, DELAY);
    RestartPause: timing!("restart.pause.ms", restart_pause, DELAY);
    RegistrationTimeout: config("initial.broker.registration.timeout.ms", MS, field!(Config.broker_settings.registration_timeout))
        .only_in(|kafka| !kafka.uses_zookeeper());
    LogDirFailureTimeout: config("log.dir.failure.timeout.ms", Long(1), field!(Config.broker_settings.log_dir_failure_timeout))
        .only_in(KafkaVersion::has_log_dir_report_timeout);
    Writeback: config("writeback", Boolean, field!(Config.broker_settings.has_writeback)).only_in(KafkaVersion::has_writeback);
    FlushSchedulerInterval: config("log.flush.scheduler.interval.ms", Long(1), field!(Config.broker_settings.flush_scheduler_interval?));
    RetentionCheckInterval: config("log.retention.check.interval.ms", Long(1), field!(Config.broker_settings.retention_check_interval?))
        .default(Release(|_| CHECK_INTERVAL.encode()));
    InitialTaskDelay: config("log.initial.task.delay.ms", Long(0), field!(Config.broker_settings.initial_task_delay?))
        .default(Release(|_| FIRST_CHECK.encode()));
    RemoteLogTaskInterval: config("remote.log.manager.task.interval.ms", Long(1), field!(Config.broker_settings.remote_log_task_interval?))
        .default(Release(|_| TASK_INTERVAL.encode())).only_in(KafkaVersion::has_tiered_storage);
    LastTieredOffset: config("follower.fetch.last.tiered.offset.enable", Boolean, field!(Config.broker_settings.fetches_last_tiered_offset))
        .only_in(KafkaVersion::has_last_tiered_offset);
    SegmentDeleteDelay: config("log.segment.delete.delay.ms", Long(0), field!(Config.broker_settings.segment_delete_delay?))
        .default(Release(|_| DELETE_DELAY.encode()));
    ReplicaFetchMaxBytes: config("replica.fetch.max.bytes", FETCH_SIZE, field!(Config.broker_settings.fetch_sizes.partition?))
        .default(Release(|_| FETCH_MAX));
    ReplicaSocketBuffer: config("replica.socket.receive.buffer.bytes", SOCKET_BUFFER, field!(Config.broker_settings.fetch_sizes.socket?))
        .default(Release(|_| bandwidth::SOCKET_BUFFER));
    OffsetsReplicationFactor: config("offsets.topic.replication.factor", COUNT, field!(Config.broker_settings.offsets_replication_factor?))
        .default(Release(|_| REPLICATION_FACTOR.into()));
    OffsetsRetention: config("offsets.retention.minutes", Number(1, INT_MAX), field!(Config.broker_settings.offsets_retention_minutes?))
        .default(Release(default_offsets_retention_minutes));
    OffsetsRetentionCheckInterval: config("offsets.retention.check.interval.ms", Long(1), field!(Config.broker_settings.offsets_retention_check_interval));
    TransactionReplicationFactor: config("transaction.state.log.replication.factor", COUNT, field!(Config.broker_settings.transaction_replication_factor?))
        .default(Release(|_| REPLICATION_FACTOR.into())).only_in(KafkaVersion::has_transactions);
    TransactionMinIsr: config("transaction.state.log.min.isr", COUNT, field!(Config.broker_settings.transaction_min_isr?))
        .default(Release(|_| TRANSACTION_MIN_ISR.into())).only_in(KafkaVersion::has_transactions);
    MinSessionTimeout: config("group.min.session.timeout.ms", MS_OR_ZERO, field!(Config.broker_settings.min_session_timeout?))
        .default(Release(|_| MIN_SESSION_TIMEOUT.encode()));
    MaxSessionTimeout: config("group.max.session.timeout.ms", MS, field!(Config.broker_settings.max_session_timeout?))
        .default(Release(|kafka| max_session_timeout(kafka).encode()));
    ConsumerSessionTimeout: config("group.consumer.session.timeout.ms", MS, field!(Config.broker_settings.consumer_session_timeout?))
        .default(Release(|_| CONSUMER_SESSION_TIMEOUT.encode())).only_in(|kafka| kafka.finalize(None).unwrap_or(kafka).has_group_shares());

    Consumers: group("consumers", Number(0, CONSUMERS_MAX as u32), field!(Group.consumers)).compared();
    Commit: group("commit", Words(&["after", "before", "auto"]), field!(Group.commit?))
        .default(Release(|kafka| if kafka.release().is_some() { CommitTime::Auto } else { CommitTime::After }.encode())).compared();
    StaticMembership: group("static", Boolean, field!(Group.is_static)).compared();
    Assignor: group("partition.assignment.strategy", Words(&["range", "sticky", "cooperative-sticky"]), field!(Group.assignor))
        .compared();
    AutoOffsetReset: group("auto.offset.reset", Words(&["latest", "earliest", "none"]), Field::Group(
        |group| Some(if group.never_resets { 2 } else { (group.reset == LogEdge::Earliest).into() }),
        |group, value| {
            group.reset = if value == 1 { LogEdge::Earliest } else { LogEdge::Latest };
            group.never_resets = value == 2;
        },
    )).compared();
    GroupProtocol: group("group.protocol", Words(&["classic", "consumer"]), field!(Group.protocol)).compared();
    DeadLetter: group("dead-letter", Boolean, field!(Group.poison.is_put_aside)).compared();
    SkipFailed: group("skip-failed", Boolean, field!(Group.poison.is_skipped));
    ProcessingTime: group("each", Kind::Micros, Field::Group(
        |group| Some((1_000 * group.each + u64::from(group.each_micros)).encode()),
        |group, micros| (group.each, group.each_micros) = ((micros / 1_000).into(), (micros % 1_000) as u16),
    ));
    FirstProcessingTime: group("first", Duration, field!(Group.first?));
    Workers: group("workers", Number(1, 100), field!(Group.workers));
    Queue: group("queue", Number(1, MOST_QUEUED), field!(Group.queue?));
    FailingOffset: group("fails", Number(0, MOST_QUEUED), field!(Group.poison.at?));
    ProcessingRetries: group("retries", Number(0, 1_000), field!(Group.poison.retries));
    SessionTimeout: group("session.timeout.ms", MS, field!(Group.session_timeout));
    MaxPollInterval: group("max.poll.interval.ms", MS, field!(Group.max_poll_interval));
    MaxPollRecords: group("max.poll.records", Number(1, INT_MAX), Field::Other)
        .default(Release(|_| POLL_RECORDS_MAX)).compared();
    IsolationLevel: group("isolation.level", Words(&["read_uncommitted", "read_committed"]), Field::Other)
        .default(Release(|_| Isolation::ReadUncommitted.encode())).compared().only_in(KafkaVersion::has_transactions);

    Inbox: safeguard(Safeguard::Inbox);
    DiscardLate: safeguard(Safeguard::DiscardLate);
    DrainOnRevoke: safeguard(Safeguard::DrainOnRevoke);
    KeyOrder: safeguard(Safeguard::KeyOrder);
    Outbox: safeguard(Safeguard::Outbox);

    TargetBrokers: mirror("target.brokers", COUNT, field!(Mirror.brokers?));
    TargetReplicationFactor: mirror("target.replication.factor", COUNT, field!(Mirror.settings.replication_factor))
        .compared().other_name("replication.factor").reader_range(1, READER_BROKERS_MAX);
    TargetMinInsyncReplicas: mirror("target.min.insync.replicas", COUNT, field!(Mirror.min_insync_replicas))
        .compared().reader_range(1, READER_BROKERS_MAX);
    TargetUncleanElection: mirror("target.unclean.leader.election.enable", Boolean, field!(Mirror.unclean)).compared();
    ReplicationPolicy: mirror("replication.policy.class", Words(&["DefaultReplicationPolicy", "IdentityReplicationPolicy"]),
        field!(Mirror.settings.keeps_topic_names))
        .other_words(&[
            ("org.apache.kafka.connect.mirror.DefaultReplicationPolicy", "DefaultReplicationPolicy"),
            ("org.apache.kafka.connect.mirror.IdentityReplicationPolicy", "IdentityReplicationPolicy"),
        ]);
    MirrorIsolation: mirror("consumer.isolation.level", Words(&["read_uncommitted", "read_committed"]), field!(Mirror.settings.isolation))
        .compared().other_name("source.consumer.isolation.level");
    MirrorSocketBuffer: mirror("consumer.receive.buffer.bytes", SOCKET_BUFFER, field!(Mirror.settings.receive_buffer))
        .other_name("source.consumer.receive.buffer.bytes");
    MirrorFetchMaxBytes: mirror("consumer.max.partition.fetch.bytes", FETCH_SIZE, field!(Mirror.settings.partition_fetch_max))
        .other_name("source.consumer.max.partition.fetch.bytes");
    OffsetFlushInterval: mirror("offset.flush.interval.ms", MS, field!(Mirror.settings.flush_interval)).compared();
    OffsetLagMax: mirror("offset.lag.max", Number(0, INT_MAX), field!(Mirror.settings.max_offset_lag)).compared();
    CheckpointsInterval: mirror("emit.checkpoints.interval.seconds", Number(1, INT_MAX), field!(Mirror.settings.checkpoint_seconds));
    SyncGroupOffsets: mirror("sync.group.offsets.enabled", Boolean, field!(Mirror.settings.syncs_group_offsets)).compared();
    SyncGroupOffsetsInterval: mirror("sync.group.offsets.interval.seconds", Number(1, INT_MAX), field!(Mirror.settings.group_sync_seconds));
    LinkDelay: mirror("link.delay.ms", Number(0, 10_000), field!(Mirror.delay)).compared();
    LinkSpeed: mirror("link.speed", List("10MB/s"), Field::Other);
    ShownCluster: mirror("show", Words(&["source", "target"]), field!(Mirror.shown));
}
