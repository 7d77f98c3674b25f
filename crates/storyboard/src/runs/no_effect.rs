//! Says why a changed setting decides nothing in a failure.

use highwater_messages::{Lang, Locale, result as words};
use highwater_protocol::produce::Acks;

use super::{Drawn, Storyboard};
use crate::cause::{Cause, Question};

impl Storyboard {
    /// Whether the run before is left out because the failure ends alike in both.
    #[must_use]
    pub fn has_no_effect(&self) -> bool {
        self.change.is_some()
            && self.result().is_some_and(|result| result.before().is_none())
            && self.before.as_ref().is_some_and(|it| it.choice.drawn == Drawn::IfDifferent)
    }

    /// That the last change decides nothing here, and why.
    #[must_use]
    pub fn no_effect(&self, lang: Lang) -> Option<String> {
        let (change, result) = self.change().zip(self.result()).filter(|_| self.has_no_effect())?;
        let (before, comparison) = (self.before()?, &change.comparison);
        let reason = match Cause::of_change([before, &self.now], comparison, result.scope()) {
            Cause::Shared([_, now])
                if comparison.differences.is_empty()
                    && matches!(now.kind.question(), Question::Minimum | Question::Election) =>
            {
                now.sentence(None, &Locale::of(lang, self.now.last()))
            }
            _ if !comparison.now.keeps_records() => words::same_harm(lang),
            _ if before.acks() != self.now.acks() && self.now.acks() != Acks::All => {
                words::copied_in_time(lang)
            }
            _ => words::kept_either_way(lang),
        };
        Some(format!("{} {reason}", words::decides_nothing(lang, &change.settings(lang)[1])))
    }
}
