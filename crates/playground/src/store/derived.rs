//! Everything that follows from the user's choices.

use std::cell::OnceCell;
use std::mem;
use std::rc::Rc;

use highwater_assessment::assessment::Assessment;
use highwater_diagram::diagram::Subject;
use highwater_protocol::lag::Millis;
use highwater_scenario::failures::{Failure, HEALTHY};
use highwater_scenario::link::View;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, history};
use highwater_storyboard::faults::has_fault;
use highwater_trials::comparison::{FailureId, FailureResults, FailureScenario};

use super::grid::EXAMPLE;
use super::visited::Visit;
use super::{Choices, Grid, Source, Store, Which};
use crate::playback::{Playback, Stop};
use crate::runs::Runs;
use crate::strip::{self, Tick};

/// What the page needs besides the runs. It is replaced as a whole whenever a choice changes.
#[derive(Default)]
pub struct Derived {
    /// The assessment of the whole run.
    pub assessment: Assessment,
    /// The time up to which the assessment counts. A live run goes on after that.
    pub assessed_until: Millis,
    /// The settings of the run, with those that its scenario implies.
    pub(super) explicit_settings: Settings,
    /// The run with the user's actions as a text, if it can be written as one.
    pub history: Option<Rc<str>>,
    /// Whether the runs were judged without any action. Waits that make two runs equally long are recorded afterwards.
    pub(super) is_script_only: bool,
    /// Whether the user is acting, and something has failed.
    pub(super) has_own_fault: bool,
    /// The failure that is shown, if the user has not acted in it.
    pub failure: Option<&'static str>,
    /// Its zone, if it is one of the table's rows for the zones.
    pub(super) failed_zone: Option<Rc<str>>,
    /// The healthy run and the failures of the table.
    pub(super) table_failures: Rc<[FailureScenario]>,
    other_failures: Rc<[FailureScenario]>,
    /// The cluster that those failures are on.
    cluster: Option<Rc<Scenario>>,
    pub grid: Grid,
    /// The marks on the timeline.
    pub ticks: Vec<Tick>,
    /// Which nodes the diagram draws.
    pub subject: Subject,
    /// The same for the run before, if that is drawn.
    pub(super) subject_before: Option<Subject>,
    /// The offsets that a script without traffic reaches.
    pub(super) course: Vec<u32>,
    /// The pace of the moments, in Korean and in English.
    pub(super) stops: [OnceCell<Vec<Stop>>; 2],
}

impl Derived {
    /// Every failure on the present cluster.
    pub(super) fn failures(&self) -> impl Iterator<Item = &FailureScenario> {
        self.table_failures.iter().chain(self.other_failures.iter())
    }

    /// Judges the runs of these choices. The failures and the grid of `previous` are reused if they are the same.
    fn new(choices: &Choices, runs: &mut Runs, previous: &Derived) -> Derived {
        let cluster = choices.cluster.clone();
        let is_same_cluster =
            cluster.as_ref().map(Rc::as_ptr) == previous.cluster.as_ref().map(Rc::as_ptr);
        let (table_failures, other_failures) = if is_same_cluster
            && !previous.table_failures.is_empty()
        {
            (Rc::clone(&previous.table_failures), Rc::clone(&previous.other_failures))
        } else {
            let table: Rc<[_]> = FailureResults::scenarios(cluster.as_deref()).into();
            let others =
                Failure::all().filter(|it| table.iter().all(|row| row.id != it.name.into()));
            let others = others.map(|it| FailureScenario::new(it, cluster.as_deref())).collect();
            (table, others)
        };
        let failures = || table_failures.iter().chain(other_failures.iter());
        let history: Option<Rc<str>> = history::write(&choices.text, runs.now()).map(Rc::from);
        let id = history.as_ref().and_then(|text| failure_with_text(text, choices, failures()));
        let (failure, failed_zone) = (id.map(|id| id.name), id.and_then(|id| id.zone.clone()));
        let needs_example =
            failure == Some(HEALTHY) || choices.is_finding && choices.actions.is_empty();
        let example = failures().find(|it| needs_example && it.id.name == EXAMPLE).cloned();

        let has_failed_over =
            runs.now().is_live() && runs.now().pair().is_some_and(|pair| pair.has_failed_over());
        // A user who is acting is not interrupted by a result, and neither is a healthy cluster.
        let is_acting = choices.is_made_by_hand || !runs.now().follows_script();
        let needs_result = match failure {
            Some(name) => name != HEALTHY && !choices.is_made_by_hand,
            None => has_failed_over || !is_acting,
        };
        runs.update(choices.before_to_play(), choices.site, needs_result);
        let (run, mut subject) = (runs.now(), runs.subject(Which::Now));
        subject.producer |= choices.source == Source::FreePlay;
        Derived {
            assessment: runs.assessment(),
            assessed_until: run.last().now(),
            explicit_settings: choices.explicit_settings(run),
            grid: previous.grid.showing(history.clone(), example),
            history,
            is_script_only: choices.actions.is_empty(),
            has_own_fault: is_acting && has_fault(run),
            failure,
            failed_zone,
            table_failures,
            other_failures,
            cluster,
            ticks: strip::ticks(run),
            subject,
            subject_before: runs
                .result()
                .and_then(|result| result.before())
                .map(|_| runs.subject(Which::Before)),
            course: if run.is_live() {
                Vec::new()
            } else {
                highwater_diagram::course(run.last().config(), run.events())
            },
            stops: Default::default(),
        }
    }
}

