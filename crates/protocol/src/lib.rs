//! One Kafka partition's replication: state and transitions.
//!
//! Every rule of Kafka that this project knows lives here, once, as a pure function or a small
//! state machine: the log and its high watermark, the leader epoch cache, what a leader answers to
//! a fetch and what a follower makes of it, the ISR, and the controller's registration of the
//! partition with its elections. Names are Kafka's own.
//!
//! This crate never holds a queue, a clock or a network; time is an argument where a rule needs it.
//! It draws nothing, prints nothing, and knows no scenario. `highwater-engine` times these
//! transitions; an explorer visits them.
//!
//! A follower restarts one round behind its leader: it has both records, but it knows of the first
//! alone that it is committed. What it does then has changed with 0.11 (KIP-101):
//!
//! ```
//! use highwater_protocol::epoch_cache::AssignRule;
//! use highwater_protocol::follower::{FollowPhase, accept_epoch_end, start_following};
//! use highwater_protocol::leader::epoch_end;
//! use highwater_protocol::log::{Entry, ReplicaLog};
//! use highwater_protocol::{Generation, LeaderEpoch, Offset, RecordId};
//!
//! let epoch = LeaderEpoch(5);
//! let mut leader = ReplicaLog::default();
//! for record in [RecordId(1), RecordId(2)] {
//!     leader.append(Entry { epoch, record }, AssignRule::ReplaceConflicting);
//! }
//! let mut follower = leader.clone();
//! follower.set_high_watermark(Offset(1));
//!
//! // Before, it cut its log to its own high watermark. If the leader dies now, record 2 is lost.
//! let mut old = follower.clone();
//! start_following(&mut old, Generation::Hw);
//! assert_eq!(old.end(), Offset(1));
//!
//! // Since then it asks the leader where its last epoch ends, and keeps what they have in common.
//! let (phase, _) = start_following(&mut follower, Generation::Kip101);
//! assert_eq!(phase, FollowPhase::Truncating { asked: epoch });
//! accept_epoch_end(&mut follower, epoch_end(&leader, epoch), Generation::Kip101);
//! assert_eq!(follower.end(), Offset(2));
//! ```
#![warn(clippy::disallowed_methods, clippy::disallowed_types)]
#![warn(missing_docs)]

#[doc(hidden)]
pub mod backpressure;
#[doc(hidden)]
pub mod bandwidth;
#[doc(hidden)]
pub mod batching;
#[doc(hidden)]
pub mod buffer;
#[doc(hidden)]
pub mod catch_up;
pub mod client;
#[doc(hidden)]
pub mod client_config;
#[doc(hidden)]
pub mod client_library;
pub mod compaction;
#[doc(hidden)]
pub mod connection;
pub mod control;
pub mod controller;
pub mod epoch_cache;
pub mod error;
pub mod fetch;
#[doc(hidden)]
pub mod flush;
pub mod follower;
pub mod generation;
pub mod group;
pub mod health;
pub mod ids;
#[doc(hidden)]
pub mod internal_topics;
pub mod isr;
#[doc(hidden)]
pub mod keyless;
pub mod lag;
pub mod leader;
pub mod leading;
#[doc(hidden)]
pub mod lifecycle;
pub mod list_offsets;
pub mod log;
#[doc(hidden)]
pub mod log_config;
pub mod log_dirs;
#[doc(hidden)]
pub mod mirror;
pub mod node_ids;
pub mod partitioner;
pub mod produce;
pub mod producer_state;
pub mod quorum;
pub mod read;
pub mod recovery;
pub mod replica;
pub mod replica_selector;
pub mod retention;
#[doc(hidden)]
pub mod segments;
pub mod sender;
#[doc(hidden)]
pub mod sorting;
pub mod throttle;
#[doc(hidden)]
pub mod tiers;
pub mod transactions;
pub mod unclean_recovery;
#[doc(hidden)]
pub mod version;

pub use error::ErrorCode;
pub use generation::{Generation, IsrChange, QuickRestart, Truncation};
pub use ids::{
    BrokerEpoch, BrokerId, BrokerList, BrokerSet, LeaderEpoch, Offset, PartitionEpoch, PartitionId,
    ProducerId, RecordId,
};
#[doc(hidden)]
pub use version::KafkaVersion;
