//! What the clients experienced in a run, and whether that is harm. Every output reads its judgement from here.

mod consumer_wording;
mod effects;
mod ending;
mod latency;
mod measures;
mod name;
mod outage;
mod outage_wording;
mod producer;
mod setup;
mod value;
mod waits;
mod wording;

use std::rc::Rc;

use highwater_engine::pair::{Clusters, MirrorState};
use highwater_engine::start::ConfigError;
use highwater_engine::verdict::Verdict;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_scenario::model::Scenario;
use highwater_scenario::outcome::{LostLogs, MetadataOutcome, timed_out, user_partitions};
use highwater_scenario::timeline::Faults;
use highwater_scenario::{Completion, DeviationKind, RunOutcome, Settings, Timeline};
use serde::{Deserialize, Serialize};

use effects::Effects;
pub use ending::Ending;
use latency::{exceeds, first_ack, read_delay};
pub use measures::{Harm, Measure, Role};
pub use outage::{Outages, WaitsFor, outage_periods};
pub use producer::Partitioning;
pub use setup::{SetupSummary, slider_position, target_position};
pub(crate) use value::wait_time;
pub use value::{Unit, Value, coarse_duration, short_duration, times_differ};
use waits::ReaderWaits;
pub use waits::{GROWING_WAIT_MS, LONG_WAIT_MS};
pub use wording::{Details, RecordsResult, ResultLine, Severity};

/// A shorter pause of writes or reads does not count as an outage.
pub const OUTAGE_MS: Millis = 1_000;
/// Clearly more than one election takes.
pub const LONG_OUTAGE_MS: Millis = 20_000;
/// More than a restart leaves MirrorMaker behind a load.
pub const FAR_BEHIND_MS: Millis = 120_000;
/// A time to acknowledge that no healthy cluster has.
pub const SLOW_ACK_MS: Millis = 250;

/// The judgement of a run. It needs no frames or events, so a run that nobody watches gets the same one.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Assessment {
    /// The counts and times. After a failover they follow the clients to the target.
    pub outcome: RunOutcome,
    pub setup: SetupSummary,
    pub faults: Faults,
    /// Whether a step or a user's action did not apply, which makes it a different failure.
    pub is_partial: bool,
    /// Whether the clients are still at work, so that a backlog or a write in flight is no harm.
    pub is_live: bool,
    pub writes: Outages,
    pub reads: Outages,
    /// Whether no write was under way during the outages, as in a script that writes before and after them.
    pub is_producer_idle: bool,
    /// The time without reads in which writes worked.
    without_reads_only: Millis,
    /// The time without reads that is due to transactions of an ordinary length.
    short_transactions: Millis,
    pub(crate) waits: ReaderWaits,
    effects: Effects,
    pub(crate) ends_in_rebalance: bool,
    /// Whether a follower still copies a log, or a broker still recovers one.
    ends_in_copy: bool,
    /// How many partitions the users' topics have.
    pub partitions: u32,
    /// How many partitions were without writes; `None` if there is only one.
    stopped_partitions: Option<u32>,
    /// How the traffic chooses among several partitions.
    pub partitioning: Option<Partitioning>,
    /// Whether a leader that was alone in its ISR would acknowledge writes.
    pub writes_one_copy: bool,
    /// The records that the producer gave up, and that may have been written.
    pub timed_out: u64,
    /// The bytes that wait for their acks only because a simulated record stands for many batches.
    acked_meanwhile: u64,
    /// Whether whole logs were lost. A script without traffic writes too few records to say so.
    pub lost_logs: LostLogs,
    /// Whether the controller has counted an unclean election.
    pub has_unclean_election: bool,
    /// Whether a lost record was sent with `acks=0`.
    pub loses_without_ack: bool,
    /// The time to acknowledge the first record, which is usually written before any fault.
    pub first_ack: Option<Millis>,
    /// What the producer's own batches add to the time to acknowledge on a healthy cluster, which is no harm.
    pub usual_wait: Millis,
    /// The longest time from an ack to the commit, or 0 if the outages explain it. `None` if every ack waits for the commit.
    pub(crate) read_delay: Option<Millis>,
    has_lost_quorum: bool,

    has_stopped_mirror: bool,
    has_slow_mirror: bool,

    loses_consumed_record: bool,
    breaks_key_order: bool,
    breaks_transaction: bool,
}

/// What a run shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Status {
    /// It has this harm, and no worse one.
    Harmed(Harm),
    Undecided(Undecided),
    Clear,
}

