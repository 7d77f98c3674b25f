//! What the playground's steps state has happened on the latest Kafka release.

use std::cmp::Ordering;
use std::rc::Rc;

use highwater_assessment::assessment::{Measure, times_differ};
use highwater_assessment::comparison::Comparison;
use highwater_lab::totals::{Period, Totals};
use highwater_lab::witness::Witness;
use highwater_playground::steps::{Step, first_link};
use highwater_protocol::KafkaVersion;
use highwater_scenario::failures::Failure;
use highwater_scenario::link::Link;
use highwater_scenario::{Settings, Timeline};
use highwater_trials::comparison::{FailureScenario, baseline};

use super::{read, recordings};

fn recorded_totals(all: &[Witness], failure: &FailureScenario, settings: &Settings) -> Totals {
    let is_wanted = |Witness { played, .. }: &&Witness| {
        let link = Link::read(&played.scenario);
        let kafka = KafkaVersion::by_name(&played.generation).expect("the version is known");
        link.slug == failure.id.name
            && failure.plays_alike(&link.settings.with_kafka(kafka), settings)
    };
    let totals = all.iter().find(is_wanted).and_then(Totals::read);
    totals.unwrap_or_else(|| panic!("{}?{} has no recording", failure.id.name, settings.write()))
}

/// How a measure of one recording compares with that of another. Waits have to differ as noticeably as in a result.
fn compare(measure: Measure, now: &Totals, before: &Totals) -> Ordering {
    let waits = |now: Period, before: Period| {
        let [now, before] = [now, before].map(|wait| wait.length.as_millis() as u64);
        if times_differ(now, before) { now.cmp(&before) } else { Ordering::Equal }
    };
    match measure {
        Measure::Lost => now.lost.cmp(&before.lost),
        Measure::Rejected => now.failed.cmp(&before.failed),
        Measure::Duplicated => now.duplicated.cmp(&before.duplicated),
        Measure::Storage => now.replicas.cmp(&before.replicas),
        Measure::AckTime => now.fastest_ack.cmp(&before.fastest_ack),
        Measure::WithoutWrites => waits(now.producer_wait, before.producer_wait),
        Measure::WithoutReads => waits(now.consumer_wait, before.consumer_wait),
        Measure::LongestWait => waits(now.delay, before.delay),
        _ => panic!("a step states {measure:?}, which no total of a recording shows"),
    }
}

#[test]
fn every_gain_and_cost_of_a_step_is_in_its_recordings() {
    let all = Vec::from_iter(recordings().iter().map(|file| read(file)));
    let opening = first_link().settings;
    let mut missing = Vec::new();
    for step in Step::ALL {
        let failure = FailureScenario::new(Failure::named(step.failure()).unwrap(), None);
        let sides = [baseline(&opening), step.settings(&opening)];
        let [real_before, real_now] = sides.map(|side| recorded_totals(&all, &failure, &side));
        let [before, now] = sides.map(|side| {
            Timeline::run(Rc::clone(&failure.scenario), failure.settings(&side)).unwrap()
        });
        let comparison = Comparison::of_runs(&before, &now);
        let gains = comparison.gains().into_iter().map(|gain| (gain, Ordering::Less));
        let costs = comparison.drawbacks().into_iter().map(|cost| (cost, Ordering::Greater));
        let stated = Vec::from_iter(gains.chain(costs));
        assert_eq!(stated.is_empty(), step == Step::WhatToSet, "{step:?} states {stated:?}");
        for (measure, expected) in stated {
            let found = compare(measure, &real_now, &real_before);
            if found != expected {
                missing
                    .push(format!("{step:?}: {measure:?} is {expected:?}, and on Kafka {found:?}"));
            }
        }
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}
