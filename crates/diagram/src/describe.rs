//! The scene in words: labels for assistive technology, and the table that equals the picture.

use highwater_engine::Node;
use highwater_messages::Locale;
use highwater_messages::hosts::HostState;
use highwater_messages::{Label, Lang, caption};
use highwater_protocol::BrokerId;

use crate::diagram::Omitted;
use crate::model::{
    BrokerView, CellRun, Fate, LaneView, MembershipView, ProcessView, RoleView, Scene, Span,
};

/// The scene as a table, with the messages under way below it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DescriptionTable {
    /// Headings.
    pub head: Vec<String>,
    /// One row for each copy of a partition, in the order of the picture.
    pub rows: Vec<Vec<String>>,
    /// Messages under way, in the order of sending.
    pub messages: Vec<String>,
}

/// The table that equals the picture.
#[must_use]
pub fn scene_table(scene: &Scene, locale: &Locale) -> DescriptionTable {
    let several = 1 < scene.partitions.len();
    let mut labels = vec![Label::Broker];
    if several {
        labels.push(Label::Partition);
    }
    labels.extend([Label::Role, Label::Membership]);
    let mut head: Vec<String> =
        labels.iter().map(|label| label.text(locale.lang).to_owned()).collect();
    head.extend(["LEO".to_owned(), "HW".to_owned()]);
    head.extend([Label::Log, Label::EpochTable].map(|label| label.text(locale.lang).to_owned()));
    let mut rows = Vec::new();
    for broker in &scene.brokers {
        for lane in &broker.lanes {
            rows.push(row(broker, lane, several, locale));
        }
        if broker.lanes.is_empty() {
            let mut cells =
                vec![locale.id(BrokerId(broker.id)), Label::NoCopy.text(locale.lang).to_owned()];
            cells.resize(head.len(), "–".to_owned());
            rows.push(cells);
        }
    }
    let messages = scene.messages.iter();
    let messages = messages.map(|m| m.word.long_text(locale, m.from, m.to)).collect();
    DescriptionTable { head, rows, messages }
}

fn row(broker: &BrokerView, lane: &LaneView, several: bool, locale: &Locale) -> Vec<String> {
    let mut cells = vec![locale.id(BrokerId(broker.id))];
    if several {
        cells.push(lane.name.to_string());
    }
    let mut role = vec![role(broker, lane, locale.lang).to_owned()];
    role.extend(process_notes(broker, locale.lang));
    cells.push(role.join(", "));
    cells.push(membership(lane, locale.lang).to_owned());
    cells.push(lane.leo.to_string());
    cells.push(lane.hw.to_string());
    cells.push(log(lane, locale.lang));
    cells.push(match &lane.epochs {
        None => "–".to_owned(),
        Some(rows) => {
            let rows =
                rows.iter().map(|row| caption::epoch_start(locale.lang, row.epoch, row.span.from));
            rows.collect::<Vec<_>>().join(", ")
        }
    });
    cells
}

/// The log as runs, and what is left of removed records.
fn log(lane: &LaneView, lang: Lang) -> String {
    let mut parts: Vec<String> = lane.runs.iter().map(|run| run_text(run, lane, lang)).collect();
    for ghosts in &lane.ghosts {
        let label = if ghosts.fate == Fate::Lost { Label::LostRecord } else { Label::CutRecord };
        parts.push(format!("{} ({})", span_text(ghosts.span, lane), label.text(lang)));
    }
    if parts.is_empty() { "–".to_owned() } else { parts.join("; ") }
}

fn run_text(run: &CellRun, lane: &LaneView, lang: Lang) -> String {
    let state = if run.committed { Label::Committed } else { Label::Uncommitted };
    let epoch = caption::epoch(lang, run.epoch);
    format!("{} ({epoch}, {})", span_text(run.span, lane), state.text(lang))
}

/// Offsets, and the names of their records if they are few.
fn span_text(span: Span, lane: &LaneView) -> String {
    let mut text = span.from.to_string();
    if span.len() != 1 {
        text.push('–');
        text.push_str(&(span.to - 1).to_string());
    }
    let names: Vec<&str> = lane
        .cells
        .iter()
        .filter(|cell| span.from <= cell.offset && cell.offset < span.to)
        .map(|cell| &*cell.name)
        .collect();
    if names.len() as u32 == span.len() && names.len() <= 8 {
        for name in names {
            text.push(' ');
            text.push_str(name);
        }
    }
    text
}

