//! The configured ids of brokers, such as 101 or 1001, and the names that an author gives them.
//!
//! A [`BrokerId`] is at most 31. A cluster with larger ids numbers its brokers from 0, in the same order, and no rule
//! depends on more than that order. The configured ids only appear in text, and whatever writes a broker is given them.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use crate::ids::{BrokerId, BrokerSet};
use crate::sorting::SharedSort;

/// The `node.id` of each broker. By default it is the [`BrokerId`] itself.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct NodeIds {
    ids: Rc<[u32]>,
    /// The brokers with which the cluster began when it got its names.
    named: BrokerSet,
    names: Rc<[Rc<str>]>,
}

/// Names change nothing in a run, so a run has the same digest with them.
impl Hash for NodeIds {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.ids.hash(state);
    }
}

impl NodeIds {
    /// The largest `node.id`.
    pub const MAX: u32 = i32::MAX as u32;

    /// The brokers that have these distinct ids, ascending, and the mapping between the two.
    #[must_use]
    pub fn assign(mut ids: Vec<u32>) -> (Vec<BrokerId>, NodeIds) {
        ids.sort_shared();
        if ids.iter().all(|id| *id <= BrokerId::MAX.0.into()) {
            return (ids.iter().map(|id| BrokerId(*id as u8)).collect(), NodeIds::default());
        }
        (
            (0..ids.len() as u8).map(BrokerId).collect(),
            NodeIds { ids: ids.into(), ..NodeIds::default() },
        )
    }

    /// The ids for a smaller cluster that has only these brokers, and numbers them from 0.
    #[must_use]
    pub fn subset(&self, brokers: BrokerSet) -> NodeIds {
        let names = brokers
            .iter()
            .filter(|_| !self.names.is_empty())
            .map(|broker| self.label(broker).into());
        let ids = NodeIds {
            ids: brokers.iter().map(|broker| self.get(broker)).collect(),
            ..NodeIds::default()
        };
        let numbered = Vec::from_iter((0..brokers.len() as u8).map(BrokerId));
        if self.names.is_empty() { ids } else { ids.named(&numbered, names.collect()) }
    }

    /// The same ids, with names for these brokers in ascending order, and then for those that are added.
    #[must_use]
    pub fn named(self, brokers: &[BrokerId], names: Vec<Rc<str>>) -> NodeIds {
        NodeIds { named: brokers.iter().copied().collect(), names: names.into(), ..self }
    }

    /// The names as they were given, if any were.
    #[must_use]
    pub fn names(&self) -> &[Rc<str>] {
        &self.names
    }

    /// What pictures and sentences call a broker: its name, or else its `node.id`.
    #[must_use]
    pub fn label(&self, broker: BrokerId) -> String {
        self.name(broker).unwrap_or_else(|| self.get(broker).to_string())
    }

    /// Brokers beyond the names continue them, as `D` does `C` and `kafka-4` does `kafka-3`.
    fn name(&self, broker: BrokerId) -> Option<String> {
        let (last, first) = (self.names.last()?, self.named.iter().next()?);
        let added = (first.0..=BrokerId::MAX.0)
            .chain(0..first.0)
            .map(BrokerId)
            .filter(|it| !self.named.contains(*it));
        let place = self.named.iter().chain(added).position(|it| it == broker)?;
        if let Some(name) = self.names.get(place) {
            return Some(name.to_string());
        }
        let (steps, stem) = (
            (place + 1 - self.names.len()) as u8,
            last.trim_end_matches(|it: char| it.is_ascii_digit()),
        );
        let name = match (last.as_bytes(), last[stem.len()..].parse::<u32>()) {
            (_, Ok(number)) => format!("{stem}{}", number.checked_add(steps.into())?),
            ([letter], _) => {
                Some(char::from(letter + steps)).filter(char::is_ascii_alphabetic)?.to_string()
            }
            _ => return None,
        };
        self.names.iter().all(|other| **other != name).then_some(name)
    }

    /// The same ids, but an unused broker has an id that [`NodeIds::find`] does not know yet.
    #[doc(hidden)]
    #[must_use]
    pub fn with(&self, added: BrokerId, id: u32) -> NodeIds {
        let brokers = (0..=BrokerId::MAX.0).map(BrokerId);
        NodeIds {
            ids: brokers
                .map(|broker| if broker == added { id } else { self.get(broker) })
                .collect(),
            ..self.clone()
        }
    }

    /// A broker's `node.id`. Brokers that were added later continue after the last one.
    #[must_use]
    pub fn get(&self, broker: BrokerId) -> u32 {
        match (self.ids.get(usize::from(broker.0)), self.ids.last()) {
            (Some(id), _) => *id,
            (None, Some(last)) => last + u32::from(broker.0) + 1 - self.ids.len() as u32,
            (None, None) => broker.0.into(),
        }
    }

    /// The broker with a `node.id`.
    #[must_use]
    pub fn find(&self, id: u32) -> Option<BrokerId> {
        (0..=BrokerId::MAX.0).map(BrokerId).find(|broker| self.get(*broker) == id)
    }

    /// `1,2,3`, as Kafka's tools print lists.
    #[doc(hidden)]
    #[must_use]
    pub fn join(&self, brokers: impl IntoIterator<Item = BrokerId>) -> String {
        let ids: Vec<String> = brokers.into_iter().map(|id| self.get(id).to_string()).collect();
        ids.join(",")
    }
}
