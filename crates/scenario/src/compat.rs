//! Released functions that the product no longer uses. They are re-exported at their old paths.

use highwater_protocol::node_ids::Scope;

use crate::Scenario;
use crate::failures::{HEALTHY, OWN_CLUSTER, text};

impl Scenario {
    /// Displays brokers with its ids until the result is dropped.
    #[deprecated(note = "use `NodeIds::get` on the ids of its deployment")]
    #[expect(deprecated, reason = "an adapter for released callers")]
    pub fn enter_node_ids(&self) -> Scope {
        self.deployment().node_ids.enter()
    }
}

/// The first action of each of the playground's scenarios.
const FIRST_ACTION: &str = "\nconsume from 0\n";

/// The setup of a scenario, if it is [`OWN_CLUSTER`].
#[deprecated(note = "parse the cluster, and use `Failure::on`")]
#[must_use]
pub fn own_setup(text: &str) -> Option<&str> {
    let is_own = text.lines().next()?.strip_prefix("scenario ")? == OWN_CLUSTER;
    text.split_once(FIRST_ACTION).filter(|_| is_own).map(|(setup, _)| setup)
}

/// The healthy run after another setup, which has one partition.
#[deprecated(note = "parse the cluster, and use `Failure::on`")]
#[must_use]
pub fn healthy_with_setup(setup: &str) -> Option<String> {
    replace_setup(HEALTHY, setup)
}

fn replace_setup(slug: &str, setup: &str) -> Option<String> {
    let (_, actions) = text(slug)?.split_once(FIRST_ACTION)?;
    Some([setup, FIRST_ACTION, actions].concat())
}

/// The actions of one of the playground's scenarios after another setup, which has one partition.
///
/// The zone that fails is the first broker's rack. A cluster without racks is given two.
#[deprecated(note = "parse the cluster, and use `Failure::on`")]
#[must_use]
pub fn with_setup(slug: &str, setup: &str) -> Option<String> {
    let text = replace_setup(slug, setup)?;
    if !text[setup.len()..].contains("rack:a") {
        return Some(text);
    }
    Some(match crate::parse(setup).ok()?.deployment().racks.first() {
        Some(rack) => text.replace("rack:a", &format!("rack:{rack}")),
        None => text.replacen("\ncluster ", "\ncluster broker.rack=a,b ", 1),
    })
}
