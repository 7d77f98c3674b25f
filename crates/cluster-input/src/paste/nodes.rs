//! Reads racks and running brokers (`ClusterTool`, `BrokerApiVersionsCommand`, ZooKeeper's shell).

use std::collections::BTreeSet;

use highwater_protocol::version::MetadataMode;

use super::inventory::{BrokerFact, ClusterFact};
use super::reader::{Context, Reader};
use super::{Parsed, error, gaps, harmless, routine};
use crate::described::Wanted;

/// Whether a command line has ZooKeeper's shell list the running brokers, also in quotes or before a pipe.
pub(super) fn lists_brokers(command: &str) -> bool {
    command.split_once("ls /brokers/ids").is_some_and(|(_, rest)| !rest.starts_with('/'))
}

const ENDPOINTS_TOOL: &str = "kafka-cluster.sh";
const API_VERSIONS_TOOL: &str = "kafka-broker-api-versions.sh";

impl Reader {
    pub(super) fn nodes_line(&mut self, text: &str) -> Parsed<bool> {
        let words: Vec<&str> = text.split_whitespace().collect();
        let source = if self.endpoint(&words) {
            ENDPOINTS_TOOL
        } else if self.api_versions(text) {
            API_VERSIONS_TOOL
        } else if self.registered_brokers(text) {
            "zookeeper-shell.sh"
        } else if self.feature(&words) {
            "kafka-features.sh"
        } else if self.quorum_status(text)? || self.replication(&words) {
            "kafka-metadata-quorum.sh"
        } else {
            let is_table = matches!(self.context, Context::Endpoints | Context::Replication(..));
            let is_row = is_table && words.len() > 1 && words[0].parse::<u32>().is_ok();
            return if is_row { Err(error(self.line, text, Wanted::WholeRow)) } else { Ok(false) };
        };
        if self.paste.sources.insert(source)
            && [ENDPOINTS_TOOL, API_VERSIONS_TOOL].contains(&source)
        {
            self.add_cluster(ClusterFact::RacksListed);
        }
        Ok(true)
    }

    pub(super) fn add_cluster(&mut self, fact: ClusterFact) {
        self.paste.inventory.add_cluster(self.line, fact);
    }

    pub(super) fn add_broker(&mut self, id: u32, fact: BrokerFact) {
        self.paste.inventory.add_broker(id, self.line, fact);
    }

    pub(super) fn add_status(&mut self, id: u32, is_running: bool) {
        self.add_broker(id, if is_running { BrokerFact::Running } else { BrokerFact::Fenced });
    }

    /// Adds a list that has every running broker.
    pub(super) fn add_running_brokers(&mut self, ids: BTreeSet<u32>) {
        let inventory = &mut self.paste.inventory;
        for id in Vec::from_iter(inventory.brokers.keys().copied()) {
            inventory.forget_broker(id, self.line, |fact| *fact == BrokerFact::Running);
        }
        ids.iter().for_each(|id| self.add_broker(*id, BrokerFact::Running));
        self.add_cluster(ClusterFact::RunningBrokers(ids));
    }

    pub(super) fn set_rack(&mut self, id: u32, rack: &str) {
        if !matches!(rack, "" | "null") {
            self.add_broker(id, BrokerFact::Rack(rack.to_owned()));
        }
    }

    fn endpoint(&mut self, words: &[&str]) -> bool {
        match words {
            ["ID", "HOST", "PORT", ..] => self.context = Context::Endpoints,
            [id, _, _, rack @ .., state @ ("fenced" | "unfenced"), "broker"]
                if let Ok(id) = id.parse() =>
            {
                self.add_status(id, *state == "unfenced");
                self.set_rack(id, &rack.join(" "));
            }
            [.., "controller"] if matches!(self.context, Context::Endpoints) => {}
            _ => return false,
        }
        true
    }

    /// `host:9092 (id: 1 rack: a isFenced: false) -> (`, and the versions below it.
    fn api_versions(&mut self, text: &str) -> bool {
        if let Some((_, node)) = text.split_once(" (id: ")
            && let Some((node, result)) = node.split_once(") ->")
            && let Some((id, rack)) = node.split_once(" rack: ")
            && let Ok(id) = id.parse()
        {
            let (rack, fenced) = rack.split_once(" isFenced: ").unwrap_or((rack, "false"));
            self.set_rack(id, rack);
            if result.contains("ERROR") {
                self.add_broker(id, BrokerFact::Unreachable);
            } else {
                self.paste
                    .inventory
                    .forget_broker(id, self.line, |fact| *fact == BrokerFact::Unreachable);
                self.add_status(id, fenced == "false");
            }
            self.context = Context::ApiVersions;
            return true;
        }
        matches!(self.context, Context::ApiVersions)
            && (text == ")"
                || text.contains("): ")
                    && !gaps::is_failure(text)
                    && !harmless::may_be_logged(text))
    }

    /// Reads `[1, 2, 3]`. Without its command, the list is only noted.
    fn registered_brokers(&mut self, text: &str) -> bool {
        let Some(Ok(ids)) =
            text.starts_with('[').then(|| serde_json::from_str::<BTreeSet<u32>>(text))
        else {
            return false;
        };
        if !lists_brokers(&self.command) {
            self.add_cluster(ClusterFact::UnexplainedList(ids));
            return false;
        }
        if !ids.is_empty() {
            self.add_cluster(ClusterFact::Mode(MetadataMode::ZooKeeper));
        }
        self.add_running_brokers(ids);
        self.command.clear();
        true
    }

    /// Notes the node in a client's warning that it can't connect (`NetworkClient`, librdkafka). Bootstrap servers have no id.
    /// Returns whether the line is such a warning.
    pub(super) fn connection_error(&mut self, text: &str) -> bool {
        let id = if text.contains("could not be established") {
            text.split_once("Connection to node ").and_then(|(_, rest)| rest.split(' ').next())
        } else if text.contains("|FAIL|") {
            let thread = text.split_once("[thrd:").and_then(|(_, rest)| rest.split(']').next());
            thread.and_then(|name| name.rsplit('/').next())
        } else {
            None
        };
        if let Some(id) = id.and_then(|id| id.parse::<u32>().ok()) {
            // A node logs this about its peers, and itself, whenever they start.
            if !routine::is_from_server(text) {
                self.add_broker(id, BrokerFact::Unreachable);
            }
            // It may be a controller, or another node that nothing else in the input mentions.
            self.other_lines.add_fault(self.line, text);
        }
        id.is_some()
    }
}