fn failure_with_text<'a>(
    text: &Rc<str>,
    choices: &Choices,
    mut failures: impl Iterator<Item = &'a FailureScenario>,
) -> Option<&'a FailureId> {
    // A link may carry the user's cluster in another spelling.
    let text = if choices.scenario.is_own_cluster() {
        Scenario::parse(text).ok()?.to_string().into()
    } else {
        Rc::clone(text)
    };
    failures.find(|failure| failure.text == text).map(|failure| &failure.id)
}

impl Store {
    /// Shows the runs of other choices. A timeline that already has the run is kept, with its other branches.
    pub(super) fn choose(&mut self, choices: Choices) {
        if !choices.select_in(&mut self.runs.now) {
            let Some(run) = choices.play() else { return };
            self.runs.now = run;
            self.guesses.forget();
        }
        self.choices = choices;
        self.derive();
    }

    /// Computes everything that follows from the choices, whose run the store already has. Actions that were just done
    /// to that run become part of the choices. A run is judged as a link or a figure plays it, however long it was watched.
    pub(super) fn derive(&mut self) {
        let longer = self.runs.now.shorten_to_rest();
        self.choices.follow(self.runs.now());
        self.choices.site.take_if(|_| self.runs.now().pair().is_none());
        self.derived = Derived::new(&self.choices, &mut self.runs, &self.derived);
        if let Some(longer) = longer {
            self.runs.continue_as(longer);
        }
        self.show_derived();
    }

    /// The runs of choices with other settings and no actions: those of an earlier visit, or else new ones.
    pub(super) fn visit(&mut self, choices: Choices) -> Option<Visit> {
        if let Some(visit) = self.visits.take(&choices) {
            return Some(Visit { choices, ..visit });
        }
        let runs = self.runs.with_present_run(choices.play()?);
        Some(self.judged(choices, runs))
    }

    pub(super) fn judged(&self, choices: Choices, mut runs: Runs) -> Visit {
        let derived = Derived::new(&choices, &mut runs, &self.derived);
        Visit { choices, runs, derived }
    }

    /// Shows a visit, and keeps what it replaces.
    pub(super) fn show_visit(&mut self, visit: Visit) {
        self.visits.keep(Visit {
            choices: mem::replace(&mut self.choices, visit.choices),
            runs: mem::replace(&mut self.runs, visit.runs),
            derived: mem::replace(&mut self.derived, visit.derived),
        });
        self.show_derived();
    }

    /// Brings the rest of the store up to date with new runs.
    fn show_derived(&mut self) {
        self.preparation = None;
        self.visits.retain_comparable_with(&self.choices);
        // With sizes, making two runs equally long adds a wait.
        self.choices.follow(self.runs.now());
        let pinned = self.pinned.iter().flat_map(|pinned| pinned.failures.iter());
        let texts = self.derived.failures().chain(pinned).map(|failure| &failure.text);
        self.cells.keep_only(texts.chain([&self.derived.grid.text]).cloned());
        self.run += 1;
        (self.invalid_text, self.inquiry.is_old, self.wants_advice) = (None, true, false);
        if self.view == View::Remedy {
            self.view = View::Result;
        }
        self.position = self.position.min(self.runs.now().len());
        self.clock = Playback::at(self.runs.now().time_at(self.position));
        self.update_least_height();
    }
}
