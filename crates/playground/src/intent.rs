//! What a reader can want. Components send these and know nothing of what comes of them.

use highwater_engine::command::PairCommand;
use highwater_engine::mirror::Site;
use highwater_engine::{Node, PartitionId};
use highwater_messages::Lang;
use highwater_protocol::KafkaVersion;
use highwater_scenario::link::Link;
use highwater_scenario::own_cluster::ClusterChange;
use highwater_scenario::settings::Setting;
use highwater_scenario::sweep::Position;
use highwater_scenario::{BranchId, Direction, PredictedValue};
use highwater_trials::comparison::FailureId;
use highwater_trials::stress::Fault;

use crate::actions::Action;
use crate::glossary::Term;
use crate::steps::Step;
use crate::store::Detail;

/// How far a step goes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StepMode {
    /// To the next change on the stage.
    Meaning,
    /// To the next event.
    Event,
    /// To the next answered fetch.
    Round,
}

/// What stands beside the picture, one at a time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Panel {
    /// The run under every replication factor and minimum.
    Grid,
    /// The stress test.
    Stress,
    /// What the run is played under, and what came of it.
    Settings,
    /// An operator's commands for a partition.
    Operations,
    /// Questions about this moment.
    Answers,
    /// What can be done to the cluster, and what it takes to break it.
    Breaking,
    /// The run under several settings.
    Comparing,
    /// The scenario's text.
    Scenario,
}

/// A menu over the picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Menu {
    /// That of a broker, the producer or a consumer.
    Node(Node),
    /// The shape of the cluster.
    Cluster,
}

/// What a reader wants of the search for the least that must go wrong.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SearchIntent {
    /// Another question, by its index.
    Question(usize),
    /// Another number of faults.
    Faults(u8),
    /// Search.
    Start,
    /// Search no longer.
    Cancel,
    /// Search for the fewest faults that lose a record, and play them.
    Worst,
    /// Play what was found.
    Play,
}

/// A change of the stress test.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StressChange {
    /// Another weight of a fault.
    Weight(Fault, u8),
    /// The most brokers that an incident hits.
    MaxFaults(u8),
    /// How many incidents.
    Count(u32),
    /// The incidents of the next seed.
    NextSeed,
}

