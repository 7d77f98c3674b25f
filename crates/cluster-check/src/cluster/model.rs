//! The cluster that a paste and the options describe: its topics, and the state and rack of each broker.

mod brokers;
pub(super) mod contradictions;
mod disks;
pub(super) mod facts;
mod outdated;
mod racks;
mod reliability;
mod silent_brokers;
pub(super) mod throttles;
mod typed;
mod undescribed;
mod volumes;

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use highwater_cluster_input::described::Limit;
use highwater_cluster_input::paste::inventory::{
    BrokerSettings, Inventory, QuorumState, ReleaseFacts, Volume,
};
use highwater_cluster_input::paste::{Doubt, MAX_PARTITIONS, MIN_ISR, Paste, PastedTopic, UNCLEAN};
use highwater_cluster_input::{DescribedPartition, DescriptionError, Wanted};
use highwater_protocol::KafkaVersion;
use highwater_protocol::control::configs::DEFAULT_MIN_ISR;
use highwater_protocol::sorting::SharedSort;

use super::elr_minimum::MinimumAtRisk;
use super::inherited::{Inherited, own_settings};
use super::load::Load;
use super::possibilities::Settings;
use super::versions::is_elr_preview;
use super::{BrokerState, Options};
use crate::objection::{MAX_CLUSTER_SIZE, Objection};
use crate::shape::{Layout, MAX_BROKERS, Size, intersection, slots_where};
pub(super) use brokers::Node;

/// The replication factor of a topic of which only settings are known.
const ASSUMED_REPLICAS: u32 = 3;

#[derive(Default)]
pub(super) struct Model {
    /// For the report's account of what was read and skipped. Its topics and its inventory have been taken out.
    pub(super) paste: Paste,
    pub(super) inventory: Inventory,
    pub(super) quorum: QuorumState,
    pub(super) release: ReleaseFacts,
    pub(super) settings: BrokerSettings,
    /// Why the input supports no all-clear.
    pub(super) doubts: BTreeSet<Doubt>,
    /// The number and the text of the first line that shows an error or an omission.
    pub(super) gap: Option<(usize, String)>,
    announced_topics: usize,
    pub(super) has_server_log: bool,
    /// Whether a source would show the racks if there were any.
    pub(super) lists_racks: bool,
    /// The nodes that a tool could not reach.
    pub(super) unreachable: BTreeSet<u32>,
    /// The racks of separate controllers, and of the brokers that only a definition of the cluster has.
    configured_racks: BTreeMap<u32, Rc<str>>,
    /// What a definition of the cluster gives each broker and controller.
    volumes: BTreeMap<u32, Vec<Volume>>,
    pub(super) load: Load,
    pub(super) topics: Vec<Topic>,
    /// The partitions that are named but not described, each with the brokers that are known to have its log.
    undescribed: BTreeMap<(String, u32), BTreeSet<u32>>,
    pub(super) brokers: BTreeMap<u32, Node>,
    /// Whether a broker that the input does not mention is known not to run.
    pub(super) lists_all_brokers: bool,
    pub(super) disks: BTreeMap<u32, disks::Disks>,
    /// Each broker with an entry of its `cordoned.log.dirs`.
    cordons: Vec<(u32, String)>,
    pub(super) throttles: throttles::Throttles,
    pub(super) contradictions: Vec<contradictions::Contradiction>,
    pub(super) observers: BTreeSet<u32>,
    /// The brokers with a setting, as `name=value`, that may apply instead of what is shown for some topic.
    pub(super) differing: BTreeMap<String, BTreeSet<u32>>,
    /// Whether a topic's minimum is known only for some brokers, and is assumed for the others.
    pub(super) assumes_agreement: bool,
    /// Whether a node that is not a broker can be the KRaft controller.
    pub(super) has_separate_controllers: bool,
    pub(super) minimum_at_risk: Option<MinimumAtRisk>,
}

pub(super) struct Topic {
    pub(super) name: String,
    /// By number.
    pub(super) partitions: Vec<DescribedPartition>,
    pub(super) settings: Rc<Settings>,
    pub(super) coverage: Coverage,
    pub(super) has_observers: bool,
    pub(super) overrides_min_isr: bool,
    lists_configs: bool,
    is_compacted: bool,
    replication_factor: Option<u32>,
}

/// How much of a topic the input has.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Coverage {
    Whole,
    Partial {
        missing: usize,
        of: usize,
    },
    NoHeader,
    /// Here and below, healthy partitions on unnamed brokers are assumed.
    HeaderOnly,
    Manifest,
    SettingsOnly,
}

