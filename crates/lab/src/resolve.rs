//! Makes a script that a real cluster can play, and that holds it to what the engine predicts.
//!
//! Roles become the brokers that had them in the engine. A wait for any result becomes a wait for the engine's result,
//! so a cluster that elects another leader gets stuck there, and is never played on with the wrong broker.

use highwater_engine::Cluster;
use highwater_engine::broker::Process;
use highwater_engine::mirror::Site;
use highwater_engine::pair::Clusters;
use highwater_protocol::{BrokerId, PartitionId};
use highwater_scenario::condition::{Claim, Condition, Polarity};
use highwater_scenario::model::{Scenario, Statement};
use highwater_scenario::retold::with_settings;
use highwater_scenario::roles::BrokerRef;
use highwater_scenario::run::Executed;
use highwater_scenario::{Action, Fit, ScriptEnd, Timeline, judge};

/// The script of a run without roles, loops and restrictions, with the run's settings as its own.
#[must_use]
pub fn without_roles(run: &Timeline) -> Scenario {
    let mut script = Vec::new();
    let start = run.state_at(0);
    let mut leaders: Vec<Condition> = start.partitions().map(|id| leader(&start, id)).collect();
    let mut before = start;
    for Executed { line, position, action, .. } in run.executed() {
        let (state, clusters) = (run.state_at(*position), run.clusters_at(*position));
        let relied_on = role_partitions(run.model(), *line).map(|id| leader(&before, id));
        let mut actions: Vec<Action> =
            relied_on.filter(|it| !leaders.contains(it)).map(Action::Until).collect();
        match action {
            Action::Until(condition) => {
                actions.extend(observable(&state, condition).into_iter().map(Action::Until))
            }
            Action::Expect(condition)
                if run.fit() == Fit::Changed && !judge::holds_in(&clusters, condition) =>
            {
                let found = judge::actual_in(&clusters, &condition.claim);
                let parts =
                    found.parts().into_iter().filter(|part| is_about_a_replica(&state, part));
                actions.extend(parts.cloned().map(Action::Expect));
            }
            other => actions.push(other.clone()),
        }
        for mut action in actions {
            if let Action::Until(condition) | Action::Expect(condition) = &mut action {
                name_cluster(&clusters, &mut condition.claim);
            }
            if let Action::Until(seen @ Condition { claim: Claim::Leader(id, _), .. }) = &action {
                leaders.retain(
                    |known| !matches!(known.claim, Claim::Leader(other, _) if other == *id),
                );
                leaders.push(seen.clone());
            }
            script.push(Statement::on_line(*line, action));
        }
        before = state;
    }
    // Where the engine gets stuck, the cluster may not: it is given the rest as it is written.
    if let Some(last) = run.executed().last().filter(|_| *run.script_end() != ScriptEnd::Finished) {
        script.extend(
            run.model().script().iter().filter(|statement| statement.line > last.line).cloned(),
        );
    }
    with_settings(run.model(), run.settings()).with_script(script)
}

/// The partitions whose roles a line uses.
fn role_partitions(scenario: &Scenario, line: u32) -> impl Iterator<Item = PartitionId> {
    let selectors = scenario.script().iter().flat_map(move |statement| match &statement.action {
        Action::Template(template) if statement.line == line => template.selectors.as_slice(),
        _ => &[],
    });
    selectors.flat_map(|selector| selector.include.iter().chain(&selector.except)).filter_map(
        |item| match item {
            BrokerRef::Role(_, partition) => Some(*partition),
            _ => None,
        },
    )
}

fn leader(state: &Cluster, id: PartitionId) -> Condition {
    judge::actual(state, &Claim::Leader(id, None))
}

/// An offset of a broker without a replica is nothing to compare.
fn is_about_a_replica(state: &Cluster, condition: &Condition) -> bool {
    match condition.claim {
        Claim::Leo(id, broker, _)
        | Claim::Hw(id, broker, _)
        | Claim::Log(id, broker, _)
        | Claim::Epochs(id, broker, _) => state.replica(broker, id).is_some(),
        _ => true,
    }
}

/// What can be seen of a cluster in which a condition has just come true. A wait that only the engine can
/// evaluate follows those that stand for it, so that the script still plays the same run there.
fn observable(state: &Cluster, condition: &Condition) -> Vec<Condition> {
    if !judge::holds(state, condition) || condition.polarity == Polarity::IsNot {
        return vec![condition.clone()];
    }
    let isr = |id| judge::actual(state, &Claim::Isr(id, Default::default()));
    match &condition.claim {
        Claim::All(parts) | Claim::Any(parts) => parts
            .iter()
            .filter(|part| judge::holds(state, part))
            .flat_map(|part| observable(state, part))
            .collect(),
        Claim::Answered(_) => vec![judge::actual(state, &condition.claim)],

        Claim::ElectionDecided(id) | Claim::FailoverDone(id) => {
            [election(state, *id), vec![condition.clone()]].concat()
        }
        Claim::IsrSettled(id) if state.acting_leader(*id).is_some() => {
            vec![isr(*id), condition.clone()]
        }
        Claim::IsrSettled(id) => [election(state, *id), vec![isr(*id), condition.clone()]].concat(),
        Claim::UnderMinIsr(id) => vec![isr(*id)],
        _ => vec![condition.clone()],
    }
}

/// That there is no leader says something only once the running replicas have registered.
fn election(state: &Cluster, id: PartitionId) -> Vec<Condition> {
    let offline = state.registration(id).filter(|partition| partition.leader.is_none());
    let unfenced =
        |broker: &BrokerId| Condition { polarity: Polarity::IsNot, claim: Claim::Fenced(*broker) };
    let running = offline
        .iter()
        .flat_map(|partition| &partition.replicas)
        .filter(|id| state.broker(**id).is_some_and(|broker| broker.process == Process::Running));
    running.map(unfenced).filter(|it| judge::holds(state, it)).chain([leader(state, id)]).collect()
}

/// Writes `target` before each claim on a record that was written after a failover.
fn name_cluster(clusters: &Clusters, claim: &mut Claim) {
    match claim {
        Claim::All(parts) | Claim::Any(parts) => {
            parts.iter_mut().for_each(|it| name_cluster(clusters, &mut it.claim))
        }
        Claim::OnTarget(_) => {}
        _ if judge::site_of(clusters, claim) == Site::Target => {
            *claim = Claim::OnTarget(Box::new(claim.clone()))
        }
        _ => {}
    }
}
