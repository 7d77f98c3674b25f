//! A result in two lines, and the few words above each picture.

use highwater_answers::outcome::ack_latency;
use highwater_engine::capacity::Amount;
use highwater_engine::obstacle::Obstacle;
use highwater_engine::{Cluster, Node};
use highwater_phrase::playground::Text;
use highwater_phrase::{Lang, capacity, result as words};
use highwater_phrase::{mirror, tiers};
use highwater_protocol::produce::Acks;
use highwater_scenario::availability::Availability;
use highwater_scenario::{Completion, Timeline};

use super::effects::{Effect, failed_writes};
use super::{OneCopy, RecordsResult, RunResult, Service, Side, WritesResult};
use crate::advice::OUTAGE_MS;
use crate::costs;
use crate::label::{CellLabel, Severity, loss, short_duration};

/// A line of a result.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Line {
    /// The colour of its lead.
    pub severity: Severity,
    /// Its first words, which stand out.
    pub lead: String,
    /// The rest.
    pub text: String,
}

impl Line {
    pub(super) fn new(severity: Severity, lead: String, text: String) -> Line {
        Line { severity, lead, text }
    }

    fn short(severity: Severity, lead: String) -> Line {
        Line::new(severity, lead, String::new())
    }
}

impl RunResult {
    /// What happened to the records and to the writes. For two runs, it is the gain and the cost.
    #[must_use]
    pub fn lines(&self, lang: Lang) -> [Line; 2] {
        let now = &self.now;
        let records = Line::new(now.severity(), words::records(lang), now.records_with_cause(lang));
        let Some((before, change)) = &self.before else { return [records, now.writes(lang)] };
        let Some([gains, costs]) = self.effects() else {
            let reason = if !change.has_same_faults() {
                words::other_faults(lang)
            } else if before.is_complete() && now.is_complete() {
                words::other_course(lang)
            } else {
                words::not_comparable(lang)
            };
            // Fewer replicas can escape a failure, so what they risk is said instead of "nothing is lost".
            let [old, new] = [before, now].map(|it| it.cell.outcome.storage_factor);
            let cost = Line::new(
                Severity::Outage,
                words::cost(lang),
                costs::of_replicas(new.into(), lang),
            );
            let second = if now.cell.is_harmed() {
                records
            } else if old != new {
                cost
            } else if self.takes_another_course() && now.cell.failed() > before.cell.failed() {
                now.writes(lang)
            } else {
                records
            };
            return [Line::short(Severity::Unknown, reason), second];
        };
        if gains.is_empty() && costs.is_empty() {
            let same = match change.details(lang).into_iter().next() {
                Some(detail) => Line::new(Severity::Unknown, words::same_costs(lang), detail),
                None => Line::short(Severity::Unknown, words::same(lang)),
            };
            return [same, records];
        }
        let line = |severity, lead, effects: &[Effect]| {
            let said: Vec<String> = named(effects).map(|it| it.say(now, before, lang)).collect();
            if !said.is_empty() {
                Line::new(severity, lead, said.join(lang.pick(", ", "; ")))
            } else if now.severity() == Severity::Unknown {
                records.clone()
            } else if now.cell.outcome.lost > 0 && !self.losses_differ() {
                Line::new(
                    Severity::Loss,
                    lead,
                    words::in_both(
                        lang,
                        if now.loses_without_ack == before.loses_without_ack {
                            now.records(lang)
                        } else {
                            loss(&now.cell, lang)
                        },
                    ),
                )
            } else {
                Line::new(Severity::Unknown, lead, words::none(lang))
            }
        };
        let cost = if costs.iter().any(|it| it.is_harm()) {
            line(Severity::Loss, words::cost(lang), &costs)
        } else if now.cell.outcome.storage_factor == 1
            && [Effect::Loss, Effect::Storage].iter().all(|it| gains.contains(it))
        {
            // A single replica has no stale follower to elect, which must not pass for safety.
            Line::new(Severity::Loss, words::cost(lang), costs::of_replicas(1, lang))
        } else if costs.is_empty()
            && now.cell.is_clear()
            && let Some(risk) = now.added_risk(before, lang)
        {
            Line::new(Severity::Outage, words::cost(lang), risk)
        } else if costs.is_empty()
            && gains.contains(&Effect::Loss)
            && before.elects_sooner_than(now)
        {
            Line::new(Severity::Outage, words::cost(lang), words::leader_later(lang))
        } else if costs.is_empty() && now.fails_over_without_loss() {
            Line::new(Severity::Outage, words::cost(lang), mirror::still_at_risk(lang))
        } else {
            line(Severity::Outage, words::cost(lang), &costs)
        };
        let avoids_one_copy =
            before.one_copy.is_some() && now.one_copy.is_none() && now.acks == Acks::All;
        let gain = if gains.is_empty() && avoids_one_copy && now.severity() == Severity::Good {
            Line::new(Severity::Good, words::gain(lang), words::no_one_copy(lang))
        } else if gains.is_empty()
            && costs.contains(&Effect::Loss)
            && now.elects_sooner_than(before)
        {
            Line::new(Severity::Good, words::gain(lang), words::leader_sooner(lang))
        } else {
            line(Severity::Good, words::gain(lang), &gains)
        };
        [gain, cost]
    }

