//! Reads the members of the controller quorum, and how far behind they are (`MetadataQuorumCommand`).

use highwater_protocol::quorum::{FETCH_TIMEOUT, NO_OP_INTERVAL};
use highwater_protocol::version::MetadataMode;

use super::inventory::{ClusterFact, Entry, Member, Progress, Quorum};
use super::reader::{Context, Reader};
use super::topics::broker_list;
use super::{Parsed, SkipReason, error};
use crate::described::Wanted;

/// The latest output of each kind in the current input.
#[derive(Default)]
pub(super) struct QuorumOutput {
    /// Whether the latest command is `kafka-metadata-quorum.sh`, and has not answered.
    pub(super) is_awaited: bool,
    /// The line on which a voter was last added or removed.
    pub(super) changed_on: usize,
    /// Each field of `--status` replaces its earlier value, since `grep` may have removed the others.
    status: Option<Entry<Quorum>>,
    max_lag: Lag,
    table: Option<Entry<Quorum>>,
    /// The first failure that no answer has followed.
    failure: Option<usize>,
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
    pub(super) fn progress(self) -> Progress {
        let is_behind = match self.millis {
            Some(millis) => millis > FETCH_TIMEOUT,
            None => self.records > (FETCH_TIMEOUT / NO_OP_INTERVAL) as i64,
        };
        if is_behind { Progress::Behind } else { Progress::CaughtUp }
    }
}

impl Member {
    /// A time is -1 if it is unknown, and before 3.3 even the leader has none.
    /// A directory id ends up in a command, so only a valid one is kept.
    pub(super) fn new(
        id: u32,
        directory: Option<&str>,
        fetched: i64,
        leader_fetched: i64,
    ) -> Member {
        const UUID_LENGTH: usize = 22;
        let is_uuid = |text: &&str| {
            text.len() == UUID_LENGTH
                && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
        };
        let fetch_age = (fetched >= 0).then(|| fetched.abs_diff(leader_fetched));
        Member {
            id,
            directory: directory.filter(is_uuid).map(str::to_owned),
            fetch_age,
            may_fetch: leader_fetched < 0
                || fetch_age.is_some_and(|millis| millis <= FETCH_TIMEOUT),
            progress: None,
        }
    }

    pub(super) fn with_lag(self, lag: Lag) -> Member {
        Member {
            progress: Some(if self.may_fetch { lag.progress() } else { Progress::Stopped }),
            ..self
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
        let QuorumOutput { status, max_lag, failure, .. } = &mut self.quorum;
        let (mut quorum, mut latest) = (Quorum::default(), line);
        if let Some(earlier) = status {
            (quorum, latest) = (earlier.fact.clone(), earlier.line);
        }
        match name.trim_end() {
            "LeaderId" => {
                quorum.leader = number().and_then(|id| id.try_into().ok());
                *failure = quorum.leader.is_none().then_some(line);
            }
            "CurrentVoters" => {
                (quorum.voters, quorum.observers) = (members(value).ok_or_else(damaged)?, None)
            }
            "CurrentObservers" => quorum.observers = members(value),
            "MaxFollowerLag" => {
                *max_lag = Lag { records: number().ok_or_else(damaged)?, millis: None };
                (quorum.slowest_voter, latest) = (Some(max_lag.progress()), line);
            }
            "MaxFollowerLagTimeMs" => {
                max_lag.millis = number().ok_or_else(damaged)?.try_into().ok();
                (quorum.slowest_voter, latest) = (Some(max_lag.progress()), line);
            }
            "ClusterId" | "LeaderEpoch" | "HighWatermark" => return Ok(true),
            _ => return Ok(false),
        }
        // The description is as old as the lag that it gives.
        *status = Some(Entry { line: latest, fact: quorum });
        Ok(true)
    }

    /// Reads a line of `describe --replication`.
    pub(super) fn replication(&mut self, words: &[&str]) -> bool {
        let column = |name| words.iter().position(|word| *word == name);
        if let Some(fetched) = column("LastFetchTimestamp") {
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
        if *status == "Leader" {
            self.quorum.failure = None;
            self.context = Context::Replication(Table {
                leader_fetched: fetched,
                leader_caught_up: caught_up,
                ..table
            });
        }
        self.quorum.table.take_if(|earlier| earlier.line != table.header_line);
        let empty = || Entry {
            line: table.header_line,
            fact: Quorum { observers: Some(Vec::new()), ..Quorum::default() },
        };
        let quorum = &mut self.quorum.table.get_or_insert_with(empty).fact;
        let member = Member::new(id, directory, fetched, table.leader_fetched);
        match *status {
            "Observer" => quorum.observers.get_or_insert_default().push(member),
            "Leader" => {
                quorum.leader = Some(id);
                quorum
                    .voters
                    .push(Member::new(id, directory, fetched, fetched).with_lag(Lag::default()));
            }
            _ if fetched < 0 => {
                quorum.voters.push(Member { progress: Some(Progress::Stopped), ..member })
            }
            _ => quorum.voters.push(member.with_lag(Lag::new(
                records,
                caught_up,
                table.leader_caught_up,
            ))),
        }
        true
    }

    /// Takes an error message, if it is that of `kafka-metadata-quorum.sh`.
    pub(super) fn quorum_failure(&mut self, text: &str) -> bool {
        const MARKS: [&str; 3] =
            ["describeMetadataQuorum", "MetadataQuorumCommand", "DESCRIBE_QUORUM"];
        self.quorum.is_awaited |= MARKS.iter().any(|mark| text.contains(mark));
        if self.quorum.is_awaited {
            // A cluster with ZooKeeper has no quorum to describe.
            if text.contains("UnsupportedVersionException") {
                self.add_cluster(ClusterFact::Mode(MetadataMode::ZooKeeper));
            } else {
                self.quorum.failure.get_or_insert(self.line);
            }
            self.skip(text, SkipReason::Unrecognized);
        }
        self.quorum.is_awaited
    }

    /// Adds what the current input has shown.
    pub(super) fn end_quorum(&mut self) {
        let QuorumOutput { changed_on, status, table, failure, .. } =
            std::mem::take(&mut self.quorum);
        let mut outputs = Vec::from_iter(status.into_iter().chain(table));
        if outputs.iter().any(|output| output.line > changed_on) {
            outputs.retain(|output| output.line > changed_on);
        }
        let inventory = &mut self.paste.inventory;
        for Entry { line, fact } in outputs {
            inventory.add_cluster(line, ClusterFact::Quorum(fact));
        }
        if let Some(line) = failure {
            inventory.add_cluster(line, ClusterFact::QuorumFailed);
        }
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
