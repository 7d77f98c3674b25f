//! What a moment is about in one run. It is chosen here once, and sentences, pictures and Why? present it.

use std::rc::Rc;

use highwater_engine::PartitionId;
use highwater_scenario::Timeline;

use crate::cause::{Cause, Decision};
use crate::correspondence::same_partition;
use crate::result::{MarkedRecord, Side};
use crate::runs::Which;
use crate::write::Write;

/// A partition, and the record in it that the sentences can name. The brokers are those of the moment's statements.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Subject {
    pub partition: PartitionId,
    /// The record, once it exists.
    pub record: Option<Rc<str>>,
    /// The offset around which the picture is drawn.
    pub offset: Option<u32>,
}

impl Subject {
    pub(crate) fn new(partition: PartitionId, write: Option<&Write<'_>>) -> Subject {
        let offset = write.and_then(|write| write.offsets().next()).map(|offset| offset.0);
        Subject { partition, record: write.map(|write| Rc::clone(&write.name)), offset }
    }
}

/// A run's part of a cause, unless that is about an internal topic, which no picture draws.
pub(crate) fn drawn_decision<'a>(
    cause: &'a Cause,
    which: Which,
    run: &Timeline,
) -> Option<&'a Decision> {
    cause.decision(which).filter(|decision| !run.last().config().is_internal(decision.partition))
}

/// Gives each side of a result the subject of its cause. `partition` is that of the present run, if the cause has none.
pub(crate) fn choose(
    sides: &mut [(Which, &Timeline, &mut Side)],
    cause: &Cause,
    partition: PartitionId,
) {
    let now = sides[sides.len() - 1].1;
    let decided = sides
        .iter()
        .rev()
        .find_map(|(which, run, _)| Some((*run, drawn_decision(cause, *which, run)?.partition)));
    let (chooser, partition) = decided.unwrap_or((now, partition));
    // Otherwise a record is only an example of the writes.
    let has_loss = sides.iter().any(|(.., side)| side.assessment.outcome.lost > 0);
    for (which, run, side) in sides {
        let decision = drawn_decision(cause, *which, run);
        let partition =
            decision.map_or_else(|| same_partition(chooser, partition, run), |it| it.partition);
        let named = decision.filter(|it| {
            it.kind.question().needs_record() || has_loss && it.position <= side.position
        });
        let write = named.and_then(|it| Write::named(run, it.record.as_ref()?));
        if let Some(write) = write.as_ref().filter(|_| !side.assessment.outcome.has_failed_over()) {
            // The result names only a record that it is about, and only for a loss.
            let is_marked = side.record.is_some() || write.is_lost();
            side.record =
                MarkedRecord::shown(run, side.position, &write.name).filter(|_| is_marked);
        }
        side.record.take_if(|record| record.partition != partition);
        side.subject = match (&write, &side.record) {
            (None, Some(MarkedRecord { name, offset, .. })) => {
                Subject { partition, record: Some(Rc::clone(name)), offset: Some(*offset) }
            }
            _ => Subject::new(partition, write.as_ref()),
        };
    }
}
