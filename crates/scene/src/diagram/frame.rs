//! Where the nodes of a diagram go. What is inside a broker's card is in [`super::columns`].

mod rows;

use highwater_engine::Node;

use super::links::{Side, Tracks};
use super::panels::PANEL;
use super::peers::Peers;
use super::target::TARGET;
use super::text::LINE;
use super::{Diagram, PictureSize, columns, producer, racks, watermark};
use crate::layout::Box4;

/// The space between a region's outline and its cards.
pub(super) const PADDING: i32 = 4;
/// The height of a region's heading.
pub(super) const HEADING: i32 = 20;
/// The height of the line with the legend.
const FOOTER: i32 = 18;
/// The space between two clients or controllers.
const NODE_GAP: i32 = 4;
/// The least width of a client or controller with its full name.
const NODE_WIDTH: i32 = 88;
/// Heights of a card together with the gap below it.
const ROW_PREFERRED: i32 = 72;
const ROW_MIN: i32 = 18;
/// The gap between the cards of a detailed diagram.
const DETAILED_GAP: i32 = 6;
/// The gap between cards with buttons for a finger.
const TOUCH_GAP: i32 = 4;
/// The width in which requests move, on either side of the cards.
pub(super) const REQUESTS_WIDTH: i32 = 108;
const REQUESTS_WIDTH_NARROW: i32 = 84;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Frame {
    /// Whether consumers and controllers are above and below the brokers rather than beside them.
    pub(super) is_narrow: bool,
    pub(super) nodes: Vec<(Node, Box4)>,
    /// The size and the horizontal position that all cards share.
    pub(super) card: Box4,
    /// The area of the cards with their regions and headings.
    pub(super) centre: Box4,
    /// The space between two cards.
    pub(super) gap: i32,
    /// The ISR's label, or the names of several partitions.
    pub(super) heading: Box4,
    /// The line below the brokers that labels the leader's high watermark.
    pub(super) watermark: Option<Box4>,
    /// The racks, in the order of [`racks::regions`].
    pub(super) racks: Vec<Box4>,
    /// The cards with the consumer groups' progress.
    pub(super) groups: Vec<Box4>,
    pub(super) panels: Vec<Box4>,
    pub(super) copies: Vec<Box4>,
    /// The middle of the line of offsets.
    pub(super) axis: Option<i32>,
    pub(super) footer: Option<Box4>,
    /// How many partitions have a column.
    pub(super) partitions: usize,
    pub(super) hidden_brokers: usize,
    pub(super) tracks: Tracks,
    /// Where the requests of a detailed diagram move. Those of the consumer and controllers are on the left, unless
    /// the picture is narrow. All others are on the right.
    pub(super) requests_left: Box4,
    pub(super) requests_right: Box4,
}

pub(super) fn preferred_height(diagram: &Diagram<'_>) -> i32 {
    let mut tall = diagram.clone();
    tall.size.height = 10_000;
    let frame = Frame::new(&tall);
    let strips = tall.size.height - frame.centre.h;
    let panels = diagram.panels().len() as i32 * PANEL;
    let row = if diagram.is_detailed { least_row(diagram, frame.card.w) } else { ROW_PREFERRED };
    let footer = if diagram.is_detailed && !needs_footer(diagram) { 0 } else { FOOTER };
    let lanes = producer::heights(diagram, frame.card.w).1 + watermark::label_height(diagram);
    strips + panels + lanes + headings_height(diagram) + LINE + footer + row_count(diagram) * row
}

pub(super) fn least_height(diagram: &Diagram<'_>) -> i32 {
    /// The height of a card with its status, and of a client or controller, each with the gap below it.
    const ROW: i32 = 48;
    const NODE: i32 = 56;
    let mut tall = diagram.clone();
    tall.size.height = 10_000;
    let (frame, peers) = (Frame::new(&tall), Peers::of(diagram));
    let row = least_row(diagram, frame.card.w);
    let footer = if needs_footer(diagram) || frame.partitions < diagram.scene.partitions.len() {
        FOOTER
    } else {
        0
    };
    let (row, extra) = if diagram.is_compact { (row, footer) } else { (row.max(ROW), LINE) };
    let cards = tall.size.height - frame.centre.h
        + headings_height(&tall)
        + producer::heights(diagram, frame.card.w).1
        + watermark::label_height(diagram)
        + extra
        + row_count(diagram) * row;
    let column = peers.controllers.len().max(peers.consumers.len()) as i32;
    if frame.is_narrow { cards } else { cards.max(column * NODE) }
}

