//! An assessment in words.

use highwater_engine::capacity::Amount;
use highwater_messages::{
    Label, Lang, assessment as words, capacity, consumers, grouped, metadata, mirror, result,
    tradeoffs,
};
use highwater_protocol::produce::Acks;
use highwater_scenario::availability::OutageCause;
use highwater_scenario::outcome::LostLogs;

use super::value::{COARSE_MS, Unit, Value};
use super::{
    Assessment, Harm, Measure, OUTAGE_MS, Outages, Status, Undecided, WaitsFor, coarse_duration,
    short_duration, times_differ,
};

/// The colour of a result.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Severity {
    Good,
    /// The service was harmed.
    Outage,
    /// Clients waited for long, or still wait.
    LongOutage,
    /// Records were harmed.
    Loss,
    /// The run is undecided, or the text is no judgement.
    Unknown,
}

/// A line of a result.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ResultLine {
    /// The colour of its lead.
    pub severity: Severity,
    /// Its first words, which stand out.
    pub lead: String,
    pub text: String,
}

impl ResultLine {
    #[must_use]
    pub fn new(severity: Severity, lead: String, text: String) -> ResultLine {
        ResultLine { severity, lead, text }
    }

    #[must_use]
    pub fn short(severity: Severity, lead: String) -> ResultLine {
        ResultLine::new(severity, lead, String::new())
    }

    /// Clauses as one line of whole sentences, which stands out entirely. A name at its start keeps its case.
    #[must_use]
    pub fn of_clauses(severity: Severity, clauses: &str, starts_with_name: bool) -> ResultLine {
        let mut letters = clauses.chars();
        let first =
            letters.next().map(|it| if starts_with_name { it } else { it.to_ascii_uppercase() });
        ResultLine::short(severity, first.into_iter().chain(letters).chain(['.']).collect())
    }

    /// The lead and the text, with a full stop.
    #[must_use]
    pub fn sentence(&self) -> String {
        format!("{}.", format!("{} {}", self.lead, self.text).trim_end_matches([' ', '.']))
    }
}

/// What the events of a watched run add to its sentences. None of it changes a judgement.
#[derive(Clone, Copy, Debug, Default)]
pub struct Details<'a> {
    /// The name of a lost record that the picture shows.
    pub lost_record: Option<&'a str>,
    /// Whether the controller falls back on a last leader that has lost its log.
    pub elects_empty_leader: bool,
}

/// What happened to the records.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RecordsResult {
    NothingLost,
    NoneWritten,
    MetadataLost,
    Undecided,
    /// No record is lost, but this measure shows another harm.
    OtherHarm(Measure),
    Lost(u64),
    /// So many records are lost, and not all of them were acknowledged.
    SentLost(u64),
    PartitionLost,
    LogLost,
    /// The whole log is lost, because the last leader was elected with an empty one.
    EmptyLastLeader,
    /// After a failover, the target lacks so many records that the source acknowledged, and has lost none of its own.
    MissingInTarget(u64),
}

impl Assessment {
    /// The label and the value of each listed measure.
    pub fn figures(&self, lang: Lang) -> impl Iterator<Item = (String, String)> {
        let listed = Measure::ALL.iter().filter(|measure| measure.is_listed_for(self));
        listed.map(move |measure| (measure.label(lang), self.figure(*measure, lang)))
    }

    /// The value of a measure, or a dash if it does not apply.
    #[must_use]
    pub fn figure(&self, measure: Measure, lang: Lang) -> String {
        match measure.of(self) {
            Some(time) if measure == Measure::WithFewerCopies && time.number >= COARSE_MS => {
                coarse_duration(lang, time.number)
            }
            Some(lag)
                if measure == Measure::Lag && lag.number == 0 && self.effects.has_unknown_lag =>
            {
                "–".to_owned()
            }
            Some(Value { number, unit: Unit::Rate }) => {
                capacity::traffic_rate(number, self.outcome.bytes.and_then(|it| it.record_size))
            }
            Some(value) => value.text(lang),
            None => "–".to_owned(),
        }
    }

