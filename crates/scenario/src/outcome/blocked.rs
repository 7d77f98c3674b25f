//! What an application could not write because `send()` blocked.

use highwater_engine::Cluster;
use highwater_engine::capacity::Amount;
use highwater_engine::traffic::{BlockCause, Shortfall};
use highwater_protocol::lag::Millis;
use serde::{Deserialize, Serialize};

/// What `send()` waited for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[doc(hidden)]
pub enum BlockedBy {
    /// A partition that took no writes had filled `buffer.memory`.
    Outage,
    /// A partition that took them too slowly had.
    SlowReplica,
    NoMetadata,
    /// The application waited for each ack.
    Ack,
}

/// After a failover, the amounts add up both clusters.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[doc(hidden)]
pub struct BlockedWrites {
    /// The cause of the first block.
    pub cause: BlockedBy,
    /// For how long writes had waited by then.
    #[serde(rename = "afterMs")]
    pub after: Millis,
    #[serde(rename = "timeMs")]
    pub time: Millis,
    /// In bytes.
    pub never_sent: u64,
    /// How many writes reached `max.block.ms`.
    pub timeouts: u64,
    /// The longest time for which a record stayed in a source that waits.
    #[serde(rename = "sourceWaitMs", default)]
    pub source_wait: Millis,
    /// The bytes that are due, and still in such a source.
    #[serde(default)]
    pub in_source: u64,
    /// The size of a record, if the traffic is given in such records.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub record_size: Option<u64>,
}

impl BlockedWrites {
    /// `None` if `send()` has never blocked.
    pub(super) fn of<'a>(clusters: impl IntoIterator<Item = &'a Cluster>) -> Option<BlockedWrites> {
        let all = clusters.into_iter().filter_map(|cluster| {
            let Shortfall { first_block, never_sent, timeouts, source_wait, .. } =
                cluster.traffic().shortfall();
            Some(BlockedWrites {
                cause: match first_block?.cause {
                    BlockCause::Outage => BlockedBy::Outage,
                    BlockCause::SlowReplica => BlockedBy::SlowReplica,
                    BlockCause::NoMetadata => BlockedBy::NoMetadata,
                    BlockCause::Ack => BlockedBy::Ack,
                },
                after: first_block?.after,
                time: cluster.blocked_time(),
                never_sent,
                timeouts,
                source_wait,
                in_source: cluster.traffic().bytes_in_sources(),
                record_size: cluster.ledger().record_unit(),
            })
        });
        all.reduce(|first, second| BlockedWrites {
            time: first.time + second.time,
            never_sent: first.never_sent + second.never_sent,
            timeouts: first.timeouts + second.timeouts,
            source_wait: first.source_wait.max(second.source_wait),
            in_source: first.in_source + second.in_source,
            ..first
        })
    }

    /// What was never sent, in the unit of the traffic.
    #[must_use]
    pub fn unsent_amount(&self) -> Amount {
        Amount::in_unit(0, self.never_sent, self.record_size)
    }
}
