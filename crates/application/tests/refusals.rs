//! Input that gives no answer.

use crate::try_files;

#[test]
fn an_error_names_its_place_and_its_cause() {
    for (name, text, expected) in [
        (
            "",
            "spring:\n  kafka:\n    producer:\n      acks:1",
            "line 4: spring.kafka.producer has a value in place of settings",
        ),
        (
            "a.env",
            "SPRING_APPLICATION_JSON={\"a\":",
            "a.env:1: the value of SPRING_APPLICATION_JSON",
        ),
        (
            "",
            "spring.kafka.consumer.auto-offset-reset:",
            "line 1: the client would not start with this value of auto.offset.reset",
        ),
        (
            "a.properties",
            "enable.idempotence=true\nacks=1",
            "enable.idempotence=true (a.properties:1) conflicts with acks=1 (a.properties:2)",
        ),
        (
            "",
            "enable.idempotence=true\nretries=0",
            "enable.idempotence=true (line 1) conflicts with retries=0 (line 2)",
        ),
        (
            "",
            "acks=1\nmax.in.flight.requests.per.connection=6",
            "enable.idempotence is true by default, which conflicts with max.in.flight",
        ),
        (
            "",
            "transactional.id=t\nenable.idempotence=false",
            "transactional.id (line 1) conflicts with enable.idempotence=false",
        ),
        (
            "",
            "spring.kafka.producer.transaction-id-prefix=t\nspring.kafka.producer.acks=1",
            "transactional.id (line 1) conflicts with acks=1",
        ),
        (
            "",
            "acks=all\ndelivery.timeout.ms=5000",
            "delivery.timeout.ms=5000 (line 2) conflicts with request.timeout.ms=30000 (the client’s default)",
        ),
        (
            "",
            "delivery.timeout.ms=30000\nlinger.ms=1",
            "delivery.timeout.ms=30000 (line 1) conflicts with linger.ms=1",
        ),
        (
            "",
            "session.timeout.ms=3000",
            "heartbeat.interval.ms=3000 (the client’s default) conflicts with session.timeout.ms=3000",
        ),
        (
            "",
            "group.protocol=consumer\nsession.timeout.ms=9000",
            "group.protocol=consumer (line 1) conflicts with session.timeout.ms=9000",
        ),
        (
            "",
            "spring.kafka.listener.ack-mode=MANUAL\nspring.kafka.consumer.enable-auto-commit=true",
            "ack-mode=manual (line 1) conflicts with enable.auto.commit=true",
        ),
        (
            "",
            "spring.kafka.listener.ack-mode=record\nspring.kafka.listener.type=batch",
            "ack-mode=record (line 1) conflicts with listener.type=batch",
        ),
        (
            "a.properties",
            "\nacks=all # safe",
            "a.properties:2: the client would not start with this value of acks",
        ),
        ("a.yml", "spring:\n  kafka:\n\tproducer: x", "a.yml:3: this is not valid YAML"),
        (
            "a.yml",
            "spring:\n  a: 1\nspring:\n  b: 1",
            "a.yml:3: this is not valid YAML: duplicate key",
        ),
        ("a.properties", "acks=1\npath=C:\\users", "a.properties:2: \\u has to be followed"),
        ("application.yml", "server:\n  port: 80", "no settings of a Kafka client"),
        ("notes.txt", "hello", "no settings of a Kafka client"),
        ("a.yml", "", "no settings of a Kafka client"),
        ("application.yml", &"#\n".repeat(600_000), "larger than 1 MiB"),
    ] {
        let error = try_files(&[(name, text)], "").unwrap_err();
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn a_typed_value_is_applied_or_refused() {
    let files = [(
        "application.yml",
        "spring.kafka.producer.acks: all\nspring.kafka.bootstrap-servers: ${SERVERS}",
    )];
    for name in ["spring.kafka.producer.acks", "SPRING_KAFKA_PRODUCER_ACKS", "acks"] {
        assert_eq!(crate::letters(&try_files(&files, &format!("+{name}=1")).unwrap()), "yyy--");
    }
    assert!(try_files(&files, "+SERVERS=a").unwrap().keeps_records);
    for (options, expected) in [
        ("+ACKS=1", "Nothing uses the value of ACKS"),
        ("+spring.kafka.producer.ack=1", "Nothing uses"),
        ("+other.yml=ignored", "other.yml can’t be ignored"),
        ("+prefer=application.yml", "No file can be preferred"),
    ] {
        assert!(try_files(&files, options).unwrap_err().starts_with(expected), "{options}");
    }
}
