//! The sentences of a cause.

use highwater_messages::{Lang, Locale, capacity, decisions as words, metadata};
use highwater_protocol::produce::Acks;

use super::{Cause, Decision, DecisionKind, Question, Unclean};
use crate::label::short_duration;

impl DecisionKind {
    fn clause(self, record: Option<&str>, locale: &Locale) -> String {
        let lang = locale.lang;
        let writes = record.map_or_else(|| words::writes(lang), str::to_owned);
        let brokers = locale.broker_names(self.brokers());
        match self {
            Self::NoAckRequested => words::no_ack_requested(lang, writes),
            Self::AckedBeforeCopy => words::acked_before_copy(lang, writes),
            Self::AckedAfterCopies { copies: 1 } => words::acked_alone(lang, writes),
            Self::AckedAfterCopies { copies } => words::acked_after_copies(lang, writes, copies),
            Self::AckedAcrossRacks(delay) => words::acked_across_racks(lang, delay),
            Self::SentAgain => words::sent_again(lang, writes),
            Self::NeverAcked => words::never_acked(lang, writes),
            Self::WaitedFor(_) => words::waited_for(lang, brokers),
            Self::Accepted(isr) if isr.is_below_minimum() => words::accepted_below(lang, writes),
            Self::Accepted(isr) => words::accepted(lang, writes, isr.size, isr.minimum),
            Self::AcceptedAfterFinalizing { isr, former } => {
                words::accepted_after_finalizing(lang, former, isr.minimum, writes, isr.size)
            }
            Self::Rejected(isr) => words::rejected(lang, writes, isr.size, isr.minimum),
            Self::HighWatermarkHeld(isr) => words::held(lang, isr.size, isr.minimum),
            Self::Elected(_) => words::elected(lang, brokers),
            Self::ElectedFromElr(_) => words::elected_from_elr(lang, brokers),
            Self::NoSuccessor(_) => words::no_successor(lang, brokers),
            Self::UncleanSettingIgnored => words::unclean_ignored(lang),
            Self::ElectedStale(_) => words::elected_stale(lang, brokers),
            Self::ElectedWithout(_) => words::elected_without(lang, brokers, writes),
            Self::ElectedUncleanly(_, Unclean::Setting) => {
                words::unclean_by_setting(lang, brokers, writes)
            }
            Self::ElectedUncleanly(_, Unclean::Operator) => {
                words::unclean_by_operator(lang, brokers, writes)
            }
            Self::ElectedUncleanly(_, Unclean::LastLeader) => {
                words::unclean_last_leader(lang, brokers, writes)
            }
            Self::NotEligible { running } if running.is_empty() => words::no_replica(lang),
            Self::NotEligible { .. } | Self::NotElected(_) => words::not_eligible(lang, brokers),
            Self::FailureUnnoticed(_) => words::unnoticed(lang, brokers),
            Self::WroteToFormerLeader(_) => words::former_leader(lang, brokers),
            Self::DisksLost(_) => words::disks_lost(lang, writes, brokers),
            Self::CopiesLost(_) => words::copies_lost(lang, writes, brokers),
            Self::ElectedWithNewDisk(_) => words::elected_with_new_disk(lang, brokers),
            Self::Unflushed(_) => words::unflushed(lang, writes, brokers),
            Self::AlsoOn(_) => words::also_on(lang, writes, brokers),
            Self::Stored { replicas: 1 } => words::stored_once(lang),
            Self::Stored { replicas } => words::stored(lang, replicas),
            Self::NoneRejected => words::none_rejected(lang),
            Self::MinimumUnused => words::minimum_unused(lang),
            Self::NoUncleanElection => words::no_unclean_election(lang),
            Self::NotMirrored => words::not_mirrored(lang, writes),
            Self::ElectedWithoutMetadata(controller) => {
                metadata::elected_without(lang, controller.0)
            }
            Self::StaleMajority => metadata::stale_majority(lang),
            Self::NoSyncedOffset => words::no_synced_offset(lang),
            Self::SyncedOffset => words::synced_offset(lang),
            Self::DidNotWait => words::did_not_wait(lang),
            Self::MetMinimum(isr) => words::met_minimum(lang, isr.size, isr.minimum),
            Self::BelowMinimum(isr) => words::below_minimum(lang, isr.size, isr.minimum),
            Self::HighWatermarkNotHeld => words::high_watermark_not_held(lang),
            Self::ElectedWith(_) => words::elected_with(lang, brokers, writes),
            Self::ElectedAfterUncleanShutdown(_) => {
                words::elected_after_unclean_shutdown(lang, brokers, writes)
            }
            Self::IneligibleAfterUncleanShutdown(_) => {
                words::ineligible_after_unclean_shutdown(lang, brokers)
            }
            Self::ElectedAfterRemoval(_) => words::elected_after_removal(lang, brokers, writes),
            Self::Recovering(_) => words::recovering(lang, brokers),
            Self::ElrCleared => words::elr_cleared(lang),
            Self::LeaderUnreachable(_) => words::leader_unreachable(lang, brokers),
            Self::SessionExpired { timeout, .. } => {
                words::session_expired(lang, brokers, short_duration(lang, timeout))
            }
            Self::ControllerAlwaysUp => words::controller_always_up(lang),
            Self::NoMajority { total: 1, .. } => words::only_controller_down(lang),
            Self::Majority { running, total } => words::majority(lang, running, total),
            Self::NoMajority { running, total } => words::no_majority(lang, running, total),
            Self::TruncatedToHighWatermark(_) => {
                words::truncated_to_high_watermark(lang, brokers, writes)
            }
            Self::KeptByEpoch(_) => words::kept_by_epoch(lang, brokers, writes),
            Self::KeptBelowHighWatermark(_) => {
                words::kept_below_high_watermark(lang, brokers, writes)
            }
            Self::EpochCheckMissed(_) => words::epoch_check_missed(lang, brokers, writes),
            Self::FetchedWithOldEpoch(_) => words::fetched_with_old_epoch(lang, brokers, writes),
            Self::TruncatedToLeader(_) => words::truncated_to_leader(lang, brokers, writes),
            Self::TruncatedAfterFencing(_) => words::truncated_after_fencing(lang, brokers, writes),
            Self::AppendedAgain { needs_acks_all: true } => {
                words::idempotence_needs_acks(lang, writes)
            }
            Self::AppendedAgain { .. } => words::appended_again(lang, writes),
            Self::RetryRecognized => words::retry_recognized(lang, writes),
            Self::NotRetried(Acks::None) => words::no_ack_requested(lang, writes),
            Self::NotRetried(_) => words::not_retried(lang, writes),
            Self::RetriedUntilAck => words::retried_until_ack(lang, writes),
            Self::RetriesExhausted(0) => words::no_retries(lang, writes),
            Self::RetriesExhausted(count) => words::retries_exhausted(lang, writes, count),
            Self::CopiedLog { size, rate, .. } => {
                words::copied_log(lang, brokers, capacity::size(size), capacity::speed(rate))
            }
            Self::BufferFilled => words::buffer_filled(lang),
            Self::HadNoMetadata => words::had_no_metadata(lang),
            Self::KeptMetadata => words::kept_metadata(lang),
            Self::KeylessAvoided => words::keyless_avoided(lang),
            Self::KeylessStayed => words::keyless_stayed(lang),
            Self::SlowLeader(_) => words::slow_leader(lang, brokers),
            Self::SlowFollower(_) => words::slow_follower(lang, brokers),
            Self::BatchesTooSmall => words::batches_too_small(lang),
            Self::AwaitedEachAck => words::awaited_each_ack(lang),
            Self::SentByApplication => words::sent_by_application(lang, writes),
            Self::Relayed => words::relayed(lang, writes),
            Self::NotRelayed => words::not_relayed(lang, writes),
            Self::TransactionOpen => words::transaction_open(lang),
            Self::TransactionTimedOut => words::transaction_timed_out(lang, writes),
            Self::DelayedEndApplied => words::delayed_end_applied(lang),
            Self::DelayedEndIgnored => words::delayed_end_ignored(lang),
            Self::ReadAborted => words::read_aborted(lang, writes),
            Self::SkippedAborted => words::skipped_aborted(lang, writes),
            Self::Producer(decision) => decision.clause(lang),
            Self::Group(decision) => decision.clause(writes, locale),
        }
    }
}

