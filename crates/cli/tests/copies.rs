//! Mirrors and tiered storage on the command line.

use crate::binary::{code, highwater};
use crate::cli::stdout;

#[test]
fn the_explorer_gives_no_all_clear_for_a_mirror_or_tiered_storage() {
    for slug in ["mirror-lag", "tiered-unclean"] {
        assert_eq!(code(&highwater(&["explore", slug, "--faults", "1", "--deeds", "0"])), 2);
    }
}

#[test]
fn a_sweep_counts_what_a_failover_loses() {
    let table = stdout(&highwater(&["sweep", "mirror-lag", "--lang", "en"])).to_owned();
    assert!(
        table.lines().any(|it| it.split_whitespace().take(5).eq(["3", "2", "false", "5", "2"])),
        "{table}"
    );
}

#[test]
fn a_mark_in_the_target_does_not_name_the_sources_record_at_that_offset() {
    let history = |name| {
        stdout(&highwater(&[
            "record",
            "site-lost-mirrored",
            name,
            "--cluster",
            "target",
            "--lang",
            "en",
        ]))
        .to_owned()
    };
    assert!(history("m2").contains("Only in the source"));
    let own = history("rec-0-1-0");
    assert!(own.contains("m3") && !own.contains("Only in the source"), "{own}");
}

#[test]
fn a_record_that_is_processed_at_once_was_read() {
    let output = highwater(&["record", "mirror-failover", "a0", "--lang", "en"]);
    assert!(stdout(&output).to_lowercase().contains("read by: consumer 1"), "{}", stdout(&output));
}
