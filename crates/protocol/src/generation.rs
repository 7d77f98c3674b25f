//! Protocol generations: one switch, asked for capabilities, never for its name.
//!
//! A rule elsewhere in this crate says what it needs ("does a fetch carry the leader epoch?");
//! only this module knows which release brought it.

mod consumers;
mod defaults;
mod release;
mod versions;

use std::fmt;

use crate::control::ElrFeature;
use crate::control::configs::{MetadataVersion, check_enable_elr};
use crate::epoch_cache::AssignRule;
use crate::error::ErrorCode;

#[doc(hidden)]
pub use release::Release;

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

    /// How followers find the point to cut at.
    #[must_use]
    pub fn truncation(self) -> Truncation {
        match self {
            Generation::Hw => Truncation::ToHighWatermark,
            Generation::Kip101 => Truncation::ByEpochEndOffset,
            Generation::Kip279 => Truncation::ByEpochAndEndOffset,
            Generation::Kip320 | Generation::Strict | Generation::Elr => Truncation::OnFetch,
        }
    }

    /// Whether replicas keep a leader epoch cache (KIP-101, 0.11).
    #[must_use]
    pub fn has_epoch_cache(self) -> bool {
        self >= Generation::Kip101
    }

    /// Whether a new leader writes an epoch entry before its first record (KAFKA-7415, 2.0.1).
    #[must_use]
    pub fn writes_epoch_at_election(self) -> bool {
        self >= Generation::Kip320
    }

    /// Kafka's name for an error. Number 6 was renamed in 2.6 (`Errors`); a generation that goes on from there has the new
    /// name.
    #[must_use]
    pub fn error_name(self, error: ErrorCode) -> &'static str {
        match error {
            ErrorCode::NotLeaderOrFollower if self < Generation::Kip320 => {
                "NOT_LEADER_FOR_PARTITION"
            }
            _ => error.name(),
        }
    }

    /// How the epoch cache treats entries that contradict it.
    #[must_use]
    pub fn assign_rule(self) -> AssignRule {
        if self.writes_epoch_at_election() {
            AssignRule::ReplaceConflicting
        } else {
            AssignRule::OnlyGrowing
        }
    }

    /// Whether fetches carry the leader epoch and are fenced by it (KIP-320, 2.1).
    #[must_use]
    pub fn fences_fetch(self) -> bool {
        self >= Generation::Kip320
    }

    /// How a leader changes the ISR.
    #[must_use]
    pub fn isr_change(self) -> IsrChange {
        if self >= Generation::Kip320 {
            IsrChange::AlterPartition
        } else {
            IsrChange::ZooKeeperWrite
        }
    }

    /// Whether brokers and controller meet in ZooKeeper rather than in a KRaft quorum. A generation spans
    /// releases with both; it is taken to have what the model gives it, and there leaders ask a controller
    /// for the ISR exactly where there is no ZooKeeper.
    #[must_use]
    pub fn uses_zookeeper(self) -> bool {
        self.isr_change() == IsrChange::ZooKeeperWrite
    }

    /// Whether a controller asks for votes that bind nobody before it begins an epoch (KIP-996, 4.0; counted from 3.7 here).
    #[must_use]
    pub fn has_pre_vote(self) -> bool {
        self >= Generation::Strict
    }

    /// Whether the quorum's leader resigns when no majority fetches from it. ZooKeeper's always did, and KRaft's does since
    /// 3.7 (KAFKA-15489). Before, it stayed leader and committed nothing.
    #[must_use]
    pub fn checks_quorum(self) -> bool {
        self != Generation::Kip320
    }

    /// Whether fencing a broker ends its session, so that it can register right after a controlled shutdown. That holds
    /// up to 3.9 (`BrokerHeartbeatManager.hasValidSession`); `strict` follows 4.x.
    #[must_use]
    pub fn fencing_ends_session(self) -> bool {
        self < Generation::Strict
    }

    /// Whether controllers can be added to a quorum and removed from it (KIP-853, 3.9; counted from 3.7 here).
    #[must_use]
    pub fn changes_voters(self) -> bool {
        self >= Generation::Strict
    }

    /// Whether a group can have the newer protocol (KIP-848, 4.0; counted from 3.7 here).
    #[must_use]
    pub fn has_group_shares(self) -> bool {
        self >= Generation::Strict
    }

    /// What a restart looks like to a controller that comes to it too late.
    #[must_use]
    pub fn quick_restart(self) -> QuickRestart {
        if self >= Generation::Kip320 { QuickRestart::Noticed } else { QuickRestart::Unnoticed }
    }

    /// Whether a fetch carries the broker epoch and stale ones are refused (KIP-903, 3.5; counted
    /// from 3.7 here, because `kip320` spans releases without it).
    #[must_use]
    pub fn checks_broker_epoch(self) -> bool {
        self >= Generation::Strict
    }

    /// Whether the high watermark is frozen while the ISR is below the minimum (KAFKA-15583, 3.7).
    #[must_use]
    pub fn gates_high_watermark(self) -> bool {
        self >= Generation::Strict
    }

    /// Whether `min.insync.replicas` is capped by the replication factor (3.7).
    #[must_use]
    pub fn caps_min_isr(self) -> bool {
        self >= Generation::Strict
    }

    /// Whether an ISR shrink that keeps the leader leaves the leader epoch alone (3.6-IV0; counted from 3.7 here,
    /// because `kip320` spans releases that don't).
    #[must_use]
    pub fn keeps_epoch_on_shrink(self) -> bool {
        self >= Generation::Strict
    }

    /// Whether the controller keeps eligible leader replicas (KIP-966).
    #[must_use]
    pub fn has_elr(self) -> bool {
        let version = self.metadata_version();
        check_enable_elr(version).is_ok() && version.elr_of_new_cluster() == ElrFeature::On
    }

    /// The `metadata.version` that a cluster of this generation is formatted at; 0 with ZooKeeper.
    fn metadata_version(self) -> MetadataVersion {
        match self {
            Generation::Hw | Generation::Kip101 | Generation::Kip279 => MetadataVersion(0),
            Generation::Kip320 => MetadataVersion::IV2_3_6,
            Generation::Strict => MetadataVersion::IV0_3_9,
            Generation::Elr => MetadataVersion::IV0_4_1,
        }
    }

    /// Whether a follower starts over when only the epoch changed (2.0) or only when the leader did.
    #[must_use]
    pub fn restarts_fetcher_on_epoch(self) -> bool {
        self >= Generation::Kip279
    }

    /// Whether a follower cuts its log to that of a shorter leader where unclean election is off (2.1). Before, it ended
    /// its process.
    #[must_use]
    pub fn cuts_to_shorter_leader(self) -> bool {
        self >= Generation::Kip320
    }

    /// Whether an out-of-sync test treats an equal log end as caught up whatever the time (2.1).
    #[must_use]
    pub fn equal_end_is_caught_up(self) -> bool {
        self >= Generation::Kip320
    }

    /// Whether clients aren't told where the log ends while a new leader's high watermark is behind
    /// the start of its epoch (KIP-207, 2.2; counted from 2.1 here).
    #[must_use]
    pub fn guards_latest_offset(self) -> bool {
        self >= Generation::Kip320
    }

    /// Whether a broker goes on without a failed log directory (KIP-112, 1.0; counted from 2.0 here). KRaft has
    /// supported several directories since 3.7 (KIP-858).
    #[must_use]
    pub fn survives_log_dir_failure(self) -> bool {
        self >= Generation::Kip279
    }

    /// Whether consumers can fetch from followers (KIP-392, 2.4; counted from 2.1 here).
    #[must_use]
    pub fn fetches_from_followers(self) -> bool {
        self >= Generation::Kip320
    }

    /// Whether there are transactions (KIP-98, 0.11).
    #[must_use]
    pub fn has_transactions(self) -> bool {
        self >= Generation::Kip101
    }

    /// Whether a leader asks the coordinator if its partition is in a transaction (KIP-890, 3.6; counted from 3.7 here).
    #[must_use]
    pub fn verifies_transactions(self) -> bool {
        self >= Generation::Strict
    }

    /// Whether every commit and abort bumps the producer epoch (KIP-890, `transaction.version=2`, 4.0). `strict` spans
    /// releases without it.
    #[must_use]
    pub fn bumps_epoch_per_transaction(self) -> bool {
        self >= Generation::Elr
    }

    /// Whether timeouts have the defaults from before 2.5. `kip320` is modelled with KRaft, which came later.
    #[must_use]
    pub fn has_early_timeouts(self) -> bool {
        self < Generation::Kip320
    }

    /// Whether clients wait longer after each try that failed (KIP-580, 3.7).
    #[must_use]
    pub fn grows_client_backoff(self) -> bool {
        self >= Generation::Strict
    }

    /// Whether a producer says of a connection that it closed itself why it did (KAFKA-14317, 3.5; counted from 3.7
    /// here).
    #[must_use]
    pub fn tells_timeouts_apart(self) -> bool {
        self >= Generation::Strict
    }

    /// Whether an error that means "ask another broker" says which (KIP-951, 3.7).
    #[must_use]
    pub fn names_leader_in_errors(self) -> bool {
        self >= Generation::Strict
    }

    /// Default of `unclean.leader.election.enable` (true before 0.11).
    #[must_use]
    pub fn unclean_election_default(self) -> bool {
        self == Generation::Hw
    }
}

impl fmt::Display for Generation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
