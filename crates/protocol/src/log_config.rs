//! The settings of a topic's logs, and the values that Kafka rejects when it creates or alters a topic.
//!
//! Source: `LogConfig.validateTopicLogConfigValues`.

use crate::KafkaVersion;
use crate::compaction::CompactionLag;
use crate::flush::FlushPolicy;
use crate::retention::{CleanupPolicy, DEFAULT_TIME, Retention};
use crate::segments::TopicSizes;
use crate::tiers::Tiering;

/// A retention limit that keeps everything.
pub const UNLIMITED: i64 = -1;
/// A local retention limit that is the topic's total limit.
pub const SAME_AS_TOTAL: i64 = -2;

/// The policies in the order of their declaration, which is their value.
const POLICIES: [(CleanupPolicy, &str); 3] = [
    (CleanupPolicy::Delete, "delete"),
    (CleanupPolicy::Compact, "compact"),
    (CleanupPolicy::CompactAndDelete, "compact,delete"),
];

/// Each local limit with its total limit.
pub const LOCAL_LIMITS: [(LogSetting, LogSetting); 3] = [
    (LogSetting::LocalRetentionMs, LogSetting::RetentionMs),
    (LogSetting::LocalRetentionBytes, LogSetting::RetentionBytes),
    (LogSetting::LocalRetentionRecords, LogSetting::RetentionRecords),
];

macro_rules! log_settings {
    ($($setting:ident = $name:literal,)*) => {
        /// A setting of a topic's logs. Its value is a signed 64-bit number, as in Kafka.
        #[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
        pub enum LogSetting {
            $($setting,)*
        }

        impl LogSetting {
            pub const ALL: &[LogSetting] = &[$(LogSetting::$setting,)*];

            #[must_use]
            pub const fn name(self) -> &'static str {
                match self {
                    $(LogSetting::$setting => $name,)*
                }
            }
        }
    };
}

log_settings! {
    CleanupPolicy = "cleanup.policy",
    RetentionMs = "retention.ms",
    DeleteRetentionMs = "delete.retention.ms",
    MinCompactionLag = "min.compaction.lag.ms",
    MaxCompactionLag = "max.compaction.lag.ms",
    RetentionBytes = "retention.bytes",
    SegmentBytes = "segment.bytes",
    SegmentMs = "segment.ms",
    RetentionRecords = "retention.records",
    SegmentRecords = "segment.records",
    RemoteStorage = "remote.storage.enable",
    LocalRetentionMs = "local.retention.ms",
    LocalRetentionBytes = "local.retention.bytes",
    LocalRetentionRecords = "local.retention.records",
    FlushMessages = "flush.messages",
    FlushMs = "flush.ms",
}

impl LogSetting {
    /// A value as Kafka prints it.
    #[must_use]
    pub fn text(self, value: i64) -> String {
        match self {
            Self::CleanupPolicy => POLICIES[value as usize].1.to_owned(),
            Self::RemoteStorage => (value != 0).to_string(),
            _ => value.to_string(),
        }
    }

    /// The value that means the same as leaving the setting out, if there is one.
    fn unset_value(self) -> Option<i64> {
        match self {
            Self::CleanupPolicy | Self::RemoteStorage => Some(0),
            Self::RetentionBytes | Self::RetentionRecords => Some(UNLIMITED),
            Self::LocalRetentionMs | Self::LocalRetentionBytes | Self::LocalRetentionRecords => {
                Some(SAME_AS_TOTAL)
            }
            _ => None,
        }
    }
}

/// Why Kafka rejects the value of a setting.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Rejection {
    /// The value is above the value of this setting.
    Exceeds(LogSetting),
    /// Tiered storage does not support compacted topics.
    Compacted,
    /// The release accepts only values from the first to the second.
    OutOfRange(u64, u64),
    /// The release does not support tiered storage with several log directories.
    SeveralLogDirs,
}

/// The settings of a topic's logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct LogConfig {
    pub retention: Retention,
    pub compaction_lag: CompactionLag,
    pub sizes: TopicSizes,
    pub tiering: Tiering,
    pub flush: FlushPolicy,
}

impl LogConfig {
    /// The value of a setting, if the topic sets it.
    #[must_use]
    pub fn get(&self, setting: LogSetting) -> Option<i64> {
        let value = match setting {
            LogSetting::CleanupPolicy => Some(self.retention.policy as u64),
            LogSetting::RemoteStorage => Some(self.tiering.is_enabled.into()),
            LogSetting::RetentionMs => self.retention.time,
            LogSetting::DeleteRetentionMs => self.retention.tombstones,
            LogSetting::MinCompactionLag => self.compaction_lag.least,
            LogSetting::MaxCompactionLag => self.compaction_lag.most,
            LogSetting::RetentionBytes => self.sizes.retention,
            LogSetting::SegmentBytes => self.sizes.segment,
            LogSetting::SegmentMs => self.sizes.segment_time,
            LogSetting::RetentionRecords => self.retention.size.map(u64::from),
            LogSetting::SegmentRecords => self.retention.segment.map(u64::from),
            LogSetting::LocalRetentionMs => self.tiering.local_time,
            LogSetting::LocalRetentionBytes => self.tiering.local_bytes,
            LogSetting::LocalRetentionRecords => self.tiering.local_records.map(u64::from),
            LogSetting::FlushMessages => self.flush.messages.map(u64::from),
            LogSetting::FlushMs => self.flush.interval,
        };
        value.map(u64::cast_signed).filter(|value| Some(*value) != setting.unset_value())
    }

