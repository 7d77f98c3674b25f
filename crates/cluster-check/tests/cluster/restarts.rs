//! Every ISR is full, and something else in the input decides whether a restart is safe.

use highwater_cluster_check::cluster::{Options, Report};
use highwater_cluster_check::files::Input;
use highwater_cluster_check::inputs::{Checked, check};
use highwater_messages::Lang;
use serde_json::json;

use super::{played, read, report, topic};

fn healthy() -> String {
    topic("t", 2, &["1,2,3/1,2,3"])
}

fn restart(id: u32, more: &str) -> Report {
    report(&format!("{}{more}\n", healthy()), json!({"restart": id}))
}

#[track_caller]
fn assert_safe(id: u32, more: &str) {
    let report = restart(id, more);
    assert!(report.passes, "{more}\n{}", report.headline);
}

#[track_caller]
fn assert_unsafe(id: u32, more: &str, reason: &str) {
    let report = restart(id, more);
    assert!(!report.passes && report.headline.contains(reason), "{more}\n{}", report.headline);
}

#[test]
fn the_headline_names_the_reason() {
    for (name, english, korean) in [
        ("voter-behind", "too far behind to help commit: controller 3", "못하는 컨트롤러: 3"),
        ("status-lag", "describe --replication shows which", "--replication으로 확인"),
        ("quorum-timeout", "(line 6), so the ISRs may be stale", "(6번째 줄) ISR이"),
        ("broker-unreachable", "Broker 3 did not answer", "브로커 3이 응답하지 않아"),
        ("killed", "Line 5 shows an error", "5번째 줄"),
        ("omitted", "topics may be missing", "번째 줄"),
        ("sole-voter", "Broker 1 is the only voter", "유일한 voter"),
        ("brokers-disagree", "Broker 2 has min.insync.replicas=3", "브로커 2의 설정은"),
    ] {
        let analysis = super::analysis(&read(&format!("cases/{name}.txt")), json!({"restart": 1}));
        for (lang, reason) in [(Lang::En, english), (Lang::Ko, korean)] {
            let report = analysis.as_ref().unwrap().report(lang);
            assert!(!report.passes && report.headline.contains(reason), "{}", report.headline);
        }
    }
    played(&read("cases/voter-behind.txt"), json!({}));
}

/// Voter 1 leads, and voter 2 is in sync.
fn replication(third: &str) -> String {
    let [leader, second] = match third.contains("ago") {
        true => ["5 ms ago 5 ms ago", "200 ms ago 200 ms ago"],
        false => ["9000000 9000000", "8999800 8999800"],
    };
    format!(
        "NodeId DirectoryId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status\n\
         1 AAAA 900 0 {leader} Leader\n2 AAAA 900 0 {second} Follower\n3 AAAA {third} Follower\n"
    )
}

#[test]
fn a_voter_counts_only_if_it_has_caught_up() {
    for row in ["50 850 8999900 5400000", "50 850 8999900 -1", "50 850 90 ms ago 60000 ms ago"] {
        assert_unsafe(1, &replication(row), "behind to help commit: controller 3");
        assert_safe(3, &replication(row));
    }
    for row in ["897 3 8999900 8999400", "898 2 8999900 -1", "50 850 90 ms ago 600 ms ago"] {
        assert_safe(1, &replication(row));
    }
    assert_safe(1, &(replication("900 0 8999900 8999900") + "4 AAAA 1 899 8999900 5 Observer"));
}

