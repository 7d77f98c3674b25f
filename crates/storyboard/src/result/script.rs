//! The step of a script at which its result holds. A script often ends with a repaired cluster, which shows neither an
//! outage nor a wait.

use highwater_assessment::assessment::{Assessment, Measure};
use highwater_scenario::Timeline;
use highwater_scenario::availability::Service;

use super::RunResult;
use crate::cause::Cause;
use crate::moments::script::{of_events, with_captions};

/// The measures that a picture shows only while they last, in the order in which they are preferred.
const TEMPORARY: [Measure; 8] = [
    Measure::WithoutWrites,
    Measure::WithoutReads,
    Measure::WithoutLeader,
    Measure::Rejected,
    Measure::LongestWait,
    Measure::MeanWait,
    Measure::Rebalancing,
    Measure::Unknown,
];

/// A run at one of its positions.
type State<'a> = (&'a Timeline, usize);

impl RunResult {
    /// Moves the result from the end of a script to its decision, or to the step that shows the difference best.
    /// Harm to records lasts until the end.
    pub(super) fn hold_at_clearest_step(&mut self, before: Option<&Timeline>, now: &Timeline) {
        let harms_records = self
            .before()
            .into_iter()
            .chain([&self.now])
            .any(|side| side.assessment.harms_records());
        if self.start.is_some() || harms_records {
            return;
        }
        if self.is_authored && self.before.is_none() && !self.needs_cause() {
            self.now.position = now.captions().last().map_or(now.len(), |caption| caption.position);
            return;
        }
        let is_temporary =
            |measure: Option<Measure>| measure.is_none_or(|measure| TEMPORARY.contains(&measure));
        if let Cause::Single(decision) = &self.cause {
            if self.needs_cause() && is_temporary(self.now.assessment.worst_harm()) {
                self.now.position = decision.position;
            }
            return;
        }
        let Some((measure, is_worse_now)) = self.temporary_harm() else { return };
        // A record that is processed twice after its wait shows only at the end.
        if is_wait(measure) && !is_temporary(self.main_measure(&self.now)) {
            return;
        }
        let steps = with_captions(of_events(before, now, &self.cause), before, now);
        let steps = steps
            .iter()
            .map(|step| (step.before.as_ref().map(|own| own.position), step.now.position));
        let clarity = |(in_before, in_now): (Option<usize>, usize)| {
            let (before, now) = (before.zip(in_before), Some((now, in_now)));
            let (worse, better) = if is_worse_now { (now, before) } else { (before, now) };
            worse.map_or(0, |worse| clarity(measure, worse, better))
        };
        let rated =
            steps.chain([(before.map(Timeline::len), now.len())]).map(|step| (clarity(step), step));
        if let Some((1.., (in_before, in_now))) = rated.max_by_key(|(clarity, _)| *clarity) {
            self.now.position = in_now;
            if let Some(((side, _), position)) = self.before.as_mut().zip(in_before) {
                side.position = position;
            }
        }
    }

    /// The measure to show, and whether the present run is the worse one in it.
    fn temporary_harm(&self) -> Option<(Measure, bool)> {
        TEMPORARY.into_iter().find_map(|measure| match self.comparison() {
            Some(comparison) => Some((measure, comparison.difference(measure)?.is_worse_now)),
            None => self.now.assessment.harm(measure).map(|_| (measure, true)),
        })
    }
}

fn is_wait(measure: Measure) -> bool {
    matches!(measure, Measure::LongestWait | Measure::MeanWait | Measure::Rebalancing)
}

/// How well the states of two runs show that the first is worse in a measure. It is 0 if they don't show that.
fn clarity(measure: Measure, worse: State<'_>, better: Option<State<'_>>) -> u64 {
    if is_wait(measure) {
        let backlog = |(run, position)| Assessment::at(run, position).number(Measure::Backlog);
        return backlog(worse).saturating_sub(better.map_or(0, backlog));
    }
    let outage = |(run, position): State<'_>| {
        let service = Service::of(run.clusters_at(position).active(), run.acks());
        if measure == Measure::WithoutReads { service.read_outage } else { service.write_outage }
    };
    match (outage(worse), better.and_then(outage)) {
        (Some(_), None) => 2,
        (Some(own), Some(other)) if own != other => 1,
        _ => 0,
    }
}
