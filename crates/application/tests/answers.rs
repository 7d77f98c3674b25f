//! The five rows. Each expected value follows from a rule of Kafka or Spring.

use highwater_application::{EXAMPLE, Outcome};
use highwater_assessment::plain;

use crate::{letters, pasted, try_files, value};

const PRODUCER: &str = "spring.kafka.producer.properties.";
const LISTENER: &str = "spring.kafka.consumer.group-id=g\n";

#[track_caller]
fn assert_rows(cases: &[(&str, &str, &str)]) {
    for (text, options, expected) in cases {
        assert_eq!(letters(&pasted(text, options)), *expected, "{text} {options}");
    }
}

#[test]
fn the_example_in_words() {
    let report = pasted(EXAMPLE, "");
    let text = format!("{}\n\n{}", report.headline, plain::write(&report.document(None)));
    expect_test::expect_file!["example.txt"].assert_eq(&text);
}

#[test]
fn a_producer() {
    assert_rows(&[
        ("acks=all", "", "nyn--"),
        ("acks=1", "", "yyy--"),
        ("acks=0", "", "yyn--"),
        ("acks=0\nlinger.ms=0", "", "yyn--"),
        ("acks=1\nretries=0", "", "yyn--"),
        ("retries=0", "", "nyn--"),
        ("enable.idempotence=false", "", "nyy--"),
        (
            "enable.idempotence=false\nrequest.timeout.ms=3000\ndelivery.timeout.ms=3005",
            "",
            "nyy--",
        ),
        ("acks=1\nlinger.ms=60000", "", "yyy--"),
        ("acks=all", "settings=rf=1", "yyn--"),
        ("acks=all", "send-error=resend", "nyy--"),
        ("retries=3", "client-version=2.8", "yyy--"),
        ("enable.idempotence=true", "client-version=2.8", "nyn--"),
        ("max.in.flight.requests.per.connection=6", "client-version=3.9", "nyy--"),
    ]);
}

#[test]
fn a_consumer() {
    assert_rows(&[
        // `close` commits what was polled.
        ("group.id=g", "", "---yy"),
        ("group.id=g", "failed-record=dead-letter", "---ny"),
        ("group.id=g", "failed-record=dead-letter processing=other-thread", "---yy"),
        ("group.id=g\nenable.auto.commit=false", "", "---ny"),
        (
            "group.id=g\nenable.auto.commit=false\nmax.poll.records=1",
            "processing=after-commit",
            "---y?",
        ),
        ("group.id=g\nenable.auto.commit=false", "redelivery=ignore", "---nn"),
        ("group.protocol=consumer\ngroup.instance.id=a\nenable.auto.commit=false", "", "---ny"),
        (
            "session.timeout.ms=1800000\nmax.poll.interval.ms=2147483647\nenable.auto.commit=false",
            "",
            "---ny",
        ),
        (LISTENER, "", "---yy"),
        (LISTENER, "failed-record=dead-letter", "---ny"),
        (LISTENER, "failed-record=dead-letter processing=other-thread", "---y?"),
        (
            "spring.kafka.listener.ack-mode=record\nspring.kafka.retry.topic.enabled=true",
            "",
            "---ny",
        ),
    ]);
}

#[test]
fn what_is_not_simulated_leaves_open_the_answers_that_it_could_change() {
    let with = |line: &str| format!("{PRODUCER}acks=all\n{LISTENER}{line}");
    for (line, expected) in [
        ("spring.kafka.producer.compression-type=zstd", "nynny"),
        ("spring.kafka.producer.transaction-id-prefix=tx-", "ny???"),
        ("spring.kafka.consumer.properties.interceptor.classes=a.B", "nyn?y"),
        ("spring.cloud.stream.kafka.binder.brokers=a", "?????"),
        ("spring.kafka.streams.application-id=a", "?y??y"),
        ("spring.config.import=configserver:http://localhost", "?y??y"),
        ("spring.config.import=optional:file:.env[.properties]", "nynny"),
        ("app.kafka.acks=1", "?y?ny"),
    ] {
        assert_eq!(letters(&pasted(&with(line), "failed-record=dead-letter")), expected, "{line}");
    }
    assert_rows(&[("acks=all\nmessage.timeout.ms=1000", "", "???--")]);
}

