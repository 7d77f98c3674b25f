//! Histories, scores, advice, playback and challenges against real runs.

use std::rc::Rc;

use highwater_assessment::assessment::Assessment;
use highwater_assessment::changed::Change;
use highwater_engine::{Command, Node, PartitionId, Stop};
use highwater_messages::Lang;
use highwater_messages::playground::Text;
use highwater_playground::actions::broker_menu;
use highwater_playground::playback::{Motion, Pace, Playback, packets};
use highwater_playground::recommendation::{Recommendation, recommend};
use highwater_playground::{challenge, milestones, strip};
use highwater_protocol::BrokerId;
use highwater_scenario::Settings;
use highwater_scenario::availability::Availability;
use highwater_scenario::link::Link;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Completion, Timeline, failures, history, library};

fn file(slug: &str) -> &'static str {
    failures::text(slug).unwrap()
}

fn play(text: &str, settings: &str) -> Timeline {
    Timeline::run(Rc::new(Scenario::parse(text).unwrap()), Settings::read(settings).unwrap())
        .unwrap()
}

fn open(link: &str) -> Timeline {
    let mut link = Link::read(link);
    let (run, _) = link.play(Rc::new(Scenario::parse(file(&link.slug)).unwrap())).unwrap();
    assert_eq!(link.notes, []);
    run
}

fn act(run: &mut Timeline, at: u64, command: Command) {
    run.extend_until(at);
    run.act(run.position_at(at), command).unwrap();
}

fn crash(id: u8) -> Command {
    Command::Stop(BrokerId(id), Stop::Crash)
}

fn assert_replays(source: &str, run: &Timeline) {
    let text = history::write(source, run).expect(source);
    let again = play(&text, &run.settings().write());
    if run.last().has_sizes() {
        // Where time is skipped depends on where a wait ends, so only the changes are the same.
        let [old, new] = [run, &again].map(|it| {
            Vec::from_iter(it.events().filter(|it| {
                matches!(it.fact.name(), "stopped" | "isr-changed" | "leader-elected")
            }))
        });
        assert!((1..=new.len()).contains(&old.len()), "{text}");
        for (a, b) in old.iter().zip(new) {
            assert!(
                a.fact.name() == b.fact.name() && a.at.abs_diff(b.at) <= 1_500,
                "{a:?}\n{b:?}\n{text}"
            );
        }
    } else {
        assert!(run.events().eq(again.events().take(run.events().count())), "{text}");
    }
    assert_eq!(again.skipped_user_actions().next(), None, "{text}");
}

#[test]
fn a_history_and_a_link_replay_the_same_events() {
    for broker in 0..5 {
        let mut run = open("playground?rf=5");
        let (a, b) = (Node::Broker(BrokerId(broker)), Node::Broker(BrokerId((broker + 2) % 5)));
        act(&mut run, 7_300, Command::CutLink(a, b));
        act(&mut run, 9_015, crash(broker));
        act(&mut run, 70_000, Command::Start(BrokerId(broker)));
        act(&mut run, 90_000, Command::HealLink(a, b));
        assert_replays(file("playground"), &run);
        run.extend_until(200_000);
        assert_eq!(
            open(&Link::to("playground", &run, run.len()).write()).fingerprint(),
            run.fingerprint()
        );
    }
}

#[test]
fn an_action_on_an_added_broker_is_replayed() {
    let mut run = open("playground?brokers=5");
    act(&mut run, 5_000, crash(0));
    act(&mut run, 6_000, crash(4));
    assert_replays(file("playground"), &run);
    let text = history::write(file("playground"), &run).unwrap();
    assert!(!play(&text, "min=1").last().broker(BrokerId(4)).unwrap().is_up());
    assert_eq!(play(&text, "brokers=3").skipped_user_actions().count(), 1);
}

#[test]
fn only_an_action_before_the_last_command_stops_a_script() {
    let mut run = open("rolling-restart");
    let (early, end) = (run.position_at(6_000), run.len());
    assert!(run.has_script_after(early) && !run.has_script_after(end));
    act(&mut run, 6_000, crash(2));
    assert!(!run.has_script_after(early + 1));
    let healthy = open("playground");
    assert!(!healthy.has_script_after(healthy.position_at(0)));
}

#[test]
fn every_script_can_be_taken_over_halfway() {
    let texts = library::slugs()
        .filter_map(library::text)
        .chain(failures::slugs().map(|slug| file(slug).to_owned()));
    let mut checked = 0;
    for text in texts {
        let mut run = play(&text, "");
        if run.act(run.len() / 2, crash(1)).is_ok() {
            assert_replays(&text, &run);
            checked += 1;
        }
    }
    assert!(checked > 50);
}

