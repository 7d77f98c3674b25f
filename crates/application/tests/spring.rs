//! Generated sets of files, with the settings that a real Spring Boot gave the clients. `crates/lab/spring/sets.sh` records them.

use highwater_application::{Outcome, Report, Verdict};
use highwater_test_support::{at_least, sample};

use crate::{files_of, try_files, value};

const OPTIONS: &str = "failed-record=dead-letter";

struct Set<'a> {
    seed: &'a str,
    settings: Vec<(&'a str, &'a str)>,
    files: Vec<(&'a str, &'a str)>,
}

/// `SPRING_SETS` names another recording.
fn recording() -> String {
    let own = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/spring/sets.txt");
    std::fs::read_to_string(std::env::var("SPRING_SETS").unwrap_or(own.to_owned())).unwrap()
}

fn sets(recording: &str) -> Vec<Set<'_>> {
    sample(recording.split("=== ").skip(1).map(|set| {
        let mut words = set.lines().next().unwrap().split(' ');
        let seed = words.next().unwrap();
        Set {
            seed,
            settings: words.map(|it| it.split_once('=').unwrap()).collect(),
            files: files_of(set),
        }
    }))
}

impl Set<'_> {
    /// The answer for Spring's settings, written without any order.
    fn expected(&self) -> Report {
        let line = |(name, value): &(&str, &str)| {
            let side = if ["acks", "retries", "enable.idempotence"].contains(name) {
                "producer"
            } else {
                "consumer"
            };
            format!("spring.kafka.{side}.properties.{name}={value}\n")
        };
        let text =
            String::from_iter(self.settings.iter().map(line)) + "spring.kafka.producer.client-id=a";
        try_files(&[("application.properties", &text)], OPTIONS).unwrap()
    }
}

#[test]
fn a_definite_answer_is_that_of_springs_settings() {
    let recording = recording();
    let (sets, mut definite) = (sets(&recording), 0);
    for set in &sets {
        let (report, expected) = (try_files(&set.files, OPTIONS).expect(set.seed), set.expected());
        for outcome in
            Outcome::ALL.into_iter().filter(|it| report.verdict(*it) != Verdict::NotKnown)
        {
            assert_eq!(
                report.verdict(outcome),
                expected.verdict(outcome),
                "{}: {outcome:?}",
                set.seed
            );
        }
        if report.questions.is_empty() {
            for name in [
                "acks",
                "retries",
                "enable.idempotence",
                "auto.offset.reset",
                "enable.auto.commit",
                "isolation.level",
            ] {
                assert_eq!(value(&report, name), value(&expected, name), "{}: {name}", set.seed);
            }
            definite += 1;
        }
        if !set.seed.ends_with(['1', '5']) {
            continue;
        }
        let reversed =
            try_files(&Vec::from_iter(set.files.iter().rev().copied()), OPTIONS).unwrap();
        assert_eq!(
            serde_json::to_string(&report).unwrap(),
            serde_json::to_string(&reversed).unwrap()
        );
    }
    assert!(definite >= at_least(sets.len().max(40) * 7 / 10), "{definite} of {}", sets.len());
}

#[test]
fn a_set_without_one_of_its_imports_is_never_cleared_wrongly() {
    let (recording, mut checked) = (recording(), 0);
    for set in sets(&recording) {
        let expected = set.expected();
        let is_import =
            |name: &str| name == ".env" || name.contains("extra") && !name.contains('-');
        for (missing, _) in set.files.iter().filter(|(name, _)| is_import(name)).take(2) {
            let files =
                Vec::from_iter(set.files.iter().copied().filter(|(name, _)| name != missing));
            let report = try_files(&files, OPTIONS).expect(set.seed);
            for outcome in
                Outcome::ALL.into_iter().filter(|it| expected.verdict(*it) == Verdict::Yes)
            {
                assert_ne!(
                    report.verdict(outcome),
                    Verdict::No,
                    "{} without {missing}: {outcome:?}",
                    set.seed
                );
            }
            checked += 1;
        }
    }
    assert!(checked >= at_least(40), "{checked}");
}
