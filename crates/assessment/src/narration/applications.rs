//! What the applications did in a step.

use highwater_engine::table::SmallMap;
use highwater_engine::{Fact, application_fact};
use highwater_messages::step::{Clause, Records};
use highwater_protocol::RecordId;

use super::{Rank, Step, grouped};

impl Step<'_> {
    pub(super) fn describe_applications(&mut self) {
        let (mut processed, mut last_of_kind) = (Vec::new(), SmallMap::new());
        for &event in self.events {
            match event.fact {
                Fact::WorkDone { member, .. } => {
                    let group = self
                        .after
                        .groups()
                        .find(|group| group.members().any(|it| it.id.consumer == member));
                    processed.push((group.and_then(|group| group.name().clone()), event.id, ()));
                }
                Fact::ApplicationConfigured { .. } | Fact::WriteHeld { .. } => {}
                application_fact!() => _ = last_of_kind.insert(event.fact.name(), event),
                _ => {}
            }
        }
        for event in last_of_kind.values() {
            self.add(Rank::Result, event.id, Clause::Application(event.fact.clone()));
        }
        for (group, at, all) in grouped(processed) {
            let records = match self.processed_bytes(group.as_deref()) {
                Some(bytes @ 1..) => Records::Sized(bytes, self.after.ledger().record_unit()),
                _ => Records::Counted(all.len() as u32),
            };
            let clause = match group {
                Some(name) => Clause::ProcessedBy(name.to_string(), records),
                None => Clause::Processed(records),
            };
            self.add(Rank::Context, at, clause);
        }
    }

    /// The size of the records that a group processed in the step, in a run with sizes.
    fn processed_bytes(&self, name: Option<&str>) -> Option<u64> {
        let ledger = self.after.has_sizes().then(|| self.after.ledger())?;
        let index = self.after.groups().position(|group| group.name().as_deref() == name)?;
        let (before, after) = (self.before.groups().nth(index), self.after.groups().nth(index)?);
        let processed = (0..ledger.record_count()).map(RecordId).filter(|record| {
            after.times_done(*record) > before.map_or(0, |group| group.times_done(*record))
        });
        Some(
            processed
                .map(|record| ledger.size_of(record).saturating_sub(after.missed_bytes(record)))
                .sum(),
        )
    }
}
