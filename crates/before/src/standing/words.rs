//! Chooses the catalogue entries for a topic's current state.

use highwater_explorer::map::Fewest;
use highwater_phrase::{Lang, before as text};

use super::{Advice, Blow, Endurance, EventKind, Mishap, Remedy};
use crate::words::impact;
use crate::{Situation, Toll};

/// What happens, as somebody who runs a cluster says it.
pub(super) fn kind(lang: Lang, kind: EventKind) -> String {
    match kind {
        EventKind::Restart => text::kind_shutdown(lang),
        EventKind::ProcessDies => text::kind_crash(lang),
        EventKind::PowerFails => text::kind_power_loss(lang),
        EventKind::LinkCut => text::kind_isolation(lang),
        EventKind::DiskEmpty => text::kind_disk_loss(lang),
        EventKind::Returns => text::kind_first_return(lang),
    }
}

/// What happens to whom, in a cell.
pub(super) fn blow(lang: Lang, situation: &Situation, blow: &Blow) -> String {
    let ids = blow.brokers.iter().map(|broker| situation.id(*broker).to_string());
    let ids = ids.collect::<Vec<_>>().join(", ");
    let whom = if blow.is_any && 1 < blow.brokers.len() {
        text::any_broker(lang)
    } else {
        text::brokers(lang, ids)
    };
    format!("{} ({whom})", kind(lang, blow.kind))
}

/// Partitions of which the same is said; not all of hundreds.
pub(super) fn names(lang: Lang, names: &[&str]) -> String {
    const SHOWN: usize = 8;
    let shown = names[..names.len().min(SHOWN)].join(", ");
    match names.len().saturating_sub(SHOWN) {
        0 => shown,
        more => text::and_more(lang, shown, more),
    }
}

/// How many brokers may die.
pub(super) fn numbers(
    lang: Lang,
    endurance: &Endurance,
    until_lost: Option<Fewest>,
) -> Vec<(String, String)> {
    let mut lines = Vec::new();
    if let Some(count) = endurance.until_blocked {
        let value =
            if count == 0 { text::already_blocked(lang) } else { text::more_failures(lang, count) };
        lines.push((text::until_blocked(lang), value));
    }
    let value = until_lost.map(|fewest| match fewest {
        Fewest::Faults(0) => text::lost_without_failure(lang),
        Fewest::Faults(count) => text::lost_at(lang, count),
        Fewest::AtMost(count) => text::lost_at_most(lang, count),
        Fewest::MoreThan(count) => text::lost_above(lang, count),
        Fewest::Unknown => text::unknown(lang),
    });
    lines.extend(value.map(|value| (text::until_lost(lang), value)));
    lines
}

/// Harm without any event.
pub(super) fn lost_anyway(lang: Lang, name: &str, toll: Toll) -> String {
    text::state_harmful(lang, impact(lang, name, toll))
}

/// The event that does most harm.
pub(super) fn loses(lang: Lang, situation: &Situation, blow: &Blow) -> String {
    text::state_at_risk(
        lang,
        event(lang, situation, blow),
        impact(lang, &situation.name, blow.toll),
    )
}

/// Nothing is lost, but writes have to wait.
pub(super) fn stops(lang: Lang, situation: &Situation, blow: &Blow) -> String {
    text::state_may_block(lang, event(lang, situation, blow), &situation.name)
}

/// What happens to the first of the brokers, as part of a verdict.
fn event(lang: Lang, situation: &Situation, blow: &Blow) -> String {
    let id = blow.brokers.first().map(|broker| situation.id(*broker)).unwrap_or_default();
    match blow.kind {
        EventKind::Restart => text::on_shutdown(lang, id),
        EventKind::ProcessDies => text::on_crash(lang, id),
        EventKind::PowerFails => text::on_power_loss(lang, id),
        EventKind::LinkCut => text::on_isolation(lang, id),
        EventKind::DiskEmpty => text::on_disk_loss(lang, id),
        EventKind::Returns => text::on_first_return(lang, id),
    }
}

/// What to set and why.
pub(super) fn advice(lang: Lang, topics: &[&str], advice: Advice) -> String {
    let action = match advice.remedy {
        Remedy::Replicas(count) => text::set_replicas(lang, count),
        Remedy::Minimum(count) => text::set_min_isr(lang, count),
        Remedy::CleanElections => text::disable_unclean(lang),
    };
    let paragraph = format!("{}: {action}. {}", names(lang, topics), reason(lang, advice));
    match (advice.must_wait, advice.remedy) {
        (false, _) => paragraph,
        (true, Remedy::Replicas(_)) => format!("{paragraph} {}", text::postpone_plan(lang)),
        (true, _) => format!("{paragraph} {}", text::postpone_setting(lang)),
    }
}

fn reason(lang: Lang, advice: Advice) -> String {
    match (advice.remedy, advice.mishap) {
        (Remedy::Replicas(_), _) if advice.replicas == 1 => text::risk_one_replica(lang),
        (Remedy::Replicas(_), _) => text::risk_two_replicas(lang),
        (_, Mishap::OneDown) => text::risk_restart(lang),
        (_, Mishap::LastCopy) => text::risk_last_replica(lang),
        (_, Mishap::StaleLeader) => text::risk_stale_leader(lang),
    }
}
