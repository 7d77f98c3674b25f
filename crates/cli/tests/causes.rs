//! At every position of every control that a library page offers, the page, the figure and the terminal name one cause,
//! and its decisions are absent from the other run.

use std::rc::Rc;

use highwater_diagram::find_record;
use highwater_engine::event::ElectedFrom;
use highwater_engine::{Cluster, Event, Fact};
use highwater_figure::{Figure, offered_values};
use highwater_messages::{Lang::En, Locale};
use highwater_playground::intent::Intent;
use highwater_playground::playback::Motion;
use highwater_playground::store::{Beginning, Options, Store};
use highwater_protocol::{BrokerId, ErrorCode};
use highwater_scenario::link::Link;
use highwater_scenario::{Settings, Timeline, library};
use highwater_storyboard::cause::{Cause, Decision, DecisionKind};
use highwater_test_support::{at_least, in_turn, sample};
use rayon::prelude::*;

use crate::binary::highwater;

/// The figure of a library page after each move of a control, and with both sides of its switch.
/// The scenario's own comparison, and half of the moves that its controls offer.
fn moved_figures(slug: &str, turn: usize) -> Vec<Figure> {
    let open = || Figure::with_release(Rc::new(library::scenario(slug).unwrap()));
    let start = open();
    let mut moves = Vec::new();
    for control in start.relevant_controls() {
        let own = start.played_values(control);
        let values = offered_values(start.model(), control, own[0])
            .into_iter()
            .filter(|value| own != [*value]);
        moves.extend(values.map(|value| Settings::NONE.with(control, Some(value))));
    }
    let moved = in_turn(turn, 2, moves).into_iter().map(|settings| {
        let mut figure = open();
        figure.move_control(settings, En);
        figure
    });
    start.with_both_sides().into_iter().chain(moved).collect()
}

fn on_page(slug: &str, [before, now]: [Settings; 2]) -> Option<String> {
    let mut store = Store::new(Beginning {
        link: Link {
            slug: slug.to_owned(),
            settings: now,
            before: Some(before.into()),
            ..Link::default()
        },
        lang: En,
        motion: Motion::Reduced,
        file: library::text(slug),
        options: Options::default(),
        screen: None,
    });
    store.apply(Intent::ShowCause);
    store.shown_cause()
}

fn in_terminal(slug: &str, settings: [Settings; 2]) -> String {
    let columns = settings.map(|settings| settings.write()).join("|");
    let output = highwater(&["compare", slug, &columns]);
    String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
}

