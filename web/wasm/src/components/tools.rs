//! The tools: the timeline's legend, undo, the level of detail, Make a figure and Share.

use highwater_messages::playground::{Text, redo};
use highwater_messages::{Label, Lang, result, tradeoffs};
use highwater_scenario::failures;
use yew::prelude::*;

use super::controls::Select;
use super::script::figure_href;
use super::{Ui, filtered};
use crate::intent::{Intent, SearchIntent, StepMode};
use crate::store::Detail;

const DETAILS: [Detail; 3] = [Detail::Simple, Detail::Charts, Detail::Requests];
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
pub(crate) fn Tools(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let has_all = !store.is_calm() || store.result().is_none();
    let history = [
        ("undo", Label::Undo.text(lang).to_owned(), store.can_undo(), Intent::Undo),
        ("redo", redo(lang), store.can_redo(), Intent::Redo),
    ];
    let onchange = filtered(&ui.on, move |chosen: String| {
        DETAILS.into_iter().find(|detail| option(*detail, lang).0 == chosen).map(Intent::SetDetail)
    });
    html! {
        <div class="tools">
            if !store.is_finding() && !store.is_calm() {
                <ul class="legend">
                    for (class, name) in LEGEND { <li><i {class} />{ name.text(lang) }</li> }
                    if store.scenario().group().is_some() { <li><i class="rebalancing" />{ tradeoffs::rebalancing(lang) }</li> }
                </ul>
            }
            if store.options.detailed {
                <span class="segments" role="group" aria-label={Label::StepBy.text(lang)}>
                    for (mode, id, name) in MODES { { ui.toggle(id, name.text(lang), mode == store.mode, Intent::StepMode(mode)) } }
                </span>
            }
            for (id, text, is_possible, intent) in history {
                <button type="button" data-testid={id} disabled={!is_possible} hidden={!is_possible && !has_all}
                    onclick={ui.send(intent)}>{ text }</button>
            }
            { ui.button("start-over", Text::StartOver.text(lang), Intent::Failure(failures::HEALTHY)) }
            if has_all {
                { ui.toggle("find-worst", Text::FindWorst.text(lang), store.searching.is_working(), Intent::Search(SearchIntent::Worst)) }
            }
            <Select id="detail" label={result::detail(lang)} options={DETAILS.map(|detail| option(detail, lang)).to_vec()}
                value={option(store.options.detail(), lang).0} {onchange} />
            if !store.options.embed && let Some(href) = figure_href(&store) {
                <a data-testid="make-figure" {href}>{ Text::MakeFigure.text(lang) }</a>
            }
            { ui.button("share", Text::Share.text(lang), Intent::Share) }
        </div>
    }
}

/// The value and the text of a level's option.
fn option(detail: Detail, lang: Lang) -> (String, String) {
    let (value, text) = match detail {
        Detail::Simple => ("simple", result::detail_simple(lang)),
        Detail::Charts => ("charts", result::detail_charts(lang)),
        Detail::Requests => ("requests", result::detail_requests(lang)),
    };
    (value.to_owned(), text)
}
