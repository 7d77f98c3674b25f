//! Broken invariants: who dropped the records, and how a copy without them came to lead.

use highwater_protocol::{BrokerId, ErrorCode, Offset};

use super::{Before, Explanation, Fact, Ground, Rule};
use crate::config::PartitionId;
use crate::event::EventId;
use crate::verdict::{Loss, LostBy, Verdict};

macro_rules! losses {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)* { past;

    /// An invariant was broken.
    Broken(verdict: Verdict) => {
        name: "broken",
        category: Category::Violation,
        weight: Landmark,
        rule: past.broken_under(verdict),
        because: past.broken(verdict),
    }

/// Records that a leader lacked are back, because a replica that had not truncated them leads now.
#[doc(hidden)]
Restored { batch: BatchId, partition: PartitionId, broker: BrokerId } => {
    name: "restored",
    category: Category::Election,
    weight: Landmark,
    rule: Rule::Nobodys,
    because: past.caused().with(past.appended(*batch)),
}
    } } };
}

impl Before<'_> {
    /// A promise was broken by whatever took the records.
    pub(super) fn broken_under(&self, verdict: &Verdict) -> Rule {
        let Verdict::AckedRecordLost(loss) = verdict else { return Rule::Nobodys };
        if self.is_unappended(loss) {
            return Rule::AckNone;
        }
        let id = match loss.by {
            LostBy::Removal(_, id) => Some(id),
            LostBy::NeverHad(_) => self.last(|fact| matches!(fact, Fact::LeaderElected { .. })),
        };
        let event = id.and_then(|id| self.history.event(id));
        event.map_or(Rule::Nobodys, |event| event.fact.rule(&Before { event, ..*self }))
    }

    pub(super) fn broken(&self, verdict: &Verdict) -> Explanation {
        match verdict {
            Verdict::AckedRecordLost(loss @ Loss { by: LostBy::NeverHad(to), .. })
                if self.is_unappended(loss) =>
            {
                let state = self.history.state_after(self.event.id);
                let leader = state.registration(loss.partition).and_then(|known| known.leader);
                let error = if leader == Some(*to) {
                    ErrorCode::NetworkException
                } else {
                    ErrorCode::NotLeaderOrFollower
                };
                self.failed(loss.batch, error)
            }
            Verdict::AckedRecordLost(loss) => {
                let elected = self.elected_at(loss.partition);
                match loss.by {
                    LostBy::Removal(_, removal) => {
                        Explanation::new(Ground::Event(removal)).with(elected)
                    }
                    LostBy::NeverHad(id) => {
                        let ledger = self.history.latest().ledger();
                        let appended_at =
                            ledger.batch(loss.batch).appended_at().map(|at| ledger.run_time(at));
                        let deletion = self.last(|it| {
                            *it == Fact::CopyDeleted { partition: loss.partition, broker: id }
                        });
                        match deletion
                            .filter(|it| appended_at <= self.history.event(*it).map(|it| it.at))
                        {
                            Some(deletion) => {
                                Explanation::new(Ground::Event(deletion)).with(elected)
                            }
                            None => self.found(elected).with(self.hindrance(loss.partition, id)),
                        }
                    }
                }
            }
            Verdict::Diverged { partition, leader, follower, offset } => {
                let own = self.wrote(*partition, *leader, *offset);
                let other = self.wrote(*partition, *follower, *offset);
                let removed = self.removed(*partition, *leader, *offset);
                self.found(own).with(other).with(removed).with(self.elected_at(*partition))
            }
            Verdict::ConsumedRecordLost { partition, offset, leader } => {
                let read = self.last(|fact| {
                    matches!(fact, Fact::Consumed { partition: p, from, to, .. }
                        if p == partition && from <= offset && offset < to)
                });
                let removed = self.removed(*partition, *leader, *offset);
                let elected = self.elected_at(*partition);
                self.found(removed.or(elected)).with(elected).with(read)
            }
            Verdict::HighWatermarkWentBack { partition, leader, from, .. } => {
                let seen = self.last(|fact| {
                    matches!(fact, Fact::HighWatermarkMoved { partition: p, broker, to, .. }
                        if p == partition && broker != leader && to == from)
                });
                self.found(self.elected_at(*partition)).with(seen)
            }
            Verdict::TombstoneMissed { partition, broker, .. } => {
                let cleaned = self.last(
                    |it| matches!(it, Fact::LogCompacted { partition: id, .. } if id == partition),
                );
                let left = self.last(|it| {
                    matches!(
                        it,
                        Fact::IsrChanged { partition: id, from, to, .. }
                            if id == partition && from.contains(broker) && !to.contains(broker)
                    )
                });
                self.found(left).with(cleaned)
            }
            Verdict::MetadataLost(_)
            | Verdict::KeyOrderBroken { .. }
            | Verdict::TransactionEndedEarly { .. } => self.caused(),
        }
    }

    /// Whether the loss is of an `acks=0` batch that no broker appended.
    fn is_unappended(&self, loss: &Loss) -> bool {
        self.history.latest().ledger().batch(loss.batch).acked_append.is_none()
    }

    fn elected_at(&self, id: PartitionId) -> Option<EventId> {
        self.last(|fact| matches!(fact, Fact::LeaderElected { partition, .. } if *partition == id))
    }

    /// The last event that took something from an offset of one copy.
    fn removed(&self, id: PartitionId, home: BrokerId, at: Offset) -> Option<EventId> {
        self.last(|fact| {
            matches!(fact, Fact::Removed { partition, broker, from, to, .. }
                if (*partition, *broker) == (id, home) && *to <= at && at < *from)
        })
    }

    /// The last event that put something at an offset of one copy.
    fn wrote(&self, id: PartitionId, home: BrokerId, at: Offset) -> Option<EventId> {
        self.last(|fact| match fact {
            Fact::Appended { partition, broker, first: from, end: to, .. }
            | Fact::Replicated { partition, broker, from, to } => {
                (*partition, *broker) == (id, home) && *from <= at && at < *to
            }
            _ => false,
        })
    }
}
