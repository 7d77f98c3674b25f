//! What a scenario can wait for or assert about a cluster. Values only.
//!
//! Whether a condition holds is decided in [`crate::judge`]; a condition never changes anything.

mod application;
#[doc(hidden)]
mod mirror;

pub use application::{ApplicationClaim, ApplicationMetric};
#[doc(hidden)]
pub use mirror::{MirrorClaim, MirrorCount};

use std::fmt;
use std::rc::Rc;

use highwater_engine::age::Unfinished;
use highwater_engine::command::Command;
use highwater_engine::config::PartitionId;
use highwater_engine::reconcile::Discrepancy;
use highwater_protocol::group::progress::Distance;
use highwater_protocol::lag::Millis;
use highwater_protocol::{
    BrokerId, BrokerList, BrokerSet, ErrorCode, LeaderEpoch, Offset, PartitionEpoch,
};

/// Whether a claim shall be true or false.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Polarity {
    /// It shall be true.
    Is,
    /// It shall be false: `not …`.
    IsNot,
}

/// A claim with its polarity.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Condition {
    /// Whether the claim shall be true or false.
    pub polarity: Polarity,
    /// The claim.
    pub claim: Claim,
}

/// A produced or preloaded batch, or one record of it, by name.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct RecordRef {
    /// The batch's name.
    pub batch: Rc<str>,
    /// One record's place in the batch; `None` for the whole batch.
    pub place: Option<u32>,
}

impl fmt::Display for RecordRef {
    /// As scenarios write it: the batch's name, with the place behind it.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.batch)?;
        match self.place {
            Some(place) => write!(f, "{place}"),
            None => Ok(()),
        }
    }
}

/// One line of `leader-epoch-checkpoint`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ExpectedEpoch {
    /// The leader epoch.
    pub epoch: LeaderEpoch,
    /// Its first offset.
    pub start: Offset,
}

/// One record of a log with the epoch it carries.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct LogLine {
    /// The record.
    pub record: RecordRef,
    /// The leader epoch.
    pub epoch: LeaderEpoch,
}

/// Which of the controller's lists of replicas.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ReplicaList {
    /// All of them.
    All,
    /// Those that come in a move.
    Adding,
    /// Those that go when it is over.
    Removing,
}

impl ReplicaList {
    /// The word that scenarios use.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            ReplicaList::All => "replicas",
            ReplicaList::Adding => "adding",
            ReplicaList::Removing => "removing",
        }
    }
}

/// What follows from the offsets of a group, by the words that scenarios use.
pub(crate) const DISTANCES: &[(&str, Distance)] = &[
    ("lag", Distance::Lag),
    ("unread", Distance::Unread),
    ("unfinished", Distance::Unfinished),
    ("repeated-by-crash", Distance::RepeatedByCrash),
];

/// What can be under way for too long, by the words that scenarios use.
pub(crate) const UNDER_WAY: &[(&str, Unfinished)] =
    &[("oldest-in-flight", Unfinished::Work), ("oldest-unanswered", Unfinished::Writes)];

/// On what an incident can leave the three sides at odds, by the words that scenarios use.
pub(crate) const DISCREPANCIES: &[(&str, Discrepancy)] = &[
    ("missing", Discrepancy::Missing),
    ("repeated", Discrepancy::Repeated),
    ("undone", Discrepancy::Undone),
    ("redone", Discrepancy::Redone),
];

