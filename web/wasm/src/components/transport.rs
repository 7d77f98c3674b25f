//! The playback controls.

use highwater_messages::Label;
use highwater_scenario::Direction;
use yew::prelude::*;

use super::controls::Select;
use super::timeline::{Scrubber, bar_moments, moment_buttons};
use super::{Ui, filtered};
use crate::intent::Intent;
use crate::store::SPEEDS;

const BACK: &str = "M12 4l1.5 1.5L9 10l4.5 4.5L12 16l-6-6z";
const PLAY: &str = "M6 3.5v13l11-6.5z";
const PAUSE: &str = "M5 4h3.6v12H5zM11.4 4H15v12h-3.6z";
const STEP: &str = "M8 4L6.5 5.5 11 10l-4.5 4.5L8 16l6-6z";
const SPEED_NAMES: [&str; SPEEDS.len()] = ["⅛×", "¼×", "½×", "1×", "2×", "4×", "16×"];

#[component]
pub(crate) fn Transport(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let (play, icon) = if store.is_playing() { (Label::Pause, PAUSE) } else { (Label::Play, PLAY) };
    let options: Vec<_> = SPEED_NAMES
        .iter()
        .enumerate()
        .map(|(index, name)| (index.to_string(), (*name).to_owned()))
        .collect();
    let moments =
        store.moments().filter(|moments| moments.list.len() > 1 && bar_moments(&store).is_none());
    // The first screen can only be paused.
    let has_timeline = store.has_tools() || store.moments().is_some();
    html! {
        <div class={classes!("transport", (!has_timeline).then_some("only-pause"))}>
            <div class="play-controls">
                { button(ui, "play", play, icon, Intent::TogglePlay) }
                if has_timeline {
                    { button(ui, "step-back", Label::StepBack, BACK, Intent::Step(Direction::Backward, None)) }
                    { for moments.map(|moments| moment_buttons(ui, moments)) }
                    { button(ui, "step", Label::Step, STEP, Intent::Step(Direction::Forward, None)) }
                }
            </div>
            if has_timeline {
                <div class="timeline">
                    <Scrubber ..ui.clone() />
                    if !store.is_calm() {
                        <Select id="speed" label={Label::Speed.text(lang)} {options} value={store.speed.to_string()}
                            onchange={filtered(&ui.on, |value: String| value.parse().ok().map(Intent::Speed))} />
                    }
                </div>
            }
        </div>
    }
}

fn button(ui: &Ui, id: &'static str, label: Label, icon: &'static str, intent: Intent) -> Html {
    html! {
        <button type="button" class={id} data-testid={id}
            aria-label={label.text(ui.lang)} title={label.text(ui.lang)} onclick={ui.send(intent)}>
            <svg viewBox="0 0 20 20" aria-hidden="true"><path d={icon} /></svg>
        </button>
    }
}
