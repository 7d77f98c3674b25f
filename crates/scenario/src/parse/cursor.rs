//! A place in a line's tokens, and the small steps from there.
//!
//! Every step that fails says what stands there and what would have been accepted. Nothing here
//! knows a statement.

use std::rc::Rc;

use highwater_protocol::Generation;
use highwater_protocol::lag::Millis;

use super::lexer::{Attempts, Token, TokenKind, Tokens};
use crate::condition::Comparison;
use crate::error::{Alternative, Kind, Problem, ScenarioError};
use crate::generations::Generations;
use crate::near::aliased;
use crate::roles::Selector;
use crate::settings::{DAY, MOST_MS};

pub(crate) type Parsed<T> = Result<T, ScenarioError>;

/// A word and where it stands.
#[derive(Clone, Copy)]
pub(crate) struct Spot<'t> {
    pub(crate) text: &'t str,
    pub(crate) column: u32,
}

/// A place in a line's tokens.
#[derive(Clone)]
pub(crate) struct Cursor<'t> {
    pub(crate) line: u32,
    tokens: &'t [Token<'t>],
    next: usize,
    end: u32,
    attempts: Option<&'t Attempts>,
    /// The brokers that the line has named so far.
    pub(crate) selectors: Vec<Selector>,
    /// Whether one of those has to be resolved when the line runs.
    pub(crate) has_roles: bool,
    /// What stood in the place of `=` in the condition that is being read.
    pub(crate) comparison: Option<Comparison>,
}

/// The length of a duration's unit.
pub(crate) fn unit_in_ms(unit: &str) -> Option<Millis> {
    Some(match unit {
        "ms" => 1,
        "s" => 1_000,
        "m" | "min" => 60_000,
        "h" => 3_600_000,
        "d" => DAY,
        _ => return None,
    })
}

