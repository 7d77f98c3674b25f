//! Holds what the engine did against what a real cluster did.

use highwater_protocol::KafkaVersion;

use crate::releases::number;
use crate::totals::{Totals, tolerance};
use crate::witness::{DIRECTORY_ASSIGNED, Witness};

/// What differs, a line each, but for what may.
#[must_use]
pub fn differences(real: &Witness, engine: &Witness) -> Vec<String> {
    // A script with traffic does not wait for the cluster to settle, so the order of its partition states is a race.
    if let Some((real, engine)) = Totals::read(real).zip(Totals::read(engine)) {
        return tolerance::differences(&real, &engine);
    }
    let mut found = Vec::new();
    for (partition, states) in &real.states {
        let said = engine.states.iter().find(|(name, _)| name == partition);
        let said = said.map_or(&[][..], |(_, states)| states);
        if of_consequence(states) != of_consequence(&as_stored_by(&real.played.kafka, said)) {
            found.push(format!(
                "{partition} had\n  {}\nand here\n  {}",
                states.join("\n  "),
                said.join("\n  ")
            ));
        }
    }
    let mut logs = real.logs.clone();
    logs.retain(|log| engine.logs.contains(log) || !is_stray(real, &log.0));
    for (what, real, engine) in [
        ("log", &logs, &engine.logs),
        ("heard", &real.heard, &engine.heard),
        ("group", &real.group, &engine.group),
    ] {
        if real != engine {
            let only = |ours: &[(String, String)], theirs: &[(String, String)]| -> Vec<_> {
                ours.iter().filter(|entry| !theirs.contains(entry)).cloned().collect()
            };
            found.push(format!(
                "{what}: {:?}\n and here {:?}",
                only(real, engine),
                only(engine, real)
            ));
        }
    }
    let described = |witness: &Witness| -> Vec<String> {
        witness.describe.iter().map(|line| comparable(line)).collect()
    };
    if described(real) != described(engine) {
        found.push(format!(
            "describe:\n{}\n{}",
            real.describe.join("\n"),
            engine.describe.join("\n")
        ));
    }
    found
}

/// Whether a log, such as `t-0 at 2`, is of a replica that was removed while it was out of the ISR, with ZooKeeper. Its controller
/// deletes a replica with one request, which a broker that is down never gets. The engine deletes it when that broker starts.
fn is_stray(real: &Witness, log: &str) -> bool {
    let (partition, broker) = (log.split(' ').next(), log.rsplit(' ').next().unwrap_or_default());
    let states = real.states.iter().find(|(name, _)| Some(&**name) == partition);
    let states = states.map_or(&[][..], |(_, states)| states);
    let is_replica = |state: &String| field(state, "replicas").contains(&broker);
    let before_removal = states.iter().rfind(|state| is_replica(state) && !is_completing(state));
    KafkaVersion::by_name(&real.played.generation).is_some_and(KafkaVersion::uses_zookeeper)
        && !states.last().is_some_and(is_replica)
        && before_removal.is_some_and(|state| !field(state, "isr").contains(&broker))
}

/// The engine marks the leader from an unclean election in every release. Kafka stores that from 3.2 on (KIP-704).
fn as_stored_by(version: &str, states: &[String]) -> Vec<String> {
    let is_stored = number(version) >= [3, 2];
    let stored =
        |state: &String| if is_stored { state.clone() } else { state.replace(" recovering", "") };
    states.iter().map(stored).collect()
}

/// The states of a partition without what is chance.
fn of_consequence(states: &[String]) -> Vec<String> {
    // A broker with a new disk reports the new directory of its replica. The engine has no directory ids.
    let states = states.iter().filter(|state| !state.ends_with(DIRECTORY_ASSIGNED));
    let states: Vec<String> = states.filter(|state| !is_completing(state)).cloned().collect();
    // Each broker with several log directories reports where it created its replica, which changes nothing shown here.
    let reports = states.iter().skip(1).take_while(|state| **state == states[0]).count();
    let states = without_order_of_return(&states[reports..]);
    let next = states.iter().skip(1).map(Some).chain([None]);
    states.iter().zip(next).map(|(state, next)| without_dead_leader(state, next.copied())).collect()
}

