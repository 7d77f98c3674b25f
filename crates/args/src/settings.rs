//! The flags that override a scenario's settings. They come from the table of settings.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser, ValueParser};
use clap::{Arg, ArgMatches, Args, Command, Error, FromArgMatches};
use highwater_scenario::Settings;
use highwater_scenario::settings::{Kind, Row, Scope, Setting};

use crate::versions;

/// The flags of the statements whose bits are set in `SCOPES`, so that a command takes only those it uses.
#[derive(Clone, Copy, Debug, Default)]
pub struct Flags<const SCOPES: u8>(pub Settings);

/// All flags.
pub type SettingFlags = Flags<{ u8::MAX }>;
/// The flags of a topic.
pub type TopicFlags = Flags<{ bit(Scope::Topic) }>;
/// The flags of the producer.
pub type ProducerFlags = Flags<{ bit(Scope::Produce) }>;
/// The flags of the cluster.
pub type ClusterFlags = Flags<{ bit(Scope::Cluster) }>;

/// The flags of the release, its metadata mode and ELR.
pub type VersionFlags = Flags<VERSION>;
/// All but those.
pub type FlagsWithoutVersion = Flags<{ !VERSION }>;

/// The version is set by the `cluster` statement, but has a bit of its own.
const VERSION: u8 = 1 << 7;

/// The help texts. Nearly every subcommand has these flags, so the catalog is parsed once.
static REFERENCE: LazyLock<BTreeMap<String, String>> = LazyLock::new(|| {
    serde_json::from_str(highwater_catalog::REFERENCE_EN).expect("a test reads the catalog")
});

const fn bit(scope: Scope) -> u8 {
    1 << scope as u8
}

impl<const SCOPES: u8> Flags<SCOPES> {
    fn all() -> Vec<(&'static str, Setting)> {
        let bit = |setting: Setting| match setting {
            _ if setting.is_of_version() => VERSION,
            Setting::Client => bit(Scope::Produce),
            _ => bit(setting.row().scope),
        };
        Setting::by(|row| row.flag)
            .into_iter()
            .filter(|(_, setting)| SCOPES & bit(*setting) != 0)
            .collect()
    }

    /// The settings that were given.
    ///
    /// # Errors
    /// If there are more replicas than brokers.
    pub fn checked(&self) -> Result<Settings, String> {
        match (self.0.replication_factor(), self.0.brokers()) {
            (Some(rf), Some(brokers)) if rf > brokers => {
                Err(format!("`--rf {rf}` needs {rf} brokers, and `--brokers` allows {brokers}"))
            }
            _ => Ok(self.0),
        }
    }
}

impl<const SCOPES: u8> Args for Flags<SCOPES> {
    fn augment_args(command: Command) -> Command {
        command.args(Self::all().into_iter().map(|(flag, setting)| {
            let row = setting.row();
            let help = row.help_keys().iter().find_map(|key| REFERENCE.get(key)).cloned();
            let heading = if setting.is_of_version() { "Kafka version" } else { "Settings" };
            argument(flag, row).help(help.unwrap_or_default()).help_heading(heading)
        }))
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

impl<const SCOPES: u8> FromArgMatches for Flags<SCOPES> {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, Error> {
        let mut flags = Self::default();
        flags.update_from_arg_matches(matches)?;
        Ok(flags)
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), Error> {
        for (flag, setting) in Self::all() {
            if let Some(value) = matches.get_one(flag) {
                self.0 = self.0.with(setting, Some(*value));
            }
        }
        Ok(())
    }
}

fn argument(flag: &'static str, row: &'static Row) -> Arg {
    let argument = Arg::new(flag).long(flag);
    match row.reader_kind() {
        Kind::Number(least, most) => argument.value_name("N").value_parser(move |text: &str| {
            row.read_in_link(text)
                .ok_or_else(|| format!("expected a number from {least} to {most}"))
        }),
        Kind::Release => argument.value_name("RELEASE").value_parser(move |text: &str| {
            row.read_word(text).ok_or_else(|| versions::not_a_release(text))
        }),
        Kind::Boolean => argument.value_name("BOOL").value_parser(words(row)),
        _ => argument.value_name("VALUE").allow_negative_numbers(true).value_parser(words(row)),
    }
}

/// Accepts the words of a setting, and their other spellings without listing them.
fn words(row: &'static Row) -> ValueParser {
    let listed = row.kind.words().into_iter().map(|word| {
        PossibleValue::new(word)
            .aliases(row.other_words.iter().filter(|it| it.1 == word).map(|it| it.0))
    });
    PossibleValuesParser::new(listed)
        .try_map(|word| row.read_word(&word).ok_or("unknown value"))
        .into()
}
