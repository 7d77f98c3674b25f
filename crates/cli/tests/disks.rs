//! What `highwater run` says about disk space.

use crate::binary::{file, highwater};

fn run(name: &str, topic_settings: &str, script: &str) -> String {
    let text = format!(
        "scenario {name}\ncluster kafka=4.1 brokers=3 disk.size=3GB\n\
         topic t rf=3 min.insync.replicas=2 segment.bytes=100MB {topic_settings}\n\
         traffic 1MB/s\n{script}\n"
    );
    let output = highwater(&["run", &file(&format!("{name}.hw"), &text), "--lang", "en"]);
    assert!(output.stderr.is_empty(), "{output:?}");
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn a_disk_that_an_outage_of_remote_storage_fills_has_that_cause_once() {
    let settings = "remote.storage.enable=true local.retention.ms=600000 retention.ms=1200000";
    let text = run("outage-fills-disk", settings, "wait 30min\nstop remote-storage\nwait 1h");
    assert_eq!(text.matches("segments can't be uploaded").count(), 1, "{text}");
    assert!(!text.contains("free space"), "{text}");
}

#[test]
fn an_outage_is_not_blamed_for_a_local_retention_that_exceeds_the_disk() {
    let settings = "remote.storage.enable=true local.retention.ms=7200000";
    let text = run("late-outage", settings, "wait 48min\nstop remote-storage\nwait 10min");
    assert!(text.contains("free space") && !text.contains("can't be uploaded"), "{text}");
}

#[test]
fn a_full_disk_is_reported_in_the_past_tense_with_its_time() {
    let text = run("filled-earlier", "", "wait 1h");
    assert!(text.contains("Broker 1's disk of 3 GB became full after 50 min."), "{text}");
    let (_moments, result) = text.split_once("Outcome").unwrap();
    assert!(!result.contains("is full"), "{text}");
}

#[test]
fn a_size_is_found_in_the_unit_of_its_expectation() {
    for (expected, found) in [
        ("> 420GB", "260GB"),
        ("> 1TB", "0.26TB"),
        ("< 100GiB", "243GiB"),
        ("<= 260GB", "260.4GB"),
        ("= 0B", "260.4GB"),
        ("> 1TB or disk-used 2 > 420GB", "0.26TB and disk-used 2 = 260GB"),
    ] {
        let text = format!(
            "scenario sizes\ncluster kafka=4.1 brokers=3\ntopic t rf=3\n\
             preload t-0 name=old size=260400MB\nwait 1s\nexpect disk-used 1 {expected}\n"
        );
        let output = highwater(&["run", &file("found-size.hw", &text), "--lang", "en"]);
        let text = String::from_utf8_lossy(&output.stdout);
        assert!(text.contains(&format!("found disk-used 1 = {found}\n")), "{output:?}");
    }
}
