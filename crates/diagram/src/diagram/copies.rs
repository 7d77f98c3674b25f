//! The cards of remote storage and of the other cluster of a pair.

use highwater_engine::capacity::Amount;
use highwater_engine::mirror::Site;
use highwater_engine::pair::MirrorState;
use highwater_messages::{Lang, capacity, mirror, picture, tiers};

use super::canvas::{Canvas, class, rect, when};
use super::columns::Column;
use super::frame::HEADING;
use super::text::{LINE, Line};
use super::{Diagram, records};
use crate::copies::{CopyRow, Holder};
use crate::draw::{Shape, Style, key};
use crate::layout::Box4;
use crate::model::Cell;

impl<'a> Diagram<'a> {
    pub(super) fn copies(&self) -> &'a [CopyRow] {
        self.applications.map_or(&[], |it| &it.copies)
    }

    /// Two pictures of a pair have no room for the consumers' cards. The group's row stays.
    #[must_use]
    pub fn one_of_two(mut self) -> Self {
        if self.copies().iter().any(|it| it.holder != Holder::RemoteStorage) {
            self.subject.members.clear();
        }
        self
    }

    /// Wordings of the group's offsets in both clusters, the longest first.
    pub(super) fn mirrored_offsets(&self, partition: u16) -> Option<Vec<String>> {
        let (it, lang) = (self.applications?.mirrored_offsets.get(&partition)?, self.locale.lang);
        let long = match (it.target, it.checkpoint) {
            (Some(target), _) => {
                it.source.map(|source| mirror::offset_synced(lang, source.0, target.0))
            }
            (None, Some(it)) => Some(mirror::offset_translated(lang, it.source.0, it.target.0)),
            (None, None) => it.source.map(|it| mirror::offset_in_source(lang, it.0)),
        };
        let short = it
            .target
            .map_or_else(|| mirror::offset_none(lang), |it| mirror::offset_committed(lang, it.0));
        Some(long.into_iter().chain([short]).collect())
    }

    pub(super) fn is_remote(&self, partition: u16, offset: u32) -> bool {
        self.copies()
            .iter()
            .filter(|it| it.holder == Holder::RemoteStorage)
            .flat_map(|it| it.cells(partition))
            .any(|it| it.offset == offset)
    }

    /// The cells of each copy, in this run and in the one that it is aligned with.
    pub(super) fn copied_cells(&self, partition: u16) -> impl Iterator<Item = &'a [Cell]> {
        let others = self.aligned.into_iter().flat_map(|other| &other.copies);
        self.copies().iter().chain(others).map(move |row| row.cells(partition))
    }
}

impl CopyRow {
    /// The room above the card, where MirrorMaker's state is.
    pub(super) fn heading_height(&self) -> i32 {
        if self.holder == Holder::RemoteStorage { 0 } else { HEADING }
    }

    fn cells(&self, partition: u16) -> &[Cell] {
        self.lanes.iter().find(|(id, _)| *id == partition).map_or(&[], |(_, cells)| cells)
    }

    /// Wordings of its name and of its state, the longest first.
    fn label(&self, lang: Lang) -> [Vec<String>; 2] {
        match self.holder {
            Holder::RemoteStorage => [
                vec![tiers::storage(lang), tiers::storage_short(lang)],
                Vec::from_iter(self.is_down.then(|| tiers::unreachable(lang))),
            ],
            Holder::Cluster { site, has_leader, replicas, min_isr, .. } => {
                let state = match (self.is_down, has_leader) {
                    (true, _) => vec![mirror::down(lang)],
                    (false, false) => vec![mirror::no_leader(lang)],
                    (false, true) => vec![
                        format!("RF {replicas} · min ISR {min_isr}"),
                        format!("RF {replicas} · min {min_isr}"),
                        format!("RF {replicas}"),
                    ],
                };
                [vec![mirror::title(lang, site)], state]
            }
        }
    }

    /// Wordings of MirrorMaker's state, with their tone.
    fn heading(&self, lang: Lang) -> Option<([String; 3], Style)> {
        let Holder::Cluster { site, mirror: state, backlog, .. } = self.holder else { return None };
        let name = if site == Site::Target { "↓ MirrorMaker" } else { "↑ MirrorMaker" };
        let (text, tone) =
            (mirror::state(lang, state), when(state != MirrorState::Copying, Style::Stalled));
        let (count, tone) = match backlog.missing.number() {
            0 if backlog.lag == Amount::Bytes(0) => (capacity::no_lag(lang), tone),
            0 => (capacity::mirror_behind(lang, backlog.lag), tone),
            _ => (capacity::missing_in_target(lang, backlog.missing), Style::Bad),
        };
        let short = if tone == Style::Stalled { &text } else { &count };
        Some((
            [format!("{name} · {text} · {count}"), format!("{name} · {short}"), short.clone()],
            tone,
        ))
    }
}