/// Something that is true or false of a cluster at a point in time.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Claim {
    /// The producer waits for an answer.
    Pending(RecordRef),
    /// The producer heard of success.
    Acked(RecordRef),
    /// The producer heard that nothing was appended (with this error).
    Refused(RecordRef, Option<ErrorCode>),
    /// The cluster would refuse this command now (with this error).
    CommandRefused(Command, Option<ErrorCode>),
    /// The producer does not know whether the records exist (after this error).
    Unknown(RecordRef, Option<ErrorCode>),
    /// An acknowledged record was found missing from the log of a leader.
    Lost(RecordRef),
    /// The acting leader's log has it.
    Kept(RecordRef),
    /// No replica, up or down, has it.
    Gone(RecordRef),
    /// A broker's log has it.
    Has(BrokerId, RecordRef),
    /// It lies below the acting leader's high watermark.
    Visible(RecordRef),
    /// The controller has this leader, or none.
    Leader(PartitionId, Option<BrokerId>),
    /// The controller's leader epoch.
    Epoch(PartitionId, LeaderEpoch),
    /// The controller's partition epoch.
    PartitionEpoch(PartitionId, PartitionEpoch),
    /// The controller's ISR, as a set.
    Isr(PartitionId, BrokerSet),
    /// The controller's ISR has this member.
    IsrHas(PartitionId, BrokerId),
    /// The controller's ISR in its order: who joined last stands last.
    IsrOrder(PartitionId, BrokerList),
    /// The controller's ELR, as a set.
    Elr(PartitionId, BrokerSet),
    /// The controller's list of replicas in its order, or of those that come or go.
    Replicas(ReplicaList, PartitionId, BrokerList),
    /// The leader that the controller remembers while there is none, or nobody (KIP-966).
    LastKnownLeader(PartitionId, Option<BrokerId>),
    /// The leader came from an unclean election and has not changed the ISR since.
    Recovering(PartitionId),
    /// A replica's log end offset.
    Leo(PartitionId, BrokerId, Offset),
    /// A replica's LSO.
    Lso(PartitionId, BrokerId, Offset),
    /// The consumer's application got it.
    Read(RecordRef),
    /// A replica's own high watermark.
    Hw(PartitionId, BrokerId, Offset),
    /// A replica's `leader-epoch-checkpoint`.
    Epochs(PartitionId, BrokerId, Vec<ExpectedEpoch>),
    /// A replica's whole log.
    Log(PartitionId, BrokerId, Vec<LogLine>),
    /// A follower knows where its log has to end and fetches from its present leader.
    Fetching(PartitionId, BrokerId),
    /// The broker's process runs.
    Up(BrokerId),
    /// The broker has no process.
    Down(BrokerId),
    /// The controller holds the broker fenced.
    Fenced(BrokerId),
    /// Which of several controllers is active, or none.
    Controller(Option<BrokerId>),
    /// The consumer's position.
    Consumed(Offset),
    /// The next offset that the group's application gets.
    Position(PartitionId, Offset),
    /// The offset that the group has committed, or none.
    Committed(PartitionId, Option<Offset>),
    /// Everything before this offset was done outside.
    Effect(PartitionId, Offset),
    /// How far two of those are apart.
    Apart(Distance, PartitionId, i64),
    /// The oldest of it has been under way for so long, or longer.
    Oldest(Unfinished, PartitionId, Millis),
    /// The records that are missing, repeated, not done or done again.
    Amiss(Discrepancy, PartitionId, Vec<RecordRef>),
    /// Which consumer of the group reads a partition, or nobody.
    Reader(PartitionId, Option<u8>),
    /// How often the work on a record was done outside.
    Done(RecordRef, u32),
    /// A claim about the applications.
    Application(ApplicationClaim),
    /// A claim about the added group of this name, not the first one.
    OfGroup(Rc<str>, Box<Claim>),
    /// How many unclean elections there were.
    UncleanElections(u32),
    /// Two replicas were found to differ below both high watermarks.
    Diverged(PartitionId),
    /// How many verdicts there are that break a promise.
    Verdicts(u32),
    /// Nothing is left to happen but idle fetches and heartbeats.
    Quiet,
    /// The producer has a final result, whichever it is.
    Answered(RecordRef),
    /// The controller has a leader that will stay, or has found that nobody can lead.
    ElectionDecided(PartitionId),
    /// The same, and the leader has taken over.
    FailoverDone(PartitionId),
    /// No replica is going to join or leave the ISR.
    IsrSettled(PartitionId),
    /// There is no leader, or its ISR is too small for a write with `acks=all`.
    UnderMinIsr(PartitionId),
    /// How many members the ISR has.
    IsrSize(PartitionId, u32),
    /// The number that a claim is about lies on one side of the number in it.
    Compare(Comparison, Box<Claim>),
    /// Each of these holds.
    All(Vec<Condition>),
    /// At least one of these holds.
    Any(Vec<Condition>),
    /// The bytes of the leader's log that a replica lacks.
    #[doc(hidden)]
    Backlog(PartitionId, BrokerId, u64),
    /// The bytes in a broker's log directories.
    #[doc(hidden)]
    DiskUsed(BrokerId, u64),
    /// A follower fetches as fast as it can, and gains nothing.
    #[doc(hidden)]
    FallingBehind(PartitionId, BrokerId),
    /// The first offset on a broker's disk.
    #[doc(hidden)]
    LocalStart(PartitionId, BrokerId, Offset),

    /// How far the leader's log is in remote storage.
    #[doc(hidden)]
    Uploaded(PartitionId, Offset),
    /// A remote segment has the record, whether or not a log refers to it.
    #[doc(hidden)]
    Remote(RecordRef),
    /// How often the target's log has the record.
    #[doc(hidden)]
    Mirrored(RecordRef, u32),
    #[doc(hidden)]
    Mirror(MirrorClaim),
    /// It holds in the target of a pair.
    #[doc(hidden)]
    OnTarget(Box<Claim>),
    /// A controller that lacks committed metadata was elected.
    #[doc(hidden)]
    MetadataLost,
    /// The `min.insync.replicas` of the partition's topic, be it inherited or its own.
    #[doc(hidden)]
    MinIsr(PartitionId, u32),
}

/// What can stand in the place of `=`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Comparison {
    /// `<`
    Less,
    /// `<=`
    AtMost,
    /// `>`
    Greater,
    /// `>=`
    AtLeast,
}

