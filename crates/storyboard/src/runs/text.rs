//! A storyboard without pictures, for the terminal and for JSON.

use highwater_answers::assessment::{OUTAGE_MS, Status};
use highwater_phrase::{Lang, Locale};

use super::Storyboard;
use crate::cause::Cause;
use crate::moments::{Moment, MomentKind, script};

impl Storyboard {
    /// What leads to the result: the author's captions, or else the moments of a failure, or else the notable events.
    #[must_use]
    pub fn moments_before_result(&self) -> Vec<Moment> {
        if self.now.captions().next().is_some() {
            return script::of_captions(self.before(), &self.now);
        }
        let Some((result, moments)) = self.result().zip(self.moments()) else { return Vec::new() };
        if result.start.is_none() {
            return script::of_events(self.before(), &self.now, result);
        }
        moments.list.iter().filter(|moment| moment.kind != MomentKind::Result).cloned().collect()
    }

    /// The gain and the cost of two runs, or the summary of one.
    #[must_use]
    pub fn result_sentence(&self, lang: Lang) -> String {
        match self.change() {
            Some(change) => change.comparison.sentences(lang),
            None => self.assessment().summary(lang) + ".",
        }
    }

    /// The cause, if a difference, a harm or an outage needs one.
    #[must_use]
    pub fn cause(&self) -> Option<&Cause> {
        let result = self.result()?;
        let run = &result.now.assessment;
        let needs_cause = match result.comparison() {
            Some(comparison) => {
                comparison.changes_outcome()
                    || comparison.not_comparable.is_some()
                    || result.cause.question().is_some()
            }
            None => {
                matches!(run.status(), Status::Harmed(_)) || run.outcome.without_writes >= OUTAGE_MS
            }
        };
        needs_cause.then_some(&result.cause)
    }

    #[must_use]
    pub fn cause_sentence(&self, lang: Lang) -> Option<String> {
        self.cause()?;
        Some(self.result()?.cause_sentence(&Locale::of(lang, self.now.last())))
    }
}
