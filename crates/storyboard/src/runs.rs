//! The run that is shown, and the run that it is compared with. The page, figures and the opening film all get their
//! results and scenes from here.

mod moments;
mod no_effect;
mod recovery;
mod scenes;
mod text;

use std::cell::OnceCell;
use std::rc::Rc;

use highwater_assessment::assessment::Assessment;
use highwater_assessment::changed::Change;
use highwater_assessment::narration::events_between;
use highwater_diagram::focus::Focus;
use highwater_engine::Event;
use highwater_engine::mirror::Site;
use highwater_protocol::lag::Millis;
use highwater_scenario::model::Scenario;
use highwater_scenario::settings::Scope;
use highwater_scenario::{Direction, Setup, Timeline};

use crate::moments::Moments;
use crate::result::{RunResult, Side};
pub use scenes::View;

/// One of the two runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Which {
    /// The run in the setup before a change.
    Before,
    /// The run in the present setup.
    Now,
}

/// The run to compare with.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Before {
    /// Both runs play the present script.
    pub setup: Setup,
    pub drawn: Drawn,
}

/// Whether the run before gets a picture once something has failed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Drawn {
    Always,
    /// Unless traffic fares alike in both runs.
    IfDifferent,
    /// The run is played only for a sentence.
    Never,
}

impl Before {
    #[must_use]
    pub fn drawn(setup: Setup) -> Before {
        Before { setup, drawn: Drawn::Always }
    }

    fn needs_frames(&self) -> bool {
        self.drawn != Drawn::Never
    }

    fn differs_from(&self, now: &Timeline) -> bool {
        self.setup.settings != *now.settings() || !self.setup.scenario.has_cluster_of(now.model())
    }

    /// `None` if the cluster can't start.
    fn play(self, script: &Rc<Scenario>) -> Option<PlayedBefore> {
        let Setup { scenario, settings } = self.setup.playing(script);
        let play = if self.needs_frames() { Timeline::run } else { Timeline::run_to_end };
        let run = play(scenario, settings).ok()?;
        Some(PlayedBefore { choice: self, script: Rc::clone(script), run, longer: None })
    }
}

#[derive(Clone)]
struct PlayedBefore {
    choice: Before,
    /// The scenario whose script the run has played.
    script: Rc<Scenario>,
    run: Timeline,
    /// The same run as far as it was recorded earlier, so that it need not be played that far again.
    longer: Option<Box<Timeline>>,
}

impl PlayedBefore {
    fn is(&self, choice: &Before, script: &Rc<Scenario>) -> bool {
        self.choice == *choice && Rc::ptr_eq(&self.script, script)
    }
}

/// One or two runs of a script, with what follows from them.
pub struct Storyboard {
    /// [`Storyboard::update`] has to follow a change of it.
    pub now: Timeline,
    before: Option<PlayedBefore>,
    change: Option<Rc<Change>>,
    result: Option<Rc<RunResult>>,
    /// The moments of the result, which are computed on first use.
    moments: OnceCell<Moments>,
    /// The same for the focus of the pictures.
    focus: OnceCell<Focus>,
}

impl Storyboard {
    pub fn unjudged(now: Timeline) -> Storyboard {
        Storyboard {
            now,
            before: None,
            change: None,
            result: None,
            moments: OnceCell::new(),
            focus: OnceCell::new(),
        }
    }

    /// Another present run beside the same run before. [`Storyboard::update`] has to follow.
    pub fn with_present_run(&self, now: Timeline) -> Storyboard {
        Storyboard { before: self.before.clone(), ..Storyboard::unjudged(now) }
    }

    /// The setup in which [`Storyboard::update`] would have to play this run before, beside a run of a script.
    #[must_use]
    pub fn missing_before(&self, wanted: &Before, script: &Rc<Scenario>) -> Option<Setup> {
        let is_known = self.before.as_ref().is_some_and(|known| known.is(wanted, script));
        (wanted.needs_frames() && !is_known).then(|| wanted.setup.playing(script))
    }

    /// Takes that run, once it has been played.
    pub fn supply_before(&mut self, choice: Before, run: Timeline) {
        let script = Rc::clone(self.now.model());
        self.before = Some(PlayedBefore { choice, script, run, longer: None });
    }

    /// A run with its result, alone or beside the same script in another setup.
    #[must_use]
    pub fn new(now: Timeline, before: Option<Setup>) -> Storyboard {
        let (mut runs, is_alone) = (Storyboard::unjudged(now), before.is_none());
        runs.update(before.map(Before::drawn), None, is_alone);
        runs
    }

    /// Plays the run before unless it is known, selects a cluster, and judges the runs. A single run gets a result only
    /// if it `needs_result`.
    pub fn update(&mut self, before: Option<Before>, selected: Option<Site>, needs_result: bool) {
        self.play_before(before);
        self.show(selected);
        (self.change, self.result, self.moments, self.focus) = Default::default();
        if let Some(PlayedBefore { choice: before, run, .. }) = &mut self.before
            && self.now.follows_script()
            && before.differs_from(&self.now)
        {
            if before.needs_frames() {
                run.extend_until(self.now.last().now());
                self.now.extend_until(run.last().now());
            }
            self.change = Some(Rc::new(Change::new(run, &self.now)));
        }
        let ends_alike = self.ends_alike();
        if let (Some(before), Some(change)) = (&self.before, &self.change)
            && before.choice.needs_frames()
            && !ends_alike
        {
            self.result =
                RunResult::of_change(&before.run, &self.now, Rc::clone(change)).map(Rc::new);
        }
        if (needs_result || ends_alike) && self.result.is_none() {
            self.result = RunResult::of(&self.now).map(Rc::new);
        }
    }

