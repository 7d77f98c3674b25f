//! The commands that add and retire a broker.

use highwater_engine::Cluster;
use highwater_protocol::BrokerId;

use super::{
    BOOTSTRAP_SERVER, execute, partition_entry, reassign_tool, release_of, write_partitions,
};

pub(super) fn add(cluster: &Cluster, id: BrokerId) -> String {
    let (id, start) = (cluster.node_ids().get(id), "kafka-server-start.sh server.properties");
    if cluster.kafka().uses_zookeeper() {
        return format!("# On the new machine, with broker.id={id}:\n{start}");
    }
    let format = r#"kafka-storage.sh format --cluster-id "$CLUSTER_ID" --config server.properties"#;
    format!("# On the new machine, with node.id={id} and process.roles=broker:\n{format}\n{start}")
}

/// The steps after the reassignment are comments, so that pasting all lines stops no broker too early.
pub(super) fn retire(cluster: &Cluster, id: BrokerId) -> Option<String> {
    let (ids, mut partitions, mut lines) = (cluster.node_ids(), Vec::new(), Vec::new());
    for (partition, replicas) in cluster.retirement_plan(id).ok()? {
        let (topic, number) = cluster.config().partition(partition)?;
        let replicas = format!(r#","replicas":[{}]"#, ids.join(replicas));
        partitions.push(partition_entry(&topic.name, number, &replicas));
    }
    if !partitions.is_empty() {
        let tool = reassign_tool(release_of(cluster.kafka()), "plan.json");
        lines.extend([
            write_partitions("plan.json", &partitions),
            format!("{tool} {}", execute(cluster)?),
            format!("{tool} --verify"),
        ]);
    }
    let id = ids.get(id);
    lines.push(format!(
        "# Once broker {id} has no replica of any topic, on its machine:\n# kafka-server-stop.sh"
    ));
    if !cluster.kafka().uses_zookeeper() {
        lines.push(format!("# kafka-cluster.sh unregister {BOOTSTRAP_SERVER} --id {id}"));
    }
    Some(lines.join("\n"))
}
