//! The positions of the three main settings at which a failure is compared.

use highwater_protocol::control::UncleanElection;
use serde::{Deserialize, Serialize};

use crate::model::Scenario;
use crate::settings::Settings;

/// The highest replication factor of a sweep, and of the slider.
pub const RF_MAX: u8 = 5;

/// One position of the three settings.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Position {
    /// The replication factor.
    pub rf: u8,
    /// `min.insync.replicas`.
    pub min_isr: u8,
    /// `unclean.leader.election.enable`.
    pub unclean: bool,
}

impl Position {
    /// Every replication factor with every minimum up to it, without and with unclean election: 30 positions.
    pub fn all() -> impl Iterator<Item = Position> {
        let sizes = (1..=RF_MAX).flat_map(|rf| (1..=rf).map(move |min_isr| (rf, min_isr)));
        sizes.flat_map(|(rf, min_isr)| {
            [false, true].map(|unclean| Position { rf, min_isr, unclean })
        })
    }

    /// The settings of a scenario at this position; the others are those of `base`.
    #[must_use]
    #[doc(hidden)]
    pub fn apply(self, scenario: &Scenario, base: &Settings) -> Settings {
        let unclean =
            if self.unclean { UncleanElection::Enabled } else { UncleanElection::Disabled };
        let settings = base
            .with_brokers(base.brokers().map(|count| count.max(self.rf)))
            .with_replication_factor(Some(self.rf))
            .with_min_insync_replicas(Some(self.min_isr))
            .with_unclean(Some(unclean));
        settings.without_defaults(scenario)
    }
}
