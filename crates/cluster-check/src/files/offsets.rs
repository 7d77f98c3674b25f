//! Explains the output of `kafka-get-offsets.sh`.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use highwater_messages::{Lang, files as text, grouped};
use highwater_protocol::sorting::SharedSort;

use super::view::{Bar, Fill, Kind, Section, Segment, list, scale};

pub(super) fn section(offsets: &BTreeMap<(String, u32), u64>, lang: Lang) -> Section {
    let mut section =
        Section::new(Kind::Offsets, "kafka-get-offsets.sh".into(), &["hot-key"], lang);
    section.headline = text::end_offsets(lang, grouped(offsets.len() as u64));
    let name = |(topic, number): &(String, u32)| format!("{topic}-{number}");
    let mut rows = Vec::from_iter(offsets);
    let hot = rows.chunk_by(|a, b| a.0.0 == b.0.0).filter_map(|topic| {
        let (partition, max) = topic.iter().max_by_key(|(_, offset)| **offset)?;
        let others =
            topic.iter().map(|(_, offset)| u128::from(**offset)).sum::<u128>() - u128::from(**max);
        super::group::is_skewed(**max, others).then(|| name(partition)).filter(|_| topic.len() > 1)
    });
    let empty = rows.iter().filter(|(_, offset)| **offset == 0).map(|(key, _)| name(key));
    let (hot, empty) = (list(hot, lang), list(empty, lang));
    if !hot.is_empty() {
        section.note(text::hot_partitions(lang, hot));
    }
    if !empty.is_empty() {
        section.note(text::empty_partitions(lang, empty));
    }
    rows.sort_shared_by_key(|(_, offset)| Reverse(**offset));
    let max = rows.first().map_or(0, |(_, offset)| **offset);
    let bar = |(partition, &offset): (_, &u64)| Bar {
        name: name(partition),
        description: grouped(offset),
        segments: vec![Segment::new(0, scale(offset, max, 100), Fill::Below)],
        mark: None,
    };
    section.bars = rows.into_iter().map(bar).collect();
    section.background = vec![text::about_end_offsets(lang)];
    section
}
