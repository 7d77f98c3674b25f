//! A described partition as a cluster of the engine, with what is about to be done to it.
//!
//! What becomes of a partition depends on its own registration, on its brokers, on its topic's settings and on how many
//! replicas partition 0 of the topic has. So each partition gets a small cluster of its own, in which others don't matter.

use highwater_engine::command::Node;
use highwater_engine::config::{ClusterConfig, Preload, Timings, TopicConfig};
use highwater_engine::{Command, PartitionId};
use highwater_kafka_text::{DescribedPartition, DescribedTopic};
use highwater_protocol::control::{LastKnownElr, UncleanElection};
use highwater_protocol::{BrokerId, BrokerList, BrokerSet, Generation, LeaderEpoch};

use crate::{Objection, PlannedChange, PlannedMove};

/// The batch that was acknowledged before.
pub(crate) const BEFORE: &str = "before";

/// What a text says of a cluster, and the rules that hold there.
pub(crate) struct Described {
    pub(crate) topics: Vec<DescribedTopic>,
    pub(crate) generation: Generation,
    /// Who leads something or is in sync with somebody who does.
    alive: Vec<u32>,
}

impl Described {
    pub(crate) fn new(topics: Vec<DescribedTopic>, wanted: Option<Generation>) -> Described {
        let led = topics.iter().flat_map(|topic| &topic.partitions).filter(|p| p.leader.is_some());
        let alive = led.flat_map(|partition| partition.isr.iter().chain(&partition.leader));
        let alive = ascending(alive.copied());
        let generation = wanted.unwrap_or_else(|| generation_of(&topics));
        Described { topics, generation, alive }
    }

    /// Everything that is concerned by what somebody is about to do, which is all there is if nothing is planned.
    pub(crate) fn situations(
        &self,
        intent: Option<&PlannedChange>,
    ) -> Result<Vec<Situation>, Objection> {
        let plan = plan_of(intent);
        let of = |planned: &PlannedMove| {
            let topic = self.topics.iter().find(|topic| topic.name == planned.topic);
            topic?.partitions.iter().find(|partition| partition.number == planned.partition)
        };
        if let Some(stranger) = plan.iter().find(|planned| of(planned).is_none()) {
            let (topic, number) = (&stranger.topic, stranger.partition);
            return Err(Objection::NotDescribed(format!("{topic}-{number}")));
        }
        let mut situations = Vec::new();
        for topic in &self.topics {
            situations.extend(self.situations_of(topic, intent)?);
        }
        Ok(situations)
    }

    /// Those of one topic.
    pub(crate) fn situations_of(
        &self,
        topic: &DescribedTopic,
        intent: Option<&PlannedChange>,
    ) -> Result<Vec<Situation>, Objection> {
        let plan = plan_of(intent);
        let target = |number: u32| {
            let mut moves = plan.iter().filter(|planned| planned.topic == topic.name);
            moves.find(|planned| planned.partition == number).map(|found| &*found.replicas)
        };
        let mut situations = Vec::new();
        for partition in &topic.partitions {
            let own = target(partition.number);
            // The replicas of partition 0 decide how long the others keep an ELR.
            let has_elr = partition.elr.as_ref().is_some_and(|elr| !elr.is_empty());
            let is_concerned = match intent {
                Some(PlannedChange::Reassign(_)) => own.is_some() || has_elr && target(0).is_some(),
                Some(PlannedChange::MinInsyncReplicas(_)) | None => true,
            };
            if is_concerned {
                let moves = Moves { own, first: target(0) };
                situations.push(Situation::new(self, (topic, partition), intent, moves)?);
            }
        }
        Ok(situations)
    }
}

fn plan_of(intent: Option<&PlannedChange>) -> &[PlannedMove] {
    match intent {
        Some(PlannedChange::Reassign(plan)) => plan,
        Some(PlannedChange::MinInsyncReplicas(_)) | None => &[],
    }
}

