//! A program written against the crates of `588ab220`. It must compile and pass unchanged.
//!
//! It checks types, runs and record counts. Sentences and the durations in an outcome can be corrected.
#![allow(deprecated)]

use std::ops::Range;
use std::rc::Rc;

use highwater_answers::{narration, notices, outcome as sentences};
use highwater_before::cluster::{Options, analyze};
use highwater_editor::{Document, apply_settings};
use highwater_engine::{Command, Node, PartitionId, Stop};
use highwater_explain::{Input, examples, explain};
use highwater_explorer::kafka::{Forbidden, Guard};
use highwater_explorer::map::MapBounds;
use highwater_phrase::playground::Text;
use highwater_phrase::{Label, Lang};
use highwater_playground::advice::{Advice, OUTAGE_MS, advise};
use highwater_playground::challenge::{self, Challenge};
use highwater_playground::grid::{self, Cell};
use highwater_playground::milestones::{self, Milestone};
use highwater_playground::playback::{OPENING_MS, Packet, Playback, packets};
use highwater_playground::{actions, strip};
use highwater_protocol::BrokerId;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_report::{SweepReport, SweepRow};
use highwater_scenario::availability::Availability;
use highwater_scenario::link::RunLink;
use highwater_scenario::outcome::{is_data, user_partitions};
use highwater_scenario::sweep::{Position, RF_MAX};
use highwater_scenario::{
    Completion, Deviation, DeviationKind, Fit, Overrides, RunOutcome, Scenario, Timeline, failures,
    history, library, parse,
};
use highwater_wire::answers::{Answered, FromAnswers, Request, ToAnswers};
use highwater_wire::by_name::Named;
use highwater_wire::explorer::{Finding, FoundStep, FromExplorer, Search, ToExplorer};
use highwater_wire::{SearchButton, Unreadable};
use serde_json::{Value, from_value, json, to_value};

/// With a minimum of 1 the leader returns with an empty disk, and both records are lost. With 2, `b` is rejected.
const LAST_COPY: &str = "scenario last-copy
cluster brokers=3 generation=elr
topic orders rf=3 min.insync.replicas=1
produce a
wait 1s
stop followers clean as others
wait 15s
produce b retries=0
wait 1s
stop leader power-cut as last
replace-disk last
wait 15s
start others
start last
wait 30s
elect unclean
wait 30s
";

fn scenario(text: &str) -> Rc<Scenario> {
    Rc::new(parse(text).unwrap())
}

fn settings(text: &str) -> Overrides {
    Overrides::read(text).unwrap()
}

fn play(text: &str, overrides: &str) -> Timeline {
    Timeline::play(scenario(text), settings(overrides)).unwrap()
}

fn failure(slug: &str) -> &'static str {
    failures::text(slug).unwrap()
}

#[test]
fn failures_are_listed_and_played_on_another_cluster() {
    let slugs: Vec<&'static str> = failures::slugs().collect();
    for slug in [
        "playground",
        "leader-crash",
        "followers-lag",
        "rolling-restart",
        "maintenance-crash",
        "power-cut",
        "zone-lost",
        "leader-isolated",
    ] {
        assert!(slugs.contains(&slug), "{slug}");
        assert_eq!(&*scenario(failure(slug)).slug, slug);
    }
    assert_eq!((failures::HEALTHY, failures::OWN_CLUSTER), ("playground", "my-cluster"));

    let setup = "scenario my-cluster\ncluster brokers=4 generation=strict\ntopic events rf=2\n";
    let healthy: String = failures::healthy_with_setup(setup).unwrap();
    assert_eq!(failures::own_setup(&healthy), Some(setup));
    assert_eq!(failures::own_setup(failure("playground")), None);
    let run = play(&failures::with_setup("zone-lost", setup).unwrap(), "");
    assert_eq!((run.last().brokers().len(), run.completion()), (4, Completion::Complete));
    assert_eq!(failures::with_setup("no-such-failure", setup), None);
}

