//! The five rows. Each expected value follows from a rule of Kafka or Spring.

use highwater_application::{EXAMPLE, Outcome};
use highwater_assessment::plain;

use crate::{given, letters, pasted, topic, try_files, value};

const PRODUCER: &str = "spring.kafka.producer.properties.";
const LISTENER: &str = "spring.kafka.consumer.auto-offset-reset=earliest\n";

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
    const EARLIEST: &str = "auto.offset.reset=earliest";
    let manual = |lines| format!("{EARLIEST}\nenable.auto.commit=false\n{lines}");
    let acknowledges = |line| format!("{LISTENER}spring.kafka.listener.ack-mode=manual\n{line}");
    assert_rows(&[
        // `close` commits what was polled.
        (EARLIEST, "", "---yy"),
        (EARLIEST, "failed-record=dead-letter", "---ny"),
        (EARLIEST, "failed-record=dead-letter processing=other-thread", "---yy"),
        (&manual(""), "", "---ny"),
        (&manual("max.poll.records=1"), "processing=after-commit", "---y?"),
        (&manual(""), "redelivery=ignore", "---nn"),
        (&manual("group.protocol=consumer\ngroup.instance.id=a"), "", "---ny"),
        (&manual("session.timeout.ms=1800000\nmax.poll.interval.ms=2147483647"), "", "---ny"),
        // A new partition has no commit.
        ("enable.auto.commit=false", "", "---yy"),
        ("spring.kafka.consumer.group-id=g", "failed-record=dead-letter", "---yy"),
        (&acknowledges(""), "failed-record=dead-letter", "---?y"),
        (&acknowledges(""), "failed-record=dead-letter processing=inline", "---ny"),
        (&acknowledges(""), "failed-record=dead-letter processing=workers", "---y?"),
        (
            &acknowledges("spring.kafka.listener.async-acks=true"),
            "failed-record=dead-letter",
            "---ny",
        ),
        (
            &acknowledges("spring.kafka.listener.async-acks=true"),
            "failed-record=dead-letter processing=workers",
            "---ny",
        ),
        (LISTENER, "", "---yy"),
        (LISTENER, "failed-record=dead-letter", "---ny"),
        (LISTENER, "failed-record=dead-letter processing=other-thread", "---y?"),
        (
            &format!(
                "{LISTENER}spring.kafka.listener.ack-mode=record\nspring.kafka.retry.topic.enabled=true"
            ),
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
        ("spring.config.import=optional:file:.env[.properties]", "?y??y"),
        ("spring.kafka.template.transaction-id-prefix=tx-", "nynny"),
        ("app.kafka.acks=all", "nynny"),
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
    let (single, safe) =
        (topic("views", "1", "1", ""), topic("orders", "1,2,3", "1,2,3", "min.insync.replicas=3"));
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

#[test]
fn the_name_of_the_topic_is_resolved_as_any_value() {
    let topics = topic("orders", "1,2,3", "1,2,3", "min.insync.replicas=2")
        + &topic("payments", "1", "1", "");
    for (lines, options, expected) in [
        ("spring.kafka.template.default-topic: ${TOPIC:payments}", "", "y"),
        ("spring.kafka.template.default-topic: ${TOPIC:payments}", "+TOPIC=orders", "n"),
        ("spring.kafka.template.default-topic: ${TOPIC}", "", "?"),
        ("app.topic: ${OUT:payments}", "", "y"),
        ("app.topic: payments\n---\napp.topic: orders", "", "n"),
        ("app.topics.in: orders\napp.out: payments", "", "?"),
        ("app.topic: refunds", "", "?"),
        ("", "", "?"),
    ] {
        let files = format!(
            "==> application.yml\nspring.application.name: orders\nspring.kafka.producer.acks: all\n{lines}\n==> t.txt\n{topics}"
        );
        assert_eq!(&letters(&given(&files, options))[..1], expected, "{lines} {options}");
    }
}

#[test]
fn a_topic_that_the_code_names_fits_too() {
    let topics =
        topic("orders", "1,2,3", "1,2,3", "min.insync.replicas=2") + &topic("audit", "1", "1", "");
    let files =
        format!("==> a.yml\nspring.kafka.template.default-topic: orders\n==> t.txt\n{topics}");
    assert!(given(&files, "").keeps_records);
    assert_eq!(
        given(&format!("{files}==> A.java\ntemplate.send(\"audit\", it);"), "").questions[0].name,
        "topic"
    );
}

#[test]
fn a_short_isr_and_a_single_copy_of_the_offsets_are_played() {
    let with = |settings: &str, topics: &str| {
        given(&format!("==> a.properties\n{settings}\n==> t.txt\n{topics}"), "")
    };
    let short = with("acks=all", &topic("orders", "1,2,3", "1", "min.insync.replicas=1"));
    assert_eq!(letters(&short), "yyn--");
    assert!(short.headline.contains("only 1 of 3 replicas in sync"), "{}", short.headline);
    assert_eq!(short.change.unwrap().topic, ["min.insync.replicas=2"]);
    assert_eq!(
        letters(&with("acks=all", &topic("orders", "1,2,3", "1,2", "min.insync.replicas=1"))),
        "nyn--"
    );

    let topics = topic("orders", "1,2,3", "1,2,3", "min.insync.replicas=2")
        + &topic("__consumer_offsets", "1", "1", "");
    for (reset, outcome) in
        [("latest", Outcome::NeverProcessed), ("earliest", Outcome::ProcessedTwice)]
    {
        let report = with(&format!("enable.auto.commit=false\nauto.offset.reset={reset}"), &topics);
        assert!(report.outcomes[&outcome].failures.contains(&"offsets-disk-dies"), "{reset}");
    }
}

#[test]
fn the_headline_states_its_conditions() {
    let json = format!("{LISTENER}spring.kafka.consumer.value-deserializer=a.JsonDeserializer");
    for (text, options, part, is_stated) in [
        (
            "acks=all",
            "",
            "assumes a topic with replication factor 3 and min.insync.replicas=2",
            true,
        ),
        ("acks=all", "", "code that handles failed writes", true),
        ("acks=all", "send-error=handle", "code that handles failed writes", false),
        ("linger.ms=1", "", "a Java client of 3.0 or later", true),
        ("spring.kafka.producer.acks=${ACKS:all}", "", "an environment without ACKS", true),
        (LISTENER, "", "Unless your code has a dead letter topic", true),
        (LISTENER, "failed-record=skip", "Unless", false),
        ("spring.kafka.consumer.group-id=g", "", "Unless", false),
        (&json, "failed-record=dead-letter", "can’t be deserialized blocks its partition", true),
        (&json.replace("Json", "ErrorHandling"), "", "deserialized", false),
    ] {
        let headline = pasted(text, options).headline;
        assert_eq!(headline.contains(part), is_stated, "{headline}");
    }
    let details = |text| pasted(text, "").outcomes[&Outcome::NotWritten].details.concat();
    assert!(
        details("retries=3").contains("retries=3 (line 1)")
            && !details("retries=3").contains("120 s")
    );
    assert!(details("acks=all").contains("120 s"));
}
