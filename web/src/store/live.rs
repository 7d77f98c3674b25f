//! Playback of a run whose traffic keeps going.

use highwater_phrase::playground::Text;
use highwater_playground::milestones::{self, Milestone};
use highwater_playground::playback::{OPENING_MS, Playback};
use highwater_protocol::lag::Millis;
use highwater_scenario::{Timeline, failures};

use super::{Notice, Store};
use crate::player::{Motion, SPEEDS};

/// A live run is recorded ahead in pieces of this length.
const PIECE_MS: Millis = 30_000;
/// How long a run goes on after its script and its last action, before it starts over.
const IDLE_MAX_MS: Millis = 15 * 60_000;

/// With reduced motion, the picture changes once in this much page time.
const STILL_MS: u64 = 1_200;

/// The clock and the milestones of a live run.
#[derive(Default)]
pub struct Live {
    /// The clock.
    pub clock: Playback,
    /// The milestones of what is recorded.
    pub milestones: Vec<Milestone>,
    scanned: usize,
    limit: Millis,
    /// Page time that has not been played yet.
    owed_ms: u64,
}

impl Live {
    pub(super) fn of(timeline: &Timeline) -> Live {
        Live { limit: timeline.last().now() + IDLE_MAX_MS, ..Live::default() }
    }
}

impl Store {
    /// The simulated time that is shown, in µs.
    #[must_use]
    pub fn micros(&self) -> u64 {
        if self.timeline.is_live() {
            self.live.clock.micros()
        } else {
            self.player.clock(&self.timeline, self.position).micros
        }
    }

    /// Begins a run that was just opened. A live one plays by itself.
    pub(super) fn start_at(&mut self, position: usize) {
        let is_own_cluster = self.scenario.is_own_cluster() && self.timeline.is_live();
        if position == 0 && (is_own_cluster || failures::text(self.scenario.slug()).is_some()) {
            self.go_to_time(OPENING_MS);
        } else {
            self.go_to(position);
        }
        self.player.playing = self.timeline.is_live() && self.motion == Motion::Full;
    }

    pub(super) fn go_to_time(&mut self, time: Millis) {
        self.go_to(self.timeline.position_at(time));
        self.live.clock = Playback::at(time.min(self.timeline.last().now()));
    }

    pub(super) fn sync_clock(&mut self) {
        self.live.clock = Playback::at(self.timeline.time_at(self.position));
        self.record_until(self.timeline.last().now());
    }

    pub(super) fn record_ahead(&mut self) {
        self.record_until(self.live.clock.now() + 2_000);
    }

    fn record_until(&mut self, time: Millis) {
        if !self.timeline.is_live() {
            return;
        }
        self.timeline.extend_until(time.max(1).next_multiple_of(PIECE_MS));
        milestones::extend(&mut self.live.milestones, &self.timeline, self.live.scanned);
        self.live.scanned = self.timeline.len();
    }

    pub(super) fn tick_live(&mut self, ms: u32) {
        if !self.player.playing || self.menu.is_some() {
            return;
        }
        // A tab that was hidden reports a long time at once.
        self.live.owed_ms +=
            u64::from(ms.min(200) * SPEEDS[self.speed.min(SPEEDS.len() - 1)]).div_ceil(8);
        if self.motion == Motion::Reduced && self.live.owed_ms < STILL_MS {
            return;
        }
        self.record_ahead();
        if self.position == self.timeline.len() || self.live.clock.now() > self.live.limit {
            self.open_failure(failures::HEALTHY, self.dial_settings());
            self.notice = Some(Notice::Text(Text::HistoryDropped));
            return;
        }
        self.live.clock.advance(
            &self.timeline,
            &self.live.milestones,
            std::mem::take(&mut self.live.owed_ms),
        );
        let position = self.timeline.position_at(self.live.clock.now());
        if let Some(question) = self.next_open(self.position, position) {
            self.go_to(question);
        } else if position != self.position {
            self.position = position;
            self.count_guesses();
            self.judge_challenge();
        }
    }

    /// The last position with a caption or a milestone.
    pub(super) fn narrated_position(&self) -> usize {
        let milestone = self.live.milestones.iter().rfind(|it| it.from < self.position);
        let caption = self.timeline.captions().rfind(|it| it.position <= self.position);
        milestone.map(|it| it.to.min(self.position)).max(caption.map(|it| it.position)).unwrap_or(0)
    }

    pub(super) fn judge_challenge(&mut self) {
        if let Some((challenge, is_won @ false)) = &mut self.challenge {
            *is_won = challenge.is_won(&self.timeline, self.position);
        }
    }
}
