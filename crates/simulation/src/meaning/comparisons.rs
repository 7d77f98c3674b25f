//! What is said about two runs of one script: gain and cost, the headline, and the differences.

use highwater_engine::pair::{MirrorCounts, Pair};
use std::rc::Rc;

use highwater_answers::Moment;
use highwater_answers::changed::Change;
use highwater_answers::compare::{Columns, side_by_side};
use highwater_engine::Fact;
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::verdict::Verdict;
use highwater_phrase::Lang;
use highwater_phrase::outcome::Finding;
use highwater_playground::result::{Effect, RunResult};
use highwater_protocol::lag::Millis;
use highwater_scenario::Difference;
use highwater_scenario::differences::{self, BatchFate, ProduceAnswer};

use super::evidence::Evidence;
use super::results::{self, TOLERANCE_MS, Tally, has_steady_traffic};
use super::state::{State, records};
use super::{Report, histories};

pub(super) fn check(report: &mut Report, before: &Evidence<'_>, now: &Evidence<'_>) {
    let (old, new) = (Measured::of(before), Measured::of(now));
    let (state, change) = (new.state, Rc::new(Change::new(before.run, now.run)));
    for finding in change.findings() {
        report.check(state, &finding, finding_holds(&old, &new, finding));
    }
    for difference in differences::differences(before.run, now.run) {
        report.check(state, &difference, difference_holds([&old, &new], &difference));
    }
    let moment = Moment { timeline: now.run, position: now.run.len() / 4, lang: Lang::En };
    let table = side_by_side(
        moment,
        &[*before.run.settings(), *now.run.settings()],
        &mut Columns::default(),
    );
    histories::check_names(report, state, &table);
    let Some(result) = RunResult::of_change(before.run, now.run, change) else { return };
    for (evidence, side) in
        [now, before].into_iter().zip([&result.now].into_iter().chain(result.before()))
    {
        results::check_side(report, evidence, side);
    }
    let Some([gains, costs]) = result.effects() else { return };
    gains.iter().for_each(|it| report.check(state, &("The gain", it), is_better(&new, &old, *it)));
    costs.iter().for_each(|it| report.check(state, &("The cost", it), is_better(&old, &new, *it)));
    let is_new_loss = old.lost() == 0 && new.lost() > 0;
    report.check(state, &("The costs", &costs), !is_new_loss || costs.contains(&Effect::Loss));
}

/// The end of one run.
struct Measured<'a> {
    evidence: &'a Evidence<'a>,
    state: State<'a>,
    tally: Tally,
}

impl<'a> Measured<'a> {
    fn of(evidence: &'a Evidence<'a>) -> Measured<'a> {
        let state = State(evidence.run.last());
        Measured { evidence, state, tally: Tally::for_clients(evidence) }
    }

    fn count(&self, is_meant: impl Fn(&Fact) -> bool) -> usize {
        self.evidence.events.iter().filter(|it| is_meant(&it.fact)).count()
    }

    /// For how long something holds in the cluster that the clients use.
    fn time(&self, holds: impl Fn(State<'_>) -> bool) -> Millis {
        self.evidence.time(|it| holds(State(it.active())))
    }

    fn without_writes(&self) -> Millis {
        let acks = self.evidence.run.acks();
        self.time(|it| it.data_partitions().any(|id| !it.serves_producer(id, acks)))
    }

    /// For how long a running leader's ISR is below the minimum.
    fn below_minimum(&self) -> Millis {
        self.time(|state| {
            state.data_partitions().any(|id| {
                let isr = state
                    .acting_leader(id)
                    .and_then(|it| Some(it.leadership()?.isr.committed().len()));
                isr.is_some() && isr < state.minimum(id, state.min_insync_replicas(id).into())
            })
        })
    }

    /// The counts of a pair, which `pair::check` compares with the logs.
    fn mirror(&self) -> MirrorCounts {
        self.evidence.run.pair().map(Pair::counts).unwrap_or_default()
    }

    fn failed_over(&self) -> Option<Pair<'a>> {
        self.evidence.run.pair().filter(|it| it.has_failed_over())
    }

    /// The cluster that the clients use.
    fn active(&self) -> State<'a> {
        State(self.evidence.run.last_clusters().active())
    }

    fn lost(&self) -> usize {
        self.failed_over().map_or(self.tally.lost.len(), |_| self.mirror().missing as usize)
    }

    fn has_diverged(&self) -> bool {
        self.evidence.has(|it| {
            matches!(it, Fact::Broken(Verdict::Diverged { .. } | Verdict::TombstoneMissed { .. }))
        })
    }

    fn lost_commits(&self) -> usize {
        self.evidence
            .lost(self.state)
            .iter()
            .filter(|it| self.state.ledger().commit_in(**it).is_some())
            .count()
    }

    fn unprocessed(&self) -> usize {
        if let Some(pair) = self.failed_over() {
            return pair.unprocessed().len();
        }
        let state = self.state;
        let written = state.ledger().batches().filter(|(id, it)| {
            state.is_data(it)
                && matches!(it.outcome, ProduceOutcome::Acked(_))
                && self.evidence.sent.contains_key(id)
        });
        let is_left = |id, record| {
            state.groups().any(|it| it.partitions().any(|it| it == id) && !it.has_applied(record))
        };
        written
            .map(|(_, batch)| records(batch).filter(|it| is_left(batch.partition, *it)).count())
            .sum()
    }

    fn reprocessed(&self) -> usize {
        if self.failed_over().is_some() {
            return self.mirror().repeated as usize;
        }
        self.count(|it| matches!(it, Fact::WorkDone { times: 2, .. }))
    }

    fn may_have_duplicates(&self) -> bool {
        self.mirror().duplicated > 0
            || self.state.ledger().batches().any(|(_, it)| it.appends.len() > 1)
            || self.evidence.has(|it| matches!(it, Fact::EventRelayed { .. }))
    }

    fn replicas(&self) -> Option<usize> {
        self.state
            .data_partitions()
            .filter_map(|id| Some(self.state.registration(id)?.replicas.len()))
            .max()
    }
}

