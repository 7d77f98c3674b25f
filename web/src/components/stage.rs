//! The detailed view: every message, flag and epoch, below the controller's metadata.

use highwater_phrase::Label;
use highwater_scene::draw::{self, Clock};
use highwater_scene::layout::{Box4, Layout};
use highwater_scene::{Scene, View};
use web_sys::Element;
use yew::prelude::*;

use super::controls::Range;
use super::part::PartView;
use super::shapes::elements;
use super::{Ui, WithClock, filtered, percent};
use crate::intent::Intent;

/// The width of the slider's thumb, as in the style sheet.
const THUMB: i32 = 14;

#[component]
pub(crate) fn DetailedStage(WithClock { ui, micros }: &WithClock) -> Html {
    let (store, locale) = (ui.store(), &ui.locale());
    let drawn = use_memo(ui.revision, |_| {
        let (run, position) = (store.timeline(), store.position());
        let view = View {
            recent: &highwater_playground::caption::recent_events(run, position),
            course: &store.course,
            pan: store.pan,
        };
        let scene = Scene::of(&run.state_at(position), view);
        let layout = Layout::new(&scene, store.size.0);
        (draw::detailed_picture(&scene, &layout, locale), scene, layout)
    });
    let (picture, scene, layout) = &*drawn;
    let parts = picture.parts.iter().map(|part| {
        let is = |broker| part.broker.as_ref().is_some_and(|(id, _)| Some(*id) == broker);
        html! {
            <PartView key={part.key} part={part.clone()} open={is(store.menu)} first={is(scene.brokers.first().map(|it| it.id))}
                endangered={store.inquiry.endangered().iter().any(|id| is(Some(*id)))} ids={locale.ids.clone()} />
        }
    });
    let messages = draw::message_shapes(scene, layout, Clock { micros: *micros }, locale);
    html! {
        <div class="drawing" ~style={format!("--w:{};--h:{}", picture.width, picture.height)}>
            <svg class="stage" role="group" data-testid="stage" viewBox={format!("0 0 {} {}", picture.width, picture.height)}
                aria-label={Label::StageTitle.text(ui.lang)} aria-describedby="stage-hint"
                onclick={filtered(&ui.on, pressed)} onkeydown={filtered(&ui.on, pressed_by_key)}>
                <desc id="stage-hint">{ Label::ActHint.text(ui.lang) }</desc>
                <g>{ for parts }</g>
                <g class="messages" aria-hidden="true">{ elements(&messages, &locale.ids) }</g>
            </svg>
            if let Some(map) = layout.map { { offset_slider(ui, scene, layout, map) } }
        </div>
    }
}

/// Moves along a log that is longer than the picture.
fn offset_slider(ui: &Ui, scene: &Scene, layout: &Layout, map: Box4) -> Html {
    let (x, y) = (map.x - THUMB / 2, map.y + map.h / 2 - 14);
    let from = scene
        .pan
        .or(layout.window.close().last().map(|piece| piece.span.from))
        .unwrap_or(scene.span.from);
    let style = format!(
        "left:{};top:{};--length:{}",
        percent(x, layout.width),
        percent(y, layout.height),
        percent(map.w + THUMB, layout.width - x)
    );
    html! {
        <div class="along" ~{style}>
            <Range id="along" label={Label::LookAt.text(ui.lang)} min={u64::from(scene.span.from)} max={u64::from(scene.span.to)}
                value={u64::from(from)} oninput={ui.on.reform(|from| Intent::LookAt(Some(from as u32)))} />
            <button type="button" class="link" data-testid="along-ends" disabled={scene.pan.is_none()}
                onclick={ui.send(Intent::LookAt(None))}>{ Label::LookAtEnds.text(ui.lang) }</button>
        </div>
    }
}

/// An attribute of the event's target or of its nearest ancestor that has it.
fn attribute(event: &Event, name: &str) -> Option<String> {
    event.target_dyn_into::<Element>()?.closest(&format!("[{name}]")).ok()??.get_attribute(name)
}

fn pressed(event: MouseEvent) -> Option<Intent> {
    match attribute(&event, "data-broker") {
        Some(id) => id.parse().ok().map(Intent::OpenMenu),
        None => attribute(&event, "data-mark").map(Intent::Ask),
    }
}

fn pressed_by_key(event: KeyboardEvent) -> Option<Intent> {
    let broker =
        attribute(&event, "data-broker").filter(|_| matches!(&*event.key(), "Enter" | " "))?;
    event.prevent_default();
    event.stop_propagation();
    broker.parse().ok().map(Intent::OpenMenu)
}

#[component]
pub(crate) fn ControllerStrip(ui: &Ui) -> Html {
    let (store, lang, locale) = (ui.store(), ui.lang, ui.locale());
    let scene = Scene::tail(&store.timeline().state_at(store.position()), &[]);
    let fact = |name: &str, value: String| html! { <span>{ name }{ " " }<b>{ value }</b></span> };
    let leader =
        |id: Option<u8>| id.map_or(Label::Nobody.text(lang).into(), |id| locale.broker(id));
    html! {
        <div class="strips" tabindex="0">
            for partition in &scene.partitions {
                <div class="strip" data-testid={format!("strip-{}", partition.id)}>
                    <span class="tag">{ if scene.partitions.len() > 1 { &*partition.name } else { Label::Controller.text(lang) } }</span>
                    { fact(Label::Leader.text(lang), leader(partition.leader)) }
                    { fact(Label::Epoch.text(lang), partition.epoch.to_string()) }
                    { fact("ISR", locale.broker_set(&partition.isr)) }
                    if scene.generation.has_elr() { { fact("ELR", locale.broker_set(&partition.elr)) } }
                    <span class="time">{ "Kafka " }{ scene.generation.releases() }</span>
                </div>
            }
        </div>
    }
}
