//! The names of what the clusters of two runs differ in, apart from their settings.

use highwater_engine::idempotence::Idempotence;
use highwater_messages::{Lang, capacity, grouped, menus as words};
use highwater_scenario::Setup;
use highwater_scenario::own_cluster::ClusterShape;

/// What a scenario's cluster has, and another one's does not.
pub(super) fn differing(other: &Setup, own: &Setup, lang: Lang) -> Vec<String> {
    if other.scenario.has_cluster_of(&own.scenario) {
        return Vec::new();
    }
    let rate = other_rate(other, own).map(|rate| format!("{}/s", grouped(rate.into())));
    let [other, own] = [other, own].map(|played| names(played, lang));
    own.into_iter().filter(|name| !other.contains(name)).chain(rate).collect()
}

/// The records per second, if they differ. The playground raises them with the partitions, which then say enough.
fn other_rate(other: &Setup, own: &Setup) -> Option<u32> {
    let [other, own] = [other, own].map(|Setup { scenario, .. }| {
        (ClusterShape::of(scenario).rate, scenario.topics().first().map(|topic| topic.partitions))
    });
    own.0.filter(|rate| other.0.is_some_and(|it| it != *rate) && own.1 == other.1)
}

/// The number of consumers is left out, since it is a setting too.
fn names(Setup { scenario, settings }: &Setup, lang: Lang) -> Vec<String> {
    let shape = ClusterShape::of(scenario);
    let brokers = match settings.brokers().map_or(shape.brokers, usize::from) {
        1 => words::one_broker(lang),
        count => words::brokers(lang, count),
    };
    let racks = match (shape.racks, shape.tie_breakers) {
        (0, _) => words::shape_no_racks(lang),
        (1, 0) => words::shape_one_rack(lang),
        (count, 0) => words::shape_racks(lang, count),
        (count, _) => words::shape_tie_breaker(lang, count),
    };
    let controllers = match (shape.controllers, shape.is_combined) {
        (0, _) => words::shape_always_up(lang),
        (1, false) => words::shape_one_controller(lang),
        (count, false) => words::shape_controllers(lang, count),
        (1, true) => words::shape_one_combined(lang),
        (count, true) => words::shape_combined(lang, count),
    };
    let retries = match shape.producer.retries {
        Some(count) => format!("retries={count}"),
        None => words::shape_default(lang, "retries"),
    };
    let idempotence = match shape.producer.idempotence {
        Some(value) => format!("enable.idempotence={}", value == Idempotence::On),
        None => words::shape_default(lang, "enable.idempotence"),
    };
    let delay = words::shape_rack_delay(lang, shape.rack_delay);
    let partitions = match scenario.topics().first().map_or(0, |topic| topic.partitions) {
        1 => words::one_partition(lang),
        count => words::partitions(lang, count),
    };
    let mirror = match scenario.config().mirror {
        Some(_) => words::shape_mirror(lang),
        None => words::shape_no_mirror(lang),
    };
    let mut names =
        vec![brokers, racks, controllers, delay, partitions, mirror, retries, idempotence];
    if let Some(load) = shape.load {
        names.extend([
            capacity::size(load.size),
            words::shape_write_rate(lang, capacity::speed(load.write_rate)),
            words::shape_copy_speed(lang, capacity::speed(load.copy_speed)),
            match load.producers {
                Some(count) => format!("producers={count}"),
                None => words::shape_many_producers(lang),
            },
        ]);
    } else {
        names.push(words::shape_no_load(lang));
    }
    names
}
