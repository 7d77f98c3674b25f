//! What the leader of a partition and its followers fetched, appended, cut and committed.

use highwater_protocol::follower::CutRule;
use highwater_protocol::{BrokerId, BrokerSet, Offset};

use super::value::{Field, Value};
use super::{Before, Explanation, Fact, Ground, Root};
use crate::config::PartitionId;
use crate::event::EventId;

/// Why a leader's high watermark is where it is.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum HighWatermarkCause {
    /// On the leader: the smallest log end of the leader and those replicas that count.
    LeaderMinimum {
        /// Those whose log end it is; empty when it is the leader's own.
        held_by: BrokerSet,
    },
    /// On a follower: the leader's value in a response, not beyond the own log end.
    FollowerResponse {
        /// The value in the response.
        leader_value: Offset,
    },
}

/// Why a leader's high watermark could not pass a record.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum HeldBack {
    /// The committed ISR is below the minimum, so it is frozen (3.7).
    BelowMinIsr {
        /// Members of the ISR.
        isr: u8,
        /// The minimum.
        min_isr: u8,
    },
    /// A member of the ISR hasn't fetched from this leader yet.
    Unknown {
        /// Which.
        replica: BrokerId,
    },
}

/// Why records disappeared from one replica.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum RemovedBy {
    /// The follower cut its log under this rule.
    Cut(CutRule),
    /// A power cut took what was not flushed.
    PowerCut,
}

macro_rules! replication {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)* { past;

    /// A follower sent a fetch (all its partitions with this leader at once).
    FetchSent { follower: BrokerId, leader: BrokerId } => {
        name: "fetch-sent",
        category: Category::Protocol,
        weight: Detail,
        rule: Rule::Nobodys,
        because: past.caused(),
    }
    /// The leader took a fetch for one partition and now knows this log end of the follower.
    FetchNoted {
        partition: PartitionId,
        leader: BrokerId,
        follower: BrokerId,
        log_end as "leo": Offset,
    } => {
        name: "fetch-noted",
        category: Category::Protocol,
        weight: Detail,
        rule: Rule::FetchState,
        because: past.reached(*partition, *follower, *log_end),
    }
    /// The leader answered a fetch.
    FetchAnswered { follower: BrokerId, leader: BrokerId } => {
        name: "fetch-answered",
        category: Category::Protocol,
        weight: Detail,
        rule: Rule::Nobodys,
        because: past.answered(*follower, *leader),
    }
    /// The leader refused a fetch of one partition.
    FetchRefused {
        partition: PartitionId,
        leader: BrokerId,
        follower: BrokerId,
        error: ErrorCode,
    } => {
        name: "fetch-refused",
        category: Category::Protocol,
        weight: Meaningful,
        rule: match error {
            ErrorCode::OffsetOutOfRange => Rule::FetchRange,
            ErrorCode::FencedLeaderEpoch | ErrorCode::UnknownLeaderEpoch => Rule::FetchFencing,
            _ => Rule::WrongBroker,
        },
        because: match error {
            ErrorCode::OffsetOutOfRange => past.found(past.follows(*partition, *follower)),
            // It leads no longer, or has not heard yet that it shall.
            _ => past.found(past.role(*partition, *leader).max(past.leadership(*partition))),
        },
    }
    /// The leader found that logs diverge.
    DivergenceReported {
        partition: PartitionId,
        leader: BrokerId,
        follower: BrokerId,
        at: EpochEnd,
    } => {
        name: "divergence-reported",
        category: Category::Divergence,
        weight: Meaningful,
        rule: Rule::Diverging,
        because: past.found(past.follows(*partition, *follower)),
    }
    /// A follower asked where an epoch ends (0.11 to 2.6).
    EpochAsked {
        partition: PartitionId,
        follower: BrokerId,
        leader: BrokerId,
        epoch: LeaderEpoch,
    } => {
        name: "epoch-asked",
        category: Category::Protocol,
        weight: Detail,
        rule: Rule::of_epoch_end(past.kafka()),
        because: past.found(past.follows(*partition, *follower)),
    }
    /// The leader answered.
    EpochAnswered {
        partition: PartitionId,
        follower: BrokerId,
        leader: BrokerId,
        asked: LeaderEpoch,
        answer: Option<EpochEnd>,
    } => {
        name: "epoch-answered",
        category: Category::Divergence,
        weight: Meaningful,
        rule: Rule::of_epoch_end(past.kafka()),
        because: past.found(past.follows(*partition, *follower)),
    }
    /// A follower appended what it fetched.
    Replicated { partition: PartitionId, broker: BrokerId, from: Offset, to: Offset } => {
        name: "replicated",
        category: Category::Replication,
        weight: Meaningful,
        rule: Rule::Fetch,
        because: past.copied(*partition, *broker, *from),
    }
    /// A follower knows where its log has to end and fetches from there on.
    FollowerSettled { partition: PartitionId, broker: BrokerId, log_end as "leo": Offset } => {
        name: "follower-settled",
        category: Category::Protocol,
        weight: Meaningful,
        rule: Rule::Fetch,
        because: past.settled(*partition, *broker),
    }
    /// A follower would have had to cut its log to the leader's, and ends its process instead (up to 2.0).
    CutRefused {
        partition: PartitionId,
        broker: BrokerId,
        log_end as "logEndOffset": Offset,
        leader_end as "leaderEndOffset": Offset,
    } => {
        name: "cut-refused",
        category: Category::Fault,
        weight: Meaningful,
        rule: Rule::FetchRange,
        because: past.cut(*partition, *broker, CutRule::OutOfRange),
    }
    /// Records disappeared from a replica (or an empty cut was made: `from == to`).
    Removed {
        partition: PartitionId,
        broker: BrokerId,
        by: RemovedBy,
        /// Log end before and after.
        from: Offset,
        to: Offset,
    } => {
        name: "removed",
        category: if from == to { Category::Protocol } else { Category::Truncation },
        weight: if from == to { Detail } else { Landmark },
        rule: Rule::of_removal(*by),
        because: match by {
            RemovedBy::PowerCut => past.caused(),
            RemovedBy::Cut(rule) => past.cut(*partition, *broker, *rule),
        },
    }
    /// A high watermark changed.
    HighWatermarkMoved {
        partition: PartitionId,
        broker: BrokerId,
        from: Offset,
        to: Offset,
        cause: HighWatermarkCause,
    } => {
        name: "high-watermark-moved",
        category: Category::HighWatermark,
        weight: Meaningful,
        rule: match cause {
            HighWatermarkCause::LeaderMinimum { .. } => Rule::LeaderMinimum,
            HighWatermarkCause::FollowerResponse { .. } => Rule::FollowerHw,
        },
        because: match cause {
            HighWatermarkCause::LeaderMinimum { .. } => past.caused(),
            HighWatermarkCause::FollowerResponse { leader_value } => {
                past.heard(*partition, *broker, *leader_value)
            }
        },
    }
    /// Where a leader's LSO is now.
    LastStable {
        partition: PartitionId,
        broker: BrokerId,
        at as "lso": Offset,
        high_watermark as "hw": Offset,
    } => {
        name: "last-stable",
        category: Category::Protocol,
        weight: Meaningful,
        rule: Rule::ExactlyOnce,
        because: match past.began_at(*partition, *at).filter(|_| at < high_watermark) {
            Some(opened) => Explanation::new(Ground::Event(opened)).with(past.event.cause),
            None => past.caused(),
        },
    }
    /// A leader's high watermark stays although the log is longer.
    HighWatermarkHeld { partition: PartitionId, broker: BrokerId, at: Offset, why: HeldBack } => {
        name: "high-watermark-held",
        category: Category::Protocol,
        weight: Meaningful,
        rule: match why {
            HeldBack::BelowMinIsr { .. } => Rule::MinIsrGate,
            HeldBack::Unknown { .. } => Rule::LeaderMinimum,
        },
        because: match why {
            HeldBack::BelowMinIsr { .. } => past.found(past.small_isr(*partition)),
            HeldBack::Unknown { replica } => past.not_fetched(*partition, *broker, *replica),
        },
    }

    } } };
}

