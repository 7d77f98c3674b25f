//! Writes what an author does in a figure's preview into the scenario's text. Other lines stay as they are.

use std::rc::Rc;

use highwater_figure::{Division, Figure, Take};
use highwater_messages::{Lang, author};
use highwater_scenario::model::{Scenario, Statement};
use highwater_scenario::moment_edit::{EditKind, MomentEdit};
use highwater_scenario::parse::is_control;
use highwater_scenario::settings::{Kind, Setting};
use highwater_scenario::sweep::RF_MAX;
use highwater_scenario::{Action, Settings, Text, block};
use serde::Deserialize;

use crate::settings::restricted;

/// A change of a figure. Sides and scenes count from 0.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum FigureEdit {
    Title(String),
    /// The names of the controls, with commas.
    Controls(String),
    /// An empty text restores the caption that an earlier edit has replaced.
    Caption {
        side: usize,
        scene: usize,
        text: String,
    },
    Hide {
        side: usize,
        scene: usize,
    },
    /// Adds a scene at a simulated time.
    Add {
        side: usize,
        time: u64,
    },
    /// Adds a scene about the request that a follower sends at a simulated time.
    Request {
        side: usize,
        time: u64,
    },
    /// Opens the figure on a scene.
    Open {
        side: usize,
        scene: usize,
    },
}

/// The text of a run as a figure that ends with its result. Unless it has controls, it gets those that change its outcome without a warning.
#[must_use]
pub fn as_figure(text: &str) -> Option<String> {
    let figure = open(text)?;
    let mut text = text.to_owned();
    if !figure.model().shows_result() {
        text = block::with_setup_line(&text, "show result");
    }
    if figure.model().controls().is_empty() {
        let warnings = |controls: &[Setting]| figure.warnings(&text, controls, Lang::En).len();
        let (without_controls, mut controls) = (warnings(&[]), figure.relevant_controls());
        // A control would replace the switch, which shows a reader the comparison in one press.
        controls.retain(|control| {
            !figure.contrast_is_among(&[*control]) && warnings(&[*control]) == without_controls
        });
        let names = Vec::from_iter(controls.iter().map(|control| control.key()));
        text = block::with_controls(&text, &names.join(","));
    }
    Some(text)
}

/// A text of the library without the questions that only the playground asks, about which the editor would warn.
#[must_use]
pub fn without_skipped_questions(text: &str, lang: Lang) -> String {
    let warnings = open(text).map(|figure| figure.warnings(text, &[], lang)).unwrap_or_default();
    let skipped = warnings.iter().filter(|it| it.message == author::not_asked(lang));
    let mut removed = Vec::from_iter(skipped.map(|it| it.line));
    let mut previous = 0;
    for reveal in block::lines_of(text, "reveal") {
        let is_needed = block::lines_of(text, "predict")
            .any(|line| (previous..reveal).contains(&line) && !removed.contains(&line));
        removed.extend((!is_needed).then_some(reveal));
        previous = reveal;
    }
    block::with_lines_replaced(text, &removed, 0, None)
}

/// The text after an edit. `None` if the text has errors, or if the edit is about the result or would hide the first scene.
#[must_use]
pub fn edit_figure(text: &str, edit: &FigureEdit) -> Option<String> {
    let edited = match edit {
        FigureEdit::Title(title) => block::with_title(text, &printable(title).replace('\n', " ")),
        FigureEdit::Controls(names) => with_controls(text, names)?,
        FigureEdit::Caption { side, scene, text: caption } => {
            with_scene(text, *side, *scene, Some(&printable(caption)))?
        }
        FigureEdit::Hide { scene: 0, .. } => return None,
        FigureEdit::Hide { side, scene } => with_scene(text, *side, *scene, None)?,
        FigureEdit::Add { side, time } | FigureEdit::Request { side, time } => {
            let kind = if matches!(edit, FigureEdit::Add { .. }) {
                EditKind::Add
            } else {
                EditKind::Request
            };
            let mut figure = open(text)?;
            figure.choose(*side);
            let id = figure.take()?.new_moment_id(*time);
            let [hide, add] = [EditKind::Caption, kind].map(|kind| MomentEdit::new(id, kind, None));
            let (hide, add) = (on_side(text, *side, hide)?, on_side(text, *side, add)?);
            with_moment_line(&with_moment_line(text, &hide, None), &add, Some(&add.to_string()))
        }
        FigureEdit::Open { side, scene } => {
            let mut figure = open(text)?;
            figure.choose(*side);
            let edit = on_side(
                text,
                *side,
                MomentEdit::new(figure.take()?.moment_id(*scene)?, EditKind::Open, None),
            )?;
            with_moment_line(text, &edit, Some(&edit.to_string()))
        }
    };
    Scenario::parse(&edited).is_ok().then_some(edited)
}

/// A text without the characters that the language rejects.
fn printable(text: &str) -> String {
    let spaced = text.replace('\t', " ").replace(['\u{2028}', '\u{2029}'], "\n");
    spaced.replace(|character| character != '\n' && is_control(character), "").trim().to_owned()
}

