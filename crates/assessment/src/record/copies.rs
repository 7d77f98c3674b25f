//! The table of the records in each broker's log.

use highwater_diagram::mark::Mark;
use highwater_engine::verdict::LostBy;
use highwater_messages::Label;
use highwater_messages::fate::{self, RecordStatement, Term};
use highwater_protocol::Offset;

use super::replicas::{ReplicaHistory, When};
use super::subject::RecordSubject;
use super::{history, terms};
use crate::document::{Block, Line, Piece, Row};

pub(super) fn table(subject: &RecordSubject<'_>, replicas: &[ReplicaHistory]) -> Block {
    let lang = subject.lang();
    let mut head = vec![Label::Broker.text(lang).to_owned()];
    head.extend([Term::State, Term::Since, Term::Until].map(|term| term.text(lang).to_owned()));
    let rows = replicas.iter().map(|it| row(subject, it)).collect();
    Block::Table { name: Term::Copies.text(lang).to_owned(), head, rows }
}

fn row(subject: &RecordSubject<'_>, replica: &ReplicaHistory) -> Row {
    let (locale, broker) = (&subject.locale(), replica.broker);
    let since = match replica.arrival {
        Some(When { event: None, .. }) => {
            Line::text(RecordStatement::FromTheStart.localize(locale))
        }
        Some(when) => terms::time(subject, When { event: None, ..when }),
        None => Line::text("–"),
    };
    let until = match replica.removals.last() {
        Some((_, when)) if replica.arrival < Some(*when) => terms::time(subject, *when),
        _ => Line::text("–"),
    };
    let name = Line::marked(locale.broker(broker.0), Mark::Broker(broker.0));
    let stands_out = history::loss(subject).is_some_and(|(_, loss)| matches!(loss.by, LostBy::Removal(id, _) | LostBy::NeverHad(id) if id == broker));
    Row { cells: vec![name, states(subject, replica), since, until], stands_out }
}

/// Each range of offsets refers to its place in the picture.
fn states(subject: &RecordSubject<'_>, replica: &ReplicaHistory) -> Line {
    let (lang, broker) = (subject.lang(), replica.broker);
    let is_down = subject.state.broker(broker).is_some_and(|it| !it.has_process());
    let pieces = replica.states.iter().map(|(state, offsets)| {
        let Some((first, last)) = offsets.first().zip(offsets.last()) else {
            return [Piece::Text(state.say(lang))];
        };
        let is_whole =
            replica.states.len() == 1 && offsets.len() == subject.offsets(Offset::ZERO).len();
        let text =
            if is_whole { state.say(lang) } else { fate::part(lang, (*first, last + 1), *state) };
        let text = if is_down { fate::down(lang, &text) } else { text };
        [Piece::Marked(
            text,
            Mark::Record { partition: subject.partition().0, offset: *first, broker: broker.0 },
        )]
    });
    Line(pieces.collect::<Vec<_>>().join(&Piece::Text(", ".to_owned())))
}
