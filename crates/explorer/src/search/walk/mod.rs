//! The search itself.

mod parallel;

use std::collections::VecDeque;
use std::ops::Range;

use crate::search::batch::{BATCH_SIZE, Batch, Pass};
use crate::search::budget::{Budget, Limit};
use crate::search::charges::ChargeCounters;
use crate::search::hash::hash_bytes;
use crate::search::layers::Layers;
use crate::search::model::{Model, Property};
use crate::search::outcome::{Progress, Schedule, Status};
use crate::search::store::{Offered, SeenStates};

/// How a state was reached: from which, by which action. Initial states have themselves.
#[derive(Clone, Copy)]
struct Predecessor<A> {
    parent: u32,
    action: Option<A>,
}

/// Whether taking in a state gave an answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Visit {
    Nothing,
    Something,
}

/// Where the search is: it fills one layer and depth from two ranges of earlier states.
struct Frontier {
    depth: usize,
    pass: Pass,
    sources: Range<u32>,
    /// The number of the first state of this layer and depth.
    first: u32,
}

/// A search under way.
pub struct Walk<M: Model> {
    model: M,
    budget: Budget,
    properties: Vec<Property<M>>,
    counters: ChargeCounters,
    store: SeenStates,
    links: Vec<Predecessor<M::Action>>,
    layers: Layers,
    cursor: Frontier,
    generated: u64,
    /// The first state in which each property fails.
    failures: Vec<Option<u32>>,
    reported: Vec<usize>,
    saw_deeper: bool,
    ended: Option<Status>,
    /// Expanded batches of the current depth whose successors are not all inserted yet.
    pending: VecDeque<Batch<M::Action>>,
}

impl<M: Model> Walk<M> {
    /// A search that has looked at nothing but the initial states.
    #[must_use]
    pub fn new(model: M, budget: Budget) -> Walk<M> {
        let properties = model.properties();
        let mut search = Walk {
            counters: ChargeCounters::new(&budget),
            failures: vec![None; properties.len()],
            model,
            budget,
            properties,
            store: SeenStates::new(),
            links: Vec::new(),
            layers: Layers::new(budget.operations.total),
            cursor: Frontier { depth: 0, pass: Pass::Steps, sources: 0..0, first: 0 },
            generated: 0,
            reported: Vec::new(),
            saw_deeper: false,
            ended: None,
            pending: VecDeque::new(),
        };
        let mut states = Vec::new();
        search.model.initial(&mut states);
        for state in &states {
            let mut bytes = vec![0; search.counters.len()];
            search.model.encode(state, &mut bytes);
            search.offer(&bytes, hash_bytes(&bytes), true, None);
        }
        search
    }

    /// Looks at the successors of up to `expansions` states.
    pub fn run(&mut self, expansions: usize) -> Status {
        let mut left = expansions;
        loop {
            if let Some(status) = self.insert_pending() {
                return status;
            }
            if left == 0 {
                return Status::Working;
            }
            if let Some(mut batch) = self.next_batch(&mut left) {
                batch.expand(&self.model, &self.budget, &self.counters);
                self.pending.push_back(batch);
            } else {
                left -= 1;
                self.advance();
            }
        }
    }

    /// Runs to the next answer.
    pub fn run_to_answer(&mut self) -> Status {
        loop {
            let status = self.run(1 << 16);
            if status != Status::Working {
                return status;
            }
        }
    }

    /// The model.
    #[must_use]
    pub fn model(&self) -> &M {
        &self.model
    }

    /// The bounds.
    #[must_use]
    pub fn budget(&self) -> &Budget {
        &self.budget
    }

    /// The properties, by number.
    #[must_use]
    pub fn properties(&self) -> &[Property<M>] {
        &self.properties
    }

    /// Figures up to now.
    #[must_use]
    pub fn progress(&self) -> Progress {
        Progress {
            generated: self.generated,
            distinct: self.store.len(),
            faults: self.layers.faults_of(self.layers.latest()) as u32,
            depth: self.cursor.depth as u32,
            frontier: self.cursor.sources.len() as u32,
            bytes: self.memory(),
        }
    }

    /// A shortest schedule after which the property with this number fails, if one was found.
    #[must_use]
    pub fn violation(&self, property: usize) -> Option<Schedule<M>> {
        let failure = self.failures.get(property).copied().flatten()?;
        Some(self.trace(failure))
    }

    fn answer(&mut self) -> Option<Status> {
        let unreported = (0..self.failures.len())
            .filter(|property| !self.reported.contains(property))
            .filter_map(|property| Some((self.failures[property]?, property)))
            .min();
        if let Some((_, property)) = unreported {
            self.reported.push(property);
            return Some(Status::Violated(property));
        }
        let last = self.reported.last().copied();
        if self.reported.len() == self.properties.len() && last.is_some() {
            return last.map(Status::Violated);
        }
        self.ended
    }

    /// The next states of this layer and depth to expand: at most `left`, from which they are subtracted.
    fn next_batch(&mut self, left: &mut usize) -> Option<Batch<M::Action>> {
        while self.cursor.sources.is_empty() && self.cursor.pass != Pass::Steps {
            self.cursor.pass =
                if self.cursor.pass == Pass::Faults { Pass::Operations } else { Pass::Steps };
            self.cursor.sources = self.sources(self.cursor.pass);
        }
        let count = self.cursor.sources.len().min(BATCH_SIZE).min(*left);
        let first = self.cursor.sources.start;
        self.cursor.sources.start += count as u32;
        *left -= count;
        (0 < count).then(|| Batch::new(&self.store, self.cursor.pass, first..first + count as u32))
    }

