//! After generated actions, a reload, a link and each export show the sentence and the picture that the user saw.

use std::collections::BTreeSet;
use std::rc::Rc;

use highwater_assessment::markdown;
use highwater_diagram::svg::{self, PictureHead};
use highwater_engine::Stop;
use highwater_engine::command::PairCommand;
use highwater_engine::mirror::Site;
use highwater_figure::{Division, Figure};
use highwater_messages::Lang::En;
use highwater_playground::actions::broker_menu;
use highwater_playground::intent::{Intent, Panel, Partitions, StepMode, StressChange};
use highwater_playground::playback::Motion;
use highwater_playground::steps::Step;
use highwater_playground::store::{Beginning, Detail, Notice, Offer, Options, Store, Which};
use highwater_protocol::PartitionId;
use highwater_scenario::failures::{Failure, HEALTHY};
use highwater_scenario::link::{Link, Note};
use highwater_scenario::model::Scenario;
use highwater_scenario::own_cluster::{ClusterChange, Load, SiteLayout};
use highwater_scenario::sweep::Position;
use highwater_scenario::{Direction, library};
use highwater_test_support::{Rand32, pick};

use crate::generated::Generator;
use crate::intents::{fill_cells, open, pictures, set};

/// The page that an address opens.
pub(crate) fn reopened(store: &Store, link: &Link, options: Options) -> Store {
    let link = Link::read(&link.write_whole());
    let (file, motion) = (library::text(&link.slug), Motion::Reduced);
    let mut opened = Store::new(Beginning { link, lang: En, motion, file, options, screen: None });
    opened.apply(Intent::Resize(store.size.0, store.size.1));
    assert_eq!(opened.notice, None, "{}", store.link().write_whole());
    opened
}

pub(crate) fn reloaded(store: &Store) -> Store {
    reopened(store, &store.link(), store.options.clone())
}

fn result(store: &Store) -> Option<[String; 2]> {
    store.result_lines().map(|lines| lines.map(|line| line.sentence()))
}

/// The sentences, the pictures and the designs of a page.
pub(crate) fn seen(store: &Store) -> Vec<String> {
    let scenes = store.scenes();
    let drawn = store.before_run().map(|_| Which::Before).into_iter().chain([Which::Now]);
    let drawings = drawn.map(|which| {
        let (diagram, head) =
            (store.run_diagram(&scenes, which, 340), PictureHead { title: "", style: "" });
        svg::document(&diagram.draw().picture, &[], head, diagram.node_ids())
    });
    let sentences = store.sentences();
    let caption = sentences.is_none().then(|| store.now().sentence.what.clone());
    let mut seen = vec![
        format!("title {}", store.title()),
        format!("result {:?}", result(store)),
        format!("sentences {sentences:?} {caption:?} {:?}", store.skipped_start()),
        format!("cause {:?}", store.shown_cause()),
        format!("remedy {}", store.prevention().is_some()),
        format!("no effect {:?}", store.runs().no_effect(En)),
        format!("offers its result {}", store.offers_result()),
        format!("stress {:?} {}", store.stress.incidents, store.stress.count),
    ];
    seen.extend(pictures(store));
    seen.extend(designs(store));
    seen.extend(drawings);
    seen
}

/// The headings of the table, and the runs of its cells.
pub(crate) fn designs(store: &Store) -> Vec<String> {
    let table = store.table();
    let design = |index: usize| {
        let ((name, column), heading) = (&table.columns[index], table.heading(index, En));
        let runs = Vec::from_iter((0..column.failures.len()).filter_map(|row| column.run(row)));
        let runs = runs.iter().map(|(text, settings)| format!("{}\n{text}", settings.write()));
        let runs = String::from_iter(runs.take(2));
        format!("{name}: {} {} {:?}\n{runs}", heading.differences, heading.settings, heading.zones)
    };
    (0..table.columns.len()).map(design).collect()
}

#[track_caller]
fn assert_same(one: Vec<String>, other: Vec<String>, context: &str) {
    for (one, other) in one.iter().zip(&other) {
        assert_eq!(one, other, "{context}");
    }
    assert_eq!(one.len(), other.len(), "{context}");
}

/// An embedded playground has the present run alone.
fn check_embed(store: &Store, context: &str) {
    let embed = reopened(store, &store.link(), Options { embed: true, ..Options::default() });
    assert_eq!(result(&embed), result(store), "embed, {context}");
    assert_eq!(embed.position(), store.position(), "embed, {context}");
    if let Some(moment) = store.moment().filter(|_| store.timeline().is_live()) {
        let sentence = embed.sentences().map(|[_, now]| now);
        assert_eq!(sentence, Some(moment.now.sentence(store.timeline(), En)), "embed, {context}");
    }
}

