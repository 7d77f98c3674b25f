//! The checks that answer the user's question. The headline, `passes` and `mustWait` follow from their results.

use std::collections::BTreeSet;

use highwater_kafka_text::paste::Doubt;
use highwater_protocol::catch_up::CatchUp;
use highwater_protocol::sorting::InsertAll;

use super::copies::{Copies, Task};
use super::groups::Group;
use super::model::Coverage;
use super::space::{Fit, Space};
use super::{Analysis, BrokerState, CheckName, CheckStatus, Effect, Question, Risk};
use crate::event_kind::EventKind;

/// A copy that takes longer than 30 days fails its check.
pub(super) const MAX_COPY_SECONDS: u128 = 30 * 86_400;

/// A disk that fills within so many seconds is a warning.
pub(super) const DAY: u128 = 86_400;

/// What the user asks.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Asked {
    State,
    Restart(u32),
    Replace(u32),
    Change,
}

fn status(fails: bool, has_input: bool) -> CheckStatus {
    match (fails, has_input) {
        (true, _) => CheckStatus::Failed,
        (false, true) => CheckStatus::Passed,
        (false, false) => CheckStatus::NotChecked,
    }
}

/// The check that a finding can fail.
fn check_of_finding(group: &Group) -> CheckName {
    if group.claim.effect == Effect::LosesQuorum {
        CheckName::Quorum
    } else if group.claim.rack.is_some() {
        CheckName::Racks
    } else {
        CheckName::Replicas
    }
}

/// The check that a doubt fails.
pub(super) fn check_of(doubt: &Doubt) -> CheckName {
    match doubt {
        Doubt::NoQuorum(_) | Doubt::NoController | Doubt::UnknownVoters => CheckName::Quorum,
        _ if doubt.is_logged() => CheckName::Logs,
        _ => CheckName::Input,
    }
}

/// Some copies, and the disk space that they leave.
pub(super) struct CheckedCopies {
    pub(super) copies: Copies,
    /// The worst comes first.
    pub(super) spaces: Vec<Space>,
}

impl CheckedCopies {
    /// The volumes whose free space must be known: those that receive data, or else all.
    pub(super) fn relevant_spaces(&self) -> impl Iterator<Item = &Space> {
        self.spaces.iter().filter(|space| space.needed.is_some() || self.copies.arrivals.is_empty())
    }

    pub(super) fn disk_space(&self) -> CheckStatus {
        let is_bounded = self.copies.is_whole()
            && !self.copies.has_unchecked_directory
            && matches!(self.copies.catch_up(), CatchUp::Within { .. });
        let is_known = self.relevant_spaces().next().is_some_and(|worst| worst.fit == Fit::Yes);
        status(self.spaces.iter().any(Space::is_at_risk), is_bounded && is_known)
    }

    pub(super) fn fails(&self) -> bool {
        [self.disk_space(), self.copies.copy_time()].contains(&CheckStatus::Failed)
    }
}

impl Copies {
    pub(super) fn copy_time(&self) -> CheckStatus {
        let ends =
            matches!(self.catch_up(), CatchUp::Within { least, .. } if least <= MAX_COPY_SECONDS);
        status(!ends, self.finishes() == Some(true))
    }

    /// Whether the replaced broker has data that no other broker has.
    pub(super) fn loses_last_copy(&self) -> bool {
        self.replaced().is_some() && !self.without_source.is_empty() || !self.only_logs.is_empty()
    }
}

impl Analysis {
    pub(super) fn checks(&self) -> Vec<(CheckName, CheckStatus)> {
        let copies = &self.copied.copies;
        let is_restart = matches!(self.asked, Asked::Restart(_));
        let has_copy = copies.replaced().is_some()
            || !copies.arrivals.is_empty()
                && (copies.task == Task::Plan || self.asked == Asked::State);
        let mut checks = vec![
            (CheckName::Input, self.check_input()),
            (CheckName::Replicas, self.check_replicas()),
            (CheckName::Quorum, self.check_quorum()),
            (CheckName::DiskSpace, self.copied.disk_space()),
        ];
        checks.extend(has_copy.then(|| (CheckName::CopyTime, copies.copy_time())));
        checks.extend(
            (is_restart || self.asked == Asked::State)
                .then(|| (CheckName::Throttles, self.check_throttles())),
        );
        let has_racks = self.asked == Asked::Change
            || self.asked == Asked::State && !self.model.racks().is_empty();
        checks.extend(has_racks.then(|| (CheckName::Racks, self.check_racks())));
        checks.push((CheckName::Logs, self.check_logs()));
        for (name, status) in &mut checks {
            if self.warns(*name, *status) {
                *status = CheckStatus::Warning.max(*status);
            }
        }
        checks
    }

