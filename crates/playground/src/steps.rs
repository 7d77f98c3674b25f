//! The next step that a result offers. A step is a failure and a position of the controls, so it counts as seen
//! however the user got there.

use highwater_phrase::{Lang, result as words};
use highwater_protocol::KafkaVersion;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_scenario::Settings;
use highwater_scenario::link::Link;
use highwater_scenario::settings::Setting;

use crate::comparison::{FailureScenario, baseline};

/// What the page opens on: the failure of the first step, under the usual settings and the latest release.
#[must_use]
pub fn first_link() -> Link {
    let slug = Step::LeaderAcks.failure().to_owned();
    Link { slug, settings: Settings::of_kafka(KafkaVersion::latest()), ..Link::default() }
}

/// A failure under settings that differ from the usual ones in one respect.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "each is described by its failure and its settings")]
pub enum Step {
    LeaderAcks,
    OneReplica,
    TwoReplicas,
    MinimumOne,
    MinimumThree,
    MinimumThreeInMaintenance,
    Unclean,
    /// The usual settings, with what they survive.
    WhatToSet,
}

impl Step {
    /// In the order in which they are offered.
    const ALL: [Step; 8] = [
        Step::LeaderAcks,
        Step::OneReplica,
        Step::TwoReplicas,
        Step::MinimumOne,
        Step::MinimumThree,
        Step::MinimumThreeInMaintenance,
        Step::Unclean,
        Step::WhatToSet,
    ];

    /// The name of its failure.
    #[must_use]
    pub fn failure(self) -> &'static str {
        match self {
            Step::LeaderAcks | Step::WhatToSet => "crash-mid-write",
            Step::OneReplica => "disk-dies",
            Step::TwoReplicas | Step::MinimumThreeInMaintenance => "first-broker-maintenance",
            Step::MinimumOne => "two-down-disk-dies",
            Step::MinimumThree => "one-down-two-disks-die",
            Step::Unclean => "stale-and-empty-return",
        }
    }

    /// Its settings, with the cluster, release and client of the present ones.
    #[must_use]
    pub fn settings(self, present: &Settings) -> Settings {
        let usual = baseline(present);
        match self {
            Step::LeaderAcks => usual.with_acks(Some(Acks::Leader)),
            Step::OneReplica => {
                usual.with_replication_factor(Some(1)).with_min_insync_replicas(Some(1))
            }
            Step::TwoReplicas => usual.with_replication_factor(Some(2)),
            Step::MinimumOne => usual.with_min_insync_replicas(Some(1)),
            Step::MinimumThree | Step::MinimumThreeInMaintenance => {
                usual.with_min_insync_replicas(Some(3))
            }
            Step::Unclean => usual.with_unclean(Some(UncleanElection::Enabled)),
            Step::WhatToSet => usual,
        }
    }

    /// The text of its button, below the failure that is shown.
    #[must_use]
    pub fn question(self, shown: Option<&str>, lang: Lang) -> String {
        match self {
            Step::LeaderAcks if shown == Some(self.failure()) => words::try_acks(lang),
            Step::LeaderAcks => words::try_acks_in_crash(lang),
            Step::OneReplica => words::try_one_replica(lang),
            Step::TwoReplicas => words::try_two_replicas(lang),
            Step::MinimumOne => words::try_min_one(lang),
            Step::MinimumThree => words::try_min_three(lang),
            Step::MinimumThreeInMaintenance => words::try_min_three_daily(lang),
            Step::Unclean => words::try_unclean(lang),
            Step::WhatToSet => words::what_to_set(lang),
        }
    }

    /// The step that shows a failure under these settings, if one does.
    #[must_use]
    pub fn showing(failure: &FailureScenario, settings: &Settings) -> Option<Step> {
        Step::ALL.into_iter().find(|it| {
            it.failure() == failure.name && failure.plays_alike(&it.settings(settings), settings)
        })
    }

    /// The setting that it is about.
    fn setting(self) -> Option<Setting> {
        Some(match self {
            Step::LeaderAcks => Setting::Acks,
            Step::OneReplica | Step::TwoReplicas => Setting::ReplicationFactor,
            Step::MinimumOne | Step::MinimumThree | Step::MinimumThreeInMaintenance => {
                Setting::MinInsyncReplicas
            }
            Step::Unclean => Setting::UncleanElection,
            Step::WhatToSet => return None,
        })
    }

    /// The first step that has not been seen, preferring one about the setting that the user has just changed. The very
    /// first step stays with the failure that is shown, if it can.
    #[must_use]
    pub fn next(seen: &[Step], failure: Option<&str>, changed: Option<Setting>) -> Step {
        let unseen =
            Step::ALL.into_iter().filter(|it| *it != Step::WhatToSet && !seen.contains(it));
        let rank =
            |it: &Step| (it.setting() != changed, seen.is_empty() && Some(it.failure()) != failure);
        unseen.min_by_key(rank).unwrap_or(Step::WhatToSet)
    }
}
