//! The sentences of the answer.

mod change;
mod rows;
mod settings;

use highwater_messages::step::list;
use highwater_messages::{Lang, my_app as words};
use highwater_protocol::version::Release;

use crate::application::{Context, OLD_CLIENT};
use crate::change::safer_topic;
use crate::choices::*;
use crate::outcomes::{Outcome, Runs, Verdict};
use crate::settings::{MIN_ISR, Origin, REPLICATION_FACTOR, Side};
use crate::variants::{Player, Variants};
pub(crate) use change::change;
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

/// `drops_writes` says whether writes can fail, and the code ignores that.
pub(crate) fn headline(variants: &Variants, drops_writes: bool, lang: Lang) -> String {
    let is = |outcome: Outcome, verdict| variants.verdicts[outcome as usize] == verdict;
    let is_any = |outcomes: [Outcome; 2], verdict| outcomes.into_iter().any(|it| is(it, verdict));
    let [loses, repeats] = [
        [Outcome::Lost, Outcome::NeverProcessed],
        [Outcome::WrittenTwice, Outcome::ProcessedTwice],
    ];
    let sentence = match () {
        () if is(Outcome::Lost, Verdict::Yes) => words::can_lose,
        () if is(Outcome::NeverProcessed, Verdict::Yes) => words::can_skip,
        () if drops_writes => words::can_drop,
        () if is_any(loses, Verdict::NotKnown) && !variants.questions.is_empty() => words::depends,
        () if is_any(loses, Verdict::NotKnown) => words::loss_not_known,
        () if variants.verdicts == [Verdict::NoClient; 5] => words::no_clients,
        () if is(Outcome::Lost, Verdict::NoClient) && is_any(repeats, Verdict::Yes) => {
            words::processes_but_repeats
        }
        () if is(Outcome::Lost, Verdict::NoClient) => words::processes,
        () if is_any(repeats, Verdict::Yes) => words::keeps_but_repeats,
        () => words::keeps,
    };
    sentence(lang)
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
    let (lang, values) = (player.context.lang, Values(player.context.options.values.clone()));
    let (active, profiles) = &variants.all[0].application.settings.profiles;
    let is_from_file = values.get(PROFILE).is_none()
        && variants.all.iter().all(|it| it.application.values.get(PROFILE).is_none());
    let warning = |profile: &String| {
        let other = player.variants(&values.with(PROFILE, profile)).ok()?.verdicts;
        let is_worse = |it: &Outcome| {
            variants.verdicts[*it as usize] == Verdict::No
                && matches!(other[*it as usize], Verdict::Yes | Verdict::NotKnown)
        };
        let rows = Outcome::titles(Outcome::ALL.into_iter().filter(is_worse), lang)?;
        Some(words::worse_profile(lang, active.join(","), profile, rows))
    };
    let others =
        profiles.iter().filter(|it| is_from_file && *it != "default" && !active.contains(it));
    others.filter_map(warning).collect()
}

fn choice(
    name: &str,
    label: String,
    values: impl IntoIterator<Item = String>,
    value: Option<&str>,
) -> Choice {
    let values = values.into_iter().map(|value| (value.clone(), value)).collect();
    Choice { name: name.to_owned(), label, values, value: value.map(str::to_owned) }
}

pub(crate) fn question(Question { name, subject, values }: &Question, lang: Lang) -> Choice {
    let label = match subject {
        Subject::Profile if name == PROFILE => words::which_profile(lang),
        Subject::Profile => words::which_value(lang, name),
        Subject::Placeholder(setting) if name == setting => words::which_value(lang, name),
        Subject::Placeholder(setting) => words::which_placeholder(lang, name, setting),
        Subject::Client(Side::Producer) => words::which_producer(lang),
        Subject::Client(_) => words::which_consumer(lang),
        Subject::ClientVersion => words::which_client(lang),
        Subject::Topic => words::which_topic(lang),
    };
    choice(name, label, values.clone(), None)
}

