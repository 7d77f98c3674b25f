//! What Why? says besides the sentences of events.

use std::cell::RefCell;

use highwater_assessment::Moment;
use highwater_assessment::why::{self, Present};
use highwater_diagram::Mark;
use highwater_engine::fact::Root;
use highwater_engine::verdict::Verdict;
use highwater_engine::{Event, Fact, Node, PartitionId};
use highwater_messages::Sentence;
use highwater_messages::cause::{Detail, StandingWord, Title};
use highwater_messages::tell::LossCause;
use highwater_protocol::BrokerId;
use highwater_scenario::FrameCause;

use super::evidence::Evidence;
use super::state::{State, set, set_of_ids};
use super::{Report, claims_nothing, histories, reasons, said};

pub(super) fn check_event(
    report: &mut Report,
    evidence: &Evidence<'_>,
    moment: Moment<'_>,
    event: &Event,
) {
    let (run, cluster) = (evidence.run, moment.cluster());
    let state = State(&cluster);
    let (causes, root) = why::causes(moment, event.id);
    if let Some((owner, root)) = root {
        let is_command =
            |index| run.frame(index).is_some_and(|it| matches!(it.cause, FrameCause::Command(_)));
        let step = run.position_of(owner).unwrap_or(1) - 1;
        let holds = match root {
            Root::Command(index) => index <= step && is_command(index),
            Root::Time | Root::Fetching | Root::PreferredTask | Root::UncleanTask => {
                !is_command(step)
            }
        };
        report.check(state, &(root, run.event(owner)), holds);
    }
    if let Fact::Broken(Verdict::AckedRecordLost(loss)) = &event.fact
        && let (broker, LossCause::EmptyLog) = reasons::loss_cause(evidence, state, loss)
    {
        let deletion = Fact::CopyDeleted { partition: loss.partition, broker };
        let is_named = causes.iter().filter_map(|id| run.event(*id)).any(|it| it.fact == deletion);
        report.check(state, &("The causes", loss), is_named);
    }
    if let Fact::Removed { .. } | Fact::Broken(_) = event.fact {
        histories::check_names(report, state, &why::event(moment, event.id.0).unwrap_or_default());
    }
    let report = RefCell::new(report);
    why::detail_worded_by(moment, event, &|detail| {
        let before = run.state_at(moment.position - 1);
        report.borrow_mut().check(
            state,
            &detail,
            detail_holds(evidence, State(&before), state, event, detail),
        );
        String::new()
    });
}

fn detail_holds(
    evidence: &Evidence<'_>,
    before: State<'_>,
    state: State<'_>,
    event: &Event,
    detail: Detail<'_>,
) -> Option<bool> {
    let id = event.fact.partition();
    let left_elr = |brokers| {
        Some(
            set_of_ids(brokers)
                .minus(
                    set(&before.registration(id?)?.elr).minus(set(&state.registration(id?)?.elr)),
                )
                .is_empty(),
        )
    };
    Some(match detail {
        Detail::Candidates { replicas, isr, elr, alive } => {
            let known = before.registration(id?)?;
            (set_of_ids(replicas), set_of_ids(isr)) == (set(&known.replicas), set(&known.isr))
                && elr.is_none_or(|it| set_of_ids(it) == set(&known.elr))
                && set_of_ids(alive).iter().all(|it| state.is_active(it))
        }
        Detail::SessionOver { millis, .. } => {
            let Fact::Fenced { broker } = event.fact else { return None };
            // With several controllers the fence is committed a little after the session has expired.
            let earlier =
                evidence.run.state_at(evidence.run.position_at(event.at.checked_sub(millis / 2)?));
            !State(&earlier).responds_to(broker, Node::Controller)
        }
        Detail::WaitedFor { required, at } => {
            let batch = state.ledger().batch(event.fact.batch()?);
            at < required && batch.appends.iter().any(|it| it.first.0 + batch.count == required)
        }
        Detail::Silent { broker, .. } => {
            !before.responds_to(BrokerId(broker), Node::Producer) && state.producer().is_up()
        }
        Detail::HwFromCheckpoint { hw, checkpoint } => {
            let Fact::Stopped { broker, .. } = event.fact else { return None };
            let of = |state: State<'_>, id| state.log(broker, id).map(|it| it.high_watermark().0);
            !reasons::loses_disk(evidence, event, broker)
                && state
                    .partitions()
                    .any(|id| (of(before, id), of(state, id)) == (Some(hw), Some(checkpoint)))
        }
        Detail::ElrEmptied { isr, min_isr, elr } => {
            min_isr <= isr && usize::from(isr) == state.isr(id?).len() && left_elr(elr)?
        }
        Detail::ElrLeft { brokers } => left_elr(brokers)?,
        Detail::ReadsUpTo { lso, hw } => lso < hw && state.ledger().has_transactions(),
    })
}

