//! A figure as a picture file: one scene that stands still, or all of them, playing by themselves, for a README
//! or a slide.
//!
//! In a film every picture is a layer that is seen for its time, and what travels moves on top of it by the same
//! clock. It plays once and stands still on the last scene, which is also all that those see who want no motion.

use std::fmt::Write;

use highwater_phrase::Lang;
use highwater_scene::draw::{Anchor, Shape, Style};
use highwater_scene::sketch::{PictureSize, lines};
use highwater_scene::svg;

use crate::picture::to_svg;
use crate::{Figure, Take};

const WIDTH: i32 = 768;
const HEIGHT: i32 = 430;
/// Where the picture begins, and how high it is.
const PICTURE_Y: i32 = 46;
const PICTURE: PictureSize = PictureSize { width: WIDTH, height: 258 };
/// The text's size, and how far its lines are apart.
const TEXT: i32 = 17;
const LINE: i32 = 25;
/// The same beside a warning.
const SMALL_TEXT: i32 = 14;
const SMALL_LINE: i32 = 17;

/// How long something travels, and how long its arrival is to be seen, in ms.
const TRAVEL_MS: u32 = 800;
const ARRIVAL_MS: u32 = 400;
/// How long a text can be read: to begin with, and for each letter.
const READ_MS: u32 = 1_200;
const LETTER_MS: u32 = 45;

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

impl Film<'_> {
    /// One scene, standing still. `None` if there is no such scene.
    #[must_use]
    pub fn still(&self, scene: usize) -> Option<String> {
        let take = self.figure.take().filter(|take| scene < take.scenes().len())?;
        let mut out = self.head("");
        self.picture(&mut out, take, scene, usize::MAX);
        self.text(&mut out, take, scene);
        out.push_str("</svg>\n");
        Some(out)
    }

    /// All scenes, playing.
    #[must_use]
    pub fn playing(&self) -> String {
        let Some(take) = self.figure.take() else { return String::new() };
        let mut clock = LayerTimes::default();
        let mut layers = String::new();
        let count = take.scenes().len();
        for (scene, told) in take.scenes().iter().enumerate() {
            for (beat, next) in (0..told.beats.len()).zip(1..) {
                let is_last_beat = next == told.beats.len();
                let is_end = is_last_beat && scene + 1 == count;
                let reads =
                    take.text(scene, self.lang).chars().count() as u32 * LETTER_MS + READ_MS;
                let stays = if is_last_beat { reads } else { ARRIVAL_MS };
                let after = if is_last_beat { (scene + 1, 0) } else { (scene, next) };
                self.layer(&mut layers, &mut clock, take, ((scene, beat), after), (stays, is_end));
            }
        }
        let mut out = self.head(&clock.rules);
        out.push_str(&layers);
        out.push_str("</svg>\n");
        out
    }

    /// A picture for its time, with what travels at its end on the way to the next one.
    fn layer(
        &self,
        out: &mut String,
        clock: &mut LayerTimes,
        take: &Take,
        ((scene, beat), after): ((usize, usize), (usize, usize)),
        (stays, is_end): (u32, bool),
    ) {
        let ways = take.flights(after.0, after.1, PICTURE, self.lang);
        let moving = if ways.is_empty() { 0 } else { TRAVEL_MS };
        let id = clock.layer(stays, moving, is_end);
        let _ = write!(out, r#"<g id="l{id}" class="layer">"#);
        self.picture(out, take, scene, beat);
        // The text belongs to the picture that it ends with; until then the one before can be read.
        let is_told = take.scenes()[scene].beats.len() == beat + 1;
        self.text(out, take, if is_told { scene } else { scene.saturating_sub(1) });
        if !ways.is_empty() {
            let _ = write!(out, r#"<g transform="translate(0 {PICTURE_Y})" class="stage ways">"#);
            for (way, number) in ways.iter().zip(1..) {
                clock.way(id, number, way.by);
                out.push_str(&svg::shape(&way.shape));
            }
            out.push_str("</g>");
        }
        out.push_str("</g>\n");
    }

    fn head(&self, rules: &str) -> String {
        let mut out = format!(
            r#"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {HEIGHT}" width="{WIDTH}" height="{HEIGHT}" role="img" class="stage"><title>"#,
        );
        let title = self.figure.title(self.lang);
        svg::escape(&mut out, title);
        out.push_str("</title><style>");
        let dark = DARK.replace("SELECTOR", ".stage");
        svg::escape(&mut out, self.style);
        match self.theme {
            Palette::Light => {}
            Palette::Dark => svg::escape(&mut out, &dark),
            Palette::Auto => {
                svg::escape(&mut out, &format!("@media(prefers-color-scheme:dark){{{dark}}}"));
            }
        }
        out.push_str(".paper{fill:var(--card)}");
        out.push_str(rules);
        out.push_str("</style>");
        out.push_str(svg::WEAVES);
        let _ = write!(out, r#"<rect class="paper" width="{WIDTH}" height="{HEIGHT}" rx="12"/>"#);
        let bold = [Style::Text, Style::Bold, Style::None];
        out.push_str(&svg::shape(&Shape::Text {
            class: bold,
            anchor: Anchor::Start,
            x: 18,
            y: 31,
            text: title.to_owned(),
        }));
        let sides = self.figure.sides();
        if let Some(side) = sides.get(self.figure.side()) {
            out.push_str(&svg::shape(&Shape::Text {
                class: [Style::Small, Style::None, Style::None],
                anchor: Anchor::End,
                x: WIDTH - 18,
                y: 30,
                text: side.clone(),
            }));
        }
        out
    }

    fn picture(&self, out: &mut String, take: &Take, scene: usize, beat: usize) {
        let snapshot = take.snapshot(scene, beat);
        let _ = write!(out, r#"<g transform="translate(0 {PICTURE_Y})">"#);
        out.push_str(&to_svg(&take.diagram(&snapshot, PICTURE, self.lang)));
        out.push_str("</g>");
    }

    fn text(&self, out: &mut String, take: &Take, scene: usize) {
        let text = take.text(scene, self.lang);
        let y = PICTURE_Y + PICTURE.height + TEXT + 12;
        let warning = take.warning(scene, self.lang);
        let (size, height, class) =
            if warning.is_some() { (SMALL_TEXT, SMALL_LINE, "s") } else { (TEXT, LINE, "t say") };
        let paragraphs = warning.map(|warning| format!("⚠ {warning}")).into_iter().chain([text]);
        for (line, index) in paragraphs.flat_map(|text| lines(&text, size, WIDTH - 44)).zip(0..) {
            let _ = write!(out, r#"<text class="{class}" x="18" y="{}">"#, y + index * height);
            svg::escape(out, &line);
            out.push_str("</text>");
        }
    }
}

/// The colours of a dark picture.
const DARK: &str = "SELECTOR{--ink:#ecebe7;--soft:#a2a6ad;--line:#353a40;--card:#1a1d21;--loss:#ff8a7a;--good:#6fd3a6;--ask:#2a2a24}";

/// When each layer is seen, as rules of a style sheet.
struct LayerTimes {
    now: u32,
    layers: u32,
    rules: String,
}

impl Default for LayerTimes {
    fn default() -> LayerTimes {
        let rules = "\
            .say{font-size:17px}.layer,.ways{visibility:hidden}\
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
