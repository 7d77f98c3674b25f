//! The headline: the answer, and the conditions on which it rests.

use highwater_messages::step::list;
use highwater_messages::{Lang, my_app as words};

use super::doubts;
use crate::application::Application;
use crate::choices::*;
use crate::context::Context;
use crate::doubts::Cause;
use crate::outcomes::Outcome::{self, Lost, NeverProcessed, ProcessedTwice, WrittenTwice};
use crate::outcomes::{Verdict, depends_on_transactions};
use crate::settings::*;
use crate::variants::{Variant, Variants};

/// `shown` is the variant that the rows are about. `drops_writes` says whether writes can fail, and the code ignores that.
pub(crate) fn headline(
    context: &Context<'_>,
    variants: &Variants,
    shown: &Variant,
    drops_writes: bool,
) -> Vec<String> {
    let (lang, application) = (context.lang, &shown.application);
    let is = |outcome: Outcome, verdict| variants.verdicts[outcome as usize] == verdict;
    let is_any = |outcomes: [Outcome; 2], verdict| outcomes.into_iter().any(|it| is(it, verdict));
    let [loses, repeats] = [[Lost, NeverProcessed], [WrittenTwice, ProcessedTwice]];
    let skips_only_failed = application.values.get(FAILED_RECORD.name).is_none()
        && shown.runs.showing(NeverProcessed).all(|it| it.id.name == "record-keeps-failing");
    let sentence = match () {
        () if is(Lost, Verdict::Yes) => words::can_lose,
        () if is(NeverProcessed, Verdict::Yes) && skips_only_failed => words::can_skip_unless,
        () if is(NeverProcessed, Verdict::Yes) => words::can_skip,
        () if drops_writes => words::can_drop,
        () if is_any(loses, Verdict::NotKnown) && !variants.questions.is_empty() => words::depends,
        () if is_any(loses, Verdict::NotKnown) => words::loss_not_known,
        () if variants.verdicts == [Verdict::NoClient; 5] => words::no_clients,
        () if is(Lost, Verdict::NoClient) && is_any(repeats, Verdict::Yes) => {
            words::processes_but_repeats
        }
        () if is(Lost, Verdict::NoClient) => words::processes,
        () if is_any(repeats, Verdict::Yes) => words::keeps_but_repeats,
        () => words::keeps,
    };
    let mut all = vec![sentence(lang)];
    let has_yes = is_any(loses, Verdict::Yes);
    let open = loses.into_iter().find(|it| is(*it, Verdict::NotKnown) && !is(Lost, Verdict::Yes));
    if let Some(outcome) = open {
        all.extend(has_yes.then(|| words::loss_after_ack_not_known(lang)));
        let doubt = variants.all.iter().find_map(|it| it.doubts(outcome).next());
        all.extend(doubt.map(|it| doubts::sentence(it, lang)));
        let is_transactional = depends_on_transactions(application, outcome);
        all.extend(is_transactional.then(|| {
            words::has_transactions(lang, application.settings.cite(TRANSACTIONAL_ID, lang))
        }));
        let is_simulated = variants.questions.is_empty()
            && !has_yes
            && shown.doubts(outcome).all(|it| !it.replaces_defaults(outcome.side()));
        all.extend(match () {
            () if doubt.is_none() || !is_simulated => None,
            () if variants.may_have(Lost) => Some(words::otherwise_loses(lang)),
            () if variants.may_have(NeverProcessed) => Some(words::otherwise_skips(lang)),
            () => loses
                .iter()
                .all(|it| shown.simulated[*it as usize] != Verdict::NotKnown)
                .then(|| words::otherwise_keeps(lang)),
        });
    } else if variants.verdicts == [Verdict::NoClient; 5] {
        all.extend(application.settings.doubts.first().map(|it| doubts::sentence(it, lang)));
    } else {
        all.extend(about_topic(application, has_yes, lang));
        let conditions = conditions(application, variants, has_yes, lang);
        all.extend((!conditions.is_empty()).then(|| words::assumes(lang, list(lang, &conditions))));
        all.extend(
            (!has_yes && is(NeverProcessed, Verdict::NoClient))
                .then(|| words::no_consumer_at_all(lang)),
        );
        all.extend(
            (!has_yes && is(Lost, Verdict::NoClient)).then(|| words::no_producer_at_all(lang)),
        );
    }
    all.extend(application.settings.strict_deserializer().map(|_| words::blocks_partition(lang)));
    all
}

fn about_topic(application: &Application, has_yes: bool, lang: Lang) -> Option<String> {
    let (topic, settings) = (&application.topic, &application.settings);
    let rf = settings.text(REPLICATION_FACTOR);
    let is_by_brokers = settings.values[REPLICATION_FACTOR].origin == Origin::Assumed && rf != "3";
    match topic.in_sync {
        _ if !topic.is_described => {
            (has_yes && is_by_brokers).then(|| words::few_brokers(lang, rf))
        }
        Some(count) => Some(words::for_short_topic(lang, &topic.name, count, rf)),
        None if topic.alike > 0 => Some(words::for_topics(lang, &topic.name, topic.alike, rf)),
        None => Some(words::for_topic(lang, &topic.name, rf)),
    }
}

/// What the inputs don't show, and the user has not said. A yes depends on less of that than a no.
fn conditions(
    application: &Application,
    variants: &Variants,
    has_yes: bool,
    lang: Lang,
) -> Vec<String> {
    let settings = &application.settings;
    let is_assumed = |name| application.values.get(name).is_none();
    let origin = |setting| settings.values.get(setting).map(|it| &it.origin);
    let (writes, reads) = (settings.has(Side::Producer), settings.has(Side::Consumer));
    let mut all = Vec::new();
    let (active, named) = &settings.profiles;
    let has_one_profile =
        variants.all.iter().all(|it| it.application.settings.profiles.0 == *active);
    all.extend(
        (named.len() > 1 && has_one_profile && is_assumed(PROFILE))
            .then(|| words::the_profile(lang, active.join(","))),
    );
    let values = settings.values.iter().filter(|(setting, _)| !setting.tried.is_empty());
    let defaulted = values
        .filter_map(|(_, value)| value.resolved.as_ref())
        .flat_map(|it| it.defaulted.iter().cloned());
    let defaulted = Vec::from_iter(defaulted);
    all.extend((!defaulted.is_empty()).then(|| words::no_value_for(lang, defaulted.join(", "))));
    let missing = settings.doubts.iter().filter(|it| it.cause == Cause::MissingFile);
    let missing = Vec::from_iter(missing.map(|it| &*it.subject));
    all.extend(
        (has_yes && !missing.is_empty()).then(|| words::no_settings_in(lang, missing.join(", "))),
    );
    if has_yes {
        return all;
    }
    if !application.topic.is_described {
        all.insert(
            0,
            words::a_topic_with(lang, settings.text(REPLICATION_FACTOR), settings.text(MIN_ISR)),
        );
    }
    let has_default_acks =
        origin(ACKS) == Some(&Origin::Default) && origin(IDEMPOTENCE) == Some(&Origin::Default);
    all.extend(
        (has_default_acks && is_assumed(CLIENT_VERSION)).then(|| words::a_recent_client(lang)),
    );
    all.extend((writes && is_assumed(SEND_ERROR.name)).then(|| words::code_that_handles(lang)));
    all.extend((reads && is_assumed(PROCESSING.name)).then(|| words::code_that_commits_last(lang)));
    let stops =
        reads && is_assumed(FAILED_RECORD.name) && application.switch(FAILED_RECORD) == "stop";
    all.extend(stops.then(|| words::code_that_stops(lang)));
    all
}
