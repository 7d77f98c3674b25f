//! The crate's integration tests, in one binary.

mod assumptions;
mod clients;
mod commits;
mod comparisons;
mod consumers;
mod contrasts;
mod delays;
mod faults_under_load;
mod lagging_followers;
mod load;
mod load_properties;
mod long_runs;
mod manual;
mod never_sent;
mod quorum_outages;
mod rolling_restart;
mod skipping;
mod support;
mod traces;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
