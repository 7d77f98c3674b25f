//! Where each setting comes from.

use highwater_messages::{Lang, my_app as words};

use crate::application::Application;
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
        words::cited(lang, shown, source(&value.origin, lang))
    }
}

fn source(origin: &Origin, lang: Lang) -> String {
    match origin {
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
        let Value { text, origin } = settings.values.get(setting)?;
        let status = match origin {
            _ if *setting == TRANSACTIONAL_ID => "notSimulated",
            Origin::File(_) | Origin::Given => "read",
            Origin::Unresolved(_) | Origin::Assumed => "assumed",
            _ => "default",
        };
        let source = match application.bounded(setting).filter(|_| status == "read") {
            Some(number) => words::simulated_as(lang, source(origin, lang), number),
            None if status == "notSimulated" => words::not_simulated(lang, source(origin, lang)),
            None => source(origin, lang),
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
            _ => ("notSimulated", words::not_simulated(lang, place.text(lang))),
        };
        ListedSetting { name: key.clone(), side: None, value: None, status, source }
    });
    simulated.chain(others).collect()
}

/// The keys that look like a setting, and that no client gets.
pub(crate) fn warnings(settings: &Configuration, lang: Lang) -> Vec<String> {
    let warning = |other: &Other| {
        let Effect::Ignored(Some(setting)) = other.effect else { return None };
        let right = match setting.property {
            _ if !other.key.to_ascii_lowercase().starts_with("spring") => setting.name.to_owned(),
            "" => format!("spring.kafka.{}.properties.{}", setting.side.name(), setting.name),
            property => format!("spring.kafka.{property}"),
        };
        (right != other.key)
            .then(|| words::has_no_effect(lang, other.place.text(lang), &other.key, right))
    };
    settings.others.iter().filter_map(warning).collect()
}
