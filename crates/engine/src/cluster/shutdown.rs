//! Heartbeats that reach the controller, and the repeated requests of a controlled shutdown.

use highwater_protocol::BrokerId;
use highwater_protocol::control::heartbeat::{SHUTDOWN_AGAIN_DELAY, WantedState};
use highwater_protocol::controller::{BrokerHeartbeat, SHUTDOWN_ATTEMPTS, SHUTDOWN_RETRY_BACKOFF};
use highwater_protocol::lag::Millis;

use super::{Cluster, Handling};
use crate::broker::Broker;
use crate::command::Stop;
use crate::effects::{BrokerTimer, Timer};

impl Cluster {
    /// The controller handles a heartbeat. A broker that may not stop yet asks again.
    pub(super) fn take_heartbeat(&mut self, request: BrokerHeartbeat, attempts: u8) {
        let (controller, effects) = self.control();
        let reply = controller.on_heartbeat(request, effects);
        if !reply.is_some_and(|reply| reply.in_controlled_shutdown) {
            return;
        }
        if controller.controller.has_remaining_partitions(request.broker) {
            self.set_broker_timer(
                request.broker,
                SHUTDOWN_RETRY_BACKOFF,
                BrokerTimer::ShutdownRetry { attempts },
            );
        } else {
            // By then the other brokers have mostly applied the metadata that moved the leaderships.
            let delay = SHUTDOWN_AGAIN_DELAY.max(3 * self.longest_delay());
            self.set_broker_timer(request.broker, delay, BrokerTimer::HeartbeatAgain);
        }
    }

    pub(super) fn repeat_shutdown_request(&mut self, id: BrokerId, attempts: u8) {
        if self.beats(id)
            && let Some(request) = self.broker(id).map(Broker::heartbeat)
            && request.wanted == WantedState::ShutDown
        {
            self.hear_everybody();
            self.take_heartbeat(request, attempts);
        }
    }

    /// With ZooKeeper, the backoff after a failed attempt is over. After the last one the broker closes its session.
    pub(super) fn retry_shutdown(
        &mut self,
        id: BrokerId,
        attempts: u8,
        handling: &mut Handling<'_>,
    ) {
        let Some(request) = self.broker(id).map(Broker::heartbeat) else { return };
        let attempts = attempts + 1;
        match (attempts <= SHUTDOWN_ATTEMPTS, self.beats(id)) {
            (true, true) => self.repeat_shutdown_request(id, attempts),
            (true, false) => self.set_broker_timer(
                id,
                SHUTDOWN_RETRY_BACKOFF,
                BrokerTimer::ShutdownRetry { attempts },
            ),
            (false, true) => self.take_heartbeat(
                BrokerHeartbeat { wanted: WantedState::FenceAndShutDown, ..request },
                attempts,
            ),
            (false, false) => self.end_process(id, Stop::Clean, handling),
        }
    }

    fn set_broker_timer(&mut self, id: BrokerId, delay: Millis, timer: BrokerTimer) {
        let incarnation = self.broker(id).map_or(0, |broker| broker.incarnation);
        self.effects.timer(self.now + delay, Timer::Broker { id, incarnation, timer });
    }
}
