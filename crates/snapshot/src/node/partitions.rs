//! What a broker says about partitions: their state, their ELR, their reassignments, and which ones it stores.

use std::collections::BTreeMap;

use highwater_cluster_input::paste::{MAX_BROKERS, MAX_PARTITIONS};
use highwater_cluster_input::snapshot::{Elr, Partition, Reassignment};
use kacrab_protocol::KafkaString;
use kacrab_protocol::generated::describe_topic_partitions_request::Cursor;
use kacrab_protocol::generated::{ErrorCode, MetadataResponseData};

use super::{Answer, Node, check};
use crate::Address;
use crate::error::{Cause, Error};
use crate::requests::{
    DescribeQuorum, DescribeTopicPartitions, ListPartitionReassignments, Metadata, Request,
};

/// One broker's copy of the metadata.
pub(crate) struct View {
    pub(crate) cluster_id: Option<String>,
    /// With KRaft, a random broker.
    pub(crate) controller: i32,
    pub(crate) brokers: BTreeMap<u32, Listed>,
    /// The partitions of each topic, by number.
    pub(crate) topics: BTreeMap<String, Vec<Partition>>,
    pub(crate) partitions_without_listener: usize,
}

/// A running broker.
#[derive(PartialEq)]
pub(crate) struct Listed {
    pub(crate) address: Address,
    pub(crate) rack: Option<String>,
}

impl View {
    pub(crate) fn agrees_with(&self, other: &View) -> bool {
        self.brokers.keys().eq(other.brokers.keys()) && self.topics == other.topics
    }

    fn partition(&self, topic: &str, number: u32) -> Option<&Partition> {
        let partitions = self.topics.get(topic)?;
        partitions.get(partitions.binary_search_by_key(&number, |it| it.partition).ok()?)
    }
}

