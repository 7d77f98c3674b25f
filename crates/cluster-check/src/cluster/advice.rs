//! Finds what to change, and plays each change on the whole topic before it is offered.

use std::collections::{BTreeSet, HashMap};

use highwater_protocol::sorting::SharedSort;

use super::groups::Group;
use super::model::{Coverage, Model};
use super::placement::Placer;
use super::simulator::{Query, Simulator, Targets};
use super::space::Volumes;
use super::{Question, Risk};
use crate::remedies::{Advice, Mishap, Remedy, Setup};
use crate::shape::Setting;

/// Whether a change can be made now, or why not.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Readiness {
    Ready,
    /// The plan passes only after this setting.
    After(Setting),
    Incomplete,
    Reassigning,
    BrokerDown,
    TooFewBrokers,
    AfterPlan,
    /// The minimum is unknown, and may be a higher one that is right already.
    UnknownMinimum,
    Risky(Risk),
}

pub(super) struct TopicAdvice {
    pub(super) topic: usize,
    pub(super) advice: Advice,
    pub(super) readiness: Readiness,
    pub(super) targets: Targets,
}

pub(super) struct Adviser<'a> {
    model: &'a Model,
    simulator: &'a mut Simulator,
    placer: Placer<'a>,
    remedies: HashMap<Setup, Vec<(Remedy, Mishap)>>,
    /// The topics that the loss of a rack affects.
    exposed: BTreeSet<usize>,
}

impl<'a> Adviser<'a> {
    pub(super) fn new(
        model: &'a Model,
        simulator: &'a mut Simulator,
        groups: &[Group],
        volumes: &Volumes,
    ) -> Adviser<'a> {
        let about_racks = groups.iter().filter(|group| group.claim.question == Question::Racks);
        let exposed =
            about_racks.flat_map(|group| &group.partitions).map(|(topic, _)| *topic).collect();
        Adviser {
            model,
            simulator,
            placer: Placer::new(model, volumes),
            remedies: HashMap::new(),
            exposed,
        }
    }

    pub(super) fn advise(&mut self, index: usize) -> Vec<TopicAdvice> {
        let topic = &self.model.topics[index];
        // Its placement constraints are not modelled, and a plan would drop the observers.
        if topic.has_observers {
            return Vec::new();
        }
        let sizes = topic
            .partitions
            .iter()
            .map(|partition| partition.replicas.len().saturating_sub(partition.removing.len()));
        let replicas = sizes.min().unwrap_or_default().max(1) as u8;
        let setup = Setup {
            kafka: self.simulator.versions[0],
            replicas,
            minimum: topic.settings.min_isr[0],
            unclean: topic.settings.unclean[0],
        };
        let mut remedies = self.remedies(setup).to_vec();
        if self.exposed.contains(&index)
            && !matches!(remedies.first(), Some((Remedy::Replicas(_), _)))
        {
            remedies.insert(0, (Remedy::SpreadOverRacks, Mishap::RackDown));
        }
        let mut found = Vec::new();
        for (remedy, mishap) in remedies {
            let mut targets = Targets::new();
            let readiness = match remedy {
                Remedy::Replicas(count) => self.plan(index, count.into(), &mut targets),
                Remedy::SpreadOverRacks => self.plan(index, 0, &mut targets),
                // Each change is played alone, and these two affect each other.
                Remedy::Minimum(_) if !found.is_empty() => Readiness::AfterPlan,
                Remedy::Minimum(value) if self.may_lower(index, setup, value) => {
                    Readiness::UnknownMinimum
                }
                Remedy::Minimum(value) => self.play(index, &targets, Some(Setting::min_isr(value))),
                Remedy::CleanElections => {
                    self.play(index, &targets, Some(Setting::CLEAN_ELECTIONS))
                }
            };
            if remedy != Remedy::SpreadOverRacks || !targets.is_empty() {
                let advice =
                    Advice { remedy, mishap, replicas, must_wait: readiness != Readiness::Ready };
                found.push(TopicAdvice { topic: index, advice, readiness, targets });
            }
        }
        found
    }

    fn remedies(&mut self, setup: Setup) -> &[(Remedy, Mishap)] {
        self.remedies.entry(setup).or_insert_with(|| setup.advice())
    }

    /// Whether a new minimum may replace a higher one that needs no change.
    fn may_lower(&mut self, index: usize, setup: Setup, new: u8) -> bool {
        let higher =
            self.model.topics[index].settings.min_isr.iter().filter(|minimum| **minimum > new);
        higher.copied().any(|minimum| {
            let remedies = self.remedies(Setup { minimum, ..setup });
            !remedies
                .iter()
                .any(|(remedy, _)| matches!(remedy, Remedy::Minimum(_) | Remedy::Replicas(_)))
        })
    }

    fn plan(&mut self, index: usize, count: usize, targets: &mut Targets) -> Readiness {
        let topic = &self.model.topics[index];
        if !topic.has_state() {
            return Readiness::Incomplete;
        }
        if topic
            .partitions
            .iter()
            .any(|partition| !partition.adding.is_empty() || !partition.removing.is_empty())
        {
            return Readiness::Reassigning;
        }
        for partition in &topic.partitions {
            match self.placer.place(
                &partition.replicas,
                count,
                self.model.size(index, partition).unwrap_or(0),
            ) {
                Some(target) => targets
                    .extend((target != partition.replicas).then_some((partition.number, target))),
                None if self.model.brokers.len() >= count
                    && self.model.brokers.values().any(|node| !node.is_running()) =>
                {
                    return Readiness::BrokerDown;
                }
                None => return Readiness::TooFewBrokers,
            }
        }
        if targets.is_empty() {
            return Readiness::Ready;
        }
        if targets.values().flatten().any(|id| !self.model.brokers[id].is_running()) {
            return Readiness::BrokerDown;
        }
        let readiness = self.play(index, targets, None);
        if !matches!(readiness, Readiness::Risky(_)) {
            return readiness;
        }
        let both = Setting { min_isr: Some(1), disables_unclean: true };
        let mut settings = [Setting::CLEAN_ELECTIONS, Setting::min_isr(1), both].into_iter();
        let helpful =
            settings.find(|setting| self.play(index, targets, Some(*setting)) == Readiness::Ready);
        helpful.map_or(readiness, Readiness::After)
    }

    fn play(&mut self, index: usize, targets: &Targets, setting: Option<Setting>) -> Readiness {
        if self.model.topics[index].coverage != Coverage::Whole {
            return Readiness::Incomplete;
        }
        let Ok(mut instances) = self.simulator.instances(self.model, index, targets, setting)
        else {
            return Readiness::Risky(Risk::Unknown);
        };
        // One partition with a risk decides, and a small ISR is the most likely to have one.
        instances
            .sort_shared_by_key(|instance| self.simulator.cases[instance.case].layout.isr.len());
        let risk = instances.iter().find_map(|instance| {
            self.simulator
                .impacts(instance.case, Query::Change)
                .iter()
                .map(|impact| impact.effect.risk())
                .max()
        });
        risk.map_or(Readiness::Ready, Readiness::Risky)
    }
}
