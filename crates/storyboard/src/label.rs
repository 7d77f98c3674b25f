//! The few words and the colour with which a table shows one run.

use highwater_assessment::assessment::{
    Assessment, Ending, Harm, LONG_OUTAGE_MS, Measure, OUTAGE_MS, Outages, Status, Undecided,
    WaitsFor, coarse_duration,
};
pub use highwater_assessment::assessment::{Severity, short_duration};
use highwater_engine::capacity::Amount;
use highwater_messages::playground::Text;
use highwater_messages::{
    Lang, assessment, capacity, consumers, menus, metadata, result, tradeoffs as words,
};
use highwater_scenario::failures::FailureClass;
use highwater_scenario::outcome::LostLogs;

use crate::cause::capitalized;

/// What a cell says.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CellLabel {
    /// Its colour.
    pub severity: Severity,
    /// The worst that happened.
    pub headline: String,
    /// What else has happened.
    pub details: Vec<String>,
}

impl CellLabel {
    /// The label of a cell that stands alone.
    #[must_use]
    pub fn of(run: &Assessment, lang: Lang) -> CellLabel {
        let outcome = &run.outcome;
        let time = |measure| short_duration(lang, run.number(measure));
        let mut details = Vec::new();
        let mut headline = match (run.harms(Harm::Records).next(), run.harms(Harm::Service).next())
        {
            (Some(harm), _) => short_harm(run, harm, lang),
            _ if run.undecided() == Some(Undecided::EndedEarly) => "?".into(),
            _ if run.depends_on_timing() => metadata::depends_short(lang),
            _ if outcome.metadata.is_some() => metadata::empty(lang),
            _ if outcome.ends_without_leader => Text::Offline.text(lang).into(),
            _ if run.writes.waits_for.is_some() => Text::Stopped.text(lang).into(),
            _ if run.blocks_mainly_reads() && run.reads.waits_for.is_some() => {
                assessment::no_reads(lang)
            }
            _ if run.blocks_mainly_reads() => words::reads_stop(lang, time(Measure::WithoutReads)),
            _ if outcome.without_writes >= OUTAGE_MS => time(Measure::WithoutWrites),
            _ if run.is_partial => words::not_applicable(lang),
            (_, Some(Measure::AckTime)) => {
                details.push(words::slow_acks(lang));
                run.figure(Measure::AckTime, lang)
            }
            (_, Some(Measure::Rebalancing)) => {
                details.push(words::rebalancing(lang));
                time(Measure::Rebalancing)
            }
            (_, Some(harm)) => short_harm(run, harm, lang),
            (None, None) => time(Measure::WithoutWrites),
        };
        if run.is_partial {
            headline.push('*');
        }
        let mut label = CellLabel { severity: severity(run), headline, details };
        if run.harms_records() && run.depends_on_timing() {
            label.add(if run.loses_metadata() {
                metadata::depends_short(lang)
            } else {
                metadata::at_risk(lang)
            });
        }
        if !run.harms_records() {
            label.add_harms(run, &[Measure::LostCommits, Measure::ReadDelay], lang);
            if !run.repeats_another(Measure::LongestWait) {
                label.add_harms(run, &[Measure::LongestWait], lang);
            }
            if outcome.without_writes >= OUTAGE_MS {
                label.add_harms(run, &[Measure::AckTime], lang);
            }
        }
        label
    }

    /// The harm that consumers do in all these runs alike, if no record is lost in any.
    #[must_use]
    pub fn common_harm(runs: &[Assessment], lang: Lang) -> Option<String> {
        let first = runs.first()?;
        let of_consumers = [Measure::Unprocessed, Measure::Reprocessed];
        let harm = of_consumers.into_iter().find(|measure| first.harm(*measure).is_some())?;
        let is_alike = |run: &Assessment| {
            run.outcome.lost == 0
                && of_consumers.iter().all(|measure| measure.of(run) == measure.of(first))
        };
        runs.iter().all(is_alike).then(|| short_harm(first, harm, lang))
    }