#[test]
fn a_lag_in_the_status_needs_the_replication_table() {
    let status = |voters: &str, records: i64, millis: i64| {
        format!(
            "LeaderId: 1\nMaxFollowerLag: {records}\nMaxFollowerLagTimeMs: {millis}\nCurrentVoters: [{voters}]\n"
        )
    };
    for (records, millis) in [(0, 0), (0, -1), (3, 450), (900, 12)] {
        assert_safe(1, &status("1,2,3", records, millis));
    }
    for (records, millis) in [(850, 60_000), (850, -1), (0, 60_000)] {
        assert_unsafe(2, &status("1,2,3", records, millis), "--replication");
        assert_safe(3, &status("1,8,9", records, millis));
        // Broker 3 is no voter, but its partitions need broker 2, which may have stopped.
        assert_unsafe(3, &status("1,2,9", records, millis), "a broker that has stopped");
    }
    let (lagging, caught_up) = (status("1,2,3", 850, 60_000), replication("900 0 8999900 8999900"));
    assert_eq!(restart(1, &lagging).rolling_restart.blocked, [1, 2, 3]);
    assert_safe(1, &format!("{lagging}{caught_up}"));
    assert_unsafe(1, &format!("{caught_up}{lagging}"), "--replication");
    assert_safe(3, &(replication("50 850 8999900 5400000") + &lagging));
    assert_unsafe(1, "MaxFollowerLagTimeMs: 60000", "--replication");
}

#[test]
fn a_quorum_that_does_not_answer_makes_nothing_safe() {
    let command = "$ kafka-metadata-quorum.sh --bootstrap-server a:9092 \\\n describe --status\n";
    for output in [
        format!("{command}java.util.concurrent.ExecutionException: x.NotLeaderOrFollowerException"),
        format!("{command}^C"),
        "TimeoutException: Call(callName=describeMetadataQuorum, tries=1) timed out".to_owned(),
        "LeaderId: -1".to_owned(),
    ] {
        assert_unsafe(1, &output, "the ISRs may be stale");
        let report = report(&(healthy() + &output), json!({"controllers": []}));
        assert!(!report.passes && report.rolling_restart.order.is_empty(), "{output}");
        assert!(!report.to_text(Lang::En, true).contains("No single"), "{output}");
        assert_safe(1, &format!("{output}\n{command}LeaderId: 2\nCurrentVoters: [1,2,3]"));
    }
    assert_safe(1, &format!("{command}org.apache.kafka.common.errors.UnsupportedVersionException"));
}

#[test]
fn a_broker_that_does_not_answer_is_not_counted_as_running() {
    let error = "c:9092 (id: 3 rack: c isFenced: false) -> ERROR: x.DisconnectException";
    for output in [
        error,
        &format!("{error}\n3 c 9092 c unfenced broker"),
        "[10:00] WARN [AdminClient clientId=a] Connection to node 3 (c/10.0.0.3:9092) could not be established.",
        "%3|1790000000.1|FAIL|rdkafka#producer-1| [thrd:c:9092/3]: c:9092/3: Connect to ipv4#10.0.0.3:9092 failed",
    ] {
        // It may be serving after all, so its own restart is not safe either.
        for id in [1, 3] {
            assert_unsafe(id, output, "Broker 3 did not answer");
        }
    }
    assert_safe(1, &format!("{error}\nc:9092 (id: 3 rack: c isFenced: false) -> (\n)"));
    assert_safe(1, "[10:00] WARN Connection to node -1 (a:9092) could not be established.");
}

#[test]
fn failures_and_omissions_may_hide_topics() {
    let lines = "Killed|Terminated|죽었음|zsh: killed     kafka-topics.sh|run.sh: line 3: 71 Killed  java|\
        kafka-1 exited with code 137|exit status 1|error: unexpected EOF|Segmentation fault (core dumped)|\
        Connection to a closed by remote host.|java.lang.OutOfMemoryError: Java heap space|\
        org.apache.kafka.common.KafkaException: Failed|TimeoutException|\
        省略|（以下略）|-- 중략 --|# 나머지는 생략|[truncated]|<output omitted>|--snip--|(…)|⋮|\
        [12 more lines]|Warning: output truncated";
    for line in lines.split('|') {
        for above in ["", "Dynamic configs for topic t are:\n"] {
            assert_unsafe(1, &format!("{above}{line}"), "topics may be missing");
        }
    }
    let timeout =
        "All configs for broker 1 are:\na.TimeoutException: Call(callName=describeConfigs)";
    assert_unsafe(1, timeout, "topics may be missing");
    for end in ["(이하 생략)", "<truncated>"] {
        let text = format!("{} {end}", healthy().trim_end());
        assert!(!report(&text, json!({"restart": 1})).passes, "{end}");
    }
    for line in [
        "exit code 0",
        "Connection to a closed.",
        "$ cd /etc",
        "$ grep TimeoutException server.log",
        "[10:00] INFO Truncated to offset 5",
    ] {
        assert_safe(1, line);
    }
    for line in [
        "We killed broker 3 last week.",
        "[10:00] WARN Error connecting\njava.net.UnknownHostException: a\n\tat a.B.c(B.java:1)",
    ] {
        assert_unsafe(1, line, "not understood");
        assert_eq!(restart(1, line).input.missing, [""; 0]);
    }
}

