//! The static settings of the brokers, as `server.properties`, a Compose file, Strimzi and `kafka-configs.sh --all` show them.

use serde_json::json;

use super::configs::Settings;
use crate::generated::case::{Case, Metadata};
use crate::generated::disks::disk_size;
use crate::generated::sources::Source;
use crate::generated::state::State;

/// The settings of a broker that this source has to state.
pub(super) fn of_broker(case: &Case, broker: u32, source: Source) -> Settings {
    let (sources, voters, mut settings) = (case.sources, case.voters(), Settings::new());
    if case.metadata == Metadata::ZooKeeper {
        if sources.mode == source || source == Source::Compose {
            settings.push(("zookeeper.connect", "zk.example:2181".to_owned()));
        }
    } else if [sources.quorum, sources.mode].contains(&source) || source == Source::Compose {
        let roles = if voters.contains(&broker) { "broker,controller" } else { "broker" };
        let addresses = Vec::from_iter(voters.iter().map(|id| format!("{id}@b{id}.example:9093")));
        settings.push(("process.roles", roles.to_owned()));
        settings.push(("controller.quorum.voters", addresses.join(",")));
    }
    if let Some(rack) = case.racks.get(&broker).filter(|_| sources.racks == source) {
        settings.push(("broker.rack", (*rack).to_owned()));
    }
    if let Some(minimum) = case.inherited_minimum.filter(|_| sources.minimum == source) {
        settings.push(("min.insync.replicas", minimum.to_string()));
    }
    settings
}

pub(super) fn properties(case: &Case) -> String {
    let file = |broker: &u32| {
        let settings = of_broker(case, *broker, Source::Properties).into_iter();
        let lines = String::from_iter(settings.map(|(key, value)| format!("{key}={value}\n")));
        format!(
            "$ cat server-{broker}.properties\nnode.id={broker}\nlisteners=PLAINTEXT://:9092\n{lines}"
        )
    };
    case.brokers.iter().map(file).collect()
}

pub(super) fn compose(case: &Case) -> String {
    let image = match (case.sources.release, case.metadata) {
        (Source::Compose, Metadata::ZooKeeper) => "confluentinc/cp-kafka:7.6.1".to_owned(),
        (Source::Compose, _) => format!("apache/kafka:{}.0", case.release()),
        _ => "example/kafka".to_owned(),
    };
    let mut text = "services:\n".to_owned();
    for broker in &case.brokers {
        text += &format!(
            "  b{broker}:\n    image: {image}\n    environment:\n      KAFKA_NODE_ID: {broker}\n"
        );
        for (key, value) in of_broker(case, *broker, Source::Compose) {
            text += &format!("      KAFKA_{}: {value}\n", key.to_uppercase().replace('.', "_"));
        }
    }
    text
}

/// Each broker has a node pool of its own, since the disks differ.
pub(super) fn strimzi(case: &Case, current: &State) -> String {
    let (sources, voters) = (case.sources, case.voters());
    let resource = |kind: &str, name: &str| {
        format!(
            "---\napiVersion: kafka.strimzi.io/v1beta2\nkind: {kind}\nmetadata:\n  name: {name}\n"
        )
    };
    let mut text = resource("Kafka", "main") + "spec:\n  kafka:\n    listeners: []\n";
    if sources.release == Source::Strimzi {
        text += &format!("    version: {}.0\n", case.release());
    }
    if let Some(minimum) = case.inherited_minimum.filter(|_| sources.minimum == Source::Strimzi) {
        text += &format!("    config:\n      min.insync.replicas: {minimum}\n");
    }
    if case.metadata == Metadata::ZooKeeper {
        text += "  zookeeper:\n    replicas: 3\n";
    }
    let separate = voters.iter().filter(|id| !case.brokers.contains(id));
    for node in case.brokers.iter().chain(separate) {
        let roles = [("broker", &case.brokers), ("controller", &voters)];
        let roles = Vec::from_iter(
            roles.iter().filter(|(_, ids)| ids.contains(node)).map(|(role, _)| role),
        );
        text += &resource("KafkaNodePool", &format!("pool-{node}"));
        text += &format!("spec:\n  replicas: 1\n  roles: {}\n", json!(roles));
        if sources.disk_size == Source::Strimzi && case.brokers.contains(node) {
            let size = disk_size(case, current, *node);
            let volumes = (1..=case.log_dirs)
                .map(|id| json!({"id": id, "type": "persistent-claim", "size": size.to_string()}));
            text += &format!(
                "  storage: {}\n",
                json!({"type": "jbod", "volumes": Vec::from_iter(volumes)})
            );
        }
        text += &format!("status:\n  nodeIds: [{node}]\n");
    }
    text
}
