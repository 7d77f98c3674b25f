//! What can happen to a record, according to an application's table of failures.

use highwater_assessment::assessment::{Assessment, Measure};
use highwater_protocol::produce::Acks;
use highwater_scenario::Settings;
use highwater_scenario::failures::FailureClass;
use highwater_scenario::model::Scenario;
use highwater_trials::comparison::{FailureResults, FailureScenario};
use serde::Serialize;

use crate::application::Application;
use crate::choices::REDELIVERY;
use crate::settings::{RETRIES, Side, TRANSACTIONAL_ID};

/// A row of the answer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Outcome {
    /// A record is lost after its ack.
    Lost,
    NotWritten,
    WrittenTwice,
    NeverProcessed,
    ProcessedTwice,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Verdict {
    Yes,
    No,
    NotKnown,
    /// The files have no settings of the client that it concerns.
    NoClient,
}

/// A verdict for each of [`Outcome::ALL`].
pub(crate) type Verdicts = [Verdict; 5];

impl Outcome {
    pub const ALL: [Outcome; 5] = [
        Self::Lost,
        Self::NotWritten,
        Self::WrittenTwice,
        Self::NeverProcessed,
        Self::ProcessedTwice,
    ];

    /// Its key in JSON.
    #[must_use]
    pub fn key(self) -> &'static str {
        ["lost", "notWritten", "writtenTwice", "neverProcessed", "processedTwice"][self as usize]
    }

    pub(crate) fn side(self) -> Side {
        if self < Outcome::NeverProcessed { Side::Producer } else { Side::Consumer }
    }

    /// Whether it happens in a run.
    #[must_use]
    pub fn happens_in(self, run: &Assessment) -> bool {
        use Measure::*;
        let measures: &[Measure] = match self {
            Outcome::Lost => &[Lost],
            Outcome::NotWritten => &[Rejected, Unknown, SendTimeouts, Expired, NeverSent],
            Outcome::WrittenTwice => &[Duplicated],
            Outcome::NeverProcessed => &[Unprocessed],
            Outcome::ProcessedTwice => &[Reprocessed],
        };
        measures.iter().any(|measure| run.harm(*measure).is_some())
    }
}

/// The failures of one class in a table, each with its result.
#[derive(Clone)]
pub(crate) struct Runs(pub(crate) Vec<(FailureScenario, Option<Assessment>)>);

impl Runs {
    /// The everyday failures begin with the healthy run.
    pub(crate) fn play(scenario: &Scenario, class: FailureClass) -> Runs {
        let failures = FailureResults::scenarios_of(class, scenario).into_iter();
        Runs(Vec::from_iter(failures.map(|failure| {
            let run = failure.play(&Settings::NONE);
            (failure, run)
        })))
    }

    /// The failures in which an outcome happens.
    pub(crate) fn showing(&self, outcome: Outcome) -> impl Iterator<Item = &FailureScenario> {
        let shows =
            move |run: &Option<Assessment>| run.as_ref().is_some_and(|run| outcome.happens_in(run));
        self.0.iter().filter(move |(_, run)| shows(run)).map(|(failure, _)| failure)
    }

    pub(crate) fn healthy(&self) -> Option<&Assessment> {
        self.0.first()?.1.as_ref()
    }

    /// The first failure that has not shown what becomes of the records.
    pub(crate) fn undecided(&self) -> Option<&FailureScenario> {
        let (failure, _) = self
            .0
            .iter()
            .find(|(_, run)| run.as_ref().is_none_or(|run| run.undecided().is_some()))?;
        Some(failure)
    }

    /// The verdicts if nothing but the simulated settings matters.
    pub(crate) fn verdicts(&self, application: &Application) -> Verdicts {
        let settings = &application.settings;
        Outcome::ALL.map(|outcome| {
            let is_possible = self.showing(outcome).next().is_some();
            let may_duplicate = match outcome {
                // The producer retries as soon as a connection closes, but in these failures it can run out of time or retries first.
                Outcome::WrittenTwice => {
                    !application.is_idempotent()
                        && settings.acks() != Acks::None
                        && settings.number(RETRIES) > 0
                }
                // Code that commits first can still process a record whose commit fails.
                Outcome::ProcessedTwice => application.switch(REDELIVERY) == "process",
                _ => false,
            };
            if !settings.has(outcome.side()) {
                Verdict::NoClient
            } else if depends_on_transactions(application, outcome) {
                Verdict::NotKnown
            } else if is_possible {
                Verdict::Yes
            } else if may_duplicate || self.undecided().is_some() {
                Verdict::NotKnown
            } else {
                Verdict::No
            }
        })
    }
}

/// A transaction that is aborted and repeated writes its records again, and Spring commits a listener's offsets in it.
pub(crate) fn depends_on_transactions(application: &Application, outcome: Outcome) -> bool {
    application.settings.values.contains_key(TRANSACTIONAL_ID) && outcome >= Outcome::WrittenTwice
}
