//! A text as lines of tokens, which can be replaced while its spacing and comments stay.

use std::fmt;
use std::ops::Range;

use highwater_scenario::parse::syntax::{self, Category};

struct Token {
    /// The space before it.
    space: String,
    text: String,
    category: Category,
}

pub(crate) struct Line {
    tokens: Vec<Token>,
    /// What follows the last token, such as a comment.
    rest: String,
}

pub(crate) struct Lines(pub(crate) Vec<Line>);

impl Line {
    pub(crate) fn verbatim(text: String) -> Line {
        Line { tokens: Vec::new(), rest: text }
    }

    pub(crate) fn len(&self) -> usize {
        self.tokens.len()
    }

    pub(crate) fn words(&self) -> impl Iterator<Item = &str> {
        self.tokens.iter().map(|token| &*token.text)
    }

    /// The text of a token, or nothing past the last.
    pub(crate) fn word(&self, index: usize) -> &str {
        self.words().nth(index).unwrap_or_default()
    }

    pub(crate) fn category(&self, index: usize) -> Category {
        self.tokens[index].category
    }

    fn value_index(&self, key: &str) -> Option<usize> {
        (2..self.len()).find(|index| (self.word(index - 2), self.word(index - 1)) == (key, "="))
    }

    /// What follows `key=`, or nothing.
    pub(crate) fn value_of(&self, key: &str) -> &str {
        self.value_index(key).map_or("", |index| self.word(index))
    }

    pub(crate) fn set(&mut self, index: usize, text: String) {
        self.tokens[index].text = text;
    }

    /// Replaces what follows `key=`, or adds both at the end.
    pub(crate) fn set_value(&mut self, key: &str, value: String) {
        match self.value_index(key) {
            Some(index) => self.set(index, value),
            None => self.push(&format!("{key}={value}")),
        }
    }

    pub(crate) fn push(&mut self, text: &str) {
        self.tokens.push(Token { space: " ".into(), text: text.into(), category: Category::Name });
    }

    /// Whether a token is the value of a comparison whose condition has one of these words.
    pub(crate) fn is_compared(&self, index: usize, subjects: &[&str]) -> bool {
        let earlier = Vec::from_iter(self.words().take(index));
        let condition =
            earlier.rsplit(|word| ["and", "or", "if", "in", "when"].contains(word)).next();
        matches!(condition, Some([words @ .., "=" | "<" | "<=" | ">" | ">="])
            if words.iter().any(|word| subjects.contains(word)))
    }

    pub(crate) fn remove(&mut self, tokens: Range<usize>) {
        self.tokens.drain(tokens);
    }
}

impl Lines {
    pub(crate) fn new(text: &str) -> Lines {
        let mut spans = syntax::spans(text)
            .into_iter()
            .filter(|it| it.category != Category::Comment)
            .peekable();
        let line = |(source, number): (&str, u32)| {
            let (mut characters, mut column, mut tokens) = (source.chars(), 1, Vec::new());
            while let Some(span) = spans.next_if(|span| span.line == number) {
                let mut take =
                    |count: u32| String::from_iter(characters.by_ref().take(count as usize));
                let (space, text) = (
                    take(span.columns.start - column),
                    take(span.columns.end - span.columns.start),
                );
                tokens.push(Token { space, text, category: span.category });
                column = span.columns.end;
            }
            Line { tokens, rest: characters.collect() }
        };
        Lines(text.split('\n').zip(1..).map(line).collect())
    }

    /// `replacement` gets each token by its index in the unchanged line.
    pub(crate) fn replace(&mut self, replacement: &dyn Fn(&Line, usize) -> Option<String>) {
        for line in &mut self.0 {
            let changes = Vec::from_iter(
                (0..line.len()).filter_map(|index| Some((index, replacement(line, index)?))),
            );
            changes.into_iter().for_each(|(index, text)| line.set(index, text));
        }
    }
}

impl fmt::Display for Lines {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, line) in self.0.iter().enumerate() {
            formatter.write_str(if index > 0 { "\n" } else { "" })?;
            line.tokens
                .iter()
                .try_for_each(|token| write!(formatter, "{}{}", token.space, token.text))?;
            formatter.write_str(&line.rest)?;
        }
        Ok(())
    }
}
