//! The file that `kafka-reassign-partitions.sh --execute` takes.

mod duplicates;
mod error;
mod extract;

use highwater_protocol::sorting::InsertAll;
use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;
use serde_json::value::RawValue;

pub use error::{JsonWanted, Place, PlanError, PlanWanted};

/// What somebody is about to do.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PlannedChange {
    /// Give partitions other replicas.
    Reassign(Vec<PlannedMove>),
    /// Set `min.insync.replicas` of the topics that are described.
    MinInsyncReplicas(u8),
}

/// A partition and the replicas that it shall have.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PlannedMove {
    /// The topic's name.
    pub topic: String,
    /// The partition's number in it.
    pub partition: u32,
    /// The brokers, the preferred leader first.
    pub replicas: Vec<u32>,
}

/// The brokers with a named log directory, by topic and partition.
pub(crate) type PlannedDirectories = BTreeMap<(String, u32), Vec<(u32, String)>>;

/// The top level of the file. Values stay slices of the input until they are validated, so that an error can point at one.
#[derive(Deserialize)]
struct Plan<'a> {
    #[serde(borrow)]
    partitions: Option<&'a RawValue>,
    version: Option<&'a RawValue>,
}

/// An element of `partitions`. Kafka's tool ignores other keys.
#[derive(Deserialize)]
struct Entry<'a> {
    #[serde(borrow)]
    topic: Option<&'a RawValue>,
    partition: Option<&'a RawValue>,
    replicas: Option<&'a RawValue>,
    log_dirs: Option<&'a RawValue>,
}

/// Reads a plan, or the proposed one from the output of `--generate`.
///
/// # Errors
/// A [`PlanError`] with the position of invalid JSON, a duplicate key or an invalid value.
pub fn read_plan(text: &str) -> Result<Vec<PlannedMove>, PlanError> {
    read_with_directories(text).map(|(moves, _)| moves)
}

pub(crate) fn read_with_directories(
    text: &str,
) -> Result<(Vec<PlannedMove>, PlannedDirectories), PlanError> {
    let whole = |wanted| PlanError { place: Place::at("", 0), wanted };
    if text.len() > highwater_input::MAX_BYTES {
        return Err(whole(PlanWanted::SmallerInput));
    }
    let text = extract::plan_text(text).ok_or_else(|| whole(PlanWanted::Proposed))?;
    parse(&text).or_else(|error| match highwater_input::wrapped::join_json(text.trim()) {
        Ok(joined) if joined.end == text.trim().len() => parse(&joined.json).map_err(|_| error),
        _ => Err(error),
    })
}

/// Source: `ReassignPartitionsCommand.parsePartitionReassignmentData`.
fn parse(text: &str) -> Result<(Vec<PlannedMove>, PlannedDirectories), PlanError> {
    let source = Source(text);
    let root = source.root()?;
    let Plan { partitions, version } = source.object(root, PlanWanted::Partitions)?;
    if let Some(version) = version.filter(|version| version.get() != "1") {
        return Err(source.error(version, PlanWanted::Version));
    }
    let entries: Vec<&RawValue> = source.field(root, partitions, PlanWanted::Partitions)?;
    if entries.is_empty() {
        return Err(source.error(partitions.unwrap_or(root), PlanWanted::Partitions));
    }
    let mut seen = BTreeSet::new();
    let (mut moves, mut directories) = (Vec::new(), PlannedDirectories::new());
    for entry in entries {
        let planned = source.planned_move(entry, &mut directories)?;
        if let Some(name) = seen.replace(format!("{}-{}", planned.topic, planned.partition)) {
            return Err(source.error(entry, PlanWanted::Once(name)));
        }
        moves.push(planned);
    }
    Ok((moves, directories))
}

/// The text of a plan. Every raw value passed to its methods is a slice of it.
struct Source<'a>(&'a str);

