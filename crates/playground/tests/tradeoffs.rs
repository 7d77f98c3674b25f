//! Each setting has a failure in which a step helps, and one in which it costs. The expected values follow from Kafka's rules.

use std::rc::Rc;

use highwater_assessment::assessment::{Assessment, Measure};
use highwater_assessment::comparison::Comparison;
use highwater_engine::{Fact, PartitionId};
use highwater_messages::Lang;
use highwater_playground::charts::{self, Charts};
use highwater_playground::costs::Costs;
use highwater_scenario::Settings;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::{RunOutcome, Timeline};
use highwater_storyboard::label::CellLabel;
use highwater_trials::comparison::{
    Column, FailureResult, FailureResults, FailureScenario, baseline,
};

fn failure(name: &str) -> FailureScenario {
    FailureScenario::new(Failure::named(name).unwrap(), None)
}

fn settings(text: &str) -> Settings {
    Settings::read(text).unwrap()
}

fn cell(name: &str, text: &str) -> Assessment {
    failure(name).play(&settings(text)).unwrap()
}

fn outcome(name: &str, text: &str) -> RunOutcome {
    cell(name, text).outcome
}

fn watch(name: &str, text: &str) -> Timeline {
    Timeline::run(Rc::clone(&failure(name).scenario), settings(text)).unwrap()
}

#[track_caller]
fn assert_survived(name: &str, text: &str) {
    assert_eq!(FailureResult::of(&cell(name, text)), FailureResult::Survived);
}

/// The records of the first 3.5 s, at one per second.
const BEFORE_THE_FAULT: u64 = 4;

#[test]
fn another_replica_outlasts_another_disk_and_adds_a_broker_to_wait_for() {
    assert_eq!(outcome("disk-dies", "rf=1&min=1").lost, BEFORE_THE_FAULT);
    assert_survived("disk-dies", "rf=2");
    assert_eq!(outcome("two-disks-die", "rf=2").lost, BEFORE_THE_FAULT);
    assert_survived("two-disks-die", "rf=3");

    // acks=all waits for a round trip to the slowest member of the ISR, which is 300 ms away.
    assert_eq!(outcome("slow-broker", "rf=2").ack_latency_p99, Some(40));
    assert!(outcome("slow-broker", "rf=3").ack_latency_p50 >= Some(600));
    assert_eq!(["rf=2", "rf=3"].map(|rf| outcome("slow-broker", rf).storage_factor), [2, 3]);
}

#[test]
fn a_higher_minimum_keeps_records_by_refusing_writes() {
    // For 20 s one replica fewer is in sync, and then all of those lose their disks.
    assert!(outcome("last-copy-dies", "min=1").lost >= 20);
    assert_survived("last-copy-dies", "min=2");
    assert!(outcome("disks-die-in-maintenance", "min=2").lost >= 20);
    assert_survived("disks-die-in-maintenance", "min=3");

    // One of three brokers is down for 150 s, and writes fail after `delivery.timeout.ms`, which is 120 s.
    let (two, three) = (outcome("long-maintenance", "min=2"), outcome("long-maintenance", "min=3"));
    assert!(two.without_writes < 1_000 && two.rejected == 0, "{two:?}");
    assert!(three.without_writes >= 150_000 && three.rejected >= 30, "{three:?}");
}

#[test]
fn an_unclean_election_shortens_the_outage_and_loses_what_the_replica_missed() {
    // The stale replica missed 20 s of writes. It is back after 12 s, and the others after 72 s.
    let [off, on] = ["unclean=off", "unclean=on"].map(|it| outcome("stale-replica-returns", it));
    assert_eq!((off.lost, off.without_leader / 1_000), (0, 72));
    assert_eq!((on.lost, on.without_leader / 1_000), (20, 12));
    // One replica is still below a minimum of 2.
    assert!(on.without_writes.min(on.without_reads) >= 72_000);
    assert!(outcome("stale-replica-returns", "unclean=on&min=1").without_writes < 15_000);
}

