//! The Mermaid diagram of a figure.

use highwater_figure::Figure;
use highwater_messages::Lang;
use highwater_scenario::Settings;

const CLUSTER: &str =
    "scenario a\ncluster brokers=3 generation=elr\ntopic orders rf=3 min.insync.replicas=2\n";

fn sequence(script: &str) -> String {
    Figure::parse(&format!("{CLUSTER}{script}"), Settings::NONE).unwrap().sequence(Lang::En)
}

#[test]
fn a_caption_is_whole_and_escaped() {
    let text = sequence("say \"Order #1 is sent; it waits. Then <b>nothing</b>.\"");
    assert!(
        text.contains("Order #35;1 is sent#59; it waits. Then #60;b#62;nothing#60;/b#62;.\n"),
        "{text}"
    );
}

#[test]
fn crashes_and_a_rejected_request_are_drawn_before_their_caption() {
    let text = sequence(
        "stop 1 crash\nuntil isr-settled\nstop 2 crash\nuntil isr-settled\nproduce m3\nuntil answered m3\nsay \"Rejected.\"",
    );
    let places =
        ["Broker 1 crashed", "Broker 2 crashed", "P->>B0: m3", "B0--xP: m3 ✗", "Rejected."]
            .map(|line| text.find(line).unwrap_or_else(|| panic!("no {line} in {text}")));
    assert!(places.is_sorted(), "{text}");
}

#[test]
fn steady_traffic_is_cut_short_and_its_faults_are_not() {
    let text = sequence("traffic 5/s\nwait 20s\nstop leader crash\nwait 1s\nsay \"Down.\"");
    assert!(
        text.split("Down.").next().unwrap().lines().count() < 40
            && text.contains('…')
            && text.contains("Broker 0 crashed"),
        "{text}"
    );
}
