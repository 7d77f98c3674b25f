//! The controller: Kafka's requests and the passing of time go in, typed answers and metadata records come out.
//!
//! There is one, whoever drives it: a cluster in time, a search over all that can happen, the vectors taken from
//! Kafka's tests. What it decides is in the rules of [`crate::control`]; here are the state that they are asked about
//! and the order in which they are. A request changes no metadata: it returns the records that would, and
//! once the controller is active, [`Controller::apply`] is the only way in which they do. Brokers learn by the same records.
//!
//! Generations that meet in ZooKeeper have the same controller with other capabilities ([`ControllerRules`]).
//!
//! It has no clock, sends nothing and draws no random number of its own. Source: `QuorumController` with its managers;
//! `KafkaController` before KRaft.
//!
//! ```
//! use highwater_protocol::control::session::SessionState;
//! use highwater_protocol::control::{ControllerRules, IncarnationId, RegisterBroker};
//! use highwater_protocol::controller::{Controller, Registration};
//! use highwater_protocol::{BrokerId, Generation};
//!
//! let mut controller = Controller::new(ControllerRules::of(Generation::Elr));
//! let request = RegisterBroker::of_process(BrokerId(0), IncarnationId(0), None);
//! let result = controller.register_broker(&request, SessionState::Expired);
//! assert!(matches!(result.response, Ok(Registration::NewProcess { .. })));
//!
//! // Nothing has changed so far: the records do that.
//! assert_eq!(controller.image().offset, 0);
//! result.records.iter().for_each(|record| controller.apply(record));
//! assert!(controller.image().brokers.get(BrokerId(0)).is_some_and(|broker| broker.fenced));
//! ```

mod brokers;
mod eligibility;
mod features;
mod image;
mod partitions;
mod records;
mod topics;
mod zookeeper_reassignment;
mod zookeeper_shutdown;

use std::rc::Rc;

pub use brokers::{BrokerHeartbeat, Registration};
pub use image::{MetadataImage, TopicImage};
pub use partitions::{NameLookup, NamedPartition, TaskPause};
pub use records::{MetadataRecord, RegistrationChange, TopicConfigValue};
pub use zookeeper_shutdown::{SHUTDOWN_ATTEMPTS, SHUTDOWN_RETRY_BACKOFF};

use crate::control::configs::{DEFAULT_MIN_ISR, elr_safety_records};
use crate::control::heartbeat::BrokerHeartbeatState;
use crate::control::session::Sessions;
use crate::control::{
    ControllerRules, ElrFeature, PartitionContext, PartitionRegistration, ReassignmentCompletion,
};
use crate::ids::PartitionId;
use crate::lag::Millis;
use crate::version::KafkaVersion;

/// The active controller.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Controller {
    /// The rules in force.
    pub rules: ControllerRules,
    image: Rc<MetadataImage>,
    /// What no record tells. It is apart and shared between copies, since a search copies controllers that hear nobody.
    heard: Rc<Heard>,
    eligibility: eligibility::Eligibilities,
    /// Whether it treats `unclean.leader.election.enable` as false.
    ignores_unclean_setting: bool,
    reassigns_in_steps: bool,
    reassigns_to_live_brokers: bool,
    places_on_live_brokers: bool,
}

/// What a controller knows of brokers by their heartbeats.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct Heard {
    /// When it last heard each of them.
    sessions: Sessions,
    /// What it remembers of heartbeats.
    heartbeats: Vec<BrokerHeartbeatState>,
}

/// What a request comes to. Source: `ControllerResult`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ControllerResult<T> {
    /// What the sender is told.
    pub response: T,
    /// What is written to the metadata log, in order.
    pub records: Vec<MetadataRecord>,
}

impl<T> ControllerResult<T> {
    fn without_records(response: T) -> ControllerResult<T> {
        ControllerResult { response, records: Vec::new() }
    }
}

