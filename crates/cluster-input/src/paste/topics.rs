//! Reads `kafka-topics.sh --describe` (`TopicCommand`, and `ListTopicCommand` of 0.8.0).
//!
//! A field is found by the name before its colon, not by white space. So a wrapped line can be joined without knowing
//! whether it broke at a space or inside a word.

use super::fields::{FIELDS, Field, field_names};
use super::inventory::BrokerFact;
use super::reader::{Context, Reader};
use super::{Hint, Parsed, configs, error};
use crate::described::{DescribedPartition, Wanted};

/// Whether a line is the tool's output, whatever precedes it.
pub(super) fn is_output(line: &str) -> bool {
    line.starts_with("Topic:")
        || line.contains("Topic:")
            && (line.contains("Replicas:") || line.contains("PartitionCount:"))
        || line.starts_with("topic: ") && line.contains("partition: ")
}

/// Whether a text has a field that only a topic's header or a partition has.
pub(super) fn has_topic_data(text: &str) -> bool {
    field_names(text)
        .any(|(field, ..)| matches!(field, Field::PartitionCount | Field::Partition | Field::Isr))
}

/// Whether a line has two fields, or one with a number. A sentence that explains `Leader:` has neither.
pub(super) fn looks_like_data(line: &str) -> bool {
    field_names(line).enumerate().any(|(index, (_, _, end))| {
        index > 0 || line[end..].trim_start().starts_with(|c: char| c.is_ascii_digit())
    })
}

/// Consecutive lines that belong together.
#[derive(Default)]
pub(super) struct Record {
    text: String,
    /// The offset and number of each line.
    lines: Vec<(usize, usize)>,
    /// Whether something such as a timestamp preceded the first line.
    has_prefix: bool,
}

impl Record {
    /// Whether a text that is not data by itself is the rest of a wrapped line.
    pub(super) fn is_continued_by(&self, text: &str) -> bool {
        const LOOKBACK: usize = 512;
        if self.text.is_empty() {
            return false;
        }
        let tail =
            &self.text[self.text.floor_char_boundary(self.text.len().saturating_sub(LOOKBACK))..];
        // Only the list of settings can be longer than the lookback.
        let (last, _, end) = field_names(tail).next_back().unwrap_or((Field::Configs, 0, 0));
        let joined = format!("{}{text}", tail[end..].trim());
        match last {
            Field::Topic
            | Field::TopicId
            | Field::PartitionCount
            | Field::ReplicationFactor
            | Field::Partition
            | Field::Leader
            | Field::Replicas => true,
            Field::Configs => {
                let is_first_word = !joined.contains(['=', '.', ',']);
                let ends_value = tail.ends_with(|c: char| c.is_ascii_digit())
                    || tail.ends_with("true")
                    || tail.ends_with("false");
                let is_new_word = ends_value
                    && !text.starts_with(|c: char| c.is_ascii_digit() || ",.:}]\"".contains(c));
                !is_first_word && !is_new_word && !text.replace(", ", ",").contains(' ')
            }
            _ => {
                let mut rest = joined.as_str();
                if let Some((_, _, end)) = field_names(rest).next_back() {
                    rest = &rest[end..];
                }
                let rest =
                    rest.trim_start_matches(|c: char| c.is_ascii_digit() || ", \t".contains(c));
                let rest = rest.trim_start_matches("N/A").trim_start();
                FIELDS
                    .iter()
                    .map(|(_, name)| name)
                    .chain(&["N/A", "-1", "true"])
                    .any(|word| word.starts_with(rest))
            }
        }
    }

    fn push(&mut self, text: &str, line: usize) {
        self.lines.push((self.text.len(), line));
        self.text.push_str(text);
    }
}

