//! Texts about the applications around the clients.

use highwater_engine::Fact;
use highwater_engine::application::{ApplicationCommand, ApplicationRefusal};

use crate::compose::text;
use crate::keys::Key;
use crate::lang::Lang;
use crate::marks;

/// A label in the diagram.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ApplicationLabel {
    Inbox,
    Workers,
    Rates,
    Backlog,
    Cache,
    Snapshot,
    Gate,
    Outbox,
    Comparison,
    Off,
    Empty,
    Open,
    Closed,
    Drained,
    Reconciled,
    Same,
    Paused,
    Closing,
    Revoked,
    Lost,
    Removed,
    CommitsFail,
    Skipped(String),
    Discarded(String),
    Held(String),
    Stale(String),
    Lacks(String, String),
    Rate(u32, u32),
    Working(u32, String),
    Queue(u32, u32),
    Lag(u32),
    NextOffset(String),
    /// The same in every language.
    Plain(String),
    Rebalancing,
    DeadLetters,
    AfterFailures(String, u32),
    Effects,
    StopIf,
    ConditionMet(String),
    NotInLog(String),
    OutOfOrder(String),
    /// A value, and the id of the broker that has it.
    OnBroker(String, String),
}

impl ApplicationLabel {
    /// Its text.
    #[must_use]
    pub fn text(&self, lang: Lang) -> String {
        match self {
            Self::Rebalancing => text!(lang, AppLabelRebalancing),
            Self::DeadLetters => marks::dead_letters(lang),
            Self::AfterFailures(name, 1) => name.clone(),
            Self::AfterFailures(name, count) => marks::after_failures(lang, name, count),
            Self::StopIf => marks::stop_if(lang),
            Self::ConditionMet(condition) => marks::condition_met(lang, condition),
            Self::Effects => marks::effects(lang),
            Self::NotInLog(name) => marks::not_in_log(lang, name),
            Self::OutOfOrder(name) => marks::out_of_order(lang, name),
            Self::OnBroker(value, id) => marks::on_broker(lang, value, id),
            Self::Inbox => text!(lang, AppLabelInbox),
            Self::Workers => text!(lang, AppLabelWorkers),
            Self::Rates => text!(lang, AppLabelRates),
            Self::Backlog => text!(lang, AppLabelBacklog),
            Self::Cache => text!(lang, AppLabelCache),
            Self::Snapshot => text!(lang, AppLabelSnapshot),
            Self::Gate => text!(lang, AppLabelGate),
            Self::Outbox => text!(lang, AppLabelOutbox),
            Self::Comparison => text!(lang, AppLabelComparison),
            Self::Off => text!(lang, AppLabelOff),
            Self::Empty => text!(lang, AppLabelEmpty),
            Self::Open => text!(lang, AppLabelOpen),
            Self::Closed => text!(lang, AppLabelClosed),
            Self::Drained => text!(lang, AppLabelDrained),
            Self::Reconciled => text!(lang, AppLabelReconciled),
            Self::Same => text!(lang, AppLabelSame),
            Self::Paused => text!(lang, AppLabelPaused),
            Self::Closing => text!(lang, AppLabelClosing),
            Self::Revoked => text!(lang, AppLabelRevoked),
            Self::Removed => text!(lang, AppLabelRemoved),
            Self::Lost => text!(lang, AppLabelLost),
            Self::CommitsFail => text!(lang, AppLabelCommitsFail),
            Self::Skipped(name) => text!(lang, AppLabelSkipped { name }),
            Self::Discarded(name) => text!(lang, AppLabelDiscarded { name }),
            Self::Held(name) => text!(lang, AppLabelHeld { name }),
            Self::Stale(name) => text!(lang, AppLabelStale { name }),
            Self::Lacks(partition, name) => text!(lang, AppLabelLacks { partition, name }),
            Self::Rate(input, output) => text!(lang, AppLabelRate { input, output }),
            Self::Working(member, name) => text!(lang, AppLabelWorking { member, name }),
            Self::Queue(queued, capacity) => text!(lang, AppLabelQueue { queued, capacity }),
            Self::Lag(records) => text!(lang, AppLabelLag { records }),
            Self::NextOffset(offsets) => text!(lang, AppLabelNextOffset { offsets }),
            Self::Plain(text) => text.clone(),
        }
    }
}

