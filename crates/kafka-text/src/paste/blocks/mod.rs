//! Divides the inputs into typed blocks: checkpoints, Docker Compose files, consumer groups, and the description of the topics.
//!
//! They can be separate inputs or parts of one paste. Each line is in a block, is noise, or is an error.

pub mod checkpoint;
pub mod compose;
mod error;
pub mod group;
mod lines;

use std::borrow::Cow;

use highwater_input::{clean, is_noise, strip_markup};

use super::{Paste, has_topic_data};
use crate::described::DescriptionError;
use error::Parsed;
pub use error::{Expected, FileError, Problem};
use lines::Line;
pub use lines::{excerpt, is_name};

/// The largest total size of the inputs that contain such files.
pub const MAX_BYTES: usize = 4 << 20;

/// A file or a paste.
#[derive(Clone, Copy, Debug)]
pub struct Input<'a> {
    name: &'a str,
    text: &'a str,
}

impl<'a> Input<'a> {
    /// The name is a path, or empty for a paste.
    #[must_use]
    pub fn new(name: &'a str, text: &'a str) -> Self {
        Input { name, text }
    }

    /// Whether it may have more than topics. A large description is not copied and searched line by line.
    fn may_have_files(&self) -> bool {
        let text = self.text.trim_start_matches('\u{feff}');
        text.len() <= MAX_BYTES && (!has_topic_data(text) || checkpoint::has_path(text))
            || group::has_header(text)
            || compose::has_keys(text)
            || checkpoint::has_first_line(text)
    }
}

/// A part of the inputs. `input` is the name of the one that it is in.
pub enum Block<'a> {
    Compose {
        input: &'a str,
        file: compose::File,
    },
    Checkpoint(checkpoint::File),
    ConsumerGroup(group::Table),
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
    let mut reader = Reader::default();
    let mut texts: Vec<Cow<'a, str>> = Vec::new();
    for input in inputs {
        match input.may_have_files().then(|| reader.read(input)) {
            None => texts.push(input.text.into()),
            Some(Ok(rest)) => texts.push(rest.into()),
            Some(Err(error)) => {
                reader.blocks.push(Block::Damaged { input: input.name, error });
                return reader.blocks;
            }
        }
    }
    let Reader { mut blocks, skipped, .. } = reader;
    if blocks.is_empty() {
        texts = inputs.iter().map(|input| input.text.into()).collect();
    }
    let paste = super::read(&texts.join("\n"));
    // Beside a file, lines that can't be read are only listed, unless they are damaged topics or too many to list.
    let is_description = |text: &Cow<'_, str>| text.len() > MAX_BYTES || has_topic_data(text);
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
    /// The size of `blocks` in the inputs.
    bytes: usize,
}

impl<'a> Reader<'a> {
    /// Returns the text with the lines that were read left empty.
    fn read(&mut self, input: &Input<'a>) -> Parsed<String> {
        if input.text.len() > MAX_BYTES {
            return Err(Problem::TooLarge.at(0));
        }
        let cleaned: String = clean(input.text).split_inclusive('\n').map(strip_markup).collect();
        let lines = Line::all(&cleaned);
        let mut compose = compose::Finder::default();
        let mut checkpoints = checkpoint::Reader::new(input.name, has_topic_data(&cleaned));
        let mut groups = group::Reader::default();
        let mut remainder = vec![""; cleaned.split('\n').count()];
        let mut rest = &lines[..];
        while let Some(line) = rest.first() {
            let length = if let Some(document) = compose.find(rest) {
                let file = compose::File::read(&document)?;
                self.blocks.push(Block::Compose { input: input.name, file });
                document.length
            } else if let Some(length) = groups.read(rest)? {
                length
            } else if let Some((file, length)) = checkpoints.read(rest)? {
                self.blocks.push(Block::Checkpoint(file));
                length
            } else {
                if !checkpoints.note_source(line.text) {
                    remainder[line.number - 1] = line.raw;
                    self.skip(input.name, line);
                }
                rest = &rest[1..];
                continue;
            };
            self.bytes += rest[..length].iter().map(|line| line.raw.len()).sum::<usize>();
            rest = &rest[length..];
        }
        self.blocks.extend(groups.finish()?.into_iter().map(Block::ConsumerGroup));
        if self.bytes > MAX_BYTES { Err(Problem::TooLarge.at(0)) } else { Ok(remainder.join("\n")) }
    }

    fn skip(&mut self, input: &'a str, line: &Line<'_>) {
        let is_error = line.text.contains("ERROR");
        if is_error || !(is_noise(line.text) || ["", "---", "EOF"].contains(&line.text)) {
            self.skipped.push(Block::Skipped {
                input,
                line: line.number,
                text: excerpt(line.text),
            });
        }
    }
}
