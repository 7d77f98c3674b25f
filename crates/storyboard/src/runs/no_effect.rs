//! Says why a changed setting decides nothing in a failure.

use highwater_messages::{Lang, Locale, assessment, result as words};
use highwater_protocol::produce::Acks;

use super::{Drawn, Storyboard};
use crate::cause::{Cause, Question};

impl Storyboard {
    /// Whether traffic fares alike in both runs, and the run before is to be drawn only if it does not.
    pub(super) fn ends_alike(&self) -> bool {
        self.now.is_live()
            && self.before.as_ref().is_some_and(|it| it.choice.drawn == Drawn::IfDifferent)
            && self.change.as_ref().is_some_and(|change| {
                change.comparison.not_comparable.is_none() && !change.comparison.changes_outcome()
            })
    }

    /// Whether the run before is left out because the failure ends alike in both.
    #[must_use]
    pub fn has_no_effect(&self) -> bool {
        let has_one_picture = self.result().is_some_and(|result| result.before().is_none());
        has_one_picture && self.ends_alike()
    }

    /// That the last change decides nothing here, why, and what a weaker setting risks all the same.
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
        let same = words::decides_nothing(lang, &change.settings(lang)[1]);
        let risks = assessment::join(lang, comparison.risks().into_iter().map(|it| it.text(lang)));
        let risk = (!risks.is_empty()).then(|| format!(" {} {risks}.", assessment::risk(lang)));
        Some(format!("{same} {reason}{}", risk.unwrap_or_default()))
    }
}
