//! Which verdicts describe the same loss. Each lost batch has its own verdict, and one election can lose thousands.

use crate::cluster::Cluster;
use crate::ids::{BatchId, EventId};
use crate::ledger::ProduceOutcome;
use crate::table::SmallMap;
use crate::verdict::{Loss, LostBy, Verdict};

impl Cluster {
    /// The verdicts of the selected events, oldest first. The verdicts of one loss on one broker form a group, and
    /// every other verdict is a group of its own.
    #[doc(hidden)]
    #[must_use]
    pub fn verdict_groups(
        &self,
        is_selected: &dyn Fn(EventId, &Verdict) -> bool,
    ) -> Vec<Vec<&(EventId, Verdict)>> {
        let mut groups: Vec<Vec<_>> = Vec::new();
        let (mut latest_losses, mut simultaneous) = (SmallMap::new(), SmallMap::new());
        for entry @ (event, verdict) in self.verdicts() {
            let mut index = groups.len();
            if let Verdict::AckedRecordLost(loss) = verdict {
                let (LostBy::NeverHad(broker) | LostBy::Removal(broker, _)) = loss.by;
                let is_appended = self.ledger().batch(loss.batch).acked_append.is_some();
                let kind = (broker, is_appended, self.config().is_internal(loss.partition));
                let found_at = self.checks.loss_times.get(event);
                if let Some(&(group, earlier)) = latest_losses.get(&(kind, loss.partition))
                    && self.continues_loss(earlier, loss)
                {
                    index = group;
                }
                index = *simultaneous.get_or_insert_with((found_at, kind), || index);
                latest_losses.insert((kind, loss.partition), (index, loss));
            }
            if index == groups.len() {
                groups.push(Vec::new());
            }
            groups[index].extend(is_selected(*event, verdict).then_some(entry));
        }
        groups.retain(|group| !group.is_empty());
        groups
    }

    /// Whether two writes were lost in the same way, and none between them was kept. That happens while a replaced
    /// leader still acknowledges writes, and while `acks=0` requests are dropped.
    fn continues_loss(&self, earlier: &Loss, later: &Loss) -> bool {
        let ledger = self.ledger();
        let epoch = |loss: &Loss| ledger.batch(loss.batch).acked_append.map(|append| append.epoch);
        let mut between = (earlier.batch.0..later.batch.0).map(|id| ledger.batch(BatchId(id)));
        earlier.batch < later.batch
            && (earlier.by, epoch(earlier)) == (later.by, epoch(later))
            && !between.any(|batch| {
                batch.partition == later.partition
                    && matches!(batch.outcome, ProduceOutcome::Acked(_))
                    && batch.lost_in.is_none()
            })
    }
}
