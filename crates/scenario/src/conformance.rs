//! Scenarios that hold the engine to the rules and teach nothing beyond the library. They are listed at the end of
//! `scenarios/library.txt`.
//!
//! Tests and the command line play them. The page never asks for them, so they are there only
//! with the feature `texts`; a link to one of them would not be understood there.

use crate::model::Scenario;

/// A file with a scenario.
struct File {
    slug: &'static str,
    text: &'static str,
}

const FILES: &[File] = include!(concat!(env!("OUT_DIR"), "/conformance.rs"));

/// Their names, in order.
pub fn slugs() -> impl Iterator<Item = &'static str> {
    FILES.iter().map(|file| file.slug)
}

/// The text of one of them.
#[must_use]
pub fn text(slug: &str) -> Option<&'static str> {
    FILES.iter().find(|file| file.slug == slug).map(|file| file.text)
}

/// One of them.
#[must_use]
pub fn scenario(slug: &str) -> Option<Scenario> {
    Scenario::parse(text(slug)?).ok()
}
