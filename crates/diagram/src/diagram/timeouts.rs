//! The mark of a running timeout: a bar that fills, with the setting and its time.

use highwater_engine::timeouts::RunningTimeout;
use highwater_messages::marks;

use super::Diagram;
use super::canvas::{Canvas, rect};
use super::text::Line;
use crate::draw::{Style, key};
use crate::layout::Box4;

/// The height of the row with the gap below it.
pub(super) const TIMEOUT_ROW: i32 = 22;

impl<'a> Diagram<'a> {
    /// The running timeout that expires first.
    #[must_use]
    pub fn timeout(&self) -> Option<&'a RunningTimeout> {
        let running = self.applications?.timeouts.iter();
        running.min_by_key(|timeout| timeout.limit.saturating_sub(timeout.elapsed))
    }
}

/// The longest wording comes first.
fn wordings(diagram: &Diagram<'_>, timeout: &RunningTimeout) -> [String; 3] {
    let RunningTimeout { setting, node, elapsed, limit, .. } = *timeout;
    let lang = diagram.locale.lang;
    let time = match (elapsed > limit, limit.is_multiple_of(1_000)) {
        (true, true) => {
            format!("{} {}", marks::seconds(lang, limit / 1_000), marks::timeout_over(lang))
        }
        (true, false) => marks::timeout_over(lang),
        (false, true) => marks::timeout_seconds(lang, elapsed / 1_000, limit / 1_000),
        (false, false) => marks::timeout_millis(lang, elapsed, limit),
    };
    let owner = diagram.locale.heading(node);
    [
        format!("{owner} · {setting}: {time}"),
        format!("{setting}: {time}"),
        format!("{owner}: {time}"),
    ]
}

pub(super) fn describe(diagram: &Diagram<'_>) -> Option<String> {
    wordings(diagram, diagram.timeout()?).into_iter().next()
}

pub(super) fn draw(canvas: &mut Canvas<'_>) {
    let (diagram, Some(row)) = (canvas.diagram, canvas.frame.timeout) else { return };
    let mut shapes = Vec::new();
    if let Some(timeout) = diagram.timeout() {
        let area = Box4 { w: row.w.min(480), ..row };
        let passed = area.w as u64 * timeout.elapsed.min(timeout.limit) / timeout.limit.max(1);
        shapes.push(rect([Style::BarTrack], area, 4));
        shapes.push(rect([Style::Bar, Style::Stalled], Box4 { w: passed as i32, ..area }, 4));
        let line = Line::first(&wordings(diagram, timeout), Style::Strong, area.w - 8);
        shapes.extend(line.map(|line| line.at(area.x + 6, area.centre().1)));
    }
    canvas.part(key::TIMEOUT, shapes);
}
