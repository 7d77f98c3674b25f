//! Finds the checkpoints in a paste, where they can have annotations, log lines in between, and no header.
//!
//! [`highwater_kafka_output::checkpoint`] describes the format and parses the entries.

mod source;

use std::collections::{BTreeMap, VecDeque};

use highwater_input::{is_log, is_noise, is_prompt};
use highwater_kafka_output::checkpoint::Entry;

use super::error::{Expected, Parsed, Problem};
use super::lines::{Line, excerpt, is_name};
use crate::paste::gaps::is_table_heading;
use crate::paste::has_topic_data;
pub use source::{CLEANER, EPOCHS, HIGH_WATERMARKS, LOG_STARTS, RECOVERY_POINTS, Source};

/// Comparing two files takes quadratic time.
pub const MAX_EPOCHS: usize = 2_000;
pub const MAX_FILES: usize = 1_000;

/// At most one of `epochs` and `offsets` has entries.
#[derive(Default)]
pub struct File {
    pub source: Source,
    pub has_header: bool,
    /// Each epoch and its start offset.
    pub epochs: Vec<(u32, u64)>,
    /// By topic and partition.
    pub offsets: BTreeMap<(String, u32), u64>,
}

impl File {
    #[must_use]
    pub fn is_epochs(&self) -> bool {
        !self.epochs.is_empty() || self.offsets.is_empty() && self.source.offset_file().is_none()
    }

    fn add(&mut self, line: &Line<'_>) -> Parsed<()> {
        match entry(line) {
            Some(Entry::Epoch(epoch, start)) if self.offsets.is_empty() => {
                if self.epochs.last().is_some_and(|last| epoch <= last.0 || start < last.1) {
                    return Err(line.expected(Expected::IncreasingEpoch));
                }
                self.epochs.push((epoch, start));
            }
            Some(Entry::Offset(topic, partition, offset)) if self.epochs.is_empty() => {
                if *self.offsets.entry((topic.into(), partition)).or_insert(offset) != offset {
                    return Err(line.expected(Expected::PartitionOnce));
                }
            }
            _ => return Err(line.expected(Expected::Entry)),
        }
        Ok(())
    }
}

pub(crate) struct Reader<'a> {
    source: Source,
    /// The files that the last command names and that have not appeared yet.
    paths: VecDeque<&'a str>,
    broker: Option<&'a str>,
    /// Wrapped topic descriptions and typed racks have lines of numbers too.
    beside_topics: bool,
    /// Whether the lines are rows of a table of partitions, whose first columns look like entries.
    in_table: bool,
    files: usize,
}

impl<'a> Reader<'a> {
    pub(crate) fn new(name: &'a str, beside_topics: bool) -> Self {
        let paths = source::paths(name).first().map(|_| name).into_iter().collect();
        Reader {
            source: Source::of_input(name),
            paths,
            broker: None,
            beside_topics,
            in_table: false,
            files: 0,
        }
    }

    /// Remembers what a line says about the next file, and returns whether it has no other use.
    pub(crate) fn note_source(&mut self, line: &'a str) -> bool {
        if is_log(line) || has_topic_data(line) {
            return false;
        }
        let (paths, broker) = (source::paths(line), source::broker(line));
        self.in_table =
            is_table_heading(line) || self.in_table && paths.is_empty() && !is_noise(line);
        if line.contains("No such file") || line.contains("Permission denied") {
            self.paths.retain(|path| !line.contains(path));
            return false;
        }
        self.broker = broker.or(self.broker);
        let is_source = !paths.is_empty() || broker.is_some();
        if !paths.is_empty() || is_prompt(line) && line.contains(" cat ") {
            self.source.read_prompt(line);
            let mut arguments = line.split(' ').skip_while(|word| *word != "cat").skip(1);
            self.source.path = excerpt(arguments.find(|it| !it.starts_with('-')).unwrap_or(""));
            self.paths = paths.into_iter().take(MAX_FILES).collect();
        }
        is_source && !self.beside_topics
    }

