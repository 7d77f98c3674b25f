//! A storyboard without pictures, for the terminal and for JSON.

use highwater_assessment::comparison::Length;
use highwater_messages::{Lang, Locale};

use super::Storyboard;
use crate::cause::Cause;
use crate::moments::{Moment, script};

impl Storyboard {
    /// The moments that lead to the result.
    #[must_use]
    pub fn moments_before_result(&self) -> Vec<Moment> {
        match self.moments() {
            Some(moments) => moments.before_result().to_vec(),
            // A run in which nothing fails has no result.
            None => script::with_captions(Vec::new(), self.before(), &self.now),
        }
    }

    /// The gain and the cost of two runs, or the summary of one.
    #[must_use]
    pub fn result_sentence(&self, lang: Lang) -> String {
        match (self.change(), self.result().filter(|result| result.before().is_some())) {
            (_, Some(result)) => {
                result.lines_of_length(Length::Full, lang).map(|line| line.sentence()).join(" ")
            }
            (Some(change), None) => change.comparison.sentences(lang),
            (None, None) => self.assessment().summary(lang) + ".",
        }
    }

    /// The cause, if a difference, a harm or an outage needs one.
    #[must_use]
    pub fn cause(&self) -> Option<&Cause> {
        let result = self.result()?;
        result.needs_cause().then_some(&result.cause)
    }

    #[must_use]
    pub fn cause_sentence(&self, lang: Lang) -> Option<String> {
        self.cause()?;
        Some(self.result()?.cause_sentence(&Locale::of(lang, self.now.last())))
    }
}
