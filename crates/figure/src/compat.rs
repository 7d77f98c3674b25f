//! Released functions that the product no longer uses.
#![expect(deprecated, reason = "adapters for released callers")]

use std::cell::OnceCell;
use std::rc::Rc;

use highwater_phrase::Lang;
use highwater_scenario::settings::Setting;
use highwater_scenario::{Control, Overrides, Prediction, Scenario, ScenarioError};
use highwater_scene::sketch::travel::Flight;
use highwater_scene::sketch::{PictureSize, Sketch};
use highwater_scene::{Mark, Scene, svg};

use crate::take::Take;
use crate::{Figure, words};

/// What a figure was made of.
pub(crate) type Released = OnceCell<(Rc<Scenario>, Overrides)>;

impl Take {
    /// The sketch of a view, with the question at the number that the scene is about.
    #[deprecated(note = "use `Figure::picture`")]
    #[must_use]
    pub fn sketch<'a>(
        &self,
        view: &'a Scene,
        other: Option<&'a Scene>,
        asked: Option<Mark>,
        room: PictureSize,
        lang: Lang,
    ) -> Sketch<'a> {
        Sketch { scene: view, course: self.course, room, asked, other, lang }
    }

    /// A picture as SVG that takes its style from where it is put.
    #[deprecated(note = "use `Figure::picture`")]
    #[must_use]
    pub fn svg(sketch: &Sketch<'_>, ways: &[Flight], style: &str) -> String {
        let picture = sketch.draw();
        let shapes: Vec<_> = ways.iter().map(|way| way.shape.clone()).collect();
        svg::write(&picture, &shapes, svg::PictureHead { title: &sketch.describe(), style })
    }
}

impl Figure {
    fn released(&self) -> &(Rc<Scenario>, Overrides) {
        self.released
            .get_or_init(|| (Rc::new((&**self.model()).into()), (*self.current_settings()).into()))
    }

    /// Reads a scenario and plays it under what it compares.
    ///
    /// # Errors
    /// Every mistake of the text.
    #[deprecated(note = "use `Figure::parse`")]
    pub fn open(text: &str, settings: Overrides) -> Result<Figure, Vec<ScenarioError>> {
        Figure::parse(text, settings.into())
    }

    /// Plays a scenario under what it compares.
    #[must_use]
    #[deprecated(note = "use `Figure::new`")]
    pub fn of(scenario: Rc<Scenario>, settings: Overrides) -> Figure {
        Figure::new(Rc::new((&*scenario).into()), settings.into())
    }

    /// The scenario.
    #[must_use]
    #[deprecated(note = "use `Figure::model`")]
    pub fn scenario(&self) -> &Rc<Scenario> {
        &self.released().0
    }

    /// The settings that hold on all sides.
    #[must_use]
    #[deprecated(note = "use `Figure::current_settings`")]
    pub fn settings(&self) -> &Overrides {
        &self.released().1
    }

    /// Whether one of these controls changes the same setting as the switch.
    #[must_use]
    #[deprecated(note = "takes the released `Control`")]
    pub fn switch_is_among(&self, controls: &[Control]) -> bool {
        self.contrast_is_among(&controls.iter().map(|it| Setting::from(*it)).collect::<Vec<_>>())
    }

    /// Replays the scenario with `changed` on top of the current settings, and says in one sentence what that does.
    /// Returns `None` and changes nothing if the scenario can't start with them.
    #[deprecated(note = "use `Figure::change_settings`")]
    pub fn reconfigure(&mut self, changed: Overrides, lang: Lang) -> Option<String> {
        self.change_settings(changed.into(), lang)
    }
}

/// What a script asks.
#[must_use]
#[deprecated(note = "takes the released `Overrides` or `Scenario`, which can't grow")]
pub fn question(asked: &Prediction, scenario: &Scenario, lang: Lang) -> String {
    words::prediction_question(asked, &scenario.into(), lang)
}
