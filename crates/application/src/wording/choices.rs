//! The questions and the switches, with their labels.

use highwater_messages::{Lang, my_app as words};
use highwater_protocol::version::Release;

use crate::Options;
use crate::choices::*;
use crate::context::{Context, OLD_CLIENT};
use crate::doubts::{Cause, Doubt};
use crate::outcomes::{Outcome, Verdict};
use crate::settings::{Setting, Side};
use crate::variants::Variants;

/// The most topics in the menu of topics.
const TOPICS_MAX: usize = 200;

fn choice(
    name: &str,
    label: String,
    values: impl IntoIterator<Item = String>,
    value: Option<&str>,
) -> Choice {
    let values = values.into_iter().map(|value| (value.clone(), value)).collect();
    Choice { name: name.to_owned(), label, values, value: value.map(str::to_owned) }
}

fn question(Question { name, subject, values }: &Question, lang: Lang) -> Choice {
    let label = match subject {
        Subject::Profile if name == PROFILE => words::which_profile(lang),
        Subject::Profile => words::which_value(lang, name),
        Subject::Placeholder(setting) if name == setting => words::which_value(lang, name),
        Subject::Placeholder(setting) => words::which_placeholder(lang, name, setting),
        Subject::Client(Side::Producer) => words::which_producer(lang),
        Subject::Client(_) => words::which_consumer(lang),
        Subject::ClientVersion => words::which_client(lang),
        Subject::Topic => words::which_topic(lang),
        Subject::Source => words::is_source_used(lang, name),
        Subject::Order => words::which_wins(lang),
    };
    labelled(choice(name, label, values.clone(), None), lang)
}

/// A choice with words for the values that are not Kafka's.
fn labelled(mut choice: Choice, lang: Lang) -> Choice {
    let switch = SWITCHES.into_iter().find(|it| it.name == choice.name);
    for (value, label) in &mut choice.values {
        let index = switch.and_then(|it| it.values.iter().position(|it| it == value));
        *label = match (switch.zip(index), &**value) {
            (Some((switch, index)), _) => labels(switch)[index + 1](lang),
            (_, "false") if choice.name.starts_with("with-") => words::without_client(lang),
            (_, "true") if choice.name.starts_with("with-") => words::with_defaults(lang),
            (_, IGNORED) => words::has_no_settings(lang),
            (_, USED) => words::is_used(lang),
            (_, "") => words::not_chosen(lang),
            _ => continue,
        };
    }
    choice
}

/// The label of a choice that settles a doubt, or that the user has made.
fn label_of(name: &str, lang: Lang) -> String {
    match SWITCHES.into_iter().find(|it| it.name == name) {
        Some(switch) => labels(switch)[0](lang),
        None if name == WITH_PRODUCER => words::with_producer(lang),
        None if name == WITH_CONSUMER => words::with_consumer(lang),
        None if name == PROFILE => words::profile(lang),
        None if name == PREFER => words::which_wins(lang),
        None if name == TOPIC => words::topic(lang),
        None => name.to_owned(),
    }
}

/// What the files leave open: the values that were tried, and the choices that settle the doubts.
pub(crate) fn questions(variants: &Variants, lang: Lang) -> Vec<Choice> {
    let mut all = Vec::from_iter(variants.questions.iter().map(|it| question(it, lang)));
    for variant in &variants.all {
        let open = Outcome::ALL
            .into_iter()
            .filter(|it| variants.verdicts[*it as usize] == Verdict::NotKnown);
        let is_foreign = |it: &Doubt| matches!(it.cause, Cause::Framework | Cause::Library);
        // No value of a setting settles a row of a client that is not simulated.
        let doubts = open.flat_map(|outcome| {
            let has_foreign = variant.doubts(outcome).any(is_foreign);
            variant.doubts(outcome).filter(move |it| !has_foreign || is_foreign(it))
        });
        for (name, values) in doubts.filter_map(|it| it.choice(&variant.application.settings)) {
            let label = match &values[..] {
                [only] if only == IGNORED => words::does_it_matter(lang, &name),
                _ if name == CLIENT_VERSION => words::which_java_client(lang),
                _ if name == PROCESSING.name => words::when_processed(lang),
                _ if name == FAILED_RECORD.name => words::what_of_failed(lang),
                _ if name == WITH_PRODUCER => words::has_producer(lang),
                _ if name == WITH_CONSUMER => words::has_consumer(lang),
                _ if name == PROFILE => words::which_profile(lang),
                _ => words::which_real_value(lang, &name),
            };
            let is_new = all.iter().all(|it| it.name != name);
            all.extend(is_new.then(|| labelled(choice(&name, label, values, None), lang)));
        }
    }
    all
}

