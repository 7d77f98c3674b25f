//! Events of tiered storage.

macro_rules! tiers {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)* { past;
        /// A leader has uploaded closed segments.
        #[doc(hidden)]
        SegmentsUploaded { partition: PartitionId, broker: BrokerId, from: Offset, to: Offset } => {
            name: "segments-uploaded",
            category: Category::Cleanup,
            weight: Meaningful,
            rule: Rule::TieredStorage,
            because: past.caused(),
        }
        /// A leader has deleted uploaded segments from its disk.
        #[doc(hidden)]
        LocalSegmentsDeleted { partition: PartitionId, broker: BrokerId, to: Offset } => {
            name: "local-segments-deleted",
            category: Category::Cleanup,
            weight: Meaningful,
            rule: Rule::TieredStorage,
            because: past.found(past.last(|it| matches!(it, Fact::SegmentsUploaded { .. }) && it.partition() == Some(*partition))),
        }
        /// A leader has deleted remote segments that its log does not refer to.
        #[doc(hidden)]
        RemoteSegmentsDeleted { partition: PartitionId, broker: BrokerId, segments: u32 } => {
            name: "remote-segments-deleted",
            category: Category::Operation,
            weight: Meaningful,
            rule: Rule::TieredStorage,
            because: past.found(past.last(|it| matches!(it, Fact::BecameLeader { .. }) && it.partition() == Some(*partition))),
        }
        /// A follower has discarded its log, and continues after remote segments.
        #[doc(hidden)]
        RemoteSegmentsSkipped { partition: PartitionId, broker: BrokerId, from: Offset, to: Offset } => {
            name: "remote-segments-skipped",
            category: Category::Operation,
            weight: Meaningful,
            rule: Rule::TieredStorage,
            because: past.caused(),
        }
        /// A truncation below the local start has raised a replica's log start offset.
        #[doc(hidden)]
        LogStartReset { partition: PartitionId, broker: BrokerId, to: Offset } => {
            name: "log-start-reset",
            category: Category::Operation,
            weight: Landmark,
            rule: Rule::TieredStorage,
            because: past.caused(),
        }
        /// Remote storage is unreachable.
        #[doc(hidden)]
        RemoteStorageStopped => {
            name: "remote-storage-stopped",
            category: Category::Operation,
            weight: Landmark,
            rule: Rule::Nobodys,
            because: past.asked(),
        }
        /// It is reachable again.
        #[doc(hidden)]
        RemoteStorageStarted => {
            name: "remote-storage-started",
            category: Category::Operation,
            weight: Meaningful,
            rule: Rule::Nobodys,
            because: past.asked(),
        }
    } } };
}
