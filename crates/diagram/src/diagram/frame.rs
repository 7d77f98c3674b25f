//! Where the nodes of a diagram go. What is inside a broker's card is in [`super::columns`].

mod heights;
mod rows;

use highwater_engine::Node;

use super::links::{Side, Tracks};
use super::panels::PANEL;
use super::target::{TARGET, TOUCH_TARGET};
use super::text::LINE;
use super::timeouts::TIMEOUT_ROW;
use super::{
    Diagram, PictureSize, columns, controller_line, controllers, lanes, map, producer, racks,
    watermark,
};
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
    /// Whether the controllers are above the brokers rather than beside them.
    pub(super) is_narrow: bool,
    pub(super) nodes: Vec<(Node, Box4)>,
    /// The size and the horizontal position that all cards share.
    pub(super) card: Box4,
    /// The area of the cards with their regions and headings.
    pub(super) centre: Box4,
    /// The space between two cards.
    pub(super) gap: i32,
    /// The area behind the brokers, which sets them apart from the applications.
    pub(super) cluster: Box4,
    /// The ISR's label, or the names of several partitions.
    pub(super) heading: Box4,
    /// The line below the brokers that labels the leader's high watermark.
    pub(super) watermark: Option<Box4>,
    /// The racks, in the order of [`racks::regions`].
    pub(super) racks: Vec<Box4>,
    /// The row that stands for all brokers.
    pub(super) collapsed: Option<Box4>,
    pub(super) lanes: Vec<(lanes::Row, Box4)>,
    /// The line of each client that can have a request drawn. A broker's or a member's is the bottom of its card.
    pub(super) exchange_lines: Vec<(Node, Box4)>,
    /// The rows of the focus's notes, as far as they have room.
    pub(super) notes: Vec<Box4>,
    pub(super) timeout: Option<Box4>,
    /// The line above the controllers of a quorum.
    pub(super) quorum_heading: Option<Box4>,
    /// Whether a row that the focus asks for had no room.
    pub(super) omits_rows: bool,
    pub(super) panels: Vec<Box4>,
    pub(super) copies: Vec<Box4>,
    /// The middle of the line of offsets.
    pub(super) axis: Option<i32>,
    pub(super) footer: Option<Box4>,
    /// How many partitions have a column.
    pub(super) partitions: usize,
    pub(super) hidden_brokers: usize,
    pub(super) hidden_members: usize,
    pub(super) tracks: Tracks,

    /// The height that each card has for its request's line.
    pub(super) card_line: i32,
    /// Where the requests of a detailed diagram move. Those of the controllers are on the left, unless
    /// the picture is narrow. All others are on the right.
    pub(super) requests_left: Box4,
    pub(super) requests_right: Box4,
}

pub(super) fn preferred_height(diagram: &Diagram<'_>) -> i32 {
    let mut tall = diagram.clone();
    tall.size.height = 10_000;
    let frame = Frame::new(&tall);
    let strips = tall.size.height - frame.centre.h;
    let row = if diagram.is_detailed { least_row(diagram, frame.card.w) } else { ROW_PREFERRED };
    let footer = if diagram.is_detailed && !needs_footer(diagram) { 0 } else { FOOTER };
    let lane = lanes::least_height(diagram, frame.card.w).max(lanes::TWO_LINES);
    strips
        + other_rows_height(diagram, frame.card.w, lane)
        + headings_height(diagram)
        + LINE
        + footer
        + row_count(diagram) * row
}

pub(super) fn least_height(diagram: &Diagram<'_>) -> i32 {
    /// The height of a card with its status, and of a controller, each with the gap below it.
    const ROW: i32 = 48;
    const NODE: i32 = 44;
    let mut tall = diagram.clone();
    tall.size.height = 10_000;
    let frame = Frame::new(&tall);
    let row = least_row(diagram, frame.card.w).max(columns::height_with(diagram.added()) + 2);
    let is_partial = frame.partitions < diagram.scene.partitions.len();
    let footer = if needs_footer(diagram) || is_partial { FOOTER } else { 0 };
    let lane = lanes::least_height(diagram, frame.card.w);
    let (row, lane, extra) = if diagram.is_compact {
        (row, lane, footer)
    } else {
        (row.max(ROW), lane.max(lanes::TWO_LINES), LINE.max(footer))
    };
    let cards = tall.size.height - frame.centre.h
        + headings_height(&tall)
        + other_rows_height(diagram, frame.card.w, lane)
        + extra
        + row_count(diagram) * row;
    let column = controllers::nodes(diagram).len() as i32 * NODE + LINE;
    if frame.is_narrow { cards } else { cards.max(column) }
}

