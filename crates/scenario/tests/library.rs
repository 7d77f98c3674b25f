//! Every scenario of the library under every generation: what it says is what happens.

use std::rc::Rc;

use highwater_protocol::Generation;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Action, Held, ScriptEnd, Timeline, conformance, library};
use highwater_test_support::{at_least, sample};

use crate::support::made_wrong;

fn load(slug: &str) -> Scenario {
    let text = library::text(slug).expect("the slug is in the library");
    Scenario::parse(&text).unwrap_or_else(|errors| {
        let lines: Vec<String> = errors.iter().map(ToString::to_string).collect();
        panic!("{slug}:\n{}", lines.join("\n"))
    })
}

fn play(scenario: &Rc<Scenario>, generation: Generation) -> Timeline {
    Timeline::run_strict(Rc::clone(scenario), Settings::of_generation(generation))
        .expect("the scenario fits together")
}

/// Runs `look` for every scenario under every generation.
fn everywhere(look: impl Fn(&str, Generation, &Timeline)) {
    for slug in library::slugs() {
        let scenario = Rc::new(load(slug));
        for generation in Generation::ALL {
            look(slug, generation, &play(&scenario, generation));
        }
    }
}

#[test]
fn every_script_ends_with_all_its_expectations_held() {
    everywhere(|slug, generation, timeline| {
        assert_eq!(timeline.script_end(), &ScriptEnd::Finished, "{slug} under {generation}");
        for expectation in timeline.expectations() {
            assert!(
                matches!(expectation.held, Held::Yes | Held::NotForThisGeneration),
                "{slug} under {generation}, line {}: expected {}, found {:?}",
                expectation.line,
                timeline.model().format_condition(&expectation.condition),
                expectation.found,
            );
        }
        let held = timeline.expectations().iter().filter(|e| e.held == Held::Yes);
        assert!(5 <= held.count(), "{slug} under {generation} hardly expects anything");
    });
}

#[test]
fn every_script_ends_quiet() {
    everywhere(|slug, generation, timeline| {
        assert!(timeline.last().is_quiet(), "{slug} under {generation}");
    });
}

#[test]
fn narration_is_in_both_languages_and_goes_step_by_step() {
    everywhere(|slug, generation, timeline| {
        let mut before = None;
        let mut count = 0;
        for (position, text) in timeline.narrations() {
            assert!(text.ko.is_some() && text.en.is_some(), "{slug}: {text:?}");
            assert!(
                before < Some(position),
                "{slug} under {generation}: nothing between two texts"
            );
            before = Some(position);
            count += 1;
        }
        assert!((5..=9).contains(&count), "{slug} under {generation}: {count} texts");
        let scenario = timeline.model();
        for text in [scenario.title(), scenario.about()] {
            assert!(text.ko.is_some() && text.en.is_some(), "{slug}: {text:?}");
        }
    });
}

/// A reader either sees two sides or is asked to guess; nobody only watches.
#[test]
fn every_scenario_compares_something_or_asks() {
    for slug in library::slugs() {
        let scenario = load(slug);
        let run = play(&Rc::new(scenario.clone()), scenario.generation());
        assert!(scenario.contrast().is_some() || run.predictions().next().is_some(), "{slug}");
    }
}

/// The verdict is the engine's: a text says that a record is lost where that was found, and that nothing is where nothing
/// was. What was found is told.
fn assert_no_verdict_is_made_up(run: &str, timeline: &Timeline) {
    let lost_at = |position| {
        let cluster = timeline.state_at(position);
        let batches = cluster.ledger().batches();
        let lost = batches.filter(|(_, batch)| batch.lost_in.is_some());
        lost.map(|(_, batch)| batch.name.to_string()).collect::<Vec<String>>()
    };
    let mut is_told = false;
    for (position, text) in timeline.narrations() {
        let (lost, english) = (lost_at(position), text.english());
        assert!(lost.is_empty() || !english.contains("othing is lost"), "{run}: {english}");
        for verdict in [" is lost", " are lost"] {
            let Some((before, _)) = english.split_once(verdict) else { continue };
            let name = before.rsplit(' ').next().unwrap_or_default();
            if !name.ends_with("othing") {
                assert!(lost.iter().any(|lost| lost == name), "{run}: {english}");
                assert!(text.korean().contains("유실"), "{run}: {}", text.korean());
                is_told = true;
            }
        }
    }
    let mut batches = timeline.last().ledger().batches();
    assert_eq!(is_told, batches.any(|(_, batch)| batch.lost_in.is_some()), "{run}");
}

#[test]
fn no_text_has_a_verdict_of_its_own() {
    everywhere(|slug, generation, timeline| {
        assert_no_verdict_is_made_up(&format!("{slug} under {generation}"), timeline);
    });
}

/// Whatever is told in a figure: the library, and the hazards beside it.
fn told() -> Vec<Rc<Scenario>> {
    let texts = conformance::slugs().filter_map(conformance::text);
    let hazards = texts.map(|text| Scenario::parse(text).expect("it can be read"));
    let hazards = hazards.filter(|scenario| scenario.contrast().is_some());
    library::slugs().map(load).chain(hazards).map(Rc::new).collect()
}

