//! A run that is played a little at a time, so that a page can handle input in between.

use std::future::poll_fn;
use std::pin::{Pin, pin};
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

use highwater_engine::start::ConfigError;

use super::Timeline;
use crate::recording::Keep;
use crate::setup::Setup;

/// A [`Timeline::run`] that has not ended yet.
#[doc(hidden)]
pub struct PendingRun(Pin<Box<dyn Future<Output = Result<Timeline, ConfigError>>>>);

impl PendingRun {
    /// Nothing is played yet.
    #[must_use]
    pub fn new(setup: &Setup) -> PendingRun {
        let scenario = Rc::clone(&setup.scenario);
        PendingRun(Box::pin(Timeline::play_fitted(scenario, setup.settings, Keep::Frames)))
    }

    /// Plays on for a few milliseconds. It must not be called again once it has returned the run.
    pub fn advance(&mut self) -> Poll<Result<Timeline, ConfigError>> {
        self.0.as_mut().poll(&mut Context::from_waker(Waker::noop()))
    }
}

/// Ends the present call of [`PendingRun::advance`].
pub(crate) async fn pause() {
    let mut has_paused = false;
    poll_fn(
        |_| if std::mem::replace(&mut has_paused, true) { Poll::Ready(()) } else { Poll::Pending },
    )
    .await;
}

/// Plays on through every pause.
pub(super) fn at_once<T>(run: impl Future<Output = T>) -> T {
    let (mut run, mut context) = (pin!(run), Context::from_waker(Waker::noop()));
    loop {
        if let Poll::Ready(run) = run.as_mut().poll(&mut context) {
            return run;
        }
    }
}