impl<'a> Source<'a> {
    /// The top-level value, if the text is JSON without duplicate keys.
    fn root(&self) -> Result<&'a RawValue, PlanError> {
        let syntax = |error| PlanError::syntax(self.0, &error);
        // Unlike a raw value, a full parse checks surrogate pairs and limits the nesting depth.
        serde_json::from_str::<serde_json::Value>(self.0).map_err(syntax)?;
        let root = serde_json::from_str(self.0).map_err(syntax)?;
        match duplicates::first_duplicate(root).map_err(syntax)? {
            Some((name, key)) => Err(self.error(key, PlanWanted::UniqueKey(name))),
            None => Ok(root),
        }
    }

    fn planned_move(
        &self,
        raw: &'a RawValue,
        directories: &mut PlannedDirectories,
    ) -> Result<PlannedMove, PlanError> {
        let entry: Entry<'_> = self.object(raw, PlanWanted::Topic)?;
        let topic: String = self.field(raw, entry.topic, PlanWanted::Topic)?;
        let partition = self.field(raw, entry.partition, PlanWanted::Partition)?;
        let replicas: Vec<u32> = self.field(raw, entry.replicas, PlanWanted::Replicas)?;
        let invalid = |wanted| Err(self.error(entry.replicas.unwrap_or(raw), wanted));
        if replicas.is_empty() {
            return invalid(PlanWanted::Replicas);
        }
        if replicas.iter().insert_all::<BTreeSet<&u32>>().len() < replicas.len() {
            return invalid(PlanWanted::ReplicasOnce);
        }
        if let Some(list) = entry.log_dirs {
            let paths: Vec<String> = self.field(raw, Some(list), PlanWanted::LogDirs)?;
            if paths.len() != replicas.len() {
                return Err(self.error(list, PlanWanted::LogDirs));
            }
            for named in replicas.iter().copied().zip(paths).filter(|(_, path)| path != "any") {
                directories.entry((topic.clone(), partition)).or_default().push(named);
            }
        }
        Ok(PlannedMove { topic, partition, replicas })
    }

    /// Reads a struct from an object only: serde would also accept an array of its fields.
    fn object<T: Deserialize<'a>>(
        &self,
        raw: &'a RawValue,
        wanted: PlanWanted,
    ) -> Result<T, PlanError> {
        self.field(raw, raw.get().starts_with('{').then_some(raw), wanted)
    }

    /// Reads a required field. A missing one is reported at the start of its object.
    fn field<T: Deserialize<'a>>(
        &self,
        object: &'a RawValue,
        field: Option<&'a RawValue>,
        wanted: PlanWanted,
    ) -> Result<T, PlanError> {
        let value = field.and_then(|raw| T::deserialize(raw).ok());
        value.ok_or_else(|| self.error(field.unwrap_or(object), wanted))
    }

    fn error(&self, at: &RawValue, wanted: PlanWanted) -> PlanError {
        let offset = at.get().as_ptr().addr() - self.0.as_ptr().addr();
        PlanError { place: Place::at(self.0, offset), wanted }
    }
}

#[cfg(test)]
mod tests {
    use highwater_messages::Lang;

    use super::*;
    use crate::Objection;

