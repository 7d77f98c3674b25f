//! What waits at a broker: fetches of followers and of the consumer, writes, and what it has itself
//! asked the controller for.

use highwater_assessment::document::{Block, Line, Row};
use highwater_engine::broker::Broker;
use highwater_engine::consumer::Asks;
use highwater_messages::inspect::WaitWord;
use highwater_messages::{Label, caption};

use super::{InspectedMoment, nothing};

/// A row for each that waits; nothing where nobody does.
pub(super) fn table(looked: &InspectedMoment<'_>, broker: &Broker) -> Option<Block> {
    let locale = &looked.moment.locale();
    let lang = looked.lang;
    let several = 1 < looked.scene.partitions.len();
    let row = |partition, text: String, until: Option<u64>| {
        let name = if several { format!("{} · ", looked.name(partition)) } else { String::new() };
        let until = until.map_or(nothing(), |at| {
            Line::text(caption::time(lang, looked.cluster.ledger().run_time(at)))
        });
        Row { cells: vec![Line::text(format!("{name}{text}")), until], stands_out: false }
    };
    let mut rows = Vec::new();
    for fetch in &broker.parked {
        rows.extend(fetch.requests.iter().map(|(partition, request)| {
            let text = locale.parked_fetch(fetch.follower.0, Some(request.offset.0));
            row(*partition, text, Some(fetch.expires))
        }));
    }
    for request in &broker.parked_consumers {
        if let Asks::Records(offset) | Asks::RecordsIfValid(offset, _) = request.asks {
            let text = WaitWord::Reader { offset: offset.0 }.localize(locale);
            rows.push(row(request.partition, text, None));
        }
    }
    for write in &broker.delayed_produce {
        let batch = looked.cluster.ledger().batch(write.batch);
        let (name, count, hw) = (&*batch.name, batch.count, write.required.0);
        let text = WaitWord::Write { name, count, hw }.localize(locale);
        rows.push(row(write.partition, text, Some(write.expires)));
    }
    for (partition, replica) in broker.replicas.iter() {
        let Some(leadership) = replica.leadership() else { continue };
        if leadership.isr.pending().is_some() {
            let isr: Vec<u8> = leadership.isr.proposed().iter().map(|id| id.0).collect();
            rows.push(row(*partition, WaitWord::Isr { isr: &isr }.localize(locale), None));
        }
    }
    let name = looked.say(Label::Waiting);
    (!rows.is_empty()).then(|| looked.table(name, &[Label::CompareRow, Label::WaitsUntil], rows))
}
