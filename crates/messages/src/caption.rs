//! Captions of things in the picture: messages under way, brokers, times.
//!
//! A short caption stands in the picture, a long one in the text alternative.

use highwater_engine::Node;
use highwater_protocol::produce::Acks;

use crate::Locale;
use crate::compose::{TextValue, grouped, template, text};
use crate::lang::Lang;

/// What a message under way says.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MessageWord {
    /// A follower fetches from an offset.
    Fetch { offset: u32 },
    /// A follower fetches several partitions at once.
    FetchMany { partitions: u32 },
    /// The answer: so many records, and the leader's high watermark.
    Records { count: u32, hw: u32 },
    /// Answers for several partitions.
    RecordsMany { partitions: u32, count: u32 },
    /// The logs part where this epoch ends.
    Diverging { epoch: u32, end: u32 },
    /// A refusal.
    Error { name: &'static str },
    /// A follower asks where an epoch ends.
    EpochEnd { epoch: u32 },
    /// Epoch and end, or unknown.
    EpochEndAnswer { answer: Option<(u32, u32)> },
    /// A follower asks for the bounds of the leader's log.
    LogBounds,
    /// Start and end.
    LogBoundsAnswer { bounds: Option<(u32, u32)> },
    /// A write.
    Produce { name: String, count: u32 },
    /// Success.
    Ack { name: String },
    /// A consumer's fetch.
    Read { offset: u32 },
    /// What a consumer gets.
    ReadAnswer { from: u32, to: u32 },
    /// A consumer asks where the log begins or ends, or the answer.
    LogEdge { name: &'static str, offset: Option<u32> },
    /// A leader asks for an ISR.
    AlterIsr { isr: Vec<u8> },
    /// The controller agreed.
    IsrAnswer { isr: Vec<u8> },
    /// Either of the two for several partitions at once.
    IsrMany { partitions: u32 },
    /// A process registers.
    Register,
    /// It is registered.
    Registered,
    /// It has caught up.
    Ready,
    /// It wants to stop.
    WantShutdown,
    /// It may stop.
    MayShutdown,
    /// New metadata.
    Metadata,
    /// New metadata with a new leader epoch.
    NewEpoch { epoch: u32 },
}

impl MessageWord {
    /// A caption short enough for the picture.
    #[must_use]
    pub fn short_text(&self, locale: &Locale) -> String {
        let same = |text, value: TextValue<'_>| template(locale.lang, text, &[value]);
        match *self {
            MessageWord::Fetch { offset } => same("Fetch {0}", offset.into()),
            MessageWord::FetchMany { partitions } => same("Fetch ×{0}", partitions.into()),
            MessageWord::Records { count: 0, hw } => same("HW {0}", hw.into()),
            MessageWord::Records { count, hw } => text!(locale, ShortRecords { count, hw }),
            MessageWord::RecordsMany { count, .. } => text!(locale, ShortRecordsMany { count }),
            MessageWord::Diverging { epoch, end }
            | MessageWord::EpochEndAnswer { answer: Some((epoch, end)) } => {
                text!(locale, ShortEpochEnds { epoch, end })
            }
            MessageWord::Error { name } => short_error(name),
            MessageWord::EpochEnd { epoch } => text!(locale, ShortEpochEnd { epoch }),
            MessageWord::LogBounds => text!(locale, ShortLogBounds),
            MessageWord::LogBoundsAnswer { bounds: Some((start, end)) } => {
                template(locale.lang, "{0}–{1}", &[start.into(), end.into()])
            }
            MessageWord::EpochEndAnswer { answer: None }
            | MessageWord::LogBoundsAnswer { bounds: None } => text!(locale, ShortNotKnown),
            MessageWord::Produce { ref name, count } => {
                same("{0}", TextValue::Records(name, count))
            }
            MessageWord::Ack { ref name } => same("{0} ack", name.into()),
            MessageWord::Read { offset } => text!(locale, ShortRead { offset }),
            MessageWord::ReadAnswer { from, to } => same("{0}", TextValue::Offsets(from, to)),
            MessageWord::LogEdge { name, offset: None } => same("{0}?", name.into()),
            MessageWord::LogEdge { name, offset: Some(offset) } => {
                template(locale.lang, "{0} {1}", &[name.into(), offset.into()])
            }
            MessageWord::AlterIsr { ref isr } => format!("ISR {}?", locale.broker_set(isr)),
            MessageWord::IsrAnswer { ref isr } => format!("ISR {}", locale.broker_set(isr)),
            MessageWord::IsrMany { partitions } => same("ISR ×{0}", partitions.into()),
            MessageWord::Register | MessageWord::Registered => text!(locale, ShortRegister),
            MessageWord::Ready => text!(locale, ShortReady),
            MessageWord::WantShutdown | MessageWord::MayShutdown => text!(locale, ShortShutdown),
            MessageWord::Metadata => text!(locale, ShortMetadata),
            MessageWord::NewEpoch { epoch } => text!(locale, EpochCaption { epoch }),
        }
    }

    /// The whole of it, with sender and receiver.
    #[must_use]
    pub fn long_text(&self, locale: &Locale, from: Node, to: Node) -> String {
        let content = self.content(locale);
        format!("{} → {}: {content}", locale.node(from), locale.node(to))
    }

    fn content(&self, locale: &Locale) -> String {
        match *self {
            MessageWord::Fetch { offset } => text!(locale, FullFetch { offset }),
            MessageWord::Records { count, hw } => text!(locale, FullRecords { count, hw }),
            MessageWord::Diverging { epoch, end } => text!(locale, FullDiverging { epoch, end }),
            MessageWord::EpochEnd { epoch } => text!(locale, FullEpochEnd { epoch }),
            MessageWord::EpochEndAnswer { answer: Some((epoch, end)) } => {
                text!(locale, FullEpochEndAnswer { epoch, end })
            }
            MessageWord::Error { name } => name.to_owned(),
            MessageWord::Produce { ref name, count } => {
                text!(locale, FullProduce { records: TextValue::Records(name, count) })
            }
            MessageWord::ReadAnswer { from, to } => {
                text!(locale, FullReadAnswer { offsets: TextValue::Offsets(from, to) })
            }
            _ => self.short_text(locale),
        }
    }
}

/// `NOT_LEADER_OR_FOLLOWER` is too long for the picture; its first words are not.
fn short_error(name: &str) -> String {
    match name {
        "FENCED_LEADER_EPOCH" => "FENCED".to_owned(),
        "UNKNOWN_LEADER_EPOCH" => "UNKNOWN EPOCH".to_owned(),
        "NOT_LEADER_OR_FOLLOWER" => "NOT LEADER".to_owned(),
        "OFFSET_OUT_OF_RANGE" => "OUT OF RANGE".to_owned(),
        "NOT_ENOUGH_REPLICAS" | "NOT_ENOUGH_REPLICAS_AFTER_APPEND" => "NOT ENOUGH".to_owned(),
        _ => name.replace('_', " "),
    }
}

/// A simulated time: `80 ms`, `3.25 s`, `2 d 5 h 3.25 s`.
#[must_use]
pub fn time(lang: Lang, time: u64) -> String {
    match time {
        ..1_000 => millis(time),
        1_000..3_600_000 => seconds(lang, time),
        _ => {
            let (days, hours) = (time / 86_400_000, time / 3_600_000 % 24);
            let (minutes, rest) = (time / 60_000 % 60, time % 60_000);
            let parts = [
                (days > 0).then(|| text!(lang, ShortDays { count: days })),
                (hours > 0).then(|| text!(lang, CopiesHours { count: hours })),
                (minutes > 0).then(|| text!(lang, CapacityMinutes { count: minutes })),
                (rest > 0).then(|| seconds(lang, rest)),
            ];
            Vec::from_iter(parts.into_iter().flatten()).join(" ")
        }
    }
}

fn seconds(lang: Lang, time: u64) -> String {
    let mut seconds = grouped(time / 1_000);
    let mut fraction = (1_000 + time % 1_000).to_string();
    fraction.remove(0);
    let fraction = fraction.trim_end_matches('0');
    if !fraction.is_empty() {
        seconds.push('.');
        seconds.push_str(fraction);
    }
    text!(lang, Seconds { seconds: &seconds })
}

/// What a producer waits for, as configurations write it, with the key.
#[must_use]
pub fn acks(acks: Acks) -> &'static str {
    match acks {
        Acks::None => "acks=0",
        Acks::Leader => "acks=1",
        Acks::All => "acks=all",
    }
}

