//! Brings a new cluster into a described state with ordinary commands, so that a scenario can repeat them.

use highwater_assessment::danger::FaultInjector;
use highwater_engine::config::BrokerSettings;
use highwater_engine::config::{ClusterConfig, Preload, TopicConfig};
use highwater_engine::{Cluster, Command, PartitionId, Stop};
use highwater_protocol::control::{LeaderField, PartitionChange, UncleanElection};
use highwater_protocol::sorting::SharedSort;
use highwater_protocol::{BrokerId, BrokerList, BrokerSet, KafkaVersion, LeaderEpoch};

use super::{FLUSHED, Play, Step, UNFLUSHED};
use crate::shape::{Shape, intersection, slots};

/// How many steps a cluster gets to settle.
const MAX_STEPS: u32 = 50_000;

fn list(brokers: BrokerSet) -> BrokerList {
    brokers.iter().collect()
}

/// The input does not say how old a record is, so the newest ones are assumed to be in the page cache only.
pub(crate) fn broker_settings(kafka: KafkaVersion) -> BrokerSettings {
    BrokerSettings { has_writeback: kafka.release().is_none(), ..BrokerSettings::default() }
}

impl Shape {
    pub(crate) fn partition(&self) -> PartitionId {
        PartitionId(self.layout.first.is_some().into())
    }

    /// ELR members whose data was deleted when a reassignment removed them.
    fn former_replicas(&self) -> BrokerSet {
        self.layout.elr.minus(self.layout.complete())
    }

    /// The cluster before anything went wrong.
    pub(crate) fn config(&self) -> ClusterConfig {
        let Shape { layout, rules } = self;
        let original = layout.replicas.minus(layout.adding).union(layout.isr);
        let mut assignment = list(original.union(self.former_replicas()));
        assignment.sort_shared_by_key(|id| Some(*id) != layout.leader);
        let in_sync = layout.complete().union(self.former_replicas()).len();
        let brokers = layout.first.map_or(0, |first| first.replicas + first.added);
        ClusterConfig {
            kafka: rules.kafka,
            broker_settings: broker_settings(rules.kafka),
            brokers: list(slots(0..brokers.max(layout.brokers.into()))),
            topics: vec![TopicConfig {
                name: "topic".into(),
                assignments: vec![assignment; usize::from(self.partition().0) + 1],
                // The unflushed record has to be acknowledged before the real minimum applies.
                min_insync_replicas: if in_sync < rules.min_isr.into() { 1 } else { rules.min_isr },
                unclean: Some(if rules.unclean {
                    UncleanElection::Enabled
                } else {
                    UncleanElection::Disabled
                }),
                retention: Default::default(),
                compaction_lag: Default::default(),
            }],
            preloads: vec![Preload {
                partition: self.partition(),
                name: FLUSHED.into(),
                count: 3,
                epoch: LeaderEpoch::default(),
            }],
            ..ClusterConfig::default()
        }
    }
}

