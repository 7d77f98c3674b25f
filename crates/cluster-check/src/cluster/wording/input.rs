//! What was read, skipped, missing and assumed.

use std::collections::BTreeSet;

use highwater_cluster_input::paste::blocks::log::{Ages, Zone};
use highwater_cluster_input::paste::{Doubt, Features, SkipReason};
use highwater_cluster_input::snapshot::ELR_FEATURE;
use highwater_messages::{Lang, before as text, grouped};
use highwater_protocol::sorting::InsertAll;

use super::lists::{about, first_few, ranges};
use crate::cluster::model::Coverage;
use crate::cluster::{Analysis, InputSummary};
use crate::event_kind::EventKind;
use crate::objection::quoted;

fn in_file(name: &str, text: String) -> String {
    if name.is_empty() { text } else { format!("{name}: {text}") }
}

/// As `UTC-08:00`.
fn known_zone(zone: &Zone) -> Option<String> {
    let Zone::Known { offset, .. } = zone else { return None };
    let (sign, minutes) = (if *offset < 0 { '-' } else { '+' }, offset.abs() / 60);
    Some(format!("UTC{sign}{:02}:{:02}", minutes / 60, minutes % 60))
}

impl Analysis {
    /// A text about a line, after the name of its file. `text` gets the line's number in that file.
    pub(super) fn at_line(&self, line: usize, text: impl FnOnce(usize) -> String) -> String {
        let (name, line) = self.model.paste.locate(line);
        in_file(name, text(line))
    }

    pub(super) fn input_summary(&self, lang: Lang) -> InputSummary {
        let (paste, topics) = (&self.model.paste, &self.model.topics);
        let partitions: usize = topics
            .iter()
            .filter(|topic| topic.has_state())
            .map(|topic| topic.partitions.len())
            .sum();
        let sources = Vec::from_iter(paste.sources.iter().copied()).join(", ");
        let mut lines = vec![text::read(
            lang,
            grouped(topics.len() as u64),
            grouped(partitions as u64),
            self.model.brokers.len(),
            sources,
        )];
        lines.extend(self.model.inventory.snapshot_time().map(|time| text::taken_at(lang, time)));
        lines.extend(self.finalized_levels(lang));
        lines.extend(about(lang, &paste.unreached, text::unreached));
        let Ages { outdated, zones } = &paste.log_ages;
        lines
            .extend((*outdated > 0).then(|| text::outdated_lines(lang, grouped(*outdated as u64))));
        lines.extend(zones.contains(&Zone::AssumedUtc).then(|| text::assumed_utc(lang)));
        let known: BTreeSet<_> = zones.iter().filter_map(known_zone).insert_all();
        lines.extend(
            (!known.is_empty())
                .then(|| text::zone_of_start(lang, Vec::from_iter(known).join(", "))),
        );
        lines.extend(paste.empty_inputs.iter().map(|name| text::empty_input(lang, name)));
        let may_matter = zones.contains(&Zone::Unknown) && !self.model.doubts.is_empty();
        lines.extend(may_matter.then(|| text::unknown_zone(lang)));
        let is_fault = |line| {
            self.model
                .doubts
                .iter()
                .any(|doubt| matches!(doubt, Doubt::LoggedFault(quote) if quote.line == line))
        };
        let unused = paste.skipped.iter().filter(|skipped| {
            !paste.log_messages.contains(&skipped.line) && !is_fault(skipped.line)
        });
        let (noise, other): (Vec<_>, Vec<_>) =
            unused.partition(|line| line.reason == SkipReason::Noise);
        let noise: Vec<_> = noise.iter().map(|it| paste.locate(it.line)).collect();
        let noise = noise.chunk_by(|a, b| a.0 == b.0 && a.1 <= b.1).map(|lines| {
            let numbers: Vec<u32> = lines.iter().map(|(_, line)| *line as u32).collect();
            in_file(lines[0].0, text::skipped_noise(lang, first_few(lang, &ranges(&numbers), 6)))
        });
        let other = other.iter().map(|it| {
            self.at_line(it.line, |line| text::skipped_line(lang, line, quoted(&it.text, lang)))
        });
        let skipped: Vec<String> = noise.chain(other).collect();
        let missing = self.missing(lang);
        lines.extend(
            (!skipped.is_empty()).then(|| text::skipped(lang, first_few(lang, &skipped, 3))),
        );
        lines.extend(
            (!missing.is_empty()).then(|| text::missing(lang, first_few(lang, &missing, 3))),
        );
        InputSummary {
            lines,
            topics: topics.len(),
            partitions,
            skipped: paste.skipped.iter().map(|line| line.line).collect(),
            missing,
            unreached_brokers: paste.unreached.clone(),
        }
    }