#[test]
fn an_outcome_is_read_serialized_and_described() {
    let (loses, rejects) = (play(LAST_COPY, ""), play(LAST_COPY, "min=2"));
    let RunOutcome { acknowledged, lost, rejected, unknown, duplicated, .. } = loses.outcome();
    assert_eq!([acknowledged, lost, rejected, unknown, duplicated], [2, 2, 0, 0, 0u32]);
    let outcome: RunOutcome = rejects.outcome();
    assert_eq!((outcome.acknowledged, outcome.lost, outcome.rejected), (1, 0, 1));
    assert_eq!([outcome.lost_commits, outcome.unprocessed, outcome.reprocessed], [0u32; 3]);
    assert!(outcome.went_offline && !outcome.ends_without_leader && !outcome.diverged);
    let _: [Millis; 2] = [outcome.without_writes, outcome.without_leader];
    assert_eq!(loses.score_at(0).acknowledged, 0);
    assert_eq!(RunOutcome::of_records(loses.last()).lost, 2);
    assert_eq!(user_partitions(loses.last()).collect::<Vec<_>>(), [PartitionId(0)]);
    assert!(loses.last().ledger().batches().all(|(_, batch)| is_data(loses.last(), batch)));

    // An outcome that the release serialized can still be read.
    let stored = json!({
        "acknowledged": 2, "lost": 1, "rejected": 0, "unknown": 0, "duplicated": 0,
        "withoutWritesMs": 7, "withoutLeaderMs": 5, "wentOffline": true,
        "endsWithoutLeader": false, "diverged": false, "lostCommits": 0, "unprocessed": 0,
        "reprocessed": 0, "completion": "ended-early",
    });
    let stored: RunOutcome = from_value(stored).unwrap();
    assert_eq!((stored.without_writes, stored.completion), (7, Completion::EndedEarly));
    assert_eq!(to_value(stored).unwrap()["withoutLeaderMs"], 5);

    let figures: [(Label, String); 7] = sentences::figures(&stored, Lang::En);
    assert_eq!(figures[1], (Label::OutcomeLost, "1".to_owned()));
    assert!(sentences::remarks(&stored).any(|remark| remark == Label::RemarkEndedEarly));
    let mut unfinished = RunOutcome::default();
    assert_eq!(sentences::reservation(&unfinished), None);
    unfinished.completion = Completion::EndedEarly;
    assert_eq!(sentences::reservation(&unfinished), Some(Label::NoVerdictEndedEarly));
    let (text, before, now) = (loses.scenario(), loses.overrides(), rejects.overrides());
    let changed: String = sentences::changed_settings(text, before, now, Lang::En);
    assert!(changed.contains("min.insync.replicas=2"));
    let change = sentences::change(text, (before, &loses.outcome()), (now, &outcome), Lang::En);
    assert!(change.contains(&changed));
}

#[test]
fn enums_are_matched_without_a_wildcard() {
    let run = play(failure("maintenance-crash"), "rf=1&min=1");
    let is_complete = match play(failure("leader-crash"), "").completion() {
        Completion::Complete => true,
        Completion::Deviated | Completion::EndedEarly => false,
    };
    let is_changed = match run.fit() {
        Fit::Changed => true,
        Fit::Authored | Fit::OtherGeneration => false,
    };
    let is_writable = match Availability::of(&run.state_at(0), Acks::All) {
        Availability::Writable => true,
        Availability::Blocked | Availability::NoLeader => false,
    };
    let lacks_role = run.deviations().any(|Deviation { line: _, position: _, kind }| match kind {
        DeviationKind::UnfilledRole(_) => true,
        DeviationKind::Overridden(_)
        | DeviationKind::WaitGivenUp { wanted: _, found: _ }
        | DeviationKind::CommandSkipped(_, _) => false,
    });
    assert_eq!([is_complete, is_changed, is_writable, lacks_role], [true; 4]);
}

#[test]
fn a_live_run_takes_actions_that_are_replayed_under_other_settings() {
    let source = failure(failures::HEALTHY);
    let mut run = play(source, "");
    assert!(run.is_live() && run.acks() == Acks::All);
    run.act(run.len(), Command::Stop(BrokerId(1), Stop::Crash)).unwrap();
    run.extend_until(20_000);
    assert!(run.extend_to(run.len() + 1));

    let text: String = history::text(source, &run).unwrap();
    assert!(text.contains("\n# User actions\n"));
    assert_eq!(history::skipped(&text, &play(&text, "")), Vec::<&str>::new());
    assert_eq!(history::skipped(&text, &play(&text, "rf=1&min=1")).len(), 1);

    let blocked = play(&text, "min=3");
    let periods: Vec<(Range<Millis>, Availability)> =
        blocked.availability(blocked.last().now()).collect();
    assert_eq!(periods[0].1, Availability::Writable);
    assert_eq!(periods.last().unwrap().1, Availability::Blocked);
    assert_eq!(Availability::of(blocked.last(), Acks::Leader), Availability::Writable);
    assert!(strip::waiting(blocked.last()) > 0u32);
    assert_eq!(strip::timed_out(&blocked.state_at(0)), 0u32);
}

