//! What a result offers next.

use highwater_scenario::Settings;
use highwater_scenario::link::Link;
use highwater_trials::comparison::{FailureScenario, baseline};

use super::Store;
use crate::actions::is_only_crash_in_write;
use crate::contrast::Contrast;
use crate::recommendation::{Prevention, Remedy};
use crate::steps::Step;

/// What a result suggests doing next.
pub enum Offer<'a> {
    /// Another position of the controls.
    Step(Step),
    /// A failure in which the last change matters more.
    Failure(&'a FailureScenario),
    /// The question which change would have prevented the harm.
    Prevention,
    /// The run with that change, which has this name.
    Remedy(Box<Settings>, String),
    /// The other side of the scenario's contrast, with its name.
    Settings(Box<Settings>, String),
    /// The same cluster, running on.
    RunOn,
    /// A healthy cluster.
    BreakIt,
    /// The same failover with `sync.group.offsets.enabled`.
    SyncedOffsets,
}

impl Store {
    /// The next step after the result.
    #[must_use]
    pub fn offer(&self) -> Offer<'_> {
        match self.next_subject() {
            Offer::BreakIt if self.can_run_on() => Offer::RunOn,
            offer => offer,
        }
    }

    fn next_subject(&self) -> Offer<'_> {
        let shown = self.shown_step();
        if self.wants_advice {
            Offer::BreakIt
        } else if self.runs.now.pair().is_some_and(|it| {
            it.has_failed_over()
                && it.source.partitions().any(|id| it.checkpoint(id).is_some())
                && !it.config().settings.syncs_group_offsets
        }) {
            Offer::SyncedOffsets
        } else if let Some(prevention) = self.prevention() {
            match prevention {
                Prevention::Pending => Offer::Prevention,
                Prevention::Found(Remedy { settings, .. }, _) | Prevention::Reduced(settings) => {
                    Offer::Remedy(Box::new(settings), self.name_of_change(&settings))
                }
                Prevention::None(_) => Offer::BreakIt,
            }
        } else if self.can_ask_for_prevention() && !self.runs.has_no_effect() {
            Offer::Prevention
        } else if let Some(other_side) = self.other_side() {
            other_side
        } else if self.derived.assessment.outcome.has_failed_over()
            || self.result().is_some_and(|result| result.cause.is_about_group())
            || !self.runs.now.is_live()
            || self.is_watching()
            || self.before_run().is_some() && self.previous_run_of_cluster().is_none()
        {
            Offer::BreakIt
        } else if shown.is_none()
            && !self.has_earlier_change()
            && let Some(clearer) = self.clearer_failure()
        {
            Offer::Failure(clearer)
        } else if self.failure_of_steps().is_none() || self.is_pinned() {
            // A step would replace the settings of a design that is being compared.
            Offer::BreakIt
        } else {
            // A link can have the settings of a step without its second run.
            let next = self.step_of_settings().map(Step::next);
            Offer::Step(next.unwrap_or_else(|| self.first_step()))
        }
    }

    /// The side of the scenario's contrast that a single run does not show.
    fn other_side(&self) -> Option<Offer<'_>> {
        if self.before_run().is_some() || self.is_watching() {
            return None;
        }
        let side = self.contrast()?.sides.into_iter().rfind(|side| !side.is_shown)?;
        Some(Offer::Settings(Box::new(side.settings), self.name_of_change(&side.settings)))
    }

    /// The switch of a scenario with a `contrast`.
    #[must_use]
    pub fn contrast(&self) -> Option<Contrast> {
        Contrast::of(&self.runs.now, &self.own_overrides())
    }

    /// Whether the user has done nothing but press "Crash the leader" once.
    fn is_first_crash(&self) -> bool {
        self.shows_own_cluster() && is_only_crash_in_write(&self.runs.now)
    }

    /// The failure that the steps take the run for.
    #[must_use]
    pub fn failure_of_steps(&self) -> Option<&'static str> {
        self.derived.failure.or_else(|| self.is_first_crash().then_some(Step::LeaderAcks.failure()))
    }

    fn first_step(&self) -> Step {
        let step = Step::first(self.failure_of_steps(), self.last_set);
        if step.is_answered_by(self.failure_of_steps(), &self.dial_settings()) {
            step.next()
        } else {
            step
        }
    }

    /// Whether the runs differ by more than the last change, which would get the blame for a difference in another failure.
    fn has_earlier_change(&self) -> bool {
        let Some((before, last)) = self.before_setup().zip(self.last_set) else { return false };
        let others = |it: &Settings| it.filter(|setting, _| setting != last);
        !last.is_of_version()
            && !self
                .choices
                .scenario
                .plays_alike(&others(&before.settings), &others(&self.choices.settings))
    }

    /// The step that the runs show, however the user got there.
    #[must_use]
    pub fn shown_step(&self) -> Option<Step> {
        if self.wants_advice {
            Some(Step::WhatToSet)
        } else {
            self.before_run().and(self.previous_run_of_cluster()).and(self.step_of_settings())
        }
    }

    fn step_of_settings(&self) -> Option<Step> {
        let failure = self.derived.failure.filter(|_| !self.is_watching())?;
        Step::showing(self.failure_named(failure)?, &self.dial_settings())
    }

    pub(super) fn take_step(&mut self, step: Step) {
        let present = self.chosen_settings();
        self.open_failure(
            &step.failure().into(),
            step.settings(&present),
            Some(baseline(&present)),
        );
        if step == Step::WhatToSet {
            self.wants_advice = true;
            self.go_to_result();
        }
    }

    /// Restores the last step, which has the runs of the first screen. Any other step follows from its runs.
    pub(super) fn resume_step(&mut self, link: &Link) {
        self.wants_advice = link.step == Some(Step::WhatToSet.number())
            && self.before_run().is_none()
            && self.derived.failure == Some(Step::WhatToSet.failure());
    }
}
