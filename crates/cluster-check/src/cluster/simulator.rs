//! Groups equal partitions into cases, and simulates each shape once.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use foldhash::HashMap;
use highwater_cluster_input::DescribedPartition;
use highwater_cluster_input::described::Limit;
use highwater_protocol::{BrokerSet, Generation, KafkaVersion};

use super::effects::{self, Effects, Stage, State};
use super::model::{Model, too_large};
use super::possibilities::{Condition, Settings};
use super::{Effect, Risk, versions};
use crate::Objection;
use crate::event_kind::EventKind;
use crate::play::{Event, Outcomes};
use crate::shape::{Layout, Possibility, Setting, Shape, intersection};

/// The most work of an analysis. A possibility of a case costs the square of its number of brokers.
/// The releases of a generation count as one, so that a new rule does not lower the limit.
const MAX_WORK: usize = 500_000;

/// The target replicas of a topic's partitions, by number.
pub(super) type Targets = BTreeMap<u32, Vec<u32>>;

/// Partitions that differ only in names.
pub(super) struct Case {
    pub(super) layout: Layout,
    pub(super) possibilities: Vec<Possibility>,
}

/// A partition as an instance of a case.
pub(super) struct Instance {
    pub(super) topic: usize,
    pub(super) number: u32,
    pub(super) case: usize,
    pub(super) ids: Vec<u32>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Query {
    State,
    Rack(BrokerSet),
    Change,
}

/// An effect on a case, over all its possibilities.
pub(super) struct Impact {
    pub(super) stage: Stage,
    pub(super) event: Event,
    pub(super) effect: Effect,
    pub(super) condition: Rc<Condition>,
    /// Whether the event has an effect of at least this risk in every possibility.
    pub(super) is_certain: bool,
    pub(super) example: Shape,
}

#[derive(Default)]
pub(super) struct Simulator {
    pub(super) versions: Vec<KafkaVersion>,
    pub(super) faults: Vec<EventKind>,
    pub(super) cases: Vec<Case>,
    version_groups: versions::Groups,
    case_indices: HashMap<(Layout, Rc<Settings>), usize>,
    states: HashMap<Shape, Option<State>>,
    changes: HashMap<Shape, Option<Effects>>,
    impacts: HashMap<(usize, Query), Rc<[Impact]>>,
    outcomes: Outcomes,
    work: usize,
}

impl Case {
    pub(super) fn shapes(&self) -> impl DoubleEndedIterator<Item = Shape> {
        self.possibilities.iter().map(|rules| Shape::new(&self.layout, *rules))
    }
}

impl Simulator {
    pub(super) fn new(versions: Vec<KafkaVersion>, faults: Vec<EventKind>) -> Simulator {
        let version_groups = versions::Groups::new(&versions);
        Simulator { versions, faults, version_groups, ..Simulator::default() }
    }

    pub(super) fn generations(&self) -> BTreeSet<Generation> {
        self.versions.iter().map(|kafka| kafka.generation()).collect()
    }

    /// The partitions of a topic that a change can affect; all of them without a change.
    pub(super) fn instances(
        &mut self,
        model: &Model,
        index: usize,
        targets: &Targets,
        setting: Option<Setting>,
    ) -> Result<Vec<Instance>, Objection> {
        let topic = &model.topics[index];
        let target = |number| targets.get(&number).map(Vec::as_slice);
        let first = topic.first_size(target(0));
        // The size of partition 0 decides how long the others keep an ELR.
        let is_affected = |partition: &&DescribedPartition| {
            let has_elr = partition
                .elr
                .as_ref()
                .map_or(partition.isr.len() < partition.replicas.len(), |elr| !elr.is_empty());
            targets.is_empty()
                || setting.is_some()
                || target(partition.number).is_some()
                || has_elr && target(0).is_some()
        };
        let instance = |partition: &DescribedPartition| {
            let number = partition.number;
            let (mut layout, ids) =
                Layout::of(partition, target(number), first).map_err(|count| {
                    Objection::TooManyBrokers(format!("{}-{number}", topic.name), count)
                })?;
            layout.setting = setting;
            if topic.has_state() {
                model.mark_down(&mut layout, &ids);
            }
            Ok(Instance { topic: index, number, case: self.case(layout, &topic.settings)?, ids })
        };
        topic.partitions.iter().filter(is_affected).map(instance).collect()
    }

    pub(super) fn case(
        &mut self,
        layout: Layout,
        settings: &Rc<Settings>,
    ) -> Result<usize, Objection> {
        let key = (layout, settings.clone());
        if let Some(index) = self.case_indices.get(&key) {
            return Ok(*index);
        }
        let layout = key.0.clone();
        let power_can_fail = self.faults.contains(&EventKind::PowerFails);
        let versions = Vec::from_iter(
            self.version_groups.of(&layout).iter().filter_map(|it| it.last().copied()),
        );
        let possibilities = settings.possibilities(&layout, &versions, power_can_fail);
        // Within a generation, releases complete a reassignment to fewer replicas in two ways.
        let generations = self.generations().len();
        let weight = generations + usize::from(generations > 1 && layout.shrinks());
        let count = possibilities.len() / versions.len() * weight;
        self.work = self.work.saturating_add(count * usize::from(layout.brokers).pow(2));
        if self.work > MAX_WORK {
            return Err(too_large(Limit::Simulations));
        }
        self.case_indices.insert(key, self.cases.len());
        self.cases.push(Case { layout, possibilities });
        Ok(self.cases.len() - 1)
    }

