//! How fast simulated time passes, and where playback pauses.

use highwater_assessment::narration;
use highwater_engine::{Category, Weight};
use highwater_messages::Lang;
use highwater_messages::capacity::LONG_MS;
use highwater_protocol::lag::Millis;
use highwater_scenario::recording::FrameCause;
use highwater_scenario::{Direction, Timeline};
use highwater_storyboard::moments::{hop, reading_time};

use super::packets::arrivals;
use super::{Playback, Stop};
use crate::milestones::Milestone;

/// Page time for one network hop of a live run, in ms.
pub(super) const HOP_MS: u64 = 400;
/// Page time for reading about a milestone.
const MILESTONE_MS: u64 = 1_500;
/// Page time for the longest wait between milestones.
const WAIT_MS: u64 = 3_000;
/// Simulated µs per ms of page time while nothing is in transit.
const IDLE_RATE: u64 = 2_500;

/// Where playback pauses, and how it gets there.
#[derive(Clone, Copy, Debug)]
pub enum Pace<'a> {
    /// For a live run: slow motion while a record is in transit, and fast-forward between milestones.
    Milestones(&'a [Milestone]),
    /// For a run up to its result: at each moment, for as long as reading takes.
    Moments(&'a [Stop]),
    /// At every change of the picture, and for reading each caption in this language.
    Changes(Lang),
}

/// A part of a run that is played at one rate.
pub(super) struct Segment {
    /// Its last position.
    pub(super) end: usize,
    /// The simulated time at its end.
    pub(super) until: Millis,
    /// Simulated µs per ms of page time.
    pub(super) rate: u64,
    /// The pause at its end, in ms of page time.
    pub(super) pause: u64,
}

impl Pace<'_> {
    /// The segment that is played next, from a position before the end of the run.
    pub(super) fn segment(self, run: &Timeline, position: usize, clock: Playback) -> Segment {
        let next_change = |lang| {
            let start = run.step_meaningful(position + 1, Direction::Backward);
            let end = run.step_meaningful(position, Direction::Forward);
            let micros = (run.time_at(end) - run.time_at(start)) * 1_000;
            Segment {
                end,
                until: run.time_at(end),
                rate: (micros / compressed(micros)).max(1),
                pause: pause_at(run, end, lang),
            }
        };
        match self {
            Pace::Milestones(milestones) => {
                let end = run.position_at(run.time_at(position + 1));
                let is_reached = milestones.iter().any(|it| position < it.to && it.to <= end);
                let rate = live_rate(run, milestones, position, clock);
                Segment {
                    end,
                    until: run.time_at(end),
                    rate,
                    pause: if is_reached { MILESTONE_MS } else { 0 },
                }
            }
            Pace::Moments(stops) if let Some(stop) = Stop::after(stops, position) => {
                stop.segment(run, position, clock)
            }
            Pace::Moments(_) => next_change(None),
            Pace::Changes(lang) => next_change(Some(lang)),
        }
    }
}

fn live_rate(run: &Timeline, milestones: &[Milestone], position: usize, clock: Playback) -> u64 {
    if let Some((_, wait)) = clock.waiting_for(milestones) {
        // A copy of hours gets twice the time, so that its progress can be read.
        let page = if wait < LONG_MS { WAIT_MS } else { 2 * WAIT_MS };
        return (wait * 1_000 / page).max(IDLE_RATE);
    }
    if run.frame(position).is_some_and(|it| it.cause == FrameCause::Skip) {
        return (run.time_at(position + 1) - run.time_at(position)) * 1_000 / HOP_MS;
    }
    let is_in_transit = arrivals(run, position, clock.now()).any(|event| {
        use Category::{Append, Read, Replication, Response};
        matches!(event.fact.category(), Append | Replication | Response | Read)
    });
    if is_in_transit { hop(run) * 1_000 / HOP_MS } else { IDLE_RATE }
}

/// The page time for so many simulated µs, in ms: 45 for each of the first 30 ms, then less and less.
fn compressed(micros: u64) -> u64 {
    const LINEAR: u64 = 30_000;
    if micros <= LINEAR {
        return (micros * 45 / 1_000).max(1);
    }
    let doublings = u64::from((micros / LINEAR).ilog2());
    let rest = (micros >> doublings).saturating_sub(LINEAR);
    1_350 + 260 * doublings + 260 * rest / LINEAR
}

/// The page time for looking at a position, and for reading its caption if a language is given, in ms.
fn pause_at(run: &Timeline, position: usize, lang: Option<Lang>) -> u64 {
    let caption = run.captions().rfind(|caption| caption.position == position);
    let to_read = caption
        .zip(lang)
        .map_or(0, |(caption, lang)| reading_time(&narration::caption(run, caption, lang), lang));
    let frame = run.frame(position.saturating_sub(1));
    let to_look = match frame.map_or(Weight::Detail, |frame| frame.weight) {
        Weight::Detail => 0,
        Weight::Meaningful => 320,
        Weight::Landmark => 1_300,
    };
    to_look.max(to_read)
}

#[cfg(test)]
mod tests {
    use super::compressed;

    #[test]
    fn long_waits_take_little_page_time() {
        assert_eq!(compressed(10_000), 450);
        assert_eq!(compressed(30_000), 1_350);
        assert!(compressed(500_000) < 2_700);
        assert!(compressed(30_000_000) < 4_500);
        assert!(compressed(100_000) < compressed(200_000));
    }
}
