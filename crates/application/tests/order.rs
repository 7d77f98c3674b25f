//! Spring's order of files, imports, profiles and variables, and the questions where nothing shows it.

use crate::{files_of, given, letters, try_files};

/// `+ALL` and `+ONE` stand for a line of Spring's with that `acks`.
fn expanded(files: &str) -> String {
    files
        .replace("+ALL", "spring.kafka.producer.acks: all")
        .replace("+ONE", "spring.kafka.producer.acks: 1")
        .replace(" | ", "\n")
        + "\n"
}

#[test]
fn a_loss_is_found_wherever_spring_takes_acks_from() {
    for files in [
        "==> application.yml | spring.config.import: acks.yml | +ALL | ==> acks.yml | +ONE",
        "==> application.yml | spring.profiles.active: prod | +ONE | --- | spring.config.activate.on-profile: audit | spring.config.import: strict.yml | ==> strict.yml | +ALL",
        "==> application.yml | spring.config.import: tuning.yml | spring.kafka.producer.acks: ${tuning.level:all} | ==> tuning.yml | tuning: |   level: 1",
        "==> application.yml | spring.config.import: optional:file:./mounted/application.yml | +ALL | ==> mounted/application.yml | +ONE",
        "==> application.yml | spring.config.import: file:/etc/app/kafka.yml | +ALL | ==> deploy/kafka.yml | +ONE",
        "==> application.yml | spring.config.import: optional:file:.env[.properties] | spring.kafka.producer.acks: ${ACKS:all} | ==> .env | ACKS=1",
        "==> application.properties | +ALL | ==> config/application.yml | +ONE",
        "==> shop/src/main/resources/application-default.yml | +ALL | ==> shop/config/application.yml | +ONE",
        "==> application.yml | spring.profiles.active: prod | +ONE | ==> application-prod.yml | batch: |   size: 500",
        "==> application.yml | spring.profiles.active: prod | spring.profiles.include: fast | +ALL | ==> application-fast.yml | +ONE | ==> a.env | SPRING_PROFILES_INCLUDE=metrics",
        r#"==> application.yml | +ALL | ==> a.env | SPRING_APPLICATION_JSON='{"spring":{"kafka":{"producer":{"acks":"1"}}}}' | SPRING_KAFKA_PRODUCER_ACKS=all"#,
        "==> application.yml | +ALL | ==> a.env | JAVA_TOOL_OPTIONS=\"-Xmx256m -Dspring.kafka.producer.acks=1\" | no_proxy=localhost",
        "==> application.yml | +ALL | ==> application-prod.yml | +ONE | ==> a.env | JDK_JAVA_OPTIONS=-Dspring.profiles.active=prod",
        "==> application.yml | +ALL | ==> a.env | SPRING_CONFIG_ADDITIONALLOCATION=file:./ops/ | ==> ops/application.yml | +ONE",
        "==> application.yml | +ALL | ==> a.env | SPRING_CONFIG_NAME=shop | ==> shop.yml | +ONE | ==> application-default.yml | +ONE",
        "==> application.yml | kafka.acks: all | spring.kafka.producer.acks: ${KAFKA_ACKS:1}",
        "==> application.yml | +ONE | ==> a.env | SPRING_KAFKA_PRODUCERACKS=all",
    ] {
        let text = expanded(files);
        let mut files = files_of(&text);
        for _ in 0..2 {
            let report = try_files(&files, "").unwrap();
            let may_be_unused = text.contains("SPRING_CONFIG_NAME");
            assert!(
                letters(&report).starts_with('y') || may_be_unused && !report.keeps_records,
                "{text}{}",
                report.headline
            );
            files.reverse();
        }
    }
}

#[test]
fn what_the_files_do_not_determine_is_asked_and_one_option_settles_it() {
    for (files, options, name, answer, expected) in [
        (
            "==> application.yml | +ALL | ==> a.env | SPRING_KAFKA_PRODUCER_ACKS=1 | ==> b.env | SPRING_KAFKA_PRODUCER_ACKS=all",
            "",
            "prefer",
            "b.env",
            'n',
        ),
        (
            "==> application.yml | +ONE | ==> a.env | JAVA_OPTS=-Dspring.kafka.producer.acks=all",
            "",
            "JAVA_OPTS",
            "ignored",
            'y',
        ),
        (
            "==> application.yml | +ALL | ==> old/application.yml | +ONE",
            "",
            "old/application.yml",
            "ignored",
            'n',
        ),
        ("==> a.yml | +ALL | ==> b.yml | +ONE", "", "prefer", "b.yml", 'y'),
        (
            "==> application.yml | +ALL | ==> application.yml | +ONE",
            "",
            "prefer",
            "application.yml",
            'y',
        ),
        (
            "==> application.properties | +ALL | ==> application.yml | +ONE",
            "browser=true",
            "prefer",
            "application.yml",
            'y',
        ),
        (
            "==> application.yml | spring.profiles.active: prod | +ALL",
            "",
            "application-prod.yml",
            "ignored",
            'n',
        ),
        (
            "==> application.yml | +ALL | ==> application-prod.yml | +ALL",
            "spring.profiles.active=prd",
            "application-prd.yml",
            "ignored",
            'n',
        ),
        (
            "==> application.yml | spring.config.import: optional:file:./mounted/application.yml | +ALL",
            "",
            "mounted/application.yml",
            "ignored",
            'n',
        ),
        (
            "==> application.yml | +ALL | ==> a.env | SPRING_CONFIG_ADDITIONAL_LOCATION=file:./ops/",
            "",
            "ops/",
            "ignored",
            'n',
        ),
    ] {
        let text = expanded(files);
        let open = given(&text, options);
        assert_eq!((&letters(&open)[..1], &*open.questions[0].name), ("?", name), "{text}");
        assert!(open.questions[0].values.iter().any(|(value, _)| value == answer), "{text}");
        let settled = given(&text, &format!("{options} +{name}={answer}"));
        assert!(letters(&settled).starts_with(expected) && settled.questions.is_empty(), "{text}");
    }
}

#[test]
fn spring_writes_its_own_isolation_level_over_the_common_properties() {
    let report = given("==> a.yml\nspring.kafka.properties.isolation.level: read_committed", "");
    assert_eq!(crate::value(&report, "isolation.level"), "read_uncommitted");
    assert!(report.warnings[0].ends_with("spring.kafka.consumer.isolation-level."));
}
