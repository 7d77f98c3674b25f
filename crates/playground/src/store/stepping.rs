//! Moving in time.

use highwater_scenario::Direction;
use highwater_scenario::link::View;

use super::running::FIRST_SCREEN_MS;
use super::{LoadingScreen, Notice, Offer, Source, Store};
use crate::intent::{Intent, StepMode};
use crate::playback::{Motion, Pace};

/// How long time goes on when somebody wants more of a run that has come to rest, in ms.
const GO_ON_MS: u64 = 1_000;
/// A tab that was hidden reports a long time at once. Only this much of it is played, in ms.
const TICK_MAX_MS: u32 = 200;
/// The film of the loading screen shows the healthy cluster for so long, and then what follows a press on its main button.
pub const FILM_CRASH_MS: u32 = 9_900;
/// Speeds, in thousandths of the normal one.
pub const SPEEDS: [u32; 7] = [125, 250, 500, 1_000, 2_000, 4_000, 16_000];
/// The index of the normal speed.
pub const SPEED_NORMAL: usize = 3;

impl Store {
    pub(super) fn move_in_time(&mut self, intent: Intent) {
        match intent {
            Intent::SeekTime(time) => self.go_to_time(time),
            Intent::Tick(ms) => self.tick(ms),
            Intent::TogglePlay => self.toggle_play(),
            Intent::ToStart => self.go_to(0),
            Intent::ToEnd => self.go_to(self.runs.now.len()),
            Intent::Step(direction, mode) => self.step(direction, mode.unwrap_or(self.mode)),
            Intent::Seek(position) => self.go_to(position),
            Intent::ToMoment(index) => self.go_to_moment(index),
            _ => {}
        }
    }

    /// Stands still at a position.
    pub(super) fn go_to(&mut self, position: usize) {
        (self.is_playing, self.view) = (false, View::Moment);
        self.position = position.min(self.runs.now.len());
        (self.menu, self.has_skipped_start) = (None, false);
        self.count_guesses();
        self.sync_clock();
        self.judge_challenge();
    }

    pub(super) fn play(&mut self) {
        (self.is_playing, self.view) = (true, View::Moment);
        self.clock.skip_pause();
    }

    /// Opens the first screen, and goes on from where the film of the loading screen is.
    pub(super) fn start_first_screen(&mut self, screen: Option<LoadingScreen>) {
        self.go_to_time(FIRST_SCREEN_MS);
        self.is_playing = self.motion == Motion::Full;
        let Some(LoadingScreen { played_ms, is_paused, paused_at, wants_next, .. }) = screen else {
            return;
        };
        self.play_for(played_ms.min(FILM_CRASH_MS));
        if let Some(after_crash) = played_ms.checked_sub(FILM_CRASH_MS) {
            self.crash_leader();
            self.play_for(after_crash);
        }
        self.is_playing &= !is_paused;
        if let Some(moment) = paused_at {
            self.go_to_moment(moment);
        }
        if wants_next && let Offer::Step(step) = self.offer() {
            self.apply(Intent::TakeStep(step));
        }
    }

    fn play_for(&mut self, ms: u32) {
        for from in (0..ms).step_by(TICK_MAX_MS as usize) {
            self.tick(ms - from);
        }
    }

    fn tick(&mut self, ms: u32) {
        if !self.is_playing || self.menu.is_some() || self.term.is_some() {
            return;
        }
        self.record_ahead();
        let has_moment_ahead = self.moment_ahead().is_some();
        if !has_moment_ahead
            && self.position == self.runs.now.len()
            && self.runs.now.last_clusters().has_lost_metadata()
        {
            self.is_playing = false;
            return;
        }
        if self.runs.now.is_live() && (self.rewind_healthy_cluster() || self.start_over_at_limit())
        {
            return;
        }
        let pace = if has_moment_ahead {
            Pace::Moments(self.stops())
        } else if self.runs.now.is_live() {
            Pace::Milestones(self.runs.milestones())
        } else {
            Pace::Changes(self.lang)
        };
        let micros = ms.min(TICK_MAX_MS) * SPEEDS[self.speed.min(SPEEDS.len() - 1)];
        let mut clock = self.clock;
        let to = clock.play(&self.runs.now, self.position, pace, self.motion, micros.into());
        self.clock = clock;
        // A replay beside the run before does not ask the script's questions again.
        let question = self.next_open(self.position, to).filter(|_| self.before_run().is_none());
        if let Some(question) = question {
            self.go_to(question);
        } else if self.reaches_result(to) {
            self.go_to_result();
        } else if to != self.position {
            self.position = to;
            self.count_guesses();
            self.judge_challenge();
        }
        self.is_playing &=
            has_moment_ahead || self.runs.now.is_live() || self.position < self.runs.now.len();
    }

    /// The sentences that are being read stay, with the picture that they describe.
    pub(super) fn pause(&mut self) {
        match self.moment_index().filter(|_| self.is_playing) {
            Some(index) => self.go_to_moment(index),
            None => self.is_playing = false,
        }
    }

    fn toggle_play(&mut self) {
        self.notice = None;
        if self.is_playing {
            return self.pause();
        }
        if self.is_held() {
            return self.replay_moments();
        }
        if self.position == self.runs.now.len()
            && !self.runs.now.is_live()
            && self.moment_index().is_none()
        {
            if self.is_open_ended() {
                self.go_on();
            } else {
                self.go_to(0);
            }
        }
        self.play();
    }

    /// Whether a run has no end of its own, because a reader makes it.
    fn is_open_ended(&self) -> bool {
        self.choices.source == Source::FreePlay || 0 < self.runs.now.selected().0
    }

    fn go_on(&mut self) {
        let position = self.position;
        if let Err(refusal) = self.runs.now.advance(GO_ON_MS) {
            self.notice = Some(Notice::Refused(refusal));
        }
        self.derive();
        self.position = position;
    }

    fn step(&mut self, direction: Direction, mode: StepMode) {
        self.notice = None;
        let at_end = self.position == self.runs.now.len();
        if self.runs.now.is_live() {
            self.record_ahead();
        } else if direction == Direction::Forward && at_end && self.is_open_ended() {
            self.go_on();
        }
        if mode == StepMode::Meaning
            && let Some((index, moments)) = self.adjacent_moment(direction).zip(self.moments())
        {
            return match self.next_open(self.position, moments.list[index].now.position) {
                Some(question) if !self.is_held() => self.go_to(question),
                _ => self.go_to_moment(index),
            };
        }
        let to = match (mode, direction) {
            (StepMode::Meaning, _) => self.runs.now.step_meaningful(self.position, direction),
            (StepMode::Round, _) => self.runs.now.step_round(self.position, direction),
            (StepMode::Event, Direction::Forward) => self.position + 1,
            (StepMode::Event, Direction::Backward) => self.position.saturating_sub(1),
        };
        self.go_to(self.next_open(self.position, to).unwrap_or(to));
    }
}
