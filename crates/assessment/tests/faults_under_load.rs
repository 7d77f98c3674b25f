//! What a fault finds on its way under a load, beside measurements.

use highwater_assessment::assessment::{Assessment, Measure, Status};
use highwater_engine::{Command, Stop};
use highwater_messages::Lang;
use highwater_protocol::BrokerId;
use highwater_scenario::Timeline;

use crate::load::play;

const TOPIC: &str = "topic t rf=3 min.insync.replicas=2";

fn lost(run: &Timeline) -> u64 {
    Assessment::of(run).number(Measure::Lost)
}

/// The leader is killed after a time, and returns.
fn kill(setup: &str, traffic: &str, at: u64) -> Timeline {
    play(&format!(
        "brokers=3;{setup};traffic {traffic};wait {at}ms;stop 0 crash;wait 15s;traffic off;start 0;wait 5s"
    ))
}

#[test]
fn a_killed_leader_loses_what_it_did_on_kafka() {
    let near = format!("set network.delay.ms=1;set replica.socket.receive.buffer.bytes=-1;{TOPIC}");
    let far = format!("{near};slow 0 20ms");
    // The least and the most that Kafka 4.4.0 lost, of records of 200 B.
    for (links, rate, acks, measured) in [
        (&near, 100, "1", 0..=0),
        (&near, 1_000, "1", 0..=7),
        (&near, 10_000, "1", 0..=0),
        (&far, 100, "1", 2..=4),
        (&far, 10_000, "1", 205..=395),
        (&near, 100, "all", 0..=0),
        (&far, 10_000, "all", 0..=0),
        (&near, 100, "0", 2..=6),
        (&near, 1_000, "0", 24..=68),
        // Kafka lost 5 and 5, and 48 and 59.
        (&far, 100, "0", 3..=10),
        (&far, 1_000, "0", 30..=96),
    ] {
        // Record by record, the loss depends on when the last response has left.
        let traffic = format!("{rate}/s record.size=200B acks={acks}");
        let losses = [12_000, 12_005, 12_010, 12_020, 12_030, 12_500]
            .map(|at| lost(&kill(links, &traffic, at)));
        let mean = (losses.iter().sum::<u64>() + 3) / 6;
        assert!(measured.contains(&mean), "{traffic} on {links}: {losses:?}");
    }
}

#[test]
fn the_loss_grows_with_the_rate_at_any_time_of_the_crash() {
    for at in (0..1_000).step_by(90) {
        let losses = [1_000, 2_000, 10_000, 100_000]
            .map(|rate| lost(&kill(TOPIC, &format!("{rate}/s acks=1"), 3_000 + at)));
        // Half of a round trip of 20 ms.
        assert_eq!(losses, [10, 20, 100, 1_000], "at {at} ms");
    }
}

#[test]
fn doubling_a_rate_never_lowers_the_mean_loss() {
    let total = |rate| {
        (0..20)
            .map(|at| lost(&kill(TOPIC, &format!("{rate}/s acks=1"), 1_000 + 7 * at)))
            .sum::<u64>()
    };
    let totals = [50, 100, 200, 400, 800, 1_600].map(total);
    assert!(totals.is_sorted() && totals[1] > 0, "{totals:?}");
}

#[test]
fn an_automatic_commit_leaves_what_was_written_since_then() {
    for at in [20_100, 20_900, 22_500, 24_900] {
        let [single, load] = [100, 10_000].map(|rate| {
            let script = format!("brokers=3;{TOPIC};group t consumers=1;traffic {rate}/s;wait {at}ms;stop g1 crash;start g2;wait 50s;traffic off");
            Assessment::of(&play(&script)).number(Measure::Reprocessed) * 1_000 / rate
        });
        assert!(single.abs_diff(load) <= 100, "at {at} ms: the writes of {single} and {load} ms");
    }
}