/// A label with an epoch: `에포크 6`.
#[must_use]
pub fn epoch(lang: Lang, epoch: u32) -> String {
    text!(lang, EpochCaption { epoch })
}

/// A line of the epoch cache: `에포크 5 · 0부터`.
#[must_use]
pub fn epoch_start(lang: Lang, epoch: u32, start: u32) -> String {
    text!(lang, EpochStart { epoch, start })
}

/// The consumer's next offset.
#[must_use]
pub fn next_offset(lang: Lang, offset: u32) -> String {
    text!(lang, NextOffset { offset })
}

/// The page's live region when play stops at a time.
#[must_use]
pub fn at_time(lang: Lang, millis: u64, what: &str) -> String {
    template(lang, "{0}: {1}", &[(&time(lang, millis)).into(), what.into()])
}

/// A branch made by acting in the past.
#[must_use]
pub fn branch(lang: Lang, letter: &str, millis: u64) -> String {
    text!(lang, Branch { letter, time: &time(lang, millis) })
}

/// Position and length of the timeline for assistive technology.
#[must_use]
pub fn position(lang: Lang, step: u32, of: u32, millis: u64) -> String {
    text!(lang, Position { step, of, time: &time(lang, millis) })
}

/// A refused command with its reason, for the now line.
#[must_use]
pub fn not_done(lang: Lang, reason: &str) -> String {
    text!(lang, NotDone { reason })
}

/// What a link says that was not taken as it stands.
#[must_use]
pub fn broken_link(lang: Lang, parts: &str) -> String {
    text!(lang, BrokenLink { parts })
}