/// The same without what the picture leaves out. Such a picture is for beginners, so its records are named instead of its log end offset.
pub fn broker_line(
    scene: &Scene,
    broker: &BrokerView,
    locale: &Locale,
    omitted: Omitted,
) -> String {
    let mut parts = vec![locale.broker(broker.id)];
    parts.extend(process_notes(broker, locale.lang));
    parts.extend(cut_links(scene, broker, locale));
    let several = 1 < scene.partitions.len();
    for lane in &broker.lanes {
        if several {
            parts.push(lane.name.to_string());
        }
        if !omitted.leader {
            parts.push(role(broker, lane, locale.lang).to_owned());
        }
        if !(omitted.isr || omitted.elr && lane.membership == MembershipView::Elr) {
            parts.push(membership(lane, locale.lang).to_owned());
        }
        if omitted == Omitted::default() {
            parts.push(format!("LEO {}", lane.leo));
        } else {
            parts.extend(
                lane.cells
                    .iter()
                    .filter(|cell| cell.fate == Fate::Here)
                    .map(|cell| cell.name.to_string()),
            );
        }
        if !omitted.high_watermark {
            parts.push(format!("HW {}", lane.hw));
        }
    }
    if broker.lanes.is_empty() && !omitted.leader {
        parts.push(Label::NoCopy.text(locale.lang).to_owned());
    }
    parts.join(", ")
}

/// Where a copy stands in the controller's sets.
#[must_use]
pub fn membership(lane: &LaneView, lang: Lang) -> &'static str {
    match lane.membership {
        MembershipView::Isr => Label::InIsr,
        MembershipView::Elr => Label::InElr,
        MembershipView::Outside => Label::OutOfIsr,
    }
    .text(lang)
}

/// What a copy is at the moment.
#[must_use]
pub fn role(broker: &BrokerView, lane: &LaneView, lang: Lang) -> &'static str {
    if let Some(state) = process(broker, lang) {
        return state;
    }
    match lane.role {
        RoleView::Offline => return HostState::Offline.text(lang),
        RoleView::ReadReplica(_) => return HostState::ReadReplica.text(lang),
        RoleView::Leader => Label::Leader,
        RoleView::Elected => Label::ElectedLeader,
        RoleView::StaleLeader => Label::StaleLeader,
        RoleView::Follower(Some(_)) | RoleView::Throttled(..) => Label::Follower,
        RoleView::Follower(None) => Label::NoLeaderToFollow,
        RoleView::Asking(_) => Label::Asking,
        RoleView::Failed => Label::FetchFailed,
        RoleView::Idle | RoleView::Down => Label::Idle,
    }
    .text(lang)
}

/// The state of a process that is not simply running.
fn process(broker: &BrokerView, lang: Lang) -> Option<&'static str> {
    Some(match broker.process {
        ProcessView::Running => return None,
        ProcessView::Starting => Label::Starting.text(lang),
        ProcessView::ShuttingDown => Label::ShuttingDown.text(lang),
        ProcessView::Stopped => Label::Stopped.text(lang),
        ProcessView::Crashed => Label::Crashed.text(lang),
        ProcessView::NoPower => Label::NoPower.text(lang),
        ProcessView::Frozen => HostState::Frozen.text(lang),
        ProcessView::DiskFull => HostState::DiskFull.text(lang),
        ProcessView::DiskFailed => HostState::DiskFailed.text(lang),
    })
}

/// What is particular about a broker's process.
#[must_use]
pub fn process_notes(broker: &BrokerView, lang: Lang) -> Vec<String> {
    let mut notes = Vec::new();
    if broker.lanes.is_empty() {
        notes.extend(process(broker, lang).map(str::to_owned));
    }
    if let Some(label) = broker
        .fenced
        .filter(|_| matches!(broker.process, ProcessView::Running | ProcessView::Frozen))
    {
        notes.push(label.text(lang).to_owned());
    }
    if 0 < broker.slow {
        let extra = caption::time(lang, broker.slow);
        notes.push(format!("{} +{extra}", Label::Slow.text(lang)));
    }
    notes
}

/// Links of a broker that are cut.
#[must_use]
pub fn cut_links(scene: &Scene, broker: &BrokerView, locale: &Locale) -> Vec<String> {
    let this = Node::Broker(BrokerId(broker.id));
    let others = scene.cuts.iter().filter_map(|(a, b)| match (*a == this, *b == this) {
        (true, _) => Some(*b),
        (_, true) => Some(*a),
        _ => None,
    });
    let names: Vec<String> = others
        .map(|other| match other {
            Node::Broker(id) => locale.id(id),
            _ => locale.node(other),
        })
        .collect();
    if names.is_empty() {
        return Vec::new();
    }
    vec![format!("{} ({})", Label::LinkCut.text(locale.lang), names.join(", "))]
}
