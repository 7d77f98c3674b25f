//! Adds facts, so that within one transcript the later state counts. Separate inputs have no known order.

use std::mem::{Discriminant, discriminant};

use highwater_protocol::version::MetadataMode;

use super::{
    BrokerFact, ClusterFact, Entry, Feature, Inventory, Listing, PartitionFact, Throttle, TopicFact,
};

/// What a fact is about. A fact replaces the earlier ones with the same subject.
#[derive(PartialEq)]
enum Subject<'a> {
    RunningBrokers,
    Status,
    Reachability,
    LeftIsr,
    Cordon,
    Controller,
    Mode(MetadataMode),
    Version,
    Feature(Discriminant<Feature>),
    Setting(&'a str, Option<Listing>),
    PlannedThrottle(Throttle),
    SettingsListed,
}

impl ClusterFact {
    fn subject(&self) -> Option<Subject<'_>> {
        Some(match self {
            ClusterFact::RunningBrokers(_) => Subject::RunningBrokers,
            ClusterFact::Controller(_) => Subject::Controller,
            // A cluster that is being migrated has both modes.
            ClusterFact::Mode(mode) => Subject::Mode(*mode),
            ClusterFact::Version(_) => Subject::Version,
            ClusterFact::Feature(feature) => Subject::Feature(discriminant(feature)),
            ClusterFact::Setting(name, _) => Subject::Setting(name, None),
            ClusterFact::SettingsListed => Subject::SettingsListed,
            ClusterFact::PlannedThrottle(throttle, _) => Subject::PlannedThrottle(*throttle),
            // Their readers decide what a later output covers.
            ClusterFact::AnsweringBrokers(_)
            | ClusterFact::Quorum(_)
            | ClusterFact::QuorumFailed
            | ClusterFact::DefaultThrottle(..)
            | ClusterFact::Stopped(_) => return None,
            // Each node can have its own.
            ClusterFact::Voters(_) | ClusterFact::CombinedNodes => return None,
            // Only snapshots and definitions state these.
            ClusterFact::ConfiguredVersion(_)
            | ClusterFact::Releases(_)
            | ClusterFact::Volumes { .. } => return None,
            // A later output does not complete an earlier one.
            ClusterFact::TopicCount(_) | ClusterFact::Gap(_) => return None,
            // These describe a source.
            ClusterFact::Format(_) | ClusterFact::RacksListed | ClusterFact::ServerLog => {
                return None;
            }
            // These are no states.
            ClusterFact::UnexplainedList(_) | ClusterFact::Changed(..) | ClusterFact::Doubt(_) => {
                return None;
            }
        })
    }
}

impl BrokerFact {
    fn subject(&self) -> Option<Subject<'_>> {
        Some(match self {
            BrokerFact::Running | BrokerFact::Fenced => Subject::Status,
            // The metadata has a crashed broker running until the broker is fenced.
            BrokerFact::Unreachable => Subject::Reachability,
            BrokerFact::LeftIsr => Subject::LeftIsr,
            BrokerFact::Cordoned(_) => Subject::Cordon,
            BrokerFact::Setting(setting) => Subject::Setting(&setting.name, Some(setting.listing)),
            BrokerFact::SettingsListed => Subject::SettingsListed,
            // Their readers decide what a later output covers.
            BrokerFact::Directories(_) | BrokerFact::Throttle(..) => return None,
            // A rack hardly ever changes, so two racks more likely come from two clusters.
            BrokerFact::Rack(_) => return None,
            // Only snapshots and definitions state these.
            BrokerFact::Growth(_) | BrokerFact::Volumes(_) => return None,
        })
    }
}

impl Inventory {
    pub(in crate::paste) fn end_input(&mut self, next_line: usize) {
        self.input_ends.push(next_line);
    }

    /// Whether two lines are in one transcript, and the first is known to be older.
    #[must_use]
    pub fn precedes(&self, earlier: usize, later: usize) -> bool {
        let input = |line: usize| self.input_ends.partition_point(|end| *end <= line);
        earlier <= later
            && input(earlier) == input(later)
            && !self.origins.contains_key(&earlier)
            && !self.origins.contains_key(&later)
    }

    pub fn add_cluster(&mut self, line: usize, fact: ClusterFact) {
        if let Some(subject) = fact.subject() {
            self.forget_cluster(line, |earlier| earlier.subject().as_ref() == Some(&subject));
        }
        self.cluster.push(Entry { line, fact });
    }

    pub fn add_broker(&mut self, id: u32, line: usize, fact: BrokerFact) {
        if let Some(subject) = fact.subject() {
            self.forget_broker(id, line, |earlier| earlier.subject().as_ref() == Some(&subject));
        }
        self.brokers.entry(id).or_default().push(Entry { line, fact });
    }

    /// Removes and returns the facts that precede a line, and that the line outdates.
    fn forget<Fact>(
        &self,
        entries: &mut Vec<Entry<Fact>>,
        line: usize,
        is_outdated: impl Fn(&Fact) -> bool,
    ) -> Vec<Entry<Fact>> {
        entries
            .extract_if(.., |entry| is_outdated(&entry.fact) && self.precedes(entry.line, line))
            .collect()
    }

    pub(in crate::paste) fn forget_cluster(
        &mut self,
        line: usize,
        is_outdated: impl Fn(&ClusterFact) -> bool,
    ) -> Vec<Entry<ClusterFact>> {
        let mut entries = std::mem::take(&mut self.cluster);
        let forgotten = self.forget(&mut entries, line, is_outdated);
        self.cluster = entries;
        forgotten
    }

    pub(in crate::paste) fn forget_broker(
        &mut self,
        id: u32,
        line: usize,
        is_outdated: impl Fn(&BrokerFact) -> bool,
    ) -> Vec<Entry<BrokerFact>> {
        let Some(mut entries) = self.brokers.get_mut(&id).map(std::mem::take) else {
            return Vec::new();
        };
        let forgotten = self.forget(&mut entries, line, is_outdated);
        self.brokers.insert(id, entries);
        forgotten
    }

    pub(in crate::paste) fn forget_topic(
        &mut self,
        name: &str,
        line: usize,
        is_outdated: impl Fn(&TopicFact) -> bool,
    ) {
        let Some(record) = self.topics.get_mut(name) else { return };
        let mut entries = std::mem::take(&mut record.facts);
        self.forget(&mut entries, line, is_outdated);
        self.topic(name).facts = entries;
    }

    /// Removes the description of a partition that precedes a line.
    pub(in crate::paste) fn forget_description(
        &mut self,
        topic: &str,
        partition: u32,
        line: usize,
    ) {
        let mut entries = self.topic(topic).partitions.remove(&partition).unwrap_or_default();
        self.forget(&mut entries, line, |fact| {
            matches!(fact, PartitionFact::Replicas { .. } | PartitionFact::Offline(_))
        });
        self.topic(topic).partitions.insert(partition, entries);
    }

    /// Removes everything that one output of `kafka-log-dirs.sh` has stated.
    pub(in crate::paste) fn forget_log_dirs(&mut self, line: usize) {
        self.cluster.retain(|entry| entry.line != line);
        self.brokers.values_mut().for_each(|entries| entries.retain(|entry| entry.line != line));
        for entries in self.topics.values_mut().flat_map(|record| record.partitions.values_mut()) {
            entries.retain(|entry| entry.line != line);
        }
    }
}
