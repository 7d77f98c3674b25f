//! Any bytes as a plan for `highwater before`.

#![no_main]

#[path = "../../crates/cluster-check/tests/cluster/any_plan.rs"]
mod body;

libfuzzer_sys::fuzz_target!(|data: &[u8]| body::any(data));
