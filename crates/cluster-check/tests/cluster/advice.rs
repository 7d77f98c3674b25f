//! Recommended commands, the rolling restart and the size of the summary.

use highwater_cluster_check::read_plan;
use highwater_messages::Lang;
use serde_json::json;

use super::{analysis, played, report, topic};

#[test]
fn a_plan_respects_racks_avoids_stopped_brokers_and_passes_its_own_check() {
    let text = topic("a", 2, &["1,2,3/1,2,3"])
        + &topic("b", 2, &["1,3/1,3"])
        + &topic("c", 2, &["1,3,4,5/1,3,5"]);
    let racks = "1,2=x 3=y 4,5=z";
    let advised = played(&text, json!({"racks": racks, "kafka": "3.9"})).recommendations;
    assert_eq!(advised.len(), 2, "{advised:#?}");
    for (one, replicas) in advised.iter().zip([[1, 3, 5], [1, 5, 3]]) {
        let plan = &one.plan.as_ref().unwrap().json;
        assert_eq!(read_plan(plan).unwrap()[0].replicas, replicas);
        assert!(one.commands[0].contains("--throttle") && one.commands[1].ends_with("--verify"));
        assert!(report(&text, json!({"racks": racks, "kafka": "3.9", "plan": plan})).passes);
    }
}

#[test]
fn a_plan_states_the_write_rate_at_which_its_throttle_stalls() {
    // Adding a third replica makes two followers. Moving one of three makes three.
    for (replicas, rate) in [("1,3/1,3", 25), ("1,2,3/1,2,3", 16)] {
        let text = topic("a", 2, &[replicas]) + &topic("b", 2, &["1,2,3,4/1,2,3,4"]);
        let advised =
            report(&text, json!({"racks": "1,2=x 3=y 4=z", "kafka": "3.9"})).recommendations;
        assert!(advised[0].commands[0].contains("--throttle 50000000"), "{advised:#?}");
        assert!(advised[0].text.contains(&format!("approach {rate} MB/s")), "{advised:#?}");
    }
}

#[test]
fn a_command_is_quoted_and_withheld_if_any_partition_suffers() {
    let commands = |second| {
        played(&topic("a';$(b)", 1, &["1,2,3/1,2,3", second]), json!({}))
            .recommendations
            .remove(0)
            .commands
    };
    assert!(commands("2,3,1/2,3,1")[0].contains(r"--entity-name 'a'\'';$(b)' "));
    assert!(commands("2,3,1/2,3").is_empty());
}

#[test]
fn a_rolling_restart_waits_goes_by_rack_and_ends_with_the_controller() {
    let text = topic("a", 2, &["1,2,3/1,2"])
        + &topic("b", 1, &["4/4"])
        + "LeaderId: 1\nCurrentVoters: [1,2,3]";
    let rolling = played(&text, json!({"racks": "1=a,2=c,3=b,4=a"})).rolling_restart;
    assert_eq!(
        (rolling.wait_for, rolling.order, rolling.blocked),
        (vec![3], vec![3, 2, 1], vec![4])
    );
}

#[test]
fn a_hundred_brokers_fit_one_screen() {
    let partitions: Vec<String> =
        (0..100).map(|id| format!("{id},{0}/{id},{0}", (id + 1) % 100)).collect();
    let text: String = (0..10).map(|number| topic(&format!("t{number}"), 2, &partitions)).collect();
    let analysis = analysis(&text, json!({})).unwrap();
    for lang in Lang::ALL {
        let summary = analysis.report(lang).to_text(lang, false);
        // The six checks and a blank line come before the details.
        assert!(summary.lines().count() <= 7 + 25 && summary.contains("0–99"), "{summary}");
    }
}

#[test]
fn long_lists_of_brokers_are_summarized() {
    let mut partitions: Vec<String> = (0..30)
        .map(|index| {
            format!("{0},{1},{2}/{0},{1},{2}", 30 * index, 30 * index + 10, 30 * index + 20)
        })
        .collect();
    partitions.extend(["0,10,20/0,10".to_owned(), "30,40,50/30,40".to_owned()]);
    let racks: String = (0..90).map(|index| format!("{}=r{} ", 10 * index, index % 3)).collect();
    let text = topic("t", 2, &partitions) + "LeaderId: 10";
    let summary = report(&text, json!({"racks": racks, "kafka": "3.9"})).to_text(Lang::En, false);
    for phrase in [
        "In all, 4 brokers",
        "Do not restart: 0, 10, 30, 40.\n  The other 86",
        "zone r0, r1, r2. Broker 10, the active",
    ] {
        assert!(summary.contains(phrase), "{phrase}\n{summary}");
    }
}
