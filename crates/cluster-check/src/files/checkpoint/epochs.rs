//! Explains the `leader-epoch-checkpoint` files of one partition.

use highwater_cluster_input::paste::blocks::checkpoint::{EPOCHS, File};
use highwater_messages::{Lang, files as text};

use super::divergence::{self, Divergence, Epochs};
use crate::files::view::{Bar, Fill, Kind, Section, Segment, list};
use crate::ranking::Harm;

const RELATED: [&str; 4] = ["lab-epoch-test", "checkpoint-reading", "epoch-ends", "divergence-200"];

/// How many digits fit across a phone's screen.
const DIGITS_PER_ROW: usize = 42;

pub(super) fn section(
    partition: Option<&str>,
    files: &[&File],
    labels: &[String],
    lang: Lang,
) -> Section {
    let source = partition.map_or(EPOCHS.into(), |partition| format!("{partition}/{EPOCHS}"));
    let mut section = Section::new(Kind::Epochs, source, &RELATED, lang);
    let logs: Vec<&Epochs> = files.iter().map(|file| &file.epochs[..]).collect();
    let latest = |index: &usize| logs[*index].last().map(|(epoch, _)| *epoch);
    let leader = (0..logs.len()).rev().max_by_key(latest).unwrap_or(0);
    let divergences: Vec<_> = logs.iter().map(|log| divergence::find(log, logs[leader])).collect();
    let worst = divergences.iter().flatten().min_by_key(|it| (!it.is_certain, it.offset));
    let is_comparison = logs.iter().filter(|log| !log.is_empty()).count() > 1;

    section.headline = match (worst, logs[leader].last()) {
        (Some(it), _) if it.is_certain => text::diverged(lang, it.offset),
        (Some(it), _) => text::may_diverge(lang, it.offset),
        _ if is_comparison => text::no_divergence(lang),
        (_, Some((epoch, start))) => text::latest_epoch(lang, epoch, start),
        (_, None) => text::no_entries(lang),
    };
    let starts = divergence::boundaries(logs.iter().copied());
    let window = window(&starts, worst.map(|it| it.offset));
    section.legend = text::epochs_legend(lang);
    for (index, (log, label)) in logs.iter().zip(labels).enumerate() {
        let divergence = divergences[index].as_ref();
        let mark = divergence.or(worst.filter(|_| index == leader)).map(|it| it.offset);
        section.bars.push(bar(label, log, window, mark, lang));
        if let Some(divergence) = divergence {
            let harm = if divergence.is_certain { Harm::Loss } else { Harm::Degraded };
            section.add(harm, describe(divergence, label, &labels[leader], lang));
        }
        if let Some((_, start @ 1..)) = log.first() {
            section.note(text::starts_late(lang, label, start));
        }
    }
    let gaps = logs[leader].windows(2).filter(|pair| pair[1].0 - pair[0].0 > 1);
    let gaps = list(gaps.map(|pair| range((pair[0].0 + 1).into(), pair[1].0.into())), lang);
    if !gaps.is_empty() {
        section.note(text::epoch_gaps(lang, &labels[leader], gaps));
    }
    if is_comparison {
        section.assumptions.push(text::compared_with(lang, &labels[leader]));
        if files.iter().any(|file| file.source.partition().is_none()) {
            section.assumptions.push(text::same_partition(lang));
        }
    } else {
        section.note(text::add_replica(lang));
    }
    section.background =
        vec![text::epochs_format(lang), text::epochs_purpose(lang), text::epochs_limits(lang)];
    section
}

fn describe(divergence: &Divergence, replica: &str, newest: &str, lang: Lang) -> String {
    let Divergence { offset, epochs: [own, other], .. } = *divergence;
    let mut sentences = vec![
        text::epochs_differ(lang, offset, own, replica, other, newest),
        if divergence.is_certain { text::both_reach(lang) } else { text::if_both_reach(lang) },
        match divergence.truncation {
            Some(end) => text::truncates(lang, replica, newest, end),
            None => text::not_repaired(lang),
        },
    ];
    sentences.extend(divergence.may_be_earlier.then(|| text::may_be_earlier(lang)));
    sentences.join(" ")
}

/// The start offsets that fit into the drawing: those around `focus`, or the last ones.
fn window(starts: &[u64], focus: Option<u64>) -> &[u64] {
    let digits = starts.last().map_or(1, |last| last.to_string().len());
    let columns = (DIGITS_PER_ROW / (digits + 1)).clamp(2, 7).min(starts.len());
    let centre = starts.partition_point(|start| focus.is_none_or(|focus| *start < focus));
    &starts[centre.saturating_sub(columns / 2).min(starts.len() - columns)..][..columns]
}

fn bar(label: &str, log: &Epochs, window: &[u64], mark: Option<u64>, lang: Lang) -> Bar {
    let x =
        |offset: u64| (100 * window.partition_point(|start| *start < offset) / window.len()) as u8;
    let (mut segments, mut parts) = (Vec::new(), Vec::new());
    for (index, &(epoch, start)) in log.iter().enumerate() {
        let (to, fill, part) = match log.get(index + 1) {
            Some(&(_, end)) if end == start => continue,
            Some(&(_, end)) => {
                (x(end), Fill::Epoch(epoch), text::epoch_range(lang, epoch, range(start, end)))
            }
            None => (100, Fill::LatestEpoch(epoch), text::epoch_from(lang, epoch, start)),
        };
        let from = x(start);
        if from < to {
            segments.push(Segment {
                from,
                to,
                fill,
                start: Some(start.max(window[0]).to_string()),
            });
        }
        parts.push(if from < to || index + 1 == log.len() { part } else { "…".into() });
    }
    parts.dedup();
    let description = if log.is_empty() { text::no_entries(lang) } else { parts.join("; ") };
    Bar {
        name: label.into(),
        description,
        segments,
        mark: mark.filter(|at| window.contains(at)).map(x),
    }
}

/// The end is exclusive.
fn range(start: u64, end: u64) -> String {
    if end - start == 1 { start.to_string() } else { format!("{start}–{}", end - 1) }
}
