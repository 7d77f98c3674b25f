//! The decision by which a record was lost, and the one by which another run kept it.

use highwater_assessment::assessment::{Measure, OUTAGE_MS};
use highwater_engine::{Event, Fact};
use highwater_protocol::BrokerSet;
use highwater_protocol::leader::effective_min_isr;
use highwater_protocol::produce::Acks;
use highwater_scenario::Timeline;

use super::{Decision, DecisionKind, Question, differ, election, outage, truncation};
use crate::alignment::Alignment;
use crate::faults::is_lost_disk;
use crate::write::{Write, is_append, is_power_loss, is_rejection, lost_only_in, lost_records};

pub(super) fn of_run(run: &Timeline, measure: Measure) -> Option<Decision> {
    let write = Write::of_record(run, lost_records(run.last(), measure).next()?)?;
    // Older records can be lost along with the write that the lowered minimum let in.
    let is_finalized = run.last().kafka() != run.last().initial_kafka();
    let after_finalizing = || {
        by_finalizing(&write).or_else(|| {
            by_finalizing(&Write::of_record(run, lost_records(run.last(), measure).last()?)?)
        })
    };
    early_ack(&write)
        .or_else(|| is_finalized.then(after_finalizing)?)
        .or_else(|| truncation::of_loss(&write))
        .or_else(|| after_ack(&write))
}

/// The decisions of the run that loses less, and of the run that loses more.
pub(super) fn of_change(
    better: &Timeline,
    worse: &Timeline,
    measure: Measure,
) -> Option<[Decision; 2]> {
    let lost = Write::of_record(worse, lost_only_in(worse, better, measure).next()?)?;
    let kept = lost.in_run(better)?;
    // The nearest write of the other run can be one of another flow.
    let acks = |run: &Timeline| (run.acks(), run.weakest_acks());
    if lost.batch.is_traffic() && kept.batch.acks != lost.batch.acks && acks(better) == acks(worse)
    {
        return None;
    }
    let questions = [truncation::of_changed_loss, by_minimum, by_ack, by_copies_or_election];
    questions.into_iter().find_map(|question| differ([better, worse], question(&kept, &lost)?))
}

fn by_minimum(kept: &Write<'_>, lost: &Write<'_>) -> Option<[Decision; 2]> {
    let append = lost.events(is_append).next_back()?;
    let refusal = match kept.events(is_rejection).next() {
        Some(rejection) => {
            Some(Decision::of_minimum(kept, rejection)?.followed_by(Decision::of_retry(kept)))
        }
        // The record can wait behind an earlier one, which the leader rejects or does not commit.
        None if kept.batch.acks == Acks::All => {
            let time = Alignment::new(lost.run, kept.run).in_other(append.at);
            outage::below_minimum(kept.run, kept.batch.partition, &(time..time + OUTAGE_MS))
        }
        None => None,
    };
    let accepted = || Some(Decision::of_minimum(lost, append)?.followed_by(after_ack(lost)));
    Some([refusal?, by_finalizing(lost).or_else(accepted)?])
}

/// The append of a lost record that the leader would have rejected before an upgrade was finalized.
fn by_finalizing(lost: &Write<'_>) -> Option<Decision> {
    let (run, id) = (lost.run, lost.batch.partition);
    let append = lost.events(is_append).next_back().filter(|_| lost.batch.acks == Acks::All)?;
    let is_change = |fact: &Fact| {
        matches!(fact, Fact::InheritedMinIsrLowered { .. } | Fact::ClusterMinIsrSet { .. })
    };
    let change = run.events().rfind(|event| event.id < append.id && is_change(&event.fact))?;
    let Fact::InheritedMinIsrLowered { from: former, .. } = change.fact else { return None };
    let decision = Decision::of_minimum(lost, append)?;
    let DecisionKind::Accepted(isr) = decision.kind else { return None };
    let state = run.state_at(decision.position);
    let minimum =
        effective_min_isr(former.into(), state.registration(id)?.replicas.len(), state.kafka());
    let kind = DecisionKind::AcceptedAfterFinalizing { isr, former };
    (state.inherits_min_isr(id) && isr.size < minimum)
        .then(|| Decision { kind, ..decision }.followed_by(after_ack(lost)))
}