/// What a reader wants.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Intent {
    /// A scenario of the library.
    OpenLibrary(String),
    /// The page that lists them, at an anchor.
    VisitLibrary(&'static str),
    /// The text that a link needs has arrived, or has not.
    Brought(Box<Link>, Option<String>),
    /// A file that was asked for did not arrive.
    NotFetched,
    /// A cluster without a script.
    OpenFreePlay,
    /// One of the playground's failures, under the settings that the user has chosen.
    Failure(&'static str),
    /// A failure under the settings of the table's own column, which can be those of a library scenario.
    TableFailure(FailureId),
    /// A failure in the setup that the table compares with. The present one takes its place.
    ReferenceFailure(FailureId),
    /// A failure in the present setup, beside the one that the table compares with.
    WatchBoth(FailureId),
    /// A failure under the current settings, compared with those before the last change.
    ClearerFailure(FailureId),
    /// Compare with the present setup from now on, or with the usual settings again.
    TogglePin,
    /// Another stress test.
    Stress(StressChange),
    /// The stress test's incident with this number, at a position of the settings.
    Incident(u32, Position),
    /// The grid's history under the settings of a cell or a remedy. The user's own stay as they are.
    Watch(highwater_scenario::Settings),
    /// Return from a cell or a remedy to the user's own settings.
    StopWatching,
    /// Make the settings of that cell or remedy the user's own.
    UseWatchedSettings,
    /// Show more or less.
    SetDetail(Detail),
    /// Show the cause of the result in place of the pictures.
    ShowCause,
    /// Ask for the chain of events behind the result.
    AskForChain,
    /// Show the definition of a term, or none.
    Define(Option<Term>),
    /// Close the tables and panels.
    CloseDrawer,
    /// Explain the first lost record.
    AskWhyLost,
    /// Show a cluster of a pair, and let the sliders apply to it.
    SelectCluster(Site),
    /// Act on a whole cluster or on MirrorMaker, or fail over.
    ActOnPair(PairCommand),
    /// The picture came on screen, or left it.
    Visible(bool),
    /// Another value of a setting, or the scenario's own.
    Set(Setting, Option<u32>),
    /// The slider of a setting was released.
    SliderReleased,
    /// To the moment that shows the result.
    ToResult,
    /// To the moment with this index.
    ToMoment(usize),
    /// Ask which change of settings would have prevented the harm.
    AskForPrevention,
    /// Play these settings beside the present ones.
    Try(highwater_scenario::Settings),
    /// Show the present run alone.
    CloseBefore,
    /// Show the run under these settings as "Before".
    CompareWith(highwater_scenario::Settings),
    /// The step that a result offers.
    TakeStep(Step),
    /// Replays the history with another version of Kafka.
    SetKafka(KafkaVersion),
    /// The scenario's own settings.
    ResetSettings,
    /// Play or pause.
    TogglePlay,
    /// To the start.
    ToStart,
    /// To the end.
    ToEnd,
    /// One step in the chosen mode, or in this one.
    Step(Direction, Option<StepMode>),
    /// To a simulated time.
    SeekTime(u64),
    /// To a position.
    Seek(usize),
    /// How far a step goes.
    StepMode(StepMode),
    /// How fast it plays; an index into [`crate::store::SPEEDS`].
    Speed(usize),
    /// So many ms of the reader's time have passed.
    Tick(u32),
    /// Do something to the cluster.
    Act(Action),
    /// Crash the leader during the next write, and play that failure's moments.
    CrashLeader,
    /// Let the cluster run on after a result.
    RunOn,
    /// Show or hide the release, the cluster's menu and the tools.
    ToggleTools,
    /// The same as `Act` from a control of the open menu, which stays open.
    Adjust(Action),
    /// Replay the history on a changed cluster.
    ChangeCluster(ClusterChange),
    /// Draw these partitions.
    OpenPartitions(Partitions),
    /// Open the one row of each partition into its replicas, or close it again.
    ToggleReplicas,
    /// Show the operations on a partition.
    Operate(PartitionId),
    /// Begin the challenge with this id.
    Challenge(&'static str),
    /// Choose a branch.
    Branch(BranchId),
    /// Undo the last action, change of a setting or change of scenario.
    Undo,
    /// Redo what was undone last.
    Redo,
    /// Tell about a place in the picture, by the text of its mark.
    Ask(String),
    /// Ask why what just happened did.
    AskWhy,
    /// Ask nothing any more.
    AskNoMore,
    /// What the script asks the reader will turn out so.
    Guess(PredictedValue),
    /// Another value of the slider that answers.
    GuessAt(u32),
    /// No answer to what the script asks.
    SkipGuess,
    /// Show the offsets from this one on, one by one; `None` for those at which something ends.
    LookAt(Option<u32>),
    /// Open a menu.
    OpenMenu(Menu),
    /// Close it.
    CloseMenu,
    /// Another panel beside the picture; without one, the table of failures is shown.
    Show(Option<Panel>),
    /// Speak another language.
    Language(Lang),
    /// The picture has this width and height.
    Resize(i32, i32),
    /// The reader wants less motion, or no longer.
    ReducedMotion(bool),
    /// The address has changed.
    Address(String),
    /// Something about the search for the least that must go wrong.
    Search(SearchIntent),
    /// Search for what the map or the lab says, as they write it.
    SearchFor(String),
    /// Pause, and open the Share dialog.
    Share,
}

/// What the picture of a cluster with several partitions shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Partitions {
    /// Every partition and every broker.
    All,
    /// One partition, on the brokers that have it.
    One(PartitionId),
}

impl Intent {
    /// Whether it plays something that the user wants to watch. In one column, its control is far from the picture.
    pub fn starts_playback(&self) -> bool {
        matches!(
            self,
            Intent::Watch(_)
                | Intent::CompareWith(_)
                | Intent::Show(Some(Panel::Comparing))
                | Intent::TableFailure(_)
                | Intent::WatchBoth(_)
                | Intent::ReferenceFailure(_)
                | Intent::Incident(..)
                | Intent::Act(_)
                | Intent::ActOnPair(_)
                | Intent::Search(SearchIntent::Worst)
        )
    }

    /// Whether it replaces the run at once, so that a scenario that is still being fetched is no longer wanted.
    pub fn opens_another_run(&self) -> bool {
        matches!(
            self,
            Intent::OpenFreePlay
                | Intent::Failure(_)
                | Intent::TableFailure(_)
                | Intent::WatchBoth(_)
                | Intent::Challenge(_)
                | Intent::ChangeCluster(_)
                | Intent::StopWatching
                | Intent::Undo
                | Intent::Redo
                | Intent::ReferenceFailure(_)
                | Intent::ClearerFailure(_)
                | Intent::TakeStep(_)
                | Intent::Incident(..)
        )
    }
}
