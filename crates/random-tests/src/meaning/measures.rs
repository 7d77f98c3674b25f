//! The measures of a run, taken again from its events, logs and states. An assessment has to have the same values, and
//! must not leave out a harm.

use highwater_assessment::assessment::{
    Assessment, FAR_BEHIND_MS, Measure, Role, Status, WaitsFor, times_differ,
};
use highwater_engine::client::member::GroupConsumer;
use highwater_engine::ledger::{Batch, ProduceOutcome};
use highwater_engine::pair::{MirrorState, Pair};
use highwater_engine::verdict::Verdict;
use highwater_engine::{Cluster, Fact, Node, PartitionId};
use highwater_protocol::RecordId;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::quorum::VoterSet;

use super::evidence::Evidence;
use super::results::Tally;
use super::sizes::{self, amount};
use super::state::{State, records};
use super::times::Times;
use super::waits::ObservedWaits;
use super::{Report, groups, producers};

/// No election, first join of a group or slow fetch explains so long a wait.
const HARMFUL_MS: Millis = 20_000;

/// Whether a value is harm in any run.
pub(super) fn is_harm(measure: Measure, value: u64) -> bool {
    match (measure, measure.role()) {
        (Measure::WithoutWrites | Measure::WithoutReads | Measure::LongestWait, _) => {
            value >= HARMFUL_MS
        }
        // The first write can have waited for an outage, and a rebalance harms only through the waits of records.
        (Measure::AckTime | Measure::Rebalancing, _) | (_, Role::Cost | Role::Context) => false,
        (_, Role::RecordHarm | Role::ServiceHarm) => value > 0,
    }
}

/// The end of one run.
pub(super) struct Measured<'a> {
    pub(super) evidence: &'a Evidence<'a>,
    pub(super) state: State<'a>,
    pub(super) tally: Tally,
    pub(super) times: Times,
    waits: ObservedWaits,
    /// The source of the measures that `waits` only gives bounds for.
    pub(super) stated: Assessment,
}

