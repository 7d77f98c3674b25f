//! Playback of a run whose traffic keeps going.

use highwater_phrase::playground::Text;
use highwater_playground::milestones::{self, Milestone};
use highwater_playground::playback::{Motion, OPENING_MS, Playback};
use highwater_protocol::lag::Millis;
use highwater_scenario::{Timeline, failures};

use super::{Notice, Store};

/// A live run is recorded ahead in pieces of this length.
const PIECE_MS: Millis = 30_000;
/// How long a run goes on after its script and its last action, before it starts over.
const IDLE_MAX_MS: Millis = 15 * 60_000;

/// The milestones of a live run, and how far it is recorded.
#[derive(Default)]
pub struct Live {
    /// The milestones of what is recorded.
    pub milestones: Vec<Milestone>,
    scanned: usize,
    limit: Millis,
}

impl Live {
    pub(super) fn of(timeline: &Timeline) -> Live {
        Live { limit: timeline.last().now() + IDLE_MAX_MS, ..Live::default() }
    }
}

impl Store {
    /// The milestone that playback is fast-forwarding to, and the length of the whole wait.
    #[must_use]
    pub fn countdown(&self) -> Option<(&Milestone, Millis)> {
        self.clock.waiting_for(&self.live.milestones)
    }

    /// Begins a run that was just opened. A live one plays by itself.
    pub(super) fn start_at(&mut self, position: usize) {
        let is_own_cluster = self.scenario.is_own_cluster() && self.timeline.is_live();
        if position == 0 && (is_own_cluster || failures::text(self.scenario.slug()).is_some()) {
            self.go_to_time(OPENING_MS);
        } else {
            self.go_to(position);
        }
        self.is_playing = self.timeline.is_live() && self.motion == Motion::Full && !self.is_held();
    }

    pub(super) fn go_to_time(&mut self, time: Millis) {
        self.go_to(self.timeline.position_at(time));
        self.clock = Playback::at(time.min(self.timeline.last().now()));
    }

    pub(super) fn sync_clock(&mut self) {
        self.clock = Playback::at(self.timeline.time_at(self.position));
        self.record_until(self.timeline.last().now());
    }

    pub(super) fn record_ahead(&mut self) {
        self.record_until(self.clock.now() + 2_000);
    }

    fn record_until(&mut self, time: Millis) {
        if !self.timeline.is_live() {
            return;
        }
        self.timeline.extend_until(time.max(1).next_multiple_of(PIECE_MS));
        if let Some(before) = self.compared_with.as_mut().filter(|_| self.shows_before) {
            before.extend_until(self.timeline.last().now());
        }
        milestones::extend(&mut self.live.milestones, &self.timeline, self.live.scanned);
        self.live.scanned = self.timeline.len();
    }

    /// Starts over if a live run has gone on for too long, and says whether it did.
    pub(super) fn start_over_at_limit(&mut self) -> bool {
        let is_over = self.position == self.timeline.len() || self.clock.now() > self.live.limit;
        if is_over {
            self.open_failure(failures::HEALTHY, self.dial_settings());
            self.notice = Some(Notice::Text(Text::HistoryDropped));
        }
        is_over
    }

    pub(super) fn judge_challenge(&mut self) {
        if let Some((challenge, is_won @ false)) = &mut self.challenge {
            *is_won = challenge.is_solved(&self.timeline, self.position);
        }
    }
}