/// Share makes its pictures from this figure.
fn check_figure(store: &Store, context: &str) {
    let scenario = Rc::new(Scenario::parse(&store.shared_text().unwrap()).unwrap());
    let settings = *store.timeline().settings();
    let mut figure = Figure::divided(Rc::clone(&scenario), settings, Division::Moments);
    figure.compare_with(store.link().before.map(|before| before.beside(&scenario)));
    let (scene, shared) = figure.result().unwrap_or_else(|| panic!("no result, {context}"));
    let lines = shared.lines(En).map(|line| line.sentence());
    assert_eq!(Some(lines), result(store), "figure, {context}");
    let position = figure.take().unwrap().scenes()[scene].position;
    // A figure chooses the cluster of a pair by itself, and each cluster has its own picture of the result.
    if store.choices().site.is_none() {
        assert_eq!(position, store.position(), "figure, {context}");
    }
}

/// Does one thing that the page offers, and returns its kind.
fn act(user: &mut Generator, random: &mut Rand32) -> &'static str {
    let store = &user.store;
    let at = Position { rf: pick(random, &[2, 4]), min_isr: pick(random, &[1, 2]), unclean: false };
    let (kind, intents) = match random.rand_range(0..24) {
        0 | 1 if store.timeline().is_live() => {
            user.fault();
            return "fault";
        }
        2 | 3 if store.timeline().is_live() => {
            let state = store.timeline().state_at(store.position());
            let items = broker_menu(&state, &state.brokers()[0], En).into_iter();
            let of_zone = items.filter(|it| it.id.as_ref().is_some_and(|id| id.contains("rack-")));
            match &Vec::from_iter(of_zone.map(|item| Intent::Act(item.action)))[..] {
                [] => ("design", vec![design(SiteLayout::Three)]),
                intents => {
                    let intent =
                        intents[random.rand_range(0..intents.len() as u32) as usize].clone();
                    ("zone", vec![intent, Intent::SeekTime(store.micros() / 1_000 + 70_000)])
                }
            }
        }
        4 => {
            user.failure();
            return "failure";
        }
        5 | 6 => {
            user.change();
            return "change";
        }
        7 if !store.is_pinned() => {
            ("pin", vec![Intent::TogglePin, set(pick(random, &["rf=4", "min=1"]))])
        }
        7 | 8 if store.is_pinned() => {
            let name = pick(random, &[HEALTHY, Failure::COMPARED[1].name]);
            let intent = pick(random, &[Intent::ReferenceFailure, Intent::WatchBoth]);
            ("column", vec![intent(name.into())])
        }
        9 => {
            let seed = Intent::Stress(StressChange::NextSeed);
            let incident = Intent::Incident(random.rand_range(1..50), at);
            ("stress cell", vec![Intent::Show(Some(Panel::Stress)), seed, incident])
        }
        10 if let Some(scenario) = &store.derived().grid.scenario => {
            ("grid cell", vec![Intent::Watch(at.apply(scenario, store.overrides()))])
        }
        11 | 12 if store.is_held() && matches!(store.offer(), Offer::Prevention) => {
            ("remedy", vec![Intent::AskForPrevention])
        }
        11 if store.result().is_some() => ("why", vec![Intent::ShowCause]),
        12 if store.can_run_on() => ("run on", vec![Intent::RunOn]),
        13 if let Some(moments) = store.moments() => {
            let index = random.rand_range(0..moments.list.len() as u32);
            ("moment", vec![Intent::ToMoment(index as usize)])
        }
        14 => {
            let later = Intent::SeekTime(store.micros() / 1_000 + 7_777);
            let step = Intent::Step(Direction::Forward, None);
            let intents = [later, Intent::ToStart, Intent::ToEnd, step];
            ("time", vec![intents[random.rand_range(0..4) as usize].clone()])
        }
        15 => {
            let intents = [
                vec![Intent::ToggleReplicas],
                vec![Intent::OpenPartitions(Partitions::One(PartitionId(0)))],
                vec![Intent::SetDetail(Detail::Requests), Intent::LookAt(Some(1))],
                vec![Intent::SetDetail(Detail::Requests), Intent::StepMode(StepMode::Event)],
            ];
            ("view", intents[random.rand_range(0..4) as usize].clone())
        }
        16 if store.before_run().is_some() => ("close", vec![Intent::CloseBefore]),
        16 if store.can_undo() => ("undo", vec![Intent::Undo]),
        17 if !store.is_pinned() => {
            let slug = pick(random, &["kip101-loss", "acks-all-alone", "lag-zero", "two-crashes"]);
            ("library", vec![Intent::Brought(Link::read(slug).into(), library::text(slug))])
        }
        18 if store.leader_to_crash().is_some() => ("crash", vec![Intent::CrashLeader]),
        18 if let Offer::Step(step) = store.offer() => ("step", vec![Intent::TakeStep(step)]),
        19 if store.timeline().pair().is_some() => {
            let stop = Intent::ActOnPair(PairCommand::StopCluster(Site::Source, Stop::Crash));
            let intents = [
                vec![stop, Intent::ActOnPair(PairCommand::FailOver)],
                vec![Intent::SelectCluster(Site::Target)],
            ];
            ("pair", intents[random.rand_range(0..2) as usize].clone())
        }
        19 => ("mirror", vec![Intent::ChangeCluster(ClusterChange::Mirror(true))]),
        20 if store.is_watching() => {
            let intents = [Intent::StopWatching, Intent::UseWatchedSettings];
            ("leave cell", vec![intents[random.rand_range(0..2) as usize].clone()])
        }
        20 => {
            let play = [Intent::ReducedMotion(false), Intent::TogglePlay];
            let ticks = (0..random.rand_range(1..60)).map(|_| Intent::Tick(170));
            ("play", play.into_iter().chain(ticks).collect())
        }
        _ => ("result", vec![Intent::SetDetail(Detail::Simple), Intent::ToResult]),
    };
    intents.into_iter().for_each(|intent| user.apply(intent));
    kind
}

