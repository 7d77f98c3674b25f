//! The time on a real cluster.

use std::time::{Duration, Instant, UNIX_EPOCH};

/// The time since 1970, which the lab shares with its Java processes.
pub(crate) fn unix_time() -> Duration {
    UNIX_EPOCH.elapsed().unwrap_or_default()
}

/// Keeps a script on time. A command takes no time in the engine, so its real time is taken from the next `wait`.
pub(crate) struct ScriptClock {
    /// When the current line was due.
    due: Instant,
}

impl ScriptClock {
    pub(crate) fn start() -> ScriptClock {
        ScriptClock { due: Instant::now() }
    }

    /// Advances the script by a `wait`, and returns how much of it is left.
    pub(crate) fn advance(&mut self, wait: Duration) -> Duration {
        self.due += wait;
        self.due.saturating_duration_since(Instant::now())
    }
}
