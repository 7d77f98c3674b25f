//! Whether a command can be carried out now.

use highwater_protocol::{BrokerId, PartitionId};

use super::Cluster;
use crate::broker::Process;
use crate::command::{Command, Node, Produce, ProducerRefusal, Refusal, Stop};
use crate::ledger::{BATCH_RECORDS_MAX, RECORDS_MAX};
use crate::traffic::{RECORD_RATE_MAX, TrafficPlan};

impl Cluster {
    /// Whether a command could be carried out now.
    ///
    /// # Errors
    /// The [`Refusal`] that [`Cluster::submit`] would give.
    pub fn check(&self, command: &Command) -> Result<(), Refusal> {
        if self.metadata_loss().is_some() {
            return Err(Refusal::MetadataLost);
        }
        if let Some(command) = self.for_combined_node(command) {
            return self.check(&command);
        }
        if command.required_rule().is_some_and(|rule| self.kafka.rejects(rule)) {
            return Err(Refusal::Unsupported(self.kafka));
        }
        if self.kafka.validates_idempotence()
            && self.producer.conflicts_with_idempotence(command, &self.config)
        {
            return Err(Refusal::IdempotenceConflict);
        }
        match command {
            Command::SetMinInsyncReplicas(..)
            | Command::SetRecoveryStrategy(..)
            | Command::Finalize(_)
            | Command::SetClusterMinIsr(_)
            | Command::SetUncleanElection(..)
            | Command::Elect(..)
            | Command::Reassign(..)
            | Command::CancelReassignment(_)
            | Command::Unregister(_)
            | Command::ChangeVoters(..)
            | Command::RetireBroker(_)
            | Command::Grow(..)
            | Command::CreateTopic { .. }
                if self.is_headless() =>
            {
                Err(Refusal::NoActiveController)
            }
            Command::Produce(_)
            | Command::StartTraffic(_)
            | Command::StartTrafficWithRetries(..)
            | Command::StartTopicTraffic(..)
            | Command::StartSizedTraffic(_)
            | Command::EndTransaction(..)
                if !self.producer.is_up() =>
            {
                Err(Refusal::Producer(ProducerRefusal::NotRunning))
            }
            Command::Pair(_) | Command::OnTarget(_) => Err(Refusal::NoMirror),
            Command::StopRemoteStorage | Command::StartRemoteStorage
                if !self.config().has_tiered_topics() =>
            {
                Err(Refusal::NoRemoteStorage)
            }
            Command::StopRemoteStorage if !self.is_remote_storage_down() => Ok(()),
            Command::StartRemoteStorage if self.is_remote_storage_down() => Ok(()),
            Command::StopRemoteStorage | Command::StartRemoteStorage => Err(Refusal::Unchanged),
            Command::Finalize(level) => {
                self.finalized_version(*level).map(drop).map_err(Refusal::Level)
            }
            Command::SetClusterMinIsr(0) => Err(Refusal::BadMinInsyncReplicas),
            Command::SetClusterMinIsr(_) if self.kafka.has_dynamic_broker_configs() => Ok(()),
            Command::SetClusterMinIsr(_) => Err(Refusal::Unsupported(self.kafka)),
            Command::Producer(command) => self.check_producer_command(command),
            Command::Produce(write) => self.check_produce(write),
            Command::Host(id, action) => self.check_host(*id, *action),
            Command::SetRecoveryStrategy(..) if !self.kafka().has_elr() => Err(Refusal::NeedsElr),
            Command::Consume(partition, _, _)
            | Command::ConsumeInRack(partition, ..)
            | Command::SetRecoveryStrategy(partition, _)
            | Command::SetUncleanElection(partition, _)
            | Command::Elect(partition, _)
            | Command::Reassign(partition, _)
            | Command::CancelReassignment(partition) => self.check_partition(*partition),
            Command::SetMinInsyncReplicas(partition, value) => {
                self.check_partition(*partition)?;
                if *value == 0 { Err(Refusal::BadMinInsyncReplicas) } else { Ok(()) }
            }
            Command::EndTransaction(name, end) => self.check_end(name, *end),
            Command::Grow(partition, count) => {
                self.check_partition(*partition)?;
                self.check_room(*partition, *count)
            }
            Command::CreateTopic { topic, .. } if self.registration(*topic).is_some() => Ok(()),
            Command::CreateTopic { topic, partitions, .. } => self.check_room(*topic, *partitions),
            Command::AddBroker(id, _) => {
                self.broker(*id).map_or(Ok(()), |_| Err(Refusal::BrokerExists(*id)))
            }
            Command::RetireBroker(id) => self.check_retirement(*id),
            Command::Stop(id, how) | Command::Restart(id, how) => self.check_stop(*id, *how),
            Command::Start(id) => {
                let broker = self.broker(*id).ok_or(Refusal::NoSuchBroker(*id))?;
                if broker.has_process() { Err(Refusal::AlreadyRunning(*id)) } else { Ok(()) }
            }
            Command::Unregister(id) => self.check_unregister(*id),
            Command::ReplaceDisk(id) => {
                let broker = self.broker(*id).ok_or(Refusal::NoSuchBroker(*id))?;
                if broker.has_process() { Err(Refusal::StillRunning(*id)) } else { Ok(()) }
            }
            Command::SetIdempotence(_) | Command::StopTraffic => Ok(()),
            Command::StartTraffic(traffic)
            | Command::StartTrafficWithRetries(traffic, _)
            | Command::StartTopicTraffic(traffic, ..)
            | Command::StartSizedTraffic(TrafficPlan { traffic, .. }) => {
                if !(1..=RECORD_RATE_MAX).contains(&traffic.rate) {
                    return Err(Refusal::BadRate(RECORD_RATE_MAX));
                }
                self.check_partition(traffic.partition)
            }
            Command::StopController(id, _) => self.check_voter(*id, true),
            Command::StartController(id) => self.check_voter(*id, false),
            Command::ChangeVoters(id, _) => self.check_voter(*id, None),
            Command::ReplaceControllerDisk(id) => self.check_voter(*id, false),
            Command::DeleteRecords(partition, to) => {
                self.check_partition(*partition)?;
                let topic = self.config.partition(*partition);
                let may = topic.is_some_and(|(topic, _)| topic.retention.policy.allows_deletion());
                let leader = self
                    .acting_leader(*partition)
                    .filter(|it| may && !self.is_stalled(it.broker, *partition));
                let deleted = leader.map(|leader| leader.log.clone().raise_start(*to));
                if deleted == Some(Ok(())) { Ok(()) } else { Err(Refusal::NotDeletable) }
            }
            Command::Application(command) => self.check_application(command),
            Command::StopMember(id, _) => self.check_member(*id, Some(true)),
            Command::StartMember(id) => self.check_member(*id, Some(false)),
            Command::SlowMember(id, _) => self.check_member(*id, None),
            Command::CutLink(a, b) => self.check_link(*a, *b, LinkNow::Whole),
            Command::HealLink(a, b) => self.check_link(*a, *b, LinkNow::Cut),
            Command::Slow(id, _) | Command::Flush(id) => {
                self.broker(*id).map(|_| ()).ok_or(Refusal::NoSuchBroker(*id))
            }
        }
    }

