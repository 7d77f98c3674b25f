//! What has to hold after every step.

mod bytes;
mod groups;
mod logs;
pub(crate) mod mirror;
mod quorum;
mod records;

use highwater_engine::application::ApplicationCommand;
use highwater_engine::{Cluster, Command, Event, Fact, Stop};
use highwater_protocol::KafkaVersion;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::lag::Millis;

pub(crate) use groups::{first_undone, is_at_least_once};

use crate::commands::{Family, kind_of};
use crate::failure::{Checked, Property, ensure};

/// What the checks remember of a run.
pub(crate) struct Invariants {
    kafka: KafkaVersion,
    /// A property that is required even of a generation that lacks it.
    also_required: Option<Property>,
    /// Whether something was done after which Kafka may lose committed records.
    pub(crate) may_lose_records: bool,
    /// Whether an application has moved its position, or replaced its state.
    pub(crate) has_sought: bool,
    /// Whether retention, compaction or an administrator has deleted records.
    pub(crate) has_deleted: bool,
    /// Whether a broker may have lost records and kept its leader epoch, which takes KIP-380 to prevent.
    has_unnoticed_loss: bool,
    now: Millis,
    events: u32,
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
            may_lose_records: cluster.partitions().any(is_unclean),
            has_sought: false,
            has_deleted: false,
            has_unnoticed_loss: false,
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
        self.may_lose_records |= match command {
            // Hazards 1 to 4 of docs/hazards.md.
            Command::Reassign(..)
            | Command::RetireBroker(_)
            | Command::SetMinInsyncReplicas(..) => self.kafka.has_elr(),
            // On a combined node these also hit the broker.
            Command::StopController(_, Stop::PowerCut) | Command::ReplaceControllerDisk(_) => {
                cluster.deployment().is_combined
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
        self.kafka.fences_fetch() && !self.has_unnoticed_loss
            || self.also_required == Some(property)
    }

    /// Whether every record that was acknowledged with `acks=all` has to survive.
    pub(crate) fn is_durable(&self) -> bool {
        self.requires(Property::NoLoss) && !self.may_lose_records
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
            self.has_unnoticed_loss |=
                self.may_lose_records && matches!(event.fact, Fact::RestartUnnoticed { .. });
            self.may_lose_records |= records::has_stale_follower_state(cluster, event, events);
            self.may_lose_records |= self.records.loses_deleted(event);
            records::check_verdict(self, cluster, event)?;
            self.records.check(cluster, event)?;
        }
        self.logs.check(cluster)?;
        self.quorum.check(cluster, events)?;
        self.groups.note(cluster, events);
        groups::check(self, cluster, events)
    }
}
