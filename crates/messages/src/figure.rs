//! What a figure says by itself: the question at a number, where one is, why a wrong answer was tempting.
//!
//! The sentences of its scenes are the author's, and those of its reasons are in [`crate::cause`].

use crate::Locale;
use crate::compose::text;
use crate::lang::Lang;

/// The question that stands beside a number.
#[must_use]
pub fn why(lang: Lang, number: u32) -> String {
    text!(lang, WhyNumber { number })
}

/// Which scene is shown.
#[must_use]
pub fn scene(lang: Lang, scene: u32, of: u32) -> String {
    text!(lang, SceneOf { scene, of })
}

/// What there is before anything has happened, where the author says nothing of it.
#[must_use]
pub fn opening(lang: Lang, brokers: u32, replicas: u32, min_isr: u32) -> String {
    if replicas == 1 {
        return text!(lang, FigureOpeningOneReplica { brokers, min_isr });
    }
    text!(lang, FigureOpening { brokers, replicas, min_isr })
}

/// Why somebody may have thought otherwise.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Temptation<'a> {
    /// An acknowledged record was in so many logs.
    Kept(&'a str, u32),
    /// Some broker, which may be down, still has the record.
    Lost(&'a str),
    /// The leader lacks the record, which was never acknowledged.
    Unpromised(&'a str),
    /// The log of the replica ends at this offset.
    LogEnd(u32),
    /// The leader's high watermark is at this offset.
    LeadersHighWatermark(u32),
    /// The broker has a replica.
    Replica(u8),
}

impl Temptation<'_> {
    /// As a sentence.
    #[must_use]
    pub fn localize(self, locale: &Locale) -> String {
        match self {
            Temptation::Kept(name, count) => text!(locale, TemptKept { name, count }),
            Temptation::Lost(name) => text!(locale, TemptLost { name }),
            Temptation::Unpromised(name) => text!(locale, TemptUnpromised { name }),
            Temptation::LogEnd(at) => text!(locale, TemptLogEnd { at }),
            Temptation::LeadersHighWatermark(at) => text!(locale, TemptLeadersHw { at }),
            Temptation::Replica(broker) => text!(locale, TemptReplica { broker }),
        }
    }
}

crate::compose::messages! {
    predict_acked(name) = FigurePredictAcked;
    predict_offset(name) = FigurePredictOffset;
    is_acked() = FigureIsAcked;
    is_not_acked() = FigureIsNotAcked;
    is_absent() = FigureIsAbsent;
}