    /// The label of a cell that has room for sentences: the worst harm, how an outage ends, and what else has happened.
    #[must_use]
    pub fn in_sentences(run: &Assessment, lang: Lang) -> CellLabel {
        let short = CellLabel::of(run, lang);
        if run.outcome.metadata.is_some() || run.undecided() == Some(Undecided::EndedEarly) {
            return short;
        }
        let sentence =
            |clause: String| words::sentence(lang, lang.pick(clause.clone(), capitalized(&clause)));
        let mut sentences = Vec::new();
        let mut harms =
            Vec::from_iter(run.harms(Harm::Records).filter(|it| !run.repeats_another(*it)));
        if run.outcome.lost > 0 {
            harms.retain(|harm| ![Measure::Lost, Measure::ConsumedRecordLost].contains(harm));
            sentences.push(match (run.lost_logs, run.amount(Measure::Lost)) {
                (LostLogs::All, _) if run.partitions > 1 => words::cell_every_partition_lost(lang),
                (LostLogs::All, _) => words::cell_everything_lost(lang),
                (LostLogs::Some, _) => words::cell_partition_lost(lang),
                _ if run.loses_without_ack => sentence(run.describe(Measure::Lost, lang)),
                (_, Amount::Records(1)) => words::cell_one_lost(lang),
                (_, Amount::Records(_)) => {
                    words::cell_records_lost(lang, run.figure(Measure::Lost, lang))
                }
                (_, Amount::Bytes(_)) => {
                    words::cell_bytes_lost(lang, run.figure(Measure::Lost, lang))
                }
            });
            if blames_last_leader(run) {
                sentences.push(words::last_leader_elected(lang));
            }
        }
        sentences.extend(harms.into_iter().map(|harm| sentence(run.describe(harm, lang))));
        let time = |measure| short_duration(lang, run.number(measure));
        if run.blocks_mainly_reads() {
            let extent = run.reads.own_extent(&time(Measure::WithoutReads), lang);
            sentences.push(words::cell_reads_stop(lang, extent));
        }
        if run.outcome.without_writes >= OUTAGE_MS || run.writes.waits_for.is_some() {
            let time = time(Measure::WithoutWrites);
            sentences.push(match run.writes {
                _ if run.never_writes()
                    || run.writes.waits_for.is_some_and(WaitsFor::is_overload) =>
                {
                    sentence(run.describe(Measure::WithoutWrites, lang))
                }
                Outages { ending: Ending::ByItself, count: 1, .. } => {
                    words::cell_writes_resume(lang, time)
                }
                outages => words::cell_writes_stop(lang, outages.own_extent(&time, lang)),
            });
            let stopped = run.number(Measure::StoppedPartitions);
            sentences
                .extend((stopped > 0).then(|| words::cell_stopped(lang, stopped, run.partitions)));
        }
        if let Some(WaitsFor::Zone { holds_majority, is_below_minimum, .. }) =
            run.writes.ending.repair()
        {
            sentences.extend(holds_majority.then(|| words::holds_majority(lang)));
            sentences.extend(is_below_minimum.then(|| words::too_few_replicas_left(lang)));
        }
        let others = run.harms(Harm::Service).filter(|harm| run.outages(*harm).is_none());
        let others = others.filter(|harm| !run.repeats_another(*harm));
        sentences.extend(others.map(|harm| sentence(run.describe(harm, lang))));
        if lacks_a_copy_for_long(run) {
            let time = coarse_duration(lang, run.number(Measure::WithFewerCopies));
            sentences.push(words::short_of_copies(lang, time));
        }
        if sentences.is_empty() {
            let is_spared = run.faults.spare_replicas;
            sentences.push(if is_spared {
                words::no_replica_hit(lang)
            } else {
                words::unharmed(lang)
            });
        }
        if run.is_partial {
            let index = if short.severity == Severity::Loss { sentences.len() } else { 0 };
            sentences.insert(index, words::partial(lang));
        }
        CellLabel { severity: short.severity, headline: sentences.remove(0), details: sentences }
    }

    /// The headline and the details of [`CellLabel::in_sentences`] as one text.
    #[must_use]
    pub fn text(&self) -> String {
        [std::slice::from_ref(&self.headline), &self.details].concat().join(" ")
    }

