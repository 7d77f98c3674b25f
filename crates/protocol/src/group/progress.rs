//! How far a group is in a partition: four offsets that are easily taken for each other, and what follows from them.
//!
//! The effect is nothing that Kafka knows: it is what an application has done outside with the records that it read.

use crate::ids::Offset;

/// The four offsets, each the first one that is not included.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct GroupProgress {
    /// The end for consumers: the leader's high watermark. Tools call it `LOG-END-OFFSET`.
    pub end: Offset,
    /// The next record that the consumer's application will get.
    pub position: Offset,
    /// Where the group begins again (`CURRENT-OFFSET`); `None` if nothing was committed.
    pub committed: Option<Offset>,
    /// Everything before it was done outside.
    pub effect: Offset,
}

/// How far it is safe to commit: up to the first record that was polled and is not done, whatever is done behind it.
///
/// Never beyond the position: a consumer that gets a partition back resumes at the committed offset, while its workers
/// may still have later records.
#[must_use]
pub fn safe_to_commit(position: Offset, undone: impl Iterator<Item = Offset>) -> Offset {
    undone.fold(position, Offset::min)
}

/// What follows from the four offsets.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Distance {
    /// How far what was committed is behind the end, as tools show it; nothing before the first commit. After records were
    /// lost it can be negative. Source: `ConsumerGroupCommand.getLag`.
    Lag,
    /// How many records nobody has read: the consumer's own metric `records-lag`.
    Unread,
    /// How many records were read and not done outside.
    Unfinished,
    /// How many records would be done again if the group had to begin anew now; if that is negative, so many would never be done.
    RepeatedByCrash,
}

impl GroupProgress {
    /// A number of records.
    #[must_use]
    pub fn distance(&self, which: Distance) -> Option<i64> {
        let committed = self.committed;
        let (from, to) = match which {
            Distance::Lag => (committed?, self.end),
            Distance::Unread => (self.position, self.end),
            Distance::Unfinished => (self.effect, self.position),
            Distance::RepeatedByCrash => (committed.unwrap_or_default(), self.effect),
        };
        Some(i64::from(to.0) - i64::from(from.0))
    }
}
