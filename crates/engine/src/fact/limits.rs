//! Events of defaults that take effect: writeback, timeouts, internal topics and client libraries.

use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::internal_topics::Shortage;
use highwater_protocol::lifecycle::BrokerTimeout;

use super::value::{Field, Value};

macro_rules! limits {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)* { past;

    /// The operating system wrote a log's records from the page cache to disk.
    WrittenBack { partition: PartitionId, broker: BrokerId, from: Offset, to: Offset } => {
        name: "written-back",
        category: Category::Flush,
        weight: Meaningful,
        rule: Rule::Writeback,
        because: past.caused(),
    }
    /// A broker flushed a log because of `flush.ms`.
    LogFlushed { partition: PartitionId, broker: BrokerId, from: Offset, to: Offset } => {
        name: "log-flushed",
        category: Category::Flush,
        weight: Meaningful,
        rule: Rule::ScheduledFlush,
        because: past.caused(),
    }
    /// A broker has waited too long for the controller.
    BrokerTimedOut { broker: BrokerId, timeout: BrokerTimeout } => {
        name: "broker-timed-out",
        category: Category::Operation,
        weight: Landmark,
        rule: match timeout {
            BrokerTimeout::Registration if past.zk() => Rule::ConnectionTimeoutZk,
            BrokerTimeout::Registration => Rule::RegistrationTimeout,
            BrokerTimeout::ControlledShutdown => Rule::Shutdown,
            BrokerTimeout::LogDirReport => Rule::LogDirReportTimeout,
        },
        because: past.caused(),
    }
    /// A group or a transaction waits, because its coordinator can't write to its internal topic.
    CoordinatorUnavailable { shortage: Shortage } => {
        name: "coordinator-unavailable",
        category: Category::Operation,
        weight: Landmark,
        rule: Rule::InternalTopics,
        because: past.caused(),
    }
    /// The coordinator rejected a consumer with `INVALID_SESSION_TIMEOUT`.
    SessionTimeoutRejected { member: u8, session_timeout as "sessionTimeoutMs": Millis, limit as "limitMs": Millis } => {
        name: "session-timeout-rejected",
        category: Category::Operation,
        weight: Landmark,
        rule: Rule::SessionLimits,
        because: past.caused(),
    }
    /// The coordinator deleted a group's committed offset.
    OffsetExpired { partition: PartitionId, offset: Offset } => {
        name: "offset-expired",
        category: Category::Operation,
        weight: Landmark,
        rule: Rule::OffsetsRetention,
        because: past.caused(),
    }
    /// The producer takes the defaults of a library.
    ClientSet { value: ClientLibrary } => {
        name: "config-set",
        setting: "client",
        category: Category::Configuration,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.asked(),
    }

    } } };
}

impl Field for BrokerTimeout {
    fn value(&self) -> Value<'_> {
        Value::Word(match self {
            BrokerTimeout::Registration => "registration",
            BrokerTimeout::ControlledShutdown => "controlled-shutdown",
            BrokerTimeout::LogDirReport => "log-dir-report",
        })
    }
}

impl Field for Shortage {
    fn value(&self) -> Value<'_> {
        Value::Group(vec![
            ("topic", Value::Word(self.topic.name())),
            ("setting", Value::Word(self.setting())),
            ("available", self.available.value()),
            ("required", self.required.value()),
        ])
    }
}

impl Field for ClientLibrary {
    fn value(&self) -> Value<'_> {
        Value::Word(self.name())
    }
}
