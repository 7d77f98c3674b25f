//! Tests of generated clusters. `GENERATED_SEEDS=1000..5000` selects other seeds.
//!
//! A seed gives a cluster, a question and at most one fault. The engine plays the cluster up to
//! the moment of the question, and its state is printed as Kafka's tools would print it.

mod answer;
mod case;
mod disks;
mod failures;
mod faults;
mod judge;
mod plan;
mod play;
mod print;
mod properties;
mod random;
mod script;
mod sources;
mod state;
mod table;

const KB: u64 = 1_000;
const MB: u64 = 1_000 * KB;
const GB: u64 = 1_000 * MB;
