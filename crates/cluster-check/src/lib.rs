//! Which single event would lose what on a real cluster: as it stands, or while a plan or a setting is carried out.
//!
//! This crate is internal to Highwater.
//!
//! [`cluster::analyze`] answers for a whole cluster. The engine's verdicts say what is lost:
//! no rule of Kafka is decided here, and nothing opens a file.
//!
//! `inputs::check` also explains logs, checkpoints, definitions of clusters and consumer groups.

pub mod cluster;
mod endurance;
mod event_kind;
pub mod files;
mod harm;
pub mod inputs;
pub mod markdown;
pub mod medium;
mod objection;
mod own_cluster;
mod plan;
mod play;
mod ranking;
mod remedies;
mod shape;
mod situation;
mod trials;
pub mod words;

pub use endurance::{Blow, Endurance};
pub use event_kind::EventKind;
pub use harm::{LostShare, Toll};
pub use objection::Objection;
pub use plan::{JsonWanted, Place, PlanError, PlanWanted, PlannedChange, PlannedMove, read_plan};
pub use ranking::Harm;
pub use remedies::{Advice, Mishap, Remedy};
pub use situation::Situation;
pub use trials::{Forecast, Help, Incident, Precaution, Prospect};
