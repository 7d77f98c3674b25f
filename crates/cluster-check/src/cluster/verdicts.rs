//! What the findings mean for each broker and rack, and for a rolling restart.

use std::collections::{BTreeMap, BTreeSet};

use highwater_cluster_input::paste::Hint;
use highwater_explorer::map::Fewest;
use highwater_protocol::BrokerSet;
use highwater_protocol::sorting::{InsertAll, SharedSort};

use super::advice::Readiness;
use super::copies::{Task, reported};
use super::groups::Group;
use super::space::{Space, Volume};
use super::{
    Analysis, Broker, BrokerState, CheckStatus, DiskUse, Effect, Question, Rack, Risk,
    RollingRestart, Unknown,
};
use crate::event_kind::EventKind;

impl Analysis {
    pub(super) fn groups(&self, question: Question) -> impl Iterator<Item = &Group> {
        self.groups.iter().filter(move |group| group.claim.question == question)
    }

    /// The risk of an event without findings: a missing partition can be on any broker, and a full disk is a second fault.
    fn least_risk(&self) -> Risk {
        let has_room = !self.current_spaces.iter().any(Space::is_at_risk);
        if self.model.is_reliable() && has_room { Risk::Safe } else { Risk::Unknown }
    }

    /// Whether a throttle can keep a broker out of the ISRs after it has been down.
    fn stays_behind(&self, id: u32) -> bool {
        self.restarts.get(&id).is_some_and(|copies| copies.copy_time() != CheckStatus::Passed)
    }

    /// The risk of a broker's restart or loss, apart from the findings.
    fn least_risk_of(&self, id: u32, of_any: Risk) -> Risk {
        let is_known = !self.stays_behind(id) && self.quorum.is_known_to_spare(&self.model, id);
        if is_known { of_any } else { Risk::Unknown }
    }

    /// The brokers with a replica of a partition that is being reassigned, if the cluster may have ELR (`docs/hazards.md`).
    pub(super) fn brokers_in_reassignment(&self) -> BTreeSet<u32> {
        let may_have_elr = self.simulator.versions.iter().any(|kafka| kafka.has_elr());
        let groups = self
            .groups(Question::Now)
            .filter(|it| may_have_elr && it.claim.effect == Effect::Reassigning);
        let partitions = groups.flat_map(|group| &group.partitions);
        let partitions =
            partitions.filter_map(|(topic, number)| self.model.topics[*topic].partition(*number));
        let replicas = partitions.flat_map(|partition| &partition.replicas).copied();
        replicas.filter(|id| self.model.brokers[id].is_running()).insert_all()
    }

    fn disk_use(&self, id: u32) -> Option<DiskUse> {
        let directories = &self.model.disks.get(&id)?.directories;
        let fullest = self.volumes.of(id).iter().filter_map(Volume::used_permille).max();
        Some(DiskUse {
            log_bytes: reported(directories.iter().map(|directory| directory.log_bytes).sum()),
            used_percent: fullest.map(|permille| (permille / 10) as u8),
            is_at_risk: self
                .current_spaces
                .iter()
                .any(|space| space.volume.broker == id && space.is_at_risk()),
            offline_directories: directories
                .iter()
                .filter(|directory| directory.failure.is_some())
                .count(),
        })
    }

    pub(super) fn brokers(&self) -> Vec<Broker> {
        let (least, reassigned) = (self.least_risk(), self.brokers_in_reassignment());
        let mut brokers = BTreeMap::new();
        for (&id, node) in &self.model.brokers {
            let least = if reassigned.contains(&id) {
                Risk::Unknown
            } else {
                self.least_risk_of(id, least)
            };
            let rack = node.rack.as_deref().map(str::to_owned);
            brokers.insert(
                id,
                Broker {
                    id,
                    rack,
                    state: node.state,
                    replicas: node.replicas,
                    leaders: node.leaders,
                    restart: least,
                    loss: least,
                    findings: Vec::new(),
                    disk: self.disk_use(id),
                },
            );
        }
        // It is simulated as down, but may be serving.
        for id in self.model.unreachable() {
            brokers
                .entry(id)
                .and_modify(|it| (it.restart, it.loss) = (Risk::Unknown, Risk::Unknown));
        }
        for (index, group) in self.groups.iter().enumerate() {
            let is_restart = group.is_about_restart();
            if !is_restart && group.claim.question != Question::Faults {
                continue;
            }
            for id in &group.brokers {
                let Some(broker) = brokers.get_mut(id) else { continue };
                broker.findings.push(index);
                broker.loss = broker.loss.max(group.risk());
                if is_restart {
                    broker.restart = broker.restart.max(group.risk());
                }
            }
        }
        if let Some(id) = self.quorum.only_voter
            && self.simulator.faults.contains(&EventKind::DiskEmpty)
        {
            brokers.entry(id).and_modify(|broker| broker.loss = Risk::LosesData);
        }
        // A pod with ephemeral storage comes back empty.
        for broker in brokers.values_mut().filter(|broker| self.model.is_ephemeral(broker.id)) {
            broker.restart = broker.loss;
        }
        brokers.into_values().collect()
    }

