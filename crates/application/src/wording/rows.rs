//! What a row of the answer says.

use highwater_assessment::assessment::short_duration;
use highwater_messages::step::list;
use highwater_messages::{Lang, my_app as words};
use highwater_protocol::produce::Acks;
use highwater_trials::comparison::FailureScenario;

use super::doubts;
use crate::application::{Application, OFFSETS_DISK_DIES, PARTITION_IS_ADDED, SPRING_ATTEMPTS};
use crate::choices::{FAILED_RECORD, PROCESSING, SEND_ERROR};
use crate::doubts::Cause;
use crate::outcomes::{Outcome, Verdict, depends_on_transactions};
use crate::settings::*;
use crate::variants::{Variant, Variants};

/// The verdict with its failure, and the sentences below it. `causes` are the settings whose change would prevent it there.
pub(crate) fn row(
    variants: &Variants,
    shown: &Variant,
    outcome: Outcome,
    failures: &[&FailureScenario],
    causes: &[&'static Setting],
    lang: Lang,
) -> (String, Vec<String>) {
    let application = &shown.application;
    match (variants.verdicts[outcome as usize], failures) {
        (Verdict::NoClient, _) if outcome.side() == Side::Producer => {
            (words::no_producer(lang), Vec::new())
        }
        (Verdict::NoClient, _) => (words::no_consumer(lang), Vec::new()),
        (Verdict::No, _) => {
            let mut details = why_not(application, outcome, lang);
            details.extend(blocks_partition(application, outcome, lang));
            (words::no(lang), details)
        }
        (Verdict::Yes, [first, others @ ..]) => {
            let mut details = cause_sentences(&application.settings, causes, outcome, lang);
            details.extend(in_code(application, outcome, first.id.name, causes.is_empty(), lang));
            let has = |name| failures.iter().any(|it| it.id.name == name);
            let is_cited = causes.contains(&OFFSET_RESET);
            details.extend(has(PARTITION_IS_ADDED).then(|| match is_cited {
                true => words::skips_earlier(lang),
                false => words::begins_at_end(lang, application.settings.cite(OFFSET_RESET, lang)),
            }));
            details.extend(has(OFFSETS_DISK_DIES).then(|| words::single_offsets_copy(lang)));
            details.extend(blocks_partition(application, outcome, lang));
            let summary = match others.len() {
                0 => words::yes(lang, condition(first, lang)),
                1 => words::yes_and_one(lang, condition(first, lang)),
                count => words::yes_and_more(lang, condition(first, lang), count),
            };
            (summary, details)
        }
        _ => (words::not_known(lang), why_not_known(variants, outcome, lang)),
    }
}

fn condition(failure: &FailureScenario, lang: Lang) -> String {
    let clause = match failure.id.name {
        "crash-before-copy" => words::if_leader_crashes,
        "disk-dies" => words::if_disk_dies,
        "first-broker-maintenance" => words::if_broker_is_down,
        "slow-replication" => words::if_replication_is_slow,
        "leader-isolated" => words::if_leader_is_isolated,
        "ack-is-lost" => words::if_ack_is_lost,
        "producer-crashes" => words::if_producer_crashes,
        "consumer-crashes" => words::if_consumer_crashes,
        "consumer-is-deployed" => words::if_deployed,
        "poll-is-late" => words::if_poll_is_late,
        "record-keeps-failing" => words::if_record_fails,
        PARTITION_IS_ADDED => words::if_partition_is_added,
        OFFSETS_DISK_DIES => words::if_offsets_disk_dies,
        _ => words::if_nothing_fails,
    };
    clause(lang)
}

fn cause_sentences(
    settings: &Configuration,
    causes: &[&'static Setting],
    outcome: Outcome,
    lang: Lang,
) -> Vec<String> {
    let turns_idempotence_off = |setting: &&&'static Setting| {
        let origin = settings.values.get(IDEMPOTENCE).map(|it| &it.origin);
        outcome >= Outcome::WrittenTwice && origin == Some(&Origin::Implied(setting))
    };
    // Before 3.0, idempotence prevents a loss only because it raises the default of `acks`.
    let is_of_acks =
        outcome == Outcome::Lost && settings.acks() != Acks::All && !causes.contains(&ACKS);
    let causes = Vec::from_iter(
        causes.iter().map(|it| if is_of_acks && *it == IDEMPOTENCE { ACKS } else { *it }),
    );
    let (implying, others): (Vec<_>, Vec<_>) = causes.iter().partition(turns_idempotence_off);
    let others = Vec::from_iter(others.into_iter().map(|it| settings.cite(it, lang)));
    let plain = (!others.is_empty()).then(|| words::cause(lang, list(lang, &others)));
    let implying =
        implying.into_iter().map(|it| words::turns_idempotence_off(lang, settings.cite(it, lang)));
    implying.chain(plain).collect()
}

/// What the code contributes to a yes, and what helps where no setting does.
fn in_code(
    application: &Application,
    outcome: Outcome,
    failure: &str,
    has_no_cause: bool,
    lang: Lang,
) -> Vec<String> {
    let settings = &application.settings;
    let commit = || {
        let setting = if settings.is_on(AUTO_COMMIT) || !settings.has_container {
            AUTO_COMMIT
        } else {
            ACK_MODE
        };
        settings.cite(setting, lang)
    };
    match outcome {
        Outcome::Lost if settings.acks() == Acks::None => vec![words::without_ack(lang)],
        Outcome::Lost if let Some(count) = application.short_isr() => {
            vec![words::short_isr(lang, count, settings.text(REPLICATION_FACTOR))]
        }
        Outcome::NotWritten => {
            let (retries, delivery) = (settings.number(RETRIES), settings.number(DELIVERY_TIMEOUT));
            // A refused write is retried after a backoff, which grows to one second.
            let timeout =
                if retries.saturating_mul(settings.number(RETRY_BACKOFF).max(1_000)) < delivery {
                    words::few_retries(lang, settings.cite(RETRIES, lang))
                } else {
                    words::write_expires(
                        lang,
                        short_duration(lang, delivery),
                        settings.cite(DELIVERY_TIMEOUT, lang),
                    )
                };
            let notice = if application.switch(SEND_ERROR) == "ignore" {
                words::error_is_ignored
            } else {
                words::error_is_reported
            };
            let is_cited = failure != "producer-crashes" && !has_no_cause;
            let expiry = (!is_cited && settings.acks() != Acks::None).then_some(timeout);
            let short_isr = application.short_isr().filter(|_| failure != "producer-crashes");
            let cause =
                short_isr.map(|it| words::short_isr(lang, it, settings.text(REPLICATION_FACTOR)));
            let sentences = cause.into_iter().chain([words::buffer_is_lost(lang)]);
            sentences.chain(expiry).chain([notice(lang)]).collect()
        }
        Outcome::WrittenTwice if application.switch(SEND_ERROR) == "resend" => {
            vec![words::code_resends(lang)]
        }
        Outcome::NeverProcessed => {
            let mut all = Vec::new();
            all.extend((application.processing() != "inline").then(|| {
                let has_workers = application.switch(PROCESSING) == "workers"
                    && settings.text(ACK_MODE).starts_with("manual");
                if has_workers {
                    words::acks_out_of_order(lang)
                } else {
                    words::commits_too_early(lang)
                }
            }));
            all.extend(match application.switch(FAILED_RECORD) {
                "skip" if settings.has_container => {
                    Some(words::spring_skips(lang, SPRING_ATTEMPTS))
                }
                "skip" => Some(words::code_skips(lang)),
                "stop" if settings.is_on(AUTO_COMMIT) => Some(words::close_commits(lang)),
                _ => None,
            });
            if application.has_batch_listener() && application.switch(FAILED_RECORD) == "skip" {
                all.push(words::batch_is_skipped(lang, settings.cite(LISTENER_TYPE, lang)));
            }
            all
        }
        Outcome::ProcessedTwice if has_no_cause => vec![words::at_least_once(lang, commit())],
        _ => Vec::new(),
    }
}

/// An error of the deserializer happens within `poll()`, where no error handler can pass the record.
fn blocks_partition(application: &Application, outcome: Outcome, lang: Lang) -> Option<String> {
    let settings = &application.settings;
    let setting = settings.strict_deserializer().filter(|_| outcome == Outcome::NeverProcessed)?;
    let sentence =
        if settings.has_container { words::wrap_deserializer } else { words::catch_deserializer };
    Some(sentence(lang, settings.cite(setting, lang)))
}

fn why_not(application: &Application, outcome: Outcome, lang: Lang) -> Vec<String> {
    let settings = &application.settings;
    match outcome {
        Outcome::Lost => vec![words::waits_for_replicas(lang, settings.cite(ACKS, lang))],
        Outcome::WrittenTwice if application.is_idempotent() => {
            vec![words::is_idempotent(lang, settings.cite(IDEMPOTENCE, lang))]
        }
        Outcome::WrittenTwice => vec![words::never_retries(
            lang,
            settings.cite(if settings.acks() == Acks::None { ACKS } else { RETRIES }, lang),
        )],
        Outcome::NeverProcessed => {
            let is_stuck = application.switch(FAILED_RECORD) == "stop";
            let failed = if is_stuck {
                words::stops_at_record(lang)
            } else {
                words::keeps_dead_letters(lang)
            };
            let has_limit = settings.text(OFFSET_RESET) == "by_duration";
            let limit =
                has_limit.then(|| words::skips_older(lang, settings.cite(OFFSET_RESET, lang)));
            [words::commits_after(lang), failed].into_iter().chain(limit).collect()
        }
        Outcome::ProcessedTwice => vec![words::ignores_repeats(lang)],
        Outcome::NotWritten => Vec::new(),
    }
}

fn why_not_known(variants: &Variants, outcome: Outcome, lang: Lang) -> Vec<String> {
    let mut all = Vec::new();
    if variants.all.iter().any(|it| it.verdicts[outcome as usize] != Verdict::NotKnown) {
        all.push(words::answer_question(lang));
        all.extend(
            variants
                .with_verdict(outcome, Verdict::Yes)
                .and_then(|it| doubts::yes_with(variants, it, lang)),
        );
    }
    all.extend(
        variants
            .with_verdict(outcome, Verdict::NotKnown)
            .into_iter()
            .flat_map(|it| why_open(it, outcome, lang)),
    );
    if all.is_empty() { vec![words::answer_question(lang)] } else { all }
}

fn why_open(variant: &Variant, outcome: Outcome, lang: Lang) -> Vec<String> {
    let settings = &variant.application.settings;
    if depends_on_transactions(&variant.application, outcome) {
        vec![words::has_transactions(lang, settings.cite(TRANSACTIONAL_ID, lang))]
    } else if variant.doubts(outcome).next().is_some() {
        let mut all = doubts::of_row(variant, outcome, lang);
        let first = variant.runs.showing(outcome).next();
        all.extend(match (variant.simulated[outcome as usize], first) {
            _ if variant.doubts(outcome).any(|it| it.cause == Cause::Framework)
                && !variant.application.settings.has_own_values(outcome.side()) =>
            {
                None
            }
            (Verdict::Yes, Some(failure)) => {
                Some(words::otherwise_yes(lang, condition(failure, lang)))
            }
            (Verdict::No, _) => Some(words::otherwise_no(lang)),
            _ => None,
        });
        all
    } else if let Some(failure) = variant.runs.undecided() {
        vec![words::undecided_run(lang, failure.title(lang))]
    } else if outcome == Outcome::ProcessedTwice {
        vec![words::may_repeat(lang)]
    } else {
        vec![words::may_duplicate(lang)]
    }
}
