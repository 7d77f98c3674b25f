//! The recommended changes, with their commands and plans.

use highwater_cluster_input::paste::{MIN_ISR, UNCLEAN};
use highwater_kafka_output::commands::alter_cluster;
use highwater_messages::{Lang, before as text};

use super::lists::first_few;
use crate::cluster::advice::{Readiness, TopicAdvice};
use crate::cluster::elr_minimum::MinimumAtRisk;
use crate::cluster::proposals::{Proposal, Reason};
use crate::cluster::{Analysis, Effect, PlanFile, Recommendation, Risk};
use crate::remedies::{Mishap, Remedy};
use crate::shape::Setting;

impl Recommendation {
    pub(super) fn for_cluster(sentences: &[String], commands: Vec<String>) -> Recommendation {
        Recommendation {
            text: sentences.join(" "),
            topics: Vec::new(),
            commands,
            plan: None,
            copy: None,
        }
    }
}

pub(super) fn minimum_with_elr(minimum: &MinimumAtRisk, lang: Lang) -> String {
    if minimum.is_assumed {
        text::controller_minimum_unknown(lang, minimum.with_elr)
    } else {
        text::minimum_falls(lang, minimum.with_elr)
    }
}

impl Analysis {
    pub(super) fn recommendations(&self, lang: Lang) -> Vec<Recommendation> {
        let mut plans = 0;
        let for_topics =
            self.proposals.iter().map(|proposal| self.recommendation(proposal, &mut plans, lang));
        self.voter_repairs(lang)
            .chain(self.cluster_minimum(lang))
            .chain(for_topics)
            .chain(self.higher_cluster_minimum(lang))
            .chain(self.more_controllers(lang))
            .collect()
    }

    /// The recommendation to raise the minimum that new topics inherit.
    fn higher_cluster_minimum(&self, lang: Lang) -> Option<Recommendation> {
        let minimum = self.low_cluster_minimum()?;
        let setting = format!("{MIN_ISR}={}", minimum.recommended);
        let mut sentences = vec![text::raise_cluster_minimum(lang, &setting, minimum.current)];
        sentences.extend((!minimum.is_ready).then(|| text::check_inheriting_topics(lang)));
        let commands = Vec::from_iter(minimum.is_ready.then(|| alter_cluster(&setting)));
        Some(Recommendation::for_cluster(&sentences, commands))
    }

    /// The recommendation to set the brokers' minimum for the whole cluster before ELR is enabled.
    fn cluster_minimum(&self, lang: Lang) -> Option<Recommendation> {
        let minimum = self.model.minimum_at_risk.as_ref()?;
        let setting = format!("{MIN_ISR}={}", minimum.value);
        let mut sentences =
            vec![text::set_cluster_minimum(lang, &setting), minimum_with_elr(minimum, lang)];
        sentences.extend((!minimum.is_uniform).then(|| text::check_broker_minimums(lang)));
        Some(Recommendation {
            text: sentences.join(" "),
            topics: minimum.topics.clone(),
            commands: Vec::from_iter(minimum.is_uniform.then(|| alter_cluster(&setting))),
            plan: None,
            copy: None,
        })
    }

    pub(super) fn is_reassigning(&self) -> bool {
        self.groups.iter().any(|group| group.claim.effect == Effect::Reassigning)
    }

    pub(super) fn has_recommendations(&self) -> bool {
        !self.advice.is_empty()
            || self.model.minimum_at_risk.is_some()
            || self.quorum.only_voter.is_some()
            || !self.model.quorum.replaced_voters.is_empty()
    }

