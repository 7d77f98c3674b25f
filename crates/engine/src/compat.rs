//! Released items that the product no longer uses. They write brokers with the ids that are selected for the thread.
#![expect(deprecated, reason = "adapters for released callers")]

use highwater_protocol::node_ids::NodeIds;

use crate::fact::{Fact, Value};

impl Fact {
    /// What it carries, by name. Two values with one name belong together.
    #[must_use]
    #[deprecated(note = "use `Fact::fields`")]
    pub fn values(&self) -> Vec<(&'static str, Value<'_>)> {
        let ids =
            if self.is_about_controllers() { NodeIds::default() } else { NodeIds::selected() };
        brokers_as_numbers(self.fields(), &ids)
    }
}

fn brokers_as_numbers<'a>(
    fields: Vec<(&'static str, Value<'a>)>,
    ids: &NodeIds,
) -> Vec<(&'static str, Value<'a>)> {
    let convert = |value| match value {
        Value::Broker(broker) => Value::Number(ids.get(broker).into()),
        Value::Group(fields) => Value::Group(brokers_as_numbers(fields, ids)),
        other => other,
    };
    fields.into_iter().map(|(name, value)| (name, convert(value))).collect()
}

#[cfg(not(feature = "_without-compat"))]
mod display {
    use std::fmt;

    use super::NodeIds;
    use crate::command::{Node, Refusal};

    impl fmt::Display for Node {
        fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str(&self.name(&NodeIds::selected()))
        }
    }

    impl fmt::Display for Refusal {
        fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str(&self.message(&NodeIds::selected()))
        }
    }
}
