//! Divides the height among the rows. What shows the run's reason comes before what only labels the picture.

use super::{
    DETAILED_GAP, FOOTER, TOUCH_GAP, exchange_line_counts, headings_height, least_row,
    needs_footer, row_count,
};
use crate::diagram::lanes::{self, OFFSETS_ROW, Row};
use crate::diagram::panels::PANEL;
use crate::diagram::target::TOUCH_TARGET;
use crate::diagram::text::LINE;
use crate::diagram::timeouts::TIMEOUT_ROW;
use crate::diagram::{Diagram, columns, producer, watermark};

/// The greatest heights of a card and of a client's lane, each with the gap below it.
const ROW_MAX: i32 = 92;
const COLLAPSED_MAX: i32 = 52;
const LANE_MAX: i32 = 56;
const LANE_MAX_FIGURE: i32 = 40;
/// A card with fewer pixels than this for its records gets no line for a request.
const RECORDS_MIN: i32 = 22;

/// The height of each kind of row with the gap below it, and which rows there are.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "each says whether one optional row has room")]
pub(super) struct Heights {
    pub(super) step: i32,
    pub(super) gap: i32,
    pub(super) producer: i32,
    /// The producer's lane without its gap.
    pub(super) producer_card: i32,
    pub(super) lane: i32,
    pub(super) watermark: i32,
    pub(super) notes: i32,
    pub(super) panels: i32,
    pub(super) has_broker_lines: bool,
    pub(super) has_producer_line: bool,
    pub(super) has_member_lines: bool,
    pub(super) has_timeout: bool,
    pub(super) has_axis: bool,
    pub(super) has_footer: bool,
    pub(super) hidden_brokers: usize,
    pub(super) hidden_members: usize,
    pub(super) omits_rows: bool,
    pub(super) unused: i32,
}

/// The height that is left, of which the cards need a part.
struct Room {
    left: i32,
    needed: i32,
    has_refused: bool,
}

impl Room {
    /// Takes a height if the cards keep what they need.
    fn take(&mut self, height: i32) -> bool {
        let fits = height > 0 && self.left - height >= self.needed;
        self.has_refused |= height > 0 && !fits;
        self.left -= if fits { height } else { 0 };
        fits
    }

    /// Takes as many of these rows as fit.
    fn take_rows(&mut self, count: usize, height: i32) -> i32 {
        (0..count).take_while(|_| self.take(height)).count() as i32
    }
}

impl Heights {
    /// `is_partial` says that some partitions have no column, which the footer has to report.
    pub(super) fn new(
        diagram: &Diagram<'_>,
        card_width: i32,
        height: i32,
        is_partial: bool,
    ) -> Heights {
        let (rows, least) = (row_count(diagram), least_row(diagram, card_width));
        let (least_producer, full_producer) = producer::heights(diagram, card_width);
        let mut heights =
            Heights { lane: lanes::least_height(diagram, card_width), ..Heights::default() };
        // The details that a scenario asks for come before all that is optional.
        let wanted = match diagram.added() {
            added if added.lines() > 0 => least.max(columns::height_with(added) + 4),
            _ => least,
        };
        let mut left = height - headings_height(diagram) - least_producer;
        if diagram.is_map {
            heights.watermark = watermark::label_height(diagram);
            left -= heights.watermark;
        }
        let lanes = heights.fit_lanes(diagram, &mut left, rows * least);
        heights.has_footer = needs_footer(diagram)
            || is_partial
            || heights.hidden_members > 0
            || left < rows * least;
        left -= if heights.has_footer { FOOTER } else { 0 };

        let mut room = Room { left, needed: rows * wanted, has_refused: false };
        heights.take_focus(diagram, &mut room, rows * (RECORDS_MIN + 2 - wanted).max(0));
        if !diagram.is_map && room.take(watermark::label_height(diagram)) {
            heights.watermark = watermark::label_height(diagram);
        }
        // A figure's lanes get their second line only with the cards, whose status is there too.
        let taller = (lanes::TWO_LINES - heights.lane).max(0);
        if !diagram.is_compact
            && room.left - lanes * taller >= rows * wanted.max(lanes::TWO_LINES)
            && room.take(lanes * taller)
        {
            heights.lane += taller;
        }
        let is_crowded = !diagram.is_interactive
            && room.left - (full_producer - least_producer) - LINE
                < rows * wanted.max(lanes::TWO_LINES)
            && (lanes > 0 || heights.has_broker_lines);
        let is_full = !is_crowded && room.take(full_producer - least_producer);
        heights.producer = if is_full { full_producer } else { least_producer };
        room.needed += if diagram.is_touch || diagram.is_detailed { 0 } else { 4 * rows };
        heights.has_axis = !diagram.is_map && !diagram.is_compact && room.take(LINE);
        room.needed = rows * comfortable_row(diagram, least);
        heights.has_footer = heights.has_footer || !diagram.is_compact && room.take(FOOTER);

        let others = diagram.copies().len() as i32;
        let shown = rows.min(room.left / least).max(1 + others);
        heights.hidden_brokers = (rows - shown) as usize;
        heights.grow(diagram, room.left, (shown, lanes), (least, wanted));
        heights.producer_card =
            (heights.producer - heights.gap).max(heights.producer.min(full_producer));
        heights
    }

