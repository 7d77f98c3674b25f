//! The released type of settings.

use highwater_engine::Command;
use highwater_engine::config::ClusterConfig;
use highwater_protocol::Generation;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;

use super::Scenario;
use crate::link::Note;
use crate::settings::{READER_BROKERS_MAX, Settings};

/// Settings in place of a scenario's own; `None` leaves the scenario's.
#[deprecated(note = "use `Settings`")]
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Overrides {
    /// The protocol generation.
    pub generation: Option<Generation>,
    /// How many brokers.
    pub brokers: Option<u8>,
    /// The replication factor of every topic. It adds brokers as needed, unless `brokers` is given, which then
    /// limits it, as [`crate::budget::REPLICAS_MAX`] does.
    pub replication_factor: Option<u8>,
    /// `min.insync.replicas` of every topic.
    pub min_insync_replicas: Option<u8>,
    /// `unclean.leader.election.enable` of every topic.
    pub unclean: Option<UncleanElection>,
    /// `acks` of every write in the script.
    pub acks: Option<Acks>,
    /// How the consumers of the group work.
    pub group: GroupOverrides,
    /// `replica.lag.time.max.ms`; at least twice `replica.fetch.wait.max.ms`.
    pub replica_lag_time_max: Option<Millis>,
}

/// The settings of a consumer group, each where it is given.
#[deprecated(note = "use `Settings`")]
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct GroupOverrides(Settings);

impl GroupOverrides {
    /// Nothing.
    pub const NONE: GroupOverrides = GroupOverrides(Settings::NONE);

    /// Gives one of them; `None` if there is no such setting or word.
    #[must_use]
    pub fn named(name: &str, word: &str) -> Option<GroupOverrides> {
        let mut given = Settings::NONE;
        (given.take(name, word) && given.of_group() == given).then_some(GroupOverrides(given))
    }
}

impl From<Overrides> for Settings {
    fn from(overrides: Overrides) -> Settings {
        overrides
            .group
            .0
            .with_generation(overrides.generation)
            .with_brokers(overrides.brokers)
            .with_replication_factor(overrides.replication_factor)
            .with_min_insync_replicas(overrides.min_insync_replicas)
            .with_unclean(overrides.unclean)
            .with_acks(overrides.acks)
            .with_replica_lag_time_max(overrides.replica_lag_time_max)
    }
}

impl From<Settings> for Overrides {
    /// Settings that have no field of their own are kept with those of the group.
    fn from(settings: Settings) -> Overrides {
        let mut overrides = Overrides {
            generation: settings.generation(),
            brokers: settings.brokers(),
            replication_factor: settings.replication_factor(),
            min_insync_replicas: settings.min_insync_replicas(),
            unclean: settings.unclean(),
            acks: settings.acks(),
            replica_lag_time_max: settings.replica_lag_time_max(),
            group: GroupOverrides::NONE,
        };
        let in_fields = Settings::from(overrides);
        overrides.group.0 = settings.filter(|setting, _| in_fields.get(setting).is_none());
        overrides
    }
}

impl Overrides {
    /// The scenario's own settings.
    pub const NONE: Overrides = Overrides {
        generation: None,
        brokers: None,
        replication_factor: None,
        min_insync_replicas: None,
        unclean: None,
        acks: None,
        group: GroupOverrides::NONE,
        replica_lag_time_max: None,
    };

    /// The most brokers that a link or a flag may ask for.
    pub const BROKERS_MAX: u8 = READER_BROKERS_MAX as u8;

    pub(super) fn model(&self) -> Settings {
        (*self).into()
    }

    /// Nothing but another generation.
    #[must_use]
    pub fn of_generation(generation: Generation) -> Overrides {
        Settings::of_generation(generation).into()
    }

    /// These settings, and `below` where these leave the scenario's own.
    #[must_use]
    pub fn over(&self, below: &Overrides) -> Overrides {
        self.model().over(&below.model()).into()
    }

    /// These settings as they hold for a scenario: there are no more replicas than brokers, for one.
    #[must_use]
    pub fn in_force(&self, scenario: &Scenario) -> Overrides {
        self.model().in_force(&scenario.into()).into()
    }

    /// The cluster that the scenario starts with under these settings.
    #[must_use]
    pub fn config(&self, scenario: &Scenario) -> ClusterConfig {
        self.model().config(&scenario.into())
    }

    /// What a command of the script becomes; `None` where a setting here has taken its place.
    #[must_use]
    pub fn command(&self, command: &Command) -> Option<Command> {
        self.model().command(command)
    }

    /// These settings without those that the scenario has anyway: a slider that is moved back gives the original run.
    #[must_use]
    pub fn without_defaults(&self, scenario: &Scenario) -> Overrides {
        self.model().without_defaults(&scenario.into()).into()
    }

    /// The settings that are not the scenario's own, each as a key and a value.
    #[must_use]
    pub fn pairs(&self) -> Vec<(&'static str, String)> {
        self.model().pairs()
    }

    /// Takes a setting over from a key and a value. False, and nothing has changed, for what is no setting, for a
    /// value that it can't have, and for a setting that was given before.
    pub fn take(&mut self, key: &str, value: &str) -> bool {
        let mut settings = self.model();
        let is_taken = settings.take(key, value);
        *self = settings.into();
        is_taken
    }

    /// The settings as one text, `gen=elr&rf=3`.
    #[must_use]
    pub fn write(&self) -> String {
        self.model().write()
    }

    /// Reads what [`Overrides::write`] wrote.
    ///
    /// # Errors
    /// The first part that is no setting.
    pub fn read(text: &str) -> Result<Overrides, Note> {
        Settings::read(text).map(Overrides::from)
    }
}
