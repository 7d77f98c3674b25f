//! Released items that the product no longer uses. They are re-exported at their old paths.
//!
//! The released [`Scenario`] and [`Overrides`] have public fields, so they can't grow. Each function here converts them,
//! and calls its counterpart on [`crate::model::Scenario`] and [`crate::Settings`].
#![expect(deprecated, reason = "adapters for released callers")]

pub(crate) mod failures;
mod functions;
mod link;
mod scenario;
mod settings;

pub(crate) use functions::{Inputs, history, renumber, retold};
#[cfg(feature = "texts")]
pub(crate) use functions::{conformance, library};
pub use functions::{
    format, format_claim, format_command, format_condition, format_expectation, parse,
    parse_with_notes, read_deeds, write_deeds,
};
pub use link::RunLink;
pub use scenario::{Contrast, Control, Scenario, Statement};
pub use settings::{GroupOverrides, Overrides};

/// The former path of the settings of a consumer group.
pub mod choices {
    pub use super::GroupOverrides;
}

/// The former path of the settings.
pub mod overrides {
    pub use super::Overrides;
}
