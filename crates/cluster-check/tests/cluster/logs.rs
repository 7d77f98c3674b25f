//! The logs of brokers and clients.

use serde_json::json;

use super::{answer, assert_answer, read, topic};

#[test]
fn too_few_replicas_name_the_isr_and_the_minimum() {
    let expected = "tickets-1: The ISR has size 1 (broker 2) and needs 2, so writes with acks=all fail.\
        |09:12:40.118 [broker 2] The leader shrinks the ISR from 2,3,1 to 2.|run minimum-in-sync|0 of 2|can't show that no record was lost";
    assert_answer(&read("cases/broker-log.txt"), json!({}), None, expected);
}

/// Each line is followed by the headline that it gives, and the scenario that is offered first.
#[test]
fn each_wording_is_recognized() {
    let text = read("logs/wordings.txt");
    assert!(text.lines().count() >= 82);
    for pair in Vec::from_iter(text.lines()).chunks(2) {
        let (headline, scenario) = pair[1].trim_start_matches("= ").split_once(" | ").unwrap();
        let (said, passes) = answer(&[pair[0]], json!({}));
        assert!(
            passes.is_none() && said.lines().nth(1).is_some_and(|line| line.starts_with(headline)),
            "{}\n{said}",
            pair[0]
        );
        assert!(said.contains(&format!("(highwater run {scenario})")), "{scenario}\n{said}");
    }
}

#[test]
fn logs_are_merged_by_time_and_repetitions_are_counted() {
    let retry = |second| {
        format!(
            "2026-01-01T10:00:{second},000 WARN Got error produce response with correlation id 7 on topic-partition a-0, retrying (9 attempts left). Error: NOT_ENOUGH_REPLICAS\n"
        )
    };
    let producer =
        retry(11) + "\tat a.B.c(B.java:1)\n2026-01-01 10:00:12,000 INFO Other news\n" + &retry(13);
    let broker =
        "[2026-01-01 10:00:10,000] INFO [Partition a-0 broker=1] Shrinking ISR from 1,2 to 1.";
    let (said, _) = answer(&[&producer, broker], json!({}));
    let timeline = "- 2026-01-01 10:00:10.000 [broker 1] The leader shrinks the ISR from 1,2 to 1.\n\
        - 10:00:11.000 The ISR is below min.insync.replicas, so writes with acks=all fail. (2 times, until 10:00:13.000)\n";
    assert!(said.contains(timeline) && said.contains("not recognized: 0 of 4"), "{said}");
}

#[test]
fn the_settings_that_a_broker_logs_are_no_second_cluster() {
    let start = "[2026-01-01 10:00:00,000] INFO KafkaConfig values: \n\tmetrics.recording.level = INFO\n\tnode.id = 1\n (kafka.server.KafkaConfig)\n";
    let log = start.repeat(2) + &read("cases/broker-log.txt");
    assert_answer(&log, json!({}), None, "Log messages about tickets-1|!server.properties");
    assert_answer(
        &(log + "broker.id=2\nmin.insync.replicas=2\n"),
        json!({}),
        None,
        "Log messages about|server.properties",
    );
    let (said, _) = answer(&[start, &read("cases/broker-log.txt")], json!({}));
    assert!(
        said.starts_with("Log messages about") && said.contains("recognized: 0 of 6"),
        "{said}"
    );
}

#[test]
fn a_log_never_gives_an_all_clear() {
    let recovered = "[2026-01-01 10:00:10,000] INFO [Partition a-0 broker=1] ISR updated to 1,2,3 and version updated to 5\n";
    assert_answer(
        recovered,
        json!({"restart": 1}),
        None,
        "can't show that no record was lost|!can be restarted",
    );
    assert_answer(
        "[2026-01-01 10:00:10,000] INFO Registered signal handlers\n",
        json!({}),
        None,
        "can't show that no record was lost",
    );
    let beside_topics = topic("orders", 2, &["1,2,3/1,2,3"]) + &read("cases/broker-log.txt");
    assert_answer(
        &beside_topics,
        json!({"restart": 1}),
        Some(false),
        "not known to be safe|Log messages about tickets-1",
    );
}

#[test]
fn a_log_line_does_not_hide_the_rest_of_its_input() {
    let warning =
        "[2026-01-01 10:00:10,000] WARN Error while fetching metadata: {a=LEADER_NOT_AVAILABLE}\n";
    let quorum = format!(
        "{warning}INFO User:a is Denied on resource = Topic:LITERAL:b for request = Metadata\nLeaderId: 1\nCurrentVoters: [1]\n"
    );
    let (said, passes) =
        answer(&[&topic("orders", 2, &["1,2,3/1,2,3"]), &quorum], json!({"restart": 1}));
    assert!(passes == Some(false) && said.contains("the only voter"), "{said}");
}