/// Why a run does not show that every record is kept.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Undecided {
    EndedEarly,
    StepsSkipped,
    /// A loss shows only once there is a leader.
    NoLeader,
    /// The clients have failed over, and records are still on their way to the target.
    AwaitsMirror,
    /// No write of the traffic succeeded, which leaves nothing to lose.
    NothingWritten,
    /// Controllers that lack committed metadata can win an election, or could have won one.
    DependsOnTiming,
    /// No controller has all of the committed metadata, which shows at the next election.
    NoMetadataCopy,
}

impl Assessment {
    /// The assessment of a whole run.
    #[must_use]
    pub fn of(run: &Timeline) -> Assessment {
        Assessment::with_outcome(run, run.outcome())
    }

    /// The assessment of a whole run, for a caller that has [`Timeline::outcome`] already.
    #[must_use]
    pub fn with_outcome(run: &Timeline, outcome: RunOutcome) -> Assessment {
        Assessment::of_state(run, run.last_clusters(), outcome, run.is_live())
    }

    /// The assessment of a run up to a position.
    #[must_use]
    pub fn at(run: &Timeline, position: usize) -> Assessment {
        if position >= run.len() {
            return Assessment::of(run);
        }
        let mut outcome = run.score_at(position);
        outcome.went_offline = run.went_offline_by(position);
        Assessment::of_state(run, &run.clusters_at(position), outcome, true)
    }

    /// Plays a scenario for its assessment alone.
    ///
    /// # Errors
    /// If the scenario and settings describe no valid cluster.
    pub fn play(scenario: &Rc<Scenario>, settings: Settings) -> Result<Assessment, ConfigError> {
        Ok(Assessment::of(&Timeline::run_to_end(Rc::clone(scenario), settings)?))
    }

    fn of_state(
        run: &Timeline,
        clusters: &Clusters,
        outcome: RunOutcome,
        is_live: bool,
    ) -> Assessment {
        let (outcome, setup) = (outcome.for_clients(), SetupSummary::of(run, run.settings()));
        let (source, active) = (clusters.source(), clusters.active());
        let periods = Vec::from_iter(run.service(active.now()));
        // A script without traffic does not wait, so any period counts.
        let least_time = if run.is_live() { OUTAGE_MS } else { 1 };
        let has_verdict = |is_meant: fn(&Verdict) -> bool| {
            active.verdicts().iter().any(|(_, verdict)| is_meant(verdict))
        };
        let (has_loss, goes_on) = (outcome.lost > 0, !clusters.has_lost_metadata());
        Assessment {
            outcome,
            setup,
            faults: run.faults(),
            is_partial: run
                .deviations()
                .any(|deviation| !matches!(deviation.kind, DeviationKind::Overridden(_)))
                || run.skipped_user_actions().next().is_some(),
            is_live,
            writes: Outages::of(
                run,
                &periods,
                (|service| service.write_outage, |service| service.write_repair),
                WaitsFor::of_writes(active, setup.acks).filter(|_| goes_on),
            ),
            reads: Outages::of(
                run,
                &periods,
                (|service| service.read_outage, |service| service.read_repair),
                if goes_on { WaitsFor::of_reads(active, &periods) } else { None },
            ),
            is_producer_idle: !run.is_live()
                && [source, active].iter().all(|it| outage::is_producer_idle(it, &periods)),
            without_reads_only: outage::time(&periods, &|service| {
                service.read_outage.is_some() && service.write_outage.is_none()
            }),
            short_transactions: outage::short_transactions(&periods),
            waits: ReaderWaits::of(clusters, is_live),
            effects: Effects::of(active, &outcome),
            ends_in_rebalance: active.groups().any(|group| group.is_rebalancing()),
            ends_in_copy: active.has_follower_behind() || active.is_rebuilding(),
            partitions: user_partitions(active).count() as u32,
            stopped_partitions: user_partitions(active)
                .nth(1)
                .map(|_| outage::stopped_partitions(&periods)),
            partitioning: Partitioning::of(active),
            writes_one_copy: outage::time(&periods, &|service| service.writes_one_copy)
                >= least_time,
            acked_meanwhile: clusters.active().bytes_acked_meanwhile(),
            timed_out: timed_out(source) + clusters.pair().map_or(0, |pair| timed_out(pair.target)),
            lost_logs: if has_loss && run.is_live() && !outcome.has_failed_over() {
                LostLogs::of(source)
            } else {
                LostLogs::None
            },
            has_unclean_election: source.counters().unclean_elections > 0,
            loses_without_ack: has_loss && loses_without_ack(clusters),
            first_ack: first_ack(source),
            usual_wait: active.traffic().usual_wait(),
            read_delay: read_delay(active, &outcome, setup.acks),
            has_lost_quorum: active.has_lost_quorum(),

            has_slow_mirror: clusters.pair().is_some_and(|pair| {
                pair.slow_mirror().is_some() || pair.time_to_catch_up() > Some(FAR_BEHIND_MS)
            }),

            has_stopped_mirror: outcome.mirror.is_some_and(|target| target.lag > 0)
                && clusters.pair().is_some_and(|pair| pair.state() != MirrorState::Copying),
            loses_consumed_record: has_verdict(|verdict| {
                matches!(verdict, Verdict::ConsumedRecordLost { .. })
            }),
            breaks_key_order: has_verdict(|verdict| {
                matches!(verdict, Verdict::KeyOrderBroken { .. })
            }),
            breaks_transaction: has_verdict(|verdict| {
                matches!(verdict, Verdict::TransactionEndedEarly { .. })
            }),
        }
    }

