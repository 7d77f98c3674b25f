//! Which settings of a topic are unwise: each is played on a partition with which all is well, and so is what would be
//! better. What makes no difference there is not advised.

use highwater_assessment::danger::Writes;
use highwater_protocol::{BrokerId, BrokerSet, KafkaVersion};

use crate::event_kind::EventKind;
use crate::play::{Event, Play};
use crate::shape::{Layout, Possibility, Shape};

/// What an unwise setting leads to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mishap {
    /// One broker is restarted, and writes stop.
    OneDown,
    /// A record is acknowledged that a single broker has, and that one loses power.
    LastCopy,
    /// A broker that missed the newest records returns first and leads.
    StaleLeader,
    /// A rack with several of the replicas fails.
    RackDown,
}

/// What to set.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Remedy {
    /// So many replicas.
    Replicas(u8),
    /// This `min.insync.replicas`.
    Minimum(u8),
    /// `unclean.leader.election.enable=false`.
    CleanElections,
    /// Replicas in as many racks as possible.
    SpreadOverRacks,
}

/// Something to set, with what happens otherwise.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Advice {
    /// What to set.
    pub remedy: Remedy,
    /// What happens as it is.
    pub mishap: Mishap,
    /// How many replicas there are now.
    pub replicas: u8,
    /// Whether it would do harm to a partition in its present state.
    pub must_wait: bool,
}

/// What most topics should have, if it is any better.
const REPLICAS: u8 = 3;

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Setup {
    pub(crate) kafka: KafkaVersion,
    pub(crate) replicas: u8,
    pub(crate) minimum: u8,
    pub(crate) unclean: bool,
}

impl Setup {
    /// What helps, each on top of what was advised before it.
    pub(crate) fn advice(mut self) -> Vec<(Remedy, Mishap)> {
        let mut advice = Vec::new();
        let minimum = |minimum| Setup { minimum, ..self };
        let is_safe =
            |setup: Setup| !setup.suffers(Mishap::OneDown) && !setup.suffers(Mishap::LastCopy);
        if self.replicas < REPLICAS && !(1..=self.replicas).any(|least| is_safe(minimum(least))) {
            advice.push((Remedy::Replicas(REPLICAS), Mishap::OneDown));
            self.replicas = REPLICAS;
        }
        let is_safe = |least: &u8| is_safe(Setup { minimum: *least, ..self });
        let better = if self.suffers(Mishap::OneDown) {
            (1..=self.replicas).rev().find(is_safe).map(|least| (least, Mishap::OneDown))
        } else if self.suffers(Mishap::LastCopy) {
            (1..=self.replicas).find(is_safe).map(|least| (least, Mishap::LastCopy))
        } else {
            None
        };
        if let Some((least, mishap)) = better {
            advice.push((Remedy::Minimum(least), mishap));
            self.minimum = least;
        }
        let clean = Setup { unclean: false, ..self };
        if self.unclean && self.suffers(Mishap::StaleLeader) && !clean.suffers(Mishap::StaleLeader)
        {
            advice.push((Remedy::CleanElections, Mishap::StaleLeader));
        }
        advice
    }

    /// Whether this can happen to a partition with which all was well.
    fn suffers(self, mishap: Mishap) -> bool {
        let Setup { kafka, replicas, minimum, unclean } = self;
        let rules = Possibility {
            last_in_sync: None,
            kafka,
            min_isr: minimum,
            unclean,
            lost_power: false,
            unclean_shutdown: false,
            stale_elr: false,
        };
        let shape = Shape::new(&Layout::healthy(replicas), rules);
        let Some(mut play) = Play::begin(&shape) else { return false };
        let [first, last] = [0, replicas - 1].map(|id| BrokerSet::of(BrokerId(id)));
        let all = shape.layout.replicas;
        match mishap {
            Mishap::OneDown | Mishap::RackDown => {
                play.shut_down(last);
                play.writes() != Writes::Taken
            }
            Mishap::LastCopy => {
                play.shut_down(all.minus(first));
                play.written()
                    .outcome(Event { kind: Some(EventKind::PowerFails), brokers: first })
                    .loses_new_write
            }
            Mishap::StaleLeader => {
                play.shut_down(last);
                let mut play = play.written();
                play.shut_down(all);
                play.outcome(Event { kind: Some(EventKind::Returns), brokers: last })
                    .loses_new_write
            }
        }
    }
}