/// An application's event as a clause of a step's sentence.
pub(crate) fn clause(lang: Lang, fact: &Fact) -> String {
    match fact {
        Fact::GroupAdded { group } => text!(lang, AppStepGroupAdded { group }),
        Fact::DuplicateSkipped { .. } => text!(lang, AppStepSkipped),
        Fact::ResultDiscarded { member, .. } => text!(lang, AppStepDiscarded { member }),
        Fact::PartitionRevoked { member, .. } => text!(lang, AppStepRevoked { member }),
        Fact::PartitionLost { member, .. } => text!(lang, AppStepLost { member }),
        Fact::MemberPaused { member } => text!(lang, AppStepPaused { member }),
        Fact::MemberResumed { member } => text!(lang, AppStepResumed { member }),
        Fact::PositionSet { member, to, .. } => text!(lang, AppStepSeek { member, to }),
        Fact::SnapshotTaken { .. } => text!(lang, AppStepTaken),
        Fact::SnapshotLoaded { .. } => text!(lang, AppStepLoaded),
        Fact::GateClosed { .. } => text!(lang, AppStepClosed),
        Fact::GateOpened { .. } => text!(lang, AppStepOpened),
        Fact::EventRelayed { name, .. } => text!(lang, AppStepRelayed { name }),
        Fact::RetentionSet { name, value, .. } => text!(lang, StepConfigured { name, value }),
        _ => text!(lang, StepNothing),
    }
}

/// A command as the start of a chain of causes.
pub(crate) fn root(lang: Lang, by: Key, command: &ApplicationCommand) -> String {
    use ApplicationCommand as C;
    let set = |name: &str, value: String| text!(lang, RootSet { by, name, value: &value });
    match command {
        C::AddGroup(group, ..) => text!(lang, AppRootAddGroup { by, group }),
        C::SetSafeguard(_, which, is_on) => set(which.name(), is_on.to_string()),
        C::SetResumeAt(_, level) => set("resume-at", level.to_string()),
        C::SetRetention(_, limit) => set(limit.setting().0, limit.setting().1.to_string()),
        C::AlterTopic(_, changes) => {
            let settings = changes.iter().map(|change| change.setting());
            Vec::from_iter(settings.map(|(name, value)| set(name, value))).join(" ")
        }
        C::Pause(member) => text!(lang, AppRootPause { by, member }),
        C::Resume(member) => text!(lang, AppRootResume { by, member }),
        C::Seek(..) => text!(lang, AppRootSeek { by }),
        C::TakeSnapshot(_) => text!(lang, AppRootTake { by }),
        C::LoadSnapshot(_) => text!(lang, AppRootLoad { by }),
        C::CloseGate(_) => text!(lang, AppRootClose { by }),
        C::OpenGate(_) => text!(lang, AppRootOpen { by }),
        C::RefreshMetadata => text!(lang, AppRootRefresh { by }),
        C::Publish(name, ..) => text!(lang, AppRootPublish { by, name }),
    }
}

pub(crate) fn refusal(lang: Lang, refusal: ApplicationRefusal) -> String {
    match refusal {
        ApplicationRefusal::MemberTaken(member) => text!(lang, AppMemberTaken { member }),
        ApplicationRefusal::NoSuchGroup => text!(lang, AppNoSuchGroup),
        ApplicationRefusal::GroupExists => text!(lang, AppGroupExists),
        ApplicationRefusal::NotAssigned => text!(lang, AppNotAssigned),
        ApplicationRefusal::QueueTooShort => text!(lang, AppQueueTooShort),
        ApplicationRefusal::MixedUnits => text!(lang, AppMixedUnits),
        ApplicationRefusal::NoSnapshot => text!(lang, AppNoSnapshot),
        ApplicationRefusal::NoLeader => text!(lang, AppNoLeader),
    }
}
