//! A scenario as a reader of somebody's note meets it: a title, a switch, a picture, a sentence, "continue".
//!
//! A [`Figure`] is a scenario under the two settings that it compares. Each setting is a [`Take`]: the script
//! played once, and cut into scenes. A scene is one text of the author and the way there, in a few
//! [`Beat`]s that can be seen: a record travels, a follower copies, an answer carries the high watermark.
//!
//! This crate knows no browser and no clock; whoever shows a figure decides how long a beat takes. It makes no
//! verdict and no rule: what is lost, the engine says, and why, [`highwater_assessment`].
#![warn(missing_docs)]

mod beat;
mod comparison;
mod controls;
mod division;
mod edits;
mod film;
mod picture;
mod presentation;
mod reason;
mod result;
mod sequence;
mod sides;
mod take;
mod warnings;
pub mod words;

pub use beat::Beat;
#[doc(hidden)]
pub use comparison::ComparedTakes;
#[doc(hidden)]
pub use controls::offered_values;
#[doc(hidden)]
pub use division::Division;
pub use edits::OfferedEvent;
pub use film::{Film, Frame, Palette, TooManySteps};
#[doc(hidden)]
pub use film::{FilmWriter, Layout};
#[doc(hidden)]
pub use presentation::without_unused_rules;
pub use reason::{Judgement, Reason, Riddle};
#[doc(hidden)]
pub use result::CauseDiagram;
pub use take::{Shot, Take};
#[doc(hidden)]
pub use warnings::Warning;

use std::rc::Rc;

use highwater_assessment::notices;
use highwater_diagram::sketch::PictureSize;
use highwater_diagram::sketch::travel::Flight;
use highwater_messages::Lang;
use highwater_protocol::KafkaVersion;
use highwater_protocol::version::MetadataMode;
use highwater_scenario::ScenarioError;
use highwater_scenario::model::Scenario;
use highwater_scenario::settings::Setting;
use highwater_scenario::{Fit, Settings};

use sides::Side;

/// The colours and strokes of a figure's pictures.
pub const STYLE: &str =
    constcat::concat!(include_str!("picture.css"), highwater_diagram::diagram::STYLE);

/// A scenario, under one or two settings.
pub struct Figure {
    scenario: Rc<Scenario>,
    /// The reader's own settings come before all.
    settings: Settings,
    division: Division,
    takes: Vec<Take>,
    /// Which one is shown.
    side: usize,
    /// That one beside another run.
    comparison: Option<ComparedTakes>,
}

impl Figure {
    /// Reads a scenario and plays it under what it compares.
    ///
    /// # Errors
    /// Every mistake of the text.
    pub fn parse(text: &str, settings: Settings) -> Result<Figure, Vec<ScenarioError>> {
        Scenario::parse(text).map(|scenario| Figure::new(Rc::new(scenario), settings))
    }

    /// Plays a scenario under what it compares.
    #[must_use]
    pub fn new(scenario: Rc<Scenario>, settings: Settings) -> Figure {
        Figure::divided(scenario, settings, Division::Events)
    }

    /// The same, with a choice of the scenes for a text without captions.
    #[doc(hidden)]
    #[must_use]
    pub fn divided(scenario: Rc<Scenario>, settings: Settings, division: Division) -> Figure {
        // No released `scene=N` counts the events of such a text.
        let needs_moments = scenario.shows_result() || scenario.edits_moments();
        let division = if needs_moments { Division::Moments } else { division };
        let sides = sides::of(&scenario, &settings);
        let play = |side: &Side| {
            let mut take = Take::play(&scenario, side.played, division)?;
            take.compare_with(side.written);
            Some(take)
        };
        let mut takes: Vec<Take> = sides.iter().filter_map(play).collect();
        picture::align(&mut takes);
        let own = sides::opening(&scenario, &settings, &sides).filter(|side| *side < takes.len());
        Figure { scenario, settings, division, takes, side: own.unwrap_or(0), comparison: None }
    }

    /// Plays a scenario that names a generation under a release, unless that changes its story.
    #[doc(hidden)]
    #[must_use]
    pub fn with_release(scenario: Rc<Scenario>) -> Figure {
        let release = Settings::of_kafka(KafkaVersion::typical_of(scenario.generation()));
        let figure = scenario
            .kafka()
            .release()
            .is_none()
            .then(|| Figure::divided(Rc::clone(&scenario), release, Division::Moments));
        let sides = scenario.contrast().map_or(1, |sides| sides.len());
        figure
            .filter(|it| {
                it.takes.iter().filter(|it| it.timeline().fit() != Fit::Changed).count() == sides
            })
            .unwrap_or_else(|| Figure::divided(scenario, Settings::NONE, Division::Moments))
    }

    /// Whether the scenes are other ones than a released `scene=N` counts.
    #[doc(hidden)]
    #[must_use]
    pub fn has_moments(&self) -> bool {
        self.take().is_some_and(|take| self.division.uses_moments(take.timeline()))
    }

    /// The scenario.
    #[must_use]
    pub fn model(&self) -> &Rc<Scenario> {
        &self.scenario
    }

    /// The settings that hold on all sides.
    #[must_use]
    pub fn current_settings(&self) -> &Settings {
        &self.settings
    }

    /// Its title.
    #[must_use]
    pub fn title(&self, lang: Lang) -> &str {
        in_language(lang, self.scenario.title()).unwrap_or(self.scenario.slug())
    }