pub(crate) fn open(text: &str) -> Option<Figure> {
    let scenario = Rc::new(Scenario::parse(text).ok()?);
    Some(Figure::divided(scenario, Settings::NONE, Division::Moments))
}

/// Replaces the caption of a scene, or without one hides the scene.
fn with_scene(text: &str, side: usize, scene: usize, caption: Option<&str>) -> Option<String> {
    let mut figure = open(text)?;
    figure.choose(side);
    let (scenario, take) = (Rc::clone(figure.model()), figure.take()?);
    let (id, line) = (take.moment_id(scene)?, take.caption_line(scene));
    let words = caption.map(|words| Text { ko: Some(words.into()), en: Some(words.into()) });

    // A `say` is changed in its place, unless that would also change other scenes, as in a loop or on the other side.
    if let Some(statement) = scenario.script().iter().find(|statement| Some(statement.line) == line)
        && caption != Some("")
    {
        let edited = with_say(text, &scenario, statement, words.clone());
        let mut expected = captions(&mut figure);
        expected.get_mut(side)?.splice(scene..=scene, caption.map(str::to_owned));
        if open(&edited).is_some_and(|mut edited| captions(&mut edited) == expected) {
            return Some(edited);
        }
    }

    let edit = on_side(text, side, MomentEdit::new(id, EditKind::Caption, words))?;
    let new_line = (caption != Some("")).then(|| edit.to_string());
    Some(with_moment_line(text, &edit, new_line.as_deref()))
}

/// An edit for one side, if the text has a contrast.
fn on_side(text: &str, side: usize, mut edit: MomentEdit) -> Option<MomentEdit> {
    if let Some(sides) = Scenario::parse(text).ok()?.contrast() {
        edit.statement = restricted(edit.statement, *sides.get(side)?);
    }
    Some(edit)
}

/// A slider stops before the values at which the script's faults would hit other brokers, or none.
fn with_controls(text: &str, names: &str) -> Option<String> {
    let sliders = Vec::from_iter(block::lines_of(text, "slider"));
    let mut text =
        block::with_controls(&block::with_lines_replaced(text, &sliders, 0, None), names);
    let figure = open(&text)?;
    for control in
        figure.model().controls().iter().filter(|it| matches!(it.row().kind, Kind::Number(..)))
    {
        let (least, most) = figure.playable_values(*control)?.into_inner();
        if least < most && (least > 1 || most < RF_MAX.into()) {
            text = block::with_setup_line(
                &text,
                &format!("slider {} from {least} to {most}", control.key()),
            );
        }
    }
    Some(text)
}

/// The English captions of each side.
fn captions(figure: &mut Figure) -> Vec<Vec<String>> {
    let of_take =
        |take: &Take| (0..take.scenes().len()).map(|scene| take.text(scene, Lang::En)).collect();
    let sides = 0..figure.sides().len().max(1);
    let of_side = |side| {
        figure.choose(side);
        figure.take().map(of_take).unwrap_or_default()
    };
    sides.map(of_side).collect()
}

/// Replaces a `say` with its translation. The new one has no guard, so it is shown only under the text's own settings.
fn with_say(text: &str, scenario: &Scenario, old: &Statement, words: Option<Text>) -> String {
    let next =
        scenario.script().iter().map(|statement| statement.line).find(|line| *line > old.line);
    let new = words.map(|words| {
        let mut new = old.clone();
        new.action = Action::Say(words);
        scenario.format_statement(&new)
    });
    let lines = block::lines_of(text, "say")
        .filter(|line| (old.line..next.unwrap_or(u32::MAX)).contains(line));
    block::with_lines_replaced(text, &Vec::from_iter(lines), old.line, new.as_deref())
}

/// Replaces the lines for the same scene and side. A new line goes among the others in the order of time, or else to the end.
fn with_moment_line(text: &str, edit: &MomentEdit, new_line: Option<&str>) -> String {
    let lines = Vec::from_iter(text.lines());
    let others = block::lines_of(text, "moment")
        .filter_map(|line| Some((line, MomentEdit::parse(lines[line as usize - 1])?)));
    let others = Vec::from_iter(others);
    // A side has one opening scene.
    let key = |edit: &MomentEdit| {
        (
            (edit.kind != EditKind::Open).then_some(edit.id),
            edit.kind,
            edit.statement.generations,
            edit.statement.under,
        )
    };
    let same = others.iter().filter(|(_, other)| key(other) == key(edit)).map(|(line, _)| *line);
    let same = Vec::from_iter(same);
    let later =
        others.iter().find(|(_, other)| other.id.time > edit.id.time).map(|(line, _)| *line);
    let place = same.first().copied().or(later).or(others.last().map(|(line, _)| line + 1));
    match (place, new_line) {
        (Some(place), _) => block::with_lines_replaced(text, &same, place, new_line),
        (None, Some(new_line)) => format!("{}\n\n{new_line}\n", text.trim_end()),
        (None, None) => text.to_owned(),
    }
}
