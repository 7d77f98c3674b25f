//! What a change of settings did, and whatever did not go as asked.

use highwater_assessment::{changed, exhaustion};
use highwater_messages::Locale;
use highwater_messages::fault::MistakeWord;
use highwater_messages::{Label, caption, menus, playground, result, tradeoffs};
use highwater_playground::actions::menu_label;
use highwater_playground::shape;
use highwater_scenario::ScriptEnd;
use highwater_scenario::failures::Failure;
use highwater_scenario::link::Note;
use highwater_scenario::link::compression::EXPANDED_MAX;
use highwater_storyboard::Remark;
use yew::prelude::*;

use super::Ui;
use super::about::numbered_line;
use crate::intent::Intent;
use crate::store::{Notice, Store};

#[component]
pub(crate) fn Notices(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let result = match store.timeline().script_end() {
        ScriptEnd::Finished if let Some(reason) = store.runs().no_effect(lang) => Some(reason),
        // An embedded page has room for its result or for this sentence.
        ScriptEnd::Finished if store.result_lines().is_some() => None,
        ScriptEnd::Finished => store.change().filter(|_| store.result().is_none()).map(|change| {
            // "Nothing is lost" would read as a verdict on the setting.
            let is_untested =
                store.is_healthy() && store.derived().assessment.outcome.without_writes == 0;
            if is_untested {
                result::no_fault_yet(lang, &change.settings(lang)[1])
            } else {
                change.headline(lang)
            }
        }),
        end => Some(
            changed::script_end(end, &ui.locale(), |line, _| numbered_line(store.text(), line))
                .say(lang),
        ),
    };
    let mut skipped: Vec<String> = store
        .timeline()
        .skipped_user_actions()
        .map(|line| playground::not_replayed(lang, &action(&store, line)))
        .collect();
    skipped.dedup();
    // The result has the other kinds.
    let kinds = [
        Remark::Limit,
        Remark::OffsetsTopic,
        Remark::Settings,
        Remark::SlowMirror,
        Remark::Assumptions,
    ];
    let remarks: Vec<String> = skipped
        .into_iter()
        .chain(store.other_faults())
        .chain(store.runs().remarks(&kinds, &store.derived().assessment.outcome, lang))
        .chain(
            shape::decisive_controller_racks(store.timeline().last(), lang)
                .filter(|_| store.derived().failure == Some(Failure::ZONE_LOST.name)),
        )
        .collect();
    let notice = store.notice.as_ref().map(|notice| text(notice, &store, &ui.locale()));
    let searching =
        (store.searching.is_working() && store.is_narrow()).then(|| result::searching(lang));
    let lines = [
        ("notice", "notice", notice.unwrap_or_default()),
        ("searching", "notice pending", searching.unwrap_or_default()),
        ("remarks", "notice", remarks.join(" ")),
    ];
    // At a result, the main button makes this offer.
    let offers_failure =
        store.result().is_none() || store.runs().has_no_effect() && !store.is_held();
    let clearer = result.as_ref().filter(|_| offers_failure).and_then(|_| store.clearer_failure()).map(|failure| {
        let title = &failure.title(lang);
        html! {
            <>{ " " }{ tradeoffs::see_difference(lang) }{ " " }{ ui.button("clearer", title, Intent::ClearerFailure(failure.id.clone())) }</>
        }
    });
    html! {
        <div role="status">
            if store.is_watching() { { watching(ui, &store) } }
            for (id, class, line) in lines { <p {class} data-testid={id} hidden={line.is_empty()}>{ &line }</p> }
            <p class="notice" hidden={result.is_none()}>
                <span data-testid="unfinished">{ result.unwrap_or_default() }</span>{ clearer.unwrap_or_default() }
            </p>
        </div>
    }
}

/// Says that the run of a cell or a remedy has left the user's settings alone.
fn watching(ui: &Ui, store: &Store) -> Html {
    let (lang, settings) = (ui.lang, store.watched_settings());
    html! {
        <p class="notice watching" data-testid="watching">
            if let Some(settings) = &settings { { tradeoffs::watched_settings(lang, settings) }{ " " } }
            { tradeoffs::own_unchanged(lang) }{ " " }
            <span>
                { ui.button("stop-watching", &tradeoffs::back_to_own(lang), Intent::StopWatching) }
                if settings.is_some() { { ui.button("use-watched", &tradeoffs::use_settings(lang), Intent::UseWatchedSettings) } }
            </span>
        </p>
    }
}

/// The user's action in a line of the history, in the words of the menu.
fn action(store: &Store, line: u32) -> String {
    let statement = store.scenario().script().iter().find(|it| it.line == line);
    let label = statement.and_then(|it| menu_label(it.action.command()?, store.lang));
    label.unwrap_or_else(|| {
        store.text().lines().nth(line as usize - 1).unwrap_or_default().to_owned()
    })
}

fn text(notice: &Notice, store: &Store, locale: &Locale) -> String {
    match notice {
        Notice::Refused(why) => caption::not_done(locale.lang, &locale.refusal(why)),
        Notice::Exhausted(limit, time) => {
            let dropped = playground::Text::HistoryDropped.text(locale.lang);
            format!("{dropped} {}", exhaustion::describe(*limit, *time, locale.lang))
        }
        Notice::BrokenLink(notes) => caption::broken_link(
            locale.lang,
            &notes.iter().map(|it| note(it, store)).collect::<Vec<_>>().join(", "),
        ),
        Notice::CombinedNeedsKraft => menus::combined_needs_kraft(locale.lang),
        Notice::ActionsDropped => highwater_messages::status::actions_dropped(locale.lang),
        Notice::NotFetched => Label::NotFetched.text(locale.lang).into(),
        Notice::ScriptStopped => playground::script_stopped(locale.lang),
        Notice::MirrorNotCovered => highwater_messages::mirror::not_covered(locale.lang),
        Notice::TiersNotCovered => highwater_messages::tiers::not_covered(locale.lang),
        Notice::SameResult => result::last_change_same(locale.lang),
        Notice::Finding => highwater_messages::status::finding_cuts(locale.lang),
        Notice::Dropped(count) => menus::dropped(locale.lang, count),
        Notice::Text(text) => text.text(locale.lang).into(),
    }
}

fn note(note: &Note, store: &Store) -> String {
    let lang = store.lang;
    match note {
        Note::TooLong => highwater_messages::result::link_too_long(lang, EXPANDED_MAX),
        Note::Damaged => Label::LinkDamaged.text(lang).into(),
        Note::Instead(part, instead) if instead.is_empty() => {
            let conflict = store.overrides().conflict_with(part, store.scenario());
            let reason =
                conflict.map(|error| format!(" ({})", MistakeWord::NoSuchVersion(error).say(lang)));
            format!("{part} → {}{}", Label::LeftOut.text(lang), reason.unwrap_or_default())
        }
        Note::Instead(part, instead) => format!("{part} → {instead}"),
    }
}
