//! The sentence of a finding.

use highwater_messages::{Lang, before as text};

use super::lists::{alternatives, ranges};
use super::releases;
use crate::cluster::effects::Stage;
use crate::cluster::groups::{Claim, Group};
use crate::cluster::possibilities::Condition;
use crate::cluster::{Analysis, Effect, Finding, TopicPartitions, Unknown};
use crate::event_kind::EventKind;

impl Analysis {
    pub(super) fn finding(&self, group: &Group, lang: Lang) -> Finding {
        let topics =
            group.partitions.chunk_by(|a, b| a.0 == b.0).map(|partitions| TopicPartitions {
                topic: self.model.topics[partitions[0].0].name.clone(),
                partitions: partitions.iter().map(|(_, number)| *number).collect(),
            });
        Finding {
            question: group.claim.question,
            text: self.finding_text(group, lang),
            events: group.kinds.iter().map(|kind| kind.canonical_name().to_owned()).collect(),
            effect: group.claim.effect,
            brokers: group.brokers.iter().copied().collect(),
            rack: group.claim.rack.as_deref().map(str::to_owned),
            topics: topics.collect(),
            depends_on: group.claim.condition.unknowns.iter().copied().collect(),
        }
    }

    pub(in crate::cluster) fn finding_text(&self, group: &Group, lang: Lang) -> String {
        let Claim { stage, effect, .. } = group.claim;
        let partitions = self.partition_list(&group.partitions, lang);
        let impact = impact(lang, effect, &partitions);
        let is_plan = self.change.as_ref().is_some_and(|change| !change.targets.is_empty());
        let sentence = match (self.event(lang, group), stage, effect) {
            (None, _, Effect::Unknown) => text::not_simulated(lang, partitions),
            (None, _, Effect::Rejected) => text::rejected(lang, partitions),
            (None, _, Effect::Reassigning) => text::now_reassigning(lang, partitions),
            (None, _, Effect::UnderReplicated) => text::now_under_replicated(lang, partitions),
            (None, _, Effect::Offline) => text::now_offline(lang, partitions),
            (None, _, Effect::LosesQuorum) => text::now_no_quorum(lang),
            (None, Stage::Current, Effect::StopsWrites) => text::now_rejecting(lang, partitions),
            (None, Stage::Current, _) => text::state_harmful(lang, impact),
            (None, Stage::Changing, _) => text::change_harmful(lang, impact),
            (None, Stage::Changed, _) => text::completion_harmful(lang, impact),
            (Some(event), Stage::Current, _) => {
                let (initial, rest) = event.split_at(event.ceil_char_boundary(1));
                format!("{}{rest} {impact}.", initial.to_uppercase())
            }
            (Some(event), Stage::Changing, _) if is_plan => {
                text::while_changing(lang, event, impact)
            }
            (Some(event), Stage::Changing, _) => text::right_after_change(lang, event, impact),
            (Some(event), Stage::Changed, _) => text::once_changed(lang, event, impact),
        };
        let sentence = match condition(lang, &group.claim.condition) {
            Some(condition) => text::conditional(lang, sentence.trim_end_matches('.'), condition),
            None => sentence,
        };
        let others: Vec<String> =
            group.kinds.iter().skip(1).map(|other| other.label(lang)).collect();
        if others.is_empty() {
            sentence
        } else {
            format!("{sentence} {}", text::likewise(lang, others.join(", ")))
        }
    }

    fn event(&self, lang: Lang, group: &Group) -> Option<String> {
        if group.claim.effect != Effect::LosesQuorum || group.claim.has_broker_ids {
            return event(lang, group);
        }
        let ids = alternatives(lang, &ranges(&Vec::from_iter(group.brokers.iter().copied())));
        Some(match self.quorum.voters.is_disjoint(&self.quorum.down) {
            true => text::on_controller_loss(lang, ids),
            false => text::on_next_controller_loss(lang, ids),
        })
    }
}

