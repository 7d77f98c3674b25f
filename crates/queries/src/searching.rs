//! The search for the least that must go wrong, as the page sees it: what to ask, how far it is, what
//! came of it.
//!
//! Nothing here knows a worker or a clock, and nothing here searches.

use highwater_engine::config::ClusterConfig;
use highwater_explorer::kafka::{Forbidden, Guard};
use highwater_explorer::lab;
use highwater_explorer::map::{MapPlace, Measure};
use highwater_messages::Locale;
use highwater_messages::searching::Figures;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;

use crate::explorer::{Finding, FoundStep, FromExplorer, Search};

/// The most faults that can be allowed.
pub const FAULTS_MAX: u8 = 4;

/// What is asked about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Under {
    /// The settings on the page.
    Settings,
    /// The settings on the page, as the safety map asks for this figure.
    Measure(Measure),
    /// The settings under which this guard matters, with it or without it.
    Guard(Guard, bool),
}

/// The question, its budget, and what is known.
#[derive(PartialEq, Eq, Debug)]
pub struct Searching {
    /// What shall not happen.
    pub question: Forbidden,
    /// How many faults there may be.
    pub faults: u8,
    /// What is asked about.
    pub under: Under,
    /// How it stands.
    pub stage: SearchStage,
}

/// How a search stands.
#[derive(PartialEq, Eq, Debug)]
pub enum SearchStage {
    /// Nothing was asked under these settings.
    Idle,
    /// It is looking.
    Working(Figures),
    /// It has come to its end.
    Ended(Finding),
    /// The explorer could not be had, or refused.
    Failed(String),
}

impl Default for Searching {
    fn default() -> Searching {
        Searching {
            question: Forbidden::AckedRecordLost,
            faults: 2,
            under: Under::Settings,
            stage: SearchStage::Idle,
        }
    }
}

impl Searching {
    /// What the explorer is to search for under these settings.
    #[must_use]
    pub fn search(&self, config: &ClusterConfig, acks: Option<Acks>) -> Search {
        let place = explored(config, acks);
        match self.under {
            Under::Settings => {
                Search::Question { place, question: self.question, faults: self.faults }
            }
            Under::Measure(measure) => Search::Measure { place, measure },
            Under::Guard(guard, is_on) => Search::Guard { guard, is_on },
        }
    }

    /// Takes a reply that came so many ms after the start.
    pub fn hear(&mut self, reply: Result<FromExplorer, String>, ms: u64) {
        self.stage = match reply {
            Ok(FromExplorer::Working(at)) => SearchStage::Working(Figures {
                states: at.distinct.into(),
                per_second: at.generated * 1_000 / ms.max(1),
                faults: at.faults,
                depth: at.depth,
                frontier: at.frontier.into(),
            }),
            Ok(FromExplorer::Ended(finding)) => SearchStage::Ended(finding),
            Err(reason) => SearchStage::Failed(reason),
        };
    }

    /// What it looks for.
    #[must_use]
    pub fn asked(&self) -> Forbidden {
        match self.under {
            Under::Settings => self.question,
            Under::Measure(measure) => measure.question(),
            Under::Guard(guard, _) => lab::question(guard).0,
        }
    }

    /// How many faults there may be where it looks.
    #[must_use]
    pub fn budget(&self) -> u32 {
        match self.under {
            Under::Guard(guard, _) => u32::from(lab::question(guard).1),
            Under::Settings | Under::Measure(_) => u32::from(self.faults),
        }
    }

    /// Whether it is looking.
    #[must_use]
    pub fn is_working(&self) -> bool {
        matches!(self.stage, SearchStage::Working(_))
    }
}

/// The settings of a configuration's first topic, as the explorer knows them.
fn explored(config: &ClusterConfig, acks: Option<Acks>) -> MapPlace {
    let topic = config.topics.first();
    let replicas = topic.and_then(|topic| topic.assignments.first()).map_or(1, |r| r.len());
    MapPlace {
        generation: config.kafka.generation(),
        unclean: topic.map_or(UncleanElection::Disabled, |topic| config.unclean(topic)),
        acks: acks.unwrap_or(Acks::All),
        // There are no more than there are brokers.
        replication_factor: replicas as u8,
        min_insync_replicas: topic.map_or(1, |topic| topic.min_insync_replicas),
    }
}

