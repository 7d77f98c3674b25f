//! The evidence of each check, or the command that would supply it.

use highwater_cluster_input::paste::Doubt;
use highwater_cluster_input::paste::blocks::excerpt;
use highwater_cluster_input::paste::inventory::{Origin, Rate};
use highwater_messages::{Lang, before, checks as text, copies, grouped};

use super::SERVER;
use super::lists::{about, first_few};
use crate::cluster::checks::{Asked, check_of};
use crate::cluster::model::contradictions::{Contradiction, Kind};
use crate::cluster::space::Fit;
use crate::cluster::{Analysis, Check, CheckName, CheckStatus, Effect, Question, Risk};
use crate::objection::quoted;
use crate::ranking::Harm;

/// How many findings, contradictions or offline directories a check names.
const SHOWN: usize = 3;

impl CheckStatus {
    /// The status for people.
    #[must_use]
    pub fn label(self, lang: Lang) -> String {
        match self {
            CheckStatus::Passed => text::passed(lang),
            CheckStatus::NotChecked => text::not_checked(lang),
            CheckStatus::Warning => text::warning(lang),
            CheckStatus::NotKnown => text::not_known(lang),
            CheckStatus::Failed => text::failed(lang),
        }
    }
}

fn shortened(sentences: &mut dyn Iterator<Item = String>, lang: Lang) -> Vec<String> {
    let mut shown = Vec::from_iter(sentences.take(SHOWN));
    shown.extend(
        Some(sentences.count()).filter(|more| *more > 0).map(|more| text::more(lang, more)),
    );
    shown
}

impl Analysis {
    pub(super) fn check(&self, name: CheckName, status: CheckStatus, lang: Lang) -> Check {
        let copied = &self.copied.copies;
        let (title, mut evidence) = match name {
            CheckName::Input => (text::input(lang), self.input_evidence(status, lang)),
            CheckName::Replicas => (text::replicas(lang), self.replica_evidence(status, lang)),
            CheckName::Quorum => (text::quorum(lang), self.quorum_evidence(status, lang)),
            CheckName::DiskSpace => (text::disk_space(lang), self.disk_evidence(status, lang)),
            CheckName::Racks => (text::racks(lang), self.rack_evidence(status, lang)),
            CheckName::CopyTime => (text::copy_time(lang), self.copy_evidence(copied, lang)),
            CheckName::Throttles => (text::throttles(lang), self.throttle_evidence(status, lang)),
            CheckName::Logs => (text::logs(lang), self.log_evidence(status, lang)),
            CheckName::Files => {
                (text::files(lang), Vec::from_iter(self.alert_of(name).map(|it| it.text.clone())))
            }
        };
        let needs_rates =
            name == CheckName::CopyTime && copied.has_sizes && copied.lacks_write_rates;
        evidence.extend(needs_rates.then(|| copies::add_write_rates(lang)));
        let command = self.command_for(name).filter(|_| {
            matches!(status, CheckStatus::NotChecked | CheckStatus::NotKnown)
                && !self.follows_from_other_check(name, status)
        });
        Check { name, status, title, evidence, command }
    }

    pub(super) fn command_for(&self, name: CheckName) -> Option<String> {
        let (tools, copies) = (self.tools(), &self.copied.copies);
        let lacks_sizes = !copies.without_size.is_empty() || copies.has_unchecked_directory;
        let lacks_space =
            self.copied.relevant_spaces().next().is_none_or(|space| space.fit == Fit::Unknown);
        // A broker that has withheld a rate would do so again.
        let is_withheld =
            self.model.throttles.rates.values().any(|(rate, _)| *rate == Rate::Unknown);
        let describe_brokers = (!is_withheld).then(|| tools.describe_brokers());
        let is_rate_known =
            self.throttled_restarts().map(|(_, copies)| copies.limits.unknown().is_none()).min()
                == Some(true);
        match name {
            CheckName::Input | CheckName::Replicas => {
                (!self.model.is_whole()).then(|| tools.describe_topics())
            }
            CheckName::Quorum => (!self.uses_zookeeper()).then(|| tools.describe_quorum()),
            CheckName::DiskSpace if lacks_space => tools.snapshot_with_free_space(),
            CheckName::DiskSpace | CheckName::CopyTime if lacks_sizes => {
                Some(format!("kafka-log-dirs.sh {SERVER} --describe"))
            }
            CheckName::DiskSpace => None,
            CheckName::CopyTime if let Some((_, line)) = copies.limits.unknown() => {
                line.and(describe_brokers)
            }
            CheckName::Throttles if !is_rate_known => describe_brokers,
            CheckName::CopyTime if !copies.lacks_write_rates => None,
            CheckName::CopyTime | CheckName::Throttles => tools.two_snapshots(),
            CheckName::Files => None,
            CheckName::Racks => {
                let lacks_racks = self.model.racks().is_empty() || !self.without_rack().is_empty();
                (lacks_racks && !self.model.lists_racks)
                    .then(|| format!("kafka-broker-api-versions.sh {SERVER}"))
            }
            CheckName::Logs => (!self.model.has_server_log
                && !self.model.doubts.iter().any(Doubt::is_logged))
            .then(|| "tail -n 1000 logs/server.log".to_owned()),
        }
    }