    /// Whether a check has found something that is not healthy, even if the question's answer does not depend on it.
    fn warns(&self, check: CheckName, status: CheckStatus) -> bool {
        let (model, has_passed) = (&self.model, status == CheckStatus::Passed);
        match check {
            CheckName::Replicas => {
                let is_unhealthy = self.tolerated_groups(check).next().is_some()
                    || model.brokers.values().any(|node| node.state != BrokerState::Up)
                    || self.change.as_ref().is_some_and(|change| {
                        change.allows_single_copy || !change.absent.is_empty()
                    });
                has_passed && is_unhealthy
            }
            CheckName::Quorum => {
                let has_voter_down =
                    self.quorum.is_known && !self.quorum.voters.is_disjoint(&self.quorum.down);
                has_voter_down
                    || self.tolerated_groups(check).next().is_some()
                    || model.quorum.has_unnamed_lagging_voter
                    || has_passed && self.quorum.only_voter.is_some()
            }
            CheckName::DiskSpace => {
                let fills = |space: &Space| {
                    space.volume.seconds_left().is_some_and(|seconds| seconds < DAY)
                };
                !self.ephemeral_nodes().is_empty()
                    || has_passed && self.copied.spaces.iter().any(fills)
            }
            CheckName::Throttles => has_passed && self.throttled_restarts().next().is_some(),
            CheckName::CopyTime => has_passed && self.copied.copies.task == Task::Running,
            CheckName::Racks => self.tolerated_groups(check).next().is_some(),
            CheckName::Input | CheckName::Logs => false,
        }
    }

    /// The nodes in question that lose their data when their pod is restarted.
    pub(super) fn ephemeral_nodes(&self) -> Vec<u32> {
        let mut nodes = self.model.ephemeral_nodes();
        nodes.retain(|id| self.stopped_broker().is_none_or(|asked| asked == *id));
        nodes
    }

    /// The findings that a check warns about, unless it fails.
    pub(super) fn tolerated_groups(&self, check: CheckName) -> impl Iterator<Item = &Group> {
        self.groups.iter().filter(move |group| {
            let is_broken =
                group.claim.question == Question::Now && group.claim.effect != Effect::Reassigning;
            let is_relevant = match self.asked {
                Asked::State => is_broken || group.risk() > Risk::Safe,
                Asked::Replace(_) => is_broken || self.endangers(group),
                Asked::Restart(_) | Asked::Change => is_broken,
            };
            is_relevant && check_of_finding(group) == check
        })
    }

    /// The brokers in question that have no known rack.
    pub(super) fn without_rack(&self) -> Vec<u32> {
        let instances = self.change.as_ref().map_or(&self.instances, |change| &change.instances);
        let ids = instances
            .iter()
            .flat_map(|instance| &instance.ids)
            .filter(|id| self.model.rack(**id).is_none());
        Vec::from_iter(ids.copied().insert_all::<BTreeSet<_>>())
    }

    fn check_racks(&self) -> CheckStatus {
        let has_racks = self.without_rack().is_empty()
            && self.model.partitions().next().is_some()
            && !self.model.may_be_stale();
        status(self.failing_groups(CheckName::Racks).next().is_some(), has_racks)
    }

    /// A check without input fails nothing.
    pub(crate) fn passes(&self) -> bool {
        self.checks().iter().all(|(_, status)| *status != CheckStatus::Failed)
    }

    fn is_doubted(&self, check: CheckName) -> bool {
        self.model.doubts.iter().any(|doubt| check_of(doubt) == check)
    }

