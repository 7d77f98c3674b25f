//! The values that the clients get. `table` lists the settings, `spring` and `plain` read them, and `defaults` completes them.

mod defaults;
mod others;
mod plain;
mod profiles;
mod properties;
mod spring;
mod table;

use std::collections::BTreeMap;

use highwater_messages::{Lang, my_app as words};

use crate::choices::{Question, Stop, Subject, Values, WITH_CONSUMER, WITH_PRODUCER};
use crate::files::{Entry, Files, Format};
pub(crate) use others::{Effect, Other, is_read_from_log};
pub(crate) use table::*;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Side {
    Producer,
    Consumer,
    Topic,
}

impl Side {
    pub(crate) const CLIENTS: [Side; 2] = [Side::Producer, Side::Consumer];

    pub(crate) fn name(self) -> &'static str {
        ["producer", "consumer", "topic"][self as usize]
    }
}

/// A validated value, as Kafka writes it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Value {
    pub(crate) text: String,
    pub(crate) origin: Origin,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Origin {
    File(Entry),
    /// An entry with a placeholder that has no value. The default stands in for it, since no answer depends on it.
    Unresolved(Entry),
    /// The Java client's default.
    Default,
    SpringDefault,
    /// The default, as another setting changes it.
    Implied(&'static Setting),
    /// A description of the topic, or the user's choice.
    Given,
    Assumed,
}

/// The settings of an application.
#[derive(Clone, Default)]
pub(crate) struct Configuration {
    pub(crate) values: BTreeMap<&'static Setting, Value>,
    /// The clients that it has.
    pub(crate) sides: Vec<Side>,
    /// The settings that are not simulated.
    pub(crate) others: Vec<Other>,
    /// Whether a listener container of Spring runs the consumer.
    pub(crate) has_container: bool,
    /// The active profiles, and every profile that the files name.
    pub(crate) profiles: (Vec<String>, Vec<String>),
    /// The entries of Spring Boot's active documents, beside which a new one can stand, or those of plain files.
    pub(crate) entries: Vec<Entry>,
    /// Whether a file has a form that Spring Boot has not accepted since 3.0.
    pub(crate) has_legacy_form: bool,
}

impl Configuration {
    /// What the files set.
    pub(crate) fn read(files: &Files, values: &Values, lang: Lang) -> Result<Configuration, Stop> {
        let mut configuration = Configuration::default();
        spring::read(files, values, &mut configuration, lang)?;
        plain::read(files, values, &mut configuration, lang)?;
        if configuration.sides.is_empty() && configuration.others.is_empty() {
            return Err(Stop::NoSettings);
        }
        for (name, side) in [WITH_PRODUCER, WITH_CONSUMER].into_iter().zip(Side::CLIENTS) {
            if values.get(name) == Some("true") {
                configuration.add_side(side);
            }
        }
        let sides = configuration.sides.clone();
        configuration.values.retain(|setting, _| sides.contains(&setting.side));
        Ok(configuration)
    }

    fn add_side(&mut self, side: Side) {
        if !self.has(side) {
            self.sides.push(side);
        }
    }

    pub(crate) fn has(&self, side: Side) -> bool {
        self.sides.contains(&side)
    }

    /// Takes the value of an entry. `resolved` is its text without placeholders, or the name of one that has no value.
    fn take(
        &mut self,
        setting: &'static Setting,
        entry: &Entry,
        resolved: Result<String, String>,
        lang: Lang,
    ) -> Result<(), Stop> {
        let value = match resolved {
            Ok(text) if setting.is_unset_by(&text) => {
                self.values.remove(setting);
                return Ok(());
            }
            Ok(text) => {
                let invalid = || {
                    Stop::Error(words::invalid_value(
                        lang,
                        entry.place.text(lang),
                        setting.name,
                        setting.kind.expected(lang),
                    ))
                };
                Value {
                    text: setting.kind.read(text.trim()).ok_or_else(invalid)?,
                    origin: Origin::File(entry.clone()),
                }
            }
            Err(_) if setting.kind == Kind::Name => {
                Value { text: SET.to_owned(), origin: Origin::File(entry.clone()) }
            }
            Err(_) if setting.tried.is_empty() => {
                Value { text: String::new(), origin: Origin::Unresolved(entry.clone()) }
            }
            Err(name) => {
                return Err(Question::stop(
                    &name,
                    Subject::Placeholder(setting.name),
                    setting.tried.iter().copied(),
                ));
            }
        };
        self.values.insert(setting, value);
        Ok(())
    }

    /// The value of a setting, or nothing if it has none.
    pub(crate) fn text(&self, setting: &Setting) -> &str {
        self.values.get(setting).map_or("", |value| &value.text)
    }

    pub(crate) fn number(&self, setting: &Setting) -> u64 {
        self.text(setting).parse().unwrap_or_default()
    }

    pub(crate) fn is_on(&self, setting: &Setting) -> bool {
        self.text(setting) == "true"
    }

    /// The entry that gives a setting its value.
    pub(crate) fn entry(&self, setting: &Setting) -> Option<&Entry> {
        match &self.values.get(setting)?.origin {
            Origin::File(entry) | Origin::Unresolved(entry) => Some(entry),
            _ => None,
        }
    }

    /// Whether a client's values come from its log, which shows that it has started.
    pub(crate) fn is_logged(&self, side: Side) -> bool {
        self.entries.iter().any(|entry| entry.format == Format::Log(side))
    }
}
