//! The heading, summary and next steps of each question.

use std::collections::BTreeSet;

use highwater_cluster_input::paste::Doubt;
use highwater_messages::{Lang, before as text, checks, copies};
use highwater_protocol::sorting::InsertAll;

use super::SERVER;
use super::lists::{about, ranges};
use crate::cluster::{
    Analysis, Broker, BrokerState, Check, CheckName, Effect, Question, Rack, Risk, RollingRestart,
    Section,
};
use crate::{Precaution, words};

/// A longer list of brokers is put in other words where that is possible.
const MAX_LISTED: usize = 12;

impl Section {
    pub(super) fn new(question: Question, title: String) -> Section {
        Section { question, title, notes: Vec::new(), actions: Vec::new() }
    }
}

impl Analysis {
    pub(super) fn sections(
        &self,
        checks: &[Check],
        brokers: &[Broker],
        racks: &[Rack],
        rolling: &RollingRestart,
        lang: Lang,
    ) -> Vec<Section> {
        let mut faults = Section::new(Question::Faults, text::title_faults(lang));
        if self.quorum.only_voter.is_some() {
            faults.notes.push(text::single_controller(lang));
        } else if !self
            .groups(Question::Restart)
            .chain(self.groups(Question::Now))
            .any(|group| group.claim.effect >= Effect::Unknown)
        {
            faults.notes.extend(self.if_none(
                Question::Faults,
                text::faults_lose_nothing(lang),
                lang,
            ));
        }
        faults.actions.extend(
            self.tolerance_by_elr().map(|(without, with)| text::tolerance(lang, without, with)),
        );
        let mut advice = Section::new(Question::Advice, text::advice(lang));
        advice.notes.extend((!self.has_recommendations()).then(|| text::no_advice(lang)));
        let all = [
            self.now_section(lang),
            self.restart_section(brokers, rolling, lang),
            faults,
            self.racks_section(racks, lang),
        ];
        let has_content = |section: &Section| {
            section.notes.len() + section.actions.len() + self.groups(section.question).count() > 0
        };
        all.into_iter()
            .chain(self.change_section(lang))
            .filter(has_content)
            .chain(self.copy_section(checks, lang))
            .chain([advice])
            .collect()
    }

    /// The section on copies repeats the evidence of two checks.
    fn copy_section(&self, checks: &[Check], lang: Lang) -> Option<Section> {
        let named = |name| checks.iter().find(|check| check.name == name);
        let (time, space) = named(CheckName::CopyTime).zip(named(CheckName::DiskSpace))?;
        let title = self
            .copied
            .copies
            .replaced()
            .map_or(copies::title(lang), |id| copies::title_replace(lang, id));
        let (notes, actions) =
            ([&time.evidence[..], &space.evidence].concat(), Vec::from_iter(time.command.clone()));
        Some(Section { question: Question::Copy, title, notes, actions })
    }

    /// The all-clear for a question without findings.
    fn if_none(&self, question: Question, sentence: String, lang: Lang) -> Option<String> {
        let sentence =
            if self.model.is_reliable() { sentence } else { text::nothing_in_part(lang) };
        self.groups(question).next().is_none().then_some(sentence)
    }

    pub(super) fn unhealthy_brokers(&self, lang: Lang) -> Option<String> {
        let with = |state| self.model.ids(|node| node.state == state);
        one_line([
            about(lang, &with(BrokerState::Down), text::down),
            about(lang, &with(BrokerState::TakenDown), text::taken_down),
            about(lang, &with(BrokerState::Lagging), text::lagging),
        ])
    }

