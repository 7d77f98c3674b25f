//! Finds JSON in a paste, and passes it to the reader of its format.

use serde::de::IgnoredAny;

use super::kcat::wrapped_metadata;
use super::reader::Reader;
use super::{Parsed, error, snapshot};
use crate::described::{DescriptionError, Wanted};

impl Reader {
    /// Reads the JSON object that begins on this line, and returns its length.
    pub(super) fn json(&mut self, line: &str, rest: &str) -> Parsed<Option<usize>> {
        if !line.trim_start().starts_with('{') || self.line < self.invalid_json_until {
            return Ok(None);
        }
        let first = self.line;
        let mut values = serde_json::Deserializer::from_str(rest).into_iter::<IgnoredAny>();
        if let Some(Err(cause)) = values.next() {
            self.invalid_json_until = first + cause.line();
            let marks = ["\"originating_broker\"", "\"brokers\"", "\"topics\"", "\"apiVersion\""];
            let mut read = rest.lines().take(cause.line());
            let is_data = read
                .any(|line| marks.iter().any(|mark| line.contains(mark)) || snapshot::is_in(line));
            if is_data && let Some((metadata, length)) = wrapped_metadata(rest) {
                self.invalid_json_until = first;
                return self.metadata(metadata).map(|()| Some(length));
            }
            return if is_data { Err(self.invalid_json(&cause)) } else { Ok(None) };
        }
        let json = &rest[..values.byte_offset()];
        if snapshot::is_in(json) {
            self.snapshot(json)?;
        } else if json.contains("\"apiVersion\"") {
            self.manifests(json)?;
        } else if json.contains("\"logDirs\"") {
            self.log_dirs(json)?;
        } else if json.contains("\"isrs\"") || json.contains("\"originating_broker\"") {
            self.metadata(serde_json::from_str(json).map_err(|cause| self.invalid_json(&cause))?)?;
        } else {
            self.invalid_json_until = first + json.lines().count();
            return Ok(None);
        }
        Ok(Some(json.len()))
    }

    /// An error in the JSON that begins on the current line.
    pub(super) fn invalid_json(&self, cause: &serde_json::Error) -> DescriptionError {
        error(
            self.line + cause.line().saturating_sub(1),
            &cause.to_string(),
            Wanted::Syntax("JSON"),
        )
    }
}
