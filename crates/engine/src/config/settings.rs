//! The settings of brokers and of the producer that most runs leave at their defaults.

use highwater_protocol::bandwidth::FetchSizes;
use highwater_protocol::internal_topics::OFFSETS_RETENTION_CHECK_INTERVAL;
use highwater_protocol::lag::Millis;
use highwater_protocol::lifecycle::{LOG_DIR_FAILURE_TIMEOUT, REGISTRATION_TIMEOUT};

/// Broker settings. `None` is the default of the version.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct BrokerSettings {
    /// `offsets.topic.replication.factor`; `None` if the topic exists already.
    pub offsets_replication_factor: Option<u8>,
    /// `offsets.retention.minutes`
    pub offsets_retention_minutes: Option<u32>,
    /// `offsets.retention.check.interval.ms`
    pub offsets_retention_check_interval: Millis,
    /// `transaction.state.log.replication.factor`
    pub transaction_replication_factor: Option<u8>,
    /// `transaction.state.log.min.isr`
    pub transaction_min_isr: Option<u8>,
    /// `group.min.session.timeout.ms`
    pub min_session_timeout: Option<Millis>,
    /// `group.max.session.timeout.ms`
    pub max_session_timeout: Option<Millis>,
    /// `group.consumer.session.timeout.ms`
    pub consumer_session_timeout: Option<Millis>,
    /// Whether the operating system writes the page cache back, in a version that assumes so.
    pub has_writeback: bool,
    /// `log.flush.scheduler.interval.ms`
    pub flush_scheduler_interval: Option<Millis>,
    /// `initial.broker.registration.timeout.ms`
    pub registration_timeout: Millis,
    /// `log.dir.failure.timeout.ms`
    pub log_dir_failure_timeout: Millis,
    /// `log.retention.check.interval.ms`
    pub retention_check_interval: Option<Millis>,
    /// `log.segment.delete.delay.ms`
    pub segment_delete_delay: Option<Millis>,
    /// How much a follower fetches at once.
    pub fetch_sizes: FetchSizes,
    /// `log.initial.task.delay.ms`
    pub initial_task_delay: Option<Millis>,
    /// `remote.log.manager.task.interval.ms`
    pub remote_log_task_interval: Option<Millis>,
    /// `follower.fetch.last.tiered.offset.enable`
    pub fetches_last_tiered_offset: bool,
}

/// Timeouts of the producer, each where it is set.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct ProducerTimeouts {
    /// `request.timeout.ms`
    pub request: Option<Millis>,
    /// `delivery.timeout.ms`
    pub delivery: Option<Millis>,
    /// `retry.backoff.ms`
    pub backoff: Option<Millis>,
}

impl Default for BrokerSettings {
    fn default() -> BrokerSettings {
        BrokerSettings {
            offsets_replication_factor: None,
            offsets_retention_minutes: None,
            offsets_retention_check_interval: OFFSETS_RETENTION_CHECK_INTERVAL,
            transaction_replication_factor: None,
            transaction_min_isr: None,
            min_session_timeout: None,
            max_session_timeout: None,
            consumer_session_timeout: None,
            has_writeback: true,
            flush_scheduler_interval: None,
            registration_timeout: REGISTRATION_TIMEOUT,
            log_dir_failure_timeout: LOG_DIR_FAILURE_TIMEOUT,
            retention_check_interval: Default::default(),
            segment_delete_delay: Default::default(),
            fetch_sizes: Default::default(),
            initial_task_delay: Default::default(),
            remote_log_task_interval: Default::default(),
            fetches_last_tiered_offset: Default::default(),
        }
    }
}
