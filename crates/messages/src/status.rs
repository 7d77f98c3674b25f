//! What keeps the clients from being served at this moment, and what the producer does about it.

use highwater_engine::capacity::Amount;
use highwater_engine::client::errors::{FinalError, WriteError};
use highwater_engine::group_obstacle::GroupObstacle;
use highwater_engine::group_status::GroupStatus;
use highwater_engine::obstacle::{Obstacle, Retry, RetryLimit};
use highwater_engine::{Cluster, Node, PartitionId};
use highwater_protocol::lag::Millis;
use highwater_protocol::{BrokerId, ErrorCode};

use crate::compose::{sentence, text};
pub use crate::messages::status::*;
use crate::outcome::duration;
use crate::{Lang, Locale, Sentence, step};

/// An obstacle, and its consequence where that needs saying.
#[must_use]
pub fn obstacle(locale: &Locale, obstacle: &Obstacle) -> Sentence {
    let names = |brokers: &[BrokerId]| {
        step::nodes(locale, &brokers.iter().copied().map(Node::Broker).collect::<Vec<_>>())
    };
    let in_sync = |isr: &[BrokerId], min: usize| match (&names(isr), min as u32) {
        (nodes, min) if isr.len() == 1 => text!(locale, StatusOneInSync { nodes, min }),
        (nodes, min) => text!(locale, StatusSomeInSync { nodes, min }),
    };
    let what = match obstacle {
        Obstacle::NoLeader => text!(locale, StatusNoLeader),
        Obstacle::LeaderDown(broker) => text!(locale, StatusLeaderDown { broker }),
        Obstacle::LeaderFrozen(broker) => text!(locale, StatusLeaderFrozen { broker }),
        Obstacle::LeaderDiskFault(broker) => text!(locale, StatusLeaderDiskFault { broker }),
        Obstacle::LeaderUnreachable { client, leader } => {
            text!(locale, StatusLeaderUnreachable { client, leader })
        }
        Obstacle::TooFewInSync { isr, min } => {
            text!(locale, StatusRejected { cause: &in_sync(isr, *min) })
        }
        Obstacle::FormerLeader { client: Node::Producer, former, leader } => {
            return sentence!(locale, StatusProducerAtFormerLeader { broker: former, leader });
        }
        Obstacle::FormerLeader { former, leader, .. } => {
            return sentence!(locale, StatusConsumerAtFormerLeader { broker: former, leader });
        }
        Obstacle::HighWatermarkHeld { isr, min } => {
            return sentence!(locale, StatusHeld { cause: &in_sync(isr, *min) });
        }
        Obstacle::MinimumIgnored { isr, min, acks } => {
            return sentence!(
                locale,
                StatusSingleCopy { cause: &in_sync(isr, *min), acks: acks.name() }
            );
        }
        Obstacle::FencedLeader(broker) => return sentence!(locale, StatusFencedLeader { broker }),
        Obstacle::OnlyFormerLeader { leader, former } => {
            text!(locale, StatusOnlyFormerLeader { leader, former })
        }
        Obstacle::LeaderUnaware(broker) => text!(locale, StatusLeaderUnaware { broker }),
        Obstacle::SilentBroker(broker) => text!(locale, StatusSilentBroker { broker }),
        Obstacle::SlowFetches { slow, round_trip } => {
            return sentence!(
                locale,
                StatusSlowFetches { broker: slow, time: &duration(locale.lang, *round_trip) }
            );
        }
        Obstacle::StalledOutsideIsr(broker) => {
            return sentence!(locale, StatusStalledOutsideIsr { broker });
        }
        Obstacle::StalledFollowers(brokers) => {
            return sentence!(locale, StatusStalled { nodes: &names(brokers) });
        }
    };
    Sentence { what, why: String::new() }
}

