//! Finds JSON in a paste, and passes it to the reader of its format.

use highwater_input::wrapped::{Joined, join_json};
use serde::de::IgnoredAny;

use super::inventory::ClusterFact;
use super::reader::Reader;
use super::{Doubt, Parsed, SkipReason, count_line_breaks, error_about, snapshot};
use crate::described::{DescriptionError, Wanted};

/// Whether a text has one of the first keys of a format that is read.
pub(super) fn has_known_key(text: &str) -> bool {
    const KEYS: [&str; 4] =
        ["\"originating_broker\"", "\"brokers\"", "\"topics\"", "\"apiVersion\""];
    KEYS.iter().any(|key| text.contains(key)) || snapshot::is_in(text)
}

fn is_plan(json: &str) -> bool {
    ["\"partitions\"", "\"topic\"", "\"replicas\""].iter().all(|key| json.contains(key))
        && !json.contains("\"isr")
        && !json.contains("\"leader\"")
}

impl Reader {
    /// Reads the JSON object that begins on this line, and returns its length.
    pub(super) fn json(&mut self, line: &str, rest: &str) -> Parsed<Option<usize>> {
        if !line.trim_start().starts_with('{') || self.line < self.invalid_json_until {
            return Ok(None);
        }
        let mut values = serde_json::Deserializer::from_str(rest).into_iter::<IgnoredAny>();
        let (is_read, end) = if let Some(Ok(_)) = values.next() {
            (self.object(&rest[..values.byte_offset()])?, values.byte_offset())
        } else {
            match join_json(rest) {
                Ok(Joined { json, end }) => (self.object(&json)?, end),
                Err((lines, cause))
                    if has_known_key(&String::from_iter(rest.lines().take(lines))) =>
                {
                    return Err(syntax_error(self.line + lines - 1, &cause));
                }
                Err((lines, _)) => {
                    self.invalid_json_until = self.line + lines;
                    return Ok(None);
                }
            }
        };
        if !is_read {
            self.invalid_json_until = self.line + count_line_breaks(&rest[..end]) + 1;
        }
        Ok(is_read.then_some(end))
    }

    /// Returns whether a valid object has a known format.
    fn object(&mut self, json: &str) -> Parsed<bool> {
        if snapshot::is_in(json) {
            self.snapshot(json)?;
        } else if json.contains("\"apiVersion\"") {
            self.manifests(json)?;
        } else if json.contains("\"logDirs\"") {
            self.log_dirs(json)?;
        } else if json.contains("\"isrs\"") || json.contains("\"originating_broker\"") {
            self.metadata(serde_json::from_str(json).map_err(|cause| self.invalid_json(&cause))?)?;
        } else if is_plan(json) {
            self.end_record()?;
            // `--execute` and `--generate` print the current assignment, which is no plan.
            if self.skipped_text != "Current partition replica assignment" {
                let is_plan =
                    |fact: &ClusterFact| matches!(fact, ClusterFact::Doubt(Doubt::Plan(_)));
                self.paste.inventory.forget_cluster(self.line, is_plan);
                self.add_cluster(ClusterFact::Doubt(Doubt::Plan(self.line)));
            }
            self.skip(json, SkipReason::Unrecognized);
        } else {
            return Ok(false);
        }
        Ok(true)
    }

    /// An error in the JSON that begins on the current line.
    pub(super) fn invalid_json(&self, cause: &serde_json::Error) -> DescriptionError {
        syntax_error(self.line + cause.line().saturating_sub(1), cause)
    }
}

/// The parser's own position counts from the start of the object, so it is left out. So is a value that the parser quotes.
fn syntax_error(line: usize, cause: &serde_json::Error) -> DescriptionError {
    let message = cause.to_string();
    let message = message.rsplit_once(" at line ").map_or(&*message, |(what, _)| what);
    let has_value = cause.is_data() && !message.starts_with("missing field");
    let end = message.find(['"', '`']).filter(|_| has_value).unwrap_or(message.len());
    error_about(line, &message[..end], Wanted::Syntax("JSON"))
}
