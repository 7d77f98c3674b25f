//! Reads the members of the controller quorum, and how far behind they are (`MetadataQuorumCommand`).

use std::collections::{BTreeMap, BTreeSet};

use highwater_protocol::quorum::{FETCH_TIMEOUT, NO_OP_INTERVAL};

use super::inventory::ClusterFact;
use super::reader::{Context, Reader};
use super::replaced_voters::{Member, Members};
use super::topics::broker_list;
use super::{Parsed, Paste, SkipReason, error};
use crate::described::Wanted;

/// What has been read about the quorum, beyond what the paste keeps.
#[derive(Default)]
pub(super) struct QuorumOutput {
    /// Whether the latest command is `kafka-metadata-quorum.sh`, and has not answered.
    pub(super) is_awaited: bool,
    /// The lag of the voter that is furthest behind.
    max_lag: Lag,
    /// The line that last gave it.
    status_line: usize,
    /// The voters that `--replication` lists.
    listed: BTreeSet<u32>,
    /// The line of the last of them.
    listed_line: usize,
    /// The members in the latest output of `--status`.
    in_status: Members,
    /// The members in the latest output of `--replication`.
    in_table: Members,
    /// The nodes that fetch in each output of `--replication`, by the line of its header.
    fetching: BTreeMap<usize, BTreeSet<u32>>,
}

/// The columns of `--replication`, and the leader's values in those with times.
#[derive(Clone, Copy)]
pub(super) struct Table {
    header_line: usize,
    directory: Option<usize>,
    lag: Option<usize>,
    fetched: usize,
    caught_up: Option<usize>,
    leader_fetched: i64,
    leader_caught_up: i64,
}

/// How far a voter is behind the leader.
#[derive(Clone, Copy, Default)]
pub(super) struct Lag {
    records: i64,
    /// Unknown if it has not caught up under this leader.
    millis: Option<u64>,
}

impl Lag {
    /// The times are those at which the voter and the leader last were caught up, or -1.
    pub(super) fn new(records: i64, caught_up: i64, leader_caught_up: i64) -> Lag {
        let is_known = caught_up >= 0 && leader_caught_up >= 0;
        Lag { records, millis: is_known.then(|| caught_up.abs_diff(leader_caught_up)) }
    }

    /// The limit is `controller.quorum.fetch.timeout.ms`, as in Strimzi's `KafkaQuorumCheck`. Without a time, it is what
    /// an idle leader writes meanwhile.
    fn is_behind(self) -> bool {
        match self.millis {
            Some(millis) => millis > FETCH_TIMEOUT,
            None => self.records > (FETCH_TIMEOUT / NO_OP_INTERVAL) as i64,
        }
    }
}

/// Whether a voter or an observer still fetches. A time is -1 if it is unknown, and before 3.3 even the leader has none.
pub(super) fn is_fetching(fetched: i64, leader_fetched: i64) -> bool {
    leader_fetched < 0 || fetched >= 0 && fetched.abs_diff(leader_fetched) <= FETCH_TIMEOUT
}

impl Paste {
    pub(super) fn add_voter(&mut self, id: u32, fetches: bool, lag: Lag) {
        self.voters.insert(id);
        self.has_voter_lag = true;
        if !fetches {
            self.stale_voters.insert(id);
        } else if lag.is_behind() {
            self.lagging_voters.insert(id);
        }
    }
}