#[test]
fn acks_all_keeps_a_record_that_only_the_leader_had_and_waits_for_the_followers() {
    assert_eq!(["acks=0", "acks=1"].map(|acks| outcome("crash-mid-write", acks).lost), [1, 1]);
    assert_survived("crash-mid-write", "acks=all");

    assert_eq!(outcome("slow-broker", "acks=1").ack_latency_p99, Some(20));
    assert!(outcome("slow-broker", "acks=all").ack_latency_p50 >= Some(600));
    // The minimum does not apply to acks=1, so its writes resume with the election.
    assert!(outcome("two-disks-die", "acks=1").without_writes < 12_000);
    assert!(outcome("two-disks-die", "acks=all").without_writes >= 30_000);
}

#[test]
fn the_leader_crashes_with_a_record_that_no_follower_ever_gets() {
    for text in ["rf=2", "rf=3", "rf=5", "acks=1", "acks=0", "gen=hw", "gen=kip320&rf=4"] {
        let run = watch("crash-mid-write", text);
        let crash = run.events().find(|it| matches!(it.fact, Fact::Stopped { .. })).unwrap();
        let state = run.state_at(run.position_at(crash.at + 1_000));
        let ends = state.brokers().iter().filter_map(|it| it.replica(PartitionId(0)));
        let ends: Vec<u32> = ends.map(|replica| replica.log.end().0).collect();
        assert!(ends[1..].iter().all(|end| *end == ends[0] - 1), "{text}: {ends:?}");
    }
}

/// The table of one cluster under two settings.
pub(crate) fn play_table(
    scenarios: &[FailureScenario],
    own: Settings,
    other: Settings,
) -> Option<FailureResults<'_>> {
    let own = Column::new(scenarios, own);
    FailureResults::new(own, own.with(other), FailureScenario::play)
}

fn compare<'a>(scenarios: &'a [FailureScenario], text: &str) -> FailureResults<'a> {
    let own = settings(text);
    play_table(scenarios, own, baseline(&own)).unwrap()
}

#[test]
fn the_sentence_names_gain_and_cost() {
    let scenarios = FailureResults::scenarios(None);
    for (text, gain, cost) in [
        ("acks=1", "an ack takes 20 ms instead of 40 ms", "records are now lost"),
        ("acks=0", "waits for no ack", "records are now lost"),
        ("rf=2", "less storage (2× instead of 3×)", "records are now lost"),
        ("rf=4", "no longer lost", "more storage (4× instead of 3×)"),
        ("min=1", "writes resume sooner", "records are now lost"),
        ("min=3", "writes are held back", "writes stop for longer"),
        ("unclean=on", "writes resume sooner", "records are now lost"),
    ] {
        let sentence = compare(&scenarios, text).sentence(Lang::En);
        let (gains, costs) = sentence.split_once("Cost:").expect(&sentence);
        assert!(gains.contains(gain) && costs.contains(cost), "{sentence}");
    }
    let usual = compare(&scenarios, "rf=3").sentence(Lang::En);
    assert_eq!(usual, "With these settings, records are lost in 2 of 11 failures.");
}

#[test]
fn a_failure_that_does_not_apply_is_neither_survived_nor_a_gain() {
    let alone = cell("long-maintenance", "rf=1&min=1");
    assert_eq!(FailureResult::of(&alone), FailureResult::NotApplicable);
    assert_eq!(CellLabel::of(&alone, Lang::En).headline, "n/a*");

    // Against a minimum of 3, which stops writes for the whole maintenance.
    let scenarios = [failure("playground"), failure("long-maintenance")];
    let comparison = play_table(&scenarios, settings("rf=1&min=1"), settings("min=3"));
    assert!(!comparison.unwrap().sentence(Lang::En).contains("outage"));
}