pub(crate) fn design(layout: SiteLayout) -> Intent {
    Intent::ChangeCluster(ClusterChange::Design(layout))
}

/// `STORED_SEEDS=100..200` selects other seeds.
#[test]
fn a_reload_a_link_and_each_export_show_what_the_user_saw() {
    let chosen = std::env::var("STORED_SEEDS").ok().and_then(|text| {
        let (from, to) = text.split_once("..")?;
        Some(from.parse().ok()?..to.parse().ok()?)
    });
    let (mut kinds, mut results) = (BTreeSet::new(), 0);
    for seed in chosen.unwrap_or(0..24) {
        let (mut user, mut random) = (Generator::new(seed), Rand32::new(!seed));
        for _ in 0..10 {
            let had = designs(&user.store);
            let kind = act(&mut user, &mut random);
            kinds.insert(kind);
            user.apply(Intent::Share);
            let (store, context) = (&user.store, format!("seed {seed}: {:#?}", user.steps));
            if ["stress cell", "grid cell", "remedy", "column"].contains(&kind) {
                assert_same(designs(store), had, &format!("looking, {context}"));
            }
            assert_same(seen(&reloaded(store)), seen(store), &format!("reload, {context}"));
            // The advice of the last step comes from the table of failures, which no export has.
            let is_advice = store.shown_step() == Some(Step::WhatToSet);
            if store.moment().is_some() && !is_advice {
                check_embed(store, &context);
            }
            if store.is_held() && !is_advice {
                check_figure(store, &context);
                results += 1;
            }
            if store.is_pinned() {
                let linked = reopened(store, &store.table().link(), Options::default());
                assert_same(designs(&linked), designs(store), &format!("document, {context}"));
            }
        }
    }
    assert!(kinds.len() >= 20 && results >= 30, "{results} results after {kinds:?}");
}

#[test]
fn a_link_at_the_result_of_a_zone_cut_opens_on_it_however_long_the_run_was_watched() {
    let shape = [
        ClusterChange::Brokers(6),
        ClusterChange::Partitions(3),
        ClusterChange::Consumers(3),
        ClusterChange::Sites(SiteLayout::Three),
        ClusterChange::Load(Some(Load::PRESETS[0])),
    ];
    let results = [8_000, 140_000].map(|watched_until| {
        let mut store = open("playground?kafka=4.4", shape.map(Intent::ChangeCluster));
        for (zone, time) in [("rack-link-b", 7_000), ("rack-link-c", watched_until)] {
            let state = store.timeline().state_at(store.position());
            let mut items = broker_menu(&state, &state.brokers()[0], En).into_iter();
            let cut = items.find(|item| item.id.as_deref() == Some(zone)).unwrap();
            store.apply(Intent::Act(cut.action));
            store.apply(Intent::SeekTime(time));
        }
        assert!(reloaded(&store).offers_result());
        store.apply(Intent::ToResult);
        assert_same(seen(&reloaded(&store)), seen(&store), "reload");
        check_figure(&store, "");
        result(&store).unwrap()
    });
    assert_eq!(results[0], results[1]);
}

#[test]
fn a_link_names_a_table_or_a_stress_test_that_does_not_exist() {
    for parts in [&["tab=other"][..], &["tab=other", "stress=seed:x"], &["stress=incidents:0"]] {
        let store = open(&format!("disk-dies?{}", parts.join("&")), []);
        let notes = Vec::from_iter(parts.iter().copied().map(Note::left_out));
        assert_eq!((store.notice, store.stress.count), (Some(Notice::BrokenLink(notes)), 100));
    }
}

#[test]
fn a_reload_keeps_the_document_while_either_design_is_edited() {
    let intents = [design(SiteLayout::Three), Intent::TogglePin, design(SiteLayout::Two)];
    let mut store = open("playground?kafka=4.4", intents);
    let document = |store: &mut Store| {
        fill_cells(store);
        markdown::write(&store.table().document(None, En))
    };
    let written = document(&mut store);
    assert!(written.starts_with("A recovers by itself when any zone fails."), "{written}");
    store.apply(Intent::ReferenceFailure("power-cut".into()));
    let mut opened = reloaded(&store);
    assert_eq!((document(&mut opened), opened.edited_column()), (written, 0));
}
