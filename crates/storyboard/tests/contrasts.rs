//! Each contrast of the library has the cause that it teaches.

use std::fmt::Write;
use std::rc::Rc;

use expect_test::expect_file;
use highwater_messages::{Lang, Locale};
use highwater_protocol::version::Rule;
use highwater_scenario::{Timeline, conformance, library};
use highwater_storyboard::Which;
use highwater_storyboard::cause::{Cause, Question};

/// The question and the rule of each contrast, according to its lesson and its captions.
const LESSONS: &[(Question, Option<Rule>, &[&str])] = &[
    (
        Question::Ack,
        None,
        &[
            "acks-and-a-crash",
            "choosing-acks",
            "frozen-broker",
            "hw-round-trip",
            "isr-without-record",
            "cut-link",
            "still-in-isr",
        ],
    ),
    (
        Question::Minimum,
        None,
        &[
            "acks-all-alone",
            "acks-min-isr",
            "min-equals-rf",
            "min-isr-1-lab",
            "minimum-in-sync",
            "no-spare-replica",
            "one-broker-in-maintenance",
            "restart-outruns-replication",
            "second-disk-in-rebuild",
            "sites-cut-then-lost",
            "three-two-all",
            "two-brokers-down",
            "two-zones",
        ],
    ),
    (Question::Minimum, Some(Rule::StrictMinIsr), &["hw-gate", "after-append", "two-errors"]),
    (Question::Minimum, Some(Rule::CappedMinIsr), &["min-above-rf"]),
    (
        Question::Election,
        None,
        &[
            "incident-recovery",
            "leader-down",
            "longest-log",
            "offsets-lost",
            "replicas-and-failover",
            "stale-broker-first",
            "stale-replica",
            "wait-or-lose",
        ],
    ),
    (
        Question::Election,
        Some(Rule::EligibleLeaderReplicas),
        &[
            "added-while-down",
            "crash-while-copying",
            "cut-off-while-copying",
            "elr-election-order",
            "last-replica-standing",
            "min-isr-lowered",
            "min-isr-raised",
            "moved-while-restarted",
            "one-left-crash",
            "one-left-stopped-min-changed",
            "second-partition",
        ],
    ),
    (
        Question::Truncation,
        Some(Rule::LeaderEpochs),
        &[
            "divergence-200",
            "kip101-loss",
            "rolling-restart-epoch",
            "rolling-restart-hw",
            "two-crashes",
        ],
    ),
    (Question::Truncation, Some(Rule::EpochInResponse), &["kip279-hole"]),
    (Question::Truncation, Some(Rule::EpochAtElection), &["kip101-divergence"]),
    (Question::Truncation, Some(Rule::FetchFencing), &["kip320-hole"]),
    (Question::Retry, Some(Rule::Transactions), &["ack-lost"]),
    (Question::Retry, None, &["dual-publish"]),
    (Question::Commit, None, &["done-out-of-order", "effect-and-commit", "lag-zero"]),
    (Question::Redelivery, None, &["inbox", "revoked-or-lost"]),
    (
        Question::Resume,
        None,
        &["deleted-unread", "new-partition", "partition-expansion", "retention"],
    ),
    (Question::FailedRecord, None, &["poison-record"]),
    (
        Question::Rebalance,
        None,
        &["ghost-member", "one-more-consumer", "one-slow-consumer", "polled-too-late"],
    ),
    (Question::Parallelism, None, &["hot-key", "too-many-consumers"]),
    (Question::Transaction, None, &["mirror-aborted"]),
    (Question::Mirror, None, &["mirror-failover"]),
];

#[test]
fn each_contrast_has_the_cause_of_its_lesson() {
    let (mut count, mut wrong, mut sentences) = (0, Vec::new(), String::new());
    for slug in library::slugs().chain(conformance::slugs()) {
        let scenario =
            Rc::new(library::scenario(slug).or_else(|| conformance::scenario(slug)).unwrap());
        let Some([first, second]) = scenario.contrast() else { continue };
        let storyboard = crate::causes::beside(Timeline::run(scenario, second).unwrap(), first);
        let result = storyboard.result().unwrap();
        let Some((question, rule, _)) = LESSONS.iter().find(|(.., slugs)| slugs.contains(&slug))
        else {
            assert!(!result.comparison().unwrap().changes_outcome(), "{slug} needs a row");
            continue;
        };
        let [en, ko] = [Lang::En, Lang::Ko]
            .map(|lang| result.cause_sentence(&Locale::of(lang, storyboard.now().last())));
        writeln!(sentences, "{slug}\n  {en}\n  {ko}").unwrap();
        if !matches!(&result.cause, Cause::Changed([before, _]) if before.kind.question() == *question)
            || result.rule != *rule
        {
            wrong.push(format!("{slug}: {en}"));
        }
        for which in [Which::Before, Which::Now] {
            if storyboard
                .sequence(which, Lang::En)
                .is_none_or(|sequence| sequence.entries().len() < 2)
            {
                wrong.push(format!("{slug} has no diagram {which:?}"));
            }
        }
        count += 1;
    }
    expect_file!["contrasts.txt"].assert_eq(&sentences);
    assert!(wrong.is_empty(), "{} of {count}:\n{}", wrong.len(), wrong.join("\n"));
    assert_eq!(count, LESSONS.iter().map(|(.., slugs)| slugs.len()).sum::<usize>());
}
