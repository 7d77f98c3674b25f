//! Settings: the same script again under another one, and what came out differently.

use highwater_engine::Refusal;
use highwater_engine::config::ClusterConfig;
use highwater_messages::playground::Text;
use highwater_protocol::KafkaVersion;
use highwater_scenario::own_cluster::ClusterChange;
use highwater_scenario::settings::{Kind, Setting};
use highwater_scenario::{ScriptEnd, Settings, Setup, Timeline};
use highwater_storyboard::runs::{Before, Drawn};

use super::{Choices, Notice, Source, Store};

impl Store {
    /// What the run was started with.
    #[must_use]
    pub fn config(&self) -> ClusterConfig {
        self.choices.settings.config(&self.choices.scenario)
    }

    /// The version that the run is played with.
    #[must_use]
    pub fn kafka(&self) -> KafkaVersion {
        self.choices.settings.kafka(&self.choices.scenario)
    }

    /// The settings that the controls show, to carry over to another scenario.
    #[must_use]
    pub fn dial_settings(&self) -> Settings {
        self.choices.own_settings.unwrap_or(self.derived.explicit_settings)
    }

    /// The same without those that a library scenario has brought, such as its old release.
    pub(super) fn chosen_settings(&self) -> Settings {
        if !matches!(self.choices.source, Source::Library(_))
            || self.choices.source.is_of_playground()
        {
            return self.dial_settings();
        }
        let chosen = self
            .own_overrides()
            .filter(|setting, _| !setting.is_of_group() && setting != Setting::RemoteStorage);
        chosen.over(&Settings::of_kafka(KafkaVersion::latest()))
    }

    /// The controls' settings before the last change, unless that was taken back.
    pub(super) fn dial_settings_before(&self) -> Option<Settings> {
        let before = self.previous_run_of_cluster()?;
        Some(self.choices.explicit_settings(before))
            .filter(|before| *before != self.dial_settings())
    }

    /// Whether a setting's control belongs with the scenario: its author offers it, or the user has changed it. The
    /// setting of a `contrast` has its own switch.
    #[must_use]
    pub fn depends_on(&self, setting: Setting) -> bool {
        let scenario = &self.choices.scenario;
        let is_switched = scenario.contrast().is_some_and(|[side, _]| side.get(setting).is_some());
        let is_changed = setting != Setting::Kafka && self.choices.settings.get(setting).is_some();
        !is_switched && (is_changed || scenario.controls().contains(&setting))
    }

    /// The setting that was changed last.
    #[must_use]
    pub fn last_set(&self) -> Option<Setting> {
        self.last_set
    }

    pub(super) fn set(&mut self, setting: Setting, value: Option<u32>) {
        let run = self.run;
        self.leave_finding();
        self.replay_in_own_settings();
        if setting == Setting::RemoteStorage
            && value == Some(1)
            && !self.choices.scenario.has_local_retention()
        {
            let depth = self.undo_stack.depth();
            self.change_cluster(ClusterChange::LocalRetention);
            if self.choices.scenario.has_local_retention() {
                self.set(setting, value);
                return self.undo_stack.merge_since(depth);
            }
        }
        if setting.is_of_group() && self.choices.scenario.group().is_none() {
            self.change_cluster(ClusterChange::Consumers(1));
        }
        // The history, which is about to be replayed, can have brokers that the scenario lacks.
        let history =
            self.derived.grid.scenario.as_ref().filter(|_| self.derived.grid.example.is_none());
        let scenario = history.unwrap_or(&self.choices.scenario);
        let overrides = with(self.choices.settings, setting, value).without_defaults(scenario);
        if overrides != self.choices.settings {
            self.rerun(overrides, setting, self.drawn_after_move());
        }
        if !is_slider(setting) && self.run != run {
            self.show_change();
        }
    }

    /// The other settings stay as they are. The default of unclean election depends on the version, and a choice
    /// outlasts a change of version.
    pub(super) fn set_kafka(&mut self, kafka: KafkaVersion) {
        self.leave_finding();
        self.replay_in_own_settings();
        let overrides = self.choices.settings.with_kafka(kafka);
        let overrides = if kafka.release().is_some() {
            overrides.with_shortest_kafka(&self.choices.scenario)
        } else {
            overrides
        };
        if overrides != self.choices.settings {
            self.rerun(overrides, Setting::Kafka, self.drawn_after_move());
        }
        self.show_change();
    }

    /// Changes the settings as one press of a control does.
    pub(super) fn try_settings(&mut self, settings: Settings) {
        self.replay_in_own_settings();
        let present = self.choices.settings;
        let is_changed = |setting: &Setting| settings.get(*setting) != present.get(*setting);
        if let Some(setting) = Setting::ALL.iter().copied().find(is_changed) {
            self.last_set = None;
            self.rerun(settings, setting, Drawn::Always);
            self.show_change();
        }
    }

    pub(super) fn reset_settings(&mut self) {
        self.replay_in_own_settings();
        let usual = self.choices.usual_settings();
        if self.choices.settings != usual {
            self.rerun(usual, Setting::Generation, Drawn::Always);
        }
        self.forget_before();
    }

