//! Which findings count against a check, and which ones it only warns about.

use highwater_protocol::sorting::SharedSort;

use super::Asked;
use crate::cluster::groups::Group;
use crate::cluster::{Analysis, CheckName, Effect, Question, Risk};
use crate::event_kind::EventKind;

/// The check that a finding can fail.
fn check_of_finding(group: &Group) -> CheckName {
    if group.claim.rack.is_some() {
        CheckName::Racks
    } else if group.claim.effect == Effect::LosesQuorum {
        CheckName::Quorum
    } else {
        CheckName::Replicas
    }
}

impl Analysis {
    /// The findings of a check, the worst first: those that count against it, or else those that it warns about.
    pub(in crate::cluster) fn ranked_groups(&self, check: CheckName) -> Vec<&Group> {
        let mut groups = Vec::from_iter(self.failing_groups(check));
        if groups.is_empty() {
            groups.extend(self.tolerated_groups(check));
        }
        let is_asked =
            |group: &Group| self.stopped_broker().is_some_and(|id| group.brokers.contains(&id));
        groups
            .sort_shared_by(|a, b| (!is_asked(a), a.priority()).cmp(&(!is_asked(b), b.priority())));
        groups
    }

    /// Whether a finding makes the answer no in every possibility.
    pub(super) fn is_refuted(&self, check: CheckName) -> bool {
        self.failing_groups(check).any(|group| {
            let is_rejected = group.claim.effect == Effect::Rejected && group.claim.is_certain;
            (group.risk() >= Risk::StopsWrites || is_rejected)
                && self.stopped_broker().is_none_or(|id| group.brokers.contains(&id))
        })
    }

    /// The findings that a check warns about, unless it fails.
    pub(in crate::cluster) fn tolerated_groups(
        &self,
        check: CheckName,
    ) -> impl Iterator<Item = &Group> {
        self.groups.iter().filter(move |group| {
            let is_broken =
                group.claim.question == Question::Now && group.claim.effect != Effect::Reassigning;
            let is_relevant = match self.asked {
                Asked::State | Asked::Change => is_broken,
                Asked::Replace(_) => is_broken || self.endangers(group),
                Asked::Restart(_) => group.claim.question == Question::Now,
            };
            is_relevant && check_of_finding(group) == check
        })
    }

    /// The findings that fail the check of the replicas, the racks or the quorum. Those about the stopped broker come first.
    pub(in crate::cluster) fn failing_groups(
        &self,
        check: CheckName,
    ) -> impl Iterator<Item = &Group> {
        let stops_broker = |group: &&Group| {
            group.is_about_restart()
                && group.risk() > Risk::Safe
                && self.stopped_broker().is_some_and(|id| group.brokers.contains(&id))
        };
        let fails = |group: &&Group| match self.asked {
            Asked::Restart(_) | Asked::Replace(_) => self
                .copied
                .copies
                .replaced()
                .is_some_and(|id| self.endangers(group) && self.concerns(group, id)),
            Asked::State => {
                group.risk() > Risk::Safe
                    && ![Question::Change, Question::Advice, Question::Copy]
                        .contains(&group.claim.question)
            }
            Asked::Change => match group.claim.question {
                Question::Now => {
                    group.claim.effect == Effect::LosesQuorum && group.claim.is_certain
                }
                question => question == Question::Change,
            },
        };
        let others = self.groups.iter().filter(move |group| !stops_broker(group)).filter(fails);
        let all = self.groups.iter().filter(stops_broker).chain(others);
        all.filter(move |group| check_of_finding(group) == check)
    }

    /// Whether a finding is about the quorum, or about a partition that has a replica on this broker.
    fn concerns(&self, group: &Group, broker: u32) -> bool {
        let has_replica = |&(topic, number): &(usize, u32)| {
            self.model.topics[topic]
                .partition(number)
                .is_none_or(|partition| partition.replicas.contains(&broker))
        };
        group.partitions.is_empty() || group.partitions.iter().any(has_replica)
    }

    /// Whether partitions are unavailable, or a single fault can do lasting harm.
    fn endangers(&self, group: &Group) -> bool {
        let includes_restarts = self.simulator.faults.contains(&EventKind::Restart);
        match group.claim.question {
            Question::Now => group.risk() > Risk::Safe,
            Question::Restart if group.kinds == [EventKind::Restart] && !includes_restarts => false,
            Question::Restart | Question::Faults => group.claim.effect >= Effect::Unknown,
            Question::Racks | Question::Change | Question::Advice | Question::Copy => false,
        }
    }
}
