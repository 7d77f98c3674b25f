//! Plays an event once for all partitions on which it has the same outcome.
//!
//! If an in-sync replica survives an event, every election chooses from the ISR, whose members have the same records.
//! The order of the replicas, those outside the ISR, the ELR and unclean election then make no difference.
//! An event without such a survivor, which is how records get lost, is played on each cluster.

use std::cell::RefCell;
use std::collections::BTreeMap;

use foldhash::HashMap;
use highwater_engine::PartitionId;
use highwater_protocol::leader::effective_min_isr;
use highwater_protocol::{BrokerId, BrokerSet, KafkaVersion};

use super::{Event, Outcome, Play};
use crate::event_kind::EventKind;

/// The outcomes that are known so far.
#[derive(Default)]
pub(crate) struct Outcomes(HashMap<Class, Outcome>);

/// A cluster on whose copies events are played, each once for all interchangeable brokers.
pub(crate) struct Trial<'s> {
    play: Play<'s>,
    stable_isr: Option<StableIsr>,
    played: RefCell<BTreeMap<Event, Outcome>>,
}

/// An event with a survivor, without broker ids.
#[derive(PartialEq, Eq, Hash)]
struct Class {
    kafka: KafkaVersion,
    /// Before and after the event.
    is_below_min_isr: [bool; 2],
    isr_size: usize,
    kind: Option<EventKind>,
    survivors: usize,
    affects_leader: bool,
}

/// An ISR whose members run and have every record, and which stays as it is unless an event changes it.
#[derive(Clone, Copy)]
pub(crate) struct StableIsr {
    kafka: KafkaVersion,
    /// As configured.
    min_isr: u8,
    replicas: usize,
    leader: BrokerId,
    members: BrokerSet,
}

impl Outcomes {
    /// The outcome of an event on a cluster.
    pub(crate) fn of(&mut self, trial: &Trial<'_>, event: Event) -> Outcome {
        match trial.stable_isr.and_then(|isr| isr.class(event)) {
            Some(class) => *self.0.entry(class).or_insert_with(|| trial.play.outcome(event)),
            None => trial.outcome(event),
        }
    }

    /// The outcome of an event, if it is known without setting up the cluster.
    pub(crate) fn known(&self, isr: Option<StableIsr>, event: Event) -> Option<Outcome> {
        self.0.get(&isr?.class(event)?).copied()
    }
}

impl<'s> Trial<'s> {
    pub(crate) fn on(play: Play<'s>) -> Trial<'s> {
        Trial { stable_isr: play.stable_isr(), play, played: RefCell::default() }
    }

    pub(crate) fn play(&self) -> &Play<'s> {
        &self.play
    }

    pub(crate) fn into_play(self) -> Play<'s> {
        self.play
    }

    pub(crate) fn outcome(&self, event: Event) -> Outcome {
        let event = self.play.representative(event);
        *self.played.borrow_mut().entry(event).or_insert_with(|| self.play.outcome(event))
    }
}

impl StableIsr {
    /// The same ISR with another configured minimum.
    pub(crate) fn with_min_isr(self, min_isr: u8) -> StableIsr {
        StableIsr { min_isr, ..self }
    }

    /// `None` without a survivor, and for a broker that returns, since that can join the ISR.
    fn class(self, Event { kind, brokers }: Event) -> Option<Class> {
        let (isr_size, survivors) = (self.members.len(), self.members.minus(brokers).len());
        let min_isr = effective_min_isr(self.min_isr.into(), self.replicas, self.kafka);
        (survivors > 0 && kind != Some(EventKind::Returns)).then_some(Class {
            kafka: self.kafka,
            is_below_min_isr: [isr_size, survivors].map(|size| size < min_isr),
            isr_size,
            kind,
            survivors,
            affects_leader: brokers.contains(self.leader),
        })
    }
}

impl Play<'_> {
    /// `None` also if harm is done already.
    pub(crate) fn stable_isr(&self) -> Option<StableIsr> {
        let (cluster, partition) = (&self.injector.cluster, self.shape.partition());
        let (known, leader) = (cluster.registration(partition)?, cluster.acting_leader(partition)?);
        let (kafka, members, running) = (cluster.kafka(), self.isr(), self.running());
        let is_complete = |id| {
            let end = cluster.replica(id, partition).map(|replica| replica.log.end());
            running.contains(id) && end == Some(leader.log.end())
        };
        // Unless it waits for a new replica, any change of the partition may complete a reassignment.
        let may_complete = cluster.is_reassigning(partition)
            && known.adding.iter().all(|id| members.contains(*id));
        let is_harmed = self.injector.hit_step_limit() || self.violations().next().is_some();
        (members.iter().all(is_complete) && !may_complete && !is_harmed).then_some(StableIsr {
            kafka,
            min_isr: cluster.min_insync_replicas(PartitionId(0)),
            replicas: known.replicas.len(),
            leader: leader.broker,
            members,
        })
    }
}