    /// A run with an outage is harmed, even if [`Assessment::undecided`] leaves the fate of its records open.
    #[must_use]
    pub fn status(&self) -> Status {
        match Measure::ALL.iter().filter_map(|measure| self.harm(*measure)).max() {
            Some(harm) => Status::Harmed(harm),
            None => self.undecided().map_or(Status::Clear, Status::Undecided),
        }
    }

    /// The measures that show one kind of harm, the most important first.
    pub fn harms(&self, kind: Harm) -> impl Iterator<Item = Measure> {
        Measure::by_importance().filter(move |measure| self.harm(*measure) == Some(kind))
    }

    /// The harm to explain and to prevent. A pause of writes that has ended gives way to a script's failed write,
    /// to the application's own duplicates, and to a much longer wait of consumers.
    #[must_use]
    pub fn worst_harm(&self) -> Option<Measure> {
        let first = self.harms(Harm::Records).chain(self.harms(Harm::Service)).next()?;
        if first != Measure::WithoutWrites || self.writes.waits_for.is_some() {
            return Some(first);
        }
        // The producer of a script is idle for most of an outage.
        if !self.is_live && self.harm(Measure::Rejected).is_some() {
            return Some(Measure::Rejected);
        }
        if self.effects.is_resent {
            return Some(Measure::Duplicated);
        }
        if self.blocks_mainly_reads() {
            return Some(Measure::WithoutReads);
        }
        let waits_longer = self.number(Measure::LongestWait) > 2 * self.outcome.without_writes;
        let delay = if waits_longer { self.group_delay() } else { self.stalled_group() };
        delay.or(Some(first))
    }

    /// Why the run may lose more than it shows.
    #[must_use]
    pub fn undecided(&self) -> Option<Undecided> {
        let RunOutcome { completion, ends_without_leader, mirror, metadata, .. } = self.outcome;
        if completion == Completion::EndedEarly {
            Some(Undecided::EndedEarly)
        } else if completion == Completion::Deviated || self.is_partial {
            Some(Undecided::StepsSkipped)
        } else if metadata == Some(MetadataOutcome::DependsOnTiming) {
            Some(Undecided::DependsOnTiming)
        } else if metadata == Some(MetadataOutcome::NoCopy) {
            Some(Undecided::NoMetadataCopy)
        } else if self.loses_metadata() {
            None
        } else if ends_without_leader || mirror.is_some_and(|target| target.ends_without_leader) {
            Some(Undecided::NoLeader)
        } else if mirror.is_some_and(|target| target.failover.is_some() && target.lag > 0) {
            Some(Undecided::AwaitsMirror)
        } else {
            self.never_writes().then_some(Undecided::NothingWritten)
        }
    }

    /// Whether the run has ended with the loss of the cluster metadata.
    #[must_use]
    pub fn loses_metadata(&self) -> bool {
        matches!(self.outcome.metadata, Some(MetadataOutcome::Lost | MetadataOutcome::LostInRace))
    }

    /// Whether the same script can keep the cluster metadata or lose it, whichever this run did.
    #[must_use]
    pub fn depends_on_timing(&self) -> bool {
        matches!(
            self.outcome.metadata,
            Some(MetadataOutcome::DependsOnTiming | MetadataOutcome::LostInRace)
        )
    }

    #[must_use]
    pub fn harms_records(&self) -> bool {
        self.harms(Harm::Records).next().is_some()
    }

