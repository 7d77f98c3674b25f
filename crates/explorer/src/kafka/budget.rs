//! The default bounds of a search.

use crate::kafka::step::Disturbance;
use crate::search::{Budget, FaultLimits};

/// A budget for a page: at most so many faults of single brokers, two million states, 64 steps,
/// 256 MiB; no operator. Power cuts of all brokers at once and changes of settings are left out; allow them by
/// [`FaultLimits::with`].
#[must_use]
pub fn usual_budget(faults: u8) -> Budget {
    Budget {
        states: 2_000_000,
        depth: 64,
        bytes: 256 << 20,
        faults: FaultLimits::of_any_kind(faults)
            .with(Disturbance::BLACKOUT, 0)
            .with(Disturbance::RECONFIGURATION, 0),
        operations: FaultLimits::of_any_kind(0).with(Disturbance::RECONFIGURATION, 0),
    }
}
