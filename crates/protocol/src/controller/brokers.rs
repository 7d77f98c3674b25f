//! Brokers that come and go: registration, heartbeats, sessions, fencing.
//!
//! Source: `ClusterControlManager`, `BrokerHeartbeatManager`; before KRaft the znodes under `/brokers/ids`.

use std::rc::Rc;

use super::{Controller, ControllerResult, MetadataRecord, RegistrationChange};
use crate::control::alter_partition::check_broker_epoch;
use crate::control::broker_registration::{self, RegisterBroker};
use crate::control::heartbeat::{
    self, BrokerControlState, BrokerHeartbeatState, Heartbeat, HeartbeatReply, Leaderships,
    MetadataOffset, WantedState,
};
use crate::control::session::{ExpiryOrder, SessionState};
use crate::control::{
    ApiError, BrokerChange, PreviousShutdown, RecordOrder, ShutdownGrant, generate_leader_and_isr,
};
use crate::error::ErrorCode;
use crate::generation::QuickRestart;
use crate::ids::{BrokerEpoch, BrokerId};
use crate::lag::Millis;

/// What became of a registration that was accepted.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Registration {
    /// A new process was registered.
    NewProcess {
        /// Its epoch.
        epoch: BrokerEpoch,
        /// How the one before ended.
        previous: PreviousShutdown,
    },
    /// This process was registered before; its answer was lost.
    SameProcess {
        /// Its epoch.
        epoch: BrokerEpoch,
    },
    /// The broker was back before a controller looked who is there, and counts as never gone (before 2.2).
    Unnoticed {
        /// The epoch that stands.
        epoch: BrokerEpoch,
    },
}

impl Registration {
    /// The epoch that the broker is told.
    #[must_use]
    pub fn epoch(self) -> BrokerEpoch {
        match self {
            Registration::NewProcess { epoch, .. }
            | Registration::SameProcess { epoch }
            | Registration::Unnoticed { epoch } => epoch,
        }
    }
}

/// A `BrokerHeartbeatRequest`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct BrokerHeartbeat {
    /// Who sends it.
    pub broker: BrokerId,
    /// The epoch that it was registered with.
    pub epoch: BrokerEpoch,
    /// What it asks for.
    pub wanted: WantedState,
    /// How far it has applied the metadata.
    pub metadata_offset: MetadataOffset,
}

impl Controller {
    /// `BrokerRegistration`: a process announces itself. `session` is that of the stored registration.
    #[must_use]
    pub fn register_broker(
        &self,
        request: &RegisterBroker,
        session: SessionState,
    ) -> ControllerResult<Result<Registration, ErrorCode>> {
        let stored = self.image.brokers.get(request.id);
        let mut session = session;
        if let Some(stored) = stored.filter(|_| self.rules.quick_restart == QuickRestart::Unnoticed)
        {
            if stored.fenced {
                // A ZooKeeper session that was closed is gone; a KRaft session lasts until its time is over.
                session = SessionState::Expired;
            } else if session == SessionState::Expired {
                let response = Ok(Registration::Unnoticed { epoch: stored.epoch });
                return ControllerResult::without_records(response);
            }
        }
        let next = BrokerEpoch(self.image.offset + 1);
        let registered =
            broker_registration::register_broker(&self.image.brokers, request, session, next);
        let registered = match registered {
            Ok(registered) => registered,
            Err(error) => return ControllerResult::without_records(Err(error)),
        };
        let epoch = registered.registration.epoch;
        let registration = match registered.change {
            Some(BrokerChange::NewIncarnation(_, previous)) => {
                Registration::NewProcess { epoch, previous }
            }
            Some(_) | None => Registration::SameProcess { epoch },
        };
        let mut records =
            registered.change.map_or_else(Vec::new, |change| self.partition_changes(change));
        records.push(MetadataRecord::RegisterBroker(registered.registration));
        ControllerResult { response: Ok(registration), records }
    }

    /// `UnregisterBroker`: an administrator takes a broker out of the cluster.
    #[must_use]
    pub fn unregister_broker(&self, broker: BrokerId) -> ControllerResult<Result<(), ApiError>> {
        match self.change_broker(BrokerChange::Unregister(broker)) {
            Some(records) => ControllerResult { response: Ok(()), records },
            None => {
                let message = format_args!("Broker ID {} is not currently registered", broker.0);
                let error = ApiError::new(ErrorCode::BrokerIdNotRegistered, message);
                ControllerResult::without_records(Err(error))
            }
        }
    }

    /// The records of a change of one broker: its own and those of the partitions, in Kafka's order. `None` for a
    /// broker that is not registered.
    #[must_use]
    pub fn change_broker(&self, change: BrokerChange) -> Option<Vec<MetadataRecord>> {
        let broker = change.broker();
        let epoch = self.image.brokers.get(broker)?.epoch;
        let flag = |change| MetadataRecord::BrokerRegistrationChange { broker, epoch, change };
        let own = match change {
            BrokerChange::Fence(_) => flag(RegistrationChange::Fence),
            BrokerChange::Unfence(_) => flag(RegistrationChange::Unfence),
            BrokerChange::ControlledShutdown(_) => flag(RegistrationChange::ControlledShutdown),
            BrokerChange::Unregister(_) => MetadataRecord::UnregisterBroker { broker, epoch },
            // The registration itself is the caller's.
            BrokerChange::NewIncarnation(..) => return Some(self.partition_changes(change)),
        };
        let mut records = self.partition_changes(change);
        match change.record_order() {
            RecordOrder::BrokerFirst => records.insert(0, own),
            RecordOrder::PartitionsFirst => records.push(own),
        }
        if matches!(change, BrokerChange::Unfence(_)) {
            // Source: `KafkaController.onBrokerStartup`.
            self.resume_reassignments(&mut records, |_, it| it.target_replicas().contains(&broker));
        }
        Some(records)
    }

