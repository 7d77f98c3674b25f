//! Explains a consumer group's offsets and lag.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use highwater_cluster_input::paste::blocks::group::{Owner, Row, Table};
use highwater_messages::{Lang, files as text, grouped};
use highwater_protocol::sorting::{InsertAll, SharedSort};

use super::view::{Bar, Fill, Kind, Section, Segment, list, scale};
use crate::ranking::Harm;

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

/// A smaller lag or offset shows no imbalance, since one poll takes up to 500 records.
const MIN_SKEWED: u64 = 1_000;

/// Whether one partition has three times as much as all others together.
pub(super) fn is_skewed(max: u64, others: u128) -> bool {
    max >= MIN_SKEWED && u128::from(max / 3) > others
}

/// The group with the largest lag comes first.
pub(super) fn sections(mut tables: Vec<&Table>, lang: Lang) -> impl Iterator<Item = Section> {
    tables.sort_shared_by_key(|table| Reverse(total_lag(table)));
    tables.into_iter().map(move |table| section(table, lang))
}

fn total_lag(table: &Table) -> u64 {
    table.rows.values().map(backlog).fold(0, u64::saturating_add)
}

fn section(table: &Table, lang: Lang) -> Section {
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
    let is_negative: fn(&Row) -> bool = |row| row.lag().is_some_and(|lag| lag < 0);
    rows.sort_shared_by_key(|(_, row)| {
        (!is_negative(row), Reverse(backlog(row)), row.lag() == Some(0))
    });
    let names = |applies: fn(&Row) -> bool| {
        let names = list(rows.iter().filter(|(_, row)| applies(row)).map(|(name, _)| name), lang);
        Some(names).filter(|names| !names.is_empty())
    };
    let (total, max) = (total_lag(table), table.rows.values().map(backlog).max().unwrap_or(0));
    section.harm = if total > 0 { Harm::Routine } else { Harm::None };
    let unknown = rows.iter().filter(|(_, row)| row.lag().is_none_or(|lag| lag < 0)).count();
    section.headline = match total {
        _ if let Some(names) = names(is_negative) => text::commit_beyond_end(lang, names),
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
    let mut warn_of = |harm, applies, sentence: fn(Lang, String) -> String| {
        names(applies).into_iter().for_each(|names| section.add(harm, sentence(lang, names)));
    };
    warn_of(Harm::Degraded, |row| row.owner == Owner::Unassigned, text::unassigned);
    warn_of(Harm::Degraded, |row| row.committed.is_none(), text::no_commit);
    warn_of(Harm::Degraded, |row| row.end.is_none(), text::no_end);
    warn_of(Harm::Loss, is_negative, text::negative_lag);
    let has_several = rows.len() - unknown > 1 && !is_negative(rows[0].1);
    if has_several && is_skewed(max, (total - max).into()) {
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
