//! Which of the producer's records are drawn, and where.
//!
//! Records stand in the order of writing. Each is above its offset, or above the log end until it has one, and moves to the
//! right if an earlier record has that column. Above a ruler of offsets, they stand in the order of their offsets, and a record
//! that failed without one stands last. One whose offset another record has taken is drawn only while the producer holds it, or
//! while the sentence names it.
//! A script leaves out a record that would stand above another one.

use highwater_messages::traffic_number;

use super::status;
use crate::diagram::Diagram;
use crate::diagram::columns::Column;
use crate::layout::Box4;
use crate::writes::{WriteState, WriteView, Writes};

/// A figure shows so many acknowledged records of steady traffic. Its animation repeats them in every step.
const ACKED_TRAFFIC_IN_FIGURE: usize = 3;

/// A record, and the index of the column that it asks for.
type Claim<'a> = (&'a WriteView, usize);

/// The records of a partition with their places in `row`, from left to right.
pub(super) fn of<'a>(
    diagram: &Diagram<'_>,
    writes: &'a Writes,
    column: &Column,
    row: Box4,
) -> Vec<(&'a WriteView, Box4)> {
    let window = &column.window;
    let edges: Vec<i32> = window.cell_edges(column.log.right()).filter(|x| *x >= row.x).collect();
    let mut claims = choose(diagram, writes, column, &edges, edges.len());
    // The last column is for the number of the records that are left out.
    let held = claims.iter().filter(|(write, _)| write.state.is_held()).count() as u32;
    let is_counted = (2..writes.held).contains(&held) && !diagram.has_several_partitions();
    let count = edges.len() - usize::from(is_counted);
    if is_counted {
        claims = choose(diagram, writes, column, &edges, count);
    }
    let place = |index: usize| Box4 { x: edges[index], w: window.cell_width(), ..row };
    if !diagram.is_compact && (diagram.offsets.is_some() || !diagram.subject.has_traffic) {
        let log_end = window.after(diagram.scene.log_end(column.partition));
        let is_true = |(write, index): &Claim<'_>| {
            let has_offset = !is_replaced(diagram, write) || is_named_loss(diagram, write);
            let own = write.offset.filter(|_| has_offset);
            edges.get(*index).is_some_and(|x| {
                log_end <= *x || own.and_then(|offset| window.cell_x(offset)) == Some(*x)
            })
        };
        return settle(&claims)
            .filter(is_true)
            .map(|(write, index)| (write, place(index)))
            .collect();
    }
    let latest = count - claims.len()..;
    settle(&claims)
        .zip(latest)
        .map(|((write, index), latest)| (write, place(index.min(latest))))
        .collect()
}

/// Whether the leader has another record at this record's offset.
pub(super) fn is_replaced(diagram: &Diagram<'_>, write: &WriteView) -> bool {
    let mut cells = diagram.scene.leader(write.partition).into_iter().flat_map(|lane| &lane.cells);
    cells.any(|cell| Some(cell.offset) == write.offset && cell.name != write.name)
}

/// Whether another record has taken the offset of one that the producer will not send again.
fn is_superseded(diagram: &Diagram<'_>, write: &WriteView) -> bool {
    (write.is_lost || !write.state.is_held()) && is_replaced(diagram, write)
}

/// A lost record that the sentence names stands above its offset, in place of the one that has that offset now.
fn is_named_loss(diagram: &Diagram<'_>, write: &WriteView) -> bool {
    !diagram.is_compact && diagram.marks(write) && (write.is_lost || is_superseded(diagram, write))
}

/// Whether only the producer's status names a record. Past the log's end, it would seem to have the next offset.
pub(super) fn is_overtaken(diagram: &Diagram<'_>, write: &WriteView) -> bool {
    !diagram.is_compact && is_superseded(diagram, write) && !diagram.marks(write)
}