/// A figure has room for one title and one short text, whatever the language.
#[test]
fn titles_and_texts_fit_into_a_figure() {
    let mut too_long = Vec::new();
    for scenario in told() {
        let slug = scenario.slug();
        let texts = scenario
            .script()
            .iter()
            .filter_map(|statement| Some((statement.line, statement.action.caption()?, 90, 170)));
        for (line, text, korean, english) in texts.chain([(0, scenario.title(), 24, 44)]) {
            for (words, most) in [(text.korean(), korean), (text.english(), english)] {
                let length = words.chars().count();
                if most < length {
                    too_long
                        .push(format!("{slug}:{line}: {length} characters, not {most}: {words}"));
                }
            }
        }
    }
    assert!(too_long.is_empty(), "{}", too_long.join("\n"));
}

/// The opening picture explains itself, and the first press of "continue" moves something.
#[test]
fn the_first_text_stands_before_anything_happens() {
    everywhere(|slug, generation, timeline| {
        let first = timeline.narrations().next().map(|(position, _)| position);
        assert_eq!(first, Some(0), "{slug} under {generation}");
    });
}

/// Whoever switches sides stays at the same moment of the same story.
#[test]
fn both_sides_of_a_contrast_are_told_to_the_end() {
    let mut compared = 0;
    for scenario in told() {
        let slug = scenario.slug();
        let Some(sides) = &scenario.contrast() else { continue };
        compared += 1;
        let own = scenario.effective_settings(&Settings::default());
        assert!(sides.iter().any(|side| side.over(&own) == own), "{slug}: neither side is its own");
        let counts = sides.map(|side| {
            let timeline = Timeline::run(Rc::clone(&scenario), side).expect("it fits together");
            assert_eq!(timeline.script_end(), &ScriptEnd::Finished, "{slug} with {side:?}");
            for expectation in timeline.expectations() {
                let line = expectation.line;
                assert_ne!(expectation.held, Held::No, "{slug}, line {line}, with {side:?}");
            }
            assert_no_verdict_is_made_up(&format!("{slug} with {side:?}"), &timeline);
            timeline.narrations().count()
        });
        assert_eq!(counts[0], counts[1], "{slug}");
    }
    assert!(24 <= compared, "{compared} scenarios compare something");
}

#[test]
fn slugs_are_unique_and_are_the_scenarios_own() {
    let slugs: Vec<&str> = library::slugs().collect();
    for (index, slug) in slugs.iter().enumerate() {
        assert!(!slugs[..index].contains(slug), "{slug}");
        assert_eq!(load(slug).slug(), *slug);
    }
    assert_eq!(load("rolling-restart-epoch").generation(), Generation::Kip320);
    assert!(library::text("no-such-scenario").is_none());
}

#[test]
fn every_expectation_can_fail() {
    let mut count = 0;
    for slug in sample(library::slugs()) {
        let scenario = load(slug);
        for (index, statement) in scenario.script().iter().enumerate() {
            let Action::Expect(condition) = &statement.action else { continue };
            let mut mutated = scenario.clone();
            mutated.script_mut()[index].action = Action::Expect(made_wrong(condition));
            let generation = statement.generations.iter().next().expect("never empty");
            let overrides = statement.under.over(&Settings::of_generation(generation));
            let timeline = Timeline::run(Rc::new(mutated), overrides).expect("it fits together");
            let failed = timeline.expectations().iter().filter(|e| e.held == Held::No);
            let lines: Vec<u32> = failed.map(|expectation| expectation.line).collect();
            assert_eq!(lines, [statement.line], "{slug} under {generation}");
            count += 1;
        }
    }
    assert!(count >= at_least(540), "{count}");
}

/// What the catalog says of a record, by generation.
fn is_lost(slug: &str, record: &str, generation: Generation) -> bool {
    let timeline = play(&Rc::new(load(slug)), generation);
    let ledger = timeline.last().ledger();
    let id = ledger.by_name(record).expect("it was produced");
    ledger.batch(id).lost_in.is_some()
}

#[test]
fn records_are_lost_in_the_generations_that_lose_them() {
    for generation in Generation::ALL {
        let before_epochs = generation == Generation::Hw;
        assert_eq!(is_lost("kip101-loss", "m2", generation), before_epochs, "{generation}");
        assert_eq!(is_lost("rolling-restart-hw", "m2", generation), before_epochs, "{generation}");
        let without_elr = generation != Generation::Elr;
        assert_eq!(is_lost("last-replica-standing", "m", generation), without_elr, "{generation}");
        assert!(is_lost("unclean-election", "m2", generation), "{generation}");
        assert!(!is_lost("acks-min-isr", "a2", generation), "{generation}");
        assert!(!is_lost("hw-after-failover", "x", generation), "{generation}");
        assert!(is_lost("isolated-leader", "p", generation), "{generation}");
        assert!(is_lost("uncommitted-tail", "x1", generation), "{generation}");
        assert!(!is_lost("uncommitted-tail", "xall", generation), "{generation}");
    }
}