impl Reader {
    pub(super) fn topics_line(&mut self, text: &str) -> Parsed<()> {
        if text.starts_with("topic: ") {
            let capitalize =
                |text: String, (_, name): &(Field, &str)| text.replace(&name.to_lowercase(), name);
            self.add_hint(Hint::EarlyTool);
            return self.topics_line(&FIELDS.iter().fold(text.to_owned(), capitalize));
        }
        // Ansible and JSON logs print tabs as escapes.
        if text.contains("\\t") {
            return self.topics_line(text.replace("\\t", " ").replace("\\n", " ").trim());
        }
        self.context = Context::None;
        match field_names(text).next() {
            Some((Field::Topic, start, _)) => {
                let prefix = text[..start].trim();
                let continues = !prefix.is_empty()
                    && !self.record.has_prefix
                    && self.record.is_continued_by(prefix);
                if continues {
                    self.record.push(prefix, self.line);
                }
                self.end_record()?;
                self.record.has_prefix = !prefix.is_empty() && !continues;
                self.record.push(&text[start..], self.line);
            }
            _ if self.record.text.is_empty() => {
                return Err(error(self.line, text, Wanted::DescribedLine));
            }
            _ => self.record.push(text, self.line),
        }
        Ok(())
    }

    /// Reads the pending record, which has several headers and partitions if lines were joined.
    pub(super) fn end_record(&mut self) -> Parsed<()> {
        let Record { text, lines, .. } = std::mem::take(&mut self.record);
        let mut names = field_names(&text).peekable();
        let mut fields = Fields::default();
        while let Some((field, start, end)) = names.next() {
            let (offset, line) = lines[lines.partition_point(|(offset, _)| *offset <= start) - 1];
            let is_header =
                fields.get(Field::Configs).or(fields.get(Field::PartitionCount)).is_some();
            let of_header = matches!(
                field,
                Field::TopicId | Field::PartitionCount | Field::ReplicationFactor | Field::Configs
            );
            let is_misplaced = match field {
                Field::TopicId | Field::MarkedForDeletion => false,
                _ if of_header => fields.get(Field::Partition).is_some(),
                _ => is_header,
            };
            if is_misplaced || fields.get(field).is_some() {
                return Err(error(line, &text[offset..], Wanted::DescribedLine));
            }
            if field == Field::Topic {
                fields.line = line;
            }
            let next = names.peek();
            let value = &text[end..next.map_or(text.len(), |(_, start, _)| *start)];
            let is_wrapped = lines.binary_search_by_key(&end, |(offset, _)| *offset).is_ok();
            if field == Field::PartitionCount && !is_wrapped && !value.starts_with([' ', '\t']) {
                self.add_hint(Hint::EarlyTool);
            }
            fields.values[field as usize] = Some(value.trim_ascii());
            fields.last = (field.name(), value.trim_ascii());
            if next.is_none_or(|(field, ..)| *field == Field::Topic) {
                self.add_fields(&fields)?;
                fields = Fields::default();
            }
        }
        Ok(())
    }

    fn add_fields(&mut self, fields: &Fields<'_>) -> Parsed<()> {
        self.paste.sources.insert("kafka-topics.sh");
        let index = self.topic(fields.require(Field::Topic)?, fields.line)?;
        if fields.get(Field::Configs).or(fields.get(Field::PartitionCount)).is_some() {
            self.begin_topic(index, fields.get(Field::TopicId), fields.line);
            let topic = &mut self.paste.topics[index];
            topic.partition_count = topic.partition_count.max(fields.count(Field::PartitionCount)?);
            topic.replication_factor = fields.count(Field::ReplicationFactor)?;
            if let Some(list) = fields.get(Field::Configs) {
                let command = &self.command;
                topic.lists_inherited |=
                    command.contains("kafka-topics") && command.contains("--bootstrap-server");
                self.header_settings(index, fields.line, configs::list(list));
            }
            self.add_hint(fields.get(Field::TopicId).map_or(Hint::NoTopicId, |_| Hint::TopicId));
            return Ok(());
        }
        let topic = &mut self.paste.topics[index];
        // The tools that print this column have no `--zookeeper`, which lists only a topic's own settings.
        topic.lists_inherited |=
            fields.get(Field::Elr).is_some() && topic.described.configs.is_some();
        let partition = fields.partition()?;
        let offline = fields.brokers(Field::Offline)?;
        for id in fields.brokers(Field::Observers)? {
            topic.observers.insert((partition.number, id));
            if !offline.contains(&id) {
                self.paste.inventory.add_broker(id, fields.line, BrokerFact::Running);
            }
        }
        if fields.get(Field::Leader) == Some("-1") {
            self.add_hint(Hint::EarlyTool);
        }
        if fields.get(Field::Elr) == Some("N/A") {
            self.add_hint(Hint::ElrUnsupported);
        }
        self.partition(index, partition, &offline, fields.line)?;
        fields.require(Field::Isr).map(drop)
    }
}

