//! What a reader can see of a run: its events as a few beats, each with what travels.
//!
//! A run has hundreds of events between two sentences, and a reader has five seconds. What looks the same
//! becomes one beat, and where there are too many, the least remarkable ones pass unseen: the picture after
//! them shows what they did.

use highwater_diagram::model::Span;
use highwater_diagram::sketch::travel::{Freight, News, Travel};
use highwater_engine::command::Node;
use highwater_engine::event::{Event, Fact, HighWatermarkCause};
use highwater_engine::ledger::BatchId;
use highwater_engine::{Category, Cluster, PartitionId};
use highwater_protocol::{BrokerId, Offset};

/// So many beats fit between two sentences, if each is to be seen.
const BEATS_MAX: usize = 7;

/// A change of the picture, and what travels while it happens.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Beat {
    /// The position of the run at which it has happened.
    pub position: usize,
    /// What travels meanwhile.
    pub travels: Vec<Travel>,
    kind: BeatKind,
}

/// What a beat shows; later ones are more remarkable.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum BeatKind {
    /// Who counts changed.
    Membership,
    /// A high watermark rose.
    Commit,
    /// A follower learned where its log has to end.
    Asked,
    Copied,
    Written,
    /// A consumer got records, or has told the group how far it is.
    Polled,
    /// It has done something with a record.
    Worked,
    /// The producer heard what became of its records.
    Heard,
    /// A process or a link.
    Fault,
    Elected,
    /// Records disappeared from a log.
    Cut,
    /// A promise was broken.
    Lost,
}

impl Beat {
    /// The end of a scene in which nothing could be seen.
    pub(crate) fn still(position: usize) -> Beat {
        Beat { position, travels: Vec::new(), kind: BeatKind::Membership }
    }
}

/// What a figure shows of an event; `after` is the cluster when it has happened.
fn seen(event: &Event, after: &Cluster) -> Option<(BeatKind, Option<Travel>)> {
    let fact = &event.fact;
    if fact.partition().is_some_and(|id| after.config().is_internal(id)) {
        return None;
    }
    let is_marker = |batch| after.ledger().transactions().marker_sender(batch).is_some();
    let kind = match fact.category() {
        Category::Protocol | Category::Read | Category::Configuration => return None,
        // The change of the ISR or the leader that follows is shown.
        Category::SessionTimeout => return None,
        // A marker comes from the transaction coordinator, and the producer gets no response.
        Category::Response if fact.batch().is_some_and(is_marker) => return None,
        Category::Response => BeatKind::Heard,
        Category::Append => BeatKind::Written,
        Category::Replication | Category::Flush => BeatKind::Copied,
        Category::HighWatermark => BeatKind::Commit,
        Category::Divergence => BeatKind::Asked,
        Category::Poll => BeatKind::Polled,
        Category::Processing | Category::Operation => BeatKind::Worked,
        Category::Fault => BeatKind::Fault,
        Category::Membership => BeatKind::Membership,
        Category::Election => BeatKind::Elected,
        Category::Cleanup | Category::Truncation => BeatKind::Cut,
        Category::Violation => BeatKind::Lost,
    };
    Some((kind, message(fact, after)))
}

