//! Where a chain of causes begins, and what a chain says beyond its events.
//!
//! Events themselves are told as [`crate::tell`]; here is what no event says: who wanted it, what only
//! time brought, and how things stand where nothing has happened.

use highwater_engine::command::{Command, Election, ProducerCommand, Stop};
use highwater_engine::fact::Root;
use highwater_engine::idempotence::Idempotence;
use highwater_engine::transactions::TransactionEnd;
use highwater_protocol::BrokerId;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::quorum::VoterChange;

use crate::Locale;
use crate::argument::List;
use crate::argument::Set;
use crate::caption::acks;
use crate::compose::{TextValue, said, text};
use crate::keys::Key;
use crate::lang::Lang;
use crate::tell;
use crate::{mirror, tiers};

/// Who gave a command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Actor {
    /// The scenario's script.
    Script,
    /// Whoever reads it.
    Reader,
}

impl Actor {
    fn key(self) -> Key {
        match self {
            Actor::Script => Key::ByScript,
            Actor::Reader => Key::ByReader,
        }
    }
}

fn command_sentence(locale: &Locale, by: Key, command: &Command) -> String {
    match command {
        Command::OnTarget(command) => command_sentence(locale, by, command),
        Command::Pair(command) => {
            text!(locale, RootAction { action: mirror::command(locale.lang, *command) })
        }
        Command::Finalize(_) => {
            text!(locale, RootAction { action: crate::releases::finalize(locale.lang) })
        }
        Command::SetClusterMinIsr(value) => text!(
            locale,
            RootAction { action: crate::releases::set_cluster_minimum(locale.lang, *value) }
        ),
        Command::StopRemoteStorage => {
            text!(locale, RootAction { action: tiers::stop(locale.lang) })
        }
        Command::StartRemoteStorage => {
            text!(locale, RootAction { action: tiers::start(locale.lang) })
        }
        Command::Stop(broker, how) => stop(locale, by, *broker, *how),
        Command::Restart(broker, how) => {
            format!("{} {}", stop(locale, by, *broker, *how), text!(locale, RootStartsAgain))
        }
        Command::Start(broker) => text!(locale, RootStart { by, broker }),
        Command::Produce(produce) => {
            let records = TextValue::Records(&produce.name, produce.count);
            text!(locale, RootProduce { by, records, acks: acks(produce.acks) })
        }
        Command::StartTraffic(traffic)
        | Command::StartTrafficWithRetries(traffic, _)
        | Command::StartTopicTraffic(traffic, ..) => {
            text!(locale, RootStartTraffic { by, rate: traffic.rate })
        }
        Command::StartSizedTraffic(plan) => match plan.bytes {
            Some(bytes) => {
                text!(locale, RootSizedTraffic { by, rate: &crate::capacity::speed(bytes) })
            }
            None => text!(locale, RootStartTraffic { by, rate: plan.traffic.rate }),
        },
        Command::AddBroker(broker, _) => text!(locale, RootAddBroker { by, broker }),
        Command::RetireBroker(broker) => text!(locale, RootRetireBroker { by, broker }),
        Command::CreateTopic { replication_factor: count, .. } => {
            text!(locale, RootCreateTopic { by, count })
        }
        Command::StopTraffic => text!(locale, RootStopTraffic { by }),
        Command::Host(broker, action) => crate::hosts::cause(locale, by, *broker, *action),
        Command::SetRecoveryStrategy(_, value) => {
            text!(locale, RootSet { by, name: "unclean.recovery.strategy", value: value.name() })
        }
        Command::Consume(..) | Command::ConsumeInRack(..) => text!(locale, RootConsume { by }),
        Command::CutLink(a, b) => text!(locale, RootCutLink { by, a, b }),
        Command::HealLink(a, b) => text!(locale, RootHealLink { by, a, b }),
        Command::Slow(broker, 0) => text!(locale, RootNormalSpeed { by, broker }),
        Command::Slow(broker, millis) => text!(locale, RootSlow { by, broker, millis }),
        Command::SetMinInsyncReplicas(_, value) => {
            text!(locale, RootSet { by, name: "min.insync.replicas", value })
        }
        Command::SetUncleanElection(_, value) => {
            let value = switch(*value == UncleanElection::Enabled);
            text!(locale, RootSet { by, name: "unclean.leader.election.enable", value })
        }
        Command::SetIdempotence(value) => {
            let value = switch(*value == Idempotence::On);
            text!(locale, RootSet { by, name: "enable.idempotence", value })
        }
        Command::Elect(_, Election::Unclean) => text!(locale, RootElectUnclean { by }),
        Command::Elect(_, Election::Preferred) => text!(locale, RootElectPreferred { by }),
        Command::Reassign(_, replicas) => text!(locale, RootReassign { by, replicas }),
        Command::CancelReassignment(_) => text!(locale, RootCancelReassignment { by }),
        Command::Producer(ProducerCommand::SetMaxInFlight(value)) => {
            text!(locale, RootSet { by, name: "max.in.flight.requests.per.connection", value })
        }
        Command::Producer(ProducerCommand::SetClient(client)) => {
            text!(locale, RootSet { by, name: "client", value: client.name() })
        }
        Command::Producer(ProducerCommand::Crash) => text!(locale, RootCrashProducer { by }),
        Command::Producer(ProducerCommand::Start) => text!(locale, RootStartProducer { by }),
        Command::Producer(ProducerCommand::Begin { name, .. }) => {
            text!(locale, RootBeginTransaction { by, name })
        }
        Command::Producer(ProducerCommand::Deliver(name)) => {
            text!(locale, RootDeliver { by, name })
        }
        Command::EndTransaction(name, end)
        | Command::Producer(ProducerCommand::EndDelayed(name, end)) => match end {
            TransactionEnd::Commit => text!(locale, RootCommit { by, name }),
            TransactionEnd::Abort => text!(locale, RootAbort { by, name }),
        },
        Command::Grow(_, count) => text!(locale, RootGrow { by, count }),
        Command::Flush(broker) => text!(locale, RootFlush { by, broker }),
        Command::Unregister(broker) => text!(locale, RootUnregister { by, broker }),
        Command::StopController(controller, _) => {
            text!(locale, RootStopController { by, controller })
        }
        Command::StartController(controller) => {
            text!(locale, RootStartController { by, controller })
        }
        Command::ChangeVoters(controller, VoterChange::Add) => {
            text!(locale, RootAddController { by, controller })
        }
        Command::ChangeVoters(controller, VoterChange::Remove) => {
            text!(locale, RootRemoveController { by, controller })
        }
        Command::ReplaceControllerDisk(controller) => {
            text!(locale, RootEmptyController { by, controller })
        }
        Command::Application(command) => crate::application::root(locale.lang, by, command),
        Command::StopMember(member, _) => text!(locale, RootStopMember { by, member }),
        Command::StartMember(member) => text!(locale, RootStartMember { by, member }),
        Command::SlowMember(member, _) => text!(locale, RootSlowMember { by, member }),
        Command::DeleteRecords(_, offset) => text!(locale, RootDeleteRecords { by, offset }),
        Command::ReplaceDisk(broker) => text!(locale, RootReplaceDisk { by, broker }),
    }
}

