//! What a scenario can leave out of its figure, and what it can add.

/// A part of the picture that `hide` names.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Concept {
    /// Who leads and who follows.
    Leader,
    /// The ISR.
    Isr,
    /// The high watermark, and with it which records are committed.
    HighWatermark,
    /// `min.insync.replicas`, beside the ISR.
    MinIsr,
    /// Leader epochs, and the colours that stand for them.
    Epoch,
    /// The ELR.
    Elr,
    /// Which records are not on disk yet, and a stopped broker's checkpoint.
    Flush,
}

impl Concept {
    /// Each with its name in a scenario.
    pub(crate) const NAMES: &[(&str, Concept)] = &[
        ("leader", Concept::Leader),
        ("isr", Concept::Isr),
        ("hw", Concept::HighWatermark),
        ("min", Concept::MinIsr),
        ("epoch", Concept::Epoch),
        ("elr", Concept::Elr),
        ("flush", Concept::Flush),
    ];
}

/// A part of the picture that `show` names.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Detail {
    /// Each replica's own high watermark.
    HighWatermark,
    /// Each replica's log end offset.
    Leo,
    /// The leader's last stable offset.
    Lso,
    /// The entries of each replica's `leader-epoch-checkpoint`.
    EpochCheckpoint,
    /// Each replica's entry in `replication-offset-checkpoint`.
    HighWatermarkCheckpoint,
    /// Each follower's fetch request with its response, and what the leader knows of the followers.
    Fetch,
    /// How long the leader has held a fetch request. It includes [`Detail::Fetch`].
    FetchWait,
    /// Every replica, even if replication plays no part in the run.
    Replicas,
    /// What the consumers have done outside Kafka.
    Effects,
    /// Each partition's line of `kafka-topics.sh --describe`.
    Describe,
    /// The metric with this name.
    Metric(&'static str),
    /// The run's result as the last scene, also if the script has captions.
    Result,
    /// The side of the contrast on which the figure opens, from 0.
    Side(u8),
}

impl Detail {
    /// Each detail with its name in a scenario.
    pub(crate) const NAMES: &[(&str, Detail)] = &[
        ("hw", Detail::HighWatermark),
        ("leo", Detail::Leo),
        ("lso", Detail::Lso),
        ("leader-epoch-checkpoint", Detail::EpochCheckpoint),
        ("replication-offset-checkpoint", Detail::HighWatermarkCheckpoint),
        ("fetch", Detail::Fetch),
        ("fetch-wait", Detail::FetchWait),
        ("replicas", Detail::Replicas),
        ("effects", Detail::Effects),
        ("describe", Detail::Describe),
        ("result", Detail::Result),
        ("first-side", Detail::Side(0)),
        ("second-side", Detail::Side(1)),
        metric("UnderReplicatedPartitions"),
        metric("UnderMinIsrPartitionCount"),
        metric("AtMinIsrPartitionCount"),
        metric("OfflinePartitionsCount"),
        metric("IsrShrinksPerSec"),
        metric("IsrExpandsPerSec"),
        metric("UncleanLeaderElectionsPerSec"),
    ];

    /// Whether the detail is an offset or a file of each replica. Such a detail includes each replica's own high watermark.
    #[must_use]
    pub fn is_of_replica(self) -> bool {
        !matches!(
            self,
            Detail::Replicas
                | Detail::Effects
                | Detail::Describe
                | Detail::Metric(_)
                | Detail::Result
                | Detail::Side(_)
        )
    }
}

const fn metric(name: &'static str) -> (&'static str, Detail) {
    (name, Detail::Metric(name))
}
