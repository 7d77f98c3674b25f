//! Which offsets of a partition are drawn, and where.
//!
//! When a log does not fit, the window keeps the leader's log end, lost records and the end of every
//! other replica, and folds the offsets between them.

mod importance;

use highwater_protocol::sorting::InsertAll;
use std::collections::BTreeSet;

use super::Diagram;
use super::text::text_width;
use crate::build::TAIL;
use crate::draw::Style;
use crate::layout::Box4;
use crate::model::{Fate, LaneView, PartitionView, Span};
use importance::{by_importance, copied_ends};

/// The space between two records.
const GAP: i32 = 6;
const GAP_SLIM: i32 = 4;
/// The width of folded offsets.
const FOLD: i32 = 14;
/// The same in a detailed diagram, which shows their epochs.
const FOLD_DETAILED: i32 = 36;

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
    gap: i32,
    end: i32,
}

impl Window {
    pub(super) fn new(diagram: &Diagram<'_>, partition: &PartitionView, log: Box4) -> Window {
        let lanes: Vec<&LaneView> =
            diagram.aligned_scenes().flat_map(|scene| scene.replicas(partition.id)).collect();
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
        let gap = if diagram.is_slim() { GAP_SLIM } else { GAP };
        let least = least_cell_width(diagram, &lanes, log) + gap;
        let log = Box4 { w: log.w - free_width(diagram, log, least), ..log };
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
            spans.filter(|span| span.len() <= TAIL as usize).map(InsertAll::insert_all).find(fits);
        let widest = if fixed.is_some() { least.max(56) } else { least };
        let offsets = fixed.or_else(|| of_whole_run(diagram).find(fits)).unwrap_or_else(|| {
            let wanted = match diagram.scene.pan.filter(|_| diagram.is_detailed) {
                Some(from) => from_chosen(
                    from.min(diagram.scene.span.to.saturating_sub(1)),
                    diagram.scene.span,
                ),
                None => by_importance(diagram, partition, &lanes, (log.w / least).max(0) as u32),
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
            gap,
            end: x(u32::MAX),
        }
    }

    /// A window without records, for a column of the map.
    pub(super) fn empty(log: Box4) -> Window {
        Window {
            slots: Vec::new(),
            folds: Vec::new(),
            pitch: log.w.max(1),
            fold: FOLD,
            gap: GAP,
            end: log.right(),
        }
    }

    pub(super) fn offsets(&self) -> impl Iterator<Item = u32> {
        self.slots.iter().map(|(offset, _)| *offset)
    }

    pub(super) fn cell_width(&self) -> i32 {
        self.pitch - self.gap
    }

    pub(super) fn cell_x(&self, offset: u32) -> Option<i32> {
        self.slots.iter().find(|slot| slot.0 == offset).map(|(_, x)| x + self.gap / 2)
    }

    /// The left edges of the cells, and of further ones after the last offset as far as `right`.
    pub(super) fn cell_edges(&self, right: i32) -> impl Iterator<Item = i32> {
        let further = (self.end..=right - self.pitch).step_by(self.pitch as usize);
        self.slots.iter().map(|(_, x)| *x).chain(further).map(|x| x + self.gap / 2)
    }

    /// Where the records before an offset end. If that is within a fold, they end after its sign.
    pub(super) fn after(&self, offset: u32) -> i32 {
        let is_folded = self.folds.iter().any(|(fold, _)| fold.from < offset && offset < fold.to);
        self.edge(offset) + if is_folded { self.fold / 2 - 2 } else { 0 }
    }

    /// The boundary between an offset and the one before it.
    pub(super) fn edge(&self, offset: u32) -> i32 {
        match self.folds.iter().find(|(fold, _)| (fold.from..fold.to).contains(&offset)) {
            Some((fold, x)) if fold.from == offset => x - self.fold / 2,
            Some((_, x)) => *x,
            None => self.cell_x(offset).map_or(self.end, |x| x - self.gap / 2),
        }
    }
}

/// Windows with which the axis of a detailed diagram stands still: all offsets of the run, or those around
/// which something ends at any time.
fn of_whole_run(diagram: &Diagram<'_>) -> impl Iterator<Item = BTreeSet<u32>> {
    let scene = diagram.scene;
    let around = |skipped| -> BTreeSet<u32> {
        scene.focus.iter().flat_map(|span| (span.from..span.to).skip(skipped)).insert_all()
    };
    let ends = around(0);
    let covers_now = scene.near.iter().all(|span| ends.contains(&(span.to - 1)));
    let all = (scene.span.from..=scene.span.to).take(TAIL as usize + 1).insert_all();
    let applies = diagram.is_detailed && scene.pan.is_none() && covers_now;
    [all, ends, around(1)].into_iter().filter(move |_| applies)
}

/// The offsets from one that the user chose, and then those before it.
fn from_chosen(first: u32, all: Span) -> Vec<u32> {
    let before = (first.saturating_sub(TAIL).max(all.from)..first).rev();
    (first..all.to.min(first + TAIL)).chain(before).collect()
}

/// The width that stays free after the last offset, for the records that wait and for remarks.
fn free_width(diagram: &Diagram<'_>, log: Box4, pitch: i32) -> i32 {
    let subject = &diagram.subject;
    // A figure keeps its columns if it is narrow, or if they hold its whole run.
    let can_spare =
        diagram.offsets.is_none_or(|span| log.w >= 300 && span.len() as i32 > log.w / pitch);
    // A script's captions name its records, so it keeps three columns.
    let can_spare = can_spare && (subject.has_traffic || log.w >= 4 * pitch + FOLD);
    if diagram.has_several_partitions() {
        0
    } else if subject.producer && can_spare && !diagram.is_detailed {
        if log.w < 300 { pitch } else { (log.w / 4).min(3 * pitch) }
    } else if subject.elr {
        super::membership::ELR_WIDTH
    } else {
        0
    }
}

/// The narrowest cell in which the records' names can be read.
fn least_cell_width(diagram: &Diagram<'_>, lanes: &[&LaneView], log: Box4) -> i32 {
    let cells = lanes.iter().flat_map(|lane| &lane.cells);
    // A label can lose its `#`, so that the columns stay when labels get a second letter.
    let name = cells
        .map(|cell| text_width(super::records::short_name(&cell.name), Style::Strong))
        .max()
        .unwrap_or(0);
    let name = name.max(super::notes::column_width(diagram) - GAP);
    let least = match log.w {
        _ if diagram.is_slim() && diagram.is_interactive => 27,
        ..180 if !diagram.is_interactive => 18,
        _ if diagram.is_touch && !diagram.has_several_partitions() => diagram.target_size(),
        ..300 => 30,
        _ => 40,
    };
    (name + if diagram.is_slim() { 2 } else { 4 }).clamp(least, 76)
}

/// The offsets below `end` that are left out.
fn folds(offsets: &BTreeSet<u32>, end: u32) -> Vec<Span> {
    let starts = [0].into_iter().chain(offsets.iter().map(|offset| offset + 1));
    let spans =
        starts.zip(offsets.iter().copied().chain([end])).map(|(from, to)| Span { from, to });
    spans.filter(|span| !span.is_empty()).collect()
}
