//! Texts about sizes, speeds and copies in a run, and about added and retired brokers.

use highwater_engine::capacity::{Amount, CatchUp, Limit, LimitValue};
use highwater_engine::traffic::Slowdown;
pub use highwater_input::units::{exact_size, format_size as size};
use highwater_protocol::bandwidth::{LimitedBy, Resource};
use highwater_protocol::lag::Millis;

use crate::compose::text;
pub use crate::messages::capacity::*;
use crate::outcome::duration;
use crate::{Lang, Locale, Sentence, caption, grouped};

/// Defines a function that words an [`Amount`]: records by one key, and bytes by the other.
macro_rules! amounts {
    ($($name:ident = $records:ident, $bytes:ident;)*) => {$(
        #[must_use]
        pub fn $name(lang: Lang, amount: Amount) -> String {
            match amount {
                Amount::Records(count) => text!(lang, $records { count }),
                Amount::Bytes(bytes) => text!(lang, $bytes { size: &size(bytes) }),
            }
        }
    )*};
}

amounts! {
    lost = PlayLost, BytesLost;
    lost_so_far = PlayLostSoFar, BytesLostSoFar;
    waiting = PlayWaiting, BytesWaiting;
    rejected = TradeRejected, BytesRejected;
    unknown = TradeUnknown, BytesUnknown;
    duplicated = TradeDuplicated, BytesDuplicated;
    failed = ResultFailedCount, BytesFailed;
    writes_fail = ResultManyFailed, BytesWritesFail;
    mirror_behind = PairBehind, BytesMirrorBehind;
    missing_in_target = PairMissing, BytesMissingInTarget;
    duplicated_in_target = PairDuplicated, BytesDuplicatedInTarget;
    skipped = PairSkipped, BytesSkipped;
    not_processed_yet = TradeNotProcessedYet, BytesUnprocessed;
    repeated = HarmRepeated, BytesRepeated;
}

/// `lag 3` or `lag 15 MB`
#[must_use]
pub fn lag(lang: Lang, lag: Amount) -> String {
    text!(lang, AppLabelLag { records: &amount(lag) })
}

/// The number of a load's producers.
#[must_use]
pub fn producer_count(lang: Lang, count: Option<u32>) -> String {
    count.map_or_else(|| text!(lang, LoadManyProducers), |count| grouped(count.into()))
}

/// `1,024` or `1.5 GB`
#[must_use]
pub fn amount(amount: Amount) -> String {
    match amount {
        Amount::Records(count) => grouped(count),
        Amount::Bytes(bytes) => size(bytes),
    }
}

/// `50 MB/s`
#[must_use]
pub fn speed(bytes: u64) -> String {
    format!("{}/s", size(bytes))
}

/// Bytes per second, or records per second if the traffic is given in records of a size.
#[must_use]
pub fn traffic_rate(bytes: u64, record_size: Option<u64>) -> String {
    record_size
        .map_or_else(|| speed(bytes), |size| format!("{}/s", grouped((bytes + size / 2) / size)))
}

/// From here on, a duration is given in minutes and hours.
pub const LONG_MS: Millis = 600_000;

/// `25 min`, `1 h 30 min` or `4 days`
pub(crate) fn long_duration(lang: Lang, ms: Millis) -> String {
    let minutes = ms.saturating_add(30_000) / 60_000;
    match (minutes / 60, minutes % 60) {
        (0, count) => text!(lang, CapacityMinutes { count }),
        (hours @ 96.., _) => text!(lang, CopiesDays { count: (hours + 12) / 24 }),
        (count, 0) => text!(lang, CopiesHours { count }),
        (hours, minutes) => text!(lang, HoursAndMinutes { hours, minutes }),
    }
}

/// An estimate, which has no fractions of a second, and no seconds from two minutes on.
#[must_use]
pub fn estimate(lang: Lang, ms: Millis) -> String {
    if ms < 120_000 {
        duration(lang, ms.max(1).next_multiple_of(1_000))
    } else {
        long_duration(lang, ms)
    }
}

/// The name and the value of a limit.
pub(crate) fn limit(lang: Lang, limit: Limit, value: Option<LimitValue>) -> (String, String) {
    let name = match limit {
        Limit::NetworkSpeed => text!(lang, LimitNetwork),
        Limit::DiskSpeed => text!(lang, LimitDiskSpeed),
        Limit::DiskSize => text!(lang, LimitDiskSize),
        Limit::LeaderThrottle => text!(lang, LimitLeaderThrottle),
        Limit::FollowerThrottle => text!(lang, LimitFollowerThrottle),
    };
    let unit = if limit == Limit::DiskSize { size } else { speed };
    (name, value.map_or_else(|| text!(lang, LimitNone), |it| unit(it.bytes)))
}