    fn uses_zookeeper(&self) -> bool {
        self.simulator.versions.iter().all(|kafka| kafka.uses_zookeeper())
    }

    /// The worst message replaces the doubt about the first fault.
    fn log_evidence(&self, status: CheckStatus, lang: Lang) -> Vec<String> {
        let alert = self.alert_of(CheckName::Logs);
        let mut evidence = Vec::from_iter(alert.map(|alert| match alert.line {
            Some(line) => {
                text::with_places(lang, alert.text.trim_end_matches('.'), self.place(line, lang))
            }
            None => alert.text.clone(),
        }));
        let doubts = self.model.doubts.iter().filter(|doubt| doubt.is_logged());
        evidence.extend(doubts.map(|doubt| match doubt {
            Doubt::LoggedFault(_) if self.alerts.current.is_some() => text::fault_not_shown(lang),
            _ => self.doubt_text(doubt, lang),
        }));
        evidence.extend(match status {
            CheckStatus::Passed => Some(text::logs_are_quiet(lang)),
            CheckStatus::NotChecked if self.model.has_server_log => {
                Some(text::logs_not_understood(lang))
            }
            CheckStatus::NotChecked => Some(text::no_logs(lang)),
            CheckStatus::Warning | CheckStatus::NotKnown | CheckStatus::Failed => None,
        });
        evidence
    }

    fn rack_evidence(&self, status: CheckStatus, lang: Lang) -> Vec<String> {
        let mut evidence = self.findings(CheckName::Racks, lang);
        let without_rack = about(lang, &self.without_rack(), before::without_rack);
        evidence.extend(match status {
            _ if !evidence.is_empty() => vec![],
            CheckStatus::Passed if self.asked == Asked::State => vec![text::racks_can_fail(lang)],
            CheckStatus::Passed => vec![text::racks_hold(lang)],
            CheckStatus::NotChecked if self.model.lists_racks => vec![text::no_racks(lang)],
            CheckStatus::NotChecked => vec![text::racks_unknown(lang)],
            _ if self.is_description_doubted() => vec![text::replicas_unknown(lang)],
            _ if let Some(sentence) = without_rack => vec![sentence],
            _ => vec![text::controller_racks_unknown(lang), text::partitions_survive_racks(lang)],
        });
        evidence
    }

    pub(super) fn ephemeral_storage(&self, lang: Lang) -> Vec<String> {
        let nodes = self.ephemeral_nodes();
        let has_voter =
            self.quorum.is_known && nodes.iter().any(|id| self.quorum.voters.contains(id));
        about(lang, &nodes, text::ephemeral)
            .into_iter()
            .chain(has_voter.then(|| text::ephemeral_metadata(lang)))
            .collect()
    }

    fn disk_evidence(&self, status: CheckStatus, lang: Lang) -> Vec<String> {
        let (storage, space) =
            (self.ephemeral_storage(lang), self.space_evidence(&self.copied, lang));
        if status == CheckStatus::Failed {
            [space, storage].concat()
        } else {
            [storage, space].concat()
        }
    }

    /// The file and the line, the time of a snapshot, or an option.
    pub(super) fn place(&self, line: usize, lang: Lang) -> String {
        let (mut file, number) = self.model.paste.locate(line);
        let place = match self.model.inventory.origins.get(&line) {
            Some(Origin::Option(name)) => return (*name).to_owned(),
            Some(Origin::Snapshot(time)) => text::in_snapshot(lang, time),
            Some(Origin::Definition { file: name, line }) => {
                file = name;
                text::on_line(lang, line)
            }
            None => text::on_line(lang, number),
        };
        if file.is_empty() { place } else { format!("{file}, {place}") }
    }