impl Before<'_> {
    /// What a fetch was answered with that had waited for it.
    pub(super) fn answered(&self, follower: BrokerId, leader: BrokerId) -> Explanation {
        let sent = self.last(|fact| {
            matches!(fact, Fact::FetchSent { follower: f, leader: l }
                if (*f, *l) == (follower, leader))
        });
        let news = self.last(|fact| match fact {
            Fact::Appended { broker, .. } | Fact::BecameLeader { broker, .. } => *broker == leader,
            _ => false,
        });
        let main = news.filter(|news| sent < Some(*news)).map(Ground::Event);
        Explanation::new(main.unwrap_or(Ground::Root(Root::Fetching)))
    }

    /// What brought a follower's log end to where it is.
    pub(super) fn reached(
        &self,
        partition: PartitionId,
        follower: BrokerId,
        at: Offset,
    ) -> Explanation {
        let changed = self.last(|fact| match fact {
            Fact::Replicated { partition: p, broker, .. }
            | Fact::Removed { partition: p, broker, .. }
            | Fact::Appended { partition: p, broker, .. }
            | Fact::BecameFollower { partition: p, broker, .. } => {
                (*p, *broker) == (partition, follower)
            }
            _ => false,
        });
        let fits = |id: &EventId| match self.fact(*id) {
            Some(Fact::Replicated { to, .. } | Fact::Removed { to, .. }) => *to == at,
            Some(Fact::Appended { end, .. }) => *end == at,
            Some(_) => true,
            None => false,
        };
        match changed.filter(fits) {
            Some(id) => Explanation::new(Ground::Event(id)),
            None => Explanation::new(Ground::Root(Root::Fetching)),
        }
    }

    /// The append of what was copied, and what let it be copied only now.
    pub(super) fn copied(
        &self,
        partition: PartitionId,
        broker: BrokerId,
        from: Offset,
    ) -> Explanation {
        let state = self.history.state_after(self.event.id);
        let entry = state.replica(broker, partition).and_then(|replica| replica.log.entry(from));
        let batch = entry.and_then(|entry| state.ledger().batch_of(entry.record));
        let appended = batch.and_then(|(batch, _)| self.appended(batch));
        let enabled = self.enabled(partition, broker);
        let late = enabled.filter(|enabled| appended < Some(*enabled));
        self.found(appended.or(enabled)).with(late.filter(|_| appended.is_some()))
    }

    /// What told a follower where its log has to end.
    pub(super) fn settled(&self, id: PartitionId, home: BrokerId) -> Explanation {
        self.found(self.last(|fact| match fact {
            Fact::Removed { partition, broker, .. }
            | Fact::BecameFollower { partition, broker, .. }
            | Fact::EpochAnswered { partition, follower: broker, .. } => {
                (*partition, *broker) == (id, home)
            }
            _ => false,
        }))
    }

    pub(super) fn cut(&self, id: PartitionId, home: BrokerId, rule: CutRule) -> Explanation {
        let answered = self.last(|fact| {
            matches!(fact, Fact::EpochAnswered { partition, follower, .. }
                if (*partition, *follower) == (id, home))
        });
        let follows = self.follows(id, home);
        self.found(match rule {
            CutRule::OwnHighWatermark => follows,
            // It asked in vain after it had begun to follow, or had nothing to ask about.
            CutRule::HighWatermarkForLackOfEpoch => answered.max(follows),
            CutRule::EpochEndOffset | CutRule::EpochAndEndOffset => answered,
            CutRule::DivergingEpoch => self.last(|fact| {
                matches!(fact, Fact::DivergenceReported { partition, follower, .. }
                    if (*partition, *follower) == (id, home))
            }),
            CutRule::OutOfRange => self.last(|fact| {
                matches!(fact, Fact::FetchRefused { partition, follower, .. }
                    if (*partition, *follower) == (id, home))
            }),
        })
    }

    /// What moved the leader's high watermark to the value that a follower heard.
    pub(super) fn heard(&self, id: PartitionId, home: BrokerId, value: Offset) -> Explanation {
        let moved = self.last(|fact| {
            matches!(fact, Fact::HighWatermarkMoved {
                partition, broker, to, cause: HighWatermarkCause::LeaderMinimum { .. }, ..
            } if *partition == id && *broker != home && *to == value)
        });
        let began = self.last(|fact| match fact {
            Fact::BecameLeader { partition, broker, high_watermark, .. } => {
                *partition == id && *broker != home && *high_watermark == value
            }
            _ => false,
        });
        self.found(moved.max(began).or(self.follows(id, home)))
    }

    /// The append of what begins at an offset.
    pub(super) fn began_at(&self, id: PartitionId, at: Offset) -> Option<EventId> {
        self.last(|fact| {
            matches!(fact, Fact::Appended { partition, first, .. }
                if (*partition, *first) == (id, at))
        })
    }

    /// Why a member of the ISR hasn't fetched from this leader.
    pub(super) fn not_fetched(
        &self,
        id: PartitionId,
        leader: BrokerId,
        replica: BrokerId,
    ) -> Explanation {
        let leads = self.role(id, leader);
        match self.hindrance(id, replica) {
            Some(hindrance) => Explanation::new(Ground::Event(hindrance)).with(leads),
            None => self.found(leads),
        }
    }
}

