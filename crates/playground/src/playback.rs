//! The clock of playback: how page time becomes simulated time.

mod pace;
mod packets;
mod stop;

use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;

use crate::milestones::Milestone;
pub use pace::Pace;
pub use packets::{Packet, packet_shapes, packets};
pub use stop::Stop;

/// The playground opens with a few records in its logs, and the next one about to be written.
pub const OPENING_MS: Millis = 2_900;
/// With reduced motion, the picture changes once in this much page time, in µs.
const STILL_MICROS: u64 = 1_200_000;

/// Whether things move between two pictures.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Motion {
    /// Messages move.
    Full,
    /// One still picture follows another.
    Reduced,
}

/// The clock of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Playback {
    micros: u64,
    /// The page time that is left of a pause, in µs.
    pause: u64,
    /// The page time until the next still picture, in µs, once playback has started.
    still: Option<u64>,
}

impl Playback {
    /// A clock at this simulated time.
    #[must_use]
    pub fn at(time: Millis) -> Playback {
        Playback { micros: time * 1_000, ..Playback::default() }
    }

    /// The simulated time in µs.
    #[must_use]
    pub fn micros(self) -> u64 {
        self.micros
    }

    /// The simulated time.
    #[must_use]
    pub fn now(self) -> Millis {
        self.micros / 1_000
    }

    /// The milestone to which it is fast-forwarding, and the length of the whole wait.
    #[must_use]
    pub fn waiting_for(self, milestones: &[Milestone]) -> Option<(&Milestone, Millis)> {
        let index = milestones.partition_point(|it| it.at <= self.now());
        let (last, next) = (milestones.get(index.checked_sub(1)?)?, milestones.get(index)?);
        (next.at - last.at > 3_000).then_some((next, next.at - last.at))
    }

    /// Ends a pause early.
    pub fn skip_pause(&mut self) {
        (self.pause, self.still) = (0, None);
    }

    /// Pauses for a moment's sentences to be read.
    pub(crate) fn hold(&mut self, stop: &Stop) {
        self.pause = stop.reading * 1_000;
    }

    pub(crate) fn is_pausing(self) -> bool {
        self.pause > 0
    }

    /// Plays on from a position for so many µs of page time, and returns the new position.
    pub fn play(
        &mut self,
        run: &Timeline,
        position: usize,
        pace: Pace<'_>,
        motion: Motion,
        page_micros: u64,
    ) -> usize {
        if motion == Motion::Full {
            return self.move_on(run, position, pace, page_micros);
        }
        if let Pace::Moments(stops) = pace {
            return self.jump_on(stops, position, page_micros);
        }
        // A live run starts to play right after an action, whose result has to be seen first.
        let first = if let Pace::Milestones(_) = pace { STILL_MICROS } else { 0 };
        let left = self.still.unwrap_or(first).saturating_sub(page_micros);
        self.still = Some(if left > 0 { left } else { STILL_MICROS });
        if left > 0 || position == run.len() {
            return position;
        }
        match pace {
            Pace::Milestones(_) | Pace::Moments(_) => {
                self.move_on(run, position, pace, STILL_MICROS)
            }
            Pace::Changes(_) => {
                let end = pace.segment(run, position, *self).end;
                self.micros = run.time_at(end) * 1_000;
                end
            }
        }
    }

    /// Goes to the next moment without motion, once the last one has been read.
    fn jump_on(&mut self, stops: &[Stop], position: usize, page_micros: u64) -> usize {
        // Playback starts right after an action, whose result has to be seen first.
        if self.still.replace(0).is_none() {
            let shown = stops.iter().find(|stop| stop.position == position);
            self.pause = shown.map_or(STILL_MICROS, |stop| stop.reading * 1_000);
        }
        self.pause = self.pause.saturating_sub(page_micros);
        let Some(stop) = Stop::after(stops, position).filter(|_| self.pause == 0) else {
            return position;
        };
        (self.micros, self.pause) = (stop.at * 1_000, stop.reading * 1_000);
        stop.position
    }

    fn move_on(&mut self, run: &Timeline, mut position: usize, pace: Pace<'_>, page: u64) -> usize {
        let mut left = page;
        loop {
            let paused = self.pause.min(left);
            self.pause -= paused;
            left -= paused;
            if left == 0 || position == run.len() {
                return position;
            }
            let segment = pace.segment(run, position, *self);
            let end = segment.until * 1_000;
            let needed = (end.saturating_sub(self.micros) * 1_000).div_ceil(segment.rate);
            if needed > left {
                self.micros += left * segment.rate / 1_000;
                return run
                    .position_at(self.now())
                    .min(segment.end.saturating_sub(1))
                    .max(position);
            }
            left -= needed;
            (position, self.micros, self.pause) = (segment.end, end, segment.pause * 1_000);
        }
    }
}