impl Controller {
    /// A controller whose log is empty.
    #[must_use]
    pub fn new(rules: ControllerRules) -> Controller {
        Controller::with_image(rules, Rc::default())
    }

    /// A controller that has just become active with this metadata: it has heard nobody yet.
    #[must_use]
    pub fn with_image(rules: ControllerRules, image: Rc<MetadataImage>) -> Controller {
        Controller {
            rules,
            image,
            heard: Rc::default(),
            eligibility: None,
            ignores_unclean_setting: false,
            reassigns_in_steps: false,
            reassigns_to_live_brokers: false,
            places_on_live_brokers: false,
        }
    }

    /// The same for a version of Kafka.
    #[doc(hidden)]
    #[must_use]
    pub fn of_version(kafka: KafkaVersion, image: Rc<MetadataImage>) -> Controller {
        let ignores_unclean_setting = !kafka.supports_unclean_setting();
        Controller {
            ignores_unclean_setting,
            reassigns_in_steps: kafka.reassigns_in_steps(),
            reassigns_to_live_brokers: kafka.reassigns_to_live_brokers(),
            places_on_live_brokers: kafka.places_on_live_brokers(),
            ..Controller::with_image(ControllerRules::of(kafka), image)
        }
    }

    /// The same controller with other metadata.
    #[must_use]
    pub fn knowing(&self, image: Rc<MetadataImage>) -> Controller {
        Controller { image, ..self.clone() }
    }

    /// Begins its work at `now`: every broker in use gets a whole session from here on, and where the cluster has ELR,
    /// the minimum ISR is one for all (`maybeGenerateElrSafetyRecords`, KIP-966). That belongs to what was before, so no
    /// record tells of it.
    #[must_use]
    pub fn activated(mut self, now: Millis) -> Controller {
        let brokers = self.image.brokers.iter();
        let unfenced = brokers.filter(|broker| !broker.fenced).map(|known| (known.id, known.epoch));
        let sessions = Sessions::after_failover(unfenced, now);
        self.heard = Rc::new(Heard { sessions, heartbeats: Vec::new() });
        if self.rules.elr == ElrFeature::On {
            let stored = self.image.cluster_min_insync_replicas.map(u32::from);
            let safety = elr_safety_records(stored, DEFAULT_MIN_ISR, &[]);
            if let Some(value) = safety.set_cluster {
                let image = Rc::make_mut(&mut self.image);
                image.cluster_min_insync_replicas = Some(value as u8);
            }
        }
        self
    }

    /// The metadata up to the last record.
    #[must_use]
    pub fn image(&self) -> &Rc<MetadataImage> {
        &self.image
    }

    /// A partition, if it exists.
    #[inline]
    #[must_use]
    pub fn partition(&self, id: PartitionId) -> Option<&PartitionRegistration> {
        self.image.partition(id)
    }

    /// Applies a record, its own or, on a controller that only follows, another's.
    pub fn apply(&mut self, record: &MetadataRecord) {
        self.track_eligibility(record);
        if let MetadataRecord::FeatureLevels(kafka) = record {
            self.rules = ControllerRules::of(*kafka);
        }
        Rc::make_mut(&mut self.image).apply(record);
    }

    /// What the rules are told about a partition beside its registration.
    #[must_use]
    pub fn context(&self, id: PartitionId) -> PartitionContext {
        use crate::control::UncleanElection::Disabled;
        let remaining = self.remaining_leader(id).into_iter().collect();
        let mut rules = self.rules;
        if self.reassigns_in_steps {
            rules.completion = ReassignmentCompletion::InSeparateSteps;
        }
        PartitionContext {
            rules,
            min_isr: self.image.effective_min_isr(id),
            acceptable: self.image.brokers.active().union(remaining).minus(self.ineligible(id)),
            unclean: self
                .image
                .topic_of(id)
                .filter(|_| !self.ignores_unclean_setting && self.recovery_strategy(id).is_none())
                .map_or(Disabled, |(_, topic)| topic.unclean),
        }
    }
}
