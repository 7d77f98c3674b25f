//! The events of disks, timeouts, internal topics and client libraries. Each names the setting behind it.

use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::internal_topics::{InternalTopic, Shortage};
use highwater_protocol::lag::Millis;
use highwater_protocol::lifecycle::BrokerTimeout;
use highwater_protocol::{BrokerId, Offset};

use super::{Sentence, Teller, TextValue};
use crate::compose::{sentence, text};

impl Teller<'_> {
    pub(super) fn written_back(&self, broker: BrokerId, from: Offset, to: Offset) -> Sentence {
        sentence!(self.locale, WrittenBack { broker, offsets: TextValue::Offsets(from.0, to.0) })
    }

    pub(super) fn log_flushed(&self, broker: BrokerId, from: Offset, to: Offset) -> Sentence {
        sentence!(self.locale, LogFlushed { broker, offsets: TextValue::Offsets(from.0, to.0) })
    }

    pub(super) fn log_dir_offline(&self, broker: BrokerId, dir: u8) -> Sentence {
        if self.cluster.kafka().reports_log_dir_failure() {
            sentence!(self.locale, LogDirOffline { broker, dir })
        } else {
            sentence!(self.locale, LogDirUnreported { broker, dir })
        }
    }

    pub(super) fn timed_out(&self, broker: BrokerId, timeout: BrokerTimeout) -> Sentence {
        let locale = self.locale;
        match timeout {
            BrokerTimeout::Registration if self.has_zookeeper() => {
                sentence!(locale, ConnectionTimedOutZk { broker })
            }
            BrokerTimeout::Registration => sentence!(locale, RegistrationTimedOut { broker }),
            BrokerTimeout::ControlledShutdown => sentence!(locale, ShutdownTimedOut { broker }),
            BrokerTimeout::LogDirReport => sentence!(locale, LogDirReportTimedOut { broker }),
        }
    }

    pub(super) fn shortage(&self, shortage: Shortage) -> Sentence {
        let Shortage { topic, exists, available, required } = shortage;
        let (locale, setting) = (self.locale, shortage.setting());
        let what = match topic {
            InternalTopic::Offsets => text!(locale, GroupWaitsForCoordinator),
            InternalTopic::Transactions => text!(locale, TransactionWaitsForCoordinator),
        };
        let topic = topic.name();
        let why = if exists {
            text!(locale, InternalTopicBelowMinIsr { topic, setting, required, available })
        } else {
            text!(locale, InternalTopicTooLarge { topic, setting, required, available })
        };
        Sentence::new(what, why)
    }

    pub(super) fn session_rejected(&self, member: u8, value: Millis, limit: Millis) -> Sentence {
        let setting = if value < limit {
            "group.min.session.timeout.ms"
        } else {
            "group.max.session.timeout.ms"
        };
        let (value, limit) = (&value.to_string(), &limit.to_string());
        sentence!(self.locale, SessionTimeoutRejected { member, value, setting, limit })
    }

    pub(super) fn client(&self, client: ClientLibrary) -> Sentence {
        let (locale, defaults) = (self.locale, client.defaults());
        let (client, version, acks) = (client.name(), defaults.version, defaults.acks.name());
        let retries = &defaults.retries.map_or_else(
            || text!(locale, RetriesUntilTimeout),
            |count| text!(locale, RetriesCounted { count }),
        );
        let idempotence = if defaults.is_idempotent { "true" } else { "false" };
        sentence!(locale, ClientSet { client, version, acks, idempotence, retries })
    }
}
