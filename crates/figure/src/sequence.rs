//! A figure as the text of a sequence diagram (Mermaid), for wikis that draw those and run no script.

use std::fmt::Write;

use highwater_engine::Node;
use highwater_phrase::Lang;
use highwater_phrase::Locale;
use highwater_protocol::node_ids::NodeIds;
use highwater_scene::sketch::travel::{Freight, News, Travel};

use crate::{Figure, in_sentences};

impl Figure {
    /// What travels in each scene, with its first sentence above.
    #[must_use]
    pub fn sequence(&self, lang: Lang) -> String {
        let Some(take) = self.take() else { return String::new() };
        let locale = Locale::of(lang, take.timeline().last());
        let id = |node| participant(node, &locale.ids);
        let brokers = take.timeline().last().brokers().iter().map(|broker| Node::Broker(broker.id));
        let nodes: Vec<Node> = [Node::Producer].into_iter().chain(brokers).collect();
        let mut out = String::from("sequenceDiagram\n");
        for node in &nodes {
            let _ = writeln!(out, "  participant {} as {}", id(*node), locale.node(*node));
        }
        let ends = (nodes.first().copied().map(id), nodes.last().copied().map(id));
        for (index, shot) in take.scenes().iter().enumerate() {
            let text = take.text(index, lang);
            // A semicolon or hash would end the note.
            let said = in_sentences(&text).0.replace(';', ",").replace('#', "");
            if let (Some(first), Some(last)) = &ends {
                let _ = writeln!(out, "  Note over {first},{last}: {said}");
            }
            for travel in shot.beats.iter().flat_map(|beat| &beat.travels) {
                let _ =
                    writeln!(out, "  {}", arrow(travel, take.view(index, usize::MAX), &locale.ids));
            }
        }
        out
    }
}

fn participant(node: Node, ids: &NodeIds) -> String {
    match node {
        Node::Broker(id) => format!("B{}", ids.get(id)),
        Node::Producer => "P".to_owned(),
        Node::Consumer => "C".to_owned(),
        Node::Controller => "K".to_owned(),
        Node::Voter(id) => format!("K{}", id.0),
        Node::Member(id) => format!("G{id}"),
    }
}

fn arrow(travel: &Travel, view: highwater_scene::Scene, ids: &NodeIds) -> String {
    let (from, to) = (participant(travel.from, ids), participant(travel.to, ids));
    match &travel.freight {
        Freight::Records(span, _) => {
            let lanes = view.brokers.iter().flat_map(|broker| &broker.lanes);
            let mut cells = lanes.flat_map(|lane| &lane.cells);
            let name =
                cells.find(|cell| cell.offset == span.from).map(|cell| cell.name.to_string());
            let name = name.unwrap_or_else(|| format!("@{}", span.from)).replace('#', "#35;");
            let more =
                if span.len() == 1 { String::new() } else { format!(" +{}", span.len() - 1) };
            format!("{from}->>{to}: {name}{more}")
        }
        Freight::HighWatermark(at) => format!("{from}-->>{to}: HW {at}"),
        Freight::Word(text, News::Bad) => format!("{from}--x{to}: {text}"),
        Freight::Word(text, _) => format!("{from}-->>{to}: {text}"),
    }
}
