//! What the explorer says where there is an operator, who moves a partition and stops brokers on purpose.
//!
//! The page never asks for that, and so it is apart from what the page needs ([`schedule`]).

use crate::Locale;
use crate::argument::List;
use crate::compose::{said, text};
use crate::keys::Key;
use crate::lang::Lang;
use crate::schedule;

/// Something that an answer takes for granted, as a sentence.
#[must_use]
pub fn assumption(lang: Lang, word: &str) -> &str {
    match word {
        "second-partition" => said(lang, Key::GivenSecondPartition),
        "moves-stay-inside" => said(lang, Key::GivenMovesStayInside),
        other => schedule::assumption(lang, other),
    }
}

impl Locale {
    /// A step as the explorer writes it, `power-cut 0` or `reassign 0,2`, as a sentence.
    #[must_use]
    pub fn operator_step(&self, step: &str) -> String {
        let (word, value) = step.split_once(' ').unwrap_or((step, ""));
        match word {
            "reassign" => {
                let replicas: Vec<u8> = value.split(',').filter_map(|id| id.parse().ok()).collect();
                text!(self, StepReassign { replicas: List(&replicas) })
            }
            "cancel-reassignment" => text!(self, StepCancelReassignment),
            _ => self.search_step(word, value.parse().ok()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::locale::tests::locale;

    #[test]
    fn a_move_names_its_replicas() {
        let told = "An operator reassigns the partition to replicas 0, 2.";
        assert_eq!(locale(Lang::En).operator_step("reassign 0,2"), told);
        assert_eq!(
            locale(Lang::Ko).operator_step("reassign 0"),
            "운영자가 파티션의 레플리카를 0으로 재할당합니다."
        );
        assert_eq!(locale(Lang::En).operator_step("start 1"), "Broker 1 starts again.");
    }
}