/// Whether every partition has a leader, and in its ISR all the replicas that it has under a plan.
fn is_in_sync(topic: &DescribedTopic, plan: &[PlannedMove]) -> bool {
    topic.partitions.iter().all(|partition| {
        let mut moves = plan.iter().filter(|planned| planned.topic == topic.name);
        let planned = moves.find(|planned| planned.partition == partition.number);
        let replicas = planned.map_or(&partition.replicas, |planned| &planned.replicas);
        partition.leader.is_some() && replicas.iter().all(|id| partition.isr.contains(id))
    })
}

/// ELR came with a column of its own. With ELR on, every topic shows a minimum, which is the cluster's at least.
fn generation_of(topics: &[DescribedTopic]) -> Generation {
    let mut partitions = topics.iter().flat_map(|topic| &topic.partitions);
    let has_column = partitions.all(|partition| partition.elr.is_some());
    let shows_minimum = |topic: &DescribedTopic| {
        topic.configs.is_none() || topic.config("min.insync.replicas").is_some()
    };
    if has_column && topics.iter().all(shows_minimum) {
        Generation::Elr
    } else {
        Generation::Strict
    }
}

/// The replicas that a partition shall have, and those of partition 0 of its topic.
#[derive(Clone, Copy)]
struct Moves<'a> {
    own: Option<&'a [u32]>,
    first: Option<&'a [u32]>,
}

/// A partition as it will be played.
pub struct Situation {
    /// Its name, `orders-1`.
    pub name: String,
    /// The ids that brokers have in the text; their places are those that the engine knows them by.
    pub(crate) ids: Vec<u32>,
    pub(crate) config: ClusterConfig,
    pub(crate) partition: PartitionId,
    pub(crate) leader: Option<BrokerId>,
    pub(crate) replicas: BrokerList,
    pub(crate) isr: BrokerList,
    pub(crate) adding: BrokerList,
    pub(crate) removing: BrokerList,
    pub(crate) elr: BrokerList,
    pub(crate) last_known_elr: LastKnownElr,
    /// Who has every acknowledged record.
    pub(crate) holders: BrokerList,
    /// Whose process is taken to be off.
    pub(crate) down: BrokerList,
    /// Who runs and has not copied everything.
    pub(crate) behind: BrokerList,
    /// Who becomes a replica by the change, and has nothing yet.
    pub(crate) newcomers: BrokerList,
    /// What is about to be done.
    pub(crate) change: Vec<Command>,
    /// Whether every partition of the topic has a leader and all its replicas in the ISR.
    pub(crate) topic_is_in_sync: bool,
    /// Whether that holds right after the change, before anything is copied.
    pub(crate) topic_is_in_sync_after: bool,
}

