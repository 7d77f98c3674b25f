//! A broker's card: its name, its status, its buttons and its replicas.

use highwater_engine::Node;
use highwater_messages::picture::{self, Term};
use highwater_messages::{Label, capacity, hosts, marks};
use highwater_protocol::BrokerId;

use super::canvas::{CROWN, Canvas, broker_icon, class, cross, crown, rect, when};
use super::columns::{Column, has_header};
use super::target::TargetKind;
use super::text::{LINE, Line, prefixes};
use super::{
    Diagram, checkpoints, details, map, membership, offsets, progress, records, remarks, watermark,
};
use crate::describe;
use crate::draw::{Shape, Style, key};
use crate::layout::Box4;
use crate::model::{BrokerView, LaneView, PartitionView, ProcessView, RoleView};

/// The key of the backgrounds, beside those of the replicas, which are their partitions.
const BACKGROUND: u32 = u32::MAX;
/// The width of the sign of a stopped broker, with the space after it.
const SIGN: i32 = 17;

/// Draws the area behind all brokers.
pub(super) fn background(canvas: &mut Canvas<'_>) {
    if !canvas.diagram.is_collapsed() {
        canvas.part(key::CLUSTER, vec![rect([Style::Cluster], canvas.frame.cluster, 8)]);
    }
}

pub(super) fn draw(canvas: &mut Canvas<'_>) {
    let (diagram, frame, columns) = (canvas.diagram, canvas.frame, canvas.columns);
    for broker in &diagram.scene.brokers {
        let node = Node::Broker(BrokerId(broker.id));
        let Some(Box4 { y: top, .. }) = frame.node(node) else { continue };
        let is_down = broker.process.is_down();
        let state = if broker.process == ProcessView::Frozen {
            Style::Frozen
        } else {
            when(is_down, Style::Off)
        };
        let is_marked = diagram.marked_brokers.contains(BrokerId(broker.id))
            || diagram.is_detailed && details::differs(diagram, broker);
        let mut shapes =
            vec![rect([Style::Card, state, when(is_marked, Style::Differs)], frame.card, 6)];
        let replicas =
            diagram.scene.partitions.iter().zip(&columns.partitions).map(|(partition, column)| {
                (partition, column, broker.lanes.iter().find(|lane| lane.partition == partition.id))
            });
        let backgrounds =
            replicas.clone().filter(|_| !diagram.is_map).filter_map(|(partition, column, lane)| {
                Some(membership::background(canvas, partition, lane?, column))
            });
        shapes.push(Shape::group(BACKGROUND, class([]), (0, 0), backgrounds.flatten().collect()));
        if diagram.is_interactive {
            if columns.power.w > 0 {
                shapes.extend(canvas.power(node, !is_down, columns.power, top));
            }
            let label = || diagram.locale.menu_button(broker.id);
            let left = columns.power.right();
            // The rest of a card in the map opens its partitions.
            let right = if diagram.is_map { columns.label.right() } else { frame.card.right() };
            let card = Box4 { x: left, w: right - left, ..frame.card };
            let menu = if columns.is_menu { card } else { columns.menu };
            let kind = TargetKind::Menu(broker.id);
            shapes.extend(canvas.menu(kind, columns.menu.centre(), menu.down(top), label));
        }
        let icon = columns.icon.filter(|_| columns.power.w == 0);
        shapes.extend(icon.map(|x| broker_icon((x, columns.label.centre().1))));
        // Beside the log, the details of the only replica take the place of the status.
        let is_beside =
            diagram.is_detailed && !has_header(diagram, frame.card.w) && !broker.lanes.is_empty();
        let status = if is_beside { Vec::new() } else { status_wordings(diagram, broker) };
        shapes.extend(label(diagram, broker, &status, columns.label));
        for (partition, column, lane) in replicas {
            let mut replica = Vec::new();
            if diagram.is_map {
                replica.extend(
                    lane.into_iter().flat_map(|lane| map::cell(diagram, partition, lane, column)),
                );
            } else if let Some(lane) = lane {
                let own_crown =
                    crown_style(diagram, lane).filter(|_| diagram.has_several_partitions());
                replica.extend(
                    own_crown.map(|style| crown(column.area.x + 4, column.log.centre().1, style)),
                );
                let bar = progress::of_replica(diagram, lane, column.log);
                if bar.is_none() {
                    replica.extend(records::log(canvas, lane, column, top));
                    let (labels, between) = offsets::draw(canvas, lane, column);
                    replica.extend(watermark::of_replica(canvas, lane, column, between, top));
                    replica.extend(labels);
                    replica.extend(remarks::draw(canvas, partition, lane, column, top));
                }
                if diagram.is_detailed {
                    let notes =
                        if is_beside { status_wordings(diagram, broker) } else { Vec::new() };
                    replica.extend(details::role(canvas, broker, lane, &notes, column, top));
                    replica.extend(details::log(canvas, partition, lane, column, top));
                }
                replica.extend(bar);
                replica.extend(checkpoints::draw(canvas, lane, column));
            } else if !diagram.subject.omitted.leader {
                replica.extend(without_log(diagram, partition, broker.id, column));
            }
            let is_offline = lane.is_some_and(|lane| lane.role == RoleView::Offline);
            let style = class([when(is_down || is_offline, Style::Off)]);
            shapes.push(Shape::group(partition.id.into(), style, (0, 0), replica));
        }
        shapes.extend(progress::of_disk(diagram, broker.id, frame.card));
        let card = Shape::group(0, class([Style::Row]), (0, top), shapes);
        canvas.part(key::BROKER + u32::from(broker.id), vec![card]);
    }
}

