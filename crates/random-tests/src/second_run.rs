//! Plays the script of a run again under other settings, and checks what is said about the two.

use std::rc::Rc;

use highwater_scenario::{Settings, Timeline};

use crate::failure::Failure;
use crate::meaning::{self, Report};

/// A script names its brokers, so another replication factor seldom gives runs that can be compared.
const CHANGES: [&str; 9] = [
    "min=1",
    "min=2",
    "min=3",
    "acks=all",
    "acks=1",
    "unclean=on",
    "min=3&acks=1",
    "unclean=off&acks=0",
    "rf=3",
];

/// The first state chooses the change, which therefore stays the same while a script is shrunk.
pub(crate) fn check(before: &Timeline) -> Result<Report, Failure> {
    let change = CHANGES[(before.state_at(0).digest() % CHANGES.len() as u64) as usize];
    let settings = Settings::read(change).expect("the changes are valid");
    let Ok(now) = Timeline::run(Rc::clone(before.model()), settings) else {
        return Ok(Report::default());
    };
    let mut report = meaning::of_change(before, &now);
    std::mem::take(&mut report.failures).into_iter().next().map_or(Ok(report), |mut failure| {
        failure.message += &format!(", beside a run with {change}");
        Err(failure)
    })
}
