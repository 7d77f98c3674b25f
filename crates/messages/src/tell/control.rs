//! Why the controller wrote what it wrote.

use highwater_engine::PartitionId;
use highwater_engine::event::{ElectedFrom, IsrChangedBy};
use highwater_protocol::BrokerId;
use highwater_protocol::ErrorCode;
use highwater_protocol::lag::shrink_check_period;

use super::{Sentence, Teller};
use crate::Locale;
use crate::argument::List;
use crate::compose::{said, sentence, text};
use crate::keys::Key;
use crate::lang::Lang;
use crate::outcome::duration;

/// Those of `a` that are not in `b`.
fn minus(a: &[BrokerId], b: &[BrokerId]) -> Vec<u8> {
    a.iter().filter(|id| !b.contains(id)).map(|id| id.0).collect()
}

pub(super) fn isr_changed(locale: &Locale, from: &[BrokerId], to: &[BrokerId]) -> String {
    let (gone, come) = (minus(from, to), minus(to, from));
    let isr = to;
    match (gone.is_empty(), come.is_empty()) {
        (false, true) if isr.is_empty() => text!(locale, IsrEmptied { gone: List(&gone) }),
        (false, true) if gone.len() > 1 => {
            let gone = Vec::from_iter(gone.into_iter().map(BrokerId));
            text!(locale, IsrShrunkBySeveral { gone: &gone[..], to: isr })
        }
        (false, true) => text!(locale, IsrShrunk { gone: List(&gone), to: isr }),
        (true, false) => text!(locale, IsrGrown { come: List(&come), to: isr }),
        _ => text!(locale, IsrReplaced { from: from, to: isr }),
    }
}

pub(super) fn elected(lang: Lang, from: ElectedFrom) -> &'static str {
    let key = match from {
        ElectedFrom::Isr => Key::ElectedIsr,
        ElectedFrom::Elr => Key::ElectedElr,
        ElectedFrom::LastKnownLeader => Key::ElectedLastLeader,
        ElectedFrom::AnyReplica => Key::ElectedAnyone,
    };
    said(lang, key)
}

impl Teller<'_> {
    pub(super) fn created(&self, partition: PartitionId, replicas: &[BrokerId]) -> Sentence {
        let known = self.cluster.registration(partition);
        let leader = known.and_then(|known| known.leader).map_or(0, |id| id.0);
        if self.cluster.config().partition(partition).is_some_and(|(topic, _)| {
            topic.assignments[0].is_empty() || topic.assignments.len() == 1
        }) {
            return sentence!(self.locale, TopicCreated { replicas, leader });
        }
        sentence!(self.locale, PartitionCreated { replicas, leader })
    }

    pub(super) fn election_refused(&self, error: ErrorCode) -> Sentence {
        match error {
            ErrorCode::ElectionNotNeeded => sentence!(self.locale, ElectionNotNeeded { error }),
            _ => sentence!(self.locale, ElectionRefused { error }),
        }
    }

    pub(super) fn why_isr_changed(
        &self,
        from: &[BrokerId],
        to: &[BrokerId],
        elr: &[BrokerId],
        by: IsrChangedBy,
    ) -> String {
        let locale = self.locale;
        let mut out = match by {
            IsrChangedBy::Controller if !minus(to, from).is_empty() => text!(locale, IsrByElection),
            IsrChangedBy::Controller if self.has_zookeeper() => text!(locale, IsrByControllerZk),
            IsrChangedBy::Controller => text!(locale, IsrByController),
            IsrChangedBy::Reassignment => text!(locale, IsrMoved),
            IsrChangedBy::Leader if from.len() < to.len() => text!(locale, IsrCaughtUp),
            IsrChangedBy::Leader => {
                let millis = self.cluster.config().timings.replica_lag_time_max;
                let [time, period] =
                    [millis, shrink_check_period(millis)].map(|ms| duration(locale.lang, ms));
                text!(locale, IsrLag { time: &time, period: &period })
            }
        };
        if !elr.is_empty() {
            out.push(' ');
            out.push_str(&text!(locale, ElrKeeps { elr: elr }));
        }
        out
    }
}
