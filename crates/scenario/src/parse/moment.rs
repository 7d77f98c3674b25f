//! `moment TIME [nth=N] say [LANGUAGE] "…"` and `moment TIME [nth=N] hide|add|open`, which may appear anywhere.

use super::MOST_LINES;
use super::actions::restriction_and_end;
use super::cursor::{Cursor, Parsed};
use super::templates::merge_translation;
use crate::budget::RUN_MAX;
use crate::error::Problem;
use crate::model::Statement;
use crate::moment_edit::{EditKind, MomentEdit, MomentId};
use crate::script::{Action, Text};

/// Reads the rest of the line into `edits`.
pub(super) fn read(mut cursor: Cursor<'_>, edits: &mut Vec<MomentEdit>) -> Parsed<()> {
    let here = cursor.fail(Problem::Unexpected);
    let mut id = MomentId { time: cursor.duration_up_to(RUN_MAX)?, nth: 1 };
    if cursor.takes_word("nth") {
        cursor.equals()?;
        id.nth = cursor.number(1, MOST_LINES)?;
    }
    let mut text = Text::default();
    let kinds = [EditKind::Add, EditKind::Request, EditKind::Caption, EditKind::Open];
    let [add, request, hide, open] = kinds.map(|kind| (kind.word(), Some(kind)));
    let kind = cursor.choice(&[("say", None), hide, add, request, open])?;
    if kind.is_none() {
        let (language, words) = super::text::read(&mut cursor)?;
        text.set(language, words);
    }
    let kind = kind.unwrap_or(EditKind::Caption);
    let (generations, under) = restriction_and_end(&mut cursor, &[])?;
    let statement =
        Statement { generations, under, ..Statement::on_line(cursor.line, Action::Say(text)) };
    let same = edits.iter_mut().find(|edit| {
        (edit.id, edit.kind, edit.statement.generations, edit.statement.under)
            == (id, kind, generations, under)
    });
    let Some(same) = same else {
        edits.push(MomentEdit { id, kind, statement });
        return Ok(());
    };
    if same.caption().is_some() && merge_translation(&mut same.statement.action, &statement.action)
    {
        return Ok(());
    }
    Err(here.with_problem(Problem::Repeated { before: same.statement.line }))
}
