//! Settings that take the place of a scenario's own: what a reader moves sliders for.
//!
//! A setting given here holds from the start to the end, unless the script changes it with `set … always`.

mod apply;
mod kafka;
mod mirror;
mod row;
mod table;
mod value;

use std::fmt;

use highwater_engine::capacity::FastForward;
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::lag::Millis;
use highwater_protocol::log_config::LogSetting;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, Generation};

pub(crate) use apply::with_count;
#[doc(hidden)]
pub use kafka::ChoiceError;
pub(crate) use kafka::unsupported_in_group;
pub(crate) use row::Field;
#[doc(hidden)]
pub use row::{Kind, Row, Scope};
use table::ROWS;
#[doc(hidden)]
pub use table::Setting;
pub(crate) use value::Encoded;

/// The most brokers.
pub(crate) const MOST_BROKERS: u32 = BrokerId::MAX.0 as u32 + 1;
/// The most partitions of one topic.
pub(crate) const MOST_PARTITIONS: u32 = 256;
/// The longest delay or processing time: an hour.
pub(crate) const MOST_MS: u32 = 3_600_000;
/// The unit `d`.
pub(crate) const DAY: Millis = 86_400_000;
/// The longest queue of a worker.
pub(crate) const MOST_QUEUED: u32 = 20_000;
/// The most times that a producer tries a write again.
pub(crate) const MOST_RETRIES: u32 = 1_000;

/// The most brokers that a link or a flag may ask for, so that no link makes a page slow.
#[doc(hidden)]
pub const READER_BROKERS_MAX: u32 = 9;

impl Setting {
    /// Its row.
    #[must_use]
    pub fn row(self) -> &'static Row {
        &ROWS[self as usize]
    }

    /// The settings whose row has a name of some kind, each with that name.
    pub fn by(name: impl Fn(&Row) -> Option<&'static str>) -> Vec<(&'static str, Setting)> {
        Setting::ALL.iter().filter_map(|setting| Some((name(setting.row())?, *setting))).collect()
    }

    /// The settings of a statement, by their names in a scenario.
    pub(crate) fn of(scope: Scope) -> Vec<(&'static str, Setting)> {
        Setting::by(|row| (row.scope == scope).then_some(row.text))
    }

    /// The row of a log's setting.
    pub(crate) fn of_log(wanted: LogSetting) -> Setting {
        let is_wanted =
            |setting: &&Setting| matches!(setting.row().field, Field::Log(log) if log == wanted);
        *Setting::ALL.iter().find(is_wanted).expect("each setting of a log has a row")
    }

    /// Every name that a statement accepts.
    pub(crate) fn accepted_by(scope: Scope) -> Vec<(&'static str, Setting)> {
        let is_accepted = |row: &Row| {
            row.scope == scope || scope == Scope::Cluster && matches!(row.field, Field::Config(..))
        };
        let mut names = Setting::by(|row| is_accepted(row).then_some(row.text));
        names.extend(Setting::by(|row| row.other_name.filter(|_| is_accepted(row))));
        names
    }

    /// The settings that a figure can have a control for.
    #[doc(hidden)]
    pub fn with_control() -> impl Iterator<Item = Setting> {
        Setting::ALL.iter().copied().filter(|it| it.row().control.is_some())
    }

    /// The names that `controls` accepts: those of links, and those of a `topic` statement.
    pub(crate) fn control_names() -> Vec<(&'static str, Setting)> {
        let mut names = Setting::by(|row| row.control.and(row.link));
        names.extend(Setting::by(|row| {
            row.control.and(Some(row.text)).filter(|it| row.link != Some(it))
        }));
        names
    }

    /// Reads the names of controls, separated by commas or spaces.
    ///
    /// # Errors
    /// The first unknown name.
    pub fn controls(text: &str) -> Result<Vec<Setting>, &str> {
        let known = Setting::control_names();
        let names = text.split(',').flat_map(str::split_whitespace);
        names.map(|name| Ok(known.iter().find(|(it, _)| *it == name).ok_or(name)?.1)).collect()
    }

    /// Whether it is one of the consumer group or its application.
    #[must_use]
    pub fn is_of_group(self) -> bool {
        matches!(self.row().scope, Scope::Group | Scope::App)
    }

    /// Whether it is a timeout of the producer, or says how the application sends.
    #[must_use]
    pub fn is_of_producer(self) -> bool {
        self.row().scope == Scope::Set && self.row().is_compared
    }

    /// Its key in a link.
    #[must_use]
    pub fn key(self) -> &'static str {
        self.row().link.unwrap_or(self.row().name)
    }
}

/// Each row's index among those that a reader can override, and their number.
const SLOTS: ([Option<u8>; ROWS.len()], usize) = {
    let (mut slots, mut count, mut row) = ([None; _], 0, 0);
    while row < ROWS.len() {
        if ROWS[row].link.is_some() {
            slots[row] = Some(count as u8);
            count += 1;
        }
        row += 1;
    }
    (slots, count)
};

