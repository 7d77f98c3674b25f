//! Whether a run has the settings that its script was written for.

use highwater_engine::config::ClusterConfig;

use crate::model::Scenario;
use crate::script::OFFSETS_TOPIC;
use crate::settings::Settings;
use crate::settings::{Field, Setting};

/// How the settings of a run relate to its text.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fit {
    /// They are the text's own, or one side of its `contrast`.
    Authored,
    /// They are, but for the Kafka version, and that changes nothing that the text relies on.
    OtherGeneration,
    /// They differ. Captions need a guard to be shown.
    Changed,
}

impl Scenario {
    /// Its own settings, and the sides of its contrast.
    fn authored(&self) -> impl Iterator<Item = Settings> {
        let sides = self.contrast.into_iter().flatten();
        [Settings::NONE].into_iter().chain(sides)
    }

    /// What can be told of the [`Fit`] before the script is played.
    #[must_use]
    #[doc(hidden)]
    pub fn fit(&self, overrides: &Settings) -> Fit {
        let overrides = &overrides.with_fast_forward(None);
        let in_version = |side: Settings| overrides.of_version().over(&side.without_version());
        let mut other_versions =
            self.authored().filter_map(|side| Some(in_version(side)).filter(|it| *it != side));
        if self.authored().any(|side| self.plays_alike(&side, overrides)) {
            Fit::Authored
        } else if other_versions.any(|side| self.plays_alike(&side, overrides)) {
            Fit::OtherGeneration
        } else {
            Fit::Changed
        }
    }

    /// Whether the consumer group is one that the text was written for.
    pub(crate) fn has_authored_group(&self, overrides: &Settings) -> bool {
        let group = |settings: &Settings| self.effective_settings(settings).of_group();
        self.authored().any(|side| group(&side) == group(overrides))
    }

    /// Whether two settings give the same cluster and the same commands.
    #[doc(hidden)]
    #[must_use]
    pub fn plays_alike(&self, a: &Settings, b: &Settings) -> bool {
        let mut actions = self.script.iter().map(|statement| &statement.action);
        a == b
            || self.explicit_config(a) == self.explicit_config(b)
                && actions.all(|action| a.command_of(action) == b.command_of(action))
    }

    fn explicit_config(&self, overrides: &Settings) -> ClusterConfig {
        let mut config = overrides.config(self);
        for index in 0..config.topics.len() {
            config.topics[index].unclean = Some(config.unclean(&config.topics[index]));
        }
        config
    }
}

impl Settings {
    /// These settings without those that the scenario has anyway: a slider that is moved back gives the original run.
    #[must_use]
    #[doc(hidden)]
    pub fn without_defaults(&self, scenario: &Scenario) -> Settings {
        let own = self.of_version().config(scenario);
        let topics = || own.topics.iter().filter(|topic| *topic.name != *OFFSETS_TOPIC);
        let min_insync_replicas = self
            .min_insync_replicas()
            .filter(|min| topics().any(|topic| topic.min_insync_replicas != *min));
        // A changed minimum applies to the offsets topic as well, which then needs the replicas for it.
        let replication_factor = self.replication_factor().filter(|count| {
            let mut differing =
                own.topics.iter().filter(|topic| topic.assignments[0].len() != usize::from(*count));
            differing.any(|topic| *topic.name != *OFFSETS_TOPIC || min_insync_replicas.is_some())
        });
        let brokers = replication_factor.unwrap_or(0).max(own.brokers.len() as u8);
        let differs = |setting: Setting, value| match setting.row().field {
            Field::Cluster(get, _) => value != get(scenario.config()),
            Field::Mirror(get, _) => {
                scenario.config().mirror.is_some_and(|it| get(&it) != Some(value))
            }
            Field::Log(_) => self.config(scenario) != self.with(setting, None).config(scenario),
            _ if setting.is_of_producer() => {
                scenario.effective_settings(&self.with(setting, None)).get(setting) != Some(value)
            }
            _ if setting == Setting::Client => self.client() != scenario.config().client,
            _ => true,
        };
        let settings =
            if self.generation().is_some() { *self } else { self.with_shortest_kafka(scenario) };
        settings
            .filter(differs)
            .with_brokers(self.brokers().filter(|count| *count != brokers))
            .with_replication_factor(replication_factor)
            .with_min_insync_replicas(min_insync_replicas)
            .with_unclean(
                self.unclean().filter(|value| topics().any(|topic| own.unclean(topic) != *value)),
            )
            .with_replica_lag_time_max(
                self.replica_lag_time_max().filter(|ms| *ms != own.timings.replica_lag_time_max),
            )
    }
}
