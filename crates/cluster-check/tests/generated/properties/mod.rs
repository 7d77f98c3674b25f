//! Relations between the answers to two inputs.

mod copy_times;
mod evidence;
mod removed_facts;
mod same_facts;
mod secrets;

use super::answer::Request;
use super::case::Case;
use super::print::request;
use super::state::{History, State};

/// A request in which two snapshots give exactly the write rates that an option would give.
fn steady_request(case: &Case, current: &State) -> Request {
    request(case, &History::steady(current.clone()))
}
