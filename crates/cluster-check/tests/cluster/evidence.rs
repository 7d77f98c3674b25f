//! A yes needs evidence for everything that the question depends on.

use highwater_cluster_check::cluster::{CheckName, CheckStatus, Risk};
use highwater_cluster_check::markdown;
use highwater_messages::Lang;
use serde_json::{Value, json};

use super::{assert_answer, healthy_snapshot, played, read, report, topic};

const DESCRIBE: &str = "$ kafka-topics.sh --bootstrap-server b:9092 --describe";
const PLAN: &str =
    r#"{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2,4]}]}"#;

fn orders() -> String {
    topic("orders", 2, &["1,2,3/1,2,3", "2,3,4/2,3,4"])
}

/// The table of three separate controllers. The last one has not fetched for so many milliseconds.
fn controllers(silence: u64) -> String {
    let row = |id, time, status| format!("{id} 900 0 {time} {time} {status}\n");
    let now = 9_000_000;
    let observers = String::from_iter((1..=4).map(|id| row(id, now, "Observer")));
    let voters =
        [row(101, now, "Leader"), row(102, now, "Follower"), row(103, now - silence, "Follower")];
    "NodeId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status\n".to_owned()
        + &voters.concat()
        + &observers
}

#[test]
fn a_filtered_description_approves_only_a_plan_for_its_topics() {
    for filter in [
        "--topic orders",
        "--topic 'ord.*'",
        "--topic-id c2FtcGxl",
        "--exclude-internal",
        "| grep orders",
        "| grep -v __",
        "| egrep orders",
        "| rg orders",
        "| Select-String orders",
        "| sed -n 1,4p",
        "| awk '/orders/'",
    ] {
        let text = format!("{DESCRIBE} {filter}\n{}", orders());
        for question in [json!({"restart": 1}), json!({"replace": 1})] {
            assert_answer(&text, question, Some(false), "prints only some topics or lines");
        }
        assert!(report(&text, json!({"plan": PLAN})).passes, "{filter}");
        let with_all = format!("{text}{DESCRIBE} | tee all.txt\n{}", orders());
        assert!(report(&with_all, json!({"restart": 1})).passes, "{filter}");
    }
}

#[test]
fn an_unknown_quorum_gets_no_yes_but_says_what_holds_and_what_settles_it() {
    let unknown = report(&orders(), json!({"restart": 1, "controllers": null}));
    let first = &unknown.checks[0];
    assert_eq!((first.name, first.status), (CheckName::Quorum, CheckStatus::NotKnown));
    assert!(!unknown.passes && unknown.headline.contains("No partition needs broker 1"));
    assert!(unknown.next.unwrap().command.unwrap().starts_with("kafka-metadata-quorum.sh"));
    assert!(unknown.brokers.iter().all(|broker| broker.restart != Risk::Safe));
    for (text, options) in [
        (orders() + &controllers(0), json!({"restart": 1})),
        (orders(), json!({"restart": 1, "controllers": [1, 2, 3]})),
        (orders(), json!({"restart": 1, "controllers": []})),
        (orders(), json!({"restart": 1, "controllers": null, "metadata": "zookeeper"})),
    ] {
        assert_answer(&text, options, Some(true), "can be restarted now|acks=all");
    }
}

#[test]
fn a_snapshot_holds_for_five_minutes() {
    let snapshot = healthy_snapshot().to_string();
    for (now, passes, expected) in [
        ("2026-12-30T02:07:00Z", true, "can be restarted"),
        ("2026-12-30T11:03:00.500+09:00", true, "can be restarted"),
        ("2026-12-30T02:08:00Z", false, "The snapshot was taken"),
        ("2027-01-04T02:03:00Z", false, "5 days ago"),
        ("2026-12-30T02:00:00Z", false, "in the future"),
    ] {
        assert_answer(&snapshot, json!({"restart": 1, "now": now}), Some(passes), expected);
    }
    assert_answer(&snapshot, json!({"now": "noon"}), None, "expected a time");
}

