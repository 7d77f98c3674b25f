//! The lines below the cards that show what applications keep outside Kafka.

use highwater_messages::Lang;
use highwater_messages::application::ApplicationLabel;

use super::Diagram;
use super::canvas::{Canvas, rect};
use super::text::Line;
use crate::application::ApplicationPanel;
use crate::draw::{Shape, Style};
use crate::layout::Box4;

/// The height of a panel with the gap below it.
pub(super) const PANEL: i32 = 22;
/// The room for the ellipsis that stands for hidden chips.
const ELLIPSIS: i32 = 18;

fn title(panel: &ApplicationPanel, lang: Lang) -> String {
    let title = panel.title.text(lang);
    panel.owner.as_ref().map_or(title.clone(), |owner| format!("{title} ({owner})"))
}

fn chips(panel: &ApplicationPanel, lang: Lang) -> Vec<(String, Style)> {
    let empty = panel.chips.is_empty().then_some((ApplicationLabel::Empty, Style::None));
    panel.chips.iter().chain(&empty).map(|(label, tone)| (label.text(lang), *tone)).collect()
}

pub(super) fn describe(diagram: &Diagram<'_>) -> impl Iterator<Item = String> {
    diagram.panels().iter().map(|panel| {
        let texts: Vec<_> =
            chips(panel, diagram.locale.lang).into_iter().map(|(text, _)| text).collect();
        format!("{}: {}", title(panel, diagram.locale.lang), texts.join(", "))
    })
}

pub(super) fn shapes(canvas: &Canvas<'_>) -> Vec<Shape> {
    let (lang, mut shapes) = (canvas.diagram.locale.lang, Vec::new());
    let mut indent = 0;
    for (panel, area) in canvas.diagram.panels().iter().zip(&canvas.frame.panels) {
        let Some(title) = Line::fit(&[title(panel, lang)], Style::Strong, area.w * 3 / 5) else {
            continue;
        };
        // A panel without a title continues the one above it.
        if title.width() > 0 {
            indent = title.width() + 14;
            shapes.push(title.at(area.x + 8, area.centre().1));
        }
        let (mut x, y) = (area.x + indent, area.centre().1);
        let chips = chips(panel, lang);
        for (index, (text, tone)) in chips.iter().enumerate() {
            let room = area.right() - x - 6 - if index + 1 < chips.len() { ELLIPSIS } else { 0 };
            let line = if index == 0 {
                Line::fit(&[text], Style::Note, room)
            } else {
                Line::first(&[text], Style::Note, room)
            };
            let Some(line) = line else {
                shapes.extend(Line::first(&["…"], Style::Note, ELLIPSIS).map(|line| line.at(x, y)));
                break;
            };
            let chip = Box4 { x, w: line.width() + 6, ..*area };
            shapes.extend([
                rect([Style::Peer, *tone], chip, 5),
                line.tone(*tone).centred(chip.centre()),
            ]);
            x = chip.right() + 3;
        }
    }
    shapes
}
