//! Events as sentences, with the numbers of the state around them. The texts are in `crates/catalog/`.

mod clients;
mod control;
mod facts;
mod group;
mod limits;
mod loss;
mod reason;
mod replication;
mod verdict;

pub use reason::{LossCause, Reason};
pub use replication::log_ends;
pub(crate) use replication::said as log_ends_said;
pub use verdict::Card;
pub use verdict::loss_cause;
pub(crate) use verdict::{cut_short, who_lost};

use highwater_engine::event::{Event, Fact, RemovedBy, Weight};
use highwater_engine::ledger::BatchId;
use highwater_engine::verdict::{Loss, Verdict};
use highwater_engine::{Cluster, EventId};
use highwater_protocol::ErrorCode;
use highwater_protocol::generation::IsrChange;

use crate::Locale;
use crate::compose::TextValue;

use crate::lang::Lang;

/// An event in one language.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Sentence {
    /// What happened.
    pub what: String,
    /// Why, or what it means; empty where there is nothing to add.
    pub why: String,
}

impl Sentence {
    /// Both parts.
    pub(crate) fn new(what: String, why: impl Into<String>) -> Sentence {
        Sentence { what, why: why.into() }
    }
}

/// Looks up how an earlier event removed records: the ledger keeps what was removed, not why.
pub type RemovedByEvent<'a> = &'a dyn Fn(EventId) -> Option<RemovedBy>;

/// How an event removed records, if it did.
#[must_use]
pub fn removed_by(event: &Event) -> Option<RemovedBy> {
    match event.fact {
        Fact::Removed { by, .. } => Some(by),
        _ => None,
    }
}

/// An event in a sentence, given the state after it.
#[must_use]
pub fn sentence(
    cluster: &Cluster,
    event: &Event,
    removed_by: RemovedByEvent<'_>,
    lang: Lang,
) -> Sentence {
    let reason = Reason::of(cluster, &event.fact, removed_by);
    sentence_with_reason(cluster, event, reason.as_ref(), removed_by, lang)
}

/// The same for a caller that has chosen the reason.
#[must_use]
pub fn sentence_with_reason(
    cluster: &Cluster,
    event: &Event,
    reason: Option<&Reason>,
    removed_by: RemovedByEvent<'_>,
    lang: Lang,
) -> Sentence {
    let locale = &Locale::of(lang, cluster);
    let mut sentence = Teller { cluster, removed_by, locale }.fact(&event.fact);
    if let Some(reason) = reason {
        sentence = reason.explain(locale, sentence);
    }
    with_partition(cluster, &event.fact, sentence)
}

/// One of [`Cluster::verdict_groups`] in a sentence, given a state after its last verdict.
#[must_use]
pub fn group_sentence(
    cluster: &Cluster,
    group: &[&(EventId, Verdict)],
    removed_by: RemovedByEvent<'_>,
    lang: Lang,
) -> Sentence {
    let Some((_, first)) = group.first() else { return Sentence::default() };
    let teller = Teller { cluster, removed_by, locale: &Locale::of(lang, cluster) };
    match losses_in(group).as_slice() {
        [] => with_partition(cluster, &Fact::Broken(first.clone()), teller.verdict(first)),
        losses => teller.loss_sentence(losses),
    }
}

fn losses_in<'a>(group: &[&'a (EventId, Verdict)]) -> Vec<&'a Loss> {
    let losses = group.iter().filter_map(|(_, verdict)| match verdict {
        Verdict::AckedRecordLost(loss) => Some(loss),
        _ => None,
    });
    losses.collect()
}

/// Names the partition of a fact, if the cluster has several.
fn with_partition(cluster: &Cluster, fact: &Fact, mut sentence: Sentence) -> Sentence {
    if let Some(id) = fact.partition()
        && cluster.config().must_name(id)
    {
        let name = cluster.config().partition_name(id);
        sentence.what = format!("[{name}] {}", sentence.what);
    }
    sentence
}

/// The event that a reader should hear of first: the weightiest, and of equals the last. Broken
/// promises come before all else.
#[must_use]
pub fn headline<'a>(events: &[&'a Event]) -> Option<&'a Event> {
    let rank = |event: &Event| match &event.fact {
        Fact::Broken(verdict) if verdict.breaks_a_promise() => 4,
        // It follows from the election that is told of anyway.
        Fact::Broken(_) => 2,
        fact => match fact.weight() {
            Weight::Detail => 0,
            Weight::Meaningful => 1,
            Weight::Landmark => 3,
        },
    };
    events.iter().copied().max_by_key(|event| rank(event))
}

/// The verdicts that break a promise first, each as a card with its event, oldest first.
/// The verdicts of one loss share a card, which has the first of their events.
#[must_use]
pub fn cards(
    cluster: &Cluster,
    removed_by: RemovedByEvent<'_>,
    lang: Lang,
) -> Vec<(EventId, bool, Card)> {
    selected_cards(cluster, &|_, _| true, removed_by, lang)
}

/// The [`cards`] of some verdicts.
#[must_use]
pub fn selected_cards(
    cluster: &Cluster,
    is_selected: &dyn Fn(EventId, &Verdict) -> bool,
    removed_by: RemovedByEvent<'_>,
    lang: Lang,
) -> Vec<(EventId, bool, Card)> {
    let teller = Teller { cluster, removed_by, locale: &Locale::of(lang, cluster) };
    let card = |group: Vec<&(EventId, Verdict)>| {
        let (event, first) = group[0];
        let card = match losses_in(&group).as_slice() {
            [] => teller.card(first),
            losses => teller.loss_card(losses),
        };
        (*event, first.breaks_a_promise(), card)
    };
    let (broken, noted): (Vec<_>, Vec<_>) = cluster
        .verdict_groups(is_selected)
        .into_iter()
        .map(card)
        .partition(|(_, breaks, _)| *breaks);
    broken.into_iter().chain(noted).collect()
}

struct Teller<'a> {
    cluster: &'a Cluster,
    removed_by: RemovedByEvent<'a>,
    locale: &'a Locale,
}

impl Teller<'_> {
    /// A batch by name, with how many records it has.
    fn records(&self, id: BatchId) -> TextValue<'_> {
        let batch = self.cluster.ledger().batch(id);
        TextValue::Records(&batch.name, batch.count)
    }

    /// An error by the name that it has in these releases.
    fn error(&self, error: ErrorCode) -> &'static str {
        self.cluster.kafka().error_name(error)
    }

    /// Whether brokers are known by their sessions with ZooKeeper: fencing came with KRaft.
    fn has_zookeeper(&self) -> bool {
        self.cluster.kafka().uses_zookeeper()
    }

    fn isr_change(&self) -> IsrChange {
        self.cluster.kafka().isr_change()
    }
}
