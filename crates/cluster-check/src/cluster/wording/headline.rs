//! The headline: the answer to the user's question, its main reason, and what was not checked.

use std::collections::BTreeSet;

use highwater_messages::{Lang, before as text, checks};

use super::{copies, lists, recommendations};
use crate::cluster::checks::{Asked, DAY};
use crate::cluster::copies::Task;
use crate::cluster::groups::Group;
use crate::cluster::versions::is_elr_preview;
use crate::cluster::{
    Analysis, Broker, BrokerState, Check, CheckName, CheckStatus, Question, Risk, Unknown,
};
use crate::ranking::Harm;

impl Analysis {
    /// The checks are in the order of their harm.
    pub(super) fn headline(&self, checks: &[Check], brokers: &[Broker], lang: Lang) -> Vec<String> {
        let worst = checks.iter().map(|check| check.status).max().unwrap_or(CheckStatus::Passed);
        let has_finding = |check: &&Check| self.harm_of(check.name, check.status) > Harm::NotKnown;
        let is_reason = |check: &&Check| {
            has_finding(check)
                || !check.status.passes()
                    && !self.follows_from_other_check(check.name, check.status)
        };
        let mut sentences = Vec::from_iter(match self.asked {
            Asked::State => {
                self.state_verdict(worst, checks.first().filter(has_finding).is_some(), lang)
            }
            _ => Some(self.verdict(worst, lang)),
        });
        sentences.extend(checks.iter().filter(is_reason).filter_map(|check| {
            let finding = check.evidence.first()?.clone();
            // A finding that the replacement causes would fail the check.
            let is_unrelated = matches!(self.asked, Asked::Replace(_))
                && (check.name, check.status) == (CheckName::Replicas, CheckStatus::Warning);
            Some(if is_unrelated { text::already(lang, finding) } else { finding })
        }));
        if is_elr_preview(&self.model.release, &self.simulator.versions) {
            sentences.push(text::elr_preview(lang));
            let minimum = self.model.minimum_at_risk.as_ref();
            sentences
                .extend(minimum.map(|minimum| recommendations::minimum_with_elr(minimum, lang)));
        }
        let mut others =
            Vec::from_iter(lists::about(lang, &self.model.unreachable(), text::unreachable));
        if worst == CheckStatus::NotKnown && !checks.iter().any(|check| has_finding(&check)) {
            let replicas = checks.iter().find(|check| check.name == CheckName::Replicas);
            others.extend(replicas.and_then(|check| self.what_holds(check.status, lang)));
        }
        let is_said = sentences.first() == Some(&text::state_safe(lang));
        others.extend(
            (!is_said && self.restarted_controller().is_none()).then(|| text::for_acks_all(lang)),
        );
        match self.asked {
            Asked::State => others.extend(self.state_summary(worst, brokers, lang)),
            Asked::Change if worst.passes() => {
                others.extend(self.plan_warnings(lang));
                let current = self.groups.iter().filter(|group| {
                    ![Question::Change, Question::Now].contains(&group.claim.question)
                        && group.risk() > Risk::Safe
                });
                let current = current.min_by_key(|group| group.priority());
                others.extend(
                    current.map(|group| text::already(lang, self.finding_text(group, lang))),
                );
            }
            Asked::Change | Asked::Restart(_) | Asked::Replace(_) => {}
        }
        if worst.passes() {
            others.extend(self.remarks(checks, lang));
            others.extend(self.unchecked(checks, lang));
        }
        let unknowns = match self.asked {
            Asked::State if worst < CheckStatus::Warning => self.unknowns(),
            Asked::State => self.unknowns_of(self.groups.iter()),
            _ => self.unknowns_of(checks.iter().flat_map(|check| self.failing_groups(check.name))),
        };
        others.extend(self.relevant_unknowns(unknowns, lang));
        others.retain(|sentence| !sentences.iter().any(|said| said.contains(sentence)));
        [sentences, others].concat()
    }

    /// The index of the finding that the worst check begins with.
    pub(super) fn main_finding(&self, checks: &[Check]) -> Option<usize> {
        let main: &Group = self.ranked_groups(checks.first()?.name).first()?;
        self.groups
            .iter()
            .position(|group| std::ptr::eq(group, main) && group.harm() > Harm::NotKnown)
    }

    fn verdict(&self, worst: CheckStatus, lang: Lang) -> String {
        let [yes, unknown, no] = match self.asked {
            Asked::Restart(id) if self.restarted_controller().is_some() => [
                text::can_restart_controller(lang, id),
                text::controller_restart_unknown(lang, id),
                text::do_not_restart_controller(lang, id),
            ],
            Asked::Restart(id) => [
                match self.model.brokers[&id].is_running() {
                    true => text::can_restart(lang, id),
                    false => text::can_start(lang, id),
                },
                text::restart_unknown(lang, id),
                text::do_not_restart(lang, id),
            ],
            Asked::Replace(id) => [
                checks::can_replace(lang, id),
                checks::replace_unknown(lang, id),
                checks::do_not_replace(lang, id),
            ],
            Asked::Change | Asked::State => [
                text::change_adds_nothing(lang),
                checks::change_unknown(lang),
                checks::do_not_change(lang),
            ],
        };
        match worst {
            CheckStatus::Failed => no,
            CheckStatus::NotKnown => unknown,
            CheckStatus::Passed | CheckStatus::NotChecked | CheckStatus::Warning => yes,
        }
    }

