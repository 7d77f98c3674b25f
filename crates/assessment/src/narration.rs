//! The captions of a run: the author's where they hold, and elsewhere one sentence made of the step's events.
//!
//! A clause in the past tense comes from an event of the step, and one in the present from the state at its end.

mod applications;
mod nodes;
mod partitions;
mod records;

use std::cmp::Reverse;

use highwater_engine::capacity::Amount;
use highwater_engine::verdict::Verdict;
use highwater_engine::{Category, Cluster, Event, EventId, Fact, PartitionId, Weight};
use highwater_messages::Locale;
use highwater_messages::step::Clause;
use highwater_messages::tell::Reason;
use highwater_messages::{Lang, Sentence, mirror, tell};
use highwater_protocol::control::UncleanElection;
use highwater_protocol::sorting::SharedSort;
use highwater_scenario::Timeline;
use highwater_scenario::captions::Caption;
use highwater_scenario::outcome::user_partitions;

/// How much a reader needs a clause.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Background,
    Context,
    Result,
    Cause,
    Loss,
}

impl Rank {
    /// A clause is added only to a sentence with fewer clauses than this.
    fn room(self) -> usize {
        match self {
            Rank::Background => 2,
            Rank::Context => 3,
            Rank::Result | Rank::Cause | Rank::Loss => 4,
        }
    }
}

/// Sorts a clause about the state after all events.
const AT_END: EventId = EventId(u32::MAX);

/// The events between two captions, and what can be said of them.
struct Step<'a> {
    before: &'a Cluster,
    after: &'a Cluster,
    events: &'a [&'a Event],
    clauses: Vec<(Rank, EventId, Clause)>,
}

impl Step<'_> {
    fn add(&mut self, rank: Rank, at: EventId, clause: Clause) {
        self.clauses.push((rank, at, clause));
    }

    /// Adds a clause with the name of its partition, where there are several.
    fn add_in(&mut self, partition: PartitionId, rank: Rank, at: EventId, mut clause: Clause) {
        let config = self.after.config();
        if config.must_name(partition) {
            let name = config.partition_name(partition);
            // The same clause about several partitions is said once.
            for (_, _, known) in &mut self.clauses {
                if let Clause::In(names, inner) = known
                    && **inner == clause
                {
                    return *names = format!("{names}, {name}");
                }
            }
            clause = Clause::In(name, Box::new(clause));
        }
        self.add(rank, at, clause);
    }

    /// The clauses that matter most, in the order in which they happened.
    fn chosen(mut self) -> Vec<Clause> {
        self.clauses.sort_shared_by_key(|(rank, at, _)| Reverse((*rank, *at)));
        let fitting =
            self.clauses.iter().enumerate().take_while(|(index, (rank, ..))| *index < rank.room());
        self.clauses.truncate(fitting.count());
        self.clauses.sort_shared_by_key(|(_, at, _)| *at);
        self.clauses.into_iter().map(|(.., clause)| clause).collect()
    }
}

/// Collects what has the same key, so that three crashes are one clause. Each group has its last event.
fn grouped<K: PartialEq, V>(
    items: impl IntoIterator<Item = (K, EventId, V)>,
) -> Vec<(K, EventId, Vec<V>)> {
    let mut groups: Vec<(K, EventId, Vec<V>)> = Vec::new();
    for (key, at, value) in items {
        match groups.iter_mut().find(|(known, ..)| *known == key) {
            Some((_, last, values)) => {
                *last = at.max(*last);
                values.push(value);
            }
            None => groups.push((key, at, vec![value])),
        }
    }
    groups
}

/// What an author has written about a run, with the names of its brokers.
#[must_use]
pub fn authored(timeline: &Timeline, text: &highwater_scenario::Text, lang: Lang) -> String {
    Locale::of(lang, timeline.last()).with_broker_names(lang.pick(text.korean(), text.english()))
}

/// The text of one of a run's captions.
#[must_use]
pub fn caption(timeline: &Timeline, caption: &Caption, lang: Lang) -> String {
    if let Some(text) = &caption.text {
        return authored(timeline, text, lang);
    }
    let previous = timeline.captions().rfind(|other| other.position < caption.position);
    between(timeline, previous.map_or(0, |previous| previous.position), caption.position, lang)
}

/// One sentence on what happened between two positions.
#[must_use]
pub fn between(timeline: &Timeline, from: usize, to: usize, lang: Lang) -> String {
    let locale = &Locale::of(lang, timeline.last());
    if to == 0 {
        return opening(&timeline.state_at(0), lang).unwrap_or_default();
    }
    let events = events_between(timeline, from, to);
    // What happens to a whole cluster says more than the clauses about its nodes.
    if let Some(event) = events
        .iter()
        .rfind(|it| matches!(it.fact, Fact::FailedOver { .. } | Fact::ClusterStopped { .. }))
    {
        let Sentence { what, why } = sentence(timeline, event, lang);
        return format!("{what} {why}");
    }
    let (clauses, others) = clauses(timeline, from, to);
    // A fault that has no clause is not left out: it gets a sentence of its own.
    let other = others.last().map(|event| sentence(timeline, event, lang).what);
    let joined = (!clauses.is_empty()).then(|| locale.join_clauses(&clauses));
    let mut sentences: Vec<String> = joined.into_iter().chain(other).collect();
    let last_fault = events.iter().rfind(|event| event.fact.category() == Category::Fault);
    if others.last().map(|it| it.id) < last_fault.map(|it| it.id) {
        sentences.reverse();
    }
    if !sentences.is_empty() {
        return sentences.join(" ");
    }
    match tell::headline(&events).filter(|event| event.fact.weight() > Weight::Detail) {
        Some(event) => sentence(timeline, event, lang).what,
        None if let Some(other) =
            timeline.pair().map(|_| timeline.showing(timeline.shown().other()))
            && events_between(&other, from, to)
                .iter()
                .any(|it| it.fact.weight() > Weight::Detail) =>
        {
            format!("{}: {}", mirror::title(lang, other.shown()), between(&other, from, to, lang))
        }
        None => locale.join_clauses(&[Clause::Nothing]),
    }
}

