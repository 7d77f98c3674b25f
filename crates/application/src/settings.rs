//! The values that the clients get. `table` lists the settings, `spring` and `plain` read them, and `defaults` completes them.

mod defaults;
mod imports;
mod locations;
mod others;
mod plain;
mod profiles;
mod properties;
mod spring;
mod system;
mod table;

use std::collections::BTreeMap;

use highwater_messages::{Lang, my_app as words};

use crate::choices::{Question, Stop, Subject, Values, WITH_CONSUMER, WITH_PRODUCER};
use crate::doubts::{Cause, Doubt};
use crate::files::{Entry, Files, Format, Place, extension};
use crate::mentions;
pub(crate) use others::{Effect, Other, is_read_from_log, printable};
pub(crate) use properties::{Resolved, placeholders};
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
    /// How the entry's text came to be this value.
    pub(crate) resolved: Option<Resolved>,
}

impl Value {
    pub(crate) fn new(text: String, origin: Origin) -> Value {
        Value { text, origin, resolved: None }
    }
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

/// What the readers have made of an input, from the least to the most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Use {
    /// No reader knows it, and it has a mention.
    Searched,
    /// It has no key on which the answer depends.
    Read,
    /// Spring knows it, and does not load it.
    Inactive,
    Applied,
}

/// The name of a topic that the application may use.
#[derive(Clone)]
pub(crate) struct TopicName {
    /// `None` for a placeholder without a value.
    pub(crate) name: Option<String>,
    pub(crate) place: Place,
    /// Whether its key says that it is a topic.
    pub(crate) is_certain: bool,
}

/// The settings of an application.
#[derive(Clone, Default)]
pub(crate) struct Configuration {
    pub(crate) values: BTreeMap<&'static Setting, Value>,
    /// The clients that it has.
    pub(crate) sides: Vec<Side>,
    /// The keys that are not simulated, and on which no answer depends.
    pub(crate) others: Vec<Other>,
    pub(crate) doubts: Vec<Doubt>,
    /// The doubts that the user's values have settled.
    pub(crate) settled: Vec<Doubt>,
    /// Whether a listener container of Spring runs the consumer.
    pub(crate) has_container: bool,
    /// The active profiles, and every profile that the files name.
    pub(crate) profiles: (Vec<String>, Vec<String>),
    /// The entries of Spring Boot's active documents, beside which a new one can stand, or those of plain files.
    pub(crate) entries: Vec<Entry>,
    /// Whether a file has a form that Spring Boot has not accepted since 3.0.
    pub(crate) has_legacy_form: bool,
    pub(crate) topics: Vec<TopicName>,
    /// By the index of the input.
    pub(crate) uses: BTreeMap<usize, Use>,
}

impl Configuration {
    /// What the files set. The names of topics are only looked for if `needs_topics`.
    pub(crate) fn read(
        files: &Files,
        values: &Values,
        lacks_folders: bool,
        needs_topics: bool,
        lang: Lang,
    ) -> Result<Configuration, Stop> {
        let mut configuration = Configuration::default();
        let chosen = system::chosen(values);
        let loaded = imports::load(files, &chosen, values, lacks_folders)?;
        spring::read(files, &loaded, &mut configuration, lang)?;
        if needs_topics {
            configuration.topics = spring::topic_names(&loaded.properties)?;
        }
        plain::read(files, &loaded.known, values, &mut configuration, lang)?;
        configuration.add_chosen(&chosen, values, lang)?;
        configuration.add_mentions(files, &loaded.placeholders, values);
        let is_empty = configuration.others.is_empty() && configuration.doubts.is_empty();
        if configuration.sides.is_empty() && is_empty {
            return Err(Stop::NoSettings);
        }
        let sides = configuration.sides.clone();
        configuration.values.retain(|setting, _| sides.contains(&setting.side));
        Ok(configuration)
    }

    /// A value for Kafka's name of a setting is what the client really gets.
    fn add_chosen(&mut self, chosen: &[Entry], values: &Values, lang: Lang) -> Result<(), Stop> {
        for (name, side) in [WITH_PRODUCER, WITH_CONSUMER].into_iter().zip(Side::CLIENTS) {
            if values.get(name) == Some("true") {
                self.add_side(side);
            }
        }
        for entry in chosen {
            let is_meant = |it: &&&Setting| it.name == entry.key && it.side != Side::Topic;
            if let Some(setting) =
                ALL.iter().find(is_meant).filter(|it| values.get(it.name).is_some())
            {
                self.add_side(setting.side);
                self.replace(|it| it == *setting);
                self.take(setting, entry, Ok(Resolved::plain(entry)), lang)?;
            }
        }
        Ok(())
    }

