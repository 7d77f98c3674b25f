//! Every sign of a detailed diagram with its meaning, as a picture of its own.

use std::rc::Rc;

use highwater_messages::picture::{self, Term};
use highwater_messages::{Label, Lang};
use highwater_protocol::Generation;

use super::canvas::{class, crown, rect};
use super::details::{guide, leo_sign, trail};
use super::records::{replaced, tile};
use super::requests::{arrow, outline};
use super::text::Line;
use crate::draw::{Part, Picture, Shape, Style, hue, key};
use crate::layout::Box4;
use crate::model::MessageShape;

/// The place of a sign, around the middle of its row.
const SIGN: Box4 = Box4 { x: 2, y: -7, w: 22, h: 14 };
const ROW: i32 = 26;

fn entries(generation: Generation, lang: Lang) -> Vec<(Vec<Shape>, String)> {
    let label = |label: Label| label.text(lang).to_owned();
    let record = |state, is_unflushed| tile(SIGN, state, Style::None, is_unflushed);
    let hues = (0..4).map(|epoch| {
        let area = Box4 { x: SIGN.x + 6 * epoch as i32, w: 4, ..SIGN };
        rect([Style::Tile, Style::Committed, hue(epoch, 0)], area, 1)
    });
    let line = |y, shape| arrow(&[(SIGN.x, y), (SIGN.right(), y)], shape);
    let (x, bar) = (SIGN.centre().0, Box4 { y: -3, h: 6, ..SIGN });
    let mut entries = vec![
        (vec![crown(SIGN.x + 4, 0, [Style::None; 2])], label(Label::Leader).to_ascii_lowercase()),
        (hues.collect(), label(Label::HueIsEpoch)),
        (record(Style::Committed, false), label(Label::Committed)),
        (record(Style::Uncommitted, false), label(Label::Uncommitted)),
        (record(Style::Committed, true), Term::Unflushed.text(lang)),
        (record(Style::Truncated, false), Term::Truncated.text(lang)),
        (record(Style::Lost, false), Term::AckedAndLost.text(lang)),
        (
            [vec![replaced(SIGN)], record(Style::Committed, false)].concat(),
            Term::ReplacedLost.text(lang),
        ),
        (vec![rect([Style::Tile, Style::Committed], bar, 1)], label(Label::GapLegend)),
        (vec![Shape::line(class([Style::Watermark]), (x, -8), (x, 8))], label(Label::HwLegend)),
        (vec![leo_sign((x, -4))], label(Label::LeoLegend)),
        (vec![trail(SIGN.x, SIGN.right(), 0)], label(Label::MovedLegend)),
        (vec![guide(x, -8, 8)], label(Label::DifferFromHere)),
        (
            [line(-5, MessageShape::Request), line(5, MessageShape::Answer)].concat(),
            label(Label::TrackLegend),
        ),
        (vec![outline(SIGN, MessageShape::Refusal, Style::None)], picture::error_response(lang)),
        (vec![outline(SIGN, MessageShape::Metadata, Style::None)], label(Label::ControlMessage)),
    ];
    entries.extend(super::producer::legend(SIGN, lang));
    if generation.has_epoch_cache() {
        let sign = rect([Style::Epoch, hue(0, 0)], Box4 { h: 3, ..bar }, 1);
        entries.push((vec![sign], label(Label::EpochRowLegend)));
    }
    entries
}

/// The legend, in rows of this width.
#[must_use]
pub fn legend(generation: Generation, width: i32, lang: Lang) -> Picture {
    let (mut shapes, mut x, mut y) = (Vec::new(), 0, ROW / 2 + 2);
    let indent = SIGN.right() + 8;
    for (key, (mut sign, text)) in (0..).zip(entries(generation, lang)) {
        let Some(line) = Line::fit(&[text], Style::Note, width - indent) else { continue };
        let w = indent + line.width();
        if x + w > width {
            (x, y) = (0, y + ROW);
        }
        sign.push(line.at(indent, 0));
        shapes.push(Shape::group(key, class([]), (x, y), sign));
        x += w + 14;
    }
    let part = Part { key: key::LEGEND, class: class([Style::Diagram]), broker: None, shapes };
    Picture { width, height: y + ROW / 2, parts: vec![Rc::new(part)] }
}
