//! Collects the impacts on all partitions into a short list of findings.

use std::cmp::Reverse;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::effects::Stage;
use super::model::Model;
use super::possibilities::Condition;
use super::simulator::{Impact, Instance};
use super::{Effect, Question, Risk};
use crate::event_kind::EventKind;
use crate::play::Event;
use crate::ranking::Harm;
use crate::shape::Shape;

/// What the partitions of a finding have in common.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Claim {
    pub(super) question: Question,
    pub(super) stage: Stage,
    pub(super) effect: Effect,
    pub(super) is_certain: bool,
    pub(super) has_broker_ids: bool,
    pub(super) rack: Option<Rc<str>>,
    pub(super) condition: Rc<Condition>,
}

/// A finding before it is put into words.
pub(super) struct Group {
    pub(super) claim: Claim,
    pub(super) kinds: Vec<EventKind>,
    pub(super) brokers: BTreeSet<u32>,
    /// The index of the topic and the number of the partition, ascending.
    pub(super) partitions: Vec<(usize, u32)>,
    /// How one of them was simulated. Findings about the quorum have none.
    pub(super) example: Option<Example>,
}

pub(super) struct Example {
    pub(super) partition: (usize, u32),
    pub(super) shape: Shape,
    pub(super) stage: Stage,
    pub(super) event: Event,
    pub(super) ids: Vec<u32>,
}

impl Group {
    /// A fault of the leader is preferred: in the playground it still hits a replica at a lower replication factor.
    fn wants_example(&self, shape: &Shape, event: Event) -> bool {
        let hits_leader = |shape: &Shape, event: Event| {
            shape.layout.leader.is_some_and(|id| event.brokers.contains(id))
        };
        self.example.as_ref().is_none_or(|known| {
            hits_leader(shape, event) && !hits_leader(&known.shape, known.event)
        })
    }

    /// Whether the finding counts against restarting its brokers. A state that can't be simulated does.
    pub(super) fn is_about_restart(&self) -> bool {
        let Claim { question, effect, .. } = self.claim;
        question == Question::Restart || question == Question::Now && effect == Effect::Unknown
    }

    pub(super) fn risk(&self) -> Risk {
        let risk = self.claim.effect.risk();
        if self.claim.is_certain { risk } else { risk.min(Risk::Unknown) }
    }

    pub(super) fn harm(&self) -> Harm {
        let Claim { question, effect, is_certain, .. } = self.claim;
        Harm::of_effect(effect, question == Question::Now && is_certain)
    }

    /// Lower is more urgent.
    pub(super) fn priority(&self) -> impl Ord + '_ {
        let Claim { effect, is_certain, .. } = self.claim;
        (
            Reverse((
                self.harm(),
                is_certain,
                self.claim.condition.unknowns.is_empty(),
                effect,
                self.claim.condition.min_isr.len(),
            )),
            self.kinds.first(),
            Reverse(self.partitions.len()),
            &self.partitions,
        )
    }
}

/// Restarts are kept apart by broker; other faults are summed over all brokers.
#[derive(Default)]
pub(super) struct Collector(BTreeMap<(Option<u32>, Option<EventKind>, Claim), Group>);

impl Collector {
    pub(super) fn add(
        &mut self,
        model: &Model,
        instance: &Instance,
        impact: &Impact,
        stage: Stage,
        rack: Option<&Rc<str>>,
    ) {
        let Impact { event, effect, is_certain, .. } = *impact;
        let question = match event.kind {
            _ if stage != Stage::Current => Question::Change,
            _ if rack.is_some() => Question::Racks,
            None => Question::Now,
            Some(EventKind::Restart | EventKind::Returns) => Question::Restart,
            Some(_) => Question::Faults,
        };
        let has_broker_ids = model.topics[instance.topic].has_state();
        let ids = || {
            event
                .brokers
                .iter()
                .filter(|_| has_broker_ids)
                .map(|slot| instance.ids[usize::from(slot.0)])
        };
        let claim = Claim {
            question,
            stage,
            effect,
            is_certain,
            has_broker_ids,
            rack: rack.cloned(),
            condition: impact.condition.clone(),
        };
        let restarted = ids().next().filter(|_| question == Question::Restart);
        let group =
            self.0.entry((restarted, event.kind, claim)).or_insert_with_key(|(.., claim)| Group {
                claim: claim.clone(),
                kinds: event.kind.into_iter().collect(),
                brokers: BTreeSet::new(),
                partitions: Vec::new(),
                example: None,
            });
        if group.wants_example(&impact.example, event) {
            group.example = Some(Example {
                partition: (instance.topic, instance.number),
                shape: impact.example.clone(),
                stage: impact.stage,
                event,
                ids: instance.ids.clone(),
            });
        }
        group.brokers.extend(ids());
        if group.partitions.last() != Some(&(instance.topic, instance.number)) {
            group.partitions.push((instance.topic, instance.number));
        }
    }

    /// Merges the findings that differ only in the restarted broker, or only in the kind of fault.
    pub(super) fn finish(self) -> Vec<Group> {
        let mut merged = BTreeMap::new();
        for ((restarted, kind, claim), group) in self.0 {
            let shared = match restarted {
                Some(_) => (kind, BTreeSet::new()),
                None => (None, group.brokers.clone()),
            };
            match merged.entry((claim, kind.is_some(), shared, group.partitions.clone())) {
                Entry::Vacant(entry) => {
                    entry.insert(group);
                }
                Entry::Occupied(entry) if restarted.is_some() => {
                    let known = entry.into_mut();
                    known.brokers.extend(group.brokers);
                    if group
                        .example
                        .as_ref()
                        .is_some_and(|new| known.wants_example(&new.shape, new.event))
                    {
                        known.example = group.example;
                    }
                }
                Entry::Occupied(entry) => entry.into_mut().kinds.extend(kind),
            }
        }
        merged.into_values().collect()
    }
}
