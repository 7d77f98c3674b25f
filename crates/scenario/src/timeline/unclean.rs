//! Recognizes a run in which unclean election would have changed nothing, so that a sweep need not play it twice.

use highwater_engine::command::Command;
use highwater_protocol::control::UncleanElection;

use super::Timeline;
use crate::fit::Fit;
use crate::outcome::lacks_leader;
use crate::run::ScriptEnd;
use crate::settings::Settings;

impl Timeline {
    /// Whether `other` only enables unclean election, and is known to give the same events and outcome as this run.
    #[doc(hidden)]
    #[must_use]
    pub fn is_same_with_unclean_election(&self, other: &Settings) -> bool {
        other.unclean() == Some(UncleanElection::Enabled)
            && other.with_unclean(None) == self.settings.with_unclean(None)
            && !self.may_need_unclean_election()
            && self.has_same_script(other)
    }

    fn may_need_unclean_election(&self) -> bool {
        self.recording().has_lacked_unclean_election
            || lacks_leader(self.last())
            // A controller's uncommitted election has no event, and the target of a mirror has its own events.
            || !self.last().voters().is_empty()
            || self.pair().is_some()
    }

    /// Whether the whole script was played, and has the same statements under `other`.
    fn has_same_script(&self, other: &Settings) -> bool {
        self.played.end == ScriptEnd::Finished
            && self.played.deviations.is_empty()
            && self.actions.is_empty()
            && self.fit() == Fit::Changed
            && self.scenario.fit(other) == Fit::Changed
            && self.scenario.script.iter().all(|statement| {
                let command = self.settings.command_of(&statement.action);
                statement.under.unclean().is_none()
                    && command == other.command_of(&statement.action)
                    // The controller rejects a cancellation that needs an unclean election.
                    && !matches!(command, Some(Command::CancelReassignment(_)))
            })
    }
}
