//! Each file in `cases` gets its right answer.

use highwater_messages::Lang;
use serde_json::{Value, json};

use super::{FOLDER, played, read, report};

fn case(name: &str) -> String {
    read(&format!("cases/{name}"))
}

/// `expected` has phrases between `|`. One that begins with `!` must not occur.
fn check(name: &str, options: Value, passes: bool, expected: &str) {
    let report = played(&case(name), options);
    let text = report.to_text(Lang::En, true);
    assert_eq!(report.passes, passes, "{name}\n{text}");
    for phrase in expected.split('|') {
        assert_eq!(
            text.contains(phrase.trim_start_matches('!')),
            !phrase.starts_with('!'),
            "{name}: {phrase}\n{text}"
        );
    }
}

#[test]
fn noisy_pastes_get_the_clean_answer() {
    let names = "ansi ansi-isr bom broker-minimum cr fence last-prompt noise old-header one-line utf16 windows-prompt wrapped";
    for name in names.split(' ') {
        let report = report(&case(&format!("{name}.txt")), json!({}));
        assert_eq!(
            report.headline.split(" This answer is for ").next(),
            Some("Restarting broker 2 or 3 stops writes to parcels-1."),
            "{name}"
        );
        assert_eq!((report.input.partitions, report.passes), (2, false), "{name}");
    }
}

#[test]
fn states() {
    for (name, passes, expected) in [
        (
            "healthy.txt",
            true,
            "With acks=all, no single event loses an acknowledged record or stops writes.",
        ),
        ("adding.txt", false, "Wait until the new replicas|!give every partition"),
        ("any-broker.txt", false, "one at a time: 7. Do not restart: 1, 2, 3, 4."),
        (
            "at-min-isr.txt",
            false,
            "relevant here: min.insync.replicas|if min.insync.replicas=2 or 3",
        ),
        ("comma-blank.txt", false, "Restarting broker 1, 2 or 3 stops writes to parcels-0."),
        ("cut-short.txt", false, "11 of 12 partitions|!Can be restarted|!no single event"),
        ("generation-39.txt", true, "relevant here: whether ELR|1 without ELR and 2 with it"),
        ("generation-old.txt", false, "already rejected by parcels-0.|Kafka 2.1 – 3.6."),
        ("header-only.txt", false, "partitions 6, replicas 1|stops writes to 6 partitions"),
        ("kafkatopic.yaml", false, "replicas 2|stops writes to 4 partitions (parcels)."),
        ("kcat.txt", false, "relevant here: min.insync.replicas|out of sync: broker 3"),
        ("kcat-json.txt", false, "min.insync.replicas=2|Do not restart: 1."),
        ("observers.txt", false, "Observers (broker 3, 4) are not modelled|!down:|!--execute"),
        ("offline.txt", false, "Start broker 1 first|disk loss on broker 1 loses every"),
        ("offline-zk.txt", false, "Start broker 1 first|!even when every broker is back"),
        ("tool-named-topic.txt", false, "every acknowledged record of kafka-configs-backup-0"),
        ("topic-name.txt", false, "every acknowledged record of kafka-configs-0|--execute"),
        (
            "dynamic-only.txt",
            false,
            "unclean.leader.election.enable on the controllers: kafka-configs.sh",
        ),
        ("elr-off-39.txt", false, "power loss on broker 0 loses the newest"),
        ("elr-off-healthy.txt", true, "whether ELR is enabled: kafka-features.sh"),
        ("elr-off-leaderless.txt", false, "Rules of Kafka 3.7 – 3.9, 4.0 – 4.4 (no ELR)."),
        ("header-23.txt", true, "one at a time: 0, 1, 2."),
        ("plan-with-dead-broker.txt", false, "start the brokers that are down|!--execute"),
        ("rf1-min2-36.txt", false, "rejected by orders-0, if Kafka is 2.1 – 3.6."),
    ] {
        check(name, json!({}), passes, expected);
    }
    check(
        "quorum.txt",
        json!({"controllers": null}),
        false,
        "which nodes are controllers|!Can be restarted",
    );
    check("rf1-min2-36.txt", json!({"kafka": "3.6.2"}), false, "rejected by orders-0.");
    check("rf1-min2-36.txt", json!({"kafka": "3.7"}), false, "!rejected");
    check("healthy.txt", json!({"down": [1, 2]}), false, "rejected by parcels-0.");
}

