//! The terms that explain themselves when they are pressed.

use highwater_messages::{Lang, glossary as words};
use highwater_protocol::sorting::SharedSort;

/// An entry of the glossary.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Term {
    Ack,
    Acks,
    Replica,
    Leader,
    Controller,
    Isr,
    HighWatermark,
    Minimum,
    UncleanElection,
    Epoch,
    Elr,
    PageCache,
    Truncation,
}

/// How sentences write each term, in either language.
const SPELLINGS: [(Term, &[&str]); 13] = [
    (Term::Acks, &["acks"]),
    (Term::Ack, &["acknowledges", "acknowledged", "ack"]),
    (Term::Replica, &["replicas", "replica", "레플리카"]),
    (Term::Leader, &["followers", "follower", "팔로워"]),
    (Term::Controller, &["controller", "컨트롤러"]),
    (Term::Isr, &["isr", "in sync", "in-sync", "out of sync", "out-of-sync"]),
    (Term::HighWatermark, &["hw"]),
    (Term::Minimum, &["minimum", "최솟값"]),
    (Term::UncleanElection, &["unclean election", "언클린 선출"]),
    (Term::Epoch, &["epoch", "에포크"]),
    (Term::Elr, &["elr"]),
    (Term::PageCache, &["memory", "page cache", "메모리", "페이지 캐시"]),
    (Term::Truncation, &["truncate", "truncates", "잘라 냅니다"]),
];

impl Term {
    #[must_use]
    pub fn definition(self, lang: Lang) -> String {
        match self {
            Term::Ack => words::ack(lang),
            Term::Acks => words::acks(lang),
            Term::Replica => words::replica(lang),
            Term::Leader => words::leader(lang),
            Term::Controller => words::controller(lang),
            Term::Isr => words::isr(lang),
            Term::HighWatermark => words::high_watermark(lang),
            Term::Minimum => words::minimum(lang),
            Term::UncleanElection => words::unclean(lang),
            Term::Epoch => words::epoch(lang),
            Term::Elr => words::elr(lang),
            Term::PageCache => words::page_cache(lang),
            Term::Truncation => words::truncation(lang),
        }
    }
}

/// Divides a text into the first mention of each term, and the text between those.
#[must_use]
pub fn split(text: &str) -> Vec<(&str, Option<Term>)> {
    let lower = text.to_ascii_lowercase();
    // A dot between words makes them a configuration's name. A Korean particle follows without a space.
    let is_whole = |(start, word): &(usize, &str)| {
        let rest = lower[start + word.len()..].trim_start_matches('.');
        !lower[..*start].ends_with(|letter: char| letter.is_alphanumeric() || "._".contains(letter))
            && !rest.starts_with(|letter: char| letter.is_ascii_alphabetic())
    };
    let mut mentions = Vec::from_iter(SPELLINGS.iter().filter_map(|(term, spellings)| {
        let (start, word) =
            spellings.iter().filter_map(|word| lower.match_indices(word).find(is_whole)).min()?;
        Some((start..start + word.len(), *term))
    }));
    mentions.sort_shared_by_key(|(range, _)| range.start);
    let (mut parts, mut end) = (Vec::new(), 0);
    for (range, term) in mentions {
        parts.push((&text[end..range.start], None));
        end = range.end;
        parts.push((&text[range], Some(term)));
    }
    parts.push((&text[end..], None));
    parts
}

#[cfg(test)]
mod tests {
    use super::{Term, split};

    #[test]
    fn only_the_first_whole_mention_is_a_term() {
        let text = "It lacks min.insync.replicas and replica.lag. ISR이 ack를 ack, acks=1.";
        let parts = split(text);
        assert_eq!(String::from_iter(parts.iter().map(|(part, _)| *part)), text);
        let terms =
            Vec::from_iter(parts.into_iter().filter_map(|(part, term)| Some((part, term?))));
        assert_eq!(terms, [("ISR", Term::Isr), ("ack", Term::Ack), ("acks", Term::Acks)]);
    }
}