/// The caption of a step of a schedule. Faults are counted as the answer counts them.
#[must_use]
pub fn step_caption(steps: &[FoundStep], index: usize, locale: &Locale) -> String {
    let faults = |steps: &[FoundStep]| steps.iter().filter(|step| step.is_fault).count();
    let step = &steps[index];
    let sentence = locale.search_step(&step.word, step.number);
    if step.is_fault {
        format!("{}/{} · {sentence}", faults(&steps[..=index]), faults(steps))
    } else {
        sentence
    }
}

#[cfg(test)]
mod tests {
    use highwater_explorer::map::MapBounds;
    use highwater_messages::{Lang, schedule};
    use highwater_protocol::Generation;
    use highwater_scenario::model::Scenario;

    use highwater_explorer::session::KafkaSearch;

    use super::*;
    use crate::found::with_captions;

    const PLACE: MapPlace = MapPlace {
        generation: Generation::Hw,
        unclean: UncleanElection::Disabled,
        acks: Acks::All,
        replication_factor: 2,
        min_insync_replicas: 2,
    };

    /// Lets the explorer search, and the page hear everything that it says.
    fn searched(search: Search) -> Searching {
        let mut searching =
            Searching { stage: SearchStage::Working(Figures::default()), ..Searching::default() };
        let mut run = KafkaSearch::new(&search.request()).expect("settings that can be explored");
        while searching.is_working() {
            run.run(5_000);
            searching.hear(Ok(FromExplorer::of(&run)), 10);
        }
        searching
    }

    #[test]
    fn a_schedule_that_was_found_is_a_scenario() {
        let question = Forbidden::AckedRecordLost;
        let found = searched(Search::Question { place: PLACE, question, faults: 2 }).stage;
        let SearchStage::Ended(Finding::Violated { steps, scenario }) = found else {
            panic!("it can be lost");
        };
        let text = scenario.expect("the engine can play it");
        Scenario::parse(&text).expect("it is a scenario");
        for lang in Lang::ALL {
            let caption = |index, locale: &Locale| step_caption(&steps, index, locale);
            let told =
                with_captions(&text, question.name(), (&[lang], &Default::default()), caption);
            let told = told.expect("it is a scenario");
            let scenario = Scenario::parse(&told).expect("it is a scenario");
            let title = lang.pick(scenario.title().ko.as_deref(), scenario.title().en.as_deref());
            assert_eq!(title, Some(schedule::question(lang, question.name())));
            assert_eq!(told.matches("\nsay ").count(), steps.len());
            assert!(told.contains("\"2/2 · ") && !told.contains("3/"), "{told}");
        }
    }

    #[test]
    fn figures_are_shown_until_there_is_an_end() {
        let mut searching = Searching::default();
        let progress = highwater_explorer::search::Progress {
            generated: 300,
            distinct: 205,
            faults: 1,
            depth: 5,
            frontier: 17,
            bytes: 4096,
        };
        searching.hear(Ok(FromExplorer::Working(progress)), 100);
        let figures = Figures { states: 205, per_second: 3_000, faults: 1, depth: 5, frontier: 17 };
        assert_eq!(searching.stage, SearchStage::Working(figures));
        searching.hear(Err("lost".to_owned()), 100);
        assert_eq!(searching.stage, SearchStage::Failed("lost".to_owned()));
    }

    #[test]
    fn what_is_asked_follows_the_map_and_the_lab() {
        let asked = |under| Searching { under, ..Searching::default() }.asked();
        assert_eq!(asked(Under::Settings), Forbidden::AckedRecordLost);
        assert_eq!(asked(Under::Measure(Measure::Block)), Forbidden::WriteBlocked);
        assert_eq!(asked(Under::Guard(Guard::DivergenceCheck, false)), Forbidden::Diverged);
    }

    #[test]
    fn the_explorer_can_search_for_everything_that_can_be_asked() {
        let scenario = Scenario::free_play(3, 3);
        let config = highwater_scenario::Settings::default().config(&scenario);
        let guards = Guard::ALL.into_iter().flat_map(|guard| [(guard, true), (guard, false)]);
        let asked = guards
            .map(|(guard, is_on)| Under::Guard(guard, is_on))
            .chain(Measure::ALL.map(Under::Measure))
            .map(|under| Searching {
                under,
                faults: MapBounds::DEFAULT.faults,
                ..Searching::default()
            })
            .chain(Forbidden::ALL.map(|question| Searching { question, ..Searching::default() }));
        for searching in asked {
            let request = searching.search(&config, None).request();
            assert_eq!(request.question, searching.asked());
            assert_eq!(u32::from(request.budget.faults.total), searching.budget(), "{searching:?}");
            assert!(request.start().is_ok(), "{searching:?}");
        }
    }
}
