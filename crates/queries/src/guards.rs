//! The protocol's guards, one by one: what happens with each and without it can be searched for.

use highwater_assessment::document::{Answer, Block, Line, Piece, Row};
use highwater_explorer::kafka::Guard;
use highwater_messages::{Label, Lang, schedule};

use crate::SearchButton;

/// Every guard.
#[must_use]
pub(crate) fn guards(lang: Lang) -> Answer {
    let label = |label: Label| label.text(lang).to_owned();
    let button = |guard: Guard, words: Label, is_on: bool| {
        Line(vec![Piece::Search {
            text: label(words),
            name: format!("{}: {}", label(words), schedule::guard(lang, guard.name())),
            class: "",
            search: SearchButton::Guard { guard, is_on }.write(),
        }])
    };
    let rows = Guard::ALL.into_iter().map(|guard| Row {
        cells: vec![
            schedule::guard(lang, guard.name()).into(),
            guard.origin().unwrap_or_default().into(),
            button(guard, Label::WithGuard, true),
            button(guard, Label::WithoutGuard, false),
        ],
        stands_out: false,
    });
    let head = [Label::Guard, Label::Origin, Label::WithGuard, Label::WithoutGuard];
    let table = Block::Table {
        name: label(Label::Lab),
        head: head.map(label).into(),
        rows: rows.collect(),
    };
    let hint = Block::Text(label(Label::LabHint).into());
    Answer { title: label(Label::Lab), blocks: vec![hint, table], ..Answer::default() }
}
