//! The ways to spread one cluster over sites, each of which is a rack.

use std::rc::Rc;

use highwater_engine::config::ClusterConfig;
use highwater_engine::config::Controllers;

use crate::model::Scenario;
use crate::settings::Settings;

/// Where brokers and controllers run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SiteLayout {
    /// No racks.
    One,
    /// Two racks. The first has the majority of the controllers.
    Two,
    /// Two racks with brokers, and a third with only a controller.
    TieBreaker,
    /// Three racks.
    Three,
}

impl SiteLayout {
    /// All of them, in the order of the menu.
    pub const ALL: [SiteLayout; 4] =
        [SiteLayout::One, SiteLayout::Two, SiteLayout::TieBreaker, SiteLayout::Three];

    /// The racks of the brokers, and those of the controllers where they differ.
    fn racks(self) -> [Vec<Rc<str>>; 2] {
        let racks: [&[&str]; 2] = match self {
            SiteLayout::One => [&[], &[]],
            SiteLayout::Two => [&["a", "b"], &[]],
            SiteLayout::TieBreaker => [&["a", "b"], &["a", "b", "c"]],
            SiteLayout::Three => [&["a", "b", "c"], &[]],
        };
        racks.map(|names| names.iter().map(|name| Rc::from(*name)).collect())
    }

    /// The layout of a cluster; `None` if it has other racks.
    #[must_use]
    pub fn of(config: &ClusterConfig) -> Option<SiteLayout> {
        let racks = [config.racks.clone(), config.controller_racks.clone()];
        SiteLayout::ALL.into_iter().find(|layout| layout.racks() == racks)
    }

    /// Each rack has as many brokers and replicas, and any one rack can fail without taking the ISR below the minimum.
    pub(super) fn usual_settings(self, settings: &Settings, brokers: u8) -> Settings {
        let racks = self.racks()[0].len().max(1) as u8;
        let replicas = if racks == 2 { 4 } else { 3 };
        settings
            .with_brokers(Some((brokers / racks * racks).max(replicas)))
            .with_replication_factor(Some(replicas))
            .with_min_insync_replicas(Some(2))
    }

    /// Sites bring a quorum: a controller that can't fail would make every layout look safe.
    pub(super) fn apply(self, scenario: &mut Scenario) {
        let has_tie_breaker = self == SiteLayout::TieBreaker;
        let needs_quorum =
            self != SiteLayout::One && scenario.config.controllers == Controllers::One;
        if needs_quorum || has_tie_breaker && scenario.config.controllers.voters().len() < 3 {
            scenario.config.controllers = Controllers::Three;
        }
        let config = &mut scenario.config;
        [config.racks, config.controller_racks] = self.racks();
        config.is_combined &= !has_tie_breaker;
        if self == SiteLayout::One {
            config.rack_delay = 0;
        }
        scenario.topics[0].assignments.fill(None);
    }
}
