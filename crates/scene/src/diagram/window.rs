//! Which offsets of a partition are drawn, and where.
//!
//! When a log does not fit, the window keeps the leader's log end, lost records and the end of every
//! other replica, and folds the offsets between them.

use std::collections::BTreeSet;

use super::Diagram;
use super::text::text_width;
use crate::build::TAIL;
use crate::draw::Style;
use crate::layout::Box4;
use crate::model::{Fate, LaneView, PartitionView, Span, WorkView};

/// The space between two records.
const GAP: i32 = 6;
/// The width of folded offsets.
const FOLD: i32 = 14;
/// The same in a detailed diagram, which shows their epochs.
const FOLD_DETAILED: i32 = 36;
/// A lost record stays in a moving window until the log has grown by so many records.
const LOSS_KEPT: u32 = 100;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Window {
    /// Ascending offsets, each with the left edge of its slot.
    slots: Vec<(u32, i32)>,
    /// Folded offsets, each with the middle of the fold.
    pub(super) folds: Vec<(Span, i32)>,
    /// The width of a slot.
    pub(super) pitch: i32,
    /// The width of a fold.
    pub(super) fold: i32,
    end: i32,
}

impl Window {
    pub(super) fn new(diagram: &Diagram<'_>, partition: &PartitionView, log: Box4) -> Window {
        let lanes = diagram.scene.brokers.iter().flat_map(|broker| &broker.lanes);
        let lanes: Vec<&LaneView> =
            lanes.map(AsRef::as_ref).filter(|lane| lane.partition == partition.id).collect();
        let lost = lanes
            .iter()
            .flat_map(|lane| &lane.cells)
            .filter(|cell| cell.fate == Fate::Lost && !diagram.is_detailed);
        let end = lanes
            .iter()
            .map(|lane| lane.leo)
            .chain(lost.map(|cell| cell.offset + 1))
            .chain(copied_ends(diagram, partition).map(|it| it + 1))
            .max()
            .unwrap_or(0);
        let least = least_pitch(diagram, &lanes, log);
        let fold = if diagram.is_detailed { FOLD_DETAILED } else { FOLD };
        let fits = |offsets: &BTreeSet<u32>| {
            offsets.len() <= TAIL as usize
                && offsets.len() as i32 * least + folds(offsets, end).len() as i32 * fold <= log.w
        };
        let fixed = diagram
            .offsets
            .filter(|span| lanes.iter().all(|lane| span.from <= lane.leo && lane.leo <= span.to));
        let spans =
            fixed.into_iter().flat_map(|span| [0, span.from].map(|from| from..span.to.max(end)));
        let fixed =
            spans.filter(|span| span.len() <= TAIL as usize).map(BTreeSet::from_iter).find(fits);
        let widest = if fixed.is_some() { least.max(72) } else { least };
        let offsets = fixed.or_else(|| of_whole_run(diagram).find(fits)).unwrap_or_else(|| {
            let wanted = match diagram.scene.pan.filter(|_| diagram.is_detailed) {
                Some(from) => from_chosen(
                    from.min(diagram.scene.span.to.saturating_sub(1)),
                    diagram.scene.span,
                ),
                None => by_importance(diagram, partition, &lanes),
            };
            let mut offsets = BTreeSet::new();
            for offset in wanted {
                if offsets.insert(offset) && offsets.len() > 1 && !fits(&offsets) {
                    offsets.remove(&offset);
                }
            }
            offsets
        });

        let folded = folds(&offsets, end);
        let room = log.w - folded.len() as i32 * fold;
        let pitch = (room / offsets.len().max(1) as i32).clamp(GAP + 2, widest);
        let x = |offset: u32| {
            let folds = folded.iter().filter(|span| span.from < offset).count() as i32;
            log.x + offsets.range(..offset).count() as i32 * pitch + folds * fold
        };
        Window {
            slots: offsets.iter().map(|offset| (*offset, x(*offset))).collect(),
            folds: folded.iter().map(|span| (*span, x(span.from) + fold / 2)).collect(),
            pitch,
            fold,
            end: x(u32::MAX),
        }
    }