/// Whether the last line can't be left out.
fn needs_footer(diagram: &Diagram<'_>) -> bool {
    let has_guide = diagram.scene.partitions.iter().any(|partition| partition.guide.is_some());
    // With one partition, a compact diagram has this key in its heading.
    let has_flush_key =
        diagram.is_compact && diagram.shows_flush() && diagram.has_several_partitions();
    diagram.subject.is_unreleased || has_flush_key || (diagram.is_detailed && has_guide)
}

/// The size of a detailed diagram: the given one, enlarged until every replica has room.
pub(super) fn required_size(diagram: &Diagram<'_>) -> PictureSize {
    let mut enlarged = diagram.clone();
    while Frame::new(&enlarged).card.w < columns::detailed_width(diagram) {
        enlarged.size.width += 32;
    }
    let height = diagram.size.height.max(preferred_height(&enlarged));
    PictureSize { height, ..enlarged.size }
}

/// The least height of a card together with the gap below it.
fn least_row(diagram: &Diagram<'_>, card_width: i32) -> i32 {
    if diagram.is_detailed {
        columns::detailed_height(diagram, card_width) + DETAILED_GAP
    } else if diagram.is_touch {
        columns::touch_height(diagram) + TOUCH_GAP
    } else if diagram.is_interactive {
        TARGET + 2
    } else {
        ROW_MIN
    }
}

fn row_count(diagram: &Diagram<'_>) -> i32 {
    diagram.scene.brokers.len().max(1) as i32
        + diagram.groups().count() as i32
        + diagram.copies().len() as i32
}

fn headings_height(diagram: &Diagram<'_>) -> i32 {
    let of_copies: i32 = diagram.copies().iter().map(|it| it.heading_height()).sum();
    of_copies + names_height(diagram) + (HEADING + PADDING) * racks::regions(diagram).len() as i32
}

/// The height of the partitions' names and ISR sizes.
fn names_height(diagram: &Diagram<'_>) -> i32 {
    if diagram.has_several_partitions() {
        (2 * LINE + 2).max(diagram.target_size())
    } else if diagram.is_interactive && !diagram.is_compact {
        // The target of an epoch cache begins above its card.
        diagram.target_size() + if diagram.is_detailed { 3 } else { 0 }
    } else {
        HEADING
    }
}

impl Frame {
    pub(super) fn new(diagram: &Diagram<'_>) -> Frame {
        let peers = Peers::of(diagram);
        let sides = peers.side_widths(diagram);
        let is_narrow = sides.is_none();
        let (margin, top) = match is_narrow || diagram.is_interactive {
            _ if diagram.is_slim() => (0, 1),
            true => (4, 3),
            false => (12, 3),
        };
        let size = diagram.size;
        let all = Box4 { x: margin, y: top, w: size.width - 2 * margin, h: size.height - 2 * top };
        let tracks = Tracks::new(diagram, is_narrow);
        let (left, right) = sides.unwrap_or_default();
        let gutter =
            |column: i32, side| column + tracks.width(side) + if column > 0 { 6 } else { 0 };
        let (mut before, mut after) = (gutter(left, Side::Left), gutter(right, Side::Right));
        if diagram.is_detailed && !is_narrow {
            before = before.max(left + REQUESTS_WIDTH);
            after = after.max(right + REQUESTS_WIDTH);
        }
        let centre = Box4 { x: all.x + before, w: all.w - before - after, ..all };
        let mut frame = Frame { is_narrow, centre, tracks, ..Frame::default() };
        if is_narrow {
            frame.place_strips(diagram, &peers);
            if diagram.is_detailed {
                frame.centre.w -= (REQUESTS_WIDTH_NARROW - after).max(0);
            }
        } else {
            let (on_left, on_right) = peers.split_consumers(diagram);
            let nodes = [&peers.controllers[..], on_left].concat();
            let height = if diagram.is_detailed { 76 } else { 64 };
            frame.place_column(&nodes, Box4 { w: left, ..all }, height);
            let height = if diagram.is_interactive { 88 } else { 64 };
            frame.place_column(on_right, Box4 { x: all.right() - right, w: right, ..all }, height);
            frame.requests_left = Box4 { x: all.x + left, w: before - left, ..all };
        }
        let x = frame.centre.right();
        frame.requests_right = Box4 { x, w: all.right() - right - x, ..all };
        frame.place_cards(diagram);
        frame
    }

