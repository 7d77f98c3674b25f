//! Commands as text.

use std::fmt::{self, Write};

use highwater_engine::capacity::Limit;
use highwater_engine::command::{Command, Election, Produce, ProducerCommand};
use highwater_engine::config::PartitionId;
use highwater_engine::consumer::StartAt;
use highwater_engine::host::HostAction;
use highwater_engine::idempotence::Idempotence;
use highwater_engine::traffic::{Partitioning, Producers, TrafficPlan};
use highwater_input::units::exact_size;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::quorum::VoterChange;
use highwater_protocol::read::Isolation;

use super::claim::write_brokers;
use crate::model::Scenario;
use crate::script::TopicSetup;
use crate::settings::DAY;

/// In the largest unit that needs no fraction.
pub(crate) fn duration(ms: Millis) -> String {
    match ms {
        0 => "0ms".to_owned(),
        _ if ms.is_multiple_of(DAY) => format!("{}d", ms / DAY),
        3_600_001.. if ms.is_multiple_of(3_600_000) => format!("{}h", ms / 3_600_000),
        _ if ms.is_multiple_of(60_000) => format!("{}min", ms / 60_000),
        _ if ms.is_multiple_of(1_000) => format!("{}s", ms / 1_000),
        _ => format!("{ms}ms"),
    }
}

pub(crate) fn write_duration(out: &mut String, ms: Millis) -> fmt::Result {
    out.write_str(&duration(ms))
}

pub(crate) fn write_partition(
    out: &mut String,
    scenario: &Scenario,
    before: &str,
    partition: PartitionId,
) -> fmt::Result {
    if !scenario.must_name(partition) {
        return Ok(());
    }
    write!(out, "{before}{}", scenario.partition_name(partition))
}

pub(super) fn topic_name(scenario: &Scenario, partition: PartitionId) -> &str {
    scenario.partition(partition).map_or("?", |(topic, _)| &topic.name)
}