    /// What stands above one of two pictures while playback holds: how that run's writes and records fare.
    #[must_use]
    pub fn verdicts(&self, side: &Side, run: &Timeline, lang: Lang) -> Vec<Line> {
        let Some(before) = self.before() else { return Vec::new() };
        if !self.losses_differ()
            && [before, &self.now].iter().any(|it| it.group_verdict(lang).is_some())
        {
            return vec![
                side.group_verdict(lang)
                    .unwrap_or_else(|| Line::short(Severity::Unknown, mirror::skips_nothing(lang))),
            ];
        }
        let (cell, effects) = (&side.cell, Effect::between(before, &self.now).concat());
        let writes = match side.ack_time() {
            // A loss is shown at the moment of an election, when whether writes work says little.
            _ if self.losses_differ() => None,
            _ if cell.failed() > 0 && !effects.contains(&Effect::WriteOutage) => {
                Some(Line::short(Severity::Outage, failed_writes(lang, cell.failed_amount())))
            }
            Some(time)
                if effects.contains(&Effect::AckTime)
                    && !effects.contains(&Effect::WriteOutage) =>
            {
                let text = match side.acks {
                    Acks::None => words::no_ack(lang),
                    _ => words::ack(lang, ack_latency(lang, time)),
                };
                Some(Line::short(Severity::Unknown, text))
            }
            _ => write_state(run, side.position, lang),
        };
        let records = match &side.record {
            Some(record) if record.is_lost && cell.outcome.amounts().lost == Amount::Records(1) => {
                Some(words::record_lost(lang, &record.name))
            }
            _ if cell.is_harmed() => Some(CellLabel::of(cell, lang).headline),
            _ if side.severity() == Severity::Unknown || self.effects().is_none() => None,
            _ if self.losses_differ()
                && cell.outcome.acknowledged > 0
                && side.fails_over_without_loss() =>
            {
                return vec![Line::short(Severity::Unknown, mirror::none_lost_this_time(lang))];
            }
            None if cell.outcome.acknowledged == 0 && cell.failed() > 0 => {
                return vec![Line::short(
                    Severity::Outage,
                    failed_writes(lang, cell.failed_amount()),
                )];
            }
            Some(_) if before.cell.outcome.lost.max(self.now.cell.outcome.lost) > 1 => {
                Some(words::all_kept(lang))
            }
            Some(record) => Some(words::record_kept(lang, &record.name)),
            None => self.losses_differ().then(|| loss(cell, lang)),
        };
        writes.into_iter().chain(records.map(|text| Line::short(side.severity(), text))).collect()
    }
}

