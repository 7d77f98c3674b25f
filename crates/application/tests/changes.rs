//! The smallest change, in the user's own format.

use highwater_application::Outcome;

use crate::{letters, pasted, patched};

#[test]
fn a_change_is_written_as_the_file_is() {
    for (text, options, expected) in [
        (
            "spring:\n  kafka:\n    producer:\n      acks: '1' # fast",
            "",
            "@@ -4 +4 @@\n-      acks: '1' # fast\n+      acks: 'all'\n",
        ),
        (
            "spring.kafka.producer.acks: 1 # hunter2",
            "",
            "@@ -1,0 +2,2 @@\n+---\n+spring.kafka.producer.acks: all\n",
        ),
        (
            "spring.kafka.producer.acks=${ACKS:0}",
            "",
            "@@ -1 +1 @@\n-spring.kafka.producer.acks=${ACKS:0}\n+spring.kafka.producer.acks=${ACKS:all}\n",
        ),
        (
            "acks = 1\nlinger.ms=1\nretries=0",
            "",
            "@@ -1 +1 @@\n-acks = 1\n+acks = all\n@@ -3 +3 @@\n-retries=0\n+retries=2147483647\n",
        ),
        ("group.id=g", "", "@@ -1,0 +2,1 @@\n+enable.auto.commit=false\n"),
        (
            "spring:\n  kafka:\n    producer: {acks: 1}",
            "",
            "@@ -3,0 +4,2 @@\n+---\n+spring.kafka.producer.acks: all\n",
        ),
        (
            "spring:\n  kafka:\n    producer:\n      retries: 3",
            "client-version=2.8",
            "@@ -4,0 +5,1 @@\n+      properties.enable.idempotence: true\n",
        ),
    ] {
        let change = pasted(text, options).change.unwrap();
        assert_eq!(change.diff, expected);
        assert!(
            !letters(&pasted(&patched(text, &change.diff), options)).starts_with('y'),
            "{text}"
        );
    }
}

#[test]
fn no_change_is_offered_where_no_setting_helps() {
    for (text, options) in [
        ("acks=all", ""),
        ("spring.kafka.consumer.group-id=g", ""),
        ("group.id=g", "processing=other-thread"),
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