pub(crate) fn write(out: &mut String, scenario: &Scenario, command: &Command) -> fmt::Result {
    let ids = &scenario.config().node_ids;
    match command {
        Command::Produce(produce) => write_produce(out, scenario, produce),
        Command::Consume(partition, from, isolation) => {
            out.push_str("consume");
            write_partition(out, scenario, " ", *partition)?;
            match from {
                StartAt::Offset(offset) => write!(out, " from {offset}")?,
                StartAt::Edge(edge) => write!(out, " from {}", edge.name())?,
            }
            match isolation {
                Isolation::ReadUncommitted => Ok(()),
                Isolation::ReadCommitted => out.write_str(" isolation=read_committed"),
            }
        }
        Command::ConsumeInRack(partition, from, isolation, rack) => {
            write(out, scenario, &Command::Consume(*partition, *from, *isolation))?;
            write!(out, " client.rack={}", scenario.config().rack_name(*rack))
        }
        Command::SetRecoveryStrategy(partition, strategy) => {
            let topic = topic_name(scenario, *partition);
            write!(out, "set {topic} unclean.recovery.strategy={}", strategy.name())
        }
        Command::Host(broker, action) => {
            write!(out, "{} {}", action.name(), ids.get(*broker))?;
            match action {
                HostAction::FillDisk(dir @ 2..) | HostAction::FailDisk(dir @ 2..) => {
                    write!(out, " dir={dir}")
                }
                HostAction::Limit(limit, Some(value)) => {
                    write!(out, " {}", limit_value(*limit, value.bytes))?;
                    value
                        .topic
                        .map_or(Ok(()), |id| write!(out, " topic={}", topic_name(scenario, id)))
                }
                HostAction::Throttle(None) | HostAction::Limit(_, None) => out.write_str(" off"),
                HostAction::Throttle(Some(rate)) if rate % 60 == 0 => {
                    write!(out, " {}/s", rate / 60)
                }
                HostAction::Throttle(Some(rate)) => write!(out, " {rate}/min"),
                _ => Ok(()),
            }
        }
        Command::Stop(broker, how) => write!(out, "stop {} {}", ids.get(*broker), how.name()),
        Command::StartTraffic(_)
        | Command::StartTrafficWithRetries(..)
        | Command::StartTopicTraffic(..)
        | Command::StartSizedTraffic(_) => {
            command.traffic_plan().map_or(Ok(()), |plan| write_traffic(out, scenario, plan))
        }
        Command::AddBroker(id, rack) => {
            write!(out, "add-broker {}", ids.get(*id))?;
            rack.map_or(Ok(()), |it| {
                write!(out, " broker.rack={}", scenario.config().rack_name(it))
            })
        }
        Command::StopRemoteStorage => out.write_str("stop remote-storage"),
        Command::Finalize(None) => out.write_str("finalize"),
        Command::Finalize(Some(level)) => write!(out, "finalize {level}"),
        Command::SetClusterMinIsr(value) => write!(out, "set-cluster min.insync.replicas={value}"),
        Command::StartRemoteStorage => out.write_str("start remote-storage"),
        Command::OnTarget(command) => write!(out, "target {}", scenario.format_command(command)),
        Command::Pair(command) => super::mirror::write_command(out, *command),
        Command::RetireBroker(id) => write!(out, "retire-broker {}", ids.get(*id)),
        &Command::CreateTopic { topic, partitions, replication_factor } => {
            out.push_str("create-");
            let known = scenario
                .partition(topic)
                .map_or_else(|| TopicSetup::named("?".into()), |(it, _)| it.clone());
            super::setup::write_topic(
                out,
                scenario,
                &TopicSetup { partitions: partitions as usize, replication_factor, ..known },
            )
        }
        Command::StopTraffic => out.write_str("traffic off"),
        Command::Start(broker) => write!(out, "start {}", ids.get(*broker)),
        Command::Restart(broker, how) => write!(out, "restart {} {}", ids.get(*broker), how.name()),
        Command::CutLink(a, b) => write!(out, "cut {} {}", a.name(ids), b.name(ids)),
        Command::HealLink(a, b) => write!(out, "heal {} {}", a.name(ids), b.name(ids)),
        Command::Slow(broker, ms) => {
            write!(out, "slow {} ", ids.get(*broker))?;
            write_duration(out, *ms)
        }
        Command::SetMinInsyncReplicas(partition, least) => {
            let topic = topic_name(scenario, *partition);
            write!(out, "set {topic} min.insync.replicas={least}")
        }
        Command::SetUncleanElection(partition, unclean) => {
            let topic = topic_name(scenario, *partition);
            let word = *unclean == UncleanElection::Enabled;
            write!(out, "set {topic} unclean.leader.election.enable={word}")
        }
        Command::Elect(partition, election) => {
            out.push_str(match election {
                Election::Preferred => "elect preferred",
                Election::Unclean => "elect unclean",
            });
            write_partition(out, scenario, " ", *partition)
        }
        Command::Reassign(partition, replicas) => {
            out.push_str("reassign");
            write_partition(out, scenario, " ", *partition)?;
            out.push_str(" = ");
            write_brokers(out, scenario, replicas.iter().copied())
        }
        Command::EndTransaction(name, end) => write!(out, "{} {name}", end.name()),
        Command::Producer(command) => write_producer(out, command),
        Command::Grow(partition, count) => {
            write!(out, "grow {} to={count}", topic_name(scenario, *partition))
        }
        Command::CancelReassignment(partition) => {
            out.push_str("cancel reassignment");
            write_partition(out, scenario, " ", *partition)
        }
        Command::SetIdempotence(Idempotence::On) => write!(out, "idempotence on"),
        Command::SetIdempotence(Idempotence::Off) => write!(out, "idempotence off"),
        Command::Flush(broker) => write!(out, "flush {}", ids.get(*broker)),
        Command::Unregister(broker) => write!(out, "unregister {}", ids.get(*broker)),
        Command::StopController(id, how) => write!(out, "stop c{} {}", id.0, how.name()),
        Command::StartController(id) => write!(out, "start c{}", id.0),
        Command::ChangeVoters(id, VoterChange::Add) => write!(out, "add-controller c{}", id.0),
        Command::ChangeVoters(id, VoterChange::Remove) => {
            write!(out, "remove-controller c{}", id.0)
        }
        Command::ReplaceControllerDisk(id) => write!(out, "replace-disk c{}", id.0),
        Command::DeleteRecords(partition, to) => {
            out.push_str("delete-records");
            write_partition(out, scenario, " ", *partition)?;
            write!(out, " = {to}")
        }
        Command::Application(command) => super::application::write_command(out, scenario, command),
        Command::StopMember(id, how) => write!(out, "stop g{id} {}", how.name()),
        Command::StartMember(id) => write!(out, "start g{id}"),
        Command::SlowMember(id, ms) => {
            write!(out, "slow g{id} ")?;
            write_duration(out, *ms)
        }
        Command::ReplaceDisk(broker) => write!(out, "replace-disk {}", ids.get(*broker)),
    }
}

