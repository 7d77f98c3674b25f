//! How long a broker waits for the controller before it gives up.

use crate::lag::Millis;
use crate::version::KafkaVersion;

/// Default of `initial.broker.registration.timeout.ms`.
pub const REGISTRATION_TIMEOUT: Millis = 60_000;
/// How long a KRaft broker waits for the approval of a controlled shutdown. Source: `BrokerServer.shutdown`.
pub const CONTROLLED_SHUTDOWN_TIMEOUT: Millis = 300_000;
/// Default of `log.dir.failure.timeout.ms`.
pub const LOG_DIR_FAILURE_TIMEOUT: Millis = 30_000;

/// What a broker has waited for in vain.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum BrokerTimeout {
    /// Its registration, or with ZooKeeper its connection.
    Registration,
    /// The approval of its controlled shutdown. It still closes its logs cleanly.
    ControlledShutdown,
    /// The report of a failed log directory. It begins a controlled shutdown, which waits for the controller in turn.
    LogDirReport,
}

/// How long a new process tries to register. `zookeeper.connection.timeout.ms` defaults to the session timeout.
/// Source: `BrokerLifecycleManager.RegistrationTimeoutEvent`, `KafkaConfig.zkConnectionTimeoutMs`.
#[must_use]
pub fn registration_timeout(
    kafka: KafkaVersion,
    configured: Millis,
    session_timeout: Millis,
) -> Option<Millis> {
    let timeout = if kafka.uses_zookeeper() { session_timeout } else { configured };
    kafka.has_lifecycle_timeouts().then_some(timeout)
}