    fn now_section(&self, lang: Lang) -> Section {
        // A reassignment is listed here, and is no fault.
        let title =
            if self.is_reassigning() { text::title_state(lang) } else { text::title_now(lang) };
        let mut section = Section::new(Question::Now, title);
        let states = [
            self.unhealthy_brokers(lang),
            about(lang, &self.model.unreachable(), text::unreachable),
            self.lagging_voters(lang),
            self.model
                .quorum
                .error
                .map(|line| self.at_line(line, |line| text::quorum_failed(lang, line))),
            self.if_none(Question::Now, text::all_in_sync(lang), lang),
        ];
        section.notes.extend(self.offline_directories(None, lang));
        let fullest = self.current_spaces.first().filter(|space| space.is_at_risk());
        section.notes.extend(fullest.map(|space| self.space_text(space, lang)));
        section.notes.extend(one_line(states));
        let with =
            |effect| self.groups(Question::Now).filter(move |group| group.claim.effect == effect);
        let needed: BTreeSet<u32> =
            with(Effect::Offline).flat_map(|group| &group.brokers).copied().insert_all();
        let (running, down): (Vec<u32>, Vec<u32>) =
            needed.into_iter().partition(|id| self.model.brokers[id].is_running());
        // A stopped broker may be the node with the last copy of the metadata.
        if !self.model.doubts.iter().any(|doubt| matches!(doubt, Doubt::QuorumConflict(_))) {
            section.actions.extend(about(lang, &down, text::start_first));
        }
        section.actions.extend(about(lang, &running, text::check_log_dirs));
        let is_certain = with(Effect::StaysOffline).map(|group| group.claim.is_certain).max();
        section.actions.extend(is_certain.map(|is_certain| match is_certain {
            true => text::needs_election(lang),
            false => text::may_need_election(lang),
        }));
        section
            .actions
            .extend(with(Effect::Reassigning).next().map(|_| text::wait_for_replicas(lang)));
        section
    }

    /// The voters that don't fetch or are behind.
    pub(super) fn lagging_voters(&self, lang: Lang) -> Option<String> {
        let state = &self.model.quorum;
        let list = |ids: &BTreeSet<u32>| Vec::from_iter(ids.iter().copied());
        let mut unreachable = list(&self.model.unreachable);
        unreachable.retain(|id| self.quorum.is_known && self.quorum.voters.contains(id));
        let mut stale = list(&state.stale_voters);
        stale.retain(|id| !state.replaced_voters.contains_key(id));
        one_line([
            self.replaced_voters(lang),
            about(lang, &stale, text::stale_voters),
            about(lang, &list(&state.lagging_voters), text::lagging_voters),
            about(lang, &unreachable, text::unreachable_voters),
            state.has_unnamed_lagging_voter.then(|| text::some_voter_lags(lang)),
        ])
    }

    fn racks_section(&self, racks: &[Rack], lang: Lang) -> Section {
        let mut section = Section::new(Question::Racks, text::title_racks(lang));
        if racks.is_empty() {
            section.notes.push(if self.model.lists_racks {
                checks::no_racks(lang)
            } else {
                text::no_racks(lang, format!("kafka-broker-api-versions.sh {SERVER}"))
            });
            return section;
        }
        let with = |risk, sentence: fn(Lang, String) -> String| {
            let names: Vec<&str> = racks
                .iter()
                .filter(|rack| rack.loss == risk)
                .map(|rack| rack.name.as_str())
                .collect();
            (!names.is_empty()).then(|| sentence(lang, names.join(", ")))
        };
        section.notes.extend(one_line([
            with(Risk::Safe, text::racks_safe),
            with(Risk::Unknown, text::not_known_safe),
            with(Risk::StopsWrites, text::racks_outage),
            with(Risk::LosesData, text::racks_loss),
            about(
                lang,
                &self.model.ids(|node| node.rack.is_none() && node.is_running()),
                text::without_rack,
            ),
        ]));
        section
    }