    /// The state of a shape that was simulated.
    pub(super) fn state(&self, shape: &Shape) -> Option<&State> {
        self.states.get(&shape.for_single_faults())?.as_ref()
    }

    /// The effects of a change that was simulated.
    pub(super) fn change(&self, shape: &Shape) -> Option<&Effects> {
        self.changes.get(&shape.for_single_faults())?.as_ref()
    }

    fn effects(&mut self, shape: &Shape, query: Query) -> Option<Effects> {
        let (key, outcomes) = (shape.for_single_faults(), &mut self.outcomes);
        if query == Query::Change {
            return self
                .changes
                .entry(key)
                .or_insert_with_key(|shape| effects::of_change(shape, outcomes))
                .clone();
        }
        let state = self
            .states
            .entry(key)
            .or_insert_with_key(|shape| State::of(shape, outcomes))
            .as_mut()?;
        match query {
            Query::Rack(brokers) => state.rack_effects(shape, brokers, outcomes),
            _ => Some(state.effects(shape, &self.faults)),
        }
    }

    pub(super) fn impacts(&mut self, case: usize, query: Query) -> Rc<[Impact]> {
        if let Some(known) = self.impacts.get(&(case, query)) {
            return known.clone();
        }
        let (layout, possibilities) =
            (self.cases[case].layout.clone(), self.cases[case].possibilities.clone());
        let simulate =
            |rules: Possibility| (rules, self.effects(&Shape::new(&layout, rules), query));
        let mut results: Vec<_> = possibilities.into_iter().map(simulate).collect();
        // Rules under which an offline partition would have elected a leader are ruled out by the input.
        if layout.leader.is_none() && results.iter().any(|(_, effects)| effects.is_some()) {
            results.retain(|(_, effects)| effects.is_some());
        }
        // Whichever replica was last in sync, the partition is offline.
        if layout.hides_isr() {
            let effects = results.iter_mut().flat_map(|(_, effects)| effects.iter_mut().flatten());
            for (_, event, _) in
                effects.filter(|(_, it, effect)| it.kind.is_none() && *effect == Effect::Offline)
            {
                event.brokers = intersection(layout.complete(), layout.down);
            }
        }
        let stage = if query == Query::Change { Stage::Changing } else { Stage::Current };
        let unknown =
            vec![(stage, Event { kind: None, brokers: layout.replicas }, Effect::Unknown)];
        let results: Vec<_> = results
            .into_iter()
            .map(|(rules, effects)| (rules, effects.unwrap_or_else(|| unknown.clone())))
            .collect();
        let impacts: Rc<[Impact]> =
            combine(&layout, self.version_groups.of(&layout), &results).into();
        self.impacts.insert((case, query), impacts.clone());
        impacts
    }
}

fn combine(
    layout: &Layout,
    groups: &[Vec<KafkaVersion>],
    results: &[(Possibility, Effects)],
) -> Vec<Impact> {
    let all: Vec<Possibility> = results.iter().map(|(rules, _)| *rules).collect();
    let mut by_risk: BTreeMap<_, BTreeMap<Effect, Vec<Possibility>>> = BTreeMap::new();
    for (rules, effects) in results {
        for (stage, event, effect) in effects {
            by_risk
                .entry((*stage, *event, effect.risk()))
                .or_default()
                .entry(*effect)
                .or_default()
                .push(*rules);
        }
    }
    let mut impacts = Vec::new();
    for ((stage, event, risk), effects) in by_risk {
        let any: Vec<Possibility> = effects.values().flatten().copied().collect();
        let is_as_bad = |other: &(Stage, Event, Effect)| {
            (other.0, other.1) == (stage, event) && other.2.risk() >= risk
        };
        // Writes fail in each kind of outage, so the worst stands for all.
        let is_outage = risk == Risk::StopsWrites;
        for (effect, holding) in
            effects.iter().rev().take(if is_outage { 1 } else { effects.len() })
        {
            impacts.push(Impact {
                stage,
                event,
                effect: *effect,
                condition: Rc::new(
                    Condition::of(if is_outage { &any } else { holding }, &all).for_groups(groups),
                ),
                is_certain: results.iter().all(|(_, effects)| effects.iter().any(is_as_bad)),
                example: Shape::new(
                    layout,
                    *holding.iter().find(|one| !one.unclean).unwrap_or(&holding[0]),
                ),
            });
        }
    }
    impacts
}
