//! What the page says about outages, risks and runs that can't be compared.

use std::rc::Rc;

use highwater_assessment::assessment::{Assessment, Measure, Unit};
use highwater_assessment::assumptions::Assumption;
use highwater_assessment::comparison::{Comparison, Risk};
use highwater_messages::Lang::En;
use highwater_playground::recommendation::recommend;
use highwater_playground::status::{Status, StatusLine};
use highwater_playground::strip;
use highwater_protocol::produce::Acks;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::own_cluster::{ClusterChange, Load};
use highwater_scenario::{Settings, Timeline};
use highwater_storyboard::label::{CellLabel, Severity};
use highwater_storyboard::result::RunResult;

use crate::result::{compare, play, said};

fn failure(name: &str) -> Rc<Scenario> {
    Rc::new(Failure::named(name).unwrap().scenario())
}

fn own_faults(lines: &str, settings: &str) -> Timeline {
    let text = format!("{}wait 3s\n{}", Failure::NONE.text(), lines.replace("; ", "\n"));
    play(&Rc::new(Scenario::parse(&text).unwrap()), settings)
}

#[test]
fn blocked_reads_are_harm_in_every_view() {
    let scenario = failure("first-broker-maintenance");
    let (before, now) = (play(&scenario, ""), play(&scenario, "min=3&acks=1"));
    let result = compare(&before, &now).unwrap();
    assert!(
        said(&result).contains("Cost: the minimum blocks reads until broker 0 returns"),
        "{}",
        said(&result)
    );
    let headings = result
        .headings([(&before, result.before().unwrap().position), (&now, result.now.position)], En);
    assert_eq!(headings.map(|lines| lines[0].lead.clone()), ["writes work", "no reads"]);
    let label = CellLabel::of(&Assessment::of(&now), En);
    assert_eq!((label.severity, &*label.headline), (Severity::LongOutage, "no reads 150 s"));
    assert_eq!(
        strip::delays(&now).iter().map(|delay| delay.end - delay.start).sum::<u64>() / 1_000,
        150
    );
    assert_eq!(strip::delays(&before), []);
    let advice = recommend(
        &scenario,
        now.settings(),
        |settings| Assessment::play(&scenario, *settings).ok(),
        En,
    )
    .unwrap();
    assert!(advice.change.is_some() && advice.text.contains("time without reads"), "{advice:?}");
}

#[test]
fn a_follower_that_holds_the_high_watermark_blocks_reads_too() {
    let run = Assessment::of(&own_faults("cut 0 2; wait 25s; heal 0 2; wait 20s", "acks=1"));
    assert!(
        run.harm(Measure::WithoutReads).is_some() && run.outcome.without_reads >= 25_000,
        "{run:?}"
    );
}

#[test]
fn an_outage_that_has_not_ended_says_what_it_waits_for() {
    for (lines, settings, expected) in [
        ("stop 2 clean; wait 20s", "min=3", "writes stop until broker 2 returns"),
        ("stop 2 clean; wait 20s", "min=3&acks=1", "blocks reads until broker 2 returns"),
        ("stop 1,2 clean; wait 20s", "", "until broker 1 or 2 returns"),
        ("stop 1,2 clean; wait 20s", "min=3", "until brokers 1 and 2 return"),
        ("stop 1,2 clean; wait 20s; stop 0 crash; wait 20s", "min=1", "until broker 0 returns"),
        ("cut 0 1,2; wait 60s", "", "until the network is repaired"),
        ("cut 0 producer; wait 20s", "", "until the client reaches the leader"),
    ] {
        let summary = Assessment::of(&own_faults(lines, settings)).summary(En);
        assert!(summary.contains(expected), "{lines}: {summary}");
    }
}

#[test]
fn waits_that_grow_are_not_called_one_outage() {
    let load = Some(ClusterChange::Load(Some(Load { producers: None, ..Load::MEDIUM })));
    let loaded = failure("slow-replication").on_changed_cluster(load, &Settings::NONE).unwrap();
    let text = loaded
        .text
        .replace("\ncluster ", "\ncluster replica.socket.receive.buffer.bytes=10485760 ")
        .replace("traffic 5MB/s", "traffic 5MB/s producers=unlimited");
    let run = play(&Rc::new(Scenario::parse(&text).unwrap()), "rf=2&min=1");
    let text = said(&RunResult::of(&run).unwrap());
    assert!(text.ends_with("their waits grow to 20 s."), "{text}");
    assert!(strip::delays(&run).iter().any(|delay| delay.contains(&10_000)));
}

#[test]
fn short_stalls_are_counted_and_get_their_cause() {
    // Four followers and the consumer would use all of the leader's network under the heavy load.
    for (load, position, count) in
        [(Load::MEDIUM, "rf=5&min=4", "3 times ("), (Load::PRESETS[2], "rf=4&min=3", "twice")]
    {
        let loaded = failure("rolling-restart")
            .on_changed_cluster(Some(ClusterChange::Load(Some(load))), &Settings::NONE)
            .unwrap();
        let summary = Assessment::of(&play(&Rc::new(loaded.scenario), position)).summary(En);
        assert!(summary.contains(count) && summary.contains("waits for a follower"), "{summary}");
    }
}

