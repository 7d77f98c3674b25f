//! The commands of Kafka's tools, in the form that the cluster's release accepts.

use highwater_cluster_input::paste::{Hint, MIN_ISR, UNCLEAN};
use highwater_kafka_output::commands::{
    BOOTSTRAP_SERVER, alter_topic, configs_tool, reassign_tool, release_of, shell_quote,
    topics_tool,
};
use highwater_protocol::version::Release;

use super::releases::is_one_release;
use crate::cluster::Analysis;

/// The oldest release that `highwater snapshot` reads.
const FIRST_WITH_SNAPSHOT: Release = Release(2, 1);

pub(super) struct Tools {
    release: Release,
    /// Whether `kafka-features.sh` and `kafka-metadata-quorum.sh` can answer.
    has_kraft: bool,
}

impl Analysis {
    /// Of a range of releases, the newest. The output of an early tool shows that the user's tools are early ones.
    pub(super) fn tools(&self) -> Tools {
        let versions = &self.simulator.versions;
        let is_named = self.model.release.releases.is_some()
            || is_one_release(versions) && versions[0].release().is_some();
        let mut release = versions.iter().copied().map(release_of).max().unwrap_or(Release::LATEST);
        if !is_named && self.model.release.hints.contains(&Hint::EarlyTool) {
            release = release.min(Release::LAST_WITH_ZOOKEEPER_ONLY_TOOLS);
        }
        let may_use_kraft = !is_named || versions.iter().any(|kafka| !kafka.uses_zookeeper());
        Tools { release, has_kraft: may_use_kraft && release >= Release::FIRST_WITH_KRAFT_TOOLS }
    }
}

impl Tools {
    pub(super) fn describe_topics(&self) -> String {
        format!("{} --describe", topics_tool(self.release))
    }

    /// Without `--all`, the tool does not show inherited values.
    pub(super) fn describe_configs(&self, topic: Option<&str>) -> String {
        let name =
            topic.map(|name| format!(" --entity-name {}", shell_quote(name))).unwrap_or_default();
        let tool = configs_tool(self.release);
        if self.release >= Release::FIRST_WITH_CONFIGS_BY_BROKER {
            format!("{tool} --describe --all --entity-type topics{name}")
        } else {
            let settings =
                format!("grep -E '^(broker.id|{MIN_ISR}|{UNCLEAN})' config/server.properties");
            format!("{tool} --describe --entity-type topics{name}; {settings}")
        }
    }

    /// Brokers don't forward a request for a controller's settings.
    pub(super) fn describe_controller(&self, id: Option<u32>) -> String {
        if self.release >= Release::FIRST_WITH_CONFIGS_BY_CONTROLLER {
            let id = id.map_or("ID".to_owned(), |id| id.to_string());
            format!(
                "kafka-configs.sh --bootstrap-controller localhost:9093 --describe --all --entity-type brokers --entity-name {id}"
            )
        } else {
            format!("grep -E '^(node.id|{UNCLEAN})' config/kraft/controller.properties")
        }
    }

    /// ZooKeeper has the ISR that brokers up to 2.3 don't report. With ELR, a current tool prints who is eligible.
    pub(super) fn describe_isr(&self) -> String {
        match self.has_kraft {
            true => self.describe_topics(),
            false => "zookeeper-shell.sh localhost:2181 get /brokers/topics/TOPIC/partitions/NUMBER/state".to_owned(),
        }
    }

    pub(super) fn describe_brokers(&self) -> String {
        format!("{} --describe --entity-type brokers", configs_tool(self.release))
    }

    pub(super) fn snapshot(&self) -> String {
        format!("highwater snapshot {BOOTSTRAP_SERVER} -o cluster.json")
    }

    pub(super) fn snapshot_with_free_space(&self) -> Option<String> {
        (self.release >= Release::FIRST_WITH_FREE_SPACE).then(|| self.snapshot())
    }

    pub(super) fn two_snapshots(&self) -> Option<String> {
        let snapshot = format!("highwater snapshot {BOOTSTRAP_SERVER}");
        (self.release >= FIRST_WITH_SNAPSHOT)
            .then(|| format!("{snapshot} -o earlier.json; sleep 600; {snapshot} -o later.json"))
    }

    pub(super) fn alter(&self, topic: &str, setting: &str) -> String {
        alter_topic(self.release, topic, setting)
    }

    /// Whether a plan can start while another is in progress. Earlier tools refuse that.
    pub(super) fn can_add_plan(&self) -> bool {
        self.release >= Release::FIRST_WITH_REASSIGN_BY_BROKER
    }

    /// The commands that start and verify a plan. Each throttle is an option with its rate.
    pub(super) fn reassign(
        &self,
        file: &str,
        throttles: &[(&str, String)],
        is_busy: bool,
    ) -> [String; 2] {
        let tool = reassign_tool(self.release, file);
        let options =
            String::from_iter(throttles.iter().map(|(option, rate)| format!(" {option} {rate}")));
        let additional = if is_busy && self.can_add_plan() { " --additional" } else { "" };
        [format!("{tool}{options} --execute{additional}"), format!("{tool} --verify")]
    }

    pub(super) fn describe_version(&self) -> String {
        match self.has_kraft {
            true => format!("kafka-features.sh {BOOTSTRAP_SERVER} describe"),
            false => "ls libs/kafka-clients-*.jar".to_owned(),
        }
    }

    pub(super) fn describe_quorum(&self) -> String {
        match self.has_kraft {
            true => format!("kafka-metadata-quorum.sh {BOOTSTRAP_SERVER} describe --replication"),
            false => "grep '^controller.quorum.voters' config/kraft/server.properties".to_owned(),
        }
    }
}
