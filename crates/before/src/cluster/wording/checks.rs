//! The evidence of each check, or the command that would supply it.

use std::cmp::Reverse;

use highwater_kafka_text::paste::blocks::excerpt;
use highwater_kafka_text::paste::inventory::{Origin, Rate};
use highwater_phrase::{Lang, before, checks as text, copies, grouped};
use highwater_protocol::sorting::SharedSort;

use super::SERVER;
use super::lists::{about, first_few};
use crate::cluster::checks::{Asked, check_of};
use crate::cluster::model::contradictions::{Contradiction, Kind};
use crate::cluster::space::Fit;
use crate::cluster::{Analysis, Check, CheckName, CheckStatus, Question, Risk};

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
            CheckName::Logs => (
                text::logs(lang),
                match status {
                    CheckStatus::Passed | CheckStatus::Warning => vec![text::logs_are_quiet(lang)],
                    CheckStatus::NotChecked if self.model.has_server_log => {
                        vec![text::logs_not_understood(lang)]
                    }
                    CheckStatus::NotChecked => vec![text::no_logs(lang)],
                    CheckStatus::Failed => self.doubts_of(name, lang),
                },
            ),
        };
        let needs_rates =
            name == CheckName::CopyTime && copied.has_sizes && copied.lacks_write_rates;
        evidence.extend(needs_rates.then(|| copies::add_write_rates(lang)));
        let command = self.command_for(name).filter(|_| status == CheckStatus::NotChecked);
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
            CheckName::Quorum => (!self.uses_zookeeper() && self.replaced_voter().is_none())
                .then(|| tools.describe_quorum()),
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
            CheckName::Racks => {
                (!self.model.lists_racks).then(|| format!("kafka-broker-api-versions.sh {SERVER}"))
            }
            CheckName::Logs => {
                (!self.model.has_server_log).then(|| "tail -n 1000 logs/server.log".to_owned())
            }
        }
    }

    fn uses_zookeeper(&self) -> bool {
        self.simulator.versions.iter().all(|kafka| kafka.uses_zookeeper())
    }

    fn rack_evidence(&self, status: CheckStatus, lang: Lang) -> Vec<String> {
        match status {
            CheckStatus::Failed => self.failing_findings(CheckName::Racks, lang).collect(),
            CheckStatus::Warning => self.tolerated_findings(CheckName::Racks, lang).collect(),
            CheckStatus::Passed if self.asked == Asked::State => vec![text::racks_can_fail(lang)],
            CheckStatus::Passed => vec![text::racks_hold(lang)],
            CheckStatus::NotChecked if self.model.may_be_stale() => {
                vec![text::replicas_unknown(lang)]
            }
            CheckStatus::NotChecked if !self.model.racks().is_empty() => {
                Vec::from_iter(about(lang, &self.without_rack(), before::without_rack))
            }
            CheckStatus::NotChecked if self.model.lists_racks => vec![text::no_racks(lang)],
            CheckStatus::NotChecked => vec![text::racks_unknown(lang)],
        }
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

    fn failing_findings(&self, check: CheckName, lang: Lang) -> impl Iterator<Item = String> {
        self.failing_groups(check).take(1).map(move |group| self.finding_text(group, lang))
    }

    fn tolerated_findings(&self, check: CheckName, lang: Lang) -> impl Iterator<Item = String> {
        let mut groups = Vec::from_iter(self.tolerated_groups(check));
        groups.sort_shared_by_key(|group| Reverse(group.risk()));
        groups.into_iter().take(2).map(move |group| self.finding_text(group, lang))
    }

    fn input_evidence(&self, status: CheckStatus, lang: Lang) -> Vec<String> {
        let model = &self.model;
        let mut evidence = Vec::from_iter(
            model
                .gap
                .as_ref()
                .map(|(line, text)| self.at_line(*line, |line| before::gap(lang, line, text))),
        );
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
        evidence.extend(self.failing_findings(CheckName::Replicas, lang));
        evidence.extend(
            copied
                .invalid_directory
                .iter()
                .map(|(id, path)| copies::invalid_directory(lang, id, excerpt(path))),
        );
        if status == CheckStatus::Warning {
            evidence.extend(self.tolerated_findings(CheckName::Replicas, lang));
            evidence.extend(self.unhealthy_brokers(lang));
        }
        evidence.extend(about(
            lang,
            &Vec::from_iter(copied.cordoned.iter().copied()),
            copies::cordoned,
        ));
        evidence.extend(self.plan_warnings(lang));
        let has_outage = self.groups(Question::Now).any(|group| group.risk() > Risk::Safe);
        evidence.extend(match (status, self.asked) {
            (CheckStatus::Failed, _) => None,
            (CheckStatus::NotChecked, _) => Some(text::replicas_unknown(lang)),
            (_, Asked::State) => (!has_outage).then(|| text::partitions_hold(lang)),
            _ if let Some(id) = self.restarted_controller() => {
                Some(text::has_no_replicas(lang, id))
            }
            (_, Asked::Restart(id) | Asked::Replace(id)) => Some(text::not_needed(lang, id)),
            (_, Asked::Change) => Some(text::change_holds(lang)),
        });
        evidence
    }

    fn quorum_evidence(&self, status: CheckStatus, lang: Lang) -> Vec<String> {
        let (quorum, error) = (&self.quorum, self.model.quorum.error);
        let mut evidence = self.doubts_of(CheckName::Quorum, lang);
        evidence
            .extend(error.map(|line| self.at_line(line, |line| before::quorum_failed(lang, line))));
        if status == CheckStatus::Warning {
            evidence.extend(self.tolerated_findings(CheckName::Quorum, lang));
        }
        let only_voter = self
            .stopped_broker()
            .filter(|id| quorum.voters.iter().eq([id]) && self.model.brokers.contains_key(id));
        let weakness =
            only_voter.map(|id| before::only_voter(lang, id)).or_else(|| self.lagging_voters(lang));
        let is_single = status == CheckStatus::Warning && quorum.only_voter.is_some();
        let weakness = weakness.or_else(|| is_single.then(|| before::single_controller(lang)));
        let result = match status {
            CheckStatus::Failed => {
                self.failing_findings(CheckName::Quorum, lang).next().or_else(|| {
                    Some(match quorum.restart_risk(&self.model, self.restarted_controller()?) {
                        Risk::Safe => return None,
                        Risk::Unknown => text::quorum_not_observed(lang),
                        Risk::StopsWrites | Risk::LosesData => text::no_majority(lang),
                    })
                })
            }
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
