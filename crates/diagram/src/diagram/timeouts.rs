//! The row of a running timeout: a bar that fills, with the setting and its time.

use highwater_engine::Node;
use highwater_engine::timeouts::{RunningTimeout, Timeout};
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
        self.first_timeout(|_| true)
    }

    pub(super) fn first_timeout(
        &self,
        is_meant: impl Fn(Timeout) -> bool,
    ) -> Option<&'a RunningTimeout> {
        let running = self.applications?.timeouts.iter().filter(|it| is_meant(it.timeout));
        running.min_by_key(|timeout| timeout.limit.saturating_sub(timeout.elapsed))
    }

    fn is_in_row(&self, kind: Timeout) -> bool {
        kind != Timeout::BrokerSession || !self.counts_sessions()
    }

    pub(super) fn has_timeout_row(&self) -> bool {
        self.subject.focus.timeouts.iter().any(|kind| self.is_in_row(*kind))
    }
}

fn time(diagram: &Diagram<'_>, timeout: &RunningTimeout) -> String {
    let (RunningTimeout { elapsed, limit, .. }, lang) = (*timeout, diagram.locale.lang);
    match (elapsed > limit, limit.is_multiple_of(1_000)) {
        (true, true) => marks::over_seconds(lang, limit / 1_000),
        (true, false) => marks::over_millis(lang, limit),
        (false, true) => marks::timeout_seconds(lang, elapsed / 1_000, limit / 1_000),
        (false, false) => marks::timeout_millis(lang, elapsed, limit),
    }
}

/// Who counts the brokers' sessions.
pub(super) fn session_owner(diagram: &Diagram<'_>) -> String {
    match diagram.applications.is_some_and(|snapshot| snapshot.uses_zookeeper) {
        true => "ZooKeeper".to_owned(),
        false => diagram.locale.heading(Node::Controller),
    }
}

/// Wordings of a broker's session, the longest first. Only a compact diagram drops the setting's name before the words.
pub(super) fn session_wordings(diagram: &Diagram<'_>, session: &RunningTimeout) -> Vec<String> {
    let (lang, setting, time) = (diagram.locale.lang, session.setting, time(diagram, session));
    let broker = diagram.locale.lower_heading(session.node);
    let words = marks::no_heartbeat_from(lang, broker, &time);
    let with_setting = [format!("{words} ({setting})"), format!("{setting}: {time}")];
    let with_setting = with_setting.into_iter().filter(|_| !diagram.is_compact);
    with_setting.chain([words, marks::no_heartbeat(lang, &time), time]).collect()
}

/// The longest wording comes first.
fn wordings(diagram: &Diagram<'_>, timeout: &RunningTimeout) -> Vec<String> {
    if timeout.timeout == Timeout::BrokerSession {
        let owner = session_owner(diagram);
        let wordings = session_wordings(diagram, timeout).into_iter();
        return wordings.map(|text| format!("{owner} · {text}")).collect();
    }
    let (owner, setting) = (diagram.locale.heading(timeout.node), timeout.setting);
    let time = time(diagram, timeout);
    vec![
        format!("{owner} · {setting}: {time}"),
        format!("{setting}: {time}"),
        format!("{owner}: {time}"),
    ]
}

pub(super) fn describe(diagram: &Diagram<'_>) -> impl Iterator<Item = String> {
    let shown = [diagram.session(), diagram.first_timeout(|kind| diagram.is_in_row(kind))];
    shown.into_iter().flatten().map(|timeout| wordings(diagram, timeout).swap_remove(0))
}

pub(super) fn draw(canvas: &mut Canvas<'_>) {
    let (diagram, Some(row)) = (canvas.diagram, canvas.frame.timeout) else { return };
    let mut shapes = Vec::new();
    if let Some(timeout) = diagram.first_timeout(|kind| diagram.is_in_row(kind)) {
        let area = Box4 { w: row.w.min(560), ..row };
        let passed = area.w as u64 * timeout.elapsed.min(timeout.limit) / timeout.limit.max(1);
        shapes.push(rect([Style::BarTrack], area, 4));
        shapes.push(rect([Style::Bar, Style::Stalled], Box4 { w: passed as i32, ..area }, 4));
        let line = Line::first(&wordings(diagram, timeout), Style::Strong, area.w - 8);
        shapes.extend(line.map(|line| line.at(area.x + 6, area.centre().1)));
    }
    canvas.part(key::TIMEOUT, shapes);
}
