//! Generations: ranges of releases that are played with one set of rules. The rules are in [`crate::version`].

mod rules;
mod versions;

use std::fmt;

#[doc(hidden)]
pub use crate::version::Release;

/// How a replica finds the point to cut its log at when it starts to follow.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Truncation {
    /// To its own high watermark, at once and without asking (before 0.11).
    ToHighWatermark,
    /// Asks the leader where its last epoch ends; the answer is an offset only (KIP-101, 0.11).
    ByEpochEndOffset,
    /// As before, but the answer names the epoch too, and the follower asks again until they
    /// agree (KIP-279, 2.0).
    ByEpochAndEndOffset,
    /// The fetch itself carries the last fetched epoch and the leader answers with the point of
    /// divergence (2.8).
    OnFetch,
}

/// How a leader changes the ISR.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum IsrChange {
    /// It writes the partition's state to ZooKeeper and goes on at once (before 2.7).
    ZooKeeperWrite,
    /// It asks the controller and works with the maximal ISR until the answer (KIP-497, 2.7).
    AlterPartition,
    /// The same with a controller that keeps its metadata in ZooKeeper (2.7 to 3.9).
    ZooKeeperController,
}

/// What the controller makes of a broker whose session ended and that is back before the controller has looked:
/// because it was busy, or because there was none.
///
/// While the session lives, nobody else is registered under its id, in any generation. With ZooKeeper the new process
/// ends ("A broker is already registered on the path /brokers/ids/0"), with KRaft it tries again.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum QuickRestart {
    /// It compares sets of live broker ids, so it sees nothing and the ISR stays as it was
    /// (`KafkaController.BrokerChange`, before KIP-380, 2.2).
    Unnoticed,
    /// Every incarnation has an epoch of its own; the old one is removed from the ISR first.
    Noticed,
}

/// One generation of the replication protocol.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Generation {
    /// Before 0.11: followers cut to their own high watermark.
    Hw,
    /// 0.11: leader epochs, KIP-101.
    Kip101,
    /// 2.0: KIP-279.
    Kip279,
    /// 2.1 to 3.6: fetches fenced by leader epoch, KIP-320.
    Kip320,
    /// 3.7 and later without ELR: the high watermark is frozen below the minimum ISR.
    Strict,
    /// 4.x with eligible leader replicas, KIP-966.
    Elr,
}

impl Generation {
    /// Every generation, oldest first.
    pub const ALL: [Generation; 6] = [
        Generation::Hw,
        Generation::Kip101,
        Generation::Kip279,
        Generation::Kip320,
        Generation::Strict,
        Generation::Elr,
    ];

    /// The name used in scenarios, links and on the command line.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Generation::Hw => "hw",
            Generation::Kip101 => "kip101",
            Generation::Kip279 => "kip279",
            Generation::Kip320 => "kip320",
            Generation::Strict => "strict",
            Generation::Elr => "elr",
        }
    }

    /// The generation with this name.
    #[must_use]
    pub fn by_name(name: &str) -> Option<Generation> {
        Generation::ALL.into_iter().find(|generation| generation.name() == name)
    }

    /// The releases it stands for, as a reader would say it.
    #[must_use]
    pub fn releases(self) -> &'static str {
        match self {
            Generation::Hw => "0.8 – 0.10",
            Generation::Kip101 => "0.11 – 1.1",
            Generation::Kip279 => "2.0",
            Generation::Kip320 => "2.1 – 3.6",
            Generation::Strict => "3.7+",
            Generation::Elr => "4.x + ELR",
        }
    }

    /// The release that it is best known by, for where there is no room for all of them.
    #[must_use]
    pub fn known_release(self) -> &'static str {
        match self {
            Generation::Hw => "0.10",
            Generation::Kip101 => "0.11",
            Generation::Kip279 => "2.0",
            Generation::Kip320 => "3.6",
            Generation::Strict => "4",
            Generation::Elr => "4 + ELR",
        }
    }
}

impl fmt::Display for Generation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
