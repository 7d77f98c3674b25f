//! A comparison in two lines. What they say is chosen as [`Statement`]s, and worded afterwards.

use highwater_engine::capacity::Amount;
use highwater_messages::{
    Lang, assessment as words, capacity, consumers, mirror, result, tiers, tradeoffs,
};
use highwater_protocol::produce::Acks;
use highwater_scenario::availability::OutageCause;

use super::{Comparison, Length, NotComparable, Statement};
use crate::assessment::{
    Details, Ending, Harm, LONG_OUTAGE_MS, Measure, OUTAGE_MS, ResultLine, SLOW_ACK_MS, Severity,
    Undecided, Unit, coarse_duration, short_duration, times_differ, wait_time,
};

impl Comparison {
    /// Whether the runs can be compared, and neither has an advantage in this failure.
    #[must_use]
    pub fn is_same(&self) -> bool {
        self.not_comparable.is_none() && self.differences.is_empty()
    }

    /// The gain and the cost, or else why there are none and what the present run shows by itself.
    #[must_use]
    pub fn lines(&self, details: Details<'_>, length: Length, lang: Lang) -> [ResultLine; 2] {
        let now = &self.now;
        let risks = words::join(lang, self.risks().into_iter().map(|risk| risk.text(lang)));
        if let Some(reason) = self.not_comparable {
            let service = words::join(lang, now.describe_harms(Harm::Service, lang));
            // Weaker settings can escape a failure, so "nothing is lost" is said only if nothing else can be.
            let alone = if now.harms_records() || risks.is_empty() && service.is_empty() {
                now.records_line(details, lang)
            } else if risks.is_empty() {
                ResultLine::new(Severity::Outage, words::in_this_run(lang), service)
            } else if let Some(delay) = now.group_delay() {
                let text = format!("{}. {} {risks}", now.describe(delay, lang), words::risk(lang));
                ResultLine::new(Severity::Outage, words::in_this_run(lang), text)
            } else {
                ResultLine::new(Severity::Outage, words::risk(lang), risks)
            };
            return [ResultLine::short(Severity::Unknown, reason.text(lang)), alone];
        }
        if self.is_same() {
            let mut same = ResultLine::short(Severity::Unknown, result::same(lang));
            let shared = self.shared_harms().map(|harm| self.describe_shared(harm, lang));
            if let harms = words::join(lang, shared)
                && !harms.is_empty()
            {
                same.severity = Severity::Outage;
                same.text = consumers::in_both(lang, harms);
            }
            return match now.records_line(details, lang) {
                records if risks.is_empty() => [same, records],
                _ if now.keeps_records() => {
                    [same, ResultLine::new(Severity::Outage, words::risk(lang), risks)]
                }
                records => {
                    let text = format!("{} {} {risks}", same.text, words::risk(lang));
                    [ResultLine { text: text.trim_start().to_owned(), ..same }, records]
                }
            };
        }
        let (gains, costs) = (self.gain_statements(length), self.cost_statements(length));
        let severity = |statement: &Statement| match *statement {
            Statement::Differs(measure)
            | Statement::InBothRuns(measure)
            | Statement::OnlyNow(measure)
                if now.harm(measure) == Some(Harm::Records) =>
            {
                Some(Severity::Loss)
            }
            _ => None,
        };
        let cost_severity = costs.iter().find_map(severity).unwrap_or(Severity::Outage);
        [(gains, Severity::Good, result::gain(lang)), (costs, cost_severity, result::cost(lang))]
            .map(|(statements, severity, lead)| {
                let severity = if statements.is_empty() { Severity::Unknown } else { severity };
                ResultLine::new(severity, lead, self.text(&statements, details, lang))
            })
    }

    /// Both lines in full, as sentences.
    #[must_use]
    pub fn sentences(&self, lang: Lang) -> String {
        self.lines(Details::default(), Length::Full, lang).map(|line| line.sentence()).join(" ")
    }