/// The records for the first `count` columns, in the order of writing.
fn choose<'a>(
    diagram: &Diagram<'_>,
    writes: &'a Writes,
    column: &Column,
    edges: &[i32],
    count: usize,
) -> Vec<Claim<'a>> {
    let is_named_loss = |write: &WriteView| is_named_loss(diagram, write);
    let in_partition = || writes.records.iter().filter(|write| write.partition == column.partition);
    let taken = in_partition().find(|write| is_named_loss(write)).and_then(|write| write.offset);
    let is_overtaken = |write: &WriteView| is_overtaken(diagram, write);
    let has_place = |it: &&WriteView| {
        (taken.is_none() || it.offset != taken || is_named_loss(it)) && !is_overtaken(it)
    };
    let records = || in_partition().filter(has_place);
    let own_column =
        |write: &WriteView| edges.binary_search(&column.window.cell_x(write.offset?)?).ok();
    let log_end = diagram.scene.log_end(column.partition);
    let order = |write: &WriteView| {
        let has_no_column = write.state.has_failed() && write.offset.is_none()
            || is_replaced(diagram, write) && !is_named_loss(write);
        let offset = write.offset.filter(|_| !has_no_column).unwrap_or(u32::MAX);
        if diagram.is_compact { (false, 0, write.id) } else { (has_no_column, offset, write.id) }
    };
    let claim = |write: &'a WriteView| {
        let offset = if diagram.is_compact {
            records().skip_while(|other| other.id < write.id).find_map(|other| other.offset)
        } else {
            write.offset.filter(|_| !order(write).0)
        };
        let offset = offset.unwrap_or(log_end);
        let edge = column.window.edge(offset);
        (write, edges.partition_point(|x| *x < edge))
    };
    let held = || records().filter(|write| write.state.is_held());
    let is_in_no_log =
        |write: &&WriteView| write.state.has_failed() || write.is_lost && write.offset.is_none();
    // A figure is short enough to keep every failure in view.
    let recent = if diagram.offsets.is_some() { usize::MAX } else { count };
    let finished = records().rev().filter(|write| !write.state.is_held());
    let failed = finished.take(recent).filter(is_in_no_log);
    let is_routine = |write: &WriteView| {
        write.state == WriteState::Acked && !write.is_lost && traffic_number(&write.name).is_some()
    };
    let newest_omitted = records()
        .rev()
        .filter(|write| is_routine(write))
        .nth(ACKED_TRAFFIC_IN_FIGURE / diagram.scene.partitions.len())
        .filter(|_| diagram.offsets.is_some());
    let is_omitted = |write: &WriteView| {
        newest_omitted.is_some_and(|newest| write.id <= newest.id) && is_routine(write)
    };
    let drawn = records().filter(|write| own_column(write).is_some() && !is_omitted(write));

    let subject = status::subject(diagram, writes)
        .filter(|it| it.partition == column.partition && !is_overtaken(it));
    let needed =
        [subject, held().next(), failed.clone().next(), drawn.clone().find(|write| write.is_lost)];
    let mut claims: Vec<Claim<'a>> = Vec::new();
    let add = |claims: &mut Vec<Claim<'a>>, write: &'a WriteView| {
        let index = claims.binary_search_by_key(&order(write), |(other, _)| order(other)).err();
        index.filter(|_| claims.len() < count).inspect(|index| claims.insert(*index, claim(write)))
    };
    for write in needed.into_iter().flatten() {
        add(&mut claims, write);
    }
    // Another record must not push the marked one aside, or any beyond the last column.
    let limits = |claims: &[Claim<'a>]| {
        let marked = settle(claims).find(|(write, _)| diagram.marks(write));
        let end = settle(claims).last().map_or(0, |(_, index)| index + 1);
        (marked.map(|(_, index)| index), end.max(count))
    };
    let kept = limits(&claims);
    for write in drawn.chain(held().take(count)).chain(failed) {
        if let Some(index) = add(&mut claims, write)
            && limits(&claims) != kept
        {
            claims.remove(index);
        }
    }
    claims
}

/// Gives each record the column that it asks for, or the next free one.
fn settle<'a>(claims: &[Claim<'a>]) -> impl Iterator<Item = Claim<'a>> {
    claims.iter().scan(0, |free, &(write, asked)| {
        let index = asked.max(*free);
        *free = index + 1;
        Some((write, index))
    })
}
