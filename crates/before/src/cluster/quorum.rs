//! Which brokers and racks the controller quorum can't lose.

use std::collections::BTreeSet;
use std::rc::Rc;

use highwater_kafka_text::paste::Hint;
use highwater_protocol::KafkaVersion;
use highwater_protocol::quorum::is_majority;
use highwater_protocol::sorting::InsertAll;

use super::effects::Stage;
use super::groups::{Claim, Group};
use super::model::Model;
use super::possibilities::Condition;
use super::{BrokerState, Effect, Question, Risk, Unknown};
use crate::event_kind::EventKind;
use crate::shape::{MAX_BROKERS, slots};

/// The largest cluster in which every broker is plausibly a voter, and the largest quorum of a scenario.
pub(super) const MAX_COMBINED: usize = 5;

pub(super) struct Quorum {
    pub(super) voters: BTreeSet<u32>,
    /// The nodes that are down, and the voters that are too far behind to help commit.
    pub(super) down: BTreeSet<u32>,
    pub(super) is_known: bool,
    /// Whether the voters are unknown although the next event could cost the majority.
    pub(super) is_in_doubt: bool,
    /// The voter of a KRaft quorum that has no other.
    pub(super) only_voter: Option<u32>,
}

impl Quorum {
    /// `stopped` has the nodes whose shutdown is simulated.
    pub(super) fn new(model: &Model, stopped: &[u32], versions: &[KafkaVersion]) -> Quorum {
        let (state, voters) = (&model.quorum, model.voters());
        let is_known = state.typed_voters.is_some() || !voters.is_empty();
        let down: BTreeSet<u32> = model
            .ids(|node| !node.is_running())
            .into_iter()
            .chain(state.stale_voters.union(&state.lagging_voters).copied())
            .chain(model.unreachable.intersection(&voters).copied())
            .chain(stopped.iter().copied())
            .insert_all();
        let has_zookeeper = model.release.hints.contains(&Hint::EarlyTool)
            || versions.iter().all(|kafka| kafka.uses_zookeeper());
        let is_in_doubt =
            !is_known && !has_zookeeper && (!down.is_empty() || model.racks().len() == 2);
        let may_use_kraft = versions.iter().any(|kafka| !kafka.uses_zookeeper());
        let only_voter = voters.first().copied().filter(|_| voters.len() == 1 && may_use_kraft);
        let mut quorum = Quorum { voters, down, is_known, is_in_doubt, only_voter };
        if is_in_doubt && (3..=MAX_COMBINED).contains(&model.brokers.len()) {
            quorum.voters = model.brokers.keys().copied().collect();
            // The input shows the work of a controller, so these can't be the voters if most of them are down.
            if !quorum.survives(&model.ids(|node| node.state == BrokerState::Down)) {
                quorum.voters.clear();
            }
        }
        quorum
    }

    /// Whether a majority is left while exactly these nodes are down.
    pub(super) fn survives(&self, down: &[u32]) -> bool {
        let voters = self.voters.iter().take(MAX_BROKERS);
        self.voters.is_empty()
            || is_majority(
                voters.clone().filter(|id| !down.contains(id)).count(),
                slots(0..voters.count()),
            )
    }

    /// Whether a broker may be a voter that the quorum needs, because others are behind and the input doesn't say which.
    pub(super) fn may_need(&self, model: &Model, id: u32) -> bool {
        model.quorum.has_unnamed_lagging_voter && (!self.is_known || self.voters.contains(&id))
    }

    /// The risk of restarting a voter that is not a broker. Only the quorum itself can show that the others run.
    pub(super) fn restart_risk(&self, model: &Model, id: u32) -> Risk {
        let is_observed = !model.quorum.voters.is_empty() && model.quorum.has_voter_lag;
        if !self.down.contains(&id)
            && !self.survives(&Vec::from_iter(self.down.iter().copied().chain([id])))
        {
            Risk::StopsWrites
        } else if is_observed && !self.may_need(model, id) {
            Risk::Safe
        } else {
            Risk::Unknown
        }
    }

    pub(super) fn findings(&self, model: &Model) -> Vec<Group> {
        let breaks = |more: &[u32]| {
            !self.survives(&self.down.iter().chain(more).copied().collect::<Vec<_>>())
        };
        let unknowns = (!self.is_known).then_some(Unknown::Quorum).into_iter().collect();
        let condition = Rc::new(Condition { unknowns, ..Condition::default() });
        let group = |question, kind: Option<EventKind>, rack, brokers: Vec<u32>| Group {
            claim: Claim {
                question,
                stage: Stage::Current,
                effect: Effect::LosesQuorum,
                is_certain: self.is_known,
                has_broker_ids: true,
                rack,
                condition: condition.clone(),
            },
            kinds: kind.into_iter().collect(),
            brokers: brokers.into_iter().collect(),
            partitions: Vec::new(),
            example: None,
        };
        let mut found = Vec::new();
        if breaks(&[]) {
            found.push(group(Question::Now, None, None, Vec::new()));
        }
        let mut needed = model.ids(|node| node.is_running());
        needed.retain(|id| breaks(&[*id]));
        if !needed.is_empty() {
            found.push(group(Question::Restart, Some(EventKind::Restart), None, needed));
        }
        for (rack, brokers) in model.racks().into_iter().filter(|(_, brokers)| breaks(brokers)) {
            found.push(group(Question::Racks, Some(EventKind::PowerFails), Some(rack), brokers));
        }
        let lagging = Rc::new(Condition {
            unknowns: [Unknown::Quorum].into(),
            lagging_voters: true,
            ..Condition::default()
        });
        let if_lagging = |group: Group| Group {
            claim: Claim { is_certain: false, condition: lagging.clone(), ..group.claim },
            ..group
        };
        let mut maybe = model.ids(|node| node.is_running());
        maybe.retain(|id| self.may_need(model, *id) && !breaks(&[*id]));
        for (rack, brokers) in model.racks() {
            if !breaks(&brokers) && brokers.iter().any(|id| maybe.contains(id)) {
                let kind = Some(EventKind::PowerFails);
                found.push(if_lagging(group(Question::Racks, kind, Some(rack), brokers)));
            }
        }
        if !maybe.is_empty() {
            found.push(if_lagging(group(Question::Restart, Some(EventKind::Restart), None, maybe)));
        }
        found
    }
}
