//! The figures of two releases that differ enough for an operator to notice, each as `name before → after`.

use std::cmp::Ordering;

use highwater_assessment::assessment::{Assessment, Harm, Measure};
use highwater_assessment::comparison::{Comparison, Tolerance};
use highwater_messages::Lang;

pub(super) fn compare(before: &Assessment, after: &Assessment) -> Comparison {
    Comparison::with_tolerance(before, after, Tolerance::Quarter)
}

/// Whether records come to more harm after the upgrade, or to less.
pub(super) fn harm_to_records(comparison: &Comparison) -> Ordering {
    let has_any = |measures: Vec<Measure>, run: &Assessment| {
        run.harms(Harm::Records).any(|harm| measures.contains(&harm))
    };
    if has_any(comparison.drawbacks(), &comparison.now) {
        Ordering::Greater
    } else if has_any(comparison.gains(), &comparison.before) {
        Ordering::Less
    } else {
        Ordering::Equal
    }
}

/// The harm to records in either run, whether or not it differs.
pub(super) fn loss(comparison: &Comparison, lang: Lang) -> Vec<String> {
    let is_harm = |measure: &Measure| {
        [&comparison.before, &comparison.now]
            .iter()
            .any(|run| run.harm(*measure) == Some(Harm::Records) && !run.repeats_another(*measure))
    };
    Measure::by_importance()
        .filter(is_harm)
        .map(|measure| change(comparison, measure, lang))
        .collect()
}

/// The outages and other costs that differ.
pub(super) fn availability(comparison: &Comparison, lang: Lang) -> Vec<String> {
    let named = [comparison.gains(), comparison.drawbacks()].concat();
    let others = comparison.differences.iter().filter(|difference| {
        difference.harm != Some(Harm::Records) && named.contains(&difference.measure)
    });
    others.map(|difference| change(comparison, difference.measure, lang)).collect()
}

fn change(comparison: &Comparison, measure: Measure, lang: Lang) -> String {
    let [before, after] = [&comparison.before, &comparison.now].map(|run| {
        let waits_for = run.outages(measure).and_then(|outages| outages.waits_for);
        waits_for.map_or_else(|| run.figure(measure, lang), |wait| wait.text(lang))
    });
    format!("{} {before} → {after}", measure.label(lang))
}
