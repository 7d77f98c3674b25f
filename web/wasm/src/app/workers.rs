//! Keeps the workers that play unwatched runs supplied, each with one request in flight.

use gloo::timers::callback::Timeout;
use highwater_assessment::assessment::Assessment;
use highwater_trials::grid;
use highwater_trials::stress;
use highwater_trials::stress::Trial;
use serde::Serialize;
use serde::de::DeserializeOwned;
use yew::Callback;

use crate::intent::Panel;
use crate::page;
use crate::store::Store;
use crate::worker::Worker;

/// The most workers of the stress test.
const STRESS_WORKERS_MAX: usize = 4;

/// Requests wait this long after a move of a slider, or until it is released, so that they delay no picture.
const PAUSE_MS: u32 = 50;

/// A worker's response.
pub enum RunsResponse {
    /// The results of the grid or the table of failures.
    Cells(Result<Vec<Vec<Assessment>>, String>),
    /// The trials that the stress test's worker with this index has played.
    Trials(usize, Result<Vec<Vec<Trial>>, String>),
}

/// A worker that is started with its first request.
struct LazyWorker<Request> {
    worker: Option<Worker<Request>>,
    in_flight: Option<Request>,
}

impl<Request: Serialize> LazyWorker<Request> {
    fn new() -> Self {
        LazyWorker { worker: None, in_flight: None }
    }

    /// Sends the next request, if there is one and none is in flight.
    fn supply<Response: DeserializeOwned + 'static>(
        &mut self,
        service: &str,
        next: impl FnOnce() -> Option<Request>,
        on_response: Callback<Result<Response, String>>,
    ) {
        if self.in_flight.is_none()
            && let Some(request) = next()
        {
            self.worker
                .get_or_insert_with(|| Worker::start(service, wasm_bindgen::module(), on_response))
                .send(&request);
            self.in_flight = Some(request);
        }
    }
}

pub(super) struct RunWorkers {
    cells: LazyWorker<Vec<grid::Request>>,
    stress: Vec<LazyWorker<stress::Request>>,
    pause: Option<Timeout>,
}

impl RunWorkers {
    pub(super) fn new() -> RunWorkers {
        let count = page::processors().clamp(1, STRESS_WORKERS_MAX);
        RunWorkers {
            cells: LazyWorker::new(),
            pause: None,
            stress: (0..count).map(|_| LazyWorker::new()).collect(),
        }
    }

    /// Sends no request until [`RunWorkers::resume`], which `on_end` has to lead to.
    pub(super) fn pause(&mut self, on_end: Callback<()>) {
        self.pause = Some(Timeout::new(PAUSE_MS, move || on_end.emit(())));
    }

    pub(super) fn resume(&mut self) {
        self.pause = None;
    }

    /// Requests the runs that the page lacks.
    pub(super) fn request(&mut self, store: &mut Store, on_response: &Callback<RunsResponse>) {
        if self.pause.is_some() {
            return;
        }
        let next = || Some(store.next_runs()).filter(|runs| !runs.is_empty());
        self.cells.supply("grid", next, on_response.reform(RunsResponse::Cells));
        if store.panel == Some(Panel::Stress) {
            for (index, worker) in self.stress.iter_mut().enumerate() {
                let on_trials = on_response.reform(move |it| RunsResponse::Trials(index, it));
                worker.supply("stress", || store.stress.next_request(), on_trials);
            }
        }
    }

    pub(super) fn receive(&mut self, store: &mut Store, response: RunsResponse) {
        match response {
            RunsResponse::Cells(cells) => {
                if let Some(requests) = self.cells.in_flight.take() {
                    store.cells.receive(requests, cells);
                }
            }
            RunsResponse::Trials(index, trials) => {
                if let Some(request) = self.stress[index].in_flight.take() {
                    store.stress.receive(request, trials);
                }
            }
        }
    }
}
