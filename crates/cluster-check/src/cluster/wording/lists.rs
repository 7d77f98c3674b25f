//! Lists that stay short however large the cluster is.

use highwater_messages::{Lang, before as text, grouped};
use highwater_protocol::sorting::SharedSort;

use crate::cluster::Analysis;

/// The first few items, and how many more there are.
pub(super) fn first_few(lang: Lang, items: &[impl AsRef<str>], shown: usize) -> String {
    let first = items.iter().take(shown).map(AsRef::as_ref).collect::<Vec<_>>().join(", ");
    match items.len().saturating_sub(shown) {
        0 => first,
        more => text::and_more(lang, first, grouped(more as u64)),
    }
}

/// Numbers in their order, with long runs as ranges.
pub(super) fn ranges(ids: &[u32]) -> Vec<String> {
    let runs = ids.chunk_by(|a, b| a.checked_add(1) == Some(*b));
    runs.flat_map(|run| match run {
        [first, .., last] if run.len() > 5 => vec![format!("{first}–{last}")],
        _ => run.iter().map(u32::to_string).collect(),
    })
    .collect()
}

/// A sentence about all these brokers, if there are any.
pub(super) fn about(
    lang: Lang,
    ids: &[u32],
    sentence: fn(Lang, String) -> String,
) -> Option<String> {
    (!ids.is_empty()).then(|| sentence(lang, ranges(ids).join(", ")))
}

/// `1, 2 or 3`.
pub(super) fn alternatives(lang: Lang, items: &[String]) -> String {
    const SHOWN: usize = 8;
    match items {
        [first @ .., last] if (1..SHOWN).contains(&first.len()) => {
            text::or(lang, first.join(", "), last)
        }
        _ => first_few(lang, items, SHOWN),
    }
}

/// The most partitions that a sentence names.
const MAX_NAMED: usize = 3;

impl Analysis {
    /// The partitions of a finding, one line for each topic, if its sentence only counts them.
    #[must_use]
    pub fn unnamed_partitions(&self, finding: usize) -> Option<String> {
        let partitions = &self.groups.get(finding)?.partitions;
        let lines = partitions.chunk_by(|a, b| a.0 == b.0).map(|same| {
            let numbers: Vec<u32> = same.iter().map(|(_, number)| *number).collect();
            format!("{}: {}\n", self.model.topics[same[0].0].name, ranges(&numbers).join(", "))
        });
        (partitions.len() > MAX_NAMED).then(|| lines.collect())
    }

    /// A few partitions by name, and many by their number and their largest topics.
    pub(super) fn partition_list(&self, partitions: &[(usize, u32)], lang: Lang) -> String {
        let name = |topic: usize| &self.model.topics[topic].name;
        if partitions.len() <= MAX_NAMED {
            let names: Vec<String> = partitions
                .iter()
                .map(|(topic, number)| format!("{}-{number}", name(*topic)))
                .collect();
            return names.join(", ");
        }
        let mut topics: Vec<_> = partitions.chunk_by(|a, b| a.0 == b.0).collect();
        topics.sort_shared_by_key(|partitions| std::cmp::Reverse(partitions.len()));
        let names: Vec<&String> = topics.iter().map(|partitions| name(partitions[0].0)).collect();
        text::many_partitions(lang, grouped(partitions.len() as u64), first_few(lang, &names, 2))
    }
}
