//! The kinds of value that a statement can expect.

use std::fmt;

/// A kind of thing that can stand in a scenario.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// Nothing more on this line.
    EndOfLine,
    /// A name of small letters, digits and hyphens.
    Slug,
    /// The name of a rack.
    Rack,
    /// The name of a broker.
    BrokerName,
    /// A replication rate.
    Throttle,
    /// A text in double quotes.
    Text,
    /// A topic's name: letters, digits, `.`, `_` and `-`.
    TopicName,
    /// A record's name: a letter, then letters, digits, `_` and `-`.
    RecordName,
    /// A whole number in a range.
    Number {
        /// The least.
        least: u32,
        /// The most.
        most: u32,
    },
    /// A time such as `500ms`, `30s` or `2min`.
    Duration,
    /// A broker's number.
    Broker,
    /// A partition such as `orders-0`.
    Partition,
    /// Brokers' numbers with commas between them.
    Brokers,
    /// A generation, `hw+`, `..kip279`, or several with commas.
    Generations,
    /// How many records: `x100`.
    Count,
    /// A line of the epoch checkpoint: `5:0`.
    EpochStart,
    /// A record with its epoch: `m0/5`.
    RecordInEpoch,
    /// A backslash, a double quote or `n` after a backslash.
    Escape,
    /// A number of bytes with its unit.
    #[doc(hidden)]
    Size,
    /// Bytes per second with their unit.
    #[doc(hidden)]
    Speed,
    /// A whole number from this one to the largest of 64 bits.
    #[doc(hidden)]
    Long(i64),
    /// A duration of at most so many days.
    #[doc(hidden)]
    Days(u32),
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Kind::EndOfLine => "the end of the line",
            Kind::Rack => "a rack name of up to 40 letters, digits and . _ - /",
            Kind::BrokerName => "a name for each broker, of up to 20 letters, digits and . _ -",
            Kind::Throttle => "1 to 1000 records per second or minute, as 5/s or 6/min",
            Kind::Size => "a size with its unit, such as 500GB or 1GiB, up to 1000TB",
            Kind::Speed => {
                "bytes per second with their unit, such as 500kB/s or 2MiB/s, up to 10GB/s"
            }
            Kind::Slug => "a name of lowercase letters, digits and hyphens",
            Kind::Text => "a text in double quotes",
            Kind::TopicName => "a topic name",
            Kind::RecordName => "a record name",
            Kind::Number { least, most } => return write!(f, "a number from {least} to {most}"),
            Kind::Long(least) => return write!(f, "a number from {least} to {}", i64::MAX),
            Kind::Days(most) => return write!(f, "a duration of up to {most}d"),
            Kind::Duration => "a duration such as 500ms, 30s, 2min or 1h",
            Kind::Broker => "a broker id",
            Kind::Partition => "a partition such as orders-0",
            Kind::Brokers => "comma-separated broker ids",
            Kind::Generations => "generations such as hw, kip101+ or ..kip279",
            Kind::Count => "a count such as x100",
            Kind::EpochStart => "an epoch with its first offset such as 5:0",
            Kind::RecordInEpoch => "a record with its epoch such as m0/5",
            Kind::Escape => "one of \\\\ \\\" \\n",
        })
    }
}
