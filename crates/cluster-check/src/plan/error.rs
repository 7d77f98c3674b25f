//! Errors in a reassignment plan, in a form that can be translated.

/// A position in a text, counted from 1.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Place {
    /// The line.
    pub line: usize,
    /// The character in its line.
    pub column: usize,
}

impl Place {
    /// The position of the character that contains the byte at `offset`.
    pub(super) fn at(text: &str, offset: usize) -> Place {
        let before = &text[..text.floor_char_boundary(offset)];
        let line = before.rsplit('\n').next().unwrap_or_default();
        Place { line: before.matches('\n').count() + 1, column: line.chars().count() + 1 }
    }
}

/// What JSON syntax requires at a position.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum JsonWanted {
    /// A value.
    Value,
    /// A key in quotes.
    Name,
    /// A colon after a key.
    Colon,
    /// A comma, or this bracket.
    CommaOr(char),
    /// The closing quote of a string.
    Quote,
    /// The end of the input.
    End,
    /// A valid escape sequence.
    Escape,
}

/// Why a text is no plan.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PlanError {
    /// Where.
    pub place: Place,
    /// What would be right there.
    pub wanted: PlanWanted,
}

/// What a plan would need at a place.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PlanWanted {
    /// JSON, which it isn't.
    Json(JsonWanted),
    /// A list `partitions` with at least one of them.
    Partitions,
    /// A name as `topic`.
    Topic,
    /// A number as `partition`.
    Partition,
    /// A list of brokers as `replicas`.
    Replicas,
    /// Each broker of `replicas` once.
    ReplicasOnce,
    /// This partition once.
    Once(String),
    /// This key only once in its object.
    UniqueKey(String),
    /// The second half of the output of `--generate`.
    Proposed,
    /// An input within the size limit.
    SmallerInput,
    /// 1 as `version`.
    Version,
    /// One entry of `log_dirs` for each replica.
    LogDirs,
}

impl PlanError {
    /// Converts the syntax error that serde_json found in `text`.
    pub(super) fn syntax(text: &str, error: &serde_json::Error) -> PlanError {
        // serde_json counts columns in bytes; editors count characters.
        let lines = text.split_inclusive('\n').take(error.line().saturating_sub(1));
        let read = lines.map(str::len).sum::<usize>() + error.column();
        let offset = if error.is_eof() { text.len() } else { read.saturating_sub(1) };
        // Its error codes are private, so only the message tells them apart.
        let message = error.to_string();
        let wanted = match message.split(" at line ").next().unwrap_or_default() {
            "key must be a string" => JsonWanted::Name,
            "trailing comma" if text.as_bytes().get(offset) == Some(&b'}') => JsonWanted::Name,
            "expected `:`" => JsonWanted::Colon,
            "expected `,` or `]`" | "EOF while parsing a list" => JsonWanted::CommaOr(']'),
            "expected `,` or `}`" | "EOF while parsing an object" => JsonWanted::CommaOr('}'),
            "trailing characters" => JsonWanted::End,
            cause if cause.ends_with("while parsing a string") => JsonWanted::Quote,
            cause if cause.ends_with("escape") => JsonWanted::Escape,
            _ => JsonWanted::Value,
        };
        PlanError { place: Place::at(text, offset), wanted: PlanWanted::Json(wanted) }
    }
}
