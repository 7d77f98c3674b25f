//! Labels in the picture of a cluster.

use highwater_engine::Node;

use crate::Locale;
use crate::compose::{messages, text};
use crate::{Label, Lang};

/// A label without arguments.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Term {
    /// A record that is only in the page cache.
    Unflushed,
    /// A record that was removed from a log.
    Truncated,
    /// A follower that asks the leader where to truncate.
    Truncating,
    /// A lost record.
    AckedAndLost,
    /// A record at the offset of a lost one.
    ReplacedLost,
    /// A broker without a replica of the partition.
    NoReplica,
    /// A write that was not appended.
    Rejected,
    /// The consumer group.
    ConsumerGroup,
    /// The same, where room is short.
    Group,
    /// A controller that is not running.
    Down,
    /// A voter that is not the active controller.
    Standby,
    /// A controller without a vote.
    Observer,
    /// Some of the producer's acknowledged records are lost.
    RecordsLost,
    /// A record that retention or compaction removed.
    Deleted,
}

impl Term {
    /// Its text.
    #[must_use]
    pub fn text(self, lang: Lang) -> String {
        match self {
            Term::Unflushed => text!(lang, DiagramUnflushed {}),
            Term::Truncated => text!(lang, DiagramTruncated {}),
            Term::Truncating => text!(lang, DiagramTruncating {}),
            Term::AckedAndLost => text!(lang, DiagramAckedAndLost {}),
            Term::ReplacedLost => text!(lang, DiagramReplacedLost {}),
            Term::NoReplica => text!(lang, DiagramNoReplica {}),
            Term::Rejected => text!(lang, DiagramRejected {}),
            Term::ConsumerGroup => text!(lang, DiagramConsumerGroup {}),
            Term::Group => text!(lang, DiagramGroup {}),
            Term::RecordsLost => text!(lang, DiagramRecordsLost {}),
            Term::Deleted => text!(lang, DiagramDeleted {}),
            Term::Down => text!(lang, DiagramDown {}),
            Term::Standby => text!(lang, DiagramStandby {}),
            Term::Observer => text!(lang, DiagramObserver {}),
        }
    }
}

/// The ISR's size against the effective minimum, longest wording first.
#[must_use]
pub fn isr(lang: Lang, size: u32, min: u32) -> [String; 4] {
    let (long, sign) = if size < min {
        (text!(lang, DiagramIsrBelow { size, min }), "<")
    } else {
        (text!(lang, DiagramIsr { size, min }), "≥")
    };
    [
        long,
        text!(lang, DiagramIsrShort { size, sign, min }),
        format!("ISR {size}{sign}{min}"),
        format!("{size}{sign}{min}"),
    ]
}

/// How many records a replica is behind its leader.
#[must_use]
pub fn behind(lang: Lang, count: u32) -> String {
    text!(lang, DiagramBehind { count })
}

/// The record that the consumer read last.
#[must_use]
pub fn read(lang: Lang, name: &str) -> String {
    text!(lang, DiagramRead { name })
}

/// What did not fit into the picture, if anything.
#[must_use]
pub fn hidden(lang: Lang, brokers: u32, partitions: u32) -> Option<String> {
    let brokers = (brokers > 0).then(|| text!(lang, DiagramHiddenBrokers { count: brokers }));
    let partitions =
        (partitions > 0).then(|| text!(lang, DiagramHiddenPartitions { count: partitions }));
    brokers.into_iter().chain(partitions).reduce(|a, b| format!("{a} · {b}"))
}

/// The status of a consumer behind an open transaction.
#[must_use]
pub fn waits_at_lso(lang: Lang, offset: u32) -> String {
    text!(lang, WaitsAtLso { offset })
}

impl Locale {
    /// A node's name as a heading.
    #[must_use]
    pub fn heading(&self, node: Node) -> String {
        match node {
            Node::Broker(id) => self.broker(id.0),
            Node::Producer => Label::Producer.text(self.lang).to_owned(),
            Node::Consumer => Label::Consumer.text(self.lang).to_owned(),
            Node::Controller => Label::Controller.text(self.lang).to_owned(),
            Node::Voter(id) => format!("{} {}", Label::Controller.text(self.lang), id.0),
            Node::Member(id) => format!("{} {id}", Label::Consumer.text(self.lang)),
        }
    }

