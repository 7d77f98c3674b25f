//! The producer's lane: the records that it holds, and what it was told about the others.

mod places;
mod status;
mod tiles;

use std::borrow::Cow;

use highwater_engine::Node;
use highwater_messages::{caption, picture};

use super::canvas::{Canvas, application_icon, class, rect, when};
use super::target::{PictureTerm, TargetKind};
use super::text::{LINE, Line};
use super::{Diagram, progress, records};
use crate::draw::{Shape, Style, key};
use crate::layout::Box4;
use crate::writes::{WriteView, Writes};
use status::Status;
pub(super) use tiles::legend;

/// The height of a lane that has its text above its records.
const TWO_LINES: i32 = 46;

/// The least height of the lane, and the height at which it leaves nothing out.
pub(super) fn heights(diagram: &Diagram<'_>, card_width: i32) -> (i32, i32) {
    if !diagram.subject.producer {
        return (0, 0);
    }
    let least = if diagram.is_interactive { diagram.target_size() } else { LINE + 4 };
    (least, if needs_two_lines(diagram, card_width) { TWO_LINES } else { least })
}

/// Whether the text needs a line of its own: for the name of an error, or because the logs take the whole width.
fn needs_two_lines(diagram: &Diagram<'_>, card_width: i32) -> bool {
    !diagram.is_compact
        && !diagram.is_map
        && (diagram.is_interactive || diagram.is_detailed || card_width < 380)
}

impl<'a> Diagram<'a> {
    fn writes(&self) -> Cow<'a, Writes> {
        match self.applications {
            Some(snapshot) => Cow::Borrowed(&snapshot.writes),
            None => Cow::Owned(Writes::of_scene(self.scene)),
        }
    }

    /// A record that a leader had appended, and that was replaced although it had never been committed.
    pub(super) fn replaced_before_commit(&self) -> Option<&'a str> {
        let mut writes = self.applications?.writes.records.iter();
        let write =
            writes.rfind(|write| !write.may_have_been_read && places::is_replaced(self, write))?;
        Some(&write.name)
    }

    fn marks(&self, write: &WriteView) -> bool {
        self.marked == Some(&*write.name)
    }
}

/// What the lane says about the buffer, longest first; nothing if no write waits in it.
pub(super) fn buffer_wordings(diagram: &Diagram<'_>) -> Vec<String> {
    status::of_buffer(diagram, &diagram.writes()).map_or_else(Vec::new, |status| status.wordings)
}

pub(super) fn describe(diagram: &Diagram<'_>) -> Option<String> {
    diagram.subject.producer.then(|| {
        let writes = diagram.writes();
        let texts =
            status::summary(diagram, &writes).into_iter().chain(status::notes(diagram, &writes));
        let mut parts = vec![diagram.locale.heading(Node::Producer)];
        parts.extend(texts.filter_map(|status| status.wordings.into_iter().next()));
        parts.join(" · ")
    })
}

