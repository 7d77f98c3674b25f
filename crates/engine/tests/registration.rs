//! Who may register under an id that the controller knows: a new process while the session of the one before lives,
//! after it, and between its end and the controller's next look.

use highwater_engine::command::{Command, Stop};
use highwater_engine::{Cluster, Event, Fact, PartitionId};
use highwater_protocol::{BrokerId, Generation};

use crate::support::cluster;

const P: PartitionId = PartitionId(0);
const FOLLOWER: BrokerId = BrokerId(1);

fn run(cluster: &mut Cluster, ms: u64) -> Vec<Event> {
    let mut out = Vec::new();
    cluster.run_until(cluster.now() + ms, &mut out);
    out
}

fn submit(cluster: &mut Cluster, command: Command) {
    cluster.submit(&command, &mut Vec::new()).expect("a possible command");
}

fn in_sync(cluster: &Cluster) -> bool {
    cluster.registration(P).is_some_and(|known| known.isr.contains(&FOLLOWER))
}

fn is_up(cluster: &Cluster) -> bool {
    cluster.broker(FOLLOWER).is_some_and(|broker| broker.is_up())
}

#[test]
fn after_a_crash_a_process_that_comes_too_early_ends_with_zookeeper_and_waits_without() {
    for generation in Generation::ALL {
        let mut cluster = cluster(generation, 1);
        submit(&mut cluster, Command::Restart(FOLLOWER, Stop::Crash));
        let events = run(&mut cluster, 5_000);
        let refused = |event: &Event| matches!(event.fact, Fact::RegistrationRefused { .. });
        assert!(events.iter().any(refused), "{generation}");
        let waits = cluster.broker(FOLLOWER).is_some_and(|broker| broker.has_process());
        assert_eq!(waits, !generation.uses_zookeeper(), "{generation}");
        run(&mut cluster, 10_000);
        assert_eq!(in_sync(&cluster), !generation.uses_zookeeper(), "{generation}");
        if !waits {
            submit(&mut cluster, Command::Start(FOLLOWER));
            run(&mut cluster, 1_000);
        }
        assert!(is_up(&cluster) && in_sync(&cluster), "{generation}");
    }
}

#[test]
fn a_clean_stop_ends_the_session_before_kafka_4() {
    for generation in Generation::ALL {
        let mut cluster = cluster(generation, 1);
        submit(&mut cluster, Command::Restart(FOLLOWER, Stop::Clean));
        let events = run(&mut cluster, 1_500);
        assert_eq!(is_up(&cluster), generation <= Generation::Kip320, "{generation}");
        let left = |event: &Event| matches!(&event.fact, Fact::IsrChanged { to, .. } if !to.contains(&FOLLOWER));
        assert!(events.iter().any(left), "{generation}: the restart is noticed");
    }
}

#[test]
fn a_restart_that_the_controller_comes_too_late_for_is_unnoticed_before_2_2() {
    for generation in Generation::ALL {
        let mut cluster = cluster(generation, 1);
        submit(&mut cluster, Command::Stop(FOLLOWER, Stop::Crash));
        run(&mut cluster, 9_001);
        submit(&mut cluster, Command::Start(FOLLOWER));
        let events = run(&mut cluster, 500);
        let unnoticed = |event: &Event| matches!(event.fact, Fact::RestartUnnoticed { .. });
        assert_eq!(events.iter().any(unnoticed), generation.uses_zookeeper(), "{generation}");
    }
}

/// On a real cluster, 2.0.0 ended the process at once, and 4.4.0 when the other's session had ended.
#[test]
fn a_clean_stop_of_a_leader_waits_for_a_broker_that_has_just_died_except_with_zookeeper() {
    const LEADER: BrokerId = BrokerId(0);
    for generation in Generation::ALL {
        let mut cluster = cluster(generation, 1);
        submit(&mut cluster, Command::Stop(FOLLOWER, Stop::Crash));
        submit(&mut cluster, Command::Stop(LEADER, Stop::Clean));
        let runs = |cluster: &Cluster| cluster.broker(LEADER).is_some_and(|it| it.has_process());
        run(&mut cluster, 1_000);
        assert_eq!(runs(&cluster), !generation.uses_zookeeper(), "{generation}");
        run(&mut cluster, 10_000);
        assert!(!runs(&cluster), "{generation}");
    }
}
