//! What is said of states and futures: danger, comparison, the inspector.
#![allow(deprecated, reason = "these tests also cover the released adapters")]

mod compare;
mod danger;
mod inspect;
mod support;
mod zookeeper;
