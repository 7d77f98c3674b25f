//! What holds of the data plane whatever happens: of one log, of one leader, and of two replicas
//! that were led into disagreement and talk until they are settled.

mod agreement;
mod group;
mod leader;
mod log;
mod pair;
mod quorum;
mod records;

use proptest::test_runner::{Config, FileFailurePersistence, RngSeed};

fn seeded(cases: u32) -> Config {
    let saved = FileFailurePersistence::Direct("proptest-regressions/properties.txt");
    Config { cases, rng_seed: RngSeed::Fixed(1), ..Config::with_failure_persistence(saved) }
}
