//! Events of machines, disks and racks, and of unclean recovery.

use highwater_protocol::BrokerId;
use highwater_protocol::unclean_recovery::RecoveryStrategy;

use super::value::{Field, Value};
use super::{Before, Explanation, Fact};
use crate::host::HostAction;

macro_rules! hosts {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)* {
        past;

        /// A broker was frozen or throttled, its disk broke, or that was undone.
        HostChanged { broker: BrokerId, action: HostAction } => {
            name: "host-changed",
        category: Category::Fault,
            weight: Meaningful,
            rule: if let HostAction::Throttle(_) = action { Rule::Throttle } else { Rule::Nobodys },
            because: past.asked(),
        }
        /// A broker took a log directory offline, and goes on.
        LogDirOffline { broker: BrokerId, dir: u8 } => {
            name: "log-dir-offline",
        category: Category::Fault,
            weight: Landmark,
            rule: Rule::LogDirFailure,
            because: past.disk_fault(*broker),
        }
        /// A broker halts, because it can't do without a log directory.
        HaltedByLogDir { broker: BrokerId, dir: u8 } => {
            name: "halted-by-log-dir",
        category: Category::Fault,
            weight: Landmark,
            rule: Rule::LogDirFailure,
            because: past.disk_fault(*broker),
        }
        /// The leader sent the consumer to a follower in its rack.
        ReadReplicaChosen { partition: PartitionId, broker: BrokerId } => {
            name: "read-replica-chosen",
        category: Category::Operation,
            weight: Meaningful,
            rule: Rule::FollowerFetch,
            because: past.caused(),
        }
        /// `unclean.recovery.strategy` was set.
        RecoveryStrategySet { topic: Rc<str>, value: RecoveryStrategy } => {
            name: "config-set",
            setting: "unclean.recovery.strategy",
        category: Category::Configuration,
            weight: Meaningful,
            rule: Rule::UncleanRecovery,
            because: past.asked(),
        }
        /// The controller compared the replicas' logs, and this one is the best.
        UncleanRecovery { partition: PartitionId, broker: BrokerId, log_end as "leo": Offset } => {
            name: "unclean-recovery",
        category: Category::Election,
            weight: Landmark,
            rule: Rule::UncleanRecovery,
            because: past.caused(),
        }
    } } };
}

impl Field for HostAction {
    fn value(&self) -> Value<'_> {
        let argument = match self {
            HostAction::FillDisk(dir) | HostAction::FailDisk(dir) => Some(("dir", dir.value())),
            HostAction::Throttle(rate) => Some(("recordsPerMinute", rate.value())),
            HostAction::Limit(_, value) => {
                Some(("bytes", value.map_or(Value::Nothing, |it| Value::Number(it.bytes))))
            }
            HostAction::Freeze | HostAction::Resume | HostAction::RepairDisk => None,
        };
        Value::Group([("kind", Value::Word(self.name()))].into_iter().chain(argument).collect())
    }
}

impl Field for RecoveryStrategy {
    fn value(&self) -> Value<'_> {
        Value::Word(self.name())
    }
}

impl Before<'_> {
    pub(super) fn disk_fault(&self, id: BrokerId) -> Explanation {
        self.found(self.last(|fact| match fact {
            Fact::HostChanged {
                broker,
                action: HostAction::FillDisk(_) | HostAction::FailDisk(_),
            }
            | Fact::DiskFilled { broker, .. } => *broker == id,
            _ => false,
        }))
    }
}
