//! Changing the cluster: the history becomes a new text, which is replayed beside the cluster before the change.

use std::mem::{Discriminant, discriminant};
use std::rc::Rc;

use highwater_messages::playground::Text;
use highwater_scenario::failures::{Failure, HEALTHY};
use highwater_scenario::link::Link;
use highwater_scenario::model::Scenario;
use highwater_scenario::own_cluster::{ChangedCluster, ClusterChange, Load};
use highwater_scenario::settings::Setting;
use highwater_scenario::{Settings, Setup, Timeline};
use highwater_storyboard::faults::has_fault;
use highwater_storyboard::runs::Before;

use super::choices::own_cluster;
use super::opening::Opened;
use super::{Choices, Notice, Source, Store};

/// Each value of a drag changes the run before it, so that passing a small value drops no action.
#[derive(Clone)]
pub(super) struct Drag {
    control: Discriminant<ClusterChange>,
    history: Rc<Scenario>,
    settings: Settings,
    /// The failure that was shown.
    failure: Option<Failure>,
    /// The run that each value is compared with.
    before: Option<Setup>,
    /// The run that its last value made.
    run: u64,
}

impl Drag {
    fn changed(&self, change: ClusterChange) -> Option<ChangedCluster> {
        let mut changed = self.history.on_changed_cluster(Some(change), &self.settings)?;
        // A failure is placed on each cluster anew: the rack that fails is that of the first replica.
        if let Some(failure) = self.failure.filter(|_| changed.dropped == 0) {
            changed.text = failure.on(&changed.scenario).to_string();
            changed.scenario = Scenario::parse(&changed.text).ok()?;
        }
        Some(changed)
    }
}

/// The choices with which another text takes the place of the present one.
pub(super) struct Replay<'a> {
    pub(super) text: &'a str,
    pub(super) settings: Settings,
    /// The cluster that the failures are played on.
    pub(super) cluster: Option<Rc<Scenario>>,
    pub(super) before: Option<Before>,
    pub(super) is_made_by_hand: bool,
}

impl Store {
    /// Whether the cluster's menu can change more than the number of brokers.
    #[must_use]
    pub fn has_changeable_cluster(&self) -> bool {
        self.choices.scenario.has_changeable_cluster()
    }

    /// Makes a change without closing the menu that it was made in, unless that would cover a refusal.
    pub(super) fn keeping_menu(&mut self, change: impl FnOnce(&mut Store)) {
        let menu = self.menu;
        change(self);
        self.menu = menu.filter(|_| {
            !matches!(self.notice, Some(Notice::Refused(_) | Notice::CombinedNeedsKraft))
        });
    }

    pub(super) fn change_cluster(&mut self, change: ClusterChange) {
        if !self.has_changeable_cluster() {
            if let ClusterChange::Brokers(count) = change {
                self.set(Setting::Brokers, Some(count.into()));
            }
            return;
        }
        self.replay_in_own_settings();
        let (control, snapshot) = (discriminant(&change), self.snapshot());
        let (was_held, load) = (self.is_held(), Load::of(&self.choices.scenario));
        let is_slider = matches!(
            change,
            ClusterChange::Brokers(_)
                | ClusterChange::Partitions(_)
                | ClusterChange::Consumers(_)
                | ClusterChange::RackDelay(_)
                | ClusterChange::DataSize(_)
                | ClusterChange::WriteRate(_)
                | ClusterChange::CopySpeed(_)
                | ClusterChange::Producers(_)
        );
        let continued = self
            .shape_drag
            .clone()
            .filter(|it| is_slider && (it.control, it.run) == (control, self.run));
        let is_new = continued.is_none();
        let drag = continued.or_else(|| self.start_drag(change));
        let changed = drag.as_ref().and_then(|drag| drag.changed(change));
        let present = (self.derived.history.as_deref(), self.choices.settings);
        if changed.as_ref().is_some_and(|it| (Some(&*it.text), it.settings) == present) {
            return;
        }
        let compared = drag.as_ref().and_then(|drag| drag.before.clone());
        if !self.replay_changed(changed, compared, self.runs.result().is_none()) {
            return;
        }
        // A press replays the moments of two runs. A slider would restart them at each value, and a load takes hours.
        let has_other_load = Load::of(&self.choices.scenario) != load;
        if !is_slider && !has_other_load && self.before_run().is_some() {
            self.show_change();
        } else if was_held {
            self.go_to_result();
        }
        if is_new {
            self.undo_stack.push(snapshot);
        }
        self.shape_drag = drag.map(|drag| Drag { run: self.run, ..drag });
    }

