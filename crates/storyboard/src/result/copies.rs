//! What a result says about restoring the copies.

use highwater_assessment::assessment::OUTAGE_MS;
use highwater_assessment::assessment::coarse_duration;
use highwater_engine::Fact;
use highwater_engine::capacity::CatchUp;
use highwater_messages::{Locale, capacity as words};
use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;
use highwater_scenario::outcome::LostLogs;

use super::{Assessment, ResultLine};
use crate::label::Severity;

/// What became of the number of copies.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CopiesResult {
    /// A whole log was copied, which takes no time in a run without sizes.
    CopiedAtOnce,
    /// There were fewer for so long.
    Restored(Millis),
    StillMissing,
    NeverCatchesUp(CatchUp),
}

impl CopiesResult {
    pub(super) fn of(run: &Timeline, assessment: &Assessment) -> Option<CopiesResult> {
        if assessment.lost_logs == LostLogs::All || assessment.outcome.metadata.is_some() {
            return None;
        }
        let Some(bytes) = assessment.outcome.bytes else {
            return copies_whole_log(run).then_some(CopiesResult::CopiedAtOnce);
        };
        if let Some(copy) = run.last().catch_ups().into_iter().find(|it| it.time_left.is_none()) {
            Some(CopiesResult::NeverCatchesUp(copy))
        } else if bytes.ends_with_fewer_copies {
            Some(CopiesResult::StillMissing)
        } else {
            // The time is that of the source, which says nothing about the cluster that clients use after a failover.
            (bytes.with_fewer_copies >= OUTAGE_MS && !assessment.outcome.has_failed_over())
                .then_some(CopiesResult::Restored(bytes.with_fewer_copies))
        }
    }

    /// The third line of a result.
    #[must_use]
    pub fn line(self, locale: &Locale, is_compared: bool) -> ResultLine {
        let lang = locale.lang;
        let text = match self {
            CopiesResult::CopiedAtOnce => {
                return ResultLine::new(
                    Severity::Unknown,
                    String::new(),
                    words::copied_at_once(lang),
                );
            }
            CopiesResult::Restored(ms) => words::copies_restored(lang, coarse_duration(lang, ms)),
            CopiesResult::StillMissing => words::copies_missing(lang),
            CopiesResult::NeverCatchesUp(copy) => {
                words::copies_never(lang, words::bottleneck(locale, &copy))
            }
        };
        let lead = if is_compared { words::copies_now } else { words::copies };
        ResultLine::new(Severity::Outage, lead(lang), text)
    }
}

/// Whether a new disk or a new replica has been filled from a leader.
fn copies_whole_log(run: &Timeline) -> bool {
    let mut empty = Vec::new();
    for event in run.events() {
        match event.fact {
            Fact::CopyDeleted { partition, broker } => empty.push((partition, broker)),
            Fact::ReplicasChanged { partition, ref adding, .. } => {
                empty.extend(adding.iter().map(|id| (partition, *id)))
            }
            Fact::Replicated { partition, broker, .. } if empty.contains(&(partition, broker)) => {
                return true;
            }
            _ => {}
        }
    }
    false
}
