//! The wording of a history, term by term.

use highwater_engine::Fact;
use highwater_engine::ledger::Append;
use highwater_messages::fate::{RecordStatement as Said, Term};
use highwater_messages::{Label, caption, fate, tell};

use super::history::{History, Statement};
use super::replicas::When;
use super::subject::RecordSubject;
use crate::document::{Line, Piece};
use crate::why_event;

/// Every term with what is said of it.
pub(super) fn of(subject: &RecordSubject<'_>, history: &History) -> Vec<(String, Line)> {
    let lang = subject.lang();
    let terms = history.terms.iter().map(|(term, entries)| {
        let lines = entries
            .iter()
            .map(|(statement, when)| with_time(subject, say(subject, statement), *when).0);
        (
            term.text(lang).to_owned(),
            Line(lines.collect::<Vec<_>>().join(&Piece::Text("; ".to_owned()))),
        )
    });
    let mut terms: Vec<_> = terms.collect();
    terms.insert(1, (Label::Producer.text(lang).to_owned(), answered(subject)));
    terms.push((Label::IsNow.text(lang).to_owned(), Line::text(super::now(subject))));
    terms
}

fn say(subject: &RecordSubject<'_>, statement: &Statement) -> String {
    let (locale, lang) = (&subject.locale(), subject.lang());
    let said = match statement {
        Statement::Appended(at) if subject.is_preloaded() => {
            return format!("{} ({})", Said::FromTheStart.localize(locale), append(subject, at));
        }
        Statement::Appended(at) => return append(subject, at),
        Statement::Removed(broker, state) => return fate::removed(locale, *broker, *state),
        Statement::Lost(loss, by) => {
            return tell::loss_cause(locale, subject.state.ledger(), loss, *by);
        }
        Statement::LostWithoutVerdict => return fate::lost_without_verdict(lang),
        Statement::Forgotten => return highwater_messages::metadata::record_forgotten(lang),
        Statement::Polled(member) => return fate::polled(lang, member),
        Statement::KeptWithoutAck => return fate::kept_without_ack(lang),
        Statement::Cleaned => return fate::cleaned(lang),
        Statement::AbortedByTimeout => return fate::aborted(lang),
        Statement::NeverAppended => Said::NeverAppended,
        Statement::Preloaded => Said::FromTheStart,
        Statement::Committed(hw) => Said::Passed { hw: *hw },
        Statement::NotCommitted => Said::NotPassed,
        Statement::Read(broker) => Said::Read { broker: broker.0 },
        Statement::Hidden(broker) => Said::Hidden { broker: broker.0 },
        Statement::NotRead => Said::NotRead,
        Statement::NotRemoved => Said::NotGone,
        Statement::NotAcknowledged => Said::NoPromise,
        Statement::Kept => Said::PromiseKept,
        Statement::Undecided => Said::PromiseOpen,
        Statement::HeldBy(brokers) => Said::HeldBy { brokers },
        Statement::HeldLastBy(brokers) => Said::HeldLastBy { brokers },
        Statement::Nowhere => Said::Nowhere,
    };
    said.localize(locale)
}

/// Where the records were appended, without times.
pub(super) fn appends(subject: &RecordSubject<'_>) -> String {
    let texts: Vec<String> =
        subject.ledger().appends.iter().map(|it| append(subject, it)).collect();
    if texts.is_empty() {
        Said::NeverAppended.localize(&subject.locale())
    } else {
        texts.join("; ")
    }
}

fn append(subject: &RecordSubject<'_>, append: &Append) -> String {
    let (offsets, broker, epoch) = (subject.offsets(append.first), append.broker.0, append.epoch.0);
    Said::Append { broker, first: offsets.start, end: offsets.end, epoch }
        .localize(&subject.locale())
}

fn with_time(subject: &RecordSubject<'_>, text: String, when: Option<When>) -> Line {
    let mut line = Line::text(text);
    if let Some(when) = when {
        line.0.push(Piece::Text(" · ".to_owned()));
        line.0.extend(time(subject, when).0);
    }
    line
}

/// A time that leads to its position, and the question why its event happened.
pub(super) fn time(subject: &RecordSubject<'_>, When { position, event }: When) -> Line {
    let lang = subject.lang();
    let line = Line(vec![Piece::Seek(
        caption::time(lang, subject.moment.timeline.time_at(position)),
        position,
    )]);
    let Some(event) = event else { return line };
    line.then(Piece::Text(" ".to_owned()))
        .then(Piece::Ask(Term::Why.text(lang).to_owned(), why_event(event.0)))
}

fn answered(subject: &RecordSubject<'_>) -> Line {
    let text = format!("{} · {}", super::answer(subject), caption::acks(subject.ledger().acks));
    let event = subject.events().rfind(|event| match &event.fact {
        Fact::Acked { batch }
        | Fact::Refused { batch, .. }
        | Fact::Unknown { batch, .. }
        | Fact::WillRetry { batch, .. } => *batch == subject.batch,
        _ => false,
    });
    with_time(subject, text, event.map(|it| subject.when(it.id)))
}
