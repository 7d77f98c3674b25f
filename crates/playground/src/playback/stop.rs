//! How playback gets to a moment, and how long it holds there. A moment's sentences are shown during both, except
//! those of a reaction.

use highwater_engine::timeouts::RunningTimeout;
use highwater_messages::capacity::LONG_MS;
use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;
use highwater_storyboard::moments::{LOOK_MS, Moment, hop};

use super::Playback;
use super::pace::{HOP_MS, Segment};

/// A write and its ack from the whole ISR take so many network hops.
const SLOW_HOPS: u64 = 4;
/// The most page time for a wait between two moments, in ms.
const WAIT_MS: u64 = 900;
/// The same while the controller counts a session timeout, which has a sentence of its own.
const SESSION_WAIT_MS: u64 = 4_800;
/// The same for a copy that takes hours, whose progress has to be read.
const LONG_WAIT_MS: u64 = 6_000;

/// A moment as playback needs it.
#[derive(Clone, Copy, Debug)]
pub struct Stop {
    pub(crate) position: usize,
    pub(super) at: Millis,
    /// The page time for reading its sentences, in ms.
    pub(super) reading: u64,
    /// The time of the moment before.
    from: Millis,
    /// The time at which slow motion begins.
    slow_from: Millis,
    is_reaction: bool,
    /// The session that runs out on the way.
    pub(crate) session: Option<RunningTimeout>,
}

impl Stop {
    pub(crate) fn new(
        run: &Timeline,
        from: Millis,
        moment: &Moment,
        reading: u64,
        session: Option<RunningTimeout>,
    ) -> Stop {
        let slow = if moment.shows_messages() { SLOW_HOPS * hop(run) } else { 0 };
        let from = from.min(moment.at);
        Stop {
            position: moment.now.position,
            at: moment.at,
            reading,
            from,
            session,
            is_reaction: moment.is_reaction(),
            slow_from: moment.at.saturating_sub(slow).max(from),
        }
    }

    pub(super) fn after(stops: &[Stop], position: usize) -> Option<&Stop> {
        stops.iter().find(|stop| stop.position > position)
    }

    /// Whether playback is in slow motion at a time, on its way to this moment.
    #[must_use]
    pub fn is_slow_at(&self, clock: Playback) -> bool {
        (self.slow_from..self.at).contains(&clock.now())
    }

    /// The next part of the way: fast-forward, or else slow motion.
    pub(super) fn segment(&self, run: &Timeline, position: usize, clock: Playback) -> Segment {
        let wait = self.slow_from - self.from;
        let most = if self.session.is_some() { SESSION_WAIT_MS } else { WAIT_MS };
        let fast_ms = if wait < LONG_MS { wait.min(most) } else { LONG_WAIT_MS };
        if clock.now() < self.slow_from {
            let end = run.position_at(self.slow_from).min(self.position - 1).max(position);
            return Segment {
                end,
                until: self.slow_from,
                rate: wait.max(1) * 1_000 / fast_ms.max(1),
                pause: 0,
            };
        }
        let slow_ms = (self.at - self.slow_from) * HOP_MS / hop(run);
        let read = if self.is_reaction { 0 } else { fast_ms + slow_ms };
        let pause = self.reading.saturating_sub(read).max(LOOK_MS);
        Segment {
            end: self.position,
            until: self.at,
            rate: (hop(run) * 1_000 / HOP_MS).max(1),
            pause,
        }
    }
}