    fn play_before(&mut self, wanted: Option<Before>) {
        let scenario = self.now.model();
        let is_wanted =
            |known: &PlayedBefore| wanted.as_ref().is_some_and(|it| known.is(it, scenario));
        let mut known = self.before.take().filter(is_wanted);
        // A result must not depend on how long the run before was watched, or on the runs that it was compared with.
        if let Some(known) = &mut known {
            known.longer = known.run.shorten_to_rest().map(Box::new).or(known.longer.take());
        }
        self.before = known
            .or_else(|| wanted.filter(|before| before.differs_from(&self.now))?.play(scenario));
    }

    /// Without a selected cluster, shows the one in which the runs differ, in which the user's clients end up, or that
    /// the scenario names.
    fn show(&mut self, selected: Option<Site>) {
        let site = self.site_to_show(selected);
        let runs = self.before.iter_mut().map(|before| &mut before.run).chain([&mut self.now]);
        runs.filter(|run| run.pair().is_some()).for_each(|run| run.show(site));
    }

    fn site_to_show(&self, selected: Option<Site>) -> Site {
        let Some(pair) = self.now.pair() else { return Site::Source };
        match (selected, &self.before) {
            (Some(site), _) => site,
            (None, Some(before))
                if before.choice.needs_frames() && before.choice.differs_from(&self.now) =>
            {
                differing_site(&before.run, &self.now)
            }
            _ if pair.has_failed_over() && self.now.model().is_own_cluster() => Site::Target,
            _ => pair.config().shown,
        }
    }

    /// Records live runs up to a time. Their result stays as it is.
    pub fn extend_until(&mut self, time: Millis) {
        self.record(|now| now.extend_until(time));
    }

    /// Records more of the present run, and as much of the run before. Their result and its moments stay as they are.
    pub fn record(&mut self, extend: impl FnOnce(&mut Timeline)) {
        let _ = self.moments();
        extend(&mut self.now);
        let is_drawn = self.drawn_before().is_some();
        if let Some(before) = self.before.as_mut().filter(|_| is_drawn) {
            if let Some(longer) = before.longer.take() {
                before.run.continue_as(*longer);
            }
            before.run.extend_until(self.now.last().now());
        }
    }

    #[must_use]
    pub fn now(&self) -> &Timeline {
        &self.now
    }

    /// The run that the present one is compared with, whether or not it is drawn.
    #[must_use]
    pub fn before(&self) -> Option<&Timeline> {
        self.before.as_ref().map(|before| &before.run)
    }

    /// One of the runs. A single run stands for both.
    #[must_use]
    pub fn run(&self, which: Which) -> &Timeline {
        self.before().filter(|_| which == Which::Before).unwrap_or(&self.now)
    }

    #[must_use]
    pub fn change(&self) -> Option<&Rc<Change>> {
        self.change.as_ref()
    }

    #[must_use]
    pub fn result(&self) -> Option<&Rc<RunResult>> {
        self.result.as_ref()
    }

    /// The assessment of the present run.
    #[must_use]
    pub fn assessment(&self) -> Assessment {
        self.result
            .as_ref()
            .map_or_else(|| Assessment::of(&self.now), |result| result.now.assessment)
    }

    /// A run and its position, while the present run is at this position and time.
    #[must_use]
    pub fn shown(&self, which: Which, position: usize, time: Millis) -> (&Timeline, usize) {
        match (which, self.before().zip(self.moments())) {
            (Which::Before, Some((run, moments))) => {
                (run, moments.position_before(run, position, time))
            }
            _ => (&self.now, position),
        }
    }
}

impl RunResult {
    #[must_use]
    pub fn side(&self, which: Which) -> Option<&Side> {
        match which {
            Which::Before => self.before(),
            Which::Now => Some(&self.now),
        }
    }
}

/// The cluster in which two runs differ. With equal outcomes, it is the one whose settings do. After a failover, the result is about the target.
#[must_use]
pub fn differing_site(before: &Timeline, now: &Timeline) -> Site {
    match now.pair() {
        None => return Site::Source,
        Some(pair) if pair.has_failed_over() => return Site::Target,
        Some(_) if before.pair().is_none() => return Site::Source,
        Some(_) => {}
    }
    let [mut old, mut new] = [before, now].map(Timeline::outcome);
    let targets_differ = old.mirror.take() != new.mirror.take();
    let [old_settings, new_settings] = [before, now]
        .map(|it| it.settings().filter(|setting, _| setting.row().scope != Scope::Mirror));
    if old_settings == new_settings || targets_differ && old == new {
        Site::Target
    } else {
        Site::Source
    }
}

/// The events since the previous change of the picture, up to this position.
#[must_use]
pub fn recent_events(run: &Timeline, position: usize) -> Vec<&Event> {
    events_between(run, run.step_meaningful(position, Direction::Backward), position)
}
