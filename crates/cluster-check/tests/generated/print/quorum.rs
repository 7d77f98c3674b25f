//! The controller quorum, as a snapshot and `kafka-metadata-quorum.sh describe` show it.

use serde_json::{Value, json};

use super::START_MILLIS;
use crate::generated::case::Case;
use crate::generated::state::State;

const END_OFFSET: u64 = 98;
/// How long a stopped node has not fetched.
const SILENT_MILLIS: u64 = 3000;
const TIMEOUT: &str = "java.util.concurrent.ExecutionException: org.apache.kafka.common.errors.TimeoutException: \
                       Timed out waiting for a node assignment. Call: describeMetadataQuorum\n";

fn last_fetch(state: &State, node: u32) -> u64 {
    START_MILLIS + state.millis - if state.is_running(node) { 0 } else { SILENT_MILLIS }
}

fn observers(case: &Case, state: &State) -> Vec<u32> {
    let voters = case.voters();
    state.listed_brokers().map(|broker| broker.id).filter(|id| !voters.contains(id)).collect()
}

pub(super) fn of_snapshot(case: &Case, state: &State) -> Option<Value> {
    let member = |id: u32| {
        let time = last_fetch(state, id);
        json!({"id": id, "logEndOffset": END_OFFSET, "lastFetchTimestamp": time, "lastCaughtUpTimestamp": time})
    };
    Some(json!({
        "leader": state.controller?,
        "highWatermark": END_OFFSET,
        "voters": Value::from_iter(case.voters().into_iter().map(member)),
        "observers": Value::from_iter(observers(case, state).into_iter().map(member)),
    }))
}

pub(super) fn table(case: &Case, state: &State) -> String {
    let Some(leader) = state.controller else { return TIMEOUT.to_owned() };
    let row = |id: u32, status: &str| {
        let time = last_fetch(state, id);
        format!("{id}\t{END_OFFSET}\t0\t{time}\t{time}\t{status}\n")
    };
    let mut text =
        "NodeId\tLogEndOffset\tLag\tLastFetchTimestamp\tLastCaughtUpTimestamp\tStatus\n".to_owned();
    text += &row(leader, "Leader");
    text.extend(case.voters().into_iter().filter(|id| *id != leader).map(|id| row(id, "Follower")));
    text.extend(observers(case, state).into_iter().map(|id| row(id, "Observer")));
    text
}

pub(super) fn status(case: &Case, state: &State) -> String {
    let Some(leader) = state.controller else { return TIMEOUT.to_owned() };
    let lag = if case.voters().iter().all(|id| state.is_running(*id)) { 0 } else { SILENT_MILLIS };
    format!(
        "ClusterId: aGlnaHdhdGVyLXRlc3QtMQ\nLeaderId: {leader}\nLeaderEpoch: 1\nHighWatermark: {END_OFFSET}\nMaxFollowerLag: 0\n\
         MaxFollowerLagTimeMs: {lag}\nCurrentVoters: {}\nCurrentObservers: {}\n",
        json!(case.voters()),
        json!(observers(case, state)),
    )
}