    /// For how long the producers were slowed.
    pub(crate) fn slowed_time(&self, lang: Lang) -> String {
        coarse_duration(lang, self.slowed().unwrap_or_default().time)
    }

    /// The status with every harm, without a full stop. This is the only all-clear of a run.
    #[must_use]
    pub fn summary(&self, lang: Lang) -> String {
        let harms = [Harm::Records, Harm::Service].map(|kind| self.describe_harms(kind, lang));
        let harms = words::join(lang, harms.into_iter().flatten());
        match (self.status(), self.undecided()) {
            (Status::Harmed(Harm::Records), _) => words::harmed(lang, harms),
            (Status::Harmed(Harm::Service), Some(reason)) => {
                words::undecided_with(lang, reason.text(lang), harms)
            }
            (Status::Harmed(Harm::Service), None) => words::only_service_harmed(lang, harms),
            (Status::Undecided(reason), _) => reason.text(lang),
            (Status::Clear, _) if self.is_live => Label::SoFarKept.text(lang).to_owned(),
            (Status::Clear, _) => Label::AllPromisesKept.text(lang).to_owned(),
        }
    }

    /// A clause for each harm of one kind.
    #[must_use]
    pub fn describe_harms(&self, kind: Harm, lang: Lang) -> Vec<String> {
        let harms = self.harms(kind).filter(|measure| !self.repeats_another(*measure));
        let second_group =
            if kind == Harm::Service { self.describe_second_group(lang) } else { None };
        harms.map(|measure| self.describe(measure, lang)).chain(second_group).collect()
    }

    /// Whether the clause about another measure already describes this one.
    #[must_use]
    pub fn repeats_another(&self, measure: Measure) -> bool {
        match measure {
            Measure::Lost | Measure::ConsumedRecordLost | Measure::WithoutWrites => {
                self.loses_metadata()
            }
            Measure::WithoutReads => self.loses_metadata() || !self.reads_add_to_writes(),
            Measure::LongestWait => {
                let explanations = [
                    Measure::WithoutWrites,
                    Measure::WithoutReads,
                    Measure::AckTime,
                    Measure::ReadDelay,
                ];
                let needs_name = self.blocks_mainly_reads()
                    && self.waits.slowest.is_some_and(|slowest| slowest.is_one_of_several_groups());
                !self.wait_adds_to_outages()
                    && !needs_name
                    && explanations.iter().any(|other| self.harm(*other).is_some())
            }
            Measure::GroupFallsBehind => self.waits.behind == self.waits.slowest,
            Measure::MissingInTarget | Measure::DuplicatedInTarget => {
                self.outcome.has_failed_over()
            }

            Measure::EndsWithFewerCopies => self.outcome.ends_without_leader,
            _ => false,
        }
    }

