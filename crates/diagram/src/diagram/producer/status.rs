//! What the producer's lane says in words.

use highwater_engine::traffic::BlockCause;
use highwater_messages::picture::{self, Term};
use highwater_messages::status::retrying;
use highwater_messages::{Label, Lang, capacity, caption, marks, result};
use highwater_protocol::produce::Acks;

use super::places;
use crate::diagram::Diagram;
use crate::diagram::text::{Line, text_width};
use crate::draw::Style;
use crate::writes::{WriteState, WriteView, Writes};

/// A text with its tone.
pub(super) struct Status {
    /// The longest comes first.
    pub(super) wordings: Vec<String>,
    tone: Style,
}

impl Status {
    fn new(text: String, tone: Style) -> Status {
        Status { wordings: vec![text], tone }
    }

    pub(super) fn line(&self, room: i32) -> Option<Line> {
        Line::first(&self.wordings, Style::Note, room).map(|line| line.tone(self.tone))
    }

    pub(super) fn least_width(&self) -> i32 {
        self.wordings.last().map_or(0, |text| text_width(text, Style::Note))
    }
}

pub(super) fn tone(state: WriteState) -> Style {
    match state {
        WriteState::Acked => Style::Healthy,
        WriteState::Sent => Style::None,
        _ => Style::Stalled,
    }
}

/// Wordings of a state, the longest first.
pub(super) fn state_words(state: WriteState, lang: Lang) -> Vec<String> {
    match state {
        WriteState::Buffered | WriteState::Waiting => vec![Label::Pending.text(lang).to_owned()],
        WriteState::Retrying => vec![picture::retrying(lang)],
        WriteState::Rejected => vec![picture::rejected_retrying(lang)],
        WriteState::Acked => {
            vec![format!("{} ✓", Label::Acked.text(lang)), Label::Acked.text(lang).to_owned()]
        }
        WriteState::Sent => vec![picture::sent_without_ack(lang)],
        WriteState::Failed => vec![picture::failed(lang)],
        WriteState::Unknown => vec![Label::Unknown.text(lang).to_owned()],
    }
}

/// The record that the summary is about: the marked one, the oldest that waits, or the newest.
pub(super) fn subject<'a>(diagram: &Diagram<'_>, writes: &'a Writes) -> Option<&'a WriteView> {
    let is_drawn = |write: &&WriteView| {
        diagram.scene.partitions.iter().any(|partition| partition.id == write.partition)
    };
    let records = || writes.records.iter().filter(is_drawn);
    let marked = records().find(|write| diagram.marks(write));
    marked
        .or_else(|| records().find(|write| write.state.is_held()))
        .or_else(|| records().next_back())
}

/// The text beside the producer's name.
pub(super) fn summary(diagram: &Diagram<'_>, writes: &Writes) -> Option<Status> {
    let lang = diagram.locale.lang;
    if diagram.applications.is_some_and(|snapshot| snapshot.producer_is_up == Some(false)) {
        return Some(Status::new(Term::Down.text(lang), Style::Bad));
    }
    let Some(write) = subject(diagram, writes) else {
        return diagram
            .is_detailed
            .then(|| Status::new(Label::NothingSent.text(lang).to_owned(), Style::None));
    };
    if let Some(status) = of_buffer(diagram, writes) {
        return Some(status);
    }
    if writes.is_slowed && writes.held_bytes > 0 && !diagram.marks(write) {
        return Some(Status::new(capacity::waiting(lang, writes.held_amount()), Style::Stalled));
    }
    let tone = tone(write.state);
    let mut words = state_words(write.state, lang);
    match write.state {
        WriteState::Waiting | WriteState::Buffered if writes.held > 1 && !diagram.marks(write) => {
            let text = match writes.held_bytes {
                0 => picture::waiting_count(lang, writes.held),
                _ => capacity::waiting(lang, writes.held_amount()),
            };
            return Some(Status::new(text, tone));
        }
        WriteState::Waiting if write.offset.is_some() => words.insert(0, picture::awaits_ack(lang)),
        WriteState::Retrying if write.is_resent => words = vec![picture::resent(lang)],
        WriteState::Acked if write.is_resent => {
            let resent = picture::resent(lang);
            words = vec![format!("{resent}, {}", words[0]), format!("{resent} ✓")];
        }
        _ => {}
    }
    let named = words.iter().map(|word| format!("{} {word}", write.name));
    Some(Status { wordings: named.chain(words.last().cloned()).collect(), tone })
}

