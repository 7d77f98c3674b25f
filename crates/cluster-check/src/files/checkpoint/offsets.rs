//! Explains the checkpoints that have one offset per partition.

use std::collections::BTreeMap;

use highwater_cluster_input::paste::blocks::checkpoint::{
    CLEANER, File, HIGH_WATERMARKS, LOG_STARTS, RECOVERY_POINTS,
};
use highwater_messages::{Lang, files as text};
use highwater_protocol::sorting::SharedSort;

use crate::files::view::{Bar, Fill, Kind, Section, Segment, list, scale};

pub(super) fn section(
    name: Option<&str>,
    files: &[&File],
    labels: &[String],
    lang: Lang,
) -> Section {
    let file_name = name.unwrap_or(HIGH_WATERMARKS);
    let (term, meaning, related): (_, _, &[&str]) = match file_name {
        RECOVERY_POINTS => {
            (text::recovery_point(lang), text::about_recovery_point(lang), &["page-cache"])
        }
        LOG_STARTS => (text::log_start(lang), text::about_log_start(lang), &["retention"]),
        CLEANER => (text::first_dirty(lang), text::about_first_dirty(lang), &["compaction"]),
        _ => (
            text::high_watermark(lang),
            text::about_high_watermark(lang),
            &["offset-checkpoint", "one-beat-late", "two-commits"],
        ),
    };
    let is_hw = file_name == HIGH_WATERMARKS;
    let mut section = Section::new(Kind::Offsets, file_name.into(), related, lang);

    let mut partitions = BTreeMap::<_, Vec<(&String, u64)>>::new();
    for (file, label) in files.iter().zip(labels) {
        for (partition, offset) in &file.offsets {
            partitions.entry(partition).or_default().push((label, *offset));
        }
    }
    let differs = |replicas: &[(&String, u64)]| replicas.iter().any(|it| it.1 != replicas[0].1);
    let mut partitions: Vec<_> = partitions.into_iter().collect();
    partitions.sort_shared_by_key(|((topic, _), all)| {
        (!differs(all), topic.starts_with("__"), all[0].1 == 0)
    });
    let max = files.iter().flat_map(|file| file.offsets.values()).max().map_or(0, |max| *max);
    let mut differing = Vec::new();
    for ((topic, number), replicas) in &partitions {
        let partition = format!("{topic}-{number}");
        for &(label, offset) in replicas {
            let x = scale(offset, max, 85);
            section.bars.push(Bar {
                name: if files.len() > 1 {
                    format!("{partition} ({label})")
                } else {
                    partition.clone()
                },
                description: match offset {
                    0 if is_hw => text::none_committed(lang),
                    _ if is_hw => text::committed_up_to(lang, offset, offset - 1),
                    _ => format!("{term} {offset}"),
                },
                segments: vec![
                    Segment::new(0, x, Fill::Below),
                    Segment::new(x, 100, Fill::Unknown),
                ],
                mark: Some(x),
            });
        }
        differing.extend(differs(replicas).then_some(partition));
    }

    section.headline = if partitions.is_empty() {
        text::no_entries(lang)
    } else if differing.is_empty() {
        text::offsets_read(lang, &term, partitions.len())
    } else {
        text::offsets_differ(lang, &term, list(&differing, lang))
    };
    section.legend = text::offsets_legend(lang, &term);
    if is_hw && !differing.is_empty() {
        section.note(text::why_differ(lang));
    }
    if partitions.iter().any(|((topic, _), _)| topic == "__consumer_offsets") {
        section.note(text::offsets_topic(lang));
    }
    section.assumptions.extend(name.is_none().then(|| text::assumed_high_watermarks(lang)));
    section.background = vec![text::offsets_format(lang), meaning];
    section.background.extend(is_hw.then(|| text::high_watermark_limits(lang)));
    section
}