    fn sources(&self, pass: Pass) -> Range<u32> {
        let layer = match pass {
            Pass::Faults => self.layers.a_fault_before(),
            Pass::Operations => self.layers.an_operation_before(),
            Pass::Steps => Some(self.layers.latest()),
        };
        let place = layer.zip(self.cursor.depth.checked_sub(1));
        place.map_or(0..0, |(layer, depth)| self.layers.states(layer, depth))
    }

    /// Goes on to the next depth or to the next layer; `None` when there is none.
    fn finish_depth(&mut self) -> Option<()> {
        let found = self.cursor.first..self.store.len();
        let is_beyond = self.budget.depth < self.cursor.depth as u32;
        let mut before =
            [self.layers.a_fault_before(), self.layers.an_operation_before()].into_iter().flatten();
        let nothing_to_come =
            found.is_empty() && before.all(|less| self.layers.depths(less) <= self.cursor.depth);
        self.layers.finish_depth(found);
        if !is_beyond && !nothing_to_come {
            self.begin_depth(self.cursor.depth + 1);
            return Some(());
        }
        self.layers.begin_next(self.budget.faults.total)?;
        self.begin_depth(0);
        Some(())
    }

    fn begin_depth(&mut self, depth: usize) {
        self.cursor =
            Frontier { depth, pass: Pass::Faults, sources: 0..0, first: self.store.len() };
        self.cursor.sources = self.sources(Pass::Faults);
    }

    /// Moves past a completed depth, and ends the search after the last one.
    fn advance(&mut self) {
        if self.finish_depth().is_some() {
            return;
        }
        let status =
            if self.saw_deeper { Status::LimitHit(Limit::Depth) } else { Status::Exhausted };
        self.ended.get_or_insert(status);
    }

    /// Inserts the pending successors in order, up to the next answer.
    fn insert_pending(&mut self) -> Option<Status> {
        if let Some(status) = self.answer() {
            return Some(status);
        }
        while let Some(mut batch) = self.pending.pop_front() {
            self.store.approach(batch.hashes());
            while let Some((next, bytes)) = batch.take() {
                self.generated += 1;
                let from = Some((next.source, next.action));
                if self.offer(bytes, next.hash, next.may_violate, from) == Visit::Something {
                    self.pending.push_front(batch);
                    return self.answer();
                }
            }
        }
        None
    }

    /// Takes in a state, given as bytes with the hash of those as well.
    #[inline(always)]
    fn offer(
        &mut self,
        bytes: &[u8],
        hash: u64,
        may_violate: bool,
        from: Option<(u32, M::Action)>,
    ) -> Visit {
        if self.budget.depth < self.cursor.depth as u32 {
            self.saw_deeper |= !self.store.contains(bytes, hash);
            return Visit::Nothing;
        }
        if self.budget.states <= self.store.len() {
            let known = self.store.contains(bytes, hash);
            return if known { Visit::Nothing } else { self.stop(Limit::States) };
        }
        match self.store.offer(bytes, hash) {
            Offered::Known => Visit::Nothing,
            Offered::NoRoom => self.stop(Limit::Memory),
            Offered::New(number) => {
                let parent = from.map_or(number, |(parent, _)| parent);
                self.links.push(Predecessor { parent, action: from.map(|(_, action)| action) });
                if self.budget.bytes < self.memory_after_next() {
                    self.stop(Limit::Memory);
                }
                self.judge(number, may_violate)
            }
        }
    }

    fn stop(&mut self, limit: Limit) -> Visit {
        self.ended = Some(Status::LimitHit(limit));
        Visit::Something
    }

    fn judge(&mut self, number: u32, may_violate: bool) -> Visit {
        let mut said = if self.ended.is_some() { Visit::Something } else { Visit::Nothing };
        if !may_violate {
            return said;
        }
        let state = self.state(number);
        for (property, failure) in self.properties.iter().zip(&mut self.failures) {
            if failure.is_none() && !(property.holds)(&self.model, &state) {
                *failure = Some(number);
                said = Visit::Something;
            }
        }
        said
    }

    fn memory(&self) -> u64 {
        self.store.bytes() + (self.links.capacity() * size_of::<Predecessor<M::Action>>()) as u64
    }

    fn memory_after_next(&self) -> u64 {
        self.store.bytes_after_next()
            + (self.links.capacity() * size_of::<Predecessor<M::Action>>()) as u64
    }

    fn state(&self, number: u32) -> M::State {
        self.model.decode(&self.store.get(number)[self.counters.len()..])
    }

    fn trace(&self, end: u32) -> Schedule<M> {
        let mut steps = Vec::new();
        let mut at = end;
        while let Some(Predecessor { parent, action: Some(action) }) =
            self.links.get(at as usize).copied()
        {
            steps.push((action, self.state(at)));
            at = parent;
        }
        steps.reverse();
        let layer = self.layers.layer_of(end);
        let (faults, operations) = (self.layers.faults_of(layer), self.layers.operations_of(layer));
        Schedule {
            start: self.state(at),
            steps,
            faults: faults as u32,
            operations: operations as u32,
        }
    }
}