    /// The statements of one line as a text.
    #[must_use]
    pub fn text(&self, statements: &[Statement], details: Details<'_>, lang: Lang) -> String {
        let clause = |statement: &Statement| match *statement {
            Statement::Differs(measure) => self.describe(measure, details, lang),
            Statement::OnlyNow(measure) => self.now.describe(measure, lang),
            Statement::OneCopy if self.now.is_live => result::one_copy(lang),
            Statement::OneCopy => result::possible_one_copy(lang),
            Statement::AvoidsOneCopy => result::no_one_copy(lang),
            Statement::Risk(risk) => risk.text(lang),
            Statement::UnmirroredAtRisk => mirror::still_at_risk(lang),
            Statement::InBothRuns(measure) => {
                let is_named_alike = self.before.loses_without_ack == self.now.loses_without_ack;
                let harm = match measure {
                    Measure::Lost if !is_named_alike => self.now.short_loss(lang),
                    _ => self.describe_shared(measure, lang),
                };
                // The first of several says it for all.
                let previous = statements.iter().take_while(|it| *it != statement).last();
                match previous {
                    Some(Statement::InBothRuns(_)) => harm,
                    _ => words::in_both_runs(lang, harm),
                }
            }
            Statement::Undecided => {
                self.now.metadata_risk(lang).unwrap_or_else(|| words::loss_undecided(lang))
            }
        };
        let (risks, facts): (Vec<_>, Vec<_>) =
            statements.iter().partition(|statement| matches!(statement, Statement::Risk(_)));
        let [risks, clauses] =
            [risks, facts].map(|group| words::join(lang, group.into_iter().map(clause)));
        let facts = match statements.first() {
            None => return result::none(lang),
            Some(Statement::Risk(_)) => return words::none_but(lang, risks),
            Some(Statement::InBothRuns(_)) => words::none_and(lang, clauses),
            Some(_) => clauses,
        };
        if risks.is_empty() { facts } else { format!("{facts}. {} {risks}", words::risk(lang)) }
    }

    /// A harm of both runs. Two waits can count as the same and still have different lengths.
    fn describe_shared(&self, measure: Measure, lang: Lang) -> String {
        // The minimum must not be blamed for the reads of a run that was never below it.
        if measure == Measure::WithoutReads
            && self.before.reads.below_minimum == 0
            && self.now.reads.below_minimum > 0
        {
            let time = short_duration(lang, self.now.number(measure));
            return words::reads_stop(lang, self.now.reads.own_extent(&time, lang));
        }
        if self.now.outages(measure).is_some_and(|outages| outages.ending.repair().is_some()) {
            return self.now.describe_ending(measure, lang);
        }
        let [old, new] = [&self.before, &self.now].map(|run| run.number(Measure::LongestWait));
        let [shorter, longer] = [old.min(new), old.max(new)].map(|wait| wait_time(lang, wait));
        let is_longest_wait = measure == Measure::LongestWait
            || measure == Measure::GroupFallsBehind && self.now.repeats_another(measure);
        match self.now.waits.slowest {
            Some(slowest) if is_longest_wait && shorter != longer => slowest
                .with_lag(consumers::wait_range(lang, shorter, longer, slowest.reader(lang)), lang),
            _ => self.now.describe(measure, lang),
        }
    }