/// The setting of each of those indexes.
const OVERRIDABLE: [Setting; SLOTS.1] = {
    let (mut settings, mut row) = ([Setting::Generation; _], 0);
    while row < ROWS.len() {
        if let Some(slot) = SLOTS.0[row] {
            settings[slot as usize] = Setting::ALL[row];
        }
        row += 1;
    }
    settings
};

/// Settings in place of a scenario's own. What is not given stays as the scenario has it.
///
/// ```
/// use highwater_scenario::Settings;
///
/// let settings = Settings::NONE.with_replication_factor(Some(3)).with_min_insync_replicas(Some(2));
/// assert_eq!(settings.write(), "rf=3&min=2");
/// assert_eq!(Settings::read("rf=3&min=2"), Ok(settings));
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Settings([Option<u32>; SLOTS.1]);

impl Default for Settings {
    fn default() -> Settings {
        Settings::NONE
    }
}

/// Defines a getter and a builder method with the engine's type.
macro_rules! accessors {
    ($($(#[$doc:meta])* $get:ident, $with:ident: $setting:ident as $type:ty;)*) => {$(
        $(#[$doc])*
        #[must_use]
        pub fn $get(&self) -> Option<$type> {
            self.get(Setting::$setting).map(Encoded::decode)
        }

        #[doc = concat!("The same with another [`Settings::", stringify!($get), "`].")]
        #[must_use]
        pub fn $with(self, value: Option<$type>) -> Settings {
            self.with(Setting::$setting, value.map(Encoded::encode))
        }
    )*};
}

impl Settings {
    /// The scenario's own settings.
    pub const NONE: Settings = Settings([None; _]);

    accessors! {
        /// The protocol generation.
        generation, with_generation: Generation as Generation;
        /// Which time is skipped.
        #[doc(hidden)]
        fast_forward, with_fast_forward: FastForward as FastForward;
        /// The number of brokers.
        brokers, with_brokers: Brokers as u8;
        /// The replication factor of every topic. It adds brokers as needed, unless their number is given.
        replication_factor, with_replication_factor: ReplicationFactor as u8;
        /// `min.insync.replicas` of every topic.
        min_insync_replicas, with_min_insync_replicas: MinInsyncReplicas as u8;
        /// `unclean.leader.election.enable` of every topic.
        unclean, with_unclean: UncleanElection as UncleanElection;
        /// `acks` of every write in the script.
        acks, with_acks: Acks as Acks;
        /// `replica.lag.time.max.ms`; at least twice `replica.fetch.wait.max.ms` is used.
        replica_lag_time_max, with_replica_lag_time_max: ReplicaLagTimeMax as Millis;
    }

    /// The client library whose defaults the producer has.
    #[doc(hidden)]
    #[must_use]
    pub fn client(&self) -> Option<ClientLibrary> {
        self.get(Setting::Client).map(Encoded::decode)
    }

    /// Nothing but another generation.
    #[must_use]
    pub fn of_generation(generation: Generation) -> Settings {
        Settings::NONE.with_generation(Some(generation))
    }

    /// A setting's value, if it is given.
    #[doc(hidden)]
    #[must_use]
    pub fn get(&self, setting: Setting) -> Option<u32> {
        self.0[usize::from(SLOTS.0[setting as usize]?)]
    }

    /// The same with another value of a setting, which is one of its row's.
    ///
    /// # Panics
    /// If a reader can't override the setting.
    #[doc(hidden)]
    #[must_use]
    pub fn with(mut self, setting: Setting, value: Option<u32>) -> Settings {
        self.0[usize::from(SLOTS.0[setting as usize].expect("its row has a link key"))] = value;
        self
    }

    /// The settings that are given, in the order of the table.
    #[doc(hidden)]
    pub fn iter(&self) -> impl Iterator<Item = (Setting, u32)> {
        OVERRIDABLE.iter().zip(&self.0).filter_map(|(setting, value)| Some((*setting, (*value)?)))
    }

    /// Only those of these settings that pass a test.
    #[doc(hidden)]
    #[must_use]
    pub fn filter(&self, keeps: impl Fn(Setting, u32) -> bool) -> Settings {
        let mut kept = *self;
        for (setting, value) in self.iter() {
            if !keeps(setting, value) {
                kept = kept.with(setting, None);
            }
        }
        kept
    }

    /// Only the settings of the consumer group and its application.
    pub(crate) fn of_group(&self) -> Settings {
        self.filter(|setting, _| setting.is_of_group())
    }

    /// These settings, and `below` where these give none.
    #[must_use]
    pub fn over(&self, below: &Settings) -> Settings {
        let below = below.below(self);
        Settings(std::array::from_fn(|slot| self.0[slot].or(below.0[slot])))
    }
}

impl fmt::Debug for Settings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Settings").field(&self.write()).finish()
    }
}
