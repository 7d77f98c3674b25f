//! Any bytes as `client.properties`, a trust store or a key store.

#![no_main]

#[path = "../../crates/cli/tests/snapshot/any_config.rs"]
mod body;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../crates/cli/tests/snapshot");

libfuzzer_sys::fuzz_target!(|data: &[u8]| {
    body::any(data, &std::env::temp_dir().join(format!("highwater-store-{}", std::process::id())));
});
