//! What producers and consumers do about metadata: which news they take, and when they connect again.
//!
//! What an error makes a producer do is in [`crate::produce`]; when a client asks, and whom, is a
//! matter of time and belongs to whoever has a clock.

use crate::error::ErrorCode;
use crate::ids::{BrokerId, LeaderEpoch};
use crate::isr::BrokerStanding;
use crate::lag::Millis;
use crate::version::KafkaVersion;

/// Default of `reconnect.backoff.ms`: for so long after a connection broke no new one to the same
/// broker is made.
pub const RECONNECT_BACKOFF: Millis = 50;

/// From when on a client may connect to a broker again whose connection broke at `lost`, in ms.
/// Source: `ClusterConnectionStates.canConnect`.
#[must_use]
pub fn reconnects_at(lost: Millis) -> Millis {
    lost + RECONNECT_BACKOFF
}

/// Whether a client takes news of a partition's leader: from 2.1 on (KIP-320) none of an epoch before
/// the one that it knows. Source: `Metadata.updateLatestMetadata`.
#[must_use]
pub fn takes_leader_news(
    known: Option<LeaderEpoch>,
    news: LeaderEpoch,
    kafka: impl Into<KafkaVersion>,
) -> bool {
    !kafka.into().fences_fetch() || known.is_none_or(|known| known <= news)
}

/// The leader that a broker's metadata response names: one that is fenced has no address to give, so
/// the partition seems to have none. Source: `KRaftMetadataCache.getPartitionMetadata`.
#[must_use]
pub fn leader_in_metadata(leader: Option<BrokerId>, standing: BrokerStanding) -> Option<BrokerId> {
    leader.filter(|_| standing != BrokerStanding::Fenced)
}

/// What a request takes with it that has waited for `request.timeout.ms`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum TimedOut {
    /// Nothing: the broker answers, if only that it has waited in vain itself.
    Alone,
    /// Its connection, which the producer closes, and whatever else is under way on it. All of that
    /// fails with this error, and nobody knows what became of it.
    WithConnection(ErrorCode),
}

/// What becomes of a connection when a request on it has waited for `request.timeout.ms`. A broker that
/// still answers says `REQUEST_TIMED_OUT` at about the same time, which is read before the producer looks
/// at its own clock. Up to 3.4 a closed connection looks like a broken one (KAFKA-14317; counted from 3.7
/// here). Source: `NetworkClient.poll`, `NetworkClient.handleTimedOutRequests`,
/// `Sender.handleProduceResponse`.
#[must_use]
pub fn timed_out(broker_answers: bool, kafka: impl Into<KafkaVersion>) -> TimedOut {
    if broker_answers {
        TimedOut::Alone
    } else if kafka.into().tells_timeouts_apart() {
        TimedOut::WithConnection(ErrorCode::RequestTimedOut)
    } else {
        TimedOut::WithConnection(ErrorCode::NetworkException)
    }
}

/// Whether an error response to a write names the current leader along with it (KIP-951, 3.7).
#[must_use]
pub fn names_leader(error: ErrorCode, kafka: impl Into<KafkaVersion>) -> bool {
    error == ErrorCode::NotLeaderOrFollower && kafka.into().names_leader_in_errors()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Generation;

    #[test]
    fn news_of_an_older_epoch_are_left_where_metadata_is_fenced() {
        let takes = |known: Option<u32>, news, generation| {
            takes_leader_news(known.map(LeaderEpoch), LeaderEpoch(news), generation)
        };
        for generation in [Generation::Kip320, Generation::Elr] {
            let taken = [(None, 0), (Some(4), 3), (Some(4), 4), (Some(4), 5)]
                .map(|(known, news)| takes(known, news, generation));
            assert_eq!(taken, [true, false, true, true], "{generation}");
        }
        assert!(takes(Some(4), 3, Generation::Kip279));
    }

    #[test]
    fn a_fenced_leader_has_no_address() {
        let leader = Some(BrokerId(1));
        assert_eq!(leader_in_metadata(leader, BrokerStanding::Fenced), None);
        assert_eq!(leader_in_metadata(leader, BrokerStanding::ShuttingDown), leader);
        assert_eq!(leader_in_metadata(None, BrokerStanding::ShuttingDown), None);
    }

    #[test]
    fn a_broker_that_answers_costs_one_request_and_a_silent_one_the_connection() {
        let silent = Generation::ALL.map(|generation| timed_out(false, generation));
        let old = TimedOut::WithConnection(ErrorCode::NetworkException);
        let new = TimedOut::WithConnection(ErrorCode::RequestTimedOut);
        assert_eq!(silent, [old, old, old, old, new, new]);
        assert_eq!(timed_out(true, Generation::Elr), TimedOut::Alone);
    }

    #[test]
    fn only_the_wrong_broker_names_the_right_one_and_only_from_strict_on() {
        let names = |error| Generation::ALL.map(|generation| names_leader(error, generation));
        let from_strict = [false, false, false, false, true, true];
        assert_eq!(names(ErrorCode::NotLeaderOrFollower), from_strict);
        assert_eq!(names(ErrorCode::NotEnoughReplicas), [false; 6]);
        assert_eq!(reconnects_at(1_000), 1_050);
    }
}
