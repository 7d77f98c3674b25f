//! Connects to the bootstrap server, and to each broker that it advertises.

use std::collections::BTreeMap;
use std::thread;
use std::time::Duration;

use highwater_kafka_text::snapshot::Absence;

use crate::error::Error;
use crate::node::{BrokerConfig, Listed, Node, View, optional};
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
        let (mut first, view) = bootstrap(addresses, config)?;
        let mut configs = BTreeMap::new();
        if let Some((id, config)) = identify(&mut first, &view)? {
            first.id = Some(id);
            configs.insert(id, config);
        }
        let others: Vec<_> = view.brokers.iter().filter(|(id, _)| first.id != Some(**id)).collect();
        let mut nodes =
            Nodes { all: vec![first], controller: view.controller.try_into().ok(), configs };
        for brokers in others.chunks(PARALLEL_CONNECTIONS) {
            let view = &view;
            let results: Vec<_> = thread::scope(|scope| {
                let threads: Vec<_> = brokers
                    .iter()
                    .map(|(id, listed)| scope.spawn(move || advertised(**id, listed, view, config)))
                    .collect();
                threads
                    .into_iter()
                    .map(|thread| thread.join().expect("connecting does not panic"))
                    .collect()
            });
            for ((id, _), result) in brokers.iter().zip(results) {
                if let Some((node, config)) = result? {
                    nodes.all.push(node);
                    nodes.configs.insert(**id, config);
                }
            }
        }
        // A broker with an unknown id can't confirm another: the two may be the same.
        if nodes.all[0].id.is_none() && nodes.all.len() > 1 {
            nodes.all.remove(0);
        }
        Ok(nodes)
    }

    pub(super) fn first(&mut self) -> &mut Node<'a> {
        &mut self.all[0]
    }

    pub(super) fn config_of(&self, id: u32) -> Result<&BrokerConfig, Absence> {
        self.configs.get(&id).ok_or(Absence::Unreachable)?.as_ref().map_err(|why| *why)
    }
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

/// No response names the broker that sent it, but a broker describes only its own settings.
fn identify(node: &mut Node<'_>, view: &View) -> Result<Option<(u32, Config)>, Error> {
    let mut candidates: Vec<_> = view.brokers.iter().collect();
    candidates.sort_by_key(|(_, listed)| {
        (listed.address != node.address, listed.address.port != node.address.port)
    });
    for (id, listed) in candidates {
        match optional(node.config_of(*id))? {
            Err(Absence::Unreachable) => {}
            Err(_) if listed.address != node.address => break,
            config => return Ok(Some((*id, config))),
        }
    }
    Ok(None)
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
