//! Everything at a glance: brokers, partitions, copies, what the tools show, metrics.

use highwater_assessment::danger::Writes;
use highwater_assessment::document::{Answer, Block, Line, Row};
use highwater_diagram::mark::Mark;
use highwater_diagram::svg::{self, PictureHead};
use highwater_diagram::{describe, diagram};
use highwater_engine::PartitionId;
use highwater_kafka_output::topics;
use highwater_messages::{Label, inspect as phrase};
use highwater_scenario::retold::as_scenario;

use super::broker::{label, state};
use super::{InspectedMoment, nothing};
use crate::{metrics, plots};

pub(super) fn answer(looked: &InspectedMoment<'_>) -> Answer {
    let cluster = &looked.cluster;
    let brokers = cluster.brokers();
    let running = brokers.iter().filter(|broker| broker.is_up()).count();
    let partitions: Vec<PartitionId> = cluster.partitions().collect();
    let led = partitions.iter().filter(|id| cluster.acting_leader(**id).is_some()).count();
    let sentence = phrase::cluster(
        looked.lang,
        (running as u32, brokers.len() as u32),
        (led as u32, partitions.len() as u32),
    );
    let text = topics::describe(cluster);
    let mut blocks = vec![Block::Text(sentence.into())];
    blocks.extend(plots::plots(looked.moment));
    blocks.extend([
        of_brokers(looked),
        of_partitions(looked, &partitions),
        of_copies(looked),
        Block::Verbatim { name: "kafka-topics.sh --describe".to_owned(), text },
    ]);
    blocks.push(signs(looked));
    blocks.extend(metrics::table(looked.moment, None));
    blocks.push(as_text(looked));
    blocks.push(looked.choices("cluster"));
    Answer { title: looked.say(Label::WholeCluster), blocks, ..Answer::default() }
}

/// The run as a text to take away, with what its reader did.
fn as_text(looked: &InspectedMoment<'_>) -> Block {
    match as_scenario(looked.moment.timeline) {
        Some(scenario) => {
            Block::Verbatim { name: looked.say(Label::RunAsText), text: scenario.to_string() }
        }
        None => Block::Text(looked.say(Label::RunNoText).into()),
    }
}

/// What the signs of the picture mean.
fn signs(looked: &InspectedMoment<'_>) -> Block {
    const WIDTH: i32 = 360;
    let title = looked.say(Label::Signs);
    let picture = diagram::legend(looked.cluster.kafka().generation(), WIDTH, looked.lang);
    let svg = svg::document(
        &picture,
        &[],
        PictureHead { title: &title, style: "" },
        &looked.moment.locale().ids,
    );
    Block::Figure { caption: title.into(), svg, notes: Vec::new() }
}

fn of_brokers(looked: &InspectedMoment<'_>) -> Block {
    // Epochs of brokers and numbered metadata came after ZooKeeper.
    let columns = if looked.cluster.kafka().uses_zookeeper() { 3 } else { 5 };
    let rows = looked.cluster.brokers().iter().map(|broker| {
        let number = |number: u32| Line::text(number.to_string());
        let offset = looked.cluster.metadata_offset();
        let mut cells = vec![
            looked.broker(Some(broker.id)),
            Line::text(state(looked, broker)),
            Line::text(looked.say(label(looked, looked.cluster.standing(broker.id)))),
            broker.epoch.map_or(nothing(), |epoch| number(epoch.0)),
            number(broker.image.offset),
        ];
        cells.truncate(columns);
        Row { cells, stands_out: broker.is_up() && broker.image.offset != offset }
    });
    let head = [
        Label::Broker,
        Label::Process,
        Label::AtController,
        Label::BrokerEpoch,
        Label::MetadataOffset,
    ];
    looked.table(looked.say(Label::Broker), &head[..columns], rows.collect())
}

/// Partitions as the controller has them; one that takes no writes stands out.
fn of_partitions(looked: &InspectedMoment<'_>, partitions: &[PartitionId]) -> Block {
    let has_elr = looked.cluster.kafka().has_elr();
    let rows = partitions.iter().filter_map(|id| {
        let known = looked.cluster.registration(*id)?;
        let mut cells = vec![
            Line::text(looked.name(*id)),
            looked.broker(known.leader),
            Line::text(known.leader_epoch.to_string()),
            Line::text(known.partition_epoch.0.to_string()),
            Line::text(looked.set(&known.isr)),
        ];
        cells.extend(has_elr.then(|| Line::text(looked.set(&known.elr))));
        cells.push(Line::text(looked.cluster.min_insync_replicas(*id).to_string()));
        Some(Row { cells, stands_out: Writes::of(&looked.cluster, *id) != Writes::Taken })
    });
    let labels = [Label::Partition, Label::Leader, Label::LeaderEpoch, Label::PartitionEpoch];
    let mut head: Vec<String> = labels.iter().map(|label| looked.say(*label)).collect();
    head.push("ISR".to_owned());
    head.extend(has_elr.then(|| "ELR".to_owned()));
    head.push("min.insync.replicas".to_owned());
    Block::Table { name: looked.say(Label::Partition), head, rows: rows.collect() }
}

/// Every copy, with its numbers' places in the picture.
fn of_copies(looked: &InspectedMoment<'_>) -> Block {
    let mut rows = Vec::new();
    for view in &looked.scene.brokers {
        for lane in &view.lanes {
            let (broker, partition) = (lane.broker, lane.partition);
            let marked = |number: u32, mark: Mark| Line::marked(number.to_string(), mark);
            let role = describe::role(view, lane, looked.lang);
            let membership = describe::membership(lane, looked.lang);
            rows.push(Row {
                cells: vec![
                    Line::text(&*lane.name),
                    looked.broker(Some(highwater_protocol::BrokerId(broker))),
                    Line::marked(role, Mark::Epoch { broker, partition }),
                    Line::marked(membership, Mark::Membership { broker, partition }),
                    marked(lane.leo, Mark::Leo { broker, partition }),
                    marked(lane.hw, Mark::HighWatermark { broker, partition }),
                ],
                stands_out: false,
            });
        }
    }
    let labels = [Label::Partition, Label::Broker, Label::Role, Label::Membership];
    let mut head: Vec<String> = labels.iter().map(|label| looked.say(*label)).collect();
    head.extend(["LEO".to_owned(), "HW".to_owned()]);
    Block::Table { name: looked.say(Label::Copies), head, rows }
}
