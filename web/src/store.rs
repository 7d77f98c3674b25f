//! The one place where a reader's wishes become something else.
//!
//! The store owns the timeline and everything that is chosen on the page. Components get values
//! that were made of it and can't change it.

mod acting;
mod asking;
mod caption;
mod comparing;
mod failures;
mod grid;
mod intents;
mod live;
mod opening;
mod pair;
mod predicting;
mod result;
mod runs;
mod searching;
mod settings;
mod shaping;
mod stage;
mod startup;
mod stepping;
mod stress;
mod undo;

use highwater_engine::mirror::Site;
use std::cell::{OnceCell, RefCell};
use std::rc::Rc;

use highwater_answers::changed::Change;
use highwater_answers::searching::Searching;
use highwater_engine::PartitionId;
use highwater_phrase::playground::Text;
use highwater_phrase::{Label, Lang};
use highwater_playground::challenge::Challenge;
use highwater_playground::comparison::FailureScenario;
use highwater_playground::playback::{Motion, Playback};
use highwater_playground::result::{Line, RunResult};
use highwater_playground::steps::{Step, first_link};
use highwater_playground::strip::{self, Tick};
use highwater_protocol::lag::Millis;
use highwater_scenario::Settings;
use highwater_scenario::link::{self, Link, Note};
use highwater_scenario::model::Scenario;
use highwater_scenario::settings::Setting;
use highwater_scenario::{RunOutcome, Timeline};
use highwater_scene::diagram::Subject;

use crate::intent::{Menu, Panel, Partitions, StepMode};

pub use asking::{COMPARE, Inquiry, Slot, Wish};
pub use grid::Grid;
pub use live::Live;
pub use opening::WRITE;
pub use opening::wanted;
pub use predicting::{Guesses, Standing};
pub use result::Offer;
pub use runs::Runs;
pub use stage::Which;
pub use startup::{Beginning, LoadingScreen, Options};
pub use stepping::{SPEED_NORMAL, SPEEDS};
pub use stress::Stress;

/// Where the scenario comes from.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Source {
    /// The library.
    Library(String),
    /// No script.
    FreePlay,
    /// The reader's own text.
    OwnText,
}

/// Something to tell the reader besides the run itself.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Notice {
    /// A wish was refused, for this reason.
    Refused(highwater_engine::Refusal),
    /// An action in the past has replaced the later ones.
    ActionsDropped,
    /// Combined nodes and a release with ZooKeeper were asked for together.
    CombinedNeedsKraft,
    /// Something in a link was not taken as it stands.
    BrokenLink(Vec<Note>),
    /// A file did not arrive.
    NotFetched,
    /// The user acted before the script's end.
    ScriptStopped,
    /// A further change has left the gain and the cost as they were.
    SameResult,
    /// The search does not cover a mirror.
    MirrorNotCovered,
    /// Nor tiered storage.
    TiersNotCovered,
    /// A finding of the explorer is played.
    Finding,
    /// So many commands don't apply to a changed cluster.
    Dropped(usize),
    /// A fixed text.
    Text(Text),
}