    #[test]
    fn a_plan_is_read() {
        let text = r#"{"version":1,"partitions":[
            {"topic":"orders","partition":1,"replicas":[1,0,2],"log_dirs":["any","any","any"]}]}"#;
        let wanted = PlannedMove { topic: "orders".into(), partition: 1, replicas: vec![1, 0, 2] };
        assert_eq!(read_plan(text), Ok(vec![wanted]));
    }

    fn error(text: &str) -> (usize, usize, PlanWanted) {
        let PlanError { place, wanted } = read_plan(text).expect_err(text);
        (place.line, place.column, wanted)
    }

    #[test]
    fn escapes_are_decoded_and_a_byte_order_mark_is_skipped() {
        let text = r#"{"partitions":[{"topic":"ord\u0065rs","partition":1,"replicas":[0]}]}"#;
        assert_eq!(read_plan(&format!("\u{feff}{text}\r\n")).expect("a plan")[0].topic, "orders");
    }

    #[test]
    fn syntax_errors_have_a_position_and_a_cause() {
        for (text, line, column, wanted) in [
            ("", 1, 1, JsonWanted::Value),
            ("[1,]", 1, 4, JsonWanted::Value),
            ("[1", 1, 3, JsonWanted::CommaOr(']')),
            ("[1\r\n 2]", 2, 2, JsonWanted::CommaOr(']')),
            ("{\n  a: 1}", 2, 3, JsonWanted::Name),
            ("{'a': 1}", 1, 2, JsonWanted::Name),
            (r#"{"a":1,}"#, 1, 8, JsonWanted::Name),
            (r#"{"주문" 1}"#, 1, 7, JsonWanted::Colon),
            (r#"{"a": 1"#, 1, 8, JsonWanted::CommaOr('}')),
            (r#"{"x":1abc}"#, 1, 7, JsonWanted::CommaOr('}')),
            ("{\"a", 1, 4, JsonWanted::Quote),
            ("{\"a\n}", 1, 4, JsonWanted::Quote),
            (r#"["C:\kafka"]"#, 1, 6, JsonWanted::Escape),
            ("{} x", 1, 4, JsonWanted::End),
        ] {
            assert_eq!(error(text), (line, column, PlanWanted::Json(wanted)), "{text}");
        }
        let deep = "[".repeat(100_000) + &"]".repeat(100_000);
        assert_eq!(error(&deep).2, PlanWanted::Json(JsonWanted::Value));
    }

    #[test]
    fn duplicate_keys_are_refused_at_any_depth() {
        for (text, column, key) in [
            (r#"{"version":1,"version":1}"#, 14, "version"),
            (r#"{"partitions":[{"topic":"a","t\u006fpic":"b"}]}"#, 29, "topic"),
            (r#"{"x":[{},{"y":1,"y":2}]}"#, 17, "y"),
        ] {
            assert_eq!(error(text), (1, column, PlanWanted::UniqueKey(key.into())));
        }
    }

    #[test]
    fn invalid_entries_are_refused() {
        for (entry, column, wanted) in [
            ("", 15, PlanWanted::Partitions),
            (r#"["a",0,[1]]"#, 16, PlanWanted::Topic),
            (r#"{"topic":"a","partition":-1}"#, 41, PlanWanted::Partition),
            (r#"{"topic":"a","partition":0,"replicas":[]}"#, 54, PlanWanted::Replicas),
            (r#"{"topic":"a","partition":0,"replicas":[1,1]}"#, 54, PlanWanted::ReplicasOnce),
        ] {
            assert_eq!(error(&format!(r#"{{"partitions":[{entry}]}}"#)), (1, column, wanted));
        }
    }

    #[test]
    fn a_mistake_is_told_with_its_place() {
        let said =
            |text: &str| Objection::Plan(read_plan(text).expect_err("a mistake")).say(Lang::En);
        assert_eq!(
            said("{\n  \"partitions\": [}"),
            "line 2, column 18: expected a value, such as 1, \"orders\" or [0,1]"
        );
        let wanted = "expected a non-empty `partitions` array";
        assert_eq!(said("{}"), format!("line 1, column 1: {wanted}"));
        assert_eq!(said("[]"), format!("line 1, column 1: {wanted}"));
        assert_eq!(said("{\"partitions\": 1}"), format!("line 1, column 16: {wanted}"));
        let entry = |entry: &str| said(&format!("{{\"partitions\":[\n{entry}]}}"));
        assert_eq!(entry("{}"), "line 2, column 1: expected a topic name in `topic`");
        assert_eq!(
            entry(r#"{"topic":"a","partition":0,"replicas":["1"]}"#),
            "line 2, column 39: expected broker ids such as [1,0,2] in `replicas`"
        );
        let twice = r#"{"topic":"a","partition":0,"replicas":[1]}"#;
        assert_eq!(
            entry(&format!("{twice},\n{twice}")),
            "line 3, column 1: expected a-0 only once"
        );
    }
}
