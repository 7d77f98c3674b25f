//! Lessons, questions and advice, and the list of scenarios.

use std::fs;
use std::path::Path;

use highwater_scenario::link::TEXT_MAX;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Text, conformance, failures, library};

const SCRIPT: &str = "scenario x\ncluster brokers=1 generation=elr\ntopic t rf=1\nproduce m\n";

#[test]
fn notes_are_parsed_and_leave_the_scenario_unchanged() {
    let text = format!(
        r#"{SCRIPT}lesson en "L"
question en "A?"
question en "B?"
question ko "나?"
recovery en "R"
recovery command "echo \"a\" # b"
prevention ko "예방""#
    );
    let (scenario, notes) = Scenario::parse_with_notes(&text).unwrap();
    assert_eq!(scenario, Scenario::parse(SCRIPT).unwrap());
    let questions: Vec<_> =
        notes.questions.iter().map(|q| (q.english(), q.ko.as_deref())).collect();
    assert_eq!(questions, [("A?", None), ("B?", Some("나?"))]);
    let texts = [&notes.lesson, &notes.recovery.text, &notes.prevention.text];
    assert_eq!(texts.map(Text::english), ["L", "R", "예방"]);
    assert_eq!(notes.recovery.commands, ["echo \"a\" # b".into()]);
    assert!(notes.prevention.commands.is_empty());
    assert!(Scenario::parse(&format!("lesson en \"L\"\n{SCRIPT}")).is_ok());
}

#[test]
fn errors_in_notes_name_their_place() {
    for (lines, expected) in [
        ("lesson en \"a\"\nlesson en \"b\"", "6:8: already specified on line 5"),
        ("recovery command \"ls\"", "5:10: unexpected input: found `command`; accepted: ko, en"),
        ("recovery en \"a\"\nrecovery comand \"ls\"", "did you mean `command`?"),
        ("question en \"a\" in hw", "5:17: unexpected text after the statement"),
        ("leson en \"a\"", "did you mean `lesson`?"),
    ] {
        let error = Scenario::parse(&format!("{SCRIPT}{lines}")).unwrap_err()[0].to_string();
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn library_scenarios_have_notes_in_both_languages() {
    let is_korean = |text: &str| text.contains(|c| ('가'..='힣').contains(&c));
    let is_translated = |text: &Text| is_korean(text.korean()) && !is_korean(text.english());
    for slug in library::slugs() {
        let notes = library::notes(slug).expect(slug);
        assert!(is_translated(&notes.lesson), "{slug}");
        assert!(!notes.questions.is_empty() && notes.questions.iter().all(is_translated), "{slug}");
        let advice = [notes.recovery.text, notes.prevention.text];
        assert!(advice.iter().all(Text::is_empty) || advice.iter().all(is_translated), "{slug}");
    }
}

#[test]
fn library_scripts_fit_into_a_link() {
    for slug in library::slugs() {
        assert!(library::text(slug).expect(slug).len() <= TEXT_MAX, "{slug}");
    }
}

#[test]
fn every_scenario_file_is_listed() {
    let listed: Vec<&str> =
        library::slugs().chain(conformance::slugs()).chain(failures::slugs()).collect();
    let mut paths = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../scenarios")];
    let mut files = 0;
    while let Some(path) = paths.pop() {
        if path.is_dir() {
            paths.extend(fs::read_dir(path).unwrap().map(|entry| entry.unwrap().path()));
        } else if path.extension().is_some_and(|extension| extension == "hw") {
            let scenario = Scenario::parse(&fs::read_to_string(&path).unwrap()).unwrap();
            assert!(listed.contains(&scenario.slug()), "{} is not in library.txt", path.display());
            files += 1;
        }
    }
    let grouped = library::GROUPS.iter().flat_map(|group| group.entries()).count();
    assert_eq!(files, grouped + conformance::slugs().count() + failures::slugs().count());
}
