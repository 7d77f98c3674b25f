//! What a text depends on besides its values.

use highwater_engine::Cluster;
use highwater_protocol::node_ids::NodeIds;

use crate::lang::Lang;

/// The reader's language, and the `node.id` of the brokers that are named. A text that names a broker needs both.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Locale {
    /// The language.
    pub lang: Lang,
    /// The brokers' ids.
    pub ids: NodeIds,
}

impl Locale {
    /// For the brokers with these ids.
    #[must_use]
    pub fn new(lang: Lang, ids: &NodeIds) -> Locale {
        Locale { lang, ids: ids.clone() }
    }

    /// For the brokers of a cluster.
    #[must_use]
    pub fn of(lang: Lang, cluster: &Cluster) -> Locale {
        Locale::new(lang, cluster.node_ids())
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use highwater_engine::Node;
    use highwater_protocol::BrokerId;

    use super::*;

    /// For brokers that are numbered from 0.
    pub(crate) fn locale(lang: Lang) -> Locale {
        Locale::new(lang, &NodeIds::default())
    }

    #[test]
    fn brokers_have_their_node_id_and_controllers_their_own_number() {
        let locale = Locale::new(Lang::Ko, &NodeIds::assign(vec![1002, 1001]).1);
        assert_eq!(locale.search_step("start", Some(1)), "브로커 1002가 다시 시작합니다.");
        assert_eq!(locale.broker_set(&[0, 1]), "{1001, 1002}");
        assert_eq!(locale.node(Node::Voter(BrokerId(1))), "컨트롤러 1");
    }
}
