//! Between the page and the explorer's program: searches for the least that must go wrong.
//!
//! The page says what to search for and then has the search go on, slice by slice, until it has an end.

use highwater_explorer::kafka::{Forbidden, Guard, usual_budget};
use highwater_explorer::lab::exhibit;
use highwater_explorer::map::{MapBounds, MapPlace, Measure};
use highwater_explorer::search::Progress;
use highwater_explorer::session::{KafkaRequest, KafkaSearch, SearchAnswer, Violation};
use serde::{Deserialize, Serialize};

use crate::by_name;

/// What the page says.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum ToExplorer {
    /// To search for this; whatever is under way is given up.
    Search(Search),
    /// To go on until about so many successors more were computed.
    GoOn(u32),
    /// To give up what is under way.
    Stop,
}

/// What can be searched for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Search {
    /// How something can happen under these settings.
    Question {
        /// The settings.
        #[serde(with = "by_name")]
        place: MapPlace,
        /// What shall not happen.
        #[serde(with = "by_name")]
        question: Forbidden,
        /// The most faults.
        faults: u8,
    },
    /// The schedule behind a figure of the safety map.
    Measure {
        /// The cell.
        #[serde(with = "by_name")]
        place: MapPlace,
        /// The figure.
        #[serde(with = "by_name")]
        measure: Measure,
    },
    /// What happens where a guard matters.
    Guard {
        /// The guard.
        #[serde(with = "by_name")]
        guard: Guard,
        /// Whether it is in force.
        is_on: bool,
    },
}

/// What the explorer says.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum FromExplorer {
    /// There is more to do; so much was seen.
    Working(#[serde(with = "ProgressFields")] Progress),
    /// The search has come to its end.
    Ended(Finding),
}

/// Serializes a [`Progress`], for workers and for `--json`: `#[serde(with = "ProgressFields")]`.
#[derive(Serialize, Deserialize)]
#[serde(remote = "Progress")]
pub struct ProgressFields {
    generated: u64,
    distinct: u32,
    faults: u32,
    depth: u32,
    frontier: u32,
    bytes: u64,
}

/// What came of a search.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Finding {
    /// It can happen.
    Violated {
        /// What happens, in order.
        steps: Vec<FoundStep>,
        /// The same as a scenario, where the engine can play it.
        scenario: Option<String>,
    },
    /// It can't, within the budget of faults.
    Exhausted {
        /// How many states were seen.
        states: u32,
        /// What is taken for granted, by the explorer's words.
        assumptions: Vec<String>,
    },
    /// A bound was hit first.
    LimitHit {
        /// How many states were seen.
        states: u32,
        /// Which bound, by the explorer's word.
        limit: String,
    },
}

/// One step of a schedule.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct FoundStep {
    /// Whether it is a fault.
    pub is_fault: bool,
    /// The explorer's word for it.
    pub word: String,
    /// The broker or value that belongs to it.
    pub number: Option<u8>,
}

impl Search {
    /// The same for the explorer's session.
    #[must_use]
    pub fn request(self) -> KafkaRequest {
        match self {
            Search::Question { place, question, faults } => {
                KafkaRequest { settings: place.settings(), question, budget: usual_budget(faults) }
            }
            Search::Measure { place, measure } => place.request(measure, MapBounds::DEFAULT),
            Search::Guard { guard, is_on } => {
                let mut request = exhibit(guard);
                request.settings.without = (!is_on).then_some(guard);
                request
            }
        }
    }
}

impl FromExplorer {
    /// The response for the current state of a search.
    #[must_use]
    pub fn of(search: &KafkaSearch) -> FromExplorer {
        let progress = search.report().progress;
        let states = progress.distinct;
        let Some(answer) = search.answer() else {
            return FromExplorer::Working(progress);
        };
        FromExplorer::Ended(match answer {
            SearchAnswer::Violated(Violation { steps, scenario, .. }) => {
                let steps =
                    steps.iter().filter_map(|step| FoundStep::read(step.is_fault, &step.text));
                Finding::Violated { steps: steps.collect(), scenario }
            }
            SearchAnswer::Exhausted { assumptions } => {
                let assumptions = assumptions.iter().map(|held| held.name().to_owned());
                Finding::Exhausted { states, assumptions: assumptions.collect() }
            }
            SearchAnswer::LimitHit { limit } => {
                Finding::LimitHit { states, limit: limit.name().to_owned() }
            }
        })
    }
}

impl FoundStep {
    /// Reads `lag 1`, as the explorer writes a step.
    fn read(is_fault: bool, step: &str) -> Option<FoundStep> {
        let (word, number) = step.split_once(' ').unwrap_or((step, ""));
        let number = if number.is_empty() { None } else { Some(number.parse().ok()?) };
        Some(FoundStep { is_fault, word: word.to_owned(), number })
    }
}