#[test]
fn reports_are_made_for_a_run_and_a_sweep() {
    let text = scenario(LAST_COPY);
    let run = highwater_report::play(&text, Overrides::NONE).unwrap();
    let report: Value = serde_json::from_str(&highwater_report::run_json(&run)).unwrap();
    assert_eq!(report["outcome"]["lost"], 2);

    let wrong = play(&format!("{LAST_COPY}expect acked b\n"), "min=2");
    let failed: Vec<(u32, String)> = highwater_report::applicable_failures(&wrong);
    assert_eq!(failed, []);
    let wrong = play(&format!("{LAST_COPY}expect not acked b\n"), "");
    assert_eq!(highwater_report::failures(&wrong)[0].0, 18);

    let sweep: SweepReport<'_> = highwater_report::sweep(&text, &Overrides::NONE).unwrap();
    assert!(sweep.positions.iter().map(|row| row.at).eq(Position::all()));
    assert_eq!((sweep.positions.len(), RF_MAX), (30, 5));
    let wanted = Position { rf: 3, min_isr: 2, unclean: false };
    let SweepRow { outcome, .. } = sweep.positions.iter().find(|row| row.at == wanted).unwrap();
    assert_eq!((outcome.lost, outcome.rejected), (0, 1));
    assert_eq!(wanted.settings(&text, &Overrides::NONE).min_insync_replicas, Some(2));
    assert_eq!(to_value(wanted).unwrap(), json!({ "rf": 3, "minIsr": 2, "unclean": false }));
    assert!(highwater_report::pretty(&sweep).contains("\"positions\""));
}

#[test]
fn the_grid_is_played_and_gives_advice() {
    let (text, current) = (scenario(LAST_COPY), Overrides::NONE);
    let Position { rf, min_isr, unclean } = grid::position(&text, &current);
    assert_eq!((rf, min_isr, unclean), (3, 1, false));
    let candidates: Vec<Overrides> = grid::candidates(&text, &current);
    let request = grid::Request {
        text: LAST_COPY.to_owned(),
        settings: candidates.iter().map(Overrides::write).collect(),
    };
    let cells: Vec<Cell> = request.run().unwrap();
    let result = |wanted: &Overrides| Some(cells[candidates.iter().position(|it| it == wanted)?]);

    let cell = Cell::of(LAST_COPY, &play(LAST_COPY, ""));
    assert_eq!(result(&current), Some(cell));
    let Cell { outcome, is_partial, ends_stopped, .. } = cell;
    assert_eq!((outcome.lost, is_partial, ends_stopped), (2, false, false));
    assert!(cell.is_harmed() && !cell.is_clear());

    let Advice { change, text: sentence } = advise(&text, &current, result, Lang::En).unwrap();
    let (better, _name): (Overrides, String) = change.unwrap();
    assert!(result(&better).unwrap().is_clear() && !sentence.is_empty());
    let _: Millis = OUTAGE_MS;
}

#[test]
fn a_run_is_played_back() {
    let run = play(failure("leader-crash"), "");
    let mut found: Vec<Milestone> = Vec::new();
    milestones::extend(&mut found, &run, 0);
    let Milestone { at, from, to, event, .. } = found[0];
    assert_eq!((at, run.event(event).unwrap().at), (3_500, 3_500));
    assert!(from < to && found.iter().any(|it| it.wait == Text::SessionTimeout));

    let mut clock = Playback::at(OPENING_MS);
    assert_eq!(clock.micros(), OPENING_MS * 1_000);
    clock.advance(&run, &found, 100);
    assert!(clock.now() > OPENING_MS);
    let waiting: Option<(&Milestone, Millis)> = Playback::at(5_000).waiting_for(&found);
    assert_eq!(waiting.unwrap().0.wait, Text::SessionTimeout);
    assert_eq!(Playback::default().now(), 0);

    let mut sent = (0..at).flat_map(|now| packets(&run, run.position_at(now), now * 1_000));
    let Packet { from, to, partition, offset, epoch, id, progress, .. } = sent.next().unwrap();
    assert_eq!((from, to, partition), (Node::Producer, Node::Broker(BrokerId(0)), PartitionId(0)));
    assert_eq!((offset, epoch), (Some(0), Some(0)));
    let _: (u32, i32) = (id, progress);

    let losses: Vec<Range<Millis>> = strip::losses(play(LAST_COPY, "").last(), 100);
    assert_eq!(losses.len(), 2);
    let zones = play(failure("zone-lost"), "");
    let offered: Vec<(String, Command)> = actions::available(zones.last(), Lang::Ko);
    assert!(offered.iter().any(|(_, command)| matches!(command, Command::ConsumeInRack(..))));
}

