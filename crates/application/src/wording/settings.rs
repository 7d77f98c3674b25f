//! Where each setting comes from.

use highwater_messages::{Lang, my_app as words};

use crate::application::Application;
use crate::choices::{PROFILE, SWITCHES, Values};
use crate::context::Context;
use crate::doubts::{Cause, Doubt};
use crate::files::is_spring_key;
use crate::report::ListedSetting;
use crate::settings::*;

impl Configuration {
    /// A setting with its value and its source, such as `acks=1 (line 6)`.
    pub(crate) fn cite(&self, setting: &Setting, lang: Lang) -> String {
        let Some(value) = self.values.get(setting) else { return setting.name.to_owned() };
        let shown = if value.text == SET {
            setting.name.to_owned()
        } else {
            format!("{}={}", setting.name, value.text)
        };
        words::cited(lang, shown, source(value, lang))
    }
}

fn source(value: &Value, lang: Lang) -> String {
    match &value.origin {
        Origin::File(entry)
            if let Some(resolved) = value.resolved.as_ref().filter(|it| it.source != *entry) =>
        {
            words::from_value(lang, resolved.source.place.text(lang), entry.place.text(lang))
        }
        Origin::File(entry) if entry.value.contains("${") => {
            words::from_placeholder(lang, entry.place.text(lang))
        }
        Origin::File(entry) => entry.place.text(lang),
        Origin::Unresolved(entry) => words::unresolved(lang, entry.place.text(lang)),
        Origin::Default => words::client_default(lang),
        Origin::SpringDefault => words::spring_default(lang),
        Origin::Implied(setting) => words::implied(lang, setting.name),
        Origin::Given => words::of_topic(lang),
        Origin::Assumed => words::assumed(lang),
    }
}

pub(crate) fn settings(application: &Application, lang: Lang) -> Vec<ListedSetting> {
    let settings = &application.settings;
    let simulated = ALL.iter().filter_map(|setting| {
        let value @ Value { text, origin, .. } = settings.values.get(setting)?;
        let may_be_replaced = settings.doubts.iter().any(|it| {
            it.cause == Cause::Setting(setting)
                || matches!(origin, Origin::Implied(other) if it.cause == Cause::Setting(other))
                || setting.side != Side::Topic && it.replaces_defaults(setting.side)
        });
        let status = match origin {
            _ if *setting == TRANSACTIONAL_ID => "notSimulated",
            Origin::File(_) | Origin::Given => "read",
            Origin::Unresolved(_) | Origin::Assumed => "assumed",
            _ if may_be_replaced => return None,
            _ => "default",
        };
        let source = match application.bounded(setting).filter(|_| status == "read") {
            Some(number) => words::simulated_as(lang, source(value, lang), number),
            None if status == "notSimulated" => words::not_simulated(lang, source(value, lang)),
            None => source(value, lang),
        };
        let value = Some(text.clone()).filter(|text| text != SET && !text.is_empty());
        Some(ListedSetting {
            name: setting.name.to_owned(),
            side: Some(setting.side.name()),
            value,
            status,
            source,
        })
    });
    let others = settings.others.iter().map(|Other { key, place, effect }| {
        let (status, source) = match effect {
            Effect::Ignored(_) => ("ignored", words::ignored(lang, place.text(lang))),
            Effect::Overridden | Effect::Replaced(..) => {
                ("overridden", words::overridden(lang, place.text(lang)))
            }
            Effect::None => ("notSimulated", words::not_simulated(lang, place.text(lang))),
        };
        ListedSetting { name: key.clone(), side: None, value: None, status, source }
    });
    let is_listed = |cause| {
        !matches!(
            cause,
            Cause::MissingFile
                | Cause::DamagedFile
                | Cause::Workers
                | Cause::Topic
                | Cause::Client(_)
        )
    };
    let mentions =
        settings.doubts.iter().chain(&settings.settled).filter(|it| is_listed(it.cause)).map(
            |it| ListedSetting {
                name: it.subject.clone(),
                side: None,
                value: None,
                status: "notSimulated",
                source: words::not_simulated(lang, it.place.text(lang)),
            },
        );
    simulated.chain(mentions).chain(others).collect()
}

/// The keys and the choices that don't have the effect that the user may expect.
pub(crate) fn warnings(context: &Context<'_>, application: &Application) -> Vec<String> {
    let (lang, settings) = (context.lang, &application.settings);
    let warning = |Other { key, place, effect }: &Other| match effect {
        Effect::Ignored(Some(setting)) => {
            let right =
                if is_spring_key(key) { setting.spring_key() } else { setting.name.to_owned() };
            (right != *key).then(|| words::has_no_effect(lang, place.text(lang), key, right))
        }
        Effect::Replaced(setting, value)
            if !setting.tried.is_empty() && settings.text(setting) != value =>
        {
            let old = words::cited(lang, format!("{}={value}", setting.name), place.text(lang));
            Some(words::is_replaced(lang, old, settings.cite(setting, lang)))
        }
        _ => None,
    };
    let mut all = Vec::from_iter(settings.others.iter().filter_map(warning));
    let is_fragment = |it: &Doubt| it.place.file.is_empty() && it.subject.starts_with("kafka.");
    all.extend(
        (settings.entries.is_empty() && settings.doubts.iter().any(is_fragment))
            .then(|| words::lacks_spring_line(lang)),
    );
    let chosen = Values::new(context.options);
    let idle = SWITCHES.iter().filter(|it| !settings.has(it.side)).map(|it| it.name);
    let idle = idle.chain(settings.profiles.0.is_empty().then_some(PROFILE));
    all.extend(
        idle.filter(|name| chosen.get(name).is_some())
            .map(|name| words::choice_has_no_effect(lang, name)),
    );
    all
}
