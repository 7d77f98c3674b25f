//! How long the oldest thing is under way that nobody has finished: what an operator keeps an eye on during a change. Kafka has
//! no such metric of its own; an application measures it.

use highwater_protocol::lag::Millis;
use highwater_protocol::{PartitionId, RecordId};

use crate::cluster::Cluster;

/// What can be under way.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Unfinished {
    /// Records that the group's application has got, and on which the work is not done.
    Work,
    /// Batches that were handed to the producer, and that nobody has answered for good.
    Writes,
}

impl Cluster {
    /// The time since a leader appended a record, which retention goes by.
    #[doc(hidden)]
    #[must_use]
    pub fn record_age(&self, record: RecordId) -> Millis {
        self.run_time().since(self.ledger.written_at(record))
    }

    /// For how long the oldest of it is under way in a partition, in ms; `None` where there is nothing.
    #[must_use]
    pub fn oldest(&self, what: Unfinished, partition: PartitionId) -> Option<Millis> {
        let began = match what {
            Unfinished::Work => {
                let work = self.members().iter().flat_map(|member| &member.work);
                work.filter(|task| task.partition == partition).map(|task| task.since).min()
            }
            Unfinished::Writes => {
                let writes = self.producer.pending.iter().map(|(batch, _)| batch);
                let writes =
                    writes.filter(|batch| self.ledger.batch(**batch).partition == partition);
                writes.filter_map(|batch| Some(self.ledger.send_times.get(batch)?.0)).min()
            }
        };
        began.map(|began| self.now - began)
    }
}