pub(super) fn height_for_buttons(diagram: &Diagram<'_>) -> i32 {
    let taller = if diagram.is_compact { TOUCH_TARGET + TOUCH_GAP - (TARGET + 2) } else { 0 };
    least_height(diagram) + row_count(diagram) * taller
}

/// The height of all rows but the cards and their headings, with consumers' lanes of a given height.
fn other_rows_height(diagram: &Diagram<'_>, card_width: i32, lane: i32) -> i32 {
    let focus = &diagram.subject.focus;
    let lanes = lanes::rows(diagram, usize::MAX).into_iter();
    let lanes = lanes
        .map(|row| if matches!(row, lanes::Row::Offsets(_)) { lanes::OFFSETS_ROW } else { lane });
    let lines: i32 = exchange_line_counts(diagram).iter().sum();
    producer::heights(diagram, card_width).1
        + watermark::label_height(diagram)
        + lanes.sum::<i32>()
        + (focus.notes.len() as i32 + lines) * LINE
        + if diagram.has_timeout_row() { TIMEOUT_ROW } else { 0 }
        + diagram.panels().len() as i32 * PANEL
}

/// How many lines the requests of the brokers, of the producer and of the members need. A detailed diagram has
/// every request in flight instead.
fn exchange_line_counts(diagram: &Diagram<'_>) -> [i32; 3] {
    let (subject, requests) = (&diagram.subject, diagram.subject.focus.requests);
    if diagram.is_detailed || diagram.has_several_partitions() {
        return [0; 3];
    }
    let brokers = if diagram.is_collapsed() { 0 } else { diagram.scene.brokers.len() };
    [
        if requests.of_followers() { brokers as i32 } else { 0 },
        i32::from(requests.retry && subject.producer),
        if requests.commit { subject.members.len() as i32 } else { 0 },
    ]
}

/// Whether the last line can't be left out.
fn needs_footer(diagram: &Diagram<'_>) -> bool {
    let has_guide = diagram.scene.partitions.iter().any(|partition| partition.guide.is_some());
    // With one partition, a compact diagram has this key in its heading.
    let has_flush_key =
        diagram.is_compact && diagram.shows_flush() && diagram.has_several_partitions();
    diagram.subject.is_unreleased
        || has_flush_key
        || diagram.is_map
        || (diagram.is_detailed && has_guide)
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
    } else if diagram.is_touch && diagram.is_map {
        diagram.target_size() + TOUCH_GAP
    } else if diagram.is_touch {
        columns::touch_height(diagram) + TOUCH_GAP
    } else if diagram.is_interactive {
        TARGET + 2
    } else {
        ROW_MIN
    }
}

fn row_count(diagram: &Diagram<'_>) -> i32 {
    let brokers = if diagram.is_collapsed() { 1 } else { diagram.scene.brokers.len().max(1) };
    (brokers + diagram.copies().len()) as i32
}

fn headings_height(diagram: &Diagram<'_>) -> i32 {
    let of_copies: i32 = diagram.copies().iter().map(|it| it.heading_height()).sum();
    of_copies
        + controller_line::own_height(diagram)
        + names_height(diagram)
        + (HEADING + PADDING) * racks::regions(diagram).len() as i32
}