    /// The same within a label. A broker's name keeps its case.
    #[must_use]
    pub fn lower_heading(&self, node: Node) -> String {
        let mut heading = self.heading(node);
        heading.get_mut(..1).into_iter().for_each(str::make_ascii_lowercase);
        heading
    }

    /// The nodes to which a broker's links are cut, if any.
    #[must_use]
    pub fn cut_links(&self, nodes: &[Node]) -> Option<String> {
        let names = nodes.iter().map(|node| self.lower_heading(*node));
        let names = &*names.reduce(|a, b| format!("{a}, {b}"))?;
        Some(text!(self, DiagramNoLink { names }))
    }

    /// The leader according to the controller.
    #[must_use]
    pub fn leader_label(&self, broker: u8) -> String {
        text!(self, DiagramLeader { broker })
    }

    /// The name of a power button.
    #[must_use]
    pub fn power_button(&self, node: Node, is_up: bool) -> String {
        let name = &*self.lower_heading(node);
        if is_up { text!(self, DiagramCrash { name }) } else { text!(self, DiagramStart { name }) }
    }

    /// The name of a broker's menu button.
    #[must_use]
    pub fn menu_button(&self, broker: u8) -> String {
        text!(self, DiagramMenu { broker })
    }

    /// The name of the button on a link.
    #[must_use]
    pub fn link_button(&self, a: Node, b: Node, is_cut: bool) -> String {
        if is_cut { text!(self, DiagramHeal { a, b }) } else { text!(self, DiagramCut { a, b }) }
    }

    /// The name of the button on a record.
    #[must_use]
    pub fn record_button(&self, name: &str, broker: u8, offset: u32, state: &str) -> String {
        text!(self, DiagramRecord { name, broker, offset, state })
    }
}

/// The label of a fetch request that the leader holds.
#[must_use]
pub fn fetch_waits(lang: Lang) -> String {
    text!(lang, DiagramFetchWaits {})
}

/// A response with an error, in the legend.
#[must_use]
pub fn error_response(lang: Lang) -> String {
    text!(lang, DiagramErrorResponse {})
}

/// The high watermark that a stopped broker has on disk.
#[must_use]
pub fn checkpoint(lang: Lang, offset: u32) -> String {
    text!(lang, DiagramCheckpoint { offset: &offset.to_string() })
}

messages! {
    epoch_file() = DiagramEpochFile;
    watermark_file() = DiagramWatermarkFile;
    no_entry() = DiagramNoEntry;
    no_file() = DiagramNoFile;
    removed_replica() = DiagramRemovedReplica;
    isr_size(size) = DiagramIsrSize;
    follower_of(broker) = DiagramFollowerOf;
    client_menu(name) = DiagramClientMenu;
    operate(partition) = DiagramOperate;
    rack_controllers(names) = DiagramRackControllers;
    stalled(count) = DiagramStalled;
    no_link_to(names) = DiagramNoLink;
    segment() = DiagramSegment;
    tombstone() = DiagramTombstone;
    last_in_sync() = DiagramLastInSync;
    no_connection() = DiagramNoConnection;
    readable(hw) = DiagramReadable;
    watermark_behind(hw) = DiagramWatermarkBehind;
    committed_end(hw) = DiagramCommittedEnd;
    waiting_count(count) = DiagramWaitingCount;
    awaits_ack() = DiagramAwaitsAck;
    retrying() = DiagramRetrying;
    rejected_retrying() = DiagramRejectedRetrying;
    resent() = DiagramResent;
    failed() = DiagramFailed;
    sent_without_ack() = DiagramSentWithoutAck;
    unaware_of_loss() = DiagramUnawareOfLoss;
    eligible() = DiagramEligible;
    formerly_in_sync() = DiagramFormerlyInSync;
    diverges_at(offset) = DiagramDivergesAt;
    diverged() = DiagramDiverged;
    leader_down() = DiagramLeaderDown;
    not_noticed() = DiagramNotNoticed;
    in_memory() = DiagramInMemory;
    missing(name) = DiagramMissing;
    isr_definition() = DefinitionIsr;
    elr_definition() = DefinitionElr;
    hw_definition() = DefinitionHw;
    leo_definition() = DefinitionLeo;
    epoch_definition() = DefinitionEpoch;
}
