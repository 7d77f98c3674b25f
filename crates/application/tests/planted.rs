//! Random sets of files: another file takes no finding away, and a weaker `acks` is never cleared silently.

use highwater_application::{Answer, Input, Options, Outcome, Part, Request, Verdict};
use highwater_cluster_check::{Harm, cluster, files::examples};
use highwater_messages::Lang;
use highwater_test_support::{Rand32, at_least, load_seeds, pick};

use crate::accounts::{LOSS, SAFE};
use crate::{answer_for, files_of, topic};

fn answer(files: &str) -> Answer {
    answer_for(&files_of(files), "", &cluster::Options::default())
}

/// The page asks for no part, and shows whichever the inputs have.
fn on_page(files: &str) -> Answer {
    let inputs = Vec::from_iter(files_of(files).into_iter().map(|it| Input::new(it.0, it.1)));
    let (cluster, application) = (&cluster::Options::default(), &Options::default());
    let request = Request { part: None, cluster, application, lang: Lang::En };
    highwater_application::answer(&inputs, request, &mut |_| {})
}

/// Files with findings of their own, and files without any. None sets what another one sets.
fn pool() -> Vec<String> {
    let files = [
        "application.yml\nspring.kafka.producer.acks: 1",
        "application-default.yml\nspring.kafka.consumer.group-id: g\nbatch.size: 5",
        "config/application.yml\nspring.config.import: optional:absent.yml",
        "client.properties\nlinger.ms=1",
        "prod.env\nno_proxy=a\nJAVA_TOOL_OPTIONS=-Xmx1g",
        "Sender.kt\nclass Sender(val template: KafkaTemplate<String, String>)",
        "sender.ts\nimport { Kafka } from \"kafkajs\";",
        "README.md\n# Orders",
        "broken/application.yml\nspring: [",
        "values.yaml\nreplicas: {{ .Values.count }} a: b",
        "story.hw\nscenario story",
    ];
    let mut all = Vec::from_iter(files.map(|file| format!("==> {file}\n")));
    all.extend([
        LOSS.to_owned(),
        "==> empty.txt\n".to_owned(),
        "==> leader-epoch-checkpoint\n0\n2\n0 0\n".to_owned(),
        format!("==> group.txt\n{}", examples::CONSUMER_GROUP),
        format!("==> compose.yaml\n{}", examples::COMPOSE),
        format!("==> topics.txt\n{}", topic("orders", "1,2,3", "1,2", "min.insync.replicas=2")),
    ]);
    all
}

fn yeses(answer: &Answer) -> Vec<Outcome> {
    let report = answer.application.iter().flatten().next();
    Outcome::ALL
        .into_iter()
        .filter(|it| report.is_some_and(|report| report.verdict(*it) == Verdict::Yes))
        .collect()
}

#[test]
fn adding_a_file_removes_no_finding_about_another_file() {
    let (pool, mut checked) = (pool(), 0);
    for seed in load_seeds(60) {
        let random = &mut Rand32::new(seed);
        // Every fourth set gets its first file of an application. The pool begins with four such files.
        let withheld = &pool[..if seed % 4 == 0 { 4 } else { 0 }];
        let (some, mut others): (Vec<_>, Vec<_>) =
            pool.iter().partition(|it| !withheld.contains(it) && random.rand_range(0..5) < 2);
        others.retain(|it| withheld.is_empty() || withheld.contains(it));
        let (some, added) = (String::from_iter(some.into_iter().cloned()), pick(random, &others));
        let answer = if seed % 3 == 2 { answer } else { on_page };
        let before = answer(&some);
        let after = answer(&if seed % 2 == 0 {
            format!("{some}{added}")
        } else {
            format!("{added}{some}")
        });
        assert_eq!(after.files.len(), before.files.len() + 1);
        for finding in before
            .findings
            .iter()
            .filter(|it| it.part != Part::Application && it.harm > Harm::NotKnown)
        {
            let stays = |it: &highwater_application::Finding| {
                it.part == finding.part && it.harm >= finding.harm
            };
            assert!(after.findings.iter().any(stays), "seed {seed}: {finding:?}\n{some}{added}");
            checked += 1;
        }
        // The topic's description takes the place of the assumed topic.
        let has_own_cause = |it: &Outcome| *it != Outcome::Lost || some.contains("acks: 1");
        let has_settings = ["acks: 1", "linger.ms", "group-id"].iter().any(|it| some.contains(it));
        for outcome in yeses(&before).into_iter().filter(has_own_cause).filter(|_| has_settings) {
            assert!(yeses(&after).contains(&outcome), "seed {seed}: {outcome:?}\n{some}{added}");
            checked += 1;
        }
    }
    assert!(checked >= at_least(100), "{checked}");
}

#[test]
fn a_weaker_acks_is_never_cleared_silently() {
    let keys = [
        "acks",
        "ACKS",
        "spring.kafka.producer.acks",
        "spring.kafka.properties.acks",
        "spring.kafka.producer.properties[acks]",
        "SPRING_KAFKA_PRODUCER_ACKS",
        "spring.kafka.producerAcks",
        "KAFKA_ACKS",
        "app.kafka.required-acks",
        "request.required.acks",
        "kafka.producers.default.acks",
        "requiredAcks",
        "spring.cloud.stream.kafka.binder.requiredAcks",
    ];
    let forms = [
        "KEY=VALUE",
        "KEY: VALUE",
        "export KEY=\"VALUE\"",
        "a:\n  - KEY: 'VALUE'",
        "{\"KEY\": \"VALUE\"}",
        "props.put(\"KEY\", \"VALUE\");",
        "JAVA_OPTS=\"-Xmx1g -DKEY=VALUE\"",
        "JAVA_TOOL_OPTIONS=-DKEY=VALUE",
        "SPRING_APPLICATION_JSON={\"KEY\":VALUE}",
        "java -jar a.jar --KEY=VALUE",
        "apiVersion: v1\nenv:\n  - name: KEY\n    value: \"VALUE\"",
        "services:\n  a:\n    environment:\n      - KEY=VALUE",
        "<entry key=\"KEY\" value=\"VALUE\"/>",
        "10:00:00 INFO ProducerConfig values:\n\tacks = all\n\n10:00:01 INFO KEY=VALUE",
    ];
    let names = [
        "application.properties",
        "application-default.yml",
        "application-prod.yml",
        "config/application.yml",
        "other/application.yml",
        "kafka.yml",
        "producer.properties",
        "consumer.properties",
        "prod.env",
        "A.java",
        "run.sh",
        "Dockerfile",
        "a.json",
        "notes.md",
        "app.log",
        "",
    ];
    let mut answered = 0;
    for seed in load_seeds(500) {
        let random = &mut Rand32::new(seed);
        let text = pick(random, &forms)
            .replace("KEY", pick(random, &keys))
            .replace("VALUE", pick(random, &["0", "1"]));
        let (name, ending) = (pick(random, &names), pick(random, &["\n", "\r\n"]));
        let files = format!("{SAFE}==> {name}\n{}", (text + "\n").replace('\n', ending));
        let answer = answer(&files);
        let Ok(report) = answer.report() else { continue };
        let is_there = |text: &String| {
            text.contains(&if name.is_empty() { "line ".to_owned() } else { format!("{name}:") })
        };
        let is_overridden =
            report.settings.iter().any(|it| it.status == "overridden" && is_there(&it.source));
        assert!(
            !report.keeps_records || is_overridden || report.warnings.iter().any(is_there),
            "seed {seed}\n{files}"
        );
        answered += 1;
    }
    assert!(answered >= at_least(400), "{answered}");
}
