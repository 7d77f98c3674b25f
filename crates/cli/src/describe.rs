//! `highwater describe`: what Kafka's tools and files would show at some time.

use std::fmt::Write;

use highwater_engine::command::Command;
use highwater_engine::{Cluster, Fact};
use highwater_kafka_output::election;
use highwater_kafka_output::{Filter, checkpoint, groups, quorum, reassignment, topics};
use highwater_scenario::{FrameCause, Timeline};

use crate::args::{ScenarioArgs, TimeArgs};
use crate::outcome::CommandResult;

const EXAMPLES: &str = "\
Examples:
  highwater describe two-crashes
  highwater describe two-crashes --at 10s --show topics";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct DescribeArgs {
    #[command(flatten)]
    scenario: ScenarioArgs,
    #[command(flatten)]
    time: TimeArgs,
    /// Print only one tool's output, or the files of every log directory
    #[arg(long, value_name = "WHAT", help_heading = "Output")]
    show: Option<Show>,
}

/// Named after the option of Kafka's tool, where there is one.
#[derive(Clone, Copy, clap::ValueEnum)]
enum Show {
    Topics,
    TopicsWithOverrides,
    UnderReplicatedPartitions,
    UnderMinIsrPartitions,
    AtMinIsrPartitions,
    UnavailablePartitions,
    Elections,
    Reassignments,
    QuorumStatus,
    QuorumReplication,
    ConsumerGroups,
    Files,
}

pub(crate) fn describe(args: &DescribeArgs) -> Result<CommandResult, CommandResult> {
    let timeline = args.scenario.play()?;
    Ok(CommandResult::fine(print(&timeline, args.time.position(&timeline), args.show)))
}

/// What `kafka-leader-election.sh` said to everybody who asked until then.
fn elections(timeline: &Timeline, until: usize) -> String {
    let mut text = String::new();
    for (index, frame) in timeline.frames().take(until).enumerate() {
        let FrameCause::Command(command) = &frame.cause else { continue };
        let Command::Elect(partition, kind) = **command else { continue };
        let refused = timeline.events_at(index + 1).iter().find_map(|event| match event.fact {
            Fact::ElectionRefused { error, .. } => Some(error),
            _ => None,
        });
        let name = timeline.last().config().partition_name(partition);
        let outcome = (name, refused.map_or(Ok(()), Err));
        text.push_str(&election::outcome(kind, &[outcome]));
    }
    text
}

fn print(timeline: &Timeline, position: usize, show: Option<Show>) -> String {
    let cluster = &*timeline.state_at(position);
    let filtered = |filter| topics::describe_filtered(cluster, &[filter]);
    let absent = || match cluster.voters() {
        [_, ..] if !cluster.kafka().uses_zookeeper() => {
            "no controller is active: Kafka's tool waits for an answer until it gives up\n"
                .to_owned()
        }
        _ => format!("{} has no quorum: that came with KRaft\n", cluster.kafka()),
    };
    let Some(show) = show else { return everything(cluster) };
    match show {
        Show::Elections => elections(timeline, position),
        Show::Topics => topics::describe(cluster),
        Show::TopicsWithOverrides => topics::describe_overrides(cluster),
        Show::Files => files(cluster),
        Show::UnderReplicatedPartitions => filtered(Filter::UnderReplicated),
        Show::UnderMinIsrPartitions => filtered(Filter::UnderMinIsr),
        Show::AtMinIsrPartitions => filtered(Filter::AtMinIsr),
        Show::UnavailablePartitions => filtered(Filter::Unavailable),
        Show::Reassignments => reassignment::list(cluster),
        Show::ConsumerGroups => {
            groups::describe(cluster).unwrap_or_else(|| "there is no consumer group\n".to_owned())
        }
        Show::QuorumStatus => quorum::status(cluster).unwrap_or_else(absent),
        Show::QuorumReplication => quorum::replication(cluster).unwrap_or_else(absent),
    }
}

fn everything(cluster: &Cluster) -> String {
    let mut text = String::new();
    section(&mut text, "kafka-topics.sh --describe", &topics::describe(cluster));
    for broker in cluster.brokers() {
        let (id, node_id) = (broker.id, cluster.node_ids().get(broker.id));
        let name = format!("broker {node_id}: replication-offset-checkpoint");
        section(&mut text, &name, &checkpoint::replication_offsets(cluster, id));
        if let Some(marker) = checkpoint::clean_shutdown(cluster, id) {
            section(&mut text, &format!("broker {node_id}: .kafka_cleanshutdown"), &marker);
        }
        for partition in broker.replicas.keys() {
            if let Some(epochs) = checkpoint::leader_epochs(cluster, id, *partition) {
                let partition = cluster.config().partition_name(*partition);
                let name = format!("broker {node_id}: {partition}/leader-epoch-checkpoint");
                section(&mut text, &name, &epochs);
            }
        }
    }
    text
}

/// Every file by the path that it has in a broker's log directory.
fn files(cluster: &Cluster) -> String {
    let mut text = String::new();
    for broker in cluster.brokers() {
        let (id, node_id) = (broker.id, cluster.node_ids().get(broker.id));
        let mut file = |name: &str, body: Option<String>| {
            if let Some(body) = body {
                section(&mut text, &format!("broker {node_id}: {name}"), &body);
            }
        };
        let offsets = checkpoint::replication_offsets(cluster, id);
        file("replication-offset-checkpoint", Some(offsets));
        let points = checkpoint::recovery_points(cluster, id);
        file("recovery-point-offset-checkpoint", Some(points));
        file(".kafka_cleanshutdown", checkpoint::clean_shutdown(cluster, id));
        for partition in broker.replicas.keys() {
            let name = cluster.config().partition_name(*partition);
            let epochs = checkpoint::leader_epochs(cluster, id, *partition);
            file(&format!("{name}/leader-epoch-checkpoint"), epochs);
            let metadata = checkpoint::partition_metadata(cluster, *partition);
            file(&format!("{name}/partition.metadata"), metadata);
        }
    }
    text
}

/// The headings are comments, so that what stands between them can be taken as it is.
fn section(text: &mut String, name: &str, body: &str) {
    // Writing to a string can't fail.
    let _ = writeln!(text, "# {name}\n{}", body.trim_end_matches('\n'));
}
