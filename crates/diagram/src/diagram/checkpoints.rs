//! A replica's entries in its broker's checkpoint files, at the bottom of the card.

use highwater_messages::{marks, picture};

use super::canvas::{Canvas, rect};
use super::columns::Column;
use super::text::{LINE, Line, text_width};
use super::{Added, Diagram};
use crate::draw::{Shape, Style};
use crate::layout::Box4;
use crate::model::LaneView;

/// The width of an entry beyond its text, with the gap after it.
const ENTRY_MARGIN: i32 = 10;

struct File {
    /// The name on disk, and shorter ones.
    names: [String; 3],
    /// Each entry with the colour of its epoch.
    entries: Vec<(String, Style)>,
}

impl File {
    fn entries_width(&self) -> i32 {
        self.entries.iter().map(|(text, _)| text_width(text, Style::Strong) + ENTRY_MARGIN).sum()
    }
}

fn files(diagram: &Diagram<'_>, added: Added, lane: &LaneView) -> Vec<File> {
    let (lang, mut files) = (diagram.locale.lang, Vec::new());
    if added.epoch_checkpoint {
        let entries = match lane.epochs.as_deref() {
            None => vec![(picture::no_file(lang), Style::None)],
            Some([]) => vec![(picture::no_entry(lang), Style::None)],
            Some(rows) => rows
                .iter()
                .map(|row| {
                    (
                        format!("{}→{}", row.epoch, row.span.from),
                        diagram.hue(row.epoch, lane.first_epoch),
                    )
                })
                .collect(),
        };
        files.push(File {
            names: [
                "leader-epoch-checkpoint".to_owned(),
                picture::epoch_file(lang),
                marks::file(lang),
            ],
            entries,
        });
    }
    if added.high_watermark_checkpoint {
        let offset = diagram
            .applications
            .and_then(|snapshot| snapshot.checkpoints.get(&(lane.broker, lane.partition)));
        let entry = match offset.zip(lane.name.rsplit_once('-')) {
            Some((offset, (topic, partition))) => format!("{topic} {partition} {offset}"),
            None => picture::no_entry(lang),
        };
        let names = [
            "replication-offset-checkpoint".to_owned(),
            picture::watermark_file(lang),
            marks::file(lang),
        ];
        files.push(File { names, entries: vec![(entry, Style::None)] });
    }
    files
}

pub(super) fn describe(diagram: &Diagram<'_>) -> Vec<String> {
    let mut sentences = Vec::new();
    for lane in diagram.scene.brokers.iter().flat_map(|broker| &broker.lanes) {
        for File { names: [name, ..], entries } in files(diagram, diagram.added(), lane) {
            let entries = Vec::from_iter(entries.into_iter().map(|(text, _)| text)).join(", ");
            sentences.push(format!(
                "{}, {}, {name}: {entries}",
                diagram.locale.broker(lane.broker),
                lane.name
            ));
        }
    }
    sentences
}

pub(super) fn draw(canvas: &mut Canvas<'_>, lane: &LaneView, column: &Column) -> Vec<Shape> {
    let across =
        if canvas.diagram.has_several_partitions() { column.area } else { canvas.frame.card };
    let mut row =
        Box4 { x: across.x + 8, y: column.area.bottom() - 1, w: across.w - 8, h: LINE - 1 };
    let mut shapes = Vec::new();
    let (diagram, added) = (canvas.diagram, canvas.columns.added);
    for (index, mut file) in files(diagram, added, lane).into_iter().enumerate() {
        // All replicas use the same name, so that their entries line up.
        let longest = diagram
            .scene
            .replicas(lane.partition)
            .map(|other| files(diagram, added, other)[index].entries_width())
            .max();
        let name = Line::first(&file.names, Style::Note, row.w - longest.unwrap_or(0))
            .or_else(|| Line::first(&file.names[2..], Style::Note, row.w));
        let room = name.as_ref().map_or(0, |name| row.w - name.width());
        // The oldest entries make room for the newest.
        while room < file.entries_width() && file.entries.len() > 2 {
            file.entries.remove(0);
            file.entries[0] = ("…".to_owned(), Style::None);
            canvas.omits_details = true;
        }
        match name.filter(|_| file.entries_width() <= room) {
            Some(name) => shapes.extend(line(name, file.entries, row)),
            None => canvas.omits_details = true,
        }
        row = row.down(LINE);
    }
    shapes
}

fn line(name: Line, entries: Vec<(String, Style)>, row: Box4) -> Vec<Shape> {
    let (mut x, y) = (row.x + name.width() + 2, row.centre().1);
    let mut shapes = vec![name.at(row.x, y)];
    for (text, hue) in entries {
        let Some(entry) = Line::first(&[text], Style::Strong, row.w) else { continue };
        let area = Box4 { x, w: entry.width() + ENTRY_MARGIN - 3, ..row };
        shapes.push(rect([Style::Peer], area, 2));
        shapes.extend(
            (hue != Style::None).then(|| rect([Style::Epoch, hue], Box4 { w: 3, ..area }, 1)),
        );
        shapes.push(entry.at(x + 5, y));
        x = area.right() + 3;
    }
    shapes
}
