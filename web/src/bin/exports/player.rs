//! Plays a scenario for `<highwater-figure>` and returns its texts and pictures. It knows no page and no clock.
//!
//! `web/figure/player.d.ts` declares the same types for TypeScript.

use highwater_answers::{Answer, Block, Line, Row, html, mistakes};
use highwater_figure::{Figure, Film, Palette, STYLE, Take, in_sentences};
use highwater_phrase::Locale;
use highwater_phrase::{Label, Lang, figure};
use highwater_scenario::Settings;
use highwater_scenario::settings::{Kind, Setting};
use highwater_scene::sketch::PictureSize;
use highwater_scene::{Mark, describe, svg};
use serde::Serialize;
use wasm_bindgen::prelude::{JsError, JsValue, wasm_bindgen};

use super::catalog::language;

/// The selected side of a figure, without its pictures.
#[derive(Serialize)]
struct Outline<'a> {
    title: &'a str,
    sides: Vec<String>,
    side: usize,
    scenes: Vec<Scene>,
    /// The settings that differ from the scenario's, as in a link.
    settings: String,
    controls: Vec<ControlValue>,
}

/// A slider or a switch, with its name and value as in a link.
#[derive(Serialize)]
struct ControlValue {
    name: &'static str,
    value: String,
    label: &'static str,
    /// The two values of a switch; a slider has none.
    positions: Option<[String; 2]>,
}

#[derive(Serialize)]
struct Scene {
    /// "Scene 2 of 7".
    label: String,
    /// The caption's first sentence.
    lead: String,
    /// The rest of the caption.
    rest: String,
    /// The number of animation steps that lead to the scene.
    steps: usize,
    /// Whether an acknowledged record is lost in those steps.
    lost: bool,
    /// An error in the script, or what went differently from it.
    warning: Option<String>,
}

/// A message in flight: its shape, and how far it moves.
#[derive(Serialize)]
struct Movement {
    svg: String,
    x: i32,
    y: i32,
}

/// See [`highwater_figure::Frame`].
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Frame {
    svg: String,
    duration_ms: u32,
    overlay: bool,
}

#[derive(Serialize)]
struct StepLimit {
    steps: usize,
    limit: usize,
}

#[derive(Serialize)]
struct Explanation {
    sentences: Vec<String>,
    rule: String,
}

#[derive(Serialize)]
struct Question {
    premise: Option<String>,
    text: String,
    choices: Vec<String>,
}

#[derive(Serialize)]
struct Feedback {
    correct: bool,
    text: String,
}

/// Why a scenario can't be played.
#[derive(Serialize)]
struct OpenError {
    title: String,
    mistakes: Vec<Mistake>,
}

#[derive(Serialize)]
struct Mistake {
    place: String,
    message: String,
}

impl OpenError {
    fn of_settings(settings: &str) -> OpenError {
        let invalid = settings.split('&').find(|part| Settings::read(part).is_err());
        let title = format!("settings=\"…{}…\"", invalid.unwrap_or(settings));
        OpenError { title, mistakes: Vec::new() }
    }

    fn of_control(name: &str) -> OpenError {
        let known: Vec<&str> =
            Setting::by(|row| row.control.and(row.link)).iter().map(|it| it.0).collect();
        OpenError {
            title: format!("controls=\"…{name}…\" ({})", known.join(", ")),
            mistakes: Vec::new(),
        }
    }

    fn of_scenario(text: &str, lang: Lang) -> OpenError {
        let mut found = Vec::new();
        for block in mistakes::mistakes(text, lang).blocks {
            if let Block::Terms(terms) = block {
                found.extend(
                    terms.into_iter().map(|(place, line)| Mistake { place, message: line.plain() }),
                );
            }
        }
        OpenError { title: Label::FigureBroken.text(lang).to_owned(), mistakes: found }
    }
}

impl From<OpenError> for JsValue {
    fn from(error: OpenError) -> JsValue {
        to_js(&error).unwrap_or_else(|failure| failure)
    }
}

