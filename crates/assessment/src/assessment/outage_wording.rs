//! The length of an outage in words.

use highwater_messages::{Lang, assessment as words, capacity, consumers};
use highwater_scenario::availability::OutageCause;

use super::{OUTAGE_MS, Outages, WaitsFor, short_duration};

impl Outages {
    /// `for 10 s`, `until broker 1 returns`, or `twice, for 21 s in all`, with the cause of repeated outages.
    #[must_use]
    pub fn extent(self, total: &str, lang: Lang) -> String {
        if let Some(waits_for) = self.waits_for {
            return waits_for.text(lang);
        }
        let times = match self.count {
            1 if self.ends_with_quorum => return words::until_quorum_returned(lang, total),
            0 | 1 => return words::for_time(lang, total),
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
}

impl WaitsFor {
    /// `until broker 1 returns`
    #[must_use]
    pub fn text(self, lang: Lang) -> String {
        match self {
            WaitsFor::Broker(id) => words::until_broker(lang, id),
            WaitsFor::Brokers(1) => words::until_any_broker(lang),
            WaitsFor::Brokers(count) => words::until_brokers(lang, count),
            WaitsFor::EligibleReplica => words::until_eligible_replica(lang),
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
