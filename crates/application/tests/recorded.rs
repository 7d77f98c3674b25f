//! A Spring Boot application on real Kafka. `crates/lab/spring/run.sh` records each folder, which is named after its failure.

use std::fs;
use std::path::Path;

use highwater_application::Outcome;

use crate::{letters, try_files};

#[test]
fn the_clients_log_what_was_computed_and_the_failure_does_what_was_predicted() {
    let folders = Vec::from_iter(
        fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/recordings")).unwrap(),
    );
    assert_eq!(folders.len(), 4);
    for folder in folders.into_iter().map(|entry| entry.unwrap().path()) {
        let failure = folder.file_name().unwrap().to_str().unwrap();
        let read = |name: &'static str| Some((name, fs::read_to_string(folder.join(name)).ok()?));
        let (name, text) = read("application.yml").or(read("application.properties")).unwrap();
        let (_, observed) = read("observed.txt").unwrap();
        let computed = try_files(&[(name, &text)], "").unwrap();
        let logged = try_files(&[("observed.txt", &observed)], "failed-record=skip").unwrap();
        assert_eq!(letters(&computed), letters(&logged), "{failure}");

        let in_log = Vec::from_iter(
            logged.settings.iter().filter(|it| it.status == "read" && it.side != Some("topic")),
        );
        assert_eq!(in_log.len(), 21, "{failure}");
        for setting in in_log {
            assert_eq!(
                Some(crate::value(&computed, &setting.name)),
                setting.value.as_deref(),
                "{failure}: {}",
                setting.name
            );
        }

        let counts = observed.lines().next().unwrap();
        for outcome in Outcome::ALL {
            let has_happened = !counts.contains(&format!("{}=0 ", outcome.key()));
            assert_eq!(
                computed.outcomes[&outcome].failures.contains(&failure),
                has_happened,
                "{failure}: {outcome:?} in {counts}"
            );
        }
        let attempts = counts.rsplit('=').next().unwrap();
        let cause = computed.outcomes[&Outcome::NeverProcessed].details.concat();
        assert!(
            failure != "record-keeps-failing" || cause.contains(&format!(" {attempts} times")),
            "{cause}"
        );
    }
}