impl Comparison {
    /// As scenarios write it.
    #[must_use]
    pub fn symbol(self) -> &'static str {
        match self {
            Comparison::Less => "<",
            Comparison::AtMost => "<=",
            Comparison::Greater => ">",
            Comparison::AtLeast => ">=",
        }
    }

    /// Whether it holds between two numbers.
    #[must_use]
    pub fn holds(self, left: i64, right: i64) -> bool {
        match self {
            Comparison::Less => left < right,
            Comparison::AtMost => left <= right,
            Comparison::Greater => left > right,
            Comparison::AtLeast => left >= right,
        }
    }
}

impl Claim {
    /// The records that it names.
    pub(crate) fn records_mut(&mut self) -> Vec<&mut RecordRef> {
        match self {
            Claim::Pending(record)
            | Claim::Acked(record)
            | Claim::Answered(record)
            | Claim::Refused(record, _)
            | Claim::Unknown(record, _)
            | Claim::Lost(record)
            | Claim::Kept(record)
            | Claim::Gone(record)
            | Claim::Has(_, record)
            | Claim::Visible(record)
            | Claim::Remote(record)
            | Claim::Mirrored(record, _)
            | Claim::Read(record)
            | Claim::Done(record, _) => vec![record],
            Claim::Amiss(_, _, records) => records.iter_mut().collect(),
            Claim::Log(_, _, lines) => lines.iter_mut().map(|line| &mut line.record).collect(),
            Claim::Compare(_, claim) | Claim::OfGroup(_, claim) | Claim::OnTarget(claim) => {
                claim.records_mut()
            }
            Claim::All(parts) | Claim::Any(parts) => {
                parts.iter_mut().flat_map(|part| part.claim.records_mut()).collect()
            }
            _ => Vec::new(),
        }
    }

    /// The number in a claim that can be compared.
    #[must_use]
    pub fn number(&self) -> Option<i64> {
        match self {
            Claim::Leo(_, _, Offset(number))
            | Claim::Hw(_, _, Offset(number))
            | Claim::Lso(_, _, Offset(number))
            | Claim::Consumed(Offset(number))
            | Claim::Position(_, Offset(number))
            | Claim::Committed(_, Some(Offset(number)))
            | Claim::Effect(_, Offset(number))
            | Claim::Epoch(_, LeaderEpoch(number))
            | Claim::PartitionEpoch(_, PartitionEpoch(number))
            | Claim::IsrSize(_, number)
            | Claim::MinIsr(_, number)
            | Claim::LocalStart(_, _, Offset(number))
            | Claim::Uploaded(_, Offset(number))
            | Claim::Mirrored(_, number)
            | Claim::Mirror(
                MirrorClaim::Count(_, number)
                | MirrorClaim::Position(_, Offset(number))
                | MirrorClaim::Checkpoint(_, Offset(number)),
            )
            | Claim::Done(_, number)
            | Claim::Application(ApplicationClaim::Metric(_, number))
            | Claim::UncleanElections(number)
            | Claim::Verdicts(number) => Some(i64::from(*number)),
            Claim::OfGroup(_, claim) => claim.number(),
            Claim::Apart(_, _, records) => Some(*records),
            Claim::Oldest(.., number) | Claim::Backlog(.., number) | Claim::DiskUsed(_, number) => {
                i64::try_from(*number).ok()
            }
            _ => None,
        }
    }
}

impl Condition {
    /// The same with each of its parts about the target of a pair.
    pub(crate) fn on_target(self) -> Condition {
        let each = |parts: Vec<Condition>| parts.into_iter().map(Condition::on_target).collect();
        let claim = match self.claim {
            Claim::All(parts) => Claim::All(each(parts)),
            Claim::Any(parts) => Claim::Any(each(parts)),
            claim => Claim::OnTarget(Box::new(claim)),
        };
        Condition { claim, ..self }
    }

    /// The claim, to be true.
    #[must_use]
    pub fn is(claim: Claim) -> Condition {
        Condition { polarity: Polarity::Is, claim }
    }

    /// Each of these conditions.
    #[must_use]
    pub fn all(mut parts: Vec<Condition>) -> Condition {
        if parts.len() == 1 { parts.remove(0) } else { Condition::is(Claim::All(parts)) }
    }

    /// At least one of these conditions.
    #[must_use]
    pub fn any(mut parts: Vec<Condition>) -> Condition {
        if parts.len() == 1 { parts.remove(0) } else { Condition::is(Claim::Any(parts)) }
    }

    /// The simple conditions that it is made of.
    #[must_use]
    pub fn parts(&self) -> Vec<&Condition> {
        match &self.claim {
            Claim::All(parts) | Claim::Any(parts) => {
                parts.iter().flat_map(Condition::parts).collect()
            }
            _ => vec![self],
        }
    }
}