pub(super) fn too_large(limit: Limit) -> Objection {
    Objection::Description(DescriptionError {
        line: 1,
        found: String::new(),
        wanted: Wanted::Within(limit),
    })
}

fn healthy(number: u32, replicas: Vec<u32>) -> DescribedPartition {
    DescribedPartition {
        number,
        leader: replicas.first().copied(),
        isr: replicas.clone(),
        replicas,
        ..DescribedPartition::default()
    }
}

impl Model {
    /// The inventory has the typed options already.
    pub(super) fn new(
        mut paste: Paste,
        options: &Options,
        versions: &[KafkaVersion],
    ) -> Result<Model, Objection> {
        let (mut topics, inventory) =
            (std::mem::take(&mut paste.topics), std::mem::take(&mut paste.inventory));
        let size = |topic: &PastedTopic| match topic.described.partitions.len() {
            0 => u64::from(topic.partition_count.unwrap_or(1)),
            listed => listed as u64,
        };
        if topics.iter().map(size).sum::<u64>() > MAX_PARTITIONS as u64 {
            return Err(too_large(Limit::Partitions));
        }
        let (quorum, release) = (inventory.quorum(), inventory.release());
        let mut model = Model { paste, inventory, quorum, release, ..Model::default() };
        for topic in &mut topics {
            model.observers.extend(topic.observers.iter().map(|(_, id)| id));
            for partition in &mut topic.described.partitions {
                let DescribedPartition { number, replicas, isr, .. } = partition;
                replicas.retain(|id| {
                    isr.is_empty() || isr.contains(id) || !topic.observers.contains(&(*number, *id))
                });
                model.count(partition);
            }
        }
        let named = options.down.iter().chain(&options.restart).chain(&options.replace);
        model.set_states(named.copied());
        model.mark_silent_brokers();
        model.set_racks();
        if model.brokers.len() > MAX_CLUSTER_SIZE {
            return Err(too_large(Limit::Brokers));
        }
        let voters = model.voters();
        let is_separate = |id: &u32| voters.contains(id) && !model.brokers.contains_key(id);
        model.settings = model.inventory.settings(|id, name| {
            model.brokers.contains_key(&id) || name == UNCLEAN && is_separate(&id)
        });
        let is_typed_separate = voters.is_empty() && model.quorum.typed_voters.is_some();
        model.has_separate_controllers = versions.iter().any(|kafka| !kafka.uses_zookeeper())
            && (voters.iter().any(is_separate) || is_typed_separate);
        let is_preview = is_elr_preview(&model.release, versions);
        if is_preview || versions.iter().any(|kafka| !kafka.uses_zookeeper() && !kafka.has_elr()) {
            model.minimum_at_risk =
                MinimumAtRisk::find(&model.inventory, &topics, &model.ids(|_| true), &voters);
        }
        if let Some(minimum) = model.minimum_at_risk.as_ref().filter(|_| is_preview) {
            minimum.lower(&mut topics);
        }
        model.find_outdated(&topics, options);
        let running = model.ids(Node::is_running);
        let [min_isr, unclean] =
            [MIN_ISR, UNCLEAN].map(|name| Inherited::new(name, &model.settings, &running));
        let unclean = match model.has_separate_controllers {
            true => unclean.decided_by_controller(|id| model.brokers.contains_key(&id)),
            false => unclean,
        };
        let inherited = [min_isr, unclean];
        for mut topic in topics {
            if options.min_isr.is_none() {
                inherited[0].imply_default(&mut topic, &DEFAULT_MIN_ISR.to_string());
            }
            model.assumes_agreement |= inherited[0].is_assumed_for(&topic);
            for setting in &inherited {
                for value in setting.other_values(&topic) {
                    let entry = model.differing.entry(format!("{}={value}", setting.name));
                    entry.or_insert_with(|| setting.brokers[value].clone());
                }
            }
            let topic = model.topic(topic, &inherited, options)?;
            model.topics.push(topic);
        }
        model.find_undescribed();
        model.read_inventory(versions);
        model.doubt_completeness(options);
        model.contradictions.extend(model.against_options(options));
        Ok(model)
    }