    /// The value of a measure now, beside the value before.
    #[must_use]
    pub fn describe(&self, measure: Measure, details: Details<'_>, lang: Lang) -> String {
        let (before, now) = (&self.before, &self.now);
        if measure
            .of(now)
            .or(measure.of(before))
            .is_some_and(|value| matches!(value.unit, Unit::Records | Unit::Bytes))
        {
            return self.describe_amount(measure, details, lang);
        }
        let (old, new) = (before.number(measure), now.number(measure));
        let (old_time, new_time) = (short_duration(lang, old), short_duration(lang, new));
        match measure {
            Measure::WithoutWrites | Measure::WithoutReads => self.describe_outage(measure, lang),
            Measure::WithoutLeader
                if new < old
                    && times_differ(old, new)
                    && before.without_new_records() < now.without_new_records() + OUTAGE_MS =>
            {
                consumers::only_old_records(lang)
            }
            Measure::WithoutLeader
                if times_differ(old, new)
                    && [before, now].iter().all(|run| run.reads.ending.repair().is_none()) =>
            {
                words::leaderless(lang, new_time, old_time)
            }
            Measure::WithoutLeader if new < old => result::leader_sooner(lang),
            Measure::WithoutLeader => result::leader_later(lang),
            Measure::StoppedPartitions => result::stopped_partitions(lang, new, old),
            Measure::WithFewerCopies => {
                tiers::rebuild(lang, coarse_duration(lang, new), coarse_duration(lang, old))
            }
            Measure::WriteRateDrop if old > 0 => {
                let rate = before.figure(Measure::AchievedRate, lang);
                let earlier = capacity::rate_for(lang, rate, before.slowed_time(lang));
                result::was(lang, now.describe(measure, lang), earlier)
            }
            Measure::Blocked if old > 0 && new > 0 => {
                result::was(lang, capacity::blocked_for(lang, new_time), old_time)
            }
            Measure::LongestWait => self.describe_longest_wait(lang),
            Measure::MeanWait => {
                consumers::mean_wait_change(lang, wait_time(lang, new), wait_time(lang, old))
            }
            Measure::Rebalancing => result::rebalancing(lang, new_time, old_time),
            Measure::Storage if new < old => tradeoffs::less_storage(lang, new, old),
            Measure::Storage => tradeoffs::more_storage(lang, new, old),
            Measure::TargetStorage => mirror::storage(lang, new, old),
            Measure::AckTime if now.setup.acks == Acks::None => tradeoffs::no_wait(lang),
            Measure::AckTime if before.setup.acks == Acks::None => {
                result::waits_for_ack(lang, now.figure(measure, lang))
            }
            Measure::AckTime => {
                // The first write of a script can be the one that waits for an election.
                let is_in_failure = !now.is_live && old.max(new) >= OUTAGE_MS;
                let text = if is_in_failure { result::latency_in_failure } else { result::latency };
                let text = text(lang, now.figure(measure, lang), before.figure(measure, lang));
                let is_untypical =
                    old.max(new) < SLOW_ACK_MS && now.number(Measure::AckP50) >= SLOW_ACK_MS;
                if is_untypical { words::when_healthy(lang, text) } else { text }
            }
            _ => match measure
                .of(before)
                .filter(|value| value.number > 0 && value.unit != Unit::Boolean)
            {
                Some(value) => result::was(lang, now.describe(measure, lang), value.text(lang)),
                None => now.describe(measure, lang),
            },
        }
    }

    /// One run can count a measure in records and the other in bytes, so each amount is written with its own unit.
    fn describe_amount(&self, measure: Measure, details: Details<'_>, lang: Lang) -> String {
        let (before, now) = (&self.before, &self.now);
        let earlier = match (measure, before.amount(measure)) {
            (Measure::Lost, _) => return self.describe_loss(details, lang),
            (_, Amount::Records(0)) => return now.describe(measure, lang),
            (Measure::OneSided, _) if now.harm(measure).is_none() => {
                return now.describe_relayed(before, lang);
            }
            (Measure::Rejected | Measure::Unknown, amount) => words::writes(lang, amount),
            // An amount alone would read as what was sent.
            (Measure::NeverSent, _) => before.describe(measure, lang),
            (Measure::LostCommits, _) => before.figure(measure, lang),
            _ => before.subject(measure, lang),
        };
        let is_reduced = now.harm(measure).is_some() && self.gains().contains(&measure);
        let clause = now.describe(measure, lang);
        if is_reduced
            && matches!(
                measure,
                Measure::Rejected
                    | Measure::Unknown
                    | Measure::Unprocessed
                    | Measure::Reprocessed
                    | Measure::Duplicated
            )
        {
            return result::was(lang, consumers::only(lang, clause), earlier);
        }
        result::was(lang, clause, earlier)
    }

    fn describe_longest_wait(&self, lang: Lang) -> String {
        let runs = [&self.before, &self.now];
        let [old, new] = runs.map(|run| wait_time(lang, run.number(Measure::LongestWait)));
        match runs.map(|run| run.waits.slowest) {
            [Some(before), Some(now)] if before.reader(lang) == now.reader(lang) => {
                now.with_lag(consumers::wait_change(lang, new, old, now.reader(lang)), lang)
            }
            _ => result::was(lang, self.now.describe(Measure::LongestWait, lang), old),
        }
    }

    fn describe_loss(&self, details: Details<'_>, lang: Lang) -> String {
        let now = &self.now;
        let loss = if self.before.outcome.lost == 0 {
            return now.records(details, lang);
        } else if now.fails_over_without_loss() {
            mirror::none_lost_this_time(lang)
        } else if now.outcome.lost == 0 && now.undecided() == Some(Undecided::NoLeader) {
            words::none_lost_so_far(lang)
        } else if now.outcome.lost == 0 && now.harms_records() {
            now.short_loss(lang)
        } else {
            let loss = now.records(Details { elects_empty_leader: false, ..details }, lang);
            // A smaller loss stands under "Gain".
            if now.outcome.lost > 0 && self.gains().contains(&Measure::Lost) {
                consumers::only(lang, loss)
            } else {
                loss
            }
        };
        result::was(lang, loss, self.before.short_loss(lang))
    }

