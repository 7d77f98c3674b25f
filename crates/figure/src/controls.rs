//! A reader changes a figure's settings.

use std::rc::Rc;

use highwater_assessment::changed::Change;
use highwater_assessment::comparison::Comparison;
use highwater_messages::Lang;
use highwater_protocol::produce::Acks;
use highwater_scenario::concept::Detail;
use highwater_scenario::model::Scenario;
use highwater_scenario::settings::{Kind, Setting};
use highwater_scenario::sweep::RF_MAX;
use highwater_scenario::{Settings, Setup, Timeline, block};

use crate::{ComparedTakes, Figure, sides};

impl Figure {
    /// Whether one of these controls changes the same setting as the switch.
    #[must_use]
    #[doc(hidden)]
    pub fn contrast_is_among(&self, controls: &[Setting]) -> bool {
        let Some([side, _]) = self.scenario.contrast() else { return false };
        controls.iter().any(|control| side.get(*control).is_some())
    }

    /// Replays the scenario with `changed` on top of the current settings, and says what that does.
    /// Returns `None` and changes nothing if the scenario can't start with them.
    pub fn change_settings(&mut self, changed: Settings, lang: Lang) -> Option<String> {
        let before = self.take()?.timeline();
        let settings = self.fewest(changed.over(before.settings()));
        let figure = Figure::divided(Rc::clone(&self.scenario), settings, self.division);
        let now = figure.take()?.timeline();
        let sentence = Change::new(before, now).headline(lang);
        *self = figure;
        Some(sentence)
    }

    /// The settings without the scenario's own. With none left, a figure would open on the side that its text shows.
    fn fewest(&self, settings: Settings) -> Settings {
        let fewest = settings.without_defaults(&self.scenario);
        let shows_side = self.scenario.details().iter().any(|it| matches!(it, Detail::Side(_)));
        if shows_side && fewest == Settings::NONE { settings } else { fewest }
    }

    /// Changes a setting as a control does: the run before the first change stays beside the new one.
    /// Returns a sentence on the change if there is no such pair to show.
    #[doc(hidden)]
    pub fn move_control(&mut self, changed: Settings, lang: Lang) -> Option<String> {
        let now = self.take()?.timeline();
        let before = self.comparison.as_ref().map_or(now, |it| it.before.timeline());
        let mut settings = changed.over(now.settings());
        // A control that is moved back restores the run before, if all its writes had that value.
        if changed
            .get(Setting::Acks)
            .is_some_and(|acks| played_values(Setting::Acks, before) == [acks])
        {
            settings = settings.with_acks(before.settings().acks());
        }
        let mut figure =
            Figure::divided(Rc::clone(&self.scenario), self.fewest(settings), self.division);
        figure.compare_with(Some(Setup::of(before)));
        let now = figure.take()?.timeline();
        let needs_sentence =
            figure.comparison.is_none() && !Setup::of(before).plays_like(&Setup::of(now));
        let sentence = needs_sentence.then(|| Change::new(before, now).headline(lang));
        *self = figure;
        sentence
    }

    /// Shows the run in another setup as "Before", or closes it.
    #[doc(hidden)]
    pub fn compare_with(&mut self, before: Option<Setup>) {
        let now = self.take().map(|it| *it.timeline().settings());
        self.comparison = before.zip(now).and_then(|(before, now)| {
            ComparedTakes::new(&self.scenario, before, now, self.division)
        });
    }

    /// The two runs, while there are two.
    #[doc(hidden)]
    #[must_use]
    pub fn comparison(&self) -> Option<&ComparedTakes> {
        self.comparison.as_ref()
    }

    /// A figure with both sides of the switch in one picture.
    #[doc(hidden)]
    #[must_use]
    pub fn with_both_sides(&self) -> Option<Figure> {
        let [first, _] = &self.takes[..] else { return None };
        let mut figure = Figure::divided(Rc::clone(&self.scenario), self.settings, self.division);
        figure.choose(1);
        figure.compare_with(Some(Setup::of(first.timeline())));
        figure.comparison.is_some().then_some(figure)
    }