/// The effects that one line has room for: the most important, and the next unless that is minor beside it.
fn named(effects: &[Effect]) -> impl Iterator<Item = &Effect> {
    let second = match effects {
        [Effect::Loss, rest @ ..] => {
            rest.iter().find(|it| matches!(it, Effect::FailedWrites | Effect::Storage))
        }
        _ => effects.get(1).filter(|it| **it != Effect::AckTime),
    };
    effects.first().into_iter().chain(second)
}

impl Side {
    pub(super) fn is_complete(&self) -> bool {
        !self.cell.is_partial && self.cell.outcome.completion == Completion::Complete
    }

    /// A risk that this run has taken without harm, and the other has not.
    fn added_risk(&self, before: &Side, lang: Lang) -> Option<String> {
        let one_copy = self
            .one_copy
            .filter(|it| ![Some(*it), Some(OneCopy::Committed)].contains(&before.one_copy))
            .map(|it| match it {
                OneCopy::Committed => words::one_copy(lang),
                OneCopy::Possible => words::possible_one_copy(lang),
                OneCopy::Uncommitted => words::one_unread_copy(lang),
            });
        match (one_copy, self.acks < before.acks && self.was_lucky()) {
            (Some(one_copy), true) => Some(words::also_lucky(lang, one_copy)),
            (None, true) => Some(words::lucky(lang)),
            (None, false) if self.elects_sooner_than(before) => Some(words::unclean_risk(lang)),
            (None, false) if self.is_tiered && !before.is_tiered => Some(tiers::risk(lang)),
            (None, false) if Effect::TargetStorage.compare(self, before).is_lt() => {
                Some(mirror::fewer_replicas(lang))
            }
            (one_copy, false) => one_copy,
        }
    }

    fn severity(&self) -> Severity {
        match (self.cell.is_harmed(), self.cell.is_clear() && !self.never_writes()) {
            (true, _) => Severity::Loss,
            (false, true) => Severity::Good,
            (false, false) => Severity::Unknown,
        }
    }

    /// What happened to the records, with the cause of a loss that the settings seem to rule out.
    pub(super) fn records_with_cause(&self, lang: Lang) -> String {
        if self.records_result() == RecordsResult::EmptyLastLeader {
            words::empty_last_leader(lang)
        } else {
            self.records(lang)
        }
    }

    /// What happened to the records.
    pub(super) fn records(&self, lang: Lang) -> String {
        let cell = &self.cell;
        let loss = match self.records_result() {
            RecordsResult::OtherHarm => return CellLabel::of(cell, lang).headline,
            RecordsResult::NoneWritten => return words::none_written(lang),
            RecordsResult::NothingLost if cell.outcome.has_failed_over() => {
                return mirror::lucky(lang);
            }
            RecordsResult::NothingLost => return words::nothing_lost(lang),
            RecordsResult::Undecided => return words::undecided(lang),
            RecordsResult::LogLost | RecordsResult::EmptyLastLeader => {
                return words::log_lost(lang);
            }
            RecordsResult::PartitionLost => return words::partition_lost(lang),
            RecordsResult::SentLost(_)
                if let Amount::Bytes(bytes) = cell.outcome.amounts().lost =>
            {
                return capacity::sent_lost(lang, capacity::size(bytes));
            }
            RecordsResult::Lost(_) if let Amount::Bytes(bytes) = cell.outcome.amounts().lost => {
                return capacity::acked_lost(lang, capacity::size(bytes));
            }
            RecordsResult::MissingInTarget(_)
                if let Amount::Bytes(bytes) = cell.outcome.amounts().lost =>
            {
                return mirror::lacks(lang, capacity::size(bytes));
            }
            RecordsResult::MissingInTarget(count) => {
                mirror::lacks(lang, mirror::records(lang, count))
            }
            RecordsResult::SentLost(1) => words::one_sent_lost(lang),
            RecordsResult::SentLost(count) => words::many_sent_lost(lang, count),
            RecordsResult::Lost(1) => words::one_lost(lang),
            RecordsResult::Lost(count) => words::many_lost(lang, count),
        };
        match self.record.as_ref().filter(|it| it.is_lost) {
            Some(record) if cell.outcome.lost == 1 => words::naming(lang, loss, &record.name),
            Some(record) => words::naming_one_of(lang, loss, &record.name),
            None => loss,
        }
    }

