//! What has to hold after every step.

mod bytes;
mod durability;
mod groups;
mod logs;
pub(crate) mod mirror;
mod quorum;
mod records;

use highwater_engine::application::ApplicationCommand;
use highwater_engine::ledger::Batch;
use highwater_engine::{Cluster, Command, Event, Fact, Stop};
use highwater_protocol::control::UncleanElection;
use highwater_protocol::lag::Millis;
use highwater_protocol::log::Entry;
use highwater_protocol::produce::Acks;
use highwater_protocol::{KafkaVersion, Offset, PartitionId, RecordId};

pub(crate) use durability::Excuse;
pub(crate) use groups::{first_undone, is_at_least_once};

use crate::commands::{Family, kind_of};
use crate::failure::{Checked, Property, ensure};

/// What the checks remember of a run.
pub(crate) struct Invariants {
    kafka: KafkaVersion,
    /// A property that is required even of a generation that lacks it.
    also_required: Option<Property>,
    /// Whether something was done after which a partition may have no eligible leader.
    pub(crate) may_stay_offline: bool,
    /// Whether an application has moved its position, or replaced its state.
    pub(crate) has_sought: bool,
    /// Whether retention, compaction or an administrator has deleted records.
    pub(crate) has_deleted: bool,
    now: Millis,
    events: u32,
    durability: durability::Durability,
    logs: logs::Logs,
    records: records::Records,
    quorum: quorum::Quorum,
    groups: groups::Groups,
    bytes: bytes::Bytes,
}

impl Invariants {
    pub(crate) fn new(cluster: &Cluster, also_required: Option<Property>) -> Invariants {
        let is_unclean = |id| cluster.unclean_election(id) == Some(UncleanElection::Enabled);
        Invariants {
            kafka: cluster.kafka(),
            also_required,
            may_stay_offline: cluster.partitions().any(is_unclean),
            has_sought: false,
            has_deleted: false,
            durability: durability::Durability::new(cluster),
            now: cluster.now(),
            events: cluster.event_count(),
            logs: Default::default(),
            bytes: Default::default(),
            records: Default::default(),
            quorum: Default::default(),
            groups: Default::default(),
        }
    }

    /// Notes a command that the cluster has accepted.
    pub(crate) fn note_command(&mut self, command: &Command, cluster: &Cluster) {
        self.durability.note_command(command);
        self.may_stay_offline |= match command {
            // Hazards 1 to 4 of docs/hazards.md.
            Command::Reassign(..)
            | Command::RetireBroker(_)
            | Command::SetClusterMinIsr(_)
            | Command::SetMinInsyncReplicas(..) => cluster.kafka().has_elr(),
            // On a combined node these also hit the broker.
            Command::StopController(_, Stop::PowerCut) | Command::ReplaceControllerDisk(_) => {
                cluster.config().is_combined
            }
            _ => kind_of(command).1 == Family::Destructive,
        };
        self.has_sought |= matches!(
            command,
            Command::Application(
                ApplicationCommand::Seek(..) | ApplicationCommand::LoadSnapshot(_)
            )
        );
    }

    /// Whether the run must have one of the properties that took KIP-101, KIP-279 and KIP-320 to reach.
    pub(crate) fn requires(&self, property: Property) -> bool {
        // A broker that has lost records and kept its leader epoch can reuse their offsets in that epoch.
        let may_diverge = property == Property::NoDivergence
            && self.durability.excuses().any(|excuse| excuse == Excuse::UnnoticedRestart);
        self.kafka.fences_fetch() && !may_diverge || self.also_required == Some(property)
    }

    /// Why the record at this index of an acknowledged batch may be lost; `None` if it has to survive.
    pub(crate) fn acked_excuse(&self, batch: &Batch, index: u32) -> Option<Excuse> {
        if batch.acks != Acks::All {
            return Some(Excuse::WeakAcks);
        }
        let append = batch.acked_append?;
        let entry = Entry { record: RecordId(batch.first.0 + index), epoch: append.epoch };
        self.committed_excuse(batch.partition, append.first.plus(index), entry)
    }

    /// Why a committed record may be lost; `None` if it has to survive.
    fn committed_excuse(&self, id: PartitionId, offset: Offset, entry: Entry) -> Option<Excuse> {
        if !self.requires(Property::NoLoss) {
            return Some(Excuse::BeforeFetchFencing);
        }
        self.durability.excuse(id, offset, entry)
    }

    /// Whether no committed record has an excuse. The checks of groups and mirrors need that, because a lost offset is reused.
    pub(crate) fn is_durable(&self) -> bool {
        self.requires(Property::NoLoss) && self.durability.excuses().next().is_none()
    }

    /// Bytes move only in a cluster's own steps, and not in those of the other cluster of a pair.
    pub(crate) fn check_bytes(&mut self, cluster: &Cluster, events: &[Event]) -> Checked {
        self.bytes.check(cluster, events)
    }

    /// Checks the state after a step, and the events of that step.
    pub(crate) fn check(&mut self, cluster: &Cluster, events: &[Event]) -> Checked {
        ensure!(self.now <= cluster.now(), EventOrder, "time goes back from {} ms", self.now);
        self.now = cluster.now();
        for event in events {
            ensure!(event.id.0 == self.events, EventOrder, "{event:?} is out of order");
            let has_earlier_cause = event.cause.is_none_or(|cause| cause < event.id);
            ensure!(has_earlier_cause, EventOrder, "{event:?} precedes its cause");
            self.events += 1;
            self.has_deleted |=
                matches!(event.fact, Fact::RecordsDeleted { .. } | Fact::LogCompacted { .. });
            if let Fact::Finalized { kafka } = event.fact {
                // A partition that lost its leader before ELR was enabled has no last known leader.
                // Source: `PartitionChangeBuilder.maybeUpdateLastKnownLeader`.
                self.may_stay_offline |= kafka.has_elr()
                    && !self.kafka.has_elr()
                    && cluster
                        .partitions()
                        .filter_map(|id| cluster.registration(id))
                        .any(|partition| partition.leader.is_none());
                self.kafka = kafka;
            }
            self.durability.note(cluster, event, events);
            records::check_verdict(self, cluster, event)?;
            self.records.check(cluster, event)?;
        }
        self.logs.check(cluster)?;
        self.quorum.check(cluster, events)?;
        self.groups.note(cluster, events);
        groups::check(self, cluster, events)
    }
}