    /// The value of a measure as a clause.
    #[must_use]
    pub fn describe(&self, measure: Measure, lang: Lang) -> String {
        let of_consumers =
            self.describe_effect(measure, lang).or_else(|| self.describe_wait(measure, lang));
        if let Some(clause) = of_consumers.or_else(|| self.describe_block(measure, lang)) {
            return clause;
        }
        let number = self.number(measure);
        let time = short_duration(lang, number);
        let figure = self.figure(measure, lang);
        let goes_on = |outages: Outages| number == 0 && outages.waits_for.is_none();
        match (measure, self.amount(measure)) {
            (Measure::Lost, _) => self.records(Details::default(), lang),
            (Measure::MetadataLost, Amount::Records(0)) => {
                words::avoided(lang, measure.label(lang))
            }
            (Measure::MetadataLost, _) => metadata::is_lost(lang),
            (Measure::WithoutWrites, _) if self.never_writes() => result::never_work(lang),
            (Measure::WithoutWrites, _) if goes_on(self.writes) => words::writes_go_on(lang),
            (Measure::WithoutReads, _) if goes_on(self.reads) => words::reads_go_on(lang),
            (Measure::WithoutWrites, _)
                if self.writes.waits_for == Some(WaitsFor::LowerWriteRate) =>
            {
                capacity::writes_pile_up(lang)
            }
            (Measure::WithoutWrites, _)
                if self.writes.waits_for == Some(WaitsFor::FasterLeader) =>
            {
                capacity::writes_pile_up_at_leader(lang)
            }
            (Measure::WithoutWrites, _) if self.is_producer_idle => {
                words::unavailable(lang, self.writes.extent(&time, lang))
            }
            (Measure::WithoutWrites, _) => self
                .with_partitioning(words::writes_stop(lang, self.writes.extent(&time, lang)), lang),
            (Measure::WithoutReads, _)
                if self.reads.waits_for == Some(WaitsFor::LowerWriteRate) =>
            {
                capacity::reads_fall_behind(lang)
            }
            (Measure::WithoutReads, _) if self.reads.cause == Some(OutageCause::BelowMinimum) => {
                words::minimum_blocks_reads(
                    lang,
                    Outages { cause: None, ..self.reads }.extent(&time, lang),
                )
            }
            (Measure::WithoutReads, _) if self.reads.cause == Some(OutageCause::BlockedCommit) => {
                self.describe_blocked_commit(lang)
            }
            (Measure::WithoutReads, _)
                if self.reads.cause == Some(OutageCause::OpenTransaction)
                    && self.reads.waits_for.is_none() =>
            {
                consumers::transaction_blocks(lang, self.reads.extent(&time, lang))
            }
            (Measure::WithoutReads, _) if self.only_minimum_delays_reads() => {
                let below_minimum = short_duration(lang, self.reads.below_minimum);
                words::partly_minimum(lang, time, below_minimum)
            }
            (Measure::WithoutReads, _) => words::reads_stop(lang, self.reads.extent(&time, lang)),
            (Measure::Rejected, Amount::Records(0)) => words::none_rejected(lang),
            (Measure::Rejected, Amount::Records(1)) => result::one_failed(lang),
            (Measure::Rejected, amount) => capacity::writes_fail(lang, amount),
            (Measure::Unknown, Amount::Records(0)) => words::none_unknown(lang),
            (Measure::Unknown, Amount::Records(1)) => words::one_unknown(lang),
            (Measure::Unknown, Amount::Records(_)) => words::many_unknown(lang, figure),
            (Measure::Unknown, Amount::Bytes(_)) => words::bytes_unknown(lang, figure),
            (Measure::KeyOrderBroken, Amount::Records(0)) => consumers::keys_in_order(lang),
            (Measure::ConsumedRecordLost, Amount::Records(0)) => {
                consumers::no_consumed_record_lost(lang)
            }
            (Measure::ConsumedRecordLost, _) if self.outcome.lost > 0 => {
                consumers::had_read_lost(lang)
            }
            (Measure::Diverged, Amount::Records(0)) => result::agree(lang),
            (Measure::Diverged, _) => result::diverged(lang),
            (
                Measure::ConsumedRecordLost
                | Measure::KeyOrderBroken
                | Measure::TransactionEndedEarly
                | Measure::EndsWithFewerCopies
                | Measure::QuorumLost
                | Measure::MirrorStopped
                | Measure::MirrorFallsBehind,
                amount,
            ) => match amount {
                Amount::Records(0) => words::avoided(lang, measure.label(lang)),
                _ => measure.label(lang),
            },
            (Measure::Aborted, Amount::Records(0)) => words::none_aborted(lang),
            (Measure::Aborted, Amount::Records(1)) => words::one_aborted(lang),
            (Measure::Aborted, _) => words::aborted(lang, figure),
            (Measure::MissingInTarget, amount) => capacity::missing_in_target(lang, amount),
            (Measure::DuplicatedInTarget, amount) => capacity::duplicated_in_target(lang, amount),
            (Measure::OnlyInTarget, Amount::Records(0)) => words::none_only_in_target(lang),
            (Measure::OnlyInTarget, amount) => {
                words::only_in_target(lang, mirror::amount(lang, amount))
            }

            (Measure::LostCommits, Amount::Records(0)) => consumers::no_commit_lost(lang),
            (Measure::LostCommits, Amount::Records(1)) => consumers::one_commit_lost(lang),
            (Measure::LostCommits, _) => result::lost_commits(lang, figure),
            (Measure::ReadDelay, Amount::Records(0)) => words::reads_on_time(lang),
            (Measure::ReadDelay, _) => words::reads_late(lang, time),
            (Measure::Rebalancing, _) => words::rebalances(lang, time),
            (Measure::WriteRateDrop, _) if number == 0 => capacity::keeps_rate(lang),
            (Measure::WriteRateDrop, _) => capacity::slows_down(
                lang,
                self.figure(Measure::OfferedRate, lang),
                self.figure(Measure::AchievedRate, lang),
                self.slowed_time(lang),
            ),
            (Measure::AckTime, _) if self.setup.acks == Acks::None => {
                capacity::waits_in_buffer(lang, figure)
            }
            (Measure::AckTime, _) => words::ack_takes(lang, figure),
            _ => format!("{} {figure}", measure.label(lang)),
        }
    }

