//! The result of a failover.

use highwater_engine::{Event, Fact};
use highwater_phrase::{Lang, mirror as words, record_label};
use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;

use super::{Line, MarkedRecord, Side};
use crate::label::Severity;

/// By then a group has joined, and has found where to start.
const RESUMED_MS: Millis = 4_500;

pub(crate) fn event(run: &Timeline) -> Option<&Event> {
    run.pair()?;
    run.events().find(|it| matches!(it.fact, Fact::FailedOver { .. }))
}

/// The moment that shows it.
pub(crate) fn time(run: &Timeline) -> Option<Millis> {
    event(run).map(|it| it.at + RESUMED_MS)
}

pub(super) fn lacked_offsets(run: &Timeline) -> bool {
    event(run).is_some()
        && !run.events().any(|it| matches!(it.fact, Fact::GroupOffsetSynced { .. }))
}

/// The first acknowledged record that the target lacks.
pub(super) fn first_missing(run: &Timeline) -> Option<MarkedRecord> {
    let pair = run.pair().filter(|it| it.has_failed_over())?;
    let first = pair.records().into_iter().find(|it| it.fate.is_missing())?;
    let name = record_label(&pair.source.ledger().record_name(first.record)).into();
    Some(MarkedRecord {
        name,
        partition: first.partition,
        offset: first.source_offset?.0,
        is_lost: true,
    })
}

impl Side {
    /// What the group has skipped or repeated, if it has failed over.
    #[must_use]
    pub fn group_line(&self, lang: Lang) -> Option<Line> {
        let Line { severity, lead, .. } = self.group_verdict(lang)?;
        let text =
            if self.lacked_offsets { format!("{lead}. {}", words::no_offset(lang)) } else { lead };
        Some(Line::new(severity, words::group(lang), text))
    }

    pub(super) fn group_verdict(&self, lang: Lang) -> Option<Line> {
        let mirror = self
            .cell
            .outcome
            .mirror
            .filter(|it| it.failover.is_some() && it.skipped + it.repeated > 0)?;
        let skips =
            (mirror.skipped > 0).then(|| words::skips(lang, words::records(lang, mirror.skipped)));
        let repeats = (mirror.repeated > 0)
            .then(|| words::repeats(lang, words::records(lang, mirror.repeated)));
        let severity = if skips.is_some() { Severity::Loss } else { Severity::Outage };
        Some(Line::new(
            severity,
            Vec::from_iter(skips.into_iter().chain(repeats)).join(", "),
            String::new(),
        ))
    }
}
