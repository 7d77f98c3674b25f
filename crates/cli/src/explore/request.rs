//! Builds the explorer's request from the arguments.

use highwater_engine::command::Command;
use highwater_explorer::kafka::Settings;
use highwater_explorer::lab::exhibit;
use highwater_explorer::reference::{Bounds, Variant};
use highwater_explorer::search::Budget;
use highwater_explorer::session::{KafkaRequest, ReferenceRequest, RequestError, SearchRequest};
use highwater_scenario::Action;
use highwater_scenario::model::Scenario;

use super::args::ExploreArgs;
use crate::outcome::CommandResult;

pub(super) fn of(
    args: &ExploreArgs,
    scenario: Option<&Scenario>,
) -> Result<SearchRequest, CommandResult> {
    let request = match args.reference.first() {
        Some(variant) => reference(args, *variant).map(SearchRequest::Reference),
        None => kafka(args, scenario).map(SearchRequest::Kafka),
    };
    request.map_err(|error| CommandResult::bad_input(error.to_string()))
}

fn kafka(args: &ExploreArgs, scenario: Option<&Scenario>) -> Result<KafkaRequest, RequestError> {
    let mut request = KafkaRequest::default();
    match (args.exhibit, scenario, args.without.first().copied()) {
        (Some(guard), _, _) | (None, None, Some(guard)) => request = exhibit(guard),
        (None, Some(scenario), _) => copy_settings(scenario, &mut request.settings),
        (None, None, None) => {}
    }
    let settings = &mut request.settings;
    set(&mut settings.generation, args.generation);
    set(&mut settings.replication_factor, args.topic.0.replication_factor());
    set(&mut settings.min_insync_replicas, args.topic.0.min_insync_replicas());
    set(&mut settings.unclean, args.topic.0.unclean());
    set(
        &mut settings.acks,
        args.producer.0.acks().or(args.producer.0.client().map(|it| it.defaults().acks)),
    );
    set(&mut settings.records, args.records);
    set(&mut settings.preloaded, args.preloaded);
    set(&mut settings.fetch_records, args.fetch_records);
    settings.without = args.without.last().copied().or(settings.without);
    settings.check().map_err(RequestError::Settings)?;
    set(&mut request.question, args.question);
    set(&mut request.budget.faults.total, args.faults);
    set(&mut request.budget.operations.total, args.operations);
    for (kind, max) in &args.limit {
        request.limit(*kind, *max);
    }
    limit_resources(args, &mut request.budget);
    Ok(request)
}

fn reference(args: &ExploreArgs, variant: Variant) -> Result<ReferenceRequest, RequestError> {
    let mut request = ReferenceRequest::usual(variant);
    let default = request.model.bounds;
    let bounds = Bounds::new(
        args.replicas.unwrap_or(default.replicas()),
        args.log.unwrap_or(default.log()),
        args.records.unwrap_or(default.records()),
        args.epochs.unwrap_or(default.epochs()),
    );
    request.model.bounds = bounds.ok_or(RequestError::Bounds)?;
    set(&mut request.model.claim, args.claim);
    limit_resources(args, &mut request.budget);
    Ok(request)
}

fn limit_resources(args: &ExploreArgs, budget: &mut Budget) {
    set(&mut budget.states, args.states);
    set(&mut budget.depth, args.depth.map(|depth| depth.min(Budget::unlimited().depth)));
    set(&mut budget.bytes, args.memory.map(|mib| mib << 20));
}

/// Copies the settings of a scenario's first partition, and the acks of its first write.
fn copy_settings(scenario: &Scenario, settings: &mut Settings) {
    let config = highwater_scenario::Settings::NONE.config(scenario);
    settings.generation = config.kafka.generation();
    if let Some(topic) = config.topics.first() {
        settings.replication_factor =
            topic.assignments.first().map_or(0, |replicas| replicas.len() as u8);
        settings.min_insync_replicas = topic.min_insync_replicas;
        settings.unclean = config.unclean(topic);
    }
    let acks = scenario.script().iter().find_map(|statement| match &statement.action {
        Action::Command(Command::Produce(produce)) => Some(produce.acks),
        Action::Command(command) => command.traffic().map(|traffic| traffic.acks),
        _ => None,
    });
    set(&mut settings.acks, acks);
}

fn set<T>(field: &mut T, value: Option<T>) {
    if let Some(value) = value {
        *field = value;
    }
}
