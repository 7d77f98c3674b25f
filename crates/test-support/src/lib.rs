//! Shortens the long loops of tests, unless `cargo xtask test --all` has set `HIGHWATER_TESTS=all`.
//! It also has what the tests with generated loads share.
//!
//! This crate is internal to Highwater.

pub use oorandom::Rand32;

/// A sample has one of this many cases. The number is prime, so a sample of a grid has every row and column.
const STRIDE: usize = 7;

/// Whether the tests run every case.
#[must_use]
pub fn runs_all() -> bool {
    std::env::var_os("HIGHWATER_TESTS").is_some_and(|value| value == "all")
}

/// The cases that a test runs.
pub fn sample<T>(cases: impl IntoIterator<Item = T>) -> Vec<T> {
    cases.into_iter().step_by(if runs_all() { 1 } else { STRIDE }).collect()
}

/// One of so many shares of the cases. Successive turns get the other shares, so a loop over turns tries every case.
pub fn in_turn<T>(turn: usize, shares: usize, cases: impl IntoIterator<Item = T>) -> Vec<T> {
    cases.into_iter().skip(turn % shares).step_by(shares).collect()
}

/// How many seeds a test tries, given their number in the whole suite.
#[must_use]
pub fn seeds(for_all: usize) -> usize {
    if runs_all() { for_all } else { for_all.div_ceil(STRIDE) }
}

/// The seeds of a test with generated loads: those of [`seeds`], or as many as `LOAD_SEEDS` says.
///
/// # Panics
/// If that variable is not a number.
#[must_use]
pub fn load_seeds(for_all: usize) -> std::ops::Range<u64> {
    let count = std::env::var("LOAD_SEEDS").map(|count| count.parse().expect("a number"));
    0..count.unwrap_or(seeds(for_all) as u64)
}

/// One of the values, at random.
pub fn pick<T: Copy>(random: &mut Rand32, values: &[T]) -> T {
    values[random.rand_range(0..values.len() as u32) as usize]
}

/// A lower bound on what a loop over a [`sample`] counts, given the bound for all cases. A sample can have less than its share.
#[must_use]
pub fn at_least(for_all: usize) -> usize {
    if runs_all() { for_all } else { for_all.div_ceil(2 * STRIDE) }
}
