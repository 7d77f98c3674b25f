//! Lets time pass in a recording: step by step, and by skips where a run has sizes.

use highwater_engine::cluster::StepKind;
use highwater_engine::pair::{Clusters, Events};
use highwater_protocol::lag::Millis;

use super::{FrameCause, Recording};
use crate::budget::{RUN_MAX, WAIT_MAX};
use crate::timeline::Place;

/// How long a cluster gets to become quiet, from the end of its last copy or log recovery.
const SETTLE_MS_MAX: Millis = 60_000;

/// A run without sizes skips time only in waits that end later than this, unless it is a long run.
pub(crate) const STEPPED_WITHOUT_SIZES: Millis = 2 * 3_600_000;

/// Within this time every idle follower gets a fetch response, with the default `replica.fetch.wait.max.ms`.
const FETCH_ROUND_MS: Millis = 1_000;

/// A time that is being let pass.
#[derive(Clone, Copy)]
pub(crate) struct Wait {
    until: Millis,
    skips_idle_time: bool,
    idle_from: Millis,
}

impl Recording {
    /// Skips as much as it can of the time before `until` and before `ends` holds, or else takes a step.
    pub(crate) fn proceed(
        &mut self,
        until: Millis,
        ends: Option<&dyn Fn(&Clusters) -> bool>,
    ) -> bool {
        let Some(most) = self.head.skippable(until) else { return self.step() };
        let is_too_long = |time: &Millis| {
            ends.is_some_and(|ends| {
                let mut trial = self.head.clone();
                trial.skip(*time, &mut Events::default());
                ends(&trial)
            })
        };
        let mut halves =
            std::iter::successors(Some(most), |it| Some(it / 2_000 * 1_000).filter(|it| *it > 0));
        let Some(time) = halves.find(|it| !is_too_long(it)) else { return self.step() };
        if time > FETCH_ROUND_MS && ends.is_some_and(|ends| self.holds_after_next_fetches(ends)) {
            return self.step();
        }
        self.skip(time);
        true
    }

    /// A skip delivers no message, so it would run past a condition that only waits for the next fetch response.
    fn holds_after_next_fetches(&self, condition: &dyn Fn(&Clusters) -> bool) -> bool {
        let mut trial = self.head.clone();
        trial.run_until(trial.now() + FETCH_ROUND_MS, &mut Events::default());
        condition(&trial)
    }

    fn skip(&mut self, time: Millis) {
        self.work += self.head.skip(time, &mut self.scratch);
        self.push(FrameCause::Skip, StepKind::Other);
    }

    /// Outside a wait, time is skipped only until copies and log recoveries have ended.
    fn proceed_unasked(&mut self) -> bool {
        if self.is_rebuilding() {
            self.proceed(self.head.now() + WAIT_MAX, None)
        } else {
            self.step()
        }
    }

    /// In an overloaded cluster one copy follows the other, so the run does not wait for them.
    fn is_rebuilding(&self) -> bool {
        self.head.has_sizes()
            && self.head.now() < RUN_MAX
            && self.head.is_rebuilding()
            && !self.head.active().lacks_capacity()
    }

    /// Steps up to a place, as long as the run is live.
    pub(crate) fn extend_to(&mut self, place: Place) {
        while !place.is_recorded(self)
            && self.is_live()
            && !self.is_full()
            && self.proceed_unasked()
        {}
    }

    /// Lets so much time pass, with what happens in it.
    pub(crate) fn go_on(&mut self, ms: Millis) {
        self.continue_wait(self.begin_wait(ms), u32::MAX);
    }

    pub(crate) fn begin_wait(&self, ms: Millis) -> Wait {
        let until = self.head.now().saturating_add(ms);
        let saves_steps = self.source().config().saves_steps();
        let skips_idle_time =
            (saves_steps || until > STEPPED_WITHOUT_SIZES) && !self.head.has_sizes();
        let idle_from =
            self.head.now() + if saves_steps { 2 * FETCH_ROUND_MS } else { SETTLE_MS_MAX };
        Wait { until, skips_idle_time, idle_from }
    }

    /// Goes on until the wait has ended, or until the recording has done this much work. Returns whether it has ended.
    pub(crate) fn continue_wait(&mut self, wait: Wait, work_max: u32) -> bool {
        let Wait { until, skips_idle_time, idle_from } = wait;
        while !self.is_full() && self.head.next_at().is_some_and(|at| at <= until) {
            if self.work > work_max {
                return false;
            }
            let is_idle = skips_idle_time && idle_from <= self.head.now();
            match is_idle.then(|| self.head.idle_time(until)).flatten() {
                Some(time) => self.skip(time),
                None => _ = self.proceed(until, None),
            }
        }
        if self.head.now() < until && !self.is_full() && !self.head.has_lost_metadata() {
            self.head.run_until(until, &mut self.scratch);
            self.push(FrameCause::Time, StepKind::Other);
        }
        true
    }

    /// Lets the time pass until a place, if the recording ends before it.
    pub(crate) fn wait_for(&mut self, place: Place) {
        if let Some(time) = place.time().filter(|time| self.head.now() < *time) {
            self.go_on(time - self.head.now());
        }
    }

    /// Steps until the cluster is quiet or its time for that is over. Returns false if it came to `next` first.
    pub(crate) fn settle(&mut self, next: Option<Place>) -> bool {
        let mut until = self.head.now().saturating_add(SETTLE_MS_MAX);
        while !self.is_full()
            && self.head.next_at().is_some_and(|at| at <= until)
            && !self.head.is_quiet()
        {
            if next.is_some_and(|next| next.is_recorded(self)) {
                return false;
            }
            self.proceed_unasked();
            if self.is_rebuilding() {
                until = self.head.now() + SETTLE_MS_MAX;
            }
        }
        true
    }
}
