//! Each contrast of the library has the gain or the cost that its lesson states.

use std::rc::Rc;

use highwater_assessment::assessment::Measure;
use highwater_assessment::comparison::Comparison;
use highwater_messages::Lang;
use highwater_scenario::{Timeline, conformance, library};

/// The keys of what the second side gains and costs, according to the lesson and the captions.
const LESSONS: &[(&str, &[&str], &[&str])] = &[
    ("ack-lost", &["duplicated"], &[]),
    ("acks-all-alone", &["lost"], &["rejected"]),
    ("acks-and-a-crash", &["lost"], &["ackTime"]),
    ("acks-min-isr", &[], &["rejected"]),
    ("added-while-down", &[], &["lost"]),
    ("choosing-acks", &["lost"], &["ackTime"]),
    ("crash-while-copying", &[], &["lost"]),
    ("cut-off-while-copying", &[], &["lost"]),
    ("deleted-unread", &["unprocessed"], &[]),
    ("divergence-200", &["diverged"], &[]),
    ("done-out-of-order", &["unprocessed"], &["reprocessed"]),
    ("dual-publish", &["oneSided"], &[]),
    ("effect-and-commit", &["reprocessed"], &["unprocessed"]),
    ("elr-election-order", &["withoutLeader"], &[]),
    ("frozen-broker", &["lost"], &[]),
    ("ghost-member", &["longestWait"], &[]),
    ("hot-key", &["longestWait"], &["keyOrderBroken"]),
    ("hw-round-trip", &[], &["ackTime"]),
    ("hw-gate", &[], &["readDelay"]),
    ("inbox", &["reprocessed"], &[]),
    ("incident-recovery", &[], &["lost"]),
    ("isr-without-record", &["lost"], &[]),
    ("kip101-divergence", &["diverged"], &[]),
    ("kip101-loss", &["lost"], &[]),
    ("kip279-hole", &["diverged"], &[]),
    ("kip320-hole", &["diverged"], &[]),
    ("lag-zero", &["unprocessed"], &[]),
    ("last-replica-standing", &["lost"], &[]),
    ("leader-down", &["storage"], &["withoutWrites"]),
    ("longest-log", &["lost"], &[]),
    ("min-above-rf", &["rejected"], &[]),
    ("min-equals-rf", &[], &["withoutWrites", "rejected"]),
    ("min-isr-1-lab", &[], &["rejected"]),
    ("min-isr-lowered", &[], &["withoutWrites"]),
    ("min-isr-raised", &[], &["withoutWrites"]),
    ("minimum-in-sync", &[], &["rejected"]),
    ("mirror-aborted", &["onlyInTarget"], &[]),
    ("mirror-failover", &["unprocessed"], &["reprocessed"]),
    ("moved-while-restarted", &[], &["lost"]),
    ("new-partition", &["unprocessed"], &[]),
    ("no-spare-replica", &[], &["withoutWrites"]),
    ("offsets-lost", &[], &["lostCommits", "reprocessed"]),
    ("one-broker-in-maintenance", &["storage"], &["withoutWrites"]),
    ("one-left-crash", &[], &["withoutWrites"]),
    ("one-left-stopped-min-changed", &[], &["withoutWrites"]),
    ("one-more-consumer", &["longestWait"], &[]),
    ("one-slow-consumer", &["longestWait"], &[]),
    ("partition-expansion", &[], &["unprocessed"]),
    ("poison-record", &["groupStopped"], &["deadLettered"]),
    ("polled-too-late", &[], &["longestWait"]),
    ("replicas-and-failover", &["storage"], &["withoutWrites"]),
    ("restart-outruns-replication", &["withoutWrites"], &[]),
    ("retention", &[], &["unprocessed"]),
    ("revoked-or-lost", &["reprocessed"], &[]),
    ("rolling-restart-epoch", &["lost"], &[]),
    ("rolling-restart-hw", &["lost"], &[]),
    ("after-append", &[], &["withoutWrites"]),
    ("cut-link", &[], &["withoutWrites"]),
    ("second-disk-in-rebuild", &["withoutWrites"], &["storage"]),
    ("second-partition", &[], &["lost"]),
    ("sites-cut-then-lost", &["lost"], &["rejected"]),
    ("stale-broker-first", &["withoutLeader"], &["lost"]),
    ("stale-replica", &["withoutLeader"], &["lost"]),
    ("still-in-isr", &[], &["withoutWrites"]),
    ("three-two-all", &["storage"], &["withoutWrites"]),
    ("too-many-consumers", &["longestWait"], &[]),
    ("two-brokers-down", &[], &["withoutWrites"]),
    ("two-crashes", &["lost"], &[]),
    ("two-errors", &[], &["withoutWrites"]),
    ("two-zones", &["rejected"], &[]),
    ("wait-or-lose", &["lost"], &["withoutLeader"]),
];

/// The contrasts in which the clients get the same result, each with the reason.
const SAME_RESULT: &[(&str, &str)] = &[
    (
        "ask-current-leader",
        "both rules truncate the follower's log, and no acknowledged record is in that part",
    ),
    ("checkpoint-reading", "only the checkpoint files differ"),
    ("elr-membership", "replicas enter the ELR, and no election needs it"),
    ("epoch-stamping", "only the records' epochs differ"),
    ("rolling-restart-two", "a restart that waits for the ISR is safe in both releases"),
];

fn keys(measures: Vec<Measure>) -> Vec<&'static str> {
    measures.into_iter().map(Measure::key).collect()
}

#[test]
fn each_contrast_has_the_result_of_its_lesson() {
    let (mut count, mut wrong) = (0, Vec::new());
    for slug in library::slugs().chain(conformance::slugs()) {
        let scenario =
            Rc::new(library::scenario(slug).or_else(|| conformance::scenario(slug)).unwrap());
        let Some(sides) = scenario.contrast() else { continue };
        let [first, second] =
            sides.map(|settings| Timeline::run_to_end(Rc::clone(&scenario), settings).unwrap());
        let comparison = Comparison::of_runs(&first, &second);
        let is_right = match LESSONS.iter().find(|(name, ..)| *name == slug) {
            Some((_, gains, costs)) => {
                gains.iter().all(|gain| keys(comparison.gains()).contains(gain))
                    && costs.iter().all(|cost| keys(comparison.drawbacks()).contains(cost))
            }
            None => {
                SAME_RESULT.iter().any(|(name, _)| *name == slug)
                    && comparison.not_comparable.is_none()
                    && !comparison.changes_outcome()
            }
        };
        if !is_right {
            wrong.push(format!("{slug}: {}", comparison.sentences(Lang::En)));
        }
        count += 1;
    }
    assert!(wrong.is_empty(), "{} of {count}:\n{}", wrong.len(), wrong.join("\n"));
    assert_eq!(count, LESSONS.len() + SAME_RESULT.len());
}
