//! Which brokers and racks the controller quorum can't lose.

use std::collections::BTreeSet;
use std::rc::Rc;

use highwater_cluster_input::paste::Hint;
use highwater_protocol::KafkaVersion;
use highwater_protocol::quorum::is_majority;
use highwater_protocol::sorting::InsertAll;

use super::effects::Stage;
use super::groups::{Claim, Group};
use super::model::Model;
use super::possibilities::Condition;
use super::{Effect, Question, Risk, Unknown};
use crate::event_kind::EventKind;
use crate::shape::{MAX_BROKERS, slots};

pub(super) struct Quorum {
    pub(super) voters: BTreeSet<u32>,
    /// The nodes that are down, and the voters that are too far behind to help commit.
    pub(super) down: BTreeSet<u32>,
    pub(super) is_known: bool,
    /// Whether the cluster may use KRaft, and nothing says who the voters are.
    pub(super) lacks_voters: bool,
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
        let may_use_kraft = versions.iter().any(|kafka| !kafka.uses_zookeeper());
        let only_voter = voters.first().copied().filter(|_| voters.len() == 1 && may_use_kraft);
        Quorum { voters, down, is_known, lacks_voters: !is_known && !has_zookeeper, only_voter }
    }

    /// Whether the quorum lacks a majority without these nodes and those that are down already.
    fn breaks(&self, more: &[u32]) -> bool {
        !self.survives(&Vec::from_iter(self.down.iter().chain(more).copied()))
    }

    /// The voters that are no brokers.
    pub(super) fn separate_voters<'a>(&'a self, model: &'a Model) -> impl Iterator<Item = u32> {
        self.voters.iter().copied().filter(|id| !model.brokers.contains_key(id))
    }

    /// Whether the input shows a majority without this broker. Only the quorum itself shows that a separate controller runs.
    pub(super) fn is_known_to_spare(&self, model: &Model, id: u32) -> bool {
        let is_observed = !model.quorum.voters.is_empty() && model.quorum.has_voter_lag;
        let unseen = self.separate_voters(model).filter(|_| !is_observed);
        !self.lacks_voters
            && (!self.voters.contains(&id) || !self.breaks(&Vec::from_iter(unseen.chain([id]))))
    }

    /// The brokers and the separate voters of a rack.
    fn nodes_in(&self, model: &Model, rack: &Rc<str>) -> Vec<u32> {
        let nodes = model.brokers.keys().copied().chain(self.separate_voters(model));
        nodes.filter(|id| model.rack(*id) == Some(rack)).collect()
    }

    pub(super) fn voters_without_rack(&self, model: &Model) -> Vec<u32> {
        self.voters.iter().copied().filter(|id| model.rack(*id).is_none()).collect()
    }

    /// Whether the input shows a majority outside a rack. A voter whose rack is unknown may be in it.
    pub(super) fn is_known_to_survive(&self, model: &Model, rack: &Rc<str>) -> bool {
        !self.voters.is_empty()
            && !self.breaks(&[self.nodes_in(model, rack), self.voters_without_rack(model)].concat())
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
        if !self.down.contains(&id) && self.breaks(&[id]) {
            Risk::StopsWrites
        } else if is_observed && !self.may_need(model, id) {
            Risk::Safe
        } else {
            Risk::Unknown
        }
    }

    pub(super) fn findings(&self, model: &Model) -> Vec<Group> {
        let breaks = |more: &[u32]| self.breaks(more);
        let condition = Rc::new(Condition::default());
        let group = |question, kind: Option<EventKind>, rack, brokers: Vec<u32>| Group {
            claim: Claim {
                question,
                stage: Stage::Current,
                effect: Effect::LosesQuorum,
                is_certain: true,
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
        let mut controllers = Vec::from_iter(self.separate_voters(model));
        controllers.retain(|id| breaks(&[*id]) && !breaks(&[]) && self.only_voter.is_none());
        if !controllers.is_empty() {
            let mut group = group(Question::Restart, Some(EventKind::Restart), None, controllers);
            group.claim.has_broker_ids = false;
            found.push(group);
        }
        let of_voters = self.voters.iter().filter_map(|id| model.rack(*id).cloned());
        let racks: BTreeSet<Rc<str>> = model.racks().into_keys().chain(of_voters).insert_all();
        for rack in racks {
            let nodes = self.nodes_in(model, &rack);
            if breaks(&nodes) {
                found.push(group(Question::Racks, Some(EventKind::PowerFails), Some(rack), nodes));
            }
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