    /// What the switch says, one text a side; nothing where there is nothing to switch.
    #[must_use]
    pub fn sides(&self) -> Vec<String> {
        let Some(sides) = self.scenario.contrast() else { return Vec::new() };
        sides.iter().filter(|_| self.takes.len() > 1).map(side_name).collect()
    }

    /// Which side is shown.
    #[must_use]
    pub fn side(&self) -> usize {
        self.side
    }

    /// Shows another side; one that there is not is ignored.
    pub fn choose(&mut self, side: usize) {
        if side < self.takes.len() && side != self.side {
            (self.side, self.comparison) = (side, None);
        }
    }

    /// Opens the one row of each partition into its replicas, or closes it again.
    #[doc(hidden)]
    pub fn toggle_replicas(&mut self) {
        let compared =
            self.comparison.iter_mut().flat_map(|runs| [&mut runs.before, &mut runs.now]);
        self.takes.iter_mut().chain(compared).for_each(Take::toggle_replicas);
    }

    /// What is shown; `None` for a scenario that can't be started.
    #[must_use]
    pub fn take(&self) -> Option<&Take> {
        self.comparison.as_ref().map(|it| &it.now).or(self.takes.get(self.side))
    }

    /// The picture at the end of a beat of a scene, as SVG. `compared` marks what is otherwise on the other side.
    #[must_use]
    pub fn picture(
        &self,
        (scene, beat): (usize, usize),
        room: PictureSize,
        compared: bool,
        lang: Lang,
    ) -> String {
        if let Some(comparison) = &self.comparison {
            return picture::with_patterns(&comparison.picture((scene, beat), room, true, lang));
        }
        let Some(take) = self.take() else { return String::new() };
        let view = take.snapshot(scene, beat);
        let other = self.other().filter(|_| compared).map(|other| other.snapshot(scene, beat));
        let is_end = take.scenes().get(scene).is_none_or(|scene| scene.beats.len() <= beat + 1);
        let asked = if is_end { take.asked(scene, lang) } else { None };
        let diagram = take.diagram(&view, room, lang).highlight(asked).compare(other.as_deref());
        let diagram = picture::marking(diagram, take.reached_moment(scene, beat));
        picture::with_patterns(&picture::to_svg(&diagram))
    }

    /// The number of beats that lead to a scene.
    #[doc(hidden)]
    #[must_use]
    pub fn beat_count(&self, scene: usize) -> usize {
        let shown = self.take().into_iter().chain(self.comparison.as_ref().map(|it| &it.before));
        shown.filter_map(|take| Some(take.scenes().get(scene)?.beats.len())).max().unwrap_or(0)
    }

    /// What travels through the picture during a beat of a scene.
    #[doc(hidden)]
    #[must_use]
    pub fn flights(
        &self,
        (scene, beat): (usize, usize),
        room: PictureSize,
        lang: Lang,
    ) -> Vec<Flight> {
        match &self.comparison {
            Some(comparison) => comparison.flights((scene, beat), room, lang),
            None => self.take().map_or_else(Vec::new, |take| take.flights(scene, beat, room, lang)),
        }
    }

    /// The warning of a scene. A result says by itself if a step did not apply.
    #[doc(hidden)]
    #[must_use]
    pub fn warning(&self, scene: usize, lang: Lang) -> Option<String> {
        let take = self.take()?;
        if take.result_scene() != Some(scene) {
            return take.warning(scene, lang);
        }
        let errors = self.comparison.is_none().then(|| notices::errors(take.timeline(), lang));
        errors.into_iter().flatten().next().or_else(|| self.result_remarks(lang))
    }

    /// Looks at every moment of every side once.
    pub fn look_through(&self) {
        for take in &self.takes {
            for (scene, shot) in take.scenes().iter().enumerate() {
                for beat in 0..=shot.beats.len() {
                    let _ = take.view(scene, beat);
                }
            }
        }
    }

    /// What it is compared with.
    #[must_use]
    pub fn other(&self) -> Option<&Take> {
        self.takes.get(1 - self.side.min(1)).filter(|_| 1 < self.takes.len())
    }
}

/// One side of a contrast, as short as a button.
fn side_name(side: &Settings) -> String {
    if let Some(generation) = side.generation() {
        return format!("Kafka {}", generation.known_release());
    }
    let pairs = side.pairs();
    let (key, value) = pairs.first().map_or(("", ""), |(key, value)| (*key, &**value));
    match key {
        "kafka" => format!("Kafka {value}"),
        "metadata" => side
            .get(Setting::Metadata)
            .map_or(String::new(), |mode| MetadataMode::ALL[mode as usize].to_string()),
        "elr" => format!("ELR {value}"),
        "client" => value.to_owned(),
        "static" => format!("{} members", if value == "true" { "static" } else { "dynamic" }),
        "finalized" | "max.poll.records" => format!("{key}={value}"),
        "min" => format!("min ISR {value}"),
        "rf" => format!("RF {value}"),
        "unclean" => format!("unclean {value}"),
        "sync.group.offsets.enabled" => format!("offset sync {value}"),
        // The long names of a group's settings would take the place of the title.
        key if key.contains('.') => value.to_owned(),
        key => format!("{key}={value}"),
    }
}

/// The first sentence of a text, which carries the point, and the rest.
#[must_use]
pub fn in_sentences(text: &str) -> (&str, &str) {
    highwater_assessment::narration::split_first_sentence(text)
}

/// A text in a language, or in the other one.
fn in_language(lang: Lang, text: &highwater_scenario::Text) -> Option<&str> {
    let said = lang.pick(text.korean(), text.english());
    (!said.is_empty()).then_some(said)
}