    /// Adds what the inputs that no reader has used mention, and the clients that only mentions show.
    fn add_mentions(&mut self, files: &Files, of_profiles: &[String], values: &Values) {
        let is_unread = |input: &usize| {
            !files.all.iter().any(|file| {
                let is_log = matches!(file.format, Format::Log(_));
                file.start.input == *input && !is_log && self.uses.contains_key(input)
            })
        };
        let is_open = |it: &&Doubt| it.cause == Cause::DamagedFile || is_unread(&it.place.input);
        let mut found = Vec::from_iter(files.mentions.iter().filter(is_open).cloned());
        let settings = self.values.iter().filter(|(setting, _)| !setting.tried.is_empty());
        let names = settings.flat_map(|(setting, value)| {
            value.resolved.iter().flat_map(|it| &it.placeholders).map(|name| (name, Some(*setting)))
        });
        for (name, setting) in names.chain(of_profiles.iter().map(|name| (name, None))) {
            for (_, (start, text)) in files.texts.iter().filter(|(input, _)| is_unread(input)) {
                let Some(place) = mentions::line_of(text, name).map(|line| start.at(line)) else {
                    continue;
                };
                found.retain(|it| {
                    it.place != place || setting.is_none_or(|own| it.cause != Cause::Setting(own))
                });
                found.push(Doubt::in_text(Cause::Placeholder(setting), name, place));
            }
        }
        let has_variables = files.all.iter().any(|it| it.format == Format::Environment);
        found.retain(|it| it.cause != Cause::Variables || !has_variables);
        found.iter().for_each(|it| self.note(&it.place, Use::Searched));
        self.doubts.extend(found);
        self.doubts.sort_by(|first, second| first.place.cmp(&second.place));
        let mut doubts = std::mem::take(&mut self.doubts);
        self.settled.extend(doubts.extract_if(.., |it| it.is_ignored(values)));
        let has_no_side = self.sides.is_empty();
        for side in Side::CLIENTS {
            let shows = |it: &&Doubt| {
                it.side() == Some(side)
                    || it.cause == Cause::Framework && (it.is_key || has_no_side)
            };
            let first = doubts.iter().find(shows).filter(|_| !self.has(side)).cloned();
            let is_java = |it: &Doubt| {
                it.cause == Cause::Client(side)
                    && ["java", "kt", "scala", "groovy"].contains(&extension(&it.place.file))
            };
            let is_certain =
                doubts.iter().any(|it| is_java(it) || it.cause == Cause::Framework && it.is_key);
            doubts.retain(|it| it.cause != Cause::Client(side));
            if let Some(first) = first {
                self.add_side(side);
                doubts
                    .extend((!is_certain).then_some(Doubt { cause: Cause::Client(side), ..first }));
            }
        }
        self.doubts = doubts;
    }

    fn add_side(&mut self, side: Side) {
        if !self.has(side) {
            self.sides.push(side);
        }
    }

    pub(crate) fn has(&self, side: Side) -> bool {
        self.sides.contains(&side)
    }

    fn note(&mut self, place: &Place, usage: Use) {
        if place.line > 0 {
            self.uses.entry(place.input).and_modify(|it| *it = usage.max(*it)).or_insert(usage);
        }
    }

    /// Removes the values of some settings, because another input takes their place.
    fn replace(&mut self, is_replaced: impl Fn(&Setting) -> bool) {
        for (setting, value) in self.values.extract_if(.., |setting, _| is_replaced(setting)) {
            if let Origin::File(entry) = &value.origin {
                self.others.extend(Other::new(entry, Effect::Replaced(setting, value.text)));
            }
        }
    }

    /// Takes the value of an entry. `resolved` is its text without placeholders, or the name of one that has no value.
    fn take(
        &mut self,
        setting: &'static Setting,
        entry: &Entry,
        resolved: Result<Resolved, String>,
        lang: Lang,
    ) -> Result<(), Stop> {
        let value = match resolved {
            Ok(resolved) if setting.is_unset_by(&resolved.text) => {
                self.values.remove(setting);
                return Ok(());
            }
            Ok(resolved) => {
                let place = &resolved.source.place;
                let invalid = || {
                    let expected = setting.kind.expected(lang);
                    Stop::Error(words::invalid_value(
                        lang,
                        place.text(lang),
                        setting.name,
                        expected,
                    ))
                };
                let text = setting.kind.read(resolved.text.trim()).ok_or_else(invalid)?;
                self.note(place, Use::Applied);
                Value { text, origin: Origin::File(entry.clone()), resolved: Some(resolved) }
            }
            Err(_) if setting.kind == Kind::Name => {
                Value::new(SET.to_owned(), Origin::File(entry.clone()))
            }
            Err(_) if setting.tried.is_empty() => {
                Value::new(String::new(), Origin::Unresolved(entry.clone()))
            }
            Err(name) => {
                let subject = Subject::Placeholder(setting.name);
                return Err(Question::stop(&name, subject, setting.tried.iter().copied()));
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

    /// Whether a client's values come from its log, which shows that it has started.
    pub(crate) fn is_logged(&self, side: Side) -> bool {
        self.entries.iter().any(|entry| entry.format == Format::Log(side))
    }

    /// Whether the files set anything for a client.
    pub(crate) fn has_own_values(&self, side: Side) -> bool {
        self.values
            .iter()
            .any(|(setting, value)| setting.side == side && matches!(value.origin, Origin::File(_)))
    }

    /// The deserializer that can throw within `poll()`, if the consumer has one.
    pub(crate) fn strict_deserializer(&self) -> Option<&'static Setting> {
        [VALUE_DESERIALIZER, KEY_DESERIALIZER].into_iter().find(|it| self.text(it) == SET)
    }
}
