//! What the parser sees in a text and what it would accept next, for editors.
//!
//! There is no grammar here: the real parser runs while its cursor records everything that it tries.

use std::cell::RefCell;
use std::ops::Range;

use super::ScenarioReader;
use super::condition_heads::HEADS;
use super::lexer::{self, TokenKind, Tokens};
use super::names::Names;
use super::notes::NotesDraft;
use super::setup::SETUP_HEADS;
use crate::error::{Alternative, Kind, Problem, ScenarioError, exact};
use crate::near::aliased;

/// A word that the parser rejects wherever it expects a keyword or a known name.
const UNKNOWN_WORD: &str = "zzzzzzzz";

/// What the parser took a token for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, serde::Serialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Category {
    /// The first word of a known statement.
    Statement,
    /// Another word of the language.
    Keyword,
    /// A number, a duration or a broker.
    Value,
    /// Any other word.
    Name,
    /// A quoted text.
    Text,
    /// `=`, `,` or a comparison.
    Operator,
    /// From `#` to the end of the line.
    Comment,
}

/// A token or a comment.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Span {
    /// The line, from 1.
    pub line: u32,
    /// The columns in characters, from 1.
    pub columns: Range<u32>,
    /// What it is.
    pub category: Category,
}

/// What can follow the beginning of a line.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Expected {
    /// Everything that is accepted, in the order in which the parser tries it.
    pub alternatives: Vec<Alternative>,
    /// Whether the statement is incomplete without it.
    pub is_required: bool,
}

impl Expected {
    /// Whether a word would begin a condition here.
    #[must_use]
    pub fn is_condition(&self, word: &str) -> bool {
        HEADS.iter().any(|(head, _)| *head == word)
            && HEADS
                .iter()
                .all(|(head, _)| self.alternatives.iter().any(|it| exact(it) == Some(head)))
    }
}

/// Parses a text, and records the attempts on the selected lines.
fn trace(
    text: &str,
    is_selected: impl Fn(u32) -> bool,
) -> (Vec<(u32, Tokens<'_>)>, Vec<ScenarioError>) {
    let (mut names, mut errors) = (Names::new(), Vec::new());
    let mut lines = super::split(text, &mut names, &mut errors);
    for (number, tokens) in &mut lines {
        tokens.attempts = is_selected(*number).then(RefCell::default);
    }
    let reader = ScenarioReader { errors: &mut errors, names, script: Vec::new() };
    reader.read(&lines, &mut NotesDraft::default());
    (lines, errors)
}

fn attempts_at(tokens: &Tokens<'_>, index: usize) -> Vec<Alternative> {
    let Some(attempts) = &tokens.attempts else { return Vec::new() };
    attempts.borrow().iter().filter(|(at, _)| *at == index).map(|(_, it)| it.clone()).collect()
}

/// The tokens and comments of a text, in order. The text may have errors.
#[must_use]
pub fn spans(text: &str) -> Vec<Span> {
    // A text that is still being typed lacks its closing quote.
    let close = |line| [line, if lexer::split(line, 1).is_ok() { "\n" } else { "\"\n" }];
    let closed: String = text.lines().flat_map(close).collect();
    let mut parsed = trace(&closed, |_| true).0.into_iter().peekable();
    let mut spans = Vec::new();
    for (line, source) in (1..).zip(text.lines()) {
        let end = source.chars().count() as u32 + 1;
        let mut rest = 1;
        if let Some((_, tokens)) = parsed.next_if(|(number, _)| *number == line) {
            spans.extend(tokens.tokens.iter().enumerate().map(|(index, token)| Span {
                line,
                columns: token.column..token.end.min(end),
                category: category(&tokens, index),
            }));
            rest = tokens.end;
        }
        let next = (1..).zip(source.chars()).find(|(at, c)| *at >= rest && !c.is_whitespace());
        if let Some((column, '#')) = next {
            spans.push(Span { line, columns: column..end, category: Category::Comment });
        }
    }
    spans
}

fn category(tokens: &Tokens<'_>, index: usize) -> Category {
    let word = match tokens.tokens[index].kind {
        TokenKind::Word(word) => word,
        TokenKind::Quoted(_) => return Category::Text,
        _ => return Category::Operator,
    };
    let attempts = attempts_at(tokens, index);
    let is_value = |attempt: &Alternative| {
        use Kind::{Broker, Brokers, Count, Generations};
        matches!(attempt, Alternative::Kind(Broker | Brokers | Count | Generations))
    };
    if word.starts_with(|c: char| c.is_ascii_digit()) {
        Category::Value
    } else if attempts
        .iter()
        .any(|it| exact(it).is_some_and(|it| it == word || Some(it) == aliased(word)))
    {
        if index == 0 { Category::Statement } else { Category::Keyword }
    } else if attempts.iter().any(is_value) {
        Category::Value
    } else {
        Category::Name
    }
}

/// What the parser accepts after the tokens that precede a column. Both count from 1.
#[must_use]
pub fn expected(text: &str, line: u32, column: u32) -> Expected {
    let lines: Vec<&str> = text.split('\n').collect();
    let row = line.saturating_sub(1) as usize;
    let Some(source) = lines.get(row) else { return Expected::default() };
    let prefix: String = source.chars().take(column.saturating_sub(1) as usize).collect();
    let Ok(before) = lexer::split(&prefix, line) else { return Expected::default() };
    let parse_with = |rest: &[&str]| {
        let edited = format!("{prefix} {}", rest.join(" "));
        let text = [&lines[..row], &[&*edited], &lines[row + 1..]].concat().join("\n");
        let (parsed, errors) = trace(&text, |number| number == line);
        let attempts = parsed.iter().flat_map(|(_, it)| attempts_at(it, before.tokens.len()));
        let columns = before.end..=prefix.chars().count() as u32 + 2;
        let error = errors.into_iter().find(|it| it.line == line && columns.contains(&it.column));
        (attempts.collect::<Vec<_>>(), error)
    };

    // An unknown word makes the parser list the names that it knows. The end of the line takes it past optional
    // arguments, and a second word into the branches that look ahead.
    let mut expected = Expected::default();
    for rest in [&[UNKNOWN_WORD][..], &[], &[UNKNOWN_WORD; 2]] {
        let (attempts, error) = parse_with(rest);
        expected.is_required |= rest.is_empty() && error.is_some();
        for alternative in error.iter().flat_map(|it| it.accepted.clone()).chain(attempts) {
            let is_same = |known| {
                known == &alternative
                    || exact(known).is_some_and(|word| exact(&alternative) == Some(word))
            };
            if !expected.alternatives.iter().any(is_same) {
                expected.alternatives.push(alternative);
            }
        }
    }
    if before.tokens.is_empty()
        && parse_with(&[SETUP_HEADS[0].0]).1.is_some_and(|it| it.problem == Problem::TooLate)
    {
        let setup = super::cursor::words(SETUP_HEADS);
        expected.alternatives.retain(|alternative| !setup.contains(alternative));
    }
    expected
}
