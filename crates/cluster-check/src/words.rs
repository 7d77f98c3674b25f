//! Chooses the catalog entries for precautions.

use highwater_messages::{Lang, before as text};

use crate::shape::other_minimum;
use crate::{Precaution, Situation};

/// A precaution that helped in the simulation.
#[must_use]
pub fn precaution(lang: Lang, situation: &Situation, precaution: Precaution) -> String {
    precaution_with(lang, situation.min_isr, precaution)
}

pub(crate) fn precaution_with(lang: Lang, minimum: u8, precaution: Precaution) -> String {
    let empty_elr = |when| text::empty_elr(lang, when, other_minimum(minimum), minimum);
    match precaution {
        Precaution::EmptyElr => empty_elr(text::beforehand(lang)),
        Precaution::EmptyElrAfter => empty_elr(text::right_after(lang)),
        Precaution::EverybodyBack => text::restore_isr(lang),
        Precaution::CopiesFinished => text::await_reassignment(lang),
    }
}
