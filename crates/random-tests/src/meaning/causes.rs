//! The cause of a result: each decision was made in its run, and a changed one differs between the runs.

use highwater_engine::capacity::Limit;
use highwater_engine::command::Stop;
use highwater_engine::event::ElectedFrom;
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::mirror::Site;
use highwater_engine::{Fact, Node, PartitionId};
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, BrokerSet, ErrorCode};
use highwater_scenario::Timeline;
use highwater_storyboard::Which;
use highwater_storyboard::cause::{Cause, Decision, DecisionKind, IsrSize, ProducerDecision};
use highwater_storyboard::result::RunResult;

use super::Report;
use super::evidence::Evidence;
use super::state::{State, set};

pub(super) fn check(
    report: &mut Report,
    before: Option<&Evidence<'_>>,
    now: &Evidence<'_>,
    result: &RunResult,
) {
    let (end, cause) = (State(now.run.last()), &result.cause);
    for (which, evidence) in [(Which::Before, before), (Which::Now, Some(now))] {
        for decision in
            std::iter::successors(cause.decision(which), |decision| decision.consequence.as_deref())
        {
            report.check(end, decision, evidence.and_then(|evidence| was_made(evidence, decision)));
        }
    }
    let outcomes_differ =
        result.comparison().is_some_and(|comparison| comparison.changes_outcome());
    report.differing += usize::from(outcomes_differ);

    match cause {
        Cause::Changed([first, second]) => {
            report.check(
                end,
                cause,
                first.kind != second.kind && first.kind.question() == second.kind.question(),
            );
        }
        Cause::Shared(_) => report.check(end, cause, !outcomes_differ),
        Cause::Single(_) => report.check(end, cause, before.is_none()),
        Cause::Unknown(_) => report.without_cause += usize::from(outcomes_differ),
    }
}