    /// Sets a value in the setting's range. [`UNLIMITED`] becomes the largest number, and so does a count that no log reaches.
    pub fn set(&mut self, setting: LogSetting, value: i64) {
        let number = (Some(value) != setting.unset_value()).then_some(value.cast_unsigned());
        let count = number.map(|count| u32::try_from(count).unwrap_or(u32::MAX));
        match setting {
            LogSetting::CleanupPolicy => self.retention.policy = POLICIES[value as usize].0,
            LogSetting::RemoteStorage => self.tiering.is_enabled = value != 0,
            LogSetting::RetentionMs => self.retention.time = number,
            LogSetting::DeleteRetentionMs => self.retention.tombstones = number,
            LogSetting::MinCompactionLag => self.compaction_lag.least = number,
            LogSetting::MaxCompactionLag => self.compaction_lag.most = number,
            LogSetting::RetentionBytes => self.sizes.retention = number,
            LogSetting::SegmentBytes => self.sizes.segment = number,
            LogSetting::SegmentMs => self.sizes.segment_time = number,
            LogSetting::RetentionRecords => self.retention.size = count,
            LogSetting::SegmentRecords => self.retention.segment = count,
            LogSetting::LocalRetentionMs => self.tiering.local_time = number,
            LogSetting::LocalRetentionBytes => self.tiering.local_bytes = number,
            LogSetting::LocalRetentionRecords => self.tiering.local_records = count,
            LogSetting::FlushMessages => self.flush.messages = count,
            LogSetting::FlushMs => self.flush.interval = number,
        }
    }

    /// The values that turn these settings into `wanted`.
    pub fn changes_to(self, wanted: LogConfig) -> impl Iterator<Item = (LogSetting, i64)> {
        let settings = LogSetting::ALL.iter().copied();
        settings.filter(move |setting| self.get(*setting) != wanted.get(*setting)).filter_map(
            move |setting| Some((setting, wanted.get(setting).or(setting.unset_value())?)),
        )
    }

    /// The setting for which the logs are counted in records. Limits in bytes and ages of preloads don't apply to such logs.
    #[must_use]
    pub fn counted_by(&self) -> Option<&'static str> {
        [
            LogSetting::RetentionRecords,
            LogSetting::SegmentRecords,
            LogSetting::LocalRetentionRecords,
        ]
        .into_iter()
        .find(|setting| self.get(*setting).is_some())
        .map(LogSetting::name)
        .or(self.retention.policy.compacts().then_some("cleanup.policy=compact"))
    }

    /// The first limit in bytes that the topic sets.
    #[must_use]
    pub fn byte_limit(&self) -> Option<LogSetting> {
        [LogSetting::RetentionBytes, LogSetting::LocalRetentionBytes, LogSetting::SegmentBytes]
            .into_iter()
            .find(|setting| self.get(*setting).is_some())
    }

    fn excess(&self, (lower, upper): (LogSetting, LogSetting)) -> Option<(LogSetting, Rejection)> {
        let limit = |setting| self.get(setting).map(i64::cast_unsigned);
        let default = (upper == LogSetting::RetentionMs).then_some(DEFAULT_TIME);
        (limit(lower)? > limit(upper).or(default)?).then_some((lower, Rejection::Exceeds(upper)))
    }

    /// The first setting that no release accepts with tiered storage.
    #[must_use]
    pub fn tiering_conflict(&self) -> Option<(LogSetting, Rejection)> {
        if !self.tiering.is_enabled {
            None
        } else if self.retention.policy.compacts() {
            Some((LogSetting::RemoteStorage, Rejection::Compacted))
        } else {
            LOCAL_LIMITS.into_iter().find_map(|limits| self.excess(limits))
        }
    }

    /// What a release rejects on brokers with so many log directories.
    #[must_use]
    pub fn rejections(&self, kafka: KafkaVersion, log_dirs: u8) -> Vec<(LogSetting, Rejection)> {
        let (least, most) = (kafka.min_segment_bytes(), i32::MAX as u64);
        let segment = self
            .sizes
            .segment
            .filter(|bytes| !(least..=most).contains(bytes))
            .map(|_| (LogSetting::SegmentBytes, Rejection::OutOfRange(least, most)));
        let dirs = (self.tiering.is_enabled && log_dirs > 1 && !kafka.has_tiered_log_dirs())
            .then_some((LogSetting::RemoteStorage, Rejection::SeveralLogDirs));
        let lag = self.excess((LogSetting::MinCompactionLag, LogSetting::MaxCompactionLag));
        [self.tiering_conflict(), segment, dirs, lag].into_iter().flatten().collect()
    }

    /// Whether Kafka alters these settings to `new`. From 3.9, turning tiered storage off needs
    /// `remote.log.delete.on.disable`, which is not modelled. An invalid value that the topic began with does not block other changes.
    #[must_use]
    pub fn can_change_to(&self, new: &LogConfig, kafka: KafkaVersion, log_dirs: u8) -> bool {
        let known = self.rejections(kafka, log_dirs);
        let is_tiering_valid = if new.tiering.is_enabled {
            kafka.has_tiered_storage()
        } else {
            !self.tiering.is_enabled || !kafka.validates_disabling_tiering()
        };
        is_tiering_valid
            && new.rejections(kafka, log_dirs).iter().all(|rejected @ (setting, _)| {
                known.contains(rejected) && self.get(*setting) == new.get(*setting)
            })
    }
}
