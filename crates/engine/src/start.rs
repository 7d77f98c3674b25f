//! How a cluster begins: everything is registered, every log holds its preload, every follower's
//! fetch is parked at its leader.

use std::fmt;
use std::rc::Rc;

use highwater_protocol::KafkaVersion;
use highwater_protocol::control::election::{UNCLEAN_TASK_PERIOD, preferred_task_period};
use highwater_protocol::control::{BrokerRegistration, PartitionRegistration, UncleanElection};
use highwater_protocol::controller::{Controller, MetadataImage, MetadataRecord, TopicImage};
use highwater_protocol::lag::{FetchTimes, Membership};
use highwater_protocol::log::Entry;
use highwater_protocol::produce::Acks;
use highwater_protocol::recovery::LogDir;
use highwater_protocol::replica::{PartitionMetadata, Replica};
use highwater_protocol::{BrokerEpoch, BrokerId, BrokerList, BrokerSet, RecordId};

use crate::agenda::Agenda;
use crate::broker::{Broker, Disk, IsrRequests, Process};
use crate::checks::Checks;
use crate::client::reader::ConsumerClient;
use crate::client::{ClientMetadata, Producer};
use crate::clock::RunTime;
use crate::cluster::{Cluster, Handling};
use crate::command::Node;
use crate::config::{ClusterConfig, PartitionId, TopicConfig};
use crate::controller::ControllerNode;
use crate::counters::BrokerCounters;
use crate::effects::{ControllerTimer, Effects, Timer};
use crate::host::Hosts;
use crate::ledger::{Append, Ledger, ProduceOutcome, RECORDS_MAX};
use crate::network::Network;
use crate::quorum::ControllerQuorum;
use crate::table::{SmallMap, SmallSet};

/// Why a cluster can't be started so.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ConfigError {
    /// There is no broker, or an id occurs twice or is above 31, or ids don't ascend.
    Brokers,
    /// There are more partitions than numbers for them.
    Partitions,
    /// A partition has no replica, one twice, or one that is not a broker.
    Assignment(PartitionId),
    /// A preload names a partition that isn't there or a name that is taken, or is one record too many.
    Preload(usize),
    /// `min.insync.replicas` is 0.
    MinInsyncReplicas,
}

impl std::error::Error for ConfigError {}

impl fmt::Display for ConfigError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ConfigError::Brokers => f.write_str("broker ids must ascend and be at most 31"),
            ConfigError::Partitions => f.write_str("a cluster has at most 65535 partitions"),
            ConfigError::Assignment(id) => {
                write!(f, "the replicas of partition {} must be distinct brokers", id.0)
            }
            ConfigError::Preload(index) => write!(f, "preload {index} does not fit"),
            ConfigError::MinInsyncReplicas => f.write_str("min.insync.replicas is at least 1"),
        }
    }
}

impl Cluster {
    /// A cluster at rest, at time 0.
    ///
    /// # Errors
    /// A [`ConfigError`] that says what does not fit.
    pub fn start(config: ClusterConfig) -> Result<Cluster, ConfigError> {
        validate(&config, config.creates_topics)?;
        let kafka = config.kafka_with_clients();
        let controller = first_controller(&config, kafka);
        let image = Rc::clone(controller.image());
        let brokers = config.brokers.iter().map(|id| first_broker(*id, &image)).collect();
        let controller = ControllerNode::new(controller, config.placement_seed);
        let producer = Producer::new(ClientMetadata::of(&image), config.client);
        let everybody = config.brokers.iter().copied().collect();
        let initial_limits = config.capacity.limits.clone();
        let hosts = Hosts { log_dirs: config.log_dirs, initial_limits, ..Hosts::default() };
        let mut cluster = Cluster {
            config: Rc::new(config),
            kafka,
            now: 0,
            brokers,
            controller,
            quorum: ControllerQuorum::default(),
            producer,
            transaction_coordinator: Default::default(),
            reader: ConsumerClient::default(),
            network: Network { listening: everybody, informed: everybody, ..Network::default() },
            agenda: Agenda::new(),
            hosts,
            backlog: Default::default(),
            unread: Vec::new(),
            recoveries: Default::default(),
            refinement: Default::default(),
            ledger: Ledger::default(),
            checks: Checks::default(),
            events: (0, 0),
            effects: Effects::default(),
            buffers: Default::default(),
            group: Default::default(),
            retiring: Default::default(),
            omits_fetch_events: Default::default(),
        };
        cluster.fill_logs();
        cluster.take_roles(&image);
        cluster.tier_preloads();
        cluster.park_fetches();
        cluster.seat_voters();
        cluster.seat_group();
        // The group's first fetches are on their way, and are limited like later ones.
        if cluster.has_sizes() && !cluster.members().is_empty() {
            cluster.share_bandwidth();
        }
        Ok(cluster)
    }