fn switch(on: bool) -> &'static str {
    if on { "true" } else { "false" }
}

fn stop(locale: &Locale, by: Key, broker: BrokerId, how: Stop) -> String {
    match how {
        Stop::Clean => text!(locale, RootStopClean { by, broker }),
        Stop::Crash => text!(locale, RootStopCrash { by, broker }),
        Stop::PowerCut => text!(locale, RootStopPower { by, broker }),
    }
}

/// What an answer to "why?" is called.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Title {
    /// Of an event.
    Event,
    /// Of a high watermark.
    HighWatermark { broker: u8, at: u32 },
    /// Of a log end.
    LogEnd { broker: u8, at: u32 },
    /// Of a leader in an epoch.
    Leads { broker: u8, epoch: u32 },
    /// Of a follower in an epoch.
    Follows { broker: u8, epoch: u32 },
    /// Of a copy without a role.
    Idle { broker: u8 },
    /// Of a member of the ISR.
    InIsr { broker: u8 },
    /// Of a member of the ELR.
    InElr { broker: u8 },
    /// Of one that is in neither.
    Outside { broker: u8 },
}

impl Title {
    /// The title.
    #[must_use]
    pub fn localize(self, locale: &Locale) -> String {
        match self {
            Title::Event => text!(locale, WhyTitle),
            Title::HighWatermark { broker, at } => text!(locale, WhyHw { broker, hw: at }),
            Title::LogEnd { broker, at } => text!(locale, WhyLeo { broker, leo: at }),
            Title::Leads { broker, epoch } => text!(locale, WhyLeads { broker, epoch }),
            Title::Follows { broker, epoch } => text!(locale, WhyFollows { broker, epoch }),
            Title::Idle { broker } => text!(locale, WhyIdle { broker }),
            Title::InIsr { broker } => text!(locale, WhyInIsr { broker }),
            Title::InElr { broker } => text!(locale, WhyInElr { broker }),
            Title::Outside { broker } => text!(locale, WhyOutside { broker }),
        }
    }
}