    fn start_drag(&self, change: ClusterChange) -> Option<Drag> {
        let history = Rc::new(Scenario::parse(self.derived.history.as_ref()?).ok()?);
        // The row of another zone keeps its zone.
        let shown = self.shown_failure().filter(|it| it.id.name != HEALTHY);
        let placed = shown
            .filter(|it| self.failure_named(it.id.name).is_some_and(|own| own.text == it.text));
        let (failure, settings) =
            (placed.and_then(|it| Failure::named(it.id.name)), self.choices.settings);
        let mut before = self.lasting_before().unwrap_or(self.choices.setup());
        // While nothing has failed, a change only sets the cluster up.
        let is_compared = self.runs.now.is_live() && has_fault(&self.runs.now);
        if is_compared && before.scenario.has_cluster_of(&self.choices.scenario) {
            // More consumers are compared with a group of one.
            let needs_group =
                matches!(change, ClusterChange::Consumers(_)) && history.group().is_none();
            let first = needs_group.then_some(ClusterChange::Consumers(1));
            if let Some(present) = history.on_changed_cluster(first, &before.settings) {
                before = Setup { scenario: Rc::new(present.scenario), settings: present.settings };
            }
        }
        let (control, before) = (discriminant(&change), is_compared.then_some(before));
        Some(Drag { control, history, settings, failure, before, run: self.run })
    }

    /// Shows the present moment on a changed cluster, which the failures are played on too. Returns whether it could.
    /// The run is drawn beside `compared` if both can play the whole script.
    pub(super) fn replay_changed(
        &mut self,
        changed: Option<ChangedCluster>,
        compared: Option<Setup>,
        is_made_by_hand: bool,
    ) -> bool {
        let Some(ChangedCluster { scenario, text, settings, dropped }) = changed else {
            self.notice = Some(Notice::Text(Text::NoHistory));
            return false;
        };
        let scenario = Rc::new(scenario);
        // Both runs play one script, so the run before would lose the faults that the new cluster can't play.
        let before = compared.filter(|_| dropped == 0).or_else(|| {
            // A run that is drawn as "Before" then moves to the new cluster with its settings.
            let former = self.before_setup()?;
            let moved = former.settings.with_kafka(former.settings.kafka(&former.scenario));
            let moved = moved.with_brokers(settings.brokers()).without_defaults(&scenario);
            Some(Setup::new(&scenario, moved))
        });
        let before = before.map(Before::drawn);
        let cluster = own_cluster(&scenario);
        let is_played = self
            .replay(scenario, Replay { text: &text, settings, cluster, before, is_made_by_hand });
        if is_played {
            self.notice = (dropped > 0).then_some(Notice::Dropped(dropped));
        }
        is_played
    }

    /// Shows the present moment of another scenario. Returns whether it could.
    pub(super) fn replay(&mut self, scenario: Rc<Scenario>, replay: Replay<'_>) -> bool {
        let Replay { text, settings, cluster, before, is_made_by_hand } = replay;
        let had_sizes = self.runs.now.last_clusters().has_sizes();
        let (time, was_playing) = (self.clock.now(), self.is_playing);
        let Ok(timeline) = Timeline::run(scenario, settings) else {
            self.notice = Some(Notice::Text(Text::NoHistory));
            return false;
        };
        if self.refuses(&timeline) {
            return false;
        }
        let choices = Choices {
            before,
            site: self.choices.site,
            cluster,
            is_made_by_hand,
            own_settings: self.choices.own_settings.filter(|_| self.is_watching()),
            ..Choices::of(Source::OwnText, text.into(), &timeline)
        };
        let link = Link::default();
        self.take(Opened { choices, timeline, notice: None, link, position: 0, partitions: None });
        // The hours of a copy may be gone with the load.
        let time = if had_sizes { time.min(self.runs.now.last().now()) } else { time };
        self.extend_until(time);
        self.go_to_time(time);
        if was_playing {
            self.play();
        }
        true
    }
}
