//! The sentences of the answer.

mod change;
mod choices;
mod doubts;
mod headline;
mod rows;
mod settings;

use highwater_messages::step::list;
use highwater_messages::{Lang, my_app as words};

use crate::change::safer_topic;
use crate::choices::{PROFILE, Values};
use crate::context::Context;
use crate::outcomes::{Outcome, Runs, Verdict};
use crate::settings::{MIN_ISR, Origin, REPLICATION_FACTOR};
use crate::variants::{Player, Variant, Variants};
pub(crate) use change::change;
pub(crate) use choices::{choices_after_error, questions, switches};
pub(crate) use headline::headline;
pub(crate) use rows::row;
pub(crate) use settings::{settings, warnings};

impl Outcome {
    pub(crate) fn title(self, lang: Lang) -> String {
        [
            words::lost,
            words::not_written,
            words::written_twice,
            words::never_processed,
            words::processed_twice,
        ][self as usize](lang)
    }

    /// The titles in quotation marks, if there are any.
    fn titles(outcomes: impl Iterator<Item = Outcome>, lang: Lang) -> Option<String> {
        let titles = Vec::from_iter(outcomes.map(|it| format!("“{}”", it.title(lang))));
        (!titles.is_empty()).then(|| list(lang, &titles))
    }
}

pub(crate) fn disasters(runs: &Runs, variants: &Variants, lang: Lang) -> Vec<String> {
    let is_known = |outcome: &Outcome| {
        matches!(variants.verdicts[*outcome as usize], Verdict::Yes | Verdict::No)
    };
    let line = |outcome: Outcome| {
        let titles =
            Vec::from_iter(runs.showing(outcome).map(|it| format!("“{}”", it.title(lang))));
        let (total, names) = (runs.0.len(), titles.join(", "));
        match (outcome, titles.len()) {
            (Outcome::Lost, 0) if runs.undecided().is_none() => {
                Some(words::disasters_keep(lang, total))
            }
            (_, 0) => None,
            (Outcome::Lost, count) => {
                let safer =
                    safer_topic(&variants.all[0].application).filter(|(_, fewer)| *fewer < count);
                let safer = safer.map(|(changes, fewer)| {
                    let changes = changes.iter().map(|(it, value)| format!("{}={value}", it.name));
                    format!(
                        " {}",
                        words::safer_topic(lang, list(lang, &Vec::from_iter(changes)), fewer)
                    )
                });
                Some(words::disasters_lose(lang, count, total, names) + &safer.unwrap_or_default())
            }
            (_, count) => Some(words::disasters_skip(lang, count, total, names)),
        }
    };
    [Outcome::Lost, Outcome::NeverProcessed].into_iter().filter(is_known).filter_map(line).collect()
}

/// A warning for each profile with a worse answer, where a file names the active one. A deployment often overrides that.
pub(crate) fn worse_profiles(player: &Player<'_>, variants: &Variants) -> Vec<String> {
    let (lang, values) = (player.context.lang, Values::new(player.context.options));
    let (active, profiles) = &variants.all[0].application.settings.profiles;
    let is_from_file = values.get(PROFILE).is_none()
        && variants.all.iter().all(|it| it.application.values.get(PROFILE).is_none());
    let warning = |profile: &String| {
        let other = player.variants(&values.with(PROFILE, profile)).ok()?;
        let is_worse = |it: &Outcome| {
            variants.all.iter().all(|own| own.simulated[*it as usize] == Verdict::No)
                && other.all.iter().any(|variant| {
                    matches!(variant.simulated[*it as usize], Verdict::Yes | Verdict::NotKnown)
                })
        };
        let rows = Outcome::titles(Outcome::ALL.into_iter().filter(is_worse), lang)?;
        Some(words::worse_profile(lang, active.join(","), profile, rows))
    };
    let others =
        profiles.iter().filter(|it| is_from_file && *it != "default" && !active.contains(it));
    others.filter_map(warning).collect()
}

pub(crate) fn assumptions(context: &Context<'_>, variant: &Variant) -> Vec<String> {
    let (lang, application) = (context.lang, &variant.application);
    let settings = &application.settings;
    let (rf, min_isr, kafka) =
        (settings.text(REPLICATION_FACTOR), settings.text(MIN_ISR), application.kafka);
    let mut all = vec![match settings.values[MIN_ISR].origin {
        _ if !application.topic.is_described => words::assumed_topic(lang, kafka, rf, min_isr),
        Origin::Assumed => {
            words::topic_without_minimum(lang, kafka, &application.topic.name, rf, min_isr)
        }
        _ => words::described_topic(lang, kafka, &application.topic.name, rf, min_isr),
    }];
    all.extend(application.short_isr().map(|count| words::plays_short_isr(lang, count)));
    if settings.sides.iter().any(|side| !settings.is_logged(*side)) {
        all.push(words::code_can_override(lang));
    }
    all.push(words::everyday(lang));
    all
}