    fn partition_changes(&self, change: BrokerChange) -> Vec<MetadataRecord> {
        let elr = self.rules.elr;
        let update = change.update(elr);
        let (first, second) = change.passes(elr);
        let mut records = Vec::new();
        for pass in [Some(first), second].into_iter().flatten() {
            for (id, partition) in self.image.existing().filter(|(_, known)| pass.visits(known)) {
                let mut update = update;
                update.add.take_if(|broker| self.ineligible(id).contains(*broker));
                let record = generate_leader_and_isr(partition, &self.context(id), update);
                records.extend(
                    record.map(|change| MetadataRecord::PartitionChange { partition: id, change }),
                );
            }
        }
        records
    }

    /// Notes that a broker was heard and how far it has applied the metadata: a heartbeat that asks for nothing
    /// new.
    pub fn hear(&mut self, broker: BrokerId, offset: MetadataOffset, now: Millis) {
        let Some(known) = self.image.brokers.get(broker) else { return };
        Rc::make_mut(&mut self.heard).sessions.touch(broker, known.epoch, now);
        let mut state = self.heartbeat_state(broker);
        state.touch(state.control_state(), offset);
        self.remember(state);
    }

    /// When a broker was last heard under the epoch that is stored of it.
    #[must_use]
    pub fn last_heard(&self, broker: BrokerId) -> Option<Millis> {
        self.heard.sessions.last_contact(broker, self.image.brokers.get(broker)?.epoch)
    }

    /// The session of the process that is registered for a broker id.
    #[must_use]
    pub fn session(&self, broker: BrokerId, now: Millis, timeout: Millis) -> SessionState {
        let known = self.image.brokers.get(broker);
        known.map_or(SessionState::Expired, |known| {
            self.heard.sessions.state(broker, known.epoch, now, timeout)
        })
    }

    /// Fences one broker whose session has run out, the lowest id first; whoever else is due is fenced by the next
    /// scan. Source: `maybeFenceStaleBroker`.
    pub fn fence_stale_broker(
        &mut self,
        now: Millis,
        timeout: Millis,
    ) -> ControllerResult<Option<BrokerId>> {
        while let Some((broker, epoch)) = Rc::make_mut(&mut self.heard).sessions.take_expired(
            now,
            timeout,
            ExpiryOrder::AscendingId,
        ) {
            let known = self.image.brokers.get(broker);
            if known.is_some_and(|known| known.epoch == epoch && !known.fenced) {
                let records = self.change_broker(BrokerChange::Fence(broker)).unwrap_or_default();
                return ControllerResult { response: Some(broker), records };
            }
        }
        ControllerResult::without_records(None)
    }

    /// `BrokerHeartbeat`: a broker asks to be in use, or to stop.
    ///
    /// # Errors
    /// `STALE_BROKER_EPOCH` for a process that is not the registered one.
    pub fn process_broker_heartbeat(
        &mut self,
        request: BrokerHeartbeat,
    ) -> ControllerResult<Result<HeartbeatReply, ErrorCode>> {
        let BrokerHeartbeat { broker, epoch, wanted, metadata_offset } = request;
        if let Err(error) = check_broker_epoch(&self.image.brokers, broker, epoch) {
            return ControllerResult::without_records(Err(error));
        }
        let leaderships =
            if self.image.leads(broker) { Leaderships::Some } else { Leaderships::None };
        let registration_offset = MetadataOffset(epoch.0);
        let beat = Heartbeat { wanted, metadata_offset, registration_offset, leaderships };
        let mut state = self.heartbeat_state(broker);
        let awaited: Vec<BrokerHeartbeatState> = match self.rules.shutdown_grant() {
            ShutdownGrant::AllHaveHeard => {
                self.image.brokers.iter().map(|known| self.heartbeat_state(known.id)).collect()
            }
            ShutdownGrant::LeadershipsMoved => Vec::new(),
        };
        let closes_session = self.uses_zookeeper() && wanted == WantedState::FenceAndShutDown;
        let next = if closes_session {
            BrokerControlState::ShutdownNow
        } else {
            heartbeat::next_state(&state, beat, &awaited)
        };
        let change = heartbeat::transition(broker, state.control_state(), next);
        let records = if self.uses_zookeeper() && next == BrokerControlState::ControlledShutdown {
            self.attempt_shutdown(broker)
        } else {
            change.and_then(|change| self.change_broker(change)).unwrap_or_default()
        };
        if next == BrokerControlState::ControlledShutdown {
            let end = MetadataOffset(self.image.offset + records.len() as u32);
            // Only an unfenced broker comes to this state.
            let _ = state.enter_controlled_shutdown(end);
        }
        state.touch(next, metadata_offset);
        self.remember(state);
        ControllerResult { response: Ok(heartbeat::reply(beat, next)), records }
    }

    /// What is remembered of a broker's heartbeats, as its registration stands now.
    fn heartbeat_state(&self, broker: BrokerId) -> BrokerHeartbeatState {
        let remembered = self.heard.heartbeats.iter().find(|state| state.id == broker);
        let mut state = remembered.copied().unwrap_or(BrokerHeartbeatState::registered(broker));
        state.fenced = self.image.brokers.get(broker).is_none_or(|known| known.fenced);
        if state.fenced {
            state.controlled_shutdown_offset = None;
        }
        state
    }

    fn remember(&mut self, state: BrokerHeartbeatState) {
        let heartbeats = &mut Rc::make_mut(&mut self.heard).heartbeats;
        match heartbeats.iter_mut().find(|known| known.id == state.id) {
            Some(known) => *known = state,
            None => heartbeats.push(state),
        }
    }
}
