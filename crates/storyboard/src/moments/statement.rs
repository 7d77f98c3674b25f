//! What a moment says about one run, and what its picture marks for that.

use highwater_assessment::assessment::{Assessment, Measure};
use highwater_assessment::narration;
use highwater_engine::EventId;
use highwater_engine::event::ElectedFrom;
use highwater_messages::{Lang, Locale, moments as words};
use highwater_protocol::control::RackId;
use highwater_protocol::{BrokerId, BrokerSet};
use highwater_scenario::Timeline;

use super::BrokerFault;
use crate::cause::{Decision, DecisionKind, IsrSize, capitalized};

/// A short sentence. "The record" is that of its [`RunMoment`](super::RunMoment).
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Statement {
    /// The leader has the record, and the ack waits for its followers.
    AwaitsCopies,
    AcksAtOnce,
    SendsWithoutAck,
    Accepts(IsrSize),
    Rejects(IsrSize),
    /// The same for a record that the leader has appended already.
    RejectsAppended(IsrSize),
    /// The producer has no final response yet.
    StillHeld,
    /// The same, although a broker that the producer can't reach has the record.
    WrittenWithoutAck,
    SendsAgain,
    /// Exactly these brokers have the record.
    IsOn(BrokerSet),
    /// The same, and none of them is running.
    OnlyOnStopped(BrokerSet),
    /// Only these brokers have the record, and they will truncate it to follow a leader that does not.
    LostDespiteCopy(BrokerSet),
    NoCopy,
    /// A power cut has taken the last copy.
    Unflushed,
    /// The leader lacks the record, which the producer counts as written.
    MissingFromLeader,
    Fails(BrokerFault, BrokerSet),
    /// A zone loses power, with these brokers.
    ZoneLosesPower(RackId, BrokerSet),
    Starts(BrokerSet),
    CutOff {
        broker: BrokerId,
        from: BrokerSet,
        includes_controller: bool,
    },
    /// Any other fault or operation, in the words of its event, with the broker that it hits.
    Event(EventId, Option<BrokerId>),
    TakesOver {
        leader: BrokerId,
        from: ElectedFrom,
        has_restarted: bool,
    },
    LeaderDown(BrokerId),
    /// There is no leader, and none of the running replicas is in the ISR or the ELR.
    NotEligible {
        running: BrokerSet,
    },
    NoLeader,
    InSync(IsrSize),
    MirrorsAsynchronously,
    /// The script's caption with this index.
    Caption(usize),
    /// What happened between two positions.
    Between {
        from: usize,
        to: usize,
    },
    /// The run's part of the cause.
    Decided(Decision),
    /// What happened in a run for which no cause is claimed.
    Outcome(Box<Assessment>, Measure),
}

/// The parts of a picture that some statements name.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Marks {
    pub brokers: BrokerSet,
    pub isr: bool,
    pub high_watermark: bool,
}

impl Marks {
    pub(super) fn of(statements: &[Statement]) -> Marks {
        Marks {
            brokers: statements.iter().flat_map(|statement| statement.brokers().iter()).collect(),
            isr: statements.iter().any(|statement| {
                matches!(
                    statement,
                    Statement::Accepts(_)
                        | Statement::Rejects(_)
                        | Statement::RejectsAppended(_)
                        | Statement::InSync(_)
                )
            }),
            high_watermark: statements.iter().any(|statement| {
                matches!(
                    statement,
                    Statement::Decided(Decision { kind: DecisionKind::HighWatermarkHeld(_), .. })
                )
            }),
        }
    }
}

impl Statement {
    /// The brokers that are marked, and those that the sentence only lists.
    pub(super) fn named_brokers(&self) -> BrokerSet {
        match *self {
            Self::CutOff { broker, from, .. } => from.with(broker),
            _ => self.brokers(),
        }
    }

    fn brokers(&self) -> BrokerSet {
        match *self {
            Self::LeaderDown(broker)
            | Self::Event(_, Some(broker))
            | Self::TakesOver { leader: broker, .. }
            | Self::CutOff { broker, .. } => BrokerSet::of(broker),
            Self::Fails(_, brokers)
            | Self::Starts(brokers)
            | Self::ZoneLosesPower(_, brokers)
            | Self::NotEligible { running: brokers } => brokers,
            Self::Decided(ref decision) => decision.kind.brokers(),
            _ => BrokerSet::default(),
        }
    }

