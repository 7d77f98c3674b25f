//! How many of the acknowledged records the loss check covers.

use std::collections::BTreeMap;
use std::fmt;

use highwater_engine::ledger::ProduceOutcome;

use crate::invariants::Excuse;
use crate::run::Run;

/// The acknowledged records of the runs that passed. A record is covered if it has no excuse when its run ends.
#[derive(Default)]
pub struct LossCoverage {
    covered: u64,
    excused: BTreeMap<Excuse, u64>,
}

impl LossCoverage {
    pub(crate) fn add(&mut self, run: &Run) {
        for (cluster, invariants) in run.checked_clusters() {
            let batches = cluster.ledger().batches().map(|(_, batch)| batch);
            for batch in batches.filter(|batch| matches!(batch.outcome, ProduceOutcome::Acked(_))) {
                for index in 0..batch.count {
                    match invariants.acked_excuse(batch, index) {
                        Some(excuse) => *self.excused.entry(excuse).or_default() += 1,
                        None => self.covered += 1,
                    }
                }
            }
        }
    }

    fn acknowledged(&self) -> u64 {
        self.covered + self.excused.values().sum::<u64>()
    }

    /// The covered share of the records that were acknowledged with `acks=all`, in percent.
    #[must_use]
    pub fn percent_of_acks_all(&self) -> u64 {
        let weak = self.excused.get(&Excuse::WeakAcks).unwrap_or(&0);
        100 * self.covered / (self.acknowledged() - weak).max(1)
    }
}

impl fmt::Display for LossCoverage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "the loss check covers {} of {} acknowledged records: {}% of all, {}% of those with acks=all",
            self.covered,
            self.acknowledged(),
            100 * self.covered / self.acknowledged().max(1),
            self.percent_of_acks_all()
        )?;
        self.excused
            .iter()
            .try_for_each(|(excuse, count)| write!(f, "\n{count:>9} excused: {excuse:?}"))
    }
}
