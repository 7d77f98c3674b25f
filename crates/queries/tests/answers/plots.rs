//! What a dashboard would show, and when.

use highwater_assessment::{Block, Moment};
use highwater_messages::Lang;
use highwater_protocol::Generation;
use highwater_queries::plots;

use super::runs;

/// The names of the plots at a part of the way, with their highest values.
fn shown(slug: &str, percent: usize) -> String {
    let timeline = runs::of(slug, Generation::Elr);
    let position = timeline.len() * percent / 100;
    match plots::plots(Moment { timeline: &timeline, position, lang: Lang::En }) {
        Some(Block::Figure { svg, .. }) => {
            let named = svg.split_once("aria-label=\"").and_then(|(_, rest)| rest.split_once('"'));
            named.expect("it says what it shows").0.to_owned()
        }
        _ => String::new(),
    }
}

#[test]
fn what_has_happened_is_plotted_and_nothing_that_will() {
    assert_eq!(shown("backpressure", 0), "");
    assert_eq!(shown("backpressure", 100), "LAG ≤ 4, oldest unfinished record (s) ≤ 3");
    assert_eq!(shown("acks-min-isr", 10), "");
    assert_eq!(shown("acks-min-isr", 100), "UnderReplicatedPartitions ≤ 1");
}
