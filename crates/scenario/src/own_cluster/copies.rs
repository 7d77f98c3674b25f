//! A mirror and tiered storage for a user's cluster. Their intervals are short enough to watch.

use std::rc::Rc;

use highwater_engine::consumer::LogEdge;
use highwater_engine::group::CommitTime;
use highwater_engine::mirror::MirrorConfig;
use highwater_protocol::bandwidth::bytes_in;
use highwater_protocol::lag::Millis;
use highwater_protocol::mirror::MirrorSettings;

use super::default_group;
use crate::model::Scenario;

/// At a record per second, one is mostly on the link, and the first is copied before the first checkpoint.
const MIRROR_DELAY: Millis = 750;
/// The delays that a load chooses from, the longest first.
const MIRROR_DELAYS: [Millis; 3] = [MIRROR_DELAY, 250, 40];
/// The socket buffer and fetch size of a MirrorMaker that copies a load.
const MIRROR_BUFFER: u32 = 10 << 20;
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
        let mirror = &mut self.config.mirror;
        *mirror = is_on.then(|| {
            mirror.unwrap_or(MirrorConfig {
                settings,
                delay: MIRROR_DELAY,
                ..MirrorConfig::default()
            })
        });
        if is_on {
            let usual = default_group();
            let group = self.config.group.get_or_insert(usual);
            if (group.reset, group.commit) == (usual.reset, usual.commit) {
                (group.reset, group.commit) = (LogEdge::Latest, Some(CommitTime::After));
            }
        }
    }

    /// With its default buffer, MirrorMaker copies 44 kB/s over the usual link. A load therefore brings larger buffers, and
    /// the longest delay at which they carry twice the write rate. Other values in a user's text stay.
    pub(super) fn fit_mirror(&mut self, write_rate: Option<u64>) {
        let Some(mirror) = &mut self.config.mirror else { return };
        let defaults = MirrorSettings::default();
        for (size, default) in [
            (&mut mirror.settings.receive_buffer, defaults.receive_buffer),
            (&mut mirror.settings.partition_fetch_max, defaults.partition_fetch_max),
        ] {
            if [default, MIRROR_BUFFER].contains(size) {
                *size = if write_rate.is_some() { MIRROR_BUFFER } else { default };
            }
        }
        if MIRROR_DELAYS.contains(&mirror.delay) {
            let keeps_up = |delay: &Millis| {
                bytes_in(2 * write_rate.unwrap_or(0), 2 * delay) <= MIRROR_BUFFER.into()
            };
            let [.., shortest] = MIRROR_DELAYS;
            mirror.delay = MIRROR_DELAYS.into_iter().find(keeps_up).unwrap_or(shortest);
        }
    }

    #[must_use]
    pub fn has_local_retention(&self) -> bool {
        !self.config.tiering.is_empty()
    }

    pub(super) fn set_local_retention(&mut self) {
        let (config, topic) = (&mut self.config, &mut self.topics[0]);
        let tiering = config.tiering.entry(Rc::clone(&topic.name)).or_default();
        tiering.local_bytes = config.capacity.preloads.values().next().map(|it| it / LOCAL_SHARE);
        let (records, interval) =
            tiering.local_bytes.is_none().then_some((SEGMENT_RECORDS, TASK_INTERVAL)).unzip();
        (tiering.local_records, topic.retention.segment) = (records, records);
        let brokers = &mut config.broker_settings;
        (
            brokers.initial_task_delay,
            brokers.retention_check_interval,
            brokers.remote_log_task_interval,
        ) = (interval, interval, interval);
    }
}
