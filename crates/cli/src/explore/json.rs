//! An exploration as JSON. Names and shapes here are for other people's scripts.

use std::collections::BTreeMap;

use highwater_explorer::kafka::{Disturbance, Guard, Settings};
use highwater_explorer::search::{Budget, FaultKind, FaultLimits, Progress};
use highwater_explorer::session::{SearchAnswer, SearchRequest};
use highwater_messages::Locale;
use highwater_messages::{Lang, operator};
use highwater_protocol::BrokerId;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::node_ids::NodeIds;
use highwater_queries::explorer::ProgressFields;
use serde::Serialize;

use super::{Explored, told};

#[derive(Serialize)]
pub(super) struct SearchReport {
    request: Model,
    before: Vec<EarlierSearch>,
    budget: Bounds,
    answer: &'static str,
    limit: Option<&'static str>,
    violation: Option<Counterexample>,
    assumptions: Option<Vec<Assumption>>,
    #[serde(with = "ProgressFields")]
    progress: Progress,
}

#[derive(Serialize)]
#[serde(tag = "model", rename_all = "lowercase")]
enum Model {
    Kafka {
        generation: &'static str,
        rf: u8,
        #[serde(rename = "min.insync.replicas")]
        min_insync_replicas: u8,
        acks: &'static str,
        #[serde(rename = "unclean.leader.election.enable")]
        unclean: bool,
        records: u8,
        preloaded: u8,
        #[serde(rename = "fetch.records")]
        fetch_records: Option<u8>,
        without: Option<&'static str>,
        question: &'static str,
    },
    Reference {
        reference: &'static str,
        claim: &'static str,
        replicas: u8,
        log: u8,
        records: u8,
        epochs: u8,
    },
}

#[derive(Serialize)]
struct EarlierSearch {
    budget: Bounds,
    distinct: u32,
}

#[derive(Serialize)]
struct Bounds {
    faults: Option<Limits>,
    #[serde(rename = "deeds")]
    operations: Option<Limits>,
    states: u32,
    depth: Option<u32>,
    bytes: Option<u64>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Limits {
    total: u8,
    #[serde(flatten)]
    by_kind: BTreeMap<&'static str, KindLimit>,
}

#[derive(Serialize)]
#[serde(rename_all = "lowercase")]
enum KindLimit {
    Free,
    #[serde(untagged)]
    Max(u8),
}

#[derive(Serialize)]
struct Counterexample {
    faults: u32,
    #[serde(rename = "deeds")]
    operations: u32,
    steps: Vec<Step>,
    scenario: Option<String>,
}

#[derive(Serialize)]
struct Step {
    step: String,
    fault: bool,
    #[serde(rename = "deed")]
    is_operation: bool,
    text: String,
}

#[derive(Serialize)]
struct Assumption {
    name: &'static str,
    text: String,
}

/// The whole report.
pub(super) fn of(explored: &Explored, ids: &NodeIds, lang: Lang) -> SearchReport {
    let Explored { request, report, answer, before } = explored;
    let (word, limit) = match answer {
        SearchAnswer::Violated(_) => ("violated", None),
        SearchAnswer::Exhausted { .. } => ("exhausted", None),
        SearchAnswer::LimitHit { limit } => ("limit-hit", Some(limit.name())),
    };
    let before = before.iter().map(|(request, report)| EarlierSearch {
        budget: budget(request),
        distinct: report.progress.distinct,
    });
    SearchReport {
        request: asked(request),
        before: before.collect(),
        budget: budget(request),
        answer: word,
        limit,
        violation: violation(request, answer, ids, lang),
        assumptions: assumptions(answer, lang),
        progress: report.progress,
    }
}

fn asked(request: &SearchRequest) -> Model {
    match request {
        SearchRequest::Kafka(request) => {
            let settings = &request.settings;
            Model::Kafka {
                generation: settings.generation.name(),
                rf: settings.replication_factor,
                min_insync_replicas: settings.min_insync_replicas,
                acks: settings.acks.name(),
                unclean: settings.unclean == UncleanElection::Enabled,
                records: settings.records,
                preloaded: settings.preloaded,
                fetch_records: Some(settings.fetch_records)
                    .filter(|records| *records != Settings::ALL_RECORDS),
                without: settings.without.map(Guard::name),
                question: request.question.name(),
            }
        }
        SearchRequest::Reference(request) => {
            let (model, bounds) = (&request.model, request.model.bounds);
            Model::Reference {
                reference: model.variant.name(),
                claim: model.claim.name(),
                replicas: bounds.replicas(),
                log: bounds.log(),
                records: bounds.records(),
                epochs: bounds.epochs(),
            }
        }
    }
}

/// The bounds; one that is as large as can be is `null`.
fn budget(request: &SearchRequest) -> Bounds {
    let Budget { states, depth, bytes, faults, operations } = request.budget();
    let (faults, operations) = match request {
        SearchRequest::Kafka(_) => (
            Some(limits(faults, &Disturbance::KINDS)),
            Some(limits(operations, &Disturbance::OPERATION_KINDS)),
        ),
        SearchRequest::Reference(_) => (None, None),
    };
    Bounds {
        faults,
        operations,
        states: *states,
        depth: Some(*depth).filter(|depth| *depth < u32::MAX - 1),
        bytes: Some(*bytes).filter(|bytes| *bytes < u64::MAX),
    }
}

fn limits(limits: &FaultLimits, kinds: &[(FaultKind, &'static str)]) -> Limits {
    let limit =
        |kind| if limits.is_free(kind) { KindLimit::Free } else { KindLimit::Max(limits.of(kind)) };
    Limits {
        total: limits.total,
        by_kind: kinds.iter().map(|(kind, name)| (*name, limit(*kind))).collect(),
    }
}

fn violation(
    request: &SearchRequest,
    answer: &SearchAnswer,
    ids: &NodeIds,
    lang: Lang,
) -> Option<Counterexample> {
    let SearchAnswer::Violated(found) = answer else {
        return None;
    };
    let steps = found.steps.iter().map(|step| Step {
        step: with_node_ids(&step.text, ids),
        fault: step.is_fault,
        is_operation: step.is_operation,
        text: told::sentence(request, step, &Locale::new(lang, ids)),
    });
    Some(Counterexample {
        faults: found.faults,
        operations: found.operations,
        steps: steps.collect(),
        scenario: super::playable(request, found, ids),
    })
}

/// A step such as `crash 0` or `reassign 0,2`, with these ids.
fn with_node_ids(step: &str, ids: &NodeIds) -> String {
    match step.split_once(' ') {
        Some((name, brokers)) if name != Disturbance::SetMinInsyncReplicas(0).name() => {
            let id = |word: &str| {
                word.parse().map_or(word.to_owned(), |id| ids.get(BrokerId(id)).to_string())
            };
            format!("{name} {}", brokers.split(',').map(id).collect::<Vec<_>>().join(","))
        }
        _ => step.to_owned(),
    }
}

fn assumptions(answer: &SearchAnswer, lang: Lang) -> Option<Vec<Assumption>> {
    let SearchAnswer::Exhausted { assumptions } = answer else {
        return None;
    };
    let entry =
        |name: &'static str| Assumption { name, text: operator::assumption(lang, name).to_owned() };
    Some(assumptions.iter().map(|assumption| entry(assumption.name())).collect())
}
