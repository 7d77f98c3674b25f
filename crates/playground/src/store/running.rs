//! The cluster that keeps running: its leader's crash, and going on after a result.

use highwater_protocol::BrokerId;
use highwater_protocol::lag::Millis;
use highwater_scenario::failures::{Failure, HEALTHY};

use super::{Choices, Store};
use crate::actions::{Action, leader_of_traffic};

/// The first screen opens at this time, with enough records to fill its logs.
pub(super) const FIRST_SCREEN_MS: Millis = 7_900;
/// A healthy cluster goes back to that time after so long. A slider replays the whole run, which therefore stays short.
const HEALTHY_MAX_MS: Millis = 120_000;

impl Store {
    /// Whether the page shows a running cluster or a failure of it, and not somebody's scenario.
    #[must_use]
    pub fn shows_own_cluster(&self) -> bool {
        let scenario = &self.choices.scenario;
        scenario.is_own_cluster() || Failure::named(scenario.slug()).is_some()
    }

    /// Whether nothing has been done to the running cluster.
    #[must_use]
    pub fn is_healthy(&self) -> bool {
        self.derived.failure == Some(HEALTHY)
    }

    /// The leader that the main button would crash. While moments play, that button leads to their result.
    #[must_use]
    pub fn leader_to_crash(&self) -> Option<BrokerId> {
        let is_offered = self.runs.now.is_live()
            && self.shows_own_cluster()
            && self.runs.result().is_none()
            && self.challenge.is_none()
            && !self.options.embed;
        is_offered.then(|| leader_of_traffic(&self.runs.now.state_at(self.position)))?
    }

    /// Crashes the leader during the next write, and plays the moments that follow.
    pub(super) fn crash_leader(&mut self) {
        let Some(leader) = self.leader_to_crash() else { return };
        self.act(Action::CrashInNextWrite(leader));
        let time = self.clock.now();
        self.choose(Choices { is_made_by_hand: false, ..self.choices.clone() });
        self.go_to_time(self.moments().map_or(time, |moments| moments.start.max(time)));
        self.play();
    }

    /// Whether the cluster can run on from the result that is shown.
    #[must_use]
    pub fn can_run_on(&self) -> bool {
        self.is_held()
            && self.runs.now.is_live()
            && self.shows_own_cluster()
            && self.before_run().is_none()
            && !self.derived.assessment.outcome.has_failed_over()
            && !self.runs.now.last_clusters().has_lost_metadata()
    }

    /// Goes on after the last moment, without a result until the user asks for one again.
    pub(super) fn run_on(&mut self) {
        let last = self.moments().into_iter().flat_map(|moments| &moments.list);
        let position = last.map(|moment| moment.now.position).max().unwrap_or(self.position);
        self.undo_stack.push(self.snapshot());
        (self.notice, self.last_set) = (None, None);
        self.choose(Choices { is_made_by_hand: true, before: None, ..self.choices.clone() });
        self.go_to(position);
        self.play();
    }

    /// Rewinds a healthy cluster that has run for long, and says whether it did. Nothing is dropped by that.
    pub(super) fn rewind_healthy_cluster(&mut self) -> bool {
        let is_due =
            self.is_healthy() && self.clock.now() > self.derived.assessed_until + HEALTHY_MAX_MS;
        if is_due {
            self.go_to_time(FIRST_SCREEN_MS);
            self.play();
        }
        is_due
    }
}
