//! The seeds, and the choices that a seed makes.

use std::ops::Range;

use highwater_protocol::control::random::{MockRandom, RandomSource};

/// The range in `GENERATED_SEEDS`, or else the first `count` seeds or a sample of them.
pub(super) fn seeds(count: usize) -> Range<usize> {
    let Ok(range) = std::env::var("GENERATED_SEEDS") else {
        return 0..highwater_test_support::seeds(count);
    };
    let (start, end) = range.split_once("..").expect("a range such as 1000..5000");
    start.parse().expect("a first seed")..end.parse().expect("an end of the seeds")
}

pub(super) struct Random(MockRandom);

impl Random {
    pub(super) fn new(seed: usize) -> Random {
        // A linear generator makes related choices from consecutive seeds, so the seed is mixed.
        let mixed = (seed as u64 + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        Random(MockRandom(mixed ^ (mixed >> 29)))
    }

    pub(super) fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.0.next_int(choices.len() as u32) as usize]
    }

    pub(super) fn one_in(&mut self, count: u32) -> bool {
        self.0.next_int(count) == 0
    }

    /// Distinct choices, in a random order.
    pub(super) fn sample<T: Clone>(&mut self, choices: &[T], count: usize) -> Vec<T> {
        let mut sample = choices.to_vec();
        self.0.shuffle(&mut sample);
        sample.truncate(count);
        sample
    }
}
