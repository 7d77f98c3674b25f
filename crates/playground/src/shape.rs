//! What the playground says about the shape of a cluster.

use highwater_engine::{Cluster, Node};
use highwater_messages::{Lang, menus as words};
use highwater_protocol::quorum::is_majority;
use highwater_scenario::outcome::user_partitions;

/// `3 brokers · 1 partition`, or with a load `3 brokers · 500 GB`
#[must_use]
pub fn summary(cluster: &Cluster, lang: Lang) -> String {
    let brokers = match cluster.brokers().len() {
        1 => words::one_broker(lang),
        count => words::brokers(lang, count),
    };
    let size: u64 = cluster.config().capacity.preloads.values().sum();
    let partitions = match user_partitions(cluster).count() {
        _ if size > 0 => highwater_messages::capacity::size(size),
        1 => words::one_partition(lang),
        count => words::partitions(lang, count),
    };
    format!("{brokers} · {partitions}")
}

/// What its controllers survive.
#[must_use]
pub fn controllers_hint(cluster: &Cluster, lang: Lang) -> String {
    let voters = cluster.config().controllers.voters();
    let count = voters.len();
    let mut sentences = vec![match (1..=count).find(|up| is_majority(*up, voters)) {
        Some(majority) => words::quorum_hint(lang, majority, count),
        None => words::always_up_hint(lang),
    }];
    sentences.extend(cluster.config().is_combined.then(|| words::combined_hint(lang)));
    if cluster.kafka().uses_zookeeper() && count > 0 {
        sentences.push(words::zookeeper_hint(lang));
    }
    sentences.join(" ")
}

/// Where the controllers of a cluster with racks are.
#[must_use]
pub fn controller_racks(cluster: &Cluster, lang: Lang) -> Option<String> {
    cluster.config().racks.first()?;
    let names = racks_of_voters(cluster);
    if names.is_empty() {
        return Some(words::controller_outside(lang));
    }
    let warning = rack_with_majority(cluster).map(|rack| words::quorum_rack(lang, rack));
    let sentences = [words::controllers_in(lang, names.join(", "))].into_iter().chain(warning);
    Some(sentences.collect::<Vec<_>>().join(" "))
}

/// The same if it decides the result of a rack's loss. Otherwise the picture says enough.
#[must_use]
pub fn decisive_controller_racks(cluster: &Cluster, lang: Lang) -> Option<String> {
    let is_decisive = cluster.voters().is_empty() || rack_with_majority(cluster).is_some();
    controller_racks(cluster, lang).filter(|_| is_decisive)
}

fn racks_of_voters(cluster: &Cluster) -> Vec<&str> {
    let config = cluster.config();
    let racks = cluster.voters().iter().filter_map(|it| config.rack_of(Node::Voter(it.voter.id)));
    racks.map(|rack| config.rack_name(rack)).collect()
}

/// A rack without which the controllers have no majority.
fn rack_with_majority(cluster: &Cluster) -> Option<&str> {
    let (names, quorum) = (racks_of_voters(cluster), cluster.config().controllers.voters());
    let is_needed =
        |rack: &&str| !is_majority(names.iter().filter(|it| *it != rack).count(), quorum);
    names.iter().copied().find(is_needed)
}