#[test]
fn a_user_who_crashes_the_leader_of_a_live_run_loses_as_much_as_a_script() {
    let mut run = play(&format!("brokers=3;{TOPIC};traffic 10000/s acks=1;wait 5s"));
    let crash = Command::Stop(BrokerId(0), Stop::Crash);
    for at in [2_000, 2_015, 3_400] {
        run.select(highwater_scenario::BranchId(0));
        let after = run.act(run.position_at(at), crash.clone()).unwrap();
        assert!(!run.state_at(after).brokers()[0].is_up());
        assert!(run.state_at(after - 1).brokers()[0].is_up());
        run.advance(20_000).unwrap();
        assert_eq!(lost(&run), 100, "at {at} ms");
        run.undo();
        assert_eq!(run.redo(), Some(after));
    }
}

#[test]
fn a_healthy_cluster_is_clear_at_any_load() {
    for partitions in [1, 3, 6, 8, 32] {
        for traffic in [
            "2/s record.size=200B",
            "10/s record.size=100B",
            "1000/s record.size=100B",
            "3000/s keys=1",
            "3000/s keys=5",
            "3000/s keys=1000000",
            "50/s record.size=5MB",
        ] {
            let run = Assessment::of(&play(&format!(
                "brokers=3;{TOPIC} partitions={partitions};traffic {traffic} to t;wait 20s;traffic off;wait 5s"
            )));
            let case = format!("{traffic} on {partitions}: {}", run.summary(Lang::En));
            assert_eq!(run.status(), Status::Clear, "{case}");
            assert!(run.outcome.ack_latency_p99 < Some(250), "{case}");
        }
    }
}

#[test]
fn traffic_that_stops_has_written_its_rate_times_its_time() {
    for (partitions, time) in [(1, 2_500), (6, 10_000), (24, 7_777)] {
        let run = play(&format!(
            "brokers=3;{TOPIC} partitions={partitions};traffic 24000/s to t;wait {time}ms;traffic off"
        ));
        // The first record is written at the start.
        assert_eq!(run.outcome().acknowledged, 24 * time + 1);
    }
}

#[test]
fn an_overloaded_run_ends_with_its_script_and_counts_what_was_offered() {
    for (rate, partitions) in [(130, 6), (150, 6), (300, 6), (150, 3), (70, 1)] {
        let run = play(&format!(
            "brokers=3 network.speed=125MB/s;{TOPIC} partitions={partitions};traffic {rate}MB/s to t;wait 60s"
        ));
        assert_eq!(run.last().now(), 60_000, "{rate} MB/s");
        let outcome = run.outcome();
        let (bytes, offered) = (outcome.bytes.unwrap(), 60_000_000 * rate);
        let slowed = bytes.slowed.unwrap_or_default();
        let counted = bytes.acknowledged
            + bytes.rejected
            + bytes.unknown
            + slowed.expired
            + slowed.never_sent;
        assert!(counted.abs_diff(offered) <= offered / 50, "{rate} MB/s: {counted}");
    }
}

#[test]
fn an_overload_acknowledges_what_the_links_carry_and_fills_only_the_buffers() {
    // Each broker receives every write, and a single leader sends it twice.
    for (rate, partitions, carried) in
        [(130, 6, 125.0), (300, 6, 125.0), (2_000, 3, 125.0), (70, 1, 62.5), (2_000, 1, 62.5)]
    {
        let run = play(&format!(
            "brokers=3 network.speed=125MB/s;{TOPIC} partitions={partitions};traffic {rate}MB/s to t;wait 60s"
        ));
        let assessment = Assessment::of(&run);
        let [acknowledged, waiting] =
            [Measure::Acknowledged, Measure::Waiting].map(|it| assessment.number(it) as f64);
        let buffers = f64::from(rate / 10) * 33.6e6;
        // A member of the ISR can be more than a second ahead of its bytes.
        assert!(
            (0.9..=1.03).contains(&(acknowledged / (carried * 60e6))),
            "{rate}: {acknowledged}"
        );
        assert!(waiting < 1.2 * buffers, "{rate} MB/s: {waiting}");
        assert!(assessment.outcome.without_writes < 1_000, "{rate} MB/s");
    }
}

#[test]
fn the_longest_wait_stays_when_retention_overtakes_a_group() {
    let hours = [13, 15, 20].map(|days| {
        let run = play(&format!(
            "brokers=3;{TOPIC} partitions=3;group t consumers=3 each=1ms;traffic 6000/s to t;wait {days}d"
        ));
        (run.last_clusters().waits()[0].longest + 1_800_000) / 3_600_000
    });
    // The group processes half of the traffic, and records are kept for seven days.
    assert_eq!(hours, [156, 168, 168]);
}

