//! The horizontal axis of the timeline.
//!
//! A live run is laid out by time. A scripted one is laid out by position, since its events are milliseconds apart. With
//! moments, each of them gets an equal part of the axis and stands in the middle of it.

use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;
use highwater_storyboard::moments::Moments;

use crate::intent::Intent;

/// The length of the axis.
pub const LENGTH: u64 = 10_000;

pub struct Axis<'a> {
    run: &'a Timeline,
    /// Places on the axis, each with its time or position. Both ascend, and the axis is linear between them.
    knots: Vec<(u64, u64)>,
}

impl<'a> Axis<'a> {
    #[must_use]
    pub fn new(run: &'a Timeline, moments: Option<&Moments>) -> Axis<'a> {
        let mut axis = Axis { run, knots: vec![(0, 0)] };
        if let Some(moments) = moments {
            for (index, moment) in moments.on_timeline().iter().enumerate() {
                axis.push(
                    Axis::middle(index, moments.list.len()),
                    axis.unit_at(moment.now.position),
                );
            }
        }
        axis.push(LENGTH, axis.unit_at(run.len()).max(1));
        axis
    }

    fn push(&mut self, place: u64, unit: u64) {
        let last = self.knots.last().map_or(0, |(_, unit)| *unit);
        self.knots.push((place, unit.max(last)));
    }

    /// The place of the moment with an index, among so many.
    #[must_use]
    pub fn middle(index: usize, count: usize) -> u64 {
        LENGTH * (2 * index as u64 + 1) / (2 * count as u64)
    }

    fn unit_at(&self, position: usize) -> u64 {
        if self.run.is_live() { self.run.time_at(position) } else { position as u64 }
    }

    #[must_use]
    pub fn of_position(&self, position: usize) -> u64 {
        self.place(self.unit_at(position))
    }

    #[must_use]
    pub fn of_time(&self, time: Millis) -> u64 {
        self.place(if self.run.is_live() || time == 0 {
            time
        } else {
            self.run.position_at(time) as u64
        })
    }

    fn place(&self, unit: u64) -> u64 {
        if unit >= self.knots[self.knots.len() - 1].1 {
            return LENGTH;
        }
        interpolate(self.knots.iter().map(|(place, unit)| (*unit, *place)), unit)
    }

    /// The intent that moves the run to a place.
    #[must_use]
    pub fn seek(&self, place: u64) -> Intent {
        let unit = interpolate(self.knots.iter().copied(), place.min(LENGTH));
        if self.run.is_live() { Intent::SeekTime(unit) } else { Intent::Seek(unit as usize) }
    }
}

/// The value at `x` of the line through ascending points that begin at the origin.
fn interpolate(points: impl Iterator<Item = (u64, u64)>, x: u64) -> u64 {
    let mut before = (0, 0);
    for (to_x, to_y) in points {
        if x <= to_x {
            return before.1 + (to_y - before.1) * (x - before.0) / (to_x - before.0).max(1);
        }
        before = (to_x, to_y);
    }
    before.1
}