impl Decision {
    /// The decision and its consequence as a clause about one record, or else about writes in general.
    fn clause(&self, record: Option<&str>, locale: &Locale) -> String {
        let lang = locale.lang;
        let commit =
            record.filter(|_| self.is_offset_commit).map(|name| words::offset_commit(lang, name));
        let decision = self.kind.clause(commit.as_deref().or(record), locale);
        match self.consequence.as_ref().map(|consequence| consequence.kind) {
            Some(DecisionKind::SentAgain) => words::then_sent_again(lang, decision),
            Some(DecisionKind::Unflushed(_)) => words::then_power_cut(lang, decision),
            Some(DecisionKind::CopiesLost(_)) => words::then_copies_lost(lang, decision),
            Some(DecisionKind::DisksLost(_)) => words::then_disk_lost(lang, decision),
            Some(
                DecisionKind::ElectedWithout(_)
                | DecisionKind::ElectedAfterUncleanShutdown(_)
                | DecisionKind::ElectedWithNewDisk(_)
                | DecisionKind::ElectedAfterRemoval(_),
            ) => words::then_missing(lang, decision),
            Some(DecisionKind::ElectedUncleanly(..)) => words::then_unclean(lang, decision),
            Some(DecisionKind::TransactionTimedOut) => words::then_timed_out(lang, decision),
            Some(DecisionKind::BufferFilled) => words::then_buffer_filled(lang, decision),
            Some(DecisionKind::AwaitedEachAck) => words::then_awaited_ack(lang, decision),
            Some(DecisionKind::HadNoMetadata) => words::then_no_metadata(lang, decision),
            Some(DecisionKind::NoSyncedOffset) => words::then_no_offset(lang, decision),
            _ if let Some(Some(group)) = &self.group => words::in_group(lang, group, decision),
            _ => decision,
        }
    }