#[test]
fn a_cell_has_its_loss_and_says_how_its_outage_ends() {
    let text = |name, settings| CellLabel::in_sentences(&cell(name, settings), Lang::En).text();
    for (settings, expected) in [
        ("min=1", "Writes resume by themselves after 10 s."),
        ("min=3", "Writes stop until broker 0 returns."),
        ("rf=1&min=1", "Writes stop until broker 0 returns."),
        ("acks=1", "1 acknowledged record is lost. Writes resume by themselves after 10 s."),
    ] {
        assert_eq!(text("crash-mid-write", settings), expected);
    }
    assert!(text("two-brokers-crash", "").starts_with("Writes stop until broker 0 or 1 returns."));
    assert!(
        text("leader-isolated", "min=3").starts_with("Writes stop until the network is repaired.")
    );
}

#[test]
fn a_quick_repair_is_no_gain() {
    let text = Failure::COMPARED[0].text().replacen("wait 15s", "wait 2s", 1);
    let scenario = Rc::new(Scenario::parse(&text).unwrap());
    let [three, one] =
        ["", "rf=1&min=1"].map(|it| Assessment::play(&scenario, settings(it)).unwrap());
    assert!(Comparison::new(&three, &one).costs().contains(&Measure::WithoutWrites));
    let sentence = Comparison::new(&three, &one).describe(
        Measure::WithoutWrites,
        Default::default(),
        Lang::En,
    );
    assert!(sentence.starts_with("writes stop until broker 0 returns (before: "), "{sentence}");
}

#[test]
fn a_change_that_makes_no_difference_leads_to_a_failure_where_it_does() {
    let scenarios = FailureResults::scenarios(None);
    let clearer = |name, text| {
        let found = compare(&scenarios, text)
            .clearer_failure(&Comparison::new(&cell(name, ""), &cell(name, text)));
        found.map(|failure| failure.id.name)
    };
    assert_eq!(clearer("crash-mid-write", "unclean=on"), Some("stale-and-empty-return"));
    assert_eq!(clearer("playground", "rf=2"), Some("first-two-disks-die"));
    assert_eq!(clearer("crash-mid-write", "min=3"), Some("one-down-two-disks-die"));
    assert_eq!(clearer("crash-mid-write", "acks=1"), None);
}

#[test]
fn the_line_below_a_control_follows_its_value() {
    let costs = |text| Costs::of(&failure("playground"), &settings(text), Lang::En);
    assert!(costs("rf=5").rf.contains("stored on 5 brokers"));
    assert!(costs("rf=5&min=3").min_isr.contains("stop with 3 replicas down"));
    assert!(costs("min=3").min_isr.contains("even one of them"));
    // Since 3.7 the high watermark stops below the minimum.
    assert!(costs("acks=1").min_isr.contains("consumers have to wait"));
    assert!(costs("acks=1&gen=kip320").min_isr == "acks=1 ignores this minimum.");
    assert!(costs("").acks.contains("40 ms") && costs("acks=1").acks.contains("20 ms"));
    // Kafka caps the minimum at the replication factor since 3.7.
    assert!(costs("min=4&gen=kip320").min_isr.contains("every write fails"));
    assert_eq!(costs("min=4").min_isr, costs("min=3").min_isr);
    assert_eq!(
        costs("unclean=on&kafka=3.6").unclean,
        "KRaft ignores this setting before Kafka 3.9."
    );
}

#[test]
fn the_charts_follow_a_failover() {
    let run = watch("disk-dies", "");
    let mut samples = Charts::default();
    samples.extend(&run);
    let heights = |path: &str| -> Vec<u64> {
        let ends = path.split(['V', ' ']).skip(1);
        ends.map(|it| it.split('H').next().unwrap().parse().unwrap()).collect()
    };
    // Three replicas, then two, then three again; the minimum stays at two of three.
    let isr = samples.isr(&run);
    assert_eq!((heights(&isr.line), heights(&isr.limit), isr.top), (vec![0, 34, 0], vec![34], 3));
    // The lag is unknown while there is no leader.
    assert_eq!(samples.lag(&run).unwrap().line.matches('M').count(), 2);
    assert_eq!(Some(charts::latency(&run).unwrap().top), run.outcome().ack_latency_p99);
}
