//! A cluster, a question about it, and the sources that the operator supplies.

use std::collections::BTreeMap;

use super::disks::SmallDisk;
use super::faults::Fault;
use super::plan::Plan;
use super::print::Format;
use super::random::Random;
use super::sources::Sources;
use super::{GB, KB, MB};

/// The topic that plans move. It is the first topic.
pub(super) const MOVED: &str = "orders";
/// The second topic.
pub(super) const OTHER: &str = "audit-log";

#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Question {
    Restart,
    Replace,
    Reassign,
}

/// Where the cluster keeps its metadata.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Metadata {
    /// On three controllers that are not brokers.
    Separate,
    /// So many brokers with the lowest ids are also controllers.
    Combined(usize),
    ZooKeeper,
}

/// An option that the input contradicts.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Mistake {
    AllBrokersVote,
    NoBrokerVotes,
    /// Each broker has a rack of its own.
    DistinctRacks,
}

#[derive(Clone)]
pub(super) struct Case {
    pub(super) seed: usize,
    pub(super) fault: Fault,
    pub(super) question: Question,
    /// The broker that is restarted or replaced, or that gets the plan's new replicas.
    pub(super) subject: u32,
    /// The plan has no entries unless the question is a reassignment.
    pub(super) plan: Plan,
    pub(super) has_elr: bool,
    pub(super) metadata: Metadata,
    pub(super) brokers: Vec<u32>,
    /// Empty if the brokers have no racks.
    pub(super) racks: BTreeMap<u32, &'static str>,
    /// The brokers' `min.insync.replicas`, if the second topic inherits it.
    pub(super) inherited_minimum: Option<usize>,
    pub(super) log_dirs: u8,
    pub(super) topics: Vec<Topic>,
    pub(super) bandwidth: Option<u64>,
    pub(super) small_disk: Option<SmallDisk>,
    pub(super) set_throttle: Option<SetThrottle>,
    /// The scenario's lines between the earlier state and the current state.
    pub(super) incident: String,
    pub(super) format: Format,
    pub(super) gap: Option<Gap>,
    pub(super) sources: Sources,
    pub(super) mistake: Option<Mistake>,
}

#[derive(Clone)]
pub(super) struct Topic {
    pub(super) name: &'static str,
    pub(super) min_isr: usize,
    /// All partitions have these replicas, each in another rotation. The engine throttles whole
    /// topics, which equals the throttle of a plan only if the plan moves every partition alike.
    pub(super) replicas: Vec<u32>,
    /// Each partition's multiple of `size` and `write_rate`.
    pub(super) weights: Vec<u64>,
    pub(super) size: u64,
    pub(super) write_rate: u64,
}

/// A replication throttle in the settings of brokers and topics.
#[derive(Clone)]
pub(super) struct SetThrottle {
    pub(super) side: Side,
    pub(super) rate: u64,
    pub(super) brokers: Vec<u32>,
    pub(super) scope: Scope,
    /// Whether the topics list their throttled replicas, instead of `*`.
    pub(super) lists_replicas: bool,
    /// Whether the rate is the cluster's default. `brokers` then has every broker.
    pub(super) is_default: bool,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Side {
    Leader,
    Follower,
}

/// The topics that have throttled replicas.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Scope {
    NoTopic,
    Topic(&'static str),
    AllTopics,
}

/// How the sources differ from a complete description of the current state.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Gap {
    /// The topics were described before the incident, and the log directories after it.
    OldTopics,
    /// All outputs are older than the incident.
    OldOutputs,
    /// The same, but the first topic is described again after the incident.
    OneTopicDescribedAgain,
    /// Only a checkpoint names the second topic.
    TopicOnlyInOffsets,
    /// An ellipsis stands for the second topic.
    Ellipsis,
    /// Only a list of brokers from kcat is newer than the incident.
    OnlyBrokersAreNew,
    /// Only `kafka-log-dirs.sh` names the second topic.
    TopicOnlyInLogDirs,
    /// Only `kafka-configs.sh` names the second topic.
    TopicOnlyInConfigs,
    /// `kafka-log-dirs.sh` was not asked about the second topic.
    TopicWithoutSizes,
    /// A command below the description raises the second topic's minimum by one.
    MinimumRaised,
    /// A command below the description creates the second topic.
    TopicCreated,
}