impl Node<'_> {
    /// The brokers, without any topic.
    pub(crate) fn brokers(&mut self) -> Result<View, Error> {
        self.metadata(Metadata { topics: Some(Vec::new()), ..Default::default() })
    }

    /// The brokers and every topic that the user may describe.
    pub(crate) fn view(&mut self) -> Result<View, Error> {
        self.metadata(Metadata { topics: None, ..Default::default() })
    }

    /// No request names a topic, since that can create it.
    fn metadata(&mut self, request: Metadata) -> Result<View, Error> {
        let request = Metadata { allow_auto_topic_creation: false, ..request };
        let is_first = request.topics.is_some();
        let response = self.with_connection(|connection| connection.send(&request));
        let offers = |key| self.connection.highest_version(key);
        let response = response.map_err(|error| match error.cause {
            Cause::Closed(_) if is_first && self.config.sasl.is_none() => {
                self.error(Cause::ClosedWithoutSasl)
            }
            Cause::Unsupported(_)
                if offers(Metadata::KEY).is_some_and(|it| it < *Metadata::VERSIONS.start()) =>
            {
                self.error(Cause::TooOld)
            }
            Cause::Unsupported(_) if offers(DescribeQuorum::KEY).is_some() => {
                self.error(Cause::ControllerListener)
            }
            _ => error,
        })?;
        match ErrorCode::from(response.error_code) {
            ErrorCode::None => self.view_of(response),
            error => Err(self.error(Cause::Rejected(Metadata::NAME, format!("{error:?}")))),
        }
    }

    fn view_of(&self, response: MetadataResponseData) -> Result<View, Error> {
        let count: usize = response.topics.iter().map(|topic| topic.partitions.len().max(1)).sum();
        if count > MAX_PARTITIONS || response.brokers.len() > MAX_BROKERS {
            return Err(self.error(Cause::TooLarge));
        }
        let mut view = View {
            cluster_id: response.cluster_id.as_ref().map(KafkaString::to_string),
            controller: response.controller_id,
            brokers: BTreeMap::new(),
            topics: BTreeMap::new(),
            partitions_without_listener: 0,
        };
        for broker in response.brokers {
            let port =
                broker.port.try_into().map_err(|_| self.damaged::<Metadata>("invalid port"))?;
            let address = Address { host: broker.host.to_string(), port };
            let rack = broker.rack.as_ref().map(KafkaString::to_string);
            view.brokers.insert(self.id_in::<Metadata>(broker.node_id)?, Listed { address, rack });
        }
        for topic in response.topics {
            let mut partitions = Vec::new();
            // One with an error, such as LEADER_NOT_AVAILABLE, still has its lists.
            for partition in topic.partitions {
                view.partitions_without_listener +=
                    usize::from(partition.error_code == ErrorCode::ListenerNotFound.code());
                partitions.push(Partition {
                    partition: self.id_in::<Metadata>(partition.partition_index)?,
                    leader: partition.leader_id,
                    replicas: self.ids::<Metadata>(&partition.replica_nodes)?,
                    isr: self.ids::<Metadata>(&partition.isr_nodes)?,
                    offline: self.ids::<Metadata>(&partition.offline_replicas)?,
                });
            }
            partitions.sort_by_key(|partition| partition.partition);
            let name = topic.name.ok_or_else(|| self.damaged::<Metadata>("a topic has no name"))?;
            view.topics.insert(name.to_string(), partitions);
        }
        Ok(view)
    }

    /// `None` if the pages differ from `view`, since the cluster has changed.
    pub(crate) fn elr(&mut self, view: &View) -> Answer<Option<Vec<Elr>>> {
        let (mut request, mut all) = (DescribeTopicPartitions::default(), Vec::new());
        let mut missing: usize = view.topics.values().map(Vec::len).sum();
        loop {
            let (page, missing_before) = (self.ask(&request)?, missing);
            for topic in page.topics {
                check(topic.error_code)?;
                let name = topic.name.unwrap_or_default().to_string();
                for partition in topic.partitions {
                    let number =
                        self.id_in::<DescribeTopicPartitions>(partition.partition_index)?;
                    let isr = self.ids::<DescribeTopicPartitions>(&partition.isr_nodes)?;
                    if missing == 0
                        || view.partition(&name, number).is_none_or(|known| known.isr != isr)
                    {
                        return Ok(None);
                    }
                    missing -= 1;
                    let elr = self.ids::<DescribeTopicPartitions>(
                        &partition.eligible_leader_replicas.unwrap_or_default(),
                    )?;
                    let last_known_elr = partition.last_known_elr.unwrap_or_default();
                    if !elr.is_empty() || !last_known_elr.is_empty() {
                        all.push(Elr {
                            topic: name.clone(),
                            partition: number,
                            elr,
                            last_known_elr,
                        });
                    }
                }
            }
            let Some(next) = page.next_cursor else { return Ok((missing == 0).then_some(all)) };
            if missing == missing_before {
                return Err(self
                    .damaged::<DescribeTopicPartitions>("an empty page has a cursor")
                    .into());
            }
            let cursor = Cursor {
                topic_name: next.topic_name,
                partition_index: next.partition_index,
                ..Default::default()
            };
            request.cursor = Some(Box::new(cursor));
        }
    }

    /// `None` if they differ from `view`. Those of topics that the user may not describe are left out.
    pub(crate) fn reassignments(&mut self, view: &View) -> Answer<Option<Vec<Reassignment>>> {
        type R = ListPartitionReassignments;
        let response = self.ask(&R { topics: None, ..Default::default() })?;
        check(response.error_code)?;
        let mut all = Vec::new();
        for topic in
            response.topics.iter().filter(|topic| view.topics.contains_key(topic.name.as_str()))
        {
            for moving in &topic.partitions {
                let partition = self.id_in::<R>(moving.partition_index)?;
                let replicas = self.ids::<R>(&moving.replicas)?;
                if view
                    .partition(topic.name.as_str(), partition)
                    .is_none_or(|known| known.replicas != replicas)
                {
                    return Ok(None);
                }
                let (adding, removing) = (
                    self.ids::<R>(&moving.adding_replicas)?,
                    self.ids::<R>(&moving.removing_replicas)?,
                );
                all.push(Reassignment {
                    topic: topic.name.to_string(),
                    partition,
                    adding,
                    removing,
                });
            }
        }
        Ok(Some(all))
    }

    /// The partitions in its log directories whose topic `view` lacks. This request needs no ACL on a topic.
    pub(crate) fn hidden_partitions(&mut self, view: &View) -> Answer<Vec<(String, i32)>> {
        let response = self.describe_log_dirs()?;
        let topics = response.results.iter().flat_map(|directory| &directory.topics);
        let hidden = topics.filter(|topic| !view.topics.contains_key(topic.name.as_str()));
        let hidden: Vec<_> = hidden
            .flat_map(|topic| {
                topic.partitions.iter().map(|it| (topic.name.to_string(), it.partition_index))
            })
            .collect();
        // A failed directory lists no partition, although it may have hidden ones.
        if hidden.is_empty() {
            response.results.iter().try_for_each(|directory| check(directory.error_code))?;
        }
        Ok(hidden)
    }
}