    /// Where a node is. The controller of a quorum is the area of all its voters.
    pub(super) fn node(&self, node: Node) -> Option<Box4> {
        let is_part = |other| node == Node::Controller && matches!(other, Node::Voter(_));
        let found = self.nodes.iter().filter(|(other, _)| *other == node || is_part(*other));
        found.map(|(_, area)| *area).reduce(Box4::union)
    }

    fn place_grid(&mut self, nodes: &[Node], area: Box4, per_line: usize) {
        let lines = nodes.len().div_ceil(per_line).max(1) as i32;
        let (w, h) = ((area.w + NODE_GAP) / per_line as i32, (area.h + NODE_GAP) / lines);
        for (index, node) in nodes.iter().enumerate() {
            let x = area.x + (index % per_line) as i32 * w;
            let y = area.y + (index / per_line) as i32 * h;
            self.nodes.push((*node, Box4 { x, y, w: w - NODE_GAP, h: h - NODE_GAP }));
        }
    }

    fn place_column(&mut self, nodes: &[Node], area: Box4, height: i32) {
        let lines = (area.h / TARGET).max(1) as usize;
        let h = area.h.min(nodes.len() as i32 * height);
        let per_line = nodes.len().div_ceil(lines).max(1);
        self.place_grid(nodes, Box4::around(area.centre(), area.w, h), per_line);
    }

    /// Puts the controllers above the brokers, and consumers below.
    fn place_strips(&mut self, diagram: &Diagram<'_>, peers: &Peers) {
        let strips = [(&peers.controllers, true), (&peers.consumers, false)].into_iter();
        for (nodes, is_above) in strips.filter(|(nodes, _)| !nodes.is_empty()) {
            let has_buttons = diagram.is_interactive
                && matches!(nodes.last(), Some(Node::Voter(_) | Node::Member(_)));
            let has_menus = has_buttons && !is_above;
            let width =
                if has_menus { 160 } else { NODE_WIDTH + if has_buttons { TARGET } else { 0 } };
            let fitting = (self.centre.w / width).max(1) as usize;
            let lines = nodes.len().div_ceil(fitting).min(if diagram.is_touch { 5 } else { 3 });
            let per_line = nodes.len().div_ceil(lines);
            let line = match lines {
                _ if has_menus => 3 * LINE + 2,
                _ if diagram.is_touch => diagram.target_size(),
                // The consumer's strip keeps its height when the controller joins it.
                1 if !is_above && diagram.is_compact && self.centre.w < 440 => 2 * LINE + 4,
                1 if self.centre.w / (per_line as i32) < 220 => 2 * LINE + 4,
                1 => TARGET,
                _ if diagram.is_interactive => TARGET,
                _ => LINE + 2,
            };
            let h = lines as i32 * (line + NODE_GAP) - NODE_GAP;
            let y = if is_above { self.centre.y } else { self.centre.bottom() - h };
            self.place_grid(nodes, Box4 { y, h, ..self.centre }, per_line);
            self.centre.h -= h + NODE_GAP;
            if is_above {
                self.centre.y += h + NODE_GAP;
            }
        }
    }
}
