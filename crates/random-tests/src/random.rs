//! Seeded random choices.

use std::ops::RangeInclusive;

/// The source of every choice for one seed.
pub(crate) struct Random(oorandom::Rand32);

impl Random {
    pub(crate) fn new(seed: u64) -> Random {
        Random(oorandom::Rand32::new(seed))
    }

    /// True once in `count` times.
    pub(crate) fn one_in(&mut self, count: u32) -> bool {
        self.0.rand_range(0..count) == 0
    }

    pub(crate) fn number(&mut self, range: RangeInclusive<u32>) -> u32 {
        self.0.rand_range(*range.start()..range.end() + 1)
    }

    /// One of the items, which must not be empty. An item that is listed twice is twice as likely.
    pub(crate) fn pick<T: Clone>(&mut self, items: &[T]) -> T {
        items[self.0.rand_range(0..items.len() as u32) as usize].clone()
    }

    pub(crate) fn shuffle<T>(&mut self, items: &mut [T]) {
        for last in 1..items.len() {
            items.swap(last, self.number(0..=last as u32) as usize);
        }
    }
}
