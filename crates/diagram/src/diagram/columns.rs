//! The inside of a broker's card. All cards share it, so that offsets line up.
//!
//! Heights are measured from the top of the card.

use highwater_messages::picture;

use super::canvas::CROWN;
use super::frame::Frame;
use super::target::{TARGET, TOUCH_TARGET};
use super::text::{LINE, text_width};
use super::window::Window;
use super::{Added, Diagram, map};
use crate::draw::Style;
use crate::layout::Box4;
use crate::model::PartitionView;

/// The room for a broker's name. A longer one loses the word before it, and then letters.
const NAME_MAX: i32 = 100;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Columns {
    /// The buttons of an interactive diagram; they have no width in any other.
    pub(super) power: Box4,
    pub(super) menu: Box4,
    /// Whether the card is too small for more targets than its power button, so that the rest opens the menu.
    pub(super) is_menu: bool,
    /// The middle of the icons, in a card with room for them. A row's power button takes the place of its icon.
    pub(super) icon: Option<i32>,
    /// The broker's name and status: left of the log, or above it.
    pub(super) label: Box4,
    pub(super) partitions: Vec<Column>,
    /// The details that the cards have room for.
    pub(super) added: Added,
}

/// The part of each card that belongs to one partition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Column {
    pub(super) partition: u16,
    pub(super) first_epoch: u32,
    pub(super) area: Box4,
    /// The part of the area that has records.
    pub(super) log: Box4,
    pub(super) window: Window,
    pub(super) hw_label: HwLabel,
    /// Where a detailed diagram has the replica's role and its membership.
    pub(super) role: Box4,
    pub(super) membership: Box4,
}

/// Where the number of a replica's own high watermark goes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum HwLabel {
    /// Below its line.
    Below,
    /// At the right end of the card.
    Fixed(Box4),
    /// There is only room for the line.
    Hidden,
}

/// The height of the epoch cache above a log.
pub(super) const EPOCH_CACHE: i32 = 18;
/// The width of an icon with the space after it, and the least width of a card that has one.
const ICON: i32 = 28;
const ICONS_FROM: i32 = 560;
/// The least height of a record in a detailed diagram.
const DETAILED_RECORD: i32 = 26;
/// The least width of a replica in a detailed diagram.
const DETAILED_COLUMN: i32 = 172;

/// Whether the cards of a detailed diagram have the broker's name above its replicas.
pub(super) fn has_header(diagram: &Diagram<'_>, card_width: i32) -> bool {
    card_width < 380 || diagram.has_several_partitions()
}

/// The height of a log with its epoch cache and its offsets, apart from the records.
fn log_margins(diagram: &Diagram<'_>) -> (i32, i32) {
    (3 + if diagram.scene.generation.has_epoch_cache() { EPOCH_CACHE } else { 0 }, LINE + 5)
}

/// The least height of a card in a detailed diagram.
pub(super) fn detailed_height(diagram: &Diagram<'_>, card_width: i32) -> i32 {
    let (above, below) = log_margins(diagram);
    let log = above + DETAILED_RECORD + below;
    if has_header(diagram, card_width) { 2 * TARGET + 6 + log } else { log.max(20 + 2 * TARGET) }
}

/// The least height of a card whose buttons are made for a finger: they are above its logs.
pub(super) fn touch_height(diagram: &Diagram<'_>) -> i32 {
    TOUCH_TARGET + if diagram.has_several_partitions() { 32 } else { TOUCH_TARGET + 8 }
}

/// The least height of a card with these details below its log.
pub(super) fn height_with(added: Added) -> i32 {
    LINE + 4 + added.lines() * LINE
}

/// The least width of a card in a detailed diagram.
pub(super) fn detailed_width(diagram: &Diagram<'_>) -> i32 {
    diagram.scene.partitions.len() as i32 * DETAILED_COLUMN + 8
}

/// The width of a high watermark's label beside a log, or beside a broker's name.
fn hw_width(diagram: &Diagram<'_>, name: Box4) -> i32 {
    /// What a broker's name needs.
    const NAME: i32 = 96;
    let offset = diagram.aligned_scenes().fold(9, |end, scene| end.max(scene.span.to));
    let width = |text: &str| text_width(text, Style::Strong) + 8;
    let has_checkpoint = diagram.aligned.is_none()
        && (diagram.is_touch || !diagram.is_interactive)
        && diagram.scene.brokers.iter().any(|broker| broker.process.is_down());
    let checkpoint =
        has_checkpoint.then(|| width(&picture::checkpoint(diagram.locale.lang, offset)));
    checkpoint.filter(|it| it + NAME <= name.w).unwrap_or_else(|| width(&format!("HW {offset} ›")))
}