    fn topic(
        &self,
        pasted: PastedTopic,
        inherited: &[Inherited; 2],
        options: &Options,
    ) -> Result<Topic, Objection> {
        let replication_factor = pasted.replication_factor.filter(|count| *count > 0);
        let listed = &pasted.described.partitions;
        let replicas = listed
            .iter()
            .map(|partition| {
                partition.replicas.len() - partition.adding.len().min(partition.replicas.len())
            })
            .max();
        let replicas = replicas.unwrap_or(replication_factor.unwrap_or(ASSUMED_REPLICAS) as usize);
        if replicas > MAX_BROKERS {
            return Err(Objection::TooManyBrokers(pasted.described.name, replicas));
        }
        // A topic with one replica can inherit the minimum that is meant for larger ones.
        let max_min_isr = replicas.max(self.brokers.len().clamp(1, 2)) as u8;
        let settings =
            Rc::new(Settings::of(&pasted, &self.settings, inherited, options, max_min_isr)?);
        let is_compacted = pasted.described.name.starts_with("__")
            || own_settings(&pasted)
                .any(|(name, value)| name == "cleanup.policy" && value.contains("compact"));
        let mut partitions = pasted.described.partitions;
        partitions.sort_shared_by_key(|partition| partition.number);
        let coverage = match (partitions.last(), pasted.partition_count) {
            (None, _) if replication_factor.is_none() => Coverage::SettingsOnly,
            (None, _) if pasted.is_manifest => Coverage::Manifest,
            (None, _) => Coverage::HeaderOnly,
            (Some(_), None) => Coverage::NoHeader,
            (Some(last), Some(count)) => match count.max(last.number.saturating_add(1)) as usize {
                of if of > partitions.len() => {
                    Coverage::Partial { missing: of - partitions.len(), of }
                }
                _ => Coverage::Whole,
            },
        };
        if partitions.is_empty() {
            let numbers = 0..pasted.partition_count.unwrap_or(1).max(1);
            partitions
                .extend(numbers.map(|number| healthy(number, (0..replicas as u32).collect())));
        }
        Ok(Topic {
            name: pasted.described.name,
            partitions,
            settings,
            coverage,
            overrides_min_isr: pasted.overrides.contains(MIN_ISR),
            lists_configs: pasted.lists_configs,
            is_compacted,
            has_observers: !pasted.observers.is_empty(),
            replication_factor,
        })
    }

    /// The voters that the quorum lists, or else the typed ones. Of static lists that differ, the shortest with a broker in it counts.
    pub(super) fn voters(&self) -> BTreeSet<u32> {
        let QuorumState { voters, typed_voters, configured_voters, .. } = &self.quorum;
        let has_broker = |ids: &BTreeSet<u32>| ids.iter().any(|id| self.brokers.contains_key(id));
        let fewest = configured_voters.iter().min_by_key(|ids| (!has_broker(ids), ids.len()));
        let mut sources = [Some(voters), typed_voters.as_ref(), fewest].into_iter().flatten();
        sources.find(|ids| !ids.is_empty()).cloned().unwrap_or_default()
    }

    /// The partitions whose state was read, each after the index of its topic.
    pub(super) fn partitions(&self) -> impl Iterator<Item = (usize, &DescribedPartition)> {
        let topics = self.topics.iter().enumerate().filter(|(_, topic)| topic.has_state());
        topics.flat_map(|(index, topic)| {
            topic.partitions.iter().map(move |partition| (index, partition))
        })
    }

    /// Marks the brokers of a layout that don't run.
    pub(super) fn mark_down(&self, layout: &mut Layout, ids: &[u32]) {
        let absent = if layout.leader.is_some() { BrokerState::Up } else { BrokerState::Down };
        let with = |state| {
            slots_where(ids, |id| self.brokers.get(&id).map_or(absent, |node| node.state) == state)
        };
        let down = with(BrokerState::Down);
        layout.down = match layout.leader {
            Some(_) => down.minus(layout.isr),
            // An eligible replica that doesn't lead is offline even if its broker runs, as after a disk failure.
            None => down.union(layout.isr).union(intersection(layout.elr, layout.replicas)),
        };
        layout.stopped = down.union(with(BrokerState::TakenDown)).minus(layout.down);
        layout.down_in_isr = down.minus(layout.down);
    }
}

impl Topic {
    /// Whether its partitions were read, not assumed.
    pub(super) fn has_state(&self) -> bool {
        matches!(self.coverage, Coverage::Whole | Coverage::Partial { .. } | Coverage::NoHeader)
    }

    pub(super) fn partition(&self, number: u32) -> Option<&DescribedPartition> {
        self.partitions
            .get(self.partitions.binary_search_by_key(&number, |known| known.number).ok()?)
    }

    /// The size of partition 0, which the header also gives.
    pub(super) fn first_size(&self, target: Option<&[u32]>) -> Option<Size> {
        let from_header = self.replication_factor.map(|count| Size {
            replicas: count as usize,
            kept: count as usize,
            added: 0,
        });
        self.partition(0).map(|first| Size::of(&first.replicas, target)).or(from_header)
    }
}
