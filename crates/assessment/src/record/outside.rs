//! A record's copies outside the ISR: in remote storage, and across a mirror.

use highwater_engine::ledger::BatchId;
use highwater_engine::mirror::Site;
use highwater_engine::pair::{MirroredRecord, Pair};
use highwater_messages::picture::Term;
use highwater_messages::{Lang, mirror, record_label, tiers};
use highwater_protocol::RecordId;

use super::subject::RecordSubject;
use crate::document::{Block, Line};
use crate::moment::Moment;

pub(super) fn in_remote_storage(subject: &RecordSubject<'_>) -> Option<Block> {
    let (state, lang, batch) = (&subject.state, subject.lang(), subject.ledger());
    let sentence = |index| {
        let record = Some(RecordId(batch.first.0 + index)).filter(|it| subject.contains(*it))?;
        let is_remote = state
            .remote_segments(batch.partition)
            .flat_map(|it| &it.entries)
            .any(|it| it.record == record);
        Some((
            record,
            match (is_remote, state.is_lost(subject.batch, index)) {
                (false, _) => tiers::lacks_record(lang),
                (true, false) => tiers::has_record(lang),
                (true, true) => tiers::has_lost_record(lang),
            },
        ))
    };
    state.is_tiered(batch.partition).then(|| {
        list(subject, tiers::storage(lang), (0..batch.count).filter_map(sentence).collect())
    })
}

/// What MirrorMaker has done with records of the source.
pub(super) fn across_mirror(subject: &RecordSubject<'_>, pair: Pair<'_>) -> Block {
    let skipped = Vec::from_iter(
        pair.unprocessed().into_iter().filter(|it| it.1).filter_map(|(copy, _)| pair.origin(copy)),
    );
    let records =
        Vec::from_iter(pair.records().into_iter().filter(|it| subject.contains(it.record)));
    let sentence = |it: &MirroredRecord| {
        (
            it.record,
            describe(pair, it, (records.len() == 1, skipped.contains(&it.record)), subject.lang()),
        )
    };
    list(
        subject,
        format!(
            "{} → {}",
            mirror::title(subject.lang(), Site::Source),
            mirror::title(subject.lang(), Site::Target)
        ),
        records.iter().map(sentence).collect(),
    )
}

/// The records that were written after the failover, and that the group has skipped.
pub(super) fn skipped_in_target(subject: &RecordSubject<'_>, pair: Pair<'_>) -> Option<Block> {
    let lang = subject.lang();
    let skipped = pair.unprocessed().into_iter().filter(|(it, is_passed)| {
        *is_passed && subject.contains(*it) && pair.origin(*it).is_none()
    });
    let sentences = Vec::from_iter(skipped.map(|(it, _)| (it, mirror::group_skipped(lang))));
    (subject.moment.timeline.shown() == Site::Target && !sentences.is_empty())
        .then(|| list(subject, Term::ConsumerGroup.text(lang), sentences))
}

fn describe(
    pair: Pair<'_>,
    record: &MirroredRecord,
    (is_alone, is_skipped): (bool, bool),
    lang: Lang,
) -> String {
    let offsets = Vec::from_iter(record.offsets.iter().map(ToString::to_string)).join(", ");
    let sentences = [
        Some(mirror::fate(lang, record.fate)),
        (is_alone && !offsets.is_empty()).then(|| mirror::at_offsets(lang, offsets)),
        record.is_extra.then(|| mirror::is_extra(lang)),
        pair.source.groups().next().map(|_| {
            if is_skipped {
                mirror::group_skipped(lang)
            } else {
                mirror::processed(lang, pair.times_done(record.record))
            }
        }),
    ];
    Vec::from_iter(sentences.into_iter().flatten()).join(" ")
}

/// Neighbours with the same sentence share a line.
fn list(subject: &RecordSubject<'_>, head: String, sentences: Vec<(RecordId, String)>) -> Block {
    let name = |id| record_label(&subject.state.ledger().record_name(id));
    let line = |run: &[(RecordId, String)]| match run {
        [(first, text), .., (last, _)] => format!("{}–{}: {text}", name(*first), name(*last)),
        _ => format!("{}: {}", name(run[0].0), run[0].1),
    };
    Block::List {
        head,
        items: sentences.chunk_by(|a, b| a.1 == b.1).map(line).map(Line::text).collect(),
    }
}

/// The same for a batch of either cluster.
pub(crate) fn of_batch(moment: Moment<'_>, batch: BatchId) -> Option<Block> {
    let (clusters, source) =
        (moment.timeline.clusters_at(moment.position), moment.timeline.showing(Site::Source));
    let (pair, name) = (clusters.pair()?, &moment.timeline.last().ledger().batch(batch).name);
    let subject = RecordSubject::find(Moment { timeline: &source, ..moment }, name)
        .filter(|it| !pair.source.config().is_internal(it.partition()))?;
    Some(across_mirror(&subject, pair))
}
