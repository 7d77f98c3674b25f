//! The errors of a text, and the lines at which its script goes wrong, on either side of its contrast or when a control is moved.

use std::rc::Rc;

use highwater_assessment::{mistakes, notices};
use highwater_figure::{Division, Figure, Take, Warning};
use highwater_messages::{Label, Lang, caption};
use highwater_scenario::Settings;
use highwater_scenario::block::Reference;
use highwater_scenario::model::Scenario;
use highwater_scenario::parse::syntax::Category;
use highwater_scenario::settings::Setting;
use highwater_scenario::{Problem, ScenarioError};
use serde::Serialize;

use crate::Document;

/// A longer list of accepted words is left to completion.
const MAX_LISTED: usize = 12;

/// The result of parsing and playing a text.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Report {
    /// How many errors there are, as a sentence.
    pub summary: String,
    /// The errors, or else the warnings.
    pub diagnostics: Vec<Diagnostic>,
    /// For each side of the figure, the lines that ran with their scenes, both from 1. Empty if there are errors.
    pub sides: Vec<Vec<(u32, usize)>>,
}

/// Whether a text can still be played.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Severity {
    /// It can't.
    Error,
    /// It can, but not as written.
    Warning,
}

/// A problem in a range of the text.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Diagnostic {
    /// The offset of its start.
    pub from: usize,
    /// The offset of its end.
    pub to: usize,
    /// How serious it is.
    pub severity: Severity,
    /// What is wrong.
    pub message: String,
    /// The side of the contrast, if the other side doesn't have the problem.
    pub side: Option<String>,
    /// What was probably meant.
    pub fix: Option<String>,
    /// For an error, the entry of the `reference` catalog whose example shows the statement.
    pub example: Option<Example>,
}

/// Where a valid line like a wrong one is found.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Example {
    /// The key of the entry.
    pub key: String,
    /// What stands before the entry's example, such as `until ` before a condition.
    pub prefix: String,
}

/// What a figure is played with besides its text.
#[derive(Default)]
pub struct BlockOptions {
    /// The text of the library figure that the block names.
    pub library_text: Option<String>,
    pub settings: Option<String>,
    pub controls: Option<String>,
}

impl Document<'_> {
    /// Parses the text and plays it as its figure does.
    #[must_use]
    pub fn check(&self, lang: Lang) -> Report {
        self.check_block(&BlockOptions::default(), lang)
    }

    /// The same for a block of a note, or a text that names a library figure.
    #[must_use]
    pub fn check_block(&self, options: &BlockOptions, lang: Lang) -> Report {
        // The caller reports invalid options, since they are not part of the text.
        let settings = options
            .settings
            .as_deref()
            .and_then(|query| Settings::read(query).ok())
            .unwrap_or_default();
        let controls = options.controls.as_deref().and_then(|names| Setting::controls(names).ok());
        let named = Reference::read(self.text)
            .zip(options.library_text.as_deref())
            .and_then(|(reference, text)| Scenario::parse(&reference.resolve(text)).ok());
        match named.map_or_else(|| Scenario::parse(self.text), Ok) {
            Ok(scenario) => {
                let figure = Figure::divided(Rc::new(scenario), settings, Division::Moments);
                self.check_runs(figure, controls.as_deref(), lang)
            }
            Err(errors) => Report {
                summary: caption::mistakes(lang, errors.len() as u32),
                diagnostics: errors.into_iter().map(|error| self.error(error, lang)).collect(),
                sides: Vec::new(),
            },
        }
    }

    fn error(&self, mut error: ScenarioError, lang: Lang) -> Diagnostic {
        let from = self.offset(error.line, error.column);
        let statement = self.statement(error.line);
        let token = statement.iter().find(|token| token.from == from);
        // An error can be about a part of a token, such as a value in a caption.
        let is_whole_token = token.map(|token| self.source(token)) == error.found;
        let fix = error.suggestion.clone().filter(|_| is_whole_token);
        let is_rewritten = error.problem == Problem::UnknownStatement
            && fix.as_ref().is_some_and(|fix| fix.contains(' '));
        // Any other suggestion of several words is a whole statement too, but its error is not at the start.
        let fix = fix.filter(|fix| is_rewritten || !fix.contains(' '));
        let last = if is_rewritten { statement.last() } else { token };
        let to = last.map_or_else(|| self.offset(error.line, error.column + 1), |token| token.to);
        if error.accepted.len() > MAX_LISTED {
            error.accepted.clear();
        }
        let (_, message) = mistakes::mistake(&error, lang);
        let example = match error.problem {
            Problem::Missing { statement } => {
                Some(Example { key: statement.to_owned(), prefix: String::new() })
            }
            Problem::NoMirror => Some(Example { key: "mirror".to_owned(), prefix: String::new() }),
            _ => self.example(error.line),
        };
        Diagnostic { from, to, severity: Severity::Error, message, side: None, fix, example }
    }

    fn example(&self, line: u32) -> Option<Example> {
        let (first, rest) = self.statement(line).split_first()?;
        let head = (first.category == Category::Statement).then_some(self.source(first))?;
        if !["until", "expect"].contains(&head.as_str()) {
            return Some(Example { key: head, prefix: String::new() });
        }
        let mut words = rest.iter().map(|token| self.source(token));
        let condition = words.find(|word| word != "not")?;
        Some(Example { key: format!("condition {condition}"), prefix: format!("{head} ") })
    }

    fn warning(&self, Warning { line, message, side }: Warning) -> Diagnostic {
        let tokens = self.statement(line);
        let from = tokens.first().map_or(0, |token| token.from);
        let to = tokens.last().map_or(0, |token| token.to);
        Diagnostic {
            from,
            to,
            severity: Severity::Warning,
            message,
            side,
            fix: None,
            example: None,
        }
    }

    fn check_runs(&self, mut figure: Figure, controls: Option<&[Setting]>, lang: Lang) -> Report {
        let mut warnings =
            figure.on_each_side(&|take| notices::errors_by_line(take.timeline(), lang));
        warnings.extend(figure.warnings(
            self.text,
            controls.unwrap_or(figure.model().controls()),
            lang,
        ));
        let diagnostics = warnings.into_iter().map(|warning| self.warning(warning)).collect();
        let mut sides = Vec::new();
        for index in 0..figure.sides().len().max(1) {
            figure.choose(index);
            sides.extend(figure.take().map(scenes));
        }
        let summary = if sides.is_empty() { Label::FigureBroken } else { Label::TextIsFine };
        Report { summary: summary.text(lang).to_owned(), diagnostics, sides }
    }
}

/// The first scene that shows the result of each line.
fn scenes(take: &Take) -> Vec<(u32, usize)> {
    let scene = |position| take.scenes().partition_point(|scene| scene.position < position) + 1;
    let (timeline, count) = (take.timeline(), take.scenes().len());
    let actions = timeline.executed().iter().map(|it| (it.line, scene(it.position).min(count)));
    let captions = (0..count).filter_map(|index| Some((take.caption_line(index)?, index + 1)));
    actions.chain(captions).collect()
}