#[test]
fn a_failover_with_sizes_counts_in_bytes() {
    let text = "scenario s\ncluster kafka=4.4 brokers=3 network.speed=100MB/s\ntopic t rf=3\nmirror\ntraffic 2MB/s\nwait 5s\ncut mirror source\nwait 5s\nstop source crash\nfailover\nwait 5s\n";
    let run = Assessment::of(&play(&Rc::new(Scenario::parse(text).unwrap()), ""));
    let lost = Measure::Lost.of(&run).unwrap();
    assert!(lost.unit == Unit::Bytes && lost.number >= 10_000_000, "{lost:?}");
    assert_eq!(Measure::MissingInTarget.of(&run), Some(lost));
}

#[test]
fn the_example_of_a_risk_loses_records_only_under_the_weaker_setting() {
    let counted = (1..=5).flat_map(|count| [Risk::FewerReplicas(count), Risk::LowerMinimum(count)]);
    let risks = counted.chain([
        Risk::WeakerAcks(Acks::Leader),
        Risk::WeakerAcks(Acks::None),
        Risk::UncleanElection,
    ]);
    let examples = Vec::from_iter(risks.filter_map(|risk| Some((risk, risk.example()?.link()))));
    assert_eq!(examples.len(), 8);
    for (risk, link) in examples {
        let [stronger, weaker] = [link.before.unwrap().settings, link.settings]
            .map(|settings| Assessment::play(&failure(&link.slug), settings).unwrap());
        assert_eq!(Risk::all(&weaker, &stronger), [risk]);
        assert!(
            stronger.keeps_records()
                && Comparison::new(&stronger, &weaker).costs().contains(&Measure::Lost),
            "{risk:?}"
        );
    }
}

#[test]
fn clients_that_are_slow_or_stopped_get_no_all_clear() {
    for (lines, settings, harm) in [
        ("traffic 1/s;wait 3s;slow leader 5s;wait 60s", "acks=1", Measure::ReadDelay),
        (
            "traffic 1/s;wait 3s;slow leader 5s;wait 60s;slow leader 0ms;wait 20s",
            "",
            Measure::AckTime,
        ),
        ("traffic 1/s;wait 30s;slow 1 300ms;wait 5s;traffic off", "", Measure::AckTime),
        (
            "group t consumers=1;traffic 1/s;wait 9s;stop g1 crash;wait 9s",
            "",
            Measure::GroupStopped,
        ),
        ("mirror;traffic 1/s;wait 3s;stop mirror crash;wait 9s", "", Measure::MirrorStopped),
    ] {
        let text = format!(
            "scenario s;cluster kafka=4.4 brokers=3;topic t rf=3 min.insync.replicas=2;{lines};"
        )
        .replace(';', "\n");
        let run = Assessment::of(&play(&Rc::new(Scenario::parse(&text).unwrap()), settings));
        assert!(run.harm(harm).is_some(), "{lines}: {}", run.summary(En));
    }
}

#[test]
fn a_frozen_leader_is_not_said_to_wait_for_a_follower() {
    for (broker, blames_follower) in [(0, false), (1, true)] {
        let pause = format!("freeze {broker}; wait 5s; resume {broker}; wait 9s");
        let summary = Assessment::of(&own_faults(&format!("{pause}; {pause}"), "")).summary(En);
        assert!(summary.contains("twice"), "{summary}");
        assert_eq!(summary.contains("waits for a follower"), blames_follower, "{summary}");
    }
}

#[test]
fn slowed_producers_are_harm_and_the_status_names_the_follower() {
    let run = own_faults("network-speed 2 500kB/s; traffic 1MB/s producers=1; wait 20s", "");
    let summary = Assessment::of(&run).summary(En);
    assert!(summary.contains("writes slow down from 1 MB/s to 500 kB/s"), "{summary}");
    let status = StatusLine::of_working(run.last()).what;
    assert!(matches!(status, Status::Slowdown(slowdown) if slowdown.broker.0 == 2), "{status:?}");
}

#[test]
fn a_saturated_leader_is_named_instead_of_its_followers() {
    let run =
        own_faults("disk-speed 0 1MB/s; traffic 2MB/s acks=1 producers=unlimited; wait 10min", "");
    let summary = Assessment::of(&run).summary(En);
    assert!(summary.contains("writes pile up at a saturated leader"), "{summary}");
    let status = StatusLine::of_working(run.last()).what;
    assert!(matches!(status, Status::Slowdown(slowdown) if slowdown.is_leader), "{status:?}");
    assert_eq!(Assumption::of(&run), [Assumption::LargeBuffers]);
}

#[test]
fn many_producers_are_assumed_only_where_a_few_would_slow_down() {
    for (traffic, is_assumed) in [
        ("1MB/s producers=unlimited", true),
        ("1MB/s", false),
        ("400kB/s producers=unlimited", false),
        ("1MB/s acks=1 producers=unlimited", false),
        ("1MB/s producers=500", false),
    ] {
        let run = own_faults(&format!("network-speed 2 500kB/s; traffic {traffic}; wait 10s"), "");
        assert_eq!(
            Assumption::of(&run).contains(&Assumption::ManyProducers),
            is_assumed,
            "{traffic}"
        );
    }
}

#[test]
fn the_time_that_a_batch_lingers_is_no_delay() {
    let run = own_faults("traffic 10/s; wait 10s", "linger.ms=800");
    assert!(run.outcome().ack_latency_p50 > Some(400));
    assert_eq!(strip::delays(&run), []);
}
