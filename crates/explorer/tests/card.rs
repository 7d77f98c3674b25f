//! The card of the build is what the explorer finds, and its schedules come to the same verdict in the engine.
//!
//! Up to three replicas are searched anew here. Those with more take minutes:
//! `cargo run --profile native -p highwater-cli -- explore --card`.

use highwater_explorer::kafka::{Disturbance, Step, usual_budget};
use highwater_explorer::map::{
    CardFigure, CardQuestion, Fewest, MapError, MapPlace, default_card, fewest_on_card,
};
use highwater_explorer::search::{Status, Walk};
use highwater_explorer::session::{SearchAnswer, SearchRequest, SearchSession, Stage};
use highwater_protocol::BrokerId;

use crate::support;

fn is_small(figure: &CardFigure) -> bool {
    figure.place.replication_factor <= 3
}

#[test]
fn the_card_answers_every_question_at_every_place_in_order() {
    let card = default_card();
    let asked: Vec<(MapPlace, CardQuestion)> =
        card.iter().map(|figure| (figure.place, figure.question)).collect();
    assert_eq!(asked, CardFigure::asked());
    for (place, question) in asked {
        let known = card.iter().find(|f| (f.place, f.question) == (place, question));
        assert_eq!(fewest_on_card(place, question), known.map(|figure| figure.fewest));
    }
}

#[test]
fn up_to_three_replicas_the_card_is_what_the_explorer_finds() {
    // That a death of one kind loses nothing takes the longest: here for the most usual three replicas alone.
    let is_quick = |figure: &CardFigure| {
        let MapPlace { replication_factor, min_insync_replicas, .. } = figure.place;
        let is_usual = (replication_factor, min_insync_replicas) == (3, 2);
        is_usual || replication_factor < 3 || !CardQuestion::ONE_KIND.contains(&figure.question)
    };
    let figures = Vec::from_iter(default_card().into_iter().filter(is_small).filter(is_quick));
    assert!(figures.len() >= 27);
    for figure in figures {
        let found = CardFigure::compute(figure.place, figure.question, CardFigure::STATES);
        assert_eq!(found, Ok(figure));
    }
}

#[test]
fn every_figure_is_exact() {
    for figure in default_card() {
        let exhausted = Fewest::MoreThan(figure.place.replication_factor);
        assert!(
            matches!(figure.fewest, Fewest::Faults(_)) || figure.fewest == exhausted,
            "{figure}"
        );
    }
}

/// The schedules with more replicas are not searched here, but played as well.
#[test]
fn every_schedule_comes_to_its_verdict_in_the_engine() {
    for figure in default_card() {
        let (Fewest::Faults(fewest) | Fewest::AtMost(fewest)) = figure.fewest else {
            // No number of processes that die loses a record by itself.
            let is_safe = figure.question == CardQuestion::LoseByCrash;
            assert!(is_safe && figure.steps.is_empty(), "{figure}");
            continue;
        };
        let dies = |step: &&Step| {
            matches!(step, Step::Fault(Disturbance::Crash(_) | Disturbance::PowerCut(_)))
        };
        assert_eq!(figure.steps.iter().filter(dies).count(), usize::from(fewest), "{figure}");
        let kafka = CardFigure::model(figure.place, figure.question).expect("it can be explored");
        let played = support::replay(&kafka, &figure.steps);
        let said = played.and_then(|mut played| played.says(figure.question.forbidden()));
        assert_eq!(said, Ok(true), "{figure}");
    }
}

/// What the card is for: other settings, other numbers.
#[test]
fn the_settings_differ() {
    let card = default_card();
    let fewest = |place: MapPlace| {
        let at = card.iter().filter(|figure| {
            figure.place == place && !CardQuestion::ONE_KIND.contains(&figure.question)
        });
        at.map(|figure| figure.fewest.to_string()).collect::<Vec<_>>().join(" ")
    };
    let said: Vec<String> = CardFigure::places()
        .into_iter()
        .filter(|place| place.replication_factor == 3)
        .map(|place| format!("{place}: {}", fewest(place)))
        .collect();
    let expected = [
        // Until writes stop, the same with one broker down, until a record is lost.
        "elr false all 3 1: 3 2 1",
        "elr false all 3 2: 2 1 2",
        "elr false all 3 3: 1 0 3",
        // Unclean elections; acks=1; no ELR.
        "elr true all 3 2: 2 1 0",
        "elr false 1 3 2: 3 2 0",
        "strict false all 3 2: 2 1 1",
    ];
    assert_eq!(said, expected);
}

/// The card has the last broker down; any other would do.
#[test]
fn it_does_not_matter_who_is_down() {
    let mut figures = default_card();
    figures.retain(|it| is_small(it) && it.question == CardQuestion::BlockOneDown);
    assert!(figures.len() >= 9);
    for figure in figures {
        for down in (0..figure.place.replication_factor).map(BrokerId) {
            let kafka = CardFigure::model(figure.place, figure.question).expect("as above");
            let stop = Step::Fault(Disturbance::CleanStop(down));
            let kafka = kafka.after(vec![stop]).expect("it runs");
            let mut search = Walk::new(kafka, usual_budget(3));
            assert_eq!(search.run_to_answer(), Status::Violated(0));
            let faults = search.violation(0).map(|found| found.faults as u8);
            // The least is not more if anything may go wrong.
            assert_eq!(faults.map(Fewest::Faults), Some(figure.fewest), "{figure} {down:?}");
        }
    }
}

#[test]
fn a_card_is_read_as_it_is_written() {
    let card = default_card();
    assert_eq!(CardFigure::parse(&CardFigure::print(&card)), Ok(card));
    let bad = "# a comment\n\nelr false all 3 2 block = 2: crash 0, sneeze 1\n";
    assert_eq!(CardFigure::parse(bad), Err(MapError { line: 3 }));
    assert_eq!(CardFigure::parse("elr false all 3 2 burn = 2"), Err(MapError { line: 1 }));
}

/// What costs nothing is told as no fault, and may happen more often than there may be faults.
#[test]
fn a_kind_that_is_free_counts_as_nothing() {
    let text = "generation strict\nrecords 1\nfaults 1\nlimit lag free\nlimit clean-stop free";
    let request = SearchRequest::parse(text).expect("a good request");
    let mut session = SearchSession::start(&request).expect("three replicas");
    while session.run(100_000).stage == Stage::Working {}
    let Some(SearchAnswer::Violated(found)) = session.answer() else { panic!("it holds") };
    assert_eq!((found.faults, found.steps.iter().filter(|step| step.is_fault).count()), (1, 1));
    let free = |text: &str| text.starts_with("lag") || text.starts_with("clean-stop");
    assert!(1 < found.steps.iter().filter(|step| free(&step.text)).count());
}

mod large {
    use super::*;

    #[test]
    fn four_replicas_get_an_exact_figure_unless_the_state_limit_is_hit() {
        let place = MapPlace::parse("elr false all 4 3").expect("valid settings");
        let compute = |states| CardFigure::compute(place, CardQuestion::Lose, states).unwrap();
        assert_eq!(compute(1_000).fewest, Fewest::AtMost(3));
        assert!(default_card().contains(&compute(CardFigure::STATES)));
    }
}
