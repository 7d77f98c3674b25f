//! Where the nodes of a diagram go. What is inside a broker's card is in [`super::columns`].

use highwater_engine::Node;
use highwater_protocol::BrokerId;

use super::links::{Side, Tracks};
use super::panels::PANEL;
use super::peers::Peers;
use super::target::TARGET;
use super::text::LINE;
use super::{Diagram, PictureSize, columns, hosts, racks};
use crate::layout::Box4;
use crate::model::{BrokerView, MembershipView};

/// The space between a region's outline and its cards.
const PADDING: i32 = 4;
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
const ROW_MAX: i32 = 92;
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
    /// Whether clients are above and below the brokers rather than beside them.
    pub(super) is_narrow: bool,
    pub(super) nodes: Vec<(Node, Box4)>,
    /// The size and the horizontal position that all cards share.
    pub(super) card: Box4,
    /// The area of the cards with their regions and headings.
    pub(super) centre: Box4,
    /// The ISR and the ELR of a single partition.
    pub(super) regions: Vec<(MembershipView, Box4)>,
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
    /// Where the requests of a detailed diagram move. Those of clients and controllers are on the left, unless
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
    strips + panels + headings_height(diagram) + LINE + footer + row_count(diagram) * row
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
        + extra
        + row_count(diagram) * row;
    let column = (peers.producer.len() + peers.controllers.len()).max(peers.consumers.len()) as i32;
    if frame.is_narrow { cards } else { cards.max(column * NODE) }
}

/// Whether the last line has more than a legend.
fn needs_footer(diagram: &Diagram<'_>) -> bool {
    let has_guide = diagram.scene.partitions.iter().any(|partition| partition.guide.is_some());
    diagram.subject.is_unreleased || (diagram.is_detailed && has_guide)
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
    of_copies
        + if diagram.is_grouped_by_isr() {
            let elr = HEADING + PADDING + touch_margin(diagram);
            HEADING + PADDING + if diagram.subject.elr { elr } else { 0 }
        } else {
            names_height(diagram) + (HEADING + PADDING) * racks::regions(diagram).len() as i32
        }
}

/// The height of the partitions' names and ISR sizes, where no region has them.
fn names_height(diagram: &Diagram<'_>) -> i32 {
    if diagram.has_several_partitions() {
        (2 * LINE + 2).max(diagram.target_size())
    } else {
        HEADING + touch_margin(diagram)
    }
}

/// The room that a finger's target needs above a heading.
pub(super) fn touch_margin(diagram: &Diagram<'_>) -> i32 {
    diagram.target_size() - TARGET
}

