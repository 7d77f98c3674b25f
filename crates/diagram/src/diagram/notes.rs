//! The rows below the logs that give each record's transaction, key or age.

use highwater_messages::{Lang, capacity, marks};

use super::Diagram;
use super::canvas::{Canvas, when};
use super::text::{Line, text_width};
use crate::draw::{Style, key};
use crate::focus::RecordNote;
use crate::records::{RecordProperties, TransactionState};

/// A greater age is not given in seconds.
const SECONDS_MAX: u64 = 999;

impl Diagram<'_> {
    pub(super) fn transaction(&self, record: &str) -> Option<TransactionState> {
        self.applications?.transactions.get(record).copied()
    }
}

fn title(note: RecordNote, lang: Lang) -> String {
    match note {
        RecordNote::Transaction => marks::transaction(lang),
        RecordNote::Key => marks::key(lang),
        RecordNote::Age => marks::age(lang),
    }
}

pub(super) fn transaction_text(state: TransactionState, lang: Lang) -> String {
    match state {
        TransactionState::Open => marks::open(lang),
        TransactionState::Committed => marks::committed_transaction(lang),
        TransactionState::Aborted => marks::aborted(lang),
        TransactionState::Marker => marks::end_marker(lang),
    }
}

/// A note's text for one record, with its tone.
fn value(
    diagram: &Diagram<'_>,
    note: RecordNote,
    record: &RecordProperties,
) -> Option<(String, Style)> {
    let lang = diagram.locale.lang;
    Some(match note {
        RecordNote::Transaction => {
            let state = diagram.transaction(&record.name)?;
            (transaction_text(state, lang), when(state == TransactionState::Open, Style::Stalled))
        }
        RecordNote::Key => (record.key.as_deref()?.to_owned(), Style::None),
        RecordNote::Age if record.age / 1_000 <= SECONDS_MAX => {
            (marks::seconds(lang, record.age / 1_000), Style::None)
        }
        RecordNote::Age => (capacity::estimate(lang, record.age), Style::None),
    })
}

fn records<'a>(
    diagram: &Diagram<'a>,
) -> impl Iterator<Item = (&'a (u16, u32), &'a RecordProperties)> {
    diagram.applications.into_iter().flat_map(|snapshot| snapshot.records.iter())
}

/// The width that a column needs for its notes. An age gets the room of the greatest one, so that the columns stay.
pub(super) fn column_width(diagram: &Diagram<'_>) -> i32 {
    let lang = diagram.locale.lang;
    let widths = diagram.subject.focus.notes.iter().map(|note| match note {
        RecordNote::Transaction => {
            let states = diagram
                .applications
                .into_iter()
                .flat_map(|snapshot| snapshot.transactions.values());
            states
                .map(|state| text_width(&transaction_text(*state, lang), Style::Note))
                .max()
                .unwrap_or(0)
        }
        RecordNote::Age => text_width(&marks::seconds(lang, SECONDS_MAX), Style::Note),
        RecordNote::Key => {
            let keys = records(diagram).filter_map(|(_, record)| record.key.as_deref());
            keys.map(|key| text_width(key, Style::Note)).max().unwrap_or(0)
        }
    });
    widths.max().unwrap_or(0)
}

pub(super) fn describe(diagram: &Diagram<'_>) -> Vec<String> {
    let sentence = |note: &RecordNote| {
        let entries = records(diagram).filter_map(|(_, record)| {
            Some(format!("{} {}", record.name, value(diagram, *note, record)?.0))
        });
        let entries = Vec::from_iter(entries).join(", ");
        (!entries.is_empty()).then(|| format!("{}: {entries}", title(*note, diagram.locale.lang)))
    };
    diagram.subject.focus.notes.iter().filter_map(sentence).collect()
}

pub(super) fn draw(canvas: &mut Canvas<'_>) {
    let (diagram, columns) = (canvas.diagram, canvas.columns);
    let Some(first) = columns.partitions.first() else { return };
    let mut shapes = Vec::new();
    for (note, row) in diagram.subject.focus.notes.iter().zip(&canvas.frame.notes) {
        let (x, y) = (row.x + 8, row.centre().1);
        let name = Line::first(&[title(*note, diagram.locale.lang)], Style::Note, first.log.x - x);
        shapes.extend(name.map(|line| line.at(x, y)));
        for ((partition, offset), record) in records(diagram) {
            let Some(column) = columns.partition(*partition) else { continue };
            if let Some((cell, (text, tone))) =
                column.cell(*offset).zip(value(diagram, *note, record))
            {
                let line = Line::fit(&[text], Style::Note, column.window.pitch - 2);
                shapes.extend(line.map(|line| line.tone(tone).centred((cell.centre().0, y))));
            }
        }
    }
    if !canvas.frame.notes.is_empty() {
        canvas.part(key::NOTES, shapes);
    }
}
