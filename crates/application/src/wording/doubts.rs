//! Why a row is not known.

use highwater_messages::{Lang, my_app as words};

use crate::doubts::{Cause, Doubt};
use crate::outcomes::Outcome;
use crate::settings::Side;
use crate::variants::{Variant, Variants};

/// The most doubts in a row. The list of settings has all of them.
const SHOWN: usize = 4;

pub(super) fn sentence(doubt: &Doubt, lang: Lang) -> String {
    let (place, subject) = (doubt.place.text(lang), &doubt.subject);
    match doubt.cause {
        Cause::Setting(setting) if doubt.is_key => {
            words::own_key(lang, subject, place, setting.name)
        }
        Cause::Placeholder(_) => words::mentions_placeholder(lang, place, subject),
        Cause::Client(Side::Producer) => words::may_have_producer(lang, place),
        Cause::Client(_) => words::may_have_consumer(lang, place),
        Cause::Framework => words::other_framework(lang, subject, place),
        Cause::Library => words::other_library(lang, subject, place),
        Cause::MissingFile => words::missing_file(lang, subject, place),
        Cause::DamagedFile => words::damaged_file(
            lang,
            if subject.is_empty() { words::pasted_text(lang) } else { subject.clone() },
        ),
        Cause::OldClient => words::old_client(lang, place),
        Cause::Workers => words::may_have_workers(lang, place),
        Cause::Topic => words::topic_not_described(lang, place),
        _ if doubt.is_key => words::could_change(lang, subject, place),
        _ => words::mentions(lang, place, subject),
    }
}

/// A sentence for each doubt of a row. One key stands for the others of its framework or library.
pub(super) fn of_row(variant: &Variant, outcome: Outcome, lang: Lang) -> Vec<String> {
    let mut doubts = Vec::from_iter(variant.doubts(outcome));
    doubts.dedup_by(|next, first| {
        next.cause == first.cause
            && matches!(next.cause, Cause::Framework | Cause::Library | Cause::Source)
    });
    let mut all = Vec::from_iter(doubts.iter().take(SHOWN).map(|it| sentence(it, lang)));
    all.extend((doubts.len() > SHOWN).then(|| words::more_doubts(lang, doubts.len() - SHOWN)));
    all
}

/// The answers to the questions with which a variant has its yes.
pub(super) fn yes_with(variants: &Variants, variant: &Variant, lang: Lang) -> Option<String> {
    let answers = variants.questions.iter().filter_map(|question| {
        Some(format!("{}={}", question.name, variant.application.values.get(&question.name)?))
    });
    Some(Vec::from_iter(answers).join(", "))
        .filter(|it| !it.is_empty())
        .map(|it| words::yes_with(lang, it))
}