/// How things stand, where no event says it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StandingWord<'a> {
    /// A leader's high watermark waits for these.
    HeldBy { ends: &'a [(u8, u32)], at: u32, log_end: u32, holders: &'a [u8] },
    /// A leader's high watermark is at its log end.
    AllCommitted { ends: &'a [(u8, u32)], at: u32 },
    /// A follower's high watermark is behind its leader's.
    BehindLeader { at: u32, leader: u8, leaders: u32 },
    /// A follower's high watermark is its leader's.
    LikeLeader { at: u32, leader: u8 },
    /// A copy that follows nobody.
    Still { at: u32 },
    /// A copy whose process is down.
    Down { at: u32 },
    /// A log ends where it did when the run began.
    LogAsBegun { at: u32 },
    /// A copy has had its role since the run began.
    RoleAsBegun { replicas: &'a [u8], leader: Option<u8> },
    /// A copy has been in the ISR since the run began.
    IsrAsBegun { isr: &'a [u8] },
    /// A copy has been outside the ISR since the run began.
    OutsideAsBegun { isr: &'a [u8] },
    /// A leader's high watermark is not the minimum of the log ends that it knows now.
    NotRecomputed { at: u32 },
}

impl StandingWord<'_> {
    /// The sentence.
    #[must_use]
    pub fn localize(&self, locale: &Locale) -> String {
        match *self {
            StandingWord::HeldBy { ends, at, log_end, holders } => {
                let ends = tell::log_ends_said(locale, ends);
                text!(
                    locale,
                    StateHeldBy { ends: &ends, hw: at, leo: log_end, brokers: List(holders) }
                )
            }
            StandingWord::AllCommitted { ends, at } => {
                text!(
                    locale,
                    StateAllCommitted { ends: &tell::log_ends_said(locale, ends), hw: at }
                )
            }
            StandingWord::BehindLeader { at, leader, leaders } => {
                text!(locale, StateBehindLeader { hw: at, leader, leaders_hw: leaders })
            }
            StandingWord::LikeLeader { at, leader } => {
                text!(locale, StateLikeLeader { hw: at, leader })
            }
            StandingWord::NotRecomputed { at } => text!(locale, StateNotRecomputed { hw: at }),
            StandingWord::Still { at } => text!(locale, StateStill { hw: at }),
            StandingWord::Down { at } => text!(locale, StateDown { hw: at }),
            StandingWord::LogAsBegun { at: 0 } => text!(locale, StateLogEmpty),
            StandingWord::LogAsBegun { at } => text!(locale, StateLogAsBegun { leo: at }),
            StandingWord::RoleAsBegun { replicas, leader: Some(leader) } => {
                text!(locale, StateRoleAsBegun { replicas: List(replicas), leader })
            }
            StandingWord::RoleAsBegun { leader: None, .. } => text!(locale, StateNoRoleAsBegun),
            StandingWord::IsrAsBegun { isr } => {
                text!(locale, StateIsrAsBegun { isr: Set(isr) })
            }
            StandingWord::OutsideAsBegun { isr } => {
                text!(locale, StateOutsideAsBegun { isr: Set(isr) })
            }
        }
    }
}

/// What a chain adds to an event, with numbers of the state before or after it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Detail<'a> {
    /// Whom an election could choose from.
    Candidates { replicas: &'a [u8], isr: &'a [u8], elr: Option<&'a [u8]>, alive: &'a [u8] },
    /// A session ran out after so many ms.
    SessionOver { setting: &'a str, millis: u64 },
    /// A write waited for the high watermark to reach `required`.
    WaitedFor { required: u32, at: u32 },
    /// A broker answered nothing for so many ms, and the connection was given up.
    Silent { broker: u8, millis: u64 },
    /// A process ended, and with it the high watermark that only memory held.
    HwFromCheckpoint { hw: u32, checkpoint: u32 },
    /// An ISR that is large enough again empties the ELR.
    ElrEmptied { isr: u8, min_isr: u8, elr: &'a [u8] },
    /// These left the ELR for another reason.
    ElrLeft { brokers: &'a [u8] },
    /// A consumer of committed transactions reads up to the LSO.
    ReadsUpTo { lso: u32, hw: u32 },
}

impl Detail<'_> {
    /// The sentence.
    #[must_use]
    pub fn localize(&self, locale: &Locale) -> String {
        match *self {
            Detail::Candidates { replicas, isr, elr: None, alive } => text!(
                locale,
                WhyCandidates { replicas: List(replicas), isr: Set(isr), alive: Set(alive) }
            ),
            Detail::Candidates { replicas, isr, elr: Some(elr), alive } => text!(
                locale,
                WhyCandidatesElr {
                    replicas: List(replicas),
                    isr: Set(isr),
                    elr: Set(elr),
                    alive: Set(alive)
                }
            ),
            Detail::SessionOver { setting, millis } => {
                text!(locale, WhySessionOver { setting, millis })
            }
            Detail::HwFromCheckpoint { hw, checkpoint } => {
                text!(locale, WhyHwFromCheckpoint { hw, checkpoint })
            }
            Detail::ElrEmptied { isr, min_isr, elr } => {
                text!(locale, WhyElrEmptied { isr, min_isr, elr: Set(elr) })
            }
            Detail::ElrLeft { brokers } => {
                text!(locale, WhyElrLeft { brokers: List(brokers) })
            }
            Detail::Silent { broker, millis } => text!(locale, WhySilent { broker, millis }),
            Detail::ReadsUpTo { lso, hw } => text!(locale, WhyReadUpTo { lso, hw }),
            Detail::WaitedFor { required, at } => text!(locale, WhyWaitedFor { required, hw: at }),
        }
    }
}

/// Heading: why something does not go on now.
#[must_use]
pub fn not_moving(lang: Lang) -> &'static str {
    said(lang, Key::WhyNotMoving)
}

/// Heading: how it came to be where it is.
#[must_use]
pub fn last_change(lang: Lang) -> &'static str {
    said(lang, Key::WhyLastChange)
}

/// A choice that opens the record's ledger.
#[must_use]
pub fn ask_record(lang: Lang, name: &str) -> String {
    text!(lang, AskRecord { name })
}

impl Locale {
    /// Where a chain of causes begins: with a command and who gave it, or with what only time brings.
    #[must_use]
    pub fn root_cause(&self, root: Root, command: Option<(Actor, &Command)>) -> String {
        match (root, command) {
            (Root::Command(_), Some((actor, command))) => {
                command_sentence(self, actor.key(), command)
            }
            (Root::Command(_) | Root::Time, _) => text!(self, RootTime),
            (Root::PreferredTask, _) => text!(self, RootPreferredTask),
            (Root::UncleanTask, _) => text!(self, RootUncleanTask),
            (Root::Fetching, _) => text!(self, RootFetching),
        }
    }

    /// A log end among those that a minimum is taken of, as [`StandingWord`] and the news of a high watermark
    /// write it: to find it there.
    #[must_use]
    pub fn log_end_of(&self, broker: u8, end: u32) -> String {
        text!(self, BrokersLeo { broker, leo: end })
    }
}
