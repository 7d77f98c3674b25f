//! Sizes as people write them.

use highwater_scenario::model::Scenario;

use super::{bytes, play, text};

#[test]
fn units_are_decimal_or_binary() {
    for (size, expected) in [("1.5GB", 1_500_000_000), ("1GiB", 1 << 30), ("7B", 7), ("2KB", 2_000)]
    {
        assert_eq!(
            bytes(&play(&format!("brokers=1; topic t rf=1; preload name=old size={size}")))
                .disk_used,
            expected
        );
    }
}

#[test]
fn a_missing_or_ambiguous_unit_is_an_error_at_its_place() {
    for (start, values) in [
        (
            "preload name=old size=",
            &["500", "500G", "500Gb", "500gb", "0B", "-1GB", "1GB/s", "2000TB"][..],
        ),
        ("traffic ", &["5MB", "5Mb/s", "5M/s", "5Mbps", "0B/s", "51GB/s"]),
        ("throttle 0 ", &["2000000", "2MB", "2mb/s"]),
        ("disk-size 0 ", &["100", "1MB/s"]),
    ] {
        for value in values {
            let error = &Scenario::parse(&text(&format!("brokers=1;topic t rf=1;{start}{value}")))
                .expect_err(value)[0];
            assert_eq!((error.line, error.column as usize), (4, start.len() + 1), "{error}");
            assert!(error.to_string().contains(" unit, such as"), "{error}");
        }
    }
}

#[test]
fn every_form_is_written_as_it_is_read() {
    let source = text("brokers=101,102 broker.rack=a,b network.speed=1GiB/s disk.speed=1.5MB/s disk.size=2TB
        set replica.fetch.max.bytes=2048; topic t rf=1 retention.bytes=1073741824 segment.bytes=5MB
        preload name=old size=500GB; traffic 500kB/s acks=1; throttle 101 2MB/s topic=t; leader-throttle 101 1MB/s
        disk-size 102 off; add-broker 103 broker.rack=b; create-topic u partitions=2 rf=3 min.insync.replicas=2
        traffic 1MB/s to u batch.size=100kB producers=3; retire-broker 101; wait 3h; expect backlog u-1 103 <= 1GB or disk-used 103 > 0B or falling-behind 103");
    let [first, second] =
        [source.clone(), Scenario::parse(&source).expect("it is valid").to_string()]
            .map(|it| Scenario::parse(&it).expect(&it));
    assert_eq!((first.config(), first.topics()), (second.config(), second.topics()));
    assert!(
        first.script().iter().map(|it| &it.action).eq(second.script().iter().map(|it| &it.action))
    );
}

#[test]
fn a_preload_that_is_larger_than_the_disk_is_an_error() {
    let source = text("brokers=1 disk.size=1GB; topic t rf=1; preload name=old size=2GB");
    let error = &Scenario::parse(&source).expect_err("it does not fit")[0];
    assert!(error.line == 4 && error.to_string().contains("disk.size"), "{error}");
}
