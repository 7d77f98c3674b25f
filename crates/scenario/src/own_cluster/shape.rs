//! What two clusters can differ in, and how one of them plays the failure of the other.

use highwater_protocol::control::RackId;
use highwater_protocol::lag::Millis;

use super::{Load, ProducerSetup};
use crate::model::Scenario;
use crate::roles::BrokerRef;
use crate::script::Action;

/// The choices of the cluster's and the producer's menus.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClusterShape {
    pub brokers: usize,
    pub consumers: Option<u8>,
    /// The racks that are assigned to brokers.
    pub racks: usize,
    /// The racks that have only controllers.
    pub tie_breakers: usize,
    pub rack_delay: Millis,
    /// With 0, the controller can't fail.
    pub controllers: usize,
    pub is_combined: bool,
    pub producer: ProducerSetup,
    pub load: Option<Load>,
    /// The records per second with which the traffic starts, unless it is given in bytes.
    pub rate: Option<u32>,
}

impl ClusterShape {
    #[must_use]
    pub fn of(scenario: &Scenario) -> ClusterShape {
        let config = &scenario.config;
        let has_brokers = |name: &str| config.racks.iter().any(|rack| **rack == *name);
        let racks = config.distinct_racks().filter(|(_, name)| has_brokers(name)).count();
        ClusterShape {
            brokers: scenario.config.brokers.len(),
            consumers: scenario.config.group.map(|group| group.consumers),
            racks,
            tie_breakers: config.distinct_racks().count() - racks,
            rack_delay: config.rack_delay,
            controllers: scenario.config.controllers.voters().len(),
            is_combined: config.is_combined,
            producer: ProducerSetup::of(scenario),
            load: Load::of(scenario),
            rate: scenario.record_rate(),
        }
    }
}

impl Scenario {
    /// Whether two scenarios have the same cluster, topics and producer. A script that is written for its cluster
    /// plays on no other, so any scenario has the cluster of such a one.
    #[doc(hidden)]
    #[must_use]
    pub fn has_cluster_of(&self, other: &Scenario) -> bool {
        std::ptr::eq(self, other)
            || !(self.fits_any_cluster() && other.fits_any_cluster())
            || (&self.config, &self.topics, self.placement, &self.kept_timings)
                == (&other.config, &other.topics, other.placement, &other.kept_timings)
                && ProducerSetup::of(self) == ProducerSetup::of(other)
                // The traffic of a failure's own file is part of its script.
                && (!(self.is_own_cluster && other.is_own_cluster) || self.record_rate() == other.record_rate())
    }

    fn record_rate(&self) -> Option<u32> {
        let plan = self.script.iter().find_map(|it| it.action.command()?.traffic_plan())?;
        plan.bytes.is_none().then_some(plan.traffic.rate)
    }

    /// This cluster and its clients with the faults of another. A failure of a zone hits the rack of the first replica, which
    /// can be another rack in each cluster. A rack that the user has named stays the same.
    #[doc(hidden)]
    #[must_use]
    pub fn in_failure_of(&self, other: &Scenario) -> Scenario {
        let mut script = other.clone();
        let own = self.clone().scripted_racks().next().copied();
        let racks = Vec::from_iter(script.scripted_racks());
        if let Some((own, first)) = own.zip(racks.first().map(|rack| **rack)) {
            racks.into_iter().filter(|rack| **rack == first).for_each(|rack| *rack = own);
        }
        self.with_faults_of(&script)
    }

    /// The racks that the script names before the user's actions.
    fn scripted_racks(&mut self) -> impl Iterator<Item = &mut RackId> {
        let statements = self.script.iter_mut().filter(|statement| !statement.is_user_action);
        let selectors = statements.flat_map(|statement| match &mut statement.action {
            Action::Template(template) => &mut template.selectors[..],
            _ => &mut [],
        });
        selectors.flat_map(|selector| &mut selector.include).filter_map(|broker| match broker {
            BrokerRef::Rack(rack) => Some(rack),
            _ => None,
        })
    }
}
