//! Combines the topics with the same advice, and checks the copy of each recommended plan.

use highwater_protocol::sorting::{InsertAll, SharedSort};

use super::advice::{Readiness, TopicAdvice};
use super::checks::CheckedCopies;
use super::copies::{Copies, Task, Transfer};
use super::model::Model;
use super::space::Volumes;
use crate::remedies::{Advice, Mishap, Remedy};

/// Why a change is recommended.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Reason {
    OneReplica,
    TwoReplicas,
    UnknownMinimum,
    Mishap(Mishap),
}

pub(super) struct Proposal {
    pub(super) remedy: Remedy,
    pub(super) reason: Reason,
    pub(super) readiness: Readiness,
    /// Indices into the advice.
    pub(super) members: Vec<usize>,
    pub(super) plan: Option<CheckedCopies>,
}

/// Marks the advice whose plan fails a check as having to wait. Plans run one after another, and after the `earlier` copies.
pub(super) fn combine(
    model: &Model,
    volumes: &Volumes,
    advice: &mut [TopicAdvice],
    mut earlier: Vec<Transfer>,
) -> Vec<Proposal> {
    let mut proposals: Vec<Proposal> = Vec::new();
    for (
        index,
        &TopicAdvice { topic, advice: Advice { remedy, mishap, replicas, .. }, readiness, .. },
    ) in advice.iter().enumerate()
    {
        let reason = match (remedy, mishap) {
            (Remedy::Replicas(_), _) if replicas == 1 => Reason::OneReplica,
            (Remedy::Replicas(_), _) => Reason::TwoReplicas,
            (_, Mishap::LastCopy) if model.topics[topic].settings.min_isr.len() > 1 => {
                Reason::UnknownMinimum
            }
            _ => Reason::Mishap(mishap),
        };
        match proposals.iter_mut().find(|known| {
            (known.remedy, known.reason, known.readiness) == (remedy, reason, readiness)
        }) {
            Some(known) => known.members.push(index),
            None => proposals.push(Proposal {
                remedy,
                reason,
                readiness,
                members: vec![index],
                plan: None,
            }),
        }
    }
    proposals.sort_shared_by_key(|proposal| {
        (proposal.readiness == Readiness::AfterPlan, advice[proposal.members[0]].advice.replicas)
    });
    for Proposal { readiness, members, plan, .. } in &mut proposals {
        if !matches!(readiness, Readiness::Ready | Readiness::After(_))
            || advice[members[0]].targets.is_empty()
        {
            continue;
        }
        let targets = members
            .iter()
            .map(|index| (advice[*index].topic, advice[*index].targets.clone()))
            .insert_all();
        let copies = Copies::new(model, Task::Recommendation, &targets);
        let mut spaces = volumes.spaces(model, &copies, &earlier);
        spaces.retain(|space| space.needed.is_some());
        let checked = plan.insert(CheckedCopies { copies, spaces });
        if checked.fails() {
            members.iter().for_each(|index| advice[*index].advice.must_wait = true);
        } else {
            earlier.extend(&checked.copies.arrivals);
        }
    }
    proposals
}