/// Everything on the page.
pub struct Store {
    /// The language.
    pub lang: Lang,
    motion: Motion,
    /// The room for the picture.
    pub size: (i32, i32),
    /// The form of the page.
    pub options: Options,
    /// Whether the picture is on screen.
    pub is_visible: bool,
    /// The challenge, and whether it has been won.
    pub challenge: Option<(&'static Challenge, bool)>,
    /// The milestones of a live run.
    pub live: Live,
    /// The history under other settings.
    pub grid: Grid,
    /// The results of the grid and of the table of failures.
    pub runs: Runs,
    /// The stress test.
    pub stress: Stress,
    /// Every failure, on the cluster that they are played on.
    failures: Rc<[FailureScenario]>,
    /// The one that is shown, if the user has not acted in it.
    pub failure: Option<&'static str>,
    /// The settings that the table of failures compares with, if they are not the usual ones.
    pub pinned: Option<Settings>,
    /// The run with the user's actions as a text, if it can be written as one.
    pub history: Option<Rc<str>>,
    /// The lines of the user's actions that had no effect under these settings.
    pub skipped: Vec<u32>,
    /// Which nodes the diagram draws.
    pub subject: Subject,
    plays_finding: bool,
    /// The user's settings, while a finding is played under the generation that stands for their release.
    searched_from: Option<Settings>,

    /// Where the scenario comes from.
    pub source: Source,
    scenario: Rc<Scenario>,
    /// The text it was made of.
    text: Rc<str>,
    overrides: Settings,
    timeline: Timeline,
    /// The cluster of a pair that the user has selected.
    selected: Option<Site>,
    /// Which setting was changed last.
    last_set: Option<Setting>,
    /// The same script under the settings before that change.
    compared_with: Option<Timeline>,
    /// Whether that run gets a picture of its own, once something has failed.
    shows_before: bool,
    /// The result of a failure, or of two runs.
    result: Option<RunResult>,
    /// The speed of playback up to that result, in percent.
    result_speed: OnceCell<u32>,
    /// The gain and the cost before the last change, if two runs were shown then.
    earlier_lines: Option<[Line; 2]>,
    /// The steps that have been shown.
    seen_steps: Vec<Step>,
    /// Whether the user has asked what to set.
    wants_advice: bool,
    /// The outcome of the whole run.
    pub outcome: RunOutcome,
    /// The time up to which it counts. A live run goes on after that.
    pub outcome_until: Millis,
    /// What that change did.
    change: Option<Rc<Change>>,
    pub(crate) course: Rc<[u32]>,
    pub(crate) pan: Option<u32>,
    /// The marks on the time line.
    pub ticks: Rc<[Tick]>,

    position: usize,
    clock: Playback,
    is_playing: bool,
    /// Whether playback pauses only at the captions of the script.
    stops_at_captions: bool,
    /// An index into the speeds.
    pub speed: usize,
    /// How far a step goes.
    pub mode: StepMode,

    /// What stands beside the picture.
    pub panel: Option<Panel>,
    /// Whether the user has opened the table of failures, which otherwise shows only under Details.
    is_table_open: bool,
    /// What is asked about the run, and the answer.
    pub inquiry: Inquiry,
    /// What the reader has answered to the script's questions.
    pub guesses: Guesses,
    /// Another number for every other run.
    run: u64,
    /// The menu that is open.
    pub menu: Option<Menu>,
    /// The partition whose operations are shown.
    pub operated: PartitionId,
    /// The partitions that the user has chosen to see.
    opened: Option<Partitions>,
    /// The heights that the pictures before and now need to show everything.
    least_heights: [i32; 2],
    /// The run before a slider of the cluster's menu began to move.
    shape_drag: Option<shaping::Drag>,
    /// The search for the least that must go wrong.
    pub searching: Searching,
    /// Something to tell the reader.
    pub notice: Option<Notice>,
    /// The text of a link that could not be played.
    pub invalid_text: Option<Rc<str>>,
    /// Its errors, as HTML.
    mistakes_told: Rc<str>,

    captions: RefCell<caption::Cache>,
    undo_stack: undo::UndoStack,
    /// The run that another one has replaced, until the page has made it an entry of the browser's history.
    pub(crate) replaced: Option<Link>,
}

impl Store {
    /// A page as a link and the browser want it.
    ///
    /// # Panics
    /// Never: what can't be opened is replaced by what always can.
    #[must_use]
    pub fn new(beginning: Beginning) -> Store {
        let Beginning { mut link, lang, motion, file, options, screen } = beginning;
        let challenge = options.challenge.as_deref().and_then(Challenge::by_id);
        if let Some(challenge) = challenge.filter(|_| link == Link::default()) {
            link = Link::read(challenge.start);
        }
        if link == Link::default()
            && !options.embed
            && !options.detailed
            && options.challenge.is_none()
        {
            link = first_link();
        }
        let opened = opening::open(&link, file.as_deref());
        let mut store = Store {
            lang,
            motion,
            size: screen.map_or((720, 340), |it| it.size),
            options,
            is_visible: true,
            challenge: challenge.map(|it| (it, false)),
            live: Live::default(),
            grid: Grid::default(),
            runs: Runs::default(),
            stress: Stress::default(),
            failures: failures::on_cluster_of(opened.timeline.model()),
            failure: None,
            pinned: None,
            history: None,
            skipped: Vec::new(),
            subject: Subject::default(),
            plays_finding: false,
            searched_from: None,
            source: opened.source,
            scenario: Rc::clone(opened.timeline.model()),
            invalid_text: None,
            text: opened.text,
            overrides: *opened.timeline.settings(),
            timeline: opened.timeline,
            last_set: None,
            selected: opened.selected,
            compared_with: None,
            shows_before: false,
            result: None,
            result_speed: OnceCell::new(),
            earlier_lines: None,
            seen_steps: Vec::new(),
            wants_advice: false,
            outcome: RunOutcome::default(),
            outcome_until: 0,
            change: None,
            course: Rc::from([]),
            pan: None,
            ticks: Rc::from([]),
            position: 0,
            clock: Playback::default(),
            is_playing: false,
            stops_at_captions: false,
            speed: SPEED_NORMAL,
            mode: StepMode::Meaning,
            panel: None,
            is_table_open: false,
            inquiry: Inquiry::default(),
            guesses: Guesses::default(),
            run: 0,
            menu: None,
            operated: PartitionId(0),
            opened: None,
            least_heights: [0; 2],
            shape_drag: None,
            searching: Searching::default(),
            notice: opened.notice,
            mistakes_told: Rc::from(""),
            captions: RefCell::default(),
            undo_stack: undo::UndoStack::default(),
            replaced: None,
        };
        store.compare_as_linked(opened.before, true);
        store.new_run();
        store.look_over(&link);
        store.start_at(opened.at);
        if let Some(screen) = screen.filter(|_| link == first_link()) {
            store.continue_film(screen);
        }
        if store.options.challenge.is_some() && challenge.is_none() {
            store.notice = Some(Notice::Text(Text::UnknownChallenge));
        }
        store
    }

