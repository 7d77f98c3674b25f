//! A mirror and tiered storage for a user's cluster. Their intervals are short enough to watch.

use std::rc::Rc;

use highwater_engine::consumer::LogEdge;
use highwater_engine::group::CommitTime;
use highwater_engine::mirror::MirrorConfig;
use highwater_protocol::lag::Millis;
use highwater_protocol::mirror::MirrorSettings;

use super::default_group;
use crate::model::Scenario;

/// At a record per second, one is mostly on the link, and the first is copied before the first checkpoint.
const MIRROR_DELAY: Millis = 750;
const TASK_INTERVAL: Millis = 1_000;
const SEGMENT_RECORDS: u32 = 3;
/// With a load, brokers keep one part in so many.
const LOCAL_SHARE: u64 = 10;

impl Scenario {
    /// A mirror brings a group with Kafka's `auto.offset.reset`, since its offsets are half of a failover.
    pub(super) fn set_mirror(&mut self, is_on: bool) {
        let settings = MirrorSettings {
            flush_interval: 5 * TASK_INTERVAL,
            checkpoint_seconds: 1,
            group_sync_seconds: 1,
            ..MirrorSettings::default()
        };
        let mirror = &mut Rc::make_mut(&mut self.deployment).mirror.0;
        *mirror = is_on.then(|| {
            mirror.unwrap_or(MirrorConfig {
                settings,
                delay: MIRROR_DELAY,
                ..MirrorConfig::default()
            })
        });
        if is_on {
            let usual = default_group();
            let group = self.group.get_or_insert(usual);
            if (group.reset, group.commit) == (usual.reset, usual.commit) {
                (group.reset, group.commit) = (LogEdge::Latest, CommitTime::After);
            }
        }
    }

    #[must_use]
    pub fn has_local_retention(&self) -> bool {
        !self.deployment.tiering.0.is_empty()
    }

    pub(super) fn set_local_retention(&mut self) {
        let (deployment, topic) = (Rc::make_mut(&mut self.deployment), &mut self.topics[0]);
        let tiering = deployment.tiering.0.entry(Rc::clone(&topic.name)).or_default();
        tiering.local_bytes =
            deployment.capacity.0.preloads.values().next().map(|it| it / LOCAL_SHARE);
        let (records, interval) =
            tiering.local_bytes.is_none().then_some((SEGMENT_RECORDS, TASK_INTERVAL)).unzip();
        (tiering.local_records, topic.retention.segment) = (records, records);
        let brokers = &mut deployment.brokers;
        (
            brokers.initial_task_delay.0,
            brokers.retention_check_interval.0,
            brokers.remote_log_task_interval.0,
        ) = (interval, interval, interval);
    }
}
