//! A case as a scenario.

use std::rc::Rc;

use highwater_engine::Cluster;
use highwater_scenario::model::Scenario;
use highwater_scenario::{ScriptEnd, Settings, Timeline};

use super::case::{Case, MOVED, Metadata, OTHER, Question, Scope, SetThrottle, Side};
use super::disks::{disk_size, new_disk_size};
use super::print::comma_separated;
use super::state::State;

/// When the incident starts.
const INCIDENT_MILLIS: u64 = 3000;

pub(super) fn run(text: &str) -> Timeline {
    Timeline::run(Rc::new(Scenario::parse(text).expect(text)), Settings::NONE).expect(text)
}

/// The position after the script's last line. A run goes on from there until its copies have ended.
pub(super) fn end_of_script(timeline: &Timeline) -> usize {
    timeline.executed().last().expect("a line of the script").position
}

/// The cluster before the incident, and at the moment of the question.
pub(super) fn earlier_and_current(case: &Case) -> [Rc<Cluster>; 2] {
    let text = history(case);
    let timeline = run(&text);
    assert_eq!(*timeline.script_end(), ScriptEnd::Finished, "{text}");
    [timeline.position_at(INCIDENT_MILLIS - 1), end_of_script(&timeline)]
        .map(|position| timeline.state_at(position))
}

/// The healthy cluster under its load.
fn setup(case: &Case) -> String {
    let (release, brokers, dirs) = (case.release(), comma_separated(&case.brokers), case.log_dirs);
    let mut setup =
        format!("scenario generated\ncluster kafka={release} brokers={brokers} log.dirs={dirs}");
    match case.metadata {
        Metadata::Separate => {}
        Metadata::Combined(count) => {
            setup += &format!(" controllers={count} process.roles=broker,controller")
        }
        Metadata::ZooKeeper => setup += " metadata=zookeeper",
    }
    setup.extend(case.inherited_minimum.map(|minimum| format!(" min.insync.replicas={minimum}")));
    setup.push('\n');
    let mut load = String::new();
    for broker in &case.brokers {
        load += &format!("network-speed {broker} {}B/s\n", network_speed(case, *broker));
    }
    for (index, topic) in case.topics.iter().enumerate() {
        let (name, count, rf) = (topic.name, topic.weights.len(), topic.replicas.len());
        let inherits = name == OTHER && case.inherited_minimum.is_some();
        let minimum = if inherits { String::new() } else { format!(" min={}", topic.min_isr) };
        setup += &format!("topic {name} partitions={count} rf={rf}{minimum} retention.ms=-1\n");
        for (number, weight) in topic.weights.iter().enumerate() {
            let (replicas, size) =
                (comma_separated(&topic.assignment(number)), topic.size * weight);
            setup += &format!("assign {name}-{number} = {replicas}\n");
            setup += &format!("preload {name}-{number} name=t{index}p{number}r size={size}B\n");
            load += &format!("traffic {}B/s to {name}-{number}\n", topic.write_rate * weight);
        }
    }
    format!("{setup}{load}wait {INCIDENT_MILLIS}ms\n")
}

/// The spare bandwidth, on top of what a broker would send as the leader of all its partitions.
fn network_speed(case: &Case, broker: u32) -> u64 {
    let topics = case.topics.iter().filter(|topic| topic.replicas.contains(&broker));
    let sent =
        topics.map(|topic| topic.total_write_rate() * (topic.replicas.len() as u64 - 1).max(1));
    case.spare_bandwidth() + sent.sum::<u64>()
}

/// The scenario up to the moment of the question.
fn history(case: &Case) -> String {
    let incident = if case.incident.is_empty() { "wait 20s" } else { &case.incident };
    format!("{}{incident}\n", setup(case))
}

/// The scenario up to the moment at which the subject starts to catch up.
pub(super) fn operation(case: &Case, current: &State) -> String {
    let mut text = history(case);
    for broker in &case.brokers {
        text += &format!("disk-size {broker} {}B\n", disk_size(case, current, *broker));
    }
    text.extend(case.set_throttle.as_ref().and_then(set_throttle));
    text += "# The question is asked here.\n";
    text + &match case.question {
        Question::Restart | Question::Replace => restart(case, current),
        Question::Reassign => reassignment(case),
    }
}

fn set_throttle(throttle: &SetThrottle) -> Option<String> {
    let command = match throttle.side {
        Side::Leader => "leader-throttle",
        Side::Follower => "throttle",
    };
    let scope = match throttle.scope {
        Scope::NoTopic => return None,
        Scope::Topic(name) => format!(" topic={name}"),
        Scope::AllTopics => String::new(),
    };
    Some(format!("{command} {} {}B/s{scope}\n", comma_separated(&throttle.brokers), throttle.rate))
}

fn restart(case: &Case, current: &State) -> String {
    let broker = case.subject;
    let mut text = format!("stop {broker} clean\nuntil down {broker}\nwait 20s\n");
    if case.question == Question::Replace {
        text += &format!("replace-disk {broker}\n");
        text.extend(
            new_disk_size(case, current).map(|size| format!("disk-size {broker} {size}B\n")),
        );
    }
    text + &format!("start {broker}\nuntil up {broker}\n")
}

fn reassignment(case: &Case) -> String {
    let mut text = String::new();
    if let Some(rate) = case.plan.throttle {
        let sources = comma_separated(&case.topics[0].replicas);
        text += &format!("leader-throttle {sources} {rate}B/s topic={MOVED}\n");
        text += &format!("throttle {} {rate}B/s topic={MOVED}\n", case.subject);
    }
    for entry in &case.plan.entries {
        let replicas = comma_separated(&entry.replicas);
        text += &format!("reassign {}-{} = {replicas}\n", entry.topic, entry.partition);
    }
    text
}

/// A partition of the moved topic on these replicas, after every broker of a rack has crashed.
pub(super) fn rack_loss(case: &Case, replicas: &[u32], rack: &str) -> String {
    let in_rack = case.racks.iter().filter(|(_, name)| **name == rack).map(|(broker, _)| *broker);
    format!(
        "scenario generated\ncluster kafka={} brokers={}\ntopic {MOVED} rf={} min={}\nassign {MOVED}-0 = {}\nstop {} crash\nwait 30s\n",
        case.release(),
        comma_separated(&case.brokers),
        replicas.len(),
        case.topics[0].min_isr,
        comma_separated(replicas),
        comma_separated(&Vec::from_iter(in_rack)),
    )
}
