//! Plays an application with each value of what its files leave open. An answer stands only if all of them give it.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use highwater_scenario::failures::FailureClass;
use highwater_scenario::model::Scenario;

use crate::application::{Application, Context};
use crate::choices::{Question, Stop, Subject, Values};
use crate::outcomes::{Runs, Verdict, Verdicts};

/// With more combinations than this, the answer is not known until a question is answered.
const VARIANTS_MAX: usize = 24;

pub(crate) struct Variant {
    pub(crate) application: Application,
    pub(crate) scenario: Rc<Scenario>,
    pub(crate) runs: Rc<Runs>,
    pub(crate) verdicts: Verdicts,
}

pub(crate) struct Variants {
    /// There is at least one.
    pub(crate) all: Vec<Variant>,
    pub(crate) verdicts: Verdicts,
    /// The questions whose values lead to different scenarios or verdicts.
    pub(crate) questions: Vec<Question>,
}

/// Plays each scenario once.
pub(crate) struct Player<'a> {
    pub(crate) context: &'a Context<'a>,
    played: RefCell<BTreeMap<String, Rc<Runs>>>,
    count: Cell<usize>,
}

impl<'a> Player<'a> {
    pub(crate) fn new(context: &'a Context<'a>) -> Player<'a> {
        Player { context, played: RefCell::default(), count: Cell::new(0) }
    }

    pub(crate) fn play(&self, application: Application) -> Result<Variant, String> {
        let scenario = application.scenario(self.context.lang)?;
        let play = || Rc::new(Runs::play(&scenario, FailureClass::Everyday));
        let runs =
            Rc::clone(self.played.borrow_mut().entry(scenario.to_string()).or_insert_with(play));
        Ok(Variant { verdicts: runs.verdicts(&application), application, scenario, runs })
    }

    pub(crate) fn variants(&self, values: &Values) -> Result<Variants, Stop> {
        let question = match self.context.application(values) {
            Ok(application) => {
                self.count.update(|count| count + 1);
                let variant = self.play(application).map_err(Stop::Error)?;
                return Ok(Variants {
                    verdicts: variant.verdicts,
                    all: vec![variant],
                    questions: Vec::new(),
                });
            }
            Err(Stop::Question(question)) if values.get(&question.name).is_none() => question,
            Err(Stop::Question(_)) => return Err(Stop::NoSettings),
            Err(stop) => return Err(stop),
        };
        let (mut branches, mut error, mut is_complete) = (Vec::new(), Stop::NoSettings, true);
        for value in &question.values {
            if self.count.get() >= VARIANTS_MAX && !branches.is_empty() {
                is_complete = false;
                break;
            }
            match self.variants(&values.with(&question.name, value)) {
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
            *own = if *own == other { other } else { Verdict::NotKnown };
        }
        self.all.extend(other.all);
        self
    }
}