    fn fill_logs(&mut self) {
        let config = Rc::clone(&self.config);
        let rule = self.kafka.assign_rule();
        for preload in &config.preloads {
            let id = preload.partition;
            let batch = self.ledger.open(preload.name.clone(), preload.count, id, Acks::All);
            let first = self.ledger.batch(batch).first;
            let replicas = self.registration(id).map(|r| r.replicas.clone()).unwrap_or_default();
            if let Some(&bytes) = self.config().capacity.preloads.get(&preload.name) {
                let period = self.config().capacity.preload_periods.get(&preload.name);
                let oldest = RunTime::START - period.copied().unwrap_or(0);
                self.ledger.sizes.push(first, preload.count, bytes, oldest..RunTime::START);
                self.hosts.storage.has_old_records |= oldest < RunTime::START;
                for broker in &replicas {
                    self.hosts.storage.log_mut(*broker, id).stored += bytes;
                }
            }
            let mut append = None;
            for broker in &replicas {
                let home = self.broker_mut(*broker);
                let Some(replica) = home.and_then(|home| home.replica_mut(id)) else { continue };
                let start = replica.log.end();
                for place in 0..preload.count {
                    let record = RecordId(first.0 + place);
                    replica.log.append(Entry { epoch: preload.epoch, record }, rule);
                }
                replica.log.flush();
                let end = replica.log.end();
                replica.log.set_high_watermark(end);
                let epoch = preload.epoch;
                append.get_or_insert(Append { broker: *broker, first: start, epoch, at: 0 });
            }
            let entry = self.ledger.batch_mut(batch);
            entry.outcome = ProduceOutcome::Acked(0);
            entry.acked_append = append;
            append.into_iter().for_each(|append| self.ledger.note_append(batch, append));
        }
        self.brokers.iter_mut().for_each(Broker::checkpoint);
        for id in self.partitions() {
            let leader = self.registration(id).and_then(|known| known.leader);
            let replica = leader.and_then(|leader| self.replica(leader, id));
            let log = replica.map(|replica| replica.log.clone()).unwrap_or_default();
            self.checks.note_exposed(id, log.end());
            self.ledger.note_committed(id, &log, log.end(), 0);
        }
    }

    fn take_roles(&mut self, image: &MetadataImage) {
        let (now, kafka) = (self.wall_clock(), self.kafka());
        let times = FetchTimes::for_new_leader(Membership::InSync, now);
        for (id, registration) in image.existing() {
            let metadata = PartitionMetadata::of(registration);
            for broker in &registration.replicas {
                self.hosts.place(*broker, id);
                let Some(home) = self.broker_mut(*broker) else { continue };
                if let Some(replica) = home.replica_mut(id) {
                    replica.apply(metadata, kafka);
                }
                if registration.leader == Some(*broker) {
                    for other in registration.replicas.iter().filter(|other| *other != broker) {
                        home.fetch_times.insert((id, *other), times);
                    }
                }
            }
        }
    }

    /// Lets every follower fetch once, without the network between, and starts the timers.
    fn park_fetches(&mut self) {
        let mut unseen = Vec::new();
        let ids: Vec<BrokerId> = self.config.brokers.clone();
        // Followers of 0.11 to 2.6 ask for an epoch first: each message is handed over at once.
        for id in &ids {
            let (mut turn, mut nodes) = self.turn(Node::Broker(*id));
            if let Some(broker) = nodes.broker(*id) {
                broker.pump_all(&mut turn);
            }
            self.settle(&mut Handling::of(None, &mut unseen));
        }
        while let Some(message) = self.network.take_first() {
            self.deliver(message, &mut Handling::of(None, &mut unseen));
        }
        for id in ids {
            let (mut turn, mut nodes) = self.turn(Node::Broker(id));
            if let Some(broker) = nodes.broker(id) {
                broker.start_timers(&mut turn);
            }
        }
        if self.kafka.has_unclean_task() {
            self.effects
                .timer(UNCLEAN_TASK_PERIOD, Timer::Controller(ControllerTimer::UncleanTask));
        }
        let rebalances = self.config().auto_leader_rebalance && self.kafka.has_preferred_task();
        if let Some(period) = preferred_task_period(rebalances) {
            self.effects.timer(period, Timer::Controller(ControllerTimer::PreferredTask));
        }
        if self.config.saves_steps() {
            self.schedule_parked_fetches();
        }
        self.settle(&mut Handling::of(None, &mut unseen));
        self.agenda.forget_the_past();
        for broker in &mut self.brokers {
            let follows = broker.replicas.iter().filter(|(_, r)| r.following().is_some());
            broker.settled = follows.map(|(partition, _)| *partition).collect();
        }
        self.events = (0, 0);
    }
}

