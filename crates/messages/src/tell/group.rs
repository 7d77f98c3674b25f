//! The events of consumer groups and their applications.

use highwater_engine::{Fact, Stop};
use highwater_protocol::group::MemberGone;

use super::Sentence;
use crate::Locale;
use crate::compose::{TextValue, sentence, text};
use crate::lang::Lang;

pub(super) fn said(locale: &Locale, fact: &Fact) -> Sentence {
    match fact {
        Fact::MemberStarted { member } => sentence!(locale, MemberStarted { member }),
        Fact::MemberStopped { member, how: Stop::Clean } => {
            Sentence::new(text!(locale, MemberClosed { member }), "")
        }
        Fact::MemberStopped { member, how: _ } => sentence!(locale, MemberDied { member }),
        Fact::MemberSlowed { member, extra: 0 } => {
            Sentence::new(text!(locale, MemberAsFast { member }), "")
        }
        Fact::MemberSlowed { member, extra: millis } => {
            Sentence::new(text!(locale, MemberSlowed { member, millis }), "")
        }
        Fact::MemberGone { member, why } => gone(locale.lang, *member, *why),
        Fact::GroupRebalanced { generation, members: _ } => {
            sentence!(locale, GroupRebalanced { generation })
        }
        Fact::ReadsOn { member, from: offset, skipped: 0, .. } => {
            Sentence::new(text!(locale, ReadsOn { member, offset }), "")
        }
        Fact::ReadsOn { member, from: offset, skipped: count, .. } => {
            sentence!(locale, ReadsOnSkipping { member, offset, count })
        }
        Fact::LogCompacted { broker, records: count, .. } => {
            sentence!(locale, LogCompacted { broker, count })
        }
        Fact::RecordsDeleted { broker, to: offset, .. } => {
            sentence!(locale, RecordsDeleted { broker, offset })
        }
        Fact::PositionUnknown { member, at: offset, .. } => {
            sentence!(locale, PositionUnknown { member, offset })
        }
        Fact::PositionReset { member, from, to, .. } => {
            sentence!(locale, PositionReset { member, from, to })
        }
        Fact::Polled { member, from, to, .. } => {
            let offsets = TextValue::Offsets(from.0, to.0);
            Sentence::new(text!(locale, Polled { member, offsets }), "")
        }
        Fact::WorkFailed { member, offset, times: count, .. } => {
            Sentence::new(text!(locale, WorkFailed { member, offset, count }), "")
        }
        Fact::GroupAdded { group } => sentence!(locale, AppGroupAdded { group }),
        Fact::ApplicationConfigured { name, value } => {
            sentence!(locale, AppConfigured { name, value })
        }
        Fact::RetentionSet { topic, name, value } => {
            sentence!(locale, AppRetentionSet { topic, name, value })
        }
        Fact::DuplicateSkipped { member, offset, .. } => {
            sentence!(locale, AppDuplicateSkipped { member, offset })
        }
        Fact::ResultDiscarded { member, offset, .. } => {
            sentence!(locale, AppResultDiscarded { member, offset })
        }
        Fact::PartitionRevoked { member, .. } => {
            sentence!(locale, AppPartitionRevoked { member })
        }
        Fact::PartitionLost { member, .. } => sentence!(locale, AppPartitionLost { member }),
        Fact::MemberPaused { member } => sentence!(locale, AppMemberPaused { member }),
        Fact::MemberResumed { member } => sentence!(locale, AppMemberResumed { member }),
        Fact::PositionSet { member, to, .. } => sentence!(locale, AppPositionSet { member, to }),
        Fact::SnapshotTaken { .. } => sentence!(locale, AppSnapshotTaken {}),
        Fact::SnapshotLoaded { .. } => sentence!(locale, AppSnapshotLoaded {}),
        Fact::GateClosed { topic } => sentence!(locale, AppGateClosed { topic }),
        Fact::GateOpened { topic } => sentence!(locale, AppGateOpened { topic }),
        Fact::WriteHeld { name } => sentence!(locale, AppWriteHeld { name }),
        Fact::EventRelayed { name, .. } => sentence!(locale, AppEventRelayed { name }),
        Fact::PutAside { member, offset, is_skipped: true, .. } => {
            sentence!(locale, SkippedAfterFailure { member, offset })
        }
        Fact::PutAside { member, offset, .. } => sentence!(locale, PutAside { member, offset }),
        Fact::WorkDone { member, offset, times: 1, .. } => {
            Sentence::new(text!(locale, WorkDone { member, offset }), "")
        }
        Fact::WorkDone { member, offset, times: count, .. } => {
            sentence!(locale, WorkRepeated { member, offset, count })
        }
        Fact::OffsetCommitted { member, offset, .. } => {
            sentence!(locale, OffsetCommitted { member, offset })
        }
        _ => Sentence::default(),
    }
}

fn gone(lang: Lang, member: u8, why: MemberGone) -> Sentence {
    match why {
        MemberGone::Left => Sentence::new(text!(lang, MemberLeft { member }), ""),
        MemberGone::PolledTooLate => sentence!(lang, MemberPolledTooLate { member }),
        MemberGone::SessionExpired => sentence!(lang, MemberSilent { member }),
        MemberGone::NotRejoined => sentence!(lang, MemberNotRejoined { member }),
        MemberGone::Unreleased => sentence!(lang, MemberUnreleased { member }),
    }
}
