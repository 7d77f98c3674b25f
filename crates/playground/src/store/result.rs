//! Playing a failure up to its result, and what that result offers next.

use highwater_answers::assessment::ResultLine;
use highwater_phrase::{moments, result as words};
use highwater_protocol::KafkaVersion;
use highwater_scenario::Settings;
use highwater_scenario::link::Link;
use highwater_storyboard::cause::{DecisionKind, Question};
use highwater_storyboard::label::Severity;
use highwater_storyboard::result::{CopiesResult, RunResult};

use super::Store;
use crate::comparison::{FailureScenario, baseline};
use crate::intent::Partitions;
use crate::playback::Motion;
use crate::steps::Step;

/// What a result suggests doing next.
pub enum Offer<'a> {
    /// Another position of the controls.
    Step(Step),
    /// A failure in which the last change matters more.
    Failure(&'a FailureScenario),
    /// The running cluster.
    BreakIt,
    /// The same failover with `sync.group.offsets.enabled`.
    SyncedOffsets,
}

impl Store {
    /// The result that playback holds at. The detailed view and the embedded form have room for neither it nor two pictures.
    #[must_use]
    pub fn result(&self) -> Option<&RunResult> {
        self.runs
            .result()
            .map(AsRef::as_ref)
            .filter(|_| !self.options.detailed && !self.options.embed)
    }

    /// Whether playback holds at the result.
    #[must_use]
    pub fn is_held(&self) -> bool {
        !self.is_playing && self.result().is_some_and(|it| it.now.position == self.position)
    }

    /// The lines of the result, while playback holds there. The gain and the cost of two runs are shown throughout.
    #[must_use]
    pub fn result_lines(&self) -> Option<[ResultLine; 2]> {
        let (result, lang) = (
            self.result().filter(|result| self.is_held() || result.before().is_some())?,
            self.lang,
        );
        if !self.wants_advice {
            return Some(result.lines(lang));
        }
        let survival = self.survival();
        let latest = KafkaVersion::latest();
        let upgrade = (self.kafka().generation() != latest.generation())
            .then(|| words::upgrade(lang, latest.label()));
        Some([
            ResultLine {
                severity: Severity::Good,
                lead: words::start_with(lang),
                text: words::usual(lang),
            },
            ResultLine {
                severity: Severity::Unknown,
                lead: upgrade.unwrap_or_default(),
                text: survival.unwrap_or_default(),
            },
        ])
    }

    /// Where the present settings lose records, in the table and in the steps, once every run is known.
    fn survival(&self) -> Option<String> {
        let settings = self.dial_settings();
        let mut sentences = vec![self.comparison(settings)?.survival_and_losses(self.lang)];
        for (step, failure) in self.steps_outside_table() {
            if self.failure_cell(failure, &settings)?.harms_records() {
                sentences.push(moments::step_loses(self.lang, step.number()));
            }
        }
        Some(sentences.join(" "))
    }

    pub(super) fn steps_outside_table(&self) -> impl Iterator<Item = (Step, &FailureScenario)> {
        let is_outside = |step: &Step| {
            self.compared_failures().iter().all(|failure| failure.name != step.failure())
        };
        Step::ALL
            .into_iter()
            .filter(is_outside)
            .filter_map(|step| Some((step, self.failure_named(step.failure())?)))
    }

    /// What the result says about restoring the copies.
    #[must_use]
    pub fn copies_result(&self) -> Option<CopiesResult> {
        let result = self.result().filter(|_| !self.wants_advice)?;
        // The size of the log changes a gain or a cost only if writes wait for a copy.
        let waits_for_copy = result.now.assessment.writes.below_minimum > 0;
        result.now.copies.filter(|copies| {
            *copies != CopiesResult::CopiedAtOnce || result.before().is_none() || waits_for_copy
        })
    }

    pub(super) fn gain_and_cost(&self) -> Option<[ResultLine; 2]> {
        self.result().filter(|it| it.before().is_some()).map(|it| it.lines(self.lang))
    }