#[test]
fn a_crash_of_the_leader_stays_one_at_another_replication_factor() {
    let mut run = open("playground");
    act(&mut run, 5_000, crash(0));
    act(&mut run, 20_000, Command::Start(BrokerId(0)));
    act(&mut run, 40_000, crash(1));
    let text = history::write(file("playground"), &run).unwrap();
    let alone = play(&text, "rf=1&min=1");
    assert!(alone.outcome().ends_without_leader);
    assert!(alone.last().broker(BrokerId(1)).unwrap().is_up());
}

#[test]
fn an_action_that_cannot_be_replayed_withholds_the_all_clear() {
    let mut run = open("playground?rf=5");
    act(&mut run, 5_000, crash(2));
    let text = history::write(file("playground"), &run).unwrap();
    let small = play(&text, "rf=2");
    let skipped =
        small.skipped_user_actions().filter_map(|line| text.lines().nth(line as usize - 1));
    assert_eq!(skipped.collect::<Vec<_>>(), ["stop follower-1 crash"]);
    assert!(!Assessment::of(&small).keeps_records());
    assert!(Assessment::of(&play(&text, "rf=3")).keeps_records());
    assert_eq!(advice(&text, "rf=2").text, Text::NoVerdict.text(Lang::En));
}

#[test]
fn writes_to_a_deposed_leader_withhold_the_all_clear() {
    let text = format!(
        "{}traffic off\nisolate leader\nwait 15s\nproduce late acks=1\nwait 1s\n",
        file("playground")
    );
    let cell = Assessment::of(&play(&text, ""));
    assert!(cell.outcome.lost == 1 && !cell.keeps_records());
}

#[test]
fn the_score_equals_a_count_over_every_state() {
    for slug in ["crash-mid-write", "rolling-restart", "leader-isolated", "power-cut", "zone-lost"]
    {
        for settings in ["", "acks=1", "acks=0", "rf=1", "rf=5&min=5"] {
            let mut run = play(file(slug), settings);
            assert_eq!(run.completion(), Completion::Complete, "{slug}?{settings}");
            act(&mut run, 21_000, Command::CutLink(Node::Broker(BrokerId(1)), Node::Producer));
            let (mut stopped, mut leaderless) = (0, 0);
            for position in 0..run.len() {
                let (score, state) = (run.score_at(position), run.state_at(position));
                assert_eq!(
                    (score.without_writes, score.without_leader),
                    (stopped, leaderless),
                    "{slug}?{settings}"
                );
                let ms = run.time_at(position + 1) - state.now();
                stopped +=
                    ms * u64::from(Availability::of(&state, run.acks()) != Availability::Writable);
                leaderless += ms * u64::from(state.acting_leader(PartitionId(0)).is_none());
            }
            let mut outcome = run.outcome();
            outcome.went_offline = false;
            assert_eq!(run.score_at(run.len()), outcome);
        }
    }
}

#[test]
fn the_strip_shows_lost_and_waiting_writes() {
    let run = open("power-cut");
    let lost = strip::losses(run.last(), 1_000);
    assert_eq!((lost.len(), lost[0].start / 1_000, lost[0].end / 1_000), (1, 4, 7));
    assert_eq!(strip::waiting(&run.state_at(run.position_at(3_010))), 0);
    assert_eq!(strip::waiting(&run.state_at(run.position_at(16_500))), 10);
}

fn advice(text: &str, settings: &str) -> Recommendation {
    let result = |it: &Settings| Some(Assessment::of(&play(text, &it.write())));
    recommend(&Scenario::parse(text).unwrap(), &Settings::read(settings).unwrap(), result, Lang::En)
        .unwrap()
}

#[test]
fn the_time_to_acknowledge_is_compared_apart_from_an_outage() {
    let headline = |slug| {
        let [java, sarama] =
            ["kafka=3.6&metadata=zookeeper", "kafka=3.6&metadata=zookeeper&client=sarama"]
                .map(|settings| play(file(slug), settings));
        Change::new(&java, &sarama).headline(Lang::En)
    };
    assert!(headline("playground").contains("an ack takes 25 ms instead of 45 ms"));
    assert!(headline("crash-mid-write").contains("an ack takes 25 ms instead of 45 ms"));
}