    pub(super) fn racks(&self) -> Vec<Rack> {
        let all_have_racks =
            self.model.ids(|node| node.rack.is_none() && node.is_running()).is_empty();
        let least = if all_have_racks { self.least_risk() } else { Risk::Unknown };
        let racks = self.model.racks().into_iter().map(|(name, brokers)| {
            let findings = self
                .groups(Question::Racks)
                .filter(|group| group.claim.rack.as_ref() == Some(&name));
            let has_majority = self.quorum.is_known_to_survive(&self.model, &name);
            let controllers = self.quorum.separate_voters(&self.model);
            Rack {
                loss: findings
                    .map(Group::risk)
                    .fold(if has_majority { least } else { Risk::Unknown }, Risk::max),
                controllers: controllers.filter(|id| self.model.rack(*id) == Some(&name)).collect(),
                name: name.to_string(),
                brokers,
            }
        });
        racks.collect()
    }

    /// Rack by rack, with the active controller last.
    pub(super) fn rolling_restart(&self) -> RollingRestart {
        let mut by_case = BTreeMap::new();
        let mut unsafe_ids = BTreeSet::new();
        for instance in &self.instances {
            let slots = by_case.entry(instance.case).or_insert_with(|| {
                let case = &self.simulator.cases[instance.case];
                let each = case
                    .shapes()
                    .filter_map(|shape| Some(self.simulator.state(&shape)?.never_restartable));
                each.reduce(BrokerSet::union).unwrap_or(case.layout.replicas)
            });
            unsafe_ids.extend(slots.iter().map(|slot| instance.ids[usize::from(slot.0)]));
        }
        let is_reliable = self.least_risk() == Risk::Safe;
        let is_safe = |id: &u32| {
            is_reliable
                && !unsafe_ids.contains(id)
                && !self.stays_behind(*id)
                && !self.quorum.lacks_voters
                && self.quorum.survives(&[*id])
                && !self.quorum.may_need(&self.model, *id)
        };
        let (mut order, blocked): (Vec<u32>, Vec<u32>) =
            self.model.brokers.keys().copied().partition(is_safe);
        order.sort_shared_by_key(|id| {
            (self.model.quorum.controller == Some(*id), self.model.rack(*id))
        });
        let mut wait_for = self.quorum.down.clone();
        wait_for
            .extend(self.model.ids(|node| node.state != BrokerState::Up || node.is_being_added));
        RollingRestart { wait_for: wait_for.into_iter().collect(), order, blocked }
    }

    /// Whether the change can stop writes or lose records, by itself or with one fault, where that could not happen without it.
    #[must_use]
    pub fn adds_harm(&self) -> bool {
        self.is_copy_at_risk()
            || self
                .groups(Question::Change)
                .any(|group| group.claim.effect.risk() >= Risk::StopsWrites)
    }

    pub(super) fn is_copy_at_risk(&self) -> bool {
        let copies = &self.copied.copies;
        copies.task != Task::Running
            && (!copies.arrivals.is_empty() && self.copied.fails() || copies.loses_last_copy())
    }

    /// The fewest broker failures that can lose a record without ELR and with it, if both are possible and that differs.
    pub(super) fn tolerance_by_elr(&self) -> Option<(u8, u8)> {
        if self.groups(Question::Faults).next().is_some() {
            return None;
        }
        let cases: BTreeSet<usize> =
            self.instances.iter().map(|instance| instance.case).insert_all();
        let fewest = |has_elr: bool| {
            let shapes = cases.iter().flat_map(|case| self.simulator.cases[*case].shapes());
            let shapes = shapes
                .filter(|shape| shape.rules.kafka.has_elr() == has_elr && !shape.rules.unclean);
            shapes.filter_map(|shape| self.tolerance(&shape)).map(lower_bound).min()
        };
        fewest(false).zip(fewest(true)).filter(|(without, with)| without < with)
    }

    /// The unknowns that these findings, and every answer, depend on.
    pub(super) fn unknowns_of<'a>(
        &self,
        groups: impl Iterator<Item = &'a Group>,
    ) -> BTreeSet<Unknown> {
        let mut unknowns: BTreeSet<Unknown> =
            groups.flat_map(|group| &group.claim.condition.unknowns).copied().insert_all();
        let is_in_doubt = self.quorum.lacks_voters || self.model.quorum.error.is_some();
        unknowns.extend(is_in_doubt.then_some(Unknown::Quorum));
        unknowns.extend((!self.model.is_whole()).then_some(Unknown::Partitions));
        unknowns
    }

    /// Those, and the ones that the advice depends on.
    pub(super) fn unknowns(&self) -> BTreeSet<Unknown> {
        let mut unknowns = self.unknowns_of(self.groups.iter());
        unknowns.extend(self.tolerance_by_elr().map(|_| Unknown::Elr));
        // A current `kafka-topics.sh` also prints what a topic inherits from the broker that answers.
        let shows_inherited = self.model.release.hints.contains(&Hint::TopicId)
            && !self.model.has_separate_controllers;
        for one in &self.advice {
            let disables_it =
                matches!(one.readiness, Readiness::After(setting) if setting.disables_unclean);
            let is_open = self.model.topics[one.topic].settings.unclean.len() > 1;
            unknowns.extend((disables_it && is_open).then_some(Unknown::Unclean));
        }
        for topic in &self.model.topics {
            unknowns.extend((topic.settings.min_isr.len() > 1).then_some(Unknown::MinIsr));
            unknowns.extend(
                (topic.settings.unclean.len() > 1 && !shows_inherited).then_some(Unknown::Unclean),
            );
        }
        unknowns
    }
}

pub(super) fn lower_bound(fewest: Fewest) -> u8 {
    match fewest {
        Fewest::Faults(count) | Fewest::AtMost(count) => count,
        Fewest::MoreThan(count) => count + 1,
        Fewest::Unknown => 0,
    }
}
