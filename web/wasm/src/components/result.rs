//! The result that takes the place of the caption, and the button that leads to it and on from it.

use highwater_assessment::assessment::ResultLine;
use highwater_messages::metadata;
use highwater_messages::{Label, capacity, moments, result as words};
use highwater_playground::steps::Step;
use highwater_scenario::failures::HEALTHY;
use highwater_scenario::own_cluster::Load;
use highwater_scenario::settings::Setting;
use highwater_storyboard::Remark;
use highwater_storyboard::result::CopiesResult;
use yew::prelude::*;

use super::Ui;
use super::cell::severity_class;
use super::terms::with_terms;
use crate::intent::Intent;
use crate::store::{Offer, Standing};

#[component]
pub(crate) fn ResultLines(ui: &Ui) -> Html {
    let store = ui.store();
    let Some(lines) = store.result_lines() else { return Html::default() };
    let [first, second] = lines.map(in_colour);
    if store.options.embed {
        return html! { <div class="result" data-testid="result"><p>{ first }</p><p>{ second }</p></div> };
    }
    let is_advice = store.shown_step() == Some(Step::WhatToSet);
    let has_why = !is_advice
        && store.result().is_some_and(|result| result.start.is_some() || result.needs_cause());
    let cause = store
        .sentences()
        .map(|[_, now]| now)
        .filter(|cause| !cause.is_empty() && store.before_run().is_none() && !is_advice);
    let guess = store.step_guess().map(|standing| match standing {
        Standing::Right => moments::guess_right(ui.lang),
        _ => moments::guess_wrong(ui.lang),
    });
    let offers_run_on = store.can_run_on() && !matches!(store.offer(), Offer::RunOn);
    let end = store.timeline().last();
    let remark =
        |kind| store.runs().remarks(&[kind], &store.derived().assessment.outcome, ui.lang).pop();
    html! {
        <div class="result" data-testid="result">
            <p>{ first }</p>
            <p>{ second }</p>
            <div class={classes!("reason", cause.is_none().then_some("inline"))}>
                if let Some(cause) = cause { <span data-testid="sentence">{ with_terms(ui, &cause) }</span> }
                if has_why { { " " }{ ui.button("result-why", Label::AskWhy.text(ui.lang), Intent::ShowCause) } }
                if let Some(chapter) = store.chapter() {
                    { " " }<a data-testid="learn" href={format!("learn.html?lang={}#{chapter}", ui.lang.tag())}>{ moments::learn(ui.lang) }</a>
                }
                if let Some(text) = guess { { " " }<b class="guessed" data-testid="guess">{ text }</b> }
                if offers_run_on { { " " }{ ui.button("run-on", &moments::run_on(ui.lang), Intent::RunOn) } }
            </div>
            if let Some(line) = store.result().filter(|it| it.before().is_none()).and_then(|it| it.now.group_line(ui.lang)) {
                <div class="copies" data-testid="group-result">{ in_colour(line) }</div>
            }
            if let Some(loss) = end.metadata_loss() {
                <div class="copies" data-testid="metadata-loss">{ metadata::loss(end, loss, ui.lang).why }</div>
            }
            if let Some(order) = remark(Remark::SafeOrder) {
                <div class="copies" data-testid="safe-order"><b>{ order }</b></div>
            }
            if let Some(cause) = remark(Remark::Slowdown) {
                <div class="copies" data-testid="slowdown-cause">{ cause }</div>
            }
            if let Some(clients) = remark(Remark::Clients) {
                <div class="copies hint" data-testid="clients">{ clients }</div>
            }
            { for store.copies_result().map(|it| copies(ui, it)) }
            if let Some([gain, cost]) = store.remedy_lines() {
                <div class="remedy" data-testid="remedy"><p>{ in_colour(gain) }</p><p>{ in_colour(cost) }</p></div>
            }
        </div>
    }
}

fn in_colour(line: ResultLine) -> Html {
    html! { <><b class={severity_class(line.severity)}>{ line.lead }</b>{ " " }{ line.text }</> }
}

fn copies(ui: &Ui, result: CopiesResult) -> Html {
    let line = result.line(&ui.locale(), ui.store().before_run().is_some());
    let question = capacity::what_if(ui.lang, capacity::size(Load::MEDIUM.size));
    html! {
        <div class="copies" data-testid="copies">
            { in_colour(line) }
            if result == CopiesResult::CopiedAtOnce && ui.store().has_changeable_cluster() {
                { " " }{ ui.button("what-if-loaded", &question, super::load::change(Some(Load::MEDIUM))) }
            }
        </div>
    }
}

/// The main button. It is one button throughout, so that it keeps the keyboard's focus from step to step.
#[component]
pub(crate) fn NextStep(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let can_crash = store.leader_to_crash().is_some();
    let (id, text, intent) = match store.is_held().then(|| store.offer()) {
        None if can_crash => ("crash-leader", moments::crash_leader(lang), Intent::CrashLeader),
        None if store.result().is_none() && !store.offers_result() => return Html::default(),
        None => ("to-result", words::show(lang), Intent::ToResult),
        Some(Offer::Step(step)) => {
            ("next", step.question(store.failure_of_steps(), lang), Intent::TakeStep(step))
        }
        Some(Offer::Failure(it)) => (
            "clearer",
            words::try_failure(lang, it.title(lang)),
            Intent::ClearerFailure(it.id.clone()),
        ),
        Some(Offer::SyncedOffsets) => (
            "what-if-synced",
            highwater_messages::mirror::what_if_synced(lang),
            Intent::Set(Setting::SyncGroupOffsets, Some(1)),
        ),
        Some(Offer::Prevention) => ("prevent", moments::prevent(lang), Intent::AskForPrevention),
        Some(Offer::Remedy(settings, name)) => {
            ("try-settings", moments::compare_with(lang, name), Intent::Watch(*settings))
        }
        Some(Offer::Settings(settings, name)) => {
            ("try-settings", moments::compare_with(lang, name), Intent::Try(*settings))
        }
        Some(Offer::RunOn) => ("run-on", moments::run_on(lang), Intent::RunOn),
        Some(Offer::BreakIt) => ("break-it", words::break_it(lang), Intent::Failure(HEALTHY)),
    };
    // Below two stacked pictures, the button shares a row with the playback controls.
    let is_short = store.stage().is_stacked() && store.shown_step().is_some();
    let label = match (is_short, store.is_held()) {
        (false, _) => text.clone(),
        (true, true) => words::next(lang),
        (true, false) => moments::title_result(lang),
    };
    html! {
        <div class={classes!("onward", is_short.then_some("short"))}>
            if let Some(step) = store.shown_step() { <small data-testid="step-number">{ moments::step(lang, step.number(), Step::ALL.len()) }</small> }
            <button type="button" class={classes!("next", (can_crash || store.is_held()).then_some("primary"), store.is_held().then_some("held"))} data-testid={id}
                title={is_short.then_some(text)} onclick={ui.send(intent)}>{ label }</button>
        </div>
    }
}