pub(super) fn limit_value(limit: Limit, bytes: u64) -> String {
    exact_size(bytes) + if limit == Limit::DiskSize { "" } else { "/s" }
}

fn write_traffic(out: &mut String, scenario: &Scenario, plan: TrafficPlan) -> fmt::Result {
    let TrafficPlan { traffic, retries, partitioning, bytes, record_size, producers } = plan;
    write!(out, "traffic {}/s", bytes.map_or_else(|| traffic.rate.to_string(), exact_size))?;
    match partitioning {
        Some(_) => write!(out, " to {}", topic_name(scenario, traffic.partition))?,
        None => write_partition(out, scenario, " to ", traffic.partition)?,
    }
    if let Some(Partitioning::Keys(count)) = partitioning {
        write!(out, " keys={count}")?;
    }
    if let Some(size) = record_size {
        write!(out, " record.size={}", exact_size(size.into()))?;
    }
    if producers == Some(Producers::UNLIMITED) {
        out.write_str(" producers=unlimited")?;
    } else if let Some(Producers { count, batch_size }) = producers {
        write!(out, " producers={count}")?;
        if batch_size != Producers::BATCH_SIZE {
            write!(out, " batch.size={}", exact_size(batch_size.into()))?;
        }
    }
    // A library has other defaults.
    if traffic.acks != Acks::All || scenario.names_client() {
        write!(out, " acks={}", traffic.acks.name())?;
    }
    retries.map_or(Ok(()), |retries| write!(out, " retries={retries}"))
}

fn write_producer(out: &mut String, command: &ProducerCommand) -> fmt::Result {
    match command {
        ProducerCommand::SetMaxInFlight(value) => {
            write!(out, "producer max.in.flight.requests.per.connection={value}")
        }
        ProducerCommand::SetClient(client) => write!(out, "producer client={}", client.name()),
        ProducerCommand::Crash => out.write_str("stop producer crash"),
        ProducerCommand::Start => out.write_str("start producer"),
        ProducerCommand::Begin { name, after } => write!(out, "begin {name} after {after}"),
        ProducerCommand::EndDelayed(name, end) => write!(out, "{} {name} delayed", end.name()),
        ProducerCommand::Deliver(name) => write!(out, "deliver {name}"),
    }
}

fn write_produce(out: &mut String, scenario: &Scenario, produce: &Produce) -> fmt::Result {
    write!(out, "produce {}", produce.name)?;
    if produce.count != 1 {
        write!(out, " x{}", produce.count)?;
    }
    match &produce.key {
        Some(key) => {
            write!(out, " to {} key={}", topic_name(scenario, produce.partition), key.name)?
        }
        None => write_partition(out, scenario, " to ", produce.partition)?,
    }
    if produce.key.as_ref().is_some_and(|key| key.is_tombstone) {
        out.write_str(" value=null")?;
    }
    // A library has other defaults.
    if produce.acks != Acks::All || scenario.names_client() {
        write!(out, " acks={}", produce.acks.name())?;
    }
    if let Some(retries) = produce.retries {
        write!(out, " retries={retries}")?;
    }
    if let Some(at) = produce.at {
        write!(out, " at {}", scenario.node_id(at))?;
    }
    if let Some(name) = &produce.transaction {
        write!(out, " tx={name}")?;
    }
    Ok(())
}