    fn check_input(&self) -> CheckStatus {
        let model = &self.model;
        let lacks_partitions = |topic: usize| {
            !matches!(model.topics[topic].coverage, Coverage::Whole | Coverage::Manifest)
        };
        let is_incomplete = match self.asked {
            Asked::Restart(_) | Asked::Replace(_) => !model.is_whole(),
            Asked::Change => self
                .change
                .iter()
                .flat_map(|change| &change.instances)
                .any(|changed| lacks_partitions(changed.topic)),
            Asked::State => (0..model.topics.len()).any(lacks_partitions),
        };
        let is_unreachable =
            self.stopped_broker().is_some_and(|id| model.unreachable().contains(&id));
        let mut doubts = model.doubts.iter().filter(|doubt| check_of(doubt) == CheckName::Input);
        let is_doubted =
            doubts.any(|doubt| !self.is_beside_plan(doubt)) || !model.contradictions.is_empty();
        status(
            is_incomplete || model.is_cut_short() || is_unreachable || is_doubted,
            model.is_whole(),
        )
    }

    /// Whether a doubt only concerns topics that the plan does not move.
    fn is_beside_plan(&self, doubt: &Doubt) -> bool {
        let (Doubt::Undescribed(names), Some(change)) = (doubt, &self.change) else { return false };
        !change.targets.is_empty()
            && change.targets.keys().all(|topic| !names.contains(&self.model.topics[*topic].name))
    }

    fn check_replicas(&self) -> CheckStatus {
        let (model, copies) = (&self.model, &self.copied.copies);
        let fails = self.failing_groups(CheckName::Replicas).next().is_some()
            || model.failed_directories().any(|(broker, ..)| copies.replaced() != Some(broker))
            || !copies.cordoned.is_empty()
            || self.change.as_ref().is_some_and(|change| !change.down.is_empty())
            || copies.invalid_directory.is_some()
            || copies.loses_last_copy();
        status(
            fails,
            !model.may_be_stale()
                && self.check_input() != CheckStatus::Failed
                && model.partitions().next().is_some(),
        )
    }

    fn check_quorum(&self) -> CheckStatus {
        let state = &self.model.quorum;
        let fails = self.is_doubted(CheckName::Quorum)
            || state.error.is_some()
            || self.failing_groups(CheckName::Quorum).next().is_some()
            || self
                .restarted_controller()
                .is_some_and(|id| self.quorum.restart_risk(&self.model, id) != Risk::Safe);
        status(fails, self.is_quorum_observed() && self.replaced_voter().is_none())
    }

    /// Whether the input shows which voters are caught up.
    pub(super) fn is_quorum_observed(&self) -> bool {
        let state = &self.model.quorum;
        !state.voters.is_empty()
            && (state.has_voter_lag || state.voters.len() == 1)
            && !state.has_unnamed_lagging_voter
    }

    fn check_logs(&self) -> CheckStatus {
        let has_unknown_line =
            self.model.doubts.iter().any(|doubt| matches!(doubt, Doubt::NotUnderstood { .. }));
        status(
            self.is_doubted(CheckName::Logs),
            self.model.has_server_log && !has_unknown_line && !self.model.is_cut_short(),
        )
    }

    fn check_throttles(&self) -> CheckStatus {
        let results = self.throttled_restarts().map(|(_, copies)| copies.copy_time());
        results.max().unwrap_or(status(false, self.model.shows_throttles()))
    }

    /// The brokers in question that a throttle holds back after a restart.
    pub(super) fn throttled_restarts(&self) -> impl Iterator<Item = (&u32, &Copies)> {
        self.restarts
            .iter()
            .filter(|(id, _)| self.stopped_broker().is_none_or(|asked| asked == **id))
    }

    pub(super) fn stopped_broker(&self) -> Option<u32> {
        match self.asked {
            Asked::Restart(id) | Asked::Replace(id) => Some(id),
            Asked::State | Asked::Change => None,
        }
    }

    /// The restarted node, if it is not a broker.
    pub(super) fn restarted_controller(&self) -> Option<u32> {
        self.stopped_broker().filter(|id| !self.model.brokers.contains_key(id))
    }

    pub(super) fn replaced_voter(&self) -> Option<u32> {
        self.copied
            .copies
            .replaced()
            .filter(|id| self.quorum.is_known && self.quorum.voters.contains(id))
    }

    /// The findings that fail the check of the replicas, the racks or the quorum. Those about the stopped broker come first.
    pub(super) fn failing_groups(&self, check: CheckName) -> impl Iterator<Item = &Group> {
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
            Asked::State => self.endangers(group),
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
