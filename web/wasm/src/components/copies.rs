//! The controls of a mirror and of tiered storage.

use highwater_engine::Command;
use highwater_engine::command::PairCommand;
use highwater_engine::mirror::Site;
use highwater_messages::playground::Text;
use highwater_messages::{capacity, mirror, tiers};
use highwater_playground::actions::Action;
use highwater_playground::pair;
use highwater_scenario::own_cluster::ClusterChange;
use highwater_scenario::settings::Setting;
use yew::prelude::*;

use super::Ui;
use super::controls::Range;
use crate::intent::Intent;

/// In ms.
const DELAYS: [u32; 6] = [0, 40, 250, 750, 2_000, 5_000];

/// Above the picture of a pair: its two clusters, and the next step of a lost site.
#[component]
pub(crate) fn PairBar(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let run = store.timeline();
    let Some(command) =
        run.pair().and_then(|_| pair::next_command(&run.clusters_at(store.position())))
    else {
        return Html::default();
    };
    html! {
        <div class="pair-bar">
            <span class="segments" role="group" aria-label={mirror::selected(lang)}>
                for site in Site::ALL {
                    { ui.toggle(&format!("show-{}", site.name()), &mirror::title(lang, site), site == run.shown(), Intent::SelectCluster(site)) }
                }
            </span>
            <button type="button" class={classes!((command == PairCommand::FailOver).then_some("primary"))} data-testid="pair-next"
                onclick={ui.send(Intent::ActOnPair(command))}>{ mirror::command(lang, command) }</button>
        </div>
    }
}

fn switch(ui: &Ui, id: &str, name: &str, setting: Setting, is_on: bool) -> Html {
    let choices = [("off", Text::Off, false), ("on", Text::On, true)];
    ui.segments(
        name,
        choices.map(|(word, text, value)| {
            (
                format!("{id}-{word}"),
                text.text(ui.lang).to_owned(),
                value == is_on,
                Intent::Set(setting, Some(value.into())),
            )
        }),
    )
}

pub(super) fn mirror_controls(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let clusters = store.timeline().clusters_at(store.position());
    let choices = [("off", mirror::none(lang), false), ("on", "MirrorMaker 2".to_owned(), true)]
        .map(|(id, text, is_on)| {
            (
                format!("mirror-{id}"),
                text,
                is_on == clusters.pair().is_some(),
                Intent::ChangeCluster(ClusterChange::Mirror(is_on)),
            )
        });
    html! {
        <>
            if store.has_changeable_cluster() && (store.kafka().has_mirror_maker() || clusters.pair().is_some()) {
                { ui.segments(&mirror::menu(lang), choices) }
                if clusters.pair().is_some() { <p class="hint">{ mirror::hint(lang) }</p> }
            }
            if let Some(config) = clusters.pair().map(|it| it.config()) {
                { switch(ui, "offset-sync", Setting::SyncGroupOffsets.row().name, Setting::SyncGroupOffsets, config.settings.syncs_group_offsets) }
                { delay(ui, config.delay) }
                if clusters.has_sizes() { <p class="hint">{ mirror::buffer(lang, capacity::size(config.settings.receive_buffer.into())) }</p> }
                <div class="actions">
                    for command in pair::commands(&clusters) {
                        { ui.button(&store.scenario().format_command(&Command::Pair(command)).replace(' ', "-"), &mirror::command(lang, command), Intent::ActOnPair(command)) }
                    }
                </div>
            }
        </>
    }
}

fn delay(ui: &Ui, delay: u64) -> Html {
    let (label, text) = (mirror::delay(ui.lang), format!("{delay} ms"));
    let stop = DELAYS.iter().position(|ms| delay <= u64::from(*ms)).unwrap_or(DELAYS.len() - 1);
    let oninput = super::filtered(&ui.on, |stop: u64| {
        Some(Intent::Set(Setting::LinkDelay, Some(*DELAYS.get(stop as usize)?)))
    });
    html! {
        <label class="count wide">
            <span>{ &label }</span>
            <Range id="mirror-delay" label={label.clone()} max={DELAYS.len() as u64 - 1} value={stop as u64} text={text.clone()} {oninput} />
            <b>{ text }</b>
        </label>
    }
}

pub(super) fn tier_controls(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let state = store.timeline().state_at(store.position());
    let tiering = state.config().tiering.values().find(|it| it.is_enabled);
    let kept = tiering.and_then(|it| {
        it.local_bytes
            .map(capacity::size)
            .or(it.local_records.map(|count| mirror::records(lang, count.into())))
    });
    let (text, command) = if state.is_remote_storage_down() {
        (tiers::start(lang), Command::StartRemoteStorage)
    } else {
        (tiers::stop(lang), Command::StopRemoteStorage)
    };
    html! {
        if !store.kafka().has_tiered_storage() {
            if store.has_changeable_cluster() { <p class="hint">{ tiers::needs_release(lang) }</p> }
        } else if store.has_changeable_cluster() || store.scenario().has_local_retention() {
            { switch(ui, "tiered", &tiers::title(lang), Setting::RemoteStorage, tiering.is_some()) }
            if let Some(kept) = kept { <p class="hint">{ tiers::hint(lang, kept) }</p> }
            if tiering.is_some() { <div class="actions">{ ui.button("remote-storage", &text, Intent::Act(Action::Do(command))) }</div> }
        }
    }
}
