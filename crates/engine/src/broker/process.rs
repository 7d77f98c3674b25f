//! How a broker's process begins and ends, and what its disk keeps.
//!
//! What is found on a disk is decided in `highwater_protocol::recovery`.

use std::rc::Rc;

use highwater_protocol::connection::RequestHandling;
use highwater_protocol::control::heartbeat::{MetadataOffset, WantedState};
use highwater_protocol::control::{IncarnationId, RegisterBroker};
use highwater_protocol::controller::{BrokerHeartbeat, SHUTDOWN_RETRY_BACKOFF};
use highwater_protocol::lag::{Millis, shrink_check_period};
use highwater_protocol::lifecycle::{
    BrokerTimeout, CONTROLLED_SHUTDOWN_TIMEOUT, registration_timeout,
};
use highwater_protocol::recovery::{
    self, DirClosed, DirLoading, LogDir, Shutdown, dir_after_shutdown,
};
use highwater_protocol::{BrokerEpoch, ErrorCode, Offset, PartitionId};

use super::state::{Broker, Process};
use crate::command::{Node, Stop};
use crate::effects::{BrokerTimer, Effects, Timer};
use crate::event::{Fact, RemovedBy};
use crate::network::Message;
use crate::turn::Turn;

impl Broker {
    /// This process will have something to do.
    pub(super) fn remind(&self, at: Millis, timer: BrokerTimer, turn: &mut Turn<'_>) {
        let (id, incarnation) = (self.id, self.incarnation);
        turn.effects.timer(at, Timer::Broker { id, incarnation, timer });
    }

    fn give_up_at(&self, at: Millis, timeout: BrokerTimeout, turn: &mut Turn<'_>) {
        self.remind(at, BrokerTimer::GiveUp(timeout), turn);
    }

    /// It does not wait for something any more.
    pub(crate) fn cancel_timeout(&self, timeout: BrokerTimeout, effects: &mut Effects) {
        let (id, incarnation) = (self.id, self.incarnation);
        effects.cancel(Timer::Broker { id, incarnation, timer: BrokerTimer::GiveUp(timeout) });
    }

    /// It is asked to stop in order: it asks the controller first.
    pub(crate) fn begin_shutdown(&mut self, turn: &mut Turn<'_>) {
        self.process = Process::ShuttingDown;
        turn.fact(Fact::ShutdownStarted { broker: self.id });
        let is_sent = turn.send(Node::Controller, Message::Heartbeat(self.heartbeat()));
        if turn.kafka().has_lifecycle_timeouts() {
            self.give_up_at(
                turn.now + CONTROLLED_SHUTDOWN_TIMEOUT,
                BrokerTimeout::ControlledShutdown,
                turn,
            );
            if !is_sent && turn.kafka().uses_zookeeper() {
                self.remind(
                    turn.now + SHUTDOWN_RETRY_BACKOFF,
                    BrokerTimer::ShutdownRetry { attempts: 1 },
                    turn,
                );
            }
        }
    }

    /// What this broker has to say to the controller.
    pub(crate) fn heartbeat(&self) -> BrokerHeartbeat {
        BrokerHeartbeat {
            broker: self.id,
            epoch: self.epoch.unwrap_or_default(),
            wanted: match self.process {
                Process::ShuttingDown => WantedState::ShutDown,
                _ => WantedState::Run,
            },
            metadata_offset: MetadataOffset(self.image.offset),
        }
    }

    /// The process ends; the disk keeps what the kind of end leaves.
    pub(crate) fn end_process(&mut self, how: Stop, turn: &mut Turn<'_>) {
        if how == Stop::Clean && !self.is_recovering_logs(turn) {
            for replica in self.replicas.values_mut() {
                Rc::make_mut(replica).log.flush();
            }
            self.checkpoint();
            // A process that has not registered has no broker epoch, and leaves the clean shutdown file as it found it.
            // Source: `LogManager.shutdown`.
            if self.process != Process::Starting {
                let epoch = self.epoch.unwrap_or_default();
                self.disk.log_dir = dir_after_shutdown(DirClosed::All, DirLoading::Finished, epoch);
            }
        }
        self.close_log_dirs(turn);
        if how != Stop::Crash {
            self.forget_dirty_logs(turn);
        }
        for timeout in [
            BrokerTimeout::Registration,
            BrokerTimeout::ControlledShutdown,
            BrokerTimeout::LogDirReport,
        ] {
            self.cancel_timeout(timeout, turn.effects);
        }
        self.process = Process::Down(how);
        self.incarnation += 1;
        self.fetch_times.clear();
        self.fetchers.clear();
        self.delayed.clear();
        self.settled.clear();
        self.lag.clear();
        self.isr_requests = Default::default();
        self.counters = Default::default();
        self.parked.clear();
        self.parked_consumers.clear();
        self.delayed_produce.clear();
        turn.fact(Fact::Stopped { broker: self.id, how });
        let partitions: Vec<PartitionId> = self.replicas.keys().copied().collect();
        for partition in partitions {
            self.unload(partition, how, turn);
        }
    }

