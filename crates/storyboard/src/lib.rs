//! Gives one run, or two runs of a script, their moments, result, cause and remarks.
//!
//! This crate is internal to Highwater: any of its items can change in any release.

mod alignment;
pub mod cause;
mod correspondence;
pub mod faults;
pub mod focus;
pub mod label;
pub mod moments;
mod remarks;
pub mod result;
pub mod runs;
mod subject;
mod write;

pub use correspondence::same_partition;
pub use remarks::Remark;
pub use runs::{Storyboard, Which};
pub use subject::Subject;
