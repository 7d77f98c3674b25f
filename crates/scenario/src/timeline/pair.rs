//! The two clusters of a run with a mirror. They share their positions.

use std::borrow::Cow;

use highwater_engine::Cluster;
use highwater_engine::mirror::Site;
use highwater_engine::pair::{Clusters, Pair};

use super::Timeline;
use crate::availability::AvailabilityLog;

#[doc(hidden)]
impl Timeline {
    /// The cluster whose states, frames and events the timeline returns.
    #[inline]
    #[must_use]
    pub fn shown(&self) -> Site {
        self.shown.unwrap_or_default()
    }

    /// Chooses that cluster, so that code for a single cluster can show either. Availability then follows the clients.
    /// Commands and the outcome don't depend on it.
    pub fn show(&mut self, site: Site) {
        self.shown = self.pair().map(|_| site);
    }

    /// The same run, showing a cluster.
    #[must_use]
    pub fn showing(&self, site: Site) -> Cow<'_, Timeline> {
        let mut run = Cow::Borrowed(self);
        if self.pair().is_some() && self.shown != Some(site) {
            run.to_mut().show(site);
        }
        run
    }

    /// Shows the cluster that the scenario names.
    #[must_use]
    pub fn for_display(mut self) -> Timeline {
        self.show(self.pair().map(|it| it.config().shown).unwrap_or_default());
        self
    }

    #[must_use]
    pub fn clusters_at(&self, position: usize) -> Clusters {
        self.recording().state_at(position)
    }

    #[must_use]
    pub fn last_clusters(&self) -> &Clusters {
        self.recording().head()
    }

    /// The last state of a pair.
    #[must_use]
    pub fn pair(&self) -> Option<Pair<'_>> {
        self.last_clusters().pair()
    }

    pub(crate) fn source(&self) -> &Cluster {
        self.recording().source()
    }

    pub(super) fn availability_log(&self) -> &AvailabilityLog {
        if self.shown.is_some() {
            self.recording().client_availability()
        } else {
            &self.recording().availability
        }
    }
}