fn lacks_leader(state: State<'_>) -> bool {
    state.data_partitions().any(|id| state.leader(id).is_none_or(|it| !state.leads(it, id)))
}

fn is_better(good: &Measured<'_>, bad: &Measured<'_>, effect: Effect) -> bool {
    let is_less = |measure: &dyn Fn(&Measured<'_>) -> u64| measure(good) < measure(bad);
    let paused = |it: &Measured<'_>| it.tally.pauses(it.state.now()).iter().sum::<Millis>();
    match effect {
        // The loss of a whole log is worse than that of any part.
        Effect::Loss => {
            is_less(&|it| it.lost() as u64)
                || is_less(&|it| super::sizes::size_of(it.state, it.tally.lost.iter().copied()))
                || bad.tally.lost.first().is_some_and(|it| Some(it) < good.tally.lost.first())
        }
        Effect::Divergence => bad.has_diverged() && !good.has_diverged(),
        Effect::Aborted => bad.evidence.has_timed_out_transaction(bad.state),
        Effect::Unprocessed => good.unprocessed() < bad.unprocessed(),
        Effect::LostCommits => good.lost_commits() < bad.lost_commits(),
        Effect::WriteOutage => {
            let is_stopped = bad
                .state
                .data_partitions()
                .any(|id| !bad.state.accepts_writes(id, bad.evidence.run.acks()));
            is_stopped
                || super::sizes::is_overloaded(bad.state)
                || is_less(&|it| it.without_writes())
                    && (!has_steady_traffic(good.evidence)
                        || paused(good) < paused(bad) + TOLERANCE_MS)
        }
        Effect::StoppedPartitions => {
            bad.state.data_partitions().count() > 1 && bad.without_writes() > 0
        }
        Effect::FailedWrites => {
            is_less(&|it| (it.tally.rejected + it.tally.unknown).into())
                || is_less(&|it| it.tally.rejected_bytes)
        }
        Effect::ReadOutage => {
            is_less(&|it| it.time(|it| it.data_partitions().any(|id| !it.serves_consumer(id))))
        }
        Effect::Unreadable => is_less(&|it| it.below_minimum()),
        Effect::Duplicates => bad.may_have_duplicates(),
        Effect::Reprocessed => good.reprocessed() < bad.reprocessed(),
        Effect::Rebalancing => {
            is_less(&|it| it.time(|it| it.groups().any(|it| it.is_rebalancing())))
        }
        Effect::MissingInTarget => is_less(&|it| it.mirror().missing.into()),
        Effect::DuplicatesInTarget => is_less(&|it| it.mirror().duplicated.into()),
        Effect::OnlyInTarget => is_less(&|it| it.mirror().extra.into()),
        Effect::TargetStorage => is_less(&|it| {
            it.evidence
                .run
                .pair()
                .map_or(0, |it| it.target.brokers().iter().map(|it| it.replicas.len() as u64).sum())
        }),
        Effect::Rebuild => is_less(&|it| {
            it.time(|it| {
                it.data_partitions()
                    .filter_map(|id| it.registration(id))
                    .any(|it| it.isr.len() < it.replicas.len())
            })
        }),
        Effect::Storage => good.replicas() < bad.replicas(),
        Effect::AckTime => {
            let [good, bad] =
                [good, bad].map(|it| it.state.0.ledger().ack_latencies().map(|(_, ms)| ms));
            good.zip(bad).any(|(good, bad)| good < bad)
        }
    }
}

fn finding_holds(old: &Measured<'_>, new: &Measured<'_>, finding: Finding) -> bool {
    let (tally, state) = (&new.tally, new.state);
    match finding {
        Finding::NothingLost => {
            new.lost() == 0 && new.mirror().missing == 0 && !lacks_leader(new.active())
        }
        Finding::Lost(count) | Finding::SentLost(count) => count as usize == new.lost(),
        Finding::Aborted(count) => {
            count == 0
                || count <= tally.acknowledged && new.evidence.has_timed_out_transaction(state)
        }
        Finding::BytesLost(bytes) => {
            bytes == super::sizes::size_of(state, tally.lost.iter().copied())
        }
        Finding::BytesRejected(bytes) => bytes == tally.rejected_bytes,
        Finding::BytesUnknown(_) => tally.unknown > 0 || !state.producer_is_idle(),
        Finding::BytesDuplicated(_) => new.may_have_duplicates(),
        Finding::Rejected(count) => count == tally.rejected,
        Finding::Unknown(count) => {
            let pending = state
                .ledger()
                .batches()
                .filter(|(_, it)| state.is_data(it) && it.outcome == ProduceOutcome::Pending);
            count
                == tally.unknown
                    + state.traffic().buffered()
                    + pending.map(|(_, it)| it.count).sum::<u32>()
        }
        Finding::Duplicated(count) => if count > 0 { new } else { old }.may_have_duplicates(),
        Finding::Unprocessed(count) => {
            count as usize == new.unprocessed()
                || state.has_traffic() && (count as usize) < new.unprocessed()
        }
        Finding::Reprocessed(count) => count as usize == new.reprocessed(),
        Finding::Diverged(has) => has == new.has_diverged(),
        Finding::LostCommits(has) => has == (new.lost_commits() > 0),
        Finding::WentOffline(has) => {
            has == new.evidence.has(|it| {
                matches!(
                    *it,
                    Fact::WentOffline { partition, .. }
                        if !state.config().is_internal(partition)
                )
            })
        }
        Finding::EndsWithoutLeader(has) => has == lacks_leader(new.active()),
        Finding::WithoutWrites { now, before } => {
            [now, before] == [new, old].map(Measured::without_writes)
        }
        Finding::WithoutLeader { now, before } => {
            [now, before] == [new, old].map(|it| it.time(lacks_leader))
        }
    }
}

fn difference_holds(runs: [&Measured<'_>; 2], difference: &Difference) -> bool {
    fn both<T: PartialEq>(
        [old, new]: [&Measured<'_>; 2],
        change: &differences::Change<T>,
        holds: impl Fn(&Measured<'_>, &T) -> bool,
    ) -> bool {
        change.before != change.after && holds(old, &change.before) && holds(new, &change.after)
    }
    match difference {
        Difference::End(change) => {
            both(runs, change, |run, end| run.evidence.run.script_end() == end)
        }
        Difference::Fate(name, change) => both(runs, change, |run, fate| {
            let state = run.state;
            let Some(batch) = state.ledger().by_name(name).map(|id| state.0.ledger().batch(id))
            else {
                return *fate == BatchFate::Absent;
            };
            let is_kept = state
                .acting_leader(batch.partition)
                .is_some_and(|leader| records(batch).all(|it| state.holds(leader.broker, it)));
            match fate {
                BatchFate::Kept => is_kept,
                BatchFate::Lost => records(batch).any(|it| run.evidence.lost(state).contains(&it)),
                BatchFate::Elsewhere => !is_kept && !state.holders(batch).is_empty(),
                BatchFate::Absent => state.holders(batch).is_empty(),
            }
        }),
        Difference::Answer(name, change) => both(runs, change, |run, answer| {
            let outcome =
                run.state.ledger().by_name(name).map(|id| run.state.ledger().batch(id).outcome);
            match *answer {
                ProduceAnswer::NotSent => outcome.is_none(),
                ProduceAnswer::Pending => outcome == Some(ProduceOutcome::Pending),
                ProduceAnswer::Acked => matches!(outcome, Some(ProduceOutcome::Acked(_))),
                ProduceAnswer::Refused(error) => outcome == Some(ProduceOutcome::Refused(error)),
                ProduceAnswer::Unknown(error) => outcome == Some(ProduceOutcome::Unknown(error)),
            }
        }),
        Difference::Leader(id, change) => {
            both(runs, change, |run, it| run.state.leader(*id) == *it)
        }
        Difference::LeaderEpoch(id, change) => both(runs, change, |run, epoch| {
            run.state.registration(*id).is_some_and(|it| it.leader_epoch == *epoch)
        }),
        Difference::Isr(id, change) => both(runs, change, |run, it| run.state.isr(*id) == *it),
        Difference::LogEnd(id, broker, change) => {
            both(runs, change, |run, it| run.state.log(*broker, *id).map(|log| log.end()) == *it)
        }
        Difference::HighWatermark(id, broker, change) => both(runs, change, |run, it| {
            run.state.log(*broker, *id).map(|log| log.high_watermark()) == *it
        }),
        Difference::Consumed(change) => {
            both(runs, change, |run, at| run.state.consumer().map(|it| it.position) == *at)
        }
        Difference::Verdicts(change) => both(runs, change, |run, count| {
            run.count(|it| matches!(it, Fact::Broken(it) if it.breaks_a_promise()))
                - run.count(|it| matches!(it, Fact::Restored { .. }))
                == *count as usize
        }),
        Difference::UncleanElections(change) => both(runs, change, |run, count| {
            *count as usize <= run.count(|it| matches!(it, Fact::LeaderElected { .. }))
        }),
    }
}
