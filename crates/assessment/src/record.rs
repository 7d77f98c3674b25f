//! What became of a record: appended where, on disk where, acknowledged, visible, read, cut, last held.
//!
//! Everything is read from events, logs and the engine's ledger. Who lost a record is the engine's
//! verdict; who held the last copy is said beside it.

mod copies;
mod history;
mod outside;
mod replicas;
mod subject;
mod terms;

pub(crate) use outside::of_batch as across_mirror;

use highwater_engine::mirror::Site;
use highwater_messages::mirror;
use std::iter;

use highwater_messages::fate::{RecordStatement, Term};
use highwater_messages::record_label;
use highwater_messages::{Label, caption, cause};

use crate::changed;
use crate::document::{Answer, Block, Line, Piece, Row};
use crate::moment::Moment;
pub use history::{History, Statement};
pub use replicas::{ReplicaHistory, When};
use subject::RecordSubject;

/// The fate of a batch, by its name or the mark of one of its records; `None` if there is none.
#[must_use]
pub fn record(moment: Moment<'_>, name: &str) -> Option<Answer> {
    let (clusters, lang) = (moment.timeline.clusters_at(moment.position), moment.lang);
    let source = moment.timeline.showing(Site::Source);
    let shown = RecordSubject::find(moment, name);
    // A mark names an offset, at which the other cluster can have another record.
    let name = &shown.as_ref().map_or(name.to_owned(), RecordSubject::name);
    let in_source = clusters
        .pair()
        .and_then(|_| RecordSubject::find(Moment { timeline: &source, ..moment }, name))
        .filter(|it| !it.state.config().is_internal(it.partition()));
    let Some(subject) = shown.as_ref().or(in_source.as_ref()) else {
        let is_elsewhere =
            moment.timeline.shown() == Site::Source && clusters.active_site() == Site::Target;
        return is_elsewhere.then(|| {
            record(Moment { timeline: &moment.timeline.showing(Site::Target), ..moment }, name)
        })?;
    };
    let all = (Term::AllRecords.text(lang).to_owned(), "records".to_owned());
    let others = subject.state.ledger().batches();
    let others = others.filter(|(id, _)| *id != subject.batch || subject.is_a_part());
    let others =
        others.map(|(_, batch)| (record_label(&batch.name), format!("record {}", batch.name)));
    let mut blocks = Vec::from_iter(
        in_source
            .as_ref()
            .zip(clusters.pair())
            .map(|(subject, pair)| outside::across_mirror(subject, pair)),
    );
    if let Some(subject) = &shown {
        blocks.extend(clusters.pair().and_then(|pair| outside::skipped_in_target(subject, pair)));
        blocks.extend(
            clusters.pair().map(|_| Block::Heading(mirror::title(lang, moment.timeline.shown()))),
        );
        let history = History::of(subject);
        blocks.extend([
            Block::Terms(terms::of(subject, &history)),
            copies::table(subject, &history.replicas),
        ]);
        blocks.extend(outside::in_remote_storage(subject));
    }
    blocks.push(Block::Choices(iter::once(all).chain(others).collect()));
    let title = subject.titled(cause::ask_record(lang, &subject.name()));
    Some(Answer { title, blocks, ..Answer::default() })
}

/// The same before it is worded.
#[must_use]
pub fn history(moment: Moment<'_>, name: &str) -> Option<History> {
    RecordSubject::find(moment, name).map(|subject| History::of(&subject))
}

/// The fate of every batch.
#[must_use]
pub fn records(moment: Moment<'_>) -> Answer {
    let lang = moment.lang;
    let title = Term::AllRecords.text(lang).to_owned();
    let labels = [Term::Batch, Term::Appended].map(|term| term.text(lang).to_owned());
    let mut head = Vec::from(labels);
    head.push("acks".to_owned());
    head.push(Label::Producer.text(lang).to_owned());
    head.push(Term::Committed.text(lang).to_owned());
    head.push(Label::IsNow.text(lang).to_owned());
    let state = moment.cluster();
    let rows = state
        .ledger()
        .batches()
        .filter_map(|(_, batch)| Some(row(&RecordSubject::find(moment, &batch.name)?)));
    let rows: Vec<Row> = rows.collect();
    let blocks = vec![Block::Table { name: title.clone(), head, rows }];
    Answer { title, blocks, ..Answer::default() }
}

fn row(subject: &RecordSubject<'_>) -> Row {
    let locale = &subject.locale();
    let batch = subject.ledger();
    let lang = subject.lang();
    let name = batch.name.to_string();
    let ask = Line(vec![Piece::Ask(record_label(&name), format!("record {name}"))]);
    let cells = vec![
        ask,
        Line::text(subject.titled(terms::appends(subject))),
        Line::text(batch.acks.name()),
        Line::text(answer(subject)),
        Line::text(match batch.committed_at {
            Some(_) if subject.is_preloaded() => RecordStatement::FromTheStart.localize(locale),
            Some(at) => caption::time(lang, subject.state.ledger().run_time(at)),
            None => RecordStatement::NotPassed.localize(locale),
        }),
        Line::text(now(subject)),
    ];
    Row { cells, stands_out: subject.is_lost() }
}

/// What the producer was told.
fn answer(subject: &RecordSubject<'_>) -> String {
    changed::answer_in(&subject.state, &subject.ledger().name).say(subject.lang())
}

/// Where the records are now, in a few words: for the leader, and by broker.
fn now(subject: &RecordSubject<'_>) -> String {
    let locale = &subject.locale();
    let lang = subject.lang();
    let word = changed::fate_in(&subject.state, &subject.ledger().name);
    let holders = subject.holders();
    match holders.as_slice() {
        [] => word.text(lang).to_owned(),
        brokers => {
            format!(
                "{} · {}",
                word.text(lang),
                RecordStatement::HeldBy { brokers }.localize(locale)
            )
        }
    }
}
