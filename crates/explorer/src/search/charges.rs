//! What a state must remember of the faults and operations that led to it, in a byte each.
//!
//! As little as possible, since states that remember different things are different states.

use crate::search::budget::{Budget, FaultKind};

/// What an action is charged as.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Charge {
    Fault,
    Operation,
}

/// The counters that stand before a state's own bytes.
pub(super) struct ChargeCounters {
    faults: Vec<FaultKind>,
    operations: Vec<FaultKind>,
    /// How many counters there are. Where faults and operations mix, the last one counts all operations: a state that is first
    /// found with few faults and many operations may lead further with one fault more and no operation yet.
    len: usize,
}

impl ChargeCounters {
    pub(super) fn new(budget: &Budget) -> ChargeCounters {
        let (faults, operations) = (budget.faults.counted(), budget.operations.counted());
        let len = faults.len() + operations.len() + usize::from(budget.mixes());
        ChargeCounters { faults, operations, len }
    }

    pub(super) fn len(&self) -> usize {
        self.len
    }

    /// Counts an action of this kind; false if there are none left of it.
    pub(super) fn charge(
        &self,
        used: &mut [u8],
        charge: Charge,
        kind: FaultKind,
        budget: &Budget,
    ) -> bool {
        let (limit, counted, first) = match charge {
            Charge::Fault => (budget.faults.of(kind), &self.faults, 0),
            Charge::Operation => (budget.operations.of(kind), &self.operations, self.faults.len()),
        };
        if charge == Charge::Operation && budget.mixes() {
            used[self.len - 1] += 1;
        }
        match counted.iter().position(|counted| *counted == kind) {
            None => 0 < limit,
            Some(slot) => {
                used[first + slot] += 1;
                used[first + slot] <= limit
            }
        }
    }
}
