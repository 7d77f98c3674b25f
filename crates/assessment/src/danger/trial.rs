//! A fault played by the engine on a copy of the cluster: what it breaks, and what still works.
//!
//! The run that is asked about is never touched, and nothing is judged here: what is broken is said
//! by the engine's verdicts, what is refused by protocol. Only what the fault makes the difference
//! for is laid to it.

use std::rc::Rc;

use highwater_engine::verdict::Verdict;
use highwater_engine::{Cluster, Event, EventId, PartitionId};
use highwater_protocol::produce::Acks;
use highwater_scenario::budget;

use super::fault::Fault;
use super::injector::FaultInjector;
use super::repair::{RepairOrder, leaderless};

/// How many engine steps a fault gets to come to rest, and again after each step of the repair; in a large cluster
/// [`steps_max`] gives it fewer.
pub const STEPS_MAX: u32 = 5_000;

/// What the faults of one moment may cost together, in the units of [`budget`].
const WORK_MAX: u32 = 20_000_000;

/// How many engine steps each fault gets that is possible in this cluster.
#[must_use]
pub fn steps_max(start: &Cluster) -> u32 {
    let brokers = start.brokers().len() as u32;
    // Each broker can stop in three ways and lose its link to the controller, and to any other broker.
    let faults = brokers * (brokers + 7) / 2;
    (WORK_MAX / faults / budget::step(start)).min(STEPS_MAX)
}

/// Whether a partition takes writes with `acks=all`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Writes {
    /// It does.
    Taken,
    /// It has no leader that acts.
    Offline,
    /// Its leader refuses them.
    Refused,
}

impl Writes {
    /// What a partition does at a moment.
    #[must_use]
    pub fn of(cluster: &Cluster, partition: PartitionId) -> Writes {
        let min_insync = usize::from(cluster.min_insync_replicas(partition));
        match cluster.acting_leader(partition) {
            None => Writes::Offline,
            Some(leader) => match leader.admit_write(Acks::All, min_insync, cluster.kafka()) {
                Ok(()) => Writes::Taken,
                Err(_) => Writes::Refused,
            },
        }
    }
}

/// When a trial is over.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Until {
    /// When the first promise is broken, if any is.
    Broken,
    /// When all has come to rest.
    Rest,
}

/// What came of a fault, or of none.
#[derive(Clone, Debug)]
pub struct Trial {
    /// The cluster at the end, with everything repaired.
    pub end: Cluster,
    /// What happened in it that removed records or broke something.
    pub noted: Vec<Event>,
    /// What each partition did with writes before the fault was mended.
    pub meanwhile: Vec<(PartitionId, Writes)>,
    /// How many engine steps it took.
    pub steps: u32,
    /// Whether it has come to rest at the end.
    pub rested: bool,
    /// Whether another order of the repair violates fewer guarantees.
    pub(super) depends_on_order: bool,
    baseline: Baseline,
}

/// The verdicts that are not attributed to the fault.
#[derive(Clone, Debug)]
struct Baseline {
    /// How many verdicts there were before.
    known: usize,
    /// What is broken without the fault, too.
    anyway: Rc<[Verdict]>,
}

impl Baseline {
    fn new_violations<'a>(
        &self,
        cluster: &'a Cluster,
    ) -> impl Iterator<Item = &'a (EventId, Verdict)> {
        cluster.verdicts().iter().skip(self.known).filter(|(_, verdict)| {
            verdict.breaks_a_promise() && !self.anyway.iter().any(|other| is_same(verdict, other))
        })
    }
}

impl Trial {
    /// Lets the cluster settle and repairs it, without any fault: what is broken then is no fault's doing.
    #[must_use]
    pub fn without_fault(start: &Cluster) -> Trial {
        let baseline = Baseline { known: start.verdicts().len(), anyway: Rc::new([]) };
        let mut injector =
            FaultInjector::new(start.clone(), steps_max(start), Cluster::records_are_quiet);
        injector.settle();
        Trial::repair(injector, &baseline, Until::Rest)
    }