pub(super) fn draw(canvas: &mut Canvas<'_>) {
    let (diagram, frame, columns) = (canvas.diagram, canvas.frame, canvas.columns);
    for ((row, area), key) in diagram.copies().iter().zip(&frame.copies).zip(key::COPIES..) {
        let mut shapes = vec![rect([Style::Card, when(row.is_down, Style::Off)], frame.card, 4)];
        if let Some((wordings, tone)) = row.heading(diagram.locale.lang) {
            let line = Line::fit(&wordings, Style::Strong, area.w - 8)
                .map(|it| it.tone(tone).at(area.x + 4, area.y - HEADING / 2));
            canvas.part(key::MIRROR, Vec::from_iter(line));
        }
        // It has no power button, so its name has that room too.
        shapes.extend(label(
            diagram,
            row,
            Box4 { x: area.x + 8, w: columns.label.right() - area.x - 8, ..columns.label },
        ));
        shapes.extend(
            columns.partitions.iter().map(|it| {
                Shape::group(it.partition.into(), class([]), (0, 0), log(diagram, row, it))
            }),
        );
        canvas.part(key, vec![Shape::group(0, class([Style::Row]), (0, area.y), shapes)]);
    }
}

fn label(diagram: &Diagram<'_>, row: &CopyRow, area: Box4) -> Vec<Shape> {
    let [names, states] = row.label(diagram.locale.lang);
    let Some(name) = Line::fit(&names, Style::Strong, area.w) else { return Vec::new() };
    let (x, half) = if area.h >= 2 * LINE && !states.is_empty() {
        (area.x, LINE / 2)
    } else {
        (area.x + name.width() + 4, 0)
    };
    let state = Line::first(&states, Style::Note, area.right() - x)
        .map(|it| it.tone(when(row.is_down, Style::Bad)).at(x, area.centre().1 + half));
    [name.at(area.x, area.centre().1 - half)].into_iter().chain(state).collect()
}

fn log(diagram: &Diagram<'_>, row: &CopyRow, column: &Column) -> Vec<Shape> {
    let cells = row.cells(column.partition);
    let folds = column
        .window
        .folds
        .iter()
        .filter(|(fold, _)| cells.iter().any(|it| (fold.from..fold.to).contains(&it.offset)));
    let dots = folds.map(|(_, x)| records::dots((*x, column.log.centre().1)));
    let tiles = cells.iter().filter_map(|cell| {
        let area = column.cell(cell.offset)?;
        // Another cluster's epochs have nothing to do with this one's.
        let hue =
            when(row.holder == Holder::RemoteStorage, diagram.hue(cell.epoch, column.first_epoch));
        let (own, state) = (records::tile_area(cell, area), records::state(diagram, cell));
        let shapes = cell
            .scar
            .then(|| records::replaced(own))
            .into_iter()
            .chain(records::tile(own, state, hue, false))
            .chain(records::name(&cell.name, own, state));
        Some(Shape::group(
            cell.offset,
            class([Style::Record, when(diagram.marked == Some(&*cell.name), Style::Changed)]),
            (area.x, area.y),
            shapes.collect(),
        ))
    });
    dots.chain(tiles).chain(covered_note(diagram, row, column)).collect()
}

/// Names the first missing record whose offset another one has taken.
fn covered_note(diagram: &Diagram<'_>, row: &CopyRow, column: &Column) -> Option<Shape> {
    let (_, cell) = row.covered.iter().find(|(partition, _)| *partition == column.partition)?;
    let x = column.window.after(row.cells(column.partition).last()?.offset + 1) + 6;
    let wordings = [picture::missing(diagram.locale.lang, &cell.name), format!("{} ✗", cell.name)];
    let line = Line::first(&wordings, Style::Strong, column.log.right() - x)?;
    Some(line.tone(Style::Bad).at(x, column.log.centre().1))
}

pub(super) fn describe(diagram: &Diagram<'_>) -> impl Iterator<Item = String> {
    diagram.copies().iter().map(|row| {
        let label =
            row.label(diagram.locale.lang).into_iter().filter_map(|it| it.into_iter().next());
        let ends = row.lanes.iter().filter_map(|(_, cells)| {
            Some(format!(
                "… {}",
                cells.iter().rfind(|it| it.fate == crate::model::Fate::Here)?.name
            ))
        });
        Vec::from_iter(
            label.chain(ends).chain(row.heading(diagram.locale.lang).map(|([text, ..], _)| text)),
        )
        .join(", ")
    })
}