#[test]
fn only_a_known_no_keeps_records() {
    for (text, options, expected) in [
        ("acks=all", "", true),
        ("acks=all", "send-error=ignore", false),
        ("acks=${ACKS}", "", false),
        (LISTENER, "", false),
        (LISTENER, "failed-record=stop", true),
        ("spring.kafka.bootstrap-servers=a", "", false),
        ("spring.kafka.bootstrap-servers=a", "with-producer=true", true),
    ] {
        assert_eq!(pasted(text, options).keeps_records, expected, "{text} {options}");
    }
}

#[test]
fn a_description_gives_the_topic() {
    let topic = |name: &str, replicas: &str, configs: &str| {
        let rf = replicas.split(',').count();
        format!(
            "Topic: {name}\tTopicId: x\tPartitionCount: 1\tReplicationFactor: {rf}\tConfigs: {configs}\n\
             \tTopic: {name}\tPartition: 0\tLeader: 1\tReplicas: {replicas}\tIsr: {replicas}\n"
        )
    };
    let (single, safe) =
        (topic("views", "1", ""), topic("orders", "1,2,3", "min.insync.replicas=3"));
    let file = "spring:\n  kafka:\n    producer:\n      acks: all\n";
    let prompt = "$ kafka-topics.sh --describe\n";
    for report in [
        pasted(&format!("{file}{prompt}{single}"), ""),
        pasted(&format!("{single}{file}"), ""),
        try_files(&[("a.yml", file), ("t.txt", &single)], "").unwrap(),
    ] {
        assert_eq!((&*letters(&report), report.sliders), ("yyn--", None));
        assert_eq!(report.change.unwrap().topic, ["replication.factor=3"]);
    }
    let both = format!("{file}{single}{safe}");
    assert_eq!(pasted(&both, "").questions[0].name, "topic");
    assert_eq!(letters(&pasted(&both, "")), "?yn--");
    for report in [pasted(&both, "topic=orders"), pasted(&format!("app.topic: orders\n{both}"), "")]
    {
        assert_eq!(value(&report, "min.insync.replicas"), "3");
        assert!(
            report.outcomes[&Outcome::NotWritten].failures.contains(&"first-broker-maintenance")
        );
    }
    assert_eq!(pasted(file, "settings=rf=2").sliders, Some([2, 1]));
}

#[test]
fn retry_topics_do_not_apply_to_a_batch_listener() {
    let retries = format!("{LISTENER}spring.kafka.retry.topic.enabled=true\n");
    assert_rows(&[
        (&retries, "", "---ny"),
        (&format!("{retries}spring.kafka.listener.type=batch"), "", "---yy"),
    ]);
}

#[test]
fn a_profile_with_a_worse_answer_and_a_typing_mistake_get_warnings() {
    let text = "spring.profiles.active: local\nspring.kafka.producer.acks: all\n---\nspring.config.activate.on-profile: prod\nspring.kafka.producer.acks: 0";
    for (text, options, expected) in [
        (text, "", "With the profile prod, the answer is worse for “Lost after the ack”."),
        (text, "spring.profiles.active=local", ""),
        (
            "spring.kafka.producer.ack=1",
            "",
            "The name of that setting is spring.kafka.producer.acks.",
        ),
        (
            "group.id=g\nenable.auto.comit=false",
            "",
            "The name of that setting is enable.auto.commit.",
        ),
        (
            "spring.kafka.consumer.topic=orders\nspring.kafka.properties.retry.backoff.max.ms=5",
            "",
            "",
        ),
    ] {
        let warnings = pasted(text, options).warnings.concat();
        assert!(
            warnings.ends_with(expected) && warnings.is_empty() == expected.is_empty(),
            "{text}: {warnings}"
        );
    }
}

#[test]
fn a_file_of_variables_gives_a_placeholder_its_value() {
    let files = [
        ("application.yml", "spring.kafka.producer.acks: ${KAFKA_ACKS:all}"),
        ("prod.env", "KAFKA_ACKS=1\nPORT=80"),
    ];
    assert_eq!(letters(&try_files(&files, "").unwrap()), "yyy--");
}