impl EventKind {
    /// Its name for people.
    #[must_use]
    pub fn label(self, lang: Lang) -> String {
        match self {
            EventKind::Restart => text::kind_shutdown(lang),
            EventKind::ProcessDies => text::kind_crash(lang),
            EventKind::PowerFails => text::kind_power_loss(lang),
            EventKind::LinkCut => text::kind_isolation(lang),
            EventKind::DiskEmpty => text::kind_disk_loss(lang),
            EventKind::Returns => text::kind_first_return(lang),
        }
    }
}

fn event(lang: Lang, group: &Group) -> Option<String> {
    let kind = group.kinds.first()?;
    if let Some(rack) = &group.claim.rack {
        return Some(text::on_rack_loss(lang, rack));
    }
    let ids = ranges(&Vec::from_iter(group.brokers.iter().copied()));
    let broker = match group.brokers.len() {
        0 => text::one_replica(lang),
        1..=3 => text::brokers(lang, alternatives(lang, &ids)),
        _ => text::one_of_brokers(lang, super::lists::first_few(lang, &ids, 8)),
    };
    Some(match kind {
        EventKind::Restart => text::on_shutdown(lang, broker),
        EventKind::ProcessDies => text::on_crash(lang, broker),
        EventKind::PowerFails => text::on_power_loss(lang, broker),
        EventKind::LinkCut => text::on_isolation(lang, broker),
        EventKind::DiskEmpty => text::on_disk_loss(lang, broker),
        EventKind::Returns => text::on_first_return(lang, broker),
    })
}

fn impact(lang: Lang, effect: Effect, partitions: &str) -> String {
    match effect {
        Effect::LosesAll => text::loses_all(lang, partitions),
        Effect::LosesNewest => text::loses_newest(lang, partitions),
        Effect::StaysOffline => text::leaves_leaderless(lang, partitions),
        Effect::Diverges => text::leaves_diverged(lang, partitions),
        Effect::LosesQuorum => text::loses_quorum(lang),
        Effect::StopsWrites => text::stops_writes(lang, partitions),
        Effect::StopsReads => text::stops_reads(lang, partitions),
        Effect::ShrinksIsr => text::shrinks_isr(lang, partitions),
        _ => text::has_unknown_impact(lang, partitions),
    }
}

fn condition(lang: Lang, condition: &Condition) -> Option<String> {
    let Condition {
        unknowns,
        versions,
        min_isr,
        unclean,
        lost_power,
        unclean_shutdown,
        stale_elr,
        lagging_voters,
        or_unclean,
    } = condition;
    let mut parts = Vec::new();
    match versions[..] {
        [] => {}
        _ if unknowns.contains(&Unknown::Version) && !releases::are_those_with_elr(versions) => {
            parts.push(text::if_version(lang, alternatives(lang, &releases::names(versions))));
        }
        _ if versions.iter().all(|it| it.has_elr()) => parts.push(text::if_elr(lang)),
        _ => parts.push(text::if_no_elr(lang)),
    }
    if !min_isr.is_empty() {
        let values: Vec<String> = min_isr.iter().map(u8::to_string).collect();
        parts.push(format!("min.insync.replicas={}", alternatives(lang, &values)));
    }
    parts.extend(unclean.iter().map(|value| format!("unclean.leader.election.enable={value}")));
    parts.extend(lost_power.contains(&true).then(|| text::if_lost_power(lang)));
    parts.extend(unclean_shutdown.iter().map(|is_unclean| match is_unclean {
        true => text::if_unclean_shutdown(lang),
        false => text::if_clean_shutdown(lang),
    }));
    parts.extend(stale_elr.contains(&true).then(|| text::if_stale_elr(lang)));
    parts.extend(unknowns.contains(&Unknown::Isr).then(|| text::if_last_in_sync(lang)));
    parts.extend(lagging_voters.then(|| text::if_voters_lag(lang)));
    let all = parts.into_iter().reduce(|first, second| text::and(lang, first, second));
    let all = all.or_else(|| (!unknowns.is_empty()).then(|| text::if_worst(lang)))?;
    Some(if *or_unclean {
        text::or(lang, all + ",", "unclean.leader.election.enable=true")
    } else {
        all
    })
}
