//! Operations on the whole cluster: adding and retiring a broker, and creating a topic.

use highwater_engine::{Command, PartitionId, Refusal};
use highwater_kafka_output::commands;
use highwater_messages::{Locale, capacity as words};
use highwater_protocol::BrokerId;
use highwater_scenario::own_cluster::NEW_TOPIC;
use highwater_scenario::settings::READER_BROKERS_MAX;

use super::{Operation, Operations};
use crate::actions::Action;

impl Operations<'_> {
    /// One more broker, while the picture has room for it.
    #[must_use]
    pub fn addition(self) -> Option<Operation> {
        let (brokers, lang) = (self.cluster.brokers(), self.lang);
        let id = BrokerId(brokers.last()?.id.0 + 1);
        let label = words::add_broker(lang, Locale::of(lang, self.cluster).id(id));
        (id <= BrokerId::MAX && brokers.len() < READER_BROKERS_MAX as usize).then(|| {
            self.operation(
                "add-broker",
                label,
                words::add_broker_hint(lang),
                Command::AddBroker(id, None),
            )
        })
    }

    /// The retirement of a broker.
    #[must_use]
    pub fn retirement(self, id: BrokerId) -> Operation {
        let (cluster, lang) = (self.cluster, self.lang);
        let label = words::retire(lang, Locale::of(lang, cluster).id(id));
        let operation = self.operation(
            "retire-broker",
            label,
            words::retire_hint(lang),
            Command::RetireBroker(id),
        );
        match cluster.retirement_plan(id) {
            Ok(_)
                if cluster.broker(id).is_some_and(|it| it.is_up())
                    && cluster.check(&Command::RetireBroker(id))
                        == Err(Refusal::HostUnchanged(id)) =>
            {
                Operation { hint: words::retiring(lang), ..operation }
            }
            Ok(_) => operation,
            Err(partition) => Operation {
                hint: words::retire_needs_broker(lang, cluster.config().partition_name(partition)),
                action: None,
                ..operation
            },
        }
    }

    /// A second topic, on a cluster that can be changed to make room for it.
    #[must_use]
    pub fn creation(self, replication_factor: u8) -> Operation {
        let (cluster, lang, config) = (self.cluster, self.lang, self.cluster.config());
        let earlier = config.topics.iter().take_while(|it| *it.name != *NEW_TOPIC);
        let topic = PartitionId(earlier.map(|it| it.assignments.len() as u16).sum());
        let command = Command::CreateTopic { topic, partitions: 1, replication_factor };
        let hint = if cluster.kafka().uses_zookeeper() {
            words::create_hint_zookeeper(lang)
        } else {
            words::create_hint_kraft(lang)
        };
        let operation = self.operation(
            "create-topic",
            words::create_topic(lang, NEW_TOPIC),
            hint.clone(),
            command.clone(),
        );
        if !matches!(cluster.check(&command), Err(Refusal::NoRoom(_))) {
            return operation;
        }
        let shell = commands::create_topic(
            commands::release_of(cluster.kafka()),
            NEW_TOPIC,
            1,
            replication_factor,
        );
        Operation { hint, action: Some(Action::Extend(command)), shell: Some(shell), ..operation }
    }
}