    pub(super) fn offsets(&self) -> impl Iterator<Item = u32> {
        self.slots.iter().map(|(offset, _)| *offset)
    }

    pub(super) fn cell_width(&self) -> i32 {
        self.pitch - GAP
    }

    pub(super) fn cell_x(&self, offset: u32) -> Option<i32> {
        self.slots.iter().find(|slot| slot.0 == offset).map(|(_, x)| x + GAP / 2)
    }

    /// Where the records before an offset end. Of a fold, only its part that is wider than dots counts.
    pub(super) fn after(&self, offset: u32) -> i32 {
        let is_folded = self.folds.iter().any(|(fold, _)| fold.from < offset && offset < fold.to);
        self.edge(offset) + if is_folded { (self.fold - FOLD) / 2 } else { 0 }
    }

    /// The boundary between an offset and the one before it.
    pub(super) fn edge(&self, offset: u32) -> i32 {
        match self.folds.iter().find(|(fold, _)| (fold.from..fold.to).contains(&offset)) {
            Some((fold, x)) if fold.from == offset => x - self.fold / 2,
            Some((_, x)) => *x,
            None => self.cell_x(offset).map_or(self.end, |x| x - GAP / 2),
        }
    }
}

/// Windows with which the axis of a detailed diagram stands still: all offsets of the run, or those around
/// which something ends at any time.
fn of_whole_run(diagram: &Diagram<'_>) -> impl Iterator<Item = BTreeSet<u32>> {
    let scene = diagram.scene;
    let around = |skipped| -> BTreeSet<u32> {
        scene.focus.iter().flat_map(|span| (span.from..span.to).skip(skipped)).collect()
    };
    let ends = around(0);
    let covers_now = scene.near.iter().all(|span| ends.contains(&(span.to - 1)));
    let all = (scene.span.from..=scene.span.to).take(TAIL as usize + 1).collect();
    let applies = diagram.is_detailed && scene.pan.is_none() && covers_now;
    [all, ends, around(1)].into_iter().filter(move |_| applies)
}

/// The offsets from one that the user chose, and then those before it.
fn from_chosen(first: u32, all: Span) -> Vec<u32> {
    let before = (first.saturating_sub(TAIL).max(all.from)..first).rev();
    (first..all.to.min(first + TAIL)).chain(before).collect()
}

/// The narrowest slot in which the records' names can be read.
fn least_pitch(diagram: &Diagram<'_>, lanes: &[&LaneView], log: Box4) -> i32 {
    let cells = lanes.iter().flat_map(|lane| &lane.cells);
    let name = cells.map(|cell| text_width(&cell.name, Style::Strong)).max().unwrap_or(0);
    let least = match log.w {
        ..180 if !diagram.is_interactive => 18,
        _ if diagram.is_touch && !diagram.has_several_partitions() => diagram.target_size(),
        ..300 => 30,
        _ => 40,
    };
    (name + 4).clamp(least, 76) + GAP
}

/// The offsets below `end` that are left out.
fn folds(offsets: &BTreeSet<u32>, end: u32) -> Vec<Span> {
    let starts = [0].into_iter().chain(offsets.iter().map(|offset| offset + 1));
    let spans =
        starts.zip(offsets.iter().copied().chain([end])).map(|(from, to)| Span { from, to });
    spans.filter(|span| !span.is_empty()).collect()
}

