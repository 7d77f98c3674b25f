//! Which expectations of the script do not hold, and what is the case instead.

use highwater_assessment::document::{Answer, Block, Row};
use highwater_assessment::moment::Moment;
use highwater_messages::Label;
use highwater_scenario::Held;

/// The expectations that failed or were never reached.
#[must_use]
pub(crate) fn unmet(moment: Moment<'_>) -> Answer {
    let lang = moment.lang;
    let scenario = moment.timeline.model();
    let expectations = moment.timeline.expectations().iter();
    let unmet = expectations.filter(|found| matches!(found.held, Held::No | Held::NotReached));
    let rows = unmet.map(|expectation| Row {
        cells: vec![
            expectation.line.to_string().into(),
            scenario.format_expectation(expectation).into(),
            expectation
                .found
                .as_ref()
                .map_or("–".to_owned(), |found| {
                    scenario.format_found(&expectation.condition, found)
                })
                .into(),
        ],
        stands_out: false,
    });
    let head = [Label::LineNumber, Label::Expected, Label::FoundInstead];
    let table = Block::Table {
        name: Label::UnmetExpectations.text(lang).to_owned(),
        head: head.map(|label| label.text(lang).to_owned()).into(),
        rows: rows.collect(),
    };
    let title = Label::UnmetExpectations.text(lang).to_owned();
    Answer { title, blocks: vec![table], ..Answer::default() }
}
