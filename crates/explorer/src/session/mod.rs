//! A search for a page or a command line: started, run in slices, asked for its answer, dropped when it
//! is no longer wanted.
//!
//! Everything that goes in and comes out is plain: a [`SearchRequest`], a [`Report`], an [`SearchAnswer`]. Nothing
//! here reads a clock: the caller chooses how large a slice is.
//!
//! ```
//! use highwater_explorer::session::{SearchAnswer, SearchRequest, SearchSession, Stage};
//!
//! let request = SearchRequest::parse("generation hw\nrf 2\nfaults 2").expect("a good request");
//! let mut session = SearchSession::start(&request).expect("two replicas");
//! while session.run(10_000).stage == Stage::Working {}
//! let Some(SearchAnswer::Violated(found)) = session.answer() else { panic!("it holds") };
//! assert_eq!(found.faults, 2);
//! ```

mod answer;
mod kafka_search;
mod request;
mod run;

use std::num::NonZeroUsize;

pub use answer::{Report, SearchAnswer, Stage, StepLine, Violation};
pub use kafka_search::KafkaSearch;
pub(crate) use request::number;
pub use request::{KafkaRequest, ReferenceRequest, RequestError, SearchRequest, acks_by_name};
pub use run::{SearchRun, SearchSubject};

use crate::kafka::Kafka;
use crate::reference::Reference;

/// A search under way, of either model.
pub enum SearchSession {
    /// Of one partition of Kafka.
    Kafka(SearchRun<Kafka>),
    /// Of the abstract model.
    Reference(SearchRun<Reference>),
}

impl SearchSession {
    /// A search that has looked at nothing yet.
    ///
    /// # Errors
    /// [`RequestError::Settings`] for settings that can't be explored.
    pub fn start(request: &SearchRequest) -> Result<SearchSession, RequestError> {
        Ok(match request {
            SearchRequest::Kafka(request) => SearchSession::Kafka(request.start()?),
            SearchRequest::Reference(request) => {
                SearchSession::Reference(SearchRun::new(request.model, request.budget))
            }
        })
    }

    /// As [`SearchRun::run`].
    pub fn run(&mut self, successors: u64) -> Report {
        match self {
            SearchSession::Kafka(run) => run.run(successors),
            SearchSession::Reference(run) => run.run(successors),
        }
    }

    /// As [`SearchRun::run_parallel`].
    pub fn run_parallel(&mut self, successors: u64, threads: NonZeroUsize) -> Report {
        match self {
            SearchSession::Kafka(run) => run.run_parallel(successors, threads),
            SearchSession::Reference(run) => run.run_parallel(successors, threads),
        }
    }

    /// As [`SearchRun::report`].
    #[must_use]
    pub fn report(&self) -> Report {
        match self {
            SearchSession::Kafka(run) => run.report(),
            SearchSession::Reference(run) => run.report(),
        }
    }

    /// As [`SearchRun::answer`].
    #[must_use]
    pub fn answer(&self) -> Option<SearchAnswer> {
        match self {
            SearchSession::Kafka(run) => run.answer(),
            SearchSession::Reference(run) => run.answer(),
        }
    }
}