/// The producer's errors in a partition by Kafka's names, and what it does next. Empty if it has none.
#[must_use]
pub fn producer_errors(cluster: &Cluster, partition: PartitionId, lang: Lang) -> Vec<String> {
    let (kafka, is_java) = (cluster.kafka(), cluster.has_java_producer());
    let name = |error: WriteError| match error {
        WriteError::Code(code) if is_java => {
            format!("{} ({})", kafka.error_name(code), kafka.exception_name(code))
        }
        WriteError::Code(code) => kafka.error_name(code).to_owned(),
        WriteError::NoConnection => text!(lang, StatusNoConnection),
    };
    let retry =
        cluster.retry(partition).map(|Retry { error, limit }| match (&name(error), limit) {
            (error, RetryLimit::Time(ms)) => {
                text!(lang, StatusRetryingFor { error, time: &seconds(lang, ms) })
            }
            (error, RetryLimit::Count(count)) => text!(lang, StatusRetriesLeft { error, count }),
        });
    let failure = cluster.final_error(partition).map(|failure| match failure {
        FinalError::Blocked => text!(lang, StatusBlockTimeout),
        FinalError::Expired if is_java => text!(lang, StatusExpiredInJava),
        FinalError::Expired => text!(lang, StatusExpired),
        FinalError::Error(WriteError::NoConnection) => text!(lang, StatusFailedUnconnected),
        FinalError::Error(error) => text!(lang, StatusFailed { error: &name(error) }),
    });
    retry.into_iter().chain(failure).collect()
}

/// What holds a consumer group up, by Kafka's names for its errors.
#[must_use]
pub fn group_obstacle(cluster: &Cluster, group: GroupStatus<'_>, lang: Lang) -> Option<Sentence> {
    let name =
        |error: ErrorCode| format!("{} ({})", error.name(), cluster.kafka().exception_name(error));
    let names = |ids: &[PartitionId]| {
        ids.iter().map(|id| cluster.config().partition_name(*id)).collect::<Vec<_>>().join(", ")
    };
    let time = &duration(lang, group.config().session_timeout);
    let mut sentence = match group.obstacle()? {
        GroupObstacle::NoCoordinator => {
            sentence!(
                lang,
                StatusNoCoordinator { error: &name(ErrorCode::CoordinatorNotAvailable) }
            )
        }
        GroupObstacle::MemberDown(member, partitions) => {
            sentence!(lang, StatusMemberDown { member, partitions: &names(&partitions), time })
        }
        GroupObstacle::MemberRestarted(member, partitions) => {
            sentence!(lang, StatusMemberRestarted { member, partitions: &names(&partitions), time })
        }
        GroupObstacle::EagerRebalance => {
            sentence!(lang, StatusEagerRebalance { error: &name(ErrorCode::RebalanceInProgress) })
        }
        GroupObstacle::IncrementalRebalance => sentence!(lang, StatusIncrementalRebalance {}),
        GroupObstacle::MemberRemoved(member) => {
            sentence!(lang, StatusMemberRemoved { member: u32::from(member) })
        }
        GroupObstacle::NoMembers => {
            Sentence { what: text!(lang, StatusNoMembers), why: String::new() }
        }
    };
    if let Some(name) = group.name() {
        sentence.what = format!("{} {}", text!(lang, StatusGroup { name }), sentence.what);
    }
    Some(sentence)
}

/// A reassignment that waits for these replicas.
#[must_use]
pub fn reassignment(locale: &Locale, missing: &[BrokerId]) -> Sentence {
    let nodes: Vec<_> = missing.iter().copied().map(Node::Broker).collect();
    match nodes[..] {
        [] => Sentence { what: text!(locale, StatusReassigning), why: String::new() },
        _ => sentence!(locale, StatusReassignmentWaits { nodes: &step::nodes(locale, &nodes) }),
    }
}

/// A member that does not keep up.
#[must_use]
pub fn slow_member(lang: Lang, member: u32, lag: Amount) -> Sentence {
    sentence!(lang, StatusSlowMember { member, lag: &crate::capacity::amount(lag) })
}

/// That the producer retries, for its box in the picture. The longest wording comes first.
#[must_use]
pub fn retrying(limit: RetryLimit, lang: Lang) -> Vec<String> {
    let short = text!(lang, StatusShortRetrying);
    match limit {
        RetryLimit::Time(ms) => {
            vec![text!(lang, StatusShortRetryingFor { time: &seconds(lang, ms) }), short]
        }
        RetryLimit::Count(_) => vec![short],
    }
}

/// A remaining time, rounded up to whole seconds.
fn seconds(lang: Lang, ms: Millis) -> String {
    duration(lang, ms.max(1).next_multiple_of(1_000))
}
