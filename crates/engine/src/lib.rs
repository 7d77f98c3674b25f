//! A timed, deterministic Kafka cluster: brokers, controller, network, clients, faults.
//!
//! Commands go in ([`Cluster::submit`]), time goes on ([`Cluster::step`]), events come out. Every
//! rule of Kafka is asked of `highwater-protocol`; this crate decides only *when* things happen and
//! who is told. It never knows a scenario, a language, a picture or a target; it uses no wall
//! clock, no thread, no randomness, no hash-ordered collection and no floating point.
//!
//! A leader takes a write that its follower can't fetch, and dies. Whether a promise is broken then
//! depends on what the producer waited for:
//!
//! ```
//! use highwater_engine::command::Produce;
//! use highwater_engine::config::{Timings, TopicConfig};
//! use highwater_engine::{Cluster, ClusterConfig, Command, Node, PartitionId, Stop};
//! use highwater_protocol::produce::Acks;
//! use highwater_protocol::{BrokerId, Generation, Offset};
//!
//! let [leader, follower] = [BrokerId(0), BrokerId(1)];
//! let orders = TopicConfig {
//!     name: "orders".into(),
//!     assignments: vec![[leader, follower].into_iter().collect()],
//!     min_insync_replicas: 1,
//!     unclean: None,
//!     retention: Default::default(),
//!     compaction_lag: Default::default(),
//! };
//! let config = ClusterConfig {
//!     kafka: Generation::Strict.into(),
//!     brokers: vec![leader, follower],
//!     topics: vec![orders],
//!     ..ClusterConfig::default()
//! };
//!
//! for (acks, lost) in [(Acks::Leader, 1), (Acks::All, 0)] {
//!     let mut cluster = Cluster::start(config.clone()).expect("its parts fit together");
//!     let mut events = Vec::new();
//!     let write = Command::Produce(Produce { acks, ..Produce::new("m", PartitionId(0)) });
//!     let cut = Command::CutLink(Node::Broker(leader), Node::Broker(follower));
//!     for command in [cut, write, Command::Stop(leader, Stop::Crash)] {
//!         cluster.submit(&command, &mut events).expect("both brokers run");
//!         cluster.run_until(cluster.now() + 1_000, &mut events);
//!     }
//!
//!     // The leader's session ends, and the follower, a member of the ISR, is elected without m.
//!     cluster.run_until(15_000, &mut events);
//!     let registration = cluster.registration(PartitionId(0)).expect("there is one partition");
//!     assert_eq!(registration.leader, Some(follower));
//!     let replica = cluster.replica(follower, PartitionId(0)).expect("it has a copy");
//!     assert_eq!(replica.log.end(), Offset(0));
//!     assert_eq!(cluster.verdicts().len(), lost, "acks={}", acks.name());
//! }
//! ```
#![warn(clippy::disallowed_methods, clippy::disallowed_types)]
#![warn(missing_docs)]

pub mod age;
mod agenda;
pub mod application;
mod availability;
#[doc(hidden)]
pub mod backlog;
pub mod broker;
#[doc(hidden)]
pub mod capacity;
mod checks;
pub mod client;
mod clock;
pub mod cluster;
pub mod command;
pub mod config;
pub mod consumer;
mod controller;
pub mod counters;
pub mod digest;
mod effects;
pub mod event;
pub mod fact;
pub mod group;
#[doc(hidden)]
pub mod group_obstacle;
pub mod group_status;
pub mod host;
pub mod idempotence;
mod ids;
pub mod image;
pub mod ledger;
mod loss_events;
mod losses;
#[doc(hidden)]
pub mod metadata_loss;
pub mod metrics;
#[doc(hidden)]
pub mod mirror;
pub mod network;
#[doc(hidden)]
pub mod obstacle;
#[doc(hidden)]
pub mod pair;
mod pool;
pub mod processing;
pub mod publishing;
mod quiet;
pub mod quorum;
#[doc(hidden)]
pub mod read_obstacle;
#[doc(hidden)]
pub mod reads;
pub mod reconcile;
mod remote_storage;
mod send_buffer;
mod settled;
mod shortfall;
mod sizes;
mod stable;
pub mod start;
pub mod table;
#[doc(hidden)]
pub mod timeouts;
pub mod traffic;
pub mod transactions;
mod turn;
pub mod verdict;
mod wait_log;
#[doc(hidden)]
pub mod waits;

pub use cluster::Cluster;
pub use command::{Command, Node, Refusal, Stop};
pub use config::{ClusterConfig, PartitionId};
pub use event::{Event, EventId, Fact, Weight};
#[doc(hidden)]
pub use fact::Category;