    /// Whether the minimum explains all the time by which consumers waited longer than the producer.
    pub(crate) fn only_minimum_delays_reads(&self) -> bool {
        let Outages { below_minimum, waits_for, .. } = self.reads;
        let for_other_causes = self.outcome.without_reads.saturating_sub(below_minimum);
        below_minimum >= OUTAGE_MS
            && waits_for.or(self.reads.ending.repair()).is_none()
            && !times_differ(for_other_causes, self.outcome.without_writes)
    }

    /// `3 lost`, or `everything lost`.
    #[must_use]
    pub fn short_loss(&self, lang: Lang) -> String {
        match self.lost_logs {
            LostLogs::None => capacity::lost(lang, self.amount(Measure::Lost)),
            LostLogs::Some => tradeoffs::partition_lost(lang),
            LostLogs::All => tradeoffs::everything_lost(lang),
        }
    }

    #[must_use]
    pub fn records_result(&self, details: Details<'_>) -> RecordsResult {
        let outcome = &self.outcome;
        let lost = match self.amount(Measure::Lost) {
            Amount::Records(count) => count,
            Amount::Bytes(_) => outcome.lost,
        };
        match (self.lost_logs, lost) {
            _ if self.loses_metadata() => RecordsResult::MetadataLost,
            (_, 0) if let Some(harm) = self.harms(Harm::Records).next() => {
                RecordsResult::OtherHarm(harm)
            }
            (_, 0) if self.never_writes() => RecordsResult::NoneWritten,
            (_, 0) if self.undecided().is_some() => RecordsResult::Undecided,
            (_, 0) => RecordsResult::NothingLost,
            (LostLogs::All, _) if details.elects_empty_leader => RecordsResult::EmptyLastLeader,
            (LostLogs::All, _) => RecordsResult::LogLost,
            (LostLogs::Some, _) => RecordsResult::PartitionLost,
            (LostLogs::None, count) if self.loses_without_ack => RecordsResult::SentLost(count),
            (LostLogs::None, count)
                if outcome.has_failed_over() && outcome.lost == outcome.missing_in_target() =>
            {
                RecordsResult::MissingInTarget(count)
            }
            (LostLogs::None, count) => RecordsResult::Lost(count),
        }
    }

    /// The colour of what happened to the records.
    #[must_use]
    pub fn records_severity(&self) -> Severity {
        match self.undecided() {
            _ if self.harms_records() || self.outcome.metadata.is_some() => Severity::Loss,
            Some(_) => Severity::Unknown,
            None => Severity::Good,
        }
    }