impl Frame {
    pub(super) fn new(diagram: &Diagram<'_>) -> Frame {
        let peers = Peers::of(diagram);
        let sides = peers.side_widths(diagram);
        let is_narrow = sides.is_none();
        let margin = if is_narrow || diagram.is_interactive { 4 } else { 12 };
        let size = diagram.size;
        let top = if diagram.is_interactive { TARGET - HEADING } else { 3 };
        let all = Box4 { x: margin, y: top, w: size.width - 2 * margin, h: size.height - top - 3 };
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
            let nodes = [&peers.producer[..], &peers.controllers, on_left].concat();
            let error_lines = if diagram.producer_error().is_some() { 3 } else { 0 };
            let height = error_lines * LINE + if diagram.is_detailed { 76 } else { 64 };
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

    /// Puts the producer and the controllers above the brokers, and consumers below.
    fn place_strips(&mut self, diagram: &Diagram<'_>, peers: &Peers) {
        let mut above = vec![peers.controllers.clone(), peers.producer.clone()];
        if peers.controllers.len() == 1 || self.centre.w >= 480 && !diagram.is_interactive {
            above = vec![[&peers.producer[..], &peers.controllers].concat()];
        }
        let strips = above.iter().map(|nodes| (nodes, true)).chain([(&peers.consumers, false)]);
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
                1 if self.centre.w / (per_line as i32) < 220 => 2 * LINE + 4,
                1 => TARGET,
                _ if diagram.is_interactive => TARGET,
                _ => LINE + 2,
            };
            let h = lines as i32 * (line + NODE_GAP) - NODE_GAP;
            let y = if is_above { self.centre.y } else { self.centre.bottom() - h };
            let strip = Box4 { y, h, ..self.centre };
            if diagram.is_touch && nodes[..] == [Node::Producer, Node::Controller] {
                // The producer needs the room for the name of an error.
                let w = strip.w - NODE_WIDTH - 2 * NODE_GAP;
                self.place_grid(&nodes[..1], Box4 { w: w - NODE_GAP, ..strip }, 1);
                self.place_grid(&nodes[1..], Box4 { x: strip.x + w, w: strip.w - w, ..strip }, 1);
            } else {
                self.place_grid(nodes, strip, per_line);
            }
            self.centre.h -= h + NODE_GAP;
            if is_above {
                self.centre.y += h + NODE_GAP;
            }
        }
    }

    fn place_cards(&mut self, diagram: &Diagram<'_>) {
        let (scene, centre) = (diagram.scene, self.centre);
        // On a touch screen, the buttons and the name are above the logs.
        let beside = match (diagram.is_touch, diagram.is_interactive) {
            (true, _) => 0,
            (false, true) => 2 * TARGET + 44,
            (false, false) => 44,
        };
        self.partitions = scene.partitions.len().min(((centre.w - beside) / 50).max(1) as usize);
        let is_plain = diagram.has_several_partitions() && racks::regions(diagram).is_empty();
        let inset = if is_plain { 0 } else { PADDING };

        // The legend goes first when room is short, then the offsets, then brokers.
        let least = least_row(diagram, centre.w - 2 * inset);
        let mut room = centre.h - headings_height(diagram);
        let groups = (diagram.groups().count() as i32).min((room / least - 2).max(1));
        let others = groups + diagram.copies().len() as i32;
        let rows = scene.brokers.len().max(1) as i32 + others;
        let panels = ((room - rows * least) / PANEL).clamp(0, diagram.panels().len() as i32);
        room -= panels * PANEL;
        let spare = if diagram.is_touch { 0 } else { 4 };
        let has_axis =
            diagram.is_detailed || !diagram.is_compact && room - LINE >= rows * (least + spare);
        room -= if has_axis { LINE } else { 0 };
        let comfortable = match (diagram.is_detailed || diagram.is_touch, diagram.subject.flush) {
            (true, _) => least,
            (false, true) => 38,
            (false, false) => 56,
        };
        let has_footer = !diagram.is_compact && room - FOOTER >= rows * comfortable
            || needs_footer(diagram)
            || room < rows * least
            || self.partitions < scene.partitions.len();
        room -= if has_footer { FOOTER } else { 0 };
        let shown = rows.min(room / least).max(1 + others);
        self.hidden_brokers = (rows - shown) as usize;
        // The group's card needs a second line for its offsets.
        let group_extra = match room / shown {
            step @ ..46 if groups > 0 => (groups * (46 - step)).min(room - shown * least).max(0),
            _ => 0,
        };
        let step = ((room - group_extra) / shown).clamp(least, ROW_MAX.max(least));
        let gap = match (diagram.is_detailed, diagram.is_touch) {
            (true, _) => DETAILED_GAP,
            (false, true) => TOUCH_GAP,
            (false, false) => (step / 12).clamp(2, 8),
        };
        self.card = Box4 { x: centre.x + inset, y: 0, w: centre.w - 2 * inset, h: step - gap };

        self.centre.y += (room - group_extra - step * shown).max(0) / 2;
        let mut y = self.centre.y;
        if !diagram.is_grouped_by_isr() {
            y += names_height(diagram);
        }
        if has_axis {
            self.axis = Some(y + LINE / 2 - 1);
            y += LINE;
        }
        y = self.place_brokers(diagram, y, step);
        for _ in 0..groups {
            self.groups.push(Box4 { y, h: self.card.h + group_extra / groups, ..self.card });
            y += step + group_extra / groups;
        }
        for row in diagram.copies() {
            y += row.heading_height();
            self.copies.push(self.card.down(y));
            y += step;
        }
        for _ in 0..panels {
            self.panels.push(Box4 { y, h: PANEL - 3, ..self.card });
            y += PANEL;
        }
        self.footer = has_footer.then_some(Box4 { y, h: FOOTER, ..self.card });
    }

    /// Stacks the cards from `y` down, region by region, and returns where they end.
    fn place_brokers(&mut self, diagram: &Diagram<'_>, mut y: i32, step: i32) -> i32 {
        let brokers = shown_brokers(diagram, self.hidden_brokers);
        let racks = racks::regions(diagram);
        for rack in &racks {
            let is_in = |it: &&&BrokerView| {
                hosts::rack(diagram, Node::Broker(BrokerId(it.id))) == Some(rack)
            };
            let area = self.place_region(brokers.iter().filter(is_in), &mut y, step);
            self.racks.push(area);
        }
        let mut rest = if racks.is_empty() { brokers } else { Vec::new() };
        let sets = [(MembershipView::Isr, true), (MembershipView::Elr, diagram.subject.elr)];
        for (set, _) in
            sets.into_iter().filter(|(_, is_shown)| *is_shown && diagram.is_grouped_by_isr())
        {
            let members;
            (members, rest) = rest.iter().partition::<Vec<_>, _>(|it| {
                it.lanes.first().is_some_and(|lane| lane.membership == set)
            });
            y += if set == MembershipView::Elr { touch_margin(diagram) } else { 0 };
            let area = self.place_region(members.iter(), &mut y, step);
            self.regions.push((set, area));
        }
        rest.sort_by_key(|broker| diagram.is_grouped_by_isr() && broker.lanes.is_empty());
        self.stack(rest.iter(), &mut y, step);
        y
    }

    fn stack<'a>(
        &mut self,
        brokers: impl Iterator<Item = &'a &'a BrokerView>,
        y: &mut i32,
        step: i32,
    ) {
        for broker in brokers {
            self.nodes.push((Node::Broker(BrokerId(broker.id)), self.card.down(*y)));
            *y += step;
        }
    }

    /// Stacks cards below a heading, and returns the area of both.
    fn place_region<'a>(
        &mut self,
        brokers: impl Iterator<Item = &'a &'a BrokerView>,
        y: &mut i32,
        step: i32,
    ) -> Box4 {
        let top = *y;
        *y += HEADING;
        self.stack(brokers, y, step);
        let h = if *y > top + HEADING { *y - top - step + self.card.h + PADDING } else { HEADING };
        *y += PADDING;
        Box4 { y: top, h, ..self.centre }
    }
}

/// The brokers that get a card. Leaders are the last to be hidden, after failed brokers and replicas.
fn shown_brokers<'a>(diagram: &Diagram<'a>, hidden: usize) -> Vec<&'a BrokerView> {
    let scene = diagram.scene;
    let mut brokers: Vec<&BrokerView> = scene.brokers.iter().map(AsRef::as_ref).collect();
    brokers.sort_by_key(|broker| {
        let leads = scene.partitions.iter().any(|partition| partition.leader == Some(broker.id));
        // Below an empty ELR heading, the next card would seem to be its member.
        let is_eligible = broker.lanes.iter().any(|lane| lane.membership == MembershipView::Elr);
        (!leads, !broker.process.is_down(), !is_eligible, broker.lanes.is_empty())
    });
    brokers.truncate(brokers.len().saturating_sub(hidden));
    brokers.sort_by_key(|broker| broker.id);
    brokers
}
