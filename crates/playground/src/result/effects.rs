//! The ways in which one run can be better or worse than another.

use highwater_phrase::{mirror, tiers};
use std::cmp::Ordering;

use highwater_answers::outcome::ack_latency;
use highwater_engine::capacity::Amount;
use highwater_phrase::{Lang, capacity, menus, result as words, tradeoffs};
use highwater_protocol::produce::Acks;

use super::CopiesResult;
use super::Side;
use crate::advice::OUTAGE_MS;
use crate::grid::Cell;
use crate::label::{differs, loss, reads_compared, short_duration};

/// Something that a change of settings can affect.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Effect {
    Loss,
    Divergence,
    Aborted,
    Unprocessed,
    LostCommits,
    WriteOutage,
    StoppedPartitions,
    FailedWrites,
    ReadOutage,
    Unreadable,
    Duplicates,
    Reprocessed,
    Rebalancing,
    Storage,
    AckTime,
    /// Of a pair that has not failed over.
    MissingInTarget,
    /// Likewise.
    DuplicatesInTarget,
    OnlyInTarget,
    TargetStorage,
    /// How long replicas are out of sync, with and without tiered storage.
    Rebuild,
}

impl Effect {
    /// The most important first.
    const ALL: [Effect; 20] = [
        Effect::Loss,
        Effect::MissingInTarget,
        Effect::OnlyInTarget,
        Effect::Divergence,
        Effect::Aborted,
        Effect::Unprocessed,
        Effect::LostCommits,
        Effect::WriteOutage,
        Effect::StoppedPartitions,
        Effect::FailedWrites,
        Effect::ReadOutage,
        Effect::Unreadable,
        Effect::Duplicates,
        Effect::Reprocessed,
        Effect::Rebalancing,
        Effect::DuplicatesInTarget,
        Effect::Rebuild,
        Effect::TargetStorage,
        Effect::Storage,
        Effect::AckTime,
    ];

    /// What has become better, and what worse.
    pub(super) fn between(before: &Side, now: &Side) -> [Vec<Effect>; 2] {
        [Ordering::Less, Ordering::Greater].map(|direction| {
            Effect::ALL.into_iter().filter(|it| it.compare(now, before) == direction).collect()
        })
    }

    /// Whether records are harmed, rather than delayed or stored.
    pub(super) fn is_harm(self) -> bool {
        matches!(
            self,
            Effect::Loss
                | Effect::Divergence
                | Effect::Aborted
                | Effect::MissingInTarget
                | Effect::OnlyInTarget
                | Effect::Unprocessed
        )
    }

