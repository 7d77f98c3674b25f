//! Clients: a producer and a consumer. Each owns what it knows, is told messages and timers, and lists what it does.

mod accumulator;
mod application;
mod backpressure;
mod blocking;
#[doc(hidden)]
pub mod errors;
mod expiry;
mod lifecycle;
pub mod member;
pub(crate) mod metadata;
pub(crate) mod numbering;
pub(crate) mod producer;
pub(crate) mod reader;
mod responses;
mod sender;
mod silence;
mod timeouts;
mod traffic;

pub use metadata::ClientMetadata;
pub use numbering::Numbering;
pub use producer::{PendingProduce, Producer};
