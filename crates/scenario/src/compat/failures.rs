//! Failures on another cluster, by replacing text.

use super::parse;
use crate::failures::{HEALTHY, text};

/// The name of a user's scenario whose cluster the failures are played on.
#[deprecated(note = "the statement `own-cluster` says so under any name")]
pub const OWN_CLUSTER: &str = crate::parse::former_markers::NAME;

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
    Some(match parse(setup).ok()?.deployment().racks.first() {
        Some(rack) => text.replace("rack:a", &format!("rack:{rack}")),
        None => text.replacen("\ncluster ", "\ncluster broker.rack=a,b ", 1),
    })
}