impl Situation {
    fn new(
        described: &Described,
        (topic, partition): (&DescribedTopic, &DescribedPartition),
        intent: Option<&PlannedChange>,
        moves: Moves<'_>,
    ) -> Result<Situation, Objection> {
        let name = format!("{}-{}", topic.name, partition.number);
        let first = topic.partitions.iter().find(|other| other.number == 0);
        let first = first.filter(|_| partition.number != 0);
        let ids = ids_of(partition, first, moves);
        if usize::from(BrokerId::MAX.0) < ids.len() {
            return Err(Objection::TooManyBrokers(name, ids.len()));
        }
        let list = |wanted: &[u32]| -> BrokerList {
            let places = wanted.iter().filter_map(|id| ids.iter().position(|known| known == id));
            places.map(|place| BrokerId(place as u8)).collect()
        };
        let has_elr = described.generation.has_elr();
        let elr = partition.elr.as_deref().filter(|_| has_elr).unwrap_or_default();
        let last = partition.last_known_elr.filter(|_| has_elr);
        let target = moves.own.unwrap_or_default();
        let newcomers = without(target, &partition.replicas);
        let holders = holders(partition, elr);

        // Whoever is no replica, or not for long, isn't in any ISR for that reason alone.
        let is_new = |id: &u32| !partition.replicas.contains(id) || partition.adding.contains(id);
        let runs =
            |id: &u32| described.alive.contains(id) || partition.leader.is_some() && is_new(id);
        let all = || partition.replicas.iter().chain(elr).chain(target).copied();
        let (up, down): (Vec<u32>, Vec<u32>) = ascending(all()).into_iter().partition(runs);
        let behind = partition.replicas.iter().filter(|id| up.contains(id)).copied();
        let behind: Vec<u32> = behind.collect();

        let place = PartitionId(u16::from(first.is_some()));
        let assignments = first.iter().map(|first| list(&first.replicas));
        let assignments = assignments.chain([list(&holders)]).collect();
        let mut change = Vec::new();
        change.extend(moves.own.map(|target| Command::Reassign(place, list(target))));
        let first_target = moves.first.filter(|_| first.is_some());
        change.extend(first_target.map(|target| Command::Reassign(PartitionId(0), list(target))));
        if let Some(PlannedChange::MinInsyncReplicas(count)) = intent {
            change.push(Command::SetMinInsyncReplicas(PartitionId(0), *count));
        }
        Ok(Situation {
            config: config(described.generation, topic, (assignments, place), ids.len())?,
            partition: place,
            leader: partition.leader.and_then(|leader| list(&[leader]).first().copied()),
            replicas: list(&partition.replicas),
            isr: list(&partition.isr),
            adding: list(&partition.adding),
            removing: list(&partition.removing),
            elr: list(elr),
            last_known_elr: match last.map(u32::try_from) {
                None => LastKnownElr::Empty,
                Some(Err(_)) => LastKnownElr::NoLeader,
                Some(Ok(id)) => LastKnownElr::of(list(&[id]).first().copied()),
            },
            behind: list(&without(&behind, &partition.isr)),
            holders: list(&holders),
            down: list(&down),
            newcomers: list(&newcomers),
            topic_is_in_sync: is_in_sync(topic, &[]),
            topic_is_in_sync_after: is_in_sync(topic, plan_of(intent)),
            name,
            ids,
            change,
        })
    }

    /// Whether the change, or one that is under way, gives replicas to brokers that have nothing yet.
    pub(crate) fn has_copies_to_make(&self) -> bool {
        !self.newcomers.is_empty() || !self.adding.is_empty()
    }

    /// The id that a broker has in the text.
    #[must_use]
    pub fn id(&self, broker: BrokerId) -> u32 {
        self.ids.get(usize::from(broker.0)).copied().unwrap_or_default()
    }

    /// Whether the same would become of both, but for names: a topic may have hundreds of partitions and few that differ.
    pub(crate) fn is_like(&self, other: &Situation) -> bool {
        let (own, others) = (&self.config, &other.config);
        self.replicas == other.replicas
            && self.isr == other.isr
            && self.elr == other.elr
            && self.leader == other.leader
            && self.last_known_elr == other.last_known_elr
            && self.adding == other.adding
            && self.removing == other.removing
            && self.down == other.down
            && self.behind == other.behind
            && self.partition == other.partition
            && self.change == other.change
            && own.generation == others.generation
            && own.brokers == others.brokers
            && own.topics.iter().zip(&others.topics).all(|(own, others)| {
                own.assignments == others.assignments
                    && own.min_insync_replicas == others.min_insync_replicas
                    && own.unclean == others.unclean
            })
    }

    /// The topic's `min.insync.replicas`.
    pub(crate) fn minimum(&self) -> u8 {
        self.config.topics.first().map_or(1, |topic| topic.min_insync_replicas)
    }

    /// Every broker that is a replica, shall be one, or might be elected.
    pub(crate) fn concerned(&self) -> BrokerSet {
        self.replicas.iter().chain(&self.newcomers).chain(&self.elr).copied().collect()
    }

