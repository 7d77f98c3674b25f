//! The result, in the reader's language.

use std::fmt;

use highwater_messages::{Label, Lang, files as text};
use highwater_scenario::library;
use serde::{Deserialize, Serialize};

use crate::ranking::Harm;

/// What the inputs say.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Explanation {
    /// The worst comes first.
    pub sections: Vec<Section>,
    /// A sentence about the lines that were not recognized.
    pub skipped: Option<String>,
}

/// One cluster, one group, or the checkpoint files that can be compared.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Section {
    /// What was read.
    pub kind: Kind,
    /// The name of the file or tool, with the partition or group.
    pub source: String,
    /// The main result.
    pub headline: String,
    /// How bad the worst finding is.
    #[serde(default)]
    pub harm: Harm,
    /// The logs to draw, most important first.
    pub bars: Vec<Bar>,
    /// How to read the bars.
    pub legend: String,
    /// The nodes to draw.
    pub nodes: Vec<NodeCard>,
    /// What a log reports, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub timeline: Vec<String>,
    /// What follows from the input.
    pub findings: Vec<Finding>,
    /// What was assumed or not read.
    pub assumptions: Vec<String>,
    /// What such a file does and doesn't say.
    pub background: Vec<String>,
    /// A scenario for the playground.
    pub scenario: Option<String>,
    /// Scenarios of the library.
    pub related: Vec<Link>,
}

/// The kinds of input.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Kind {
    /// A Docker Compose file.
    Compose,
    /// `leader-epoch-checkpoint`.
    Epochs,
    /// `replication-offset-checkpoint`, or another file of that format.
    Offsets,
    /// `kafka-consumer-groups.sh --describe`.
    ConsumerGroup,
    /// Strimzi's `Kafka` and `KafkaNodePool`.
    Strimzi,
    /// `server.properties`.
    ServerProperties,
    /// The logs of brokers, controllers and clients, or their messages about one partition.
    Log,
}

/// A log. Positions are percentages of the drawing's width.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Bar {
    /// The replica or partition.
    pub name: String,
    /// The bar in words.
    pub description: String,
    /// Its parts.
    pub segments: Vec<Segment>,
    /// The position of the divergence, the checkpoint or the committed offset.
    pub mark: Option<u8>,
}

/// A range of offsets.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Segment {
    /// Its left edge.
    pub from: u8,
    /// Its right edge.
    pub to: u8,
    /// What it stands for.
    pub fill: Fill,
    /// Its first offset, where that is shown.
    pub start: Option<String>,
}

/// What a segment stands for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fill {
    /// The records of an epoch that has ended.
    Epoch(u32),
    /// The latest epoch, which may have no records.
    LatestEpoch(u32),
    /// Offsets below a checkpoint or a committed offset.
    Below,
    /// A group's lag.
    Lag,
    /// Offsets that the input says nothing about.
    Unknown,
}

/// A container.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct NodeCard {
    /// Its service.
    pub name: String,
    /// Its roles, id and rack.
    pub details: Vec<String>,
    /// Whether it is a broker.
    pub broker: bool,
}

/// A statement about the input.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Finding {
    /// The sentences.
    pub text: String,
    /// Whether it needs attention.
    pub warning: bool,
}

/// A scenario of the library.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Link {
    /// Its name.
    pub slug: String,
    /// Its title.
    pub title: String,
}

/// An input is damaged or too large.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Error {
    /// The name of the input.
    pub file: String,
    /// The line, from 1; 0 for the whole input.
    pub line: usize,
    /// The line and the cause.
    pub message: String,
}

pub(crate) type Parsed<T> = Result<T, Error>;

impl Error {
    pub(crate) fn new(line: usize, message: String) -> Error {
        Error { file: String::new(), line, message }
    }

    pub(crate) fn located(self, file: &str, lang: Lang) -> Error {
        let Error { line, message, .. } = self;
        let message = if line == 0 { message } else { text::at_line(lang, line, message) };
        Error { file: file.into(), line, message }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let separator = if self.file.is_empty() { "" } else { ": " };
        write!(f, "{}{separator}{}", self.file, self.message)
    }
}

impl std::error::Error for Error {}

impl Section {
    /// How many bars are shown until the reader asks for all.
    pub const BARS_SHOWN: usize = 12;

    pub(crate) fn new(kind: Kind, source: String, related: &[&str], lang: Lang) -> Section {
        Section {
            kind,
            source,
            headline: String::new(),
            harm: Harm::None,
            bars: Vec::new(),
            legend: String::new(),
            nodes: Vec::new(),
            timeline: Vec::new(),
            findings: Vec::new(),
            assumptions: Vec::new(),
            background: Vec::new(),
            scenario: None,
            related: links(related, lang).collect(),
        }
    }

    /// The worst finding in words. The headline of a cluster only describes it, unless something can't work.
    #[must_use]
    pub fn worst_finding(&self) -> &str {
        let is_headline = self.kind == Kind::Log || self.harm >= Harm::Outage;
        let warning = self.findings.first().filter(|finding| finding.warning && !is_headline);
        warning.map_or(&self.headline, |finding| &finding.text)
    }

    /// Adds a scenario after the others.
    pub(crate) fn relate(&mut self, slug: &str, lang: Lang) {
        if self.related.iter().all(|link| link.slug != slug) {
            self.related.extend(links(&[slug], lang));
        }
    }

    pub(crate) fn note(&mut self, text: String) {
        self.findings.push(Finding { text, warning: false });
    }

    pub(crate) fn warn(&mut self, text: String) {
        self.add(Harm::Degraded, text);
    }

    /// Adds a warning, which comes first if it is the worst so far.
    pub(crate) fn add(&mut self, harm: Harm, text: String) {
        let warnings = self.findings.iter().take_while(|finding| finding.warning).count();
        let index = if harm > self.harm { 0 } else { warnings };
        self.findings.insert(index, Finding { text, warning: true });
        self.harm = self.harm.max(harm);
    }
}

/// In the order of the library.
fn links(slugs: &[&str], lang: Lang) -> impl Iterator<Item = Link> {
    let titles = library::slugs().zip(Label::LibraryTitles.text(lang).split(" | "));
    titles
        .filter(|(slug, _)| slugs.contains(slug))
        .map(|(slug, title)| Link { slug: slug.into(), title: title.into() })
}

impl Segment {
    pub(crate) fn new(from: u8, to: u8, fill: Fill) -> Segment {
        Segment { from, to, fill, start: None }
    }
}

/// `value` as a part of `width`, rounded up so that only zero is invisible.
pub(crate) fn scale(value: u64, max: u64, width: u8) -> u8 {
    (u128::from(value) * u128::from(width)).div_ceil(max.max(1).into()) as u8
}

/// The first few items, and the number of the others.
pub(crate) fn list(items: impl IntoIterator<Item = impl ToString>, lang: Lang) -> String {
    let mut items = items.into_iter();
    let first = items.by_ref().take(6).map(|item| item.to_string()).collect::<Vec<_>>().join(", ");
    match items.count() {
        0 => first,
        more => text::and_more(lang, first, more),
    }
}
