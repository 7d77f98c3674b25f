//! The checks that answer the user's question. The headline, `passes` and `mustWait` follow from their results.
//!
//! A check is yes, no or not known, and only a yes from all of them gives a yes. Disk space, the time of a copy, throttles,
//! racks and logs are left out while the input has nothing about them. A part of their evidence makes the rest necessary.

mod findings;

use std::cmp::Reverse;
use std::collections::BTreeSet;

use highwater_cluster_input::paste::Doubt;
use highwater_protocol::catch_up::CatchUp;
use highwater_protocol::sorting::{InsertAll, SharedSort};

use super::change::Change;
use super::copies::{Copies, Task};
use super::model::Coverage;
use super::space::{Fit, Space};
use super::{Analysis, BrokerState, CheckName, CheckStatus, Risk};
use crate::files::Alert;
use crate::ranking::Harm;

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

/// The status of a check that is left out without input.
fn status(fails: bool, has_input: bool) -> CheckStatus {
    match (fails, has_input) {
        (true, _) => CheckStatus::Failed,
        (false, true) => CheckStatus::Passed,
        (false, false) => CheckStatus::NotChecked,
    }
}

impl CheckStatus {
    /// A check whose evidence is needed can't be left out.
    fn needed_if(self, is_needed: bool) -> CheckStatus {
        if is_needed && self == CheckStatus::NotChecked { CheckStatus::NotKnown } else { self }
    }

    fn doubted_if(self, is_doubted: bool) -> CheckStatus {
        if is_doubted { self.max(CheckStatus::NotKnown) } else { self }
    }
}