/// What a member's crash skips and repeats, at each of several times.
fn harms_of_crashes(group: &str, rate: u64) -> Vec<[u64; 2]> {
    let harms = [20_000, 20_130, 20_500, 20_900, 21_400, 60_000].map(|at| {
        let run = Assessment::of(&play(&format!(
            "brokers=3;{TOPIC};group t consumers=1 {group};traffic {rate}/s;wait {at}ms;stop g1 crash;start g2;wait 60s"
        )));
        [Measure::Unprocessed, Measure::Reprocessed].map(|measure| run.number(measure))
    });
    harms.into()
}

#[test]
fn the_crash_of_a_member_that_is_behind_harms_half_of_a_poll() {
    assert_eq!(harms_of_crashes("each=1ms commit=before", 2_000), [[250, 0]; 6]);
    assert_eq!(harms_of_crashes("each=1ms commit=after", 2_000), [[0, 250]; 6]);
    // Kafka 4.4.0 skipped 20 to 456, and 203 on average.
    assert_eq!(harms_of_crashes("each=2ms commit=before", 1_000), [[250, 0]; 6]);
}

#[test]
fn the_crash_of_a_member_that_keeps_up_harms_no_more_than_a_poll() {
    for commit in ["before", "after"] {
        let group = format!("each=1ms workers=50 max.poll.records=10 commit={commit}");
        let harms = harms_of_crashes(&group, 40_000);
        let most = harms.iter().map(|[skipped, repeated]| skipped + repeated).max();
        assert!(matches!(most, Some(1..=10)), "{group}: {harms:?}");
    }
}

#[test]
fn the_writes_that_expire_are_those_of_the_outage_less_the_delivery_timeout() {
    // On Kafka 4.4.0, the ISR was below the minimum for 41 s.
    for (rate, measured) in [(10, 226), (1_000, 21_100)] {
        let run = Assessment::of(&play(&format!(
            "brokers=3;set network.delay.ms=1;set delivery.timeout.ms=20000;set request.timeout.ms=5000;{TOPIC};\
             traffic {rate}/s;wait 10s;stop 1,2 clean;until under-min-isr;wait 40s;start 1,2;wait 15s;traffic off;wait 10s"
        )));
        let failed = run.number(Measure::Rejected) + run.number(Measure::Unknown);
        assert!(failed.abs_diff(measured) <= measured / 6, "{rate}/s: {failed}");
    }
}

#[test]
fn a_lost_source_costs_what_was_on_its_way_to_the_mirror() {
    let fail_over = |traffic: &str, at: u64| {
        lost(&play(&format!(
            "brokers=3;{TOPIC};mirror link.delay.ms=90;traffic {traffic} record.size=100B;wait {at}ms;\
             stop source crash;failover;wait 2s"
        )))
    };
    let times = || (0..10).map(|index| 5_000 + 110 * index);
    let single = times().map(|at| fail_over("100/s", at)).sum::<u64>() / 10;
    for at in times() {
        let load = fail_over("1000/s", at);
        assert!((8 * single..=12 * single).contains(&load), "{load} and {single} at {at} ms");
    }
}

#[test]
fn the_number_of_partitions_changes_no_amount() {
    let assess = |partitions: u32, rest: &str| {
        Assessment::of(&play(&format!(
            "brokers=3;topic t partitions={partitions} rf=3 min.insync.replicas=2;\
             traffic 30000/s to t keys=1000000 {rest}"
        )))
    };
    for (rest, measure) in [
        (";wait 30s", Measure::Acknowledged),
        ("acks=1;wait 10s;stop 0 crash;wait 20s", Measure::Lost),
        (";wait 20s;stop 0 crash;wait 30s", Measure::NeverSent),
    ] {
        let [few, many] = [3, 96].map(|count| assess(count, rest).amount(measure).number());
        assert!(few > 0 && few.abs_diff(many) <= few / 5, "{measure:?}: {few} and {many}");
    }
}