    /// A text of this figure that opens on the side that is shown. A code block has no attribute for that.
    #[doc(hidden)]
    #[must_use]
    pub fn text_on_side(&self, text: &str) -> String {
        let sides = sides::of(&self.scenario, &Settings::NONE);
        block::with_side(text, self.side, sides.iter().position(|it| it.is_chosen).unwrap_or(0))
    }

    /// Where the controls stand.
    #[doc(hidden)]
    #[must_use]
    pub fn control_values(&self) -> Settings {
        self.take().map_or(Settings::NONE, |it| control_values(it.timeline()))
    }

    /// The values of a control in the shown run. It has several if the script's topics or writes differ.
    #[doc(hidden)]
    #[must_use]
    pub fn played_values(&self, control: Setting) -> Vec<u32> {
        self.take().map_or_else(Vec::new, |take| played_values(control, take.timeline()))
    }

    /// The controls with a position at which the same faults have another outcome, on either side of the switch.
    /// The setting of the switch itself is always among them. One with several values in the script has no position to start from.
    #[doc(hidden)]
    #[must_use]
    pub fn relevant_controls(&self) -> Vec<Setting> {
        let matters = |setting, run: &Timeline| {
            played_values(setting, run).len() == 1
                && other_positions(setting, run).any(|it| changes_outcome(run, it))
        };
        Setting::with_control()
            .filter(|it| {
                self.contrast_is_among(&[*it])
                    || self.takes.iter().any(|take| matters(*it, take.timeline()))
            })
            .collect()
    }
}

fn control_values(run: &Timeline) -> Settings {
    let scenario = run.model();
    scenario.effective_settings(&run.settings().in_force(scenario)).with_acks(Some(run.acks()))
}

pub(crate) fn played_values(control: Setting, run: &Timeline) -> Vec<u32> {
    let mixed = run.mixed_controls().into_iter().find(|(setting, _)| *setting == control);
    mixed.map_or_else(|| Vec::from_iter(control_values(run).get(control)), |(_, values)| values)
}

/// The values that a control offers, from left to right, while it stands at `value`.
#[doc(hidden)]
#[must_use]
pub fn offered_values(scenario: &Scenario, control: Setting, value: u32) -> Vec<u32> {
    match control.row().kind {
        Kind::Boolean => vec![0, 1],
        // The table lists the strongest `acks` first.
        Kind::Words(words) => (0..words.len() as u32).rev().collect(),
        _ => {
            let own = scenario.sliders().iter().rfind(|(setting, _)| *setting == control);
            let (least, most) =
                own.map_or((1, RF_MAX.into()), |(_, values)| values.clone().into_inner());
            (value.clamp(1, least)..=value.max(most)).collect()
        }
    }
}

/// Each other value that a control offers, with the settings that are then played.
pub(crate) fn moves(control: Setting, run: &Timeline) -> impl Iterator<Item = (u32, Settings)> {
    let played = played_values(control, run);
    let offered = offered_values(run.model(), control, played.first().copied().unwrap_or(0));
    offered.into_iter().filter(move |value| played != [*value]).map(move |value| {
        (value, run.settings().with(control, Some(value)).without_defaults(run.model()))
    })
}

/// The settings of a run with one control moved. `acks=0` and a minimum above the replication factor would matter in
/// nearly any script.
fn other_positions(setting: Setting, run: &Timeline) -> impl Iterator<Item = Settings> {
    let own = control_values(run);
    moves(setting, run).filter_map(move |(value, settings)| {
        let moved = own.with(setting, Some(value));
        let is_usable = (setting, moved.acks()) != (Setting::Acks, Some(Acks::None))
            && moved.min_insync_replicas() <= moved.replication_factor();
        is_usable.then_some(settings)
    })
}

fn changes_outcome(before: &Timeline, settings: Settings) -> bool {
    Timeline::run_to_end(Rc::clone(before.model()), settings)
        .is_ok_and(|now| Comparison::of_runs(before, &now).changes_outcome())
}
