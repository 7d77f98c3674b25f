//! A figure as a picture file: one scene that stands still, or all of them, playing by themselves, for a README
//! or a slide.
//!
//! In a film every picture is a layer that is seen for its time, and what travels moves on top of it by the same
//! clock. It plays once and stands still on the last scene, which is also all that those see who want no motion.
//!
//! Browsers use the file's style sheet. Other renderers skip it, and use the same styles as attributes.

mod frames;
mod layout;
mod reuse;

pub use frames::{Frame, TooManySteps};
pub use layout::Layout;

use std::fmt::Write;
use std::ops::Range;

use highwater_diagram::draw::{Anchor, Shape, Style};
use highwater_diagram::sketch::lines;
use highwater_diagram::sketch::travel::Flight;
use highwater_diagram::svg;
use highwater_messages::Lang;
use highwater_storyboard::moments::reading_time;

use crate::picture::{marking, to_svg};
use crate::presentation::StyleSheet;
use crate::{Figure, Take};
use layout::Geometry;

/// The title's size.
const TITLE: i32 = 15;
/// The text's size, and how far its lines are apart.
const TEXT: i32 = 17;
const LINE: i32 = 25;
/// The least space below the caption's last line.
const BOTTOM_MARGIN: i32 = 12;
/// The text's size and line height beside a warning.
const SMALL_TEXT: i32 = 14;
const SMALL_LINE: i32 = 17;

/// How long something travels, and how long its arrival is to be seen, in ms.
const TRAVEL_MS: u32 = 800;
const ARRIVAL_MS: u32 = 400;

/// The colours of a picture file.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Palette {
    /// Those of whoever looks at it.
    #[default]
    Auto,
    /// Dark on light.
    Light,
    /// Light on dark.
    Dark,
}

/// Figures as files.
pub struct Film<'a> {
    /// The figure.
    pub figure: &'a Figure,
    /// The language of its texts.
    pub lang: Lang,
    /// Its colours.
    pub theme: Palette,
    /// The look of its pictures: [`STYLE`](crate::STYLE), which a page has already.
    pub style: &'a str,
}

/// One picture of the animation.
struct Step {
    scene: usize,
    beat: usize,
    /// The scene whose caption is shown. A caption appears with its scene's last picture.
    caption: usize,
    /// The scene and beat that follow.
    next: (usize, usize),
    /// How long it is shown before the next messages leave.
    duration_ms: u32,
}

/// A caption, broken into lines.
struct Caption {
    lines: Vec<String>,
    line_height: i32,
    class: &'static str,
}

impl<'a> Film<'a> {
    /// One scene, standing still. `None` if there is no such scene.
    #[must_use]
    pub fn still(&self, scene: usize) -> Option<String> {
        self.writer(Layout::Wide).still(scene)
    }

    /// All scenes, playing.
    #[must_use]
    pub fn playing(&self) -> String {
        self.writer(Layout::Wide).playing()
    }

    /// All scenes as frames. The automatic theme is drawn light.
    ///
    /// # Errors
    /// The scenario has more than 200 animation steps. Nothing is drawn in that case.
    pub fn frames(&self) -> Result<Vec<Frame>, TooManySteps> {
        self.writer(Layout::Wide).frames()
    }

    /// Chooses the layout of the files.
    #[doc(hidden)]
    #[must_use]
    pub fn writer(&self, layout: Layout) -> FilmWriter<'a> {
        let Film { figure, lang, theme, style } = *self;
        FilmWriter { figure, lang, theme, style, geometry: Geometry::of(figure, layout) }
    }
}

/// Writes the files of a [`Film`] in one layout.
#[doc(hidden)]
pub struct FilmWriter<'a> {
    pub figure: &'a Figure,
    pub lang: Lang,
    theme: Palette,
    style: &'a str,
    geometry: Geometry,
}