fn to_js(value: &impl Serialize) -> Result<JsValue, JsValue> {
    Ok(serde_wasm_bindgen::to_value(value)?)
}

/// A figure in one language.
#[wasm_bindgen]
pub struct Player {
    figure: Figure,
    controls: Vec<Setting>,
    lang: Lang,
}

#[wasm_bindgen]
impl Player {
    /// Plays a scenario with settings such as `gen=hw&rf=3`. Invalid input throws an `OpenError`.
    /// `controls`, such as `rf,min`, replaces the scenario's own statement.
    pub fn open(
        text: &str,
        settings: &str,
        controls: Option<String>,
        lang: &str,
    ) -> Result<Player, JsValue> {
        let lang = language(lang)?;
        let settings = Settings::read(settings).map_err(|_| OpenError::of_settings(settings))?;
        let figure = Figure::parse(text, settings).ok().filter(|figure| figure.take().is_some());
        let figure = figure.ok_or_else(|| OpenError::of_scenario(text, lang))?;
        let controls = match controls {
            Some(names) => Setting::controls(&names).map_err(OpenError::of_control)?,
            None => figure.model().controls().to_vec(),
        };
        Ok(Player { figure, controls, lang })
    }

    /// Changes a setting, such as `min=2`, and returns a sentence on what that does.
    pub fn reconfigure(&mut self, setting: &str) -> Result<Option<String>, JsValue> {
        let changed = Settings::read(setting).map_err(|_| OpenError::of_settings(setting))?;
        Ok(self.figure.change_settings(changed, self.lang))
    }

    fn control_values(&self) -> Vec<ControlValue> {
        let scenario = self.figure.model();
        let settings =
            scenario.effective_settings(&self.run().timeline().settings().in_force(scenario));
        let shown = settings.iter().filter(|(setting, _)| self.controls.contains(setting));
        let control = |(setting, value): (Setting, u32)| {
            let row = setting.row();
            let positions =
                (row.kind == Kind::Boolean).then(|| [0, 1].map(|it| row.write_in_link(it)));
            let label = row.control.unwrap_or(row.name);
            ControlValue { name: setting.key(), label, value: row.write_in_link(value), positions }
        };
        shown.map(control).collect()
    }

    fn run(&self) -> &Take {
        self.figure.take().expect("`open` refuses a figure without a run")
    }

    fn locale(&self) -> Locale {
        Locale::of(self.lang, self.run().timeline().last())
    }

    /// The `Outline` of the selected side.
    pub fn outline(&self) -> Result<JsValue, JsValue> {
        let run = self.run();
        let scenes = run.scenes().iter().enumerate().map(|(index, scene)| {
            let caption = run.text(index, self.lang);
            let (lead, rest) = in_sentences(&caption);
            Scene {
                label: figure::scene(self.lang, index as u32 + 1, run.scenes().len() as u32),
                lead: lead.to_owned(),
                rest: rest.to_owned(),
                steps: scene.beats.len(),
                lost: scene.is_loss,
                warning: run.warning(index, self.lang),
            }
        });
        to_js(&Outline {
            title: self.figure.title(self.lang),
            sides: if self.figure.contrast_is_among(&self.controls) {
                Vec::new()
            } else {
                self.figure.sides()
            },
            side: self.figure.side(),
            scenes: scenes.collect(),
            settings: self.figure.current_settings().write(),
            controls: self.control_values(),
        })
    }

    /// Selects a side, if it exists.
    pub fn choose(&mut self, side: usize) {
        self.figure.choose(side);
    }

    /// The SVG after an animation step. `compared` marks what differs from the other side.
    #[must_use]
    pub fn picture(
        &self,
        scene: usize,
        step: usize,
        width: i32,
        height: i32,
        compared: bool,
    ) -> String {
        self.figure.picture((scene, step), PictureSize { width, height }, compared, self.lang)
    }