    fn doubts_of(&self, check: CheckName, lang: Lang) -> Vec<String> {
        let doubts = self.model.doubts.iter().filter(|doubt| check_of(doubt) == check);
        doubts.map(|doubt| self.doubt_text(doubt, lang)).collect()
    }

    /// The worst finding of a check. A second one follows if it is about the present, or if the check only warns.
    fn findings(&self, check: CheckName, lang: Lang) -> Vec<String> {
        let (groups, only_warns) =
            (self.ranked_groups(check), self.failing_groups(check).next().is_none());
        let mut sentences =
            Vec::from_iter(groups.first().map(|group| self.finding_text(group, lang)));
        if let (Some(first), Some(offline)) = (sentences.first_mut(), self.only_in_sync(lang))
            && check == CheckName::Replicas
            && !groups[0].claim.condition.unknowns.is_empty()
        {
            *first = format!("{first} {offline}");
        }
        let second = groups.iter().skip(1).find(|group| only_warns || group.harm() >= Harm::Outage);
        sentences.extend(second.map(|group| self.finding_text(group, lang)));
        sentences
    }

    /// The partitions that have no other in-sync replica than the stopped broker.
    fn only_in_sync(&self, lang: Lang) -> Option<String> {
        let id = self.stopped_broker()?;
        let alone = self.model.partitions().filter(|(_, it)| it.leader.is_some() && it.isr == [id]);
        let alone = Vec::from_iter(alone.map(|(topic, partition)| (topic, partition.number)));
        (!alone.is_empty()).then(|| text::only_in_sync(lang, id, self.partition_list(&alone, lang)))
    }

    fn input_evidence(&self, status: CheckStatus, lang: Lang) -> Vec<String> {
        let model = &self.model;
        let mut evidence = Vec::from_iter(model.gap.as_ref().map(|(line, text)| {
            self.at_line(*line, |line| before::gap(lang, line, quoted(text, lang)))
        }));
        evidence.extend(self.doubts_of(CheckName::Input, lang));
        evidence.extend(shortened(
            &mut model.contradictions.iter().map(|found| self.contradiction(found, lang)),
            lang,
        ));
        evidence.extend(about(lang, &model.unreachable(), before::unreachable));
        let missing = self.missing(lang);
        evidence.extend(
            (!missing.is_empty()).then(|| before::missing(lang, first_few(lang, &missing, SHOWN))),
        );
        if status == CheckStatus::Passed {
            evidence.push(text::input_agrees(lang, grouped(model.partitions().count() as u64)));
        }
        evidence
    }

    fn contradiction(
        &self,
        Contradiction { kind, lines, partitions }: &Contradiction,
        lang: Lang,
    ) -> String {
        let ([first, second], list) =
            (lines.map(|line| self.place(line, lang)), self.partition_list(partitions, lang));
        let sentence = match kind {
            Kind::NotRunning(broker) => text::not_running(lang, broker),
            Kind::NotInLogDirs(broker) => text::not_in_log_dirs(lang, broker),
            Kind::TwoRacks(broker) => text::two_racks(lang, broker),
            Kind::OfflineReplica(broker) => {
                before::offline_in_isr(lang, list, broker).trim_end_matches('.').to_owned()
            }
            Kind::MissingLog(broker) => text::missing_log(lang, broker, list),
            Kind::SmallLog(broker) => text::small_log(lang, broker, list),
            Kind::LaggingLog(broker) => text::lagging_log(lang, broker, list),
            Kind::LeftIsr(broker) => text::left_isr(lang, broker, list),
            Kind::TwoQuorums => text::two_quorums(lang),
            Kind::TwoModes => text::two_modes(lang),
            Kind::TwoReleases => text::two_releases(lang),
        };
        text::with_places(
            lang,
            sentence,
            if first == second { first } else { format!("{first}; {second}") },
        )
    }

