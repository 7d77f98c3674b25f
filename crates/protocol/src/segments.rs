//! The segments of a log that is measured in bytes. Their bounds follow from the times of its bytes, so they need no list.
//! [`crate::retention`] has the logs that are counted in records.

use crate::lag::Millis;

/// The default of `segment.bytes`.
const SEGMENT_BYTES: u64 = 1 << 30;
/// The default of `segment.ms`: seven days. Source: `LogConfig.DEFAULT_SEGMENT_MS`.
pub const SEGMENT_TIME: Millis = 7 * 24 * 3_600_000;
/// The default of `log.segment.delete.delay.ms`: how long the file of a deleted segment stays.
pub const DELETE_DELAY: Millis = 60_000;
/// `log.flush.offset.checkpoint.interval.ms`: how often the recovery points are written down.
pub const RECOVERY_CHECKPOINT_INTERVAL: Millis = 60_000;

/// A topic's sizes.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct TopicSizes {
    /// `retention.bytes`, which holds for each replica of each partition.
    pub retention: Option<u64>,
    /// `segment.bytes`
    pub segment: Option<u64>,
    /// `segment.ms`
    pub segment_time: Option<Millis>,
}

/// Consecutive bytes of a log that were written at a constant rate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Span {
    pub bytes: u64,
    /// The timestamps of the first and the last byte.
    pub first: Millis,
    pub last: Millis,
}

#[derive(Clone, Copy)]
struct SegmentStart {
    base: u64,
    time: Millis,
}

/// `value * part / whole` without overflow.
fn scaled(value: u64, part: u64, whole: u64) -> u64 {
    (u128::from(value) * u128::from(part) / u128::from(whole.max(1))) as u64
}

impl Span {
    /// When so many of the bytes had been written.
    #[must_use]
    pub fn time_of(&self, bytes: u64) -> Millis {
        self.first + scaled(self.last - self.first, bytes.min(self.bytes), self.bytes)
    }

    /// How many of the bytes had been written by a time.
    #[inline]
    #[must_use]
    pub fn written_by(&self, time: Millis) -> u64 {
        if time >= self.last {
            self.bytes
        } else if time <= self.first {
            0
        } else {
            scaled(self.bytes, time - self.first, self.last - self.first)
        }
    }

    /// The span without its first so many bytes.
    #[inline]
    #[must_use]
    pub fn after(self, bytes: u64) -> Span {
        if bytes == 0 {
            return self;
        }
        Span { bytes: self.bytes.saturating_sub(bytes), first: self.time_of(bytes), ..self }
    }
}

/// The bytes at the start of a log that are older than a retention time.
#[must_use]
pub fn expired(log: &[Span], retention_time: Option<Millis>, now: Millis) -> u64 {
    let Some(limit) = retention_time.and_then(|time| now.checked_sub(time)?.checked_sub(1)) else {
        return 0;
    };
    let whole = log.iter().take_while(|span| span.last <= limit).count();
    log.iter().take(whole + 1).map(|span| span.written_by(limit)).sum()
}

impl TopicSizes {
    /// `segment.bytes` or its default.
    #[must_use]
    pub fn segment(self) -> u64 {
        self.segment.unwrap_or(SEGMENT_BYTES).max(1)
    }

    /// The size of a log's active segment, if none was rolled by time. The others were flushed when they rolled.
    #[must_use]
    pub fn active(self, size: u64) -> u64 {
        size.checked_sub(1).map_or(0, |last| last % self.segment() + 1)
    }

    /// The last segment that begins within the first so many bytes of a log. A segment is rolled by the first write that
    /// finds it full or older than `segment.ms`. Source: `LogSegment.shouldRoll`.
    fn segment_at(self, log: &[Span], position: u64) -> SegmentStart {
        let mut segment = SegmentStart { base: 0, time: log.first().map_or(0, |span| span.first) };
        let mut start = 0;
        for span in log {
            if let Some(first) =
                self.roll_in(segment, start, span).filter(|first| start + first <= position)
            {
                let size = span.written_by(span.first.saturating_add(self.roll_time()));
                let last = (position - start).min(span.bytes - 1);
                let base = last - (last - first) % size.clamp(1, self.segment());
                segment = SegmentStart { base: start + base, time: span.time_of(base) };
            }
            start += span.bytes;
            if position < start {
                break;
            }
        }
        segment
    }

    /// After how many bytes of a span, which begins at `start` in the log, a segment is rolled.
    fn roll_in(self, segment: SegmentStart, start: u64, span: &Span) -> Option<u64> {
        let room = (segment.base + self.segment()).saturating_sub(start);
        let in_time = span.written_by(segment.time.saturating_add(self.roll_time()));
        Some(room.min(in_time)).filter(|bytes| *bytes < span.bytes)
    }

    /// `segment.ms` or its default.
    #[must_use]
    pub fn roll_time(self) -> Millis {
        self.segment_time.unwrap_or(SEGMENT_TIME)
    }

    /// The size of the rolled segments within the first so many bytes of a log.
    #[must_use]
    pub fn rolled(self, log: &[Span], bytes: u64) -> u64 {
        self.segment_at(log, bytes).base
    }

    /// What a retention check deletes: whole segments of the `committed` bytes, as long as `retention.bytes` remain or
    /// they are among the `expired` bytes. Source: `UnifiedLog.deleteOldSegments`.
    #[must_use]
    pub fn deletable(self, log: &[Span], committed: u64, expired: u64) -> u64 {
        let size: u64 = log.iter().map(|span| span.bytes).sum();
        let excess = self.retention.map_or(0, |kept| size.saturating_sub(kept));
        let most = excess.max(expired).min(committed);
        if most >= size { size } else { self.rolled(log, most) }
    }

    /// The size and the newest timestamp of a log's first segment.
    #[must_use]
    pub fn first_segment(self, log: &[Span]) -> (u64, Millis) {
        let segment = self.segment_at(log, 0);
        let (mut size, mut newest) = (0, segment.time);
        for span in log {
            match self.roll_in(segment, size, span) {
                Some(0) => break,
                Some(bytes) => return (size + bytes, span.time_of(bytes)),
                None => (size, newest) = (size + span.bytes, span.last),
            }
        }
        (size, newest)
    }

    /// What is read after an unclean shutdown, if `recent` bytes were appended since the last checkpoint: every segment
    /// from the one that was active then. Source: `LogLoader.recoverLog`.
    #[must_use]
    pub fn to_recover(self, size: u64, recent: u64) -> u64 {
        recent.min(size) + self.active(size.saturating_sub(recent))
    }
}
