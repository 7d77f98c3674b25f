//! Answers to every question, for every scenario that comes with the project.
#![allow(deprecated, reason = "these tests also cover the released adapters")]

mod plots;
mod record;
mod rules;
mod runs;
mod why;
