//! Which source states each fact that a description of the topics lacks. A snapshot states all of them itself.

use super::case::{Case, Metadata};
use super::random::Random;

#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Source {
    Nothing,
    /// An option that the operator types.
    Typed,
    /// `kafka-metadata-quorum.sh describe --replication`
    QuorumTable,
    /// `kafka-metadata-quorum.sh describe --status`
    QuorumStatus,
    /// `kafka-configs.sh --describe --all` of each broker.
    Configs,
    Properties,
    Compose,
    Strimzi,
    ApiVersions,
    Endpoints,
    Features,
    ZooKeeperShell,
    /// The same list of brokers, without its command.
    BareList,
    /// The `Offline` column of Confluent's `kafka-topics`.
    OfflineColumn,
    /// A line of a broker's log.
    Log,
    /// A command below the description.
    Command,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Sources {
    /// The voters, and their state if the source has that.
    pub(super) quorum: Source,
    pub(super) mode: Source,
    pub(super) release: Source,
    pub(super) racks: Source,
    /// The `min.insync.replicas` that topics inherit.
    pub(super) minimum: Source,
    /// Which brokers run.
    pub(super) liveness: Source,
    pub(super) throttles: Source,
    pub(super) disk_size: Source,
}

use Source::*;

impl Sources {
    /// Every fact has a source, unless the description shows the fact.
    pub(super) const USUAL: Sources = Sources {
        quorum: QuorumTable,
        mode: Typed,
        release: Typed,
        racks: ApiVersions,
        minimum: Configs,
        liveness: Nothing,
        throttles: Configs,
        disk_size: Typed,
    };

    pub(super) fn generate(case: &Case, random: &mut Random) -> Sources {
        let modes: &[Source] = match case.metadata {
            Metadata::ZooKeeper => &[Typed, ZooKeeperShell, Configs, Properties, Compose],
            Metadata::Separate | Metadata::Combined(_) => &[Typed, Nothing],
        };
        Sources {
            mode: random.pick(modes),
            racks: random.pick(&[Typed, ApiVersions, Endpoints, Configs, Properties, Compose]),
            minimum: random.pick(&[Typed, Configs, Properties, Compose]),
            ..Sources::USUAL
        }
    }

    pub(super) fn uses(self, source: Source) -> bool {
        let Sources { quorum, mode, release, racks, minimum, liveness, throttles, disk_size } =
            self;
        [quorum, mode, release, racks, minimum, liveness, throttles, disk_size].contains(&source)
    }
}
