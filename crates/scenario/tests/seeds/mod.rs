//! Every seed of the fuzz targets, through the very functions that the targets run.

mod link;
mod scenario;

use std::fs;
use std::path::Path;

/// Runs a target on all its seeds. A seed that fails is the last one named.
fn replay(name: &str, target: fn(&[u8])) {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../fuzz/seeds").join(name);
    let mut seeds = 0;
    for entry in fs::read_dir(folder).expect("the seeds are there") {
        let path = entry.expect("the folder can be read").path();
        eprintln!("{}", path.display());
        target(&fs::read(path).expect("a seed can be read"));
        seeds += 1;
    }
    assert!(10 <= seeds, "{seeds} seeds of {name}");
}

#[test]
fn every_scenario_seed_is_read_written_and_played() {
    replay("scenario", scenario::any);
}

#[test]
fn every_link_seed_is_read_written_and_done() {
    replay("link", link::any);
}
