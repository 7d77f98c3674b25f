//! Learn's captions have expectations. What its text says beyond the figures is a file in `cases`.

use std::fs;
use std::rc::Rc;

use highwater_protocol::KafkaVersion;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Action, Fit, Held, ScriptEnd, Settings, Timeline, library};

fn sides(scenario: &Scenario) -> Vec<Settings> {
    scenario.contrast().map_or(vec![Settings::NONE], |sides| sides.into())
}

fn assert_holds(run: &Timeline, name: &str) {
    assert_eq!(*run.script_end(), ScriptEnd::Finished, "{name}");
    assert!(run.expectations().iter().any(|it| it.held == Held::Yes), "{name}");
    for it in run.expectations() {
        assert!(matches!(it.held, Held::Yes | Held::NotForThisGeneration), "{name}: {it:?}");
    }
}

/// The scenario of each of Learn's figures, and the settings that the page gives it.
fn figures() -> Vec<(Rc<Scenario>, Settings)> {
    let mut figures = Vec::new();
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../web/pages/learn/en");
    for file in fs::read_dir(folder).unwrap() {
        let page = fs::read_to_string(file.unwrap().path()).unwrap();
        for tag in page.lines().filter(|line| line.contains("render \"figure\"")) {
            let value = |key: &str| tag.split_once(key).and_then(|it| it.1.split('"').nth(1));
            let scenario = value("slug:").and_then(library::scenario).expect(tag);
            let settings = Settings::read(value("settings:").unwrap_or_default()).expect(tag);
            figures.push((Rc::new(scenario), settings));
        }
    }
    figures
}

/// A side under the page's release, or under the release that its generation stands for.
fn with_release(side: Settings, page: Settings) -> Settings {
    side.generation()
        .map_or(side.over(&page), |it| Settings::of_kafka(KafkaVersion::typical_of(it)))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty())
}

/// A caption needs an `expect` at its own position, and one in its scene for each sent record that it names.
fn missing_evidence(run: &Timeline) -> Vec<String> {
    let (mut missing, mut previous_line) = (Vec::new(), 0);
    for caption in run.captions() {
        let (mut expected, mut is_checked) = (Vec::new(), false);
        for done in run.executed() {
            if let Action::Expect(condition) = &done.action
                && (previous_line..caption.line).contains(&done.line)
            {
                expected.push(run.model().format_condition(condition));
                is_checked |= done.position == caption.position;
            }
        }
        if !is_checked {
            missing.push(format!("line {}: no expect", caption.line));
        }
        let (state, expected) = (run.state_at(caption.position), expected.join(" "));
        // In English, the record `a` looks like the article.
        for word in words(caption.text.as_ref().expect("the author's caption is shown").korean()) {
            let names = [word, word.trim_end_matches(|c: char| c.is_ascii_digit())];
            let is_record = names.iter().any(|name| state.ledger().by_name(name).is_some());
            if is_record && !words(&expected).any(|it| names.contains(&it)) {
                missing.push(format!("line {}: no expect about {word}", caption.line));
            }
        }
        previous_line = caption.line;
    }
    missing
}

#[test]
fn every_caption_has_evidence_on_both_sides_as_written_and_under_a_release() {
    let figures = figures();
    assert!(figures.len() >= 22);
    for (scenario, page) in figures {
        for side in sides(&scenario) {
            let release = with_release(side, page);
            assert!(release.kafka(&scenario).release().is_some(), "{}", scenario.slug());
            // 0.10 and 0.11 have no request for an unclean election. `logs-diverge.hw` uses the topic's setting instead.
            let release = (scenario.slug() != "divergence-200").then_some(release);
            for settings in [side].into_iter().chain(release) {
                let name = format!("{}?{}", scenario.slug(), settings.write());
                let run = Timeline::run(Rc::clone(&scenario), settings).expect(&name);
                assert_holds(&run, &name);
                assert_ne!(run.fit(), Fit::Changed, "{name}");
                assert_eq!(missing_evidence(&run), Vec::<String>::new(), "{name}");
            }
        }
    }
}

#[test]
fn an_earlier_or_unrelated_expectation_is_no_evidence() {
    for (script, missing) in [
        ("expect pending m\nuntil acked m", "line 7: no expect"),
        ("until acked m\nexpect up 0", "line 7: no expect about m"),
    ] {
        let text = format!(
            "scenario s\ncluster brokers=1 kafka=4.4\ntopic t rf=1\nproduce m\n{script}\nsay \"m is stored.\""
        );
        let run = Timeline::run(Rc::new(Scenario::parse(&text).unwrap()), Settings::NONE).unwrap();
        assert_eq!(missing_evidence(&run), [missing]);
    }
}

#[test]
fn what_learn_says_would_happen_does() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/lessons/cases");
    let files = Vec::from_iter(fs::read_dir(folder).unwrap());
    assert!(files.len() >= 23);
    for file in files {
        let text = fs::read_to_string(file.unwrap().path()).unwrap();
        let scenario = Rc::new(Scenario::parse(&text).expect(&text));
        for side in sides(&scenario) {
            let run = Timeline::run_strict(Rc::clone(&scenario), side).unwrap();
            assert_holds(&run, &format!("{}?{}", scenario.slug(), side.write()));
        }
    }
}
