//! One partition of Kafka as a model: the transitions of `highwater_protocol`, without time.
//!
//! What a leader, a follower or the controller does is decided by the protocol's own functions, the
//! same that the engine calls; this module only says in which order they can be called. Where the
//! engine has timers and messages, there is a step that may happen now, later or never.
//!
//! What is taken for granted is listed in [`Assumption`].

mod any_order;
mod assumptions;
mod bits;
mod blocked;
mod budget;
mod codec;
mod controller;
mod exchange;
mod guards;
mod ledger;
mod lifecycle;
mod metadata;
mod model;
mod operator;
mod plain;
mod plan;
mod planner;
mod produce;
mod ranks;
mod reduction;
mod script;
mod seating;
mod settings;
mod step;
mod world;

pub use any_order::{AnyOrder, ElectingStep};
pub use assumptions::Assumption;
pub use budget::usual_budget;
pub use guards::Guard;
pub use ledger::{RecordOutcome, Written};
pub use model::Kafka;
pub use operator::MoveTarget;
pub use plan::{
    Instruction, PLAN_TIMINGS, Party, PlanAction, PlanLine, PlanTimings, ProcessEnd, Sign,
};
pub use settings::{Forbidden, Settings, SettingsError};
pub use step::{Disturbance, Step};
pub use world::{ControllerContact, MetadataView, ProcessState, World};