#[test]
fn static_voters_are_read_wherever_they_are_set() {
    for line in [
        "controller.quorum.voters=1@a:9093",
        "- KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=1@a:9093",
        "export KAFKA_CONTROLLER_QUORUM_VOTERS=\"1@a:9093\"",
    ] {
        assert_unsafe(1, line, "only voter");
        assert_safe(2, line);
        assert_unsafe(1, &format!("# {line}"), "which nodes are controllers");
        assert_safe(1, &format!("{line}\nCurrentVoters: [1,2,3]"));
    }
    let mut options = Options::default();
    options.has_all_topics = true;
    options.restart = Some(1);
    for (id, voters, expected) in [
        (2, "1@a", "only voter"),
        (2, "1@a,2@b,3@c", "can be restarted"),
        (7, "1@a", "which nodes are controllers"),
    ] {
        let compose = format!(
            "services:\n  a:\n    image: apache/kafka:4.1.0\n    environment:\n      KAFKA_NODE_ID: {id}\n      \
             KAFKA_PROCESS_ROLES: broker\n      KAFKA_CONTROLLER_QUORUM_VOTERS: {voters}\n"
        );
        let topics = healthy();
        let inputs = [Input::new("compose.yaml", &compose), Input::new("topics.txt", &topics)];
        let Ok(Checked::Topics { analysis, .. }) = check(&inputs, &options, Lang::En, &mut |_| {})
        else {
            panic!("no analysis: {compose}");
        };
        let report = analysis.unwrap().report(Lang::En);
        assert!(report.headline.contains(expected), "{id} {voters}: {}", report.headline);
    }
}

#[test]
fn a_header_may_show_only_the_minimum_of_the_broker_that_answered() {
    let setting = |heading: &str, value: u8, source: &str| {
        format!(
            "{heading} are:\n min.insync.replicas={value} sensitive=false synonyms={{{source}_CONFIG:min.insync.replicas={value}}}\n"
        )
    };
    let broker =
        |id: u32, value| setting(&format!("All configs for broker {id}"), value, "STATIC_BROKER");
    let differing = broker(1, 2) + &broker(2, 3) + &broker(3, 2);
    for text in [
        differing.clone(),
        broker(2, 3),
        setting("Dynamic configs for broker 2", 3, "DYNAMIC_BROKER"),
        setting("All configs for topic t", 2, "STATIC_BROKER") + &differing,
    ] {
        assert_unsafe(1, &text, "Broker 2 has min.insync.replicas=3");
    }
    for text in [
        broker(1, 2) + &broker(2, 1),
        // In the others, the topic's value must be its own.
        broker(1, 3) + &broker(2, 3) + &broker(3, 3),
        setting("All configs for broker 2", 3, "DYNAMIC_DEFAULT_BROKER"),
        setting("All configs for topic t", 2, "DYNAMIC_TOPIC") + &differing,
        setting("Dynamic configs for topic t", 2, "DYNAMIC_TOPIC") + &differing,
    ] {
        assert_safe(1, &text);
    }
}
