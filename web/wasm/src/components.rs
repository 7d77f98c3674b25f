//! The components of the page. Each reads the store and sends intents.
//!
//! Inline styles are set as properties (`~style`), because a Content Security Policy blocks the attribute.

mod about;
mod actions;
mod answer;
mod breaking;
mod cause;
mod cell;
mod charts;
mod client_menus;
mod cluster_menu;
mod compare;
mod comparison;
mod controls;
mod copies;
mod counters;
mod diagram;
mod failures;
mod grid;
mod header;
mod kafka;
mod load;
mod menu;
mod notices;
mod now;
mod operate;
mod outcome;
mod placement;
mod prediction;
mod result;
mod runs;
mod score;
mod script;
mod settings;
mod shapes;
mod stress;
mod terms;
mod timeline;
mod tools;
mod transport;
mod verdict;

pub use about::hex;
pub(crate) use copies::PairBar;
pub(crate) use {
    about::About,
    actions::Actions,
    answer::{Answer, Questions},
    breaking::Explorer,
    cause::Why,
    compare::Compare,
    comparison::{FailureTable, Summary},
    counters::Counters,
    failures::{ChallengeBanner, Failures},
    grid::SettingsGrid,
    header::{Header, OpenFull, SiteHeader, Tabs},
    menu::{CONTROLS as MENU_CONTROLS, OpenMenu},
    notices::Notices,
    now::Narration,
    operate::Operate,
    outcome::Outcome,
    placement::Placement,
    prediction::Quiz,
    result::{NextStep, ResultLines},
    runs::Runs,
    score::Score,
    script::Script,
    settings::{Dials, InForce, MoreSettings, has_title},
    stress::StressTest,
    terms::Definition,
    tools::Tools,
    transport::Transport,
    verdict::Verdict,
};

use std::cell::{Ref, RefCell};
use std::rc::Rc;

use highwater_messages::{Lang, Locale};
use yew::prelude::*;

use crate::intent::Intent;
use crate::store::Store;

/// The properties of most components. A component is drawn again when its revision changes.
#[derive(Clone, Properties)]
pub(crate) struct Ui {
    pub lang: Lang,
    pub on: Callback<Intent>,
    pub store: Rc<RefCell<Store>>,
    pub revision: u64,
}

impl PartialEq for Ui {
    fn eq(&self, other: &Ui) -> bool {
        self.revision == other.revision
    }
}

/// The properties of a component with an element that the root fills with an answer.
#[derive(PartialEq, Properties)]
pub(crate) struct WithSlot {
    pub ui: Ui,
    pub slot: NodeRef,
}

/// The properties of a picture, whose messages move with the simulated time.
#[derive(PartialEq, Properties)]
pub(crate) struct WithClock {
    pub ui: Ui,
    pub micros: u64,
}

impl Ui {
    fn store(&self) -> Ref<'_, Store> {
        self.store.borrow()
    }

    /// The language, with the ids of the shown cluster's brokers.
    fn locale(&self) -> Locale {
        Locale::of(self.lang, self.store().timeline().last())
    }

    fn send(&self, intent: Intent) -> Callback<MouseEvent> {
        self.on.reform(move |_| intent.clone())
    }

    fn button(&self, id: &str, text: &str, intent: Intent) -> Html {
        html! { <button type="button" data-testid={id.to_owned()} onclick={self.send(intent)}>{ text }</button> }
    }

    /// One button for each choice, which is its id, its text, whether it holds, and what pressing it means.
    fn segments(
        &self,
        name: &str,
        choices: impl IntoIterator<Item = (String, String, bool, Intent)>,
    ) -> Html {
        let buttons = choices
            .into_iter()
            .map(|(id, text, holds, intent)| self.toggle(&id, &text, holds, intent));
        field(
            name,
            html! { <span class="segments" role="group" aria-label={name.to_owned()}>{ for buttons }</span> },
        )
    }

    fn toggle(&self, id: &str, text: &str, is_pressed: bool, intent: Intent) -> Html {
        html! {
            <button type="button" data-testid={id.to_owned()} aria-pressed={is_pressed.to_string()}
                onclick={self.send(intent)}>{ text }</button>
        }
    }
}

/// A control with its name.
fn field(name: impl Into<Html>, control: Html) -> Html {
    html! { <div class="field"><span>{ name.into() }</span>{ control }</div> }
}

/// A share as a CSS length.
fn percent(part: impl std::fmt::Display, whole: impl std::fmt::Display) -> String {
    format!("calc(100% * {part} / {whole})")
}

/// A callback that passes on what an event means, if it means anything.
fn filtered<E: 'static, T: 'static>(
    to: &Callback<T>,
    meaning: impl Fn(E) -> Option<T> + 'static,
) -> Callback<E> {
    let callback = to.filter_reform(meaning);
    Callback::from(move |event| callback.emit(event).unwrap_or_default())
}