impl Columns {
    pub(super) fn new(diagram: &Diagram<'_>, frame: &Frame) -> Columns {
        let added = Some(diagram.added())
            .filter(|added| height_with(*added) <= frame.card.h - frame.card_line)
            .unwrap_or_default();
        // The files take the bottom of the card, and the offsets the line below the log.
        let offsets = i32::from(added.has_offsets()) * LINE;
        let card = Box4 {
            h: frame.card.h - frame.card_line - (added.lines() * LINE - offsets),
            ..frame.card
        };
        let several = diagram.has_several_partitions();
        let count = frame.partitions.max(1) as i32;
        let header = if diagram.is_interactive { diagram.target_size() + 2 } else { LINE + 4 };
        let is_stacked = if diagram.is_detailed {
            has_header(diagram, card.w)
        } else if diagram.is_map {
            false
        } else {
            // Lanes and notes have their names left of the log's columns.
            diagram.is_touch
                || !diagram.is_compact
                    && !has_names_beside(diagram)
                    && diagram.aligned.is_none()
                    && card.w < 380
                    && card.h >= header + if several { 40 } else { 26 + offsets }
        };
        let head = Box4 { h: if is_stacked { header } else { card.h }, ..card };

        let is_menu = diagram.is_compact && (card.w < 480 || card.h < TOUCH_TARGET);
        let (power_w, menu_w) = match (diagram.is_interactive, card.w) {
            (false, _) => (0, 0),
            _ if is_menu => (if card.h < TOUCH_TARGET { 0 } else { TOUCH_TARGET }, 12),
            _ if diagram.is_touch => (TOUCH_TARGET, TOUCH_TARGET),
            (true, ..380) => (TARGET, TARGET),
            (true, _) if diagram.is_detailed => ((head.h - 8).clamp(TARGET, 32), TARGET),
            (true, _) => ((head.h - 8).clamp(TARGET, 44), TARGET + 4),
        };
        let middle = head.h / 2;
        let power = Box4::around((card.x + 4 + power_w / 2, middle), power_w, power_w);
        let menu = Box4::around((card.right() - 2 - menu_w / 2, middle), menu_w, power_w);
        let has_icons = card.w >= ICONS_FROM
            && !(is_stacked || several || diagram.is_detailed || diagram.aligned.is_some());
        let left = power.right() + if has_icons && power_w == 0 { ICON } else { 0 };
        let icon = has_icons.then_some(i32::midpoint(power.x, left) + i32::from(power_w == 0) * 2);
        let mut label = Box4 { x: left + 4, w: menu.x - left - 6, ..head };
        let body = if is_stacked {
            Box4 { x: card.x + 4, y: header - 2, w: card.w - 8, h: card.h - header + 2 }
        } else if diagram.aligned.is_some() && !several && !diagram.is_detailed {
            let body = aligned_body(diagram, card);
            label.w = body.x - 2 - label.x;
            body
        } else {
            label.w = label_width(diagram, label, count);
            Box4 { x: label.right() + 2, w: menu.x - label.right() - 2, ..card }
        };

        let hw_width = hw_width(diagram, label);
        let is_below = added.has_offsets()
            || diagram.shows_own_watermarks()
                && (diagram.aligned.is_none() || several)
                && !diagram.is_touch
                && body.h >= if diagram.is_interactive { 54 } else { 42 };
        let mut partitions = Vec::new();
        for (partition, index) in diagram.scene.partitions.iter().zip(0..count) {
            let pitch =
                if diagram.is_map { (body.w / count).min(map::COLUMN_MAX) } else { body.w / count };
            let area = Box4 { x: body.x + pitch * index, w: pitch - 2, ..body };
            if diagram.is_detailed {
                let beside = (!is_stacked).then_some(label);
                partitions.push(Column::detailed(diagram, partition, area, beside));
                continue;
            }
            let free = area.h - if is_below { LINE } else { 0 };
            let h =
                (free - if free < 26 { 4 } else { 8 }).min(if diagram.is_slim() { 34 } else { 44 });
            let indent = if several && !diagram.is_collapsed() { CROWN + 2 } else { 2 };
            let y = area.y + (free - h) / 2;
            let mut log = Box4 { x: area.x + indent, y, w: area.w - indent - 2, h };
            let hw_label = if is_below {
                HwLabel::Below
            } else if !diagram.shows_own_watermarks() {
                HwLabel::Hidden
            } else if is_stacked && !several {
                label.w -= hw_width;
                HwLabel::Fixed(Box4 { x: label.right(), w: hw_width, ..head })
            } else if log.w - hw_width >= 110 {
                log.w -= hw_width;
                HwLabel::Fixed(Box4 { x: log.right() + 2, w: hw_width, ..area })
            } else {
                HwLabel::Hidden
            };
            partitions.push(Column {
                partition: partition.id,
                first_epoch: partition.first_epoch,
                area,
                log,
                window: if diagram.is_map {
                    Window::empty(log)
                } else {
                    Window::new(diagram, partition, log)
                },
                hw_label,
                role: Box4::default(),
                membership: Box4::default(),
            });
        }
        if let ([only], true) = (&partitions[..], diagram.is_detailed && !is_stacked) {
            label = Box4 { y: only.role.y - 18, h: TARGET, ..label };
        }
        Columns { power, menu, is_menu, icon, label, partitions, added }
    }

