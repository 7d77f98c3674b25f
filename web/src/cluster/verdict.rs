//! The top of a report: the headline, and one row for each check.

use highwater_before::cluster::{Check, CheckStatus, Report, Risk};
use highwater_phrase::{Lang, checks as text};
use yew::prelude::*;

use super::mark::Mark;

pub(super) fn view(report: &Report, lang: Lang) -> Html {
    let headline = &report.headline;
    let (answer, reasons) =
        headline.split_at(headline.find(". ").map_or(headline.len(), |end| end + 1));
    html! {
        <div class="verdict">
            <h2 class="headline" aria-live="polite">{ answer }<span>{ reasons }</span></h2>
            <section class="checks" aria-label={text::title(lang)}>{ for report.checks.iter().map(|check| row(check, lang)) }</section>
        </div>
    }
}

fn row(check: &Check, lang: Lang) -> Html {
    let mark = Mark::Risk(match check.status {
        CheckStatus::Passed => Risk::Safe,
        CheckStatus::NotChecked => Risk::Unknown,
        CheckStatus::Failed => Risk::LosesData,
    });
    let name = format!("{:?}", check.name);
    html! {
        <details key={name.clone()} class={mark.class()} data-check={name.clone()}>
            <summary>
                <b>{ &check.title }</b>
                <span class="badge">{ mark.symbol() }{ check.status.label(lang) }</span>
                <span class="evidence">{ check.evidence.join(" ") }</span>
            </summary>
            if let Some(command) = &check.command {
                <p>{ text::add_output(lang, "") }</p>
                { super::guide::command(command, lang) }
            }
        </details>
    }
}
