//! The shape of a record in the producer's lane.
//!
//! A record that the producer holds is amber. An acknowledged one has a check mark, which it keeps when it is lost.

use highwater_messages::{Label, Lang};

use super::status;
use crate::diagram::canvas::{class, rect, when};
use crate::diagram::{Diagram, records};
use crate::draw::trace::trace;
use crate::draw::{Shape, Style};
use crate::layout::Box4;
use crate::writes::{WriteState, WriteView};

/// The icons of the badges, each from the badge's centre.
const CHECK_MARK: &str = "M# #m-2.5 0l2 2l3 -4";
const CROSS: &str = "M# #m-2 -2l4 4m0 -4l-4 4";
const EXCLAMATION_MARK: &str = "M# #m0 -3v3m0 3h0";
const QUESTION_MARK: &str = "M# #m-2 -1a2 2 0 1 1 2 1m0 3h0";

pub(super) fn record(diagram: &Diagram<'_>, write: &WriteView, place: Box4) -> Shape {
    let own = Box4 { x: 0, y: 0, ..place };
    let known = status::tone(write.state);
    let tone = if write.is_lost { Style::Lost } else { known };
    let mut shapes = vec![outline(write.state, tone, own)];
    shapes.extend(write.is_lost.then(|| records::slash(own, Style::Bad)));
    shapes.extend(records::name(&write.name, own, tone));
    shapes.extend(badge(write.state, known, own));
    let styles = [Style::Slide, Style::Producer, when(diagram.marks(write), Style::Changed)];
    Shape::group(write.id, styles, (place.x, place.y), shapes)
}

/// A sample of each shape in `area`, with its meaning.
pub(in crate::diagram) fn legend(
    area: Box4,
    lang: Lang,
) -> impl Iterator<Item = (Vec<Shape>, String)> {
    use WriteState::{Acked, Failed, Rejected, Sent, Unknown, Waiting};
    [Waiting, Acked, Sent, Rejected, Failed, Unknown].into_iter().filter_map(move |state| {
        let tone = status::tone(state);
        let shapes = [vec![outline(state, tone, area)], badge(state, tone, area)].concat();
        Some((
            shapes,
            format!("{}: {}", Label::Producer.text(lang), status::state_words(state, lang).pop()?),
        ))
    })
}

fn outline(state: WriteState, tone: Style, area: Box4) -> Shape {
    rect([Style::Tile, tone, when(state.is_held(), Style::Waiting)], area, 4)
}

/// The sign of the response, on the upper right corner of `area`.
fn badge(state: WriteState, tone: Style, area: Box4) -> Vec<Shape> {
    let icon = match state {
        WriteState::Acked => CHECK_MARK,
        WriteState::Rejected => EXCLAMATION_MARK,
        WriteState::Unknown => QUESTION_MARK,
        WriteState::Failed => CROSS,
        WriteState::Sent | WriteState::Buffered | WriteState::Waiting | WriteState::Retrying => {
            return Vec::new();
        }
    };
    let (cx, cy, r) = (area.right() - 2, area.y + 1, if area.h < 24 { 5 } else { 6 });
    vec![
        Shape::Circle { class: class([Style::Badge, tone]), cx, cy, r },
        Shape::path(class([Style::BadgeIcon]), trace(icon, &[cx, cy])),
    ]
}