    /// Names `metadata.version` and the features above level 0.
    fn finalized_levels(&self, lang: Lang) -> Option<String> {
        let elr = self.model.release.elr;
        let Features { metadata, kraft, group, transaction } = self.model.release.features;
        let mut levels = vec![format!("{} {}", Features::METADATA, metadata?)];
        for (name, level) in [
            (ELR_FEATURE, elr.map(i16::from)),
            (Features::GROUP, group),
            (Features::KRAFT, kraft),
            (Features::TRANSACTION, transaction),
        ] {
            levels.extend(level.filter(|level| *level > 0).map(|level| format!("{name} {level}")));
        }
        let mut sentences = vec![text::finalized_levels(lang, levels.join(", "))];
        sentences.extend((elr == Some(false)).then(|| text::elr_disabled(lang)));
        Some(sentences.join(" "))
    }

    pub(super) fn missing(&self, lang: Lang) -> Vec<String> {
        let topics = self.model.topics.iter().filter_map(|topic| {
            let (name, replicas) = (&topic.name, topic.partitions[0].replicas.len());
            Some(match topic.coverage {
                Coverage::Whole => return None,
                Coverage::Partial { missing, of } => {
                    text::missing_partitions(lang, missing, of, name)
                }
                Coverage::NoHeader => text::missing_header(lang, name),
                Coverage::HeaderOnly | Coverage::Manifest => {
                    text::missing_state(lang, name, topic.partitions.len(), replicas)
                }
                Coverage::SettingsOnly => text::missing_replicas(lang, name, replicas),
            })
        });
        let is_hidden = self.model.doubts.iter().any(Doubt::is_hidden_by_acls);
        let undescribed = self.model.doubts.iter().flat_map(|doubt| match doubt {
            Doubt::Undescribed(names) => &names[..],
            _ => &[],
        });
        let topics = topics.chain(undescribed.map(|name| text::missing_description(lang, name)));
        let cut = self.model.is_cut_short().then(|| text::missing_output(lang));
        topics.chain(cut).chain(is_hidden.then(|| text::missing_hidden(lang))).collect()
    }

    pub(super) fn agreement(&self, lang: Lang) -> Option<String> {
        self.model.assumes_agreement.then(|| text::assume_agreement(lang))
    }

    pub(super) fn assumptions(&self, lang: Lang) -> Vec<String> {
        let releases = super::releases::names(&self.simulator.versions);
        let mut lines = vec![text::assume_basics(lang, releases.join(", "))];
        lines.extend((!self.is_quorum_observed()).then(|| text::assume_quorum(lang)));
        lines.extend(self.agreement(lang));
        let changed = self.change.iter().flat_map(|change| &change.instances);
        let layouts = self
            .instances
            .iter()
            .chain(changed)
            .map(|instance| &self.simulator.cases[instance.case].layout);
        lines.extend(
            layouts
                .clone()
                .any(|layout| layout.has_copies_to_make())
                .then(|| text::assume_nothing_fetched(lang)),
        );
        let hides_isr = layouts
            .clone()
            .any(|layout| layout.isr.union(layout.elr).is_empty() && layout.replicas.len() > 1);
        lines.extend(hides_isr.then(|| text::assume_complete(lang)));
        lines.extend(about(
            lang,
            &Vec::from_iter(self.model.observers.iter().copied()),
            text::assume_observers,
        ));
        let excluded =
            EventKind::FAULTS.into_iter().filter(|fault| !self.simulator.faults.contains(fault));
        let excluded: Vec<String> = excluded.map(|fault| fault.label(lang)).collect();
        lines.extend((!excluded.is_empty()).then(|| text::excluded(lang, excluded.join(", "))));
        lines
    }
}
