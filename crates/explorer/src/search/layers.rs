//! Which states were found with how many faults and operations in how many steps.
//!
//! A layer is what so many faults and so many operations lead to: first come the layers without a fault, by operations, then
//! those with one. States are numbered as they are found: layer by layer, within a layer depth by depth. So the states
//! of one layer and depth are a range of numbers, and the ranges are all that has to be remembered.

use std::ops::Range;

/// The ranges, by layer and depth.
pub(super) struct Layers {
    /// How many layers there are with equally many faults.
    width: usize,
    finished: Vec<Vec<Range<u32>>>,
}

impl Layers {
    /// The first layer is begun.
    pub(super) fn new(operations_max: u8) -> Layers {
        Layers { width: usize::from(operations_max) + 1, finished: vec![Vec::new()] }
    }

    /// The latest layer.
    pub(super) fn latest(&self) -> usize {
        self.finished.len() - 1
    }

    pub(super) fn faults_of(&self, layer: usize) -> usize {
        layer / self.width
    }

    pub(super) fn operations_of(&self, layer: usize) -> usize {
        layer % self.width
    }

    /// The layer with one fault less than the latest one.
    pub(super) fn a_fault_before(&self) -> Option<usize> {
        self.latest().checked_sub(self.width)
    }

    /// The layer with one operation less than the latest one.
    pub(super) fn an_operation_before(&self) -> Option<usize> {
        let layer = self.latest();
        if self.operations_of(layer) == 0 { None } else { layer.checked_sub(1) }
    }

    /// Begins the next layer, unless it has too many faults or nothing can lead to it or to a later one.
    pub(super) fn begin_next(&mut self, faults_max: u8) -> Option<()> {
        let layer = self.latest();
        let mut sources = (layer + 1).saturating_sub(self.width)..=layer;
        let is_last = usize::from(faults_max) < self.faults_of(layer + 1);
        if is_last || sources.all(|source| self.is_empty(source)) {
            return None;
        }
        self.finished.push(Vec::new());
        Some(())
    }

    /// Notes the states of the next depth of the latest layer.
    pub(super) fn finish_depth(&mut self, states: Range<u32>) {
        if let Some(layer) = self.finished.last_mut() {
            layer.push(states);
        }
    }

    /// The states of a layer and depth; empty if there are none.
    pub(super) fn states(&self, layer: usize, depth: usize) -> Range<u32> {
        let range = self.finished.get(layer).and_then(|layer| layer.get(depth));
        range.cloned().unwrap_or(0..0)
    }

    /// How many depths of a layer are finished.
    pub(super) fn depths(&self, layer: usize) -> usize {
        self.finished.get(layer).map_or(0, Vec::len)
    }

    /// Whether a finished layer has no state.
    fn is_empty(&self, layer: usize) -> bool {
        self.finished.get(layer).is_none_or(|layer| layer.iter().all(Range::is_empty))
    }

    /// The layer of a state; that of one which is in no finished range is the latest.
    pub(super) fn layer_of(&self, state: u32) -> usize {
        let has = |depths: &Vec<Range<u32>>| depths.iter().any(|range| range.contains(&state));
        self.finished.iter().position(has).unwrap_or(self.latest())
    }
}
