//! Any bytes as the settings and the actions of a link.

#![no_main]

#[path = "../../crates/scenario/tests/seeds/link.rs"]
mod body;

libfuzzer_sys::fuzz_target!(|data: &[u8]| body::any(data));
