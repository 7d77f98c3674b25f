//! "What would have prevented this?" offers a change whose replay does not have the harm.

use std::fmt::Write;

use expect_test::expect_file;
use highwater_playground::intent::Intent;
use highwater_playground::store::{Offer, Store};
use highwater_scenario::failures::Failure;
use highwater_scenario::library;

use crate::intents::open;
use crate::scripts::{own_text, result};

pub(crate) fn remedy(store: &Store) -> String {
    store.remedy_lines().unwrap().map(|line| line.sentence()).join(" ")
}

/// Asks the question if the result offers it, and plays the worker's part.
fn ask(store: &mut Store) -> Option<String> {
    store.apply(Intent::ToResult);
    if !matches!(store.offer(), Offer::Prevention) {
        return None;
    }
    let had = result(store);
    store.apply(Intent::AskForPrevention);
    while matches!(store.offer(), Offer::Prevention) {
        let requests = store.next_runs();
        assert!(!requests.is_empty());
        let response = requests.iter().map(|request| request.assess()).collect();
        store.cells.receive(requests, response);
    }
    assert_eq!(result(store), had, "the result stays");
    Some(remedy(store).trim_end_matches([' ', '.']).to_owned())
}

#[test]
fn the_answers_for_the_library_and_the_failures() {
    let failures = [Failure::COMPARED, Failure::OTHERS].concat();
    let links = failures.iter().flat_map(|failure| {
        ["", "&min=1&acks=1"].map(|weaker| format!("{}?kafka=4.4{weaker}", failure.name))
    });
    let (mut text, mut remedies) = (String::new(), 0);
    for link in library::slugs().map(str::to_owned).chain(links) {
        let mut store = open(&link, []);
        let Some(answer) = ask(&mut store) else { continue };
        writeln!(text, "{link}\n  {answer}").unwrap();
        let Offer::Remedy(settings, _) = store.offer() else { continue };
        if !answer.starts_with("With ") {
            continue;
        }
        store.apply(Intent::Watch(*settings));
        let comparison = store.result().unwrap().comparison().unwrap();
        assert!(!comparison.now.harms_records() && !comparison.gains().is_empty(), "{link}");
        assert_eq!(
            answer.starts_with("With less durability"),
            !comparison.risks().is_empty(),
            "{link}"
        );
        remedies += 1;
    }
    expect_file!["prevention.txt"].assert_eq(&text);
    assert!(remedies > 30, "{remedies}");
}

#[test]
fn a_weaker_setting_comes_last_and_with_its_risk() {
    let text = |brokers| {
        format!(
            "scenario s\ncluster kafka=4.4 brokers=3\ntopic t rf={brokers} min.insync.replicas=2\ntraffic 1/s\nwait 3s\n"
        )
    };
    let answer = ask(&mut own_text(&(text(2) + "stop 0 clean\nwait 200s"))).unwrap();
    assert!(answer.starts_with("With replication.factor=3:"), "{answer}");
    let answer = ask(&mut own_text(&(text(3) + "stop followers clean\nwait 200s"))).unwrap();
    assert!(
        answer.starts_with("With less durability, min.insync.replicas=1")
            && answer.contains("only one copy"),
        "{answer}"
    );
}

#[test]
fn the_answer_says_so_if_no_setting_helps() {
    let answer = ask(&mut open("power-cut?kafka=4.4", [])).unwrap();
    assert!(
        answer.starts_with("No change of these settings") && answer.contains("flush.messages"),
        "{answer}"
    );
}

#[test]
fn neither_a_lucky_run_nor_one_that_cannot_be_compared_is_evidence() {
    let answer = ask(&mut open("full-disk", [])).unwrap();
    assert!(!answer.contains("replication.factor") && answer.contains("disk.size"), "{answer}");
    let answer = ask(&mut open("offsets-lost", [])).unwrap();
    assert!(!answer.contains("replication.factor"), "{answer}");
}

#[test]
fn a_change_that_only_reduces_the_harm_is_named() {
    let answer = ask(&mut own_text(
        "scenario s\ncluster kafka=4.4 brokers=3\ntopic t rf=3 retention.ms=60000 segment.ms=10000\ngroup t consumers=1\n\
         traffic 1/s\nwait 5s\npause g1\nwait 6min\nresume g1\nwait 30s",
    ))
    .unwrap();
    assert!(answer.contains("reduces it: auto.offset.reset=earliest"), "{answer}");
}
