//! What the table says about one setting.

use highwater_engine::application::Safeguard;
use highwater_engine::capacity::Limit;
use highwater_engine::config::ClusterConfig;
use highwater_engine::config::Timings;
use highwater_engine::group::GroupConfig;
use highwater_engine::mirror::MirrorConfig;
use highwater_protocol::lag::Millis;
use highwater_protocol::log_config::LogSetting;
use highwater_protocol::version::Release;
use highwater_protocol::{Generation, KafkaVersion};

use crate::script::TopicSetup;

/// One setting. A value is the number itself, or the index of a word. It is a `u32`, except for the settings of logs and brokers.
///
/// Its help is in the `reference` catalog of each language, under one of [`Row::help_keys`].
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct Row {
    /// The statement that sets it.
    pub scope: Scope,
    /// Kafka's name, where Kafka has one.
    pub name: &'static str,
    /// Its name in a scenario.
    pub text: &'static str,
    /// Another name that a scenario accepts.
    pub other_name: Option<&'static str>,
    /// Its type and range.
    pub kind: Kind,
    /// Its key in a link, if a reader can override it.
    pub link: Option<&'static str>,
    /// Its command-line flag, without the dashes.
    pub flag: Option<&'static str>,
    /// Its option in the JavaScript API.
    pub option: Option<&'static str>,
    /// Whether `contrast` and `in` accept it.
    pub is_compared: bool,
    /// Its label, if a figure can show a control for it.
    pub control: Option<&'static str>,
    /// Other spellings of its words that flags and options accept, each with the word that it stands for.
    pub other_words: &'static [(&'static str, &'static str)],
    /// What a link writes for `false` and `true`.
    pub(crate) link_booleans: [&'static str; 2],
    /// The range for a reader, where it is not the one for a text.
    pub(crate) reader_range: Option<(u32, u32)>,
    pub(crate) field: Field,
    pub(crate) fallback: Fallback,
    /// Whether a version has the setting. A text for another one is refused.
    pub(crate) is_in: fn(KafkaVersion) -> bool,
}

/// The statement that sets a setting.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "named as the statements")]
pub enum Scope {
    Cluster,
    Topic,
    /// `set` with a topic, during a run.
    SetTopic,
    Produce,
    Set,
    Group,
    App,
    Mirror,
}

/// The type and range of a setting.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// A whole number from the first to the second.
    Number(u32, u32),
    /// A time with its unit, held in ms.
    Duration,
    /// The same, held in microseconds.
    Micros,
    /// `false` or `true`.
    Boolean,
    /// One of these words.
    Words(&'static [&'static str]),
    /// The name of a generation.
    Generation,
    /// A minor release of Kafka. A patch release stands for it.
    Release,
    /// A list or a size, with an example. Its statement has code for it.
    List(&'static str),
    /// A whole number from this one to the largest of 64 bits.
    Long(i64),
    /// The same for bytes, which can have a unit.
    Bytes(i64),
    /// Bytes from the first to the second, or -1 for the operating system's choice, which is held as `u32::MAX`.
    SocketBuffer(u32, u32),
}

/// Where the engine reads a setting.
#[derive(Clone, Copy)]
pub(crate) enum Field {
    Cluster(fn(&ClusterConfig) -> u32, fn(&mut ClusterConfig, u32)),
    /// Both `cluster` and `set` accept it.
    Config(fn(&ClusterConfig) -> Option<i64>, fn(&mut ClusterConfig, i64)),
    /// Both `topic` and `set TOPIC` accept it.
    Log(LogSetting),
    Timing(fn(&Timings) -> Millis, fn(&mut Timings, Millis)),
    Topic(fn(&TopicSetup) -> Option<u32>, fn(&mut TopicSetup, u32)),
    Group(fn(&GroupConfig) -> Option<u32>, fn(&mut GroupConfig, u32)),
    Safeguard(Safeguard),
    /// What every broker starts with.
    Limit(Limit),
    Mirror(fn(&MirrorConfig) -> Option<u32>, fn(&mut MirrorConfig, u32)),
    /// It depends on other settings, so its statement has code for it.
    Other,
}