    fn add_harms(&mut self, run: &Assessment, measures: &[Measure], lang: Lang) {
        for harm in run.harms(Harm::Service).filter(|harm| measures.contains(harm)) {
            self.add(short_harm(run, harm, lang));
        }
    }

    /// Adds a detail, unless the headline says the same.
    fn add(&mut self, detail: String) {
        if !self.headline.starts_with(&detail) {
            self.details.push(detail);
        }
    }
}

/// Whether a whole log is lost to the election of the last leader, which Kafka holds even with unclean election off.
#[must_use]
pub fn blames_last_leader(run: &Assessment) -> bool {
    run.lost_logs != LostLogs::None && run.has_unclean_election && !run.setup.topic.unclean
}

/// Whether a run that keeps its records takes much longer to copy them again than its writes stop.
#[must_use]
pub fn lacks_a_copy_for_long(run: &Assessment) -> bool {
    run.outcome.bytes.is_some_and(|bytes| {
        run.outcome.lost == 0
            && !bytes.ends_with_fewer_copies
            && bytes.with_fewer_copies >= capacity::LONG_MS + run.outcome.without_writes
    })
}

fn severity(run: &Assessment) -> Severity {
    let longest_wait = run
        .outcome
        .without_writes
        .max(run.outcome.without_reads)
        .max(run.number(Measure::LongestWait));
    match run.status() {
        _ if run.outcome.metadata.is_some() => Severity::Loss,
        Status::Clear => Severity::Good,
        Status::Undecided(_) => Severity::Unknown,
        Status::Harmed(Harm::Records) => Severity::Loss,
        // Amber would suggest that the records are kept.
        Status::Harmed(Harm::Service)
            if matches!(run.undecided(), Some(Undecided::EndedEarly | Undecided::StepsSkipped)) =>
        {
            Severity::Unknown
        }
        Status::Harmed(Harm::Service) if run.needs_repair() || longest_wait >= LONG_OUTAGE_MS => {
            Severity::LongOutage
        }
        Status::Harmed(Harm::Service) => Severity::Outage,
    }
}

/// A harm in as few words as a cell or a heading has room for.
pub(crate) fn short_harm(run: &Assessment, harm: Measure, lang: Lang) -> String {
    match harm {
        Measure::Lost => run.short_loss(lang),
        Measure::MetadataLost => metadata::lost_short(lang),
        Measure::QuorumLost => metadata::quorum_lost_short(lang),
        Measure::Diverged => menus::harm_diverged(lang),
        Measure::Aborted => result::aborted(lang, run.number(harm)),

        Measure::Unprocessed => capacity::skipped(lang, run.amount(harm)),
        Measure::LongestWait => consumers::short_wait(lang, short_duration(lang, run.number(harm))),
        Measure::Duplicated => capacity::duplicated(lang, run.amount(harm)),
        Measure::OnlyInTarget
        | Measure::ReadDelay
        | Measure::DeadLettered
        | Measure::HeldAtGate
        | Measure::AbortedProcessed => {
            format!("{} {}", harm.label(lang), run.figure(harm, lang))
        }
        Measure::AckTime => result::ack(lang, short_duration(lang, run.number(harm))),
        Measure::GroupFallsBehind => capacity::lag(lang, run.amount(Measure::Lag)),
        Measure::GroupStopped => consumers::short_stopped(lang),
        Measure::KeyOrderBroken => consumers::short_reordered(lang),
        Measure::OneSided => consumers::short_one_sided(lang, run.figure(harm, lang)),
        Measure::MirrorStopped | Measure::MirrorFallsBehind => {
            format!("{} {}", Measure::MirrorLag.label(lang), run.figure(Measure::MirrorLag, lang))
        }
        Measure::Rejected => capacity::rejected(lang, run.amount(harm)),
        Measure::Unknown => capacity::unknown(lang, run.amount(harm)),
        Measure::Reprocessed => capacity::repeated(lang, run.amount(harm)),
        Measure::LostCommits => menus::harm_commits(lang),
        _ => run.describe(harm, lang),
    }
}

/// The heading of a class of failures.
#[must_use]
pub fn class_title(class: FailureClass, lang: Lang) -> String {
    match class {
        FailureClass::Everyday => words::everyday(lang),
        FailureClass::Disaster => words::disasters(lang),
    }
}