fn was_made(evidence: &Evidence<'_>, decision: &Decision) -> Option<bool> {
    let (run, id) = (evidence.run, decision.partition);
    let cluster = run.state_at(decision.position);
    let (state, end) = (State(&cluster), State(run.last()));
    let record = decision.record.as_ref().and_then(|name| end.record_named(name));
    let batch_id = record.and_then(|record| end.ledger().batch_of(record)).map(|(batch, _)| batch);
    let batch = record.and_then(|record| end.batch_of(record));
    let is_acked = batch.is_some_and(|batch| matches!(batch.outcome, ProduceOutcome::Acked(_)));
    let mut facts = run.events_at(decision.position).iter().map(|event| &event.fact);
    let mut of_write = facts.clone().filter(|fact| batch_id.is_some() && fact.batch() == batch_id);
    let mut elects = |broker| {
        facts.any(|fact| matches!(*fact, Fact::LeaderElected { partition, leader, .. } if (partition, leader) == (id, broker)))
    };
    let was_eligible = |broker| {
        let before = run.state_at(decision.position.checked_sub(1)?);
        let partition = before.registration(id)?;
        Some(partition.isr.contains(&broker) || partition.elr.contains(&broker))
    };
    let all_copies_failed = |brokers: BrokerSet, is_fault: &dyn Fn(&Fact, BrokerId) -> bool| {
        let stored = evidence
            .stored
            .iter()
            .filter(|(stored, _)| Some(*stored) == record)
            .map(|(_, broker)| *broker);
        Some(
            BrokerSet::from_iter(stored) == brokers
                && state.copies(record?).is_empty()
                && brokers.iter().all(|broker| evidence.has(|fact| is_fault(fact, broker))),
        )
    };
    let has_stopped = |broker, how| evidence.has(|fact| *fact == Fact::Stopped { broker, how });
    let has_dropped = |broker| {
        Some(evidence.stored.contains(&(record?, broker)) && !state.holds(broker, record?))
    };
    let diverges =
        |broker| Some(state.holds(broker, record?) && !state.holds(state.leader(id)?, record?));
    Some(match decision.kind {
        DecisionKind::NoAckRequested => batch?.acks == Acks::None && batch?.appends.len() <= 1,
        DecisionKind::AckedBeforeCopy => is_acked && batch?.acks == Acks::Leader && state.copies(record?).len() == 1,
        DecisionKind::AckedAfterCopies { copies } => is_acked && (batch?.acks == Acks::All || copies == 1) && state.isr(id).len() == copies && state.copies(record?).len() >= copies,
        DecisionKind::AckedAcrossRacks(delay) => is_acked && batch?.acks == Acks::All && delay == state.config().rack_delay && state.copies(record?).len() > 1,
        DecisionKind::SentAgain => is_acked && of_write.any(|fact| matches!(fact, Fact::ProduceSent { attempt: 2.., .. })),
        DecisionKind::NeverAcked => batch.is_some() && !is_acked,
        DecisionKind::WaitedFor(followers) => {
            let isr = state.acting_leader(id)?.leadership()?.isr.committed();
            followers.minus(isr).is_empty() && !state.accepts_writes(id, Acks::All)
        }
        DecisionKind::Accepted(isr) => has_isr(state, id, isr)? && (isr.size >= isr.minimum || batch?.acks != Acks::All) && of_write.any(|fact| matches!(fact, Fact::Appended { .. })),
        DecisionKind::AcceptedAfterFinalizing { isr, former } => {
            let lowered = Fact::InheritedMinIsrLowered { from: former, to: state.min_insync_replicas(id) };
            has_isr(state, id, isr)?
                && (isr.minimum..state.minimum(id, former.into())?).contains(&isr.size)
                && run.state_at(0).min_insync_replicas(id) == former
                && evidence.has(|fact| *fact == lowered)
                && of_write.any(|fact| matches!(fact, Fact::Appended { .. }))
        }
        DecisionKind::Rejected(isr) => has_isr(state, id, isr)? && isr.size < isr.minimum && of_write.any(is_rejection),
        DecisionKind::HighWatermarkHeld(isr) => has_isr(state, id, isr)? && isr.size < isr.minimum && state.kafka().gates_high_watermark(),
        DecisionKind::Elected(broker) => elects(broker) && run.state_at(decision.position.checked_sub(1)?).registration(id)?.isr.contains(&broker),
        DecisionKind::ElectedFromElr(broker) => elects(broker) && run.state_at(decision.position.checked_sub(1)?).registration(id)?.elr.contains(&broker),
        DecisionKind::NoSuccessor(broker) => {
            // The ELR can still list brokers whose replicas were removed: see `one-left-crash`.
            let partition = state.registration(id)?;
            let mut running = partition.replicas.iter().filter(|replica| state.has_process(**replica));
            partition.leader == Some(broker) && !running.any(|replica| partition.isr.contains(replica) || partition.elr.contains(replica))
        }
        DecisionKind::UncleanSettingIgnored => !end.kafka().supports_unclean_setting(),
        DecisionKind::ElectedStale(broker) => elects(broker) && !was_eligible(broker)?,
        DecisionKind::ElectedUncleanly(broker, _) => elects(broker) && !was_eligible(broker)? && !state.holds(broker, record?),
        DecisionKind::ElectedWithout(broker) => elects(broker) && !state.holds(broker, record?) && !state.copies(record?).is_empty(),
        DecisionKind::NotEligible { running } => none_is_eligible(state, id, running)?,
        DecisionKind::FailureUnnoticed(broker) => state.leader(id) == Some(broker) && !state.has_process(broker),
        DecisionKind::WroteToFormerLeader(broker) => state.leads(broker, id) && state.leader(id)? != broker,
        DecisionKind::DisksLost(brokers) => all_copies_failed(brokers, &|fact, broker| *fact == Fact::CopyDeleted { partition: id, broker })? && brokers.minus(state.replaced_disks()).is_empty(),
        DecisionKind::Unflushed(brokers) => all_copies_failed(brokers, &|fact, broker| *fact == Fact::Stopped { broker, how: Stop::PowerCut })?,
        DecisionKind::AlsoOn(brokers) => brokers.minus(state.copies(record?)).is_empty() && !evidence.lost(end).contains(&record?),
        DecisionKind::Stored { replicas } => end.registration(id)?.replicas.len() == replicas,
        DecisionKind::NotMirrored => was_not_mirrored(run, decision.record.as_ref()?)?,
        DecisionKind::ElectedWithoutMetadata(leader) => super::metadata::is_stale_leader(evidence, state, leader)?,
        DecisionKind::StaleMajority => super::metadata::has_stale_majority(evidence, state),
        DecisionKind::NoSyncedOffset => !resumes_at_committed_offset(run, id)?,
        DecisionKind::SyncedOffset => resumes_at_committed_offset(run, id)?,
        DecisionKind::DidNotWait => run.acks() != Acks::All,
        DecisionKind::MetMinimum(isr) => has_isr(state, id, isr)? && isr.size >= isr.minimum,
        DecisionKind::BelowMinimum(isr) => has_isr(state, id, isr)? && isr.size < isr.minimum,
        DecisionKind::HighWatermarkNotHeld => !state.kafka().gates_high_watermark(),
        DecisionKind::NotElected(broker) => state.leader(id).is_none() && !state.isr(id).contains(broker) && !state.registration(id)?.elr.contains(&broker),
        DecisionKind::Recovering(broker) => state.has_process(broker) && !state.leads(broker, id),
        DecisionKind::ElectedWith(broker) => elects(broker) && state.holds(broker, record?),
        DecisionKind::ElectedWithNewDisk(broker) => elects(broker) && state.replaced_disks().contains(broker) && !state.holds(broker, record?),
        DecisionKind::CopiesLost(brokers) => all_copies_failed(brokers, &|fact, broker| *fact == Fact::CopyDeleted { partition: id, broker } || *fact == Fact::Stopped { broker, how: Stop::PowerCut })?,
        DecisionKind::ElectedAfterUncleanShutdown(broker) => {
            elects(broker) && was_eligible(broker)? && has_dropped(broker)? && (state.replaced_disks().contains(broker) || has_stopped(broker, Stop::PowerCut))
        }
        DecisionKind::ElectedAfterRemoval(broker) => elects(broker) && was_eligible(broker)? && has_dropped(broker)? && state.ledger().has_deleted_log(broker, id),
        DecisionKind::IneligibleAfterUncleanShutdown(broker) => {
            state.leader(id).is_none()
                && !state.registration(id)?.elr.contains(&broker)
                && (state.replaced_disks().contains(broker) || has_stopped(broker, Stop::Crash) || has_stopped(broker, Stop::PowerCut))
        }
        DecisionKind::ElrCleared => state.leader(id).is_none() && state.registration(id)?.elr.is_empty(),
        DecisionKind::LeaderUnreachable(broker) => state.leader(id) == Some(broker) && state.is_cut(Node::Producer, Node::Broker(broker)),
        DecisionKind::SessionExpired { broker, timeout } => facts.any(|fact| *fact == Fact::Fenced { broker }) && timeout == state.config().timings.session_timeout,
        DecisionKind::ControllerAlwaysUp => state.voters().is_empty(),
        DecisionKind::Majority { running, total } => 2 * running > total && state.active_controller().is_some(),
        DecisionKind::NoMajority { running, total } => 2 * running <= total && state.voters().iter().filter(|voter| !voter.is_up).count() == total - running,
        DecisionKind::TruncatedToHighWatermark(broker) => has_dropped(broker)? && state.log(broker, id)?.end() == state.log(broker, id)?.high_watermark(),
        DecisionKind::KeptByEpoch(broker) => state.kafka().has_epoch_cache() && state.holds(broker, record?) && !evidence.lost(end).contains(&record?),
        DecisionKind::KeptBelowHighWatermark(broker) => !state.kafka().has_epoch_cache() && diverges(broker)?,
        DecisionKind::EpochCheckMissed(broker) => state.kafka().has_epoch_cache() && diverges(broker)?,
        DecisionKind::FetchedWithOldEpoch(broker) => !state.kafka().fences_fetch() && diverges(broker)?,
        DecisionKind::TruncatedToLeader(broker) => has_dropped(broker)?,
        DecisionKind::TruncatedAfterFencing(broker) => state.kafka().fences_fetch() && has_dropped(broker)?,
        DecisionKind::AppendedAgain { needs_acks_all } => batch?.appends.len() > 1 && batch?.numbered.is_none() && !(needs_acks_all && batch?.acks == Acks::All),
        DecisionKind::RetryRecognized => batch?.numbered.is_some() && of_write.any(|fact| matches!(fact, Fact::Recognized { .. })),
        DecisionKind::NotRetried(acks) => batch?.acks == acks && batch?.appends.len() == 1,
        DecisionKind::RetriedUntilAck => is_acked && of_write.any(|fact| matches!(fact, Fact::ProduceSent { attempt: 2.., .. })),
        DecisionKind::RetriesExhausted(limit) => {
            let has_attempt = |wanted| evidence.has(|fact| matches!(*fact, Fact::ProduceSent { batch, attempt, .. } if (Some(batch), attempt) == (batch_id, wanted)));
            !is_acked && !has_attempt(limit + 2) && (limit == 0 || has_attempt(limit + 1))
        }
        DecisionKind::CopiedLog { broker, size, .. } => state.has_process(broker) && !state.isr(id).contains(broker) && size > 0,
        DecisionKind::BufferFilled => facts.any(|fact| matches!(fact, Fact::BufferFull { .. })),
        DecisionKind::HadNoMetadata => facts.any(|fact| matches!(fact, Fact::SendAwaitsMetadata)),
        DecisionKind::KeptMetadata => run.events().all(|event| event.fact != Fact::SendAwaitsMetadata),
        DecisionKind::KeylessAvoided => run.last().traffic().has_avoided_partition(),
        DecisionKind::KeylessStayed => !run.last().traffic().has_avoided_partition(),
        DecisionKind::SlowLeader(slow) => state.hosts().limit(slow, Limit::NetworkSpeed).or(state.hosts().limit(slow, Limit::DiskSpeed)).is_some() && state.traffic().slowdowns().any(|slowdown| slowdown.broker == slow && slowdown.is_leader),
        DecisionKind::SlowFollower(slow) => run.acks() == Acks::All && (state.isr(id).contains(slow) && state.is_falling_behind(slow, id) || state.traffic().slowdowns().any(|slowdown| slowdown.broker == slow && !slowdown.is_leader)),
        DecisionKind::BatchesTooSmall => state.traffic().slowdowns().any(|slowdown| slowdown.is_of_producers),
        DecisionKind::AwaitedEachAck => facts.any(|fact| matches!(fact, Fact::SendAwaitsAck)),
        DecisionKind::SentByApplication => facts.any(|fact| matches!(fact, Fact::SentByApplication { .. })),
        DecisionKind::Producer(kind) => {
            let (config, has_failed) = (end.config(), run.events().any(|event| matches!(event.fact, Fact::Refused { .. } | Fact::Unknown { .. })));
            let timeout = config.delivery_timeout(end.producer().client());
            match kind {
                ProducerDecision::Lingered(time) => time == config.linger(),
                ProducerDecision::RequestsQueued => end.traffic().plans().next().is_some(),
                ProducerDecision::DidNotAwaitAck => run.events().all(|event| event.fact != Fact::SendAwaitsAck),
                ProducerDecision::LeftRetriesToProducer => !run.events().any(|event| matches!(event.fact, Fact::SentByApplication { .. })),
                ProducerDecision::SourceWaited => end.traffic().shortfall().never_sent == 0,
                ProducerDecision::SourceDidNotWait => end.traffic().bytes_in_sources() == 0,
                ProducerDecision::Blocked(time) => time == config.producer_buffer.max_block(),
                ProducerDecision::Expired(time) => has_failed && Some(time) == timeout,
                ProducerDecision::Crashed => has_failed && facts.any(|fact| *fact == Fact::ProducerCrashed),
                ProducerDecision::NoneExpired(time) => !has_failed && Some(time) == timeout,
            }
        }
        DecisionKind::Relayed => facts.any(|fact| matches!(fact, Fact::EventRelayed { .. })),
        DecisionKind::NotRelayed => end.one_sided_events().any(|(event, _)| Some(event) == decision.record.as_ref()),
        DecisionKind::TransactionOpen => state.ledger().has_transactions(),
        DecisionKind::TransactionTimedOut => evidence.has_timed_out_transaction(end) && end.ledger().is_aborted(record?),
        DecisionKind::DelayedEndApplied => facts.any(|fact| matches!(fact, Fact::DelayedEndApplied { .. })),
        DecisionKind::DelayedEndIgnored => facts.any(|fact| matches!(fact, Fact::DelayedEndIgnored { .. })),
        DecisionKind::ReadAborted | DecisionKind::SkippedAborted => {
            let source = State(run.last_clusters().get(Site::Source));
            source.ledger().is_aborted(source.record_named(decision.record.as_ref()?)?)
        }
        DecisionKind::Group(kind) => super::group_decisions::was_made(evidence, decision, kind)?,
        DecisionKind::NoneRejected => !evidence.has(is_rejection),
        DecisionKind::MinimumUnused => !evidence.has(is_rejection) && run.acks() != Acks::All,
        DecisionKind::NoUncleanElection => !evidence.has(|fact| matches!(fact, Fact::LeaderElected { from, .. } if !matches!(from, ElectedFrom::Isr | ElectedFrom::Elr))),
    })
}