    fn check_room(&self, topic: PartitionId, partitions: u32) -> Result<(), Refusal> {
        let room = self.controller.controller.image().slots_of(topic).count() as u32;
        if room < partitions { Err(Refusal::NoRoom(room)) } else { Ok(()) }
    }

    fn check_stop(&self, id: BrokerId, how: Stop) -> Result<(), Refusal> {
        let broker = self.broker(id).ok_or(Refusal::NoSuchBroker(id))?;
        match broker.process {
            Process::Down(_) => Err(Refusal::NotRunning(id)),
            _ if how == Stop::Clean && self.network.frozen.contains(id) => Err(Refusal::Frozen(id)),
            Process::ShuttingDown if how == Stop::Clean => Err(Refusal::AlreadyStopping(id)),
            _ => Ok(()),
        }
    }

    fn check_unregister(&self, id: BrokerId) -> Result<(), Refusal> {
        let broker = self.broker(id).ok_or(Refusal::NoSuchBroker(id))?;
        if self.kafka().uses_zookeeper() {
            Err(Refusal::NoUnregistering)
        } else if broker.has_process() {
            Err(Refusal::StillRunning(id))
        } else if self.controller.controller.image().brokers.get(id).is_none() {
            Err(Refusal::NotRegistered(id))
        } else {
            Ok(())
        }
    }

    fn check_voter(&self, id: BrokerId, runs: impl Into<Option<bool>>) -> Result<(), Refusal> {
        match (self.quorum.node(id), runs.into()) {
            (None, _) => Err(Refusal::NoSuchController(id)),
            (Some(node), Some(runs)) if node.is_up != runs => Err(Refusal::ControllerUnchanged(id)),
            _ => Ok(()),
        }
    }

    pub(super) fn check_member(&self, id: u8, runs: Option<bool>) -> Result<(), Refusal> {
        match self.members().iter().find(|member| member.id.consumer == id) {
            None => Err(Refusal::NoSuchMember(id)),
            Some(member) if runs.is_some_and(|runs| member.is_up != runs) => {
                Err(Refusal::MemberUnchanged(id))
            }
            Some(_) => Ok(()),
        }
    }

    pub(super) fn check_partition(&self, partition: PartitionId) -> Result<(), Refusal> {
        match self.registration(partition) {
            Some(_) => Ok(()),
            None => Err(Refusal::NoSuchPartition(partition)),
        }
    }

    fn check_produce(&self, write: &Produce) -> Result<(), Refusal> {
        self.check_partition(write.partition)?;
        if write.count == 0 || BATCH_RECORDS_MAX < write.count {
            return Err(Refusal::BadCount(BATCH_RECORDS_MAX));
        }
        if RECORDS_MAX < self.ledger.written_count() + self.traffic().buffered() + write.count {
            return Err(Refusal::Full);
        }
        if let Some(name) = &write.transaction {
            self.check_transaction(name, write.acks)?;
        }
        if let Some(at) = write.at.filter(|at| self.broker(*at).is_none()) {
            return Err(Refusal::NoSuchBroker(at));
        }
        if self.ledger.by_name(&write.name).is_some() || self.publisher().holds(&write.name) {
            return Err(Refusal::NameTaken(write.name.clone()));
        }
        Ok(())
    }

    fn check_link(&self, a: Node, b: Node, expected: LinkNow) -> Result<(), Refusal> {
        for node in [a, b] {
            match node {
                Node::Broker(id) if self.broker(id).is_none() => {
                    return Err(Refusal::NoSuchBroker(id));
                }
                Node::Voter(id) if self.quorum.node(id).is_none() => {
                    return Err(Refusal::NoSuchController(id));
                }
                Node::Member(id) => self.check_member(id, None)?,
                _ => {}
            }
        }
        let connected = a.talks_to(b);
        if !connected {
            return Err(Refusal::NoSuchLink(a, b));
        }
        let is_cut = self.network.cut_links.contains(&(a.min(b), a.max(b)));
        let now = if is_cut { LinkNow::Cut } else { LinkNow::Whole };
        if now == expected { Ok(()) } else { Err(Refusal::LinkUnchanged(a, b)) }
    }
}

/// The state that a command about a link expects.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum LinkNow {
    Whole,
    Cut,
}
