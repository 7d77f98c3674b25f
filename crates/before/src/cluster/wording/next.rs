//! The one thing that an operator should do about an answer.

use std::collections::BTreeSet;

use highwater_kafka_text::paste::Doubt;
use highwater_phrase::{Lang, checks as text};
use highwater_protocol::sorting::{InsertAll, SharedSort};

use super::lists::{first_few, ranges};
use crate::cluster::checks::Asked;
use crate::cluster::{
    Analysis, BrokerState, Check, CheckName, CheckStatus, NextAction, Question, Recommendation,
    Section, Unknown,
};

impl Analysis {
    pub(super) fn next_action(
        &self,
        checks: &[Check],
        sections: &[Section],
        recommendations: &[Recommendation],
        lang: Lang,
    ) -> Option<NextAction> {
        let action_of = |question| {
            sections.iter().find(|section| section.question == question)?.actions.first().cloned()
        };
        let repair = || action_of(Question::Now).or_else(|| self.wait_for_nodes(lang));
        let recommended = || self.recommended(recommendations, lang);
        let Some(failed) = checks.iter().find(|check| check.status == CheckStatus::Failed) else {
            let text = self.how_to_proceed(lang).or_else(repair).or_else(recommended)?;
            return Some(NextAction { text, command: None });
        };
        let (text, command) = match failed.name {
            CheckName::Input => self.correct_input(lang),
            CheckName::Logs => (text::next_logs(lang), Some(self.tools().describe_topics())),
            CheckName::Quorum if let Some(text) = self.wait_for_nodes(lang) => (text, None),
            CheckName::Quorum if self.is_quorum_observed() || self.quorum.only_voter.is_some() => {
                (text::next_voters(lang), None)
            }
            CheckName::Quorum => (text::next_quorum(lang), self.command_for(CheckName::Quorum)),
            CheckName::Replicas if self.model.failed_directories().next().is_some() => {
                (text::next_directory(lang), None)
            }
            CheckName::Replicas if let Some(id) = self.unknown_target() => {
                (text::next_unknown_broker(lang, id), None)
            }
            CheckName::Replicas if self.asked == Asked::Change => (
                action_of(Question::Change)
                    .or_else(repair)
                    .unwrap_or_else(|| text::next_change(lang)),
                None,
            ),
            CheckName::Replicas if let Some(text) = repair() => (text, None),
            CheckName::Replicas if let Some(unknown) = self.deciding_unknown() => {
                let question = self.open_question(unknown, lang);
                let text = if unknown == Unknown::MinIsr {
                    text::next_minimum(lang)
                } else {
                    text::next_unknown(lang, question.text)
                };
                (text, Some(question.command))
            }
            CheckName::Replicas => {
                (recommended().unwrap_or_else(|| text::next_replicas(lang)), None)
            }
            CheckName::Racks => (text::next_racks(lang), None),
            CheckName::DiskSpace => (text::next_space(lang), None),
            CheckName::CopyTime => (
                self.wait_for_nodes(lang)
                    .filter(|_| !self.copied.copies.down.is_empty())
                    .unwrap_or_else(|| text::next_copy(lang)),
                None,
            ),
            CheckName::Throttles => (text::next_throttle(lang), None),
        };
        Some(NextAction { text, command })
    }

    /// The first recommendation. If partitions fail the check, it must concern one of their topics.
    fn recommended(&self, recommendations: &[Recommendation], lang: Lang) -> Option<String> {
        let failing = self.failing_groups(CheckName::Replicas).next();
        let partitions = failing.iter().flat_map(|group| &group.partitions);
        let topics: BTreeSet<&String> =
            partitions.map(|(topic, _)| &self.model.topics[*topic].name).insert_all();
        let helps = |advice: &&Recommendation| {
            topics.is_empty() || advice.topics.iter().any(|name| topics.contains(name))
        };
        let change = recommendations.iter().find(helps)?.text.split_inclusive(". ").next()?;
        Some(text::next_recommended(lang, change.trim_end()))
    }

    /// Something that the input does not say, if the replicas fail their check only in some possibilities.
    fn deciding_unknown(&self) -> Option<Unknown> {
        let groups = Vec::from_iter(self.failing_groups(CheckName::Replicas));
        if groups.iter().any(|group| group.claim.is_certain) {
            return None;
        }
        groups.iter().find_map(|group| group.claim.condition.unknowns.iter().next().copied())
    }

    /// A broker of the plan that does not run and has no replicas, so that its id may be mistyped.
    fn unknown_target(&self) -> Option<u32> {
        self.change.as_ref()?.down.iter().copied().find(|id| {
            !self.model.brokers.contains_key(id)
                && !self.model.quorum.observers.contains(id)
                && !self.model.quorum.is_silent(*id)
        })
    }

    fn how_to_proceed(&self, lang: Lang) -> Option<String> {
        Some(match self.asked {
            Asked::State => return None,
            Asked::Restart(id) if self.restarted_controller().is_some() => {
                text::next_restart_controller(lang, id)
            }
            Asked::Restart(id) if !self.model.brokers[&id].is_running() => {
                text::next_start(lang, id)
            }
            Asked::Restart(id) => text::next_restart(lang, id),
            Asked::Replace(id) => text::next_replace(lang, id),
            Asked::Change if self.change.as_ref()?.targets.is_empty() => text::next_set(lang),
            Asked::Change => text::next_plan(lang),
        })
    }

    /// Names the brokers and the voters that are down or behind.
    fn wait_for_nodes(&self, lang: Lang) -> Option<String> {
        let mut nodes = self.model.ids(|node| node.state != BrokerState::Up);
        nodes.extend(
            self.quorum.down.iter().chain(self.change.iter().flat_map(|change| &change.down)),
        );
        nodes.sort_shared();
        nodes.dedup();
        (!nodes.is_empty()).then(|| text::next_wait(lang, first_few(lang, &ranges(&nodes), 8)))
    }

    fn correct_input(&self, lang: Lang) -> (String, Option<String>) {
        let model = &self.model;
        let mut lines = model.contradictions.iter().flat_map(|contradiction| contradiction.lines);
        let is_silent = |doubt: &Doubt| matches!(doubt, Doubt::NotFetching(_));
        if let Some(line) = lines.find(|line| model.inventory.is_typed(*line)) {
            (text::next_option(lang, self.place(line, lang)), None)
        } else if let Some(text) =
            self.wait_for_nodes(lang).filter(|_| model.doubts.iter().any(is_silent))
        {
            (text, None)
        } else if model.doubts.iter().any(|doubt| matches!(doubt, Doubt::NotUnderstood { .. })) {
            if model.doubts.iter().any(Doubt::is_logged) {
                (text::next_logs(lang), Some(self.tools().describe_topics()))
            } else {
                (text::next_unknown_line(lang), None)
            }
        } else if model.release.is_from_snapshot {
            (text::next_snapshot(lang), None)
        } else {
            (text::next_describe(lang), Some(self.tools().describe_topics()))
        }
    }
}
