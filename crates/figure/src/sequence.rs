//! A figure as the text of a sequence diagram (Mermaid), for wikis that draw those and run no script.

use highwater_diagram::sequence::{Entry, Sequence, Tone};
use highwater_diagram::sketch::travel::{Freight, News, Travel};
use highwater_engine::event::{Event, Fact};
use highwater_engine::ledger::BatchId;
use highwater_engine::table::SmallSet;
use highwater_engine::{Category, Cluster, Node, PartitionId};
use highwater_messages::{Lang, Locale, record_label};
use highwater_protocol::Offset;

use crate::beat::message;
use crate::{Figure, Take};

/// A scene with steady traffic has more messages than anyone reads. Its faults and elections are all shown.
const MESSAGES_MAX: usize = 24;

impl Figure {
    /// The messages, faults and elections of each scene, followed by its caption.
    #[must_use]
    pub fn sequence(&self, lang: Lang) -> String {
        let Some(take) = self.take() else { return String::new() };
        let last = take.timeline().last();
        let brokers = last.brokers().iter().map(|broker| Node::Broker(broker.id));
        let mut diagram =
            Builder { take, sequence: Sequence::new(brokers), requested: SmallSet::default() };
        if let Some(side) = self.sides().get(self.side()) {
            diagram.note(side);
        }
        let mut from = 0;
        for (index, scene) in take.scenes().iter().enumerate() {
            diagram.events(from, scene.position, lang);
            diagram.note(&take.text(index, lang));
            from = scene.position;
        }
        diagram.sequence.mermaid(&Locale::of(lang, last))
    }
}

struct Builder<'a> {
    take: &'a Take,
    sequence: Sequence,
    /// The batches whose request has been drawn.
    requested: SmallSet<BatchId>,
}

impl Builder<'_> {
    /// Draws what happens after one position, up to another.
    fn events(&mut self, from: usize, to: usize, lang: Lang) {
        let timeline = self.take.timeline();
        let mut messages = 0;
        for position in from + 1..=to {
            for event in timeline.events_at(position) {
                if event.fact.partition().is_some_and(|id| timeline.last().config().is_internal(id))
                {
                    continue;
                }
                if matches!(event.fact.category(), Category::Fault | Category::Election) {
                    self.note(&self.take.tell(event.id, lang).what);
                } else if messages < MESSAGES_MAX
                    && self.message(event, &timeline.state_at(position))
                {
                    messages += 1;
                    if messages == MESSAGES_MAX {
                        self.note("…");
                    }
                }
            }
        }
    }

    /// Returns false if the event is no message.
    fn message(&mut self, event: &Event, after: &Cluster) -> bool {
        let Some(travel) = message(&event.fact, after) else { return false };
        match event.fact {
            Fact::Appended { batch, .. } => {
                self.requested.insert(batch);
            }
            // A rejected batch is never appended.
            Fact::Refused { batch, .. } | Fact::Unknown { batch, .. }
                if self.requested.insert(batch) =>
            {
                let text = record_label(&after.ledger().batch(batch).name);
                self.sequence.push(Entry::Records { from: travel.to, to: travel.from, text });
            }
            _ => {}
        }
        let Travel { from, to, .. } = travel;
        let response = |text, tone| Entry::Response { from, to, text, tone };
        self.sequence.push(match &travel.freight {
            Freight::Records(span, _) => {
                let more =
                    if span.len() == 1 { String::new() } else { format!(" +{}", span.len() - 1) };
                let name =
                    record_name(&travel, span.from, after).unwrap_or(format!("@{}", span.from));
                Entry::Records { from, to, text: name + &more }
            }
            Freight::HighWatermark(offset) => response(format!("HW {offset}"), Tone::Plain),
            Freight::Word(text, News::Bad) => response(text.clone(), Tone::Failure),
            Freight::Word(text, _) => response(text.clone(), Tone::Plain),
        });
        true
    }

    fn note(&mut self, text: &str) {
        self.sequence.push(Entry::remark(text.to_owned()));
    }
}

/// The record at an offset, in the log of the broker that receives it or else of the one that sends it.
fn record_name(travel: &Travel, offset: u32, after: &Cluster) -> Option<String> {
    let ((Node::Broker(broker), _) | (_, Node::Broker(broker))) = (travel.to, travel.from) else {
        return None;
    };
    let entry = after.replica(broker, PartitionId(travel.partition))?.log.entry(Offset(offset))?;
    Some(record_label(&after.ledger().record_name(entry.record)))
}