#[test]
fn challenges_keep_their_ids() {
    let all: &[Challenge; 6] = &challenge::ALL;
    let ids = all.each_ref().map(|challenge| challenge.id);
    assert_eq!(ids, ["late", "vanish", "epoch", "last", "today", "settings"]);
    let vanish: &'static Challenge = Challenge::by_id("vanish").unwrap();
    assert_eq!(RunLink::read(vanish.start).slug, failures::HEALTHY);
    assert_ne!(vanish.title(Lang::En), vanish.hint(Lang::En));
    let run = play(LAST_COPY, "");
    assert!(vanish.is_won(&run, run.len()) && !vanish.is_won(&run, 0));
}

#[test]
fn messages_for_the_workers_are_built_and_serialized() {
    let (lang, scenario) = (Lang::Ko, "scenario x".to_owned());
    let (settings, actions) = ("rf=2".to_owned(), "0:k1".to_owned());
    let requests = [
        Request::Run { lang, settings, actions, fingerprint: 7, scenario: scenario.clone() },
        Request::Ask { position: 3, question: highwater_wire::answers::why_event(14) },
        Request::Changed { from: "min=1".to_owned() },
        Request::Check { lang, scenario },
    ];
    assert_eq!(requests.each_ref().map(Request::lang), [Some(lang), None, None, Some(lang)]);
    for request in &requests {
        assert_eq!(&from_value::<Request>(to_value(request).unwrap()).unwrap(), request);
    }
    let old = ToAnswers::Changed { from: "min=1" }.write();
    assert_eq!(Request::from(ToAnswers::read(&old).unwrap()), requests[2]);
    let Unreadable { wanted: _, found } = ToAnswers::read("nonsense").unwrap_err();
    assert_eq!(found, "nonsense");
    assert_eq!((Lang::from_name("ko"), lang.to_name()), (Some(lang), "ko".to_owned()));

    let answered = Answered { endangered: vec![1], windows: vec![(2, 3)], html: "<p>".into() };
    for reply in [FromAnswers::Ready, FromAnswers::Answered(answered)] {
        assert_eq!(from_value::<FromAnswers>(to_value(&reply).unwrap()).unwrap(), reply);
    }

    let place = MapBounds::DEFAULT.places().into_iter().next().unwrap();
    let search = Search::Question { place, question: Forbidden::ALL[0], faults: 2 };
    for request in [ToExplorer::Search(search), ToExplorer::GoOn(9), ToExplorer::Stop] {
        assert_eq!(from_value::<ToExplorer>(to_value(request).unwrap()).unwrap(), request);
    }
    let steps = vec![FoundStep { is_fault: true, word: "crash".to_owned(), number: Some(1) }];
    let ended = FromExplorer::Ended(Finding::Violated { steps, scenario: None });
    assert_eq!(from_value::<FromExplorer>(to_value(&ended).unwrap()).unwrap(), ended);
    let button = SearchButton::Guard { guard: Guard::ALL[0], is_on: false };
    assert_eq!(SearchButton::read(&button.write()), Some(button));
}

#[test]
fn a_run_is_narrated_and_a_text_is_edited() {
    let run = play(&library::text("two-crashes").unwrap(), "");
    let caption = run.captions().next().unwrap();
    assert_eq!(caption.position, 0);
    let authored = run.narration_at(0).unwrap().english();
    assert_eq!(narration::caption(&run, caption, Lang::En), authored);
    assert!(library::notes("two-crashes").is_some());
    assert!(notices::min_above_rf(&play(LAST_COPY, "rf=2&min=3"), Lang::En).is_some());

    assert_eq!(Document::new("scenario x\nnonsense").tokens()[0].to, 8);
    let edited = apply_settings(LAST_COPY, "min=2").unwrap();
    assert_eq!(play(&edited, "").outcome().rejected, 1);
}

#[test]
fn pasted_files_are_read() {
    let described = highwater_kafka_text::describe(play(LAST_COPY, "").last());
    let text = highwater_input::decode(described.as_bytes()).unwrap();
    let mut options = Options::default();
    options.kafka = Some("4.1.0".to_owned());
    assert!(analyze(&text, &options, &mut |_| {}).is_ok());
    assert!(analyze("nonsense", &options, &mut |_| {}).is_err());

    let inputs = [Input::new("compose.yaml", examples::COMPOSE)];
    assert_eq!(explain(&inputs, Lang::En).unwrap().unwrap().sections.len(), 1);
}
