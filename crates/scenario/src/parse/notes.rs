//! The `lesson`, `question`, `recovery` and `prevention` statements, which may appear anywhere.

use std::rc::Rc;

use super::cursor::{Cursor, Parsed};
use super::setup::{Given, Language};
use crate::error::{Alternative, Problem};
use crate::notes::{Procedure, ScenarioNotes};
use crate::script::Text;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NoteHead {
    Lesson,
    Question,
    Recovery,
    Prevention,
}

pub(super) const NOTE_HEADS: &[(&str, NoteHead)] = &[
    ("lesson", NoteHead::Lesson),
    ("question", NoteHead::Question),
    ("recovery", NoteHead::Recovery),
    ("prevention", NoteHead::Prevention),
];

#[derive(Default)]
pub(super) struct NotesDraft {
    pub(super) notes: ScenarioNotes,
    given: Vec<Given<(NoteHead, Language)>>,
}

impl NotesDraft {
    /// Reads the rest of a line that begins with `head`.
    pub(super) fn read(&mut self, head: NoteHead, mut cursor: Cursor<'_>) -> Parsed<()> {
        let here = cursor.fail(Problem::Unexpected);
        let mut accepted = vec![Alternative::Word("ko"), Alternative::Word("en")];
        if let Some(procedure) = self.described_procedure(head) {
            if cursor.takes_word("command") {
                procedure.commands.push(cursor.quoted()?);
                return cursor.end(Vec::new());
            }
            accepted.push(Alternative::Word("command"));
        }
        let language = cursor.choice(&[("ko", Language::Korean), ("en", Language::English)]);
        let language = language.map_err(|error| error.accepting(accepted))?;
        let words = cursor.quoted()?;
        cursor.end(Vec::new())?;
        let text = match head {
            NoteHead::Lesson => &mut self.notes.lesson,
            NoteHead::Recovery => &mut self.notes.recovery.text,
            NoteHead::Prevention => &mut self.notes.prevention.text,
            NoteHead::Question => {
                self.add_question(language, words);
                return Ok(());
            }
        };
        if let Some(before) = self.given.iter().find(|given| given.value == (head, language)) {
            return Err(here.with_problem(Problem::Repeated { before: before.line }));
        }
        self.given.push(Given { value: (head, language), line: cursor.line });
        text.put(language, words);
        Ok(())
    }

    /// A command is accepted only after the text that says when to run it.
    fn described_procedure(&mut self, head: NoteHead) -> Option<&mut Procedure> {
        let procedure = match head {
            NoteHead::Recovery => &mut self.notes.recovery,
            NoteHead::Prevention => &mut self.notes.prevention,
            NoteHead::Lesson | NoteHead::Question => return None,
        };
        (!procedure.text.is_empty()).then_some(procedure)
    }

    /// Translates the previous question if it lacks this language, or else starts a new one.
    fn add_question(&mut self, language: Language, words: Rc<str>) {
        let untranslated = self.notes.questions.pop_if(|last: &mut Text| match language {
            Language::Korean => last.ko.is_none(),
            Language::English => last.en.is_none(),
        });
        let mut question = untranslated.unwrap_or_default();
        question.put(language, words);
        self.notes.questions.push(question);
    }
}

/// The text without the notes and blank lines at its end. Line numbers are unchanged.
pub(crate) fn without_trailing_notes(text: &str) -> &str {
    let is_omitted = |line: &&str| {
        let first = line.split_whitespace().next();
        first.is_none_or(|first| NOTE_HEADS.iter().any(|(head, _)| *head == first))
    };
    let omitted: usize =
        text.split_inclusive('\n').rev().take_while(is_omitted).map(str::len).sum();
    &text[..text.len() - omitted]
}
