//! What a consumer's lane says in words.

use highwater_engine::Node;
use highwater_engine::table::SmallMap;
use highwater_messages::application::ApplicationLabel;
use highwater_messages::{Label, capacity, marks, picture};
use highwater_protocol::ErrorCode;

use super::{group_of, tiles};
use crate::application::FetchError;
use crate::consumers::{Consumers, ReadLimit, Start, Work, WorkMark};
use crate::diagram::text::prefixes;
use crate::diagram::{Diagram, headings};
use crate::draw::Style;

/// Wordings of a text, the longest first, with its tone.
type Text = (Vec<String>, Style);

#[derive(Default)]
pub(super) struct Status {
    /// The most important text comes first.
    pub(super) lines: Vec<Text>,
    /// Whether the process runs, for a consumer that can be stopped.
    pub(super) is_up: Option<bool>,
    pub(super) has_failed: bool,
    /// The partitions that a member is assigned.
    pub(super) partitions: Vec<u16>,
    error: Option<Text>,
}

fn consumers<'a>(diagram: &Diagram<'a>) -> Option<&'a Consumers> {
    diagram.applications.map(|snapshot| &snapshot.consumers)
}

/// Whether a member has neither a partition nor a mark.
pub(super) fn is_idle(diagram: &Diagram<'_>, id: u8) -> bool {
    let node = Node::Member(id);
    let is_assigned = |partition| reads(diagram, id, partition);
    !diagram.scene.partitions.iter().map(|partition| partition.id).any(is_assigned)
        && diagram.work_marks().iter().all(|mark| mark.consumer != node)
}

fn reads(diagram: &Diagram<'_>, id: u8, partition: u16) -> bool {
    let Some((_, group)) = diagram.groups().find(|(_, group)| group.running.contains(&id)) else {
        return false;
    };
    match group.lanes.iter().find(|lane| lane.partition == partition) {
        Some(lane) => lane.reader == Some(id),
        // A partition without a leader has no lane, and is still assigned.
        None => diagram
            .applications
            .is_some_and(|snapshot| snapshot.assignments.contains(&(Node::Member(id), partition))),
    }
}

impl Status {
    pub(super) fn of(diagram: &Diagram<'_>, node: Node) -> Status {
        let status = match node {
            Node::Member(id) => member(diagram, id),
            _ => single_consumer(diagram),
        };
        let error = diagram.applications.and_then(|snapshot| snapshot.fetch_errors.get(&node));
        let (lang, tone) = (diagram.locale.lang, Style::Stalled);
        let error = error.map(|error| match error {
            FetchError::NoLeader => {
                let name =
                    diagram.is_interactive.then(|| ErrorCode::LeaderNotAvailable.name().to_owned());
                (
                    name.into_iter()
                        .chain([Label::NoLeaderToFollow.text(lang).to_owned()])
                        .collect(),
                    tone,
                )
            }
            FetchError::NoConnection => (vec![picture::no_connection(lang)], tone),
        });
        Status { error, ..status }
    }

    /// The longest wording of every text.
    pub(super) fn texts(&self) -> impl Iterator<Item = String> {
        self.error.iter().chain(&self.lines).filter_map(|(wordings, _)| wordings.first().cloned())
    }

    /// The text beside the name: as many lines as fit, or else a shorter wording of the first.
    pub(super) fn summary(&self) -> Text {
        let longest = Vec::from_iter(self.lines.iter().map(|(wordings, _)| wordings[0].clone()));
        let Some((first, tone)) = self.lines.first() else { return (Vec::new(), Style::None) };
        ([prefixes(&longest), first.clone()].concat(), *tone)
    }

    /// What can stand after the marks of a partition, the most important first.
    pub(super) fn notes(
        &self,
        diagram: &Diagram<'_>,
        node: Option<Node>,
        partition: u16,
        marks: &[WorkMark],
    ) -> Vec<Text> {
        let lang = diagram.locale.lang;
        let mut notes = Vec::from_iter(self.error.clone());
        if node == Some(Node::Consumer) {
            notes.extend(read_limits(diagram));
        }
        // The note stands beside the last mark, so it must not be about an earlier one.
        let last = marks.iter().max_by_key(|mark| mark.offset);
        notes.extend(last.and_then(|mark| {
            let tone = match mark.work {
                Work::Skipped | Work::Repeated(_) | Work::Vanished(_) => Style::Bad,
                Work::Failed(_) => Style::Stalled,
                _ => return None,
            };
            Some((vec![format!("← {}", tiles::meaning(mark, lang))], tone))
        }));
        if let Some(Node::Member(id)) =
            node.filter(|_| !diagram.is_compact && self.is_up == Some(true))
        {
            let start = consumers(diagram).and_then(|all| all.starts.get(&(id, partition)));
            notes.extend(start.map(|start| match start {
                Start::Assigned(offset) => (vec![marks::started_at(lang, offset)], Style::None),
                Start::Reset(offset) => (vec![marks::reset_to(lang, offset)], Style::Stalled),
            }));
            let mut lanes = diagram.groups().flat_map(|(_, group)| &group.lanes);
            let own = lanes.find(|lane| (lane.partition, lane.reader) == (partition, Some(id)));
            notes.extend(own.map(|lane| (vec![position(diagram, lane.position)], Style::None)));
        }
        notes
    }
}

