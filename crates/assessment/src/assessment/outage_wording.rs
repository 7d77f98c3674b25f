//! The length of an outage in words.

use highwater_messages::step::list;
use highwater_messages::{Lang, assessment as words, capacity, consumers};
use highwater_scenario::availability::OutageCause;

use super::{
    Assessment, Ending, LONG_OUTAGE_MS, Measure, OUTAGE_MS, Outages, WaitsFor, coarse_duration,
    short_duration,
};

impl Outages {
    /// `for 10 s`, `until broker 1 returns`, or `twice, for 21 s in all`, with the cause of repeated outages.
    #[must_use]
    pub fn extent(self, total: &str, lang: Lang) -> String {
        if let Some(waits_for) = self.waits_for {
            return waits_for.text(lang);
        }
        let times = match self.count {
            ..=1 => {
                return match self.ending {
                    Ending::Repaired { by, recovery: recovery @ LONG_OUTAGE_MS.., .. } => {
                        words::until_and_after(lang, by.text(lang), coarse_duration(lang, recovery))
                    }
                    Ending::Repaired { by, .. } => {
                        words::until_in_this_run(lang, by.text(lang), total)
                    }
                    Ending::ByItself => words::until_recovery(lang, total),
                    Ending::WithRepair => words::for_at_least(lang, total),
                    Ending::Unknown => words::for_time(lang, total),
                };
            }
            _ if let Ending::Repaired { by, count: count @ 2.., .. } = self.ending => {
                let repairs = words::until_repairs(lang, count, by.text(lang));
                return words::until_in_this_run(lang, repairs, total);
            }
            2 if let Some(repair) = self.ending.repair() => {
                return words::twice_until(lang, repair.text(lang), total);
            }
            count if let Some(repair) = self.ending.repair() => {
                return words::several_until(lang, count, repair.text(lang), total);
            }
            2 => words::twice(lang, total),
            count => words::several_times(
                lang,
                count,
                short_duration(lang, self.longest.max(OUTAGE_MS)),
                total,
            ),
        };
        match self.cause {
            Some(OutageCause::NoLeader) => words::while_leaderless(lang, times),
            Some(OutageCause::BelowMinimum) => words::while_below_minimum(lang, times),
            Some(OutageCause::StalledFollower) => words::while_follower_lags(lang, times),
            Some(
                OutageCause::OpenTransaction | OutageCause::BlockedCommit | OutageCause::Other,
            )
            | None => times,
        }
    }

    /// The same without a time that the script has chosen.
    #[must_use]
    pub fn own_extent(self, total: &str, lang: Lang) -> String {
        match self.ending {
            Ending::Repaired { by, count: count @ 2.., recovery: ..LONG_OUTAGE_MS, .. } => {
                words::until_repairs(lang, count, by.text(lang))
            }
            Ending::Repaired { by, recovery: ..LONG_OUTAGE_MS, .. } => by.text(lang),
            Ending::Repaired { .. } => Outages { count: 1, ..self }.extent(total, lang),
            Ending::Unknown | Ending::ByItself | Ending::WithRepair => self.extent(total, lang),
        }
    }
}

impl Assessment {
    /// How the outage of writes or of reads ends, as a clause without a time that the script has chosen.
    #[must_use]
    pub fn describe_ending(&self, measure: Measure, lang: Lang) -> String {
        let (outages, time) = (self.outages(measure).unwrap_or_default(), self.number(measure));
        let time = short_duration(lang, time);
        let extent = outages.own_extent(&time, lang);
        match (measure, outages.ending) {
            (Measure::WithoutReads, Ending::Repaired { .. })
                if outages.cause == Some(OutageCause::BelowMinimum) =>
            {
                words::minimum_blocks_reads(lang, extent)
            }
            (Measure::WithoutReads, Ending::Repaired { .. }) => words::reads_stop(lang, extent),
            (_, Ending::Repaired { .. }) if self.is_producer_idle => {
                words::unavailable(lang, extent)
            }
            (_, Ending::Repaired { .. }) => words::writes_stop(lang, extent),
            (Measure::WithoutWrites, Ending::ByItself)
                if outages.count == 1 && !self.is_producer_idle =>
            {
                words::resume_by_themselves(lang, time)
            }
            _ => self.describe(measure, lang),
        }
    }
}

impl WaitsFor {
    /// `until broker 1 returns`
    #[must_use]
    pub fn text(self, lang: Lang) -> String {
        match self {
            WaitsFor::Brokers { needed, labels, .. } => {
                let ids = Vec::from_iter(labels.split_whitespace().map(str::to_owned));
                match (&ids[..], usize::from(needed)) {
                    ([], 1) => words::until_any_broker(lang),
                    ([], count) => words::until_brokers(lang, count),
                    ([only], _) => words::until_broker(lang, only),
                    ([others @ .., last], 1) => words::until_one_of(lang, others.join(", "), last),
                    (_, count) if count == ids.len() => words::until_all_of(lang, list(lang, &ids)),
                    (_, count) => words::until_some_of(lang, count, list(lang, &ids)),
                }
            }
            WaitsFor::Zone { name, .. } => words::until_zone(lang, name.as_str()),
            WaitsFor::Quorum => words::until_quorum(lang),
            WaitsFor::Network => words::until_network(lang),
            WaitsFor::Controller => words::until_controller(lang),
            WaitsFor::Leader => words::until_leader(lang),
            WaitsFor::LargerIsr => words::until_larger_isr(lang),
            WaitsFor::Follower => words::until_follower(lang),
            WaitsFor::LowerMinimum => words::until_lower_minimum(lang),
            WaitsFor::LowerWriteRate => words::until_lower_write_rate(lang),
            WaitsFor::FasterLeader => capacity::until_faster_leader(lang),
            WaitsFor::Connection => words::until_connection(lang),
            WaitsFor::Coordinator => consumers::until_coordinator(lang),
            WaitsFor::Transaction => consumers::until_transaction(lang),
            WaitsFor::RemoteStorage => consumers::until_remote_storage(lang),
        }
    }
}
