//! Every word that the explorer has for machines is a sentence for people, in both languages.

use highwater_explorer::kafka::{Assumption, Disturbance, Forbidden, Guard, MoveTarget, Step};
use highwater_explorer::map::Measure;
use highwater_messages::{Label, Lang, Locale, operator, schedule};
use highwater_protocol::BrokerId;
use highwater_protocol::node_ids::NodeIds;
use highwater_scenario::library;

#[test]
fn every_step_is_a_sentence() {
    let one = BrokerId(1);
    let faults = [
        Disturbance::CleanStop(one),
        Disturbance::Crash(one),
        Disturbance::PowerCut(one),
        Disturbance::Blackout,
        Disturbance::Lag(one),
        Disturbance::Isolate(one),
        Disturbance::SetMinInsyncReplicas(1),
        Disturbance::Reassign(MoveTarget::of(&[one]).expect("a broker")),
        Disturbance::CancelReassignment,
    ];
    let steps = [
        Step::Write,
        Step::Exchange(one),
        Step::Drop(one),
        Step::Fence(one),
        Step::Start(one),
        Step::Rejoin(one),
        Step::PreferredElection,
    ];
    for step in steps.into_iter().chain(faults.into_iter().map(Step::Fault)) {
        for lang in [Lang::Ko, Lang::En] {
            let sentence = Locale::new(lang, &NodeIds::default()).operator_step(&step.to_string());
            assert!(sentence.ends_with('.'), "{step}: {sentence}");
            let numbers = step.to_string();
            let number = numbers.split(' ').nth(1);
            let named = number.is_none_or(|number| sentence.contains(number));
            assert!(named, "{step}: {sentence}");
        }
    }
}

#[test]
fn every_question_guard_and_assumption_is_put_into_words() {
    for lang in [Lang::Ko, Lang::En] {
        for question in Forbidden::ALL {
            assert_ne!(schedule::question(lang, question.name()), question.name());
        }
        for measure in Measure::ALL {
            assert_ne!(schedule::measure(lang, measure.name()), measure.name());
        }
        for guard in Guard::ALL {
            assert!(schedule::guard(lang, guard.name()).ends_with('.'), "{guard:?}");
        }
        for assumption in Assumption::USUAL.into_iter().chain(Assumption::WITH_OPERATOR) {
            let sentence = operator::assumption(lang, assumption.name());
            assert!(sentence.ends_with('.'), "{assumption:?}");
        }
    }
}

#[test]
fn the_titles_that_the_page_lists_are_the_scenarios_own() {
    for lang in Lang::ALL {
        let titles: Vec<&str> = Label::LibraryTitles.text(lang).split(" | ").collect();
        let own: Vec<String> = library::slugs()
            .map(|slug| library::scenario(slug).expect("it can be read").title().clone())
            .map(|title| lang.pick(title.korean(), title.english()).to_owned())
            .collect();
        assert_eq!(titles, own);
    }
}