    /// `Records: nothing is lost`
    #[must_use]
    pub fn records_line(&self, details: Details<'_>, lang: Lang) -> ResultLine {
        // A loss is one harm to the records among others, such as replicas that diverge.
        let others = self.harms(Harm::Records).filter(|harm| {
            self.outcome.lost > 0
                && !self.loses_metadata()
                && !self.outcome.has_failed_over()
                && ![Measure::Lost, Measure::ConsumedRecordLost].contains(harm)
                && !self.repeats_another(*harm)
        });
        let others = others.map(|harm| self.describe(harm, lang));
        let text = words::join(lang, [self.records(details, lang)].into_iter().chain(others));
        let is_name = match self.records_result(details) {
            RecordsResult::OtherHarm(measure) => self.starts_with_name(measure, lang),
            _ => false,
        };
        ResultLine::of_clauses(self.records_severity(), &text, is_name || lang == Lang::Ko)
    }

    /// Why the metadata is not safe in a run that has not lost it, as a clause.
    pub(crate) fn metadata_risk(&self, lang: Lang) -> Option<String> {
        match self.undecided()? {
            Undecided::DependsOnTiming => Some(metadata::depends(lang)),
            Undecided::NoMetadataCopy => Some(metadata::no_copy(lang)),
            _ => None,
        }
    }

    /// What happened to the records, as a clause.
    pub(crate) fn records(&self, details: Details<'_>, lang: Lang) -> String {
        let named = |loss| match details.lost_record {
            Some(name) if self.outcome.lost == 1 => result::naming(lang, loss, name),
            Some(name) => result::naming_one_of(lang, loss, name),
            None => loss,
        };
        let size = self.figure(Measure::Lost, lang);
        let has_size = matches!(self.amount(Measure::Lost), Amount::Bytes(_));
        match self.records_result(details) {
            RecordsResult::OtherHarm(_) => {
                words::join(lang, self.describe_harms(Harm::Records, lang))
            }
            RecordsResult::NoneWritten => result::none_written(lang),
            RecordsResult::NothingLost if self.outcome.has_failed_over() => mirror::lucky(lang),
            RecordsResult::NothingLost => result::nothing_lost(lang),
            RecordsResult::Undecided => {
                self.metadata_risk(lang).unwrap_or_else(|| result::undecided(lang))
            }
            RecordsResult::MetadataLost => metadata::is_lost(lang),
            RecordsResult::LogLost => result::log_lost(lang),
            RecordsResult::EmptyLastLeader => result::empty_last_leader(lang),
            RecordsResult::PartitionLost => result::partition_lost(lang),
            RecordsResult::MissingInTarget(_) if has_size => {
                match self.number(Measure::MissingTime) {
                    0 => mirror::lacks(lang, mirror::amount(lang, self.amount(Measure::Lost))),
                    time => mirror::lacks_bytes(lang, size, short_duration(lang, time)),
                }
            }
            RecordsResult::MissingInTarget(count) => {
                named(mirror::lacks(lang, mirror::records(lang, count)))
            }
            RecordsResult::SentLost(_) if has_size => capacity::sent_lost(lang, size),
            RecordsResult::SentLost(1) => named(result::one_sent_lost(lang)),
            RecordsResult::SentLost(count) => named(result::many_sent_lost(lang, grouped(count))),
            RecordsResult::Lost(_) if has_size => capacity::acked_lost(lang, size),
            RecordsResult::Lost(1) => named(result::one_lost(lang)),
            RecordsResult::Lost(count) => named(result::many_lost(lang, grouped(count))),
        }
    }
}

impl Undecided {
    /// `No verdict: the script ended early`
    #[must_use]
    pub fn text(self, lang: Lang) -> String {
        match self {
            Undecided::EndedEarly => Label::NoVerdictEndedEarly.text(lang).to_owned(),
            Undecided::StepsSkipped => Label::NoVerdictDeviated.text(lang).to_owned(),
            Undecided::NoLeader => Label::NoVerdictOffline.text(lang).to_owned(),
            Undecided::DependsOnTiming => metadata::not_safe(lang, metadata::depends(lang)),
            Undecided::NoMetadataCopy => metadata::not_safe(lang, metadata::no_copy(lang)),
            Undecided::AwaitsMirror => words::awaits_mirror(lang),
            Undecided::NothingWritten => words::nothing_written(lang),
        }
    }
}
