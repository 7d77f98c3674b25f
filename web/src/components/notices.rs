//! What a change of settings did, and whatever did not go as asked.

use highwater_answers::{changed, remarks};
use highwater_phrase::Locale;
use highwater_phrase::{Label, Lang, caption, playground, tradeoffs};
use highwater_scenario::ScriptEnd;
use highwater_scenario::link::Note;
use yew::prelude::*;

use super::Ui;
use super::about::numbered_line;
use crate::intent::Intent;
use crate::store::Notice;

#[component]
pub(crate) fn Notices(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let result = match store.timeline().script_end() {
        ScriptEnd::Finished => store.change().map(|change| change.headline(lang)),
        end => Some(
            changed::script_end(end, &ui.locale(), |line, _| numbered_line(store.text(), line))
                .say(lang),
        ),
    };
    let skipped = store.skipped.iter().map(|action| playground::not_replayed(lang, action));
    let remarks: Vec<String> =
        skipped.chain(remarks::of_run(store.timeline(), &store.outcome, lang)).collect();
    let lines = [
        (
            "notice",
            store.notice.as_ref().map(|notice| text(notice, &ui.locale())).unwrap_or_default(),
        ),
        ("remarks", remarks.join(" ")),
    ];
    let clearer = store.clearer_failure().filter(|_| result.is_some()).map(|failure| {
        let title = lang.pick(failure.title.korean(), failure.title.english());
        html! {
            <>{ " " }{ tradeoffs::see_difference(lang) }{ " " }{ ui.button("clearer", title, Intent::ClearerFailure(failure.name)) }</>
        }
    });
    html! {
        <div role="status">
            for (id, line) in lines { <p class="notice" data-testid={id} hidden={line.is_empty()}>{ &line }</p> }
            <p class="notice" hidden={result.is_none()}>
                <span data-testid="unfinished">{ result.unwrap_or_default() }</span>{ clearer.unwrap_or_default() }
            </p>
        </div>
    }
}

fn text(notice: &Notice, locale: &Locale) -> String {
    match notice {
        Notice::Refused(why) => caption::not_done(locale.lang, &locale.refusal(why)),
        Notice::BrokenLink(notes) => caption::broken_link(
            locale.lang,
            &notes.iter().map(|it| note(it, locale.lang)).collect::<Vec<_>>().join(", "),
        ),
        Notice::NotFetched => Label::NotFetched.text(locale.lang).into(),
        Notice::Text(text) => text.text(locale.lang).into(),
    }
}

fn note(note: &Note, lang: Lang) -> String {
    match note {
        Note::Damaged => Label::LinkDamaged.text(lang).into(),
        Note::Instead(part, instead) if instead.is_empty() => {
            format!("{part} → {}", Label::LeftOut.text(lang))
        }
        Note::Instead(part, instead) => format!("{part} → {instead}"),
    }
}
