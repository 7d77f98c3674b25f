//! After an all-clear of `danger` or `before`, each single fault followed by a full repair loses nothing.
//!
//! The oracle shares no code with their trials. It submits commands to the engine, waits for fixed times, and counts lost batches.

use std::rc::Rc;

use highwater_assessment::danger::danger;
use highwater_assessment::{Moment, plain};
use highwater_cluster_check::cluster::{Options, analyze};
use highwater_engine::command::Produce;
use highwater_engine::host::HostAction;
use highwater_engine::verdict::Verdict;
use highwater_engine::{Cluster, Command, Node, PartitionId, Stop};
use highwater_messages::Lang;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::{BrokerId, Generation};
use highwater_scenario::Settings;
use highwater_scenario::Timeline;
use highwater_scenario::model::Scenario;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::strategy::ValueTree;
use proptest::test_runner::{Config, RngSeed, TestRunner};

const RUNS: usize = 150;
const PARTITION: PartitionId = PartitionId(0);
const BROKERS: [BrokerId; 3] = [BrokerId(0), BrokerId(1), BrokerId(2)];
const STOPS: [Stop; 3] = [Stop::Clean, Stop::Crash, Stop::PowerCut];

/// Longer than a broker session and `replica.lag.time.max.ms`.
const WAIT_MS: u64 = 50_000;

fn incident() -> impl Strategy<Value = Command> {
    let broker = || select(&BROKERS[..]);
    let other = select(vec![Node::Controller, Node::Broker(BROKERS[0]), Node::Broker(BROKERS[1])]);
    prop_oneof![
        8 => (broker(), select(&STOPS[..])).prop_map(|(id, how)| Command::Stop(id, how)),
        1 => broker().prop_map(Command::Start),
        2 => (broker(), other).prop_map(|(id, other)| Command::CutLink(Node::Broker(id), other)),
        1 => broker().prop_map(|id| Command::Host(id, HostAction::Freeze)),
        1 => broker().prop_map(|id| Command::Host(id, HostAction::FailDisk(1))),
        1 => broker().prop_map(|id| Command::StopController(id, Stop::Crash)),
    ]
}

/// Seeded runs in which up to three things go wrong, each followed by a write. `controllers` are the sizes of the quorum.
fn runs(controllers: &'static [u8]) -> impl Iterator<Item = (String, Timeline)> {
    let generations =
        vec![Generation::Kip320, Generation::Strict, Generation::Elr, Generation::Elr];
    let settings = (select(generations), select(controllers), select(&[1, 2, 2, 2, 3][..]));
    let strategy = (settings, prop::bool::weighted(0.3), vec(incident(), 1..=3));
    let mut runner = TestRunner::new(Config { rng_seed: RngSeed::Fixed(1), ..Config::default() });
    (0..RUNS).map(move |_| {
        let ((generation, controllers, min_isr), unclean, incidents) =
            strategy.new_tree(&mut runner).unwrap().current();
        let text = format!(
            "scenario random\ncluster brokers=3 controllers={controllers} generation={generation}\n\
             topic t rf=3 min.insync.replicas={min_isr} unclean.leader.election.enable={unclean}\n\
             produce first\nuntil acked first\n"
        );
        let mut run =
            Timeline::run(Rc::new(Scenario::parse(&text).unwrap()), Settings::NONE).unwrap();
        for (index, incident) in incidents.iter().enumerate() {
            let write = Command::Produce(Produce::new(format!("m{index}"), PARTITION));
            for command in [incident.clone(), write] {
                // A command that is refused changes nothing.
                let _ = run.act(run.len(), command);
                run.advance(WAIT_MS).unwrap();
            }
        }
        (format!("{text}{incidents:?}"), run)
    })
}

fn play(cluster: &mut Cluster, commands: impl IntoIterator<Item = Command>) {
    let mut events = Vec::new();
    let accepted = commands.into_iter().filter(|one| cluster.submit(one, &mut events).is_ok());
    if accepted.count() > 0 {
        cluster.run_until(cluster.now() + WAIT_MS, &mut events);
    }
}

fn repairs(cluster: &Cluster, id: BrokerId) -> Vec<Command> {
    let links = cluster.cut_links().filter(|(a, b)| [*a, *b].contains(&Node::Broker(id)));
    let host = [HostAction::Resume, HostAction::RepairDisk].map(|action| Command::Host(id, action));
    links.map(|(a, b)| Command::HealLink(a, b)).chain(host).chain([Command::Start(id)]).collect()
}

