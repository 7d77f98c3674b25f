//! The few messages that show a cause: those of one record, between the faults and elections of its partition.

use highwater_diagram::sequence::{Entry, Sequence, Tone};
use highwater_engine::transactions::TransactionEnd;
use highwater_engine::verdict::Verdict;
use highwater_engine::{Event, Fact, Node};
use highwater_messages::{Lang, decisions as words};
use highwater_protocol::BrokerId;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::sorting::SharedSort;

use super::Question;
use super::truncation::is_to_high_watermark;
use crate::label::short_duration;
use crate::moments::BrokerFault;
use crate::write::{Write, is_append, is_power_loss, is_rejection};

/// A longer time between two entries is written between them.
const PAUSE_MS: Millis = 2_000;
/// A longer diagram keeps only its first and last entries.
const ENTRIES_MAX: usize = 24;

/// The diagram of a write, up to a time, the producer's last response or the removal of a lost record's last copy,
/// whichever is latest.
pub(crate) fn sequence(
    write: &Write<'_>,
    question: Option<Question>,
    until: Millis,
    lang: Lang,
) -> Sequence {
    let run = write.run;
    let until = write
        .events(|fact| !matches!(fact, Fact::Broken(_)))
        .next_back()
        .map_or(until, |last| last.at.max(until))
        .max(last_removal(write).unwrap_or(0));
    let replicas = run
        .last()
        .registration(write.batch.partition)
        .into_iter()
        .flat_map(|partition| &partition.replicas);
    let mut nodes = Vec::from_iter(replicas.copied().map(Node::Broker));
    nodes.sort_shared();
    let mut builder =
        Builder { write, question, lang, asked: None, attempts: 0, is_rejected: false };
    let mut entries: Vec<(Millis, Entry)> = Vec::new();
    for event in run.events().take_while(|event| event.at <= until) {
        let mut new = builder.entries(event).unwrap_or_default();
        new.retain(|entry| match entry {
            Entry::Note { node: Some(node @ Node::Broker(_)), .. } => {
                nodes.contains(node) && entries.last().is_none_or(|(_, last)| last != entry)
            }
            _ => true,
        });
        entries.extend(new.into_iter().map(|entry| (event.at, entry)));
    }
    let mut entries = with_pauses(entries, lang);
    if write.is_lost() {
        entries.push(Entry::Note {
            node: None,
            text: words::is_lost(lang, &write.name),
            tone: Tone::Loss,
        });
    }
    let mut sequence = Sequence::new(nodes);
    sequence.extend(entries);
    sequence
}

/// Entries with the long times between them, and without the middle of a long diagram.
pub(super) fn with_pauses(timed: Vec<(Millis, Entry)>, lang: Lang) -> Vec<Entry> {
    let (mut entries, mut last) = (Vec::new(), None);
    for (at, entry) in timed {
        if let Some(pause @ PAUSE_MS..) = last.replace(at).map(|last| at - last) {
            entries.push(Entry::remark(words::later(lang, short_duration(lang, pause))));
        }
        entries.push(entry);
    }
    if entries.len() > ENTRIES_MAX {
        entries.splice(
            ENTRIES_MAX / 2..entries.len() - ENTRIES_MAX / 2,
            [Entry::remark("…".to_owned())],
        );
    }
    entries
}

/// When the last replica that had a lost write removed it.
fn last_removal(write: &Write<'_>) -> Option<Millis> {
    if !write.is_lost() {
        return None;
    }
    let mut removals = write.run.last().ledger().removals.iter();
    let last = removals
        .rfind(|removal| removal.entries.iter().any(|entry| entry.record == write.batch.first))?;
    Some(write.run.time_at(write.run.position_of(last.event)?))
}

struct Builder<'a> {
    write: &'a Write<'a>,
    /// The question of the cause, whose messages are drawn too.
    question: Option<Question>,
    lang: Lang,
    /// The broker that got the last request.
    asked: Option<BrokerId>,
    attempts: u32,
    /// Whether a rejection is drawn already. The producer can retry hundreds of times.
    is_rejected: bool,
}

