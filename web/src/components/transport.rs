//! The playback controls, and the tools beside them.

use highwater_phrase::playground::{Text, redo};
use highwater_phrase::{Label, result, tradeoffs};
use highwater_scenario::{Direction, failures};
use yew::prelude::*;

use super::controls::Select;
use super::timeline::Scrubber;
use super::{Ui, filtered};
use crate::intent::{Intent, SearchWish, StepMode};
use crate::store::SPEEDS;

const TO_START: &str = "M4 4h2v12H4zM16 4v12L7 10z";
const BACK: &str = "M12 4l1.5 1.5L9 10l4.5 4.5L12 16l-6-6z";
const PLAY: &str = "M6 3.5v13l11-6.5z";
const PAUSE: &str = "M5 4h3.6v12H5zM11.4 4H15v12h-3.6z";
const STEP: &str = "M8 4L6.5 5.5 11 10l-4.5 4.5L8 16l6-6z";
const TO_END: &str = "M4 4v12l9-6zM14 4h2v12h-2z";
const SPEED_NAMES: [&str; SPEEDS.len()] = ["⅛×", "¼×", "½×", "1×", "2×", "4×", "16×"];
const MODES: [(StepMode, &str, Label); 3] = [
    (StepMode::Event, "mode-event", Label::ByEvent),
    (StepMode::Meaning, "mode-meaning", Label::ByMeaning),
    (StepMode::Round, "mode-round", Label::ByRound),
];
const LEGEND: [(&str, Text); 4] = [
    ("writable", Text::Writable),
    ("blocked", Text::Blocked),
    ("leaderless", Text::NoLeader),
    ("lost", Text::AckedThenLost),
];

#[component]
pub(crate) fn Transport(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let detailed = store.options.detailed;
    let has_all = !store.is_calm() || store.result().is_none();
    let history = [
        ("undo", Label::Undo.text(lang).to_owned(), store.can_undo(), Intent::Undo),
        ("redo", redo(lang), store.can_redo(), Intent::Redo),
    ];
    let (play, icon) = if store.is_playing() { (Label::Pause, PAUSE) } else { (Label::Play, PLAY) };
    let options: Vec<_> = SPEED_NAMES
        .iter()
        .enumerate()
        .map(|(index, name)| (index.to_string(), (*name).to_owned()))
        .collect();
    html! {
        <>
            <div class="transport">
                if detailed { { button(ui, "to-start", Label::ToStart, TO_START, Intent::ToStart) } }
                { button(ui, "step-back", Label::StepBack, BACK, Intent::Step(Direction::Backward, None)) }
                { button(ui, "play", play, icon, Intent::TogglePlay) }
                { button(ui, "step", Label::Step, STEP, Intent::Step(Direction::Forward, None)) }
                if detailed { { button(ui, "to-end", Label::ToEnd, TO_END, Intent::ToEnd) } }
                <Scrubber ..ui.clone() />
                if detailed {
                    <span class="segments" role="group" aria-label={Label::StepBy.text(lang)}>
                        for (mode, id, name) in MODES { { ui.toggle(id, name.text(lang), mode == store.mode, Intent::StepMode(mode)) } }
                    </span>
                }
                <Select id="speed" label={Label::Speed.text(lang)} {options} value={store.speed.to_string()}
                    onchange={filtered(&ui.on, |value: String| value.parse().ok().map(Intent::Speed))} />
            </div>
            if !store.options.embed {
                <div class="tools">
                    if has_all && !store.is_finding() {
                        <ul class="legend">
                            for (class, name) in LEGEND { <li><i {class} />{ name.text(lang) }</li> }
                            if store.scenario().group().is_some() { <li><i class="rebalancing" />{ tradeoffs::rebalancing(lang) }</li> }
                        </ul>
                    }
                    for (id, text, is_possible, intent) in history {
                        <button type="button" data-testid={id} disabled={!is_possible} hidden={!is_possible && !has_all}
                            onclick={ui.send(intent)}>{ text }</button>
                    }
                    if has_all {
                        { ui.button("start-over", Text::StartOver.text(lang), Intent::Failure(failures::HEALTHY)) }
                        { ui.toggle("find-worst", Text::FindWorst.text(lang), store.searching.is_working(), Intent::Search(SearchWish::Worst)) }
                        { ui.toggle("detailed", Text::Detailed.text(lang), detailed, Intent::ToggleDetailed) }
                    }
                    if !detailed { { ui.toggle("details", &result::details(lang), store.options.details, Intent::ToggleDetails) } }
                    { ui.button("share", Text::Share.text(lang), Intent::Share) }
                </div>
            }
        </>
    }
}

fn button(ui: &Ui, id: &'static str, label: Label, icon: &'static str, intent: Intent) -> Html {
    html! {
        <button type="button" class={classes!(id, (id == "play").then_some("primary"))} data-testid={id}
            aria-label={label.text(ui.lang)} title={label.text(ui.lang)} onclick={ui.send(intent)}>
            <svg viewBox="0 0 20 20" aria-hidden="true"><path d={icon} /></svg>
        </button>
    }
}