impl<'s> Play<'s> {
    /// A cluster in exactly this state; `None` if none stays in it.
    pub(crate) fn begin(shape: &'s Shape) -> Option<Play<'s>> {
        let mut play = Play::approach(shape, None)?;
        if !play.is_as_described() {
            play.write_registration();
        }
        if !play.is_as_described()
            || play.injector.hit_step_limit()
            || play.violations().next().is_some()
        {
            return None;
        }
        play.shut_down(shape.layout.stopped);
        Some(play)
    }

    /// A cluster as close to this state as commands bring it, which records them.
    pub(crate) fn record(shape: &'s Shape) -> Option<Play<'s>> {
        let mut play = Play::approach(shape, Some(Vec::new()))?;
        play.shut_down(shape.layout.stopped);
        Some(play)
    }

    fn approach(shape: &'s Shape, steps: Option<Vec<Step>>) -> Option<Play<'s>> {
        let (layout, partition) = (&shape.layout, shape.partition());
        if layout.leader.is_some_and(|leader| !layout.isr.contains(leader))
            || layout.complete().is_empty()
        {
            return None;
        }
        let cluster = Cluster::start(shape.config()).ok()?;
        let injector: FaultInjector = FaultInjector::new(cluster, MAX_STEPS, Cluster::is_quiet);
        let mut play = Play { shape, injector, steps, is_settled: false };
        let (complete, former) = (layout.complete(), shape.former_replicas());
        let original = layout.replicas.minus(layout.adding).union(layout.isr);
        if let Some(first) = layout.first {
            play.reassign(PartitionId(0), slots(0..first.replicas));
        }
        play.reassign(partition, original.union(former));
        play.shut_down(original.minus(complete));
        play.produce(UNFLUSHED);
        play.set_min_isr(shape.rules.min_isr);
        play.reassign(partition, original);
        play.cut(layout.adding.minus(layout.isr));
        play.shut_down(layout.down.minus(complete));
        play.reassign(partition, layout.replicas.minus(layout.removing));
        match layout.leader {
            Some(_) => play.shut_down(complete.minus(layout.isr)),
            None => play.go_offline(),
        }
        play.cut(layout.lagging());
        play.start(layout.lagging());
        Some(play)
    }

    fn go_offline(&mut self) {
        let Shape { layout, rules } = self.shape;
        let complete = layout.complete();
        let Some(last) = layout.last_to_stop() else { return };
        self.shut_down(complete.without(last));
        // A leader leaves the ELR when it registers after an unclean shutdown.
        let crashed = layout.last_leader().is_some() && !layout.elr.contains(last);
        let how = match (rules.lost_power, crashed || rules.unclean_shutdown) {
            (true, _) => Stop::PowerCut,
            (_, true) => Stop::Crash,
            _ => Stop::Clean,
        };
        self.run(Command::Stop(last, how));
        self.settle();
        if crashed && !layout.elr.is_empty() && !rules.unclean {
            self.start(BrokerSet::of(last));
            self.shut_down(intersection(BrokerSet::of(last), layout.down));
        } else if !crashed && rules.kafka.has_elr() && layout.elr.union(layout.isr).is_empty() {
            self.empty_elr();
        }
    }

    fn reassign(&mut self, partition: PartitionId, replicas: BrokerSet) {
        let known = self.injector.cluster.registration(partition);
        if known.is_some_and(|known| known.replicas != list(replicas)) {
            self.run(Command::Reassign(partition, list(replicas)));
            self.settle();
        }
    }

    fn is_as_described(&self) -> bool {
        let layout = &self.shape.layout;
        let set = |ids: &[BrokerId]| ids.iter().copied().collect::<BrokerSet>();
        self.injector.cluster.registration(self.shape.partition()).is_some_and(|known| {
            known.replicas == list(layout.replicas)
                && (known.leader, known.last_known_elr) == (layout.leader, layout.last_known_elr)
                && (set(&known.isr), set(&known.elr)) == (layout.isr, layout.elr)
                && (set(&known.adding), set(&known.removing)) == (layout.adding, layout.removing)
        })
    }

    fn write_registration(&mut self) {
        let (layout, partition) = (&self.shape.layout, self.shape.partition());
        let leader = self.injector.cluster.registration(partition).and_then(|known| known.leader);
        let change = PartitionChange {
            isr: Some(list(layout.isr)),
            elr: Some(list(layout.elr)),
            last_known_elr: Some(layout.last_known_elr),
            leader: if leader == layout.leader {
                LeaderField::Unchanged
            } else {
                LeaderField::Set(layout.leader)
            },
            replicas: Some(list(layout.replicas)),
            removing: Some(list(layout.removing)),
            adding: Some(list(layout.adding)),
            recovery: None,
        };
        self.injector.cluster.write_change(partition, change, &mut Vec::new());
        self.is_settled = false;
        self.settle();
    }
}
