//! Plays an application with each value of what its files leave open. An answer stands only if all of them give it.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use highwater_messages::my_app as words;
use highwater_scenario::Settings;
use highwater_scenario::failures::FailureClass;
use highwater_scenario::model::Scenario;
use highwater_trials::comparison::FailureScenario;

use crate::application::Application;
use crate::change::candidates;
use crate::choices::{FAILED_RECORD, Question, Stop, Subject, Values};
use crate::context::Context;
use crate::doubts::{Cause, Doubt};
use crate::outcomes::{Outcome, Runs, Verdict, Verdicts};

/// With more combinations than this, the answer is not known until a question is answered.
const VARIANTS_MAX: usize = 24;

pub(crate) struct Variant {
    pub(crate) application: Application,
    pub(crate) scenario: Rc<Scenario>,
    pub(crate) runs: Rc<Runs>,
    /// The verdicts if its doubts change nothing.
    pub(crate) simulated: Verdicts,
    /// Those with the safest value of each setting that code mentions.
    safest: Verdicts,
    pub(crate) verdicts: Verdicts,
}

impl Variant {
    /// The doubts that make a row not known.
    pub(crate) fn doubts(&self, outcome: Outcome) -> impl Iterator<Item = &Doubt> {
        let verdicts = [self.simulated, self.safest].map(|it| it[outcome as usize]);
        let doubts = self.application.settings.doubts.iter();
        doubts.filter(move |it| it.leaves_open(&self.application, outcome, verdicts))
    }
}

pub(crate) struct Variants {
    /// There is at least one.
    pub(crate) all: Vec<Variant>,
    pub(crate) verdicts: Verdicts,
    /// The questions whose values lead to different scenarios or verdicts.
    pub(crate) questions: Vec<Question>,
}

/// Plays each scenario once.
#[derive(Clone)]
pub(crate) struct Player<'a> {
    pub(crate) context: Context<'a>,
    played: Rc<RefCell<BTreeMap<String, Rc<Runs>>>>,
}

