//! What the captions of the playground's failures say is true at every position of the sliders.
//!
//! A failure is played on any cluster, so its guards can only be about brokers. The rest is checked here.

use std::rc::Rc;

use highwater_engine::Command;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::sweep::Position;
use highwater_scenario::{Action, Held, Settings, Timeline};
use rayon::prelude::*;

enum Evidence {
    /// This condition holds at the caption.
    Holds(&'static str),
    /// The last command before the caption is of this kind.
    Follows(fn(&Command) -> bool),
    /// The next broker is started so many seconds later.
    StartsAfter(u64),
}

use Evidence::{Follows, Holds, StartsAfter};

/// Words of an English caption, in lower case, and what makes them true.
const CLAIMS: &[(&str, Evidence)] = &[
    ("in the middle of a write", Holds("oldest-unanswered = 0ms")),
    ("the disk of the leader", Holds("leader = old")),
    ("the only running replica", Holds("isr = old")),
    ("returns first", Holds("down all except early")),
    ("cut off from the cluster", Holds("refused cut old controller")),
    ("clients still reach it", Holds("refused heal old producer")),
    ("the disk of", Follows(|it| matches!(it, Command::ReplaceDisk(_)))),
    ("disks die", Follows(|it| matches!(it, Command::ReplaceDisk(_)))),
    ("is shut down", Follows(|it| matches!(it, Command::Stop(..)))),
    ("becomes slow", Follows(|it| matches!(it, Command::Slow(_, 1..)))),
    ("300 ms longer", Follows(|it| matches!(it, Command::Slow(_, 300)))),
    ("return in 30 s", StartsAfter(30)),
    ("another minute", StartsAfter(60)),
    ("for 150 s", StartsAfter(150)),
];

fn claims_in(caption: &str) -> Vec<&'static (&'static str, Evidence)> {
    CLAIMS.iter().filter(|(words, _)| caption.to_lowercase().contains(*words)).collect()
}

/// A failure with the conditions of each caption as `expect` lines before it.
fn with_expectations(failure: Failure) -> Scenario {
    let mut lines = Vec::new();
    for line in failure.text().lines() {
        if line.starts_with("say en ") {
            for (_, evidence) in claims_in(line) {
                if let Holds(condition) = evidence {
                    lines.push(format!("expect {condition}"));
                }
            }
        }
        lines.push(line.to_owned());
    }
    Scenario::parse(&lines.join("\n")).expect(failure.name)
}

fn is_true(evidence: &Evidence, run: &Timeline, position: usize) -> bool {
    let mut commands =
        run.executed().iter().filter_map(|it| Some((it.position, it.action.command()?)));
    match evidence {
        Holds(_) => {
            let expectations = run.expectations();
            !expectations.is_empty() && expectations.iter().all(|it| it.held == Held::Yes)
        }
        Follows(is_meant) => commands.any(|(at, command)| at == position && is_meant(command)),
        StartsAfter(seconds) => commands
            .find(|(at, command)| *at > position && matches!(command, Command::Start(_)))
            .is_some_and(|(at, _)| run.time_at(at) - run.time_at(position) == seconds * 1000),
    }
}

/// Returns how many captions the failure has.
fn check(failure: Failure) -> usize {
    let scenario = Rc::new(with_expectations(failure));
    let written = scenario.script().iter().map(|it| &it.action).filter_map(Action::caption).count();
    if written == 0 {
        return 0;
    }
    let release = Settings::read("kafka=4.4").unwrap();
    let positions = Position::all().map(|at| at.apply(&scenario, &release));
    for settings in positions.chain([Settings::NONE]) {
        let name = format!("{}?{}", failure.name, settings.write());
        let run = Timeline::run(Rc::clone(&scenario), settings).expect(&name);
        if settings.without_version() == Settings::NONE {
            assert_eq!(run.narrations().count(), written, "{name}: a guard hides its caption");
        }
        for (position, text) in run.narrations() {
            let claims = claims_in(text.english());
            assert!(!claims.is_empty(), "{name}: add evidence for {:?}", text.english());
            for (words, evidence) in claims {
                assert!(is_true(evidence, &run, position), "{name}: {words}");
            }
        }
    }
    written
}

#[test]
fn every_caption_of_a_failure_has_evidence() {
    let captions: usize = Vec::from_iter(Failure::all()).into_par_iter().map(check).sum();
    assert!(captions >= 16, "{captions}");
}