/// Why `send()` blocks, or how full the buffer is.
pub(super) fn of_buffer(diagram: &Diagram<'_>, writes: &Writes) -> Option<Status> {
    let lang = diagram.locale.lang;
    let reason = match writes.buffer?.blocked_by {
        Some(BlockCause::NoMetadata) => capacity::lane_no_metadata(lang),
        Some(BlockCause::Ack) => capacity::lane_awaits_ack(lang),
        Some(BlockCause::Outage | BlockCause::SlowReplica) => capacity::lane_buffer_full(lang),
        None => {
            let percent = capacity::lane_buffer(lang, writes.buffer_percent()?);
            let waiting = capacity::waiting(lang, writes.held_amount());
            let wordings = vec![format!("{waiting} · {percent}"), percent];
            return Some(Status { wordings, tone: Style::Stalled });
        }
    };
    let blocks = capacity::lane_blocks(lang);
    Some(Status { wordings: vec![format!("{reason}: {blocks}"), blocks], tone: Style::Stalled })
}

/// The number of the waiting records that have no place in the lane.
pub(super) fn more_waiting(diagram: &Diagram<'_>, count: u32) -> Option<Status> {
    (count > 0).then(|| {
        let number = format!("+{count}");
        Status {
            wordings: vec![picture::waiting_count(diagram.locale.lang, &number), number],
            tone: Style::Stalled,
        }
    })
}

/// The `acks` of all listed records. If they differ, it names the last record that was sent without `acks=all`.
fn acks_text(write: &WriteView, writes: &Writes) -> String {
    let is_mixed = writes.records.iter().any(|other| other.acks != write.acks);
    match writes.records.iter().rfind(|other| is_mixed && other.acks != Acks::All) {
        Some(weaker) => format!("{}: {}", weaker.name, caption::acks(weaker.acks)),
        None => caption::acks(write.acks).to_string(),
    }
}

/// Whether a write's `acks` and its error are named. The playground has a control for the one, and the last error for the other.
fn shows_write_details(diagram: &Diagram<'_>) -> bool {
    !(diagram.is_interactive
        || diagram.is_compact
        || diagram.is_collapsed()
        || diagram.subject.omitted.min_isr)
}

/// What the lane adds where it has room, the most important first.
pub(super) fn notes(diagram: &Diagram<'_>, writes: &Writes) -> Vec<Status> {
    let (producer, lang) = (&diagram.scene.producer, diagram.locale.lang);
    let mut notes = Vec::new();
    if let Some(error) = diagram.producer_error() {
        let name = error.name.map_or_else(|| picture::no_connection(lang), str::to_owned);
        notes.push(Status::new(name, Style::Stalled));
        let limit = error.retry.filter(|_| !diagram.is_compact);
        notes.extend(
            limit.map(|limit| Status { wordings: retrying(limit, lang), tone: Style::None }),
        );
    }
    // No log can show a record that was lost before it reached one.
    if let Some(write) = writes.records.iter().find(|write| write.is_lost && write.offset.is_none())
    {
        let words = [&*result::sent_and_lost(lang), Label::LostTag.text(lang)]
            .map(|word| format!("{} {word}", write.name));
        notes.push(Status { wordings: words.into(), tone: Style::Bad });
    } else if producer.lost > 0 {
        // The note follows the last record, which need not be the lost one.
        let mut lost = writes.records.iter().filter(|write| write.is_lost);
        let wordings = match (lost.next(), lost.next(), producer.lost) {
            (Some(write), None, 1) if writes.records.len() > 1 => {
                vec![marks::unaware_of(lang, &write.name)]
            }
            _ => vec![picture::unaware_of_loss(lang)],
        };
        notes.push(Status { wordings, tone: Style::Bad });
    }
    let is_undrawn_failure = |write: &&WriteView| {
        write.state.has_failed()
            && places::is_overtaken(diagram, write)
            && subject(diagram, writes).is_some_and(|subject| subject.id != write.id)
    };
    let failure = writes.records.iter().rfind(is_undrawn_failure).map(|write| {
        let words = state_words(write.state, lang).into_iter();
        let wordings = words.map(|word| format!("{} {word}", write.name)).collect();
        Status { wordings, tone: Style::Stalled }
    });
    notes.extend(failure);
    // After a note about another record, they would seem to belong to that one.
    let write = subject(diagram, writes).filter(|write| notes.is_empty() || write.is_lost);
    if let Some(write) = write.filter(|_| shows_write_details(diagram)) {
        notes.extend(write.error.map(|name| Status::new(name.to_owned(), Style::Stalled)));
        notes.push(Status::new(acks_text(write, writes), Style::None));
    }
    if diagram.is_detailed {
        notes.extend(producer.batches.iter().map(|batch| {
            Status::new(format!("· {} {}", batch.name, caption::acks(batch.acks)), Style::None)
        }));
    }
    notes
}
