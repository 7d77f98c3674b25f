//! Properties of the page over generated setups, faults and pairs. They read the sentences, the drawn pictures and the
//! events, and not the subject that the storyboard has chosen.

use std::ops::Range;

use highwater_assessment::comparison::Comparison;
use highwater_diagram::draw::Shape;
use highwater_diagram::model::Fate;
use highwater_diagram::{SceneSnapshot, find_record};
use highwater_engine::{Cluster, Fact};
use highwater_messages::Lang::En;
use highwater_playground::intent::Intent;
use highwater_playground::store::{Store, Which};
use highwater_protocol::ErrorCode;
use highwater_scenario::Timeline;
use highwater_scenario::failures::Failure;
use highwater_test_support::load_seeds;
use highwater_trials::table::Cell;
use regex_lite::Regex;

use crate::generated::Generator;
use crate::intents::{fill_cells, open, set};

const RECORD: &str = r"(#[A-Z]+|\bm\d+)";
const BROKERS: &str = r"[Bb]rokers? (\d+(?:(?:, | and | or )\d+)*)";

/// One run as the page draws it.
struct Picture<'a> {
    run: &'a Timeline,
    position: usize,
    scene: &'a SceneSnapshot,
    texts: Vec<String>,
}

impl Picture<'_> {
    fn has_word(&self, word: &str) -> bool {
        self.texts.iter().any(|text| text.split([' ', ',', ':']).any(|own| own == word))
    }

    /// The brokers whose drawn logs have a record.
    fn holders(&self, record: &str) -> Vec<u8> {
        let lanes = self.scene.brokers.iter().flat_map(|broker| &broker.lanes);
        let holding = lanes.filter(|lane| {
            lane.cells.iter().any(|it| *it.name == *record && it.fate == Fate::Here)
        });
        holding.map(|lane| lane.broker).collect()
    }

    fn shows_as_lost(&self, record: &str) -> bool {
        let mut cells = self.scene.brokers.iter().flat_map(|it| &it.lanes).flat_map(|it| &it.cells);
        cells.any(|cell| *cell.name == *record && cell.fate == Fate::Lost)
            || self.scene.writes.records.iter().any(|it| *it.name == *record && it.is_lost)
    }

    fn has_rejected(&self, state: &Cluster, record: &str) -> bool {
        let batch = find_record(state, record).and_then(|id| state.ledger().batch_of(id));
        (1..=self.position).flat_map(|position| self.run.events_at(position)).any(|event| {
            event.fact.batch() == batch.map(|(id, _)| id)
                && matches!(
                    event.fact,
                    Fact::WillRetry { error, .. } | Fact::Refused { error, .. }
                        if error == ErrorCode::NotEnoughReplicas
                )
        })
    }

    /// What a sentence names or claims, and this picture does not show.
    fn contradictions(&self, sentence: &str) -> Vec<String> {
        let (state, mut found) = (self.run.state_at(self.position), Vec::new());
        let mut check = |pattern: &str, holds: &dyn Fn(&[&str]) -> bool| {
            let pattern = pattern.replace("RECORD", RECORD).replace("BROKERS", BROKERS);
            for captures in Regex::new(&pattern).unwrap().captures_iter(sentence) {
                let groups = Vec::from_iter(captures.iter().flatten().map(|it| it.as_str()));
                if !holds(&groups[1..]) {
                    found.push(format!("“{}” in “{sentence}”", groups[0]));
                }
            }
        };
        let ids = |list: &str| {
            Vec::from_iter(list.split([' ', ',']).filter_map(|id| id.parse::<u8>().ok()))
        };
        let partitions = &self.scene.partitions;
        let is_down = |id: &u8| self.scene.broker(*id).is_some_and(|it| it.process.is_down());
        check(r"(orders-\d)", &|it| partitions.iter().any(|drawn| *drawn.name == *it[0]));
        check("RECORD", &|it| {
            let batch = find_record(&state, it[0]).and_then(|id| state.ledger().batch_of(id));
            let partition = batch.map(|(id, _)| state.ledger().batch(id).partition.0);
            self.has_word(it[0]) && partitions.iter().any(|drawn| Some(drawn.id) == partition)
        });
        check("BROKERS", &|it| ids(it[0]).iter().all(|id| self.scene.broker(*id).is_some()));
        check(r"[Cc]onsumer (\d)", &|_| self.scene.group.is_some());
        check("RECORD is (?:only )?on BROKERS", &|it| self.holders(it[0]) == ids(it[1]));
        check("No copy of RECORD", &|it| self.holders(it[0]).is_empty());
        check("No running broker has RECORD", &|it| self.holders(it[0]).iter().all(is_down));
        check("BROKERS (?:crash|loses? power)", &|it| ids(it[0]).iter().all(is_down));
        check("BROKERS (?:becomes the leader|returns and leads|leads)", &|it| {
            partitions.iter().any(|partition| partition.leader == ids(it[0]).pop())
        });
        check("reject(?:s|ed) RECORD", &|it| self.has_rejected(&state, it[0]));
        check(r"lost(?: without an error)? \(RECORD", &|it| self.shows_as_lost(it[0]));
        check("RECORD (?:is )?lost", &|it| self.shows_as_lost(it[0]));
        found
    }
}

