//! The counters of the simple view.

use highwater_messages::playground::Text;
use highwater_playground::counters::Counter;
use yew::prelude::*;

use super::Ui;

#[component]
pub(crate) fn Counters(ui: &Ui) -> Html {
    let store = ui.store();
    let counter = |counter: Counter| {
        let [number, name] = counter.texts(ui.lang);
        let class = classes!(counter.id, (counter.amount.number() == 0).then_some("zero"));
        html! { <p {class}><b data-testid={format!("count-{}", counter.id)}>{ number }</b>{ " " }{ name }</p> }
    };
    html! {
        <div class="counters" role="group" aria-label={Text::Score.text(ui.lang)}>
            { for Counter::all(store.timeline(), store.position()).map(counter) }
        </div>
    }
}
