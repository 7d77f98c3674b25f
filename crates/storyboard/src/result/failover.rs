//! The result of a failover.

use highwater_assessment::assessment::Measure;
use highwater_engine::mirror::Site;
use highwater_engine::{Event, Fact};
use highwater_messages::{Lang, mirror as words, record_label};
use highwater_protocol::lag::Millis;
use highwater_scenario::{FrameCause, Timeline};

use super::{MarkedRecord, ResultLine, Side};
use crate::label::Severity;

/// By then a group has joined, and has found where to start.
pub const RESUMED_MS: Millis = 4_500;

pub fn event(run: &Timeline) -> Option<&Event> {
    run.pair()?;
    run.events().find(|it| matches!(it.fact, Fact::FailedOver { .. }))
}

/// The moment that shows it, and what was done or copied later.
pub(super) fn time(run: &Timeline) -> Option<Millis> {
    event(run)?;
    let (source, target) = (run.showing(Site::Source), run.showing(Site::Target));
    let command = source.frames().rfind(|it| matches!(it.cause, FrameCause::Command(_)))?;
    let change =
        target.events().rfind(|it| matches!(it.fact, Fact::MirrorFetched { .. } | Fact::Broken(_)));
    Some(change.map_or(0, |it| it.at).max(command.at) + RESUMED_MS)
}

/// For how long the source had been down; `None` if the clients left one that was running.
pub(super) fn wait(run: &Timeline) -> Option<Millis> {
    let source = run.showing(Site::Source);
    let failover = event(&source)?;
    run.clusters_at(source.position_of(failover.id)?)
        .pair()
        .filter(|it| it.is_down(Site::Source))?;
    let last_stop = source
        .events()
        .rfind(|it| it.id < failover.id && matches!(it.fact, Fact::Stopped { .. }))?;
    Some(failover.at - last_stop.at)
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
    pub fn group_line(&self, lang: Lang) -> Option<ResultLine> {
        let mut harms = self.group_harms(lang);
        // If no record is lost, the line about the records already says what the group skips.
        harms.retain(|harm| harm.severity != Severity::Loss || self.assessment.outcome.lost > 0);
        let severity = harms.first()?.severity;
        let lead = Vec::from_iter(harms.into_iter().map(|it| it.lead)).join(", ");
        let text =
            if self.lacked_offsets { format!("{lead}. {}", words::no_offset(lang)) } else { lead };
        Some(ResultLine::new(severity, words::group(lang), text))
    }

    /// The worse of the two, which is all that fits above a picture.
    pub(super) fn group_verdict(&self, lang: Lang) -> Option<ResultLine> {
        self.group_harms(lang).into_iter().next()
    }

    fn group_harms(&self, lang: Lang) -> Vec<ResultLine> {
        let amount = |measure| {
            (self.assessment.outcome.has_failed_over() && self.assessment.number(measure) > 0)
                .then(|| words::amount(lang, self.assessment.amount(measure)))
        };
        let skips =
            amount(Measure::Skipped).map(|amount| (Severity::Loss, words::skips(lang, amount)));
        let repeats = amount(Measure::Reprocessed)
            .map(|amount| (Severity::Outage, words::repeats(lang, amount)));
        skips
            .into_iter()
            .chain(repeats)
            .map(|(severity, lead)| ResultLine::new(severity, lead, String::new()))
            .collect()
    }
}