    /// The links over which brokers would copy what they lack.
    pub(crate) fn copying(&self, brokers: &[BrokerId]) -> Vec<(Node, Node)> {
        let mut links = Vec::new();
        for broker in brokers {
            for holder in self.holders.iter().filter(|holder| *holder != broker) {
                let (a, b) = (*broker.min(holder), *broker.max(holder));
                if !links.contains(&(Node::Broker(a), Node::Broker(b))) {
                    links.push((Node::Broker(a), Node::Broker(b)));
                }
            }
        }
        links
    }
}

/// Who has every acknowledged record: the ISR, and whoever left it last. One that is being added has at most a part.
fn holders(partition: &DescribedPartition, elr: &[u32]) -> Vec<u32> {
    let last = partition.last_known_elr.and_then(|last| u32::try_from(last).ok());
    let whole = |id: &&u32| {
        let left_last = elr.contains(id) || last == Some(**id);
        partition.isr.contains(id) || left_last && !partition.adding.contains(id)
    };
    let found: Vec<u32> = partition.replicas.iter().filter(whole).copied().collect();
    // Nothing is known of a partition that has forgotten who led it: then all replicas have everything.
    if found.is_empty() { without(&partition.replicas, &partition.adding) } else { found }
}

/// Each id once, in order. There are few, and a general sort or a tree is more than `before.html` should have to load.
pub(crate) fn ascending(ids: impl Iterator<Item = u32>) -> Vec<u32> {
    let mut all: Vec<u32> = Vec::new();
    for id in ids {
        let place = all.iter().position(|known| id <= *known).unwrap_or(all.len());
        if all.get(place) != Some(&id) {
            all.insert(place, id);
        }
    }
    all
}

fn without(list: &[u32], gone: &[u32]) -> Vec<u32> {
    list.iter().filter(|id| !gone.contains(id)).copied().collect()
}

/// Every broker that has to do with a partition, ascending, as the engine wants them.
fn ids_of(
    partition: &DescribedPartition,
    first: Option<&DescribedPartition>,
    moves: Moves<'_>,
) -> Vec<u32> {
    let last = partition.last_known_elr.and_then(|last| u32::try_from(last).ok());
    let lists = [
        &*partition.replicas,
        partition.elr.as_deref().unwrap_or_default(),
        first.map_or(&[], |first| &*first.replicas),
        moves.own.unwrap_or_default(),
        moves.first.unwrap_or_default(),
    ];
    ascending(lists.into_iter().flatten().copied().chain(last))
}

fn config(
    generation: Generation,
    topic: &DescribedTopic,
    (assignments, partition): (Vec<BrokerList>, PartitionId),
    brokers: usize,
) -> Result<ClusterConfig, Objection> {
    let minimum = topic.config("min.insync.replicas").unwrap_or("1");
    let min_insync_replicas = minimum.parse().ok().filter(|count| 0 < *count);
    let unclean = match topic.config("unclean.leader.election.enable") {
        Some("true") => UncleanElection::Enabled,
        _ => UncleanElection::Disabled,
    };
    Ok(ClusterConfig {
        generation,
        brokers: (0..brokers as u8).map(BrokerId).collect(),
        topics: vec![TopicConfig {
            name: topic.name.as_str().into(),
            assignments,
            min_insync_replicas: min_insync_replicas
                .ok_or_else(|| Objection::BadMinimum(topic.name.clone(), minimum.to_owned()))?,
            unclean: Some(unclean),
            retention: Default::default(),
            compaction_lag: Default::default(),
        }],
        preloads: vec![Preload {
            partition,
            name: BEFORE.into(),
            count: 3,
            epoch: LeaderEpoch::default(),
        }],
        timings: Timings::defaults(),
        fetch_records_max: 1_000,
        placement_seed: 0,
        controllers: Default::default(),
        group: Default::default(),
    })
}