/// How long a follower still needs, or that it never catches up.
#[must_use]
pub fn catch_up(locale: &Locale, copy: &CatchUp) -> String {
    let (broker, size) = (copy.follower, &size(copy.backlog));
    match copy.time_left {
        Some(ms) => text!(locale, CatchUpTakes { broker, size, time: &estimate(locale.lang, ms) }),
        None if copy.is_in_sync => text!(locale, CatchUpFallsBehind { broker }),
        None => text!(locale, CatchUpNever { broker }),
    }
}

/// What limits it.
#[must_use]
pub fn bottleneck(locale: &Locale, copy: &CatchUp) -> String {
    limited_rate(locale, copy.limited_by, copy.rate, copy.write_rate)
}

/// Which member of the ISR slows down the producers, and what limits that member.
#[must_use]
pub fn slowdown(locale: &Locale, slowdown: &Slowdown) -> Sentence {
    let Slowdown { broker, rate, offered, limited_by, is_leader, is_expiring, .. } = *slowdown;
    let why = limited_rate(locale, limited_by, rate, 0);
    let (offered, rate) = (&speed(offered), &speed(rate));
    let what = match (is_leader, is_expiring) {
        (_, true) if slowdown.is_of_producers => text!(locale, ProducerLimitExpires),
        (_, false) if slowdown.is_of_producers => {
            text!(locale, ProducerLimitStatus { offered, rate })
        }
        (true, true) => text!(locale, SaturationExpires { broker }),
        (true, false) => text!(locale, SaturationStatus { broker, offered, rate }),
        (false, true) => text!(locale, SlowdownExpires { broker }),
        (false, false) => text!(locale, SlowdownStatus { broker, offered, rate }),
    };
    Sentence { what, why }
}

/// What has slowed down the producers.
#[must_use]
pub fn slowdown_cause(locale: &Locale, limited_by: LimitedBy) -> Option<String> {
    let limit = &limit_name(locale, limited_by)?;
    Some(text!(locale, SlowdownCause { limit }))
}

fn limit_name(locale: &Locale, limited_by: LimitedBy) -> Option<String> {
    Some(match limited_by {
        LimitedBy::Resource(broker, Resource::LeaderThrottle) => {
            text!(locale, ByLeaderThrottle { broker })
        }
        LimitedBy::Resource(broker, Resource::FollowerThrottle) => {
            text!(locale, ByFollowerThrottle { broker })
        }
        LimitedBy::Resource(broker, Resource::Sending | Resource::Receiving) => {
            text!(locale, ByNetwork { broker })
        }
        LimitedBy::Resource(broker, Resource::Disk) => text!(locale, ByDisk { broker }),
        LimitedBy::Resource(broker, Resource::SocketBuffer(_)) => {
            text!(locale, BySocketBuffer { broker })
        }
        LimitedBy::BatchSize(ms) => {
            text!(locale, ByBatchSize { time: &caption::time(locale.lang, ms) })
        }
        LimitedBy::RoundTrip(ms) => {
            text!(locale, ByRoundTrip { time: &caption::time(locale.lang, ms) })
        }
        LimitedBy::FetchSize | LimitedBy::Writes => return None,
    })
}

fn limited_rate(locale: &Locale, limited_by: LimitedBy, rate: u64, write_rate: u64) -> String {
    let Some(limit) = &limit_name(locale, limited_by) else {
        return text!(locale, ByFetchSize { rate: &speed(rate) });
    };
    match (&speed(rate), write_rate) {
        (rate, 0) => text!(locale, BottleneckIdle { limit, rate }),
        (rate, writes) => text!(locale, Bottleneck { limit, rate, writes: &speed(writes) }),
    }
}

/// The labels of a copy in the picture, the longest first.
#[must_use]
pub fn progress(lang: Lang, copy: &CatchUp) -> Vec<String> {
    let percent = format!("{}%", copy.percent());
    let (done, behind) = (
        text!(lang, ProgressOf { percent: &percent, size: &size(copy.size) }),
        behind(lang, size(copy.backlog)),
    );
    match copy.time_left {
        Some(ms) => {
            let left = text!(lang, ProgressLeft { time: &estimate(lang, ms) });
            vec![format!("{done} · {left}"), format!("{percent} · {left}"), left, percent]
        }
        None => {
            let never = text!(lang, ProgressNever);
            vec![
                format!("{behind} · {never}"),
                never,
                text!(lang, ProgressNeverShort),
                "∞".to_owned(),
            ]
        }
    }
}