/// The labels of a switch and of its values.
fn labels(switch: Switch) -> &'static [fn(Lang) -> String] {
    match switch {
        SEND_ERROR => {
            &[words::send_error, words::send_handle, words::send_ignore, words::send_resend]
        }
        PROCESSING => &[
            words::processing,
            words::process_inline,
            words::process_in_thread,
            words::process_after_commit,
        ],
        FAILED_RECORD => &[
            words::failed_record,
            words::failed_skip,
            words::failed_dead_letter,
            words::failed_stop,
        ],
        _ => &[words::redelivery, words::redelivery_process, words::redelivery_ignore],
    }
}

pub(crate) fn switches(context: &Context<'_>, variants: &Variants) -> Vec<Choice> {
    let (lang, application) = (context.lang, &variants.all[0].application);
    let (settings, chosen) = (&application.settings, Values(context.options.values.clone()));
    let labelled =
        |name: &str, label, values: &[&str], labels: &[fn(Lang) -> String], value: &str| {
            let values = values
                .iter()
                .zip(labels)
                .map(|(value, label)| ((*value).to_owned(), label(lang)))
                .collect();
            Choice { name: name.to_owned(), label, values, value: Some(value.to_owned()) }
        };
    let mut all = Vec::new();
    let (active, profiles) = &settings.profiles;
    if variants.all.len() == 1 && profiles.len() > 1 {
        let value = chosen.get(PROFILE).map_or(active.join(","), str::to_owned);
        let values =
            profiles.iter().cloned().chain((!profiles.contains(&value)).then(|| value.clone()));
        all.push(choice(PROFILE, words::profile(lang), values, Some(&value)));
    }
    for (name, side) in [WITH_PRODUCER, WITH_CONSUMER].into_iter().zip(Side::CLIENTS) {
        if !settings.has(side) || chosen.get(name) == Some("true") {
            let label = if side == Side::Producer {
                words::with_producer(lang)
            } else {
                words::with_consumer(lang)
            };
            let value = settings.has(side).to_string();
            all.push(labelled(
                name,
                label,
                &["false", "true"],
                &[words::without_client, words::with_defaults],
                &value,
            ));
        }
    }
    for switch in SWITCHES.into_iter().filter(|switch| settings.has(switch.side)) {
        let labels = labels(switch);
        all.push(labelled(
            switch.name,
            labels[0](lang),
            switch.values,
            &labels[1..],
            application.switch(switch),
        ));
    }
    let is_asked = variants.questions.iter().any(|question| question.name == CLIENT_VERSION);
    if let Some(release) = application.kafka.client_release().filter(|_| !is_asked)
        && settings.has(Side::Producer)
        && !settings.is_logged(Side::Producer)
    {
        let mut values =
            vec![Release::LATEST.name(), Release::LAST_WITH_ZOOKEEPER.name(), OLD_CLIENT];
        values.extend((!values.contains(&release.name())).then_some(release.name()));
        all.push(choice(
            CLIENT_VERSION,
            words::client_version(lang),
            values.into_iter().map(str::to_owned),
            Some(release.name()),
        ));
    }
    all
}

pub(crate) fn assumptions(context: &Context<'_>, variants: &Variants) -> Vec<String> {
    let (lang, application) = (context.lang, &variants.all[0].application);
    let settings = &application.settings;
    let (rf, min_isr, kafka) =
        (settings.text(REPLICATION_FACTOR), settings.text(MIN_ISR), application.kafka);
    let mut all = vec![match settings.values[MIN_ISR].origin {
        _ if context.topics.is_empty() => words::assumed_topic(lang, kafka, rf, min_isr),
        Origin::Assumed => {
            words::topic_without_minimum(lang, kafka, &application.topic, rf, min_isr)
        }
        _ => words::described_topic(lang, kafka, &application.topic, rf, min_isr),
    }];
    let is_missing = |name: &&String| *name != "default" && !settings.profiles.1.contains(name);
    let missing = Vec::from_iter(settings.profiles.0.iter().filter(is_missing).cloned());
    all.extend((!missing.is_empty()).then(|| words::missing_profile(lang, missing.join(", "))));
    if settings.sides.iter().any(|side| !settings.is_logged(*side)) {
        all.push(words::code_can_override(lang));
    }
    all.push(words::everyday(lang));
    all
}
