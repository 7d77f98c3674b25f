//! What a run may cost. A text, a link or a reader who clicks quickly can ask for more than a page can
//! do or keep; then the run ends with words, and all that happened before stays.
//!
//! Work is counted in steps, weighted by what a step has to look at, and never in time: the same text
//! ends at the same place on every machine.

use highwater_engine::capacity::FastForward;
use highwater_engine::cluster::{Activity, SKIPPED_MAX};
use highwater_engine::config::ClusterConfig;
use highwater_engine::ledger::{COMMITS_MAX, RECORDS_MAX};
use highwater_engine::pair::Clusters;
use highwater_engine::{Cluster, Event, Fact};
use highwater_protocol::lag::Millis;

use crate::condition::Claim;

/// The work of a whole run, from its start through everything that was done to it: some 600 000 steps of
/// three brokers and one partition, 87 000 of 32 brokers and 64 partitions.
pub const WORK_MAX: u32 = 2_000_000;

/// What a step of the smallest cluster costs.
const STEP_MIN: u32 = 3;

/// The longest skip of an `until` or a rebuild: a week. Only a run with sizes skips enough time to get there.
pub(crate) const WAIT_MAX: Millis = 7 * 24 * 3_600_000;

/// The longest time that one `wait` can name: 90 days.
pub(crate) const RUN_MAX: Millis = 90 * 24 * 3_600_000;

/// The most replicas of all partitions together, with those that topics get later: each is drawn.
pub const REPLICAS_MAX: usize = 1_300;

/// How large all kept states of one run may be together, in records of 8 bytes.
const STATES_MAX: usize = 4_000_000;

/// The budget of a run. Each change under a load takes a minute or two of steps, so a large cluster with sizes gets as
/// many steps as a small one, for at most three times the work. A long run gets those steps at any size.
pub(crate) fn work_max(cluster: &Cluster) -> u32 {
    let config = cluster.config();
    let step = match (config.saves_steps(), cluster.has_sizes()) {
        (true, _) => idle_step(config),
        (false, true) => idle_step(config).min(3 * STEP_MIN),
        (false, false) => STEP_MIN,
    };
    WORK_MAX + WORK_MAX / STEP_MIN * (step - STEP_MIN)
}

/// What the next step of a cluster costs. It does not depend on the writes and commits that are complete.
#[must_use]
pub fn step(cluster: &Cluster) -> u32 {
    let (ledger, config) = (cluster.ledger(), cluster.config());
    let size =
        config.brokers.len() + 2 * config.partition_count() + cluster.producer().pending.len();
    // The last stable offset is found by reading the log.
    let scanned = if ledger.has_transactions() {
        ledger.record_count() - cluster.traffic().records
    } else {
        0
    };
    STEP_MIN + size as u32 / 8 + scanned / 256
}

/// What a step costs while the producer waits for nothing.
pub(crate) fn idle_step(config: &ClusterConfig) -> u32 {
    STEP_MIN + (config.brokers.len() + 2 * config.partition_count()) as u32 / 8
}

/// Whether evaluating a claim goes through the records of a run.
pub(crate) fn reads_records(claim: &Claim) -> bool {
    match claim {
        Claim::Compare(_, claim) | Claim::OnTarget(claim) => reads_records(claim),
        Claim::Pending(_)
        | Claim::Acked(_)
        | Claim::Answered(_)
        | Claim::Refused(..)
        | Claim::Unknown(..)
        | Claim::Leader(..)
        | Claim::ElectionDecided(_)
        | Claim::FailoverDone(_)
        | Claim::Isr(..)
        | Claim::IsrHas(..)
        | Claim::IsrSize(..)
        | Claim::MinIsr(..)
        | Claim::MetadataLost
        | Claim::IsrSettled(_)
        | Claim::UnderMinIsr(_)
        | Claim::Leo(..)
        | Claim::Backlog(..)
        | Claim::DiskUsed(..)
        | Claim::FallingBehind(..)
        | Claim::Hw(..)
        | Claim::Up(_)
        | Claim::Down(_)
        | Claim::Fenced(_) => false,
        _ => true,
    }
}

/// What the records cost that were appended in a step: a batch may be written again and again.
pub(crate) fn appended(events: &[Event]) -> u32 {
    let count = |event: &Event| match event.fact {
        Fact::Appended { first: from, end: to, .. } | Fact::Replicated { from, to, .. } => {
            to.0 - from.0
        }
        _ => 0,
    };
    events.iter().map(count).sum()
}

/// How many states as large as this one may be kept of a run in which so many records were appended.
pub(crate) fn states_max(cluster: &Cluster, appended: u32) -> usize {
    /// What a copy of a partition takes, or a batch, beside the records.
    const PART: usize = 40;
    let config = cluster.config();
    let copies = config.brokers.len() * config.partition_count();
    let parts = copies + cluster.ledger().batch_count() as usize;
    STATES_MAX / (appended as usize + PART * parts)
}

/// [`step`] of a run. Only one cluster of a pair takes each step.
pub(crate) fn step_of(clusters: &Clusters) -> u32 {
    step(clusters.source()).max(clusters.pair().map_or(0, |it| step(it.target)))
}

/// Why a run can't continue.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Exhaustion {
    pub limit: RunLimit,
    pub expense: Expense,
}

/// What a run has a limited number of.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RunLimit {
    Records,
    Commits,
    Steps,
}

/// What a run was spending its budget on.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Expense {
    /// Each record of such traffic is played.
    TrafficInRecords,
    /// `fast.forward` restricts skipping.
    Setting,
    /// The run has skipped all the time that it can.
    Length,
    /// This was not steady for long enough to skip time.
    Unsteady(Activity),
    /// The script's own statements and waits.
    Script,
}

/// The limit on records or commits that a run has reached. A run with a load ends before the engine stops that load, so that
/// the last state shows why no time was skipped.
#[inline]
pub(crate) fn reached_limit(clusters: &Clusters) -> Option<RunLimit> {
    let (ledger, traffic) = (clusters.active().ledger(), clusters.active().traffic());
    let written = || ledger.record_count() - ledger.commit_count() + traffic.buffered();
    if traffic.is_full
        || clusters.source().traffic().is_full
        || ledger.has_sizes() && traffic.records > 0 && written() >= RECORDS_MAX
    {
        Some(RunLimit::Records)
    } else {
        (ledger.commit_count() >= COMMITS_MAX).then_some(RunLimit::Commits)
    }
}

impl Exhaustion {
    pub(crate) fn of(clusters: &Clusters) -> Exhaustion {
        let (active, traffic) = (clusters.active(), clusters.active().traffic());
        let limit = reached_limit(clusters).unwrap_or(RunLimit::Steps);
        let expense = if traffic.is_full && !active.has_sizes() || traffic.has_single_records() {
            Expense::TrafficInRecords
        } else if active.config().capacity.fast_forward != FastForward::Full {
            Expense::Setting
        } else if SKIPPED_MAX <= active.now() {
            Expense::Length
        } else {
            clusters.least_steady().map_or(Expense::Script, Expense::Unsteady)
        };
        Exhaustion { limit, expense }
    }
}
