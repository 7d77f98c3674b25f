//! The records and acknowledgements that are in transit.

use highwater_engine::{Cluster, Event, Fact, Node, PartitionId};
use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;
use highwater_scene::diagram::Drawing;
use highwater_scene::draw::Shape;

/// The time of one network hop.
pub(super) fn hop(run: &Timeline) -> Millis {
    run.last().config().timings.network_delay.max(1)
}

/// The events within one network hop from now.
pub(super) fn arrivals(
    run: &Timeline,
    position: usize,
    now: Millis,
) -> impl Iterator<Item = &Event> {
    (position + 1..=run.position_at(now + hop(run))).flat_map(|at| run.events_at(at))
}

/// Records or an acknowledgement in transit.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
#[expect(missing_docs, reason = "the fields are named for what they are")]
pub struct Packet {
    pub id: u32,
    pub from: Node,
    pub to: Node,
    pub partition: PartitionId,
    pub offset: Option<u32>,
    /// `None` for an acknowledgement.
    pub epoch: Option<u32>,
    /// How far it has come, in thousandths.
    pub progress: i32,
}

/// What is in transit at a simulated time in µs, and will arrive.
#[must_use]
pub fn packets(run: &Timeline, position: usize, micros: u64) -> Vec<Packet> {
    let state = run.state_at(position);
    let progress =
        |event: &Event| 1_000 - ((event.at * 1_000).saturating_sub(micros) / hop(run)) as i32;
    arrivals(run, position, micros / 1_000)
        .filter_map(|event| packet(run, &state, event, progress(event)))
        .collect()
}

/// The same as dots in a drawing.
#[doc(hidden)]
#[must_use]
pub fn packet_shapes(
    run: &Timeline,
    position: usize,
    micros: u64,
    drawing: &Drawing,
) -> Vec<Shape> {
    let dot = |it: &Packet| {
        let route = drawing.route(it.from, it.to, it.partition.0, it.offset)?;
        Some(drawing.packet(it.id, route.at(it.progress), it.epoch))
    };
    packets(run, position, micros).iter().filter_map(dot).collect()
}

fn packet(run: &Timeline, state: &Cluster, event: &Event, progress: i32) -> Option<Packet> {
    let coordinator = event
        .fact
        .batch()
        .and_then(|batch| run.last().ledger().transactions().marker_sender(batch));
    let writer = coordinator.map_or(Node::Producer, Node::Broker);
    let (from, to, partition, offset) = match event.fact {
        Fact::Appended { partition, broker, first, .. } => {
            (writer, Node::Broker(broker), partition, Some(first.0))
        }
        Fact::Replicated { partition, broker, from, .. } => (
            Node::Broker(state.acting_leader(partition)?.broker),
            Node::Broker(broker),
            partition,
            Some(from.0),
        ),
        Fact::Consumed { partition, broker, from, .. } => {
            (Node::Broker(broker), Node::Consumer, partition, Some(from.0))
        }
        Fact::Acked { batch } => {
            let batch = run.last().ledger().batch(batch);
            let append = batch
                .acked_append
                .filter(|append| run.last().ledger().run_time(append.at) < event.at)?;
            (Node::Broker(append.broker), writer, batch.partition, None)
        }
        _ => return None,
    };
    let epoch = offset.and(state.registration(partition)).map(|it| it.leader_epoch.0);
    (from != to).then_some(Packet { id: event.id.0, from, to, partition, offset, epoch, progress })
}
