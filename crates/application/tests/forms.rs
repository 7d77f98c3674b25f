//! Files as people write them.

use crate::{letters, pasted, try_files, value};

#[track_caller]
fn assert_acks(files: &[(&str, &str)], options: &str, expected: &str) {
    let report = try_files(files, options).unwrap();
    // A profile without a file gets a question too.
    let questions = report.questions.iter().filter(|it| !it.name.starts_with("application-"));
    assert_eq!((value(&report, "acks"), questions.count()), (expected, 0), "{files:?} {options}");
}

#[test]
fn every_spelling_of_a_setting_is_read() {
    for text in [
        "spring:\n  kafka:\n    producer:\n      acks: 1",
        "\u{feff}spring:\r\n  kafka:\r\n    producer: {acks: \"1\"} # fast\r\n",
        "```yaml\n  spring:\n    kafka.producer.acks: '1'\n```",
        "spring.kafka.producer.acks: 1",
        "spring.kafka.producer.acks = 1  ",
        "spring.kafka.properties.acks=1",
        "spring.kafka.producer.properties[acks]=1",
        "spring:\n  kafka:\n    producer:\n      properties:\n        \"[acks]\": 1",
        "common: &common\n  acks: 1\nspring:\n  kafka:\n    producer:\n      <<: *common",
        "export SPRING_KAFKA_PRODUCER_ACKS=\"1\"",
        "spring.kafka.producer.acks=${A:${B:1}}",
        "app.level=1\nspring.kafka.producer.acks=${app.level:all}",
        "spring:\n  application.name: @project.name@\n  kafka.producer.acks: 1",
        "sasl.jaas.config=a \\\n  b=\\\"c\\\";\n\tacks:1\nlinger.ms 5",
        "app-1  | 10:00 INFO ProducerConfig values: \napp-1  | \tacks = 1\napp-1  | \tretries = 3\n",
        r#"{"message":"ProducerConfig values: \n\tacks = 1\n\tretries = 3\n"}"#,
    ] {
        assert_acks(&[("", text)], "", "1");
    }
    let relaxed = "spring.kafka.consumer.enableAutoCommit=on\nspring.kafka.consumer.MAX_POLL_INTERVAL=PT1M30S\nspring.kafka.listener.ack_mode=COUNT-TIME";
    let report = pasted(relaxed, "");
    assert_eq!(
        ["enable.auto.commit", "max.poll.interval.ms", "ack-mode"].map(|it| value(&report, it)),
        ["true", "90000", "count_time"]
    );
}

#[test]
fn a_key_that_no_client_gets_changes_nothing_and_is_named() {
    for key in [
        "producer.enable-idempotence",
        "producer.properties.enable-idempotence",
        "consumer.properties.enable.idempotence",
    ] {
        let report = pasted(&format!("spring.kafka.producer.acks=1\nspring.kafka.{key}=true"), "");
        assert_eq!(value(&report, "enable.idempotence"), "false", "{key}");
        assert!(
            report.warnings[0].ends_with("spring.kafka.producer.properties.enable.idempotence."),
            "{key}"
        );
    }
}

#[test]
fn the_more_specific_and_the_later_value_wins() {
    let [common, property, map] = ["properties.acks", "producer.acks", "producer.properties.acks"]
        .map(|it| format!("spring.kafka.{it}"));
    assert_acks(&[("", &format!("{property}=1\n{common}=0"))], "", "1");
    assert_acks(&[("", &format!("{map}=1\n{property}=0"))], "", "1");
    assert_acks(&[("", &format!("{map}: 1\n---\n{property}: 0"))], "", "1");
    assert_acks(&[("", &format!("{property}: 0\n---\n{property}: 1"))], "", "1");
    let [zero, one] = [0, 1].map(|acks| format!("{property}: {acks}"));
    assert_acks(&[("application.properties", &one), ("application.yml", &zero)], "", "1");
    let files = [
        ("application-b.yml", &*one),
        ("application-a.yml", &zero),
        ("application.properties", &zero),
    ];
    assert_acks(&files, "spring.profiles.active=a,b", "1");
    assert_acks(&files, "spring.profiles.active=b,a", "0");
    assert_acks(
        &[("application.yml", &zero), ("app.log", "ProducerConfig values:\n\tacks = 1")],
        "",
        "1",
    );
}