    fn writes(&self, lang: Lang) -> Line {
        let time = |ms| short_duration(lang, ms);
        let text = match self.writes_result() {
            WritesResult::WentOn if self.unreadable().is_none() => {
                return Line::new(Severity::Good, words::writes(lang), words::went_on(lang));
            }
            WritesResult::WentOn => words::went_on(lang),
            WritesResult::Slowed(ms) => words::slowed(lang, ack_latency(lang, ms)),
            WritesResult::Waited(ms) => words::waited(lang, time(ms)),
            WritesResult::WaitedForRestart(ms) => words::waited_for_restart(lang, time(ms)),
            WritesResult::Paused(ms) => words::paused(lang, time(ms)),
            WritesResult::Failed(0, _) => failed_writes(lang, self.cell.failed_amount()),
            WritesResult::Failed(ms, _) if let Amount::Bytes(bytes) = self.cell.failed_amount() => {
                capacity::stopped_and_failed(lang, time(ms), capacity::size(bytes))
            }
            WritesResult::Failed(ms, count) => words::failed(lang, time(ms), count),
            WritesResult::UntilFailover(ms, count) => {
                let stop = if ms < OUTAGE_MS {
                    mirror::until_failover(lang)
                } else {
                    mirror::until_failover_after(lang, time(ms))
                };
                let failed = (count > 0).then(|| failed_writes(lang, self.cell.failed_amount()));
                Vec::from_iter([stop].into_iter().chain(failed)).join(lang.pick(", ", "; "))
            }
            WritesResult::Overloaded => capacity::pile_up(lang),
            WritesResult::NeverResumed => words::never_resumed(lang),
            WritesResult::NeverWork => words::never_work(lang),
        };
        let unreadable = self.unreadable().map(|ms| words::unreadable(lang, time(ms)));
        let parts = Vec::from_iter([text].into_iter().chain(unreadable));
        Line::new(Severity::Outage, words::writes(lang), parts.join(lang.pick(", ", "; ")))
    }
}

/// Whether a run with traffic accepts writes at a position.
#[must_use]
pub fn write_state(run: &Timeline, position: usize, lang: Lang) -> Option<Line> {
    (run.is_live() && run.clusters_at(position).active().producer().is_up())
        .then(|| availability(run, position, lang))
}

/// Whether any run would accept a write at a position.
#[must_use]
pub fn availability(run: &Timeline, position: usize, lang: Lang) -> Line {
    let Service { stopped, total, .. } = Service::at(run, position);
    let (severity, text) = match Availability::of(run.clusters_at(position).active(), run.acks()) {
        _ if (1..total).contains(&stopped.len()) => {
            (Severity::Outage, words::some_stopped(lang, stopped.len(), total))
        }
        Availability::Writable if writes_to_former_leader(run.clusters_at(position).active()) => {
            (Severity::Outage, words::at_former_leader(lang))
        }
        Availability::Writable => (Severity::Unknown, Text::Writable.text(lang).to_owned()),
        Availability::Blocked => (Severity::Outage, words::blocked(lang)),
        Availability::NoLeader => (Severity::Outage, Text::NoLeader.text(lang).to_owned()),
    };
    Line::short(severity, text)
}

/// Such writes can be acknowledged, and the new leader never gets them.
fn writes_to_former_leader(state: &Cluster) -> bool {
    let mut obstacles =
        state.traffic().running().filter_map(|it| state.obstacle(it.partition, it.acks));
    obstacles.any(|it| matches!(it, Obstacle::FormerLeader { client: Node::Producer, .. }))
}
