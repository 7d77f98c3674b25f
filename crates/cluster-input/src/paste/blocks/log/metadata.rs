//! The messages about the metadata log and stray logs, and what they show together.

use std::collections::BTreeMap;

use super::patterns::{Groups, Row};
use super::{Entry, Message, StrayCause};

/// The partition in `UnifiedLog.toString`.
const LOG: &str = r"topic=(?<topic>[\w.-]+), partition=(?<number>\d+)";
const STRAY_DIRECTORY: &str = r"(?:renamed to|stray log:) (?<a>.*?[/\\]{P}\.\w+-stray)";

pub(super) const ROWS: &[Row] = &[
    // `KafkaRaftLog.truncateTo` and `KafkaRaftClient.handleFetchResponse`
    (
        "which is below the current high watermark",
        r"truncat\w+ to offset (?<a>\d+), which is below the current high watermark \D*(?<b>\d+)",
        |groups| Message::MetadataTruncationRefused {
            offset: groups.offset("a"),
            high_watermark: groups.offset("b"),
        },
    ),
    ("from Fetch response from leader", r"Truncated to offset (?<a>\d+)", |groups| {
        Message::MetadataTruncated { offset: groups.offset("a"), is_committed: false }
    }),
    // `KafkaRaftClient.maybeTransition`
    (
        "which is inconsistent with current leader",
        r"leader OptionalInt\[(?<a>\d+)\] and epoch (?<b>\d+) .*? leader OptionalInt(?:\[(?<c>\d+)\]|\.empty) and epoch (?<d>\d+)",
        inconsistent_leader,
    ),
    // `LogManager` and `BrokerMetadataPublisher`
    ("does not contain the local brokerId", LOG, |_| found(StrayCause::Reassigned)),
    ("does not exist in the metadata image", LOG, |_| found(StrayCause::UnknownTopic)),
    ("treat it as a stray log", LOG, |_| found(StrayCause::NoTopicId)),
    ("Found stray log dir", LOG, |_| found(StrayCause::NotLogged)),
    ("stray and renamed to", STRAY_DIRECTORY, renamed),
    ("Loaded stray log", STRAY_DIRECTORY, renamed),
    ("-stray, topic", r"Completed load of Log\(", |_| Message::Routine),
];

/// Both checks of `KafkaRaftClient.hasConsistentLeader` lead to the same exception.
fn inconsistent_leader(groups: &Groups<'_>) -> Message {
    let (named, epoch) = (groups.list("a"), groups.list("b"));
    if groups.has("c") && groups.text("c") != named && groups.text("d") == epoch {
        Message::TwoLeaders { epoch }
    } else {
        Message::NamedAsLeader { node: named }
    }
}

fn found(cause: StrayCause) -> Message {
    Message::StrayLog { cause, directory: None }
}

fn renamed(groups: &Groups<'_>) -> Message {
    Message::StrayLog { cause: StrayCause::NotLogged, directory: Some(groups.text("a").to_owned()) }
}

/// Marks what follows from a loss of committed metadata. Only a refused truncation proves such a loss.
pub(super) fn mark_losses(entries: &mut [Entry]) {
    let mut committed = None;
    for entry in entries {
        match &mut entry.message {
            Message::MetadataTruncationRefused { high_watermark, .. } => {
                committed = Some(*high_watermark)
            }
            Message::MetadataTruncated { offset, is_committed } => {
                *is_committed = committed.is_some_and(|end| *offset < end);
            }
            Message::StrayLog { cause: cause @ StrayCause::UnknownTopic, .. }
                if committed.is_some() =>
            {
                *cause = StrayCause::LostMetadata;
            }
            _ => {}
        }
    }
}

/// A broker logs the cause of a stray log on one line, and its new directory on another.
pub(super) fn combine_stray_logs(entries: &mut [Entry]) {
    let mut causes = BTreeMap::new();
    for Entry { message, partition, .. } in entries {
        match message {
            Message::StrayLog { cause, directory: None } => {
                causes.insert(partition.as_deref(), (*cause, message));
            }
            Message::StrayLog { cause, .. } => {
                if let Some((logged, earlier)) = causes.get_mut(&partition.as_deref()) {
                    (*cause, **earlier) = (*logged, Message::Routine);
                }
            }
            _ => {}
        }
    }
}