    /// Notes what follows from another timeline or branch.
    fn new_run(&mut self) {
        self.run += 1;
        self.show_selected();
        self.invalid_text = None;
        (self.outcome, self.outcome_until) =
            (self.timeline.outcome().for_clients(), self.timeline.last().now());
        self.inquiry.is_old = true;
        self.wants_advice = false;
        self.update_history();
        self.update_change();
        self.live = Live::of(&self.timeline);
        self.subject = Subject::of(self.timeline.last(), self.timeline.events());
        self.subject.producer |= self.source == Source::FreePlay;
        if let Some(before) = self.before_run() {
            let mut subject = self.subject.clone();
            subject.add_run(before.last(), before.events());
            self.subject = subject;
        }
        self.course = if self.timeline.is_live() {
            Rc::from([])
        } else {
            highwater_scene::course(self.timeline.last().config(), self.timeline.events()).into()
        };
        self.update_least_height();
        self.ticks = strip::ticks(&self.timeline).into();
        self.position = self.position.min(self.timeline.len());
        self.clock = Playback::at(self.timeline.time_at(self.position));
        self.captions.take();
    }

    /// The number of the run, another one whenever anything in it is.
    #[must_use]
    pub fn run(&self) -> u64 {
        self.run
    }

    /// The title of the scenario.
    #[must_use]
    pub fn title(&self) -> String {
        let title = self.scenario.title();
        match self.lang.pick(title.korean(), title.english()) {
            _ if *self.scenario.slug() == *link::FREE_PLAY => Label::FreePlay.text(self.lang),
            "" => Label::Untitled.text(self.lang),
            title => title,
        }
        .to_owned()
    }

    /// The timeline, to read.
    #[must_use]
    pub fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    /// The text of the scenario.
    #[must_use]
    pub fn text(&self) -> &str {
        &self.text
    }

    /// The scenario.
    #[must_use]
    pub fn scenario(&self) -> &Rc<Scenario> {
        &self.scenario
    }

    /// The settings that take the place of the scenario's own.
    #[must_use]
    pub fn overrides(&self) -> &Settings {
        &self.overrides
    }

    /// The position.
    #[must_use]
    pub fn position(&self) -> usize {
        self.position
    }

    /// Whether the run is playing.
    #[must_use]
    pub fn is_playing(&self) -> bool {
        self.is_playing
    }

    /// The simulated time that is shown, in µs.
    #[must_use]
    pub fn micros(&self) -> u64 {
        self.clock.micros()
    }

    /// How things move.
    #[must_use]
    pub fn motion(&self) -> Motion {
        self.motion
    }

    /// The link to what is shown.
    #[must_use]
    pub fn link(&self) -> Link {
        let (slug, text) = match &self.source {
            Source::Library(slug) => (&**slug, None),
            Source::FreePlay => (link::FREE_PLAY, None),
            Source::OwnText => (link::OWN_TEXT, Some(Rc::clone(&self.text))),
        };
        Link {
            text,
            before: self.before_settings(),
            shown: self.selected,
            ..Link::to(slug, &self.timeline, self.position)
        }
    }
}
