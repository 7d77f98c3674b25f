//! Collects the parts and targets of a diagram, and has the shapes that several parts use.

use std::rc::Rc;

use highwater_engine::Node;
use highwater_protocol::sorting::SharedSort;

use super::Diagram;
use super::columns::Columns;
use super::frame::Frame;
use super::target::{PictureTerm, TARGET, Target, TargetKind};
use crate::draw::trace::trace;
use crate::draw::{Class, Part, Picture, Shape, Style};
use crate::layout::Box4;

pub(super) struct Canvas<'a> {
    pub(super) diagram: &'a Diagram<'a>,
    pub(super) frame: &'a Frame,
    pub(super) columns: &'a Columns,
    pub(super) omits_details: bool,
    pub(super) replicas_button: Option<Box4>,
    parts: Vec<Rc<Part>>,
    targets: Vec<Target>,
    terms: Vec<(PictureTerm, Box4)>,
}

impl<'a> Canvas<'a> {
    pub(super) fn new(diagram: &'a Diagram<'a>, frame: &'a Frame, columns: &'a Columns) -> Self {
        Canvas {
            diagram,
            frame,
            columns,
            omits_details: false,
            replicas_button: None,
            parts: Vec::new(),
            targets: Vec::new(),
            terms: Vec::new(),
        }
    }

    pub(super) fn part(&mut self, key: u32, shapes: Vec<Shape>) {
        self.parts.push(Rc::new(Part {
            key,
            class: class([Style::Diagram]),
            broker: None,
            shapes,
        }));
    }

    /// Adds a target to an interactive diagram, enlarged around its centre if it is too small.
    pub(super) fn target(&mut self, kind: TargetKind, area: Box4, label: impl FnOnce() -> String) {
        let least = self.diagram.target_size();
        self.exact_target(
            kind,
            Box4::around(area.centre(), area.w.max(least), area.h.max(least)),
            label,
        );
    }

    /// Adds a target that has neighbours on both sides, and so can't be enlarged.
    pub(super) fn exact_target(
        &mut self,
        kind: TargetKind,
        area: Box4,
        label: impl FnOnce() -> String,
    ) {
        if self.diagram.is_interactive {
            self.targets.push(Target { kind, area, label: label() });
        }
    }

    /// Makes an area the button that opens or closes the replicas, unless there is one already.
    pub(super) fn replicas_button(&mut self, area: Box4) {
        if self.replicas_button.is_none() {
            self.replicas_button = Some(area);
            let diagram = self.diagram;
            self.target(TargetKind::Replicas, area, || diagram.replicas_label());
        }
    }

    /// Notes where a term can be pressed, unless an earlier label has it.
    pub(super) fn term(&mut self, term: PictureTerm, area: Box4) {
        if self.terms.iter().all(|(noted, _)| *noted != term) {
            // The labels between the rows grow downwards, away from the terms in the row above.
            let above = match term {
                PictureTerm::Isr => 2,
                PictureTerm::HighWatermark => 0,
                // The ISR's label is the next row.
                PictureTerm::Ack => {
                    let overlap = area.y + TARGET - (self.frame.heading.y - 2);
                    ((TARGET - area.h) / 2).max(overlap).min(area.y)
                }
                PictureTerm::Elr => (TARGET - area.h) / 2,
            };
            // A wider target for any other label would cover the records beside it.
            let widest = if term == PictureTerm::HighWatermark { i32::MAX } else { 5 * TARGET };
            self.terms.push((
                term,
                Box4 { y: area.y - above, w: area.w.clamp(TARGET, widest), h: TARGET, ..area },
            ));
        }
    }

    /// A power button that fills `area`, in a group whose origin is at the height `top`.
    pub(super) fn power(&mut self, node: Node, is_up: bool, area: Box4, top: i32) -> [Shape; 2] {
        let diagram = self.diagram;
        let label = || diagram.locale.power_button(node, is_up);
        self.target(TargetKind::Power { node, is_up }, area.down(top), label);
        let (cx, cy) = area.centre();
        let state = when(!is_up, Style::Off);
        let size = area.w.min(30);
        let r = size / 4;
        let side = r * 2 / 3;
        // It kills a process, which is not a power cut, so only the button that starts one has the power symbol.
        let icon = if is_up {
            trace("M# #l-6 8h4l-1 6l6 -8h-4z", &[cx + 2, cy - 7])
        } else {
            trace(
                "M# #v#M# #a# # 0 1 0 # 0",
                &[cx, cy - r - 1, r + 1, cx - side, cy - side, r, r, 2 * side],
            )
        };
        [
            Shape::Circle { class: class([Style::Power, state]), cx, cy, r: size / 2 - 2 },
            Shape::path(class([Style::PowerIcon, state]), icon),
        ]
    }

    /// The sign of a row's menu, centred on a point. A press in `area` opens the menu.
    pub(super) fn menu(
        &mut self,
        kind: TargetKind,
        (x, y): (i32, i32),
        area: Box4,
        label: impl FnOnce() -> String,
    ) -> Option<Shape> {
        self.diagram.has_menus.then(|| {
            self.target(kind, area, label);
            Shape::path(class([Style::Menu]), trace("M# #h0m0 6h0m0 6h0", &[x, y - 6]))
        })
    }

