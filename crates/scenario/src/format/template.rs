//! Statements with roles as text, for a scenario other than the one that they were read in.

use std::rc::Rc;

use crate::model::Scenario;
use crate::roles::{BrokerRef, Role, Selector, Template, TemplateKind};
use crate::script::Action;

/// The source of a command, `isolate`, `reconnect`, `let` or `for`, with this scenario's names for partitions and racks.
/// The brokers of a command must be its first arguments. Any other statement keeps its source.
pub(crate) fn template_source(scenario: &Scenario, template: &Template) -> Rc<str> {
    let selectors: Vec<String> =
        template.selectors.iter().map(|it| selector(scenario, it)).collect();
    let (brokers, name) = (selectors.join(" "), template.name.as_deref());
    let remembered = name.map(|name| format!(" as {name}")).unwrap_or_default();
    let source = match (&template.kind, name) {
        (TemplateKind::Let, Some(name)) => format!("let {name} = {brokers}"),
        (TemplateKind::For, Some(name)) => format!("for {name} in {brokers}"),
        (TemplateKind::Isolate, _) => format!("isolate {}{remembered}", selectors.join(" from ")),
        (TemplateKind::Reconnect, _) => {
            format!("reconnect {}{remembered}", selectors.join(" from "))
        }
        (TemplateKind::Action(Action::Command(command)), _) => {
            let plain = scenario.format_command(command);
            let mut words: Vec<&str> = plain.split(' ').collect();
            words.splice(1..=selectors.len(), [&*brokers]);
            words.join(" ") + &remembered
        }
        _ => return Rc::clone(&template.source),
    };
    source.into()
}

fn selector(scenario: &Scenario, selector: &Selector) -> String {
    let list = |items: &[BrokerRef]| {
        items.iter().map(|item| broker(scenario, item)).collect::<Vec<_>>().join(",")
    };
    match selector.except.as_slice() {
        [] => list(&selector.include),
        except => format!("{} except {}", list(&selector.include), list(except)),
    }
}

fn broker(scenario: &Scenario, item: &BrokerRef) -> String {
    match item {
        BrokerRef::Id(id) => scenario.node_id(*id).to_string(),
        BrokerRef::All => "all".to_owned(),
        BrokerRef::Name(name) => name.to_string(),
        BrokerRef::Rack(rack) => format!("rack:{}", scenario.config().rack_name(*rack)),
        BrokerRef::Role(role, partition) => {
            let word = Role::WORDS.iter().find(|(_, it)| it == role).map_or("", |(word, _)| word);
            if scenario.must_name(*partition) {
                format!("{word}:{}", scenario.partition_name(*partition))
            } else {
                word.to_owned()
            }
        }
    }
}