    /// The `Movement`s of an animation step.
    pub fn movements(
        &self,
        scene: usize,
        step: usize,
        width: i32,
        height: i32,
    ) -> Result<JsValue, JsValue> {
        let ways = self.run().flights(scene, step, PictureSize { width, height }, self.lang);
        let movements = ways.iter().map(|way| Movement {
            svg: svg::element(&way.shape, &self.locale().ids),
            x: way.by.0,
            y: way.by.1,
        });
        to_js(&movements.collect::<Vec<_>>())
    }

    /// The `Explanation` of a number or record in the picture, if there is one.
    pub fn explain(&self, scene: usize, mark: &str) -> Result<JsValue, JsValue> {
        let run = self.run();
        let reason =
            Mark::named(mark, &self.locale().ids).and_then(|mark| run.why(scene, mark, self.lang));
        to_js(&reason.map(|reason| Explanation { sentences: reason.sentences, rule: reason.rule }))
    }

    /// The `Question` that is asked before a scene, if there is one.
    pub fn question(&self, scene: usize) -> Result<JsValue, JsValue> {
        let question = self.run().question(scene, self.lang);
        let premise = self.run().premise(scene, self.lang);
        to_js(&question.map(|it| Question { premise, text: it.text, choices: it.choices }))
    }

    /// The `Feedback` on an answer to that question.
    pub fn judge(&self, scene: usize, choice: usize) -> Result<JsValue, JsValue> {
        let guess = self.run().judge(scene, choice, self.lang);
        to_js(&guess.map(|guess| Feedback { correct: guess.is_right, text: guess.text }))
    }

    /// The whole figure as a Mermaid sequence diagram.
    #[must_use]
    pub fn sequence(&self) -> String {
        self.figure.sequence(self.lang)
    }

    /// A scene as an HTML table.
    #[must_use]
    pub fn table(&self, scene: usize) -> String {
        let table = describe::scene_table(&self.run().view(scene, usize::MAX), &self.locale());
        let row = |cells: Vec<String>| Row {
            cells: cells.into_iter().map(Line::text).collect(),
            stands_out: false,
        };
        let rows = table.rows.into_iter().map(row).collect();
        let name = self.figure.title(self.lang).to_owned();
        let block = Block::Table { name, head: table.head, rows };
        html::render(&Answer { blocks: vec![block], ..Answer::default() }, &self.locale().ids)
    }

    /// The query of a playground link that opens the selected side at a scene.
    #[must_use]
    pub fn query(&self, scene: usize) -> String {
        let run = self.run();
        let position = run.scenes().get(scene).map_or(0, |scene| scene.position);
        let settings = run.timeline().settings().write();
        let separator = if settings.is_empty() { "" } else { "&" };
        format!("{settings}{separator}at={position}")
    }

    fn film(&self, theme: &str) -> Result<Film<'_>, JsError> {
        let theme = match theme {
            "auto" => Palette::Auto,
            "light" => Palette::Light,
            "dark" => Palette::Dark,
            _ => return Err(JsError::new(&format!("unknown theme `{theme}`"))),
        };
        Ok(Film { figure: &self.figure, lang: self.lang, theme, style: STYLE })
    }

    /// A scene as an SVG file.
    pub fn still(&self, scene: usize, theme: &str) -> Result<String, JsError> {
        self.film(theme)?.still(scene).ok_or_else(|| JsError::new("no such scene"))
    }

    /// All scenes as an animated SVG file.
    pub fn animated(&self, theme: &str) -> Result<String, JsError> {
        Ok(self.film(theme)?.playing())
    }

    /// The `Frame`s of all scenes, or the `StepLimit` that the scenario exceeds.
    pub fn frames(&self, theme: &str) -> Result<JsValue, JsValue> {
        match self.film(theme)?.frames() {
            Ok(frames) => {
                let frames = frames.into_iter().map(|frame| Frame {
                    svg: frame.svg,
                    duration_ms: frame.duration_ms,
                    overlay: frame.overlay,
                });
                to_js(&frames.collect::<Vec<_>>())
            }
            Err(error) => to_js(&StepLimit { steps: error.steps, limit: error.limit }),
        }
    }
}
