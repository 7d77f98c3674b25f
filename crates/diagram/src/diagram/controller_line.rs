//! The line above the brokers that names the controller, with the session timeout that it is counting.

use highwater_engine::timeouts::{RunningTimeout, Timeout};
use highwater_engine::{Node, PartitionId};
use highwater_messages::marks;

use super::canvas::class;
use super::text::{LINE, Line};
use super::{Diagram, controllers, links, timeouts};
use crate::draw::trace::trace;
use crate::draw::{Shape, Style};
use crate::layout::Box4;
use crate::model::PartitionView;

/// The width of the ring with the space after it.
const RING: i32 = 22;
/// The space between two texts.
const SPACE: i32 = 8;
/// The points that divide the ring into twelve, clockwise from its top and relative to that, in tenths of a pixel.
const HOURS: [(i32, i32); 11] = [
    (30, 8),
    (52, 30),
    (60, 60),
    (52, 90),
    (30, 112),
    (0, 120),
    (-30, 112),
    (-52, 90),
    (-60, 60),
    (-52, 30),
    (-30, 8),
];

impl<'a> Diagram<'a> {
    /// Whether the single controller needs a box: for its links, or because no line is above the brokers.
    pub(super) fn has_controller_box(&self) -> bool {
        self.subject.controller
            && (!self.has_isr_heading()
                || self.subject.controller_links
                || links::has_buttons(self))
    }

    fn has_isr_heading(&self) -> bool {
        !(self.is_detailed || self.is_collapsed() || self.has_several_partitions())
    }

    /// Whether this line, and not the row of the timeouts, counts the brokers' sessions.
    pub(super) fn counts_sessions(&self) -> bool {
        self.has_isr_heading() && self.subject.focus.timeouts.contains(&Timeout::BrokerSession)
    }

    /// The session that expires first.
    pub(super) fn session(&self) -> Option<&'a RunningTimeout> {
        self.first_timeout(|kind| kind == Timeout::BrokerSession && self.counts_sessions())
    }
}

/// The height of the line, unless the ISR's label shares it. A script's caption can be about both at once.
pub(super) fn own_height(diagram: &Diagram<'_>) -> i32 {
    let is_shared = diagram.subject.omitted.isr
        || diagram.subject.has_traffic && (diagram.is_interactive || diagram.is_compact);
    if diagram.counts_sessions() && !is_shared { LINE + 2 } else { 0 }
}

/// A ring that fills while a session runs out.
fn ring((cx, cy): (i32, i32), session: Option<&RunningTimeout>) -> Vec<Shape> {
    let whole = |tone| Shape::Circle { class: class([Style::Ring, tone]), cx, cy, r: 6 };
    let Some(session) = session else { return vec![whole(Style::Healthy)] };
    let hour = (12 * session.elapsed / session.limit.max(1)).max(1) as usize;
    let Some((x, y)) = HOURS.get(hour - 1) else { return vec![whole(Style::Stalled)] };
    let arc = trace("M# #a6 6 0 # 1 #e-1 #e-1", &[cx, cy - 6, i32::from(hour > 6), *x, *y]);
    vec![whole(Style::None), Shape::path(class([Style::Ring, Style::Stalled]), arc)]
}

/// Wordings of what the controller is doing, the longest first.
fn status(diagram: &Diagram<'_>, partition: &PartitionView) -> (Vec<String>, Style) {
    let lang = diagram.locale.lang;
    let Some(snapshot) = diagram.applications else { return (Vec::new(), Style::None) };
    if let Some(session) = diagram.session() {
        (timeouts::session_wordings(diagram, session), Style::Stalled)
    } else if snapshot.has_missed_restart {
        (vec![marks::missed_restart(lang)], Style::Stalled)
    } else if diagram.is_compact
        && diagram.subject.has_traffic
        && snapshot.allows_unclean.contains(&PartitionId(partition.id))
    {
        (vec![marks::may_elect_unclean(lang), marks::unclean_on(lang)], Style::Stalled)
    } else {
        (Vec::new(), Style::None)
    }
}

/// Draws the line into `area`. A shared line keeps `kept` pixels for the ISR's label. Returns the part that is left.
pub(super) fn draw(
    diagram: &Diagram<'_>,
    partition: &PartitionView,
    area: Box4,
    kept: i32,
    shapes: &mut Vec<Shape>,
) -> Box4 {
    let (session, y) = (diagram.session(), area.centre().1);
    let is_drawn_elsewhere = !controllers::nodes(diagram).is_empty();
    let is_wanted = diagram.subject.controller || diagram.counts_sessions();
    let name = match session {
        Some(_) => timeouts::session_owner(diagram),
        None if is_wanted && !is_drawn_elsewhere => diagram.locale.heading(Node::Controller),
        None => return area,
    };
    let Some(name) = Line::first(&[name], Style::Strong, area.w - RING - kept) else { return area };
    shapes.extend(ring((area.x + 8, y), session));
    let mut x = area.x + RING + name.width() + SPACE;
    shapes.push(name.at(area.x + RING, y));
    let (wordings, tone) = status(diagram, partition);
    if let Some(line) = Line::first(&wordings, Style::Note, area.right() - x - kept) {
        let width = line.width();
        shapes.push(line.tone(tone).at(x, y));
        x += width + SPACE;
    }
    Box4 { x, w: area.right() - x, ..area }
}

/// The line in words, apart from its timeout.
pub(super) fn describe(diagram: &Diagram<'_>) -> Option<String> {
    let partition = diagram.scene.partitions.first()?;
    let has_line = diagram.session().is_none() && controllers::nodes(diagram).is_empty();
    let text = status(diagram, partition).0.into_iter().next().filter(|_| has_line)?;
    Some(format!("{} · {text}", diagram.locale.heading(Node::Controller)))
}