/// The message that is animated for an event, if there is one.
pub(crate) fn message(fact: &Fact, after: &Cluster) -> Option<Travel> {
    // MirrorMaker is not a node of the picture.
    if fact.batch().is_some_and(|id| after.ledger().is_external(id)) {
        return None;
    }
    let leader = |id: PartitionId| after.registration(id)?.leader.map(Node::Broker);
    let travel = |from, to, id: PartitionId, freight| {
        (from != to).then_some(Travel { from, to, partition: id.0, freight })
    };
    let response = |batch: &BatchId, sign: char, news| {
        let batch = after.ledger().batch(*batch);
        let text = Freight::Word(
            format!("{} {sign}", highwater_messages::record_label(&batch.name)),
            news,
        );
        travel(leader(batch.partition)?, Node::Producer, batch.partition, text)
    };
    match fact {
        Fact::Appended { batch, partition, broker, first, end, epoch, .. } => {
            let coordinator = after.ledger().transactions().marker_sender(*batch);
            let from = coordinator.map_or(Node::Producer, Node::Broker);
            let records = Freight::Records(span(*first, *end), epoch.0);
            travel(from, Node::Broker(*broker), *partition, records)
        }
        Fact::Replicated { partition, broker, from, to } if from < to => {
            copied(after, *partition, *broker, span(*from, *to))
        }
        Fact::HighWatermarkMoved {
            partition,
            broker,
            to,
            cause: HighWatermarkCause::FollowerResponse { .. },
            ..
        } => {
            let offset = Freight::HighWatermark(to.0);
            travel(leader(*partition)?, Node::Broker(*broker), *partition, offset)
        }
        Fact::Acked { batch } => response(batch, '✓', News::Good),
        Fact::Refused { batch, .. } | Fact::Unknown { batch, .. } => {
            response(batch, '✗', News::Bad)
        }
        Fact::EpochAnswered { partition, follower, leader, answer: Some(at), .. }
        | Fact::DivergenceReported { partition, leader, follower, at } => {
            let text = Freight::Word(format!("→ {}", at.end.0), News::Plain);
            travel(Node::Broker(*leader), Node::Broker(*follower), *partition, text)
        }
        Fact::Polled { member, partition, from, to } => {
            let leader = after.registration(*partition)?.leader?;
            let log = &after.replica(leader, *partition)?.log;
            let epoch = log.entry(*from).map_or(0, |entry| entry.epoch.0);
            let records = Freight::Records(span(*from, *to), epoch);
            travel(Node::Broker(leader), Node::Member(*member), *partition, records)
        }
        _ => None,
    }
}

fn span(from: Offset, to: Offset) -> Span {
    Span { from: from.0, to: to.0 }
}

fn copied(after: &Cluster, id: PartitionId, home: BrokerId, span: Span) -> Option<Travel> {
    let replica = after.replica(home, id)?;
    let from = replica.following().and_then(|following| following.leader)?;
    let epoch = replica.log.entry(Offset(span.from)).map_or(0, |entry| entry.epoch.0);
    let freight = Freight::Records(span, epoch);
    Some(Travel { from: Node::Broker(from), to: Node::Broker(home), partition: id.0, freight })
}

/// The beats of a scene, in order. Events come with the position that they led to and the state there.
pub(crate) struct Beats(Vec<Beat>);

impl Beats {
    pub(crate) fn new() -> Beats {
        Beats(Vec::new())
    }

    /// Adds what can be seen of one step of the run.
    pub(crate) fn step(
        &mut self,
        position: usize,
        events: &[&Event],
        after: impl Fn() -> std::rc::Rc<Cluster>,
    ) {
        if events.is_empty() {
            return;
        }
        let state = after();
        for event in events {
            if let Some((kind, travel)) = seen(event, &state) {
                self.add(Beat { position, travels: travel.into_iter().collect(), kind });
            }
        }
    }

    fn add(&mut self, beat: Beat) {
        let arrives = |travel: &Travel| (travel.to, travel.partition);
        match self.0.last_mut() {
            // Both followers copy at once; what comes to the same place twice comes one after the other.
            Some(last)
                if last.kind == beat.kind
                    && !beat.travels.iter().any(|travel| {
                        last.travels.iter().any(|one| arrives(one) == arrives(travel))
                    }) =>
            {
                last.position = beat.position;
                last.travels.extend(beat.travels);
            }
            _ => self.0.push(beat),
        }
    }

    /// The beats, at most as many as can be watched; the last one ends where the scene does.
    pub(crate) fn end_at(mut self, position: usize) -> Vec<Beat> {
        self.drop_the_least();
        match self.0.last_mut() {
            Some(last) => last.position = position,
            None => self.0.push(Beat::still(position)),
        }
        self.0
    }

    /// Whether anything could be seen.
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The least remarkable beats beyond the limit happen unseen, on the way to the next one. The last beat stays.
    fn drop_the_least(&mut self) {
        let mut excess = self.0.len().saturating_sub(BEATS_MAX);
        let last = self.0.pop();
        while excess > 0
            && let Some(least) = self.0.iter().map(|beat| beat.kind).min()
        {
            excess -= self.0.extract_if(.., |beat| beat.kind == least).take(excess).count();
        }
        self.0.extend(last);
    }
}
