//! Why something happened: its chain of causes, nearest first, in one to six sentences.
//!
//! What explains an event, and by which rule, its fact says (`highwater_engine::fact`). How many events
//! are told is in `chain`, the sentences in `steps` and `detail`, marks of the picture in `marks`.

mod chain;
mod detail;
mod marks;
pub(crate) mod past;
mod root;
pub(crate) mod steps;

use highwater_diagram::Mark;
use highwater_engine::fact::Root;
use highwater_engine::ledger::BatchId;
use highwater_engine::{Event, EventId};
use highwater_messages::cause::{self, Detail};
use highwater_messages::{Sentence, record_label};

use crate::document::{Answer, Block};
use crate::moment::Moment;
pub use marks::Present;
use past::Past;

/// Why an event happened; `None` if it has not, yet.
#[must_use]
pub fn event(moment: Moment<'_>, number: u32) -> Option<Answer> {
    let locale = &moment.locale();
    let past = Past::of(moment);
    let id = EventId(number);
    let fact = &past.event(id)?.fact;
    let mut blocks = vec![Block::Steps(steps::of(past, id, moment.lang))];
    blocks.extend(fact.batch().and_then(|batch| crate::record::across_mirror(moment, batch)));
    blocks.extend(fact.batch().map(|batch| ask_record(moment, batch)));
    Some(Answer { title: cause::Title::Event.localize(locale), blocks, ..Answer::default() })
}

/// Why what stands at a mark is as it is; `None` for a mark of something that isn't there.
#[must_use]
pub fn mark(moment: Moment<'_>, mark: &str) -> Option<Answer> {
    let locale = moment.locale();
    mark_worded_by(moment, Mark::named(mark, &locale.ids)?, &|it| it.localize(&locale))
}

/// The same, with another wording of what it says about the present.
pub fn mark_worded_by(
    moment: Moment<'_>,
    mark: Mark,
    say: &dyn Fn(Present<'_>) -> Sentence,
) -> Option<Answer> {
    marks::answer(moment, mark, say)
}

/// What a chain adds to the sentence of an event.
pub fn detail_worded_by(
    moment: Moment<'_>,
    event: &Event,
    say: &dyn Fn(Detail<'_>) -> String,
) -> Option<String> {
    let past = Past::of(moment);
    detail::of(past, event, &past.after(event.id), say)
}

/// The events that explain one, nearest first, and the root cause with its event.
#[must_use]
pub fn causes(moment: Moment<'_>, event: EventId) -> (Vec<EventId>, Option<(EventId, Root)>) {
    let chain = chain::of(Past::of(moment), event);
    (chain.events, chain.root)
}

fn ask_record(moment: Moment<'_>, batch: BatchId) -> Block {
    let name = &moment.timeline.last().ledger().batch(batch).name;
    let words = cause::ask_record(moment.lang, &record_label(name));
    Block::Choices(vec![(words, format!("record {name}"))])
}
