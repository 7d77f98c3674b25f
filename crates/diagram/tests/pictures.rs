//! Detailed diagrams of moments that matter, as files that anybody can open.
//!
//! Each is drawn of a scenario at the first moment that fits, in one language and at one width, with
//! the style sheet in it. `UPDATE_EXPECT=1` writes them again; look at them
//! before they are committed.

use std::path::PathBuf;
use std::rc::Rc;
use std::{env, fs};

use highwater_diagram::diagram::{self, Diagram, PictureSize, Subject};
use highwater_diagram::model::{BatchState, Fate, LaneView, MembershipView, RoleView};
use highwater_diagram::{Scene, SceneSnapshot, View, course, svg};
use highwater_messages::{Label, Lang};
use highwater_protocol::Generation;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Direction, Timeline, library};

use crate::long::{LONG_LOGS, NINE_BROKERS, text};

/// What a figure gets on screens 360, 640 and 1280 wide.
const PHONE: i32 = 334;
const COLUMN: i32 = 598;
const DESK: i32 = 866;

struct Picture {
    file: &'static str,
    scenario: fn() -> Scenario,
    generation: &'static str,
    at: Moment,
    width: i32,
    lang: Lang,
}

enum Moment {
    Start,
    End,
    /// The first moment that shows this.
    When(fn(&Scene) -> bool),
}

macro_rules! pictures {
    ($($file:literal: $scenario:expr, $generation:literal, $at:expr, $width:expr, $lang:ident;)*) => {
        &[$(Picture {
            file: $file,
            scenario: || $scenario,
            generation: $generation,
            at: $at,
            width: $width,
            lang: Lang::$lang,
        }),*]
    };
}

const PICTURES: &[Picture] = pictures! {
    "01-start": of("kip101-loss"), "hw", Moment::Start, DESK, Ko;
    "02-acked-not-committed": of("uncommitted-tail"), "strict",
        Moment::When(|scene| batch(scene, "x1") == Some(BatchState::Acked)), COLUMN, En;
    "03-hw-behind": of("hw-round-trip"), "strict",
        Moment::When(|scene| lane(scene, 0).hw == 200 && lane(scene, 1).hw == 100), PHONE, Ko;
    "04-election": of("clean-failover"), "strict",
        Moment::When(|scene| lane(scene, 2).role == RoleView::Elected), DESK, En;
    "05-truncation": of("uncommitted-tail"), "strict",
        Moment::When(|scene| lane(scene, 0).cells.iter().any(|cell| cell.fate != Fate::Here)),
        COLUMN, Ko;
    "06-lost-record": of("kip101-loss"), "hw", Moment::End, DESK, Ko;
    "07-unclean-election": of("unclean-election"), "strict",
        Moment::When(|scene| batch(scene, "m2") == Some(BatchState::Lost)), PHONE, En;
    "08-elr": of("last-replica-standing"), "elr",
        Moment::When(|scene| {
            scene.partitions[0].leader.is_none() && lane(scene, 2).membership == MembershipView::Elr
        }),
        DESK, Ko;
    "09-out-of-isr": of("cut-link"), "strict",
        Moment::When(|scene| scene.partitions[0].isr == [1, 2]), COLUMN, En;
    "10-link-cut-and-slow": text(CUT_AND_SLOW), "kip320",
        Moment::When(|scene| {
            let mut records = scene.messages.iter().filter(|message| message.epoch.is_some());
            let late = records.any(|message| message.sent + message.due < 2 * scene.at);
            late && !scene.cuts.is_empty() && scene.brokers[2].slow != 0
        }),
        DESK, Ko;
    "11-several-partitions": of("placement-3x3"), "strict",
        Moment::When(|scene| scene.partitions[0].isr == [2, 0]), DESK, En;
    "12-long-log": text(LONG_LOGS), "hw", Moment::End, DESK, Ko;
    "13-nine-brokers": text(NINE_BROKERS), "kip320", Moment::End, COLUMN, En;
    "14-diverged": of("kip101-divergence"), "hw", Moment::End, DESK, En;
    "15-long-log-on-a-phone": text(LONG_LOGS), "hw", Moment::End, PHONE, En;
    "16-several-partitions-on-a-phone": of("placement-3x3"), "strict",
        Moment::When(|scene| scene.partitions[0].isr == [2, 0]), PHONE, Ko;
    "17-one-partition-has-lost": text(ONE_LOSS), "hw", Moment::End, COLUMN, Ko;
    "18-consumer-group": of("offsets-lost"), "elr",
        Moment::When(|scene| {
            let lanes = scene.group.iter().flat_map(|group| &group.lanes);
            lanes.into_iter().any(|lane| lane.committed == Some(2) && lane.effect == 3)
        }),
        DESK, En;
};

