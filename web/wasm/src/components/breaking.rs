//! The explorer: the fewest faults that break a guarantee under the current settings.

use highwater_explorer::kafka::Forbidden;
use highwater_messages::Locale;
use highwater_messages::releases;
use highwater_messages::{Label, schedule, searching};
use highwater_queries::explorer::Finding;
use highwater_queries::searching::{FAULTS_MAX, SearchStage, Searching};
use yew::prelude::*;

use super::controls::Select;
use super::{Ui, filtered};
use crate::intent::{Intent, SearchIntent};

#[component]
pub(crate) fn Explorer(ui: &Ui) -> Html {
    let (search, lang) = (&ui.store().searching, ui.lang);
    let (label, intent) = if search.is_working() {
        (Label::CancelSearch, SearchIntent::Cancel)
    } else {
        (Label::Search, SearchIntent::Start)
    };
    let questions: Vec<_> = Forbidden::ALL
        .iter()
        .enumerate()
        .map(|(index, it)| (index.to_string(), schedule::question(lang, it.name()).to_owned()))
        .collect();
    let asked = Forbidden::ALL.iter().position(|it| *it == search.asked()).unwrap_or(0);
    let budgets: Vec<_> = (0..=FAULTS_MAX)
        .map(|faults| (faults.to_string(), searching::up_to(lang, faults.into())))
        .collect();
    let on = ui.on.reform(Intent::Search);
    html! {
        <section class="card breaking" data-testid="breaking" aria-label={Label::BreakIt.text(lang)}>
            <p class="hint">{ Label::BreakItHint.text(lang) }</p>
            { differences(ui) }
            <div class="row">
                <Select id="search-question" label={Label::WhatBreaks.text(lang)} options={questions} value={asked.to_string()}
                    onchange={filtered(&on, |value: String| value.parse().ok().map(SearchIntent::Question))} />
                <Select id="search-faults" label={Label::HowManyFaults.text(lang)} options={budgets} value={search.faults.to_string()}
                    onchange={filtered(&on, |value: String| value.parse().ok().map(SearchIntent::Faults))} />
                <button type="button" class="primary" data-testid="search" onclick={ui.send(Intent::Search(intent))}>{ label.text(lang) }</button>
            </div>
            if let SearchStage::Working(figures) = search.stage {
                <p class="hint pending" data-testid="search-progress">{ searching::progress(lang, figures) }</p>
            }
            <div class="answer" role="status" data-testid="search-answer">{ finding(ui, search) }</div>
        </section>
    }
}

/// The search knows generations only. Says which one it takes for a release, and what that gets wrong.
fn differences(ui: &Ui) -> Option<Html> {
    let (kafka, lang) = (ui.store().searched_kafka(), ui.lang);
    let generation = kafka.release().and(Some(kafka.generation()))?;
    Some(html! {
        <details data-testid="search-differences">
            <summary>{ releases::explored(lang, generation.releases(), kafka) }</summary>
            <ul>
                for rule in kafka.differences(generation.into()) {
                    <li>{ releases::change(lang, rule, kafka.has(rule)) }</li>
                }
            </ul>
        </details>
    })
}

fn finding(ui: &Ui, search: &Searching) -> Html {
    let lang = ui.lang;
    let locale = Locale::new(lang, &ui.store().searched_ids());
    match &search.stage {
        SearchStage::Idle | SearchStage::Working(_) => Html::default(),
        SearchStage::Ended(Finding::Violated { steps, scenario }) => html! {
            <>
                <h3>{ searching::enough(lang, steps.iter().filter(|step| step.is_fault).count() as u32) }</h3>
                <ol>
                    for step in steps {
                        <li class={classes!(step.is_fault.then_some("fault"))}>{ locale.search_step(&step.word, step.number) }</li>
                    }
                </ol>
                if scenario.is_some() { { ui.button("search-play", Label::PlaySchedule.text(lang), Intent::Search(SearchIntent::Play)) } }
            </>
        },
        SearchStage::Ended(Finding::Exhausted { states, assumptions }) => html! {
            <>
                <h3>{ searching::never(lang, search.budget(), u64::from(*states)) }</h3>
                <details>
                    <summary>{ Label::TakenForGranted.text(lang) }</summary>
                    <ul>for word in assumptions { <li>{ schedule::assumption(lang, word) }</li> }</ul>
                </details>
            </>
        },
        SearchStage::Ended(Finding::LimitHit { limit, states }) => {
            html! { <h3>{ searching::limit(lang, limit, u64::from(*states)) }</h3> }
        }
        SearchStage::Failed(why) => html! { <h3>{ searching::failed(lang, why) }</h3> },
    }
}