    /// Plays a fault: it happens, the cluster settles, everything is repaired, and it settles again. `quiet` is
    /// what became of the same start without it.
    #[must_use]
    pub fn play(start: &Cluster, quiet: &Trial, fault: Fault, until: Until) -> Trial {
        let anyway = quiet.broken().map(|(_, verdict)| verdict.clone());
        let baseline = Baseline { known: start.verdicts().len(), anyway: anyway.collect() };
        let is_over = |cluster: &Cluster| {
            until == Until::Broken && baseline.new_violations(cluster).next().is_some()
        };
        let is_settled = |cluster: &Cluster| cluster.records_are_quiet() || is_over(cluster);
        let mut injector = FaultInjector::new(start.clone(), steps_max(start), is_settled);
        injector.inject(fault);
        let cluster = &injector.cluster;
        let meanwhile = cluster.partitions().map(|id| (id, Writes::of(cluster, id))).collect();
        let trial = match is_over(cluster) {
            true => Trial::new(injector, &baseline),
            false => Trial::repair(injector, &baseline, until),
        };
        Trial { meanwhile, ..trial }
    }

    /// Repairs the whole cluster. Where the order can matter, the result is that of the worst order.
    fn repair<F: Fn(&Cluster) -> bool + Clone>(
        mut injector: FaultInjector<F>,
        baseline: &Baseline,
        until: Until,
    ) -> Trial {
        injector.repair_controllers();
        let finish = |mut injector: FaultInjector<F>| {
            injector.repair_brokers();
            Trial::new(injector, baseline)
        };
        let orders = RepairOrder::all(&injector.cluster);
        let Some((first, others)) = orders.split_first() else { return finish(injector) };
        let play = |order| {
            let mut injector = injector.clone();
            injector.repair_in_order(order);
            finish(injector)
        };
        let severity = |trial: &Trial| (trial.broken().count(), trial.is_undecided());
        let mut worst = play(first);
        let (mut steps, mut fewest) = (worst.steps, worst.broken().count());
        let step_limit = worst.steps + steps_max(&injector.cluster);
        for order in others {
            if until == Until::Broken && worst.is_dangerous() {
                break;
            } else if step_limit <= steps {
                worst.rested = false;
                break;
            }
            let trial = play(order);
            steps += trial.steps - injector.steps;
            fewest = fewest.min(trial.broken().count());
            if severity(&worst) < severity(&trial) {
                worst = trial;
            }
        }
        Trial { steps, depends_on_order: fewest < worst.broken().count(), ..worst }
    }

    fn new<F>(injector: FaultInjector<F>, baseline: &Baseline) -> Trial {
        let FaultInjector { cluster, evidence, steps, settled, .. } = injector;
        Trial {
            end: cluster,
            noted: evidence,
            meanwhile: Vec::new(),
            steps,
            rested: settled,
            depends_on_order: false,
            baseline: baseline.clone(),
        }
    }

    /// What broke a promise that was kept before, and would be kept without the fault.
    pub fn broken(&self) -> impl Iterator<Item = &(EventId, Verdict)> {
        self.baseline.new_violations(&self.end)
    }

    /// Every verdict that was not there before.
    pub fn new_verdicts(&self) -> impl Iterator<Item = &(EventId, Verdict)> {
        self.end.verdicts().iter().skip(self.baseline.known)
    }

    /// Whether it broke a promise.
    #[must_use]
    pub fn is_dangerous(&self) -> bool {
        self.broken().next().is_some()
    }

    /// Whether more may be lost than the verdicts show: it has not settled, or a partition has no leader.
    pub(super) fn is_undecided(&self) -> bool {
        !self.rested || leaderless(&self.end).next().is_some()
    }
}

/// Whether two verdicts, of two futures, are about the same thing.
fn is_same(a: &Verdict, b: &Verdict) -> bool {
    match (a, b) {
        (Verdict::AckedRecordLost(a), Verdict::AckedRecordLost(b)) => a.batch == b.batch,
        (
            Verdict::ConsumedRecordLost { partition: p, offset: a, .. },
            Verdict::ConsumedRecordLost { partition: q, offset: b, .. },
        )
        | (
            Verdict::Diverged { partition: p, offset: a, .. },
            Verdict::Diverged { partition: q, offset: b, .. },
        ) => (p, a) == (q, b),
        (Verdict::TombstoneMissed { .. }, _) => a == b,
        (Verdict::MetadataLost(_), Verdict::MetadataLost(_)) => true,
        _ => false,
    }
}
