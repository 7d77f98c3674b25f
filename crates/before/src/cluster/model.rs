//! The cluster that a paste and the options describe: its topics, and the state and rack of each broker.

pub(super) mod contradictions;
mod disks;
pub(super) mod facts;
mod racks;
mod reliability;
mod silent_brokers;
pub(super) mod throttles;
mod undescribed;

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use highwater_kafka_text::paste::{Doubt, MAX_PARTITIONS, MIN_ISR, Paste, PastedTopic, UNCLEAN};
use highwater_kafka_text::{DescribedPartition, DescriptionError, Wanted};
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

/// The replication factor of a topic of which only settings are known.
const ASSUMED_REPLICAS: u32 = 3;

pub(super) struct Model {
    /// Everything but the topics.
    pub(super) paste: Paste,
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

pub(super) struct Node {
    pub(super) rack: Option<Rc<str>>,
    pub(super) state: BrokerState,
    pub(super) replicas: usize,
    pub(super) leaders: usize,
    /// Its place in the order of appearance, which breaks ties regardless of ids.
    pub(super) rank: usize,
    /// Whether it is in the ISR of a partition with a leader, or listed as running.
    pub(super) is_seen: bool,
    /// Whether a reassignment is still copying a replica to it.
    pub(super) is_being_added: bool,
    is_out_of_sync: bool,
}

impl Node {
    pub(super) fn is_running(&self) -> bool {
        self.state < BrokerState::Down
    }
}

pub(super) fn too_large() -> Objection {
    Objection::Description(DescriptionError {
        line: 1,
        found: String::new(),
        wanted: Wanted::SmallerInput,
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

/// The first list of unknown origin that names some of the brokers that seem to run, but not all.
fn may_list_brokers(paste: &Paste, running: &[u32]) -> Option<Doubt> {
    let (line, ids) = paste.unexplained_lists.iter().find(|(_, ids)| {
        let named = ids.iter().filter(|id| running.binary_search(id).is_ok()).count();
        (1..running.len()).contains(&named)
    })?;
    let lacking = running.iter().copied().filter(|id| !ids.contains(id));
    Some(Doubt::MayListBrokers(*line, lacking.collect()))
}

impl Model {
    pub(super) fn new(
        mut paste: Paste,
        broker_settings: &[(u32, String, String)],
        options: &Options,
        versions: &[KafkaVersion],
    ) -> Result<Model, Objection> {
        let mut topics = std::mem::take(&mut paste.topics);
        let size = |topic: &PastedTopic| match topic.described.partitions.len() {
            0 => u64::from(topic.partition_count.unwrap_or(1)),
            listed => listed as u64,
        };
        if topics.iter().map(size).sum::<u64>() > MAX_PARTITIONS as u64 {
            return Err(too_large());
        }
        let mut model = Model {
            paste,
            topics: Vec::new(),
            undescribed: BTreeMap::new(),
            load: Load::default(),
            brokers: BTreeMap::new(),
            lists_all_brokers: false,
            disks: BTreeMap::new(),
            cordons: Vec::new(),
            throttles: Default::default(),
            contradictions: Vec::new(),
            observers: BTreeSet::new(),
            differing: BTreeMap::new(),
            assumes_agreement: false,
            has_separate_controllers: false,
            minimum_at_risk: None,
        };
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
        model.set_states();
        if model.brokers.len() > MAX_CLUSTER_SIZE {
            return Err(too_large());
        }
        model.mark_silent_brokers();
        for (id, name, value) in
            broker_settings.iter().filter(|(id, ..)| model.brokers.contains_key(id))
        {
            model.paste.add_broker_setting(*id, name, value);
        }
        let mut separate = model.voters(options.controllers.as_deref());
        let lacks_voters =
            separate.is_empty() && options.controllers.is_none() && !model.brokers.is_empty();
        model.paste.doubts.extend(
            (lacks_voters && model.paste.has_combined_nodes).then_some(Doubt::UnknownVoters),
        );
        separate.retain(|id| !model.brokers.contains_key(id));
        for (id, name, value) in
            broker_settings.iter().filter(|(id, name, _)| separate.contains(id) && name == UNCLEAN)
        {
            model.paste.add_broker_setting(*id, name, value);
        }
        model.has_separate_controllers = versions.iter().any(|kafka| !kafka.uses_zookeeper())
            && (!separate.is_empty() || options.controllers.as_ref().is_some_and(Vec::is_empty));
        let is_preview = is_elr_preview(&model.paste, versions);
        if is_preview || versions.iter().any(|kafka| !kafka.uses_zookeeper() && !kafka.has_elr()) {
            let (brokers, voters) =
                (model.ids(|_| true), model.voters(options.controllers.as_deref()));
            model.minimum_at_risk =
                MinimumAtRisk::find(&model.paste, &topics, broker_settings, &brokers, &voters);
        }
        if let Some(minimum) = model.minimum_at_risk.as_ref().filter(|_| is_preview) {
            minimum.lower(&mut topics);
        }
        let running = model.ids(Node::is_running);
        model.paste.doubts.extend(may_list_brokers(&model.paste, &running));

        let [min_isr, unclean] =
            [MIN_ISR, UNCLEAN].map(|name| Inherited::new(name, &model.paste, &running));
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
        model.read_inventory();
        Ok(model)
    }

    fn node(&mut self, id: u32) -> &mut Node {
        let rank = self.brokers.len();
        self.brokers.entry(id).or_insert(Node {
            rack: None,
            state: BrokerState::Up,
            replicas: 0,
            leaders: 0,
            rank,
            is_seen: false,
            is_being_added: false,
            is_out_of_sync: false,
        })
    }

    fn count(&mut self, partition: &DescribedPartition) {
        for id in &partition.replicas {
            let node = self.node(*id);
            let is_in_sync = partition.leader.is_some() && partition.isr.contains(id);
            node.replicas += 1;
            node.leaders += usize::from(partition.leader == Some(*id));
            node.is_seen |= is_in_sync;
            let is_being_added = partition.leader.is_some() && partition.adding.contains(id);
            node.is_out_of_sync |= !is_in_sync && !is_being_added;
            node.is_being_added |= !is_in_sync && is_being_added;
        }
    }

    fn set_states(&mut self) {
        for (id, listed) in self.paste.brokers.clone() {
            let answers = !self.paste.unreachable.contains(&id);
            let node = self.node(id);
            node.rack = listed.rack.map(Rc::from);
            node.is_seen |= listed.is_running.unwrap_or(answers);
        }
        for (id, node) in &mut self.brokers {
            let listed = self.paste.brokers.get(id).and_then(|broker| broker.is_running);
            let seems_to_run =
                !self.paste.lists_running_brokers && (node.is_seen || node.is_being_added);
            node.state =
                match listed.unwrap_or(seems_to_run) && !self.paste.unreachable.contains(id) {
                    false => BrokerState::Down,
                    true if node.is_out_of_sync => BrokerState::Lagging,
                    true => BrokerState::Up,
                };
        }
    }

    pub(super) fn take_down(&mut self, ids: &[u32]) {
        for (_, node) in
            self.brokers.iter_mut().filter(|(id, node)| ids.contains(id) && node.is_running())
        {
            node.state = BrokerState::TakenDown;
        }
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
            Rc::new(Settings::of(&pasted, &self.paste, inherited, options, max_min_isr)?);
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

    /// The voters that were typed, or that the input gives. Of static lists that differ, the shortest with a broker in it counts.
    pub(super) fn voters(&self, typed: Option<&[u32]>) -> BTreeSet<u32> {
        if let Some(ids) = typed {
            return ids.iter().copied().collect();
        }
        let paste = &self.paste;
        let has_broker = |ids: &BTreeSet<u32>| ids.iter().any(|id| self.brokers.contains_key(id));
        let fewest = paste.static_voters.iter().min_by_key(|ids| (!has_broker(ids), ids.len()));
        fewest.filter(|_| !paste.has_current_voters).unwrap_or(&paste.voters).clone()
    }

    /// Whether a broker runs, or the input can't show that it is down. A broker that is only in the typed racks is unknown.
    pub(super) fn may_run(&self, id: u32) -> bool {
        let is_known = |node: &&Node| node.is_seen || node.replicas > 0 || !node.is_running();
        match self.brokers.get(&id).filter(is_known) {
            Some(node) => node.is_running(),
            None => !self.lists_all_brokers && !self.is_silent(id),
        }
    }

    /// The partitions whose state was read, each after the index of its topic.
    pub(super) fn partitions(&self) -> impl Iterator<Item = (usize, &DescribedPartition)> {
        let topics = self.topics.iter().enumerate().filter(|(_, topic)| topic.has_state());
        topics.flat_map(|(index, topic)| {
            topic.partitions.iter().map(move |partition| (index, partition))
        })
    }

    pub(super) fn rack(&self, id: u32) -> Option<&Rc<str>> {
        self.brokers.get(&id)?.rack.as_ref()
    }

    pub(super) fn ids(&self, predicate: impl Fn(&Node) -> bool) -> Vec<u32> {
        self.brokers.iter().filter(|(_, node)| predicate(node)).map(|(id, _)| *id).collect()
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
