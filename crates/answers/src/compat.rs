//! Released functions that the product no longer uses. They are re-exported at their old paths.
#![expect(deprecated, reason = "adapters for released callers")]

use highwater_phrase::difference::EndWord;
use highwater_phrase::{Lang, Locale};
use highwater_protocol::node_ids::NodeIds;
use highwater_scenario::ScriptEnd;
use highwater_scenario::condition::Condition;

use crate::document::Answer;
use crate::question::{Question, QuestionError};
use crate::{changed, html};

impl Question {
    /// Reads a question, with the broker ids that are selected for the thread.
    ///
    /// # Errors
    /// A [`QuestionError`] that says what is wrong with it.
    #[deprecated(note = "use `Question::parse`")]
    pub fn read(text: &str) -> Result<Question, QuestionError> {
        Question::parse(text, &NodeIds::selected())
    }
}

/// Writes an answer as HTML, with the broker ids that are selected for the thread.
#[deprecated(note = "use `html::render`")]
#[must_use]
pub fn write(answer: &Answer) -> String {
    html::render(answer, &NodeIds::selected())
}

/// How a script ended. `text` writes the condition on a line.
#[deprecated(note = "writes brokers with the ids that are selected for the thread")]
#[must_use]
pub fn end(end: &ScriptEnd, lang: Lang, text: impl Fn(u32, &Condition) -> String) -> EndWord {
    changed::script_end(end, &Locale::new(lang, &NodeIds::selected()), text)
}
