//! Plays a scenario for `<highwater-figure>` and returns its texts and pictures. It knows no page and no clock.
//!
//! `web/elements/figure/player.d.ts` declares the same types for TypeScript.

mod outline;

use std::rc::Rc;

use highwater_assessment::{Answer, Block, Line, Row, html, mistakes};
use highwater_diagram::sketch::PictureSize;
use highwater_diagram::{Mark, describe, svg};
use highwater_figure::{
    ComparedTakes, Division, Figure, Film, FilmWriter, Layout, Palette, STYLE, Take,
};
use highwater_messages::Locale;
use highwater_messages::{Label, Lang, result};
use highwater_scenario::link::{Link, Note, OWN_TEXT, Page, View, compression};
use highwater_scenario::model::Scenario;
use highwater_scenario::settings::Setting;
use highwater_scenario::{Settings, WrittenSetup};
use serde::Serialize;
use wasm_bindgen::prelude::{JsError, JsValue, wasm_bindgen};

use super::catalog::language;
use outline::Outline;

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

/// See [`highwater_figure::CauseDiagram`].
#[derive(Serialize)]
struct CauseDiagram {
    heading: Option<String>,
    svg: String,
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

fn read_attribute<T>(
    name: &str,
    text: &str,
    read: fn(&str) -> Result<T, Note>,
) -> Result<T, OpenError> {
    read(text).map_err(|_| {
        let invalid = text.split('&').find(|part| read(part).is_err());
        OpenError {
            title: format!("{name}=\"…{}…\"", invalid.unwrap_or(text)),
            mistakes: Vec::new(),
        }
    })
}

/// A text as the value of a link's `z`.
#[wasm_bindgen(js_name = compressText)]
#[must_use]
pub fn compress_text(text: &str) -> String {
    compression::compress(text)
}

/// The text in such a value. A damaged or too long one throws an `OpenError`.
#[wasm_bindgen(js_name = expandText)]
pub fn expand_text(value: &str, lang: &str) -> Result<String, JsValue> {
    let lang = language(lang)?;
    compression::expand(value).map_err(|note| {
        let title = match note {
            Note::TooLong => result::link_too_long(lang, compression::EXPANDED_MAX),
            _ => result::link_incomplete(lang),
        };
        OpenError { title, mistakes: Vec::new() }.into()
    })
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
    /// `controls`, such as `rf,min`, replaces the scenario's own statement. `by_events` gives the scenes that `scene=N` counts.
    pub fn open(
        text: &str,
        settings: &str,
        controls: Option<String>,
        lang: &str,
        by_events: bool,
    ) -> Result<Player, JsValue> {
        let lang = language(lang)?;
        let settings = read_attribute("settings", settings, Settings::read)?;
        let division = if by_events { Division::Events } else { Division::Moments };
        let figure = Scenario::parse(text)
            .map(|scenario| Figure::divided(Rc::new(scenario), settings, division));
        let figure = figure.ok().filter(|figure| figure.take().is_some());
        let figure = figure.ok_or_else(|| OpenError::of_scenario(text, lang))?;
        let controls = match controls {
            Some(names) => Setting::controls(&names).map_err(OpenError::of_control)?,
            None => figure.model().controls().to_vec(),
        };
        Ok(Player { figure, controls, lang })
    }

    /// Changes a setting, such as `min=2`. Returns a sentence on what that does, unless two runs show it.
    pub fn reconfigure(&mut self, setting: &str) -> Result<Option<String>, JsValue> {
        Ok(self
            .figure
            .move_control(read_attribute("settings", setting, Settings::read)?, self.lang))
    }

    /// Shows the run in this setup as "Before", or closes it.
    pub fn compare(&mut self, before: Option<String>) -> Result<(), JsValue> {
        let before = before.map(|text| read_attribute("before", &text, WrittenSetup::read));
        self.figure.compare_with(before.transpose()?.map(|it| it.beside(self.figure.model())));
        Ok(())
    }

    /// Another player, with both sides of the switch in one picture.
    #[wasm_bindgen(js_name = withBothSides)]
    #[must_use]
    pub fn with_both_sides(&self) -> Option<Player> {
        Some(Player {
            figure: self.figure.with_both_sides()?,
            controls: Vec::new(),
            lang: self.lang,
        })
    }

    /// The name of the selected side, also where a control replaces the switch.
    #[wasm_bindgen(js_name = sideName)]
    #[must_use]
    pub fn side_name(&self) -> Option<String> {
        self.figure.sides().into_iter().nth(self.figure.side())
    }

    fn run(&self) -> &Take {
        self.figure.take().expect("`open` refuses a figure without a run")
    }

    fn locale(&self) -> Locale {
        Locale::of(self.lang, self.run().timeline().last())
    }

    /// The `Outline` of the selected side.
    pub fn outline(&self) -> Result<JsValue, JsValue> {
        to_js(&Outline::of(self))
    }

    /// Selects a side, if it exists.
    pub fn choose(&mut self, side: usize) {
        self.figure.choose(side);
    }

    /// Opens the one row of each partition into its replicas, or closes it again.
    #[wasm_bindgen(js_name = toggleReplicas)]
    pub fn toggle_replicas(&mut self) {
        self.figure.toggle_replicas();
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
        let ways = self.figure.flights((scene, step), PictureSize { width, height }, self.lang);
        let movements = ways.iter().map(|way| Movement {
            svg: [&way.arrow, &way.shape].map(|it| svg::element(it, &self.locale().ids)).concat(),
            x: way.by.0,
            y: way.by.1,
        });
        to_js(&movements.collect::<Vec<_>>())
    }

    /// The `Explanation` of a number or record in the picture, if there is one.
    pub fn explain(&self, scene: usize, mark: &str, is_before: bool) -> Result<JsValue, JsValue> {
        let run =
            self.figure.comparison().filter(|_| is_before).map_or(self.run(), |it| &it.before);
        let reason =
            Mark::named(mark, &self.locale().ids).and_then(|mark| run.why(scene, mark, self.lang));
        to_js(&reason.map(|reason| Explanation { sentences: reason.sentences, rule: reason.rule }))
    }

    /// The `CauseDiagram` of each run.
    #[wasm_bindgen(js_name = causeDiagrams)]
    pub fn cause_diagrams(&self, width: i32) -> Result<JsValue, JsValue> {
        let diagrams = self.figure.cause_diagrams(width, self.lang).into_iter();
        to_js(&Vec::from_iter(
            diagrams.map(|diagram| CauseDiagram { heading: diagram.heading, svg: diagram.svg }),
        ))
    }

    /// The `Question` that is asked before a scene, if there is one.
    pub fn question(&self, scene: usize) -> Result<JsValue, JsValue> {
        let question =
            self.run().question(scene, self.lang).filter(|_| self.figure.comparison().is_none());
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

    /// The settings of the selected side, as a query.
    #[must_use]
    pub fn settings(&self) -> String {
        self.run().timeline().settings().write()
    }

    /// The part after `#` of a playground link with every choice. `slug` names a scenario of the library.
    #[must_use]
    pub fn link(&self, scene: usize, slug: Option<String>, text: &str) -> String {
        let (run, comparison) = (self.run(), self.figure.comparison());
        let at = run.scenes().get(scene).map_or(0, |scene| scene.position);
        let is_result = self.figure.result().is_some_and(|(result, _)| result == scene);
        Link {
            page: Page { view: is_result.then_some(View::Result), ..Page::default() },
            text: slug.is_none().then(|| text.into()),
            before: comparison.map(ComparedTakes::written_before),
            ..Link::to(slug.as_deref().unwrap_or(OWN_TEXT), run.timeline(), at)
        }
        .write_whole()
    }

    /// A text that opens on the side that is shown.
    #[wasm_bindgen(js_name = onShownSide)]
    #[must_use]
    pub fn on_shown_side(&self, text: &str) -> String {
        self.figure.text_on_side(text)
    }

    /// A text with these controls in place of its own.
    #[wasm_bindgen(js_name = withControls)]
    #[must_use]
    pub fn with_controls(&self, text: &str, names: &str) -> String {
        highwater_scenario::block::with_controls(text, names)
    }

    fn film(&self, theme: &str, is_narrow: bool) -> Result<FilmWriter<'_>, JsError> {
        let theme = match theme {
            "auto" => Palette::Auto,
            "light" => Palette::Light,
            "dark" => Palette::Dark,
            _ => return Err(JsError::new(&format!("unknown theme `{theme}`"))),
        };
        Ok(Film { figure: &self.figure, lang: self.lang, theme, style: STYLE }
            .writer(Layout::narrow_if(is_narrow)))
    }

    /// A scene as an SVG file.
    pub fn still(&self, scene: usize, theme: &str, is_narrow: bool) -> Result<String, JsError> {
        self.film(theme, is_narrow)?.still(scene).ok_or_else(|| JsError::new("no such scene"))
    }

    /// All scenes as an animated SVG file.
    pub fn animated(&self, theme: &str, is_narrow: bool) -> Result<String, JsError> {
        Ok(self.film(theme, is_narrow)?.playing())
    }

    /// The `Frame`s of all scenes, or the `StepLimit` that the scenario exceeds.
    pub fn frames(&self, theme: &str, is_narrow: bool) -> Result<JsValue, JsValue> {
        match self.film(theme, is_narrow)?.frames() {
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
