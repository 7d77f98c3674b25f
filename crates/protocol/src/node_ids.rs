//! The configured ids of brokers, such as 101 or 1001.
//!
//! A [`BrokerId`] is at most 31. A cluster with larger ids numbers its brokers from 0, in the same order, and no rule
//! depends on more than that order. The configured ids only appear in text, and whatever writes a broker is given them.

use std::rc::Rc;

use crate::ids::{BrokerId, BrokerSet};
use crate::sorting::SharedSort;

/// The `node.id` of each broker. By default it is the [`BrokerId`] itself.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct NodeIds(Rc<[u32]>);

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
        ((0..ids.len() as u8).map(BrokerId).collect(), NodeIds(ids.into()))
    }

    /// The ids for a smaller cluster that has only these brokers, and numbers them from 0.
    #[must_use]
    pub fn subset(&self, brokers: BrokerSet) -> NodeIds {
        NodeIds(brokers.iter().map(|broker| self.get(broker)).collect())
    }

    /// The same ids, but an unused broker has an id that [`NodeIds::find`] does not know yet.
    #[doc(hidden)]
    #[must_use]
    pub fn with(&self, added: BrokerId, id: u32) -> NodeIds {
        let brokers = (0..=BrokerId::MAX.0).map(BrokerId);
        NodeIds(brokers.map(|broker| if broker == added { id } else { self.get(broker) }).collect())
    }

    /// A broker's `node.id`. Brokers that were added later continue after the last one.
    #[must_use]
    pub fn get(&self, broker: BrokerId) -> u32 {
        match (self.0.get(usize::from(broker.0)), self.0.last()) {
            (Some(id), _) => *id,
            (None, Some(last)) => last + u32::from(broker.0) + 1 - self.0.len() as u32,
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
