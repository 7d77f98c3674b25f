//! A broker that has waited too long for the controller. The limits are in `highwater_protocol::lifecycle`.

use highwater_protocol::BrokerId;
use highwater_protocol::lifecycle::BrokerTimeout;

use super::{Cluster, Handling};
use crate::broker::{Broker, Process};
use crate::command::Stop;
use crate::event::Fact;

impl Cluster {
    /// Ends a broker's process or begins its shutdown, if it still waits.
    pub(super) fn give_up(
        &mut self,
        id: BrokerId,
        timeout: BrokerTimeout,
        handling: &mut Handling<'_>,
    ) {
        let Some(broker) = self.broker(id) else { return };
        let how = match (timeout, broker.process) {
            (BrokerTimeout::ControlledShutdown, Process::ShuttingDown) => Some(Stop::Clean),
            // It has no broker epoch, so it leaves no clean-shutdown file.
            (BrokerTimeout::Registration, Process::Starting) => Some(Stop::Crash),
            (BrokerTimeout::LogDirReport, Process::Running) => None,
            _ => return,
        };
        self.effects.fact(Fact::BrokerTimedOut { broker: id, timeout });
        match how {
            Some(how) => self.end_process(id, how, handling),
            None => self.at_broker(id, Broker::begin_shutdown),
        }
    }

    /// The controller has heard of a broker's failed log directories.
    pub(super) fn acknowledge_log_dir_report(&mut self, id: BrokerId) {
        if let Some(broker) = self.brokers.iter().find(|broker| broker.id == id) {
            broker.cancel_timeout(BrokerTimeout::LogDirReport, &mut self.effects);
        }
    }
}
