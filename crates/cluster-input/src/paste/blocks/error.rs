//! Why a checkpoint, a Docker Compose file or a consumer group's table can't be read.

/// A file is damaged or too large.
#[derive(Debug)]
pub struct FileError {
    /// From 1; 0 for the whole input.
    pub line: usize,
    pub problem: Problem,
}

#[derive(Debug)]
pub enum Problem {
    /// What the line should be, and its beginning.
    Expected(Expected, String),
    /// A checkpoint has more or fewer entries than its header says.
    WrongCount {
        announced: u64,
        found: u64,
    },
    /// There are too many checkpoints, or one has too many epochs.
    TooManyCheckpoints,
    /// A consumer group's table has only a header.
    NoRows,
    /// The message of the YAML parser.
    InvalidYaml(String),
    /// A service is not under `services`.
    StrayService,
    TooManyServices,
    /// An environment variable is neither `NAME: value` nor `- NAME=value`.
    InvalidVariable,
    TooLarge,
    /// Too many lines are in no known format.
    TooManySkipped,
    Compressed,
    Empty,
    /// The file begins like UTF-16, but has no byte order mark.
    NoByteOrderMark,
    /// The name of a rack has bytes that can't be decoded.
    RackNotUtf8,
    /// The file became shorter while it was read, as when a log is rotated.
    Truncated,
    /// The message of the operating system.
    Unreadable(String),
}

#[derive(Clone, Copy, Debug)]
pub enum Expected {
    /// A checkpoint's version and number of entries.
    Header,
    /// An entry of the same kind as those before it.
    Entry,
    /// A higher epoch than on the previous line, and no lower offset.
    IncreasingEpoch,
    /// One offset for each partition.
    PartitionOnce,
    /// One whole row of a consumer group's table.
    Row,
    /// A header with the columns that are needed.
    Columns,
}

pub(crate) type Parsed<T> = Result<T, FileError>;

impl Problem {
    pub(crate) fn at(self, line: usize) -> FileError {
        FileError { line, problem: self }
    }
}