/// Whether a state is one of the steps in which ZooKeeper's controller completes a reassignment. They are not compared;
/// the state in which they end is.
fn is_completing(state: &str) -> bool {
    let [isr, replicas, removing] = ["isr", "replicas", "removing"].map(|name| field(state, name));
    is_reassigning(state) && replicas.iter().all(|id| isr.contains(id) || removing.contains(id))
}

fn is_reassigning(state: &str) -> bool {
    ["adding", "removing"].iter().any(|name| !field(state, name).is_empty())
}

/// The brokers after a word of a state's line.
fn field<'a>(state: &'a str, name: &str) -> Vec<&'a str> {
    let list = state.split(' ').skip_while(|word| *word != name).nth(1);
    list.into_iter().flat_map(|list| list.split(',')).filter(|id| *id != "none").collect()
}

/// Brokers that die together are noticed one by one or at once. One by one, the last of the ISR leads for as long as it isn't
/// missed; at once, nobody does.
fn without_dead_leader(state: &str, next: Option<&String>) -> String {
    let (led, isr) = leadership_and_isr(state);
    let is_missed = next.is_some_and(|next| {
        let (led, still) = leadership_and_isr(next);
        led.starts_with("leader none ") && isr == still
    });
    match (led.split(' ').nth(1), &*isr) {
        (Some(leader), [last]) if is_missed && leader == *last => {
            state.replacen(&format!("leader {leader} "), "leader none ", 1)
        }
        _ => state.to_owned(),
    }
}

/// The states of a partition without a return that another return, or the completion of a reassignment, follows: which of
/// several followers has caught up first is chance.
fn without_order_of_return(states: &[String]) -> Vec<&String> {
    let returns = |before: &String, after: &String| {
        let (led, isr) = leadership_and_isr(before);
        let (still_led, larger) = leadership_and_isr(after);
        led == still_led && isr.len() < larger.len() && isr.iter().all(|id| larger.contains(id))
    };
    let is_between = |place: usize| {
        let before = place.checked_sub(1).map(|before| &states[before]);
        let after = states.get(place + 1);
        before.is_some_and(|before| returns(before, &states[place]))
            && after.is_some_and(|after| {
                returns(&states[place], after)
                    || is_reassigning(&states[place]) && !is_reassigning(after)
            })
    };
    (0..states.len()).filter(|place| !is_between(*place)).map(|place| &states[place]).collect()
}

/// Who leads in which epoch, and who is in the ISR, out of a state's line.
fn leadership_and_isr(state: &str) -> (&str, Vec<&str>) {
    (state.split_once(" isr ").map_or(state, |(led, _)| led), field(state, "isr"))
}

/// A line of `--describe` without what may differ: a topic's id is made by chance, and the order of an ISR depends on who
/// answered first, and since 4.x on the order in which Java keeps a set. A minimum of 1 is shown if somebody has set it, which a
/// scenario doesn't tell from the default. The size of segments is in bytes, and records in the engine; and the lab alone says whose
/// time a record has.
fn comparable(line: &str) -> String {
    let fields = line.split('\t').map(|field| match field.split_once(": ") {
        Some(("TopicId", _)) => "TopicId: …".to_owned(),
        Some(("Configs", settings)) => {
            let settings = settings.split(',').filter(|one| {
                let name = one.split_once('=').map_or(*one, |(name, _)| name);
                *one != "min.insync.replicas=1" && !OF_THE_LAB.contains(&name)
            });
            format!("Configs: {}", settings.collect::<Vec<_>>().join(","))
        }
        Some((name @ ("Isr" | "Elr"), brokers)) => {
            let mut brokers: Vec<&str> = brokers.split(',').collect();
            brokers.sort_unstable();
            format!("{name}: {}", brokers.join(","))
        }
        _ => field.to_owned(),
    });
    fields.collect::<Vec<_>>().join("\t")
}