    /// The file that begins at the first line, and its number of lines.
    pub(crate) fn read(&mut self, lines: &[Line<'_>]) -> Parsed<Option<(File, usize)>> {
        if number(&lines[0]).is_none() && (self.in_table || !resembles_entry(&lines[0])) {
            return Ok(None);
        }
        let data = lines
            .iter()
            .filter(|line| number(line).is_some() || entry(line).is_some() || !is_log(line.text));
        let head: Vec<_> = data.clone().take(3).collect();
        let is_entry = |index| head.get(index).copied().and_then(entry).is_some();
        let [version, count] = [0, 1].map(|index| head.get(index).copied().and_then(number));
        let is_named = !self.paths.is_empty();
        let is_likely = is_named || !self.beside_topics;
        let count = match (version, count) {
            (Some(0), Some(count)) if is_likely || is_entry(2) => Some(count),
            (Some(version), _) if is_likely && (is_entry(1) || is_entry(2)) => {
                let line = head[usize::from(version == 0)];
                return Err(line.expected(Expected::Header));
            }
            (None, _) if is_named && is_entry(0) || is_likely && is_entry(1) => None,
            _ => return Ok(None),
        };

        let mut file =
            File { source: self.next_source(), has_header: count.is_some(), ..File::default() };
        let (mut last, mut found) = (head[usize::from(file.has_header)], 0);
        for line in data.skip(if file.has_header { 2 } else { 0 }) {
            let is_due = count.map_or_else(|| resembles_entry(line), |count| found < count);
            if entry(line).is_none() && (!is_due || is_noise(line.text)) {
                break;
            }
            file.add(line)?;
            (last, found) = (line, found + 1);
        }
        if let Some(count) = count.filter(|count| *count != found) {
            return Err(Problem::WrongCount { announced: count, found }.at(head[1].number));
        }
        if file.epochs.len() > MAX_EPOCHS || self.files > MAX_FILES {
            return Err(Problem::TooManyCheckpoints.at(head[0].number));
        }
        Ok(Some((file, lines.partition_point(|line| line.number <= last.number))))
    }

    /// A loop prints several files after one command, so the last path stays.
    fn next_source(&mut self) -> Source {
        self.files += 1;
        self.source.broker = self.broker.take().unwrap_or("").into();
        if let Some(path) = self.paths.pop_front() {
            self.source.path = path.into();
        }
        self.source.clone()
    }
}

/// Whether a text may name a checkpoint file.
pub(super) fn has_path(text: &str) -> bool {
    text.contains("-checkpoint")
}

/// Whether a text has a line with the version 0 or the epoch 0. A table's row about node 0 is neither.
pub(super) fn has_first_line(text: &str) -> bool {
    (1..)
        .zip(text.lines())
        .filter(|(_, raw)| {
            raw.trim_start().starts_with('0') && raw.split_whitespace().next() == Some("0")
        })
        .filter_map(|(number, raw)| Line::new(number, raw))
        .any(|line| number(&line).is_some() || entry(&line).is_some())
}

/// The words between a bullet and an annotation, which begins with a symbol or in another script.
fn fields<'a>(line: &Line<'a>) -> Vec<&'a str> {
    let text = line.text.strip_prefix("- ").unwrap_or(line.text);
    let words = text.split("//").next().unwrap_or("").split_whitespace();
    let is_field = |word: &&str| {
        // `[1 2 3]` is a list of brokers.
        word.trim_start_matches(['-', '.', '_']).starts_with(|c: char| c.is_ascii_alphanumeric())
            || word
                .strip_prefix('[')
                .is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
    };
    words.take_while(is_field).take(5).collect()
}

fn number(line: &Line<'_>) -> Option<u64> {
    if let [word] = fields(line)[..] { word.parse().ok() } else { None }
}

fn entry<'a>(line: &Line<'a>) -> Option<Entry<'a>> {
    Entry::parse(&fields(line)).filter(|entry| match entry {
        Entry::Epoch(..) => true,
        Entry::Offset(topic, ..) => is_name(topic),
    })
}

fn resembles_entry(line: &Line<'_>) -> bool {
    let fields = fields(line);
    (2..=4).contains(&fields.len())
        && fields.iter().any(|word| word.parse::<u64>().is_ok())
        && source::broker(line.text).is_none()
        && (entry(line).is_some() || !is_noise(line.text))
}
