//! Playing a run up to its result, and what that result says.

use highwater_assessment::assessment::ResultLine;
use highwater_assessment::comparison::NotComparable;
use highwater_messages::{moments, result as words};
use highwater_protocol::KafkaVersion;
use highwater_scenario::link::View;
use highwater_storyboard::cause::{DecisionKind, Question};
use highwater_storyboard::label::Severity;
use highwater_storyboard::result::{CopiesResult, RunResult};
use highwater_trials::comparison::FailureScenario;

use super::{Choices, Store};
use crate::caption::{Level, last_violation};
use crate::intent::Partitions;
use crate::playback::Motion;
use crate::steps::Step;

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
        !self.is_playing
            && self.result().is_some_and(|result| result.now.position == self.position)
            && (self.view != View::Moment
                || self.moments().is_some_and(|moments| !moments.returns_to_result()))
    }

    /// The result whose lines are shown. An embedded page has them only where its link has opened it.
    pub(super) fn shown_result(&self) -> Option<&RunResult> {
        let is_linked = self.options.embed && !self.options.detailed && self.view != View::Moment;
        let is_shown = |result: &&RunResult| {
            self.is_held() || is_linked && result.now.position == self.position
        };
        self.runs.result().map(AsRef::as_ref).filter(is_shown)
    }

    /// Whether the user's own faults have a result that is shown only on request.
    #[must_use]
    pub fn offers_result(&self) -> bool {
        self.derived.has_own_fault
            && self.runs.result().is_none()
            && self.derived.history.is_some()
            && self.challenge.is_none()
            && !self.options.detailed
            && !self.options.embed
    }

    /// That the two pictures show different faults, until the result says so. A run that is spared a fault looks safer.
    #[must_use]
    pub fn other_faults(&self) -> Option<String> {
        let reason = self.result().filter(|_| !self.is_held())?.comparison()?.not_comparable?;
        (reason == NotComparable::OtherFaults).then(|| reason.text(self.lang))
    }

    /// The lines of the result, while playback holds there.
    #[must_use]
    pub fn result_lines(&self) -> Option<[ResultLine; 2]> {
        let (result, lang) = (self.shown_result()?, self.lang);
        if self.is_finding()
            && let Some(position) = last_violation(&self.runs.now)
        {
            // The links that a finding cuts are no fault, so the outage that they cause is not its result.
            let [records, _] = result.lines(lang);
            let found = self.runs.caption(position, Level::Changes, lang).sentence.what.clone();
            return Some([records, ResultLine::new(Severity::Loss, String::new(), found)]);
        }
        if !self.wants_advice || self.options.embed {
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
        let mut sentences =
            vec![self.comparison(self.own_column())?.survival_and_losses(self.lang)];
        for (step, failure) in self.steps_outside_table() {
            if self.failure_cell(failure, &settings)?.harms_records() {
                sentences.push(moments::step_loses(self.lang, step.number()));
            }
        }
        Some(sentences.join(" "))
    }

    pub(super) fn steps_outside_table(&self) -> impl Iterator<Item = (Step, &FailureScenario)> {
        let is_outside = |step: &Step| {
            self.compared_failures().iter().all(|failure| failure.id.name != step.failure())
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
                    | DecisionKind::ElectedUncleanly(..)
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
            Some(
                Question::Retry
                | Question::Transaction
                | Question::FailedRecord
                | Question::Backpressure,
            ) => return None,
        })
    }

    pub(super) fn go_to_result(&mut self) {
        if let Some(result) = self.result() {
            self.go_to(result.now.position);
            (self.view, self.has_tools) = (View::Result, true);
            self.count_step_guess();
        }
    }

    /// Goes to the result. The user's own faults become a script first, which has one.
    pub(super) fn show_result(&mut self) {
        if self.offers_result()
            && let Some(choices) = self.with_actions_in_script()
        {
            self.undo_stack.push(self.snapshot());
            (self.notice, self.opened) = (None, None);
            self.choose(Choices { is_made_by_hand: false, ..choices });
        }
        self.go_to_result();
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
        // Without motion, a result that the user has reached stays, and shows the change.
        let stays = self.runs.has_no_effect() || self.motion == Motion::Reduced && self.is_held();
        if self.result().is_some() && !stays {
            self.replay_moments();
        }
    }

    /// Without motion, a cell of a table opens on the result that it has named.
    pub(super) fn skip_to_known_result(&mut self) {
        if self.motion == Motion::Reduced {
            self.go_to_result();
        }
    }
}
