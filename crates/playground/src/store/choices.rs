//! Everything that the user has chosen about the runs, as one value. Undo stores it.

use std::rc::Rc;

use highwater_engine::capacity::FastForward;
use highwater_engine::mirror::Site;
use highwater_protocol::node_ids::NodeIds;
use highwater_protocol::produce::Acks;
use highwater_scenario::model::Scenario;
use highwater_scenario::{BranchId, Settings, Setup, Timeline, UserAction, failures};
use highwater_storyboard::runs::{Before, Drawn};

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

impl Source {
    /// Whether it is the running cluster or one of its failures.
    #[must_use]
    pub fn is_of_playground(&self) -> bool {
        matches!(self, Source::Library(slug) if failures::text(slug).is_some())
    }
}

/// What determines the runs.
#[derive(Clone, Debug)]
pub struct Choices {
    pub source: Source,
    pub text: Rc<str>,
    /// The parsed text.
    pub scenario: Rc<Scenario>,
    /// The settings that take the place of the scenario's own.
    pub settings: Settings,
    /// The `fast.forward` that the positions of a link need. It lasts until the settings or the scenario change.
    pub fast_forward: Option<FastForward>,
    /// The user's actions that are not part of the text yet.
    pub actions: Vec<UserAction>,
    /// The branch of the timeline that has these actions.
    pub branch: BranchId,
    pub before: Option<Before>,
    /// The selected cluster of a pair.
    pub site: Option<Site>,
    /// The user's own cluster, on which the failures are played.
    pub cluster: Option<Rc<Scenario>>,
    /// Whether the text is a finding of the explorer, whose script cuts links only to hold fetches back.
    pub is_finding: bool,
    /// Whether the user is breaking the cluster or letting it run on, and has not asked for the result.
    pub is_made_by_hand: bool,
    /// The user's settings, while the run has others: those of a cell or a remedy, or the generation of a finding.
    pub own_settings: Option<Settings>,
}

/// The scenario, if it describes a user's own cluster.
pub(super) fn own_cluster(scenario: &Rc<Scenario>) -> Option<Rc<Scenario>> {
    scenario.is_own_cluster().then(|| Rc::clone(scenario))
}

/// The user's cluster, if a run's text describes it. One that gives its brokers ids does so too, since the failures would
/// otherwise name other brokers.
pub(super) fn implied_cluster(run: &Timeline) -> Option<Rc<Scenario>> {
    let has_own_ids = *run.last().node_ids() != NodeIds::default();
    own_cluster(run.model()).or_else(|| has_own_ids.then(|| Rc::new(run.model().as_own_cluster())))
}

/// The settings of a run without `fast.forward`, which only a link sets.
pub(super) fn user_settings(run: &Timeline) -> Settings {
    run.settings().with_fast_forward(None)
}

impl Choices {
    /// The choices that show a run of a text alone.
    pub(super) fn of(source: Source, text: Rc<str>, run: &Timeline) -> Choices {
        Choices {
            source,
            text,
            scenario: Rc::clone(run.model()),
            settings: user_settings(run),
            fast_forward: run.settings().fast_forward(),
            actions: run.user_actions().to_vec(),
            branch: run.selected(),
            before: None,
            site: None,
            cluster: implied_cluster(run),
            is_finding: false,
            is_made_by_hand: false,
            own_settings: None,
        }
    }

    fn run_settings(&self) -> Settings {
        self.settings.with_fast_forward(self.fast_forward)
    }

    /// The second run skips time as the present one does.
    pub(super) fn before_to_play(&self) -> Option<Before> {
        let before = self.before.clone()?;
        let settings = before.setup.settings.with_fast_forward(self.fast_forward);
        Some(Before { setup: before.setup.with(settings), ..before })
    }

    /// The run before, once an action has added to the present cluster. It gets the addition too if it has that cluster.
    pub(super) fn before_following(&self, scenario: &Rc<Scenario>) -> Option<Before> {
        let mut before = self.before.clone()?;
        if before.setup.scenario.has_cluster_of(&self.scenario) {
            before.setup.scenario = Rc::clone(scenario);
        }
        Some(before)
    }

    /// The settings of a run of this scenario, with those that the scenario implies.
    pub(super) fn explicit_settings(&self, run: &Timeline) -> Settings {
        let settings = user_settings(run);
        let shown = self.scenario.effective_settings(&settings.in_force(&self.scenario));
        let acks = settings.acks().unwrap_or_else(|| run.acks());
        shown
            .with_acks(Some(acks).filter(|acks| *acks != Acks::All || shown.client().is_some()))
            // The failures of the user's own cluster have its group.
            .filter(|setting, _| {
                !setting.is_of_group()
                    || self.scenario.is_own_cluster() && settings.get(setting).is_some()
            })
    }

    /// The present setup.
    #[must_use]
    pub fn setup(&self) -> Setup {
        Setup::new(&self.scenario, self.settings)
    }

    /// Plays the present run; `None` if its cluster can't start.
    #[must_use]
    pub fn play(&self) -> Option<Timeline> {
        let mut run = Timeline::run(Rc::clone(&self.scenario), self.run_settings()).ok()?;
        run.repeat(&self.actions.iter().map(UserAction::to_repeat).collect::<Vec<_>>());
        Some(run)
    }

    /// Whether both give the same runs and results, apart from their actions.
    pub(super) fn has_same_scripted_runs(&self, other: &Choices) -> bool {
        Rc::ptr_eq(&self.scenario, &other.scenario)
            && self.run_settings() == other.run_settings()
            && (&self.before, self.site, self.is_finding, self.is_made_by_hand)
                == (&other.before, other.site, other.is_finding, other.is_made_by_hand)
            && self.cluster.as_ref().map(Rc::as_ptr) == other.cluster.as_ref().map(Rc::as_ptr)
    }

    /// Selects the chosen branch of a timeline, and returns whether that is the chosen run.
    pub(super) fn select_in(&self, run: &mut Timeline) -> bool {
        let has_same_script =
            Rc::ptr_eq(run.model(), &self.scenario) && *run.settings() == self.run_settings();
        if has_same_script && run.selected() != self.branch {
            run.select(self.branch);
        }
        has_same_script && run.user_actions() == self.actions
    }

    /// Takes over the actions that were done to the chosen run.
    pub(super) fn follow(&mut self, run: &Timeline) {
        run.user_actions().clone_into(&mut self.actions);
        self.branch = run.selected();
    }

    pub(super) fn without_actions(&self) -> Choices {
        Choices { actions: Vec::new(), branch: BranchId(0), ..self.clone() }
    }

    /// The settings that count as unchanged. The playground's scripts fit every release, so a chosen one is among them.
    #[must_use]
    pub fn usual_settings(&self) -> Settings {
        let has_release = self.source.is_of_playground() && self.settings.generation().is_none();
        if has_release { self.settings.of_version() } else { Settings::NONE }
    }

    /// Without a second run, a sentence compares the run with the usual settings.
    pub(super) fn or_beside_usual(self) -> Choices {
        let usual = Before { setup: self.setup().with(self.usual_settings()), drawn: Drawn::Never };
        let usual = (!self.is_made_by_hand).then_some(usual);
        Choices { before: self.before.clone().or(usual), ..self }
    }
}
