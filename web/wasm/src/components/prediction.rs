//! What the script asks the reader before it goes on, and what came of the answer.

use highwater_figure::words::{prediction_answer, prediction_question};
use highwater_messages::{Label, caption, moments};
use highwater_scenario::{PredictedValue, Prediction};
use yew::prelude::*;

use super::Ui;

use crate::intent::Intent;
use crate::store::Standing;

/// More choices than these are a slider.
const BUTTONS_MAX: usize = 7;

/// A question with how things stand with it; nothing where the script asks nothing.
#[component]
pub(crate) fn Quiz(ui: &Ui) -> Html {
    let store = ui.store();
    if store.before_run().is_some() {
        return store.step_guess().map(|standing| of_step(ui, standing)).unwrap_or_default();
    }
    let Some((_, prediction, standing)) = store.asked() else { return Html::default() };
    let guesses = &store.guesses;
    let (mark, told) = match standing {
        Standing::Open => ("?", None),
        Standing::Waiting(_) => ("…", Some(Label::PredictWait.text(ui.lang).to_owned())),
        Standing::Right => ("✓", Some(Label::PredictedRight.text(ui.lang).to_owned())),
        Standing::Wrong => {
            let truth = prediction_answer(prediction.truth, &ui.locale());
            ("✗", Some(caption::predicted_wrong(ui.lang, &truth)))
        }
    };
    let is_open = standing == Standing::Open;
    let score = caption::predict_score(ui.lang, guesses.right, guesses.all);
    html! {
        <section class={classes!("card", "predict", is_open.then_some("open"))} data-testid="predict"
            aria-label={Label::Predict.text(ui.lang)}>
            <p class="question" role="status">
                <span class="mark" aria-hidden="true">{ mark }</span>
                { prediction_question(prediction, store.scenario(), ui.lang) }
                { " " }<b>{ told.unwrap_or_default() }</b>
            </p>
            <div class="row" hidden={!is_open}>
                { choices(ui, prediction, guesses.slider) }
                <button type="button" class="link" data-testid="predict-skip" onclick={ui.send(Intent::SkipGuess)}>
                    { Label::PredictSkip.text(ui.lang) }
                </button>
            </div>
            <p class="hint" hidden={guesses.all == 0}>{ score }</p>
        </section>
    }
}

/// The question whether a step loses records, which does not hold up playback.
fn of_step(ui: &Ui, standing: Standing) -> Html {
    let lang = ui.lang;
    let answer =
        |is_lost| if is_lost { moments::guess_lost(lang) } else { moments::guess_kept(lang) };
    let settings = ui.store().change().map(|it| it.settings(lang)).unwrap_or_default();
    let guess = match standing {
        Standing::Waiting(guess) => Some(guess == PredictedValue::Lost(true)),
        _ => None,
    };
    // The buttons stay after a press, and with them the keyboard's focus.
    let buttons = [("guess-lost", true), ("guess-kept", false)].map(|(id, is_lost)| {
        ui.toggle(
            id,
            &answer(is_lost),
            guess == Some(is_lost),
            Intent::Guess(PredictedValue::Lost(is_lost)),
        )
    });
    html! {
        <div class="guess" role="group" aria-labelledby="guess-question">
            <p id="guess-question">{ moments::guess(lang, ui.store().title(), &settings[1]) }</p>
            <span class="segments">{ for buttons }</span>
        </div>
    }
}

fn choices(ui: &Ui, prediction: &Prediction, slider: Option<u32>) -> Html {
    if let Some(PredictedValue::Number(last)) = prediction.choices.last()
        && prediction.choices.len() > BUTTONS_MAX
    {
        let value = slider.unwrap_or(last / 2).min(*last);
        return html! {
            <>
                <super::controls::Range id="predict-slider" label={Label::Predict.text(ui.lang)} max={u64::from(*last)} value={u64::from(value)}
                    oninput={ui.on.reform(|value| Intent::GuessAt(value as u32))} />
                <output>{ value }</output>
                { ui.button("predict-this", Label::PredictThis.text(ui.lang), Intent::Guess(PredictedValue::Number(value))) }
            </>
        };
    }
    prediction
        .choices
        .iter()
        .enumerate()
        .map(|(index, choice)| {
            ui.button(
                &format!("predict-{index}"),
                &prediction_answer(*choice, &ui.locale()),
                Intent::Guess(*choice),
            )
        })
        .collect()
}
