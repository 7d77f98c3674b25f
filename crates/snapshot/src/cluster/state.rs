//! Reads the partitions, and establishes whether they are current.
//!
//! Each broker answers from its own copy of the metadata, even when it is cut off from the controller, and no two
//! requests are atomic. So the partitions are read before and after the requests that add to them.

use std::thread;
use std::time::Duration;

use highwater_cluster_input::snapshot::{
    Absence, Elr, Fact, Freshness, Mode, Quorum, Reassignment,
};

use super::nodes::Nodes;
use crate::error::Error;
use crate::node::{View, optional};
use crate::requests::{
    ApiVersions, DescribeQuorum, DescribeTopicPartitions, ListPartitionReassignments, Metadata,
    Request,
};

const ATTEMPTS: usize = 4;
/// A broker learns the high watermark with its next fetch, which waits for up to 500 ms.
const PAUSE: Duration = Duration::from_millis(400);

pub(super) struct State {
    pub(super) view: View,
    pub(super) freshness: Fact<Freshness>,
    pub(super) elr: Fact<Vec<Elr>>,
    pub(super) reassignments: Fact<Vec<Reassignment>>,
}

impl State {
    /// Afterwards the first node is the one that answered.
    pub(super) fn read(nodes: &mut Nodes<'_>, quorum: &Fact<Quorum>) -> Result<State, Error> {
        let progress = match quorum.get() {
            Ok(quorum) => choose_caught_up(nodes, quorum)?,
            Err(_) => None,
        };
        // With ZooKeeper only the controller lists reassignments.
        if nodes.first().mode() == Ok(Mode::ZooKeeper) {
            let controller =
                nodes.all.iter().position(|node| node.id.is_some() && node.id == nodes.controller);
            nodes.all.swap(0, controller.unwrap_or(0));
        }
        for _ in 1..ATTEMPTS {
            let state = State::read_once(nodes, quorum, progress)?;
            if state.freshness.get() != Ok(&Freshness::Differs) {
                return Ok(state);
            }
            thread::sleep(PAUSE);
        }
        State::read_once(nodes, quorum, progress)
    }

    fn read_once(
        nodes: &mut Nodes<'_>,
        quorum: &Fact<Quorum>,
        progress: Option<Freshness>,
    ) -> Result<State, Error> {
        let node = nodes.first();
        let (id, view) = (node.id, node.view()?);
        let elr = optional(node.elr(&view))?;
        // The broker forwards this request to the quorum too, so it would time out again.
        let (request, reassignments) = match quorum.get() {
            Err(Absence::TimedOut) => (DescribeQuorum::NAME, Err(Absence::TimedOut)),
            _ => (ListPartitionReassignments::NAME, optional(node.reassignments(&view))?),
        };
        let witness = usize::from(progress.is_none() && nodes.all.len() > 1);
        let second = optional(nodes.all[witness].view().map_err(Into::into))?;
        let has_changed = matches!(elr, Ok(None)) || matches!(reassignments, Ok(None));
        let by_metadata = |freshness| Fact::new(Metadata::NAME, nodes.all[witness].id, freshness);
        let freshness = match (second, progress) {
            (Err(why), _) => by_metadata(Err(why)),
            (Ok(second), _) if has_changed || !view.agrees_with(&second) => {
                by_metadata(Ok(Freshness::Differs))
            }
            (_, Some(progress)) => Fact::new(ApiVersions::NAME, id, Ok(progress)),
            _ if witness > 0 => by_metadata(Ok(Freshness::Confirmed)),
            _ if is_only_broker(&view) => by_metadata(Ok(Freshness::OnlyBroker)),
            _ => Fact::new(Metadata::NAME, None, Err(Absence::Unreachable)),
        };
        Ok(State {
            view,
            freshness,
            elr: Fact::new(
                DescribeTopicPartitions::NAME,
                id,
                elr.and_then(|it| it.ok_or(Absence::Failed)),
            ),
            reassignments: Fact::new(
                request,
                id,
                reassignments.and_then(|it| it.ok_or(Absence::Failed)),
            ),
        })
    }
}

/// Puts a broker first that has applied every committed record; `None` if the brokers don't show how far they are.
fn choose_caught_up(nodes: &mut Nodes<'_>, quorum: &Quorum) -> Result<Option<Freshness>, Error> {
    let mut progress = None;
    if quorum.high_watermark < 0 {
        return Ok(None);
    }
    for _ in 0..ATTEMPTS {
        for index in 0..nodes.all.len() {
            match optional(nodes.all[index].metadata_offset())? {
                Ok(offset) if offset >= quorum.high_watermark - 1 => {
                    nodes.all.swap(0, index);
                    return Ok(Some(Freshness::CaughtUp));
                }
                Ok(_) => progress = Some(Freshness::Behind),
                Err(_) => {}
            }
        }
        if progress.is_none() {
            break;
        }
        thread::sleep(PAUSE);
    }
    Ok(progress)
}

fn is_only_broker(view: &View) -> bool {
    let mut replicas = view.topics.values().flatten().flat_map(|partition| &partition.replicas);
    view.brokers.len() == 1 && replicas.all(|id| view.brokers.contains_key(id))
}