const ONE_LOSS: &str = "\
scenario one-loss
cluster brokers=2 generation=hw
topic orders partitions=2 rf=2 min.insync.replicas=1 unclean.leader.election.enable=false
assign orders-0 = 1,0
assign orders-1 = 0,1
preload orders-0 name=m records=1 epoch=5
preload orders-1 name=n records=3 epoch=2
produce m2 to orders-0
until acked m2
restart 0 crash
until down 0
until isr orders-0 has 0
stop 1 crash
until leader orders-0 = 0
until lost m2
start 1
until isr orders-0 has 1
";

const CUT_AND_SLOW: &str = "\
scenario cut-and-slow
cluster brokers=3 generation=kip320
topic orders partitions=1 rf=3 min.insync.replicas=1
preload orders-0 name=m records=4 epoch=5
slow 2 20ms
cut 0 1
produce x acks=1
until acked x
produce y
until acked y
";

fn of(slug: &str) -> Scenario {
    library::scenario(slug).expect("the slug is in the library")
}

fn batch(scene: &Scene, name: &str) -> Option<BatchState> {
    scene.producer.batches.iter().find(|batch| &*batch.name == name).map(|batch| batch.state)
}

fn lane(scene: &Scene, broker: u8) -> &LaneView {
    &scene.broker(broker).expect("the broker is there").lanes[0]
}

impl Picture {
    fn draw(&self, style: &str) -> String {
        let generation = Generation::by_name(self.generation).expect("a generation");
        let timeline =
            Timeline::run(Rc::new((self.scenario)()), Settings::of_generation(generation));
        let timeline = timeline.expect("the scenario fits together");
        let course = course(timeline.last().config(), timeline.events());
        let scene_at = |position: usize| {
            let from = timeline.step_meaningful(position, Direction::Backward) + 1;
            let events = (from..=position).flat_map(|at| timeline.events_at(at));
            let recent: Vec<_> = events.collect();
            SceneSnapshot::detailed(
                &timeline.state_at(position),
                View { recent: &recent, course: &course, pan: None },
            )
        };
        let scene = match self.at {
            Moment::Start => scene_at(0),
            Moment::End => scene_at(timeline.len()),
            Moment::When(fits) => (0..=timeline.len())
                .map(scene_at)
                .find(|scene| fits(scene))
                .unwrap_or_else(|| panic!("{}: that never comes", self.file)),
        };
        let subject = Subject::of(timeline.last(), timeline.events());
        let size = PictureSize { width: self.width, height: 0 };
        let diagram = Diagram::of(&scene, &subject, size, self.lang).interactive().detailed();
        let drawing = diagram.draw();
        let head = svg::PictureHead { title: Label::StageTitle.text(self.lang), style };
        let requests = drawing.requests(scene.at * 1_000);
        svg::document(&drawing.picture, &requests, head, diagram.node_ids())
    }
}

/// The colours of the light theme, and the diagram's rules.
fn style() -> String {
    let colours = "svg{--ink:#1b1d21;--soft:#565c66;--line:#dcdad3;--card:#fff;--ask:#f1f0ea;--good:#00694a;\
        --loss:#b3261e;--e0:#0072b2;--e1:#7860e4;--e2:#009e73;--e3:#a0527f;background:#fff}\n";
    colours.to_owned() + diagram::STYLE
}

#[test]
fn the_pictures_are_as_they_were_looked_at() {
    check(PICTURES, "tests/pictures", &style());
}

fn check(pictures: &[Picture], folder: &str, style: &str) {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(folder);
    let update = env::var_os("UPDATE_EXPECT").is_some();
    let mut different = Vec::new();
    for picture in pictures {
        let path = folder.join(format!("{}.svg", picture.file));
        let drawn = picture.draw(style);
        if update {
            fs::write(&path, &drawn).expect("the folder takes files");
        } else if fs::read_to_string(&path).ok().as_deref() != Some(&*drawn) {
            different.push(picture.file);
        }
    }
    assert!(
        different.is_empty(),
        "{different:?} would look different; UPDATE_EXPECT=1 draws them again"
    );
}