#[test]
fn each_stopped_replica_may_be_the_last_member_of_an_empty_isr() {
    let offline = topic("audit", 1, &["4,5/4"]).replace("Leader: 4", "Leader: none");
    let text = topic("orders", 2, &["1,2,3/1,2,3"]) + &offline.replace("Isr: 4", "Isr: ");
    let text = text
        .replace("\tElr: \tLastKnownElr: ", "")
        .replace("TopicId: c2FtcGxlLXRvcGljLWlkMQ\t", "");
    let brokers = report(&text, json!({"kafka": "2.3"})).brokers;
    assert!(brokers[3..].iter().all(|broker| broker.loss != Risk::Safe), "{brokers:?}");
}

#[test]
fn the_loss_of_a_rack_includes_its_separate_controllers() {
    let (text, brokers) = (orders() + &controllers(0), "1,4=a 2=b 3=c");
    let with = |controllers: &str| json!({"racks": format!("{brokers} {controllers}")});
    assert_answer(&text, with(""), Some(false), "[not known] Zones");
    assert!(report(&text, with("")).next.unwrap().text.contains("101=RACK"));
    assert_answer(&text, with("101=a 102=b 103=c"), Some(true), "[passed] Zones");
    let shared = played(&text, with("101,102=a 103=c"));
    assert!(shared.headline.starts_with("A power loss in zone a leaves the controllers"));
    assert_eq!(
        (shared.passes, shared.brokers.len(), shared.main_finding.is_some()),
        (false, 4, true)
    );
}

#[test]
fn a_silent_controller_is_the_headline() {
    let text = orders() + &controllers(600_000);
    assert_answer(&text, json!({}), Some(false), "The loss of one more controller (101 or 102)");
}

#[test]
fn the_next_action_has_the_command_that_was_checked() {
    let command = |text: &str, options: Value| report(text, options).next.unwrap().command.unwrap();
    let throttled = command(&orders(), json!({"plan": PLAN, "throttle": "20MB/s"}));
    assert!(throttled.ends_with("--throttle 20000000 --execute"), "{throttled}");
    let moving = topic("clicks", 2, &["1,2,3,4/1,2,3"])
        .replace("\tElr", "\tAdding Replicas: 4\tRemoving Replicas: \tElr");
    assert!(command(&(orders() + &moving), json!({"plan": PLAN})).ends_with("--additional"));
}

#[test]
fn the_worst_finding_of_any_file_is_first() {
    let group = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG\ng orders 0 1 9 8\n";
    let loss = "[2026-12-28 10:30:00,000] WARN [UnifiedLog partition=orders-0, dir=/d] \
        Truncating orders-0 to offset 290 below high watermark 310\n";
    let (disk, compose) = (read("logs/disk-full.log"), read("files/cases/zookeeper.yaml"));
    for (worst, expected) in [(loss, "committed records"), (&disk, "A disk is full")] {
        let (said, _) = super::answer(&[group, &compose, worst], json!({}));
        assert!(said.lines().nth(1).unwrap().contains(expected), "{said}");
    }
}

#[test]
fn end_offsets_block_nothing_but_can_name_an_undescribed_topic() {
    let with =
        |rows| format!("{}$ kafka-get-offsets.sh --bootstrap-server b:9092\n{rows}", orders());
    let restart = || json!({"restart": 1});
    assert_answer(&with("orders:0:120\norders:1:0\n"), restart(), Some(true), "can be restarted");
    assert_answer(&with("audit:0:5\n"), restart(), Some(false), "names partitions of audit");
}

#[test]
fn markdown_has_the_verdict_and_keeps_names_as_text() {
    let text = topic("__consumer_offsets", 2, &["1,2,3/1,2"]);
    let written = markdown::write(Some(&report(&text, json!({"restart": 1}))), None, Lang::En);
    assert!(written.starts_with("**Do not restart broker 1 now.**"), "{written}");
    assert!(
        written.contains("- Replicas (failed): ") && written.contains(r"\_\_consumer\_offsets-0")
    );
}