/// What the consumer without a group may not read yet, or was never given.
pub(super) fn read_limits(diagram: &Diagram<'_>) -> Vec<Text> {
    let lang = diagram.locale.lang;
    let limit = match consumers(diagram).and_then(|all| all.read_limit) {
        Some(ReadLimit::LastStable(offset)) => {
            Some(vec![picture::waits_at_lso(lang, offset), format!("LSO {offset}")])
        }
        // Steady traffic always has a record on its way to the followers.
        Some(ReadLimit::HighWatermark(offset)) if !diagram.subject.has_traffic => {
            Some(vec![marks::waits_at_watermark(lang, offset)])
        }
        _ => None,
    };
    let replaced = diagram.replaced_before_commit().filter(|_| !diagram.is_compact);
    let replaced = replaced.map(|name| (vec![marks::never_readable(lang, name)], Style::None));
    limit.map(|wordings| (wordings, Style::Stalled)).into_iter().chain(replaced).collect()
}

fn position(diagram: &Diagram<'_>, offset: u32) -> String {
    format!("{} {offset}", Label::ReadingAt.text(diagram.locale.lang))
}

fn single_consumer(diagram: &Diagram<'_>) -> Status {
    let (consumer, lang) = (&diagram.scene.consumer, diagram.locale.lang);
    let mut texts =
        Vec::from_iter(consumers(diagram).and_then(|all| all.isolation).map(str::to_owned));
    texts.extend(consumer.read.last().map(|name| picture::read(lang, name)));
    match consumer.position {
        Some(offset) => texts.extend((!diagram.is_compact).then(|| position(diagram, offset))),
        None => texts.extend(diagram.is_detailed.then(|| Label::NotReading.text(lang).to_owned())),
    }
    let lines = texts.into_iter().map(|text| (vec![text], Style::None)).collect();
    Status { lines, ..Status::default() }
}

fn member(diagram: &Diagram<'_>, id: u8) -> Status {
    let lang = diagram.locale.lang;
    let chip = diagram.applications.and_then(|snapshot| snapshot.members.get(&id));
    if diagram.groups().all(|(_, group)| !group.running.contains(&id)) {
        let has_failed = consumers(diagram).is_some_and(|all| all.crashed.contains(&id));
        let line = match chip {
            Some((label, _)) => (vec![label.text(lang)], Style::None),
            None if has_failed => {
                (vec![Label::Crashed.text(lang).to_ascii_lowercase()], Style::Bad)
            }
            None => (vec![Label::Stopped.text(lang).to_owned()], Style::None),
        };
        return Status { lines: vec![line], is_up: Some(false), has_failed, ..Status::default() };
    }
    let mut lines = Vec::from_iter(chip.map(|(label, tone)| match label {
        ApplicationLabel::Rebalancing => (rebalance(diagram, id), *tone),
        _ => (vec![label.text(lang)], *tone),
    }));
    if consumers(diagram).is_some_and(|all| all.slow.contains(&id)) {
        lines.push((vec![marks::slow(lang), Label::Slow.text(lang).to_owned()], Style::Stalled));
    }
    let (partitions, assignment) = assignment(diagram, id);
    if !partitions.is_empty() || lines.is_empty() {
        lines.push(assignment);
    }
    let lags =
        diagram.applications.filter(|_| diagram.is_interactive).map(|snapshot| &snapshot.lags);
    let lag = lags.and_then(|lags| lags.get(&Node::Member(id)));
    lines.extend(lag.map(|lag| (vec![capacity::lag(lang, *lag)], Style::None)));
    Status { lines, is_up: Some(true), partitions, ..Status::default() }
}

/// Whom a member waits for in a rebalance, or that the others wait for it.
fn rebalance(diagram: &Diagram<'_>, id: u8) -> Vec<String> {
    let (lang, group) = (diagram.locale.lang, group_of(diagram, id));
    let awaited = consumers(diagram).into_iter().flat_map(|all| &all.awaited);
    let awaited =
        Vec::from_iter(awaited.filter(|(own, _)| *own == group).map(|(_, member)| *member));
    let general = ApplicationLabel::Rebalancing.text(lang);
    match awaited[..] {
        _ if awaited.contains(&id) => vec![marks::not_rejoined(lang), general],
        [only] => {
            let name = diagram.locale.heading(Node::Member(only)).to_ascii_lowercase();
            vec![marks::waits_for(lang, name), general]
        }
        _ => vec![general],
    }
}

/// A member's partitions, drawn or not, with the text that names them.
fn assignment(diagram: &Diagram<'_>, id: u8) -> (Vec<u16>, Text) {
    let others = diagram.applications.into_iter().flat_map(|snapshot| &snapshot.other_partitions);
    let all: SmallMap<_, _> = diagram
        .scene
        .partitions
        .iter()
        .chain(others)
        .map(|partition| (partition.id, partition))
        .collect();
    let own = Vec::from_iter(all.values().filter(|partition| reads(diagram, id, partition.id)));
    if own.is_empty() {
        return (Vec::new(), (vec![Label::Idle.text(diagram.locale.lang).to_owned()], Style::None));
    }
    let full = Vec::from_iter(own.iter().map(|partition| &*partition.name)).join(", ");
    let short =
        Vec::from_iter(own.iter().map(|partition| headings::short_name(diagram, partition)));
    let wordings = vec![full, short.join(" "), short.join(",").replace(",P", ",")];
    (own.iter().map(|partition| partition.id).collect(), (wordings, Style::Healthy))
}
