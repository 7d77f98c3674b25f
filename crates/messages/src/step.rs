//! Clauses about one step of a story, and the sentence that joins them.

use highwater_engine::capacity::Amount;
use highwater_engine::event::ElectedFrom;
use highwater_engine::host::HostAction;
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::{Fact, Node, Stop};
use highwater_protocol::sorting::SharedSort;
use highwater_protocol::{BrokerId, BrokerList, ErrorCode, Offset};

use crate::Locale;
use crate::compose::text;
use crate::keys::Key;
use crate::lang::Lang;

/// Records, by name if they are few.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Records {
    /// These.
    Named(Vec<String>),
    /// So many.
    Counted(u32),
    /// By their bytes, with the size of a record if the run's amounts are numbers of records.
    Sized(u64, Option<u64>),
}

/// One thing that happened in a step, or is so at its end.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Clause {
    Stopped(Vec<Node>, Stop),
    ShuttingDown(Vec<Node>),
    Started(Vec<Node>),
    Restarted(Vec<Node>),
    Halted(Vec<Node>),
    Disconnected(Node, Vec<Node>),
    Reconnected(Node, Vec<Node>),
    Slowed(Vec<Node>),
    Host(Vec<Node>, HostAction),
    ReadReplica(BrokerId),
    Elected(BrokerId, ElectedFrom),
    Leader(BrokerId),
    NoLeader,
    NoEligibleLeader,
    AwaitingElection,
    Isr { isr: BrokerList, elr: BrokerList },
    Reassigned(BrokerList),
    Configured(&'static str, String),
    Written { records: Records, result: ProduceOutcome, holders: Vec<Node> },
    SentWithoutAck(Records),
    Lost(Records),
    NotLost(String),
    LostCommit,
    Diverged(Offset),
    Truncated(Vec<Node>, Records),
    Unflushed(Vec<Node>, Records),
    Fetched(Vec<Node>),
    NoReplica(BrokerId),
    LogEnd(BrokerId, Offset),
    LeaderHighWatermark(Offset),
    HighWatermarkHeld(Offset),
    FollowerHighWatermark(Vec<Node>, Offset),
    Consumed(Offset),
    Processed(Records),
    Committed(Offset),
    CommitFailed,
    ProcessedBy(String, Records),
    Application(Fact),
    ActiveController(Option<BrokerId>),
    In(String, Box<Clause>),
    Nothing,
    RackLink { racks: [String; 2], is_cut: bool },
    SentLost(Records),
    NewLeaderDown(BrokerId),
    TombstoneMissed(BrokerId, String),
    NoLongerSlow(Vec<Node>),
    Restored(Records),
    MetadataLost,
    ClusterConfigured(&'static str, String),
}

impl Clause {
    /// As a part of a sentence.
    pub(crate) fn say(&self, locale: &Locale) -> String {
        let who = |nodes: &[Node]| self::nodes(locale, nodes);
        match self {
            Clause::Stopped(nodes, Stop::Crash) => text!(locale, StepCrashed { who: &who(nodes) }),
            Clause::Stopped(nodes, Stop::PowerCut) => {
                text!(locale, StepLostPower { who: &who(nodes) })
            }
            Clause::Stopped(nodes, Stop::Clean) => text!(locale, StepShutDown { who: &who(nodes) }),
            Clause::ShuttingDown(nodes) => text!(locale, StepShuttingDown { who: &who(nodes) }),
            Clause::Started(nodes) => text!(locale, StepStarted { who: &who(nodes) }),
            Clause::Restarted(nodes) => text!(locale, StepRestarted { who: &who(nodes) }),
            Clause::Halted(nodes) => text!(locale, StepHalted { who: &who(nodes) }),
            Clause::Disconnected(node, others) => {
                text!(locale, StepDisconnected { who: node, others: &who(others) })
            }
            Clause::Reconnected(node, others) => {
                text!(locale, StepReconnected { who: node, others: &who(others) })
            }
            Clause::Host(nodes, action) => crate::hosts::clause(locale.lang, &who(nodes), *action),
            Clause::ReadReplica(broker) => text!(locale, StepReadReplica { broker }),
            Clause::NoLongerSlow(nodes) => text!(locale, StepNoLongerSlow { who: &who(nodes) }),
            Clause::Slowed(nodes) => text!(locale, StepSlowed { who: &who(nodes) }),
            Clause::Elected(leader, ElectedFrom::Elr) => {
                text!(locale, StepElectedFromElr { leader })
            }
            Clause::Elected(leader, ElectedFrom::AnyReplica) => {
                text!(locale, StepElectedUncleanly { leader })
            }
            Clause::Elected(leader, _) => text!(locale, StepElected { leader }),
            Clause::Leader(leader) => text!(locale, FoundLeader { leader }),
            Clause::SentLost(records) => {
                text!(locale, StepSentLost { records: &records.say(locale.lang) })
            }
            Clause::Restored(records) => {
                text!(locale, StepRestored { records: &records.say(locale.lang) })
            }
            Clause::NewLeaderDown(leader) => text!(locale, StepNewLeaderDown { leader }),
            Clause::TombstoneMissed(broker, key) => {
                text!(locale, StepTombstoneMissed { broker, key })
            }
            Clause::ClusterConfigured(name, value) => {
                text!(locale, StepClusterConfigured { name: *name, value })
            }
            Clause::MetadataLost => text!(locale, StepMetadataLost),
            Clause::NoLeader => text!(locale, StepNoLeader),
            Clause::NoEligibleLeader => text!(locale, StepNoEligibleLeader),
            Clause::AwaitingElection => text!(locale, StepAwaitingElection),
            Clause::Isr { isr, elr } if elr.is_empty() => text!(locale, StepIsr { isr }),
            Clause::Isr { isr, elr } => text!(locale, StepIsrAndElr { isr, elr }),
            Clause::Reassigned(replicas) => text!(locale, StepReassigned { replicas }),
            Clause::Configured(name, value) => text!(locale, StepConfigured { name: *name, value }),
            Clause::Written { records, result, holders } => {
                written(locale, &records.say(locale.lang), *result, holders)
            }
            Clause::SentWithoutAck(records) => {
                text!(locale, StepSentWithoutAck { records: &records.say(locale.lang) })
            }
            Clause::Lost(records) => text!(locale, StepLost { records: &records.say(locale.lang) }),
            Clause::NotLost(name) => text!(locale, FoundNotLost { name }),
            Clause::LostCommit => text!(locale, StepLostCommit),
            Clause::Diverged(offset) => text!(locale, StepDiverged { offset }),
            Clause::Truncated(nodes, records) => {
                text!(
                    locale,
                    StepTruncated { who: &who(nodes), records: &records.say(locale.lang) }
                )
            }
            Clause::Unflushed(nodes, records) => {
                text!(
                    locale,
                    StepUnflushed { who: &who(nodes), records: &records.say(locale.lang) }
                )
            }
            Clause::Fetched(nodes) => text!(locale, StepFetched { who: &who(nodes) }),
            Clause::NoReplica(broker) => text!(locale, FoundNoReplica { broker }),
            Clause::LogEnd(broker, offset) => text!(locale, FoundLogEnd { broker, offset }),
            Clause::LeaderHighWatermark(offset) => text!(locale, StepLeaderHw { offset }),
            Clause::HighWatermarkHeld(offset) => text!(locale, StepHwHeld { offset }),
            Clause::FollowerHighWatermark(nodes, offset) => {
                text!(locale, StepFollowerHw { who: &who(nodes), offset })
            }
            Clause::Consumed(offset) => text!(locale, StepConsumed { offset }),
            Clause::Processed(records) => {
                text!(locale, StepProcessed { records: &records.say(locale.lang) })
            }
            Clause::ProcessedBy(group, records) => {
                text!(locale, AppStepProcessed { group, records: &records.say(locale.lang) })
            }
            Clause::Application(fact) => crate::application::clause(locale.lang, fact),
            Clause::Committed(offset) => text!(locale, StepCommitted { offset }),
            Clause::CommitFailed => text!(locale, StepCommitFailed),
            Clause::ActiveController(Some(controller)) => {
                text!(locale, StepActiveController { controller })
            }
            Clause::ActiveController(None) => text!(locale, StepNoController),
            Clause::In(partition, clause) => {
                text!(locale, StepIn { partition, clause: &clause.say(locale) })
            }
            Clause::RackLink { racks: [a, b], is_cut: true } => {
                text!(locale, StepRacksCut { a, b })
            }
            Clause::RackLink { racks: [a, b], is_cut: false } => {
                text!(locale, StepRacksHealed { a, b })
            }
            Clause::Nothing => text!(locale, StepNothing),
        }
    }
}

fn written(locale: &Locale, records: &str, result: ProduceOutcome, holders: &[Node]) -> String {
    let who = &nodes(locale, holders);
    match result {
        ProduceOutcome::Acked(_) if holders.is_empty() => text!(locale, StepAcked { records }),
        ProduceOutcome::Acked(_) => text!(locale, StepAckedOn { records, who }),
        ProduceOutcome::Pending if holders.is_empty() => text!(locale, StepPending { records }),
        ProduceOutcome::Pending => text!(locale, StepPendingOn { records, who }),
        ProduceOutcome::Refused(ErrorCode::NotEnoughReplicas) => {
            text!(locale, StepRejectedByMinIsr { records })
        }
        ProduceOutcome::Refused(error) => text!(locale, StepRejected { records, error }),
        ProduceOutcome::Unknown(error) => text!(locale, StepUnknown { records, error }),
    }
}

impl Records {
    pub(crate) fn say(&self, lang: Lang) -> String {
        match self {
            Records::Named(names) if let [name] = names.as_slice() => {
                text!(lang, OneRecord { name })
            }
            Records::Named(names) => text!(lang, SeveralRecords { names: &list(lang, names) }),
            Records::Sized(bytes, unit) => match Amount::in_unit(0, *bytes, *unit) {
                Amount::Records(1) => text!(lang, CountedRecord),
                Amount::Records(count) => {
                    text!(lang, CountedRecords { count: &crate::grouped(count) })
                }
                Amount::Bytes(bytes) => {
                    text!(lang, BytesOfRecords { size: &crate::capacity::size(bytes) })
                }
            },
            Records::Counted(1) => text!(lang, CountedRecord),
            Records::Counted(count) => text!(lang, CountedRecords { count }),
        }
    }
}

/// `brokers 1 and 2`, `broker 3 and controller 3`
pub(crate) fn nodes(locale: &Locale, nodes: &[Node]) -> String {
    let mut nodes = nodes.to_vec();
    nodes.sort_shared();
    nodes.dedup();
    let brokers = nodes.partition_point(|node| matches!(node, Node::Broker(_)));
    let mut parts = Vec::new();
    if brokers > 1 {
        let ids: Vec<String> = nodes.drain(..brokers).map(|node| locale.short_name(node)).collect();
        let ids = if nodes.is_empty() { list(locale.lang, &ids) } else { ids.join(", ") };
        parts.push(text!(locale, SeveralBrokers { ids: &ids }));
    }
    parts.extend(nodes.into_iter().map(|node| locale.node(node)));
    list(locale.lang, &parts)
}

/// `a, b and c`
#[must_use]
pub fn list(lang: Lang, items: &[String]) -> String {
    match items {
        [] | [_] => items.concat(),
        [first @ .., last] => text!(lang, ListAnd { first: &first.join(", "), last }),
    }
}

/// Clauses with commas and a last "and".
pub(crate) fn joined(lang: Lang, mut clauses: Vec<String>) -> String {
    let last = clauses.pop().unwrap_or_default();
    let comma =
        |first: String, second: String| text!(lang, StepComma { first: &first, second: &second });
    match clauses.into_iter().reduce(comma) {
        Some(first) => text!(lang, StepAnd { first: &first, second: &last }),
        None => last,
    }
}

impl Locale {
    /// Clauses as one sentence.
    #[must_use]
    pub fn join_clauses(&self, clauses: &[Clause]) -> String {
        let mut parts: Vec<String> = Vec::new();
        let mut subject = None;
        for clause in clauses {
            // "Broker 1 started and became the leader" names the broker once.
            let text = clause.say(self);
            let predicate =
                subject.take().and_then(|subject: String| text.strip_prefix(&(subject + " ")));
            match (parts.last_mut(), predicate) {
                (Some(first), Some(second))
                    if matches!(
                        clause,
                        Clause::Elected(..) | Clause::Truncated(..) | Clause::Fetched(_)
                    ) =>
                {
                    *first = text!(self, StepSameSubject { first: &*first, second });
                }
                _ => parts.push(text),
            }
            if let Clause::Started(who) = clause {
                subject = Some(text!(self, StepSubject { who: &nodes(self, who) }));
            }
        }
        let mut clauses = joined(self.lang, parts);
        // No English clause begins with a name; a Korean one may.
        if let (Lang::En, Some(first)) = (self.lang, clauses.get_mut(..1)) {
            first.make_ascii_uppercase();
        }
        text!(self, StepSentence { clauses: &clauses })
    }

    /// What there is at the start, given the replicas of each partition of a topic.
    #[must_use]
    pub fn opening(&self, partitions: &[BrokerList], min_isr: u8, unclean: bool) -> String {
        let unclean = if unclean { Key::SwitchedOn } else { Key::SwitchedOff };
        let rf = partitions.first().map_or(0, Vec::len) as u32;
        match partitions {
            [replicas] if let Some(leader) = replicas.first() => {
                text!(self, StepOpening { leader, rf, min_isr, unclean })
            }
            _ => text!(
                self,
                StepOpeningSeveral { partitions: partitions.len() as u32, rf, min_isr, unclean }
            ),
        }
    }
}
