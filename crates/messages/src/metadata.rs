//! Texts about cluster metadata that is lost or at risk.

use highwater_engine::metadata_loss::MetadataLoss;
use highwater_engine::{Cluster, Node};
use highwater_protocol::BrokerSet;

use crate::compose::text;
pub use crate::messages::metadata::*;
use crate::step::list;
use crate::{Lang, Locale, Sentence};

/// The verdict, with the forgotten topics and the disks that still hold their records.
#[must_use]
pub fn loss(cluster: &Cluster, loss: &MetadataLoss, lang: Lang) -> Sentence {
    let locale = &Locale::of(lang, cluster);
    let groups = loss.topics.chunk_by(|topic, next| topic.disks == next.disks);
    let mut sentences = Vec::from_iter(groups.map(|group| {
        let topics = &list(lang, &Vec::from_iter(group.iter().map(|topic| topic.name.to_string())));
        match group[0].disks {
            BrokerSet::EMPTY => text!(lang, MetadataForgottenEmpty { topics }),
            disks => text!(lang, MetadataForgotten { topics, disks: &locale.broker_names(disks) }),
        }
    }));
    if sentences.is_empty() {
        sentences.push(text!(lang, MetadataChangesLost));
    }
    if !loss.complete.is_empty() {
        sentences
            .push(text!(lang, MetadataLastCopy { nodes: &names(cluster, loss.complete, lang) }));
    }
    Sentence {
        what: text!(
            locale,
            VerdictMetadataLost { winner: &names(cluster, BrokerSet::of(loss.leader), lang) }
        ),
        why: sentences.join(" "),
    }
}

/// The order of starts that keeps controllers without the metadata from being elected.
#[must_use]
pub fn safe_order(cluster: &Cluster, lang: Lang) -> Option<String> {
    let order = cluster.metadata_race()?.safe_order;
    let [complete, first, last] =
        &[order.complete, order.first, order.last].map(|voters| names(cluster, voters, lang));
    if cluster.metadata_loss().is_none() {
        return Some(text!(lang, MetadataSafeOrder { complete, first, last }));
    }
    let advice = text!(lang, MetadataMissedOrder { complete, first, last });
    Some(if cluster.has_lost_race() {
        format!("{} {advice}", text!(lang, MetadataRace))
    } else {
        advice
    })
}

/// The processes of some controllers. A combined node has the id of its broker.
fn names(cluster: &Cluster, voters: BrokerSet, lang: Lang) -> String {
    let locale = Locale::of(lang, cluster);
    let name = |voter| match cluster.config().broker_of(voter) {
        Some(broker) => text!(lang, MetadataNode { id: &locale.id(broker) }),
        None => locale.node(Node::Voter(voter)),
    };
    list(lang, &Vec::from_iter(voters.iter().map(name)))
}
