//! Why an input supports no all-clear.

use highwater_cluster_input::paste::Doubt;
use highwater_cluster_input::paste::blocks::Quote;
use highwater_cluster_input::snapshot::Absence;
use highwater_messages::{Lang, before as text, checks, grouped, my_app, snapshot};

use super::lists::{first_few, ranges};
use super::units::time;
use crate::cluster::Analysis;
use crate::objection::quoted;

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
        let quoting = |quote: &Quote, sentence: fn(Lang, usize, String) -> String| {
            self.at_line(quote.line, |line| sentence(lang, line, quoted(&quote.text, lang)))
        };
        let naming = |quote: &Quote, sentence: fn(Lang, usize) -> String| {
            self.at_line(quote.line, |line| sentence(lang, line))
        };
        match doubt {
            Doubt::HiddenPartitions(count) => text::hidden_partitions(lang, grouped(*count as u64)),
            Doubt::MayHideTopics(request, why) => {
                text::may_hide_topics(lang, request, absence_text(*why, lang))
            }
            Doubt::MissingListener(count) => text::missing_listener(lang, grouped(*count as u64)),
            Doubt::Undescribed(topics) => text::undescribed(lang, first_few(lang, topics, 3)),
            Doubt::Selection(quote) => quoting(quote, text::selection),
            Doubt::MayBeFiltered => checks::may_be_filtered(lang),
            Doubt::Unread(name) if name.is_empty() => {
                checks::unread(lang, my_app::pasted_text(lang))
            }
            Doubt::Unread(name) => checks::unread(lang, name),
            Doubt::OldSnapshot(Some(age)) => text::old_snapshot(lang, time((*age).into(), lang)),
            Doubt::OldSnapshot(None) => text::snapshot_from_future(lang),
            Doubt::NotReached(ids) => text::not_reached(lang, first_few(lang, &ranges(ids), 8)),
            Doubt::QuorumConflict(quote) => naming(quote, text::quorum_conflict),
            Doubt::LoggedFault(quote) => quoting(quote, text::logged_fault),
            Doubt::LoggedStart(quote) => naming(quote, text::logged_start),
            Doubt::LoggedLeaderChange(quote) => naming(quote, text::logged_leader_change),
            Doubt::LoggedIsr(quote) => naming(quote, text::logged_isr),
            Doubt::UnknownCommand(quote) => quoting(quote, text::unknown_command),
            Doubt::ChangeCommand(quote) => quoting(quote, checks::change_command),
            Doubt::StopNotShown(quote) => quoting(quote, text::stop_not_shown),
            Doubt::Plan(line) => self.at_line(*line, |line| text::misplaced_plan(lang, line)),
            Doubt::NotUnderstood { line, text, count } => {
                self.at_line(*line, |line| match count - 1 {
                    0 => text::not_understood(lang, line, quoted(text, lang)),
                    more => text::several_not_understood(
                        lang,
                        line,
                        quoted(text, lang),
                        grouped(more as u64),
                    ),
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
            Doubt::UnnamedLaggingVoter => text::lagging_voter_may_be_down(lang),
            Doubt::NoReassignments(why) => {
                text::reassignments_not_read(lang, absence_text(*why, lang))
            }
        }
    }
}
