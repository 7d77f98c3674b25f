//! Says which limit has ended a run, what used it, and what to change.

use highwater_engine::cluster::Activity;
use highwater_engine::ledger::{COMMITS_MAX, RECORDS_MAX};
use highwater_messages::{Lang, budget, capacity, grouped};
use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;
use highwater_scenario::budget::{Exhaustion, Expense, RunLimit};

/// `None` if the run can continue.
#[must_use]
pub fn explain(run: &Timeline, lang: Lang) -> Option<String> {
    Some(describe(run.exhaustion()?, run.last().now(), lang))
}

/// The explanation for a run that reached its limit at `time`.
#[must_use]
pub fn describe(Exhaustion { limit, expense }: Exhaustion, time: Millis, lang: Lang) -> String {
    let time = &capacity::estimate(lang, time);
    let limit = match limit {
        RunLimit::Records => budget::records(lang, time, grouped(RECORDS_MAX.into())),
        RunLimit::Commits => budget::commits(lang, time, grouped(COMMITS_MAX.into())),
        RunLimit::Steps => budget::steps(lang, time),
    };
    let advice = match expense {
        Expense::TrafficInRecords => budget::traffic_in_records,
        Expense::Setting => budget::setting,
        Expense::Length => budget::length,
        Expense::Script => budget::script,
        Expense::Unsteady(Activity::Writes) => budget::writes,
        Expense::Unsteady(Activity::Transactions) => budget::transactions,
        Expense::Unsteady(Activity::Machines) => budget::machines,
        Expense::Unsteady(Activity::Copies) => budget::copies,
        Expense::Unsteady(Activity::Brokers) => budget::brokers,
        Expense::Unsteady(Activity::Groups) => budget::groups,
        Expense::Unsteady(Activity::Retention) => budget::retention,
        Expense::Unsteady(Activity::Mirror) => budget::mirror,
    };
    format!("{limit} {}", advice(lang))
}