    pub(super) fn partition(&self, id: u16) -> Option<&Column> {
        self.partitions.iter().find(|column| column.partition == id)
    }
}

fn has_names_beside(diagram: &Diagram<'_>) -> bool {
    let subject = &diagram.subject;
    // Buttons leave a narrow card no room for both a name and a log, so there the consumer's name hides its oldest marks.
    diagram.is_collapsed()
        || subject.consumer && !diagram.is_interactive
        || !subject.focus.notes.is_empty()
        || diagram.groups().next().is_some()
}

/// The log's part of a card in one of two runs. It depends on the width alone, as the runs can have rows of different heights.
fn aligned_body(diagram: &Diagram<'_>, card: Box4) -> Box4 {
    let (before, after) = match (diagram.is_interactive, card.w) {
        (false, ..330) => (90, 2),
        (false, _) if !diagram.is_compact => (110, 2),
        (false, _) => (154, 2),
        (true, ..480) if diagram.is_compact => (154, 14),
        (true, _) => (176, TARGET + 6),
    };
    Box4 { x: card.x + before, w: card.w - before - after, ..card }
}

/// How much of `room` the label takes when it is left of `count` logs.
fn label_width(diagram: &Diagram<'_>, room: Box4, count: i32) -> i32 {
    let names = diagram.scene.brokers.iter().map(|broker| diagram.locale.broker(broker.id));
    let name = names.map(|it| text_width(&it, Style::Strong)).max().unwrap_or(0).min(NAME_MAX);
    let has_group = diagram.groups().next().is_some();
    match room.w {
        _ if diagram.is_detailed => 132,
        w if diagram.is_map => {
            (w - count * (TARGET + 2)).clamp(name + 18, 124).min(w - count * map::COLUMN_MIN)
        }
        // A consumer's name is longer than a broker's, and its status says more.
        w if has_group && count > 1 => (w - count * 76).clamp(84, 140),
        w if has_group && !diagram.is_compact && w < 440 => (w / 3).clamp(84, 122),
        w if w - name < (count * 52).max(130) => 32,
        _ if count > 1 && diagram.subject.consumer => name + 26,
        ..380 if count > 1 && diagram.is_interactive => name + 2,
        _ if count > 1 => name + 18,
        _ if diagram.is_compact && room.h < 2 * LINE => 144,
        ..340 if !diagram.is_interactive && !diagram.is_compact => (name + CROWN + 4).max(90),
        ..340 => name + CROWN + 4,
        // There is room to say whom a follower fetches from.
        440.. if diagram.is_interactive && !diagram.is_compact => 164,
        _ if room.h < 2 * LINE => 140,
        _ => 122,
    }
}

impl Column {
    /// A replica with its details. Its role is in `label` if that is beside the log, and else above the log.
    fn detailed(
        diagram: &Diagram<'_>,
        partition: &PartitionView,
        area: Box4,
        label: Option<Box4>,
    ) -> Column {
        let indent = if diagram.has_several_partitions() { CROWN + 2 } else { 2 };
        let (x, w) = (area.x + indent, area.w - indent - 2);
        let (role, membership, top) = match label {
            Some(label) => {
                let role = Box4 { y: label.centre().1 - 14, h: TARGET, ..label };
                (role, role.down(TARGET), area.y)
            }
            None => {
                let width = if w < 200 { 34 } else { 80 };
                let role = Box4 { x: area.x + 4, y: area.y + 2, w: area.w - width - 6, h: TARGET };
                (role, Box4 { x: role.right(), w: width, ..role }, role.bottom() + 3)
            }
        };
        let (above, below) = log_margins(diagram);
        let free = area.bottom() - top - above - below;
        let h = free.min(40);
        let log = Box4 { x, y: top + above + (free - h) / 2, w, h };
        Column {
            partition: partition.id,
            first_epoch: partition.first_epoch,
            area,
            log,
            window: Window::new(diagram, partition, log),
            hw_label: HwLabel::Hidden,
            role,
            membership,
        }
    }

    /// The place of the record at an offset, if it is in the window.
    pub(super) fn cell(&self, offset: u32) -> Option<Box4> {
        self.window.cell_x(offset).map(|x| Box4 { x, w: self.window.cell_width(), ..self.log })
    }
}
