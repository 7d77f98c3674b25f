//! Any bytes as a paste for `highwater before`.

#![no_main]

#[path = "../../crates/cluster-check/tests/cluster/any_paste.rs"]
mod body;

libfuzzer_sys::fuzz_target!(|data: &[u8]| body::any(data));
