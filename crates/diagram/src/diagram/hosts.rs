//! Where nodes run: their racks, and the broker that shares a controller's process.

use highwater_engine::Node;
use highwater_messages::hosts;
use highwater_protocol::BrokerId;

use super::Diagram;

/// The name of a node's rack.
pub(super) fn rack<'a>(diagram: &'a Diagram<'_>, node: Node) -> Option<&'a str> {
    let config = &diagram.subject.config;
    config.rack_of(node).map(|rack| config.rack_name(rack))
}

/// Where a controller runs.
pub(super) fn of_controller(diagram: &Diagram<'_>, id: u8) -> Option<String> {
    match brokers(diagram).get(usize::from(id) - 1) {
        Some(broker) if diagram.subject.config.is_combined => {
            Some(hosts::with_broker(diagram.locale.lang, diagram.locale.id(*broker)))
        }
        _ => rack(diagram, Node::Voter(BrokerId(id)))
            .map(|name| hosts::rack(diagram.locale.lang, name)),
    }
}

pub(super) fn describe(diagram: &Diagram<'_>) -> impl Iterator<Item = String> {
    let lang = diagram.locale.lang;
    let racks = brokers(diagram).into_iter().map(Node::Broker).filter_map(move |node| {
        Some(format!(
            "{}, {}",
            diagram.locale.heading(node),
            hosts::rack(lang, rack(diagram, node)?)
        ))
    });
    racks.chain(diagram.subject.is_unreleased.then(|| hosts::unreleased(lang)))
}

/// The brokers of the cluster, whether or not they are drawn.
pub(super) fn brokers(diagram: &Diagram<'_>) -> Vec<BrokerId> {
    match diagram.applications {
        Some(snapshot) => snapshot.all_brokers.clone(),
        None => diagram.scene.brokers.iter().map(|broker| BrokerId(broker.id)).collect(),
    }
}
