//! The few words and the colour with which a table shows one run.

use highwater_assessment::assessment::{
    Assessment, Harm, LONG_OUTAGE_MS, Measure, OUTAGE_MS, Status, Undecided,
};
pub use highwater_assessment::assessment::{Severity, short_duration};
use highwater_assessment::comparison::Comparison;
use highwater_messages::playground::{Text, lost};
use highwater_messages::{
    Lang, assessment, capacity, consumers, menus, metadata, result, tradeoffs as words,
};
use highwater_scenario::failures::FailureClass;

/// What a cell says.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CellLabel {
    /// Its colour.
    pub severity: Severity,
    /// The worst that happened.
    pub headline: String,
    /// What else sets it apart from the cell beside it.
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

    /// The label of a cell beside the same failure under other settings. Where only one of them loses records, each shows
    /// both its loss and its outage.
    #[must_use]
    pub fn beside(run: &Assessment, other: &Assessment, lang: Lang) -> CellLabel {
        let (own, comparison) = (&run.outcome, Comparison::new(other, run));
        let mut label = CellLabel::of(run, lang);
        if run.loses_metadata() {
            return label;
        }
        let time = short_duration(lang, own.without_writes);
        if run.keeps_records() && run.writes.waits_for.is_none() && own.without_writes >= OUTAGE_MS
        {
            let outage = if own.rejected + run.timed_out > 0 { words::stops } else { words::waits };
            if run.blocks_mainly_reads() {
                label.details.push(outage(lang, &time));
            } else {
                label.headline = outage(lang, &time);
            }
            // The script decides how long a node is away, so the time alone would look like a limit.
            if run.writes.ends_with_quorum {
                label.details.push(words::until_controllers(lang));
            } else if run.writes.below_minimum >= OUTAGE_MS || own.went_offline {
                label.details.push(words::until_replica(lang));
            }
        }
        if run.keeps_records() && other.outcome.lost > 0 {
            label.details.push(lost(lang, 0));
        }
        if own.lost > 0
            && (other.outcome.lost == 0 || comparison.differs_in(Measure::WithoutWrites))
        {
            label.details.push(time);
        }
        let reads_differ =
            [comparison.gains(), comparison.drawbacks()].concat().contains(&Measure::WithoutReads);
        if (reads_differ || other.blocks_mainly_reads())
            && run.harm(Measure::WithoutReads).is_some()
        {
            label.add(words::reads_stop(lang, short_duration(lang, own.without_reads)));
        }
        label.add_harms(
            run,
            &[Measure::Rejected, Measure::Unknown, Measure::Duplicated, Measure::Reprocessed],
            lang,
        );
        match own.bytes.filter(|_| own.lost == 0) {
            Some(bytes) if bytes.ends_with_fewer_copies => label.add(capacity::stays_short(lang)),
            Some(bytes) if bytes.with_fewer_copies >= capacity::LONG_MS + own.without_writes => {
                label.add(capacity::short_for(lang, short_duration(lang, bytes.with_fewer_copies)));
            }
            _ => {}
        }
        if run.faults.spare_replicas && label.severity == Severity::Good {
            label.details.push(words::no_replica_hit(lang));
        }
        label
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
        Status::Harmed(Harm::Service)
            if run.waits_for().is_some() || longest_wait >= LONG_OUTAGE_MS =>
        {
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
