//! Changing the cluster: the history becomes a new text, which is replayed up to the same moment.

use std::mem::{Discriminant, discriminant};
use std::rc::Rc;

use highwater_phrase::playground::Text;
use highwater_scenario::model::Scenario;
use highwater_scenario::own_cluster::{ChangedCluster, ClusterChange, Load};
use highwater_scenario::settings::Setting;
use highwater_scenario::{Settings, Timeline};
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
    /// The run that its last value made.
    run: u64,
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
        let (control, before) = (discriminant(&change), self.snapshot());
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
        let drag = continued.or_else(|| {
            let history = Rc::new(Scenario::parse(self.derived.history.as_ref()?).ok()?);
            Some(Drag { control, history, settings: self.choices.settings, run: self.run })
        });
        let changed =
            drag.as_ref().and_then(|it| it.history.on_changed_cluster(Some(change), &it.settings));
        let present = (self.derived.history.as_deref(), self.choices.settings);
        if changed.as_ref().is_some_and(|it| (Some(&*it.text), it.settings) == present) {
            return;
        }
        if !self.replay_changed(changed) {
            return;
        }
        if was_held && Load::of(&self.choices.scenario) != load {
            self.go_to_result();
        }
        if is_new {
            self.undo_stack.push(before);
        }
        self.shape_drag = drag.map(|drag| Drag { run: self.run, ..drag });
    }

    /// Shows the present moment on a changed cluster, which the failures are played on too. Returns whether it could.
    pub(super) fn replay_changed(&mut self, changed: Option<ChangedCluster>) -> bool {
        let Some(ChangedCluster { scenario, text, settings, dropped }) = changed else {
            self.notice = Some(Notice::Text(Text::NoHistory));
            return false;
        };
        let scenario = Rc::new(scenario);
        let is_played = self.replay(Rc::clone(&scenario), &text, settings, own_cluster(&scenario));
        if is_played {
            self.notice = (dropped > 0).then_some(Notice::Dropped(dropped));
        }
        is_played
    }

    /// Shows the present moment of another text, with the failures on `cluster`. Returns whether it could.
    pub(super) fn replay(
        &mut self,
        scenario: Rc<Scenario>,
        text: &str,
        settings: Settings,
        cluster: Option<Rc<Scenario>>,
    ) -> bool {
        let had_sizes = self.runs.now.last_clusters().has_sizes();
        let (time, was_playing) = (self.clock.now(), self.is_playing);
        let Ok(timeline) = Timeline::run(scenario, settings) else {
            self.notice = Some(Notice::Text(Text::NoHistory));
            return false;
        };
        if self.refuses(&timeline) {
            return false;
        }
        let before = self.before_settings().map(|it| {
            it.with_kafka(it.kafka(&self.choices.scenario))
                .with_brokers(settings.brokers())
                .without_defaults(timeline.model())
        });
        let choices = Choices {
            before: before.map(Before::drawn),
            site: self.choices.site,
            cluster,
            is_made_by_hand: true,
            ..Choices::of(Source::OwnText, text.into(), &timeline)
        };
        self.take(Opened { choices, timeline, notice: None, at: 0 });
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