/// The clauses of that sentence, and the faults that have none.
#[must_use]
pub fn clauses(timeline: &Timeline, from: usize, to: usize) -> (Vec<Clause>, Vec<&Event>) {
    let (before, after) = (timeline.state_at(from), timeline.state_at(to));
    let mut events = events_between(timeline, from, to);
    // MirrorMaker's writes are not the producer's.
    events.retain(|it| {
        matches!(it.fact, Fact::Broken(_))
            || it.fact.batch().is_none_or(|id| !after.ledger().is_external(id))
    });
    let mut step = Step { before: &before, after: &after, events: &events, clauses: Vec::new() };
    let others = step.describe_nodes().iter().filter_map(|it| timeline.event(it.id)).collect();
    step.describe_records();
    step.describe_applications();
    user_partitions(&after).for_each(|partition| step.describe_partition(partition));
    (step.chosen(), others)
}

/// The events that lead from one position to another.
#[must_use]
pub fn events_between(timeline: &Timeline, from: usize, to: usize) -> Vec<&Event> {
    (from + 1..=to).flat_map(|at| timeline.events_at(at)).collect()
}

/// One event of a run, and its explanation.
#[must_use]
pub fn sentence(timeline: &Timeline, event: &Event, lang: Lang) -> Sentence {
    let whole = loss_of_traffic(timeline, event).and_then(|group| verdict(timeline, &group, lang));
    whole.unwrap_or_else(|| own_sentence(timeline, event, lang))
}

/// The same for this event alone.
pub(crate) fn own_sentence(timeline: &Timeline, event: &Event, lang: Lang) -> Sentence {
    let position = timeline.position_of(event.id).unwrap_or(timeline.len());
    let state = timeline.state_at(position);
    let (reason, removed_by) =
        (reason(timeline, &state, event), |id| tell::removed_by(timeline.event(id)?));
    let mut sentence =
        tell::sentence_with_reason(&state, event, reason.as_ref(), &removed_by, lang);
    if matches!(event.fact, Fact::FailedOver { .. })
        && let Some(pair) = timeline.clusters_at(position).pair()
        && let lacking @ Amount::Bytes(1..) = pair.backlog().total
    {
        sentence.why = mirror::status_lacks(lang, mirror::amount(lang, lacking));
    }
    sentence
}

/// The reason that its sentence gives, from the state after it.
#[must_use]
pub fn reason(timeline: &Timeline, state: &Cluster, event: &Event) -> Option<Reason> {
    // A script writes a dead disk as two commands.
    if let Fact::Stopped { broker: id, .. } = event.fact {
        let later = (event.id.0..).map_while(|id| timeline.event(EventId(id)));
        let mut at_once = later.take_while(|it| it.at == event.at);
        if at_once.any(|it| matches!(it.fact, Fact::CopyDeleted { broker, .. } if broker == id)) {
            return Some(Reason::StoppedWithDisk(id));
        }
    }
    Reason::of(state, &event.fact, &|id| tell::removed_by(timeline.event(id)?))
}

/// The first sentence of a text, and the rest.
#[must_use]
pub fn split_first_sentence(text: &str) -> (&str, &str) {
    let end = text.match_indices(['.', '!', '?']).find(|(at, _)| {
        let rest = &text[at + 1..];
        let is_list_number = text[..*at].bytes().all(|byte| byte.is_ascii_digit());
        rest.is_empty() || rest.starts_with(char::is_whitespace) && !is_list_number
    });
    end.map_or((text, ""), |(at, _)| text.split_at(at + 1))
}

fn opening(cluster: &Cluster, lang: Lang) -> Option<String> {
    let locale = &Locale::of(lang, cluster);
    let config = cluster.config();
    let (topic, _) = config.partition(user_partitions(cluster).next()?)?;
    let existing = topic.assignments.partition_point(|replicas| !replicas.is_empty());
    let unclean = config.unclean(topic) == UncleanElection::Enabled;
    Some(locale.opening(&topic.assignments[..existing], topic.min_insync_replicas, unclean))
}

/// One of [`Cluster::verdict_groups`] in a sentence.
#[must_use]
pub fn verdict(timeline: &Timeline, group: &[&(EventId, Verdict)], lang: Lang) -> Option<Sentence> {
    let state = timeline.state_at(timeline.position_of(group.last()?.0)?);
    Some(tell::group_sentence(&state, group, &|id| tell::removed_by(timeline.event(id)?), lang))
}

/// The loss of traffic that an event is a part of, as far as it is found in the event's step. Each batch has an event.
fn loss_of_traffic<'a>(
    timeline: &'a Timeline,
    event: &Event,
) -> Option<Vec<&'a (EventId, Verdict)>> {
    let Fact::Broken(Verdict::AckedRecordLost(loss)) = &event.fact else { return None };
    let end = Some(timeline.last()).filter(|end| end.ledger().batch(loss.batch).is_traffic())?;
    let step = timeline.events_at(timeline.position_of(event.id)?);
    let ids = step.first()?.id..=step.last()?.id;
    let mut groups = end.verdict_groups(&|id, _| ids.contains(&id)).into_iter();
    groups.find(|group| group.iter().any(|(id, _)| *id == event.id))
}
