//! The exports of the npm package. `web/npm/src/engine.ts` wraps it, and `types.ts` declares its results.

use std::rc::Rc;

use highwater_figure::{Division, Figure, Film, Layout, Palette, STYLE};
use highwater_messages::Lang;
use highwater_protocol::sorting::SharedSort;
use highwater_report::{self as report, applicable_failures};
use highwater_scenario::model::Scenario;
use highwater_scenario::settings::{READER_BROKERS_MAX, Setting};
use highwater_scenario::{ScenarioError, Text, Timeline, encoding, failures};
use highwater_scenario::{Settings, WrittenSetup};
use highwater_trials::stress::{Incidents, Mix};
use serde::{Deserialize, Serialize};
use wasm_bindgen::prelude::{JsError, JsValue, wasm_bindgen};

use super::catalog::language;

/// An error at a place in a scenario.
#[derive(Serialize)]
struct Problem {
    line: u32,
    /// Only syntax errors have a column.
    #[serde(skip_serializing_if = "Option::is_none")]
    column: Option<u32>,
    message: String,
}

impl From<&ScenarioError> for Problem {
    fn from(error: &ScenarioError) -> Problem {
        let mut error = error.clone();
        if error.accepts_many() && error.suggestion.is_some() {
            error.accepted.clear();
        }
        let place = format!("{}:{}: ", error.line, error.column);
        let message = error.to_string().trim_start_matches(&place).to_owned();
        Problem { line: error.line, column: Some(error.column), message }
    }
}

#[derive(Serialize)]
struct Summary<'a> {
    name: &'a str,
    title: Translations<'a>,
    about: Translations<'a>,
    generation: &'static str,
    brokers: Vec<u32>,
    topics: Vec<Topic<'a>>,
    contrast: Vec<String>,
    controls: Vec<&'static str>,
}

#[derive(Serialize)]
struct Translations<'a> {
    en: &'a str,
    ko: &'a str,
}

impl<'a> From<&'a Text> for Translations<'a> {
    fn from(text: &'a Text) -> Self {
        Translations { en: text.english(), ko: text.korean() }
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Topic<'a> {
    name: &'a str,
    partitions: usize,
    rf: u8,
    min_isr: u8,
}

/// `scene` and `side` count from 1.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct RenderOptions {
    lang: String,
    theme: String,
    animated: bool,
    narrow: bool,
    /// Counted from 1. Without it, the scene on which a figure opens is drawn.
    scene: Option<usize>,
    /// Whether the scenes are those that `scene=N` counts.
    by_events: bool,
    side: Option<usize>,
    before: Option<String>,
}

#[derive(Serialize)]
struct Picture<'a> {
    svg: String,
    title: &'a str,
    captions: Vec<String>,
    scene: usize,
}

fn to_js(value: &impl Serialize) -> Result<JsValue, JsError> {
    Ok(serde_wasm_bindgen::to_value(value)?)
}

fn invalid(what: &str, value: &str, expected: &str) -> JsError {
    JsError::new(&format!("invalid {what} `{value}`; expected {expected}"))
}

fn overrides(settings: &str) -> Result<Settings, JsError> {
    Settings::read(settings).map_err(|_| {
        let parts = settings.split('&').filter_map(|part| Settings::read(part).ok());
        let given = parts.flat_map(|part| part.iter().collect::<Vec<_>>());
        if let Err(error) = given.fold(Settings::NONE, |all, (it, value)| all.with(it, Some(value))).chosen_kafka() {
            return JsError::from(error);
        }
        let part = settings.split('&').find(|part| Settings::read(part).is_err());
        let max = READER_BROKERS_MAX;
        let expected = format!("settings such as `gen=elr&rf=3&min=2&unclean=off&acks=all`, each once, with counts from 1 to {max}");
        invalid("setting", part.unwrap_or(settings), &expected)
    })
}

fn written_setup(text: &str) -> Result<WrittenSetup, JsError> {
    WrittenSetup::read(text).or_else(|_| overrides(text).map(WrittenSetup::from))
}

fn side_count(figure: &Figure) -> usize {
    figure.sides().len().max(1)
}

fn out_of_range(what: &str, number: usize, count: usize) -> JsError {
    JsError::new(&format!("there is no {what} {number}; there are 1 to {count}"))
}