    pub(crate) fn sentence(&self, record: Option<&str>, locale: &Locale) -> String {
        as_sentence(self.clause(record, locale), record, locale.lang)
    }
}

impl Cause {
    /// The cause in words, given the settings that differ and the outcomes, before and now.
    pub(crate) fn sentence(
        &self,
        settings: &[String; 2],
        outcomes: [Option<String>; 2],
        locale: &Locale,
    ) -> String {
        let lang = locale.lang;
        match self {
            Cause::Single(decision) => decision.sentence(decision.record.as_deref(), locale),
            Cause::Changed(decisions) | Cause::Shared(decisions) => {
                // In an outage any write is an example, and two names would look like the difference.
                let is_example = |decision: &Decision| {
                    decisions[0].record != decisions[1].record
                        && decision.kind.question() == Question::Minimum
                        && decision.consequence.is_none()
                };
                let clause = |decision: &Decision| {
                    decision.clause(
                        decision.record.as_deref().filter(|_| !is_example(decision)),
                        locale,
                    )
                };
                match decisions.each_ref().map(clause) {
                    [before, now] if before == now => words::shared(lang, now),
                    [before, now] => words::changed(lang, &settings[0], before, &settings[1], now),
                }
            }
            Cause::Unknown(decisions) => {
                let mut sentences = vec![words::unknown(lang)];
                for ((decision, settings), outcome) in decisions.iter().zip(settings).zip(outcomes)
                {
                    let record = decision.as_ref().and_then(|decision| decision.record.as_deref());
                    let decision =
                        decision.as_ref().map(|decision| decision.clause(record, locale));
                    let mut clauses = outcome.into_iter().chain(decision);
                    if !settings.is_empty() {
                        sentences.extend(
                            clauses.next().map(|first| words::of_run(lang, settings, first)),
                        );
                    }
                    sentences.extend(clauses.map(|clause| as_sentence(clause, record, lang)));
                }
                sentences.join(" ")
            }
        }
    }
}

/// The name of a record keeps its case at the start of a sentence, and so does any name in Korean.
fn as_sentence(clause: String, record: Option<&str>, lang: Lang) -> String {
    let starts_with_name = record
        .and_then(|name| clause.strip_prefix(name))
        .is_some_and(|rest| !rest.starts_with(|letter: char| letter.is_ascii_alphabetic()));
    (if starts_with_name || lang == Lang::Ko { clause } else { capitalized(&clause) }) + "."
}

pub(crate) fn capitalized(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map(|first| first.to_ascii_uppercase()).into_iter().chain(letters).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_whole_name_keeps_its_case() {
        assert_eq!(as_sentence("b was lost".into(), Some("b"), Lang::En), "b was lost.");
        assert_eq!(as_sentence("broker 0 had b".into(), Some("b"), Lang::En), "Broker 0 had b.");
        assert_eq!(as_sentence("acks가 1입니다".into(), None, Lang::Ko), "acks가 1입니다.");
    }
}
