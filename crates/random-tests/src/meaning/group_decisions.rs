//! A group's decision is checked against the state at its position, and against what became of its record.

use highwater_engine::application::Safeguard;
use highwater_engine::capacity::Limit;
use highwater_engine::consumer::LogEdge;
use highwater_engine::group::CommitTime;
use highwater_engine::host::HostAction;
use highwater_engine::{Fact, Node, Stop};
use highwater_protocol::group::MemberGone;
use highwater_storyboard::cause::{Decision, GroupDecision};

use super::causes::has_isr;
use super::evidence::Evidence;
use super::state::State;

pub(super) fn was_made(
    evidence: &Evidence<'_>,
    decision: &Decision,
    kind: GroupDecision,
) -> Option<bool> {
    let (cluster, end) = (evidence.run.state_at(decision.position), State(evidence.run.last()));
    let (state, id) = (State(&cluster), decision.partition);
    if let GroupDecision::FetchedFromFormerLeader(broker) = kind {
        return Some(
            state.leader(id) != Some(broker)
                && state.is_cut(Node::Broker(broker), Node::Controller),
        );
    }
    let name = decision.group.as_ref().unwrap_or(cluster.groups().next()?.name());
    let (group, at_end) = (cluster.group_named(name)?, end.0.group_named(name)?);
    let config = group.config();
    let record = decision.record.as_ref().and_then(|name| end.record_named(name));
    let times = record.map(|record| group.times_done(record));
    let is_repeated = times.map(|times| times >= 2 || at_end.repeated_bytes() > 0);
    let member = |consumer| group.members().find(|member| member.id.consumer == consumer);
    let others_with_lag = |consumer| {
        let others = member(consumer)?.reading.iter().filter(|(other, _)| **other != id);
        Some(others.filter(|(other, _)| group.lag(**other).is_some_and(|lag| lag > 0)).count())
    };
    let is_busy =
        |consumer| Some(!member(consumer)?.work.is_empty() || group.read_limit(id).is_some());
    let is_gone = |member, why| evidence.has(|fact| *fact == Fact::MemberGone { member, why });
    let has = |safeguard| at_end.application().get(safeguard) == Some(true);
    Some(match kind {
        GroupDecision::CommittedEarly(_) => config.commit() == CommitTime::Before && (times? == 0 || at_end.missed_bytes(record?) > 0),
        GroupDecision::AutoCommitted(_) => config.commit() == CommitTime::Auto && times? == 0,
        GroupDecision::CommittedAfterProcessing(_) => {
            config.commit() != CommitTime::Before && times? == 1
        }
        GroupDecision::NotCommitted(_)
        | GroupDecision::AppliedAgain(_)
        | GroupDecision::AppliedLate(_) => times? >= 2,
        GroupDecision::CrashedBeforeCommit(consumer) => {
            is_repeated? && evidence.has(|fact| matches!(*fact, Fact::MemberStopped { member, how } if member == consumer && how != Stop::Clean))
        }
        GroupDecision::PolledTooLate(consumer) => {
            is_repeated? && is_gone(consumer, MemberGone::PolledTooLate)
        }
        GroupDecision::SkippedByInbox(_) => group.results().deduplicated.contains(&record?),
        GroupDecision::DiscardedLate(_) => group.results().discarded.contains(&record?),
        GroupDecision::ResetToLatest => {
            config.reset == LogEdge::Latest && !at_end.has_applied(record?)
        }
        GroupDecision::ResetToEarliest => {
            config.reset == LogEdge::Earliest && evidence.fetched.contains(&record?)
        }
        GroupDecision::ResetAfterDeletion => {
            config.reset == LogEdge::Latest
                && times? == 0
                && evidence
                    .has(|fact| matches!(fact, Fact::PositionReset { from, to, .. } if from < to))
        }
        GroupDecision::Overloaded(consumer) => {
            others_with_lag(consumer)? == 0 && is_busy(consumer)?
        }
        GroupDecision::ReadSeveral { member: consumer, partitions } => {
            others_with_lag(consumer)? + 1 == partitions && is_busy(consumer)?
        }
        GroupDecision::BrokerTooSlow(broker) => {
            let limits = [Limit::NetworkSpeed, Limit::DiskSpeed];
            state.leader(id)? == broker && limits.iter().any(|limit| state.hosts().limit(broker, *limit).is_some())
        }
        GroupDecision::PollsTooSlowly(consumer) => {
            (config.each + member(consumer)?.slow) * 500 > config.max_poll_interval
        }
        GroupDecision::Paused(consumer) => member(consumer)?.reading.get(&id)?.is_paused,
        GroupDecision::Sought(consumer) => evidence
            .has(|fact| matches!(*fact, Fact::PositionSet { member, .. } if member == consumer)),
        GroupDecision::CommittedInTime(consumer) => !is_gone(consumer, MemberGone::PolledTooLate),
        GroupDecision::TookOver(consumer) => member(consumer)?.reading.get(&id).is_some(),
        GroupDecision::CutOff(consumer) => {
            state.is_cut(Node::Member(consumer), Node::Broker(state.leader(id)?))
        }
        GroupDecision::DidNotBlock(_) => config.commit() == CommitTime::Auto,
        GroupDecision::NotReset(_) => config.never_resets,
        GroupDecision::DeletedUnread => {
            times? == 0
                && evidence
                    .deleted_in(state, id)
                    .iter()
                    .any(|(deleted, _)| Some(*deleted) == record)
        }
        GroupDecision::ExitedOnFailure(_) | GroupDecision::KeptRetrying(_) => {
            config.poison.at.is_some() && !at_end.has_applied(record?)
        }
        GroupDecision::GaveUp(_) => config.poison.is_skipped && !at_end.has_applied(record?),
        GroupDecision::DeadLettered(_) => group.dead_letters().contains(&record?),
        GroupDecision::NoMembers | GroupDecision::SessionTimeoutRejected => group.members().all(|member| !member.is_up),
        GroupDecision::FrozenCoordinator(broker) => evidence.has(|fact| matches!(*fact, Fact::HostChanged { broker: frozen, action: HostAction::Freeze } if frozen == broker)),
        GroupDecision::FetchedFromFormerLeader(_) => unreachable!("it needs no group"),
        GroupDecision::OffsetExpired => at_end.times_done(record?) > 1 && evidence.has(|fact| matches!(fact, Fact::OffsetExpired { .. })),
        GroupDecision::NoCoordinator => {
            state.leader(config.offsets).is_none_or(|leader| !state.leads(leader, config.offsets))
        }
        GroupDecision::OffsetsBelowMinimum(isr) => {
            has_isr(state, config.offsets, isr)? && isr.size < isr.minimum
        }
        GroupDecision::AwaitedSession { member: consumer, timeout } => {
            let process = member(consumer)?;
            let mut known = group.state().members.iter().map(|known| known.claim.member);
            timeout == config.session_timeout
                && known.any(|id| id.consumer == consumer && (id != process.id || !process.is_up))
        }
        GroupDecision::StaticMemberStayed(consumer) => {
            config.is_static && group.state().member(member(consumer)?.id).is_some()
        }
        GroupDecision::LeftAtOnce(consumer) => {
            is_gone(consumer, MemberGone::Left) || is_gone(consumer, MemberGone::PolledTooLate)
        }
        GroupDecision::RejoinedAsStatic(consumer) => {
            config.is_static && !is_gone(consumer, MemberGone::SessionExpired)
        }
        GroupDecision::RebalanceAwaited(consumer) => {
            group.is_rebalancing() && !member(consumer)?.work.is_empty()
        }
        GroupDecision::KeptPartition(consumer) => member(consumer)?.reading.get(&id).is_some(),
        GroupDecision::Working { members, running, partitions } => {
            members <= running
                && running == group.members().filter(|member| member.is_up).count()
                && partitions == group.partitions().count()
        }
        GroupDecision::Slow(consumer) => member(consumer)?.slow > 0 && times? == 0,
        GroupDecision::OneWorkerPerKey => has(Safeguard::KeyOrder),
        GroupDecision::WorkersSharedKey => config.workers > 1 && !has(Safeguard::KeyOrder),
        GroupDecision::KeyMoved => {
            let key = &end.ledger().key_of(record?)?.name;
            end.ledger().batches().any(|(_, batch)| {
                batch.partition != id
                    && end.ledger().key_of(batch.first).is_some_and(|other| other.name == *key)
            })
        }
    })
}