/// The playground's scenarios, as pairs of name and text.
#[wasm_bindgen(js_name = playgroundScenarios)]
pub fn playground_scenarios() -> Result<JsValue, JsError> {
    to_js(&failures::slugs().map(|slug| (slug, failures::text(slug))).collect::<Vec<_>>())
}

/// The output of `highwater failures --json`.
#[wasm_bindgen(js_name = compareFailures)]
pub fn compare_failures(settings: &str) -> Result<String, JsError> {
    report::comparison::json(&overrides(settings)?).map_err(|error| JsError::new(&error))
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct StressOptions {
    seed: u64,
    incidents: u32,
    mix: Vec<(String, u8)>,
    max_faults: Option<u8>,
}

/// The output of `highwater stress --json`.
#[wasm_bindgen]
pub fn stress(settings: &str, options: JsValue) -> Result<String, JsError> {
    let options: StressOptions = serde_wasm_bindgen::from_value(options)?;
    let settings = overrides(settings)?;
    let run = || {
        let mix =
            Mix::default().with_weights(options.mix.iter().map(|(name, it)| (&**name, *it)))?;
        let mix = mix.with_max_faults(options.max_faults.unwrap_or(mix.max_faults()))?;
        report::stress::run(
            &Incidents { seed: options.seed, mix },
            None,
            options.incidents,
            &settings,
            drop,
        )
    };
    run().map(|it| report::pretty(&it)).map_err(|error| JsError::new(&error))
}

/// The text without what a copy from a terminal or a note adds to it. Its lines keep their numbers.
#[wasm_bindgen(js_name = cleanText)]
pub fn clean_text(text: &str) -> Result<String, JsError> {
    Ok(encoding::clean(text)?)
}

/// Validates the value of a figure's `controls` attribute.
#[wasm_bindgen(js_name = checkControls)]
pub fn check_controls(names: &str) -> Result<(), JsError> {
    let known: Vec<&str> =
        Setting::by(|row| row.control.and(row.link)).iter().map(|it| it.0).collect();
    let (last, others) = known.split_last().unwrap_or((&"", &[]));
    let expected = format!("{} or {last}", others.join(", "));
    Setting::controls(names).map(drop).map_err(|name| invalid("control", name, &expected))
}

/// A parsed scenario. Its methods take settings as in a link: `gen=hw&rf=3`.
#[wasm_bindgen]
pub struct ParsedScenario(Rc<Scenario>);

#[wasm_bindgen]
impl ParsedScenario {
    /// Parses a scenario. Syntax errors are thrown as an array of `Problem`s.
    pub fn parse(text: &str) -> Result<ParsedScenario, JsValue> {
        match Scenario::parse(&clean_text(text)?) {
            Ok(scenario) => Ok(ParsedScenario(Rc::new(scenario))),
            Err(errors) => Err(to_js(&errors.iter().map(Problem::from).collect::<Vec<_>>())?),
        }
    }

    /// Its `Summary`.
    pub fn summary(&self) -> Result<JsValue, JsError> {
        let scenario = &self.0;
        let topics = scenario.topics().iter().map(|topic| Topic {
            name: &topic.name,
            partitions: topic.partitions,
            rf: topic.replication_factor,
            min_isr: topic.min_insync_replicas,
        });
        to_js(&Summary {
            name: scenario.slug(),
            title: (scenario.title()).into(),
            about: (scenario.about()).into(),
            generation: scenario.generation().name(),
            brokers: scenario
                .brokers()
                .iter()
                .map(|id| scenario.config().node_ids.get(*id))
                .collect(),
            topics: topics.collect(),
            contrast: self.sides().map(|side| side.write()).collect(),
            controls: scenario.controls().iter().map(|control| control.key()).collect(),
        })
    }

    fn checked(&self, settings: &str) -> Result<Settings, JsError> {
        let settings = overrides(settings)?;
        settings.checked(&self.0)?;
        Ok(settings)
    }

    /// The output of `highwater run --json`.
    pub fn run(&self, settings: &str) -> Result<String, JsError> {
        Ok(report::run_json(&report::run(&self.0, self.checked(settings)?)?))
    }

    /// The output of `highwater sweep --json`.
    pub fn sweep(&self, settings: &str) -> Result<String, JsError> {
        Ok(report::pretty(&report::sweep_positions(&self.0, &self.checked(settings)?)?))
    }

    /// The `Problem`s under its own settings, on both sides of its contrast, and in a figure with `settings`.
    pub fn check(&self, settings: &str) -> Result<JsValue, JsError> {
        let mut seen = Vec::new();
        let mut problems = Vec::new();
        let mut add = |run: &Timeline, label: &str| {
            for failure in applicable_failures(run) {
                if !seen.contains(&failure) {
                    let message = format!("{} ({label})", failure.1);
                    problems.push(Problem { line: failure.0, column: None, message });
                    seen.push(failure);
                }
            }
        };
        add(&report::run(&self.0, Settings::NONE)?, &self.0.kafka().to_string());
        for side in self.sides() {
            add(&report::run(&self.0, side)?, &side.write());
        }
        if !settings.is_empty() {
            let figure = self.figure(settings)?;
            for take in figure.take().into_iter().chain(figure.other()) {
                add(take.timeline(), &take.timeline().settings().write());
            }
        }
        problems.sort_shared_by_key(|problem| problem.line);
        to_js(&problems)
    }

    /// The `Problem`s that don't keep a figure from playing. `controls` replaces the text's own statement.
    pub fn warnings(
        &self,
        text: &str,
        settings: &str,
        controls: Option<String>,
    ) -> Result<JsValue, JsError> {
        let controls = controls.and_then(|names| Setting::controls(&names).ok());
        let warnings = self.figure(settings)?.warnings(
            text,
            controls.as_deref().unwrap_or(self.0.controls()),
            Lang::En,
        );
        to_js(&Vec::from_iter(warnings.iter().map(|warning| Problem {
            line: warning.line,
            column: None,
            message: warning.to_string(),
        })))
    }

    /// A `Picture` with the output of `highwater svg`.
    pub fn render(&self, settings: &str, options: JsValue) -> Result<JsValue, JsError> {
        let options: RenderOptions = serde_wasm_bindgen::from_value(options)?;
        let lang = language(&options.lang)?;
        let theme = match options.theme.as_str() {
            "auto" => Palette::Auto,
            "light" => Palette::Light,
            "dark" => Palette::Dark,
            other => return Err(invalid("theme", other, "auto, light or dark")),
        };
        let division = if options.by_events { Division::Events } else { Division::Moments };
        let settings = overrides(settings)?.without_defaults(&self.0);
        let mut figure = Figure::divided(Rc::clone(&self.0), settings, division);
        if let Some(side) = options.side {
            if !(1..=side_count(&figure)).contains(&side) {
                return Err(out_of_range("side", side, side_count(&figure)));
            }
            figure.choose(side - 1);
        }
        let before = options.before.as_deref().map(written_setup).transpose()?;
        figure.compare_with(before.map(|before| before.beside(figure.model())));
        let take = figure.take().ok_or_else(|| JsError::new("the cluster can't be started"))?;
        let count = take.scenes().len();
        let film = Film { figure: &figure, lang, theme, style: STYLE }
            .writer(Layout::narrow_if(options.narrow));
        let scene = options.scene.unwrap_or_else(|| take.opening_scene() + 1);
        let svg = if options.animated {
            film.playing()
        } else {
            let still = scene.checked_sub(1).and_then(|index| film.still(index));
            let name = if figure.has_moments() { "moment" } else { "scene" };
            still.ok_or_else(|| out_of_range(name, scene, count))?
        };
        let captions = (0..count).map(|scene| take.text(scene, lang)).collect();
        to_js(&Picture { svg, title: figure.title(lang), captions, scene })
    }

    /// The settings with which the library's pages play it.
    #[wasm_bindgen(js_name = releaseSettings)]
    #[must_use]
    pub fn release_settings(&self) -> String {
        Figure::with_release(Rc::clone(&self.0)).current_settings().write()
    }

    /// The names of the controls that change its outcome.
    #[wasm_bindgen(js_name = relevantControls)]
    pub fn relevant_controls(&self, settings: &str) -> Result<String, JsError> {
        Ok(Vec::from_iter(self.figure(settings)?.relevant_controls().iter().map(|it| it.key()))
            .join(","))
    }

    fn sides(&self) -> impl Iterator<Item = Settings> {
        self.0.contrast().into_iter().flatten()
    }

    fn figure(&self, settings: &str) -> Result<Figure, JsError> {
        Ok(Figure::new(Rc::clone(&self.0), overrides(settings)?.without_defaults(&self.0)))
    }
}