/// What a reader is asked before a script goes on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PredictWord<'a> {
    /// Who will lead a partition.
    Leader(&'a str),
    /// Where the high watermark of a broker will be.
    HighWatermark(u8),
    /// The same, when a record is acknowledged.
    HighWatermarkAcked(u8, &'a str),
    /// The same, when the log of another broker ends at this offset.
    HighWatermarkAt(u8, u8, u32),
    /// Whether a record will be lost.
    Lost(&'a str),
    /// How often the work on a record will be done.
    Done(&'a str),
    /// Where the records of a leader epoch end.
    EpochEnd(u32),
}

impl PredictWord<'_> {
    /// The question.
    #[must_use]
    pub fn localize(self, locale: &Locale) -> String {
        match self {
            PredictWord::Leader(partition) => text!(locale, PredictLeader { partition }),
            PredictWord::HighWatermark(broker) => text!(locale, PredictHw { broker }),
            PredictWord::HighWatermarkAcked(broker, name) => {
                text!(locale, PredictHwAcked { broker, name })
            }
            PredictWord::HighWatermarkAt(broker, other, leo) => {
                text!(
                    locale,
                    PredictHwAt { broker, other: highwater_protocol::BrokerId(other), leo }
                )
            }
            PredictWord::Lost(name) => text!(locale, PredictLost { name }),
            PredictWord::Done(name) => text!(locale, PredictDone { name }),
            PredictWord::EpochEnd(epoch) => text!(locale, PredictEpochEnd { epoch }),
        }
    }
}

/// What came about instead of what a reader had predicted.
#[must_use]
pub fn predicted_wrong(lang: Lang, outcome: &str) -> String {
    text!(lang, PredictedWrong { outcome })
}

/// How many of a reader's predictions were right.
#[must_use]
pub fn predict_score(lang: Lang, right: u32, all: u32) -> String {
    text!(lang, PredictScore { right, all })
}

/// Line and column of a mistake.
#[must_use]
pub fn place(lang: Lang, line: u32, column: u32) -> String {
    text!(lang, Place { line, column })
}

/// How many mistakes.
#[must_use]
pub fn mistakes(lang: Lang, count: u32) -> String {
    match count {
        1 => text!(lang, MistakesOne { count }),
        _ => text!(lang, MistakesMany { count }),
    }
}

/// How many acknowledged batches there are, all of them still there.
#[must_use]
pub fn kept_so_far(lang: Lang, acked: u64) -> String {
    match acked {
        0 => text!(lang, KeptNone),
        1 => text!(lang, KeptOne),
        _ => text!(lang, KeptMany { acked }),
    }
}

/// A setting's value with its unit.
#[must_use]
pub fn millis(millis: u64) -> String {
    template(Lang::En, "{0} ms", &[millis.into()])
}

impl Locale {
    /// A broker's name.
    #[must_use]
    pub fn broker(&self, id: u8) -> String {
        text!(self, BrokerCaption { broker: id })
    }

    /// A leader's long poll: a fetch that waits for something to return.
    #[must_use]
    pub fn parked_fetch(&self, follower: u8, offset: Option<u32>) -> String {
        match offset {
            Some(offset) => text!(self, ParkedAt { follower, offset }),
            None => text!(self, Parked { follower }),
        }
    }

    /// A menu item that cuts or mends a link.
    #[must_use]
    pub fn link_menu_item(&self, to: Node, cut: bool) -> String {
        match cut {
            false => text!(self, CutLinkTo { to }),
            true => text!(self, MendLinkTo { to }),
        }
    }
}

#[cfg(test)]
mod tests {
    use highwater_protocol::BrokerId;

    use super::*;
    use crate::locale::tests::locale;

    #[test]
    fn times_are_short() {
        assert_eq!(time(Lang::Ko, 80), "80 ms");
        assert_eq!(time(Lang::Ko, 3_250), "3.25초");
        assert_eq!(time(Lang::En, 30_000), "30 s");
        assert_eq!(time(Lang::En, 1_005), "1.005 s");
        assert_eq!(time(Lang::En, 190_803_250), "2 d 5 h 3.25 s");
        assert_eq!(time(Lang::Ko, 86_460_000), "1일 1분");
    }

    #[test]
    fn messages_have_short_and_long_captions() {
        let fetch = MessageWord::Fetch { offset: 3 };
        assert_eq!(fetch.short_text(&locale(Lang::Ko)), "Fetch 3");
        let to = Node::Broker(BrokerId(1));
        assert_eq!(
            fetch.long_text(&locale(Lang::Ko), Node::Broker(BrokerId(2)), to),
            "브로커 2 → 브로커 1: Fetch, 오프셋 3부터"
        );
        let answer = MessageWord::Records { count: 1, hw: 2 };
        assert_eq!(answer.short_text(&locale(Lang::Ko)), "1건 · HW 2");
        assert_eq!(MessageWord::Records { count: 0, hw: 2 }.short_text(&locale(Lang::En)), "HW 2");
    }
}
