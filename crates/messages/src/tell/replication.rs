//! The sentences of replication: the end of an epoch, records that disappear, and the high watermark.

use highwater_engine::event::{HeldBack, HighWatermarkCause, RemovedBy};
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::epoch_cache::EpochEnd;
use highwater_protocol::follower::CutRule;
use highwater_protocol::{BrokerId, BrokerSet, ErrorCode, LeaderEpoch, Offset, RecordId};

use super::{Sentence, Teller};
use crate::Locale;
use crate::compose::{self, TextValue, sentence, text};
use crate::keys::Key;
use crate::lang::Lang;

impl Teller<'_> {
    pub(super) fn epoch_answered(
        &self,
        leader: BrokerId,
        asked: LeaderEpoch,
        answer: Option<EpochEnd>,
    ) -> Sentence {
        let locale = self.locale;
        match answer {
            Some(EpochEnd { epoch, end }) if epoch == asked => {
                sentence!(locale, EpochEndsAt { leader, epoch, end })
            }
            Some(EpochEnd { epoch, end }) => {
                sentence!(locale, EpochUnknownEndsAt { leader, asked, epoch, end })
            }
            None => sentence!(locale, EpochUnknown { leader, asked }),
        }
    }

    pub(super) fn high_watermark_moved(
        &self,
        partition: PartitionId,
        broker: BrokerId,
        from: Offset,
        to: Offset,
        cause: &HighWatermarkCause,
    ) -> Sentence {
        let locale = self.locale;
        match cause {
            HighWatermarkCause::LeaderMinimum { .. } => {
                sentence!(locale, LeaderHw { broker, from, to })
            }
            HighWatermarkCause::FollowerResponse { leader_value: leaders_hw } => {
                let replica = self.cluster.replica(broker, partition);
                let leo = replica.map_or(to, |replica| replica.log.end());
                sentence!(locale, FollowerHw { broker, from, to, leaders_hw, leo })
            }
        }
    }

    pub(super) fn records_removed(
        &self,
        partition: PartitionId,
        broker: BrokerId,
        by: RemovedBy,
        from: Offset,
        to: Offset,
    ) -> Sentence {
        let (locale, records) = (self.locale, self.removed(partition, broker, from, to));
        match by {
            RemovedBy::PowerCut => sentence!(locale, PowerCut { broker, records: &records }),
            RemovedBy::Cut(rule) if from == to => nothing_cut(locale, broker, to, rule),
            RemovedBy::Cut(rule) => Sentence::new(
                text!(locale, Cut { broker, records: &records }),
                why_cut(locale.lang, to, rule),
            ),
        }
    }

    /// What disappeared from a copy in `[to, from)`: by name if it is little.
    fn removed(&self, id: PartitionId, home: BrokerId, from: Offset, to: Offset) -> String {
        const NAMES_MAX: usize = 3;
        let (locale, offsets) = (self.locale, TextValue::Offsets(to.0, from.0));
        let ledger = self.cluster.ledger();
        let mut removals = ledger.removals.iter().rev();
        let removal = removals
            .find(|removal| (removal.partition, removal.broker, removal.first) == (id, home, to));
        let is_little = (from.0.saturating_sub(to.0)) as usize <= NAMES_MAX;
        let names = removal.filter(|_| is_little).map(|removal| {
            let names = removal
                .entries
                .iter()
                .filter(|entry| entry.record != RecordId::GAP)
                .map(|entry| crate::record_label(&ledger.record_name(entry.record)));
            names.collect::<Vec<_>>().join(", ")
        });
        match names.filter(|names| !names.is_empty()) {
            Some(names) => text!(locale, NamedAtOffset { names: &names, offsets }),
            None => text!(locale, AtOffset { offsets }),
        }
    }
}

/// The log ends that a leader's high watermark is the minimum of, as the leader knows them: its own
/// first, then those that count and those that hold it back.
#[must_use]
pub fn log_ends(
    cluster: &Cluster,
    id: PartitionId,
    leader: BrokerId,
    held_by: BrokerSet,
) -> Vec<(u8, u32)> {
    let Some(replica) = cluster.replica(leader, id) else {
        return Vec::new();
    };
    let mut ends = vec![(leader.0, replica.log.end().0)];
    if let Some(leadership) = replica.leadership() {
        let counted = leadership.counted(held_by);
        ends.extend(counted.filter_map(|remote| Some((remote.id.0, remote.log_end?.0))));
    }
    ends
}

/// The numbers of `min(LEO of …)`: "브로커 1의 LEO 5, 브로커 2의 LEO 4".
pub(crate) fn said(locale: &Locale, ends: &[(u8, u32)]) -> String {
    let mut out = String::new();
    for (index, (broker, leo)) in ends.iter().enumerate() {
        if index > 0 {
            out.push_str(", ");
        }
        out.push_str(&text!(locale, BrokersLeo { broker, leo }));
    }
    out
}

/// What a follower does whose fetch was refused.
pub(super) fn refused(lang: Lang, error: ErrorCode) -> &'static str {
    let key = match error {
        ErrorCode::FencedLeaderEpoch => Key::FetchRefusedFenced,
        ErrorCode::UnknownLeaderEpoch => Key::FetchRefusedUnknownEpoch,
        ErrorCode::OffsetMovedToTieredStorage => Key::FetchRefusedTiered,
        ErrorCode::OffsetOutOfRange => Key::FetchRefusedOutOfRange,
        ErrorCode::NotLeaderOrFollower => Key::FetchRefusedNotLeader,
        _ => Key::FetchRefusedOtherwise,
    };
    compose::said(lang, key)
}

/// Why a follower's log ends here now.
fn why_cut(lang: Lang, end: Offset, rule: CutRule) -> String {
    match rule {
        CutRule::OwnHighWatermark => text!(lang, CutOwnHighWatermark { hw: end }),
        CutRule::HighWatermarkForLackOfEpoch => text!(lang, CutNoEpoch { hw: end }),
        CutRule::EpochEndOffset => text!(lang, CutEpochEnd { end }),
        CutRule::EpochAndEndOffset => text!(lang, CutEpochAndEnd { end }),
        CutRule::DivergingEpoch => text!(lang, CutDiverging { offset: end }),
        CutRule::OutOfRange => text!(lang, CutOutOfRange { end }),
    }
}

/// A follower looked and found its log right.
fn nothing_cut(locale: &Locale, broker: BrokerId, leo: Offset, rule: CutRule) -> Sentence {
    let why = match rule {
        CutRule::OwnHighWatermark | CutRule::HighWatermarkForLackOfEpoch => {
            text!(locale, NothingAboveHw)
        }
        CutRule::EpochEndOffset
        | CutRule::EpochAndEndOffset
        | CutRule::DivergingEpoch
        | CutRule::OutOfRange => text!(locale, BothAgreeUpTo { offset: leo }),
    };
    Sentence::new(text!(locale, NothingToCut { broker, leo }), why)
}

impl Locale {
    /// Why a leader's high watermark stays where it is.
    #[must_use]
    pub fn held_high_watermark(&self, broker: BrokerId, hw: Offset, why: HeldBack) -> Sentence {
        match why {
            HeldBack::BelowMinIsr { isr, min_isr } => {
                sentence!(self, HeldByMinIsr { broker, hw, isr, min_isr })
            }
            HeldBack::Unknown { replica } => sentence!(self, HeldByUnknown { broker, hw, replica }),
        }
    }
}