fn texts(shapes: &[Shape], all: &mut Vec<String>) {
    for shape in shapes {
        match shape {
            Shape::Text { text, .. } => all.push(text.to_string()),
            Shape::Group(group) => texts(&group.shapes, all),
            _ => {}
        }
    }
}

/// What the texts of each moment say, and its pictures or events contradict.
fn contradictions(store: &mut Store) -> Vec<String> {
    let mut found = Vec::new();
    for index in 0..store.moments().map_or(0, |moments| moments.list.len()) {
        store.apply(Intent::ToMoment(index));
        let (scenes, moment) = (store.scenes(), store.moment().unwrap());
        let [before, now] = store.sentences().unwrap();
        let now = if before.starts_with("Both runs") { before.clone() } else { now };
        let runs =
            [(Which::Before, scenes.before.as_ref(), before), (Which::Now, Some(&scenes.now), now)];
        for (which, scene, sentence) in runs {
            let Some(scene) = scene else { continue };
            let drawing = store.run_diagram(&scenes, which, store.picture_height(which)).draw();
            let (run, position) = (store.runs().run(which), moment.of(which).unwrap().position);
            let mut picture = Picture { run, position, scene, texts: Vec::new() };
            drawing.picture.parts.iter().for_each(|part| texts(&part.shapes, &mut picture.texts));
            let mut sentences = vec![sentence];
            sentences.extend(store.heading(which).into_iter().map(|line| line.lead));
            if store.is_held() && which == Which::Now {
                sentences.extend(store.result_lines().unwrap().map(|line| line.sentence()));
            }
            let mut own =
                Vec::from_iter(sentences.iter().flat_map(|it| picture.contradictions(it)));
            let has_shrunk = (1..=position).flat_map(|it| run.events_at(it)).any(
                |event| matches!(&event.fact, Fact::IsrChanged { from, to, .. } if to.len() < from.len()),
            );
            if moment.title(En) == "ISR shrinks" && !has_shrunk {
                own.push("the title “ISR shrinks”".to_owned());
            }
            found.extend(own.iter().map(|it| format!("moment {index}, {which:?}: {it}")));
        }
    }
    found
}

fn assert_none(failures: &[String]) {
    assert!(failures.is_empty(), "{} failures:\n{}", failures.len(), failures.join("\n"));
}

fn report(seed: u64, generator: &Generator, found: &[String]) -> Option<String> {
    let steps = generator.steps.join(", ");
    (!found.is_empty()).then(|| format!("seed {seed}: {steps}\n  {}", found.join("\n  ")))
}

/// In these seeds, a sentence is about a broker without a replica, an offset commit, an old record of the traffic, or
/// a lost record that a former leader still has.
const RARE_SUBJECTS: [u64; 7] = [75, 134, 176, 214, 226, 242, 403];