#[test]
fn advice_names_the_smallest_change_and_its_price() {
    for (slug, settings, change, text) in [
        (
            "followers-lag",
            "min=1",
            "min.insync.replicas=2",
            "writes stop until the network is repaired",
        ),
        (
            "followers-lag",
            "min=1&acks=1",
            "min.insync.replicas=2 and acks=all",
            "an ack takes 40 ms instead of 20 ms",
        ),
        ("leader-isolated", "acks=1", "acks=all", "an ack takes 40 ms instead of 20 ms"),
        ("maintenance-crash", "", "replication.factor=4", "more storage (4×"),
        (
            "stale-replica-returns",
            "unclean=on",
            "unclean.leader.election.enable=false",
            "no leader until an in-sync replica returns",
        ),
        ("power-cut", "", "", "avoid this loss"),
        ("leader-crash", "", "", "most of this outage"),
        ("rolling-restart", "", "", "lose nothing"),
    ] {
        let found = advice(file(slug), settings);
        assert!(found.text.contains(text), "{slug}: {found:?}");
        assert_eq!(found.change.unwrap_or_default().1, change, "{slug}");
    }
}

#[test]
fn playback_shows_each_hop_and_counts_long_waits_down() {
    let run = open("followers-lag");
    let mut stops = Vec::new();
    milestones::extend(&mut stops, &run, 0);
    let (mut clock, mut waits, mut hops) = (Playback::at(0), Vec::new(), Vec::new());
    let mut position = 0;
    for _ in 0..300 {
        position = clock.play(&run, position, Pace::Milestones(&stops), Motion::Full, 100_000);
        waits.extend(clock.waiting_for(&stops).map(|(next, _)| next.wait));
        hops.extend(packets(&run, position, clock.micros()).iter().map(|it| it.to));
    }
    assert!(waits.contains(&Text::LagCheck) && waits.contains(&Text::SessionTimeout));
    for node in
        [Node::Broker(BrokerId(0)), Node::Broker(BrokerId(2)), Node::Consumer, Node::Producer]
    {
        assert!(hops.iter().filter(|to| **to == node).count() >= 9, "{node:?}");
    }
}

#[test]
fn each_challenge_can_be_won_and_is_not_won_on_arrival_or_by_a_near_miss() {
    let attempts = [
        ("playground?do=40:cut~0~1;1500:heal~0~1&at=1700", "playground?do=40:cut~0~1&at=1500"),
        ("followers-lag?min=1", "followers-lag?acks=1"),
        ("leader-isolated", "rolling-restart"),
        ("followers-lag", "followers-lag?gen=strict"),
        ("power-cut", "power-cut?min=1"),
        ("rolling-restart", "rolling-restart?min=3"),
    ];
    for (challenge, (solution, miss)) in challenge::ALL.iter().zip(attempts) {
        let wins = |run: Timeline| challenge.is_won(&run, run.len());
        let mut idle = open(challenge.start);
        idle.extend_until(30_000);
        assert!((0..=idle.len()).all(|at| !challenge.is_won(&idle, at)), "{}", challenge.id);
        assert!(wins(open(solution)), "{solution}");
        assert!(!wins(open(miss)), "{miss}");
    }
}

#[test]
fn no_challenge_is_solved_by_one_press() {
    for challenge in &challenge::ALL {
        let state = open(challenge.start).last().clone();
        let menus = state.brokers().iter().take(2).flat_map(|it| broker_menu(&state, it, Lang::En));
        let by_menu = menus.map(|item| {
            let mut run = open(challenge.start);
            for command in item.action.commands(&state, run.settings()) {
                run.act(run.len(), command).unwrap();
            }
            run.extend_until(100_000);
            (item.label, run)
        });
        for (name, run) in by_menu.chain(failures::slugs().map(|it| (it.to_owned(), open(it)))) {
            assert!(!challenge.is_solved(&run, run.len()), "{}: {name}", challenge.id);
        }
    }
}

#[test]
fn playback_does_not_stop_for_each_lost_record() {
    let run = open("leader-isolated?acks=1");
    let mut stops = Vec::new();
    milestones::extend(&mut stops, &run, 0);
    assert!(run.outcome().lost > 15 && stops.len() < 8, "{stops:?}");
}

#[test]
fn with_reduced_motion_a_live_run_shows_its_first_picture_before_it_moves() {
    let run = open("followers-lag");
    let mut clock = Playback::at(0);
    let mut play = |micros| clock.play(&run, 0, Pace::Milestones(&[]), Motion::Reduced, micros);
    assert_eq!(play(1_000_000), 0);
    assert!(play(200_000) > 0);
}
