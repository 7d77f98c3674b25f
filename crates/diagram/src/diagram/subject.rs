//! What a run is about, which decides what its diagrams show.

use std::collections::BTreeSet;

use highwater_engine::command::Stop;
use highwater_engine::config::ClusterConfig;
use highwater_engine::event::{Event, Fact};
use highwater_engine::host::HostAction;
use highwater_engine::{Cluster, Node};

use crate::focus::Focus;
use crate::model::Scene;

/// The optional parts of a diagram. Deciding them once per run keeps the layout still.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Subject {
    /// The producer.
    pub producer: bool,
    /// The consumer that is not in a group.
    pub consumer: bool,
    /// The single controller. The controllers of a quorum are always drawn.
    pub controller: bool,
    /// Whether to leave room for the label of the ELR's members.
    pub elr: bool,
    /// Whether flushing matters: unflushed records are then marked in every diagram.
    pub flush: bool,
    /// The members of the consumer group, running or not.
    pub members: BTreeSet<u8>,
    /// What the reader has not been told about yet.
    pub omitted: Omitted,
    /// What the scenario asks for.
    pub added: Added,
    /// The rows and marks that show what the run is about.
    pub focus: Focus,
    /// Whether to leave room for a cut link between brokers.
    pub(super) broker_links: bool,
    /// Whether to leave room for a cut link of a client.
    pub(super) client_links: bool,
    /// Whether a link to a controller is cut at some time.
    pub(super) controller_links: bool,
    /// Whether a client can use a running broker that is not the leader: a follower in its rack, or a former leader.
    pub(super) has_strayed_client: bool,
    /// Node ids, racks and process roles.
    pub(crate) config: ClusterConfig,
    /// Whether the run uses a feature that no release of Kafka has.
    pub(super) is_unreleased: bool,
    pub(super) has_traffic: bool,
}

/// The parts of a diagram that are left out although the run has them.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Omitted {
    /// Crowns, roles and the word replica.
    pub leader: bool,
    /// The ISR's band, size and members.
    pub isr: bool,
    /// High watermarks. Every record is then drawn as a committed one is.
    pub high_watermark: bool,
    /// The minimum beside the ISR's size.
    pub min_isr: bool,
    /// Leader epochs and their colours.
    pub epoch: bool,
    /// The ELR.
    pub elr: bool,
    /// What is on disk: the corner of an unflushed record, and a stopped broker's checkpoint.
    pub flush: bool,
}

/// The details that are drawn below each log.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Added {
    /// The log end offset.
    pub leo: bool,
    /// The last stable offset, on the leader.
    pub lso: bool,
    /// The entries of `leader-epoch-checkpoint`.
    pub epoch_checkpoint: bool,
    /// The entry in `replication-offset-checkpoint`.
    pub high_watermark_checkpoint: bool,
}

impl Added {
    pub(super) fn has_offsets(self) -> bool {
        self.leo || self.lso
    }

    /// The offsets share one line, and each file has its own.
    pub(super) fn lines(self) -> i32 {
        i32::from(self.has_offsets())
            + i32::from(self.epoch_checkpoint)
            + i32::from(self.high_watermark_checkpoint)
    }
}

impl Subject {
    /// The subject of a run, from its last state and its events.
    #[must_use]
    pub fn of<'a>(last: &Cluster, events: impl Iterator<Item = &'a Event>) -> Subject {
        let mut subject = Subject::default();
        subject.add_run(last, events);
        subject
    }

    /// Adds what another run, or a continuation of this one, is about.
    pub fn add_run<'a>(&mut self, last: &Cluster, events: impl Iterator<Item = &'a Event>) {
        self.producer |= last.has_traffic() || crate::build::has_produced(last);
        self.has_traffic |= last.has_traffic();
        self.config.clone_from(last.config());
        self.consumer |= last.consumer().is_some();
        self.has_strayed_client |= last.read_replica().is_some();
        let running = last.members().iter().filter(|member| member.is_up);
        self.members.extend(running.map(|member| member.id.consumer));
        for event in events {
            match &event.fact {
                Fact::LinkCut { a, b } => self.add_link(*a, *b),
                Fact::RecoveryStrategySet { .. } => self.is_unreleased = true,
                Fact::ElrChanged { partition, .. } => {
                    self.elr |= !last.config().is_internal(*partition);
                }
                Fact::Flushed { .. } | Fact::Stopped { how: Stop::PowerCut, .. } => {
                    self.flush = true
                }
                Fact::HostChanged { action: HostAction::Freeze, .. } => {
                    self.has_strayed_client = true
                }
                Fact::ProducerCrashed => self.producer = true,
                Fact::MemberStopped { member, .. } => {
                    self.members.insert(*member);
                }
                _ => {}
            }
        }
    }

    /// Whether a link between two brokers is cut at some time.
    #[must_use]
    pub fn has_broker_cuts(&self) -> bool {
        self.broker_links
    }

    /// Adds what a scene would be misleading without.
    pub(super) fn including(mut self, scene: &Scene) -> Subject {
        for (a, b) in &scene.cuts {
            self.add_link(*a, *b);
        }
        self.elr &= scene.generation.has_elr();
        self.elr |= scene.partitions.iter().any(|partition| !partition.elr.is_empty());
        self.elr &= !self.omitted.elr;
        self.members.extend(scene.group.iter().flat_map(|group| &group.running));
        self
    }

    fn add_link(&mut self, a: Node, b: Node) {
        self.client_links |= matches!(a.max(b), Node::Producer | Node::Consumer);
        self.has_strayed_client |= matches!(a.max(b), Node::Controller | Node::Voter(_));
        match a.max(b) {
            Node::Broker(_) => self.broker_links = true,
            Node::Controller | Node::Voter(_) => {
                (self.controller, self.controller_links) = (true, true)
            }
            Node::Producer => self.producer = true,
            Node::Consumer => self.consumer = true,
            Node::Member(id) => {
                self.members.insert(id);
            }
        }
    }
}
