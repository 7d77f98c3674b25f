//! Ranks the offsets of a log that does not fit. Two aligned runs get the same ranking.

use highwater_protocol::sorting::InsertAll;
use std::collections::BTreeSet;

use crate::build::TAIL;
use crate::diagram::Diagram;
use crate::model::{Fate, GroupLane, LaneView, PartitionView, RoleView, WorkView};
use crate::records::TransactionState::Aborted;

/// A lost record stays in a moving window until the log has grown by so many records.
const LOSS_KEPT: u32 = 100;

/// The offsets worth drawing, most important first, in a window with room for about `slots` of them.
pub(super) fn by_importance(
    diagram: &Diagram<'_>,
    partition: &PartitionView,
    lanes: &[&LaneView],
    slots: u32,
) -> Vec<u32> {
    let longest = lanes.iter().map(|lane| lane.leo).max().unwrap_or(0);
    let ends = descending(diagram.aligned_scenes().map(|scene| scene.log_end(partition.id)));
    let end = ends[0];
    let last = end.saturating_sub(1);
    let is_following = diagram.offsets.is_none();
    let cells = || {
        lanes
            .iter()
            .flat_map(|lane| &lane.cells)
            .chain(diagram.copied_cells(partition.id).flatten())
    };
    let lost = cells().filter(|cell| cell.scar || cell.fate == Fate::Lost).map(|cell| cell.offset);
    let lost: BTreeSet<u32> = lost.filter(|at| !is_following || at + LOSS_KEPT >= end).insert_all();

    let marked = cells().filter(|cell| diagram.marked == Some(&*cell.name));
    let chosen = diagram.aligned_scenes().filter_map(|scene| scene.pan);
    let marked: BTreeSet<u32> = marked.map(|cell| cell.offset).chain(chosen).insert_all();
    // The first marked offset has a fixed number of columns before it, so that it stays in place while the logs grow.
    let anchor = marked.first().copied();
    let first = anchor.map(|offset| offset.saturating_sub((slots / 3).max(1)));
    let mut wanted = Vec::from_iter(marked.iter().copied());
    wanted.extend(first.zip(anchor).into_iter().flat_map(|(first, anchor)| (first..anchor).rev()));
    wanted.extend(ends.iter().map(|end| end.saturating_sub(1)));
    wanted.extend(lost.first());
    let aborted = cells().filter(|cell| diagram.transaction(&cell.name) == Some(Aborted));
    if !is_following || !diagram.subject.has_traffic {
        wanted.extend(descending(aborted.map(|cell| cell.offset)).first());
    }
    if !diagram.copies().is_empty() {
        wanted.extend(skipped_and_repeated(diagram, partition, 1));
    }
    wanted.extend(copied_ends(diagram, partition));
    if !diagram.copies().is_empty() {
        let leaders = diagram.aligned_scenes().filter_map(|scene| scene.leader(partition.id));
        let starts = descending(leaders.map(|lane| lane.start).filter(|start| *start > 0));
        wanted.extend(starts.into_iter().flat_map(|start| [start - 1, start]));
        wanted.extend(skipped_and_repeated(diagram, partition, 3));
    }
    if diagram.is_detailed {
        wanted.extend(lanes.iter().map(|lane| lane.hw.saturating_sub(1)));
    }
    // Only these show that records have vanished from every log, so they must not give way to older ones.
    wanted.extend(lost.range(longest..).take(3));
    // A picture that is held at a record shows losses and the ends of the other logs, rather than the latest writes.
    if anchor.is_some() {
        wanted.extend(lost.iter().take(3));
    } else if is_following {
        wanted.extend([last.saturating_sub(1), last.saturating_sub(2)]);
    }
    wanted.extend(descending(lanes.iter().filter_map(|lane| lane.leo.checked_sub(1))));
    wanted.extend(lost.iter().take(3));
    if !is_following {
        let views = diagram.aligned_scenes().flat_map(|scene| &scene.partitions);
        let guides = views.filter(|view| view.id == partition.id).filter_map(|view| view.guide);
        wanted.extend(descending(guides.map(|guide| guide.offset)));
        wanted.extend(descending(group_lanes(diagram, partition).map(|lane| lane.effect)));
        let shown = lanes
            .iter()
            .filter(|lane| diagram.shows_own_watermarks() || lane.role == RoleView::Leader);
        wanted.extend(descending(shown.map(|lane| lane.hw.saturating_sub(1))));
        let neighbours: Vec<u32> = wanted.iter().map(|offset| offset + 1).collect();
        wanted.extend(neighbours);
    }
    // Two runs seldom end at the same offset, and a column that only one fills would look like a further loss.
    let compares_one_record =
        is_following && diagram.aligned.is_some() && diagram.copies().is_empty();
    if let Some(anchor) = anchor.filter(|_| compares_one_record) {
        wanted
            .retain(|offset| *offset < anchor || marked.contains(offset) || lost.contains(offset));
    }
    match anchor {
        Some(anchor) => wanted.extend(anchor..anchor + TAIL),
        None => wanted.extend((1..TAIL).flat_map(|by| [last + by, last.saturating_sub(by)])),
    }
    let known: BTreeSet<u32> = cells().map(|cell| cell.offset).insert_all();
    // A record that was deleted unread has no cell, and its place in the group's lag is the point.
    let marks = diagram.work_marks();
    let start = diagram.scene.leader(partition.id).map_or(0, |lane| lane.start);
    let committed = group_lanes(diagram, partition).filter_map(|lane| lane.committed);
    let unread = committed.filter(|_| !is_following).flat_map(|offset| (offset..start).take(2));
    let own = marks.iter().filter(|mark| mark.partition == partition.id && !is_following);
    let known: BTreeSet<u32> =
        known.into_iter().chain(own.map(|mark| mark.offset)).chain(unread).insert_all();
    wanted.retain(|offset| *offset == last || marked.contains(offset) || known.contains(offset));
    // A short log leaves room for the offsets to come.
    let reach = diagram.offsets.map_or(u32::MAX, |span| span.to);
    wanted.extend(longest..reach.min(longest + TAIL));
    wanted
}