/// The check that a doubt keeps from passing.
pub(super) fn check_of(doubt: &Doubt) -> CheckName {
    match doubt {
        Doubt::NoQuorum(_) | Doubt::NoController => CheckName::Quorum,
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
    /// The checks with their results. Those that have found something come first, in the order of their harm.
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
            (CheckName::DiskSpace, self.check_disk_space()),
        ];
        checks.extend(has_copy.then(|| (CheckName::CopyTime, self.check_copy_time())));
        checks.extend(
            (is_restart || self.asked == Asked::State)
                .then(|| (CheckName::Throttles, self.check_throttles())),
        );
        let has_racks = self.asked == Asked::Change
            || self.asked == Asked::State && !self.model.racks().is_empty();
        checks.extend(has_racks.then(|| (CheckName::Racks, self.check_racks())));
        checks.push((CheckName::Logs, self.check_logs()));
        let is_state = self.asked == Asked::State;
        checks
            .extend(self.alerts.other.as_ref().map(|_| (CheckName::Files, status(is_state, true))));
        for (name, status) in &mut checks {
            if self.warns(*name, *status) {
                *status = CheckStatus::Warning.max(*status);
            }
        }
        checks.sort_shared_by_key(|&(name, status)| {
            Reverse(
                (status > CheckStatus::NotChecked).then(|| (self.harm_of(name, status), status)),
            )
        });
        checks
    }

    /// The harm of the first evidence of a check.
    pub(super) fn harm_of(&self, check: CheckName, status: CheckStatus) -> Harm {
        let found = match check {
            _ if status <= CheckStatus::NotChecked => None,
            CheckName::Logs | CheckName::Files => self.alert_of(check).map(|alert| alert.harm),
            CheckName::Replicas if self.model.failed_directories().next().is_some() => {
                Some(Harm::Outage)
            }
            _ => self.ranked_groups(check).first().map(|group| group.harm()),
        };
        let is_unclean = check == CheckName::Replicas && !self.unclean_topics().is_empty();
        let least = if self.follows_from_other_check(check, status) {
            Harm::Degraded
        } else {
            Harm::of_status(status)
        };
        found.max(is_unclean.then_some(Harm::LossAfterTwoFaults)).unwrap_or_default().max(least)
    }

    pub(super) fn alert_of(&self, check: CheckName) -> Option<&Alert> {
        let logs = [&self.alerts.current, &self.alerts.earlier].into_iter().flatten();
        match check {
            CheckName::Files => self.alerts.other.as_ref(),
            CheckName::Logs => logs.rev().max_by_key(|alert| alert.harm),
            _ => None,
        }
    }

    /// Whether a check is not known only because another check doubts the description.
    pub(super) fn follows_from_other_check(&self, check: CheckName, status: CheckStatus) -> bool {
        matches!(check, CheckName::Replicas | CheckName::Racks)
            && status == CheckStatus::NotKnown
            && self.is_description_doubted()
            && self.failing_groups(check).next().is_none()
    }

    pub(super) fn is_description_doubted(&self) -> bool {
        self.model.may_be_stale() || !self.check_input().passes()
    }

    /// The topics in question that are known to allow an unclean election, and have a replica that could win it.
    pub(super) fn unclean_topics(&self) -> Vec<&String> {
        let (stopped, is_change) = (self.stopped_broker(), self.asked == Asked::Change);
        let topics = self.model.topics.iter().filter(|topic| {
            let mut replicas = topic.partitions.iter().map(|partition| &partition.replicas);
            !is_change
                && topic.settings.unclean == [true]
                && replicas.any(|ids| ids.len() > 1 && stopped.is_none_or(|id| ids.contains(&id)))
        });
        let has_setting =
            self.simulator.versions.iter().any(|kafka| kafka.supports_unclean_setting());
        topics.filter(|_| has_setting).map(|topic| &topic.name).collect()
    }

    /// Whether a check has found something that is not healthy, even if the question's answer does not depend on it.
    fn warns(&self, check: CheckName, status: CheckStatus) -> bool {
        let (model, has_passed) = (&self.model, status == CheckStatus::Passed);
        match check {
            CheckName::Replicas => {
                let is_unhealthy = self.tolerated_groups(check).next().is_some()
                    || !self.unclean_topics().is_empty()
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
                    || self.replaced_voter().is_some()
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
            CheckName::Logs | CheckName::Files => self.alert_of(check).is_some(),
            CheckName::Input | CheckName::Racks => false,
        }
    }

    /// The nodes in question that lose their data when their pod is restarted.
    pub(super) fn ephemeral_nodes(&self) -> Vec<u32> {
        let mut nodes = self.model.ephemeral_nodes();
        nodes.retain(|id| self.stopped_broker().is_none_or(|asked| asked == *id));
        nodes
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

    /// Whether the input shows that the controllers keep their majority without any one rack.
    pub(super) fn quorum_survives_racks(&self) -> bool {
        self.model.racks().keys().all(|rack| self.quorum.is_known_to_survive(&self.model, rack))
    }

    fn check_racks(&self) -> CheckStatus {
        let is_known = self.without_rack().is_empty()
            && self.model.partitions().next().is_some()
            && !self.is_description_doubted()
            && (self.asked == Asked::Change || self.quorum_survives_racks());
        status(self.is_refuted(CheckName::Racks), is_known)
            .needed_if(!self.model.racks().is_empty())
            .doubted_if(self.failing_groups(CheckName::Racks).next().is_some())
    }

    /// A replaced broker gets disks of the same size, unless the user gives their space.
    fn check_disk_space(&self) -> CheckStatus {
        let copies = &self.copied.copies;
        let has_part =
            self.model.load.free_space.is_some() || copies.task == Task::Plan && copies.bytes() > 0;
        let has_copy = copies.task != Task::Running && !copies.arrivals.is_empty();
        self.copied.disk_space().needed_if(has_copy && has_part)
    }

    /// The user may not know of a throttle that is set. For a throttle that the user has chosen, the answer says at which write rate it stalls.
    fn check_copy_time(&self) -> CheckStatus {
        let copies = &self.copied.copies;
        let is_set = copies.limits.lowest().is_some_and(|(_, line)| line.is_some());
        copies.copy_time().needed_if(is_set && copies.task != Task::Running)
    }

    /// How bad the worst finding is.
    #[must_use]
    pub fn harm(&self) -> Harm {
        let harms = self.checks().into_iter().map(|(name, status)| self.harm_of(name, status));
        harms.max().unwrap_or_default()
    }

    pub(crate) fn passes(&self) -> bool {
        self.checks().iter().all(|(_, status)| status.passes())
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
        status(false, model.is_whole())
            .doubted_if(is_incomplete || model.is_cut_short() || is_unreachable || is_doubted)
    }

    /// Whether a doubt only concerns topics that the change leaves alone.
    fn is_beside_plan(&self, doubt: &Doubt) -> bool {
        let Some(Change { targets, .. }) = &self.change else { return false };
        match doubt {
            Doubt::Selection(_) => true,
            Doubt::Undescribed(names) => {
                !targets.is_empty()
                    && targets.keys().all(|topic| !names.contains(&self.model.topics[*topic].name))
            }
            _ => false,
        }
    }

    fn check_replicas(&self) -> CheckStatus {
        let (model, copies) = (&self.model, &self.copied.copies);
        let fails = self.is_refuted(CheckName::Replicas)
            || model.failed_directories().any(|(broker, ..)| copies.replaced() != Some(broker))
            || !copies.cordoned.is_empty()
            || self.change.as_ref().is_some_and(|change| !change.down.is_empty())
            || copies.invalid_directory.is_some()
            || copies.loses_last_copy();
        let is_known = !self.is_description_doubted()
            && model.partitions().next().is_some()
            && self.failing_groups(CheckName::Replicas).next().is_none()
            && !self.stops_broker_in_reassignment();
        status(fails, is_known).needed_if(true)
    }

    pub(super) fn stops_broker_in_reassignment(&self) -> bool {
        self.stopped_broker().is_some_and(|id| self.brokers_in_reassignment().contains(&id))
    }

    /// The state of ZooKeeper, and of controllers that the question does not touch, is left out unless the input shows it.
    fn check_quorum(&self) -> CheckStatus {
        let (model, quorum) = (&self.model, &self.quorum);
        let controller = self.restarted_controller().map(|id| quorum.restart_risk(model, id));
        let fails = self.is_refuted(CheckName::Quorum) || controller >= Some(Risk::StopsWrites);
        let broker = self.stopped_broker().filter(|_| controller.is_none());
        let is_doubted = self.is_doubted(CheckName::Quorum)
            || quorum.lacks_voters
            || model.quorum.error.is_some()
            || self.failing_groups(CheckName::Quorum).next().is_some()
            || controller == Some(Risk::Unknown)
            || broker.is_some_and(|id| !quorum.is_known_to_spare(model, id));
        status(fails, self.is_quorum_observed()).doubted_if(is_doubted)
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
        let has_loss = self.alerts.current.as_ref().is_some_and(|alert| alert.harm == Harm::Loss)
            || self.model.doubts.iter().any(|doubt| matches!(doubt, Doubt::QuorumConflict(_)));
        status(
            has_loss,
            self.model.has_server_log && !has_unknown_line && !self.model.is_cut_short(),
        )
        .doubted_if(self.is_doubted(CheckName::Logs))
    }

    fn check_throttles(&self) -> CheckStatus {
        let results =
            self.throttled_restarts().map(|(_, copies)| copies.copy_time().needed_if(true));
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
}