#[test]
fn an_application_blocks_for_no_longer_than_its_run() {
    let run = play(&format!("brokers=3 send=sync;{TOPIC};traffic 20000/s producers=1;wait 10s"));
    let blocked = run.outcome().blocked.expect("it falls behind its rate").time;
    assert!((9_000..=run.last().now()).contains(&blocked), "{blocked}");
}

/// A measure of a text with `AT` at several times: record by record, and as the load of one producer.
fn both_ways(text: &str, measure: fn(&Assessment) -> u64) -> [Vec<u64>; 2] {
    ["", "producers=1"].map(|producers| {
        let at = |time: u64| {
            let text = text.replace("PRODUCERS", producers).replace("AT", &format!("{time}ms"));
            let run = Assessment::of(&play(&text));
            assert_eq!(run.outcome.bytes.is_some(), !producers.is_empty(), "{text}");
            measure(&run)
        };
        [3_000, 3_137, 3_290, 3_411, 3_533, 3_702, 3_869].map(at).to_vec()
    })
}

#[test]
fn the_crash_of_a_member_that_keeps_up_harms_a_part_of_a_poll_at_any_time() {
    for (commit, partitions) in [("before", 1), ("before", 3), ("after", 1), ("after", 3)] {
        let text = format!(
            "brokers=3;{TOPIC} partitions={partitions};group t consumers=1 each=18ms commit={commit};\
             traffic 50/s to t PRODUCERS;wait AT;stop g1 crash;wait 1s;traffic off;start g2;wait 60s"
        );
        let [singles, loads] = both_ways(&text, |run| {
            run.number(Measure::Unprocessed) + run.number(Measure::Reprocessed)
        });
        let mean = singles.iter().sum::<u64>() / 7;
        assert!(loads.iter().all(|load| load.abs_diff(mean) <= 4), "{text}: {singles:?} {loads:?}");
        assert!(mean > 4, "{text}: {singles:?}");
    }
}

#[test]
fn writes_that_a_log_has_expire_one_by_one_too() {
    for fault in ["freeze 1;wait 7s;resume 1", "stop 1 crash;wait 7s;start 1"] {
        let text = format!(
            "brokers=3;set request.timeout.ms=3000;set delivery.timeout.ms=5000;{TOPIC};\
             traffic 50/s PRODUCERS;wait AT;{fault};wait 5s;traffic off;wait 5s"
        );
        let [singles, loads] = both_ways(&text, |run| run.number(Measure::Unknown));
        // A batch has 16 records, and expires as a whole.
        let is_near = |(single, load): (&u64, &u64)| single.abs_diff(*load) <= 16 + single / 10;
        assert!(singles.iter().zip(&loads).all(is_near), "{fault}: {singles:?} {loads:?}");
    }
}

#[test]
fn a_short_delivery_timeout_fails_only_the_writes_of_an_outage_with_many_partitions() {
    let failed = |fault: &str| {
        let run = Assessment::of(&play(&format!(
            "brokers=3;set request.timeout.ms=3000;set delivery.timeout.ms=5000;{TOPIC} partitions=128;\
             traffic 1000/s to t keys=100000;wait 20s;{fault};wait 30s"
        )));
        run.number(Measure::Rejected) + run.number(Measure::Unknown)
    };
    assert_eq!(failed("wait 1s"), 0);
    let after_outage = failed("freeze 1;wait 8s;resume 1");
    // Record by record, 4.4 s of writes fail: the 3 s beyond the timeout, and the rest of each batch.
    assert!((3_960..=4_840).contains(&after_outage), "{after_outage}");
}

#[test]
fn an_application_sends_only_its_one_record_again() {
    let text = format!(
        "brokers=3 send=resend;{TOPIC} partitions=3;\
         traffic 300/s to t PRODUCERS;wait AT;freeze 1;wait 7s;resume 1;wait 2s;traffic off;wait 2s"
    );
    assert_eq!(both_ways(&text, |run| run.number(Measure::Duplicated)), [[1; 7]; 2]);
}

