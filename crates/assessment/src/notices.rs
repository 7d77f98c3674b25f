//! What a reader is told about a script that did not play as it is written.

use highwater_engine::Cluster;
use highwater_messages::step::{Clause, Records};
use highwater_messages::{Label, Lang, outcome, releases};
use highwater_messages::{Locale, capacity, metadata};
use highwater_scenario::condition::{Claim, Condition, Polarity};
use highwater_scenario::roles::Role;
use highwater_scenario::{Deviation, DeviationKind, Fit, Held, ScriptEnd, Timeline};

use crate::changed;

/// What is wrong with the text itself: it ended early, or an expectation fails under the settings it was written for.
#[must_use]
pub fn errors(timeline: &Timeline, lang: Lang) -> Vec<String> {
    errors_by_line(timeline, lang).into_iter().map(|(_, text)| text).collect()
}

/// The [`errors`], each with its line.
#[must_use]
pub fn errors_by_line(timeline: &Timeline, lang: Lang) -> Vec<(u32, String)> {
    let (scenario, end) = (timeline.model(), timeline.script_end());
    let ended = match end {
        ScriptEnd::Finished => None,
        ScriptEnd::Stuck { line, .. }
        | ScriptEnd::Stopped { line, .. }
        | ScriptEnd::Refused { line, .. }
        | ScriptEnd::TooLong { line } => {
            let mut sentences = vec![changed::ended(end, scenario, lang).say(lang)];
            sentences.extend(crate::exhaustion::explain(timeline, lang));
            Some((*line, sentences.join(" ")))
        }
    };
    let failed = timeline
        .expectations()
        .iter()
        .filter(|it| it.held == Held::No && timeline.fit() != Fit::Changed);
    let failed = failed.map(|expectation| {
        let found = expectation
            .found
            .as_ref()
            .map(|found| scenario.format_found(&expectation.condition, found));
        let expected = scenario.format_expectation(expectation);
        let text = outcome::failed(
            lang,
            expectation.line,
            &expected,
            found.as_deref().unwrap_or("leader = none"),
        );
        (expectation.line, text)
    });
    let mut errors: Vec<_> = ended.into_iter().chain(failed).collect();
    errors.extend(errors.first().map(|(line, _)| *line).zip(restoring_hint(timeline, lang)));
    errors
}

/// How to make a text pass that was written for a default that has been corrected since.
#[must_use]
pub fn restoring_hint(timeline: &Timeline, lang: Lang) -> Option<String> {
    timeline.restoring_line().map(|line| releases::restores_session(lang, line))
}

/// Each thing that went differently, once, with the position at which it first did.
#[must_use]
pub fn deviations(timeline: &Timeline, lang: Lang) -> Vec<(usize, String)> {
    let mut notices: Vec<(usize, String)> = Vec::new();
    for found in timeline.deviations() {
        let text = deviation(timeline, found, lang);
        if notices.iter().all(|(_, known)| *known != text) {
            notices.push((found.position, text));
        }
    }
    notices
}

/// What a minimum above the replication factor does in this run, if it has one.
#[must_use]
pub fn min_above_rf(timeline: &Timeline, lang: Lang) -> Option<String> {
    let scenario = timeline.model();
    let settings = scenario.effective_settings(&timeline.settings().in_force(scenario));
    outcome::min_above_rf(
        lang,
        timeline.last().kafka(),
        settings.min_insync_replicas()?,
        settings.replication_factor()?,
    )
}

/// One line that went differently.
#[must_use]
pub fn deviation(timeline: &Timeline, deviation: &Deviation, lang: Lang) -> String {
    let locale = &Locale::of(lang, timeline.last());
    let (scenario, line) = (timeline.model(), deviation.line);
    match &deviation.kind {
        DeviationKind::UnfilledRole(Role::Leader) => Label::SkippedNoLeader.text(lang).to_owned(),
        DeviationKind::UnfilledRole(_) => Label::SkippedNoFollower.text(lang).to_owned(),
        DeviationKind::Overridden(command) => {
            locale.skipped_command(line, &scenario.format_command(command), None)
        }
        DeviationKind::CommandSkipped(command, why) => {
            locale.skipped_command(line, &scenario.format_command(command), Some(why))
        }
        DeviationKind::WaitGivenUp { wanted, found } => {
            let state = timeline.state_at(deviation.position);
            let instead = found.parts().into_iter().find_map(|part| instead(&state, part));
            locale.abandoned_wait(line, &scenario.format_condition(wanted), instead.as_ref())
        }
    }
}

/// What was found, in plain words.
fn instead(cluster: &Cluster, found: &Condition) -> Option<Clause> {
    let ledger = cluster.ledger();
    let batch = |name: &str| ledger.by_name(name).map(|id| ledger.batch(id));
    Some(match &found.claim {
        Claim::Leo(partition, broker, _)
        | Claim::Hw(partition, broker, _)
        | Claim::IsrHas(partition, broker)
        | Claim::Fetching(partition, broker)
        | Claim::Backlog(partition, broker, _)
        | Claim::FallingBehind(partition, broker)
            if cluster.replica(*broker, *partition).is_none() =>
        {
            Clause::NoReplica(*broker)
        }
        Claim::Has(broker, record)
            if cluster.replica(*broker, batch(&record.batch)?.partition).is_none() =>
        {
            Clause::NoReplica(*broker)
        }
        Claim::Pending(record)
        | Claim::Acked(record)
        | Claim::Refused(record, _)
        | Claim::Unknown(record, _) => {
            let records = Records::Named(vec![record.to_string()]);
            Clause::Written { records, result: batch(&record.batch)?.outcome, holders: Vec::new() }
        }
        Claim::Lost(record) if found.polarity == Polarity::IsNot => {
            Clause::NotLost(record.to_string())
        }
        Claim::Leader(_, leader) => leader.map_or(Clause::NoLeader, Clause::Leader),
        Claim::Isr(partition, _) | Claim::IsrHas(partition, _) | Claim::IsrSize(partition, _) => {
            Clause::Isr { isr: cluster.registration(*partition)?.isr.clone(), elr: Vec::new() }
        }
        Claim::Leo(_, broker, end) => Clause::LogEnd(*broker, *end),
        Claim::Hw(_, _, offset) => Clause::HighWatermarkHeld(*offset),
        Claim::Consumed(offset) if found.polarity == Polarity::Is => Clause::Consumed(*offset),
        _ => return None,
    })
}

/// What has slowed down the producers most, in the cluster that they use or else in the one that they have left.
#[must_use]
pub fn slowdown_cause(run: &Timeline, lang: Lang) -> Option<String> {
    let clusters = run.last_clusters();
    [clusters.active(), clusters.source()].into_iter().find_map(|cluster| {
        let limited_by = cluster.traffic().shortfall().limited_by?;
        capacity::slowdown_cause(&Locale::of(lang, cluster), limited_by)
    })
}

/// The order of starts that avoids a race for the metadata of either cluster.
#[must_use]
pub fn metadata_race(run: &Timeline, lang: Lang) -> Option<String> {
    let clusters = run.last_clusters();
    clusters.sites().iter().find_map(|site| metadata::safe_order(clusters.get(*site), lang))
}
