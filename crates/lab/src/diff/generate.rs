//! Random cases. A seed decides the settings and the steps; the engine later removes the steps that it rejects.

mod clients;
mod cluster;
pub(super) mod pair;
mod setup;

use std::collections::BTreeSet;

use fastrand::Rng;
use highwater_protocol::KafkaVersion;

use super::case::Case;

const STEPS: usize = 10;

/// Consecutive seeds take these in turn.
const VERSIONS: [&str; 5] = ["2.8", "3.6", "3.9-zookeeper", "3.9", "4.4"];

/// What a case has besides writes, broker failures and admin requests.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Focus {
    Network,
    Producer,
    Transactions,
    Group,
    Controllers,
    Racks,
    Reassignments,
}

impl Focus {
    const ALL: [Focus; 7] = [
        Focus::Network,
        Focus::Producer,
        Focus::Transactions,
        Focus::Group,
        Focus::Controllers,
        Focus::Racks,
        Focus::Reassignments,
    ];
}

/// The versions that cases are generated for.
pub(super) fn versions() -> [KafkaVersion; VERSIONS.len()] {
    VERSIONS.map(|name| KafkaVersion::by_name(name).expect("it is a release"))
}

/// The case of a seed. Any 35 consecutive seeds have each focus on each version.
pub(super) fn generate(seed: u64) -> Case {
    let mut random = Rng::with_seed(seed);
    let kafka = versions()[(seed % VERSIONS.len() as u64) as usize];
    let focus = match Focus::ALL[(seed % Focus::ALL.len() as u64) as usize] {
        // With ZooKeeper the controller can only be disconnected.
        Focus::Controllers if kafka.uses_zookeeper() => Focus::Network,
        focus => focus,
    };
    let mut generator = Generator {
        kafka,
        focus,
        brokers: if matches!(focus, Focus::Racks | Focus::Reassignments) { 4 } else { 3 },
        partitions: random.u8(1..=2),
        racks: Vec::new(),
        random,
        producer: "",
        batches: 0,
        stopped: BTreeSet::new(),
        stopped_controllers: BTreeSet::new(),
        has_failed_over: false,
        members: BTreeSet::new(),
        cut: None,
        transaction: None,
    };
    let mut steps = vec![generator.setup(seed)];
    steps.extend((0..STEPS).map(|_| generator.step()));
    // Recovery shows what the failures did to logs and pending writes.
    steps.extend(generator.stopped_controllers.iter().map(|id| cluster::start_controller(*id)));
    steps.extend(generator.cut.map(|(a, b)| format!("heal {a} {b}")));
    steps.extend(generator.stopped.iter().map(|broker| format!("start {broker}")));
    Case { steps }
}

struct Generator {
    random: Rng,
    kafka: KafkaVersion,
    focus: Focus,
    brokers: u8,
    partitions: u8,
    /// The rack of each broker, if they have racks.
    racks: Vec<char>,
    /// The options of every write outside a transaction, so that they share a producer.
    producer: &'static str,
    batches: u8,
    stopped: BTreeSet<u8>,
    stopped_controllers: BTreeSet<u8>,
    /// Whether `c1` has stopped being the active controller. Its successor can't be predicted.
    has_failed_over: bool,
    members: BTreeSet<u8>,
    cut: Option<(u8, u8)>,
    transaction: Option<u8>,
}

impl Generator {
    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.random.usize(..choices.len())]
    }

    fn partition(&mut self) -> String {
        format!("t-{}", self.pick(&[0, 0, self.partitions - 1]))
    }

    fn step(&mut self) -> String {
        if !self.has_quorum() {
            return self.step_without_quorum();
        }
        match (self.random.u8(..10), self.focus) {
            (0..=2, _) | (7, Focus::Producer) => self.write().1,
            (3..=4, _)
            | (5, Focus::Network | Focus::Producer | Focus::Reassignments)
            | (8, Focus::Producer) => self.broker(),
            (6, _) => self.admin(),
            (_, Focus::Network) => self.network(),
            (_, Focus::Producer) => self.lost_response(),
            (_, Focus::Transactions) => self.transaction(),
            (_, Focus::Group) => self.member(),
            (_, Focus::Controllers) => self.controller(),
            (_, Focus::Racks) => self.rack(),
            (_, Focus::Reassignments) => self.reassignment_with_broker_down(),
        }
    }
}
