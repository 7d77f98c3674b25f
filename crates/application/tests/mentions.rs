//! What no reader has explained makes the rows that it could change not known.

use highwater_application::Outcome;

use crate::{given, letters, pasted};

const SAFE: &str = "==> application.yml\nspring.kafka.producer.acks: ${LEVEL:all}\nspring.kafka.consumer.auto-offset-reset: earliest\n";

#[test]
fn a_mention_opens_its_rows_names_its_line_and_is_settled_by_one_option() {
    for (file, expected, option, settled) in [
        ("A.kt\n\nconfig[ProducerConfig.ACKS_CONFIG] = \"1\"", "?y?yy", "acks=1", "yyyyy"),
        (
            "A.java\n\nmap.put(ENABLE_IDEMPOTENCE_CONFIG, false);",
            "ny?yy",
            "enable.idempotence=true",
            "nynyy",
        ),
        (
            "A.java\n\nnew DeadLetterPublishingRecoverer(template)",
            "nyn?y",
            "failed-record=dead-letter",
            "nynny",
        ),
        (
            "a.tf\nresource \"kafka_topic\" \"a\" {\n  replication_factor = 1",
            "?ynyy",
            "replication.factor=1",
            "yynyy",
        ),
        (
            "pod.yml\napiVersion: v1\nenv: [{name: LEVEL, value: \"1\"}]\nkind: Pod",
            "?y?yy",
            "LEVEL=1",
            "yyyyy",
        ),
        (
            "Dockerfile\nFROM a\nENV SPRING_PROFILES_ACTIVE=fast",
            "?y?yy",
            "Dockerfile=ignored",
            "nynyy",
        ),
        (
            "compose.yml\nservices:\n  a: {image: shop, environment: [SPRING_KAFKA_PRODUCER_ACKS=0]}",
            "?y?yy",
            "acks=0",
            "yynyy",
        ),
        ("a.env\nPORT=80\nKAFKA_ACKS=1", "?y?yy", "acks=all", "nynyy"),
    ] {
        let files = format!("{SAFE}==> {file}\n");
        let (report, name) = (given(&files, ""), file.lines().next().unwrap());
        assert_eq!(letters(&report), expected, "{file}");
        let open = Outcome::ALL[expected.find('?').unwrap()];
        let details = report.outcomes[&open].details.concat();
        assert!(
            details.contains(&format!("{name}:2")) && details.contains("Otherwise: "),
            "{details}"
        );
        assert_eq!(
            Vec::from_iter(report.questions.iter().map(|it| &*it.name)),
            [option.split('=').next().unwrap()]
        );
        assert_eq!(letters(&given(&files, &format!("+{option}"))), settled, "{file}");
    }
}

#[test]
fn a_word_that_only_looks_like_a_setting_changes_nothing() {
    for file in [
        "A.java\nimport a.DefaultErrorHandler;\nvar callbacks = stacks.of(racks); // kafka",
        "application-default.yml\nspring.datasource.hikari.auto-commit: false\nhttp.retries: 3\napp.kafka.topic: order-acks",
        "a.env\nJAVA_TOOL_OPTIONS=-Xmx1g -Duser.timezone=UTC",
        "compose.yml\nservices:\n  kafka:\n    image: apache/kafka:4.1.0\n    healthcheck: {retries: 5}\n    deploy: {replicas: 3}",
    ] {
        assert_eq!(
            letters(&given(&format!("{SAFE}==> {file}\n"), "settings=rf=3&min=2")),
            "nynyy",
            "{file}"
        );
    }
}

#[test]
fn a_sign_of_settings_elsewhere_takes_a_no_away() {
    let main = "==> application.yml\nspring.kafka.producer.retries: 5000\nspring.kafka.consumer.auto-offset-reset: earliest\n";
    let broker = |count| {
        format!("server.properties\nnode.id=1\nlog.dirs=/a\ndefault.replication.factor={count}")
    };
    for (file, question) in [
        ("", ""),
        (&broker(3), ""),
        (&broker(1), "replication.factor"),
        ("A.java\nnew NewTopic(\"a\", 3, (short) 1)", "replication.factor"),
        (
            "create.sh\nkafka-topics.sh --create --topic a --replication-factor 1",
            "replication.factor",
        ),
        ("A.java\nnew DefaultKafkaConsumerFactory<>(new HashMap<>())", "auto.offset.reset"),
        ("A.java\nnew DefaultKafkaConsumerFactory<>(properties.buildConsumerProperties())", ""),
        ("A.java\n@Async @KafkaListener void on() {}", "processing"),
        (
            "pom.xml\n<artifactId>kafka-clients</artifactId>\n<version>2.5.1</version>",
            "client-version",
        ),
        ("pom.xml\n<artifactId>kafka-clients</artifactId>\n<version>3.5.1</version>", ""),
        ("build.gradle\nid 'org.springframework.boot' version '2.5.14'", "client-version"),
        ("a.log\n2026-12-28 10:20:01 INFO Kafka version: 2.5.1", "client-version"),
        ("a.yml\nservices:\n  a: {image: shop, env_file: prod.env}", "a.yml"),
        ("README.md\nIt waits for acks.", "README.md"),
    ] {
        let file = if file.is_empty() { String::new() } else { format!("==> {file}\n") };
        let report = given(&format!("{main}{file}"), "failed-record=dead-letter");
        assert_eq!(
            (report.keeps_records, report.questions.first().map_or("", |it| &it.name)),
            (question.is_empty(), question),
            "{file}"
        );
    }
}

#[test]
fn a_paste_keeps_both_its_keys_and_its_variables() {
    let (keys, variables) =
        ("spring:\n  kafka.consumer.group-id: g\n", "SPRING_KAFKA_PRODUCER_ACKS=1\nno_proxy=a\n");
    for text in [format!("{keys}{variables}"), format!("{variables}{keys}")] {
        assert_eq!(letters(&pasted(&text, "")), "yyyyy", "{text}");
    }
}

#[test]
fn a_listener_in_the_code_shows_a_consumer() {
    let files = "==> application.yml\nspring.kafka.producer.acks: all\n==> A.java\n@KafkaListener(topics = \"a\")";
    assert_eq!(letters(&given(files, "")), "nynyy");
    assert_eq!(letters(&given("==> a.py\nproducer = kafka.KafkaProducer()", "")), "???--");
}

#[test]
fn no_default_is_listed_that_a_library_or_a_framework_replaces() {
    for text in [
        "acks=all\nsasl.mechanisms=PLAIN",
        "acks=all\nauto.offset.reset=smallest\nenable.auto.offset.store=false",
        "acks=all\nssl.ca.location=ca.pem",
        "spring.cloud.stream.defaultBinder=kafka",
        "spring.application.name=a\nmp.messaging.outgoing.a.connector=smallrye-kafka",
    ] {
        let report = pasted(text, "");
        assert!(letters(&report).starts_with("???") && report.questions.len() == 1, "{text}");
        assert!(report.settings.iter().all(|it| it.status != "default"), "{text}");
    }
    assert_eq!(
        letters(&pasted(
            "acks=all\nsasl.mechanism=PLAIN\nssl.key.password=a\nschema.registry.url=b",
            ""
        )),
        "nyn--"
    );
}

#[test]
fn a_block_without_its_spring_line_gets_a_hint() {
    let report = pasted("kafka:\n  producer:\n    acks: 1", "");
    assert!(!report.keeps_records && report.warnings.concat().contains("below spring:"));
}