#[test]
fn a_log_that_may_be_newer_than_the_isrs_prevents_an_all_clear() {
    for (message, passes) in [
        ("[BrokerServer id=3] shutting down", false),
        ("[KafkaServer id=3] shut down completed", false),
        ("[BrokerServer id=3] Transition from STARTED to SHUTTING_DOWN", false),
        ("[BrokerServer id=3] Transition from SHUTTING_DOWN to SHUTDOWN", false),
        ("[BrokerServer id=3] Transition from SHUTDOWN to STARTING", false),
        ("Terminating process due to signal SIGTERM", false),
        (
            "[Controller id=1] Newly added brokers: , deleted brokers: 3, all live brokers: 1,2",
            false,
        ),
        (
            "[Controller id=1] Newly added brokers: 3, deleted brokers: , all live brokers: 1,2,3",
            false,
        ),
        ("[Partition orders-0 broker=1] ISR updated to 1,2  and version updated to 7", false),
        ("[Partition orders-0 broker=1] ISR updated to 3,1,2  and version updated to 7", true),
        ("[Partition orders-0 broker=1] Expanding ISR from 1 to 1,2", false),
        ("[ReplicaFetcherManager on broker 3] shutting down", false),
        ("[ReplicaFetcherThread-0-3]: Shutting down", true),
    ] {
        let text = format!(
            "{}[2026-01-01 10:00:10,000] INFO {message}\n",
            topic("orders", 2, &["1,2,3/1,2,3"])
        );
        assert_eq!(answer(&[&text], json!({"restart": 2})).1, Some(passes), "{message}");
    }
}

#[test]
fn a_shutdown_is_not_hidden_behind_many_partitions() {
    let shrink = |number| {
        format!(
            "[2026-01-01 10:00:11,000] INFO [Partition a-{number} broker=1] Shrinking ISR from 1,3 to 1.\n"
        )
    };
    let log = String::from_iter((0..9).map(shrink))
        + "[2026-01-01 10:00:12,000] INFO [BrokerServer id=3] shut down completed\n";
    let (said, _) = answer(&[&log], json!({}));
    assert!(
        said.find("a-0: ") < said.find("Broker 3 has shut down")
            && said.find("Broker 3 has shut down") < said.find("a-1: "),
        "{said}"
    );
}

#[test]
fn common_messages_of_servers_are_explained() {
    for (name, expected) in [
        ("too-few-brokers", "exceeds the number of available brokers"),
        ("disk-full", "A disk is full"),
        ("fetcher-failed", "[broker 3] A follower stops replicating"),
        ("no-majority", "run quorum-majority"),
        ("strimzi-roller", "orders-0: Strimzi refuses to restart broker 1"),
    ] {
        assert_answer(&read(&format!("logs/{name}.log")), json!({}), None, expected);
    }
}

/// The first line was recorded on Kafka 3.9.0.
#[test]
fn a_zookeeper_controller_reports_a_broker_that_it_can_not_reach() {
    let broker = "broker 127.0.0.1:29092 (id: 2 rack: null)";
    for message in [
        format!("Controller 1's connection to {broker} was unsuccessful"),
        format!(
            "Controller 1 epoch 1 fails to send request (type=StopReplicaRequest) to {broker}. Reconnecting to broker."
        ),
    ] {
        let log = format!(
            "[2026-12-28 10:30:00,000] WARN [RequestSendThread controllerId=1] {message} (kafka.controller.RequestSendThread)\n\
             java.io.IOException: Connection to 127.0.0.1:29092 (id: 2 rack: null) failed.\n"
        );
        assert_answer(
            &log,
            json!({}),
            None,
            "[broker 1] A connection to node 2|not recognized: 0 of",
        );
    }
}

