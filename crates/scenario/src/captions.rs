//! The steps of a script's story, and the values that are filled into its captions.

use std::rc::Rc;

use highwater_engine::Cluster;
use highwater_protocol::BrokerId;

use crate::model::Scenario;
use crate::outcome::user_partitions;
use crate::roles::Names;
use crate::script::{Action, Text};

/// What a caption can have in braces, beside names of brokers. They are about the first partition.
pub(crate) const VALUES: [&str; 6] = ["leader", "followers", "isr", "hw", "rf", "min"];

/// A place at which the script has a caption.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Caption {
    /// From where on it is shown.
    pub position: usize,
    /// Its line.
    pub line: u32,
    /// The author's text; `None` where that is not known to hold in this run.
    pub text: Option<Rc<Text>>,
}

/// The names in braces.
pub(crate) fn placeholders(text: &str) -> impl Iterator<Item = &str> {
    let braced = text.split('{').skip(1).filter_map(|rest| Some(rest.split_once('}')?.0));
    braced.filter(|name| name.starts_with(char::is_alphabetic))
}

/// The first name in braces that stands for a value, an offset or a broker of this scenario.
#[doc(hidden)]
#[must_use]
pub fn value_name<'a>(text: &'a Text, scenario: &Scenario) -> Option<&'a str> {
    [text.english(), text.korean()].into_iter().flat_map(placeholders).find(|name| {
        let mut actions = scenario.script.iter().map(|statement| &statement.action);
        VALUES.contains(name) || ["leo", "lso"].contains(name)
            || actions.any(|action| matches!(action, Action::Template(template) if template.name.as_deref() == Some(name)))
    })
}

/// A text with its values; `None` if one does not exist, such as the leader of an offline partition.
pub(crate) fn filled(text: &Text, cluster: &Cluster, names: &Names) -> Option<Text> {
    let mut text = text.clone();
    for words in [&mut text.ko, &mut text.en].into_iter().flatten() {
        for name in placeholders(&Rc::clone(words)) {
            *words = words.replace(&format!("{{{name}}}"), &value(name, cluster, names)?).into();
        }
    }
    Some(text)
}

fn value(name: &str, cluster: &Cluster, names: &Names) -> Option<String> {
    let partition = user_partitions(cluster).next()?;
    let state = cluster.registration(partition)?;
    match name {
        "leader" => list(cluster, state.leader.iter()),
        "followers" => list(cluster, state.replicas.iter().filter(|id| Some(**id) != state.leader)),
        "isr" => list(cluster, state.isr.iter()),
        "hw" => Some(cluster.acting_leader(partition)?.log.high_watermark().to_string()),
        "rf" => Some(state.replicas.len().to_string()),
        "min" => Some(cluster.min_insync_replicas(partition).to_string()),
        _ => list(cluster, names.get(name)?.iter()),
    }
}

fn list<'a>(cluster: &Cluster, brokers: impl Iterator<Item = &'a BrokerId>) -> Option<String> {
    let ids: Vec<String> = brokers.map(|id| cluster.node_ids().label(*id)).collect();
    (!ids.is_empty()).then(|| ids.join(", "))
}