#[test]
fn each_picture_shows_what_its_sentences_name() {
    let failures = load_seeds(70).chain(RARE_SUBJECTS).filter_map(|seed| {
        let mut generator = Generator::new(seed);
        let mut times = Vec::new();
        if generator.one_in(2) {
            generator.failure();
        } else {
            while times.is_empty() || generator.one_in(2) {
                times.push(generator.fault());
            }
        }
        generator.apply(Intent::ToResult);
        let mut found = contradictions(&mut generator.store);
        let moments = generator.store.moments().map_or(&[][..], |it| it.before_result());
        let has_moment = |period: &&Range<u64>| moments.iter().any(|it| period.contains(&it.at));
        found.extend(
            times.iter().filter(|it| !has_moment(it)).map(|it| format!("no moment in {it:?}")),
        );

        let former = generator.store.timeline().clone();
        generator.change();
        let store = &mut generator.store;
        found.extend(contradictions(store));
        if let Some(before) = store.before_run() {
            let [forward, back] = [(before, store.timeline()), (store.timeline(), before)]
                .map(|(before, now)| Comparison::of_runs(before, now));
            if (forward.gains(), forward.costs()) != (back.costs(), back.gains()) {
                found.push("swapping the sides does not swap gain and cost".to_owned());
            }
        } else if store.runs().has_no_effect() {
            let [before, now] = [&former, store.timeline()].map(|run| run.outcome().lost);
            if (before > 0) != (now > 0) {
                found.push("a change that decides a loss is said to have no effect".to_owned());
            }
        } else if store.notice.is_none() && former.outcome() != store.timeline().outcome() {
            found.push("the change is not compared".to_owned());
        }
        report(seed, &generator, &found)
    });
    assert_none(&Vec::from_iter(failures));
}

#[test]
fn the_pictures_of_the_library_show_the_records_that_a_result_names() {
    for link in ["kip101-divergence", "kip101-loss", "acks-min-isr", "two-crashes"] {
        for change in ["min=2", "acks=1", "rf=2"] {
            let mut store = open(link, [Intent::Resize(1_300, 520), set(change)]);
            let result = store.moments().map_or(0, |it| it.before_result().len());
            let mut found = contradictions(&mut store);
            // An author's captions can speak of the past.
            found.retain(|it| it.starts_with(&format!("moment {result},")));
            assert_eq!(found, [""; 0], "{link} with {change}");
        }
    }
}

#[test]
fn a_single_fault_that_harms_has_a_cause() {
    let failures = load_seeds(140).filter_map(|seed| {
        let mut generator = Generator::new(seed);
        generator.fault();
        generator.apply(Intent::ToResult);
        let runs = generator.store.runs();
        let is_unexplained = runs.cause().is_some_and(|cause| cause.question().is_none());
        let found = Vec::from_iter(is_unexplained.then(|| runs.result_sentence(En)));
        report(seed, &generator, &found)
    });
    assert_none(&Vec::from_iter(failures));
}

#[test]
fn the_cells_of_a_column_stay_while_the_other_is_edited() {
    let pinned_cells = |store: &mut Store| {
        fill_cells(store);
        let rows = store.table().rows.into_iter().filter(|row| row.cells[0] != Cell::NoSuchZone);
        // The row of assumed zones gives way to those of real ones.
        let rows = rows.filter(|row| row.failure.id != Failure::ZONE_LOST.name.into());
        Vec::from_iter(rows.map(|row| (row.failure.id.clone(), row.cells[0].label(En))))
    };
    for seed in load_seeds(7) {
        let mut generator = Generator::new(seed);
        generator.apply(Intent::TogglePin);
        let cells = pinned_cells(&mut generator.store);
        for _ in 0..2 {
            generator.change();
            assert_eq!(pinned_cells(&mut generator.store), cells, "{:?}", generator.steps);
        }
    }
}