#[test]
fn an_election_is_not_unclean_just_because_it_is_logged_so() {
    let (clean, unclean) =
        ("in a clean election|!unclean-election", "outside the ISR|run unclean-election");
    assert_answer(&read("logs/clean-move.log"), json!({}), None, clean);
    let line = |minute: u8, diff: &str, epoch: u8| {
        format!(
            "[2026-01-01 10:{minute}:00,000] INFO UNCLEAN partition change for a-0 with topic ID x: {diff}, partitionEpoch: {epoch} -> {}\n",
            epoch + 1
        )
    };
    let real = "isr: [1] -> [2], leader: -1 -> 2, leaderRecoveryState: RECOVERED -> RECOVERING";
    for (diff, expected) in [
        ("isr: [1] -> [2], addingReplicas: [2] -> [], leader: 1 -> 2", clean),
        ("isr: [] -> [2], leader: -1 -> 2, elr: [1, 2] -> [1]", clean),
        ("isr: [] -> [2], leader: -1 -> 2, elr: [12] -> [], lastKnownElr: [2] -> []", unclean),
        ("isr: [1] -> [2], leader: -1 -> 2", unclean),
        (real, unclean),
    ] {
        assert_answer(&line(10, diff, 4), json!({}), None, expected);
    }
    // A restarted controller replays the same record.
    assert_answer(&(line(20, real, 4) + &line(10, real, 4)), json!({}), None, "10:10:00|!10:20:00");
    assert_answer(&(line(10, real, 4) + &line(20, real, 7)), json!({}), None, "10:10:00|10:20:00");
}

#[test]
fn a_truncation_is_compared_with_its_brokers_high_watermark() {
    let log = read("logs/committed-lost.log");
    let lost =
        "offset 5, below its high watermark 7|run unclean-election|!uncommitted-tail|!2 times";
    let lines = Vec::from_iter(log.split_inclusive('\n'));
    let warning = "[2026-12-28 10:28:52,014] WARN [ReplicaFetcher replicaId=2] Truncating lossy-0 to offset 5 below high watermark 7";
    for text in [log.clone(), [lines[2], lines[0]].concat(), log.clone() + warning] {
        assert_answer(&text, json!({}), None, lost);
    }
    for (from, to) in [
        ("watermark 7", "watermark 5"),
        ("Broker id=2", "Broker id=1"),
        ("Follower lossy-0", "Follower lossy-1"),
    ] {
        assert_answer(
            &log.replace(from, to),
            json!({}),
            None,
            "run uncommitted-tail|!unclean-election",
        );
    }
    assert_eq!(answer(&[&read("logs/healthy.txt"), &log], json!({"restart": 1})).1, Some(false));
}

/// The messages were recorded on Kafka 4.4.0, and put into the default layout.
#[test]
fn each_step_of_a_start_prevents_an_all_clear() {
    let log = read("logs/4.4/start-steps.log");
    assert_eq!(log.lines().count(), 34);
    for line in log.lines() {
        for description in ["logs/healthy.json", "logs/healthy.txt"] {
            assert_answer(
                &(read(description) + line),
                json!({"restart": 1}),
                Some(false),
                "a broker started",
            );
        }
    }
}

#[test]
fn routine_lines_pass_in_strimzis_layout_and_faults_do_not() {
    let in_layout = |line: &str| {
        let (message, logger) = line.split_once(" INFO ")?.1.rsplit_once(" (")?;
        let class = logger.trim_end_matches(')').rsplit('.').next()?;
        Some(format!(
            "2026-12-28 10:26:00 INFO  [kafka-1-metadata-loader-event-handler] {class}:66 - {message}\n"
        ))
    };
    let passes = |log: &str| answer(&[&read("logs/healthy.json"), log], json!({"restart": 1})).1;
    assert_eq!(
        passes(&String::from_iter(read("logs/routine.log").lines().filter_map(in_layout))),
        Some(true)
    );
    for line in read("logs/shutdown.log").lines().filter_map(in_layout) {
        assert_eq!(passes(&line), Some(false), "{line}");
    }
    for name in ["logs/strimzi.log", "logs/rollback.log"] {
        assert_eq!(passes(&read(name)), Some(true), "{name}");
    }
}

#[test]
fn a_fatal_error_has_its_exception_and_the_next_start() {
    let log = read("logs/fatal.log");
    let headline = |log: &str| answer(&[log], json!({})).0.lines().nth(1).unwrap().to_owned();
    let expected = "line 2 (\"java.lang.RuntimeException …\"). The node starts 28 s later.";
    assert!(headline(&log).ends_with(expected), "{}", headline(&log));
    let again = log.clone() + "[2026-12-28 10:21:00,100] ERROR Encountered fatal fault: x\n";
    assert!(headline(&again).ends_with("line 5 (\"ERROR …\")."));
    let other_node = log.replace("[2026-12-28 10:20:28", "kafka-2 | [2026-12-28 10:20:28");
    assert!(!headline(&other_node).contains("later"));
}

#[test]
fn a_quiet_log_is_answered_but_a_failed_tool_is_not() {
    assert_answer(&read("logs/rollback.log"), json!({}), None, "has no warning|0 of 1|can't show");
    let tool = "[2026-12-28 10:21:00,100] ERROR Oops (org.apache.kafka.tools.TopicCommand)\n";
    assert_answer(tool, json!({}), None, "the input has no topic");
}
