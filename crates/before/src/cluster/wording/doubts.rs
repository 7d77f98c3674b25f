//! Why an input supports no all-clear.

use highwater_kafka_text::paste::Doubt;
use highwater_kafka_text::snapshot::Absence;
use highwater_phrase::{Lang, before as text, grouped, snapshot};

use super::lists::{first_few, ranges};
use crate::cluster::Analysis;

/// Why a fact is unknown, in a word or two.
#[must_use]
pub fn absence_text(why: Absence, lang: Lang) -> String {
    match why {
        Absence::Refused => snapshot::refused(lang),
        Absence::Unsupported => snapshot::not_offered(lang),
        Absence::TimedOut => snapshot::no_answer(lang),
        Absence::Unreachable => snapshot::unreachable(lang),
        Absence::Failed => snapshot::failed(lang),
    }
}

impl Analysis {
    pub(super) fn doubt_text(&self, doubt: &Doubt, lang: Lang) -> String {
        match doubt {
            Doubt::HiddenPartitions(count) => text::hidden_partitions(lang, grouped(*count as u64)),
            Doubt::MayHideTopics(request, why) => {
                text::may_hide_topics(lang, request, absence_text(*why, lang))
            }
            Doubt::MissingListener(count) => text::missing_listener(lang, grouped(*count as u64)),
            Doubt::Undescribed(topics) => text::undescribed(lang, first_few(lang, topics, 3)),
            Doubt::UnknownVoters => text::unknown_voters(lang),
            Doubt::NotReached(ids) => text::not_reached(lang, first_few(lang, &ranges(ids), 8)),
            Doubt::QuorumConflict(line) => {
                self.at_line(*line, |line| text::quorum_conflict(lang, line))
            }
            Doubt::LoggedFault(line) => self.at_line(*line, |line| text::logged_fault(lang, line)),
            Doubt::LoggedStart(line) => self.at_line(*line, |line| text::logged_start(lang, line)),
            Doubt::LoggedLeaderChange(line) => {
                self.at_line(*line, |line| text::logged_leader_change(lang, line))
            }
            Doubt::LoggedIsr(line) => self.at_line(*line, |line| text::logged_isr(lang, line)),
            Doubt::StopCommand(line) => self.at_line(*line, |line| text::stop_command(lang, line)),
            Doubt::NotUnderstood { line, text, count } => {
                self.at_line(*line, |line| match count - 1 {
                    0 => text::not_understood(lang, line, text),
                    more => text::several_not_understood(lang, line, text, grouped(more as u64)),
                })
            }
            Doubt::MayListBrokers(line, ids) => self.at_line(*line, |line| {
                text::may_list_brokers(lang, line, first_few(lang, &ranges(ids), 8))
            }),
            Doubt::Behind => text::metadata_behind(lang),
            Doubt::Differs => text::metadata_differs(lang),
            Doubt::Unconfirmed => text::metadata_unconfirmed(lang),
            Doubt::NoQuorum(why) => text::quorum_not_read(lang, absence_text(*why, lang)),
            Doubt::NoController => text::no_controller(lang),
            Doubt::NotFetching(ids) => text::not_fetching(lang, first_few(lang, &ranges(ids), 8)),
            Doubt::NoReassignments(why) => {
                text::reassignments_not_read(lang, absence_text(*why, lang))
            }
        }
    }
}
