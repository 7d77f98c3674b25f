//! Explains a consumer group's offsets and lag.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use highwater_kafka_text::paste::blocks::group::{Owner, Row, Table};
use highwater_phrase::{Lang, files as text, grouped};
use highwater_protocol::sorting::{InsertAll, SharedSort};

use super::view::{Bar, Fill, Kind, Section, Segment, list, scale};

const RELATED: [&str; 6] = [
    "lag-zero",
    "effect-and-commit",
    "backpressure",
    "hot-key",
    "too-many-consumers",
    "deleted-unread",
];

/// Where every bar has its committed offset.
const COMMITTED_X: u8 = 20;

pub(crate) fn section(table: &Table, lang: Lang) -> Section {
    let source = match &*table.group {
        "" => "kafka-consumer-groups.sh --describe".into(),
        group => text::group(lang, group),
    };
    let mut section = Section::new(Kind::ConsumerGroup, source, &RELATED, lang);
    let mut rows: Vec<_> = table
        .rows
        .iter()
        .map(|((topic, number), row)| (format!("{topic}-{number}"), row))
        .collect();
    rows.sort_shared_by_key(|(_, row)| (Reverse(backlog(row)), row.lag() == Some(0)));
    let total = rows.iter().map(|(_, row)| backlog(row)).fold(0, u64::saturating_add);
    let max = rows.first().map_or(0, |(_, row)| backlog(row));
    let unknown = rows.iter().filter(|(_, row)| row.lag().is_none_or(|lag| lag < 0)).count();
    section.headline = match total {
        _ if unknown == rows.len() => text::lag_unknown(lang),
        _ if unknown > 0 => text::lag_partial(lang, grouped(total), unknown, rows.len()),
        0 => text::lag_zero(lang),
        _ => text::lag_total(lang, grouped(total)),
    };
    section.bars = rows.iter().map(|(name, row)| bar(name, row, max, lang)).collect();
    section.legend = text::group_legend(lang);

    if table.is_rebalancing {
        section.warn(text::rebalancing(lang));
    }
    let mut warn_of = |applies: fn(&Row) -> bool, sentence: fn(Lang, String) -> String| {
        let names = list(rows.iter().filter(|(_, row)| applies(row)).map(|(name, _)| name), lang);
        if !names.is_empty() {
            section.warn(sentence(lang, names));
        }
    };
    warn_of(|row| row.owner == Owner::Unassigned, text::unassigned);
    warn_of(|row| row.committed.is_none(), text::no_commit);
    warn_of(|row| row.end.is_none(), text::no_end);
    warn_of(|row| row.lag().is_some_and(|lag| lag < 0), text::negative_lag);
    if rows.len() - unknown > 1 && max / 3 > total - max {
        section.note(text::skewed(lang, &rows[0].0, grouped(max), grouped(total)));
    }
    let members: BTreeSet<_> = rows.iter().filter_map(|(_, row)| member(row)).insert_all();
    if table.idle > 0 {
        section.note(text::idle_members(lang, table.idle));
    } else if total > 0 && members.len() == rows.len() {
        section.note(text::one_each(lang));
    }
    section.background = [
        text::lag_definition,
        text::lag_not_done,
        text::lag_not_unread,
        text::lag_not_time,
        text::lag_not_durable,
    ]
    .map(|sentence| sentence(lang))
    .into();
    section
}

/// A negative lag does not cancel another partition's.
fn backlog(row: &Row) -> u64 {
    row.lag().and_then(|lag| lag.try_into().ok()).unwrap_or(0)
}

fn member(row: &Row) -> Option<&str> {
    if let Owner::Member(id) = &row.owner { Some(id) } else { None }
}

fn bar(name: &str, row: &Row, max: u64, lang: Lang) -> Bar {
    let [committed, end, lag] = [row.committed.map(i128::from), row.end.map(i128::from), row.lag()]
        .map(|value| value.map_or("?".into(), |value| value.to_string()));
    let mut description = text::group_row(lang, lag, committed, end);
    description.extend(member(row).map(|id| format!(" ({id})")));
    let below = Segment::new(0, COMMITTED_X, Fill::Below);
    let lag_end = COMMITTED_X + scale(backlog(row), max, 100 - COMMITTED_X);
    let segments = match (row.committed, row.end) {
        (None, _) => vec![Segment::new(0, 100, Fill::Unknown)],
        (_, None) => vec![below, Segment::new(COMMITTED_X, 100, Fill::Unknown)],
        _ => vec![below, Segment::new(COMMITTED_X, lag_end, Fill::Lag)],
    };
    Bar { name: name.into(), description, segments, mark: row.committed.map(|_| COMMITTED_X) }
}
