//! Computes the successors of a batch of states.
//!
//! A batch holds only bytes and actions and never reads the set of seen states, so any thread can expand it.

use std::ops::Range;

use crate::search::budget::{Budget, FaultLimits};
use crate::search::charges::{Charge, ChargeCounters};
use crate::search::hash::hash_bytes;
use crate::search::model::Model;
use crate::search::store::SeenStates;

/// The maximum number of source states in a batch.
pub(super) const BATCH_SIZE: usize = 64;

/// Initial buffer sizes: successors per state, and bytes per state.
const TYPICAL_SUCCESSORS: usize = 6;
const TYPICAL_LENGTH: usize = 32;

/// Which of a state's actions are followed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Pass {
    /// The faults of the states with one fault less.
    Faults,
    /// The operations of the states with one operation less.
    Operations,
    /// The steps of the states with as many of both.
    Steps,
}

/// An encoded successor state.
pub(super) struct Successor<A> {
    pub(super) source: u32,
    pub(super) action: A,
    pub(super) hash: u64,
    /// The result of [`Model::may_violate`].
    pub(super) may_violate: bool,
    bytes: Range<u32>,
}

/// Consecutive source states and, after [`Batch::expand`], their successors in the model's order.
pub(super) struct Batch<A> {
    pass: Pass,
    sources: Range<u32>,
    /// Each source state, prefixed with its length.
    input: Vec<u8>,
    successors: Vec<Successor<A>>,
    output: Vec<u8>,
    /// The number of successors that [`Batch::take`] has returned.
    taken: usize,
}

impl<A: Copy> Batch<A> {
    pub(super) fn new(store: &SeenStates, pass: Pass, sources: Range<u32>) -> Batch<A> {
        let expected = sources.len() * TYPICAL_SUCCESSORS;
        Batch {
            pass,
            input: store.copy(sources.clone()),
            sources,
            successors: Vec::with_capacity(expected),
            output: Vec::with_capacity(expected * TYPICAL_LENGTH),
            taken: 0,
        }
    }

    pub(super) fn expand<M: Model<Action = A>>(
        &mut self,
        model: &M,
        budget: &Budget,
        counters: &ChargeCounters,
    ) {
        let charge = match self.pass {
            Pass::Faults => Some(Charge::Fault),
            Pass::Operations => Some(Charge::Operation),
            Pass::Steps => None,
        };
        // Local buffers, since neighbouring batches share cache lines and belong to other threads.
        let mut output = std::mem::take(&mut self.output);
        let mut successors = std::mem::take(&mut self.successors);
        let mut actions = Vec::new();
        let mut input = self.input.as_slice();
        for source in self.sources.clone() {
            let (bytes, rest) = input[1..].split_at(input[0].into());
            input = rest;
            let (used, bytes) = bytes.split_at(counters.len());
            let state = model.decode(bytes);
            actions.clear();
            self.pass.list(model, budget, &state, &mut actions);
            for &action in &actions {
                let start = output.len();
                if !used.is_empty() {
                    output.extend_from_slice(used);
                }
                let is_allowed = charge.is_none_or(|charge| {
                    counters.charge(&mut output[start..], charge, model.fault_kind(action), budget)
                });
                if is_allowed && let Some(next) = &model.next(&state, action) {
                    model.encode(next, &mut output);
                    let bytes = start as u32..output.len() as u32;
                    let may_violate = model.may_violate(next);
                    successors.push(Successor { source, action, hash: 0, may_violate, bytes });
                } else {
                    output.truncate(start);
                }
            }
        }
        // Hashing in a second pass avoids reading words whose bytes are still in the store buffer.
        for successor in &mut successors {
            successor.hash = hash_bytes(successor.bytes_in(&output));
        }
        (self.output, self.successors) = (output, successors);
    }

    /// The hashes of the successors that were not taken yet.
    pub(super) fn hashes(&self) -> impl Iterator<Item = u64> {
        self.successors[self.taken..].iter().map(|successor| successor.hash)
    }

    /// The next successor and its bytes.
    pub(super) fn take(&mut self) -> Option<(&Successor<A>, &[u8])> {
        let successor = self.successors.get(self.taken)?;
        self.taken += 1;
        Some((successor, successor.bytes_in(&self.output)))
    }
}

impl<A> Successor<A> {
    fn bytes_in<'a>(&self, output: &'a [u8]) -> &'a [u8] {
        &output[self.bytes.start as usize..self.bytes.end as usize]
    }
}

impl Pass {
    /// Lists the actions of a state that this pass follows.
    fn list<M: Model>(
        self,
        model: &M,
        budget: &Budget,
        state: &M::State,
        actions: &mut Vec<M::Action>,
    ) {
        let Budget { faults, operations, .. } = budget;
        let is_free = |limits: &FaultLimits, action| limits.is_free(model.fault_kind(action));
        match self {
            Pass::Steps => {
                model.steps(state, actions);
                let mut listed = Vec::new();
                if faults.free != 0 {
                    model.faults(state, &mut listed);
                    actions.extend(listed.drain(..).filter(|action| is_free(faults, *action)));
                }
                if operations.free != 0 {
                    model.operations(state, &mut listed);
                    actions.extend(listed.drain(..).filter(|action| is_free(operations, *action)));
                }
            }
            Pass::Faults => {
                model.faults(state, actions);
                actions.retain(|action| !is_free(faults, *action));
            }
            Pass::Operations => {
                model.operations(state, actions);
                actions.retain(|action| !is_free(operations, *action));
            }
        }
    }
}