#[test]
fn profiles_are_decided_as_spring_boot_does() {
    let file = |head: &str, condition: &str| {
        format!(
            "spring.kafka.producer.acks: all\n{head}\n---\nspring.config.activate.on-profile: \"{condition}\"\nspring.kafka.producer.acks: 1"
        )
    };
    for (head, condition, options, expected) in [
        ("spring.profiles.active: dev", "dev", "", "1"),
        ("spring.profiles.active: dev", "dev", "spring.profiles.active=prod", "all"),
        ("spring.profiles.active: ${STAGE:dev}", "test, dev", "", "1"),
        ("spring.profiles.active: ${STAGE:dev}", "dev", "STAGE=prod", "all"),
        (
            "spring.profiles.active: a\nspring.profiles.group.a[0]: b\nspring.profiles.group.a[1]: dev",
            "dev",
            "",
            "1",
        ),
        ("spring.profiles.default: dev", "dev", "", "1"),
        ("spring.profiles.active: a\nspring.profiles.include: [dev]", "dev", "", "1"),
        ("spring.profiles.group.local: [db, dev]", "dev", "spring.profiles.active=local", "1"),
        ("", "a & !(b | c)", "spring.profiles.active=a", "1"),
        ("", "a & !(b | c)", "spring.profiles.active=a,c", "all"),
        ("", "!prod", "spring.profiles.active=default", "1"),
    ] {
        assert_acks(&[("", &file(head, condition))], options, expected);
    }
    let properties = "spring.kafka.producer.acks=all\n#---\nspring.config.activate.on-profile=dev\nspring.kafka.producer.acks=1";
    assert_acks(&[("", properties)], "spring.profiles.active=prod", "all");
    assert_acks(&[("application-prod.yml", "spring.kafka.producer.acks: 1")], "", "1");
    let paste = "# application.yml\nspring:\n  kafka.producer.acks: all\n\n$ cat config/application-dev.yml\nspring:\n  kafka.producer.acks: 1";
    assert_acks(&[("", paste)], "spring.profiles.active=prod", "all");
    assert_acks(&[("", paste)], "spring.profiles.active=dev", "1");
}

#[test]
fn an_open_value_gets_a_question_only_if_it_matters() {
    let profile = |line: &str| {
        format!(
            "spring.kafka.producer.acks: all\n---\nspring.config.activate.on-profile: dev\n{line}"
        )
    };
    let logged = |acks: &str| {
        format!("ProducerConfig values:\n\tacks = {acks}\n\tenable.idempotence = false\n")
    };
    for (text, question, expected) in [
        (profile("spring.kafka.producer.acks: 1"), "spring.profiles.active", "?y?--"),
        (profile("spring.kafka.bootstrap-servers: dev"), "", "nyn--"),
        (format!("spring.profiles.active: @stage@\n{}", profile("spring.kafka.producer.acks: 0")), "spring.profiles.active", "?yn--"),
        ("spring.kafka.producer.acks=${KAFKA_ACKS}".to_owned(), "KAFKA_ACKS", "?y?--"),
        ("spring.kafka.producer.acks: {{ .Values.acks }}".to_owned(), "spring.kafka.producer.acks", "?y?--"),
        ("acks=${env:ACKS}".to_owned(), "ACKS", "?y?--"),
        ("acks=${ACKS}\nenable.idempotence=true".to_owned(), "", "nyn--"),
        ("spring.kafka.bootstrap-servers=${SERVERS}\nspring.kafka.producer.properties.linger.ms=${LINGER}".to_owned(), "", "nyn--"),
        ("spring.profiles: dev\nspring.kafka.producer.retries: 3".to_owned(), "client-version", "?y?--"),
        (logged("-1") + &logged("1"), "producer", "yyy--"),
        (logged("1") + &logged("1"), "", "yyy--"),
    ] {
        let report = pasted(&text, "");
        assert_eq!((report.questions.first().map_or("", |it| &it.name), &*letters(&report)), (question, expected), "{text}");
        assert!(question.is_empty() || report.change.is_none(), "{text}");
    }
    assert_acks(&[("", "spring.kafka.producer.acks=${KAFKA_ACKS}")], "KAFKA_ACKS=0", "0");
}

#[test]
fn placeholders_that_refer_to_each_other_end() {
    let text = "a=${b}${b}${b}\nb=${a}${a}${a}\nspring.kafka.producer.acks=${a}";
    assert_eq!(letters(&pasted(text, "")), "?y?--");
}

#[test]
fn a_file_has_the_clients_that_it_names() {
    assert_eq!(
        letters(
            &try_files(&[("producer.properties", "acks=all\nenable.auto.commit=false")], "")
                .unwrap()
        ),
        "nyn--"
    );
    assert_eq!(
        letters(&pasted(
            "spring.kafka.template.observation-enabled=true\nspring.kafka.consumer.group-id=g",
            ""
        )),
        "---yy"
    );
    let files = [
        ("a.properties", "acks=1\nrequest.timeout.ms=1000"),
        ("b.properties", "group.id=g\nrequest.timeout.ms=2000"),
    ];
    assert_eq!(value(&try_files(&files, "").unwrap(), "request.timeout.ms"), "1000");
    let log = "ConsumerConfig values:\nauto.offset.reset = earliest\nenable.auto.commit = false // manual\n";
    assert_eq!(letters(&pasted(log, "")), "---ny");
    assert_eq!(letters(&pasted(&format!("INFO 1 --- [main] o.a.k.{log}"), "")), "---yy");
}
