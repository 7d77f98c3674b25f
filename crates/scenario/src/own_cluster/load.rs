//! The load of a user's cluster.

use std::rc::Rc;

use highwater_engine::PartitionId;
use highwater_engine::capacity::Limit;
use highwater_engine::config::Preload;
use highwater_engine::traffic::Producers;
use highwater_protocol::LeaderEpoch;
use highwater_protocol::retention::UNLIMITED_TIME;
use serde::Serialize;

use super::ProducerSetup;
use crate::model::Scenario;
use crate::script::SIZED_PRELOAD_RECORDS;

const MB: u64 = 1_000_000;
const GB: u64 = 1_000 * MB;

/// How much a topic holds and gets, and how fast a broker copies.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Load {
    /// The bytes of one copy of all partitions.
    pub size: u64,
    /// Bytes per second.
    pub write_rate: u64,
    /// The `network.speed` of each broker.
    pub copy_speed: u64,
    /// How many producers share the write rate. `None` leaves that to the release.
    pub producers: Option<u32>,
}

impl Load {
    /// The one that a result without a load offers.
    pub const MEDIUM: Load =
        Load { size: 500 * GB, write_rate: 5 * MB, copy_speed: 100 * MB, producers: Some(20) };

    /// Small, medium and large.
    pub const PRESETS: [Load; 3] = [
        Load { size: 10 * GB, write_rate: MB, copy_speed: 50 * MB, producers: Some(4) },
        Load::MEDIUM,
        Load { size: 5_000 * GB, write_rate: 50 * MB, copy_speed: 250 * MB, producers: Some(200) },
    ];

    /// The load of a scenario that has a size, a write rate and a copy speed.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Option<Load> {
        let capacity = &scenario.config.capacity;
        let producer = ProducerSetup::of(scenario);
        Some(Load {
            size: Some(capacity.preloads.values().sum()).filter(|it| *it > 0)?,
            write_rate: producer.write_rate?,
            producers: producer
                .producers
                .filter(|it| *it != Producers::UNLIMITED)
                .map(|it| it.count),
            copy_speed: *capacity.limits.get(&Limit::NetworkSpeed)?,
        })
    }
}

impl Scenario {
    /// This scenario with a load on its first topic.
    #[must_use]
    #[doc(hidden)]
    pub fn with_load(&self, load: Load) -> Scenario {
        let (mut new, mut producer) = (self.clone(), ProducerSetup::of(self));
        new.replace_load(Some(load), &mut producer);
        new.fit_script(self, producer);
        new.config.capacity.has_read_preloads = true;
        new
    }

    /// A load's data has no age, so its topic gets `retention.ms=-1` in place of the default.
    pub(super) fn replace_load(&mut self, load: Option<Load>, producer: &mut ProducerSetup) {
        self.set_load(load);
        producer.write_rate = load.map(|load| load.write_rate);
        producer.set_count(load.and_then(|load| load.producers));
        let retention = &mut self.topics[0].retention.time;
        if retention.is_none_or(|time| time == UNLIMITED_TIME) {
            *retention = load.map(|_| UNLIMITED_TIME);
        }
    }

    /// Divides the data among the first topic's partitions, and sets the speed.
    pub(super) fn set_load(&mut self, load: Option<Load>) {
        let capacity = &mut self.config.capacity;
        self.config.preloads.clear();
        capacity.preloads.clear();
        capacity.preload_periods.clear();
        capacity.limits.remove(&Limit::NetworkSpeed);
        let Some(load) = load else { return };
        capacity.limits.insert(Limit::NetworkSpeed, load.copy_speed);
        let partitions = self.topics[0].partitions as u64;
        for index in 0..partitions {
            let name: Rc<str> =
                if partitions == 1 { "old".into() } else { format!("old{index}-").into() };
            capacity.preloads.insert(Rc::clone(&name), (load.size + index) / partitions);
            self.config.preloads.push(Preload {
                partition: PartitionId(index as u16),
                name,
                count: SIZED_PRELOAD_RECORDS,
                epoch: LeaderEpoch::default(),
            });
        }
    }
}