/// The user's choices that are not among some others, so that each can be seen and taken back.
fn add_chosen(all: &mut Vec<Choice>, shown: &[Choice], options: &Options, lang: Lang) {
    for (name, value) in options.values.iter().filter(|(_, value)| !value.is_empty()) {
        let is_new = all.iter().chain(shown).all(|it| it.name != *name);
        let tried = Setting::of_client(name).map_or(&[][..], |it| it.tried);
        let others = tried.iter().filter(|it| *it != value).map(ToString::to_string);
        let values = [value.clone()].into_iter().chain(others).chain([String::new()]);
        let made = || choice(name, label_of(name, lang), values, Some(value));
        all.extend(is_new.then(|| labelled(made(), lang)));
    }
}

fn client_version(release: &str, lang: Lang) -> Choice {
    let mut values = vec![Release::LATEST.name(), Release::LAST_WITH_ZOOKEEPER.name(), OLD_CLIENT];
    values.extend((!values.contains(&release)).then_some(release));
    choice(
        CLIENT_VERSION,
        words::client_version(lang),
        values.into_iter().map(str::to_owned),
        Some(release),
    )
}

/// What a user can change if a client would not start.
pub(crate) fn choices_after_error(options: &Options, lang: Lang) -> Vec<Choice> {
    let chosen = Values::new(options);
    let mut all =
        vec![client_version(chosen.get(CLIENT_VERSION).unwrap_or(Release::LATEST.name()), lang)];
    add_chosen(&mut all, &[], options, lang);
    all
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
            words::process_in_workers,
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

/// What the answer assumes, apart from what `questions` asks.
pub(crate) fn switches(
    context: &Context<'_>,
    variants: &Variants,
    questions: &[Choice],
) -> Vec<Choice> {
    let (lang, application) = (context.lang, &variants.all[0].application);
    let (settings, chosen) = (&application.settings, Values::new(context.options));
    let mut all = Vec::new();
    let mut add = |name: &str, values: &mut dyn Iterator<Item = &str>, value: &str| {
        let mut values = Vec::from_iter(values.map(str::to_owned));
        values.extend(values.iter().all(|it| it != value).then(|| value.to_owned()));
        all.push(labelled(choice(name, label_of(name, lang), values, Some(value)), lang));
    };
    let (active, profiles) = &settings.profiles;
    if variants.all.iter().all(|it| it.application.settings.profiles.0 == *active)
        && profiles.len() > 1
    {
        add(
            PROFILE,
            &mut profiles.iter().map(String::as_str),
            chosen.get(PROFILE).unwrap_or(&active.join(",")),
        );
    }
    let topics =
        context.described.topics.iter().map(|it| &*it.name).filter(|it| !it.starts_with('_'));
    if application.topic.is_described && topics.clone().count() > 1 {
        add(TOPIC, &mut topics.take(TOPICS_MAX), &application.topic.name);
    }
    for (name, side) in [WITH_PRODUCER, WITH_CONSUMER].into_iter().zip(Side::CLIENTS) {
        if !settings.has(side) || chosen.get(name) == Some("true") {
            add(name, &mut ["false", "true"].into_iter(), &settings.has(side).to_string());
        }
    }
    for switch in SWITCHES.into_iter().filter(|switch| settings.has(switch.side)) {
        add(switch.name, &mut switch.values.iter().copied(), application.switch(switch));
    }
    let has_defaults = settings.has(Side::Producer) && !settings.is_logged(Side::Producer);
    all.extend(
        application
            .kafka
            .client_release()
            .filter(|_| has_defaults)
            .map(|it| client_version(it.name(), lang)),
    );
    all.retain(|switch| questions.iter().all(|it| it.name != switch.name));
    add_chosen(&mut all, questions, context.options, lang);
    all
}