impl Case {
    /// Consecutive seeds take the kinds of fault in turn, and then the questions.
    pub(super) fn generate(seed: usize) -> Case {
        let (round, index) = (seed / Fault::ALL.len(), seed % Fault::ALL.len());
        let questions = Fault::ALL[index].questions();
        Case::with(Fault::ALL[index], questions[(round + index) % questions.len()], seed)
    }

    pub(super) fn with(fault: Fault, question: Question, seed: usize) -> Case {
        let random = &mut Random::new(seed);
        let count = random.pick(if fault.needs_spare_broker() { &[4, 5] } else { &[3, 4, 5] });
        let mut brokers = random.sample(&[0, 1, 2, 3, 7, 12, 40, 101, 102, 1001, 65_536], count);
        let moved_replicas = if question == Question::Reassign { 3.min(count - 1) } else { 3 };
        let mut topics = vec![
            Topic::generate(MOVED, brokers[..moved_replicas].to_vec(), random),
            Topic::generate(OTHER, random.sample(&brokers[count - 3..], 3), random),
        ];
        if random.one_in(4) {
            topics.push(Topic::generate("clicks.v2", random.sample(&brokers, 3), random));
        }
        let (subject, plan) = if question == Question::Reassign {
            (brokers[count - 1], Plan::generate(&topics[0], brokers[count - 1], random))
        } else {
            (random.pick(&brokers), Plan::empty())
        };
        brokers.sort_unstable();
        let mut case = Case {
            seed,
            fault,
            question,
            subject,
            plan,
            has_elr: random.one_in(2),
            metadata: Metadata::Separate,
            brokers,
            racks: BTreeMap::new(),
            inherited_minimum: None,
            log_dirs: random.pick(&[1, 2]),
            topics,
            bandwidth: random.pick(&[None, None, Some(40 * MB), Some(200 * MB)]),
            small_disk: None,
            set_throttle: None,
            incident: String::new(),
            format: random.pick(fault.formats()),
            gap: None,
            sources: Sources::USUAL,
            mistake: None,
        };
        fault.inject(&mut case, random);
        case.sources = Sources::generate(&case, random);
        case
    }

    pub(super) fn release(&self) -> &'static str {
        match self.metadata {
            Metadata::ZooKeeper => "3.6",
            _ if self.has_elr => "4.4",
            _ => "3.9",
        }
    }

    pub(super) fn voters(&self) -> Vec<u32> {
        match self.metadata {
            Metadata::Separate => vec![9001, 9002, 9003],
            Metadata::Combined(count) => self.brokers[..count].to_vec(),
            Metadata::ZooKeeper => Vec::new(),
        }
    }

    /// The bandwidth that each broker has left for a copy, with the default of `--bandwidth`.
    pub(super) fn spare_bandwidth(&self) -> u64 {
        self.bandwidth.unwrap_or(self.plan.throttle.unwrap_or(0).max(100 * MB))
    }

    pub(super) fn brokers_except(&self, excluded: &[u32]) -> Vec<u32> {
        self.brokers.iter().copied().filter(|broker| !excluded.contains(broker)).collect()
    }
}

impl Topic {
    fn generate(name: &'static str, replicas: Vec<u32>, random: &mut Random) -> Topic {
        Topic {
            name,
            min_isr: replicas.len() - 1,
            replicas,
            weights: (0..random.pick(&[1, 2, 2, 3])).map(|_| random.pick(&[1, 1, 2, 4])).collect(),
            size: random.pick(&[8, 15, 30]) * GB,
            write_rate: random.pick(&[50, 100, 300]) * KB,
        }
    }

    pub(super) fn assignment(&self, partition: usize) -> Vec<u32> {
        let mut replicas = self.replicas.clone();
        replicas.rotate_left(partition % self.replicas.len());
        replicas
    }

    pub(super) fn total_write_rate(&self) -> u64 {
        self.write_rate * self.weights.iter().sum::<u64>()
    }

    pub(super) fn set_total_write_rate(&mut self, rate: u64) {
        self.write_rate = (rate / self.weights.iter().sum::<u64>()).next_multiple_of(KB);
    }
}