#[test]
fn a_leader_whose_disk_fills_loses_as_much_as_a_killed_one() {
    for acks in ["1", "0"] {
        let traffic = format!("1000/s acks={acks}");
        let filled =
            play(&format!("brokers=3;{TOPIC};disk-size 0 10MB;traffic {traffic};wait 40s"));
        let (found, killed) = (lost(&filled), lost(&kill(TOPIC, &traffic, 11_000)));
        assert!(found > 0 && found.abs_diff(killed) <= killed / 2, "{found} and {killed}");
    }
}

#[test]
fn a_healthy_load_ends_with_the_writes_of_one_ack_waiting() {
    let run = Assessment::of(&play(&format!("brokers=3;{TOPIC};traffic 1000/s;wait 20s")));
    let waiting = run.number(Measure::Waiting);
    assert!((100..=150).contains(&waiting), "{waiting}");
}

#[test]
fn a_slowdown_is_given_in_the_unit_of_its_traffic() {
    let text = format!("brokers=3;{TOPIC};traffic 10000/s record.size=200B producers=1;wait 1min");
    let summary = Assessment::of(&play(&text)).summary(Lang::En);
    assert!(summary.contains("from 10,000/s to 4,050/s"), "{summary}");
}

#[test]
fn a_frozen_leader_loses_only_the_requests_in_flight() {
    for (rate, most) in [(50, 5), (1_000, 5 * 16 + 20), (5_000, 5 * 16 + 100)] {
        let run = play(&format!(
            "brokers=3;{TOPIC};traffic {rate}/s acks=1 producers=1;wait 10s;freeze 0;wait 20s;resume 0;wait 5s"
        ));
        assert!((1..=most).contains(&lost(&run)), "{} at {rate}/s", lost(&run));
    }
}

#[test]
fn a_broker_that_stays_down_has_the_same_status_with_sizes() {
    let text = format!(
        "brokers=3;{TOPIC};traffic 50/s PRODUCERS;wait AT;stop 0 crash;wait 20s;traffic off"
    );
    assert_eq!(both_ways(&text, |run| u64::from(run.status() == Status::Clear)), [[1; 7]; 2]);
}

#[test]
fn a_healthy_group_on_many_partitions_has_no_backlog() {
    // An automatic commit is up to five seconds old.
    for (commit, most_lag) in [("auto", 500), ("after", 100)] {
        let run = Assessment::of(&play(&format!(
            "brokers=3;{TOPIC} partitions=64;group t consumers=8 each=60ms commit={commit};\
             traffic 100/s to t producers=1;wait 20s"
        )));
        let [acknowledged, backlog, lag, wait, ack_time] = [
            Measure::Acknowledged,
            Measure::Backlog,
            Measure::Lag,
            Measure::LongestWait,
            Measure::AckP50,
        ]
        .map(|measure| run.number(measure));
        assert!(acknowledged.abs_diff(2_000) <= 2, "{acknowledged}");
        assert!(
            backlog == 0 && lag <= most_lag && wait < 1_500,
            "{commit}: {backlog} {lag} {wait}"
        );
        assert_eq!(ack_time, 45);
    }
}

#[test]
fn an_automatic_commit_has_the_same_age_with_any_number_of_partitions() {
    for partitions in [1, 64] {
        let run = Assessment::of(&play(&format!(
            "brokers=3;{TOPIC} partitions={partitions};group t consumers=1;\
             traffic 1000/s to t;wait 23s;traffic off;wait 200ms;stop g1 crash;start g2;wait 1min"
        )));
        let repeated = run.number(Measure::Reprocessed);
        assert!((2_000..=4_000).contains(&repeated), "{repeated} with {partitions}");
    }
}

#[test]
fn a_request_that_times_out_duplicates_no_more_than_kafkas_batch() {
    let text = format!(
        "brokers=3;set request.timeout.ms=3000;{TOPIC};idempotence off;\
         traffic 50/s PRODUCERS;wait AT;freeze 1;wait 4s;resume 1;wait 3s;traffic off;wait 2s"
    );
    let [singles, loads] = both_ways(&text, |run| run.number(Measure::Duplicated));
    assert!(
        singles.iter().chain(&loads).all(|count| (1..=16).contains(count)),
        "{singles:?} {loads:?}"
    );
}
