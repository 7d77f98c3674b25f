//! The values of settings: as the engine's types, and as text.

use highwater_engine::PartitionId;
use highwater_engine::capacity::FastForward;
use highwater_engine::config::ClusterConfig;
use highwater_engine::config::Timings;
use highwater_engine::group::{CommitTime, GroupConfig};
use highwater_engine::mirror::{MirrorConfig, Site};
use highwater_input::units::{exact_size, parse_size};
use highwater_protocol::buffer::SendMode;
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::group::GroupProtocol;
use highwater_protocol::group::assign::Assignor;
use highwater_protocol::produce::Acks;
use highwater_protocol::read::Isolation;
use highwater_protocol::unclean_recovery::RecoveryStrategy;
use highwater_protocol::version::{MetadataMode, Release};
use highwater_protocol::{Generation, KafkaVersion, Offset};

use super::row::{Fallback, Field, Kind, Row};
use crate::format::duration;
use crate::script::TopicSetup;

/// A type of the engine as the value of a setting.
pub(crate) trait Encoded: Sized {
    fn encode(self) -> u32;

    /// `value` is in the range of the setting's row.
    fn decode(value: u32) -> Self;

    /// The same for a setting whose values can need 64 bits.
    fn encode_long(self) -> i64 {
        self.encode().into()
    }

    fn decode_long(value: i64) -> Self {
        Self::decode(value as u32)
    }
}

macro_rules! numbers {
    ($($type:ty),*) => {$(
        impl Encoded for $type {
            fn encode(self) -> u32 {
                u64::try_from(self).ok().and_then(|it| it.try_into().ok()).unwrap_or(u32::MAX)
            }

            fn decode(value: u32) -> Self {
                value as $type
            }

            fn encode_long(self) -> i64 {
                self as i64
            }

            fn decode_long(value: i64) -> Self {
                value as $type
            }
        }
    )*};
}

numbers!(u8, u32, u64, usize);

/// Each list is in the order of its row's words.
macro_rules! choices {
    ($($type:ty: $all:expr;)*) => {$(
        impl Encoded for $type {
            fn encode(self) -> u32 {
                $all.iter().take_while(|it| **it != self).count() as u32
            }

            fn decode(value: u32) -> Self {
                $all[value as usize]
            }
        }
    )*};
}

choices! {
    bool: [false, true];
    Generation: Generation::ALL;
    Release: Release::ALL;
    MetadataMode: MetadataMode::ALL;
    ClientLibrary: ClientLibrary::ALL;
    UncleanElection: [UncleanElection::Disabled, UncleanElection::Enabled];
    Acks: [Acks::All, Acks::Leader, Acks::None];
    CommitTime: [CommitTime::After, CommitTime::Before, CommitTime::Auto];
    Assignor: [Assignor::Range, Assignor::Sticky, Assignor::CooperativeSticky];
    SendMode: [SendMode::Async, SendMode::Sync, SendMode::Resend];
    Site: Site::ALL;
    FastForward: [FastForward::Full, FastForward::Basic, FastForward::Off];
    Isolation: [Isolation::ReadUncommitted, Isolation::ReadCommitted];
    RecoveryStrategy: RecoveryStrategy::ALL;
    GroupProtocol: [GroupProtocol::Classic, GroupProtocol::Consumer];
}

impl Encoded for Offset {
    fn encode(self) -> u32 {
        self.0
    }

    fn decode(value: u32) -> Self {
        Offset(value)
    }
}

impl Row {
    /// A value as a scenario writes it.
    #[must_use]
    pub fn write(&self, value: u32) -> String {
        match self.kind.words().get(value as usize) {
            Some(word) => (*word).to_owned(),
            None if self.kind == Kind::Duration => duration(value.into()),
            None if self.kind == Kind::Micros && value.is_multiple_of(1_000) => {
                duration((value / 1_000).into())
            }
            None if self.kind == Kind::Micros => format!("{value}us"),
            None if matches!(self.kind, Kind::SocketBuffer(..)) => value.cast_signed().to_string(),
            None => value.to_string(),
        }
    }

    /// The same for a setting of a log or a broker.
    pub(crate) fn write_long(&self, value: i64) -> String {
        match (self.kind, self.field) {
            (Kind::Bytes(_), _) if let Some(bytes) = parse_size(&format!("{value}B")) => {
                exact_size(bytes)
            }
            (_, Field::Log(setting)) => setting.text(value),
            (Kind::Long(_) | Kind::Bytes(_), _) => value.to_string(),
            _ => self.write(value as u32),
        }
    }

    /// A value as a link writes it.
    #[must_use]
    pub fn write_in_link(&self, value: u32) -> String {
        match self.kind {
            Kind::Boolean => self.link_booleans[usize::from(value != 0)].to_owned(),
            _ => self.write(value),
        }
    }

    /// A value in a link; `None` if it is not one of this setting.
    #[must_use]
    pub fn read_in_link(&self, text: &str) -> Option<u32> {
        let words = match self.reader_kind() {
            Kind::Number(least, most) => {
                return text.parse().ok().filter(|number| (least..=most).contains(number));
            }
            // Seven weeks are as good as any longer time.
            Kind::Long(_) => return text.parse::<u64>().ok().map(Encoded::encode),
            Kind::Boolean => self.link_booleans.to_vec(),
            Kind::Release => return self.read_word(text),
            kind => kind.words(),
        };
        words.iter().position(|word| *word == text).map(|index| index as u32)
    }

    /// The value of one of its words, in any spelling.
    #[must_use]
    pub fn read_word(&self, text: &str) -> Option<u32> {
        if self.kind == Kind::Release {
            return Release::parse(text).map(Encoded::encode);
        }
        let text = self.other_words.iter().find(|it| it.0 == text).map_or(text, |it| it.1);
        self.kind.words().iter().position(|word| *word == text).map(|index| index as u32)
    }

    /// Its default in a version, as a scenario writes it; `None` if it has none.
    #[must_use]
    pub fn default_in(&self, kafka: impl Into<KafkaVersion>) -> Option<String> {
        let kafka: KafkaVersion = kafka.into();
        let value = match (self.fallback, self.field) {
            (Fallback::Value(text), _) => return Some(text.to_owned()),
            (Fallback::Required, _) | (Fallback::Engine, Field::Other) => None,
            (Fallback::Release(default), _) => Some(default(kafka)),
            (Fallback::Engine, Field::Cluster(get, _)) => Some(get(&ClusterConfig::default())),
            (Fallback::Engine, Field::Timing(get, _)) => {
                Some(get(&Timings::defaults_in(kafka)).encode())
            }
            (Fallback::Engine, Field::Config(get, _)) => {
                return get(&ClusterConfig::default()).map(|value| self.write_long(value));
            }
            (Fallback::Engine, Field::Log(_) | Field::Limit(_)) => None,
            (Fallback::Engine, Field::Mirror(get, _)) => get(&MirrorConfig::default()),
            (Fallback::Engine, Field::Topic(get, _)) => get(&TopicSetup::named("".into())),
            (Fallback::Engine, Field::Group(get, _)) => {
                get(&GroupConfig::new(PartitionId(0), PartitionId(0)))
            }
            (Fallback::Engine, Field::Safeguard(_)) => Some(false.encode()),
        };
        value.map(|value| self.write(value))
    }
}
