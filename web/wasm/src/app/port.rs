//! The way to the explorer, and how large the slices are in which it searches.
//!
//! In a worker a slice takes as long as a reader may wait for a cancelled search; in this thread, where
//! a browser gives no worker, as long as a frame can spare.

use highwater_queries::explorer::{FromExplorer, Search, ToExplorer};
use js_sys::Date;
use yew::Callback;

use crate::worker::{Worker, analysis_module};

const SLICE_FIRST: u32 = 500;
const SLICE_MAX: u32 = 1 << 17;
/// The length of a slice in ms, in a worker and in this thread.
const WORKER_MS: u64 = 40;
const HERE_MS: u64 = 8;

/// An open way to the explorer. Dropping it stops a search.
pub(super) struct Port {
    worker: Worker<ToExplorer>,
    /// The message that it began with.
    search: Search,
    slice: u32,
    began: u64,
    sent: u64,
}

impl Port {
    /// Opens a way and starts a search.
    pub(super) fn start(search: Search, on: Callback<Result<FromExplorer, String>>) -> Port {
        let worker = Worker::start("explorer", analysis_module(), on);
        worker.send(&ToExplorer::Search(search));
        let began = now();
        Port { worker, search, slice: SLICE_FIRST, began, sent: began }
    }

    /// Whether this is what it searches for.
    pub(super) fn is_for(&self, search: Search) -> bool {
        self.search == search
    }

    /// How many ms have passed since the start.
    pub(super) fn elapsed(&self) -> u64 {
        now().saturating_sub(self.began)
    }

    /// Has the explorer search on for about the length of a slice.
    pub(super) fn run(&mut self) {
        let took = now().saturating_sub(self.sent);
        let wanted = if self.worker.is_on_main_thread() { HERE_MS } else { WORKER_MS };
        if took < wanted / 2 {
            self.slice = (self.slice * 2).min(SLICE_MAX);
        } else if wanted < took {
            self.slice = (self.slice / 2).max(1);
        }
        self.sent = now();
        self.worker.send(&ToExplorer::GoOn(self.slice));
    }
}

fn now() -> u64 {
    Date::now() as u64
}