    /// Two outages of which one has waited for a repair, without the time that the script has chosen for that.
    fn describe_repairs(&self, measure: Measure, lang: Lang) -> String {
        let [old, new] = [&self.before, &self.now].map(|run| run.describe_ending(measure, lang));
        let endings =
            [&self.before, &self.now].map(|run| run.outages(measure).unwrap_or_default().ending);
        let is_worse = self.difference(measure).is_some_and(|difference| difference.is_worse_now);
        let outage =
            if measure == Measure::WithoutReads { words::read_outage } else { words::write_outage };
        match endings {
            [
                Ending::Repaired { by, start: former_start, recovery: ..LONG_OUTAGE_MS, .. },
                Ending::Repaired { start, recovery: ..LONG_OUTAGE_MS, .. },
            ] => match (
                is_worse,
                self.now.is_live
                    && times_differ(start, former_start)
                    && is_worse == (start < former_start),
            ) {
                (true, true) => words::stops_earlier(lang, new),
                (true, false) if old == new => words::waits_for_more(lang, new),
                (true, false) => words::waits_longer(lang, new, by.text(lang)),
                (false, true) => words::stops_later(lang, outage(lang)),
                (false, false) if old == new => words::shorter(lang, outage(lang)),
                (false, false) if measure == Measure::WithoutWrites => {
                    words::needs_no_wait(lang, by.text(lang))
                }
                (false, false) => words::waits_less(lang, outage(lang), by.text(lang)),
            },
            _ if self.before.number(measure) < OUTAGE_MS => new,
            [Ending::ByItself, _] => {
                let time = short_duration(lang, self.before.number(measure));
                result::was(lang, new, words::for_time(lang, time))
            }
            _ => result::was(lang, new, old),
        }
    }

    fn describe_outage(&self, measure: Measure, lang: Lang) -> String {
        let runs = [&self.before, &self.now];
        let [old, new] = runs.map(|run| run.outages(measure).unwrap_or_default());
        let [old_total, new_total] = runs.map(|run| run.number(measure));
        let [old_time, new_time] = [old_total, new_total].map(|total| short_duration(lang, total));
        let is_of_writes = measure == Measure::WithoutWrites;
        let alone = self.now.describe(measure, lang);
        match (old.waits_for, new.waits_for) {
            (None, Some(_)) => alone,
            (Some(_), Some(_)) => words::so_far(lang, alone, new_time, old_time),
            (Some(wait), None) if wait.is_overload() => capacity::writes_keep_up(lang),
            (Some(_), None) if is_of_writes => result::resume(lang),
            (Some(_), None) if new_total == 0 => alone,
            (Some(_), None) => words::reads_resume(lang),
            _ if old.ending.repair().or(new.ending.repair()).is_some() => {
                self.describe_repairs(measure, lang)
            }
            _ if new_total < old_total && is_of_writes => {
                result::shorter_outage(lang, new_time, old_time)
            }
            _ if new_total < old_total => words::shorter_read_outage(lang, new_time, old_time),
            _ if !is_of_writes
                && self.now.only_minimum_delays_reads()
                && !times_differ(new_total - old_total, new.below_minimum) =>
            {
                alone
            }
            _ if new.count > 1
                || !is_of_writes
                    && matches!(
                        new.cause,
                        Some(
                            OutageCause::BelowMinimum
                                | OutageCause::BlockedCommit
                                | OutageCause::OpenTransaction
                        )
                    ) =>
            {
                if old_total < OUTAGE_MS {
                    alone
                } else {
                    result::was(lang, alone, old_time)
                }
            }
            _ if !is_of_writes => result::read_outage(lang, new_time, old_time),
            _ => result::outage(lang, new_time, old_time),
        }
    }
}

impl NotComparable {
    /// The reason as a sentence.
    #[must_use]
    pub fn text(self, lang: Lang) -> String {
        match self {
            NotComparable::OtherFaults => result::other_faults(lang),
            NotComparable::Incomplete => result::not_comparable(lang),
            NotComparable::OtherCourse => result::other_course(lang),
        }
    }
}
