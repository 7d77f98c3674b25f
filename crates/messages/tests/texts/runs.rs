//! Clusters to look at while facts are told: names and acks of batches, log ends, an ISR.

use std::rc::Rc;

use highwater_engine::event::RemovedBy;
use highwater_engine::{Cluster, Event, EventId, Fact};
use highwater_messages::tell::{self, Card};
use highwater_messages::{Lang, Sentence};
use highwater_protocol::follower::CutRule;
use highwater_scenario::Settings;
use highwater_scenario::Timeline;
use highwater_scenario::model::Scenario;

/// Three batches: one record, a name that ends in a consonant, and several records. A power cut took the
/// first two records from broker 2, which is back.
const CALM: &str = "\
scenario calm
cluster brokers=4 generation=strict
topic orders partitions=1 rf=3 min.insync.replicas=1
produce m2
produce 글 acks=0
wait 1s
stop 2 power-cut
start 2
wait 1s
produce orders x100 acks=1
wait 1s
";

/// Broker 0 is alone in an ISR that is too small.
const TORN: &str = "\
scenario torn
cluster brokers=3 generation=elr
topic orders partitions=1 rf=3 min.insync.replicas=2
produce m2
wait 1s
stop 2 crash
stop 1 crash
wait 30s
";

/// Anybody may lead here, and ZooKeeper keeps the ISR.
const OPEN: &str = "\
scenario open
cluster brokers=1 generation=hw
topic orders partitions=1 rf=1 min.insync.replicas=1
";

/// Runs that break promises: by a cut, by a power cut, by an unclean election that also makes logs diverge
/// and takes what was read, and by a failover after which a high watermark goes back.
pub(crate) const LOSSES: [&str; 4] = [
    include_str!("../../../../scenarios/kip101-loss.hw"),
    include_str!("../../../../scenarios/kip101-divergence.hw"),
    include_str!("../../../../scenarios/unclean-election.hw"),
    include_str!("../../../../scenarios/worked/s7-hw-after-failover.hw"),
];

/// How earlier events removed records, by their numbers.
pub(crate) const REMOVALS: [RemovedBy; 7] = [
    RemovedBy::Cut(CutRule::OwnHighWatermark),
    RemovedBy::Cut(CutRule::HighWatermarkForLackOfEpoch),
    RemovedBy::Cut(CutRule::EpochEndOffset),
    RemovedBy::Cut(CutRule::EpochAndEndOffset),
    RemovedBy::Cut(CutRule::DivergingEpoch),
    RemovedBy::Cut(CutRule::OutOfRange),
    RemovedBy::PowerCut,
];

/// A cluster at the end of a run.
pub(crate) struct Run(Timeline);

impl Run {
    pub(crate) fn calm() -> Run {
        Run::of(CALM)
    }

    pub(crate) fn torn() -> Run {
        Run::of(TORN)
    }

    pub(crate) fn open() -> Run {
        Run::of(OPEN)
    }

    pub(crate) fn of(text: &str) -> Run {
        let scenario = Scenario::parse(text).expect("it can be read");
        Run(Timeline::run(Rc::new(scenario), Settings::default()).expect("it fits together"))
    }

    pub(crate) fn cluster(&self) -> &Cluster {
        self.0.last()
    }

    /// The cards of its verdicts.
    pub(crate) fn cards(&self, lang: Lang) -> Vec<Card> {
        let removed_by = |id: EventId| self.0.event(id).and_then(tell::removed_by);
        let cards = tell::cards(self.cluster(), &removed_by, lang);
        cards.into_iter().map(|(_, _, card)| card).collect()
    }

    /// Tells a fact as if it happened now.
    pub(crate) fn tell(&self, fact: &Fact, lang: Lang) -> Sentence {
        let event = Event { id: EventId(0), at: 0, cause: None, fact: fact.clone() };
        let removed_by = |id: EventId| REMOVALS.get(id.0 as usize).copied();
        tell::sentence(self.cluster(), &event, &removed_by, lang)
    }
}