/// Draws the lane, and returns the place of each record in it.
pub(super) fn draw(canvas: &mut Canvas<'_>) -> Vec<(u32, Box4)> {
    let (diagram, columns) = (canvas.diagram, canvas.columns);
    let (Some(area), Some(first)) = (canvas.frame.node(Node::Producer), columns.partitions.first())
    else {
        return Vec::new();
    };
    let writes = diagram.writes();
    let (mut shapes, inner) = card(canvas, area);
    let (summary, notes) = (status::summary(diagram, &writes), status::notes(diagram, &writes));
    let has_two_lines = needs_two_lines(diagram, area.w) && area.h >= TWO_LINES;
    let is_summary_below = !has_two_lines && area.h >= 2 * LINE && summary.is_some();
    let mut text =
        Cursor { x: inner.x, y: area.centre().1, right: inner.right(), shapes: Vec::new() };
    if has_two_lines {
        text.y = area.y + LINE / 2 + 2;
    } else if is_summary_below {
        text.y -= LINE / 2;
    }
    let name = [diagram.locale.heading(Node::Producer)];
    text.push(Line::fit(&name, Style::Strong, inner.w));
    let records_start = first.window.cell_edges(first.log.right()).next().unwrap_or(text.right);
    // A compact diagram has no other sign of what a write waits for.
    if let Some(write) = writes.records.last().filter(|_| diagram.is_compact && is_summary_below) {
        text.push(Line::first(
            &[caption::acks(write.acks)],
            Style::Note,
            records_start - text.x - SPACE,
        ));
    }
    let name_end = text.x;
    if is_summary_below {
        (text.x, text.y) = (inner.x, text.y + LINE);
    }

    // The summary ends before the records or the first note. If no wording does, the shortest displaces records.
    let limit = if has_two_lines || diagram.is_map {
        text.right - notes.first().map_or(0, |note| note.least_width() + SPACE)
    } else {
        records_start
    };
    let line = summary.and_then(|summary| {
        let least = if has_two_lines { 0 } else { summary.least_width() };
        summary.line((limit - text.x).max(least).min(text.right - text.x))
    });
    if let Some(label) = text.push(line) {
        canvas.term(PictureTerm::Ack, label);
    }

    let (left, top) = match has_two_lines {
        true => (inner.x - SPACE, area.y + LINE + 4),
        false => (text.x.max(name_end) - SPACE, area.y),
    };
    let h = (area.bottom() - top - if area.h < 2 * LINE { 5 } else { 7 }).min(36);
    let row = Box4 { x: left, y: (top + area.bottom() - h + 1) / 2, w: area.right() - left, h };
    let placed: Vec<_> = columns
        .partitions
        .iter()
        .filter(|_| !diagram.is_map)
        .flat_map(|column| places::of(diagram, &writes, column, row))
        .collect();
    let tiles = placed.iter().map(|(write, place)| tiles::record(diagram, write, *place));
    shapes.push(Shape::group(0, class([]), (0, 0), tiles.collect()));
    for pair in placed.windows(2).filter(|_| !diagram.has_several_partitions()) {
        let [(earlier, left), (later, right)] = pair else { continue };
        if earlier.id + 1 < later.id && right.x - left.right() > first.window.fold {
            shapes.push(records::dots((i32::midpoint(left.right(), right.x), row.centre().1)));
        }
    }

    let x = placed.last().map_or(left, |(_, place)| place.right()) + SPACE;
    let mut after = Cursor { x, y: row.centre().1, right: text.right, shapes: Vec::new() };
    let shown = placed.iter().filter(|(write, _)| write.state.is_held()).count() as u32;
    after.say(
        status::more_waiting(diagram, writes.held.saturating_sub(shown))
            .filter(|_| shown > 0 && writes.held_bytes == 0),
    );
    if has_two_lines {
        text.say(notes)
    } else {
        after.say(notes)
    }
    shapes.extend(text.shapes.into_iter().chain(after.shapes));
    shapes.extend(writes.buffer_percent().map(|percent| progress::gauge(area, percent)));
    canvas.part(key::PRODUCER, shapes);
    placed.into_iter().map(|(write, place)| (write.id, place)).collect()
}

/// The lane's background and buttons, and the area that they leave.
fn card(canvas: &mut Canvas<'_>, area: Box4) -> (Vec<Shape>, Box4) {
    let diagram = canvas.diagram;
    let is_up = diagram.applications.and_then(|snapshot| snapshot.producer_is_up);
    let mut shapes =
        vec![rect([Style::Application, when(is_up == Some(false), Style::Off)], area, 4)];
    let (mut left, mut right) = (area.x, area.right() - 4);
    if diagram.is_interactive {
        let (size, y) = (diagram.target_size(), area.centre().1);
        if let Some(is_up) = is_up {
            let button = Box4::around((left + 4 + size / 2, y), size, size);
            shapes.extend(canvas.power(Node::Producer, is_up, button, 0));
            left = button.right();
        }
        let x = if diagram.is_touch { right } else { canvas.columns.menu.centre().0 };
        right = x - 4;
        let menu = Box4 { x: left, w: area.right() - left, ..area };
        shapes.extend(canvas.menu(TargetKind::ClientMenu(Node::Producer), (x, y), menu, || {
            picture::client_menu(diagram.locale.lang, diagram.locale.heading(Node::Producer))
        }));
    }
    if let Some(x) = canvas.columns.icon.filter(|_| left == area.x) {
        shapes.push(application_icon((x, area.centre().1)));
        left = canvas.columns.label.x - 8;
    }
    (shapes, Box4 { x: left + 8, w: right - left - 8, ..area })
}

/// The space between two texts.
const SPACE: i32 = 6;

/// Writes texts one after the other on a line.
struct Cursor {
    x: i32,
    y: i32,
    right: i32,
    shapes: Vec<Shape>,
}

impl Cursor {
    fn push(&mut self, line: Option<Line>) -> Option<Box4> {
        let line = line?;
        let area = line.area(self.x, self.y);
        self.shapes.push(line.at(self.x, self.y));
        self.x = area.right() + SPACE;
        Some(area)
    }

    /// Writes each text that has room.
    fn say(&mut self, texts: impl IntoIterator<Item = Status>) {
        for status in texts {
            self.push(status.line(self.right - self.x));
        }
    }
}