    /// Refuses a change that Kafka can't be configured for: a producer that would fail with a `ConfigException`, or
    /// combined nodes with ZooKeeper.
    pub(super) fn refuses(&mut self, changed: &Timeline) -> bool {
        let has_conflict = |run: &Timeline| {
            matches!(
                run.script_end(),
                ScriptEnd::Refused { refusal: Refusal::IdempotenceConflict, .. }
            )
        };
        let is_combined_without_kraft = |run: &Timeline| {
            run.model().has_changeable_cluster()
                && run.last().config().is_combined
                && run.last().kafka().uses_zookeeper()
        };
        let becomes = |is_so: &dyn Fn(&Timeline) -> bool| is_so(changed) && !is_so(&self.runs.now);
        self.notice = Some(if becomes(&has_conflict) {
            Notice::Refused(Refusal::IdempotenceConflict)
        } else if becomes(&is_combined_without_kraft) {
            Notice::CombinedNeedsKraft
        } else {
            return false;
        });
        true
    }

    /// Whether a control's move gets two pictures. Whoever has pinned a setup has asked for them.
    pub(super) fn drawn_after_move(&self) -> Drawn {
        if self.is_pinned() { Drawn::Always } else { Drawn::IfDifferent }
    }

    /// Plays the script again from where the story was; a film goes on.
    pub(super) fn rerun(&mut self, overrides: Settings, setting: Setting, drawn: Drawn) {
        let (was_held, has_before) = (self.is_held(), self.lasting_before().is_some());
        let snapshot = self.snapshot();
        let scripted = self.with_actions_in_script();
        self.notice = scripted.is_none().then_some(Notice::Text(Text::NoHistory));
        let mut choices = Choices {
            settings: overrides,
            fast_forward: None,
            own_settings: None,
            ..scripted.unwrap_or_else(|| self.choices.without_actions())
        };
        let time = self.clock.now();
        let is_live = self.runs.now.is_live();
        // One drag of a slider is one change.
        let is_new_change = !is_slider(setting) || self.last_set != Some(setting);
        // A slider keeps its cluster while it is dragged. So does the source's switch, where the target would be shown.
        let is_switch = setting == Setting::UncleanElection
            && self.derived.assessment.outcome.has_failed_over();
        let keeps_site = self.runs.now.pair().is_some() && (is_slider(setting) || is_switch);
        choices.site = keeps_site.then(|| self.runs.now.shown());
        // While one slider is dragged, the run before the drag is what the reader compares with.
        if is_new_change && !has_before {
            choices.before =
                Some(Before { setup: Setup::new(&choices.scenario, self.choices.settings), drawn });
        }
        let Some(visit) = self.visit(choices) else { return };
        if self.refuses(visit.runs.now()) {
            return;
        }
        if is_new_change {
            self.undo_stack.push(snapshot);
            self.earlier_lines = self.gain_and_cost();
        }
        let place = StoryPlace::of(&self.runs.now, self.position);
        let was_playing = self.is_playing;
        self.guesses.forget();
        self.last_set = Some(setting);
        self.menu = None;
        self.show_visit(visit);
        self.forget_search();
        if self.earlier_lines.is_some() && self.earlier_lines == self.gain_and_cost() {
            self.notice = Some(Notice::SameResult);
        }
        if was_held && self.result().is_some() {
            self.go_to_result();
        } else if is_live {
            self.extend_until(time);
            self.go_to_time(time);
        } else {
            self.go_to(place.on(&self.runs.now));
        }
        if was_playing {
            self.play();
        }
    }
}

/// Whether the control of a setting can be dragged.
#[must_use]
pub fn is_slider(setting: Setting) -> bool {
    matches!(setting.row().reader_kind(), Kind::Number(..))
}

/// The settings after a control was moved. More replicas bring their brokers, and a client library its `acks`.
pub(super) fn with(settings: Settings, setting: Setting, value: Option<u32>) -> Settings {
    let value = match setting.row().reader_kind() {
        Kind::Number(least, most) => value.map(|value| value.clamp(least, most)),
        _ => value,
    };
    let new = settings.with(setting, value);
    match setting {
        Setting::ReplicationFactor => {
            new.with_brokers(new.brokers().and(new.brokers().max(new.replication_factor())))
        }
        Setting::Client => new.with_acks(None),
        _ => new,
    }
}

/// A place in the story, which means the same in another run of the same script.
enum StoryPlace {
    Start,
    End,
    /// At the caption of this line, and so many steps since.
    Told(u32, usize),
    /// At a time.
    Time(u64),
}

impl StoryPlace {
    fn of(timeline: &Timeline, position: usize) -> StoryPlace {
        if position == 0 {
            return StoryPlace::Start;
        }
        if position == timeline.len() {
            return StoryPlace::End;
        }
        let has_ended = timeline.captions().all(|caption| caption.position < position);
        match timeline
            .captions()
            .rfind(|caption| caption.position <= position)
            .filter(|_| !has_ended)
        {
            Some(last) => StoryPlace::Told(last.line, position - last.position),
            None => StoryPlace::Time(timeline.time_at(position)),
        }
    }

    fn on(&self, timeline: &Timeline) -> usize {
        match self {
            StoryPlace::Start => 0,
            StoryPlace::End => timeline.len(),
            StoryPlace::Time(at) => timeline.position_at(*at),
            StoryPlace::Told(line, since) => {
                let nearest =
                    timeline.captions().min_by_key(|caption| caption.line.abs_diff(*line));
                let Some(from) = nearest.map(|caption| caption.position) else {
                    return timeline.len();
                };
                let next =
                    timeline.captions().map(|caption| caption.position).find(|next| *next > from);
                (from + since).min(next.unwrap_or(timeline.len()))
            }
        }
    }
}
