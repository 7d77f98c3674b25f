//! The feature levels of a real cluster: the levels that its disks are formatted with, and finalizing an upgrade.

use highwater_kafka_output::commands;
use highwater_protocol::KafkaVersion;

use crate::clients::{Clients, Reply};
use crate::cluster::RealCluster;
use crate::failure::LabResult;
use crate::files::{ClusterPlan, Keeper};
use crate::operator::Deal;

/// The options of `kafka-storage.sh format` that select the levels at the start of a scenario.
pub(crate) fn format_options(plan: &ClusterPlan) -> Vec<String> {
    let level = plan.config.named_release().and_then(KafkaVersion::older_level);
    let mut options = Vec::from_iter(level.map(|level| format!("--release-version={level}")));
    if let Keeper::Controller { elr } = plan.keeper
        && plan.release.has_features()
    {
        options.push(format!("--feature=eligible.leader.replicas.version={elr}"));
        if elr == 0 && plan.config.named_release().is_none() {
            // `strict` also stands for 3.7 to 3.9, whose producers add partitions to a transaction themselves.
            options.push("--feature=transaction.version=1".to_owned());
        }
    }
    options
}

/// Runs the `kafka-features.sh` command that Highwater shows for finalizing to a version.
pub(crate) fn finalize(
    kafka: KafkaVersion,
    cluster: &RealCluster,
    clients: &mut Clients,
) -> LabResult<Deal> {
    let (command, servers) = (commands::finalize(kafka), cluster.addresses());
    let mut words =
        vec!["tool", cluster.plan().release.feature_tool(), "--bootstrap-server", &servers];
    words.extend(command.split(' ').skip_while(|word| *word != "upgrade"));
    Ok(match clients.ask(&words)? {
        // The clients ignore the exit code of a tool that has printed something.
        Reply::Done(output) if !output.contains("Could not") => Deal::Done,
        Reply::Done(output) | Reply::Refused(_, output) => Deal::Refused(output),
    })
}
