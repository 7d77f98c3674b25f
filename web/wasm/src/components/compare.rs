//! The Compare panel, which chooses the run that is drawn as "Before".

use highwater_messages::{releases, result as words};
use highwater_protocol::sorting::SharedSort;
use yew::prelude::*;

use super::Ui;
use crate::intent::Intent;
use crate::store::COMPARE;

#[component]
pub(crate) fn Compare(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let choices = store.alternatives().into_iter().map(|(name, settings)| {
        let is_shown = store
            .before_setup()
            .is_some_and(|it| it.plays_like(&store.choices().setup().with(settings)));
        ui.toggle("compare-with", &name, is_shown, Intent::CompareWith(settings))
    });
    let upgrade = store.before_run().and_then(|before| {
        let mut both = [before.last().initial_kafka(), store.kafka()];
        both.sort_shared_by_key(|it| (it.release(), it.mode()));
        let [old, new] = both;
        let question = Intent::Ask(format!("upgrade {} {}", old.name(), new.name()));
        let text = format!("{} {old} → {new}", releases::question(lang));
        (old != new && old.release().is_some()).then(|| ui.button("ask-upgrade", &text, question))
    });
    html! {
        <section class="card compare" data-testid="compare">
            <h2>{ words::compare_with(lang) }</h2>
            <div class="row">{ for choices }</div>
            <p class="hint">{ words::compare_hint(lang) }</p>
            <h2>{ words::compare_further(lang) }</h2>
            <div class="row">
                { upgrade.unwrap_or_default() }
                { ui.button("ask-compare", &words::compare_states(lang), Intent::Ask(COMPARE.to_owned())) }
            </div>
        </section>
    }
}