/// Configurations that only the lab gives a topic.
const OF_THE_LAB: [&str; 6] = [
    "local.retention.bytes",
    "local.retention.ms",
    "remote.storage.enable",
    "follower.replication.throttled.replicas",
    "internal.segment.bytes",
    "message.timestamp.type",
];

#[cfg(test)]
mod tests {
    use super::*;

    fn of(states: &[&str]) -> Witness {
        let states = states.iter().map(|state| (*state).to_owned()).collect();
        Witness { states: vec![("orders-0".to_owned(), states)], ..Witness::default() }
    }

    #[test]
    fn a_state_may_repeat_only_for_a_directory_assignment() {
        let (full, shrunk) = ("leader 0 epoch 1 isr 0,1", "leader 0 epoch 1 isr 0");
        let engine = of(&[full, shrunk]);
        let assigned = of(&[full, shrunk, "leader 0 epoch 1 isr 0 directory-assigned"]);
        assert_eq!(differences(&assigned, &engine), Vec::<String>::new());
        assert_eq!(differences(&of(&[full, shrunk, shrunk]), &engine).len(), 1);
    }

    #[test]
    fn a_reassignment_may_complete_before_a_leaving_replica_has_caught_up() {
        let start = "leader 2 epoch 5 isr 2 replicas 1,2,0 adding 1 removing 0";
        let between = "leader 2 epoch 5 isr 0,2 replicas 1,2,0 adding 1 removing 0";
        let end = "leader 2 epoch 6 isr 1,2 replicas 1,2";
        assert_eq!(differences(&of(&[start, end]), &of(&[start, between, end])), [""; 0]);
        assert_eq!(differences(&of(&[start]), &of(&[start, between])).len(), 1);
    }

    #[test]
    fn only_with_zookeeper_may_a_removed_replica_stay_on_disk() {
        let engine = of(&[
            "leader 1 epoch 4 isr 1,3 replicas 0,1,2,3",
            "leader 1 epoch 5 isr 1 replicas 1,2",
        ]);
        let differs = |version: &str, log: &str| {
            let mut real = engine.clone();
            real.played.generation = version.to_owned();
            real.logs.push((log.to_owned(), "a/0".to_owned()));
            !differences(&real, &engine).is_empty()
        };
        assert!(!differs("3.9-zookeeper", "orders-0 at 0"));
        assert!(differs("3.9-zookeeper", "orders-0 at 2"));
        assert!(differs("3.9-zookeeper", "orders-0 at 3"), "it was in sync when it was removed");
        assert!(differs("3.9-zookeeper", "orders-0 at 4"), "it never had a replica");
        assert!(differs("3.9", "orders-0 at 0"));
    }

    #[test]
    fn the_recovery_state_is_compared_from_3_2_on() {
        let engine = of(&["leader 1 epoch 5 isr 1 recovering"]);
        let differs = |version: &str| {
            let mut real = of(&["leader 1 epoch 5 isr 1"]);
            real.played.kafka = version.to_owned();
            !differences(&real, &engine).is_empty()
        };
        assert_eq!(["2.8.2", "3.2.3"].map(differs), [false, true]);
    }

    #[test]
    fn who_returns_first_may_differ_and_who_leads_may_not() {
        let real = of(&[
            "leader 0 epoch 1 isr 0",
            "leader 0 epoch 1 isr 0,2",
            "leader 0 epoch 1 isr 0,1,2",
        ]);
        let same = of(&[
            "leader 0 epoch 1 isr 0",
            "leader 0 epoch 1 isr 0,1",
            "leader 0 epoch 1 isr 0,1,2",
        ]);
        let other = of(&[
            "leader 0 epoch 1 isr 0",
            "leader 0 epoch 2 isr 0,2",
            "leader 0 epoch 2 isr 0,1,2",
        ]);
        assert_eq!(differences(&real, &same), Vec::<String>::new());
        assert_eq!(differences(&real, &other).len(), 1);
    }
}