    fn change_section(&self, lang: Lang) -> Option<Section> {
        let change = self.change.as_ref()?;
        let mut section = Section::new(Question::Change, text::title_change(lang));
        section.notes.extend(self.plan_warnings(lang));
        if self.passes() {
            section.notes.extend(self.if_none(
                Question::Change,
                text::change_adds_nothing(lang),
                lang,
            ));
        }
        for ((precaution, min_isr), partitions) in &change.precautions {
            let result = match precaution {
                Precaution::CopiesFinished => text::crash_remains(lang),
                _ => text::protects(lang, self.partition_list(partitions, lang)),
            };
            section
                .actions
                .push(format!("{} {result}", words::precaution_with(lang, *min_isr, *precaution)));
        }
        Some(section)
    }

    pub(super) fn plan_warnings(&self, lang: Lang) -> Option<String> {
        let change = self.change.as_ref()?;
        one_line([
            about(lang, &change.down, text::plan_names_down),
            about(lang, &change.absent, text::plan_names_absent),
            change.allows_single_copy.then(|| highwater_messages::checks::single_copy(lang)),
        ])
    }

    fn restart_section(&self, brokers: &[Broker], rolling: &RollingRestart, lang: Lang) -> Section {
        let mut section = Section::new(Question::Restart, text::title_restart(lang));
        let with = |risks: &[Risk]| -> Vec<u32> {
            let running = brokers.iter().filter(|broker| broker.state < BrokerState::Down);
            running
                .filter(|broker| risks.contains(&broker.restart))
                .map(|broker| broker.id)
                .collect()
        };
        let safe = with(&[Risk::Safe]);
        let unknown = about(lang, &with(&[Risk::Unknown]), text::not_known_safe);
        let harmful =
            about(lang, &with(&[Risk::StopsWrites, Risk::LosesData]), text::not_restartable);
        if ranges(&safe).len() > MAX_LISTED && (harmful.is_some() || unknown.is_some()) {
            section.notes.extend(harmful.into_iter().chain(unknown));
            section.notes.push(text::others_restartable(lang, safe.len()));
        } else {
            section.notes.extend(one_line([
                about(lang, &safe, text::restartable),
                unknown,
                harmful,
            ]));
        }
        let (copying, mut missing): (Vec<u32>, Vec<u32>) =
            rolling.wait_for.iter().partition(|id| {
                let is_up =
                    self.model.brokers.get(id).is_some_and(|it| it.state == BrokerState::Up);
                is_up && !self.quorum.down.contains(id)
            });
        let replaced = Vec::from_iter(self.model.quorum.replaced_voters.keys().copied());
        missing.retain(|id| {
            !replaced.contains(id)
                || self.model.brokers.get(id).is_some_and(|node| node.state != BrokerState::Up)
        });
        section.actions.extend(match rolling.order[..] {
            [] => (!rolling.blocked.is_empty()).then(|| text::rolling_impossible(lang)),
            _ => one_line([
                about(lang, &missing, text::rolling_wait),
                about(lang, &replaced, text::rolling_replace_voters),
                (!copying.is_empty()).then(|| text::wait_for_replicas(lang)),
                self.order_by_rack(rolling, lang)
                    .or_else(|| about(lang, &rolling.order, text::rolling_order)),
                about(lang, &rolling.blocked, text::rolling_blocked),
            ]),
        });
        section
    }

    /// A long order of whole racks, by their names.
    fn order_by_rack(&self, rolling: &RollingRestart, lang: Lang) -> Option<String> {
        if ranges(&rolling.order).len() <= MAX_LISTED || !rolling.blocked.is_empty() {
            return None;
        }
        let racks: BTreeSet<&str> =
            rolling.order.iter().map(|id| Some(&**self.model.rack(*id)?)).collect::<Option<_>>()?;
        let controller = self.model.quorum.controller.filter(|id| rolling.order.contains(id));
        one_line([
            Some(text::rolling_by_rack(lang, Vec::from_iter(racks).join(", "))),
            controller.map(|id| text::controller_last(lang, id)),
        ])
    }
}

fn one_line<const N: usize>(sentences: [Option<String>; N]) -> Option<String> {
    sentences.into_iter().flatten().reduce(|line, next| format!("{line} {next}"))
}