/// What holds if a text does not set a setting.
#[derive(Clone, Copy)]
pub(crate) enum Fallback {
    /// The value of its [`Field`] in the engine's defaults, if there is one.
    Engine,
    /// The text is invalid.
    Required,
    /// This value, as a text writes it.
    Value(&'static str),
    /// The default of the release.
    Release(fn(KafkaVersion) -> u32),
}

impl Scope {
    /// The first word of the statement.
    #[must_use]
    pub fn statement(self) -> &'static str {
        match self {
            Scope::Cluster => "cluster",
            Scope::Topic => "topic",
            Scope::Produce => "produce",
            Scope::Set | Scope::SetTopic => "set",
            Scope::Group => "group",
            Scope::App => "app",
            Scope::Mirror => "mirror",
        }
    }
}

impl Kind {
    /// The words that stand for the values from 0; none for a number or a list.
    #[must_use]
    pub fn words(self) -> Vec<&'static str> {
        match self {
            Kind::Boolean => vec!["false", "true"],
            Kind::Words(words) => words.to_vec(),
            Kind::Generation => Generation::ALL.map(Generation::name).to_vec(),
            Kind::Release => Release::NAMES.to_vec(),
            Kind::Number(..)
            | Kind::Duration
            | Kind::Micros
            | Kind::List(_)
            | Kind::Long(_)
            | Kind::Bytes(_)
            | Kind::SocketBuffer(..) => Vec::new(),
        }
    }
}

impl Row {
    /// A setting that only a text can set.
    pub(super) const fn new(scope: Scope, name: &'static str, kind: Kind, field: Field) -> Row {
        Row {
            scope,
            name,
            text: name,
            other_name: None,
            kind,
            link: None,
            flag: None,
            option: None,
            is_compared: false,
            control: None,
            other_words: &[],
            link_booleans: ["false", "true"],
            reader_range: None,
            field,
            fallback: Fallback::Engine,
            is_in: |_| true,
        }
    }

    /// Links, `contrast` and `in` accept it under its name.
    pub(super) const fn compared(self) -> Row {
        Row { link: Some(self.name), is_compared: true, ..self }
    }

    /// Its older name in a scenario.
    pub(super) const fn in_text(self, text: &'static str) -> Row {
        Row { text, ..self }
    }

    pub(super) const fn other_name(self, name: &'static str) -> Row {
        Row { other_name: Some(name), ..self }
    }

    pub(super) const fn only_in(self, is_in: fn(KafkaVersion) -> bool) -> Row {
        Row { is_in, ..self }
    }

    /// Its name in a text for a version, if that has the setting. The other name is that of a release with ZooKeeper.
    pub(crate) fn name_in(&self, kafka: KafkaVersion) -> Option<&'static str> {
        let has_zookeeper = kafka.release().is_some() && kafka.uses_zookeeper();
        (self.is_in)(kafka).then(|| self.other_name.filter(|_| has_zookeeper).unwrap_or(self.text))
    }

    pub(super) const fn in_link(self, key: &'static str) -> Row {
        Row { link: Some(key), ..self }
    }

    pub(super) const fn on_off_in_link(self) -> Row {
        Row { link_booleans: ["off", "on"], ..self }
            .other_words(&[("off", "false"), ("on", "true")])
    }

    pub(super) const fn other_words(
        self,
        other_words: &'static [(&'static str, &'static str)],
    ) -> Row {
        Row { other_words, ..self }
    }

    pub(super) const fn flag(self, flag: &'static str) -> Row {
        Row { flag: Some(flag), ..self }
    }

    pub(super) const fn option(self, option: &'static str) -> Row {
        Row { option: Some(option), ..self }
    }

    pub(super) const fn control(self, label: &'static str) -> Row {
        Row { control: Some(label), ..self }
    }

    pub(super) const fn reader_range(self, least: u32, most: u32) -> Row {
        Row { reader_range: Some((least, most)), ..self }
    }

    pub(super) const fn default(self, fallback: Fallback) -> Row {
        Row { fallback, ..self }
    }

    /// Its type and range in a link, a flag or an option.
    #[must_use]
    pub fn reader_kind(&self) -> Kind {
        self.reader_range.map_or(self.kind, |(least, most)| Kind::Number(least, most))
    }

    /// Whether a text has to set it.
    #[must_use]
    pub fn is_required(&self) -> bool {
        matches!(self.fallback, Fallback::Required)
    }

    /// The keys of the `reference` catalog. The first that exists is its help.
    #[must_use]
    pub fn help_keys(&self) -> [String; 2] {
        [format!("{} {}", self.scope.statement(), self.text), format!("* {}", self.text)]
    }
}
