//! The controls for the version of Kafka and the client library.

use gloo::timers::callback::Timeout;
use highwater_messages::releases as words;
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::sorting::SharedSort;
use highwater_protocol::version::{MetadataMode, Release};
use highwater_protocol::{Generation, KafkaVersion};
use highwater_scenario::settings::Setting;
use yew::prelude::*;

use super::controls::Select;
use super::{Ui, field, filtered};
use crate::intent::{Intent, Panel};
use crate::page;

fn option(kafka: KafkaVersion) -> (String, String) {
    (kafka.name(), kafka.label())
}

/// A short list: the common releases and the present one. A run under a generation is offered the others as well.
pub(super) fn common(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let current = store.own_kafka();
    let mut releases: Vec<_> = KafkaVersion::common().collect();
    for kafka in [current, store.scenario().kafka()] {
        if kafka.release().is_some() && !releases.contains(&kafka) {
            releases.push(kafka);
        }
    }
    releases.sort_shared_by_key(|kafka| std::cmp::Reverse(kafka.release()));
    let mut options: Vec<_> = releases.into_iter().map(option).collect();
    // An embedded page has no panel of settings.
    if !store.options.embed {
        options.push((String::new(), words::other_versions(lang)));
    }
    let has_generations = current.release().is_none()
        || (store.scenario().kafka().release().is_none()
            && !store.choices().source.is_of_playground());
    let generations =
        || (words::generations_heading(lang), Generation::ALL.map(|it| option(it.into())).to_vec());
    let groups = Vec::from_iter(has_generations.then(generations));
    let onchange = ui.on.reform(|name: String| {
        KafkaVersion::by_name(&name).map(Intent::SetKafka).unwrap_or_else(|| {
            // On a phone the panel opens below the screen. The focus brings it into view, once it is drawn.
            Timeout::new(0, || page::focus("[data-testid=release]")).forget();
            Intent::Show(Some(Panel::Settings))
        })
    });
    html! { <Select id="generation" label="Kafka" {options} {groups} value={current.name()} {onchange} /> }
}

/// Every release, with its modes and ELR, and the client library.
pub(super) fn all(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let current = store.kafka();
    let mut options: Vec<_> =
        Release::NAMES.iter().rev().map(|name| ((*name).to_owned(), (*name).to_owned())).collect();
    if current.release().is_none() {
        options.insert(0, option(current));
    }
    let value = current.release().map_or(current.name(), |release| release.to_string());
    // The mode stays where the release supports it.
    let onchange = filtered(&ui.on, move |name: String| {
        let release = Release::parse(&name)?;
        let mode =
            current.release().and(Some(current.mode())).filter(|mode| release.supports(*mode));
        KafkaVersion::new(release, mode, None).ok().map(Intent::SetKafka)
    });
    let toggle = |id: &str, text: &str, mode, has_elr| {
        let kafka = KafkaVersion::new(current.release()?, Some(mode), has_elr).ok()?;
        let kafka = kafka.with_finalized(current.finalized()?, has_elr).ok()?;
        let is_pressed = if has_elr.is_some() { current.has_elr() } else { mode == current.mode() };
        let kafka = if has_elr.is_none() && is_pressed { current } else { kafka };
        Some(ui.toggle(id, text, is_pressed, Intent::SetKafka(kafka)))
    };
    let modes = MetadataMode::ALL
        .map(|mode| toggle(&format!("metadata-{}", mode.name()), &mode.to_string(), mode, None));
    let elr = toggle("elr", "ELR", current.mode(), Some(!current.has_elr()));
    html! {
        <>
            <div class="row version">
                <span>{ words::version_heading(lang) }</span>
                <Select id="release" label={words::version_heading(lang)} {options} {value} {onchange} />
                { for modes.into_iter().chain([elr]).flatten() }
            </div>
            { for finalized_level(ui) }
            { client(ui, "client") }
        </>
    }
}

/// The finalized levels that the release supports.
fn finalized_level(ui: &Ui) -> Option<Html> {
    let current = ui.store().kafka();
    let value = current.finalized()?.to_string();
    let levels =
        Release::ALL.iter().rev().filter(|level| current.with_finalized(**level, None).is_ok());
    let options: Vec<_> = levels.map(|level| (level.to_string(), level.to_string())).collect();
    let onchange = filtered(&ui.on, move |name: String| {
        current.with_finalized(Release::parse(&name)?, None).ok().map(Intent::SetKafka)
    });
    let label = words::level_heading(ui.lang);
    Some(field(
        label.clone(),
        html! { <Select id="finalized" {label} {options} {value} {onchange} /> },
    ))
}

/// The client library.
pub(super) fn client(ui: &Ui, id: &'static str) -> Html {
    let lang = ui.lang;
    let clients = ClientLibrary::ALL
        .map(|it| (it.name().to_owned(), format!("{} {}", it.name(), it.defaults().version)));
    let options: Vec<_> =
        [(String::new(), words::client_as_scripted(lang))].into_iter().chain(clients).collect();
    let value = ui.store().overrides().client().map_or("", ClientLibrary::name);
    let onchange = ui.on.reform(|name: String| {
        Intent::Set(Setting::Client, Setting::Client.row().read_word(&name))
    });
    let label = words::client_heading(lang);
    field(label.clone(), html! { <Select {id} {label} {options} {value} {onchange} /> })
}
