//! What became of a record.

use highwater_engine::event::RemovedBy;
use highwater_messages::Lang;
use highwater_messages::difference::{AnswerWord, FateWord};
use highwater_messages::fate::{self, CopyState as C, RecordStatement as F, Term as T};
use highwater_protocol::BrokerId;
use highwater_protocol::follower::CutRule;

use super::page::{Page, broker, locale, number, rounds};

pub(crate) fn put(page: &mut Page) {
    page.heading("what became of a record");
    terms(page);
    facts(page);
    copies(page);
    let fates = [FateWord::Kept, FateWord::Lost, FateWord::Elsewhere, FateWord::Absent];
    for word in fates {
        page.text(word, |lang| word.text(lang).to_owned());
    }
    page.text("answer", |lang| AnswerWord::Unknown("REQUEST_TIMED_OUT").say(lang));
    page.text("part", |lang| fate::part(lang, (100, 150), C::OnDisk));
    page.text("down", |lang| fate::down(lang, &C::OnDisk.say(lang)));
}

fn terms(page: &mut Page) {
    let say = |term: T| page.text(term, |lang| term.text(lang).to_owned());
    samples! { say; T;
        T::AllRecords => [T::AllRecords],
        T::Batch => [T::Batch],
        T::Appended => [T::Appended],
        T::Committed => [T::Committed],
        T::ReadBy => [T::ReadBy],
        T::GoneFrom => [T::GoneFrom],
        T::Loser => [T::Loser],
        T::LastCopy => [T::LastCopy],
        T::Copies => [T::Copies],
        T::State => [T::State],
        T::Since => [T::Since],
        T::Until => [T::Until],
        T::Why => [T::Why],
    }
}

fn facts(page: &mut Page) {
    let say = |fact: F<'_>| page.text(fact, |lang: Lang| fact.localize(&locale(lang)));
    samples! { say; F<'_>;
        F::Append { .. } => [(1, 2), (100, 200)].map(|(first, end)| F::Append { broker: 1, first, end, epoch: 5 }),
        F::NeverAppended => [F::NeverAppended],
        F::FromTheStart => [F::FromTheStart],
        F::Passed { .. } => rounds(|i| F::Passed { hw: number(i) }),
        F::NotPassed => [F::NotPassed],
        F::Read { .. } => rounds(|i| F::Read { broker: broker(i) }),
        F::Hidden { .. } => [F::Hidden { broker: 2 }],
        F::NotRead => [F::NotRead],
        F::NotGone => [F::NotGone],
        F::Gone(..) => [
            F::Gone(BrokerId(0), Some(RemovedBy::Cut(CutRule::OwnHighWatermark))),
            F::Gone(BrokerId(1), Some(RemovedBy::PowerCut)),
            F::Gone(BrokerId(2), None),
        ],
        F::PromiseKept => [F::PromiseKept],
        F::PromiseOpen => [F::PromiseOpen],
        F::NoPromise => [F::NoPromise],
        F::HeldBy { .. } => [F::HeldBy { brokers: &[1, 2] }],
        F::HeldLastBy { .. } => [F::HeldLastBy { brokers: &[1] }],
        F::Nowhere => [F::Nowhere],
    }
}

fn copies(page: &mut Page) {
    let say = |state: C| page.text(state, |lang| state.say(lang));
    samples! { say; C;
        C::Remote => [C::Remote],
        C::OnDisk => [C::OnDisk],
        C::InPageCache => [C::InPageCache],
        C::Cut(..) => [C::Cut(CutRule::EpochEndOffset)],
        C::PowerCut => [C::PowerCut],
        C::CopyDeleted => [C::CopyDeleted],
        C::NeverHad => [C::NeverHad],
        C::DiskLost | C::Deleted | C::Compacted => [C::DiskLost, C::Deleted, C::Compacted],
    }
}