/// What stands in the place of a log that a broker does not have.
fn without_log(
    diagram: &Diagram<'_>,
    partition: &PartitionView,
    broker: u8,
    column: &Column,
) -> Option<Shape> {
    let lang = diagram.locale.lang;
    let line = if partition.elr.contains(&broker) && !diagram.subject.omitted.elr {
        let wordings = [marks::eligible_without_log(lang), "ELR".to_owned()];
        Line::first(&wordings, Style::Strong, column.log.w)?.tone(Style::Eligible)
    } else {
        Line::first(&[Term::NoReplica.text(lang)], Style::Note, column.log.w)?
    };
    Some(line.at(column.log.x, column.log.centre().1))
}

/// The style of a replica's crown. It is hollow while broker and controller disagree on who leads,
/// which includes a stopped broker that the controller has not replaced yet.
fn crown_style(diagram: &Diagram<'_>, lane: &LaneView) -> Option<[Style; 2]> {
    let leads = is_listed_leader(diagram, lane) || lane.role == RoleView::StaleLeader;
    (leads && !diagram.subject.omitted.leader).then(|| {
        [diagram.hue(lane.epoch, lane.first_epoch), when(lane.role != RoleView::Leader, Style::Off)]
    })
}

fn is_listed_leader(diagram: &Diagram<'_>, lane: &LaneView) -> bool {
    diagram
        .scene
        .partitions
        .iter()
        .any(|it| (it.id, it.leader) == (lane.partition, Some(lane.broker)))
}

/// What there is to say about a broker, most important first.
fn status(diagram: &Diagram<'_>, broker: &BrokerView) -> Vec<String> {
    let lang = diagram.locale.lang;
    let mut notes = describe::process_notes(broker, lang);
    let Some(lane) = broker.lanes.first() else { return notes };
    let role = describe::role(broker, lane, lang).to_ascii_lowercase();
    match lane.role {
        _ if diagram.is_detailed => {}
        _ if broker.process != ProcessView::Running => notes.insert(0, role),
        _ if diagram.has_several_partitions() || diagram.subject.omitted.leader => {}
        RoleView::Follower(_) | RoleView::Leader if diagram.is_compact => notes.push(role),
        // It has not learned of the election yet.
        RoleView::Follower(None) if diagram.scene.leader(lane.partition).is_some() => {}
        RoleView::Follower(Some(leader))
            if diagram.scene.broker(leader).is_some_and(|it| it.process.is_down()) =>
        {
            notes.push(role)
        }
        RoleView::Follower(Some(leader)) => {
            notes.push(picture::follower_of(lang, diagram.locale.id(BrokerId(leader))));
        }
        RoleView::Asking(_) => notes.insert(0, Term::Truncating.text(lang)),
        RoleView::Leader | RoleView::StaleLeader => {
            notes.insert(0, role);
            let epoch = format!("{} {}", Label::Epoch.text(lang).to_ascii_lowercase(), lane.epoch);
            notes.extend((!diagram.subject.omitted.epoch).then_some(epoch));
        }
        _ => notes.insert(0, role),
    }
    if diagram.has_unclean_shutdown(broker.id) {
        notes.insert(0, marks::unclean_shutdown(lang));
    }
    if let Some(sizes) = diagram.sizes(broker.id).filter(|_| broker.process == ProcessView::Running)
    {
        match sizes.percent_full {
            Some(percent) => notes.insert(0, capacity::disk_percent(lang, percent)),
            None => notes.insert(notes.len().min(1), capacity::size(sizes.used)),
        }
    }
    notes
}