impl Reader {
    /// Reads a line of `describe --status`.
    pub(super) fn quorum_status(&mut self, text: &str) -> Parsed<bool> {
        let Some((name, value)) = text.split_once(':') else { return Ok(false) };
        let line = self.line;
        let damaged = || error(line, text, Wanted::WholeRow);
        let number = || value.split_whitespace().next()?.parse::<i64>().ok();
        match name.trim_end() {
            "LeaderId" => {
                self.paste.controller = number().and_then(|id| id.try_into().ok());
                self.paste.quorum_error = self.paste.controller.is_none().then_some(line);
            }
            "CurrentVoters" => {
                let voters = members(value).ok_or_else(damaged)?;
                self.paste.voters.extend(voters.iter().map(|voter| voter.id));
                self.quorum.in_status = Members { voters, observers: Vec::new() };
            }
            "CurrentObservers" => {
                let Some(observers) = members(value) else { return Ok(true) };
                let voters = &self.quorum.in_status.voters;
                // The output has no times, but the leader drops a silent observer after `OBSERVER_SESSION_TIMEOUT`.
                if !voters.is_empty() {
                    let ids = voters.iter().chain(&observers).map(|member| member.id).collect();
                    self.paste.inventory.add_cluster(line, ClusterFact::FetchingNodes(ids));
                }
                self.quorum.in_status.observers = observers;
            }
            "MaxFollowerLag" => {
                self.quorum.max_lag = Lag { records: number().ok_or_else(damaged)?, millis: None };
                self.quorum.status_line = line;
            }
            "MaxFollowerLagTimeMs" => {
                self.quorum.max_lag.millis = number().ok_or_else(damaged)?.try_into().ok();
                self.quorum.status_line = line;
            }
            "ClusterId" | "LeaderEpoch" | "HighWatermark" => {}
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// Reads a line of `describe --replication`.
    pub(super) fn replication(&mut self, words: &[&str]) -> bool {
        let column = |name| words.iter().position(|word| *word == name);
        if let Some(fetched) = column("LastFetchTimestamp") {
            self.quorum.in_table = Members::default();
            self.context = Context::Replication(Table {
                header_line: self.line,
                directory: column("DirectoryId"),
                lag: column("Lag"),
                fetched,
                caught_up: column("LastCaughtUpTimestamp"),
                leader_fetched: 0,
                leader_caught_up: 0,
            });
            return true;
        }
        let Context::Replication(table) = self.context else { return false };
        let [id, .., status @ ("Leader" | "Follower" | "Observer")] = words else { return false };
        // `--human-readable` prints `5 ms ago`. The difference between two ages has the other sign.
        let cells = words.iter().filter(|word| !matches!(**word, "ms" | "ago"));
        let cell = |column: Option<usize>, absent| match column {
            Some(column) => cells.clone().nth(column)?.parse::<i64>().ok(),
            None => Some(absent),
        };
        let (Ok(id), Some(records), Some(fetched), Some(caught_up)) = (
            id.parse(),
            cell(table.lag, 0),
            cell(Some(table.fetched), -1),
            cell(table.caught_up, -1),
        ) else {
            return false;
        };
        let directory = table.directory.and_then(|column| words.get(column).copied());
        let member = Member::new(id, directory, fetched, table.leader_fetched);
        let fetches = *status == "Leader" || is_fetching(fetched, table.leader_fetched);
        if fetches {
            self.quorum.fetching.entry(table.header_line).or_default().insert(id);
        }
        match *status {
            "Observer" => {
                self.quorum.in_table.observers.push(member);
                return true;
            }
            "Leader" => {
                self.paste.controller = Some(id);
                self.paste.quorum_error = None;
                let table = Table { leader_fetched: fetched, leader_caught_up: caught_up, ..table };
                self.context = Context::Replication(table);
            }
            _ => {
                self.quorum.in_table.voters.push(member);
                self.paste.add_voter(
                    id,
                    fetches && fetched >= 0,
                    Lag::new(records, caught_up, table.leader_caught_up),
                );
            }
        }
        self.paste.voters.insert(id);
        self.quorum.listed.insert(id);
        self.quorum.listed_line = self.line;
        true
    }

    /// Takes an error message, if it is that of `kafka-metadata-quorum.sh`.
    pub(super) fn quorum_failure(&mut self, text: &str) -> bool {
        const MARKS: [&str; 3] =
            ["describeMetadataQuorum", "MetadataQuorumCommand", "DESCRIBE_QUORUM"];
        self.quorum.is_awaited |= MARKS.iter().any(|mark| text.contains(mark));
        if self.quorum.is_awaited {
            // A cluster with ZooKeeper has no quorum to describe.
            if !text.contains("UnsupportedVersionException") {
                self.paste.quorum_error.get_or_insert(self.line);
            }
            self.skip(text, SkipReason::Unrecognized);
        }
        self.quorum.is_awaited
    }

    /// `--status` doesn't say who is behind. `--replication` does, if it lists every voter and is newer or names one.
    pub(super) fn end_quorum(&mut self) {
        for (line, ids) in std::mem::take(&mut self.quorum.fetching) {
            self.paste.inventory.add_cluster(line, ClusterFact::FetchingNodes(ids));
        }
        let QuorumOutput { max_lag, status_line, listed, listed_line, in_status, in_table, .. } =
            &self.quorum;
        let paste = &mut self.paste;
        let names_one = !paste.stale_voters.is_empty() || !paste.lagging_voters.is_empty();
        let is_settled = paste.voters.is_subset(listed) && (status_line < listed_line || names_one);
        paste.has_voter_lag |= *status_line > 0;
        paste.has_unnamed_lagging_voter = max_lag.is_behind() && !is_settled;

        paste.replaced_voters.extend(in_table.replaced());
        // If no voter is behind, the observer in `--status` is what a repair has left.
        if !is_settled && (*status_line == 0 || max_lag.is_behind()) {
            paste
                .replaced_voters
                .extend(in_status.replaced().filter(|(id, _)| paste.controller != Some(*id)));
        }
        paste.stale_voters.extend(paste.replaced_voters.keys());
    }
}

/// `[1,2,3]`, or since 3.9 `[{"id": 1, …}, …]`.
fn members(text: &str) -> Option<Vec<Member>> {
    #[derive(serde::Deserialize)]
    #[serde(rename_all = "camelCase")]
    struct Node {
        id: u32,
        directory_id: Option<String>,
    }
    let nodes: Vec<Node> = serde_json::from_str(text).ok().or_else(|| {
        let ids = broker_list(text.trim().strip_prefix('[')?.strip_suffix(']')?)?;
        Some(ids.into_iter().map(|id| Node { id, directory_id: None }).collect())
    })?;
    Some(
        nodes
            .iter()
            .map(|node| Member::new(node.id, node.directory_id.as_deref(), -1, -1))
            .collect(),
    )
}
