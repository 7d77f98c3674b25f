//! The smallest change, in the user's own format.

use highwater_application::Outcome;

use crate::{files_of, given, letters, pasted, patched, try_files};

#[test]
fn a_change_is_written_as_the_file_is() {
    for (text, options, expected) in [
        (
            "spring:\n  kafka:\n    producer:\n      acks: '1' # keep p99 low\n",
            "",
            "@@ -4 +4 @@\n-      acks: '1' # keep p99 low\n+      acks: 'all'\n",
        ),
        (
            "spring.kafka.producer.acks=${ACKS:0}\n",
            "",
            "@@ -1 +1 @@\n-spring.kafka.producer.acks=${ACKS:0}\n+spring.kafka.producer.acks=${ACKS:all}\n",
        ),
        (
            "acks = 1\nlinger.ms=1\nretries=0\n",
            "",
            "@@ -1 +1 @@\n-acks = 1\n+acks = all\n@@ -3 +3 @@\n-retries=0\n+retries=2147483647\n",
        ),
        ("acks=1\r\nlinger.ms=1\r\n", "", "@@ -1 +1 @@\n-acks=1\r\n+acks=all\r\n"),
        (
            "acks=1",
            "",
            "@@ -1 +1 @@\n-acks=1\n\\ No newline at end of file\n+acks=all\n\\ No newline at end of file\n",
        ),
        (
            "group.id=g\r\n",
            "",
            "@@ -1,0 +2,2 @@\n+auto.offset.reset=earliest\r\n+enable.auto.commit=false\r\n",
        ),
        ("auto.offset.reset=earliest", "", "@@ -0,0 +1,1 @@\n+enable.auto.commit=false\n"),
        (
            "spring:\n  kafka:\n    producer: {acks: 1, retries: 0}\n",
            "",
            "@@ -3 +3 @@\n-    producer: {acks: 1, retries: 0}\n+    producer: {acks: all, retries: 2147483647}\n",
        ),
        (
            "spring:\n  kafka:\n    producer:\n      retries: 3\n",
            "client-version=2.8",
            "@@ -4,0 +5,1 @@\n+      properties.enable.idempotence: true\n",
        ),
    ] {
        let diff = try_files(&[("a", text)], options).unwrap().change.unwrap().diff;
        assert_eq!(diff, format!("--- a\n+++ a\n{expected}"));
        assert!(
            try_files(&[("a", &patched(text, &diff))], options).unwrap().keeps_records,
            "{text}"
        );
    }
}

#[test]
fn a_change_edits_the_source_that_wins() {
    let main = "==> application.yml\nspring.kafka.producer.acks: ${KAFKA_ACKS:0}\n";
    for (other, line) in [
        ("prod.env\nKAFKA_ACKS=1", "KAFKA_ACKS=all"),
        (
            "prod.env\nJAVA_TOOL_OPTIONS=\"-Xmx1g -DKAFKA_ACKS=1\"",
            "JAVA_TOOL_OPTIONS=\"-Xmx1g -DKAFKA_ACKS=all\"",
        ),
        (
            "config/application.properties\nspring.kafka.producer.acks=1",
            "spring.kafka.producer.acks=all",
        ),
    ] {
        let files = format!("{main}==> {other}\n");
        let ((name, text), diff) = (files_of(&files)[1], given(&files, "").change.unwrap().diff);
        assert!(diff.starts_with(&format!("--- {name}\n")), "{diff}");
        assert_eq!(patched(text, &diff), format!("{line}\n"));
    }
}

#[test]
fn the_diff_of_a_paste_names_its_files_and_counts_their_lines() {
    let paste = "```yaml\n# application.yml\nspring.profiles.active: prod\n\n# application-prod.yml\nspring:\n  kafka.producer.acks: 1\n```";
    let expected = "--- application-prod.yml\n+++ application-prod.yml\n@@ -2 +2 @@\n-  kafka.producer.acks: 1\n+  kafka.producer.acks: all\n";
    assert_eq!(pasted(paste, "").change.unwrap().diff, expected);
    assert!(
        pasted("spring.kafka.producer.acks: 1", "")
            .change
            .unwrap()
            .diff
            .starts_with("--- application.yml\n")
    );
}

#[test]
fn a_line_that_no_diff_can_change_is_named() {
    for (text, expected) in [
        ("spring.kafka.producer.acks: 1 # hunter2", "Set acks=all at line 1."),
        // The variable also sets `retries`, which can't be `all`.
        (
            "a=1\nspring.kafka.producer.acks=${a}\nspring.kafka.producer.retries=${a}00000",
            "Set acks=all at line 1.",
        ),
        ("ProducerConfig values:\n\tacks = 1", "Set acks=all in the application’s configuration."),
    ] {
        let report = pasted(text, "");
        assert!(letters(&report).starts_with('y'));
        let change = report.change.unwrap();
        assert!(change.diff.is_empty() && change.sentences[0].starts_with(expected), "{change:?}");
    }
}

#[test]
fn no_change_is_offered_where_no_setting_helps() {
    for (text, options) in [
        ("acks=all", ""),
        ("spring.kafka.consumer.auto-offset-reset=earliest", ""),
        ("auto.offset.reset=earliest", "processing=other-thread"),
    ] {
        assert!(pasted(text, options).change.is_none(), "{text}");
    }
}

#[test]
fn a_row_names_the_line_that_causes_it() {
    let report = pasted("linger.ms=1\nacks=1\nenable.idempotence=false", "");
    assert_eq!(report.outcomes[&Outcome::Lost].details, ["Cause: acks=1 (line 2)."]);
    assert_eq!(
        report.outcomes[&Outcome::WrittenTwice].details,
        ["Cause: enable.idempotence=false (line 3) and acks=1 (line 2)."]
    );
}

#[test]
fn a_setting_of_the_producer_is_no_cause_of_a_consumers_failure() {
    let report = pasted("retries=0\nenable.idempotence=false\nenable.auto.commit=true", "");
    let details = &report.outcomes[&Outcome::NeverProcessed].details;
    assert_eq!(details[0], "Cause: enable.auto.commit=true (line 3).");
    assert!(details.last().unwrap().contains("auto.offset.reset=latest"), "{details:?}");
}

#[test]
fn a_weak_topic_is_named_beside_the_disasters() {
    let [weak, usual] =
        ["settings=rf=2&min=1&unclean=on", ""].map(|it| pasted("acks=all", it).disasters.concat());
    let advice = "With unclean.leader.election.enable=false, replication.factor=3 and min.insync.replicas=2 on the topic, records are lost in 2 of them.";
    assert!(weak.ends_with(advice), "{weak}");
    assert!(usual.contains("in 2 of 6") && !usual.contains("With"), "{usual}");
}
