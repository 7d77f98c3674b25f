//! The headline: the answer to the user's question, its main reason, and what was not checked.

use std::collections::BTreeSet;

use highwater_phrase::{Lang, before as text, checks};

use super::{copies, lists, recommendations};
use crate::cluster::checks::{Asked, DAY};
use crate::cluster::copies::Task;
use crate::cluster::groups::Group;
use crate::cluster::versions::is_elr_preview;
use crate::cluster::{
    Analysis, Broker, BrokerState, Check, CheckName, CheckStatus, Question, Risk, Unknown,
};

impl Analysis {
    pub(super) fn headline(&self, checks: &[Check], brokers: &[Broker], lang: Lang) -> Vec<String> {
        let with = |status| checks.iter().filter(move |check| check.status == status);
        let passes = with(CheckStatus::Failed).next().is_none();
        let mut sentences = Vec::from_iter(self.verdict(passes, lang));
        if is_elr_preview(&self.model.release, &self.simulator.versions) {
            sentences.push(text::elr_preview(lang));
            sentences.extend(
                self.model
                    .minimum_at_risk
                    .as_ref()
                    .map(|minimum| recommendations::minimum_with_elr(minimum, lang)),
            );
        }
        sentences.extend((!self.model.is_whole()).then(|| text::incomplete(lang)));
        sentences
            .extend(with(CheckStatus::Failed).filter_map(|check| check.evidence.first().cloned()));

        let unreachable = lists::about(lang, &self.model.unreachable(), text::unreachable);
        sentences.extend(unreachable.filter(|sentence| !sentences.contains(sentence)));

        let current = self
            .groups
            .iter()
            .filter(|group| group.claim.question != Question::Change && group.risk() > Risk::Safe);
        let worst =
            current.min_by_key(|group| (group.claim.question == Question::Racks, group.priority()));
        let mut unknowns = self.unknowns_of(self.all_failing_groups());
        match self.asked {
            Asked::State => {
                let summary = self.state_summary(worst, passes, brokers, lang);
                let new = Vec::from_iter(
                    summary
                        .into_iter()
                        .filter(|sentence| !sentences.iter().any(|said| said.contains(sentence))),
                );
                sentences.extend(new);
                unknowns = if worst.is_some() || !passes {
                    self.unknowns_of(self.groups.iter())
                } else {
                    self.unknowns()
                };
            }
            _ if !passes => {}
            Asked::Restart(_) => {}
            Asked::Replace(_) => {
                let untouched = self
                    .tolerated_groups(CheckName::Replicas)
                    .find(|group| group.risk() > Risk::Safe);
                sentences.extend(
                    untouched.map(|group| text::already(lang, self.finding_text(group, lang))),
                );
            }
            Asked::Change => {
                sentences.extend(self.plan_warnings(lang));
                sentences
                    .extend(worst.map(|group| text::already(lang, self.finding_text(group, lang))));
            }
        }
        if passes {
            sentences.extend(self.remarks(checks, lang));
            let unchecked =
                Vec::from_iter(with(CheckStatus::NotChecked).map(|check| match check.name {
                    CheckName::CopyTime
                        if self.copied.copies.has_sizes && self.copied.copies.lacks_write_rates =>
                    {
                        checks::time_under_load(lang)
                    }
                    _ => check.title.to_lowercase(),
                }));
            sentences.extend(
                (!unchecked.is_empty()).then(|| checks::unchecked(lang, unchecked.join(", "))),
            );
            sentences.extend(self.other_topics(lang).filter(|_| self.stopped_broker().is_some()));
        }
        sentences.extend(self.relevant_unknowns(unknowns, lang));
        sentences
    }

    fn all_failing_groups(&self) -> impl Iterator<Item = &Group> {
        [CheckName::Replicas, CheckName::Racks, CheckName::Quorum]
            .into_iter()
            .flat_map(|check| self.failing_groups(check))
    }

