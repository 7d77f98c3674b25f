//! Places in a run, as links state them.

use std::fmt;

use highwater_engine::mirror::Site;
use highwater_protocol::lag::Millis;

use super::Timeline;
use crate::format::duration;
use crate::parse::unit_in_ms;
use crate::recording::Recording;

/// Where a link opens, or where a user has acted.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Place {
    /// `12s`: after everything that happens up to a simulated time.
    Time(Millis),
    /// `12005ms.2`: after some of the steps of one millisecond, or after all of them if it has fewer.
    StepAt(Millis, usize),
    /// `40`: after a number of steps. A change of the engine moves this place, so no link is written with it.
    Position(usize),
}

impl Place {
    /// Reads any of the three forms.
    #[must_use]
    pub fn parse(text: &str) -> Option<Place> {
        if let Ok(position) = text.parse() {
            return Some(Place::Position(position));
        }
        let (time, step) = text.split_once('.').map_or((text, None), |(a, b)| (a, Some(b)));
        let (count, unit) = time.split_at(time.find(|c: char| !c.is_ascii_digit())?);
        let time = count.parse::<Millis>().ok()?.checked_mul(unit_in_ms(unit)?)?;
        Some(match step {
            Some(step) => Place::StepAt(time, step.parse().ok()?),
            None => Place::Time(time),
        })
    }

    /// The simulated time, unless the place is a number of steps.
    #[must_use]
    pub fn time(self) -> Option<Millis> {
        match self {
            Place::Time(time) | Place::StepAt(time, _) => Some(time),
            Place::Position(_) => None,
        }
    }

    /// Whether an action here would undo one at another place.
    pub(crate) fn undoes(self, other: Place) -> bool {
        match (self, other) {
            (Place::Position(a), Place::Position(b)) => a <= b,
            (Place::StepAt(a, first), Place::StepAt(b, second)) => (a, first) <= (b, second),
            _ => self.time().zip(other.time()).is_some_and(|(a, b)| a < b),
        }
    }

    /// Whether a recording has come to this place.
    pub(crate) fn is_recorded(self, recording: &Recording) -> bool {
        let (now, len) = (recording.head().now(), recording.len());
        match self {
            Place::Time(time) => time < now,
            Place::StepAt(time, step) if time == now => step <= len - recording.steps_before(time),
            Place::StepAt(time, _) => time < now,
            Place::Position(position) => position <= len,
        }
    }
}

impl fmt::Display for Place {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Place::Time(time) => out.write_str(&duration(time)),
            Place::StepAt(time, step) => write!(out, "{}.{step}", duration(time)),
            Place::Position(position) => write!(out, "{position}"),
        }
    }
}

impl Recording {
    /// The last position that is not later than a time.
    pub(crate) fn position_at(&self, time: Millis) -> usize {
        self.frames(Site::Source).position_at(time)
    }

    fn steps_before(&self, time: Millis) -> usize {
        time.checked_sub(1).map_or(0, |before| self.position_at(before))
    }

    pub(crate) fn place_of(&self, position: usize) -> Place {
        let position = position.min(self.len());
        let frame = position.checked_sub(1).and_then(|it| self.frames(Site::Source).frame(it));
        let time = frame.map_or(0, |frame| frame.at);
        Place::StepAt(time, position - self.steps_before(time))
    }

    /// The position of a place, or the end if the place is not recorded.
    pub(crate) fn position_of(&self, place: Place) -> usize {
        match place {
            Place::Time(time) => self.position_at(time),
            Place::StepAt(time, step) => {
                self.steps_before(time).saturating_add(step).min(self.position_at(time))
            }
            Place::Position(position) => position.min(self.len()),
        }
    }
}

impl Timeline {
    /// The place of a position, in simulated time.
    #[doc(hidden)]
    #[must_use]
    pub fn place_of(&self, position: usize) -> Place {
        self.recording().place_of(position)
    }

    /// Records a live run up to a place, and returns its position.
    #[doc(hidden)]
    pub fn reach(&mut self, place: Place) -> usize {
        match place {
            Place::Time(time) => self.extend_until(time),
            _ => self.other.as_mut().unwrap_or(&mut self.original).extend_to(place),
        }
        self.recording().position_of(place)
    }
}