fn lost(cluster: &Cluster) -> usize {
    let verdicts = cluster.verdicts().iter();
    verdicts.filter(|(_, verdict)| matches!(verdict, Verdict::AckedRecordLost(_))).count()
}

/// Plays each fault, and repairs the brokers all at once and with each of them first.
fn assert_survives(start: &Cluster, faults: &[Vec<Command>], context: &str) {
    for fault in faults {
        let mut broken = start.clone();
        play(&mut broken, fault.clone());
        play(&mut broken, BROKERS.map(Command::StartController));
        for first in [None].into_iter().chain(BROKERS.map(Some)) {
            let mut cluster = broken.clone();
            // A shutdown that was waiting for the controller ends only after the first full round.
            for brokers in [first.as_slice(), &BROKERS, &BROKERS] {
                let commands: Vec<_> =
                    brokers.iter().flat_map(|id| repairs(&cluster, *id)).collect();
                play(&mut cluster, commands);
            }
            let context = format!("{context}\nthen {fault:?}, and {first:?} returns first");
            assert_eq!(lost(&cluster), lost(start), "{context}");
            assert!(cluster.acting_leader(PARTITION).is_some(), "no leader: {context}");
        }
    }
}

/// Every stop and isolation of a broker, and no fault at all.
fn faults() -> Vec<Vec<Command>> {
    let each = BROKERS.into_iter().flat_map(|id| {
        let isolation = Command::CutLink(Node::Broker(id), Node::Controller);
        STOPS.map(|how| Command::Stop(id, how)).into_iter().chain([isolation])
    });
    each.map(|command| vec![command]).chain([Vec::new()]).collect()
}

/// Checks each run that gets an all-clear. There must be many, also with replicas outside the ISR, and many without one.
fn check(
    controllers: &'static [u8],
    faults: &[Vec<Command>],
    all_clear: &str,
    answer: impl Fn(&Timeline) -> String,
) {
    let mut isr_sizes = Vec::new();
    for (name, run) in runs(controllers) {
        let answer = answer(&run);
        if answer.contains(all_clear) {
            assert_survives(run.last(), faults, &format!("{answer}\n{name}"));
            isr_sizes.push(run.last().registration(PARTITION).unwrap().isr.len());
        }
    }
    assert!((RUNS / 4..RUNS * 7 / 8).contains(&isr_sizes.len()), "{isr_sizes:?}");
    assert!(isr_sizes.iter().filter(|size| **size < 3).count() > RUNS / 5, "{isr_sizes:?}");
}

#[test]
fn an_all_clear_of_danger_holds() {
    check(&[1, 1, 3], &faults(), "No single fault now loses", |timeline| {
        plain::write(&danger(Moment { timeline, position: timeline.len(), lang: Lang::En }))
    });
}

/// What `kafka-topics.sh --describe` prints.
fn describe(cluster: &Cluster) -> String {
    let state = cluster.registration(PARTITION).unwrap();
    let list =
        |ids: &[BrokerId]| ids.iter().map(|id| id.0.to_string()).collect::<Vec<_>>().join(",");
    format!(
        "Topic: t TopicId: c2FtcGxl PartitionCount: 1 ReplicationFactor: 3 \
         Configs: min.insync.replicas={},unclean.leader.election.enable={}\n\
         Topic: t Partition: 0 Leader: {} Replicas: {} Isr: {} Elr: {} LastKnownElr: {}\n",
        cluster.min_insync_replicas(PARTITION),
        cluster.unclean_election(PARTITION) == Some(UncleanElection::Enabled),
        state.leader.map_or("none".to_owned(), |id| id.0.to_string()),
        list(&state.replicas),
        list(&state.isr),
        list(&state.elr),
        list(state.last_known_elr.leader().as_slice()),
    )
}

#[test]
fn an_all_clear_of_before_holds() {
    let mut faults = faults();
    faults.extend(BROKERS.map(|id| vec![Command::Stop(id, Stop::Crash), Command::ReplaceDisk(id)]));
    // `before` assumes that the quorum stays available.
    check(&[1], &faults, "No single failure now loses", |run| {
        let mut options = Options::default();
        options.has_all_topics = true;
        options.generation = Some(run.last().generation());
        options.controllers = Some(Vec::new());
        let text = describe(run.last());
        let report = analyze(&text, &options, &mut |_| {}).expect(&text).report(Lang::En);
        text + &report.to_text(Lang::En, true)
    });
}