    pub(super) fn text(&self, name: Option<&str>, run: &Timeline, locale: &Locale) -> String {
        let (lang, record) = (locale.lang, name.unwrap_or_default());
        let brokers = locale.broker_names(self.brokers());
        match *self {
            Self::AwaitsCopies => words::awaits_copies(lang, record),
            Self::AcksAtOnce => words::acks_at_once(lang, record),
            Self::SendsWithoutAck => words::sends_without_ack(lang, record),
            Self::Accepts(isr) if isr.is_below_minimum() => words::accepts_below(lang, record),
            Self::Accepts(IsrSize { size: 1, .. }) => words::accepts_alone(lang, record),
            Self::Accepts(isr) => words::accepts(lang, record, isr.size, isr.minimum),
            Self::Rejects(isr) => words::rejects(lang, record, isr.size, isr.minimum),
            Self::RejectsAppended(isr) => {
                words::rejects_appended(lang, record, isr.size, isr.minimum)
            }
            Self::StillHeld => words::still_held(lang, record),
            Self::WrittenWithoutAck => words::written_without_ack(lang, record),
            Self::SendsAgain => words::sends_again(lang, record),
            Self::IsOn(holders) if holders.len() == 1 => {
                words::is_only_on(lang, record, locale.broker_names(holders))
            }
            Self::IsOn(holders) => words::is_on(lang, record, locale.broker_names(holders)),
            Self::OnlyOnStopped(_) => words::only_on_stopped(lang, record),
            Self::LostDespiteCopy(holders) => {
                words::lost_despite_copy(lang, record, locale.broker_names(holders))
            }
            Self::NoCopy => words::no_copy(lang, record),
            Self::Unflushed => words::unflushed(lang, record),
            Self::MissingFromLeader => words::missing(lang, record),
            Self::Fails(fault, failed) => capitalized(&match (fault, failed.len()) {
                (BrokerFault::Crash, 1) => words::crashes(lang, brokers),
                (BrokerFault::Crash, _) => words::crash(lang, brokers),
                (BrokerFault::Shutdown, 1) => words::shuts_down(lang, brokers),
                (BrokerFault::Shutdown, _) => words::shut_down(lang, brokers),
                (BrokerFault::PowerCut, 1) => words::loses_power(lang, brokers),
                (BrokerFault::PowerCut, _) => words::lose_power(lang, brokers),
                (BrokerFault::DiskLoss, 1) => words::loses_disk(lang, brokers),
                (BrokerFault::DiskLoss, _) => words::lose_disks(lang, brokers),
            }),
            Self::ZoneLosesPower(zone, _) => {
                words::zone_loses_power(lang, run.last().config().rack_name(zone), brokers)
            }
            Self::Starts(started) if started.len() == 1 => {
                capitalized(&words::starts(lang, brokers))
            }
            Self::Starts(_) => capitalized(&words::start(lang, brokers)),
            Self::CutOff { from, includes_controller: true, .. } => {
                capitalized(&words::isolated(lang, brokers, locale.broker_names(from)))
            }
            Self::CutOff { from, .. } => {
                capitalized(&words::cut_off(lang, brokers, locale.broker_names(from)))
            }
            Self::Event(id, _) => run
                .event(id)
                .map(|event| narration::sentence(run, event, lang).what)
                .unwrap_or_default(),
            Self::TakesOver { from: ElectedFrom::Elr, .. } => {
                capitalized(&words::takes_over_from_elr(lang, brokers))
            }
            Self::TakesOver { from: ElectedFrom::LastKnownLeader, .. } => {
                words::takes_over_last(lang, brokers)
            }
            Self::TakesOver { from: ElectedFrom::AnyReplica, .. } => {
                words::takes_over_unclean(lang, brokers)
            }
            Self::TakesOver { has_restarted: true, .. } => {
                capitalized(&words::returns(lang, brokers))
            }
            Self::TakesOver { .. } => capitalized(&words::takes_over(lang, brokers)),
            Self::LeaderDown(_) => words::leader_down(lang, brokers),
            Self::NotEligible { running } if running.is_empty() => words::no_replica(lang),
            Self::NotEligible { .. } => words::not_eligible(lang, brokers),
            Self::NoLeader => words::no_leader(lang),
            Self::InSync(isr) if isr.is_below_minimum() => words::below_minimum(lang),
            Self::InSync(_) => words::in_sync(lang),
            Self::Decided(ref decision) => {
                decision.sentence(name.filter(|_| name == decision.record.as_deref()), locale)
            }
            Self::Caption(index) => run
                .captions()
                .nth(index)
                .map(|caption| narration::caption(run, caption, lang))
                .unwrap_or_default(),
            Self::Between { from, to } => narration::between(run, from, to, lang),
            Self::Outcome(ref assessment, measure) => {
                let clause = assessment.describe(measure, lang) + ".";
                // In Korean, a clause can only begin with a Latin letter as part of a name.
                if lang == Lang::Ko || assessment.starts_with_name(measure, lang) {
                    clause
                } else {
                    capitalized(&clause)
                }
            }
            Self::MirrorsAsynchronously => words::mirrors(lang),
        }
    }
}
