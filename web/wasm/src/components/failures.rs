//! What to try: the menu of failures, the cluster's shape, and a challenge.

use highwater_messages::playground::{self, Text};
use highwater_messages::{Label, moments, result};
use highwater_playground::shape;
use highwater_scenario::failures::{Failure, FailureClass, HEALTHY};
use highwater_scenario::library;
use highwater_scenario::link::{FREE_PLAY, OWN_TEXT};
use highwater_storyboard::label::class_title;
use yew::prelude::*;

use super::controls::Select;
use super::{Ui, filtered};
use crate::intent::{Intent, Menu, SearchIntent};
use crate::store::Source;

/// The entries of the menu that are no scenarios.
const WORST: &str = "search:worst";
const LIBRARY: &str = "page:library";
const CHALLENGES: &str = "page:challenges";

#[component]
pub(crate) fn Failures(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let title = |failure: &Failure| {
        store.failure_named(failure.name).map(|it| it.title(lang)).unwrap_or_default()
    };
    let in_menu = || Failure::COMPARED.iter().chain(Failure::OTHERS).chain(Failure::OF_STEPS);
    let value = match &store.choices().source {
        _ if let Some(failure) = in_menu().find(|it| store.derived().failure == Some(it.name)) => {
            failure.name
        }
        Source::Library(slug) if library::entry(slug).is_some() => slug,
        Source::FreePlay => FREE_PLAY,
        _ => OWN_TEXT,
    };
    let titles: Vec<_> =
        library::slugs().zip(Label::LibraryTitles.text(lang).split(" | ")).collect();
    let option = |entry: &library::LibraryEntry| {
        let (_, title) = titles.iter().find(|(slug, _)| *slug == entry.slug)?;
        let indent = if entry.variant_of().is_some() { "– " } else { "" };
        Some((entry.slug.to_owned(), format!("{indent}{title}")))
    };
    // Beside a library scenario, the menu has the others of its group.
    let scenarios = library::GROUPS
        .iter()
        .filter(|group| store.options.detailed || group.entries().any(|it| it.slug == value))
        .map(|it| {
            (
                lang.pick(it.ko, it.en).to_owned(),
                it.entries()
                    .filter(|entry| entry.is_listed() || entry.slug == value)
                    .filter_map(option)
                    .collect(),
            )
        });
    let of_class = |class| {
        let failures = in_menu().filter(|it| it.class() == class);
        (class_title(class, lang), failures.map(|it| (it.name.to_owned(), title(it))).collect())
    };
    let groups = [FailureClass::Everyday, FailureClass::Disaster].map(of_class);
    let groups: Vec<_> = groups.into_iter().chain(scenarios).collect();
    let mut options = vec![
        (OWN_TEXT.to_owned(), Text::Failures.text(lang).to_owned()),
        (HEALTHY.to_owned(), result::healthy_cluster(lang)),
        (WORST.to_owned(), Text::FindWorst.text(lang).to_owned()),
        (FREE_PLAY.to_owned(), Label::FreePlay.text(lang).to_owned()),
        (LIBRARY.to_owned(), result::library(lang)),
        (CHALLENGES.to_owned(), playground::challenges(lang)),
    ];
    // A cluster without traffic is for stepping through single requests.
    options.retain(|(name, _)| name != FREE_PLAY || value == FREE_PLAY || !store.is_calm());
    let onchange = filtered(&ui.on, |name: String| match &*name {
        FREE_PLAY => Some(Intent::OpenFreePlay),
        OWN_TEXT => None,
        WORST => Some(Intent::Search(SearchIntent::Worst)),
        LIBRARY => Some(Intent::VisitLibrary("")),
        CHALLENGES => Some(Intent::VisitLibrary("#challenges")),
        _ if let Some(failure) = Failure::named(&name) => Some(Intent::Failure(failure.name)),
        _ => Some(Intent::OpenLibrary(name)),
    });
    html! {
        <div class={classes!("chips", (value != OWN_TEXT).then_some("from-menu"))} role="group" aria-label={Text::Failures.text(lang)}>
            <Select id="scenario-picker" label={Label::Scenario.text(lang)} {options} {groups} value={value.to_owned()} {onchange} />
            if store.has_tools() {
                <button type="button" class="shape" data-testid="cluster" aria-haspopup="dialog" onclick={ui.send(Intent::OpenMenu(Menu::Cluster))}>
                    { shape::summary(store.timeline().last(), lang) }
                </button>
            }
            if !store.has_drawer() {
                <button type="button" class="more" data-testid="more" aria-expanded={store.has_tools().to_string()}
                    onclick={ui.send(Intent::ToggleTools)}>{ moments::more(lang) }</button>
            }
        </div>
    }
}

#[component]
pub(crate) fn ChallengeBanner(ui: &Ui) -> Html {
    let Some((challenge, is_won)) = ui.store().challenge else { return Html::default() };
    let is_scripted = ui.store().derived().failure.is_some_and(|name| name != Failure::NONE.name);
    let status = if is_won { Text::Solved } else { Text::Challenge };
    html! {
        <div class="challenge" data-testid="challenge" data-won={is_won.to_string()}>
            <p role="status"><b>{ status.text(ui.lang) }</b>{ " " }{ challenge.title(ui.lang) }</p>
            if is_won {
                <a href={format!("learn.html?lang={}#{}", ui.lang.tag(), challenge.id)}>{ Text::NavLearn.text(ui.lang) }</a>
                if let Some(next) = challenge.next() { { ui.button("next-challenge", &playground::next_challenge(ui.lang), Intent::Challenge(next.id)) } }
            } else if is_scripted {
                <p data-testid="by-hand">{ playground::challenge_by_hand(ui.lang) }</p>
            } else {
                <details><summary>{ Text::Hint.text(ui.lang) }</summary>{ challenge.hint(ui.lang) }</details>
            }
        </div>
    }
}
