//! What a script or a step asks the reader, what was answered, and how often that was right.
//!
//! The answer itself is the timeline's; here it is only compared with the reader's.

use highwater_scenario::{PredictedValue, Prediction, Subject};

use super::Store;

/// What a reader made of one question.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Guess {
    Skipped,
    Given(PredictedValue),
    /// The answer was seen and counted.
    Counted(PredictedValue),
}

/// The reader's answers.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Guesses {
    /// By the place of the question in the script.
    given: Vec<Option<Guess>>,
    /// The answer to whether a step loses records.
    of_step: Option<Guess>,
    /// Where the slider stands, if it was moved.
    pub slider: Option<u32>,
    /// How many were right, of all runs on this page.
    pub right: u32,
    /// How many were answered.
    pub all: u32,
}

/// How things stand with a question.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Standing {
    /// It waits for the reader.
    Open,
    /// It was answered so; what comes about is still to be seen.
    Waiting(PredictedValue),
    /// The answer was right.
    Right,
    /// It was not.
    Wrong,
}

impl Guesses {
    fn of(&self, index: usize) -> Option<Guess> {
        self.given.get(index).copied().flatten()
    }

    fn put(&mut self, index: usize, guess: Guess) {
        if self.given.len() <= index {
            self.given.resize(index + 1, None);
        }
        self.given[index] = Some(guess);
        self.slider = None;
    }

    /// Forgets the answers, for another run of the script. The score stays.
    pub(super) fn forget(&mut self) {
        self.given.clear();
        (self.of_step, self.slider) = (None, None);
    }
}

impl Store {
    /// The question to show at the position, with its place in the script.
    #[must_use]
    pub fn asked(&self) -> Option<(usize, &Prediction, Standing)> {
        let mut shown = None;
        for (index, prediction) in self.runs.now.predictions().enumerate() {
            if self.position < prediction.position {
                break;
            }
            let standing = match self.guesses.of(index) {
                None if prediction.position == self.position => {
                    // The first that is open at this position comes before all others.
                    return Some((index, prediction, Standing::Open));
                }
                None | Some(Guess::Skipped) => continue,
                Some(Guess::Given(outcome) | Guess::Counted(outcome)) => {
                    if self.position < prediction.revealed_at {
                        Standing::Waiting(outcome)
                    } else if outcome == prediction.truth {
                        Standing::Right
                    } else {
                        Standing::Wrong
                    }
                }
            };
            shown = Some((index, prediction, standing));
        }
        shown
    }

    /// Whether the script asks here who will lead, so that pressing a broker answers.
    pub(super) fn asks_for_leader(&self) -> bool {
        self.asked().is_some_and(|(_, prediction, standing)| {
            standing == Standing::Open && matches!(*prediction.subject, Subject::Leader(_))
        })
    }

    /// How things stand with the question whether the step that is shown loses records.
    #[must_use]
    pub fn step_guess(&self) -> Option<Standing> {
        self.shown_step().and(self.before_run())?;
        match self.guesses.of_step {
            None => (!self.is_held()).then_some(Standing::Open),
            Some(Guess::Given(guess)) => Some(Standing::Waiting(guess)),
            Some(Guess::Counted(guess)) if self.is_held() => {
                Some(if guess == self.step_answer() { Standing::Right } else { Standing::Wrong })
            }
            Some(Guess::Counted(_) | Guess::Skipped) => None,
        }
    }

    fn step_answer(&self) -> PredictedValue {
        PredictedValue::Lost(self.derived.assessment.outcome.lost > 0)
    }

    /// Closes the question of a step, whose result is now shown.
    pub(super) fn count_step_guess(&mut self) {
        self.guesses.of_step = Some(match self.guesses.of_step {
            Some(Guess::Given(guess)) => {
                self.guesses.all += 1;
                self.guesses.right += u32::from(guess == self.step_answer());
                Guess::Counted(guess)
            }
            other => other.unwrap_or(Guess::Skipped),
        });
    }

    pub(super) fn guess(&mut self, outcome: PredictedValue) {
        if matches!(self.step_guess(), Some(Standing::Open | Standing::Waiting(_))) {
            self.guesses.of_step = Some(Guess::Given(outcome));
            self.is_playing = true;
        } else if let Some((index, _, Standing::Open)) = self.asked() {
            self.guesses.put(index, Guess::Given(outcome));
            if !matches!(self.asked(), Some((_, _, Standing::Open))) {
                self.play();
            }
        }
    }

    pub(super) fn skip_guess(&mut self) {
        if let Some((index, _, Standing::Open)) = self.asked() {
            self.guesses.put(index, Guess::Skipped);
        }
    }

    /// The first position after one, up to another, at which the script waits for an answer.
    pub(super) fn next_open(&self, from: usize, to: usize) -> Option<usize> {
        let mut open = self.runs.now.predictions().enumerate().filter(|(index, prediction)| {
            from < prediction.position
                && prediction.position <= to
                && self.guesses.of(*index).is_none()
        });
        open.next().map(|(_, prediction)| prediction.position)
    }

    /// Counts the answers whose truth has been reached.
    pub(super) fn count_guesses(&mut self) {
        for (index, prediction) in self.runs.now.predictions().enumerate() {
            if let Some(Guess::Given(outcome)) = self.guesses.of(index)
                && prediction.revealed_at <= self.position
            {
                self.guesses.given[index] = Some(Guess::Counted(outcome));
                self.guesses.all += 1;
                self.guesses.right += u32::from(outcome == prediction.truth);
            }
        }
    }
}
