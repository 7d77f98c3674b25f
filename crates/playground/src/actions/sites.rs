//! What can be done to a whole rack, with its controllers.

use highwater_engine::{Cluster, Command, Node, Stop};
use highwater_messages::{Lang, menus as words};
use highwater_protocol::BrokerId;
use highwater_protocol::control::RackId;
use highwater_scenario::roles::{BrokerRef, Selector, Template, TemplateKind};

use super::{Action, MenuItem};

/// The entries for a broker's rack, if the cluster has several.
pub(super) fn items(cluster: &Cluster, id: BrokerId, lang: Lang) -> Vec<MenuItem> {
    let config = cluster.config();
    let members = |rack| {
        cluster.brokers().iter().filter(move |it| config.rack_of_broker(it.id) == Some(rack))
    };
    let own = config.rack_of_broker(id).filter(|_| config.distinct_racks().count() > 1);
    let Some(own) = own else { return Vec::new() };
    let name = config.rack_name(own);
    let command = |command| TemplateKind::Action(highwater_scenario::Action::Command(command));
    let mut items = Vec::new();
    if members(own).any(|it| it.has_process()) {
        let kind = command(Command::Stop(id, Stop::PowerCut));
        items.push(item("power-cut", words::site_power_off(lang, name), kind, &[own]));
    }
    if members(own).any(|it| !it.has_process()) {
        items.push(item(
            "start",
            words::site_start(lang, name),
            command(Command::Start(id)),
            &[own],
        ));
    }
    for (other, other_name) in config.distinct_racks().filter(|(rack, _)| *rack != own) {
        let brokers_there = members(other).map(|it| it.node());
        let voters = cluster.voters().iter().map(|it| Node::Voter(it.voter.id));
        let mut there =
            brokers_there.chain(voters.filter(|it| config.rack_of(*it) == Some(other))).peekable();
        if there.peek().is_none() {
            continue;
        }
        let (label, kind) = if there.all(|node| cluster.is_cut(Node::Broker(id), node)) {
            (words::site_heal(lang, name, other_name), TemplateKind::Reconnect)
        } else {
            (words::site_cut(lang, name, other_name), TemplateKind::Isolate)
        };
        items.push(item(&format!("link-{other_name}"), label, kind, &[own, other]));
    }
    items
}

fn item(id: &str, label: String, kind: TemplateKind, racks: &[RackId]) -> MenuItem {
    let selector =
        |rack: &RackId| Selector { include: vec![BrokerRef::Rack(*rack)], except: Vec::new() };
    // The history gives it its source.
    let template = Template {
        kind,
        selectors: racks.iter().map(selector).collect(),
        name: None,
        source: "".into(),
    };
    let action = Action::Statement(highwater_scenario::Action::Template(Box::new(template)));
    MenuItem { id: Some(format!("rack-{id}")), label, action }
}
