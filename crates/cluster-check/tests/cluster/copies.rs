//! Sizes, times and disk space. `under-load/` is from Kafka 4.4.0, while its producers wrote 1 MB/s.

use serde_json::{Value, json};

use super::{analysis, answer, assert_answer, read, report};

fn snapshots() -> [String; 2] {
    ["earlier", "later"].map(|name| read(&format!("under-load/{name}.json")))
}

const TOPIC: &str = "Topic: t PartitionCount: 1 ReplicationFactor: 2 Configs: min.insync.replicas=1,unclean.leader.election.enable=false
Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2\n";

/// The topic with 500 GB on these brokers, and the empty broker 3.
fn sized(brokers: &[u32]) -> String {
    let dirs = json!([{"error": null, "partitions": [{"partition": "t-0", "size": 500_000_000_000_u64, "isFuture": false}]}]);
    let mut brokers =
        Vec::from_iter(brokers.iter().map(|id| json!({"broker": id, "logDirs": dirs})));
    brokers.push(json!({"broker": 3, "logDirs": [{"error": null, "partitions": []}]}));
    format!("{TOPIC}{}\n", json!({"version": 1, "brokers": brokers}))
}

fn with_plan(mut options: Value) -> Value {
    options["plan"] =
        json!(r#"{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,2,3]}]}"#);
    options["kafka"] = json!("3.9");
    options
}

#[test]
fn the_recommended_plan_finished_within_its_range() {
    const MEASURED_SECONDS: u64 = 80;
    let [earlier, later] = snapshots();
    let options = || json!({"throttle": "3MB/s"});
    let said = answer(&[&earlier, &later], options());
    assert!(said.0.contains("receive 1 MB/s") && said.0.contains("--throttle 3000000"), "{said:?}");
    assert_eq!(answer(&[&later, &earlier], options()), said);
    let copy = report(&(earlier + &later), options()).recommendations.remove(0).copy.unwrap();
    assert!(
        (copy.min_seconds.unwrap()..copy.max_seconds.unwrap()).contains(&MEASURED_SECONDS),
        "{copy:?}"
    );
    assert_eq!((copy.finishes, copy.fits), (Some(true), Some(true)));
}

#[test]
fn a_log_that_retention_keeps_at_its_size_still_has_a_write_rate() {
    let [mut earlier, later] = snapshots().map(|it| serde_json::from_str::<Value>(&it).unwrap());
    for index in 0..4 {
        earlier["brokers"]["value"][index]["logDirs"] =
            later["brokers"]["value"][index]["logDirs"].clone();
    }
    assert_answer(&format!("{earlier:#}\n{later:#}"), json!({}), Some(true), "receive 1 MB/s");
}

#[test]
fn offsets_in_remote_storage_do_not_lower_the_write_rate() {
    let [mut earlier, mut later] =
        snapshots().map(|it| serde_json::from_str::<Value>(&it).unwrap());
    for index in 0..4 {
        earlier["brokers"]["value"][index]["logDirs"] =
            later["brokers"]["value"][index]["logDirs"].clone();
        for snapshot in [&mut earlier, &mut later] {
            let offsets = &mut snapshot["brokers"]["value"][index]["offsets"]["value"];
            offsets["earliestLocal"] = offsets["earliest"].clone();
            for key in ["earliestLocal", "latest"] {
                let topics = offsets[key].as_object_mut().unwrap().values_mut();
                topics
                    .flat_map(|it| it.as_object_mut().unwrap().values_mut())
                    .for_each(|it| *it = json!(it.as_u64().unwrap() + 1_000_000));
            }
        }
    }
    assert_answer(&format!("{earlier:#}\n{later:#}"), json!({}), Some(true), "receive 1 MB/s");
}

#[test]
fn a_second_snapshot_that_gives_no_rates_is_refused() {
    let [earlier, later] = snapshots();
    for other in [
        earlier.replace("\"clusterId\": \"", "\"clusterId\": \"x"),
        earlier.replace("\"offsets\"", "\"other\""),
        earlier.repeat(2),
    ] {
        assert_answer(&(other + &later), json!({}), None, "a second snapshot");
    }
}

#[test]
fn a_recommended_plan_has_a_throttle_that_finishes_or_no_commands() {
    let [_, later] = snapshots();
    let advice = |options| report(&later, options).recommendations.remove(0);
    let raised = advice(json!({"writeRates": "3MB/s", "bandwidth": "1GB/s"}));
    let copy = raised.copy.unwrap();
    assert!(copy.throttle > Some(200_000_000) && copy.finishes == Some(true), "{copy:?}");
    assert!(raised.commands[0].contains(&format!("--throttle {} ", copy.throttle.unwrap())));
    let stalled = advice(json!({"writeRates": "300MB/s"}));
    assert!(
        stalled.commands.is_empty()
            && stalled.plan.is_none()
            && stalled.text.contains("never finishes"),
        "{stalled:?}"
    );
}

#[test]
fn a_plan_that_stalls_or_fills_a_disk_does_not_pass() {
    for (options, passes, expected) in [
        (
            json!({"throttle": "50MB/s"}),
            false,
            "500 GB|163 min to 236 min without any writes|receives 25 MB/s|free space is unknown",
        ),
        (
            json!({"writeRates": "t=30MB/s", "throttle": "50MB/s"}),
            false,
            "never finishes|send 60 MB/s|With a throttle of 120 MB/s, the copy takes|!adds no risk",
        ),
        (json!({"writeRates": "24MB/s", "throttle": "50MB/s"}), false, "may never finish"),
        (
            json!({"writeRates": "30MB/s", "bandwidth": "20MB/s"}),
            false,
            "never finishes|bandwidth is 20 MB/s",
        ),
        (json!({"freeSpace": "400GB"}), false, "does not fit: broker 3 needs 500 GB"),
        (json!({"freeSpace": "600GB"}), true, "The copy fits"),
        (json!({"freeSpace": "600GB", "writeRates": "10MB/s"}), false, "may fill a disk"),
    ] {
        assert_eq!(
            analysis(&sized(&[1, 2]), with_plan(options.clone())).unwrap().adds_harm(),
            !passes && !expected.contains("free space is unknown"),
            "{options}"
        );
        assert_answer(&sized(&[1, 2]), with_plan(options), Some(passes), expected);
    }
    let stalled = json!({"freeSpace": "9TB", "writeRates": "30MB/s", "throttle": "50MB/s"});
    assert_answer(&sized(&[1, 2]), with_plan(stalled), Some(false), "!The copy fits");
    assert_answer(
        TOPIC,
        with_plan(json!({})),
        Some(true),
        "add the result: kafka-log-dirs.sh|!To copy",
    );
}

#[test]
fn a_replaced_broker_needs_another_copy() {
    let (text, options) =
        (sized(&[1, 2]), || json!({"replace": 1, "kafka": "3.9", "writeRates": "0B/s"}));
    assert_answer(
        &text,
        options(),
        Some(true),
        "Broker 1 can be replaced|has 100 MB/s to spare|takes 74 min to 109 min",
    );
    assert_answer(
        &text.replace("Isr: 1,2", "Isr: 1"),
        options(),
        Some(false),
        "Keep the disks of broker 1|!Copy time: Copying",
    );
    assert_answer(
        &text.replace("replicas=1", "replicas=2"),
        options(),
        Some(false),
        "stops writes",
    );
}

#[test]
fn the_tools_output_gives_no_all_clear_if_it_shows_a_fault() {
    let restart = || json!({"restart": 1, "unclean": false});
    let real = read("under-load/topics.txt") + &read("under-load/log-dirs.txt");
    assert_answer(&real, restart(), Some(true), "Copying |!Skipped");
    assert_answer(
        &real.replacen("null", "\"KafkaStorageException\"", 1),
        restart(),
        Some(false),
        "of broker 1 is offline",
    );
    assert_answer(&sized(&[1]), restart(), Some(false), "lacks broker 2");
    assert_answer(&real[..real.len() - 50], restart(), None, "valid JSON");
}

#[test]
fn an_ambiguous_value_is_an_error_that_names_its_option() {
    for (options, expected) in [
        (json!({"throttle": "50"}), "throttle: |\"50\""),
        (json!({"bandwidth": "1Gb/s"}), "bandwidth: "),
        (json!({"writeRates": "u=1MB/s"}), "no topic \"u\""),
        (json!({"writeRates": "1,5MB/s"}), "write-rate: "),
        (json!({"replace": 7}), "broker 7"),
    ] {
        assert_answer(TOPIC, options, None, expected);
    }
}

#[test]
fn a_low_throttle_does_not_stall_at_zero() {
    let options = json!({"throttle": "500kB/s", "unclean": false});
    assert_answer(&read("under-load/topics.txt"), options, Some(true), "250 kB/s|! 0 MB/s");
}
