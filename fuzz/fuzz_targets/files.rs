//! Any bytes as a log, checkpoints, a cluster's definition or a consumer group's description.

#![no_main]

#[path = "../../crates/cluster-check/tests/files/any_file.rs"]
mod body;

libfuzzer_sys::fuzz_target!(|data: &[u8]| body::any(data));
