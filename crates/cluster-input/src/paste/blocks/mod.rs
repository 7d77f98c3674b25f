//! Divides the inputs into typed blocks: checkpoints, definitions of clusters, consumer groups, logs, and the description of the topics.
//!
//! They can be separate inputs or parts of one paste. Each line is in a block, is noise, or is an error.

pub mod checkpoint;
pub mod compose;
mod error;
mod flood;
pub mod group;
mod input;
mod lines;
pub mod log;
mod properties;
mod quote;
mod racks;

use std::borrow::Cow;
use std::collections::BTreeMap;

use highwater_input::{cleaned, is_noise, strip_markup};

use super::inventory::ClusterFact;
use super::{Paste, count_line_breaks, harmless, has_topic_data, reader, with_topics};
use crate::described::{DescriptionError, Wanted};
use compose::Format;
use error::Parsed;
pub use error::{Expected, FileError, Problem};
pub use input::Input;
use lines::Line;
pub(super) use lines::arguments;
pub use lines::{excerpt, is_name};
use log::{Summary, Use};
pub use quote::{Quote, quote};

/// The largest total size of the inputs that contain such files, other than logs.
pub const MAX_BYTES: usize = 4 << 20;

/// Whether a text may have more than topics. A large description is not copied and searched line by line.
fn may_have_files(text: &str) -> bool {
    let text = text.trim_start_matches('\u{feff}');
    let has_marks = || checkpoint::has_path(text) || properties::has_keys(text);
    text.len() <= MAX_BYTES && (!has_topic_data(text) || has_marks()) || has_file_start(text)
}

fn has_file_start(text: &str) -> bool {
    group::has_header(text) || compose::has_keys(text) || checkpoint::has_first_line(text)
}

/// A part of the inputs. `input` is the name of the one that it is in.
pub enum Block<'a> {
    /// A Compose file, a Strimzi cluster, or every `server.properties`.
    Cluster {
        input: &'a str,
        file: compose::File,
    },
    /// The log lines of all inputs.
    Log(Box<log::Log>),
    Checkpoint(checkpoint::File),
    ConsumerGroup(group::Table),
    /// The output of `kafka-get-offsets.sh`: the offset of each topic and partition.
    Offsets(BTreeMap<(String, u32), u64>),
    /// A line that was not recognized, in inputs without topics.
    Skipped {
        input: &'a str,
        line: usize,
        text: String,
    },
    /// A file that can't be read. Nothing after it is read.
    Damaged {
        input: &'a str,
        error: FileError,
    },
    /// Everything else, if it describes topics or there is no other block. It comes last.
    Topics {
        /// Each input, with the lines of the other blocks left empty.
        texts: Vec<Cow<'a, str>>,
        /// Its line numbers run through all of `texts`.
        paste: Box<Result<Paste, DescriptionError>>,
    },
}

/// The blocks of all inputs.
#[must_use]
pub fn read<'a>(inputs: &[Input<'a>]) -> Vec<Block<'a>> {
    let mut summaries = Vec::new();
    for input in inputs {
        match Summary::of(input) {
            // A tool that fails leaves an empty file, but so does a search of a healthy log.
            Ok(Summary { bytes: 0, .. })
                if !input.name.is_empty() && !input.name.ends_with(".log") =>
            {
                return vec![Block::Damaged { input: input.name, error: Problem::Empty.at(0) }];
            }
            Ok(summary) => summaries.push(summary),
            Err(error) => return vec![Block::Damaged { input: input.name, error }],
        }
    }
    let blocks = read_with(inputs, &summaries, log::Context::of(&summaries));
    racks::check_output(&blocks, inputs).map_or(blocks, |damaged| vec![damaged])
}