    /// The next step after the result.
    #[must_use]
    pub fn offer(&self) -> Offer<'_> {
        let shown = self.shown_step();
        if self.wants_advice {
            Offer::BreakIt
        } else if self.runs.now.pair().is_some_and(|it| {
            it.has_failed_over()
                && it.source.partitions().any(|id| it.checkpoint(id).is_some())
                && !it.config().settings.syncs_group_offsets
        }) {
            Offer::SyncedOffsets
        } else if self.derived.assessment.outcome.has_failed_over()
            || self.result().is_some_and(|result| result.cause.is_about_group())
        {
            Offer::BreakIt
        } else if shown.is_none()
            && !self.has_earlier_change()
            && let Some(clearer) = self.clearer_failure()
        {
            Offer::Failure(clearer)
        } else {
            // A link can have the settings of a step without its second run.
            let next = self.step_of_settings().map(Step::next);
            Offer::Step(next.unwrap_or_else(|| self.first_step()))
        }
    }

    fn first_step(&self) -> Step {
        let step = Step::first(self.derived.failure, self.last_set);
        if step.is_answered_by(self.derived.failure, &self.dial_settings()) {
            step.next()
        } else {
            step
        }
    }

    /// Whether the runs differ by more than the last change, which would get the blame for a difference in another failure.
    fn has_earlier_change(&self) -> bool {
        let Some((before, last)) = self.before_settings().zip(self.last_set) else { return false };
        let others = |it: &Settings| it.filter(|setting, _| setting != last);
        !last.is_of_version()
            && !self.choices.scenario.plays_alike(&others(&before), &others(&self.choices.settings))
    }

    /// The step that the runs show, however the user got there.
    #[must_use]
    pub fn shown_step(&self) -> Option<Step> {
        if self.wants_advice {
            Some(Step::WhatToSet)
        } else {
            self.before_run().and(self.step_of_settings())
        }
    }

    fn step_of_settings(&self) -> Option<Step> {
        Step::showing(self.failure_named(self.derived.failure?)?, &self.dial_settings())
    }

    pub(super) fn take_step(&mut self, step: Step) {
        let present = self.chosen_settings();
        self.open_failure_beside(step.failure(), step.settings(&present), Some(baseline(&present)));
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

    /// The chapter of Learn on the result's cause.
    #[must_use]
    pub fn chapter(&self) -> Option<&'static str> {
        let result = self.result()?;
        let kinds = || result.cause.decisions().map(|decision| decision.kind);
        let is_unclean = kinds().any(|kind| {
            matches!(
                kind,
                DecisionKind::ElectedStale(_)
                    | DecisionKind::ElectedWithout(_)
                    | DecisionKind::NoUncleanElection
                    | DecisionKind::UncleanSettingIgnored
            )
        });
        Some(match kinds().next().map(DecisionKind::question).filter(|_| !self.wants_advice) {
            _ if result.now.assessment.outcome.has_failed_over() => "site",
            None => "what-to-set",
            Some(Question::Ack) => "acknowledgements",
            Some(Question::Minimum) => "minimum",
            Some(Question::Election) if is_unclean => "unclean",
            Some(Question::Election) => "replicas",
            Some(Question::Copies) => "disk",
            Some(Question::Mirror) => "site",
            Some(Question::Quorum) => "isr-or-majority",
            Some(Question::Detection) => "replicas",
            Some(Question::Truncation) => "epoch",
            Some(Question::Commit | Question::Redelivery) => "commits",
            Some(Question::Resume | Question::Retention) => "expiry",
            Some(Question::Rebalance) => "rebalances",
            Some(Question::Parallelism | Question::Coordinator) => "groups",
            Some(Question::Retry | Question::Transaction | Question::FailedRecord) => return None,
        })
    }

    pub(super) fn go_to_result(&mut self) {
        if let Some(result) = self.result() {
            self.go_to(result.now.position);
        }
    }

    /// Shows what a setting has changed, once its control is released.
    pub(super) fn show_change(&mut self) {
        if self.plays_finding {
            return self.search_again();
        }
        // The record that the result names has to be in the picture.
        if self.result().is_some() && self.opened.take_if(|it| *it != Partitions::All).is_some() {
            self.update_least_height();
        }
        if self.motion == Motion::Reduced {
            self.go_to_result();
        } else if self.result().is_some() {
            self.go_to_first_fault();
            self.play();
        }
    }

    /// Goes to where a replay begins.
    pub(super) fn go_to_first_fault(&mut self) {
        match self.result().and_then(|result| result.start) {
            Some(time) => self.go_to_time(time),
            None => self.go_to(0),
        }
    }
}