impl<'a> Player<'a> {
    pub(crate) fn new(context: Context<'a>) -> Player<'a> {
        Player { context, played: Rc::default() }
    }

    /// A player for other files, which knows the runs of this one.
    pub(crate) fn with<'b>(&self, context: Context<'b>) -> Player<'b> {
        Player { context, played: Rc::clone(&self.played) }
    }

    fn runs(&self, text: String, play: impl FnOnce() -> Runs) -> Rc<Runs> {
        Rc::clone(self.played.borrow_mut().entry(text).or_insert_with(|| Rc::new(play())))
    }

    /// Plays an application without regard to its doubts.
    pub(crate) fn play(&self, application: Application) -> Result<Variant, String> {
        let scenario = application.scenario(self.context.lang)?;
        let mut text = scenario.to_string();
        let mut runs = self.runs(text.clone(), || Runs::play(&scenario, FailureClass::Everyday));
        for (name, scenario) in application.own_failures(self.context.lang)? {
            let failure = FailureScenario::everyday(name, scenario);
            text += &failure.text;
            let own = self.runs(failure.text.to_string(), || {
                let run = failure.play(&Settings::NONE);
                Runs(vec![(failure, run)])
            });
            runs = self.runs(text.clone(), || Runs([&runs.0[..], &own.0].concat()));
        }
        let verdicts = runs.verdicts(&application);
        Ok(Variant { simulated: verdicts, safest: verdicts, verdicts, application, scenario, runs })
    }

    fn play_with_doubts(&self, application: Application) -> Result<Variant, String> {
        let mut variant = self.play(application)?;
        let application = &variant.application;
        let in_code =
            |cause| application.settings.doubts.iter().any(|it| !it.is_key && it.cause == cause);
        let mut safer = candidates(application);
        safer.retain(|(setting, _)| in_code(Cause::Setting(setting)));
        if (!safer.is_empty() || in_code(Cause::ErrorHandler))
            && let Some(mut safest) =
                application.changed(&safer).or_else(|| application.changed(&[]))
        {
            if in_code(Cause::ErrorHandler) {
                safest.values = safest.values.with(FAILED_RECORD.name, "dead-letter");
            }
            variant.safest = self.play(safest)?.verdicts;
        }
        variant.verdicts = Outcome::ALL.map(|outcome| match variant.doubts(outcome).next() {
            Some(_) => Verdict::NotKnown,
            None => variant.simulated[outcome as usize],
        });
        Ok(variant)
    }

    pub(crate) fn variants(&self, values: &Values) -> Result<Variants, Stop> {
        self.branch(values, &Cell::new(0))
    }

    /// `count` is the number of variants so far.
    fn branch(&self, values: &Values, count: &Cell<usize>) -> Result<Variants, Stop> {
        let question = match self.context.application(values) {
            Ok(application) => {
                count.update(|count| count + 1);
                let variant = self.play_with_doubts(application).map_err(Stop::Error)?;
                return Ok(Variants {
                    verdicts: variant.verdicts,
                    all: vec![variant],
                    questions: Vec::new(),
                });
            }
            Err(Stop::Question(question)) => match values.get(&question.name) {
                // Each answer about the order adds a file to the list.
                Some(_) if question.subject != Subject::Order => {
                    let expected = words::one_of(self.context.lang, question.values.join(", "));
                    return Err(Stop::Error(words::invalid_switch(
                        self.context.lang,
                        &question.name,
                        expected,
                    )));
                }
                _ => question,
            },
            Err(stop) => return Err(stop),
        };
        let (mut branches, mut error, mut is_complete) = (Vec::new(), Stop::NoSettings, true);
        for value in &question.values {
            if count.get() >= VARIANTS_MAX && !branches.is_empty() {
                is_complete = false;
                break;
            }
            match self.branch(&values.with(&question.name, value), count) {
                Ok(branch) => branches.push(branch),
                Err(Stop::Error(message)) => {
                    // The application runs, so a placeholder has no value with which it would not start.
                    is_complete &= matches!(
                        question.subject,
                        Subject::Placeholder(_) | Subject::ClientVersion
                    );
                    error = Stop::Error(message);
                }
                Err(_) => {}
            }
        }
        let merged = branches
            .into_iter()
            .reduce(|merged, branch| merged.with(branch, &question))
            .ok_or(error)?;
        Ok(if is_complete {
            merged
        } else {
            Variants { verdicts: [Verdict::NotKnown; 5], questions: vec![question], ..merged }
        })
    }
}

impl Variants {
    /// The first variant that has a verdict in a row.
    pub(crate) fn with_verdict(&self, outcome: Outcome, verdict: Verdict) -> Option<&Variant> {
        self.all.iter().find(|it| it.verdicts[outcome as usize] == verdict)
    }

    /// Whether the simulation of some variant has an outcome, whatever the doubts are.
    pub(crate) fn may_have(&self, outcome: Outcome) -> bool {
        self.all.iter().any(|it| {
            let has_own_defaults =
                it.doubts(outcome).all(|it| !it.replaces_defaults(outcome.side()));
            it.simulated[outcome as usize] == Verdict::Yes && has_own_defaults
        })
    }

    fn with(mut self, other: Variants, question: &Question) -> Variants {
        let is_alike =
            self.verdicts == other.verdicts && Rc::ptr_eq(&self.all[0].runs, &other.all[0].runs);
        if !is_alike {
            self.questions.retain(|it| it != question);
            self.questions.insert(0, question.clone());
        }
        for question in other.questions {
            self.questions.extend(
                (!self.questions.iter().any(|it| it.name == question.name)).then_some(question),
            );
        }
        for (own, other) in self.verdicts.iter_mut().zip(other.verdicts) {
            *own = match [*own, other] {
                [own, other] if own == other => own,
                [Verdict::No, Verdict::NoClient] | [Verdict::NoClient, Verdict::No] => Verdict::No,
                // The application has all of these clients.
                both if both.contains(&Verdict::Yes)
                    && matches!(question.subject, Subject::Client(_)) =>
                {
                    Verdict::Yes
                }
                _ => Verdict::NotKnown,
            };
        }
        self.all.extend(other.all);
        self
    }
}