fn read_with<'a>(
    inputs: &[Input<'a>],
    summaries: &[Summary],
    context: log::Context,
) -> Vec<Block<'a>> {
    let mut reader = Reader { log: log::Log::new(context, summaries), ..Reader::default() };
    let mut texts: Vec<Cow<'a, str>> = Vec::new();
    for (input, summary) in inputs.iter().zip(summaries) {
        match reader.read(input, summary) {
            Ok(rest) => {
                reader.lines += count_line_breaks(&rest) + 1;
                texts.push(rest);
            }
            Err(error) => {
                reader.blocks.push(Block::Damaged { input: input.name, error });
                return reader.blocks;
            }
        }
    }
    let Reader { mut blocks, mut skipped, mut log, properties, .. } = reader;
    blocks.extend(properties.map(|(input, file)| Block::Cluster { input, file }));
    if blocks.is_empty() && log.lines == 0 {
        // Of a larger input without a log, no line has been taken out.
        let all = inputs.iter().zip(summaries).zip(&mut texts);
        for ((input, _), text) in
            all.filter(|((_, summary), _)| summary.bytes <= MAX_BYTES || context.has_log(summary))
        {
            match input.text() {
                Ok(whole) => *text = whole,
                Err(error) => return vec![Block::Damaged { input: input.name, error }],
            }
        }
    }
    let (other_lines, log_ages) = (log.finish(), log.ages.clone());
    blocks.extend(log.is_explained().then(|| Block::Log(Box::new(log))));
    let mut paste = reader::Reader::read(&texts, other_lines).and_then(|mut read| {
        read.paste.log_ages = log_ages;
        let empty = inputs
            .iter()
            .zip(summaries)
            .filter(|(input, it)| it.bytes == 0 && !input.name.is_empty());
        read.paste.empty_inputs = empty.map(|(input, _)| input.name.to_owned()).collect();
        let mut lines = 0;
        for ((input, summary), text) in inputs.iter().zip(summaries).zip(&texts) {
            if summary.is_server_log && summary.has_log_format {
                read.paste.inventory.add_cluster(lines + 1, ClusterFact::ServerLog);
            }
            read.paste.inputs.push((input.name.to_owned(), lines));
            lines += count_line_breaks(text) + 1;
        }
        let count = blocks.len();
        // Described partitions show the real brokers.
        if read.paste.topics.iter().all(|topic| topic.described.partitions.is_empty()) {
            let input = if let [only] = inputs { only.name } else { "" };
            blocks.extend(read.strimzi.files().map(|file| Block::Cluster { input, file }));
        }
        blocks.extend((!read.offsets.is_empty()).then_some(Block::Offsets(read.offsets)));
        if blocks.len() > count {
            let unread =
                read.paste.skipped.iter().filter(|it| it.reason != super::SkipReason::Noise);
            skipped = unread
                .map(|it| Block::Skipped { input: "", line: it.line, text: it.text.clone() })
                .collect();
        }
        with_topics(read.paste)
    });
    if let Some(actual) =
        paste.as_ref().ok().map(|it| context.beside(it)).filter(|it| *it != context)
    {
        return read_with(inputs, summaries, actual);
    }
    if let Err(DescriptionError {
        wanted: wanted @ (Wanted::DescribedLine | Wanted::Topics), ..
    }) = &mut paste
        && !texts.iter().any(|text| has_topic_data(text))
    {
        // A log lacks a known message, not a known format.
        let has_log = summaries.iter().any(|it| it.has_log_format);
        let has_unknown_line = *wanted == Wanted::DescribedLine && !has_log;
        *wanted = if has_unknown_line { Wanted::KnownFormat } else { Wanted::KnownContent };
    }
    // Beside a file, lines that can't be read are only listed, unless they are damaged topics or too many to list.
    let is_description =
        |text: &Cow<'_, str>| text.trim().len() > MAX_BYTES || has_topic_data(text);
    if paste.is_ok() || blocks.is_empty() || texts.iter().any(is_description) {
        blocks.push(Block::Topics { texts, paste: Box::new(paste) });
    } else {
        blocks.extend(skipped);
    }
    blocks
}

#[derive(Default)]
struct Reader<'a> {
    blocks: Vec<Block<'a>>,
    skipped: Vec<Block<'a>>,
    log: log::Log,
    /// With the name of the first input that has one.
    properties: Option<(&'a str, compose::File)>,
    /// The size of `blocks` in the inputs.
    bytes: usize,
    /// The number of lines in the inputs that have been read.
    lines: usize,
}

