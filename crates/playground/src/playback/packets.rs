//! The records and responses that are in transit.

use std::cmp::Reverse;

use highwater_diagram::diagram::{Drawing, PacketLook};
use highwater_diagram::draw::{Group, Shape, Style};
use highwater_diagram::sketch::travel::News;
use highwater_engine::network::{InFlight, Message};
use highwater_engine::{Cluster, Event, Fact, Node, PartitionId};
use highwater_messages::picture::{self, Term};
use highwater_messages::{Lang, marks, record_label};
use highwater_protocol::RecordId;
use highwater_protocol::lag::Millis;
use highwater_protocol::sorting::SharedSort;
use highwater_scenario::Timeline;
use highwater_storyboard::moments::hop;

/// The events within one network hop from now.
pub(super) fn arrivals(
    run: &Timeline,
    position: usize,
    now: Millis,
) -> impl Iterator<Item = &Event> {
    (position + 1..=run.position_at(now + hop(run))).flat_map(|at| run.events_at(at))
}

/// Records or a response in transit.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Packet {
    pub id: u32,
    pub from: Node,
    pub to: Node,
    pub partition: PartitionId,
    pub offset: Option<u32>,
    /// `None` for a response.
    pub epoch: Option<u32>,
    /// How far it has come, in thousandths.
    pub progress: i32,
    /// The first of the records that it carries or answers, and their number.
    records: (RecordId, u32),
    kind: PacketKind,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum PacketKind {
    Records,
    Retry,
    Ack,
    Rejection,
}

/// What is in transit at a simulated time in µs, and will arrive.
#[must_use]
pub fn packets(run: &Timeline, position: usize, micros: u64) -> Vec<Packet> {
    let state = run.state_at(position);
    let progress = |due: Millis| 1_000 - ((due * 1_000).saturating_sub(micros) / hop(run)) as i32;
    let now = micros / 1_000;
    let fetched =
        arrivals(run, position, now).filter_map(|event| fetched(&state, event, progress(event.at)));
    let skipped = state.now() - state.node_time();
    let produced = state.in_flight().filter_map(|(id, sent)| {
        let due = Some(sent.due + skipped).filter(|due| *due <= now + hop(run))?;
        // The ids of events count from 0.
        produced(&state, sent, u32::MAX - id.0, progress(due))
    });
    fetched.chain(produced).filter(|packet| packet.from != packet.to).collect()
}

/// The same as shapes in a drawing: a group of the arrows, and a group of what travels along them.
#[must_use]
pub fn packet_shapes(
    run: &Timeline,
    position: usize,
    micros: u64,
    drawing: &Drawing,
) -> [Shape; 2] {
    let shapes = |packet: &Packet| {
        let (RecordId(record), _) = packet.records;
        let nodes = (packet.from, packet.to);
        let transfer = drawing.transfer(Some(record), nodes, packet.partition.0, packet.offset)?;
        let news = if packet.kind == PacketKind::Ack { News::Good } else { News::Bad };
        let look = packet.epoch.map_or(PacketLook::Response(news), PacketLook::Records);
        let text = packet.text(run.last(), drawing.lang());
        let message = drawing.message(packet.id, &text, look, transfer.route, packet.progress)?;
        let name = match nodes {
            (Node::Producer, _) => Some(marks::write(drawing.lang())),
            (_, Node::Broker(_)) => Some(marks::fetch(drawing.lang())),
            _ => None,
        };
        Some((drawing.arrow(packet.id, transfer, name.as_deref()), message))
    };
    // Where packets overlap, the oldest record is on top, since a retry is about that one.
    let mut packets = packets(run, position, micros);
    packets.sort_shared_by_key(|packet| Reverse(packet.records));
    let (arrows, messages) = packets.iter().filter_map(shapes).unzip();
    let group = |key, shapes| {
        Shape::Group(Group { key, class: [Style::None; 3], at: (0, 0), mark: None, shapes })
    };
    [group(0, arrows), group(1, messages)]
}

impl Packet {
    fn text(&self, cluster: &Cluster, lang: Lang) -> String {
        let (first, count) = self.records;
        let name = record_label(&cluster.ledger().record_name(first));
        let names = if count > 1 { format!("{name} +{}", count - 1) } else { name };
        match self.kind {
            PacketKind::Records => names,
            PacketKind::Retry => format!("{names} {}", picture::resent(lang)),
            PacketKind::Ack => format!("{names} ack ✓"),
            PacketKind::Rejection => format!("{names} {}", Term::Rejected.text(lang)),
        }
    }
}

/// The records that a follower or the consumer gets in an event.
fn fetched(state: &Cluster, event: &Event, progress: i32) -> Option<Packet> {
    let (source, to, partition, offsets) = match event.fact {
        Fact::Replicated { partition, broker, from, to } => {
            (state.acting_leader(partition)?, Node::Broker(broker), partition, from..to)
        }
        Fact::Consumed { partition, broker, from, to, .. } => {
            (state.replica(broker, partition)?, Node::Consumer, partition, from..to)
        }
        _ => return None,
    };
    let first = source.log.entry(offsets.start).filter(|entry| entry.record != RecordId::GAP)?;
    Some(Packet {
        id: event.id.0,
        from: Node::Broker(source.broker),
        to,
        partition,
        offset: Some(offsets.start.0),
        epoch: Some(first.epoch.0),
        progress,
        records: (first.record, offsets.end.0.saturating_sub(offsets.start.0)),
        kind: PacketKind::Records,
    })
}

/// A produce request to a running broker, or its response.
fn produced(state: &Cluster, sent: &InFlight, id: u32, progress: i32) -> Option<Packet> {
    let (batch, kind) = match sent.message {
        Message::Produce { batch, attempt: ..=1 } => (batch, PacketKind::Records),
        Message::Produce { batch, .. } => (batch, PacketKind::Retry),
        Message::ProduceAnswer { batch, result: Ok(_), .. } => (batch, PacketKind::Ack),
        Message::ProduceAnswer { batch, .. } => (batch, PacketKind::Rejection),
        _ => return None,
    };
    if state.is_cut(sent.from, sent.to) || state.ledger().is_external(batch) {
        return None;
    }
    let batch = state.ledger().batch(batch);
    let (partition, records) = (batch.partition, (batch.first, batch.count));
    let (offset, epoch) = match (kind, sent.to) {
        (PacketKind::Records | PacketKind::Retry, Node::Broker(broker)) => {
            let replica =
                state.broker(broker).filter(|broker| broker.is_up())?.replica(partition)?;
            (Some(replica.log.end().0), Some(state.registration(partition)?.leader_epoch.0))
        }
        _ => (None, None),
    };
    Some(Packet {
        id,
        from: sent.from,
        to: sent.to,
        partition,
        offset,
        epoch,
        progress,
        records,
        kind,
    })
}