impl<'a> Measured<'a> {
    pub(super) fn of(evidence: &'a Evidence<'a>) -> Measured<'a> {
        let state = State(evidence.run.last());
        Measured {
            evidence,
            state,
            tally: Tally::for_clients(evidence),
            times: Times::of(evidence.run),
            waits: ObservedWaits::of(evidence.run),
            stated: Assessment::of(evidence.run),
        }
    }

    pub(super) fn check(&self, report: &mut Report, assessment: &Assessment) {
        for measure in Measure::by_importance() {
            let (value, stated) = (self.value(measure), assessment.number(measure));
            let is_right = match measure {
                Measure::AckTime => {
                    stated == 0
                        || self.state.ledger().ack_latencies().any(|(_, time)| time == stated)
                }
                _ => value == stated,
            };
            report.check(self.state, &(measure, stated, "instead of", value), is_right);
            report.check(
                self.state,
                &("No harm by", measure),
                !is_harm(measure, value) || assessment.harm(measure).is_some(),
            );
            if let Some(wait) = assessment.outages(measure).and_then(|outages| outages.waits_for) {
                report.check(
                    self.state,
                    &(measure, wait),
                    self.ends_without(measure) && self.lacks(wait),
                );
            }
        }
        self.check_waits(report, assessment);
        let stall = self.times.longest_stall;
        report.check(
            self.state,
            &("An all-clear after a stall of", stall),
            stall < HARMFUL_MS || assessment.status() != Status::Clear,
        );
    }

    fn check_waits(&self, report: &mut Report, assessment: &Assessment) {
        let waits = &self.waits;
        let (stopped, running) = (&waits.of_stopped_groups, &waits.of_running_groups);
        for (measure, at_least, at_most) in [
            (Measure::LongestWait, waits.at_least, waits.at_most),
            (Measure::MeanWait, 0, waits.at_most),
            (
                Measure::GroupStopped,
                stopped.certain_age.is_some().into(),
                stopped.is_possible.into(),
            ),
            (
                Measure::GroupFallsBehind,
                (running.certain_age >= Some(HARMFUL_MS)).into(),
                running.is_possible.into(),
            ),
            (
                Measure::WithoutReads,
                waits.consumer_stall.saturating_sub(HARMFUL_MS),
                self.state.now(),
            ),
        ] {
            let stated = assessment.number(measure);
            report.check(
                self.state,
                &(measure, stated, "beside", waits),
                (at_least..=at_most).contains(&stated),
            );
        }
    }

    /// Whether what an outage is said to wait for is missing at the end.
    fn lacks(&self, wait: WaitsFor) -> bool {
        let state = self.active();
        let down = Vec::from_iter(
            state
                .brokers()
                .iter()
                .filter(|broker| !broker.is_up())
                .map(|broker| state.node_ids().get(broker.id)),
        );
        let any = |holds: &dyn Fn(PartitionId) -> bool| state.data_partitions().any(holds);
        match wait {
            WaitsFor::Brokers { needed, ids, .. } => {
                usize::from(needed) <= down.len()
                    && ids.iter().flatten().all(|id| down.contains(id))
            }
            WaitsFor::Zone { name, .. } => {
                let (config, rack) = (state.config(), state.config().rack_named(&name));
                state.brokers().iter().all(|it| config.rack_of_broker(it.id) != rack || !it.is_up())
            }
            WaitsFor::Quorum => state.voters().iter().any(|voter| !voter.is_up),
            WaitsFor::Network => state.cut_links().next().is_some(),
            WaitsFor::Controller => state.active_controller().is_none(),
            WaitsFor::Leader => any(&|id| !state.accepts_writes(id, Acks::Leader)),
            WaitsFor::LargerIsr => any(&|id| state.is_below_minimum(id)),
            WaitsFor::Follower => any(&|id| state.cannot_commit(id)),
            WaitsFor::LowerMinimum => any(&|id| {
                state.registration(id).is_some_and(|partition| {
                    partition.replicas.len() < state.min_insync_replicas(id).into()
                })
            }),
            WaitsFor::LowerWriteRate => sizes::is_overloaded(state),
            WaitsFor::FasterLeader => super::producers::has_saturated_leader(state),
            WaitsFor::Connection => any(&|id| state.leader(id).is_some()),
            WaitsFor::Coordinator => state.groups().any(|group| {
                let offsets = group.config().offsets;
                let is_cut_off = |member: &GroupConsumer| {
                    state.brokers().iter().any(|broker| {
                        state.is_cut(Node::Member(member.id.consumer), Node::Broker(broker.id))
                    })
                };
                let leaders =
                    state.brokers().iter().filter(|broker| state.leads(broker.id, offsets));
                !state.accepts_writes(offsets, Acks::All)
                    || leaders.count() > 1
                    || group.members().any(is_cut_off)
            }),
            WaitsFor::Transaction => state.ledger().has_transactions(),
            WaitsFor::RemoteStorage => state.is_remote_storage_down(),
        }
    }

    /// Whether the run ends during an outage of writes, or of reads.
    pub(super) fn ends_without(&self, outage: Measure) -> bool {
        let (state, acks) = (self.active(), self.evidence.run.acks());
        state.data_partitions().any(|id| match outage {
            Measure::WithoutReads => state.read_obstacle(id).is_some(),
            _ => {
                !state.serves_producer(id, acks)
                    || state.silent_broker(id).is_some()
                    || sizes::is_overloaded(state)
            }
        })
    }

    /// The value in the unit of the assessment. A pair's counts are its own, which `pair::check` compares with the logs.
    pub(super) fn value(&self, measure: Measure) -> u64 {
        let (run, state, times) = (self.evidence.run, self.state, &self.times);
        let counts = || run.pair().map(Pair::counts).unwrap_or_default();
        let has_verdict = |state: &Cluster, is_meant: fn(&Verdict) -> bool| {
            u64::from(state.verdicts().iter().any(|(_, verdict)| is_meant(verdict)))
        };
        let is_divergence = |verdict: &Verdict| {
            matches!(verdict, Verdict::Diverged { .. } | Verdict::TombstoneMissed { .. })
        };
        let mirrored = || run.pair().map(|pair| pair.records()).unwrap_or_default().into_iter();

        let missing = || {
            mirrored().filter_map(|mirrored| {
                let bytes = run.pair()?.missing_bytes(&mirrored);
                (bytes > 0 || mirrored.fate.is_missing()).then_some(bytes)
            })
        };
        match measure {
            Measure::Lost if let Some(pair) = self.failed_over() => {
                let target = pair.target;
                let own = target.ledger().batches().filter(|(_, batch)| {
                    State(target).is_data(batch) && pair.origin(batch.first).is_none()
                });
                let lost = own.flat_map(|(id, batch)| {
                    records(batch).zip(0..).filter(move |(_, index)| target.is_lost(id, *index))
                });
                amount(
                    missing().chain(lost.map(|(record, _)| target.ledger().retained_size(record))),
                )
            }
            Measure::Lost => {
                amount(self.tally.lost.iter().map(|record| state.ledger().retained_size(*record)))
            }
            Measure::Aborted => self
                .written(&|state, batch| state.ledger().is_aborted_by_timeout(batch))
                .len() as u64,
            Measure::Diverged => has_verdict(&self.active(), is_divergence)
                .max(run.pair().map_or(0, |pair| has_verdict(pair.target, is_divergence))),
            Measure::ConsumedRecordLost => has_verdict(&self.active(), |verdict| {
                matches!(verdict, Verdict::ConsumedRecordLost { .. })
            }),
            Measure::MetadataLost => {
                let clusters = run.last_clusters();
                clusters
                    .sites()
                    .iter()
                    .map(|site| {
                        has_verdict(clusters.get(*site), |verdict| {
                            matches!(verdict, Verdict::MetadataLost(_))
                        })
                    })
                    .sum()
            }
            Measure::QuorumLost => {
                let voters = || state.voters().iter().map(|node| &node.voter);
                let survivors =
                    |set: VoterSet| voters().filter(|voter| set.has(voter.id, voter.disk)).count();
                u64::from(
                    voters().count() > 0
                        && voters()
                            .all(|voter| 2 * survivors(voter.voters) <= voter.voters.ids().len()),
                )
            }
            Measure::KeyOrderBroken => has_verdict(&self.active(), |verdict| {
                matches!(verdict, Verdict::KeyOrderBroken { .. })
            }),
            Measure::TransactionEndedEarly => has_verdict(&self.active(), |verdict| {
                matches!(verdict, Verdict::TransactionEndedEarly { .. })
            }),
            Measure::Rejected => amount(
                self.written(&|_, batch| matches!(batch.outcome, ProduceOutcome::Refused(_))),
            ),
            Measure::Unknown if run.is_live() => amount(
                self.written(&|_, batch| matches!(batch.outcome, ProduceOutcome::Unknown(_))),
            ),
            Measure::Unknown => {
                let batched = self.written(&|_, batch| {
                    matches!(batch.outcome, ProduceOutcome::Unknown(_) | ProduceOutcome::Pending)
                });
                let traffic = self.active().0.traffic();
                match batched.iter().sum::<u64>() + traffic.buffered_bytes() {
                    0 => batched.len() as u64 + u64::from(traffic.buffered()),
                    bytes => bytes,
                }
            }
            Measure::Duplicated => duplicates(self.active()),
            Measure::WithoutWrites => times.with_stopped(1),
            Measure::StoppedPartitions => {
                let lasts = |count: &u64| {
                    times.with_stopped(*count) >= (times.with_stopped(1) / 2).max(1_000)
                };
                times
                    .stopped
                    .keys()
                    .copied()
                    .rfind(lasts)
                    .filter(|_| self.active().data_partitions().count() > 1)
                    .unwrap_or(0)
            }
            Measure::WithoutLeader => times.without_leader,
            Measure::WithoutReads => times.without_reads,
            Measure::ReadDelay => {
                let weak =
                    self.active().0.ledger().batches().filter(|(_, batch)| batch.acks != Acks::All);
                let delays =
                    weak.filter_map(|(_, batch)| match (batch.outcome, batch.committed_at) {
                        (ProduceOutcome::Acked(acked), Some(committed)) => {
                            committed.checked_sub(acked)
                        }
                        _ => None,
                    });
                let outage = if run.acks() == Acks::All {
                    times.without_leader
                } else {
                    times.without_reads.max(times.with_stopped(1))
                };
                delays
                    .filter(|delay| *delay > outage && times_differ(*delay, outage))
                    .max()
                    .unwrap_or(0)
            }
            Measure::MirrorFallsBehind => u64::from(run.pair().is_some_and(|pair| {
                pair.slow_mirror().is_some() || pair.time_to_catch_up() > Some(FAR_BEHIND_MS)
            })),
            Measure::MirrorStopped => u64::from(
                counts().lag > 0
                    && run.pair().is_some_and(|pair| pair.state() != MirrorState::Copying),
            ),
            Measure::LongestWait
            | Measure::MeanWait
            | Measure::GroupFallsBehind
            | Measure::GroupStopped => self.stated.number(measure),
            Measure::AbortedProcessed => groups::aborted(self.active()),
            Measure::DeadLettered => groups::dead_letters(self.active()),
            Measure::OneSided => groups::abandoned_events(self.active()),
            Measure::HeldAtGate => {
                self.active().publisher().held.iter().map(|write| u64::from(write.count)).sum()
            }
            Measure::Storage => replicas(state),
            Measure::WithFewerCopies => u64::from(state.has_sizes()) * times.fewer_copies,
            Measure::EndsWithFewerCopies => u64::from(
                state.has_sizes()
                    && self.active().data_partitions().any(|id| self.active().lacks_copies(id)),
            ),
            Measure::MissingInTarget => amount(missing()),
            Measure::DuplicatedInTarget => {
                run.pair().map_or(0, |pair| duplicates(State(pair.target)))
            }
            Measure::OnlyInTarget => amount(
                mirrored()
                    .filter(|mirrored| mirrored.is_extra)
                    .map(|mirrored| state.ledger().size_of(mirrored.record)),
            ),
            Measure::TargetStorage => {
                run.clusters_at(0).pair().map_or(0, |pair| replicas(State(pair.target)))
            }
            Measure::Unprocessed => {
                amount(groups::skipped(self.evidence, state, self.failed_over()))
            }
            Measure::Reprocessed => groups::reprocessed(state, self.failed_over()),
            Measure::LostCommits if self.failed_over().is_some() => 0,
            Measure::LostCommits => {
                let is_commit = |record: &&RecordId| {
                    state
                        .batch_of(**record)
                        .is_some_and(|batch| state.config().is_internal(batch.partition))
                };
                self.evidence.lost(state).iter().filter(is_commit).count() as u64
            }
            Measure::Rebalancing => times.rebalancing,
            Measure::AckTime => self.ack_times()[0],
            Measure::WriteRateDrop
            | Measure::Expired
            | Measure::NeverSent
            | Measure::Blocked
            | Measure::SourceWait
            | Measure::SendTimeouts => producers::value(run, measure),
            Measure::Acknowledged
            | Measure::Keys
            | Measure::InSource
            | Measure::LagRecords
            | Measure::LagTime
            | Measure::AchievedRate
            | Measure::OfferedRate
            | Measure::Waiting
            | Measure::AckP50
            | Measure::AckP99
            | Measure::DiskUsed
            | Measure::PeakDiskUsed
            | Measure::Replicated
            | Measure::BetweenRacks
            | Measure::MirrorLag
            | Measure::MissingTime
            | Measure::Skipped
            | Measure::Backlog
            | Measure::Lag => {
                unreachable!("{measure:?} is not judged")
            }
        }
    }

    /// The first, the median and the longest time to acknowledge.
    pub(super) fn ack_times(&self) -> [Millis; 3] {
        let mut times = Vec::from_iter(self.state.ledger().ack_latencies().map(|(_, time)| time));
        let first = times.first().copied();
        times.sort_unstable();
        [first, times.get(times.len().saturating_sub(1) / 2).copied(), times.last().copied()]
            .map(Option::unwrap_or_default)
    }

    pub(super) fn count(&self, is_meant: impl Fn(&Fact) -> bool) -> usize {
        self.evidence.events.iter().filter(|event| is_meant(&event.fact)).count()
    }

    pub(super) fn failed_over(&self) -> Option<Pair<'a>> {
        self.evidence.run.pair().filter(|pair| pair.has_failed_over())
    }

    /// The cluster that the clients use.
    fn active(&self) -> State<'a> {
        State(self.evidence.run.last_clusters().active())
    }

    /// The size of each record in such batches of the producer.
    fn written(&self, is_meant: &dyn Fn(State<'_>, &Batch) -> bool) -> Vec<u64> {
        let clusters =
            [self.state].into_iter().chain(self.failed_over().map(|pair| State(pair.target)));
        let sizes = clusters.flat_map(|state| {
            let ledger = state.0.ledger();
            let batches = ledger.batches().filter(move |(id, batch)| {
                !ledger.is_external(*id) && state.is_data(batch) && is_meant(state, batch)
            });
            batches.flat_map(|(_, batch)| records(batch)).map(|record| ledger.size_of(record))
        });
        sizes.collect()
    }
}

fn duplicates(state: State<'_>) -> u64 {
    let repeated = state.data_partitions().flat_map(|id| state.duplicated_records(id));
    amount(repeated.map(|record| state.ledger().size_of(record)))
}

fn replicas(state: State<'_>) -> u64 {
    state
        .data_partitions()
        .filter_map(|id| Some(state.registration(id)?.replicas.len() as u64))
        .max()
        .unwrap_or(0)
}
