//! Changes a topic's settings during a run. The rules are in `highwater_protocol::log_config`.

use std::rc::Rc;

use highwater_protocol::compaction::CLEANER_BACKOFF;
use highwater_protocol::log_config::{LogConfig, LogSetting, UNLIMITED};
use highwater_protocol::retention::next_check;
use highwater_protocol::tiers::TASK_INTERVAL;
use highwater_protocol::{ErrorCode, PartitionId};

use super::Cluster;
use crate::application::{ApplicationCommand, ApplicationRefusal, RetentionLimit, TopicChange};
use crate::broker::Broker;
use crate::command::{Command, Refusal};
use crate::effects::{BrokerTimer, Timer};
use crate::event::Fact;

impl TopicChange {
    /// The command that exists for just this setting, if there is one.
    pub(crate) fn own_command(self, topic: PartitionId) -> Option<Command> {
        Some(match self {
            Self::MinInsyncReplicas(count) => Command::SetMinInsyncReplicas(topic, count),
            Self::UncleanElection(value) => Command::SetUncleanElection(topic, value),
            Self::RecoveryStrategy(value) => Command::SetRecoveryStrategy(topic, value),
            Self::Log(setting, value) => {
                let value = if value == UNLIMITED { None } else { Some(value.try_into().ok()?) };
                let limit = match setting {
                    LogSetting::RetentionMs => RetentionLimit::Time(value),
                    LogSetting::RetentionRecords => RetentionLimit::Records(value),
                    _ => return None,
                };
                Command::Application(ApplicationCommand::SetRetention(topic, limit))
            }
        })
    }
}

impl Command {
    /// The command that makes these changes together.
    #[doc(hidden)]
    #[must_use]
    pub fn alter_topic(topic: PartitionId, changes: Vec<TopicChange>) -> Command {
        match changes[..] {
            [only] if let Some(command) = only.own_command(topic) => command,
            _ => Command::Application(ApplicationCommand::AlterTopic(topic, changes)),
        }
    }
}

impl Cluster {
    /// The settings of a partition's logs.
    #[doc(hidden)]
    #[must_use]
    pub fn log_config(&self, id: PartitionId) -> LogConfig {
        let Some((topic, _)) = self.config.partition(id) else { return LogConfig::default() };
        self.config().log_config(&topic.name, topic.retention, topic.compaction_lag)
    }

    fn changed_log_config(&self, id: PartitionId, changes: &[TopicChange]) -> LogConfig {
        let mut config = self.log_config(id);
        for change in changes {
            if let TopicChange::Log(setting, value) = *change {
                config.set(setting, value);
            }
        }
        config
    }

    fn accepts_log_config(&self, id: PartitionId, new: &LogConfig) -> bool {
        // The offsets topic is compacted, although its settings here don't say so.
        !(new.tiering.is_enabled && self.config.is_internal(id))
            && self.log_config(id).can_change_to(new, self.kafka, self.config().log_dirs)
    }

    /// Refuses what the model can't play. A change that Kafka rejects is carried out, and gets an error.
    pub(super) fn check_topic_changes(
        &self,
        id: PartitionId,
        changes: &[TopicChange],
    ) -> Result<(), Refusal> {
        self.check_partition(id)?;
        for command in changes.iter().filter_map(|change| change.own_command(id)) {
            self.check(&command)?;
        }
        let new = self.changed_log_config(id, changes);
        let stores_bytes = self.topic_partitions(id).any(|partition| {
            self.brokers.iter().any(|broker| self.hosts.log_size(broker.id, partition) > 0)
        });
        let is_mixed = new.counted_by().is_some()
            && (new.byte_limit().is_some() || stores_bytes && new.retention.policy.compacts());
        if is_mixed && self.accepts_log_config(id, &new) {
            return Err(ApplicationRefusal::MixedUnits.into());
        }
        Ok(())
    }

    /// Every broker knows the new settings of the logs at once, and applies them in its next periodic task.
    pub(super) fn alter_topic(&mut self, id: PartitionId, changes: &[TopicChange]) {
        let (topic, new) = (self.topic_name(id), self.changed_log_config(id, changes));
        if !self.accepts_log_config(id, &new) {
            self.effects
                .fact(Fact::RequestRefused { partition: id, error: ErrorCode::InvalidConfig });
            return;
        }
        let turns_tiering_off = self.is_tiered(id) && !new.tiering.is_enabled;
        let topics = &mut Rc::make_mut(&mut self.config).topics;
        for config in topics.iter_mut().filter(|config| config.name == topic) {
            (config.retention, config.compaction_lag) = (new.retention, new.compaction_lag);
        }
        Rc::make_mut(&mut self.config).set_log_config(&topic, &new);
        for change in changes {
            match *change {
                TopicChange::MinInsyncReplicas(count) => {
                    self.administer(&Command::SetMinInsyncReplicas(id, count))
                }
                TopicChange::UncleanElection(value) => {
                    self.administer(&Command::SetUncleanElection(id, value))
                }
                TopicChange::RecoveryStrategy(value) => self.set_recovery_strategy(id, value),
                TopicChange::Log(setting, value) => self.effects.fact(Fact::RetentionSet {
                    topic: Rc::clone(&topic),
                    name: setting.name().into(),
                    value: setting.text(value).into(),
                }),
            }
        }
        if turns_tiering_off {
            for broker in self.network.listening.iter() {
                self.at_broker(broker, Broker::drop_disabled_tiers);
            }
        }
        self.start_log_tasks();
    }

    /// Starts the timers that running brokers lack: the retention check, and the log cleaner and the remote log task if a
    /// topic needs them. A timer is not in the agenda until its step ends, so a step calls this method at most once.
    pub(crate) fn start_log_tasks(&mut self) {
        let compacts = self.config.topics.iter().any(|topic| topic.retention.policy.compacts());
        let config = self.config();
        let upload_delay = config
            .has_tiered_topics()
            .then(|| config.broker_settings.remote_log_task_interval.unwrap_or(TASK_INTERVAL));
        for broker in self.brokers.iter().filter(|broker| broker.is_up()) {
            let (id, incarnation) = (broker.id, broker.incarnation);
            let started = self.network.listening_since.get(&id).copied().unwrap_or_default();
            let check_delay = next_check(self.ledger.run_time(started), self.now()) - self.now();
            for (timer, delay) in [
                (BrokerTimer::Retention, Some(check_delay)),
                (BrokerTimer::Cleaner, compacts.then_some(CLEANER_BACKOFF)),
                (BrokerTimer::RemoteLog, upload_delay),
            ] {
                let timer = Timer::Broker { id, incarnation, timer };
                if let Some(delay) = delay
                    && !self.agenda.timers().any(|set| *set == timer)
                {
                    self.effects.timer(self.now + delay, timer);
                }
            }
        }
    }
}