impl<'a> Reader<'a> {
    /// Returns the text with the lines that were read left empty.
    fn read(&mut self, input: &Input<'a>, summary: &Summary) -> Parsed<Cow<'a, str>> {
        let has_log = self.log.context.has_log(summary);
        if has_log && summary.bytes > highwater_input::MAX_BYTES {
            // The reader of topics refuses it, and names the limit.
            return input.text();
        }
        if has_log && summary.bytes > MAX_BYTES {
            return self.stream_log(input, summary).map(Cow::from);
        }
        let text = input.text()?;
        if has_log || may_have_files(&text) {
            self.read_whole(input.name, &text, summary).map(Cow::from)
        } else {
            Ok(text)
        }
    }

    /// The readers of other files need all lines at once, so those are refused here.
    fn stream_log(&mut self, input: &Input<'a>, summary: &Summary) -> Parsed<String> {
        let mut log = log::Reader::new(&mut self.log, input.name, summary, self.lines);
        let (mut remainder, mut number) = (String::new(), 0);
        input.for_each_chunk(&mut |chunk| {
            for raw in chunk.lines().flat_map(|it| it.split('\r')) {
                number += 1;
                let cleaned = cleaned(raw);
                if Line::new(number, &strip_markup(&cleaned))
                    .is_some_and(|it| log.read(&it) != Use::Log)
                {
                    remainder.push_str(raw);
                }
                remainder.push('\n');
            }
            Ok(())
        })?;
        // A broker logs its settings with spaces around the sign.
        let has_properties =
            remainder.lines().any(|line| !line.contains(" =") && properties::has_keys(line));
        if has_properties || has_file_start(&remainder) {
            Err(Problem::TooLarge.at(0))
        } else {
            Ok(remainder)
        }
    }

    fn read_whole(&mut self, input: &'a str, text: &str, summary: &Summary) -> Parsed<String> {
        if text.len() > MAX_BYTES {
            return Err(Problem::TooLarge.at(0));
        }
        let cleaned: String = cleaned(text).split_inclusive('\n').map(strip_markup).collect();
        let lines = Line::all(&cleaned);
        let mut compose = compose::Finder::default();
        let mut properties = properties::Finder::default();

        let mut log = log::Reader::new(&mut self.log, input, summary, self.lines);
        let mut checkpoints = checkpoint::Reader::new(input, has_topic_data(&cleaned));
        let mut groups = group::Reader::default();
        let mut remainder = vec![""; cleaned.split('\n').count()];
        // Lines that may say whose checkpoint follows.
        let mut labels = Vec::new();
        let mut rest = &lines[..];
        while let Some(line) = rest.first() {
            let length = if log.is_cut_off(line) {
                log.read(line);
                rest = &rest[1..];
                continue;
            } else if let Some(document) = compose.find(rest) {
                let file = compose::File::read(&document)?;
                file.services.iter().try_for_each(racks::check)?;
                self.blocks.push(Block::Cluster { input, file });
                document.length
            } else if !log.is_listing_settings(line)
                && let Some((service, length)) = properties.find(rest, input)
            {
                racks::check(&service)?;
                let new =
                    || (input, compose::File::new(Format::Properties, line.number, Vec::new()));
                let services = &mut self.properties.get_or_insert_with(new).1.services;
                services.push(service);
                if services.len() > compose::MAX_SERVICES {
                    return Err(Problem::TooManyServices.at(line.number));
                }
                length
            } else if let Some(length) = groups.read(rest)? {
                length
            } else if let Some((file, length)) = checkpoints.read(rest)? {
                self.blocks.push(Block::Checkpoint(file));
                labels.retain(|label: &&Line<'_>| harmless::may_be_logged(label.text));
                length
            } else {
                match log.read(line) {
                    Use::Log => {}
                    Use::Shared => remainder[line.number - 1] = line.raw,
                    Use::Other if checkpoints.note_source(line.text) => labels.push(line),
                    Use::Other => {
                        remainder[line.number - 1] = line.raw;
                        self.skipped.extend(skipped(input, line));
                    }
                }
                rest = &rest[1..];
                continue;
            };
            self.bytes += rest[..length].iter().map(|line| line.raw.len()).sum::<usize>();
            rest = &rest[length..];
        }
        for line in labels {
            remainder[line.number - 1] = line.raw;
        }
        self.blocks.extend(groups.finish()?.into_iter().map(Block::ConsumerGroup));
        if self.bytes > MAX_BYTES { Err(Problem::TooLarge.at(0)) } else { Ok(remainder.join("\n")) }
    }
}

/// A line that is worth listing as not read.
fn skipped<'a>(input: &'a str, line: &Line<'_>) -> Option<Block<'a>> {
    let is_listed = line.text.contains("ERROR")
        || !(is_noise(line.text) || ["", "---", "EOF"].contains(&line.text));
    is_listed.then(|| Block::Skipped { input, line: line.number, text: quote(line.text) })
}
