//! The sentences of a cause.

use highwater_phrase::{Locale, decisions as words};

use super::{Cause, Decision, DecisionKind};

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
            Self::SentAgain => words::sent_again(lang, writes),
            Self::NeverAcked => words::never_acked(lang, writes),
            Self::WaitedFor(_) => words::waited_for(lang, brokers),
            Self::Accepted(isr) if isr.is_below_minimum() => words::accepted_below(lang, writes),
            Self::Accepted(isr) => words::accepted(lang, writes, isr.size, isr.minimum),
            Self::Rejected(isr) => words::rejected(lang, writes, isr.size, isr.minimum),
            Self::HighWatermarkHeld(isr) => words::held(lang, isr.size, isr.minimum),
            Self::Elected(_) => words::elected(lang, brokers),
            Self::ElectedStale(_) => words::elected_stale(lang, brokers),
            Self::ElectedWithout(_) => words::elected_without(lang, brokers, writes),
            Self::NotEligible { running } if running.is_empty() => words::no_replica(lang),
            Self::NotEligible { .. } => words::not_eligible(lang, brokers),
            Self::FailureUnnoticed(_) => words::unnoticed(lang, brokers),
            Self::WroteToFormerLeader(_) => words::former_leader(lang, brokers),
            Self::DisksLost(_) => words::disks_lost(lang, writes, brokers),
            Self::Unflushed(_) => words::unflushed(lang, writes, brokers),
            Self::AlsoOn(_) => words::also_on(lang, writes, brokers),
            Self::Stored { replicas: 1 } => words::stored_once(lang),
            Self::Stored { replicas } => words::stored(lang, replicas),
            Self::NoneRejected => words::none_rejected(lang),
            Self::MinimumUnused => words::minimum_unused(lang),
            Self::NoUncleanElection => words::no_unclean_election(lang),
        }
    }
}

impl Decision {
    /// The decision and its consequence as a clause about one record, or else about writes in general.
    fn clause(&self, record: Option<&str>, locale: &Locale) -> String {
        let (lang, decision) = (locale.lang, self.kind.clause(record, locale));
        match self.consequence.as_ref().map(|consequence| consequence.kind) {
            Some(DecisionKind::SentAgain) => words::then_sent_again(lang, decision),
            Some(DecisionKind::Unflushed(_)) => words::then_power_cut(lang, decision),
            Some(DecisionKind::DisksLost(_)) => words::then_disk_lost(lang, decision),
            Some(DecisionKind::ElectedWithout(_)) => words::then_missing(lang, decision),
            _ => decision,
        }
    }

    pub(crate) fn sentence(&self, record: Option<&str>, locale: &Locale) -> String {
        capitalized(&self.clause(record, locale)) + "."
    }
}

impl Cause {
    /// The cause in words, given the settings that differ, before and now.
    pub(crate) fn sentence(&self, settings: &[String; 2], locale: &Locale) -> String {
        let lang = locale.lang;
        match self {
            Cause::Single(decision) => decision.sentence(decision.record.as_deref(), locale),
            Cause::Changed(decisions) | Cause::Shared(decisions) => {
                match decisions
                    .each_ref()
                    .map(|decision| decision.clause(decision.record.as_deref(), locale))
                {
                    [before, now] if before == now => words::shared(lang, now),
                    [before, now] => words::changed(lang, &settings[0], before, &settings[1], now),
                }
            }
            Cause::Unknown(decisions) => {
                let known = decisions.iter().zip(settings).filter_map(|(decision, settings)| {
                    let decision = decision.as_ref()?;
                    Some(words::of_run(
                        lang,
                        settings,
                        decision.clause(decision.record.as_deref(), locale),
                    ))
                });
                Vec::from_iter([words::unknown(lang)].into_iter().chain(known)).join(" ")
            }
        }
    }
}

pub(crate) fn capitalized(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map(|first| first.to_ascii_uppercase()).into_iter().chain(letters).collect()
}
