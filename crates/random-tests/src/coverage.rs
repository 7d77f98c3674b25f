//! Which kinds of command and event the runs have reached.

use std::collections::BTreeSet;

use highwater_engine::{Event, Fact};

use crate::commands::KINDS;
use crate::convergence::comparable_pair;
use crate::loss_coverage::LossCoverage;
use crate::run::Run;

/// Lists the kinds of event, with a `match` without a wildcard: a new fact does not compile until it is here.
macro_rules! facts {
    (with_rule: $($with:ident),*; without_rule: $($without:ident),*;) => {
        const FACTS: &[&str] = &[$(stringify!($with),)* $(stringify!($without),)*];

        /// The name of a fact's variant. Several variants share a [`Fact::name`].
        pub(crate) fn kind_of(fact: &Fact) -> &'static str {
            match fact {
                $(Fact::$with { .. } => stringify!($with),)*
                $(Fact::$without { .. } => stringify!($without),)*
            }
        }

        /// Whether its explanation has to name a rule of Kafka.
        pub(crate) fn needs_rule(fact: &Fact) -> bool {
            matches!(fact, $(Fact::$with { .. })|*)
        }
    };
}

facts! {
    with_rule:
        LogRecoveryStarted, Overtaken,
        ProduceSent, Appended, Recognized, Acked, Refused, Unknown, WillRetry, LeaderLearned,
        Consumed, ConsumerStarted, OffsetWithheld, ConsumerReset, TransactionEnded, FetchSent,
        FetchNoted, FetchAnswered, FetchRefused, DivergenceReported, EpochAsked, EpochAnswered,
        Replicated, FollowerSettled, CutRefused, Removed, HighWatermarkMoved, LastStable,
        HighWatermarkHeld, IsrChangeProposed, IsrChangeRefused, IsrChanged, ElrChanged,
        LeaderElected, WentOffline, ReplicasChanged, PartitionCreated, CopyDeleted, RequestRefused,
        ElectionRefused, BecameLeader, BecameFollower, ShutdownStarted, ShutdownAccepted, Started,
        Registered, Unregistered, RestartUnnoticed, RegistrationRefused, Fenced, Unfenced,
        MetadataApplied, MinInsyncReplicasSet, UncleanElectionSet, IdempotenceSet, ControllerLost,
        ControllerElected, MemberGone, GroupRebalanced, ReadsOn, Polled, OffsetCommitted,
        RecordsDeleted, PositionReset, OffsetCommitRefused, LogCompacted, PositionUnknown,
        VotersChanged, VotersRefused, DelayedEndApplied, DelayedEndIgnored, LogDirOffline,
        HaltedByLogDir, ReadReplicaChosen, RecoveryStrategySet, UncleanRecovery, GroupAdded,
        PartitionRevoked, PartitionLost, WrittenBack, LogFlushed, BrokerTimedOut,
        CoordinatorUnavailable, SessionTimeoutRejected, OffsetExpired,
        SegmentsUploaded, LocalSegmentsDeleted, RemoteSegmentsDeleted, RemoteSegmentsSkipped, LogStartReset,
        MirrorFetched, MirrorPositionStored, MirrorPositionReset, CheckpointEmitted, GroupOffsetSynced, MirrorStarted;
    without_rule:
        Stopped, LinkCut, LinkHealed, Slowed, Flushed, Broken, ControllerStopped, ControllerStarted,
        MemberStarted, MemberStopped, MemberSlowed, WorkDone, WorkFailed, PutAside,
        ControllerEmptied, ControllerExited, StaleMajority, StaleControllerElected,
        MetadataTruncationRefused, MaxInFlightSet, ProducerCrashed, ProducerStarted, TransactionBegun,
        HostChanged, ApplicationConfigured, RetentionSet, DuplicateSkipped, ResultDiscarded,
        MemberPaused, MemberResumed, PositionSet, SnapshotTaken, SnapshotLoaded, GateClosed,
        GateOpened, WriteHeld, EventRelayed, ClientSet, Restored, TimeSkipped, DiskFilled, BrokerAdded,
        RetirementStarted, Drained,
        Finalized, InheritedMinIsrLowered, ClusterMinIsrSet,
        RemoteStorageStopped, RemoteStorageStarted, MirrorStopped, MirrorLinkCut, MirrorLinkHealed, ClusterStopped,
        ClusterStarted, FailedOver, ProducersSlowed, LeaderSaturated, ProducersCaughtUp,
        BufferFull, SendAwaitsMetadata, SendTimedOut, SendResumed, ProducersLimited, SendAwaitsAck, SentByApplication;
}

/// What has been reached. Every kind of event that it counts has also been worded and drawn.
#[derive(Default)]
pub struct Coverage {
    commands: BTreeSet<&'static str>,
    facts: BTreeSet<&'static str>,
    /// Whether a translated offset was checked against a repaired target.
    has_checked_checkpoint: bool,
    /// How many runs have passed.
    pub runs: u64,
    /// How many events they had.
    pub events: u64,
    /// How many of their records the loss check covered.
    pub losses: LossCoverage,
    /// How many of them had another outcome under other settings.
    pub differing: usize,
    /// How many of those differences had no cause.
    pub without_cause: usize,
}

impl Coverage {
    pub(crate) fn add(&mut self, run: &Run) {
        self.commands.extend(&run.commands);
        if self.facts.len() < FACTS.len() {
            self.facts.extend(run.events.iter().flatten().map(|event| kind_of(&event.fact)));
        }
        self.has_checked_checkpoint |= comparable_pair(run).is_some()
            && run.events[0].iter().any(|it| matches!(it.fact, Fact::CheckpointEmitted { .. }));
        self.losses.add(run);
        self.runs += 1;
        self.events += run.events.iter().flatten().count() as u64;
    }

    pub(crate) fn lacks_any(&self, events: &[Event]) -> bool {
        self.facts.len() < FACTS.len()
            && events.iter().any(|event| !self.facts.contains(kind_of(&event.fact)))
    }

    /// The kinds of command that no cluster has accepted, and the kinds of event that have not happened.
    /// It also says if no checkpoint of a mirror was checked.
    #[must_use]
    pub fn missing(&self) -> Vec<&'static str> {
        let commands = KINDS.iter().map(|kind| kind.name).filter(|it| !self.commands.contains(it));
        let facts = FACTS.iter().copied().filter(|it| !self.facts.contains(it));
        commands
            .chain(facts)
            .chain((!self.has_checked_checkpoint).then_some("a checked checkpoint"))
            .collect()
    }
}
