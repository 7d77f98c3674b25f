//! Injects faults into a copy of a cluster and runs it until it settles. Callers interpret the engine's verdicts.

use highwater_engine::{Cluster, Command, Event, Fact};

use super::fault::Fault;

/// A cluster under test, with the condition that ends each phase.
#[derive(Clone)]
pub struct FaultInjector<F = fn(&Cluster) -> bool> {
    /// The cluster in its current state.
    pub cluster: Cluster,
    /// The events that removed records or violated an invariant.
    pub(super) evidence: Vec<Event>,
    /// Engine steps taken in all phases.
    pub(super) steps: u32,
    /// Whether the latest phase ended within the step limit.
    pub(super) settled: bool,
    hit_step_limit: bool,
    step_limit: u32,
    is_settled: F,
}

impl<F: Fn(&Cluster) -> bool> FaultInjector<F> {
    /// Each phase runs until `is_settled` holds, for at most `step_limit` engine steps.
    #[must_use]
    pub fn new(cluster: Cluster, step_limit: u32, is_settled: F) -> Self {
        FaultInjector {
            cluster,
            evidence: Vec::new(),
            steps: 0,
            settled: true,
            hit_step_limit: false,
            step_limit,
            is_settled,
        }
    }

    /// Injects a fault and lets the cluster settle.
    pub fn inject(&mut self, fault: Fault) {
        self.submit(&fault.command());
        self.settle();
    }

    /// Submits a command and returns its immediate events. One that the engine refuses, such as stopping a stopped
    /// broker, has no effect.
    pub fn submit(&mut self, command: &Command) -> Vec<Event> {
        let mut events = Vec::new();
        let _ = self.cluster.submit(command, &mut events);
        self.evidence.extend(events.iter().filter(|event| is_evidence(event)).cloned());
        events
    }

    /// Runs one phase.
    pub fn settle(&mut self) {
        let mut events = Vec::new();
        for _ in 0..self.step_limit {
            if (self.is_settled)(&self.cluster) || self.cluster.next_at().is_none() {
                self.settled = true;
                return;
            }
            // Only the hours of a copy are skipped.
            let until = if self.cluster.is_rebuilding() { u64::MAX } else { 0 };
            self.cluster.step_or_skip(until, &mut events);
            self.steps += 1;
            self.evidence.extend(events.drain(..).filter(is_evidence));
        }
        self.settled = false;
        self.hit_step_limit = true;
    }

    /// Whether any phase so far ran out of steps.
    #[must_use]
    pub fn hit_step_limit(&self) -> bool {
        self.hit_step_limit
    }
}

fn is_evidence(event: &Event) -> bool {
    matches!(event.fact, Fact::Removed { .. } | Fact::Broken(_))
}
