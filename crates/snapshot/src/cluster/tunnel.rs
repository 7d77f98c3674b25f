//! Tells brokers behind a tunnel from brokers that have just crashed: only the former go on fetching metadata.

use std::thread;
use std::time::Duration;

use highwater_cluster_input::snapshot::{Fact, Quorum};
use highwater_protocol::quorum::{FETCH_TIMEOUT, MAX_FETCH_WAIT};

use super::nodes::Nodes;
use crate::error::Error;
use crate::requests::DescribeQuorum;

/// Those of the `unreached` brokers that fetch after `earlier` was read.
pub(super) fn still_fetching(
    nodes: &mut Nodes<'_>,
    earlier: &Quorum,
    unreached: &[u32],
) -> Result<Fact<Vec<u32>>, Error> {
    // The leader's own time is that of the response. Before 3.3 there are no times.
    let read_at = u32::try_from(earlier.leader).ok().and_then(|id| last_fetch(earlier, id));
    nodes.first().fact::<DescribeQuorum, _>(|node| {
        let mut fetching = Vec::new();
        let Some(read_at) = read_at else { return Ok(fetching) };
        for _ in 0..=FETCH_TIMEOUT / MAX_FETCH_WAIT {
            thread::sleep(Duration::from_millis(MAX_FETCH_WAIT));
            let later = node.quorum()?;
            // The leader may still have held the last request of a broker that crashed. Another leader has another clock.
            let has_fetched = |id: &u32| {
                later.leader == earlier.leader
                    && last_fetch(&later, *id) > Some(read_at + MAX_FETCH_WAIT)
            };
            fetching = unreached.iter().copied().filter(has_fetched).collect();
            if fetching == unreached {
                break;
            }
        }
        Ok(fetching)
    })
}

/// A voter with a new directory id is also listed as an observer.
fn last_fetch(quorum: &Quorum, id: u32) -> Option<u64> {
    let entries = quorum.voters.iter().chain(&quorum.observers).filter(|member| member.id == id);
    entries.map(|member| member.last_fetch_timestamp).max()?.try_into().ok()
}
