//! What a weaker setting risks, even if this failure does not show it.

use highwater_messages::{Lang, assessment as words, mirror, tiers};
use highwater_protocol::KafkaVersion;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_scenario::Settings;
use highwater_scenario::link::Link;
use highwater_scenario::sweep::Position;

use crate::assessment::{Assessment, SetupSummary};

/// A harm that one run's settings or cluster allow, and the other's do not.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Risk {
    /// The producer waits only for these `acks`.
    WeakerAcks(Acks),
    FewerReplicas(u8),
    LowerMinimum(u8),
    UncleanElection,
    RemoteStorage,
    /// The topic in a mirror's target has weaker settings.
    WeakerTarget,
    FewerRacks,
    FewerControllers(u8),
    FewerRetries,
    NoIdempotence,
}

/// A failure of the playground that loses records under the weaker of two settings, and none under the stronger.
#[derive(Clone, Copy, Debug)]
pub struct Example {
    pub failure: &'static str,
    pub weaker: Settings,
    pub stronger: Settings,
}

impl Example {
    /// The link to both runs in the playground.
    #[must_use]
    pub fn link(&self) -> Link {
        let latest = Settings::of_kafka(KafkaVersion::latest());
        Link {
            slug: self.failure.to_owned(),
            settings: self.weaker.over(&latest),
            before: Some(self.stronger.over(&latest).into()),
            ..Link::default()
        }
    }
}

impl Risk {
    /// The risks that a run takes, and another does not.
    #[must_use]
    pub fn all(run: &Assessment, other: &Assessment) -> Vec<Risk> {
        let (own, theirs) = (run.setup, other.setup);
        let (acks, other_acks) = if own.acks == theirs.acks {
            (own.weakest_acks, theirs.weakest_acks)
        } else {
            (own.acks, theirs.acks)
        };
        // The only replica is the whole ISR.
        let has_weaker_acks = acks < other_acks && (own.topic.rf > 1 || acks == Acks::None);
        let has_weaker_target = own
            .target
            .zip(theirs.target)
            .is_some_and(|(own, theirs)| Risk::of_topic(own, theirs).next().is_some());
        let risks = has_weaker_acks.then_some(Risk::WeakerAcks(acks)).into_iter();
        risks
            .chain(Risk::of_topic(own.topic, theirs.topic))
            .chain((own.is_tiered && !theirs.is_tiered).then_some(Risk::RemoteStorage))
            .chain(has_weaker_target.then_some(Risk::WeakerTarget))
            .chain(Risk::of_cluster(&own, &theirs))
            .collect()
    }

    fn of_cluster(own: &SetupSummary, other: &SetupSummary) -> impl Iterator<Item = Risk> + use<> {
        let has_fewer_racks =
            own.racks.iter().zip(other.racks).any(|(own, other)| *own.max(&1) < other);
        let has_fewer_retries =
            own.retries.is_some_and(|count| other.retries.is_none_or(|other| count < other));
        let risks = [
            has_fewer_racks.then_some(Risk::FewerRacks),
            (1..other.controllers)
                .contains(&own.controllers)
                .then_some(Risk::FewerControllers(own.controllers)),
            has_fewer_retries.then_some(Risk::FewerRetries),
            (own.disables_idempotence && !other.disables_idempotence && own.retries != Some(0))
                .then_some(Risk::NoIdempotence),
        ];
        risks.into_iter().flatten()
    }

    fn of_topic(own: Position, other: Position) -> impl Iterator<Item = Risk> {
        let risks = [
            (own.rf < other.rf).then_some(Risk::FewerReplicas(own.rf)),
            (own.min_isr < other.min_isr.min(own.rf)).then_some(Risk::LowerMinimum(own.min_isr)),
            (own.unclean && !other.unclean && own.rf > 1).then_some(Risk::UncleanElection),
        ];
        risks.into_iter().flatten()
    }

    /// `None` if no failure of the playground is severe enough.
    #[must_use]
    pub fn example(self) -> Option<Example> {
        let usual = Settings::NONE;
        let replicas = |count| usual.with_replication_factor(Some(count));
        let minimum = |count| usual.with_min_insync_replicas(Some(count));
        let (failure, weaker, stronger) = match self {
            Risk::WeakerAcks(acks) => ("crash-before-copy", usual.with_acks(Some(acks)), usual),
            Risk::FewerReplicas(1) => ("disk-dies", replicas(1), usual),
            Risk::FewerReplicas(2) => ("first-two-disks-die", replicas(2), usual),
            Risk::FewerReplicas(3) => ("one-down-two-disks-die", usual, replicas(4)),
            Risk::LowerMinimum(1) => ("one-copy-loses-power", minimum(1), usual),
            Risk::LowerMinimum(2) => ("two-copies-lose-power", usual, minimum(3)),
            Risk::UncleanElection => (
                "stale-and-empty-return",
                usual.with_unclean(Some(UncleanElection::Enabled)),
                usual,
            ),
            Risk::FewerReplicas(_)
            | Risk::LowerMinimum(_)
            | Risk::RemoteStorage
            | Risk::WeakerTarget
            | Risk::FewerRacks
            | Risk::FewerControllers(_)
            | Risk::FewerRetries
            | Risk::NoIdempotence => return None,
        };
        Some(Example { failure, weaker, stronger })
    }

    /// The risk as a clause.
    #[must_use]
    pub fn text(self, lang: Lang) -> String {
        match self {
            Risk::WeakerAcks(Acks::None) => words::risk_of_no_acks(lang),
            Risk::WeakerAcks(_) => words::risk_of_leader_acks(lang),
            Risk::FewerReplicas(1) => words::risk_of_one_replica(lang),
            Risk::FewerReplicas(count) => words::risk_of_replicas(lang, count),
            Risk::LowerMinimum(1) => words::risk_of_minimum_one(lang),
            Risk::LowerMinimum(count) => words::risk_of_minimum(lang, count),
            Risk::UncleanElection => words::risk_of_unclean(lang),
            Risk::FewerRacks => words::risk_of_racks(lang),
            Risk::FewerControllers(1) => words::risk_of_one_controller(lang),
            Risk::FewerControllers(_) => words::risk_of_controllers(lang),
            Risk::FewerRetries => words::risk_of_retries(lang),
            Risk::NoIdempotence => words::risk_of_no_idempotence(lang),
            Risk::RemoteStorage => tiers::risk(lang),
            Risk::WeakerTarget => mirror::fewer_replicas(lang),
        }
    }
}
