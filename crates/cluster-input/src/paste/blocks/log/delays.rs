//! How much older than a snapshot a line must be, for the snapshot to show what became of its event.

use highwater_protocol::KafkaVersion;
use highwater_protocol::lag::shrink_check_period;

use super::Message;

/// How many seconds an event can take to show in the metadata, with the longest default timeouts of any release.
#[derive(Clone, Copy)]
pub(super) struct Delays {
    isr_shrink: i64,
    session: i64,
}

impl Delays {
    /// For a change that the controller has made to reach the brokers.
    const PROPAGATION: i64 = 2;

    pub(super) fn new() -> Delays {
        let longest = |default: fn(KafkaVersion) -> u64| {
            KafkaVersion::all_releases().map(default).max().unwrap_or_default()
        };
        let lag = longest(KafkaVersion::default_replica_lag_time);
        let millis =
            [lag + shrink_check_period(lag), longest(KafkaVersion::default_broker_session_timeout)];
        let [isr_shrink, session] = millis.map(|it| (it / 1_000).cast_signed());
        Delays { isr_shrink, session }
    }

    /// For a message that is not known.
    pub(super) fn longest(self) -> i64 {
        self.isr_shrink.max(self.session)
    }

    pub(super) fn of(self, line: &str, message: Option<&Message>) -> i64 {
        let has = |words: &[&str]| words.iter().any(|word| line.contains(word));
        // A new partition's follower can be ahead of its leader.
        let is_fetch_error = has(&["[ReplicaFetcher"])
            && has(&["WARN", "ERROR", "Error"])
            && !has(&["UNKNOWN_TOPIC"]);
        match message {
            _ if is_fetch_error => self.isr_shrink,
            Some(
                Message::FetcherFailed
                | Message::LogDirFailed
                | Message::AllLogDirsFailed
                | Message::DiskFull
                | Message::OutOfMemory,
            ) => self.isr_shrink,
            Some(
                Message::FatalError
                | Message::NoMajority
                | Message::HeartbeatTimedOut
                | Message::ControlledShutdown { .. }
                | Message::BrokerLeaving
                | Message::IsrUpdateRejected,
            ) => self.session,
            None
            | Some(Message::CoordinatorChanged | Message::LogCreated | Message::BrokerStarting)
                if has(&["ERROR", "FATAL"]) =>
            {
                self.session
            }
            None
            | Some(Message::BrokerStarting | Message::Started | Message::CoordinatorChanged) => 0,
            Some(_) => Delays::PROPAGATION,
        }
    }
}