#[test]
fn a_stopped_elr_member_may_not_have_shut_down_cleanly() {
    let options = json!({"kafka": "4.4", "unclean": false, "controllers": []});
    let expected = "A power loss on broker 0 loses the newest acknowledged records of orders-0, \
        if the stopped ELR members did not shut down cleanly.|.kafka_cleanshutdown|!no single event";
    check("at-risk.txt", options.clone(), false, expected);
    let text = |text: &str, options: Value| played(text, options).to_text(Lang::En, true);
    let running = |ids: &[u32]| -> String {
        ids.iter().map(|id| format!("broker {id} at host:9092\n")).collect()
    };
    // A member that runs has registered, and is still in the ELR.
    let registered = text(&(running(&[0, 2]) + &case("at-risk.txt")), options.clone());
    assert!(registered.contains("No single failure now loses"), "{registered}");
    let in_sync = super::topic("orders", 2, &["0,1,2/0,2"]);
    let shut_down = text(&in_sync, json!({"kafka": "4.4", "elr": true, "down": [2]}));
    assert!(shut_down.contains("No single failure now loses"), "{shut_down}");
    let fenced = format!("{in_sync}2 host 9092 a fenced broker\n");
    let fenced = text(&fenced, json!({"kafka": "4.4", "elr": true}));
    assert!(fenced.contains("did not shut down cleanly"), "{fenced}");
    let offline = case("at-risk.txt").replace("Leader: 0", "Leader: none");
    let offline = offline.replace("Isr: 0\tElr: 2", "Isr: \tElr: 0,2");
    let offline = report(&offline, options).to_text(Lang::En, true);
    assert!(offline.contains("If there is still no leader once every broker"), "{offline}");
}

#[test]
fn changes() {
    check("raise-minimum.txt", json!({"setMinIsr": 3}), false, "by itself stops writes");
    for (name, plan, passes, expected) in [
        ("healthy.txt", "shrink.json", false, "After this change, restarting broker 1 or 2 stops"),
        ("healthy.txt", "typo.json", true, "names broker 33"),
        ("healthy.txt", "generate.json", true, "names broker 4"),
        ("healthy.txt", "nbsp.json", true, "names broker 4"),
        ("raise-minimum.txt", "generate.json", false, "broker 3, which appears to be down"),
        (
            "old-tool-new-cluster.txt",
            "three.json",
            false,
            "orders-1, if ELR is enabled|tools up to 3.7",
        ),
        ("sibling.txt", "three.json", false, "restarting broker 0 loses every|!Empty the ELR"),
    ] {
        check(name, json!({"plan": case(plan)}), passes, expected);
    }
    let options = json!({"plan": case("three.json"), "elr": true, "unclean": false});
    check("old-tool-new-cluster.txt", options, false, "if the new replicas are still in the ELR.");
    let options = json!({"plan": case("generate.json"), "racks": "1=a 2=b 3,4=c"});
    check("healthy.txt", options, false, "After this change, a power loss in zone c stops writes");
}

#[test]
fn every_file_passes_the_fuzz_checks() {
    let entries = Vec::from_iter(std::fs::read_dir(format!("{FOLDER}/cases")).unwrap());
    assert!(entries.len() >= 79);
    for entry in entries {
        let bytes = std::fs::read(entry.unwrap().path()).unwrap();
        super::any_paste::any(&bytes);
        super::any_plan::any(&bytes);
    }
}
