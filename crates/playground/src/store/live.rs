//! Playback of a run whose traffic keeps going.

use highwater_messages::playground::Text;
use highwater_protocol::lag::Millis;
use highwater_scenario::failures;

use super::{Notice, Store};
use crate::milestones::Milestone;
use crate::playback::{Motion, OPENING_MS, Playback};

/// A live run is recorded ahead in pieces of this length.
const PIECE_MS: Millis = 30_000;
/// Longer than the default timeouts by which a fault is noticed. The longest is a consumer's session, 45 s.
const TIMEOUT_MS: Millis = 50_000;
/// How long a run goes on after its script and its last action, before it starts over.
const IDLE_MAX_MS: Millis = 15 * 60_000;

impl Store {
    /// The milestone that playback is fast-forwarding to, and the length of the whole wait.
    #[must_use]
    pub fn countdown(&self) -> Option<(&Milestone, Millis)> {
        self.clock.waiting_for(self.runs.milestones())
    }

    /// Whether the run opens once its traffic has filled the logs, and not on a moment.
    fn opens_on_traffic(&self) -> bool {
        let scenario = &self.choices.scenario;
        scenario.is_own_cluster() && self.runs.now.is_live()
            || failures::text(scenario.slug()).is_some()
    }

    /// The position at which a link without a place opens.
    pub(super) fn opening_position(&self) -> usize {
        if self.opens_on_traffic() {
            return self.runs.now.position_at(OPENING_MS);
        }
        let moment = self.opening_moment().zip(self.moments());
        moment.map_or(0, |(index, moments)| moments.list[index].now.position)
    }

    /// Begins a run that was opened without a place. It plays by itself if it has traffic or moments.
    pub(super) fn start_playback(&mut self) {
        if self.opens_on_traffic() {
            self.go_to_time(OPENING_MS);
        } else if let Some(index) = self.opening_moment() {
            self.go_to_moment(index);
            self.has_skipped_start = index > 0;
            if self.motion == Motion::Full && !self.is_held() {
                self.play_after_reading();
            }
            return;
        } else {
            self.go_to(0);
        }
        self.is_playing = self.runs.now.is_live() && self.motion == Motion::Full && !self.is_held();
    }

    pub(super) fn go_to_time(&mut self, time: Millis) {
        self.go_to(self.runs.now.position_at(time));
        self.clock = Playback::at(time.min(self.runs.now.last().now()));
    }

    pub(super) fn sync_clock(&mut self) {
        self.clock = Playback::at(self.runs.now.time_at(self.position));
        self.record_until(self.runs.now.last().now());
    }

    pub(super) fn record_ahead(&mut self) {
        let now = self.clock.now();
        // Playback can skip a wait only if it knows what ends the wait.
        let last = self.runs.milestones().iter().rfind(|milestone| milestone.at <= now);
        let timeout =
            last.filter(|_| self.derived.has_own_fault).map_or(0, |last| last.at + TIMEOUT_MS);
        self.record_until(timeout.max(now + 2_000));
    }

    fn record_until(&mut self, time: Millis) {
        self.extend_until(time.max(1).next_multiple_of(PIECE_MS));
    }

    /// Records a live run up to a time. With sizes, that can add a wait to the user's actions.
    pub(super) fn extend_until(&mut self, time: Millis) {
        if self.runs.now.is_live() {
            self.runs.extend_until(time);
            self.choices.follow(&self.runs.now);
        }
    }

    /// Starts over if a live run has gone on for too long, and says whether it did.
    pub(super) fn start_over_at_limit(&mut self) -> bool {
        let is_over = self.position == self.runs.now.len()
            || self.clock.now() > self.derived.assessed_until + IDLE_MAX_MS;
        if is_over {
            let notice = match self.runs.now.exhaustion() {
                Some(exhaustion) => Notice::Exhausted(exhaustion, self.runs.now.last().now()),
                None => Notice::Text(Text::HistoryDropped),
            };
            self.open_failure(&failures::HEALTHY.into(), self.dial_settings(), None);
            self.notice = Some(notice);
        }
        is_over
    }

    pub(super) fn judge_challenge(&mut self) {
        if let Some((challenge, is_won @ false)) = &mut self.challenge {
            *is_won = challenge.is_solved(&self.runs.now, self.position);
        }
    }
}
