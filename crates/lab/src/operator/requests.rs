//! The commands that a client sends to the cluster, which may reject them.

use highwater_engine::Command;
use highwater_engine::application::{ApplicationCommand, RetentionLimit};
use highwater_engine::command::{Election, ProducerCommand};
use highwater_engine::consumer::StartAt;
use highwater_protocol::PartitionId;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::read::Isolation;

use super::{Deal, Operator};
use crate::clients::{Clients, Reply};
use crate::cluster::RealCluster;
use crate::failure::LabResult;
use crate::sight::list;
use crate::{features, plans};

/// What is heard where nobody answers.
const TIMED_OUT: &str = "REQUEST_TIMED_OUT";

/// What may be asked for twice: the second time nothing is left to do.
const REPEATABLE: [&str; 4] = ["elect", "reassign", "set", "set-cluster"];

/// How often that is asked for again which nobody answered.
const RETRIES: usize = 3;

impl Operator<'_> {
    /// What is asked of the cluster itself, which may refuse it.
    pub(super) fn administer(
        &self,
        command: &Command,
        cluster: &RealCluster,
        clients: &mut Clients,
    ) -> LabResult<Deal> {
        let place = |partition: PartitionId| -> [String; 2] {
            let name = self.names.partition(partition);
            let (topic, number) = name.rsplit_once('-').unwrap_or((name, "0"));
            [topic.to_owned(), number.to_owned()]
        };
        let words: Vec<String> = match command {
            Command::Consume(partition, from, isolation)
            | Command::ConsumeInRack(partition, from, isolation, _) => {
                let [topic, number] = place(*partition);
                let from = match from {
                    StartAt::Offset(offset) => offset.to_string(),
                    StartAt::Edge(edge) => edge.name().to_owned(),
                };
                let isolation = match isolation {
                    Isolation::ReadUncommitted => "read_uncommitted",
                    Isolation::ReadCommitted => "read_committed",
                };
                let mut words = vec!["consume".into(), topic, number, from, isolation.into()];
                let has_traffic = self.commands().any(|command| command.traffic().is_some());
                words.push(if has_traffic { "default" } else { "fast" }.into());
                if let Command::ConsumeInRack(.., rack) = command {
                    words.push(cluster.config().rack_name(*rack).to_owned());
                }
                words
            }
            Command::SetMinInsyncReplicas(partition, value) => {
                let [topic, _] = place(*partition);
                vec!["set".into(), topic, "min.insync.replicas".into(), value.to_string()]
            }
            Command::SetClusterMinIsr(value) => {
                vec!["set-cluster".into(), "min.insync.replicas".into(), value.to_string()]
            }
            Command::Finalize(level) => {
                return match self.scenario.kafka().finalize(*level) {
                    Ok(kafka) => features::finalize(kafka, cluster, clients),
                    Err(_) => Ok(Deal::Impossible("the cluster can't be finalized at that level")),
                };
            }
            Command::SetUncleanElection(partition, value) => {
                let [topic, _] = place(*partition);
                let value = (*value == UncleanElection::Enabled).to_string();
                vec!["set".into(), topic, "unclean.leader.election.enable".into(), value]
            }
            Command::Elect(partition, election) => {
                let [topic, number] = place(*partition);
                let election = match election {
                    Election::Preferred => "preferred",
                    Election::Unclean => "unclean",
                };
                vec!["elect".into(), election.into(), topic, number]
            }
            Command::Reassign(partition, replicas) => {
                let [topic, number] = place(*partition);
                vec!["reassign".into(), topic, number, list(replicas, cluster.node_ids())]
            }
            Command::CancelReassignment(partition) => {
                let [topic, number] = place(*partition);
                vec!["reassign".into(), topic, number, "cancel".into()]
            }
            Command::EndTransaction(name, end) => {
                vec!["end".into(), name.to_string(), end.name().into()]
            }
            Command::CreateTopic { topic, partitions, replication_factor } => {
                let name = self.scenario.partition(*topic).map_or("", |(it, _)| &it.name);
                vec![
                    "create-topic".into(),
                    name.into(),
                    partitions.to_string(),
                    replication_factor.to_string(),
                ]
            }
            Command::Grow(first, count) => {
                let [topic, _] = place(*first);
                vec!["grow".into(), topic, count.to_string()]
            }
            Command::DeleteRecords(partition, to) => {
                let [topic, number] = place(*partition);
                vec!["delete".into(), topic, number, to.to_string()]
            }
            Command::Producer(command) => match command {
                ProducerCommand::SetMaxInFlight(count) => {
                    vec!["max-in-flight".into(), count.to_string()]
                }
                ProducerCommand::SetClient(_) => {
                    return Ok(Deal::Impossible("the lab has only the Java client"));
                }
                ProducerCommand::Crash
                    if self.commands().any(|it| matches!(it, Command::StartTraffic(_))) =>
                {
                    return Ok(Deal::Impossible("the lab can't crash the producer of `traffic`"));
                }
                ProducerCommand::Crash => vec!["crash-producers".into()],
                ProducerCommand::Start => vec!["start-producers".into()],
                ProducerCommand::Begin { name, after } => {
                    vec!["begin".into(), name.to_string(), after.to_string()]
                }
                ProducerCommand::EndDelayed(name, end) => {
                    vec!["end-delayed".into(), name.to_string(), end.name().into()]
                }
                ProducerCommand::Deliver(name) => vec!["deliver".into(), name.to_string()],
            },
            Command::Application(ApplicationCommand::SetRetention(partition, limit)) => {
                let [topic, _] = place(*partition);
                let (name, value) = match limit {
                    RetentionLimit::Time(ms) => ("retention.ms", ms.map(u64::from)),
                    RetentionLimit::Records(count) => (
                        "retention.bytes",
                        count.map(|count| u64::from(count) * plans::RECORD_BYTES),
                    ),
                };
                vec![
                    "set".into(),
                    topic,
                    name.into(),
                    value.map_or("-1".into(), |it| it.to_string()),
                ]
            }
            Command::Application(_) => {
                return Ok(Deal::Impossible("it is application code that the lab's clients lack"));
            }
            Command::Unregister(broker) => {
                vec!["unregister".into(), cluster.node_ids().get(*broker).to_string()]
            }
            _ => return Ok(Deal::Impossible("the lab doesn't know how")),
        };
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        let mut reply = clients.ask(&words)?;
        // Any broker may be asked, and one that doesn't hear the controller has no answer.
        for _ in 0..RETRIES {
            let is_unheard = matches!(&reply, Reply::Refused(error, _) if error == TIMED_OUT);
            if !is_unheard || !REPEATABLE.contains(&words[0]) {
                break;
            }
            reply = clients.ask(&words)?;
        }
        Ok(match reply {
            // An election that was not needed is no error of the request.
            Reply::Done(error) if words[0] == "elect" && !error.is_empty() => Deal::Refused(error),
            Reply::Done(_) => Deal::Done,
            Reply::Refused(error, _) if error == "UNSUPPORTED_VERSION" => {
                let Some((path, data)) = in_zookeeper(&words) else {
                    return Ok(Deal::Impossible("this release has no request for it"));
                };
                cluster.write_to_zookeeper(path, &data)?;
                Deal::Done
            }
            Reply::Refused(error, _) if error == TIMED_OUT && words[0] == "start-producers" => {
                Deal::Impossible("initTransactions() blocks until the abort markers can be written")
            }
            Reply::Refused(error, _) if error == TIMED_OUT => {
                Deal::Impossible("no broker is there to take the request")
            }
            Reply::Refused(error, _) => Deal::Refused(error),
        })
    }
}

/// Where the tools of old releases wrote what later became a request, and in which words.
fn in_zookeeper(words: &[&str]) -> Option<(&'static str, String)> {
    let partition = |topic: &str, number: &str, more: &str| {
        format!(
            "{{\"version\":1,\"partitions\":[{{\"topic\":\"{topic}\",\"partition\":{number}{more}}}]}}"
        )
    };
    match words {
        ["elect", "preferred", topic, number] => {
            Some(("/admin/preferred_replica_election", partition(topic, number, "")))
        }
        ["reassign", topic, number, replicas] if *replicas != "cancel" => {
            let replicas = format!(",\"replicas\":[{replicas}]");
            Some(("/admin/reassign_partitions", partition(topic, number, &replicas)))
        }
        _ => None,
    }
}
