//! The tools that list brokers, and the finalized features.

use serde_json::json;

use crate::generated::case::Case;
use crate::generated::sources::Source;
use crate::generated::state::State;

fn rack(case: &Case, broker: u32, source: Source) -> &'static str {
    let stated = case.racks.get(&broker).filter(|_| case.sources.racks == source);
    stated.copied().unwrap_or("null")
}

pub(super) fn api_versions(case: &Case, state: &State) -> String {
    let brokers = state.listed_brokers().map(|broker| {
        let (id, rack) = (broker.id, rack(case, broker.id, Source::ApiVersions));
        let result = if broker.is_running {
            "(\n\tProduce(0): 0 to 11 [usable: 11],\n)"
        } else {
            "ERROR: org.apache.kafka.common.errors.DisconnectException"
        };
        format!("b{id}.example:9092 (id: {id} rack: {rack}) -> {result}\n")
    });
    brokers.collect()
}

pub(super) fn endpoints(case: &Case, state: &State) -> String {
    let rows = state.brokers.iter().map(|broker| {
        let (id, rack) = (broker.id, rack(case, broker.id, Source::Endpoints));
        let status = if broker.is_fenced { "fenced" } else { "unfenced" };
        format!("{id} b{id}.example 9092 {rack} {status} broker\n")
    });
    format!("ID HOST PORT RACK STATE ENDPOINT_TYPE\n{}", String::from_iter(rows))
}

pub(super) fn registered(state: &State) -> String {
    format!("{}\n", json!(Vec::from_iter(state.listed_brokers().map(|broker| broker.id))))
}

pub(super) fn features(case: &Case) -> String {
    let row = |name: &str, max: &str, finalized: &str| {
        format!(
            "Feature: {name}\tSupportedMinVersion: 0\tSupportedMaxVersion: {max}\tFinalizedVersionLevel: {finalized}\tEpoch: 7\n"
        )
    };
    let level = format!("{}-IV0", case.release());
    let elr = case.has_elr.then(|| row("eligible.leader.replicas.version", "1", "1"));
    row("metadata.version", &level, &level) + &elr.unwrap_or_default()
}
