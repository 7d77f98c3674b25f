//! What became of a record: the words of its ledger.
//!
//! Who lost a record and who held its last copy are two things, and are said apart.

use highwater_engine::event::RemovedBy;
use highwater_protocol::BrokerId;
use highwater_protocol::follower::CutRule;

use crate::Locale;
use crate::argument::List;
use crate::compose::{TextValue, messages, said, text};
use crate::keys::Key;
use crate::lang::Lang;
use crate::tell::{cut_short, who_lost};

/// A word of a record's ledger.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Term {
    /// Title of the ledger of all batches.
    AllRecords,
    /// A batch.
    Batch,
    /// Where it was appended.
    Appended,
    /// When the high watermark passed it.
    Committed,
    /// Who read it.
    ReadBy,
    /// Where it has disappeared.
    GoneFrom,
    /// Who lost it.
    Loser,
    /// Who held the last copy.
    LastCopy,
    /// Where copies are now.
    Copies,
    /// Its state in a copy.
    State,
    /// When it came there.
    Since,
    /// When it went.
    Until,
    /// A question: why?
    Why,
}

impl Term {
    /// The word.
    #[must_use]
    pub fn text(self, lang: Lang) -> &'static str {
        let key = match self {
            Term::AllRecords => Key::FateAllRecords,
            Term::Batch => Key::FateBatch,
            Term::Appended => Key::FateAppended,
            Term::Committed => Key::FateCommitted,
            Term::ReadBy => Key::FateReadBy,
            Term::GoneFrom => Key::FateGoneFrom,
            Term::Loser => Key::CardWhoLost,
            Term::LastCopy => Key::CardLastCopy,
            Term::Copies => Key::FateCopies,
            Term::State => Key::FateState,
            Term::Since => Key::FateSince,
            Term::Until => Key::FateUntil,
            Term::Why => Key::FateWhy,
        };
        said(lang, key)
    }
}

/// Something that is said of a record.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RecordStatement<'a> {
    /// A leader appended it.
    Append { broker: u8, first: u32, end: u32, epoch: u32 },
    /// No leader ever did.
    NeverAppended,
    /// The run began with it.
    FromTheStart,
    /// The high watermark reached the offset behind it.
    Passed { hw: u32 },
    /// It has not.
    NotPassed,
    /// A consumer read it.
    Read { broker: u8 },
    /// A consumer fetched it, and its application didn't get it.
    Hidden { broker: u8 },
    /// No consumer read it.
    NotRead,
    /// Nowhere did it disappear.
    NotGone,
    /// This broker lacks it: what took it, if it ever had it.
    Gone(BrokerId, Option<RemovedBy>),
    /// It was acknowledged and is still there.
    PromiseKept,
    /// It was acknowledged, and no leader at work has it at the moment.
    PromiseOpen,
    /// It never was acknowledged.
    NoPromise,
    /// These hold it.
    HeldBy { brokers: &'a [u8] },
    /// These held it last.
    HeldLastBy { brokers: &'a [u8] },
    /// Nobody does.
    Nowhere,
}

impl RecordStatement<'_> {
    /// The text.
    #[must_use]
    pub fn localize(&self, locale: &Locale) -> String {
        match *self {
            RecordStatement::Append { broker, first, end, epoch } => {
                text!(locale, FateAppend { broker, offsets: TextValue::Offsets(first, end), epoch })
            }
            RecordStatement::NeverAppended => text!(locale, FateNeverAppended),
            RecordStatement::FromTheStart => text!(locale, FateFromTheStart),
            RecordStatement::Passed { hw } => text!(locale, FatePassed { hw }),
            RecordStatement::NotPassed => text!(locale, FateNotPassed),
            RecordStatement::Read { broker } => text!(locale, FateRead { broker }),
            RecordStatement::Hidden { broker } => text!(locale, FateHidden { broker }),
            RecordStatement::NotRead => text!(locale, FateNotRead),
            RecordStatement::NotGone => text!(locale, FateNotGone),
            RecordStatement::Gone(loser, by) => who_lost(locale, loser, by),
            RecordStatement::PromiseKept => text!(locale, FatePromiseKept),
            RecordStatement::PromiseOpen => text!(locale, FatePromiseOpen),
            RecordStatement::NoPromise => text!(locale, FateNoPromise),
            RecordStatement::HeldBy { brokers } => {
                text!(locale, CardLastCopyOn { brokers: List(brokers) })
            }
            RecordStatement::HeldLastBy { brokers } => {
                text!(locale, CardLastCopyGone { brokers: List(brokers) })
            }
            RecordStatement::Nowhere => text!(locale, Nowhere),
        }
    }
}

/// What a record is in one copy.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CopyState {
    /// There, on disk.
    OnDisk,
    /// There, in the page cache only.
    InPageCache,
    /// Cut under this rule.
    Cut(CutRule),
    /// Taken by a power cut.
    PowerCut,
    /// Deleted with the whole copy.
    CopyDeleted,
    /// Never there.
    NeverHad,
    /// Gone with the disk.
    DiskLost,
    /// Below the log start offset.
    Deleted,
    /// Removed by the log cleaner.
    Compacted,
    /// Below the local start of a tiered log.
    Remote,
}

impl CopyState {
    /// The text.
    #[must_use]
    pub fn say(self, lang: Lang) -> String {
        match self {
            CopyState::OnDisk => crate::Label::OnDisk.text(lang).to_owned(),
            CopyState::Remote => text!(lang, CopyRemote),
            CopyState::InPageCache => crate::Label::InPageCache.text(lang).to_owned(),
            CopyState::Cut(rule) => said(lang, cut_short(rule)).to_owned(),
            CopyState::PowerCut => text!(lang, FatePowerCut),
            CopyState::CopyDeleted => text!(lang, FateCopyDeleted),
            CopyState::NeverHad => text!(lang, FateNeverHad),
            CopyState::DiskLost => text!(lang, FateDiskLost),
            CopyState::Deleted => text!(lang, FateDeleted),
            CopyState::Compacted => text!(lang, FateCompacted),
        }
    }
}

/// What a part of a batch is in one copy, with its offsets.
#[must_use]
pub fn part(lang: Lang, offsets: (u32, u32), state: CopyState) -> String {
    text!(
        lang,
        FatePart { offsets: TextValue::Offsets(offsets.0, offsets.1), state: &state.say(lang) }
    )
}

/// A state of a copy whose process is down.
#[must_use]
pub fn down(lang: Lang, state: &str) -> String {
    text!(lang, FateDown { state })
}

/// A record that counts as lost while there is no verdict about it.
#[must_use]
pub fn lost_without_verdict(lang: Lang) -> String {
    text!(lang, FateLostWithoutVerdict)
}

/// A broker, and how records left its log.
#[must_use]
pub fn removed(locale: &Locale, broker: BrokerId, state: CopyState) -> String {
    let broker = highwater_engine::Node::Broker(broker);
    match state {
        CopyState::PowerCut => text!(locale, CardLostByPowerCut { broker }),
        state => text!(locale, CardLostByCut { broker, rule: &state.say(locale.lang) }),
    }
}

messages! {
    polled(member) = FatePolled;
    cleaned() = FateCleaned;
    kept_without_ack() = FateKeptWithoutAck;
    aborted() = FateAborted;
}