/// The offsets worth drawing, most important first.
fn by_importance(
    diagram: &Diagram<'_>,
    partition: &PartitionView,
    lanes: &[&LaneView],
) -> Vec<u32> {
    let longest = lanes.iter().map(|lane| lane.leo).max().unwrap_or(0);
    let leader = lanes.iter().find(|lane| Some(lane.broker) == partition.leader);
    let end = leader.map_or(longest, |lane| lane.leo);
    let last = end.saturating_sub(1);
    let is_following = diagram.offsets.is_none();
    let cells = || {
        lanes
            .iter()
            .flat_map(|lane| &lane.cells)
            .chain(diagram.copied_cells(partition.id).flatten())
    };
    let lost = cells().filter(|cell| cell.scar || cell.fate == Fate::Lost).map(|cell| cell.offset);
    let lost: BTreeSet<u32> = lost.filter(|at| !is_following || at + LOSS_KEPT >= end).collect();

    let marked = cells().filter(|cell| diagram.marked == Some(&*cell.name));
    let mut wanted: Vec<u32> = marked.map(|cell| cell.offset).chain([last]).collect();
    wanted.extend(lost.first());
    if !diagram.copies().is_empty() {
        wanted.extend(skipped_and_repeated(diagram, partition, 1));
    }
    wanted.extend(copied_ends(diagram, partition));
    if !diagram.copies().is_empty() {
        wanted.extend(
            leader.into_iter().filter(|it| it.start > 0).flat_map(|it| [it.start - 1, it.start]),
        );
        wanted.extend(skipped_and_repeated(diagram, partition, 3));
    }
    if diagram.is_detailed {
        wanted.extend(lanes.iter().map(|lane| lane.hw.saturating_sub(1)));
    }
    // Only these show that records have vanished from every log, so they must not give way to older ones.
    wanted.extend(lost.range(longest..).take(3));
    // A picture that is held at a record shows losses and the ends of the other logs, rather than the latest writes.
    if diagram.marked.is_some() {
        wanted.extend(lost.iter().take(3));
    } else if is_following {
        wanted.extend([last.saturating_sub(1), last.saturating_sub(2)]);
    }
    wanted.extend(lanes.iter().filter_map(|lane| lane.leo.checked_sub(1)));
    wanted.extend(lost.iter().take(3));
    if !is_following {
        wanted.extend(partition.guide.map(|guide| guide.offset));
        let group = diagram.groups().flat_map(|(_, group)| &group.lanes);
        wanted.extend(group.filter(|lane| lane.partition == partition.id).map(|lane| lane.effect));
        wanted.extend(lanes.iter().map(|lane| lane.hw.saturating_sub(1)));
        let neighbours: Vec<u32> = wanted.iter().map(|offset| offset + 1).collect();
        wanted.extend(neighbours);
    }
    wanted.extend((1..TAIL).flat_map(|by| [last + by, last.saturating_sub(by)]));
    let known: BTreeSet<u32> = cells().map(|cell| cell.offset).collect();
    wanted.retain(|offset| *offset == last || known.contains(offset));
    // A short log leaves room for the offsets to come.
    let reach = diagram.offsets.map_or(u32::MAX, |span| span.to);
    wanted.extend(longest..reach.min(longest + TAIL));
    wanted
}

/// The last offset of each copy outside the ISR.
fn copied_ends(diagram: &Diagram<'_>, partition: &PartitionView) -> impl Iterator<Item = u32> {
    diagram.copied_cells(partition.id).filter_map(|cells| Some(cells.last()?.offset))
}

/// The last records that a group has skipped, and the last that it has processed twice.
fn skipped_and_repeated(
    diagram: &Diagram<'_>,
    partition: &PartitionView,
    count: usize,
) -> impl Iterator<Item = u32> {
    [WorkView::Never, WorkView::Done(2)].into_iter().flat_map(move |state| {
        let lanes = diagram
            .groups()
            .flat_map(|(_, group)| &group.lanes)
            .filter(|it| it.partition == partition.id);
        let work = lanes.flat_map(|it| &it.work).filter(|it| it.state == state);
        BTreeSet::from_iter(work.map(|it| it.offset)).into_iter().rev().take(count)
    })
}
