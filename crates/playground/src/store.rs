//! The state of the playground's page, and what each intent does to it.
//!
//! An intent changes the user's [`Choices`], from which the runs and [`Derived`] are computed. Those of recent settings are kept.

mod acting;
mod asking;
mod caption;
mod cells;
mod choices;
mod comparing;
mod derived;
mod failures;
mod grid;
mod intents;
mod link;
mod live;
mod moments;
mod neighbours;
mod offer;
mod opening;
mod pair;
mod predicting;
mod prevention;
mod result;
mod running;
mod searching;
mod settings;
mod shaping;
mod stage;
mod startup;
mod stepping;
mod stress;
mod undo;
mod visited;
mod watching;

use std::rc::Rc;

use highwater_assessment::assessment::ResultLine;
use highwater_engine::PartitionId;
use highwater_messages::playground::Text;
use highwater_messages::{Label, Lang};
use highwater_protocol::lag::Millis;
use highwater_queries::searching::Searching;
use highwater_scenario::Settings;
use highwater_scenario::Timeline;
use highwater_scenario::budget::Exhaustion;
use highwater_scenario::failures::HEALTHY;
use highwater_scenario::link::{FREE_PLAY, Link, Note, View};
use highwater_scenario::model::Scenario;
use highwater_scenario::settings::Setting;
pub use highwater_storyboard::Which;

use crate::challenge::Challenge;
use crate::glossary::Term;
use crate::intent::{Menu, Panel, Partitions, StepMode};
use crate::playback::{Motion, Playback};
use crate::runs::Runs;
use crate::steps::first_link;
pub use asking::{COMPARE, Inquiry, Slot, Wanted};
pub use cells::Cells;
pub use choices::{Choices, Source};
pub use derived::Derived;
pub use grid::Grid;
pub use offer::Offer;
pub use opening::WRITE;
pub use opening::wanted;
pub use predicting::{Guesses, Standing};
pub use settings::is_slider;
pub use stage::Scenes;
pub use startup::{Beginning, Detail, LoadingScreen, Options};
pub use stepping::{FILM_CRASH_MS, SPEED_NORMAL, SPEEDS};
pub use stress::Stress;

/// Something to tell the reader besides the run itself.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Notice {
    /// An intent was refused, for this reason.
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
    /// A live run has used up its budget at this time, and has started over.
    Exhausted(Exhaustion, Millis),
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
    /// The results of the grid and of the table of failures.
    pub cells: Cells,
    /// The stress test.
    pub stress: Stress,
    /// The setup that the table of failures compares with, instead of the usual settings.
    pinned: Option<failures::Pinned>,
    /// Whether the search plays its finding when it ends.
    plays_finding: bool,

    choices: Choices,
    runs: Runs,
    derived: Derived,
    visits: visited::Visits,
    preparation: Option<Box<neighbours::Preparation>>,
    /// Which setting was changed last.
    last_set: Option<Setting>,
    /// The gain and the cost before the last change, if two runs were shown then.
    earlier_lines: Option<[ResultLine; 2]>,
    /// The term whose definition is shown.
    pub term: Option<Term>,
    /// Whether the user has asked what to set.
    wants_advice: bool,
    /// The offset that the detailed view is scrolled to.
    pub pan: Option<u32>,

    position: usize,
    /// What was asked for at this position. The result can have the same position as another moment.
    view: View,
    clock: Playback,
    is_playing: bool,
    /// An index into the speeds.
    pub speed: usize,
    /// How far a step goes.
    pub mode: StepMode,

    /// What stands beside the picture.
    pub panel: Option<Panel>,
    /// Whether the user has opened the table of failures, which otherwise shows only under Details.
    is_table_open: bool,
    /// Whether the simple view shows the release, the menus and the tools. The first screen leaves them out until its result.
    has_tools: bool,
    /// Whether a scenario has opened on a later moment than its first, which has no records.
    has_skipped_start: bool,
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
    /// Whether the user has opened a row that stands for all replicas.
    has_opened_replicas: bool,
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

    undo_stack: undo::UndoStack,
    /// The run that another one has replaced, until the page has made it an entry of the browser's history.
    pub replaced: Option<Link>,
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
        let is_first_screen = link == Link::default() && !options.embed && !options.detailed;
        if is_first_screen {
            link = first_link();
        }
        let opened = opening::open(&link, file.as_deref(), options.embed);
        let mut store = Store {
            lang,
            motion,
            size: screen.map_or((720, 340), |it| it.size),
            options,
            is_visible: true,
            challenge: challenge.map(|it| (it, false)),
            cells: Cells::default(),
            stress: Stress::default(),
            pinned: None,
            plays_finding: false,
            choices: opened.choices.or_beside_usual(),
            runs: Runs::unjudged(opened.timeline),
            derived: Derived::default(),
            visits: visited::Visits::default(),
            preparation: None,
            invalid_text: None,
            last_set: None,
            earlier_lines: None,
            term: None,
            wants_advice: false,
            pan: None,
            position: 0,
            view: View::Moment,
            clock: Playback::default(),
            is_playing: false,
            speed: SPEED_NORMAL,
            mode: StepMode::Meaning,
            panel: None,
            is_table_open: false,
            has_tools: !is_first_screen,
            has_skipped_start: false,
            inquiry: Inquiry::default(),
            guesses: Guesses::default(),
            run: 0,
            menu: None,
            operated: PartitionId(0),
            opened: opened.partitions,
            has_opened_replicas: false,
            least_heights: [0; 2],
            shape_drag: None,
            searching: Searching::default(),
            notice: opened.notice,
            mistakes_told: Rc::from(""),
            undo_stack: undo::UndoStack::default(),
            replaced: None,
        };
        store.take_pin(&opened.link);
        store.derive();
        store.look_over(&link);
        store.resume(&opened.link, opened.position);
        if is_first_screen {
            store.start_first_screen(screen);
        }
        if store.options.challenge.is_some() && challenge.is_none() {
            store.notice = Some(Notice::Text(Text::UnknownChallenge));
        }
        store
    }

    #[must_use]
    pub fn choices(&self) -> &Choices {
        &self.choices
    }

    #[must_use]
    pub fn runs(&self) -> &Runs {
        &self.runs
    }

    #[must_use]
    pub fn derived(&self) -> &Derived {
        &self.derived
    }

    /// The number of the run, another one whenever anything in it is.
    #[must_use]
    pub fn run(&self) -> u64 {
        self.run
    }

    /// The title of the scenario.
    #[must_use]
    pub fn title(&self) -> String {
        let title = self.choices.scenario.title();
        // A user's cluster has one title, whichever failure it plays.
        if self.choices.scenario.is_own_cluster()
            && let Some(failure) = self.shown_failure().filter(|it| it.id.name != HEALTHY)
        {
            return failure.title(self.lang);
        }
        match self.lang.pick(title.korean(), title.english()) {
            _ if *self.choices.scenario.slug() == *FREE_PLAY => Label::FreePlay.text(self.lang),
            "" => Label::Untitled.text(self.lang),
            title => title,
        }
        .to_owned()
    }

    /// The timeline, to read.
    #[must_use]
    pub fn timeline(&self) -> &Timeline {
        &self.runs.now
    }

    /// The text of the scenario.
    #[must_use]
    pub fn text(&self) -> &str {
        &self.choices.text
    }

    /// The scenario.
    #[must_use]
    pub fn scenario(&self) -> &Rc<Scenario> {
        &self.choices.scenario
    }

    /// The settings that take the place of the scenario's own.
    #[must_use]
    pub fn overrides(&self) -> &Settings {
        &self.choices.settings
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
}
