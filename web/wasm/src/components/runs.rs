//! The picture of the run, or those of the runs before and now, each between its heading and its sentence.

use highwater_diagram::stage::HEADING;
use highwater_messages::result as words;
use yew::prelude::*;

use super::cell::severity_class;
use super::diagram::{DiagramStage, test_id};
use super::terms::with_terms;
use super::{Narration, Ui, WithClock};
use crate::intent::Intent;
use crate::store::Which;

#[component]
pub(crate) fn Runs(WithClock { ui, micros }: &WithClock) -> Html {
    let stage = ui.store().stage();
    let scenes = use_memo(ui.revision, |_| ui.store().scenes());
    let run = |which| {
        html! {
            <div>
                if stage.has_two { <Heading ui={ui.clone()} {which} /> }
                <DiagramStage ui={ui.clone()} scenes={scenes.clone()} micros={*micros} {which} />
                if stage.has_two { <Sentence ui={ui.clone()} {which} /> }
            </div>
        }
    };
    let class = classes!("runs", (stage.has_two && !stage.is_stacked()).then_some("paired"));
    html! {
        <div {class} ~style={format!("--heading:{HEADING};--width:{}", stage.picture_width())}>
            if stage.has_two { { run(Which::Before) } }
            { run(Which::Now) }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct RunProps {
    ui: Ui,
    which: Which,
}

#[component]
fn Sentence(RunProps { ui, which }: &RunProps) -> Html {
    let sentences = ui.store().sentences();
    let is_shared =
        *which == Which::Before && sentences.as_ref().is_some_and(|[_, now]| now.is_empty());
    html! {
        <div class={classes!("sentence", is_shared.then_some("shared"))}>
            if let Some(sentences) = sentences {
                <p data-testid={test_id(*which, "sentence")}>{ with_terms(ui, &sentences[*which as usize]) }</p>
            }
            if *which == Which::Now { <Narration ..ui.clone() /> }
        </div>
    }
}

#[component]
fn Heading(RunProps { ui, which }: &RunProps) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let title = use_memo((store.run(), store.is_pinned(), lang), |_| {
        let side = if *which == Which::Before { words::before(lang) } else { words::now(lang) };
        let side = match store.column_name(*which) {
            Some(column) => format!("{side} ({column})"),
            None => side,
        };
        let settings = store.change().map(|it| it.settings(lang)).unwrap_or_default();
        (side, settings[*which as usize].clone())
    });
    let (side, settings) = &*title;
    let verdicts = store.heading(*which);
    html! {
        <div class="run-heading" data-testid={test_id(*which, "heading")}>
            <h2 title={settings.clone()}>
                <span>{ side }</span>{ " " }{ settings }
            </h2>
            for line in &verdicts { <b class={severity_class(line.severity)}>{ &line.lead }</b> }
            if *which == Which::Before {
                <button type="button" data-testid="close-before" aria-label={words::close(lang)} title={words::close(lang)}
                    onclick={ui.send(Intent::CloseBefore)}>{ "✕" }</button>
            }
        </div>
    }
}
