//! The picture as a table, for those who can't see it and for those who want numbers.
//!
//! It is made of the scene that the picture is made of, so both say the same.

use highwater_assessment::document::{Answer, Block, Line, Row};
use highwater_assessment::moment::Moment;
use highwater_diagram::describe;
use highwater_diagram::{Scene, View};
use highwater_messages::Label;

/// Every copy of every partition, and the messages under way.
#[must_use]
pub(crate) fn table(moment: Moment<'_>) -> Answer {
    let lang = moment.lang;
    let label = |label: Label| label.text(lang).to_owned();
    let scene = Scene::of(&moment.cluster(), View { recent: &[], course: &[], pan: None });
    let table = describe::scene_table(&scene, &moment.locale());
    let row = |cells: Vec<String>| Row {
        cells: cells.into_iter().map(Line::from).collect(),
        stands_out: false,
    };
    let mut blocks = vec![Block::Table {
        name: label(Label::TableView),
        head: table.head,
        rows: table.rows.into_iter().map(row).collect(),
    }];
    let none = table.messages.is_empty();
    blocks.push(Block::Heading(label(if none { Label::NoMessages } else { Label::Messages })));
    blocks.extend(table.messages.into_iter().map(|line| Block::Text(line.into())));
    Answer { title: label(Label::TableView), blocks, ..Answer::default() }
}