    /// Less is better.
    pub(super) fn compare(self, now: &Side, before: &Side) -> Ordering {
        let (own, other) = (&now.cell, &before.cell);
        let (a, b) = (&own.outcome, &other.outcome);
        let amounts = |a, b| {
            if capacity::amount(a) == capacity::amount(b) {
                Ordering::Equal
            } else {
                Ord::cmp(&a, &b)
            }
        };
        let times = |a, b| if differs(a, b) { a.cmp(&b) } else { Ordering::Equal };
        match self {
            // A loss shows only once there is a leader.
            Effect::Loss
                if a.amounts().lost < b.amounts().lost
                    && (a.ends_without_leader || now.never_writes()) =>
            {
                Ordering::Equal
            }
            // Fewer replicas protect nothing. They only had no record to lose.
            Effect::Loss
                if a.lost == 0 && a.acknowledged == 0 && a.storage_factor < b.storage_factor =>
            {
                Ordering::Equal
            }
            Effect::Loss => own.loss_size().cmp(&other.loss_size()),
            Effect::MissingInTarget | Effect::DuplicatesInTarget if a.has_failed_over() => {
                Ordering::Equal
            }
            // What the source has lost is said once.
            Effect::MissingInTarget | Effect::OnlyInTarget if a.lost != b.lost => Ordering::Equal,
            Effect::MissingInTarget
                if a.missing_in_target() < b.missing_in_target()
                    && a.mirror.is_some_and(|it| it.ends_without_leader) =>
            {
                Ordering::Equal
            }
            Effect::MissingInTarget => a.missing_in_target().cmp(&b.missing_in_target()),
            Effect::DuplicatesInTarget => {
                a.mirror.map(|it| it.duplicated).cmp(&b.mirror.map(|it| it.duplicated))
            }
            Effect::OnlyInTarget => a.mirror.map(|it| it.extra).cmp(&b.mirror.map(|it| it.extra)),
            Effect::TargetStorage => {
                a.mirror.map(|it| it.storage_factor).cmp(&b.mirror.map(|it| it.storage_factor))
            }
            Effect::Rebuild => match (now.copies, before.copies) {
                (Some(CopiesResult::Restored(a)), Some(CopiesResult::Restored(b)))
                    if now.is_tiered != before.is_tiered =>
                {
                    times(a, b)
                }
                _ => Ordering::Equal,
            },
            Effect::Divergence => a.diverged.cmp(&b.diverged),
            Effect::Aborted => a.aborted_by_timeout.cmp(&b.aborted_by_timeout),
            Effect::Unprocessed => own.unprocessed().cmp(&other.unprocessed()),
            Effect::LostCommits => a.lost_commits.cmp(&b.lost_commits),
            Effect::WriteOutage | Effect::FailedWrites
                if now.is_overloaded && before.is_overloaded =>
            {
                Ordering::Equal
            }
            Effect::WriteOutage => own
                .ends_stopped
                .cmp(&other.ends_stopped)
                .then(times(a.without_writes, b.without_writes)),
            // An outage lasts while any partition is stopped, so equal outages can differ in extent.
            Effect::StoppedPartitions => match [now, before].map(|it| it.service.stopped.len()) {
                [own, other]
                    if own.min(other) > 0 && Effect::WriteOutage.compare(now, before).is_eq() =>
                {
                    own.cmp(&other)
                }
                _ => Ordering::Equal,
            },
            // Its producer is not told of a failure.
            Effect::FailedWrites if now.acks == Acks::None && a.lost > b.lost => Ordering::Equal,
            Effect::FailedWrites => amounts(own.failed_amount(), other.failed_amount()),
            Effect::ReadOutage => reads_compared(own, other),
            // With `acks=all` the same time counts as an outage.
            Effect::Unreadable if now.acks.max(before.acks) == Acks::All => Ordering::Equal,
            Effect::Unreadable => times(now.unreadable, before.unreadable),
            Effect::Duplicates => a.duplicated.cmp(&b.duplicated),
            Effect::Reprocessed => a.reprocessed.cmp(&b.reprocessed),
            Effect::Rebalancing => times(a.rebalancing, b.rebalancing),
            Effect::Storage => a.storage_factor.cmp(&b.storage_factor),
            // The first acknowledged write can be another one in each run.
            Effect::AckTime
                if !own.is_live && now.acks == before.acks && own.failed() != other.failed() =>
            {
                Ordering::Equal
            }
            // Slow acks are not measured in a run with an outage, and under load both runs can have them.
            Effect::AckTime
                if own.outcome.bytes.is_some()
                    && now.first_ack == before.first_ack
                    && own.outcome.without_writes.max(other.outcome.without_writes)
                        >= OUTAGE_MS =>
            {
                Ordering::Equal
            }
            Effect::AckTime => match now.ack_time().zip(before.ack_time()) {
                Some((a, b)) if 4 * a.abs_diff(b) > a.max(b) => a.cmp(&b),
                _ => Ordering::Equal,
            },
        }
    }

