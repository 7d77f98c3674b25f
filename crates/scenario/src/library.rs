//! The scenarios that come with the project: files of `scenarios/`, by name. What is for tests only
//! is in [`crate::conformance`].
//!
//! A page lists the library by its titles, which are words of its language (`LibraryTitles`), and fetches the text of a
//! scenario when somebody opens it, so that the library can grow without the page. Everything else has the texts at hand, by
//! the feature `texts`.
//!
//! Data only; whether they do what they say is tested, not assumed.

#[cfg(feature = "texts")]
use crate::parse::parse;
#[cfg(feature = "texts")]
use crate::script::Scenario;

/// The cluster to play with, without a script; its times are Kafka's own.
pub const FREE_PLAY: &str = "\
scenario free-play
cluster brokers=3 generation=strict
topic orders partitions=1 rf=3 min.insync.replicas=2
";

/// A scenario of the library.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LibraryEntry {
    /// Its name.
    pub slug: &'static str,
    /// Its file in `scenarios/`, without `.hw`.
    pub file: &'static str,
    /// The generation that takes the place of the file's own: another name for the same story.
    twin: Option<&'static str>,
}

macro_rules! twin {
    () => {
        None
    };
    ($generation:literal) => {
        Some($generation)
    };
}

/// A file that has the scenario's name, or another one.
macro_rules! file {
    ($slug:literal) => {
        $slug
    };
    ($slug:literal $file:literal) => {
        $file
    };
}

macro_rules! library {
    ($(
        $slug:literal $(= $file:literal)? $(as $generation:literal)?;
    )*) => {
        /// The library in reading order, twins behind the file they belong to.
        pub const ENTRIES: &[LibraryEntry] = &[$(LibraryEntry {
            slug: $slug,
            file: file!($slug $($file)?),
            twin: twin!($($generation)?),
        }),*];

        #[cfg(feature = "texts")]
        const TEXTS: &[&str] = &[$(include_str!(concat!("../../../scenarios/", file!($slug $($file)?), ".hw"))),*];
    };
}

library! {
    "two-crashes";
    "placement-3x3";
    "one-beat-late";
    "hw-timeline-100";
    "offset-checkpoint";
    "hw-round-trip";
    "clean-failover";
    "lab-epoch-test";
    "uncommitted-tail";
    "why-commit";
    "read-bounds";
    "kip101-loss";
    "kip101-divergence";
    "divergence-200";
    "rolling-restart-hw";
    "rolling-restart-epoch" = "rolling-restart-hw" as "kip320";
    "acks-min-isr";
    "min-equals-rf";
    "min-above-rf";
    "acks-all-alone";
    "hw-gate" = "worked/s3-hw-gate";
    "after-append" = "worked/s4-after-append";
    "cut-link" = "worked/s5-cut-link";
    "hw-after-failover" = "worked/s7-hw-after-failover";
    "isolated-leader" = "worked/s8-isolated-leader";
    "isr-shrink-expand";
    "still-in-isr";
    "isr-without-record";
    "beyond-the-hw";
    "epoch-stamping";
    "ask-current-leader";
    "checkpoint-reading";
    "epoch-ends";
    "kip279-hole";
    "kip320-hole";
    "two-errors";
    "ack-lost";
    "page-cache";
    "fsync-less-all";
    "no-spare-replica";
    "wait-or-lose";
    "longest-log";
    "unclean-election";
    "last-replica-standing";
    "elr-membership";
    "min-isr-1-lab";
    "elr-election-order";
    "second-partition";
    "one-left-crash";
    "added-while-down";
    "min-isr-lowered";
    "leader-again";
    "controller-failover";
    "quorum-majority";
    "quorum-sizing";
    "controller-disk";
    "two-commits";
    "effect-and-commit";
    "lag-zero";
    "done-out-of-order";
    "poison-record";
    "backpressure";
    "polled-too-late";
    "ghost-member";
    "one-more-consumer";
    "one-slow-consumer";
    "too-many-consumers";
    "offsets-lost";
    "retention";
    "compaction";
    "deleted-unread";
    "new-partition";
    "partition-expansion";
    "three-failures";
    "incident-recovery";
    "change-with-stop-conditions";
}

impl LibraryEntry {
    /// Its text, made of the text of its file.
    #[must_use]
    pub fn text_of(&self, file: &str) -> String {
        let Some(generation) = self.twin else {
            return file.to_owned();
        };
        let mut text = String::with_capacity(file.len() + 16);
        for line in file.lines() {
            if line.starts_with("scenario ") {
                text.push_str("scenario ");
                text.push_str(self.slug);
            } else if line.starts_with("cluster ") {
                for word in line.split(' ').filter(|word| !word.starts_with("generation=")) {
                    text.push_str(word);
                    text.push(' ');
                }
                text.push_str("generation=");
                text.push_str(generation);
            } else {
                text.push_str(line);
            }
            text.push('\n');
        }
        text
    }
}

/// The scenario of this name.
#[must_use]
pub fn entry(slug: &str) -> Option<&'static LibraryEntry> {
    ENTRIES.iter().find(|entry| entry.slug == slug)
}

/// The names of the library's scenarios, in reading order.
pub fn slugs() -> impl Iterator<Item = &'static str> {
    ENTRIES.iter().map(|entry| entry.slug)
}

/// The text of a scenario of the library.
#[cfg(feature = "texts")]
#[must_use]
pub fn text(slug: &str) -> Option<String> {
    let index = ENTRIES.iter().position(|entry| entry.slug == slug)?;
    Some(ENTRIES[index].text_of(TEXTS[index]))
}

/// A scenario of the library.
#[cfg(feature = "texts")]
#[must_use]
pub fn load(slug: &str) -> Option<Scenario> {
    parse(&text(slug)?).ok()
}

/// Former name of [`LibraryEntry`].
#[deprecated(note = "use `LibraryEntry`")]
pub type Entry = LibraryEntry;
