//! Answers to every question, for every scenario that comes with the project.

mod plots;
mod record;
mod rules;
mod runs;
mod why;