/// Distinct offsets in an order that does not depend on which run they come from.
fn descending(offsets: impl Iterator<Item = u32>) -> Vec<u32> {
    offsets.insert_all::<BTreeSet<u32>>().into_iter().rev().collect()
}

/// The last offset of each copy outside the ISR.
pub(super) fn copied_ends(
    diagram: &Diagram<'_>,
    partition: &PartitionView,
) -> impl Iterator<Item = u32> {
    descending(diagram.copied_cells(partition.id).filter_map(|cells| Some(cells.last()?.offset)))
        .into_iter()
}

/// The last records that a group has skipped, and the last that it has processed twice.
fn skipped_and_repeated(
    diagram: &Diagram<'_>,
    partition: &PartitionView,
    count: usize,
) -> impl Iterator<Item = u32> {
    [WorkView::Never, WorkView::Done(2)].into_iter().flat_map(move |state| {
        let lanes = group_lanes(diagram, partition);
        let work = lanes.flat_map(|it| &it.work).filter(|it| it.state == state);
        work.map(|it| it.offset).insert_all::<BTreeSet<u32>>().into_iter().rev().take(count)
    })
}

/// How far each consumer group of either run is in a partition.
fn group_lanes<'a>(
    diagram: &Diagram<'a>,
    partition: &PartitionView,
) -> impl Iterator<Item = &'a GroupLane> {
    let others = diagram.aligned.into_iter().flat_map(|other| {
        other.group.as_deref().into_iter().chain(other.groups.iter().map(|added| &added.view))
    });
    let groups = diagram.groups().map(|(_, group)| group).chain(others);
    groups.flat_map(|group| &group.lanes).filter(|lane| lane.partition == partition.id)
}
