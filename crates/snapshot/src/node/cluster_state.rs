//! What a broker says about its release, the features, the quorum and the fenced brokers.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::thread;
use std::time::Duration;

use highwater_cluster_input::snapshot::{Absence, FencedBroker, Mode, Quorum, QuorumMember};
use highwater_protocol::version::Release;
use kacrab_protocol::KafkaString;
use kacrab_protocol::generated::describe_quorum_request::{PartitionData, TopicData};
use kacrab_protocol::generated::describe_quorum_response::ReplicaState;
use kacrab_protocol::generated::{DescribeQuorumResponseData, ErrorCode};

use super::{Answer, Failure, Node, check};
use crate::connection::Connection;
use crate::error::Error;
use crate::requests::{DescribeCluster, DescribeQuorum, Request};

/// Only a controller that uses ZooKeeper sends it, so only such brokers offer it.
const LEADER_AND_ISR: i16 = 4;

/// Together they outlast an election with the default timeouts.
const QUORUM_RETRIES: usize = 8;
const QUORUM_BACKOFF: Duration = Duration::from_millis(500);

impl Node<'_> {
    pub(crate) fn releases(&self) -> Option<RangeInclusive<Release>> {
        Release::with_api_versions(|key| self.connection.highest_version(key))
    }

    pub(crate) fn mode(&self) -> Result<Mode, Absence> {
        let offers = |key| self.connection.highest_version(key).is_some();
        if offers(LEADER_AND_ISR) {
            Ok(Mode::ZooKeeper)
        } else if offers(DescribeQuorum::KEY)
            || self.features().is_ok_and(|it| it.contains_key("metadata.version"))
        {
            Ok(Mode::KRaft)
        } else {
            Err(Absence::Unsupported)
        }
    }

    pub(crate) fn features(&self) -> Result<BTreeMap<String, i16>, Absence> {
        let versions = &self.connection.versions;
        let levels = versions
            .finalized_features
            .iter()
            .map(|it| (it.name.to_string(), it.max_version_level));
        (versions.finalized_features_epoch >= 0)
            .then(|| levels.collect())
            .ok_or(Absence::Unsupported)
    }

    /// With KRaft, the offset up to which it has applied the metadata log. Source: `KRaftMetadataCache.features`.
    pub(crate) fn metadata_offset(&mut self) -> Answer<i64> {
        self.with_connection(Connection::read_versions)?;
        let offset = self.connection.versions.finalized_features_epoch;
        if offset < 0 { Err(Failure::Absent(Absence::Unsupported)) } else { Ok(offset) }
    }

    pub(crate) fn quorum(&mut self) -> Answer<Quorum> {
        let topic = TopicData {
            topic_name: KafkaString::from_static("__cluster_metadata"),
            partitions: vec![PartitionData::default()],
            ..Default::default()
        };
        let request = DescribeQuorum { topics: vec![topic], ..Default::default() };
        let mut response = self.ask(&request)?;
        for _ in 0..QUORUM_RETRIES {
            if !is_from_former_leader(&response) {
                break;
            }
            thread::sleep(QUORUM_BACKOFF);
            response = self.ask(&request)?;
        }
        check(response.error_code)?;
        let partition = response.topics.first().and_then(|topic| topic.partitions.first());
        let partition = partition.ok_or_else(|| self.damaged::<DescribeQuorum>("no partition"))?;
        check(partition.error_code)?;
        // An observer without an id is a tool that reads the log.
        let members = |states: &[ReplicaState]| states.iter().filter_map(member).collect();
        Ok(Quorum {
            leader: partition.leader_id,
            high_watermark: partition.high_watermark,
            voters: members(&partition.current_voters),
            observers: members(&partition.observers),
        })
    }

    pub(crate) fn fenced_brokers(&mut self) -> Answer<Vec<FencedBroker>> {
        let response =
            self.ask(&DescribeCluster { include_fenced_brokers: true, ..Default::default() })?;
        check(response.error_code)?;
        let fenced = response.brokers.iter().filter(|broker| broker.is_fenced).map(|broker| {
            let rack = broker.rack.as_ref().map(KafkaString::to_string);
            Ok(FencedBroker { id: self.id_in::<DescribeCluster>(broker.broker_id)?, rack })
        });
        Ok(fenced.collect::<Result<_, Error>>()?)
    }
}

fn is_from_former_leader(response: &DescribeQuorumResponseData) -> bool {
    let partitions = response.topics.iter().flat_map(|topic| &topic.partitions);
    let mut codes = partitions.map(|it| it.error_code).chain([response.error_code]);
    codes.any(|code| {
        matches!(ErrorCode::from(code), ErrorCode::NotLeaderOrFollower | ErrorCode::NotController)
    })
}

fn member(state: &ReplicaState) -> Option<QuorumMember> {
    let directory = state.replica_directory_id;
    Some(QuorumMember {
        id: state.replica_id.try_into().ok()?,
        directory_id: (!directory.is_nil()).then(|| directory.to_string()),
        log_end_offset: state.log_end_offset,
        last_fetch_timestamp: state.last_fetch_timestamp,
        last_caught_up_timestamp: state.last_caught_up_timestamp,
    })
}