    /// `plans` counts the plan files.
    fn recommendation(&self, proposal: &Proposal, plans: &mut usize, lang: Lang) -> Recommendation {
        let members = Vec::from_iter(proposal.members.iter().map(|index| &self.advice[*index]));
        let topics: Vec<String> =
            members.iter().map(|one| self.model.topics[one.topic].name.clone()).collect();
        let TopicAdvice { advice, readiness, .. } = members[0];
        let setting = match (readiness, advice.remedy) {
            (Readiness::After(setting), _) => Some(*setting),
            (Readiness::Ready, Remedy::Minimum(value)) => Some(Setting::min_isr(value)),
            (Readiness::Ready, Remedy::CleanElections) => Some(Setting::CLEAN_ELECTIONS),
            _ => None,
        };
        let setting = setting.map(|Setting { min_isr, disables_unclean }| {
            let min_isr = min_isr.map(|value| format!("{MIN_ISR}={value}"));
            let unclean = disables_unclean.then(|| format!("{UNCLEAN}=false"));
            Vec::from_iter(min_isr.into_iter().chain(unclean)).join(",")
        });
        let tools = self.tools();
        let alter = |topic: &String| Some(tools.alter(topic, setting.as_ref()?));
        let mut commands: Vec<String> = topics.iter().filter_map(alter).collect();
        let (mut plan, mut copy) = (None, None);
        let mut text =
            format!("{}: {}", first_few(lang, &topics, 3), Self::advice_text(proposal, lang));
        if let Some(checked) = &proposal.plan {
            let about_copy = self.plan_copy_text(checked, lang);
            copy = checked.estimate();
            if checked.fails() {
                return Recommendation {
                    text: format!("{text} {about_copy}"),
                    topics,
                    commands: Vec::new(),
                    plan,
                    copy,
                };
            }
            *plans += 1;
            let name = format!("plan-{plans}.json");
            let throttle = ("--throttle", self.model.load.recommended_throttle().to_string());
            commands.extend(tools.reassign(&name, &[throttle], self.is_reassigning()));
            text = format!("{text} {} {about_copy}", text::verify(lang));
            plan = Some(PlanFile { name, json: self.plan_json(&members) });
        }
        Recommendation { text, topics, commands, plan, copy }
    }

    fn plan_json(&self, members: &[&TopicAdvice]) -> String {
        let mut entries = Vec::new();
        for one in members {
            let topic = serde_json::json!(self.model.topics[one.topic].name);
            for (partition, replicas) in &one.targets {
                let replicas = serde_json::json!(replicas);
                entries.push(format!(
                    r#"  {{"topic":{topic},"partition":{partition},"replicas":{replicas}}}"#
                ));
            }
        }
        format!("{{\"version\":1,\"partitions\":[\n{}\n]}}\n", entries.join(",\n"))
    }

    fn advice_text(&Proposal { remedy, reason, readiness, .. }: &Proposal, lang: Lang) -> String {
        let action = match remedy {
            Remedy::Replicas(count) => text::set_replicas(lang, count),
            Remedy::Minimum(count) => text::set_min_isr(lang, count),
            Remedy::CleanElections => text::disable_unclean(lang),
            Remedy::SpreadOverRacks => text::spread(lang),
        };
        let reason = match reason {
            Reason::OneReplica => text::risk_one_replica(lang),
            Reason::TwoReplicas => text::risk_two_replicas(lang),
            Reason::UnknownMinimum => text::risk_default_min_isr(lang),
            Reason::Mishap(Mishap::OneDown) => text::risk_restart(lang),
            Reason::Mishap(Mishap::LastCopy) => text::risk_last_replica(lang),
            Reason::Mishap(Mishap::StaleLeader) => text::risk_stale_leader(lang),
            Reason::Mishap(Mishap::RackDown) => text::risk_rack(lang),
        };
        let next = match readiness {
            Readiness::Ready => return format!("{action}. {reason}"),

            Readiness::After(Setting { min_isr, disables_unclean }) => {
                let first = [
                    min_isr.map(|_| text::lower_first(lang)),
                    disables_unclean.then(|| text::clean_first(lang)),
                ];
                Vec::from_iter(first.into_iter().flatten()).join(" ")
            }
            Readiness::Incomplete | Readiness::Risky(Risk::Safe | Risk::Unknown) => {
                text::wait_incomplete(lang)
            }
            Readiness::Reassigning => text::wait_for_replicas(lang),
            Readiness::BrokerDown => text::wait_broker(lang),
            Readiness::TooFewBrokers => text::wait_more_brokers(lang),
            Readiness::UnknownMinimum => text::wait_minimum(lang),
            Readiness::AfterPlan => text::wait_plan(lang),
            Readiness::Risky(Risk::StopsWrites) => text::wait_outage(lang),
            Readiness::Risky(Risk::LosesData) => text::wait_loss(lang),
        };
        format!("{action}. {reason} {next}")
    }
}
