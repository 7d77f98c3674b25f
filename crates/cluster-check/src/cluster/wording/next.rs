//! The one thing that an operator should do about an answer.

use std::collections::BTreeSet;

use highwater_cluster_input::paste::inventory::{Rate, Throttle};
use highwater_cluster_input::paste::{Doubt, MIN_ISR, UNCLEAN};
use highwater_kafka_output::commands::shell_quote;
use highwater_messages::{Lang, before, checks as text};
use highwater_protocol::sorting::{InsertAll, SharedSort};

use super::lists::{first_few, ranges};
use crate::cluster::checks::Asked;
use crate::cluster::space::Fit;
use crate::cluster::{
    Analysis, BrokerState, Check, CheckName, CheckStatus, Effect, NextAction, Question,
    Recommendation, Section, Unknown,
};
use crate::ranking::Harm;

impl NextAction {
    fn say(text: String) -> NextAction {
        NextAction { text, command: None }
    }
}

impl Analysis {
    /// The checks are in the order of their harm.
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
        let improve = || repair().map(NextAction::say).or_else(recommended);
        let is_cause = |check: &&Check| !self.follows_from_other_check(check.name, check.status);
        let Some(check) = checks.iter().filter(is_cause).find(|check| !check.status.passes())
        else {
            return self.how_to_proceed(lang).or_else(improve);
        };
        // A finding can rest on an option that contradicts the input.
        let mut lines = self.model.contradictions.iter().flat_map(|it| it.lines);
        if let Some(line) = lines.find(|line| self.model.inventory.is_typed(*line)) {
            return Some(NextAction::say(text::next_option(lang, self.place(line, lang))));
        }
        let has_worse_warning = self.asked == Asked::State
            && checks[0].status.passes()
            && self.harm_of(checks[0].name, checks[0].status) > Harm::NotKnown;
        if let Some(action) = improve().filter(|_| has_worse_warning) {
            return Some(action);
        }
        let is_unknown = check.status == CheckStatus::NotKnown;
        let (text, command) = match check.name {
            CheckName::Input => self.correct_input(lang),
            CheckName::Logs | CheckName::Files
                if let Some(alert) =
                    self.alert_of(check.name).filter(|it| it.harm >= Harm::Outage) =>
            {
                (alert.advice.clone(), None)
            }
            CheckName::Logs | CheckName::Files => {
                (text::next_logs(lang), Some(self.tools().describe_topics()))
            }
            CheckName::Quorum if self.quorum.lacks_voters && self.model.quorum.error.is_none() => {
                (text::next_unknown_voters(lang), check.command.clone())
            }
            CheckName::Quorum if let Some(text) = self.wait_for_nodes(lang) => (text, None),
            CheckName::Quorum if !is_unknown => (text::next_voters(lang), None),
            CheckName::Quorum => (text::next_quorum(lang), check.command.clone()),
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
            CheckName::Replicas if is_unknown && self.stops_broker_in_reassignment() => {
                (text::next_await_reassignment(lang), None)
            }
            CheckName::Replicas
                if let Some(action) = recommended().filter(|_| self.is_worst_finding_in_sync()) =>
            {
                return Some(action);
            }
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
            CheckName::Replicas if self.model.partitions().next().is_none() => {
                self.correct_input(lang)
            }
            CheckName::Replicas => {
                return recommended().or_else(|| Some(NextAction::say(text::next_replicas(lang))));
            }
            CheckName::Racks => (self.correct_racks(lang), None),
            CheckName::DiskSpace if !is_unknown => (text::next_space(lang), None),
            CheckName::DiskSpace
                if self.copied.copies.without_size.is_empty()
                    && self.copied.relevant_spaces().all(|space| space.fit != Fit::Yes) =>
            {
                (text::next_free_space(lang), None)
            }
            CheckName::DiskSpace => (text::next_add_output(lang), check.command.clone()),
            CheckName::CopyTime | CheckName::Throttles if is_unknown => {
                (text::next_write_rate(lang), None)
            }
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

    /// The first recommendation. If partitions fail the check, it must concern one of their topics. Otherwise unclean election comes first.
    fn recommended(&self, recommendations: &[Recommendation], lang: Lang) -> Option<NextAction> {
        let failing = self.failing_groups(CheckName::Replicas).min_by_key(|group| group.priority());
        let partitions = failing.iter().flat_map(|group| &group.partitions);
        let topics: BTreeSet<&String> =
            partitions.map(|(topic, _)| &self.model.topics[*topic].name).insert_all();
        let mut helpful = recommendations.iter().filter(|advice| {
            topics.is_empty() || advice.topics.iter().any(|name| topics.contains(name))
        });
        let disables_unclean = |advice: &&Recommendation| {
            topics.is_empty()
                && advice.plan.is_none()
                && advice.commands.iter().any(|it| it.contains(UNCLEAN))
        };
        let advice = helpful.clone().find(disables_unclean).or_else(|| helpful.next())?;
        Some(match &advice.commands[..] {
            [command] if self.model.ids(|node| node.state == BrokerState::TakenDown).is_empty() => {
                NextAction { text: advice.text.clone(), command: Some(command.clone()) }
            }
            _ => {
                let change = advice.text.split_inclusive(". ").next()?;
                NextAction::say(text::next_recommended(lang, change.trim_end()))
            }
        })
    }

    /// Whether the partitions of the worst finding have all of their replicas in sync, so that waiting does not help them.
    fn is_worst_finding_in_sync(&self) -> bool {
        self.ranked_groups(CheckName::Replicas).first().is_some_and(|group| {
            group.partitions.iter().all(|&(topic, number)| {
                let partition = self.model.topics[topic].partition(number);
                partition.is_some_and(|it| it.leader.is_some() && it.isr.len() == it.replicas.len())
            }) && group.claim.is_certain
                && self.model.ids(|node| !node.is_running()).is_empty()
        })
    }

    fn correct_racks(&self, lang: Lang) -> String {
        let mut unplaced = self.without_rack();
        unplaced.extend(
            self.quorum
                .voters_without_rack(&self.model)
                .into_iter()
                .filter(|_| self.asked == Asked::State),
        );
        unplaced.sort_shared();
        unplaced.dedup();
        match self.ranked_groups(CheckName::Racks).first() {
            Some(group) if group.claim.effect == Effect::LosesQuorum => {
                text::next_controller_racks(lang)
            }
            Some(_) => self.wait_for_nodes(lang).unwrap_or_else(|| text::next_racks(lang)),
            None if unplaced.is_empty() => text::next_controller_ids(lang),
            None => {
                let example = unplaced.iter().take(3).map(|id| format!("{id}=RACK"));
                text::next_node_racks(lang, Vec::from_iter(example).join(","))
            }
        }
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

    fn how_to_proceed(&self, lang: Lang) -> Option<NextAction> {
        Some(NextAction::say(match self.asked {
            Asked::State => return None,
            Asked::Restart(id) if self.restarted_controller().is_some() => {
                text::next_restart_controller(lang, id)
            }
            Asked::Restart(id) if !self.model.brokers[&id].is_running() => {
                text::next_start(lang, id)
            }
            Asked::Restart(id) => text::next_restart(lang, id),
            Asked::Replace(id) => text::next_replace(lang, id),
            Asked::Change if self.change.as_ref()?.targets.is_empty() => {
                return self.set_minimum(lang);
            }
            Asked::Change if self.is_reassigning() && !self.tools().can_add_plan() => {
                text::next_await_reassignment(lang)
            }
            Asked::Change => return Some(self.start_plan(lang)),
        }))
    }

    /// The commands change exactly the topics that were checked.
    fn set_minimum(&self, lang: Lang) -> Option<NextAction> {
        let changed = self.change.as_ref()?.instances.first()?;
        let value = self.simulator.cases[changed.case].layout.setting?.min_isr?;
        let (tools, setting) = (self.tools(), format!("{MIN_ISR}={value}"));
        let commands = self.model.topics.iter().map(|topic| tools.alter(&topic.name, &setting));
        Some(NextAction {
            text: text::next_set(lang),
            command: Some(Vec::from_iter(commands).join("\n")),
        })
    }

    /// The command has the throttles that were checked. A pasted command can have a variable in place of a rate.
    fn start_plan(&self, lang: Lang) -> NextAction {
        const FILE: &str = "proposed-plan.json";
        let options = [
            (Throttle::Leader, "--throttle"),
            (Throttle::Directory, "--replica-alter-log-dirs-throttle"),
        ];
        let throttles = options.into_iter().filter_map(|(throttle, option)| {
            Some(match self.copied.copies.limits.chosen(throttle)? {
                Rate::BytesPerSecond(rate) => (option, rate.to_string()),
                Rate::Unknown => (option, "RATE".to_owned()),
            })
        });
        let file = self.plan_file.as_deref().map_or(FILE.to_owned(), shell_quote);
        let [command, _] =
            self.tools().reassign(&file, &Vec::from_iter(throttles), self.is_reassigning());
        let save = self.plan_file.is_none().then(|| text::next_save_plan(lang, FILE));
        let sentences = save.into_iter().chain([text::next_plan(lang), before::verify(lang)]);
        NextAction { text: Vec::from_iter(sentences).join(" "), command: Some(command) }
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
        let is_silent = |doubt: &Doubt| matches!(doubt, Doubt::NotFetching(_));
        if let Some(text) = self.wait_for_nodes(lang).filter(|_| model.doubts.iter().any(is_silent))
        {
            (text, None)
        } else if model.doubts.iter().any(|doubt| matches!(doubt, Doubt::Unread(_))) {
            (text::next_unread(lang), None)
        } else if model.doubts.iter().any(|doubt| matches!(doubt, Doubt::NotUnderstood { .. })) {
            if model.doubts.iter().any(Doubt::is_logged) {
                (text::next_logs(lang), Some(self.tools().describe_topics()))
            } else {
                (text::next_unknown_line(lang), None)
            }
        } else if model.doubts.iter().any(|doubt| matches!(doubt, Doubt::OldSnapshot(_))) {
            (text::next_snapshot_age(lang), Some(self.tools().snapshot()))
        } else if model.doubts.iter().eq([&Doubt::MayBeFiltered]) && model.contradictions.is_empty()
        {
            (text::next_all_topics(lang), Some(self.tools().describe_topics()))
        } else if model.release.is_from_snapshot {
            (text::next_snapshot(lang), None)
        } else {
            (text::next_describe(lang), Some(self.tools().describe_topics()))
        }
    }
}