/// The height of the partitions' names and ISR sizes.
fn names_height(diagram: &Diagram<'_>) -> i32 {
    if diagram.is_map {
        map::ROW
    } else if diagram.is_collapsed() && !diagram.has_several_partitions() {
        0
    } else if diagram.is_collapsed() && !diagram.is_interactive {
        LINE
    } else if diagram.has_several_partitions() {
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
        let nodes = controllers::nodes(diagram);
        let side = controllers::side_width(diagram, &nodes);
        let is_narrow = side.is_none();
        let (margin, top) = match is_narrow || diagram.is_interactive {
            _ if diagram.is_slim() => (0, 1),
            true => (4, 3),
            false => (12, 3),
        };
        let size = diagram.size;
        let all = Box4 { x: margin, y: top, w: size.width - 2 * margin, h: size.height - 2 * top };
        let tracks = Tracks::new(diagram, is_narrow);
        let left = side.unwrap_or(0);

        let mut before = left + tracks.width(Side::Left) + if left > 0 { 6 } else { 0 };
        let mut after = tracks.width(Side::Right);
        if diagram.is_detailed && is_narrow {
            after = after.max(REQUESTS_WIDTH_NARROW);
        } else if diagram.is_detailed {
            (before, after) = (before.max(left + REQUESTS_WIDTH), after.max(REQUESTS_WIDTH));
        }
        let centre = Box4 { x: all.x + before, w: all.w - before - after, ..all };
        let mut frame = Frame { is_narrow, centre, tracks, ..Frame::default() };
        if is_narrow {
            frame.place_strip(diagram, &nodes);
        } else {
            frame.place_column(diagram, &nodes, Box4 { w: left, ..all });
            frame.requests_left = Box4 { x: all.x + left, w: before - left, ..all };
        }
        let x = frame.centre.right();
        frame.requests_right = Box4 { x, w: all.right() - x, ..all };
        frame.place_cards(diagram);
        frame
    }

    pub(super) fn exchange_line(&self, client: Node) -> Option<Box4> {
        self.exchange_lines.iter().find(|(node, _)| *node == client).map(|(_, line)| *line)
    }

    /// The row of a group's committed offsets.
    pub(super) fn offsets_row(&self, group: usize) -> Option<Box4> {
        self.lanes.iter().find(|(row, _)| *row == lanes::Row::Offsets(group)).map(|(_, area)| *area)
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

    /// Puts the controllers beside the brokers.
    fn place_column(&mut self, diagram: &Diagram<'_>, nodes: &[Node], area: Box4) {
        let heading = if diagram.scene.controllers.is_empty() { 0 } else { LINE + 2 };
        let lines = ((area.h - heading) / TARGET).max(1) as usize;
        let each = if diagram.is_detailed { 76 } else { 64 };
        let all =
            Box4::around(area.centre(), area.w, area.h.min(nodes.len() as i32 * each + heading));
        self.quorum_heading = (heading > 0).then_some(Box4 { h: LINE, ..all });
        let per_line = nodes.len().div_ceil(lines).max(1);
        self.place_grid(nodes, Box4 { y: all.y + heading, h: all.h - heading, ..all }, per_line);
    }

    /// Puts the controllers above the brokers.
    fn place_strip(&mut self, diagram: &Diagram<'_>, nodes: &[Node]) {
        if nodes.is_empty() {
            return;
        }
        let is_quorum = !diagram.scene.controllers.is_empty();
        let heading = if is_quorum { LINE + 2 } else { 0 };
        let width = NODE_WIDTH + if is_quorum && diagram.is_interactive { TARGET } else { 0 };
        let fitting = (self.centre.w / width).max(1) as usize;
        let lines = nodes.len().div_ceil(fitting).min(if diagram.is_touch { 5 } else { 3 });
        let per_line = nodes.len().div_ceil(lines);
        let line = match lines {
            _ if diagram.is_touch => diagram.target_size(),
            1 if self.centre.w / (per_line as i32) < 220 => 2 * LINE + 4,
            1 => TARGET,
            _ if diagram.is_interactive => TARGET,
            _ => LINE + 2,
        };
        let h = lines as i32 * (line + NODE_GAP) - NODE_GAP;
        self.quorum_heading = is_quorum.then_some(Box4 { h: LINE, ..self.centre });
        self.place_grid(nodes, Box4 { y: self.centre.y + heading, h, ..self.centre }, per_line);
        let taken = heading + h + NODE_GAP;
        self.centre = Box4 { y: self.centre.y + taken, h: self.centre.h - taken, ..self.centre };
    }
}
