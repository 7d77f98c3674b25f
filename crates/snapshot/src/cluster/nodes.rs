//! Connects to the bootstrap server, and to each broker that it advertises.

use std::collections::BTreeMap;
use std::thread;
use std::time::Duration;

use highwater_cluster_input::snapshot::{Absence, Broker};

use crate::error::Error;
use crate::node::{BrokerConfig, Listed, Node, View, optional};
use crate::requests::{DescribeLogDirs, ListOffsets};
use crate::{Address, ClientConfig};

/// Advertised addresses are often unreachable from outside, and the snapshot can do without them.
const ADVERTISED_PATIENCE: Duration = Duration::from_secs(3);
const PARALLEL_CONNECTIONS: usize = 32;

pub(super) struct Nodes<'a> {
    /// The brokers that were reached. The first answers for the whole cluster.
    pub(super) all: Vec<Node<'a>>,
    /// The controller, if the cluster uses ZooKeeper.
    pub(super) controller: Option<u32>,
    configs: BTreeMap<u32, Result<BrokerConfig, Absence>>,
}

impl<'a> Nodes<'a> {
    pub(super) fn connect(
        addresses: &[Address],
        config: &'a ClientConfig,
    ) -> Result<Nodes<'a>, Error> {
        let (first, view) = bootstrap(addresses, config)?;
        let (address, controller) = (first.address.clone(), view.controller.try_into().ok());
        let mut nodes = Nodes { all: vec![first], controller, configs: BTreeMap::new() };
        nodes.identify(&view, |listed| listed.address == address)?;
        let others: Vec<_> =
            view.brokers.iter().filter(|(id, _)| !nodes.configs.contains_key(id)).collect();
        for brokers in others.chunks(PARALLEL_CONNECTIONS) {
            let results =
                in_parallel(brokers, |(id, listed)| advertised(**id, listed, &view, config));
            for ((id, _), result) in brokers.iter().zip(results) {
                if let Some((node, config)) = result? {
                    nodes.all.push(node);
                    nodes.configs.insert(**id, config);
                }
            }
        }
        // Each wrong guess leaves an exception in the broker's log, so it is guessed only among those that were not reached.
        if nodes.all[0].id.is_none() {
            nodes.identify(&view, |listed| listed.address != address)?;
        }
        // A broker with an unknown id can't confirm another: the two may be the same.
        if nodes.all[0].id.is_none() && nodes.all.len() > 1 {
            nodes.all.remove(0);
        }
        Ok(nodes)
    }

    /// Finds the id of the bootstrap server. No response has it, but a broker describes only its own settings.
    fn identify(
        &mut self,
        view: &View,
        is_candidate: impl Fn(&Listed) -> bool,
    ) -> Result<(), Error> {
        let node = &mut self.all[0];
        let mut candidates = Vec::from_iter(&view.brokers);
        candidates.retain(|(id, listed)| is_candidate(listed) && !self.configs.contains_key(id));
        candidates.sort_by_key(|(_, listed)| listed.address.port != node.address.port);
        for (id, listed) in candidates {
            match optional(node.config_of(*id))? {
                Err(Absence::Unreachable) => {}
                Err(_) if listed.address != node.address => break,
                config => {
                    node.id = Some(*id);
                    self.configs.insert(*id, config);
                    break;
                }
            }
        }
        Ok(())
    }

    /// Asks each broker for its sizes and offsets. They answer in parallel, so that the partitions don't age meanwhile.
    pub(super) fn read_sizes(&mut self, view: &View, brokers: &mut [Broker]) -> Result<(), Error> {
        let read = |node: &mut Node<'_>| -> Result<_, Error> {
            Ok((
                node.fact::<DescribeLogDirs, _>(|it| it.log_dirs(view))?,
                node.fact::<ListOffsets, _>(|it| it.offsets(view))?,
            ))
        };
        for nodes in self.all.chunks_mut(PARALLEL_CONNECTIONS) {
            for result in in_parallel(nodes, read) {
                let (log_dirs, offsets) = result?;
                if let Some(broker) = brokers.iter_mut().find(|it| Some(it.id) == log_dirs.node) {
                    (broker.log_dirs, broker.offsets) = (Some(log_dirs), Some(offsets));
                }
            }
        }
        Ok(())
    }

    pub(super) fn first(&mut self) -> &mut Node<'a> {
        &mut self.all[0]
    }

    pub(super) fn config_of(&self, id: u32) -> Result<&BrokerConfig, Absence> {
        self.configs.get(&id).ok_or(Absence::Unreachable)?.as_ref().map_err(|why| *why)
    }
}

fn in_parallel<I: Send, T: Send>(
    items: impl IntoIterator<Item = I>,
    task: impl Fn(I) -> T + Sync,
) -> Vec<T> {
    thread::scope(|scope| {
        let threads = Vec::from_iter(items.into_iter().map(|item| scope.spawn(|| task(item))));
        threads.into_iter().map(|thread| thread.join().expect("a request does not panic")).collect()
    })
}

type Config = Result<BrokerConfig, Absence>;

/// If every address fails, the error is that of the first.
fn bootstrap<'a>(
    addresses: &[Address],
    config: &'a ClientConfig,
) -> Result<(Node<'a>, View), Error> {
    let mut first_error = None;
    for address in addresses {
        match Node::connect(address, config, config.timeout)
            .and_then(|mut node| Ok((node.brokers()?, node)))
        {
            Ok((view, node)) => return Ok((node, view)),
            Err(error) => first_error = first_error.or(Some(error)),
        }
    }
    Err(first_error.expect("there is an address"))
}

/// `None` unless the address leads to that broker: a forwarded port can lead to another one, or to another cluster.
fn advertised<'a>(
    id: u32,
    listed: &Listed,
    view: &View,
    config: &'a ClientConfig,
) -> Result<Option<(Node<'a>, Config)>, Error> {
    let Ok(mut node) =
        Node::connect(&listed.address, config, config.timeout.min(ADVERTISED_PATIENCE))
    else {
        return Ok(None);
    };
    if !node.brokers().is_ok_and(|own| own.cluster_id == view.cluster_id) {
        return Ok(None);
    }
    node.id = Some(id);
    Ok(match optional(node.config_of(id))? {
        Err(Absence::Unreachable | Absence::TimedOut) => None,
        config => Some((node, config)),
    })
}
