//! A figure as the text of a sequence diagram (Mermaid), for wikis that draw those and run no script.

use std::collections::BTreeSet;

use highwater_engine::event::{Event, Fact};
use highwater_engine::ledger::BatchId;
use highwater_engine::{Category, Cluster, Node, PartitionId};
use highwater_phrase::{Lang, Locale, record_label};
use highwater_protocol::Offset;
use highwater_scene::sketch::travel::{Freight, News, Travel};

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
        let mut diagram = Sequence {
            take,
            locale: Locale::of(lang, last),
            nodes: [Node::Producer].into_iter().chain(brokers).collect(),
            requested: BTreeSet::new(),
            lines: Vec::new(),
        };
        if let Some(side) = self.sides().get(self.side()) {
            diagram.note(side);
        }
        let mut from = 0;
        for (index, scene) in take.scenes().iter().enumerate() {
            diagram.events(from, scene.position, lang);
            diagram.note(&take.text(index, lang));
            from = scene.position;
        }
        diagram.text()
    }
}

struct Sequence<'a> {
    take: &'a Take,
    locale: Locale,
    /// The participants so far.
    nodes: Vec<Node>,
    /// The batches whose request has been drawn.
    requested: BTreeSet<BatchId>,
    lines: Vec<String>,
}

impl Sequence<'_> {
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
                self.arrow(
                    travel.to,
                    "->>",
                    travel.from,
                    &record_label(&after.ledger().batch(batch).name),
                );
            }
            _ => {}
        }
        let (arrow, text) = match &travel.freight {
            Freight::Records(span, _) => {
                let more =
                    if span.len() == 1 { String::new() } else { format!(" +{}", span.len() - 1) };
                (
                    "->>",
                    record_name(&travel, span.from, after).unwrap_or(format!("@{}", span.from))
                        + &more,
                )
            }
            Freight::HighWatermark(offset) => ("-->>", format!("HW {offset}")),
            Freight::Word(text, News::Bad) => ("--x", text.clone()),
            Freight::Word(text, _) => ("-->>", text.clone()),
        };
        self.arrow(travel.from, arrow, travel.to, &text);
        true
    }

    fn arrow(&mut self, from: Node, arrow: &str, to: Node, text: &str) {
        for node in [from, to] {
            if !self.nodes.contains(&node) {
                self.nodes.push(node);
            }
        }
        self.lines.push(format!("{}{arrow}{}: {}", self.id(from), self.id(to), escaped(text)));
    }

    fn note(&mut self, text: &str) {
        let last = self.nodes.last().copied().unwrap_or(Node::Producer);
        self.lines.push(format!("Note over P,{}:wrap: {}", self.id(last), escaped(text)));
    }

    fn id(&self, node: Node) -> String {
        match node {
            Node::Broker(id) => format!("B{}", self.locale.ids.get(id)),
            Node::Producer => "P".to_owned(),
            Node::Consumer => "C".to_owned(),
            Node::Controller => "K".to_owned(),
            Node::Voter(id) => format!("K{}", id.0),
            Node::Member(id) => format!("G{id}"),
        }
    }

    fn text(&self) -> String {
        let participant = |node: &Node| {
            format!("participant {} as {}", self.id(*node), self.locale.heading(*node))
        };
        let lines = self.nodes.iter().map(participant).chain(self.lines.iter().cloned());
        lines.fold("sequenceDiagram\n".to_owned(), |text, line| text + "  " + &line + "\n")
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

/// Mermaid ends a text at `;` and `#`, and reads tags, directives and formulas in it.
fn escaped(text: &str) -> String {
    let escape = |c: char| match c {
        ';' | '#' | '<' | '>' | '&' | '%' | '$' => format!("#{};", u32::from(c)),
        '\n' => " ".to_owned(),
        c => c.to_string(),
    };
    text.chars().map(escape).collect()
}
