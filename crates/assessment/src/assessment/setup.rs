//! The settings of a run, as far as a comparison needs them.

use std::hash::{Hash, Hasher};

use highwater_engine::digest::StableHasher;
use highwater_engine::idempotence::Idempotence;
use highwater_engine::pair::Pair;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_scenario::model::Scenario;
use highwater_scenario::own_cluster::ClusterShape;
use highwater_scenario::sweep::Position;
use highwater_scenario::{Settings, Timeline};
use serde::{Deserialize, Serialize};

/// What a comparison needs to know about the setup of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct SetupSummary {
    /// Unclean election counts as off in a release that ignores the setting.
    pub topic: Position,
    /// The settings of the topic in a mirror's target.
    pub target: Option<Position>,
    /// The strongest `acks` of the run's writes.
    #[serde(with = "AcksDefinition")]
    pub acks: Acks,
    #[serde(with = "AcksDefinition")]
    pub(crate) weakest_acks: Acks,
    pub is_tiered: bool,
    /// The racks that have brokers, and all racks.
    pub(crate) racks: [u8; 2],
    /// With 0, the controller can't fail.
    pub(crate) controllers: u8,
    /// The `retries` that the script sets for its traffic.
    pub(crate) retries: Option<u32>,
    /// Whether the script turns `enable.idempotence` off.
    pub(crate) disables_idempotence: bool,
    /// The bytes and the records per second with which the traffic starts.
    pub(crate) workload: (u64, u32),
    /// A digest of all settings but the replication factor and the minimum.
    pub(crate) others: u32,
}

/// `protocol` does not depend on serde.
#[derive(Serialize, Deserialize)]
#[serde(remote = "Acks")]
enum AcksDefinition {
    None,
    Leader,
    All,
}

impl Default for SetupSummary {
    fn default() -> SetupSummary {
        SetupSummary {
            topic: position(&Settings::NONE),
            target: None,
            acks: Acks::All,
            weakest_acks: Acks::All,
            is_tiered: false,
            racks: [0; 2],
            controllers: 0,
            retries: None,
            disables_idempotence: false,
            workload: (0, 0),
            others: 0,
        }
    }
}

impl SetupSummary {
    /// The setup of a run under `settings`, which are its own or give the same events.
    #[must_use]
    pub fn of(run: &Timeline, settings: &Settings) -> SetupSummary {
        let (scenario, acks) = (run.model(), run.acks());
        let settings = scenario.effective_settings(&settings.in_force(scenario));
        let mut others = StableHasher::new(0);
        settings
            .with_replication_factor(None)
            .with_min_insync_replicas(None)
            .with_acks(Some(acks))
            .hash(&mut others);
        let mut topic = position(&settings);
        topic.unclean &= run.last_clusters().source().kafka().supports_unclean_setting();
        let shape = ClusterShape::of(scenario);
        let plan = scenario.script().iter().find_map(|it| it.action.command()?.traffic_plan());
        SetupSummary {
            topic,
            racks: [shape.racks, shape.racks + shape.tie_breakers].map(|count| count as u8),
            controllers: shape.controllers as u8,
            retries: shape.producer.retries,
            disables_idempotence: shape.producer.idempotence == Some(Idempotence::Off),
            target: run.pair().map(target_position),
            acks,
            weakest_acks: run.weakest_acks(),
            is_tiered: run.last_clusters().source().config().has_tiered_topics(),
            workload: plan.map_or((0, 0), |plan| match plan.bytes {
                Some(bytes) => (bytes, 0),
                None => (0, plan.traffic.rate),
            }),
            others: others.finish() as u32,
        }
    }
}

/// Where the three main controls stand.
#[must_use]
pub fn slider_position(scenario: &Scenario, settings: &Settings) -> Position {
    position(&scenario.effective_settings(&settings.in_force(scenario)))
}

/// Where the three main controls stand for the target of a mirror.
#[must_use]
pub fn target_position(pair: Pair<'_>) -> Position {
    let config = pair.config();
    Position {
        rf: config.settings.replication_factor,
        min_isr: config.min_insync_replicas,
        unclean: config.unclean == UncleanElection::Enabled,
    }
}

fn position(effective: &Settings) -> Position {
    Position {
        rf: effective.replication_factor().unwrap_or(1),
        min_isr: effective.min_insync_replicas().unwrap_or(1),
        unclean: effective.unclean() == Some(UncleanElection::Enabled),
    }
}