    pub(super) fn say(self, now: &Side, before: &Side, lang: Lang) -> String {
        let (own, other) = (&now.cell, &before.cell);
        let (a, b) = (&own.outcome, &other.outcome);
        let time = |ms| short_duration(lang, ms);
        let measured =
            |amount: fn(&Cell) -> Amount, say: fn(Lang, Amount) -> String| match amount(other) {
                Amount::Records(0) => say(lang, amount(own)),
                before => words::was(lang, say(lang, amount(own)), capacity::amount(before)),
            };
        let counted = |count: fn(&Cell) -> u32, say: fn(Lang, u32) -> String| match count(other) {
            0 => say(lang, count(own)),
            before => words::was(lang, say(lang, count(own)), before),
        };
        match self {
            Effect::Loss if b.lost == 0 => now.records_with_cause(lang),
            Effect::Loss if now.fails_over_without_loss() => {
                words::was(lang, mirror::none_lost_this_time(lang), loss(other, lang))
            }
            Effect::Loss if a.lost == 0 && own.is_harmed() => {
                words::was(lang, loss(own, lang), loss(other, lang))
            }
            Effect::Loss => words::was(lang, now.records(lang), loss(other, lang)),
            Effect::MissingInTarget => {
                counted(|it| it.outcome.missing_in_target(), mirror::missing)
            }
            Effect::DuplicatesInTarget => {
                counted(|it| it.outcome.mirror.map_or(0, |it| it.duplicated), mirror::duplicated)
            }
            Effect::OnlyInTarget => {
                counted(|it| it.outcome.mirror.map_or(0, |it| it.extra), mirror::extra)
            }
            Effect::TargetStorage => {
                let [now, before] = [a, b].map(|it| it.mirror.map_or(0, |it| it.storage_factor));
                mirror::storage(lang, now, before)
            }
            Effect::Rebuild => {
                let [now, before] =
                    [a, b].map(|it| time(it.bytes.map_or(0, |it| it.with_fewer_copies)));
                tiers::rebuild(lang, now, before)
            }
            Effect::Divergence if a.diverged => words::diverged(lang),
            Effect::Divergence => words::agree(lang),
            Effect::Aborted => counted(|it| it.outcome.aborted_by_timeout, words::aborted),
            Effect::Unprocessed
                if a.has_failed_over()
                    && [own, other].iter().all(|it| it.unprocessed() == it.outcome.skipped) =>
            {
                counted(Cell::unprocessed, mirror::skipped)
            }
            Effect::Unprocessed => counted(Cell::unprocessed, menus::harm_skipped),
            Effect::LostCommits => counted(|it| it.outcome.lost_commits, words::lost_commits),
            Effect::WriteOutage if now.never_writes() => words::never_work(lang),
            Effect::WriteOutage if now.is_overloaded && !other.ends_stopped => {
                capacity::writes_pile_up(lang)
            }
            Effect::WriteOutage => match (own.ends_stopped, other.ends_stopped) {
                (true, false) => words::stay_stopped(lang),
                (false, true) if before.is_overloaded => capacity::writes_keep_up(lang),
                (false, true) => words::resume(lang),
                _ if a.without_writes < b.without_writes => {
                    words::shorter_outage(lang, time(a.without_writes), time(b.without_writes))
                }
                _ if now.waits_for_restart && !before.waits_for_restart => {
                    words::outage_until_restart(
                        lang,
                        time(a.without_writes),
                        time(b.without_writes),
                    )
                }
                _ => words::outage(lang, time(a.without_writes), time(b.without_writes)),
            },
            Effect::StoppedPartitions => words::stopped_partitions(
                lang,
                now.service.stopped.len(),
                before.service.stopped.len(),
            ),
            Effect::FailedWrites => measured(Cell::failed_amount, failed_writes),
            Effect::ReadOutage => {
                words::read_outage(lang, time(a.without_reads), time(b.without_reads))
            }
            Effect::Unreadable if now.unreadable == 0 => {
                words::readable(lang, time(before.unreadable))
            }
            Effect::Unreadable if before.unreadable == 0 => {
                words::unreadable(lang, time(now.unreadable))
            }
            Effect::Unreadable => words::was(
                lang,
                words::unreadable(lang, time(now.unreadable)),
                time(before.unreadable),
            ),
            Effect::Duplicates => {
                measured(|it| it.outcome.amounts().duplicated, capacity::duplicated)
            }
            Effect::Reprocessed => counted(|it| it.outcome.reprocessed, words::reprocessed),
            Effect::Rebalancing => {
                words::rebalancing(lang, time(a.rebalancing), time(b.rebalancing))
            }
            Effect::Storage if a.storage_factor < b.storage_factor => {
                tradeoffs::less_storage(lang, a.storage_factor, b.storage_factor)
            }
            Effect::Storage => tradeoffs::more_storage(lang, a.storage_factor, b.storage_factor),
            Effect::AckTime if now.acks == Acks::None => tradeoffs::no_wait(lang),
            Effect::AckTime if before.acks == Acks::None => {
                words::waits_for_ack(lang, ack_latency(lang, now.ack_time().unwrap_or(0)))
            }
            Effect::AckTime => {
                // The first write of a script can be the one that waits for an election.
                let has_waited =
                    !own.is_live && now.ack_time().max(before.ack_time()) >= Some(OUTAGE_MS);
                let say = if has_waited { words::latency_in_failure } else { words::latency };
                let [now, before] =
                    [now, before].map(|it| ack_latency(lang, it.ack_time().unwrap_or(0)));
                say(lang, now, before)
            }
        }
    }
}

pub(super) fn failed_writes(lang: Lang, amount: Amount) -> String {
    if amount == Amount::Records(1) {
        words::one_failed(lang)
    } else {
        capacity::writes_fail(lang, amount)
    }
}