    fn replica_evidence(&self, status: CheckStatus, lang: Lang) -> Vec<String> {
        let copied = &self.copied.copies;
        let mut evidence = shortened(&mut self.offline_directories(copied.replaced(), lang), lang);
        evidence.extend(
            self.missing_sources(copied, lang).into_iter().filter(|_| copied.loses_last_copy()),
        );
        let groups = self.ranked_groups(CheckName::Replicas);
        let mut findings = self.findings(CheckName::Replicas, lang);
        // Findings that stop nothing follow the reasons for the status.
        let is_minor = groups.first().is_none_or(|group| group.harm() < Harm::NotKnown);
        let minor = if is_minor { std::mem::take(&mut findings) } else { Vec::new() };
        evidence.extend(findings);
        evidence.extend(
            copied
                .invalid_directory
                .iter()
                .map(|(id, path)| copies::invalid_directory(lang, id, excerpt(path))),
        );
        evidence.extend(about(
            lang,
            &Vec::from_iter(copied.cordoned.iter().copied()),
            copies::cordoned,
        ));
        evidence.extend(self.plan_warnings(lang));
        let unclean = self.unclean_topics();
        evidence.extend(
            (!unclean.is_empty()).then(|| text::unclean(lang, first_few(lang, &unclean, SHOWN))),
        );
        if self.stops_broker_in_reassignment() {
            let mut moving =
                self.groups(Question::Now).filter(|it| it.claim.effect == Effect::Reassigning);
            let list = moving.next().map(|group| self.partition_list(&group.partitions, lang));
            evidence.extend(list.map(|list| text::restart_while_reassigning(lang, list)));
        } else if status == CheckStatus::Warning {
            evidence.extend(minor.into_iter().chain(self.unhealthy_brokers(lang)));
        }
        let is_doubted = self.follows_from_other_check(CheckName::Replicas, status)
            || self.model.partitions().next().is_none();
        evidence.extend(is_doubted.then(|| text::replicas_unknown(lang)));
        evidence.extend(self.what_holds(status, lang));
        evidence
    }

    /// What the replicas are known to survive, if no finding counts against them.
    pub(super) fn what_holds(&self, status: CheckStatus, lang: Lang) -> Option<String> {
        let is_as_described = self.follows_from_other_check(CheckName::Replicas, status);
        let has_outage = self.groups(Question::Now).any(|group| group.risk() > Risk::Safe);
        let sentence = match self.asked {
            _ if !status.passes() && !is_as_described => return None,
            Asked::State if has_outage => return None,
            Asked::State => text::partitions_hold(lang),
            _ if let Some(id) = self.restarted_controller() => text::has_no_replicas(lang, id),
            Asked::Restart(id) | Asked::Replace(id) => text::not_needed(lang, id),
            Asked::Change => text::change_holds(lang),
        };
        Some(if is_as_described { text::as_described(lang, sentence) } else { sentence })
    }

    fn quorum_evidence(&self, status: CheckStatus, lang: Lang) -> Vec<String> {
        let (quorum, error) = (&self.quorum, self.model.quorum.error);
        let mut evidence = self.doubts_of(CheckName::Quorum, lang);
        evidence
            .extend(error.map(|line| self.at_line(line, |line| before::quorum_failed(lang, line))));
        let mut findings = self.findings(CheckName::Quorum, lang);
        if status.passes() {
            evidence.append(&mut findings);
        }
        let only_voter = self
            .stopped_broker()
            .filter(|id| quorum.voters.iter().eq([id]) && self.model.brokers.contains_key(id));
        let weakness =
            only_voter.map(|id| before::only_voter(lang, id)).or_else(|| self.lagging_voters(lang));
        let is_single = status == CheckStatus::Warning && quorum.only_voter.is_some();
        let weakness = weakness.or_else(|| is_single.then(|| before::single_controller(lang)));
        let result = match status {
            _ if !findings.is_empty() => Some(findings.remove(0)),
            CheckStatus::Failed => Some(text::no_majority(lang)),
            CheckStatus::NotKnown if !evidence.is_empty() => None,
            CheckStatus::NotKnown if quorum.lacks_voters => Some(text::voters_unknown(lang)),
            CheckStatus::NotKnown => Some(text::quorum_not_observed(lang)),
            _ if let Some(id) = self.replaced_voter() => Some(text::replaced_voter(lang, id)),
            CheckStatus::Warning if !self.is_quorum_observed() => {
                Some(text::quorum_not_observed(lang))
            }
            CheckStatus::Passed | CheckStatus::Warning => Some(text::voters_caught_up(
                lang,
                quorum.voters.difference(&quorum.down).count(),
                quorum.voters.len(),
            )),
            CheckStatus::NotChecked if self.uses_zookeeper() => Some(text::zookeeper(lang)),
            CheckStatus::NotChecked => Some(text::quorum_not_observed(lang)),
        };
        evidence.extend(
            result.into_iter().chain(weakness).reduce(|result, cause| format!("{result} {cause}")),
        );
        evidence
    }
}
