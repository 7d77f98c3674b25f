//! Which times of two runs correspond. Runs with traffic share a clock. Other scripts wait for conditions, so their
//! runs meet at the same lines instead.

use std::ops::Range;

use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;

/// The times at which a run and another run execute the same line, from their start to their end.
pub(crate) struct Alignment(Vec<[Millis; 2]>);

impl Alignment {
    pub(crate) fn new(run: &Timeline, other: &Timeline) -> Alignment {
        let mut times = vec![[0, 0]];
        if !run.is_live() {
            let mut rest = other.executed();
            for step in run.executed() {
                if let Some(index) = rest.iter().position(|same| same.line == step.line) {
                    times.push([run.time_at(step.position), other.time_at(rest[index].position)]);
                    rest = &rest[index + 1..];
                }
            }
        }
        times.push([run.last().now(), other.last().now() + 1]);
        Alignment(times)
    }

    /// The other run's time for a time of the run. A run that waits less is held just before its next line.
    pub(crate) fn in_other(&self, time: Millis) -> Millis {
        let next = self.0.partition_point(|[own, _]| *own <= time).min(self.0.len() - 1);
        let ([own, other], [_, end]) = (self.0[next - 1], self.0[next]);
        (other + time - own).min(end.saturating_sub(1)).max(other)
    }

    /// The parts of the run that correspond to a period of the other run.
    pub(crate) fn in_own(&self, period: Range<Millis>) -> impl Iterator<Item = Range<Millis>> {
        self.0.windows(2).filter_map(move |step| {
            let ([own, other], [own_end, other_end]) = (step[0], step[1]);
            let start = own + period.start.saturating_sub(other);
            let end = own_end.min(own + period.end.min(other_end).saturating_sub(other));
            (start < end).then_some(start..end)
        })
    }
}