    /// Without a question the worst finding is the verdict, unless the user asks what a shutdown does.
    fn state_verdict(&self, worst: CheckStatus, has_finding: bool, lang: Lang) -> Option<String> {
        let mut stopped = self.model.ids(|node| node.state == BrokerState::TakenDown);
        let is_survived = !self.is_description_doubted()
            && self.groups(Question::Now).all(|group| group.risk() == Risk::Safe);
        stopped.retain(|_| is_survived);
        let survived = match worst {
            CheckStatus::Failed => text::shutdown_leaves_risk,
            _ => text::shutdown_survived,
        };
        lists::about(lang, &stopped, survived).or_else(|| match worst {
            _ if has_finding => None,
            CheckStatus::NotKnown => Some(text::state_unknown(lang)),
            _ if self.quorum.only_voter.is_some() => Some(text::brokers_can_fail(lang)),
            _ => Some(text::state_safe(lang)),
        })
    }

    fn unchecked(&self, checks: &[Check], lang: Lang) -> Option<String> {
        let copies = &self.copied.copies;
        let name = |check: &Check| match check.name {
            CheckName::CopyTime if copies.has_sizes && copies.lacks_write_rates => {
                checks::time_under_load(lang)
            }
            _ => check.title.to_lowercase(),
        };
        let mut names =
            Vec::from_iter(self.restarted_controller().is_none().then(|| checks::producers(lang)));
        names.extend(
            checks.iter().filter(|check| check.status == CheckStatus::NotChecked).map(name),
        );
        (!names.is_empty()).then(|| checks::unchecked(lang, names.join(", ")))
    }

    /// What an operator has to know although no check fails: ephemeral storage, the time of a copy, a throttle, and a disk that fills.
    fn remarks(&self, checks: &[Check], lang: Lang) -> Vec<String> {
        let (copied, mut sentences) = (&self.copied.copies, self.ephemeral_storage(lang));
        if checks.iter().any(|check| check.name == CheckName::CopyTime) {
            sentences.extend((copied.task == Task::Running).then(|| checks::catching_up(lang)));
            sentences.extend(copies::duration(copied, lang));
            sentences.extend(self.set_throttle(copied, lang));
        } else if self.throttled_restarts().next().is_some() {
            let throttles = checks.iter().filter(|check| check.name == CheckName::Throttles);
            sentences.extend(throttles.filter_map(|check| check.evidence.first().cloned()));
        }
        let relieved = self.current_spaces.first().filter(|space| space.is_at_risk());
        sentences
            .extend(relieved.map(|space| checks::relieved(lang, self.space_text(space, lang))));
        sentences.extend(self.first_to_fill(&self.copied, DAY, lang));
        sentences
    }

    fn state_summary(&self, worst: CheckStatus, brokers: &[Broker], lang: Lang) -> Vec<String> {
        let is_harmful = |broker: &&Broker| {
            broker.state < BrokerState::Down && broker.restart >= Risk::StopsWrites
        };
        let harmful = brokers.iter().filter(is_harmful).count();
        let first = self.ranked_groups(CheckName::Replicas).first().copied();
        let names_some = first.is_some_and(|group| {
            group.claim.question == Question::Restart && group.brokers.len() < harmful
        });
        let mut sentences =
            Vec::from_iter(names_some.then(|| text::not_restartable_count(lang, harmful)));
        let is_single = self.quorum.only_voter.is_some();
        sentences.extend(is_single.then(|| text::single_controller(lang)));
        sentences.extend(self.replaced_voters(lang));
        let is_safe = worst.passes() && self.groups.iter().all(|group| group.risk() == Risk::Safe);
        sentences.extend(
            (is_safe && !is_single && self.has_recommendations()).then(|| text::has_advice(lang)),
        );
        sentences
    }

    fn relevant_unknowns(&self, mut unknowns: BTreeSet<Unknown>, lang: Lang) -> Vec<String> {
        let mut sentences = Vec::new();
        if unknowns.contains(&Unknown::MinIsr) || unknowns.contains(&Unknown::Unclean) {
            sentences.extend(self.model.differing.iter().map(|(setting, ids)| {
                let ids = lists::ranges(&Vec::from_iter(ids.iter().copied()));
                match ids.is_empty() {
                    true => text::default_differs(lang, setting),
                    false => text::broker_differs(lang, lists::first_few(lang, &ids, 8), setting),
                }
            }));
        }
        // The checks of the input and the quorum have named these.
        unknowns.retain(|unknown| ![Unknown::Partitions, Unknown::Quorum].contains(unknown));
        if !unknowns.is_empty() {
            let names: Vec<String> = unknowns
                .into_iter()
                .map(|unknown| self.open_question(unknown, lang).text)
                .collect();
            sentences.push(text::unknown_and_relevant(lang, names.join(", ")));
        }
        sentences
    }
}
