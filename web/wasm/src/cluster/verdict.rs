//! The top of a report: the headline, the next action, and one row for each check.

use highwater_cluster_check::cluster::{Check, CheckStatus, Report, Risk};
use highwater_messages::{Lang, checks as text, cluster};
use yew::prelude::*;

use super::mark::Mark;

/// `run` is the address of a scenario that shows the headline's finding.
pub(super) fn view(report: &Report, run: Option<AttrValue>, lang: Lang) -> Html {
    let (answer, reasons) = report.sentences.split_at(report.sentences.len().min(1));
    let worst = report.worst_status();
    let mark = mark_of(worst.unwrap_or(CheckStatus::Passed));
    html! {
        <div class="verdict">
            <h2 class={classes!("headline", mark.class())} aria-live="polite">
                { mark.symbol() }{ answer.concat() }<span>{ " " }{ reasons.join(" ") }</span>
            </h2>
            if let Some(href) = run {
                <p class="next"><a {href} target="_blank" rel="noopener">{ cluster::open_main_finding(lang) }</a></p>
            }
            if let Some(next) = &report.next {
                <p class="next"><b>{ text::next(lang) }{ ": " }</b>{ &next.text }</p>
                { for next.command.iter().map(|command| super::guide::command(command, lang)) }
            }
            <section class="checks" aria-label={text::title(lang)}>{ for report.checks.iter().map(|check| row(check, lang)) }</section>
        </div>
    }
}

fn mark_of(status: CheckStatus) -> Mark {
    match status {
        CheckStatus::Passed => Mark::Risk(Risk::Safe),
        CheckStatus::NotChecked => Mark::NotChecked,
        CheckStatus::NotKnown => Mark::Risk(Risk::Unknown),
        CheckStatus::Warning => Mark::Warning,
        CheckStatus::Failed => Mark::Risk(Risk::LosesData),
    }
}

fn row(check: &Check, lang: Lang) -> Html {
    let mark = mark_of(check.status);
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