/// Asks about the offsets, the role and the membership of one replica, which varies with the position.
pub(super) fn check_marks(report: &mut Report, evidence: &Evidence<'_>, moment: Moment<'_>) {
    let (cluster, report) = (moment.cluster(), RefCell::new(report));
    let replicas: Vec<_> =
        cluster.brokers().iter().flat_map(|it| it.replicas.keys().map(|id| (it.id, *id))).collect();
    let Some(&(home, id)) = replicas.get(moment.position % replicas.len().max(1)) else { return };
    let (state, broker, partition) = (State(&cluster), home.0, id.0);
    for mark in [
        Mark::HighWatermark { broker, partition },
        Mark::Leo { broker, partition },
        Mark::Epoch { broker, partition },
        Mark::Membership { broker, partition },
    ] {
        why::mark_worded_by(moment, mark, &|present| {
            let holds = match present {
                Present::Title(title) => title_holds(state, id, title),
                Present::State(word) => state_holds(evidence, state, (home, id), word),
                Present::Held(broker, at, why) => said::is_held(state, broker, id, at, why),
            };
            report.borrow_mut().check(state, &(present, mark), holds);
            Sentence::default()
        });
    }
}

fn title_holds(state: State<'_>, id: PartitionId, title: Title) -> Option<bool> {
    let (known, replica) =
        (state.registration(id)?, |broker| state.0.replica(BrokerId(broker), id));
    Some(match title {
        Title::Event => claims_nothing("it only says that causes follow"),
        Title::HighWatermark { broker, at } => replica(broker)?.log.high_watermark().0 == at,
        Title::LogEnd { broker, at } => replica(broker)?.log.end().0 == at,
        Title::Leads { broker, epoch } => {
            state.leads(BrokerId(broker), id) && replica(broker)?.leader_epoch?.0 == epoch
        }
        Title::Follows { broker, epoch } => {
            replica(broker)?.following().is_some() && replica(broker)?.leader_epoch?.0 == epoch
        }
        Title::Idle { broker } => !state.leads(BrokerId(broker), id),
        Title::InIsr { broker } => known.isr.contains(&BrokerId(broker)),
        Title::InElr { broker } => known.elr.contains(&BrokerId(broker)),
        Title::Outside { broker } => !known.isr.contains(&BrokerId(broker)),
    })
}

fn state_holds(
    evidence: &Evidence<'_>,
    state: State<'_>,
    (home, id): (BrokerId, PartitionId),
    word: StandingWord<'_>,
) -> Option<bool> {
    let (log, start) = (state.log(home, id)?, evidence.run.state_at(0));
    let (start, hw) = (State(&start), log.high_watermark().0);
    let least = |ends: &[(u8, u32)]| ends.iter().map(|(_, end)| *end).min();
    let leaders_hw = |leader| Some(state.log(BrokerId(leader), id)?.high_watermark().0);
    let has_moved = || {
        evidence.has(|it| {
            matches!(
                it,
                Fact::IsrChanged { partition, from, to, .. }
                    if *partition == id && from.contains(&home) != to.contains(&home)
            )
        })
    };
    Some(match word {
        StandingWord::HeldBy { ends, at, log_end, holders } => {
            (least(ends)?, hw, log.end().0) == (at, at, log_end)
                && holders.iter().all(|it| ends.contains(&(*it, at)))
        }
        StandingWord::AllCommitted { ends, at } => [least(ends)?, hw, log.end().0] == [at; 3],
        StandingWord::BehindLeader { at, leader, leaders } => {
            (at, leaders) == (hw, leaders_hw(leader)?)
        }
        StandingWord::LikeLeader { at, leader } => [hw, leaders_hw(leader)?] == [at; 2],
        StandingWord::Still { at } => {
            at == hw
                && state
                    .replica(home, id)?
                    .following()
                    .and_then(|it| it.leader)
                    .is_none_or(|it| !state.leads(it, id))
        }
        StandingWord::NotRecomputed { at } => at == hw && state.leads(home, id),
        StandingWord::Down { at } => at == hw && !state.broker(home)?.is_up(),
        StandingWord::LogAsBegun { at } => [start.log(home, id)?.end().0, log.end().0] == [at; 2],
        StandingWord::RoleAsBegun { leader, .. } => {
            start.leader(id) == leader.map(BrokerId)
                && start.leads(home, id) == state.leads(home, id)
        }
        StandingWord::IsrAsBegun { .. } => start.isr(id).contains(home) && !has_moved(),
        StandingWord::OutsideAsBegun { .. } => !start.isr(id).contains(home) && !has_moved(),
    })
}