    /// Takes the lanes' least height, leaving out members until the cards fit. Returns the number of lanes.
    fn fit_lanes(&mut self, diagram: &Diagram<'_>, left: &mut i32, cards: i32) -> i32 {
        let members = diagram.subject.members.len();
        loop {
            let rows = lanes::rows(diagram, members - self.hidden_members);
            let groups = rows.iter().filter(|row| matches!(row, Row::Offsets(_))).count() as i32;
            let lanes = rows.len() as i32 - groups;
            let height = groups * OFFSETS_ROW + lanes * self.lane;
            let footer = if self.hidden_members > 0 { FOOTER } else { 0 };
            if *left - height - footer >= cards || self.hidden_members + 1 >= members {
                *left -= height;
                return lanes;
            }
            self.hidden_members += 1;
        }
    }

    /// Takes the rows of the run's focus. Cards with a request's line need `beside_lines` more for their records.
    fn take_focus(&mut self, diagram: &Diagram<'_>, room: &mut Room, beside_lines: i32) {
        let focus = &diagram.subject.focus;
        let [brokers, producer, members] = exchange_line_counts(diagram);
        self.notes = room.take_rows(focus.notes.len(), LINE);
        self.has_broker_lines = brokers > 0 && room.take(brokers * LINE + beside_lines);
        if self.has_broker_lines {
            room.left += beside_lines;
            room.needed += beside_lines;
        }
        self.has_producer_line = room.take(producer * LINE);
        self.panels = room.take_rows(diagram.panels().len(), PANEL);
        self.omits_rows = room.has_refused;
        self.has_timeout = diagram.has_timeout_row() && room.take(TIMEOUT_ROW);
        self.has_member_lines = self.hidden_members == 0 && room.take(members * LINE);
    }

    /// Shares the rest among the cards and the lanes.
    fn grow(
        &mut self,
        diagram: &Diagram<'_>,
        mut left: i32,
        (cards, lanes): (i32, i32),
        (least, wanted): (i32, i32),
    ) {
        let most = if diagram.is_interactive { LANE_MAX } else { LANE_MAX_FIGURE };
        let producers = i32::from(self.producer > 0);
        // A compact card has a power button only if a finger can press it.
        let pressable = TOUCH_TARGET + TOUCH_GAP;
        let can_have_buttons = diagram.is_interactive && left >= cards * pressable;
        let kept = if can_have_buttons { wanted.max(pressable) } else { wanted };
        let share =
            ((left + self.producer + lanes * self.lane) / (cards + producers + lanes)).min(most);
        for (height, count) in [(&mut self.producer, producers), (&mut self.lane, lanes)] {
            if count > 0 {
                let growth = (share - *height).min((left - cards * kept) / count).max(0);
                *height += growth;
                left -= growth * count;
            }
        }
        let line = if self.has_broker_lines { LINE } else { 0 };
        let most = if diagram.is_collapsed() || diagram.is_map {
            COLLAPSED_MAX + diagram.added().lines() * LINE
        } else {
            ROW_MAX - line
        };
        let step = (left / cards).clamp(least, most.max(wanted));
        self.unused = (left - step * cards).max(0);
        self.step = step + line;
        self.gap = match (diagram.is_detailed, diagram.is_touch) {
            (true, _) => DETAILED_GAP,
            (false, true) => TOUCH_GAP,
            (false, false) => (step / 12).clamp(2, 8),
        };
    }
}

/// The height that each card gets before the legend gets any.
fn comfortable_row(diagram: &Diagram<'_>, least: i32) -> i32 {
    let own = match (diagram.is_detailed || diagram.is_touch, diagram.subject.flush) {
        (true, _) => least,
        (false, true) => 38,
        (false, false) if diagram.is_collapsed() => 38,
        (false, false) => 56,
    };
    own + diagram.added().lines() * LINE / 2
}