fn validate(config: &ClusterConfig, creates_topics: bool) -> Result<(), ConfigError> {
    let ascending = config.brokers.windows(2).all(|pair| pair[0] < pair[1]);
    let in_range = config.brokers.iter().all(|id| *id <= BrokerId::MAX);
    if config.brokers.is_empty() || !ascending || !in_range {
        return Err(ConfigError::Brokers);
    }
    // A partition has a number of 16 bits, and so has the end of a range of them.
    if usize::from(u16::MAX) < config.partition_count() {
        return Err(ConfigError::Partitions);
    }
    let mut index = 0;
    for topic in &config.topics {
        if topic.min_insync_replicas == 0 {
            return Err(ConfigError::MinInsyncReplicas);
        }
        for (number, replicas) in topic.assignments.iter().enumerate() {
            let known = replicas.iter().all(|id| config.brokers.contains(id));
            let distinct: BrokerSet = replicas.iter().copied().collect();
            let is_room = replicas.is_empty() && (0 < number || creates_topics && 0 < index);
            let follows_room = 0 < number && topic.assignments[number - 1].is_empty();
            let is_whole = !replicas.is_empty() && !follows_room;
            if !(is_room || is_whole) || !known || distinct.len() != replicas.len() {
                return Err(ConfigError::Assignment(PartitionId(index)));
            }
            index += 1;
        }
    }
    let mut records = 0;
    for (number, preload) in config.preloads.iter().enumerate() {
        let taken = config.preloads[..number].iter().any(|other| other.name == preload.name);
        let exists = config.partition(preload.partition).is_some_and(|(topic, number)| {
            topic.assignments.get(number).is_some_and(|replicas| !replicas.is_empty())
        });
        records = preload.count.saturating_add(records);
        if !exists || taken || preload.count == 0 || RECORDS_MAX < records {
            return Err(ConfigError::Preload(number));
        }
    }
    Ok(())
}

/// A controller with everybody registered and every partition created, as many records long.
fn first_controller(config: &ClusterConfig, kafka: KafkaVersion) -> Controller {
    let topic = |topic: &TopicConfig| TopicImage {
        slots: topic.assignments.len() as u16,
        min_insync_replicas: Some(topic.min_insync_replicas)
            .filter(|min| !config.inherits_min_isr(&topic.name, *min)),
        unclean: topic.unclean.unwrap_or(if kafka.unclean_election_default() {
            UncleanElection::Enabled
        } else {
            UncleanElection::Disabled
        }),
    };
    let nothing = Rc::new(PartitionRegistration::new(BrokerList::new(), BrokerList::new()));
    let image = MetadataImage {
        topics: config.topics.iter().map(topic).collect(),
        partitions: vec![nothing; config.partition_count()],
        cluster_min_insync_replicas: Some(config.min_insync_replicas),
        ..MetadataImage::default()
    };
    let mut controller = Controller::of_version(kafka, Rc::new(image));
    for (index, id) in config.brokers.iter().enumerate() {
        let epoch = BrokerEpoch(index as u32 + 1);
        let rack = config.rack_of_broker(*id);
        let registration = BrokerRegistration { rack, ..BrokerRegistration::active(*id, epoch) };
        controller.apply(&MetadataRecord::RegisterBroker(registration));
    }
    let assignments = config.topics.iter().flat_map(|topic| &topic.assignments);
    let lacks_offsets_topic = config.offsets_topic_shortage(kafka, config.brokers.len()).is_some();
    for (partition, replicas) in (0..).map(PartitionId).zip(assignments) {
        if lacks_offsets_topic && config.is_internal(partition) {
            continue;
        }
        let mut registration = PartitionRegistration::new(replicas.clone(), replicas.clone());
        let preloads = config.preloads.iter().filter(|preload| preload.partition == partition);
        registration.leader_epoch = preloads.map(|p| p.epoch).max().unwrap_or_default();
        controller.apply(&MetadataRecord::Partition { partition, registration });
    }
    controller.activated(0)
}

pub(crate) fn first_broker(id: BrokerId, image: &Rc<MetadataImage>) -> Broker {
    let own = image.existing().filter(|(_, known)| known.replicas.contains(&id));
    Broker {
        id,
        process: Process::Running,
        epoch: image.brokers.get(id).map(|registration| registration.epoch),
        image: Rc::clone(image),
        replicas: own.map(|(partition, _)| (partition, Rc::new(Replica::new(id)))).collect(),
        fetch_times: SmallMap::new(),
        fetchers: SmallMap::new(),
        delayed: SmallMap::new(),
        settled: SmallSet::default(),
        parked: Vec::new(),
        parked_consumers: Vec::new(),
        delayed_produce: Vec::new(),
        isr_requests: IsrRequests::default(),
        lag: SmallMap::new(),
        producers: SmallMap::new(),
        held: SmallMap::new(),
        stable: SmallMap::new(),
        counters: BrokerCounters::default(),
        disk: Disk {
            high_watermarks: SmallMap::new(),
            cleaned: Default::default(),
            log_dir: LogDir::Unmarked,
        },
        slow: 0,
        starts_again: false,
        starts_fresh: false,
        incarnation: 0,
    }
}