impl<'t> Cursor<'t> {
    pub(crate) fn new(line: u32, tokens: &'t Tokens<'t>) -> Cursor<'t> {
        Cursor {
            line,
            tokens: &tokens.tokens,
            next: 0,
            end: tokens.end,
            attempts: tokens.attempts.as_ref(),
            selectors: Vec::new(),
            has_roles: false,
            comparison: None,
        }
    }

    /// Records that this would be accepted as the next token.
    fn attempt(&self, alternative: Alternative) {
        if let Some(attempts) = self.attempts {
            attempts.borrow_mut().push((self.next, alternative));
        }
    }

    /// How many tokens have been taken.
    pub(crate) fn position(&self) -> usize {
        self.next
    }

    /// The tokens taken since a position, as text.
    pub(crate) fn source_from(&self, position: usize) -> Rc<str> {
        let words: Vec<&str> = self.tokens[position..self.next].iter().map(Token::text).collect();
        words.join(" ").replace(" , ", ",").into()
    }

    /// Reads as if the line ended before the first word that `ends` it, given the word after that.
    pub(crate) fn up_to<T>(
        &mut self,
        ends: impl Fn(&str, Option<&str>) -> bool,
        read: impl FnOnce(&mut Self) -> T,
    ) -> T {
        let (tokens, end) = (self.tokens, self.end);
        let word = |index| self.word_at(index).map(|spot| spot.text);
        let is_end = |index: &usize| word(*index).is_some_and(|it| ends(it, word(index + 1)));
        if let Some(index) = (self.next..tokens.len()).find(is_end) {
            (self.tokens, self.end) = (&tokens[..index], tokens[index].column);
        }
        let result = read(self);
        (self.tokens, self.end) = (tokens, end);
        result
    }

    /// Takes `<`, `<=`, `>` or `>=`, if that is next.
    pub(crate) fn takes_comparison(&mut self) -> bool {
        let Some(TokenKind::Compare(comparison)) = self.peek().map(|token| &token.kind) else {
            return false;
        };
        self.comparison = Some(*comparison);
        self.next += 1;
        true
    }

    /// Takes everything up to and including a word, or the whole line.
    pub(crate) fn skip_past(&mut self, word: &str) {
        while self.peek().is_some() && !self.takes(&TokenKind::Word(word)) {
            self.next += 1;
        }
    }

    /// Takes the rest of the line.
    pub(crate) fn skip_rest(&mut self) {
        self.next = self.tokens.len();
    }

    /// `=` or a comparison.
    pub(crate) fn relation(&mut self) -> Parsed<()> {
        if self.takes_comparison() { Ok(()) } else { self.equals() }
    }

    fn peek(&self) -> Option<&'t Token<'t>> {
        self.tokens.get(self.next)
    }

    pub(crate) fn words_left(&self) -> impl Iterator<Item = &str> {
        self.tokens[self.next..].iter().map(Token::text)
    }

    /// The next token, if it is a word.
    pub(crate) fn peek_word(&self) -> Option<Spot<'t>> {
        self.word_at(self.next)
    }

    /// The token after the next one, if it is a word.
    pub(crate) fn peek_second_word(&self) -> Option<Spot<'t>> {
        self.word_at(self.next + 1)
    }

    fn word_at(&self, index: usize) -> Option<Spot<'t>> {
        let token = self.tokens.get(index)?;
        match &token.kind {
            TokenKind::Word(text) => Some(Spot { text, column: token.column }),
            _ => None,
        }
    }

    /// A mistake at the next token.
    pub(crate) fn fail(&self, problem: Problem) -> ScenarioError {
        let column = self.peek().map_or(self.end, |token| token.column);
        ScenarioError::new(self.line, column, problem).found(self.peek().map(Token::text))
    }

    /// A mistake at a word that was taken already.
    pub(crate) fn fail_at(&self, spot: Spot<'_>, problem: Problem) -> ScenarioError {
        ScenarioError::new(self.line, spot.column, problem).found(Some(spot.text))
    }

    pub(crate) fn unexpected(&self, accepted: Vec<Alternative>) -> ScenarioError {
        self.fail(Problem::Unexpected).accepting(accepted)
    }

    /// Takes the next token if it is this word.
    pub(crate) fn takes_word(&mut self, word: &str) -> bool {
        if self.attempts.is_some() {
            self.attempt(Alternative::Name(word.to_owned()));
        }
        self.takes(&TokenKind::Word(word))
    }

    fn takes(&mut self, kind: &TokenKind<'_>) -> bool {
        let is_next = self.peek().is_some_and(|token| token.kind == *kind);
        self.next += usize::from(is_next);
        is_next
    }

    pub(crate) fn takes_comma(&mut self) -> bool {
        self.takes(&TokenKind::Comma)
    }

    pub(crate) fn equals(&mut self) -> Parsed<()> {
        if self.takes(&TokenKind::Equals) {
            return Ok(());
        }
        Err(self.unexpected(vec![Alternative::Word("=")]))
    }

    /// Takes any word; `kind` is what it should be.
    pub(crate) fn word(&mut self, kind: Kind) -> Parsed<Spot<'t>> {
        self.attempt(Alternative::Kind(kind));
        let Some(spot) = self.peek_word() else {
            return Err(self.unexpected(vec![Alternative::Kind(kind)]));
        };
        self.next += 1;
        Ok(spot)
    }

    /// Takes one of these words, or an alias of one.
    pub(crate) fn choice<T: Copy>(&mut self, choices: &[(&'static str, T)]) -> Parsed<T> {
        self.optional_choice(choices).ok_or_else(|| self.unexpected(words(choices)))
    }

    /// Takes one of these words, if the next word is one. Another word is no error, so no suggestion is searched for it.
    pub(crate) fn optional_choice<T: Copy>(&mut self, choices: &[(&'static str, T)]) -> Option<T> {
        for (word, _) in choices {
            self.attempt(Alternative::Word(word));
        }
        let find = |name| choices.iter().find(|(word, _)| *word == name).map(|(_, value)| *value);
        let written = self.peek_word()?.text;
        let value = find(written).or_else(|| find(aliased(written)?))?;
        self.next += 1;
        Some(value)
    }

    pub(crate) fn quoted(&mut self) -> Parsed<Rc<str>> {
        let Some(TokenKind::Quoted(text)) = self.peek().map(|token| &token.kind) else {
            return Err(self.unexpected(vec![Alternative::Kind(Kind::Text)]));
        };
        self.next += 1;
        Ok(Rc::from(&**text))
    }

    pub(crate) fn number(&mut self, least: u32, most: u32) -> Parsed<u32> {
        let kind = Kind::Number { least, most };
        let spot = self.word(kind)?;
        self.number_in(spot, spot.text, kind)
    }

    /// A number of Kafka's type `long`.
    pub(crate) fn long(&mut self, least: i64) -> Parsed<i64> {
        let wrong = self.unexpected(vec![Alternative::Kind(Kind::Long(least))]);
        let text = self.word(Kind::Long(least))?.text;
        if whole_number(text.strip_prefix('-').unwrap_or(text)) == Err(Problem::Unexpected) {
            return Err(wrong);
        }
        text.parse()
            .ok()
            .filter(|number| least <= *number)
            .ok_or_else(|| wrong.with_problem(Problem::OutOfRange))
    }

    /// Reads digits that are a word or the main part of one.
    fn number_in(&self, spot: Spot<'_>, digits: &str, kind: Kind) -> Parsed<u32> {
        let (least, most) = match kind {
            Kind::Number { least, most } => (least, most),
            Kind::Count => (1, super::MOST_RECORDS),
            _ => (0, u32::MAX),
        };
        let fail = |problem| {
            let accepted = vec![Alternative::Kind(kind)];
            self.fail_at(spot, problem).accepting(accepted)
        };
        let number = whole_number(digits).map_err(fail)?;
        if number < least || most < number {
            return Err(fail(Problem::OutOfRange));
        }
        Ok(number)
    }

    /// `x100`
    pub(crate) fn count(&mut self) -> Parsed<u32> {
        let spot = self.word(Kind::Count)?;
        let digits = spot.text.strip_prefix('x').unwrap_or_default();
        self.number_in(spot, digits, Kind::Count)
    }

    /// `500ms`, `30s`, `1.5h`
    pub(crate) fn duration(&mut self) -> Parsed<Millis> {
        self.duration_up_to(MOST_MS.into())
    }

    pub(crate) fn duration_up_to(&mut self, most: Millis) -> Parsed<Millis> {
        self.micros_up_to(most, (1_000, "1ms, 2ms, …")).map(|micros| micros / 1_000)
    }

    /// Takes a time that can have fractions of a millisecond.
    pub(crate) fn micros(&mut self) -> Parsed<u64> {
        self.micros_up_to(MOST_MS.into(), (1, "1us, 2us, …"))
    }

    /// The time has to be a multiple of `step` microseconds.
    fn micros_up_to(&mut self, most: Millis, (step, multiples): (u64, &str)) -> Parsed<u64> {
        let spot = self.word(Kind::Duration)?;
        let digits = spot.text.trim_end_matches(|c: char| c.is_alphabetic());
        let unit = match &spot.text[digits.len()..] {
            "us" | "µs" | "μs" => Some(1),
            unit => unit_in_ms(unit).map(|ms| 1_000 * u128::from(ms)),
        };
        let Some(unit) = unit else {
            let accepted = vec![Alternative::Kind(Kind::Duration)];
            return Err(self.fail_at(spot, Problem::Unexpected).accepting(accepted));
        };
        let (whole, decimals) = digits.split_once('.').unwrap_or((digits, "0"));
        let [whole, part] = [whole, decimals].map(|it| self.number_in(spot, it, Kind::Duration));
        let (whole, part) = (u128::from(whole?) * unit, u128::from(part?) * unit);
        let scale = u128::saturating_pow(10, decimals.len() as u32);
        let micros = whole + part / scale;
        if !part.is_multiple_of(scale) || !micros.is_multiple_of(step.into()) {
            let accepted = vec![Alternative::Name(multiples.to_owned())];
            return Err(self.fail_at(spot, Problem::OutOfRange).accepting(accepted));
        }
        if 1_000 * u128::from(most) < micros {
            let kind = if most < DAY { Kind::Duration } else { Kind::Days((most / DAY) as u32) };
            let accepted = vec![Alternative::Kind(kind)];
            return Err(self.fail_at(spot, Problem::OutOfRange).accepting(accepted));
        }
        Ok(micros as u64)
    }

    /// `in hw,kip101`, `in kip101+`, `in ..kip279`, or nothing, which means all; then the line ends.
    /// `options` would have been possible before that.
    pub(crate) fn generations_and_end(&mut self, options: &[Alternative]) -> Parsed<Generations> {
        if !self.takes_word("in") {
            let mut accepted = options.to_vec();
            accepted.push(Alternative::Word("in"));
            return self.end(accepted).map(|()| Generations::ALL);
        }
        let mut set = self.generation_range()?;
        while self.takes_comma() {
            set = set.union(self.generation_range()?);
        }
        self.end(Vec::new()).map(|()| set)
    }

    /// The line must end here; otherwise these would have been possible, too.
    pub(crate) fn end(&self, mut accepted: Vec<Alternative>) -> Parsed<()> {
        if self.peek().is_none() {
            return Ok(());
        }
        accepted.push(Alternative::Kind(Kind::EndOfLine));
        Err(self.fail(Problem::Leftover).accepting(accepted))
    }

    fn generation_range(&mut self) -> Parsed<Generations> {
        let spot = self.word(Kind::Generations)?;
        if let Some(name) = spot.text.strip_prefix("..") {
            return self.generation_named(spot, name).map(Generations::up_to);
        }
        match spot.text.strip_suffix('+') {
            Some(name) => self.generation_named(spot, name).map(Generations::from),
            None => self.generation_named(spot, spot.text).map(Generations::only),
        }
    }

    pub(crate) fn generation(&mut self) -> Parsed<Generation> {
        let spot = self.word(Kind::Generations)?;
        self.generation_named(spot, spot.text)
    }

    fn generation_named(&self, spot: Spot<'_>, name: &str) -> Parsed<Generation> {
        Generation::by_name(name).ok_or_else(|| {
            let known = Generation::ALL.iter().map(|known| Alternative::Word(known.name()));
            self.fail_at(spot, Problem::Unexpected).accepting(known.collect())
        })
    }
}

/// These words as things that would be accepted.
pub(crate) fn words<T>(choices: &[(&'static str, T)]) -> Vec<Alternative> {
    choices.iter().map(|(word, _)| Alternative::Word(word)).collect()
}

/// A number in decimal digits and nothing else (no sign, no spaces).
pub(crate) fn whole_number(digits: &str) -> Result<u32, Problem> {
    let is_digits = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    if !is_digits {
        return Err(Problem::Unexpected);
    }
    digits.parse().map_err(|_| Problem::OutOfRange)
}