/// Whether the events of another run have a run's decision too. `None` for a decision that describes a state.
fn is_also_in(decision: &Decision, own: &Timeline, other: &Timeline) -> Option<bool> {
    let end = other.last();
    let record = decision.record.as_ref().and_then(|name| find_record(end, name));
    let batch = record.and_then(|record| end.ledger().batch_of(record)).map(|(batch, _)| batch);
    let of_write = || other.events().filter(|event| batch.is_some() && event.fact.batch() == batch);
    let state = |event: &Event| other.state_at(other.position_of(event.id).unwrap());
    let holds = |state: &Cluster, broker: BrokerId| {
        let replica = state.replica(broker, decision.partition);
        replica.is_some_and(|replica| {
            replica.log.entries().iter().any(|entry| Some(entry.record) == record)
        })
    };
    let election = |event: &Event| match event.fact {
        Fact::LeaderElected { partition, leader, from, .. } if partition == decision.partition => {
            Some((leader, from))
        }
        _ => None,
    };
    let elects_as_often = |broker, sources: &[ElectedFrom]| {
        let count = |run: &Timeline| {
            run.events()
                .filter_map(election)
                .filter(|(leader, from)| *leader == broker && sources.contains(from))
                .count()
        };
        count(own) <= count(other)
    };
    let is_rejection = |fact: &Fact| {
        matches!(
            fact,
            Fact::WillRetry { error: ErrorCode::NotEnoughReplicas, .. }
                | Fact::Refused { error: ErrorCode::NotEnoughReplicas, .. }
        )
    };
    let first_arrival = of_write()
        .find(|event| is_rejection(&event.fact) || matches!(event.fact, Fact::Appended { .. }));
    let arrives_with = |size, minimum| {
        first_arrival.map(state).is_some_and(|state| {
            state.registration(decision.partition).unwrap().isr.len() == size
                && usize::from(state.min_insync_replicas(decision.partition)) == minimum
        })
    };
    let is_lost = batch.is_some_and(|batch| end.lost_records().contains_key(&batch));
    Some(match decision.kind {
        DecisionKind::Elected(broker) => elects_as_often(broker, &[ElectedFrom::Isr]),
        DecisionKind::ElectedFromElr(broker) => elects_as_often(broker, &[ElectedFrom::Elr]),
        DecisionKind::ElectedStale(broker) => {
            elects_as_often(broker, &[ElectedFrom::AnyReplica, ElectedFrom::LastKnownLeader])
        }
        DecisionKind::ElectedWithout(_)
        | DecisionKind::ElectedUncleanly(..)
        | DecisionKind::ElectedAfterUncleanShutdown(_)
        | DecisionKind::ElectedWithNewDisk(_)
        | DecisionKind::ElectedAfterRemoval(_)
        | DecisionKind::DisksLost(_)
        | DecisionKind::CopiesLost(_)
        | DecisionKind::Unflushed(_) => is_lost,
        DecisionKind::TruncatedToHighWatermark(broker) => is_lost && !holds(end, broker),
        DecisionKind::ElectedWith(broker) | DecisionKind::KeptByEpoch(broker) => holds(end, broker),
        DecisionKind::Rejected(isr) => {
            first_arrival.is_some_and(|event| is_rejection(&event.fact))
                && arrives_with(isr.size, isr.minimum)
        }
        DecisionKind::Accepted(isr) => {
            first_arrival.is_some_and(|event| !is_rejection(&event.fact))
                && arrives_with(isr.size, isr.minimum)
        }
        DecisionKind::SentAgain => {
            of_write().any(|event| matches!(event.fact, Fact::ProduceSent { attempt: 2.., .. }))
        }
        DecisionKind::RetryRecognized => {
            of_write().any(|event| matches!(event.fact, Fact::Recognized { .. }))
        }
        DecisionKind::AppendedAgain { .. } => end
            .duplicated_records(decision.partition)
            .into_iter()
            .any(|duplicate| Some(duplicate) == record),
        DecisionKind::AckedBeforeCopy | DecisionKind::NoAckRequested | DecisionKind::DidNotWait => {
            own.acks() == other.acks() && own.weakest_acks() == other.weakest_acks()
        }
        _ => return None,
    })
}

#[derive(Default)]
struct Findings {
    pairs: usize,
    decisions: usize,
    wrong: Vec<String>,
}

fn check(slug: &str, turn: usize) -> Findings {
    let mut findings = Findings::default();
    for figure in moved_figures(slug, turn) {
        let Some(shown) = figure.comparison().filter(|shown| shown.result.needs_cause()) else {
            continue;
        };
        let runs = [shown.before.timeline(), shown.now.timeline()];
        let settings = runs.map(|run| *run.settings());
        let cause = shown.result.cause_sentence(&Locale::of(En, runs[1].last()));
        let mut report = |problem: String| {
            findings.wrong.push(format!("{slug}?{}: {cause}\n  {problem}", settings[1].write()))
        };
        let page = on_page(slug, settings);
        if page.as_ref() != Some(&cause) {
            report(format!("the page has {page:?}"));
        }
        // Each call starts a process and plays both runs again, so the command gets every third pair.
        let terminal = (findings.pairs % 3 == 0).then(|| in_terminal(slug, settings));
        if let Some(terminal) = terminal.filter(|it| !it.contains(&format!("Cause: {cause}\n"))) {
            report(format!("the terminal has {terminal}"));
        }
        findings.pairs += 1;
        let Cause::Changed(decisions) = &shown.result.cause else { continue };
        for (own, decision) in decisions.iter().enumerate() {
            let is_shared = is_also_in(decision, runs[own], runs[1 - own]);
            // A state is compared with the other run's answer to the same question.
            if is_shared.unwrap_or(decision.kind == decisions[1 - own].kind) {
                report(format!("both runs have {:?}", decision.kind));
            }
            findings.decisions += usize::from(is_shared.is_some());
        }
    }
    findings
}

mod large {
    use super::*;

    #[test]
    fn every_control_has_one_cause_that_only_one_run_has() {
        let all: Vec<Findings> = sample(library::slugs())
            .par_iter()
            .enumerate()
            .map(|(turn, slug)| check(slug, turn))
            .collect();
        let wrong = Vec::from_iter(all.iter().flat_map(|findings| findings.wrong.clone()));
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
        let pairs: usize = all.iter().map(|findings| findings.pairs).sum();
        let decisions: usize = all.iter().map(|findings| findings.decisions).sum();
        assert!(
            pairs > at_least(700 / 2) && decisions > at_least(600 / 2),
            "{pairs} pairs, {decisions} decisions"
        );
    }
}