/// A header or a partition.
#[derive(Default)]
struct Fields<'a> {
    line: usize,
    values: [Option<&'a str>; FIELDS.len()],
    /// The name and value of the last field.
    last: (&'static str, &'a str),
}

impl<'a> Fields<'a> {
    fn get(&self, field: Field) -> Option<&'a str> {
        self.values[field as usize]
    }

    fn require(&self, field: Field) -> Parsed<&'a str> {
        self.get(field).ok_or_else(|| {
            let (last, value) = self.last;
            error(self.line, &format!("{last} {value}"), Wanted::Field(field.name()))
        })
    }

    fn count(&self, field: Field) -> Parsed<Option<u32>> {
        let parse = |value: &str| {
            value.parse().map_err(|_| error(self.line, value, Wanted::Number(field.name())))
        };
        self.get(field).map(parse).transpose()
    }

    fn brokers(&self, field: Field) -> Parsed<Vec<u32>> {
        let Some(value) = self.get(field).filter(|value| !value.is_empty()) else {
            return Ok(Vec::new());
        };
        broker_list(value.strip_prefix("N/A").unwrap_or(value))
            .ok_or_else(|| error(self.line, value, Wanted::Brokers(field.name())))
    }

    fn partition(&self) -> Parsed<DescribedPartition> {
        let number = self.require(Field::Partition)?;
        let number =
            number.parse().map_err(|_| error(self.line, number, Wanted::PartitionNumber))?;
        let leader = match self.require(Field::Leader)? {
            "none" | "-1" => None,
            id => Some(id.parse().map_err(|_| error(self.line, id, Wanted::Leader))?),
        };
        self.require(Field::Replicas)?;
        let last_known_elr = match self.get(Field::LastKnownElr).unwrap_or_default() {
            "-1" => Some(-1),
            value => match self.brokers(Field::LastKnownElr)?[..] {
                [] => None,
                [id] => Some(id.into()),
                _ => return Err(error(self.line, value, Wanted::LastKnownLeader)),
            },
        };
        // The tool always prints both columns, so without the second the first may be cut short.
        let elr = self.brokers(Field::Elr)?;
        let is_whole = self.get(Field::Elr).is_some_and(|elr| elr != "N/A")
            && self.get(Field::LastKnownElr).is_some();
        Ok(DescribedPartition {
            number,
            leader,
            replicas: self.brokers(Field::Replicas)?,
            isr: self.brokers(Field::Isr)?,
            adding: self.brokers(Field::AddingReplicas)?,
            removing: self.brokers(Field::RemovingReplicas)?,
            elr: (is_whole || !elr.is_empty()).then_some(elr),
            last_known_elr,
        })
    }
}

/// `1,2,3`, which a closing quote, a remark, a prompt or an unknown column may follow.
pub(super) fn broker_list(text: &str) -> Option<Vec<u32>> {
    let end = text
        .bytes()
        .position(|byte| !matches!(byte, b'0'..=b'9' | b',' | b' ' | b'\t'))
        .unwrap_or(text.len());
    let (list, rest) = text.split_at(end);
    let is_remark = rest.is_empty()
        || rest.starts_with(['"', '`', '<', '#', '('])
        || list.ends_with([' ', '\t'])
        || list.is_empty() && highwater_input::is_prompt(rest);
    match list.trim_ascii() {
        _ if !is_remark || rest.contains("Replicas") || rest.contains("Isr") => None,
        "" => Some(Vec::new()),
        list => list.split(',').map(|id| id.trim_ascii().parse().ok()).collect(),
    }
}