    fn verdict(&self, passes: bool, lang: Lang) -> Option<String> {
        let copies = &self.copied.copies;
        let mut findings = self.all_failing_groups();
        let is_asked =
            |group: &Group| self.stopped_broker().is_none_or(|id| group.brokers.contains(&id));
        let is_harmful = findings.any(|group| group.risk() >= Risk::StopsWrites && is_asked(group))
            || copies.loses_last_copy()
            || copies.task != Task::Running
                && self
                    .copied
                    .estimate()
                    .is_some_and(|copy| [copy.finishes, copy.fits].contains(&Some(false)));
        Some(match self.asked {
            Asked::State => return None,
            Asked::Restart(id) if self.restarted_controller().is_some() => match self
                .quorum
                .restart_risk(&self.model, id)
            {
                _ if passes => text::can_restart_controller(lang, id),
                Risk::Safe | Risk::Unknown => text::controller_restart_unknown(lang, id),
                Risk::StopsWrites | Risk::LosesData => text::do_not_restart_controller(lang, id),
            },
            Asked::Restart(id) if passes && !self.model.brokers[&id].is_running() => {
                text::can_start(lang, id)
            }
            Asked::Restart(id) if passes => text::can_restart(lang, id),
            Asked::Restart(id) if is_harmful => text::do_not_restart(lang, id),
            Asked::Restart(id) => text::restart_unknown(lang, id),
            Asked::Replace(id) if passes => checks::can_replace(lang, id),
            Asked::Replace(id) if is_harmful => checks::do_not_replace(lang, id),
            Asked::Replace(id) => checks::replace_unknown(lang, id),
            Asked::Change if passes => text::change_adds_nothing(lang),
            Asked::Change if is_harmful => checks::do_not_change(lang),
            Asked::Change => checks::change_unknown(lang),
        })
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

    fn state_summary(
        &self,
        worst: Option<&Group>,
        passes: bool,
        brokers: &[Broker],
        lang: Lang,
    ) -> Vec<String> {
        let is_single = self.quorum.only_voter.is_some();
        let mut sentences = Vec::from_iter(match worst {
            Some(group) => Some(self.finding_text(group, lang)),
            None if !self.model.is_whole() => Some(text::nothing_in_part(lang)),
            None if !passes => None,
            None if is_single => Some(text::brokers_can_fail(lang)),
            None => Some(text::state_safe(lang)),
        });
        let harmful = brokers
            .iter()
            .filter(|broker| {
                broker.state < BrokerState::Down && broker.restart >= Risk::StopsWrites
            })
            .count();
        if worst.is_some_and(|group| {
            group.claim.question == Question::Restart && group.brokers.len() < harmful
        }) {
            sentences.push(text::not_restartable_count(lang, harmful));
        }

        sentences.extend(is_single.then(|| text::single_controller(lang)));
        sentences.extend(self.replaced_voters(lang));
        sentences.extend(
            (worst.is_none() && passes && !is_single && self.has_recommendations())
                .then(|| text::has_advice(lang)),
        );
        sentences
    }

    fn relevant_unknowns(&self, mut unknowns: BTreeSet<Unknown>, lang: Lang) -> Vec<String> {
        let (quorum_error, mut sentences) = (self.model.quorum.error, Vec::new());
        if unknowns.remove(&Unknown::Quorum) && quorum_error.is_none() && !self.quorum.is_known {
            sentences.push(text::quorum_assumed(lang));
        }
        if unknowns.contains(&Unknown::MinIsr) || unknowns.contains(&Unknown::Unclean) {
            sentences.extend(self.model.differing.iter().map(|(setting, ids)| {
                let ids = lists::ranges(&Vec::from_iter(ids.iter().copied()));
                match ids.is_empty() {
                    true => text::default_differs(lang, setting),
                    false => text::broker_differs(lang, lists::first_few(lang, &ids, 8), setting),
                }
            }));
        }
        unknowns.remove(&Unknown::Partitions);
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