fn by_ack(kept: &Write<'_>, lost: &Write<'_>) -> Option<[Decision; 2]> {
    let early = early_ack(lost).filter(|_| lost.batch.acks < kept.batch.acks)?;
    let retry = Decision::of_retry(kept).filter(|retry| !retry.is_also_in(kept.run, lost.run));
    Some([retry.or_else(|| Decision::of_ack(kept))?, early])
}

fn by_copies_or_election(kept: &Write<'_>, lost: &Write<'_>) -> Option<[Decision; 2]> {
    let loss = after_ack(lost)?;
    let time = Alignment::new(lost.run, kept.run).in_other(lost.run.time_at(loss.position));
    let position = kept.run.position_at(time);
    let state = kept.run.state_at(position);
    let holders = kept.holders(&state);
    if holders.is_empty() {
        return None;
    }
    let other = match loss.kind {
        kind if kind.question() == Question::Election => {
            let leadership =
                election::settled(kept.run, kept.batch.partition, time, kind.brokers())?;
            let mut answer = leadership.kind;
            let is_stale = matches!(answer, DecisionKind::ElectedStale(_));
            if is_stale || leadership.is_also_in(kept.run, lost.run) {
                let leader = answer.brokers().iter().next()?;
                kept.offset_on(&kept.run.state_at(leadership.position), leader)?;
                answer = (is_stale || answer.brokers() == kind.brokers())
                    .then_some(DecisionKind::ElectedWith(leader))?;
            }
            Decision::about(kept, leadership.position, answer)
        }
        kind => {
            let further =
                Some(holders.minus(kind.brokers())).filter(|brokers| !brokers.is_empty())?;
            Decision::about(kept, position, DecisionKind::AlsoOn(further))
        }
    };
    Some([other, loss])
}

/// The ack of a lost record, if `acks=all` would not have given one.
fn early_ack(write: &Write<'_>) -> Option<Decision> {
    let is_early = write.batch.acks != Acks::All && write.batch.committed_at.is_none();
    is_early.then(|| Decision::of_ack(write)).flatten()
}

/// How an acknowledged record was lost: with all of its copies, or by an election while one was left.
fn after_ack(write: &Write<'_>) -> Option<Decision> {
    let run = write.run;
    let verdict = write.batch.lost_in.and_then(|event| run.position_of(event)).unwrap_or(run.len());
    let state = run.state_at(verdict);
    if !write.holders(&state).is_empty() {
        let election = election::leadership(run, write.batch.partition, state.now())?;
        let (DecisionKind::Elected(leader)
        | DecisionKind::ElectedFromElr(leader)
        | DecisionKind::ElectedStale(leader)) = election.kind
        else {
            return None;
        };
        let holders = write.holders(&run.state_at(election.position));
        return (!holders.is_empty() && !holders.contains(leader)).then(|| {
            Decision::about(
                write,
                election.position,
                election::without_record(write, &election, leader),
            )
        });
    }
    let removals = Vec::from_iter(write.removals());
    let brokers: BrokerSet = removals.iter().map(|(broker, _)| *broker).collect();
    let position = run.position_of(removals.last()?.1.id)?;
    let count =
        |is_meant: &dyn Fn(&Event) -> bool| removals.iter().filter(|(_, it)| is_meant(it)).count();
    let by_power = count(&|event| is_power_loss(&event.fact));
    let by_disk =
        count(&|event| matches!(event.fact, Fact::CopyDeleted { .. }) && is_lost_disk(event, run));
    let kind = match (by_power, by_disk) {
        _ if by_power + by_disk < removals.len() => return None,
        (_, 0) => DecisionKind::Unflushed(brokers),
        (0, _) => DecisionKind::DisksLost(brokers),
        _ => DecisionKind::CopiesLost(brokers),
    };
    Some(Decision::about(write, position, kind))
}
