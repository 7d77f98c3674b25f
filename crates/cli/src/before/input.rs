//! Opens a file or stdin, so that it can be read more than once without being kept in memory.

use std::fs::File;
use std::io::{self, ErrorKind, Read, Seek};

use highwater_input::MAX_BYTES;
use highwater_input::stream::{Source, Visit, read_chunks, read_to_string};
use highwater_scenario::near::similar;

use super::args::QUESTIONS;
use crate::outcome::CommandResult;

/// A smaller input is kept in memory, so that a thousand checkpoints need no file descriptors.
const SMALL_BYTES: u64 = 1 << 20;

/// A file as it was when it was opened. A broker may still append to it.
#[derive(Debug)]
struct OpenFile {
    file: File,
    size: u64,
}

impl Source for OpenFile {
    fn size(&self) -> usize {
        self.size.try_into().unwrap_or(usize::MAX)
    }

    fn for_each_chunk(&self, visit: Visit<'_>) -> io::Result<()> {
        (&self.file).rewind()?;
        read_chunks(&mut &self.file, self.size(), visit)
    }
}

/// Opens files, and stdin for `-`. The limit applies to all of them together.
pub(crate) fn open_all<'a>(
    names: impl Iterator<Item = &'a String>,
) -> Result<Vec<Box<dyn Source>>, CommandResult> {
    let (mut sources, mut bytes) = (Vec::new(), 0);
    for name in names {
        let source = open(name)?;
        bytes += source.size();
        if bytes > MAX_BYTES {
            let message = format!(
                "{name}: the files together are larger than {} MiB, the limit for an input",
                MAX_BYTES >> 20
            );
            return Err(CommandResult::bad_input(message));
        }
        sources.push(source);
    }
    Ok(sources)
}

fn open(name: &str) -> Result<Box<dyn Source>, CommandResult> {
    let cause = match if name == "-" { copy(io::stdin()) } else { open_path(name) } {
        Ok(source) if source.size() <= MAX_BYTES => return Ok(source),
        Ok(_) => format!("larger than {} MiB, the limit for an input", MAX_BYTES >> 20),
        Err(error)
            if error.kind() == ErrorKind::NotFound
                && let [question, ..] = similar(name, QUESTIONS)[..] =>
        {
            format!(
                "{error}. To ask a question, begin with `highwater before {question}` and put the options after it"
            )
        }
        Err(error) if error.kind() == ErrorKind::NotFound && name.parse::<u32>().is_ok() => {
            format!("{error}. A question takes one node id; name nodes that are down with `--down`")
        }
        Err(error) => error.to_string(),
    };
    Err(CommandResult::bad_input(format!("{name}: {cause}")))
}

/// The whole text of such a file.
pub(crate) fn read(name: &str) -> Result<String, CommandResult> {
    read_to_string(&*open(name)?)
        .map_err(|error| CommandResult::bad_input(format!("{name}: {error}")))
}

fn open_path(path: &str) -> io::Result<Box<dyn Source>> {
    let file = File::open(path)?;
    let metadata = file.metadata()?;
    if metadata.is_file() && metadata.len() >= SMALL_BYTES {
        return Ok(Box::new(OpenFile { file, size: metadata.len() }));
    }
    copy(file)
}

/// A pipe can be read only once. A large one is copied to a file without a name, unless the file system is read-only.
fn copy(reader: impl Read) -> io::Result<Box<dyn Source>> {
    let (mut reader, mut bytes) = (reader.take(MAX_BYTES as u64 + 1), Vec::new());
    if (reader.by_ref().take(SMALL_BYTES).read_to_end(&mut bytes)? as u64) < SMALL_BYTES {
        return Ok(Box::new(bytes));
    }
    let Ok(mut file) = tempfile::tempfile() else {
        reader.read_to_end(&mut bytes)?;
        return Ok(Box::new(bytes));
    };
    let size = io::copy(&mut bytes.chain(reader), &mut file).map_err(|error| {
        io::Error::other(format!("not copied to {}: {error}", std::env::temp_dir().display()))
    })?;
    Ok(Box::new(OpenFile { file, size }))
}
