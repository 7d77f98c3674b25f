//! Brokers that are taken out of the cluster, and come back.

use highwater_engine::command::{Command, Refusal, Stop};
use highwater_engine::{Cluster, Event, Fact};
use highwater_protocol::{BrokerId, Generation};

use crate::support::cluster;

const GONE: BrokerId = BrokerId(1);

fn submit(cluster: &mut Cluster, command: &Command) -> Vec<Event> {
    let mut out = Vec::new();
    cluster.submit(command, &mut out).expect("a possible command");
    out
}

/// A cluster in which a broker was killed a moment ago: no session has run out.
fn with_a_crash(generation: Generation) -> Cluster {
    let mut cluster = cluster(generation, 1);
    submit(&mut cluster, &Command::Stop(GONE, Stop::Crash));
    cluster
}

#[test]
fn who_is_unregistered_leaves_isr_and_lead_at_once_and_stays_a_replica() {
    let mut cluster = with_a_crash(Generation::Elr);
    let events = submit(&mut cluster, &Command::Unregister(GONE));
    assert!(matches!(events[0].fact, Fact::Unregistered { broker: GONE }));
    for id in cluster.partitions() {
        let known = cluster.registration(id).expect("a partition");
        assert!(!known.isr.contains(&GONE), "{id:?}");
        assert_ne!(known.leader, Some(GONE), "{id:?}");
        assert!(known.replicas.contains(&GONE), "{id:?}");
    }
    let changed = |event: &&Event| matches!(event.fact, Fact::IsrChanged { .. });
    let changed = events.iter().find(changed).expect("a changed ISR");
    assert_eq!(changed.cause, Some(events[0].id));
    assert_eq!(cluster.check(&Command::Unregister(GONE)), Err(Refusal::NotRegistered(GONE)));
}

#[test]
fn who_starts_again_is_registered_again_and_joins() {
    let mut cluster = with_a_crash(Generation::Strict);
    submit(&mut cluster, &Command::Unregister(GONE));
    let mut events = submit(&mut cluster, &Command::Start(GONE));
    cluster.run_until(60_000, &mut events);
    let is_back = |event: &Event| matches!(event.fact, Fact::Registered { broker: GONE, .. });
    assert_eq!(events.iter().filter(|event| is_back(event)).count(), 1);
    let isr = |id| cluster.registration(id).map(|known| known.isr.clone()).unwrap_or_default();
    assert!(cluster.partitions().all(|id| isr(id).contains(&GONE)));
}

#[test]
fn only_who_is_off_is_unregistered_and_never_with_zookeeper() {
    let running = cluster(Generation::Elr, 1);
    assert_eq!(running.check(&Command::Unregister(GONE)), Err(Refusal::StillRunning(GONE)));
    let zookeeper = with_a_crash(Generation::Hw);
    assert_eq!(zookeeper.check(&Command::Unregister(GONE)), Err(Refusal::NoUnregistering));
}