impl FilmWriter<'_> {
    /// One scene, standing still. `None` if there is no such scene.
    #[must_use]
    pub fn still(&self, scene: usize) -> Option<String> {
        let take = self.figure.take().filter(|take| scene < take.scenes().len())?;
        let mut out = self.head("", self.height(take, scene..scene + 1));
        self.picture(&mut out, take, scene, usize::MAX);
        self.text(&mut out, take, scene);
        out.push_str("</svg>\n");
        Some(StyleSheet::parse(&self.css()).apply(&out))
    }

    /// All scenes, playing.
    #[must_use]
    pub fn playing(&self) -> String {
        let Some(take) = self.figure.take() else { return String::new() };
        let mut clock = LayerTimes::default();
        let mut layers: Vec<_> =
            self.steps(take).iter().map(|step| self.layer(&mut clock, take, step)).collect();
        let head = self.head(&clock.rules, self.height(take, 0..self.scene_count(take)));
        // A renderer without CSS shows only the last layer, so only that one needs attributes.
        let last = layers.pop().unwrap_or_default();
        let css = self.css();
        let style = StyleSheet::parse(&css);
        let mut out = style.apply(&format!("{head}{last}</svg>\n"));
        if let Some(last_layer) = out.find(r#"<g id="l"#) {
            out.insert_str(last_layer, &reuse::reuse_groups(&layers.concat(), &style));
        }
        out
    }

    /// An animation of two runs ends with their result.
    fn scene_count(&self, take: &Take) -> usize {
        self.figure.comparison().map_or(take.scenes().len(), |it| it.result_scene + 1)
    }

    /// The messages that leave at the end of a step.
    fn flights(&self, take: &Take, step: &Step) -> Vec<Flight> {
        if step.next.0 == self.scene_count(take) {
            return Vec::new();
        }
        self.figure.flights(step.next, self.geometry.picture, self.lang)
    }

    fn paragraphs(&self, take: &Take, scene: usize) -> Vec<String> {
        match self.figure.comparison() {
            Some(comparison) => comparison.paragraphs(scene, self.lang),
            None if take.result_scene() == Some(scene) => take.result_paragraphs(self.lang),
            None => vec![take.text(scene, self.lang)],
        }
    }

    fn steps(&self, take: &Take) -> Vec<Step> {
        let mut steps = Vec::new();
        for scene in 0..self.scene_count(take) {
            let beats = self.figure.beat_count(scene);
            let reading_ms =
                reading_time(&self.paragraphs(take, scene).join(" "), self.lang) as u32;
            steps.extend((0..beats).map(|beat| {
                let (caption, next, duration_ms) = if beat + 1 == beats {
                    (scene, (scene + 1, 0), reading_ms)
                } else {
                    (scene.saturating_sub(1), (scene, beat + 1), ARRIVAL_MS)
                };
                Step { scene, beat, caption, next, duration_ms }
            }));
        }
        steps
    }

    /// A picture for its time, with what travels at its end on the way to the next one.
    fn layer(&self, clock: &mut LayerTimes, take: &Take, step: &Step) -> String {
        let ways = self.flights(take, step);
        let moving = if ways.is_empty() { 0 } else { TRAVEL_MS };
        let is_end = step.next.0 == self.scene_count(take);
        let id = clock.layer(step.duration_ms, moving, is_end);
        let hidden = if is_end { "" } else { r#" visibility="hidden""# };
        let mut out = format!(r#"<g id="l{id}" class="layer"{hidden}>"#);
        self.picture(&mut out, take, step.scene, step.beat);
        self.text(&mut out, take, step.caption);
        if !ways.is_empty() {
            let _ = write!(
                out,
                r#"<g transform="translate(0 {})" class="stage ways">"#,
                self.geometry.picture_y
            );
            out.extend(ways.iter().map(|way| self.element(&way.arrow)));
            for (way, number) in ways.iter().zip(ways.len() as u32 + 1..) {
                clock.way(id, number, way.by);
                out.push_str(&self.element(&way.shape));
            }
            out.push_str("</g>");
        }
        out + "</g>\n"
    }

    /// The style sheet with the theme's colours.
    fn element(&self, shape: &Shape) -> String {
        svg::element(shape, self.figure.model().node_ids())
    }

    fn css(&self) -> String {
        let colours = match self.theme {
            Palette::Light => String::new(),
            Palette::Dark => DARK.to_owned(),
            Palette::Auto => format!("@media(prefers-color-scheme:dark){{{DARK}}}"),
        };
        format!("{}{colours}.paper{{fill:var(--card)}}.say{{font-size:{TEXT}px}}", self.style)
    }

    fn head(&self, rules: &str, height: i32) -> String {
        let mut out = root(self.geometry.picture.width, height) + "<title>";
        svg::escape(&mut out, self.figure.title(self.lang));
        out.push_str("</title><style>@supports (fill:var(--card)){");
        svg::escape(&mut out, &self.css());
        out + rules + "}</style>" + &self.background(height, 12)
    }

    /// The paper, with the title and the name of the side.
    fn background(&self, height: i32, corner_radius: i32) -> String {
        let (mut out, width) = (svg::WEAVES.to_owned(), self.geometry.picture.width);
        let _ = write!(
            out,
            r#"<rect class="paper" width="{width}" height="{height}" rx="{corner_radius}"/>"#
        );
        let title = match &lines(self.figure.title(self.lang), TITLE, self.geometry.title_width)[..]
        {
            [first, _, ..] => format!("{first}…"),
            whole => whole.concat(),
        };
        let bold = [Style::Text, Style::Bold, Style::None];
        out.push_str(&self.element(&Shape::Text {
            class: bold,
            anchor: Anchor::Start,
            x: 18,
            y: 31,
            text: title,
        }));
        let sides = self.figure.sides();
        if let Some(side) =
            sides.get(self.figure.side()).filter(|_| self.figure.comparison().is_none())
        {
            out.push_str(&self.element(&Shape::Text {
                class: [Style::Small, Style::None, Style::None],
                anchor: Anchor::End,
                x: width - 18,
                y: self.geometry.side_y,
                text: side.clone(),
            }));
        }
        out
    }

    fn picture(&self, out: &mut String, take: &Take, scene: usize, beat: usize) {
        let _ = write!(out, r#"<g transform="translate(0 {})">"#, self.geometry.picture_y);
        out.push_str(&match self.figure.comparison() {
            Some(comparison) => {
                comparison.picture((scene, beat), self.geometry.picture, false, self.lang)
            }
            None => {
                let snapshot = take.snapshot(scene, beat);
                let diagram = take.diagram(&snapshot, self.geometry.picture, self.lang);
                to_svg(&marking(diagram, take.reached_moment(scene, beat)))
            }
        });
        out.push_str("</g>");
    }

    fn caption(&self, take: &Take, scene: usize) -> Caption {
        let texts = self.paragraphs(take, scene);
        let warning = self.figure.warning(scene, self.lang);
        let (size, line_height, class) =
            if warning.is_some() { (SMALL_TEXT, SMALL_LINE, "s") } else { (TEXT, LINE, "t say") };
        let paragraphs = warning.map(|warning| format!("⚠ {warning}")).into_iter().chain(texts);
        Caption {
            lines: paragraphs
                .flat_map(|text| lines(&text, size, self.geometry.picture.width - 44))
                .collect(),
            line_height,
            class,
        }
    }

    /// The baseline of the caption's first line.
    fn caption_y(&self) -> i32 {
        self.geometry.picture_y + self.geometry.picture.height + TEXT + 12
    }

    /// The height that fits the captions of these scenes.
    fn height(&self, take: &Take, scenes: Range<usize>) -> i32 {
        let captions = scenes.map(|scene| self.caption(take, scene));
        captions
            .map(|caption| {
                self.caption_y()
                    + (caption.lines.len() as i32 - 1) * caption.line_height
                    + BOTTOM_MARGIN
            })
            .fold(self.geometry.least_height, i32::max)
    }

    fn text(&self, out: &mut String, take: &Take, scene: usize) {
        let Caption { lines, line_height, class } = self.caption(take, scene);
        for (line, index) in lines.iter().zip(0..) {
            let _ = write!(
                out,
                r#"<text class="{class}" x="18" y="{}">"#,
                self.caption_y() + index * line_height
            );
            svg::escape(out, line);
            out.push_str("</text>");
        }
    }
}

/// The start tag of a file. `diagram` selects the fonts that lines are broken for.
fn root(width: i32, height: i32) -> String {
    format!(
        r#"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" width="{width}" height="{height}" role="img" class="stage diagram">"#,
    )
}

/// The colours of a dark picture.
const DARK: &str = ".stage{--ink:#eceae4;--soft:#a6aeb8;--line:#33383f;--card:#1a1d21;--loss:#ff8a80;--good:#58d3a4;--ask:#21252a}";

/// When each layer is seen, as rules of a style sheet.
struct LayerTimes {
    now: u32,
    layers: u32,
    rules: String,
}

impl Default for LayerTimes {
    fn default() -> LayerTimes {
        let rules = "\
            .layer,.ways{visibility:hidden}\
            @keyframes seen{from,to{visibility:visible}}\
            @keyframes go{to{transform:translate(var(--x),var(--y))}}\
            .layer{animation:seen 1ms}.ways{animation:seen 1ms}.fly{animation:go 700ms ease-in-out both}\n";
        LayerTimes { now: 0, layers: 0, rules: rules.to_owned() }
    }
}

impl LayerTimes {
    fn layer(&mut self, stays: u32, moving: u32, is_end: bool) -> u32 {
        let (id, from) = (self.layers, self.now);
        self.layers += 1;
        self.now += stays + moving;
        let fill = if is_end { ";animation-fill-mode:forwards" } else { "" };
        let _ = writeln!(
            self.rules,
            "#l{id}{{animation-delay:{from}ms;animation-duration:{}ms{fill}}}\
             #l{id} .ways{{animation-delay:{}ms;animation-duration:{moving}ms}}",
            stays + moving,
            from + stays,
        );
        if is_end {
            let _ = writeln!(
                self.rules,
                "@media(prefers-reduced-motion:reduce){{.layer,.ways,.fly{{animation:none}}#l{id}{{visibility:visible}}}}",
            );
        }
        id
    }

    fn way(&mut self, layer: u32, number: u32, (x, y): (i32, i32)) {
        let begins = self.now - TRAVEL_MS;
        let _ = writeln!(
            self.rules,
            "#l{layer} .ways>:nth-child({number}) .fly{{--x:{x}px;--y:{y}px;animation-delay:{begins}ms}}",
        );
    }
}
