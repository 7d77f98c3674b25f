//! Events of a mirrored pair. Each is in the events of both clusters.

macro_rules! mirror {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)* { past;
        /// MirrorMaker has read these source offsets.
        #[doc(hidden)]
        MirrorFetched { partition: PartitionId, from: Offset, to: Offset } => {
            name: "mirror-fetched",
            category: Category::Read,
            weight: Meaningful,
            rule: Rule::MirrorMaker,
            because: past.caused(),
        }
        /// It has stored the source offset at which it would restart.
        #[doc(hidden)]
        MirrorPositionStored { partition: PartitionId, offset: Offset } => {
            name: "mirror-position-stored",
            category: Category::Flush,
            weight: Meaningful,
            rule: Rule::MirrorMaker,
            because: past.caused(),
        }
        /// Its position is not in the source's log, so it continues elsewhere.
        #[doc(hidden)]
        MirrorPositionReset { partition: PartitionId, from: Offset, to: Offset } => {
            name: "mirror-position-reset",
            category: Category::Operation,
            weight: Landmark,
            rule: Rule::MirrorMaker,
            because: past.caused(),
        }
        /// It has translated the group's committed offset.
        #[doc(hidden)]
        CheckpointEmitted { partition: PartitionId, source: Offset, target: Offset } => {
            name: "checkpoint-emitted",
            category: Category::Flush,
            weight: Meaningful,
            rule: Rule::OffsetTranslation,
            because: past.caused(),
        }
        /// It has committed a translated offset in the target.
        #[doc(hidden)]
        GroupOffsetSynced { partition: PartitionId, offset: Offset } => {
            name: "group-offset-synced",
            category: Category::Flush,
            weight: Meaningful,
            rule: Rule::OffsetTranslation,
            because: past.found(past.last(|it| matches!(it, Fact::CheckpointEmitted { .. }) && it.partition() == Some(*partition))),
        }
        /// It stops.
        #[doc(hidden)]
        MirrorStopped { how: Stop } => {
            name: "mirror-stopped",
            category: Category::Operation,
            weight: Landmark,
            rule: Rule::Nobodys,
            because: past.asked(),
        }
        /// It starts.
        #[doc(hidden)]
        MirrorStarted => {
            name: "mirror-started",
            category: Category::Operation,
            weight: Meaningful,
            rule: Rule::MirrorMaker,
            because: past.asked(),
        }
        /// It can't reach a cluster.
        #[doc(hidden)]
        MirrorLinkCut { cluster: Site } => {
            name: "mirror-link-cut",
            category: Category::Operation,
            weight: Landmark,
            rule: Rule::Nobodys,
            because: past.asked(),
        }
        /// It can again.
        #[doc(hidden)]
        MirrorLinkHealed { cluster: Site } => {
            name: "mirror-link-healed",
            category: Category::Operation,
            weight: Meaningful,
            rule: Rule::Nobodys,
            because: past.asked(),
        }
        /// All nodes of a cluster stop.
        #[doc(hidden)]
        ClusterStopped { cluster: Site, how: Stop } => {
            name: "cluster-stopped",
            category: Category::Operation,
            weight: Landmark,
            rule: Rule::Nobodys,
            because: past.asked(),
        }
        /// They start.
        #[doc(hidden)]
        ClusterStarted { cluster: Site } => {
            name: "cluster-started",
            category: Category::Operation,
            weight: Meaningful,
            rule: Rule::Nobodys,
            because: past.asked(),
        }
        /// The clients have moved to the target, which lacks so many acknowledged records at this moment.
        #[doc(hidden)]
        FailedOver { unmirrored: u32 } => {
            name: "failed-over",
            category: Category::Operation,
            weight: Landmark,
            rule: Rule::Nobodys,
            because: past.asked(),
        }
    } } };
}