impl Builder<'_> {
    fn entries(&mut self, event: &Event) -> Option<Vec<Entry>> {
        if event.fact.batch() == Some(self.write.id) {
            self.of_write(event)
        } else if event
            .fact
            .partition()
            .is_none_or(|partition| partition == self.write.batch.partition)
        {
            self.of_cluster(event).map(|entry| vec![entry])
        } else {
            None
        }
    }

    fn of_write(&mut self, event: &Event) -> Option<Vec<Entry>> {
        let (write, lang) = (self.write, self.lang);
        match event.fact {
            Fact::ProduceSent { to, attempt, .. } => {
                (self.asked, self.attempts) = (Some(to), attempt);
                let never_arrives = attempt == 1
                    && write.events(|fact| is_append(fact) || is_rejection(fact)).next().is_none();
                never_arrives.then(|| vec![self.request(to)])
            }
            Fact::Recognized { broker, .. } => Some(vec![
                self.request(broker),
                note(broker, words::recognizes(lang, &write.name), Tone::Success),
            ]),
            Fact::Appended { broker, first, .. }
                if self.attempts > 1
                    && write.is_duplicated()
                    && write.batch.appends[0].first < first =>
            {
                Some(vec![
                    self.request(broker),
                    note(broker, words::appends_again(lang, &write.name), Tone::Failure),
                ])
            }
            Fact::Appended { broker, .. } => {
                let is_unanswered = write.batch.acks == Acks::All
                    && write.batch.acked_append.is_none_or(|append| append.broker != broker);
                let wait = (is_unanswered && self.has_followers(event))
                    .then(|| note(broker, words::no_ack_yet(lang), Tone::Failure));
                Some([self.request(broker)].into_iter().chain(wait).collect())
            }
            Fact::Acked { .. } if write.batch.acks != Acks::None => Some(vec![response(
                write.batch.acked_append?.broker,
                words::ack(lang),
                Tone::Success,
            )]),
            ref fact if is_rejection(fact) && !self.is_rejected => {
                self.is_rejected = true;
                Some(vec![
                    self.request(self.asked?),
                    response(self.asked?, words::rejection(lang), Tone::Failure),
                ])
            }
            Fact::Refused { .. } | Fact::Unknown { .. } => Some(vec![Entry::Note {
                node: Some(Node::Producer),
                text: words::gives_up(lang, &write.name),
                tone: Tone::Failure,
            }]),
            _ => None,
        }
    }

    fn of_cluster(&self, event: &Event) -> Option<Entry> {
        let (write, lang) = (self.write, self.lang);
        let state = || Some(write.run.state_at(write.run.position_of(event.id)?));
        if let Some((fault, broker)) = BrokerFault::of(event, write.run) {
            let text = match fault {
                BrokerFault::Crash => words::crashes(lang),
                BrokerFault::Shutdown => words::shuts_down(lang),
                BrokerFault::PowerCut => words::loses_power(lang),
                BrokerFault::DiskLoss => words::loses_disk(lang),
            };
            return Some(Entry::Stop { node: Node::Broker(broker), text });
        }
        match event.fact {
            Fact::Started { broker } => {
                Some(Entry::Start { node: Node::Broker(broker), text: words::restarts(lang) })
            }
            Fact::LinkCut { a: Node::Broker(broker), .. } => {
                Some(note(broker, words::is_cut_off(lang), Tone::Failure))
            }
            Fact::Removed { broker, to, .. }
                if write.removals().any(|(_, removal)| removal.id == event.id) =>
            {
                let text = if is_power_loss(&event.fact) {
                    words::loses_unflushed(lang, &write.name)
                } else if is_to_high_watermark(&event.fact) {
                    words::truncates_to_high_watermark(lang, &write.name, to.0)
                } else {
                    words::truncates(lang, &write.name)
                };
                Some(note(broker, text, Tone::Failure))
            }
            Fact::Fenced { broker } if self.question == Some(Question::Detection) => {
                Some(note(broker, words::session_expires(lang), Tone::Plain))
            }
            Fact::TransactionEnded { end: TransactionEnd::Abort, .. }
                if self.question == Some(Question::Transaction) =>
            {
                Some(Entry::remark(words::aborts(lang)))
            }
            Fact::EpochAsked { follower, leader, epoch, .. }
                if self.is_truncating(follower, event) =>
            {
                Some(between(follower, leader, words::epoch_question(lang, epoch.0)))
            }
            Fact::EpochAnswered { follower, leader, answer: Some(at), .. }
            | Fact::DivergenceReported { follower, leader, at, .. }
                if self.is_truncating(follower, event) =>
            {
                let text = if write.run.last().kafka().names_epoch_of_end_offset() {
                    words::epoch_end(lang, at.epoch.0, at.end.0)
                } else {
                    words::offset(lang, at.end.0)
                };
                Some(between(leader, follower, text))
            }
            Fact::Broken(Verdict::Diverged { follower, .. })
                if self.is_truncating(follower, event) =>
            {
                Some(note(follower, words::still_has(lang, &write.name), Tone::Loss))
            }
            Fact::WentOffline { .. } => {
                Some(Entry::Note { node: None, text: words::offline(lang), tone: Tone::Failure })
            }
            // When several brokers fail together, the controller briefly elects one that is down too.
            Fact::LeaderElected { leader, .. } if state()?.broker(leader)?.has_process() => {
                let was_appended = write.events(is_append).any(|append| append.id < event.id);
                let lacks_record = was_appended && write.offset_on(&*state()?, leader).is_none();
                Some(note(
                    leader,
                    if lacks_record {
                        words::wins_without(lang, &write.name)
                    } else {
                        words::wins(lang)
                    },
                    Tone::Plain,
                ))
            }
            Fact::Replicated { partition, broker, from, to }
                if write.offsets().any(|offset| (from..to).contains(&offset)) =>
            {
                let state = state()?;
                write.offset_on(&state, broker).filter(|offset| *offset >= from)?;
                let leader = state.replica(broker, partition)?.following()?.leader?;
                Some(Entry::Records {
                    from: Node::Broker(leader),
                    to: Node::Broker(broker),
                    text: words::fetched(lang, &write.name),
                })
            }
            _ => None,
        }
    }

    /// Whether the cause is about truncation, and a follower has the record just before an event.
    fn is_truncating(&self, follower: BrokerId, event: &Event) -> bool {
        let run = self.write.run;
        self.question == Some(Question::Truncation)
            && self
                .write
                .offset_on(&run.state_at(run.position_at(event.at.saturating_sub(1))), follower)
                .is_some()
    }

    fn has_followers(&self, event: &Event) -> bool {
        let run = self.write.run;
        let state = run.state_at(run.position_at(event.at));
        state
            .registration(self.write.batch.partition)
            .is_some_and(|partition| partition.isr.len() > 1)
    }

    fn request(&self, to: BrokerId) -> Entry {
        let name = &self.write.name;
        let text = if self.attempts > 1 { words::again(self.lang, name) } else { name.to_string() };
        Entry::Records { from: Node::Producer, to: Node::Broker(to), text }
    }
}

fn response(from: BrokerId, text: String, tone: Tone) -> Entry {
    Entry::Response { from: Node::Broker(from), to: Node::Producer, text, tone }
}

fn note(broker: BrokerId, text: String, tone: Tone) -> Entry {
    Entry::Note { node: Some(Node::Broker(broker)), text, tone }
}

fn between(from: BrokerId, to: BrokerId, text: String) -> Entry {
    Entry::Response { from: Node::Broker(from), to: Node::Broker(to), text, tone: Tone::Plain }
}
