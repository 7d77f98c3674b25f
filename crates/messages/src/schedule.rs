//! What the explorer says: the steps of a schedule, questions, guards, and what is taken for granted.
//!
//! The explorer names all of these by short words for machines; the words are what is turned into
//! sentences here. A word that is not known is shown as it is, so that nothing is ever hidden.

use crate::Locale;
use crate::compose::{said, template, text};
use crate::keys::Key;
use crate::lang::Lang;

/// What shall never happen, as a phrase.
#[must_use]
pub fn question(lang: Lang, word: &str) -> &str {
    let key = match word {
        "acked-record-lost" => Key::NeverAckedRecordLost,
        "consumed-record-lost" => Key::NeverConsumedRecordLost,
        "diverged" => Key::NeverDiverged,
        "high-watermark-went-back" => Key::NeverHighWatermarkWentBack,
        "write-blocked" => Key::NeverWriteBlocked,
        "unrecoverable" => Key::NeverUnrecoverable,
        other => return other,
    };
    said(lang, key)
}

/// Something that an answer takes for granted, as a sentence.
#[must_use]
pub fn assumption(lang: Lang, word: &str) -> &str {
    let key = match word {
        "one-partition" => Key::GivenOnePartition,
        "one-controller" => Key::GivenOneController,
        "one-attempt-per-record" => Key::GivenOneAttemptPerRecord,
        "consumers-read-at-once" => Key::GivenConsumersReadAtOnce,
        "brokers-reach-each-other" => Key::GivenBrokersReachEachOther,
        "metadata-arrives-at-once" => Key::GivenMetadataArrivesAtOnce,
        "exchanges-are-whole" => Key::GivenExchangesAreWhole,
        "isr-requests-are-answered-at-once" => Key::GivenIsrRequestsAreAnsweredAtOnce,
        "nothing-is-flushed" => Key::GivenNothingIsFlushed,
        "nothing-is-checkpointed" => Key::GivenNothingIsCheckpointed,
        "grace-is-over" => Key::GivenGraceIsOver,
        "sessions-end-in-any-order" => Key::GivenSessionsEndInAnyOrder,
        other => return other,
    };
    said(lang, key)
}

/// What a guard of the protocol says, as a sentence.
#[must_use]
pub fn guard(lang: Lang, word: &str) -> &str {
    let key = match word {
        "broker-epoch" => Key::GuardBrokerEpoch,
        "min-isr-gate" => Key::GuardMinIsrGate,
        "high-watermark-reached" => Key::GuardHighWatermarkReached,
        "epoch-start" => Key::GuardEpochStart,
        "fetch-fencing" => Key::GuardFetchFencing,
        "divergence-check" => Key::GuardDivergenceCheck,
        "unclean-shutdown" => Key::GuardUncleanShutdown,
        other => return other,
    };
    said(lang, key)
}

/// What a figure of the safety map counts, as a phrase.
#[must_use]
pub fn measure(lang: Lang, word: &str) -> &str {
    let key = match word {
        "lose" => Key::MeasureLose,
        "lose-one-unclean" => Key::MeasureLoseOneUnclean,
        "lose-disks-kept" => Key::MeasureLoseDisksKept,
        "block" => Key::MeasureBlock,
        other => return other,
    };
    said(lang, key)
}

impl Locale {
    /// A step of a schedule as a sentence: its word, and the broker or the value that belongs to it.
    #[must_use]
    pub fn search_step(&self, word: &str, number: Option<u8>) -> String {
        let n = number.unwrap_or_default();
        match word {
            "write" => text!(self, StepWrite),
            "exchange" => text!(self, StepExchange { broker: n }),
            "drop" => text!(self, StepDrop { broker: n }),
            "fence" => text!(self, StepFence { broker: n }),
            "start" => text!(self, StepStart { broker: n }),
            "rejoin" => text!(self, StepRejoin { broker: n }),
            "preferred-election" => text!(self, StepPreferredElection),
            "clean-stop" => text!(self, StepCleanStop { broker: n }),
            "crash" => text!(self, StepCrash { broker: n }),
            "power-cut" => text!(self, StepPowerCut { broker: n }),
            "blackout" => text!(self, StepBlackout),
            "lag" => text!(self, StepLag { broker: n }),
            "isolate" => text!(self, StepIsolate { broker: n }),
            "set-min-insync-replicas" => text!(self, StepSetMinInsyncReplicas { value: n }),
            other => template(self.lang, "{0} {1}", &[other.into(), n.into()]),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::locale::tests::locale;

    #[test]
    fn steps_are_sentences_with_the_right_particles() {
        assert_eq!(
            locale(Lang::Ko).search_step("crash", Some(1)),
            "브로커 1이 비정상 종료합니다. 페이지 캐시는 남습니다."
        );
        assert_eq!(
            locale(Lang::Ko).search_step("lag", Some(2)),
            "브로커 2가 오래 뒤처져 리더가 ISR에서 뺍니다."
        );
        assert_eq!(
            locale(Lang::Ko).search_step("lag", Some(1)),
            "브로커 1이 오래 뒤처져 리더가 ISR에서 뺍니다."
        );
        assert_eq!(locale(Lang::En).search_step("start", Some(0)), "Broker 0 starts again.");
    }

    #[test]
    fn an_unknown_word_is_shown() {
        assert_eq!(locale(Lang::En).search_step("sneeze", Some(3)), "sneeze 3");
        assert_eq!(question(Lang::Ko, "what"), "what");
        assert_eq!(assumption(Lang::Ko, "that"), "that");
        assert_eq!(guard(Lang::Ko, "luck"), "luck");
        assert_eq!(measure(Lang::En, "weight"), "weight");
    }
}
