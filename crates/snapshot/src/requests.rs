//! Every request that is ever sent. None of them changes a cluster.

use std::ops::RangeInclusive;

use bytes::{Bytes, BytesMut};
use kacrab_protocol::Result;
use kacrab_protocol::generated::*;

mod sealed {
    pub(crate) trait Sealed {}
}

/// Only this module can implement it.
pub(crate) trait Request: sealed::Sealed {
    const NAME: &str;
    const KEY: i16;
    const VERSIONS: RangeInclusive<i16>;
    type Response;

    fn encode(&self, buffer: &mut BytesMut, version: i16) -> Result<()>;
    fn decode(buffer: &mut Bytes, version: i16) -> Result<Self::Response>;
}

macro_rules! requests {
    ($($name:ident = $key:literal, $versions:expr, $request:ty, $response:ty;)*) => {$(
        pub(crate) type $name = $request;

        impl sealed::Sealed for $name {}

        impl Request for $name {
            const NAME: &str = stringify!($name);
            const KEY: i16 = $key;
            const VERSIONS: RangeInclusive<i16> = $versions;
            type Response = $response;

            fn encode(&self, buffer: &mut BytesMut, version: i16) -> Result<()> {
                self.write(buffer, version)
            }

            fn decode(buffer: &mut Bytes, version: i16) -> Result<$response> {
                <$response>::read(buffer, version)
            }
        }
    )*};
}

/// ListOffsets in the version that knows local log start offsets (KIP-405).
pub(crate) struct ListLocalOffsets(pub(crate) ListOffsets);

impl sealed::Sealed for ListLocalOffsets {}

impl Request for ListLocalOffsets {
    const NAME: &str = ListOffsets::NAME;
    const KEY: i16 = ListOffsets::KEY;
    const VERSIONS: RangeInclusive<i16> = 8..=8;
    type Response = ListOffsetsResponseData;

    fn encode(&self, buffer: &mut BytesMut, version: i16) -> Result<()> {
        self.0.write(buffer, version)
    }

    fn decode(buffer: &mut Bytes, version: i16) -> Result<Self::Response> {
        ListOffsetsResponseData::read(buffer, version)
    }
}

requests! {
    ListOffsets = 2, 1..=7, ListOffsetsRequestData, ListOffsetsResponseData;
    // Version 7 came with Kafka 2.1. Before version 4, topic creation can't be turned off.
    Metadata = 3, 7..=13, MetadataRequestData, MetadataResponseData;
    SaslHandshake = 17, 1..=1, SaslHandshakeRequestData, SaslHandshakeResponseData;
    ApiVersions = 18, 0..=3, ApiVersionsRequestData, ApiVersionsResponseData;
    DescribeConfigs = 32, 1..=4, DescribeConfigsRequestData, DescribeConfigsResponseData;
    DescribeLogDirs = 35, 1..=5, DescribeLogDirsRequestData, DescribeLogDirsResponseData;
    SaslAuthenticate = 36, 0..=2, SaslAuthenticateRequestData, SaslAuthenticateResponseData;
    ListPartitionReassignments = 46, 0..=0, ListPartitionReassignmentsRequestData, ListPartitionReassignmentsResponseData;
    DescribeQuorum = 55, 0..=2, DescribeQuorumRequestData, DescribeQuorumResponseData;
    // Only version 2 lists fenced brokers.
    DescribeCluster = 60, 2..=2, DescribeClusterRequestData, DescribeClusterResponseData;
    DescribeTopicPartitions = 75, 0..=0, DescribeTopicPartitionsRequestData, DescribeTopicPartitionsResponseData;
}