/// The status, with the rack unless that is a region. The longest wording comes first.
fn status_wordings(diagram: &Diagram<'_>, broker: &BrokerView) -> Vec<String> {
    let notes = status(diagram, broker);
    let mut status = prefixes(&notes);
    if let Some(lane) = broker.lanes.first()
        && matches!(lane.role, RoleView::Follower(Some(_)))
        && broker.process == ProcessView::Running
        && !(diagram.is_detailed
            || diagram.has_several_partitions()
            || diagram.subject.omitted.leader)
    {
        status.push(describe::role(broker, lane, diagram.locale.lang).to_ascii_lowercase());
    }
    // In a compact diagram the role comes last, and stays if the notes before it have no room.
    if diagram.is_compact && broker.process == ProcessView::Running {
        status.extend(notes.last().cloned());
    }
    if diagram.has_unclean_shutdown(broker.id) {
        status.push(marks::unclean_shutdown_short(diagram.locale.lang));
    }
    let rack = super::hosts::rack(diagram, Node::Broker(BrokerId(broker.id)));
    if let Some(name) = rack.filter(|_| super::racks::regions(diagram).is_empty()) {
        let rack = hosts::rack(diagram.locale.lang, name);
        let both =
            |rack: &str| status.iter().map(|text| format!("{rack} · {text}")).collect::<Vec<_>>();
        // A long rack name must not hide a failure.
        let failure =
            if broker.process == ProcessView::Running { Vec::new() } else { status.clone() };
        status = [both(&rack), both(name), failure, vec![rack, name.to_owned()]].concat();
    }
    diagram.write_limit(broker.id).into_iter().flatten().chain(status).collect()
}

fn label(diagram: &Diagram<'_>, broker: &BrokerView, status: &[String], area: Box4) -> Vec<Shape> {
    let only = broker.lanes.first().filter(|_| !diagram.has_several_partitions());
    let has_two_lines = area.h >= 2 * LINE && area.w >= 48 && !status.is_empty();
    let font = if area.h >= 40 && area.w >= 100 { Style::Title } else { Style::Strong };
    // Hangul needs 15 px from one line to the next.
    let (above, pitch) = if font == Style::Title { (9, 18) } else { (8, 15) };
    let y = area.centre().1 - if has_two_lines { above } else { 0 };
    let names = [diagram.locale.broker(broker.id), diagram.locale.id(BrokerId(broker.id))];
    // The crown after a short id has room beside the area.
    let room = if only.is_some() && names[1].chars().count() > 2 { area.w - CROWN } else { area.w };
    let name = Line::first(&names, font, room).or_else(|| {
        let is_named = !diagram.locale.ids.names().is_empty();
        if is_named {
            Line::fit_name(&names, font, room)
        } else {
            Line::first(&names, font, area.w)
        }
    });
    let Some(name) = name else { return Vec::new() };
    let mut x = area.x + name.width() + 4;
    let mut shapes = vec![name.at(area.x, y)];
    if let Some(style) = only.and_then(|lane| crown_style(diagram, lane)) {
        shapes.push(crown(x, y, style));
        x += CROWN;
    }
    // Beside a status on the same line, the sign would take the place of the word.
    let has_sign = broker.process.is_down()
        && x + SIGN <= area.right() + 2
        && (has_two_lines
            || Line::first(status, Style::Note, area.right() - x - SIGN).is_some()
            || Line::first(status, Style::Note, area.right() - x).is_none());
    if has_sign {
        shapes.extend(cross((x + 7, y), 7, Style::Bad));
        x += SIGN;
    }
    let (line, x, y) = if has_two_lines {
        (Line::fit(status, Style::Note, area.w), area.x, y + pitch)
    } else {
        (Line::first(status, Style::Note, area.right() - x), x, y)
    };
    let tone = match diagram.write_limit(broker.id) {
        Some(_) => Style::Stalled,
        None if diagram.has_unclean_shutdown(broker.id) => Style::Stalled,
        None => when(broker.process.is_down(), Style::Bad),
    };
    shapes.extend(line.map(|line| line.tone(tone).at(x, y)));
    shapes
}
