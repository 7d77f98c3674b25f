//! Sentences that are repeated everywhere and are wrong, or no longer right: a page with what is the case, and a figure that
//! plays it.
//!
//! The verdict is written in the catalog, but not without a witness: each names expectations of a scenario that say the same, and a
//! test plays them in every release that the verdict is about.

use std::rc::Rc;

use highwater_figure::in_sentences;
use highwater_messages::Lang;
use highwater_messages::site::{self, SiteText};
use highwater_protocol::Generation;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Action, Held, Timeline, library};
use serde_json::{Value, json};

struct Myth {
    said: SiteText,
    /// The first sentence is the verdict.
    truth: SiteText,
    /// The verdict is about this generation and all later ones.
    since: Generation,
    scenario: &'static str,
    /// The side of the figure's switch that shows it, from 1, where that isn't the first to be seen.
    side: Option<usize>,
    /// What the scenario expects in the scene that shows it.
    facts: &'static [&'static str],
}

const MYTHS: [Myth; 8] = [
    Myth {
        said: SiteText::MythOffset,
        truth: SiteText::FactOffset,
        since: Generation::Hw,
        scenario: "offset-checkpoint",
        side: None,
        facts: &["leo 0 = 9", "hw 0 = 8", "not visible n"],
    },
    Myth {
        said: SiteText::MythReplicas,
        truth: SiteText::FactReplicas,
        since: Generation::Hw,
        scenario: "isr-shrink-expand",
        side: None,
        facts: &["hw 0 = 2", "not has 2 m2"],
    },
    Myth {
        said: SiteText::MythCopies,
        truth: SiteText::FactCopies,
        since: Generation::Hw,
        scenario: "acks-min-isr",
        side: None,
        facts: &["acked a2", "isr = 0,1", "not has 2 a2"],
    },
    Myth {
        said: SiteText::MythTruncation,
        truth: SiteText::FactTruncation,
        since: Generation::Kip101,
        scenario: "two-crashes",
        side: Some(2),
        facts: &["leo 1 = 2", "leo 2 = 2"],
    },
    Myth {
        said: SiteText::MythLongestLog,
        truth: SiteText::FactLongestLog,
        since: Generation::Hw,
        scenario: "longest-log",
        side: Some(1),
        facts: &["leader = 0", "lost n"],
    },
    Myth {
        said: SiteText::MythNeverLost,
        truth: SiteText::FactNeverLost,
        since: Generation::Elr,
        scenario: "second-partition",
        side: None,
        facts: &["lost m2", "unclean-elections = 0"],
    },
    Myth {
        said: SiteText::MythLag,
        truth: SiteText::FactLag,
        since: Generation::Hw,
        scenario: "hw-round-trip",
        side: None,
        facts: &["leo 1 = 100", "isr = 0,1,2"],
    },
    Myth {
        said: SiteText::MythUnclean,
        truth: SiteText::FactUnclean,
        since: Generation::Hw,
        scenario: "fsync-less-all",
        side: None,
        facts: &["lost m2"],
    },
];

impl Myth {
    /// The settings of the side that shows it.
    fn settings(&self, scenario: &Scenario) -> Settings {
        let Some(sides) = &scenario.contrast() else { return Settings::default() };
        self.side.and_then(|side| sides.get(side - 1)).copied().unwrap_or_default()
    }

    /// The scene, from 1, in which all the facts are found to hold.
    fn scene(&self, scenario: Rc<Scenario>, overrides: Settings) -> Option<usize> {
        let settings = scenario.effective_settings(&overrides);
        let timeline = Timeline::run(scenario, overrides).ok()?;
        let scenario = timeline.model();
        let is_told = |statement: &&highwater_scenario::model::Statement| {
            matches!(statement.action, Action::Say(_))
                && statement
                    .is_for(settings.generation().unwrap_or(scenario.generation()), &settings)
        };
        let told: Vec<u32> =
            scenario.script().iter().filter(is_told).map(|statement| statement.line).collect();
        let holds = |fact: &str, lines: &[u32]| {
            timeline.expectations().iter().any(|expectation| {
                (lines[0]..lines[1]).contains(&expectation.line)
                    && expectation.held == Held::Yes
                    && scenario.format_condition(&expectation.condition) == fact
            })
        };
        let shown = |lines: &[u32]| self.facts.iter().all(|fact| holds(fact, lines));
        told.windows(2).position(shown).map(|before| before + 2)
    }
}

pub(crate) fn all(lang: Lang) -> Vec<Value> {
    MYTHS.iter().filter_map(|myth| section(myth, lang)).collect()
}

fn section(myth: &Myth, lang: Lang) -> Option<Value> {
    let scenario = Rc::new(library::scenario(myth.scenario)?);
    let settings = myth.settings(&scenario);
    let (verdict, reason) = in_sentences(myth.truth.text(lang));
    Some(json!({
        "claim": myth.said.text(lang),
        "verdict": verdict,
        "reason": reason,
        "releases": releases(myth.since, lang),
        "slug": myth.scenario,
        "scene": myth.scene(scenario, settings)?,
        "side": myth.side,
    }))
}

/// The releases that a verdict is about.
fn releases(since: Generation, lang: Lang) -> String {
    match since {
        Generation::Hw => SiteText::EveryRelease.text(lang).to_owned(),
        Generation::Elr => SiteText::WithElr.text(lang).to_owned(),
        since => site::since_release(lang, since.known_release()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// In every release that a verdict is about, its figure's scenario ends up where the verdict says.
    #[test]
    fn every_verdict_is_played() {
        for myth in &MYTHS {
            let scenario = Rc::new(library::scenario(myth.scenario).expect("it is in the library"));
            let settings = myth.settings(&scenario);
            assert!(
                myth.scene(Rc::clone(&scenario), settings).is_some(),
                "{}",
                myth.said.text(Lang::En)
            );
            for generation in Generation::ALL.into_iter().filter(|known| myth.since <= *known) {
                let settings = Settings::of_generation(generation).over(&settings);
                let scene = myth.scene(Rc::clone(&scenario), settings);
                assert!(scene.is_some(), "{} under {generation}", myth.said.text(Lang::En));
            }
        }
    }

    #[test]
    fn every_myth_is_on_the_page() {
        for lang in Lang::ALL {
            assert_eq!(all(lang).len(), MYTHS.len());
        }
    }
}
