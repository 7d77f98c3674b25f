//! Clients: a producer and a consumer. Each owns what it knows, is told messages and timers, and lists what it does.

pub mod member;
pub(crate) mod metadata;
pub(crate) mod numbering;
pub(crate) mod producer;
pub(crate) mod reader;
mod sender;
mod silence;

pub use metadata::ClientMetadata;
pub use numbering::Numbering;
pub use producer::{PendingProduce, Producer};