/// Whether the source has an acknowledged record that no log of the target has.
fn was_not_mirrored(run: &Timeline, name: &str) -> Option<bool> {
    let pair = run.pair().filter(|pair| pair.has_failed_over())?;
    let record = State(pair.source).record_named(name)?;
    let batch = State(pair.source).batch_of(record)?;
    let mut copies = pair.log(Site::Target, batch.partition);
    Some(
        matches!(batch.outcome, ProduceOutcome::Acked(_))
            && !copies.any(|(_, copy)| pair.origin(copy) == Some(record)),
    )
}

/// Whether the group's first position in a partition of the target is its committed offset there.
fn resumes_at_committed_offset(run: &Timeline, id: PartitionId) -> Option<bool> {
    let target = run.showing(Site::Target);
    let (event, from) = target.events().find_map(|event| match event.fact {
        Fact::ReadsOn { partition, from, .. } if partition == id => Some((event, from)),
        _ => None,
    })?;
    let state = target.state_at(target.position_of(event.id)?);
    let committed = state.groups().next()?.progress(id)?.committed;
    Some(committed == Some(from))
}

pub(super) fn is_rejection(fact: &Fact) -> bool {
    matches!(
        fact,
        Fact::WillRetry { error: ErrorCode::NotEnoughReplicas, .. }
            | Fact::Refused { error: ErrorCode::NotEnoughReplicas, .. }
    )
}

pub(super) fn has_isr(state: State<'_>, id: PartitionId, isr: IsrSize) -> Option<bool> {
    Some(
        (isr.size, isr.minimum)
            == (state.isr(id).len(), state.minimum(id, state.min_insync_replicas(id).into())?),
    )
}

/// Whether a partition has no leader, exactly these replicas are running, and all of them are outside the ISR and the ELR.
pub(super) fn none_is_eligible(
    state: State<'_>,
    id: PartitionId,
    running: BrokerSet,
) -> Option<bool> {
    let partition = state.registration(id)?;
    let is_exact = partition
        .replicas
        .iter()
        .all(|replica| state.has_process(*replica) == running.contains(*replica));
    Some(
        partition.leader.is_none()
            && is_exact
            && running.minus(state.isr(id)).minus(set(&partition.elr)) == running,
    )
}