    /// The areas of the texts that are drawn so far.
    pub(super) fn labels(&self) -> Vec<Box4> {
        super::arrows::labels(&self.parts)
    }

    pub(super) fn finish(mut self) -> (Picture, Vec<Target>, Vec<(PictureTerm, Box4)>) {
        // Their order is that of the keyboard, which comes to the nodes' own buttons first.
        self.targets.sort_shared_by_key(|it| {
            !matches!(
                it.kind,
                TargetKind::Power { .. } | TargetKind::Menu(_) | TargetKind::ClientMenu(_)
            )
        });
        let size = self.diagram.size;
        (
            Picture { width: size.width, height: size.height, parts: self.parts },
            self.targets,
            self.terms,
        )
    }
}

pub(super) fn class<const N: usize>(styles: [Style; N]) -> Class {
    std::array::from_fn(|index| styles.get(index).copied().unwrap_or(Style::None))
}

pub(super) fn when(condition: bool, style: Style) -> Style {
    if condition { style } else { Style::None }
}

pub(super) fn rect<const N: usize>(styles: [Style; N], area: Box4, r: i32) -> Shape {
    let Box4 { x, y, w, h } = area;
    Shape::Rect { class: class(styles), x, y, w: w.max(0), h: h.max(0), r }
}

/// A cross on a disc: a cut link, or a lost record.
pub(super) fn cross((cx, cy): (i32, i32), r: i32, tone: Style) -> [Shape; 2] {
    [
        Shape::Circle { class: class([Style::Badge, when(tone != Style::Bad, tone)]), cx, cy, r },
        Shape::path(class([Style::BadgeIcon]), trace("M# #l6 6m0 -6l-6 6", &[cx - 3, cy - 3])),
    ]
}

/// The sign of a menu, centred on a point.
pub(super) fn chevron((x, y): (i32, i32)) -> Shape {
    Shape::path(class([Style::Chevron]), trace("M# #l4 4l4 -4", &[x - 4, y - 2]))
}

/// The sign of a row that can be closed, centred on a point.
pub(super) fn chevron_up((x, y): (i32, i32)) -> Shape {
    Shape::path(class([Style::Chevron]), trace("M# #l4 -4l4 4", &[x - 4, y + 2]))
}

/// The sign of an application, a window, centred on a point.
pub(super) fn application_icon((x, y): (i32, i32)) -> Shape {
    Shape::path(class([Style::Icon]), trace("M# #h18v14h-18zm0 4h18", &[x - 9, y - 7]))
}

/// The sign of a broker, two servers in a rack, centred on a point.
pub(super) fn broker_icon((x, y): (i32, i32)) -> Shape {
    let outline = trace("M# #h18v6h-18zm3 3h1m-4 6h18v6h-18zm3 3h1", &[x - 9, y - 8]);
    Shape::path(class([Style::Icon]), outline)
}

/// The outline behind a label that a sentence names.
pub(super) fn label_mark(label: Box4) -> Shape {
    rect([Style::Asked, Style::Differs], Box4 { x: label.x - 4, w: label.w + 6, ..label }, 5)
}

/// The width of a crown and the space after it.
pub(super) const CROWN: i32 = 16;

/// The sign of a leader, starting at `x` and centred on `y`.
pub(super) fn crown(x: i32, y: i32, [hue, state]: [Style; 2]) -> Shape {
    let outline = trace("M# #l-1 -8l4 3l2 -5l2 5l4 -3l-1 8z", &[x + 1, y + 5]);
    Shape::path(class([Style::Leader, hue, state]), outline)
}

impl Box4 {
    pub(super) fn around((x, y): (i32, i32), w: i32, h: i32) -> Box4 {
        Box4 { x: x - w / 2, y: y - h / 2, w, h }
    }

    pub(super) fn right(self) -> i32 {
        self.x + self.w
    }

    pub(super) fn bottom(self) -> i32 {
        self.y + self.h
    }

    pub(super) fn centre(self) -> (i32, i32) {
        (self.x + self.w / 2, self.y + self.h / 2)
    }

    pub(super) fn down(self, by: i32) -> Box4 {
        Box4 { y: self.y + by, ..self }
    }

    pub(super) fn grown(self, by: i32) -> Box4 {
        Box4 { x: self.x - by, y: self.y - by, w: self.w + 2 * by, h: self.h + 2 * by }
    }

    pub(super) fn overlaps(self, other: Box4) -> bool {
        self.x < other.right()
            && other.x < self.right()
            && self.y < other.bottom()
            && other.y < self.bottom()
    }

    pub(super) fn union(self, other: Box4) -> Box4 {
        let (x, y) = (self.x.min(other.x), self.y.min(other.y));
        Box4 {
            x,
            y,
            w: self.right().max(other.right()) - x,
            h: self.bottom().max(other.bottom()) - y,
        }
    }
}