impl Field for HighWatermarkCause {
    fn value(&self) -> Value<'_> {
        Value::Group(match self {
            HighWatermarkCause::LeaderMinimum { held_by } => {
                vec![("kind", Value::Word("minimum")), ("heldBy", held_by.value())]
            }
            HighWatermarkCause::FollowerResponse { leader_value } => {
                vec![("kind", Value::Word("response")), ("leaderValue", leader_value.value())]
            }
        })
    }
}

impl Field for HeldBack {
    fn value(&self) -> Value<'_> {
        Value::Group(match self {
            HeldBack::BelowMinIsr { isr, min_isr } => vec![
                ("kind", Value::Word("below-min-isr")),
                ("isr", isr.value()),
                ("minIsr", min_isr.value()),
            ],
            HeldBack::Unknown { replica } => {
                vec![("kind", Value::Word("not-fetched-yet")), ("replica", replica.value())]
            }
        })
    }
}

impl Field for RemovedBy {
    fn value(&self) -> Value<'_> {
        Value::Word(match self {
            RemovedBy::PowerCut => "power-cut",
            RemovedBy::Cut(CutRule::OwnHighWatermark) => "cut-to-own-high-watermark",
            RemovedBy::Cut(CutRule::HighWatermarkForLackOfEpoch) => {
                "cut-to-high-watermark-for-lack-of-epoch"
            }
            RemovedBy::Cut(CutRule::EpochEndOffset) => "cut-to-epoch-end-offset",
            RemovedBy::Cut(CutRule::EpochAndEndOffset) => "cut-to-epoch-and-end-offset",
            RemovedBy::Cut(CutRule::DivergingEpoch) => "cut-to-diverging-epoch",
            RemovedBy::Cut(CutRule::OutOfRange) => "cut-for-offset-out-of-range",
        })
    }
}
