//! Stray logs, and the exceptions of a node that contradicts the controller quorum.

use serde_json::json;

use super::{assert_answer, read};

const LOST: &str = "The quorum has lost committed metadata";
const REFUSAL: &str = "java.lang.IllegalArgumentException: Attempt to truncate to offset 0, which is below the current high watermark 57";
const TRUNCATION: &str = "[2026-01-01 10:01:00,000] INFO [RaftManager id=3] Truncated to offset 0 from Fetch response from leader 1\n";
const UNKNOWN_TOPIC: &str =
    "the topicId c2FtcGxlLXRvcGljLWlkMQ does not exist in the metadata image";
const DIRECTORY: &str = "/kafka data/pay.v-2-7.0123456789abcdef0123456789abcdef-stray";

fn fatal(exception: &str) -> String {
    format!(
        "[2026-01-01 10:00:00,000] ERROR Encountered fatal fault: Unexpected error in raft IO thread \
         (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)\n{exception}\n\tat a.B.c(B.java:1)\n"
    )
}

fn stray(cause: &str) -> String {
    format!(
        "[2026-01-01 10:02:00,000] INFO Found stray log dir Log(dir=/kafka data/pay.v-2-7, topic=pay.v-2, partition=7, logEndOffset=1): {cause}\n\
         [2026-01-01 10:02:00,100] WARN Log in /kafka data/pay.v-2-7 marked stray and renamed to {DIRECTORY} (kafka.log.LogManager)\n"
    )
}

#[test]
fn no_restart_passes_after_an_exception_even_with_a_later_snapshot() {
    let inconsistent = |current| {
        format!(
            "java.lang.IllegalStateException: Received request or response with leader OptionalInt[3] and epoch 2 \
             which is inconsistent with current leader {current}"
        )
    };
    let requested = "org.apache.kafka.common.KafkaException: The leader requested truncation to offset 4, \
        which is below the current high watermark LogOffsetMetadata(offset=57, metadata=Optional.empty)";
    for (exception, expected) in [
        (REFUSAL, LOST),
        (requested, "offset 4, below its high watermark 57"),
        (&inconsistent("OptionalInt.empty and epoch 0"), "Node 3 exits|start it last|!has lost"),
        (&inconsistent("OptionalInt[1] and epoch 2"), "two leaders for epoch 2"),
    ] {
        let log = fatal(exception);
        assert_answer(&log, json!({}), None, &format!("{expected}|last copy of the metadata"));
        for state in ["logs/healthy.txt", "logs/4.4/snapshot.json"] {
            let expected = "Restarting that node can destroy|!without the log|!Missing";
            assert_answer(
                &format!("{}\n{log}", read(state)),
                json!({"restart": 3}),
                Some(false),
                expected,
            );
        }
    }
}

#[test]
fn the_records_of_a_forgotten_topic_are_located() {
    let log = fatal(REFUSAL) + TRUNCATION + &stray(UNKNOWN_TOPIC);
    let expected = format!(
        "{LOST}|removes its copy|pay.v-2-7: A log is stray|records are in {DIRECTORY}.|only copy of the records|!harmless"
    );
    assert_answer(&log, json!({}), None, &expected);
}

#[test]
fn a_stray_log_alone_is_not_lost_metadata() {
    for (cause, meaning) in [
        (UNKNOWN_TOPIC, "harmless if the topic was deleted"),
        (
            "the current replica assignment [1, 2] does not contain the local brokerId 3.",
            "after a reassignment",
        ),
        ("this partition does not exist in the new full LeaderAndIsrRequest.", "finds a stray log"),
    ] {
        let text = format!("{}\n{TRUNCATION}{}", read("logs/4.4/snapshot.json"), stray(cause));
        let expected = format!("{meaning}|{DIRECTORY}|!{LOST}|!lost metadata");
        assert_answer(&text, json!({"restart": 3}), Some(true), &expected);
    }
}
