//! What a reader is asked, as it follows `predict`.

use highwater_protocol::LeaderEpoch;

use super::brokers::broker;
use super::cursor::{Cursor, Parsed};
use super::finish::{MOST_EPOCH, partition_before};
use super::names::Names;
use crate::prediction::Subject;

/// What `predict` can ask for.
#[derive(Clone, Copy)]
enum PredictHead {
    Leader,
    HighWatermark,
    Lost,
    Done,
    EpochEnd,
    Acked,
    Offset,
}

const ASKED: &[(&str, PredictHead)] = &[
    ("leader", PredictHead::Leader),
    ("hw", PredictHead::HighWatermark),
    ("lost", PredictHead::Lost),
    ("done", PredictHead::Done),
    ("epoch-end", PredictHead::EpochEnd),
    ("acked", PredictHead::Acked),
    ("offset", PredictHead::Offset),
];

/// `leader [PARTITION]`, `hw BROKER [PARTITION]`, `epoch-end EPOCH [PARTITION]`, or `lost`, `done`, `acked` or `offset` with a record
pub(super) fn subject(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<Subject> {
    Ok(match cursor.choice(ASKED)? {
        PredictHead::Leader => Subject::Leader(partition_before(cursor, names, &["in"])?),
        PredictHead::HighWatermark => {
            let broker = broker(cursor, names, None)?;
            Subject::HighWatermark(broker, partition_before(cursor, names, &["in"])?)
        }
        PredictHead::Lost => Subject::Lost(names.record(cursor)?),
        PredictHead::Acked => Subject::Acked(names.record(cursor)?),
        PredictHead::Offset => Subject::Offset(names.record(cursor)?),
        PredictHead::Done => Subject::Done(names.record(cursor)?),
        PredictHead::EpochEnd => {
            let epoch = LeaderEpoch(cursor.number(0, MOST_EPOCH)?);
            Subject::EpochEnd(epoch, partition_before(cursor, names, &["in"])?)
        }
    })
}
