//! The next step that a result offers. A step is a failure and a position of the controls, so it is recognized
//! however the user got there.

use highwater_messages::{Lang, result as words};
use highwater_protocol::KafkaVersion;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_scenario::Settings;
use highwater_scenario::failures::HEALTHY;
use highwater_scenario::link::Link;
use highwater_scenario::settings::Setting;
use highwater_trials::comparison::{FailureScenario, baseline};

/// What the page opens on: a healthy cluster, under the usual settings and the latest release.
#[must_use]
pub fn first_link() -> Link {
    let settings = Settings::of_kafka(KafkaVersion::latest());
    Link { slug: HEALTHY.to_owned(), settings, ..Link::default() }
}

/// A failure under settings that differ from the usual ones in one respect.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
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
    pub const ALL: [Step; 8] = [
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
            Step::LeaderAcks | Step::WhatToSet => "crash-before-copy",
            Step::OneReplica => "disk-dies",
            Step::TwoReplicas | Step::MinimumThreeInMaintenance => "first-broker-maintenance",
            Step::MinimumOne => "one-copy-loses-power",
            Step::MinimumThree => "two-copies-lose-power",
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

    /// The step that compares these settings with the usual ones in a failure, if one does.
    #[must_use]
    pub fn showing(failure: &FailureScenario, settings: &Settings) -> Option<Step> {
        Step::ALL.into_iter().filter(|step| *step != Step::WhatToSet).find(|it| {
            it.failure() == failure.id.name && failure.plays_alike(&it.settings(settings), settings)
        })
    }

    /// Whether a run has the failure and the value that the step's button names, whatever its other settings.
    pub(crate) fn is_answered_by(self, failure: Option<&str>, settings: &Settings) -> bool {
        let has_value = |setting| settings.get(setting) == self.settings(settings).get(setting);
        failure == Some(self.failure()) && self.setting().is_some_and(has_value)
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

    /// The step's number on the screen and in the address, counted from 1.
    #[must_use]
    pub fn number(self) -> usize {
        self as usize + 1
    }

    #[must_use]
    pub fn next(self) -> Step {
        Step::ALL.get(self.number()).copied().unwrap_or(Step::WhatToSet)
    }

    /// The step to begin with: one about the setting that the user has just changed, or else one with the shown failure.
    #[must_use]
    pub fn first(failure: Option<&str>, changed: Option<Setting>) -> Step {
        let steps = Step::ALL.into_iter().filter(|step| *step != Step::WhatToSet);
        steps
            .min_by_key(|step| (step.setting() != changed, Some(step.failure()) != failure))
            .unwrap_or(Step::LeaderAcks)
    }
}
