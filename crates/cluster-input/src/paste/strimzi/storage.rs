//! Reads the `storage` of a `Kafka` or a `KafkaNodePool`.

use highwater_input::units::parse_size;
use yaml_rust2::Yaml;

use super::scalar;
use crate::paste::inventory::Volume;

pub(super) fn volumes(storage: &Yaml) -> Vec<Volume> {
    match storage["type"].as_str() {
        Some("jbod") => storage["volumes"].as_vec().into_iter().flatten().map(volume).collect(),
        Some(_) => vec![volume(storage)],
        None => Vec::new(),
    }
}

/// Strimzi mounts the volume with id 0 at `/var/lib/kafka/data-0`.
fn volume(storage: &Yaml) -> Volume {
    let quantity = scalar(&storage["size"]).or_else(|| scalar(&storage["sizeLimit"]));
    Volume {
        directory: scalar(&storage["id"]).map(|id| format!("data-{id}")),
        size: quantity.and_then(|quantity| parse_size(&format!("{quantity}B"))),
        is_ephemeral: storage["type"].as_str() == Some("ephemeral"),
    }
}
