//! The rule by which two versions of Kafka decide differently.

use std::rc::Rc;

use highwater_messages::{Lang, decisions as words, releases};
use highwater_protocol::version::{MetadataMode, Release, Rule};
use highwater_scenario::Timeline;

use super::{Cause, DecisionKind};

/// The rules that a decision can depend on, the oldest first.
fn rules(kind: DecisionKind) -> &'static [Rule] {
    match kind {
        DecisionKind::TruncatedToHighWatermark(_) => &[Rule::LeaderEpochs],
        DecisionKind::TruncatedToLeader(_) => {
            &[Rule::LeaderEpochs, Rule::EpochInResponse, Rule::FetchFencing]
        }
        DecisionKind::TruncatedAfterFencing(_) => &[Rule::FetchFencing],
        DecisionKind::ElectedFromElr(_)
        | DecisionKind::ElectedAfterRemoval(_)
        | DecisionKind::IneligibleAfterUncleanShutdown(_)
        | DecisionKind::ElrCleared => &[Rule::EligibleLeaderReplicas],
        DecisionKind::HighWatermarkNotHeld => &[Rule::StrictMinIsr],
        DecisionKind::HadNoMetadata => &[Rule::RebootstrapByDefault],
        DecisionKind::KeylessAvoided => &[Rule::AdaptivePartitioner],
        DecisionKind::RetryRecognized => &[Rule::Transactions],
        DecisionKind::DelayedEndIgnored => &[Rule::EpochPerTransaction],
        DecisionKind::SessionExpired { .. } => &[Rule::ZooKeeper, Rule::LongZooKeeperSession],
        DecisionKind::Rejected(_) | DecisionKind::BelowMinimum(_) => &[Rule::CappedMinIsr],
        _ => &[],
    }
}

/// The rule behind a cause that only one of the runs has.
pub(crate) fn changed_rule(cause: &Cause, runs: [&Timeline; 2]) -> Option<Rule> {
    let Cause::Changed(decisions) = cause else { return None };
    let [before, now] = runs.map(|run| run.last().kafka());
    decisions.iter().zip(runs).find_map(|(decision, run)| {
        let differing = Vec::from_iter(
            rules(decision.kind).iter().copied().filter(|rule| before.has(*rule) != now.has(*rule)),
        );
        let (first, last) = (*differing.first()?, *differing.last()?);
        match decision.kind {
            DecisionKind::TruncatedToLeader(_) => {
                let rule = differing
                    .into_iter()
                    .find(|rule| *rule == last || prevents_divergence(run, *rule))?;
                // Logs without a common epoch needed a later fix than KIP-279.
                let follower = decision.kind.brokers().iter().next()?;
                let shares_nothing = run
                    .state_at(decision.position)
                    .replica(follower, decision.partition)?
                    .log
                    .entries()
                    .is_empty();
                Some(if rule == Rule::EpochInResponse && shares_nothing {
                    Rule::EpochAtElection
                } else {
                    rule
                })
            }
            DecisionKind::Rejected(isr) | DecisionKind::BelowMinimum(isr) => {
                let state = run.state_at(decision.position);
                (isr.minimum > state.registration(decision.partition)?.replicas.len())
                    .then_some(first)
            }
            _ => Some(first),
        }
    })
}

/// Each of three releases has fixed some divergences, and only a replay shows which one has fixed this one.
fn prevents_divergence(run: &Timeline, rule: Rule) -> bool {
    let Some(release) = first_release(rule) else { return false };
    let settings = run.settings().with_kafka(release.generation().into());
    Timeline::run_to_end(Rc::clone(run.model()), settings)
        .is_ok_and(|replay| !replay.outcome().diverged)
}

fn first_release(rule: Rule) -> Option<Release> {
    let modes = [MetadataMode::ZooKeeper, MetadataMode::KRaft];
    modes.into_iter().find_map(|mode| rule.releases(mode)).map(|(first, _)| first)
}

/// The rule in words, with the release that has introduced it.
pub(crate) fn rule_sentence(rule: Rule, lang: Lang) -> String {
    match first_release(rule) {
        _ if rule == Rule::EpochAtElection => words::older_epoch(lang),
        Some(release) if rule != Rule::ZooKeeper => {
            words::since(lang, release.name(), rule.source(), releases::rule(lang, rule))
        }
        _ => words::session_settings(lang),
    }
}
