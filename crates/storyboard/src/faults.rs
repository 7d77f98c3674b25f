//! The events that count as the fault of a moment.

use highwater_engine::command::Stop;
use highwater_engine::{Category, Command, Event, EventId, Fact};
use highwater_protocol::BrokerId;
use highwater_scenario::run::Executed;
use highwater_scenario::{FrameCause, Timeline};

/// How a broker fails, from the mildest to the worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum BrokerFault {
    Shutdown,
    Crash,
    PowerCut,
    DiskLoss,
}

impl BrokerFault {
    pub(crate) fn of(event: &Event, run: &Timeline) -> Option<(BrokerFault, BrokerId)> {
        match event.fact {
            Fact::CopyDeleted { broker, .. } if is_lost_disk(event, run) => {
                Some((BrokerFault::DiskLoss, broker))
            }
            // A script writes a dead disk as a crash and a new disk.
            Fact::Stopped { broker, .. } if loses_disk_at_once(event, broker, run) => None,
            Fact::Stopped { broker, how: Stop::Clean } => Some((BrokerFault::Shutdown, broker)),
            Fact::Stopped { broker, how: Stop::Crash } => Some((BrokerFault::Crash, broker)),
            Fact::Stopped { broker, how: Stop::PowerCut } => Some((BrokerFault::PowerCut, broker)),
            _ => None,
        }
    }
}

fn loses_disk_at_once(stop: &Event, stopped: BrokerId, run: &Timeline) -> bool {
    let later = (stop.id.0..).map_while(|id| run.event(EventId(id)));
    later
        .take_while(|event| event.at == stop.at)
        .any(|event| matches!(event.fact, Fact::CopyDeleted { broker, .. } if broker == stopped))
}

/// Whether an event is a fault or an operation. Repairs and the start of a controlled shutdown are neither.
pub(crate) fn is_intervention(event: &Event, run: &Timeline) -> bool {
    match event.fact {
        Fact::ShutdownStarted { .. }
        | Fact::Started { .. }
        | Fact::ControllerStarted { .. }
        | Fact::LinkHealed { .. }
        | Fact::Slowed { extra: 0, .. }
        | Fact::Flushed { .. }
        | Fact::LogRecoveryStarted { .. } => false,
        Fact::CopyDeleted { .. } => is_lost_disk(event, run),
        ref fact => disturbs(fact),
    }
}

/// Whether a fact belongs to a fault or an operation. A record that can't be processed is a fault that no command causes.
pub(crate) fn disturbs(fact: &Fact) -> bool {
    matches!(fact.category(), Category::Fault | Category::Operation)
        || matches!(fact, Fact::WorkFailed { times: 1, .. })
}

/// Whether a run has a fault or an operation after its set-up.
#[must_use]
pub fn has_fault(run: &Timeline) -> bool {
    run.events().any(|event| (event.at > 0 || !run.is_live()) && is_intervention(event, run))
}

/// The commands that the user has added to a script.
pub fn user_actions(run: &Timeline) -> impl Iterator<Item = &Executed> {
    let first = run.model().script().iter().find(|statement| statement.is_user_action);
    run.executed().iter().filter(move |done| {
        done.action.command().is_some() && first.is_some_and(|first| first.line <= done.line)
    })
}

/// Whether a log is deleted with its disk, rather than by a reassignment.
pub fn is_lost_disk(event: &Event, run: &Timeline) -> bool {
    let cause =
        run.position_of(event.id).and_then(|it| run.frame(it.checked_sub(1)?)).map(|it| &it.cause);
    matches!(cause, Some(FrameCause::Command(command)) if matches!(**command, Command::ReplaceDisk(_)))
}

/// The consumer of a group that a fact is about.
pub(crate) fn member_of(fact: &Fact) -> Option<u8> {
    match *fact {
        Fact::MemberStarted { member, .. }
        | Fact::MemberStopped { member, .. }
        | Fact::MemberSlowed { member, .. }
        | Fact::MemberGone { member, .. }
        | Fact::ReadsOn { member, .. }
        | Fact::Polled { member, .. }
        | Fact::WorkDone { member, .. }
        | Fact::WorkFailed { member, .. }
        | Fact::PutAside { member, .. }
        | Fact::OffsetCommitted { member, .. }
        | Fact::PositionReset { member, .. }
        | Fact::PositionSet { member, .. }
        | Fact::PositionUnknown { member, .. }
        | Fact::DuplicateSkipped { member, .. }
        | Fact::ResultDiscarded { member, .. }
        | Fact::PartitionRevoked { member, .. }
        | Fact::PartitionLost { member, .. } => Some(member),
        _ => None,
    }
}
