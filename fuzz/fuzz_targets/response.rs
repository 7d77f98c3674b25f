//! Any damage to the responses that `highwater snapshot` gets from servers on loopback.

#![no_main]
#![allow(dead_code, reason = "the servers are shared with other tests")]

#[path = "../../crates/cli/tests/snapshot/any_response.rs"]
mod body;
#[path = "../../crates/cli/tests/snapshot/exchange.rs"]
mod exchange;
#[path = "../../crates/cli/tests/snapshot/recording.rs"]
mod recording;
#[path = "../../crates/cli/tests/snapshot/server.rs"]
mod server;

use std::sync::LazyLock;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../crates/cli/tests/snapshot");

static CLUSTERS: LazyLock<body::Damaged> = LazyLock::new(body::Damaged::start);

libfuzzer_sys::fuzz_target!(|data: &[u8]| {
    CLUSTERS.any(data);
});