    fn unload(&mut self, partition: PartitionId, how: Stop, turn: &mut Turn<'_>) {
        let checkpoint = self.disk.high_watermarks.get(&partition).copied().unwrap_or_default();
        let Some(replica) = self.replica_mut(partition) else { return };
        let from = replica.log.end();
        let epochs = replica.log.epochs().clone();
        let (lost, ended) = match how {
            Stop::PowerCut => (replica.log.lose_page_cache(Offset::ZERO), Shutdown::Unclean),
            Stop::Crash => (Default::default(), Shutdown::Unclean),
            Stop::Clean => (Default::default(), Shutdown::Clean),
        };
        let to = replica.log.end();
        replica.reload(checkpoint, ended, turn.kafka());
        replica.log.restore_epoch_checkpoint(epochs);
        let has_snapshot = RequestHandling::of(turn.kafka(), turn.ledger.has_sizes())
            .restores_producer_snapshot(ended);
        self.rebuild_numbers(partition, has_snapshot, turn.ledger);
        if from != to {
            self.remove(partition, RemovedBy::PowerCut, (from, to, lost), turn);
        }
    }

    /// A process begins. Loading a log trims its leader epoch checkpoint to the records.
    pub(crate) fn begin_process(&mut self, turn: &mut Turn<'_>) {
        let ended = if self.process == Process::Down(Stop::Clean) {
            Shutdown::Clean
        } else {
            Shutdown::Unclean
        };
        for replica in self.replicas.values_mut() {
            let log = &mut Rc::make_mut(replica).log;
            log.reload(log.high_watermark(), ended, turn.kafka().assign_rule());
        }
        self.process = Process::Starting;
        self.incarnation += 1;
        self.starts_again = false;
        turn.fact(Fact::Started { broker: self.id });
        let ready =
            turn.now + turn.config.timings.boot + self.recover_logs(ended, turn).unwrap_or(0);
        self.remind(ready, BrokerTimer::Register, turn);
        let configured = turn.config.broker_settings.registration_timeout;
        if let Some(timeout) =
            registration_timeout(turn.kafka(), configured, turn.config.timings.session_timeout)
        {
            self.give_up_at(ready + timeout, BrokerTimeout::Registration, turn);
        }
    }

    /// A new process asks to be registered.
    pub(super) fn register(&self, turn: &mut Turn<'_>) {
        if self.is_recovering_logs(turn) {
            return;
        }
        turn.hosts.storage.recoveries.remove(&self.id);
        let previous = recovery::previous_broker_epoch(&self.found_log_dirs(turn));
        let process = IncarnationId(self.incarnation);
        let rack = turn.config.rack_of_broker(self.id);
        let request =
            RegisterBroker { rack, ..RegisterBroker::of_process(self.id, process, previous) };
        if !turn.send(Node::Controller, Message::Register(request)) {
            self.register_again(turn);
        }
    }

    pub(crate) fn register_again(&self, turn: &mut Turn<'_>) {
        let when = turn.now + turn.config.timings.heartbeat_interval;
        self.remind(when, BrokerTimer::Register, turn);
    }

    /// A new process hears of its registration.
    pub(super) fn on_register_answer(
        &mut self,
        result: Result<BrokerEpoch, ErrorCode>,
        turn: &mut Turn<'_>,
    ) {
        if self.process != Process::Starting {
            return;
        }
        match result {
            Ok(epoch) => {
                self.process = Process::Running;
                self.cancel_timeout(BrokerTimeout::Registration, turn.effects);
                self.epoch = Some(epoch);
                self.starts_fresh = true;
                self.disk.log_dir = LogDir::Unmarked;
                self.start_timers(turn);
                self.report_offline_replicas(turn);
            }
            // The old session's registration stands in ZooKeeper.
            Err(_) if turn.kafka().uses_zookeeper() => self.end_process(Stop::Crash, turn),
            Err(_) => self.register_again(turn),
        }
    }

    /// The periodic work of a broker begins with its process.
    pub(crate) fn start_timers(&self, turn: &mut Turn<'_>) {
        self.remind_of_shrink_check(turn);
        let interval = turn.config.timings.high_watermark_checkpoint_interval;
        self.remind(turn.now + interval, BrokerTimer::Checkpoint, turn);
        self.remind_of_old_records(turn);
        self.schedule_flush(turn);
    }

    pub(super) fn remind_of_shrink_check(&self, turn: &mut Turn<'_>) {
        let period = shrink_check_period(turn.config.timings.replica_lag_time_max);
        self.remind(turn.now + period, BrokerTimer::ShrinkCheck, turn);
    }

    /// Writes `replication-offset-checkpoint`.
    pub(crate) fn checkpoint(&mut self) {
        for (partition, replica) in &self.replicas {
            self.disk.high_watermarks.insert(*partition, replica.log.high_watermark());
        }
    }

    /// Writes every log to disk, as the operating system may do at any time.
    pub(crate) fn flush(&mut self, turn: &mut Turn<'_>) {
        for replica in self.replicas.values_mut() {
            Rc::make_mut(replica).log.flush();
        }
        turn.fact(Fact::Flushed { broker: self.id });
    }

    /// The link to the controller is whole again: what must not wait for a timer is done at once.
    pub(crate) fn on_controller_back(&self, turn: &mut Turn<'_>) {
        self.report_offline_replicas(turn);
        turn.send(Node::Controller, Message::Heartbeat(self.heartbeat()));
        self.retry_isr_requests(turn);
    }
}