    /// Whether the run shows that the whole failure harms no record. It can still have an outage.
    #[must_use]
    pub fn keeps_records(&self) -> bool {
        !self.harms_records() && self.undecided().is_none()
    }

    /// The time in which consumers got no new records, because none could be written or because they could not read them.
    pub(crate) fn without_new_records(&self) -> Millis {
        self.outcome.without_writes + self.without_reads_only
    }

    /// Whether the outage of reads says something that the outage of writes does not.
    fn reads_add_to_writes(&self) -> bool {
        self.blocks_mainly_reads()
            || exceeds(self.without_new_records(), self.outcome.without_writes)
    }

    /// Whether records wait for a reader for longer than outages and slow replication explain, or it still has a lag.
    pub(crate) fn wait_adds_to_outages(&self) -> bool {
        let replication = self.slow_ack().and(self.outcome.ack_latency_p99).max(self.read_delay);
        let explained = self.without_new_records().max(replication.unwrap_or(0));
        let after_commit = self.waits.after_commit;
        if after_commit >= LONG_WAIT_MS && exceeds(after_commit, self.without_reads_only) {
            return true;
        }
        self.waits.slowest.is_some_and(|slowest| {
            // A record also waits for the producer's backoff, and for a fetch over the slow link.
            slowest.has_lag() || exceeds(slowest.longest, explained + explained / 4)
        })
    }

    /// The measure that shows a group to be stopped or behind at the end.
    #[must_use]
    pub fn stalled_group(&self) -> Option<Measure> {
        [Measure::GroupStopped, Measure::GroupFallsBehind]
            .into_iter()
            .find(|measure| self.harm(*measure).is_some())
    }

    /// The measure that shows a harmful wait for a group, unless the outages describe that wait.
    #[must_use]
    pub fn group_delay(&self) -> Option<Measure> {
        let wait = Measure::LongestWait;
        let has_long_wait =
            self.outcome.lag.is_some() && self.harm(wait).is_some() && !self.repeats_another(wait);
        self.stalled_group().or(has_long_wait.then_some(wait))
    }

    /// Whether the outage of reads is worse than that of writes.
    #[must_use]
    pub fn blocks_mainly_reads(&self) -> bool {
        let RunOutcome { without_reads, without_writes, .. } = self.outcome;
        self.harm(Measure::WithoutReads).is_some()
            && self.writes.waits_for.is_none()
            && (self.harm(Measure::WithoutWrites).is_none()
                || self.reads.waits_for.is_some()
                || exceeds(without_reads, without_writes))
    }

    /// What the outage waits for, if the run ends during one.
    #[must_use]
    pub fn waits_for(&self) -> Option<WaitsFor> {
        self.writes.waits_for.or(self.reads.waits_for)
    }

    /// Whether an outage does not end by itself.
    #[must_use]
    pub fn needs_repair(&self) -> bool {
        self.waits_for().or(self.writes.ending.repair()).or(self.reads.ending.repair()).is_some()
    }

    /// Whether no write of the traffic succeeded.
    #[must_use]
    pub fn never_writes(&self) -> bool {
        self.is_live && self.outcome.acknowledged == 0 && self.outcome.without_writes >= OUTAGE_MS
    }

    /// Whether a failover lost nothing. That depends on its moment, because no ack waits for the mirror.
    #[must_use]
    pub fn fails_over_without_loss(&self) -> bool {
        self.outcome.has_failed_over() && self.outcome.lost == 0 && self.undecided().is_none()
    }
}

/// The assessment of an outcome whose run is not known.
impl From<RunOutcome> for Assessment {
    fn from(outcome: RunOutcome) -> Assessment {
        let waits_for = outcome.ends_without_leader.then_some(WaitsFor::Leader);
        Assessment {
            outcome,
            writes: Outages { waits_for, ..Outages::default() },
            first_ack: outcome.ack_latency_p50,
            ..Assessment::default()
        }
    }
}

fn loses_without_ack(clusters: &Clusters) -> bool {
    let (active, ledger) = (clusters.active(), clusters.source().ledger());
    let is_lost_there = active.ledger().batches().any(|(id, batch)| {
        batch.acks == Acks::None && (0..batch.count).any(|index| active.is_lost(id, index))
    });
    let mirrored = clusters.pair().filter(|pair| pair.has_failed_over()).map(|pair| pair.records());
    let missing = mirrored.into_iter().flatten().filter(|mirrored| mirrored.fate.is_missing());
    is_lost_there
        || missing
            .filter_map(|missing| ledger.batch_of(missing.record))
            .any(|(id, _)| ledger.batch(id).acks == Acks::None)
}
