//! The score at the moment that is shown: the producer's, the consumer groups', or both if a group reads steady traffic.

use highwater_assessment::assessment::{Assessment, Measure, coarse_duration};
use highwater_assessment::outcome::ack_latency;
use highwater_engine::Cluster;
use highwater_messages::playground::Text;
use highwater_messages::{Label, capacity, tradeoffs as words};
use highwater_playground::strip;
use highwater_protocol::produce::Acks;
use highwater_scenario::RunOutcome;
use highwater_scenario::outcome::ByteOutcome;
use highwater_storyboard::label::short_duration;
use highwater_trials::caveats;
use yew::prelude::*;

use super::Ui;
use crate::intent::Intent;

#[component]
pub(crate) fn Score(ui: &Ui) -> Html {
    let store = ui.store();
    let (run, position) = (store.timeline(), store.position());
    let assessment = Assessment::at(run, position);
    let score = assessment.outcome;
    let has_groups = run.last().groups().next().is_some();
    let has_producer = !has_groups || run.last().traffic().records > 0;
    html! {
        <section class={classes!("scores", "tile", score.bytes.map(|_| "loaded"))} aria-label={Text::Score.text(ui.lang)}>
            if has_producer { <div class="score">{ of_producer(ui, &score, &run.state_at(position)) }</div> }
            if let Some(bytes) = &score.bytes { <div class="score">{ of_load(ui, bytes, score.has_failed_over()) }</div> }
            if has_groups { <div class="score">{ of_groups(ui, &assessment, has_producer) }</div> }
        </section>
    }
}

fn of_producer(ui: &Ui, score: &RunOutcome, state: &Cluster) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let run = store.timeline();
    let (waiting, timed_out) = (strip::waiting(state), strip::timed_out(state));
    let (amounts, bytes) = (score.amounts(), score.bytes.unwrap_or_default());
    let preloaded: u64 = state.config().capacity.preloads.values().sum();
    let preloaded_records: u64 = state.config().preloads.iter().map(|it| u64::from(it.count)).sum();
    let total =
        bytes.amount(score.acknowledged + preloaded_records, bytes.acknowledged + preloaded);
    let lost_of = html! {
        <>{ words::lost_of(lang) }{ " " }<span data-testid="score-acknowledged">{ capacity::amount(total) }</span></>
    };
    let harms = caveats::retry_harms(state, score.duplicated, lang);
    let why = html! {
        if score.lost > 0 { { why_lost(ui, Label::AskWhy.text(lang)) } }
        else if let Some(harm) = harms.first() { <small data-testid="score-retries">{ harm }</small> }
    };
    let tone = (score.lost > 0).then_some("loss").or(warn(!harms.is_empty()));
    let rejected =
        if strip::has_failed_unanswered(state) { capacity::failed } else { capacity::rejected };
    let failed = html! {
        <small>
            if waiting > 0 { <span data-testid="score-waiting">{ capacity::waiting(lang, strip::waiting_amount(state)) }</span> }
            if score.rejected > 0 { <span data-testid="score-rejected">{ rejected(lang, amounts.rejected) }</span> }
            if timed_out > 0 { <span>{ capacity::unknown(lang, bytes.amount(timed_out, bytes.timed_out)) }</span> }
        </small>
    };
    // With acks=0 nothing is acknowledged.
    let latency = score
        .ack_latency_p50
        .filter(|ms| *ms > 0 && run.acks() != Acks::None)
        .map_or("–".to_owned(), |ms| ack_latency(lang, ms));
    let simulated = html! { <small class="hint" title={words::latency_note(lang)}>{ words::simulated(lang) }</small> };
    let lost = figure("lost", capacity::amount(amounts.lost), lost_of, tone, why);
    // The times of a finding are those for which its script holds fetches back.
    if store.is_finding() {
        return lost;
    }
    let (writes, reads) = (score.without_writes, score.without_reads);
    html! {
        <>
            { lost }
            { figure("outage", short_duration(lang, writes), Label::OutcomeWithoutWrites.text(lang), warn(writes > 0), failed) }
            { figure("reads", short_duration(lang, reads), words::without_reads(lang), warn(reads > 0), Html::default()) }
            { figure("latency", latency, words::to_acknowledge(lang), None, simulated) }
        </>
    }
}

fn of_load(ui: &Ui, bytes: &ByteOutcome, has_failed_over: bool) -> Html {
    let (lang, time) = (ui.lang, bytes.with_fewer_copies);
    let size = |id, bytes, name| figure(id, capacity::size(bytes), name, None, Html::default());
    html! {
        <>
            if !has_failed_over { { figure("fewer-copies", coarse_duration(lang, time), capacity::fewer_copies(lang), warn(time > 0), Html::default()) } }
            { size("disk", bytes.disk_used, capacity::disk_used(lang)) }
            { size("replicated", bytes.replicated, capacity::replicated(lang)) }
            if bytes.replicated_between_racks > 0 { { size("between-zones", bytes.replicated_between_racks, capacity::between_zones(lang)) } }
        </>
    }
}

fn of_groups(ui: &Ui, assessment: &Assessment, is_loss_shown: bool) -> Html {
    let score = &assessment.outcome;
    let (lang, lost) = (ui.lang, if is_loss_shown { 0 } else { score.lost });
    let bytes = score.group_bytes.unwrap_or_default();
    let amount = |measure| capacity::amount(assessment.amount(measure));
    let backlog = assessment.amount(Measure::Backlog);
    let wait = Measure::LongestWait;
    // The line below the figures has room for one of the two notes.
    let shows_rebalancing = score.rebalancing > 0
        && (backlog.number() == 0 || assessment.harm(Measure::Rebalancing).is_some());
    let rebalancing = html! {
        if shows_rebalancing {
            <small data-testid="score-rebalancing">{ format!("{} {}", words::rebalancing(lang), short_duration(lang, score.rebalancing)) }</small>
        }
    };
    let is_loss = score.skipped + lost > 0 || bytes.skipped > 0;
    let lost =
        html! { if lost > 0 { { why_lost(ui, &capacity::lost(lang, score.amounts().lost)) } } };
    let unprocessed = html! { if backlog.number() > 0 && !shows_rebalancing { <small>{ capacity::not_processed_yet(lang, backlog) }</small> } };
    html! {
        <>
            { figure("skipped", amount(Measure::Skipped), words::skipped(lang), is_loss.then_some("loss"), lost) }
            { figure("reprocessed", amount(Measure::Reprocessed), words::reprocessed(lang), warn(score.reprocessed > 0), Html::default()) }
            { figure("lag", assessment.figure(Measure::Lag, lang), words::lag(lang), None, unprocessed) }
            { figure("wait", short_duration(lang, assessment.number(wait)), wait.label(lang), warn(assessment.harm(wait).is_some()), rebalancing) }
        </>
    }
}

fn figure(
    id: &str,
    value: String,
    name: impl Into<Html>,
    class: Option<&'static str>,
    note: Html,
) -> Html {
    html! {
        <p class={classes!(class)}>
            <b data-testid={format!("score-{id}")}>{ value }</b><span>{ name.into() }</span>{ note }
        </p>
    }
}

fn warn(applies: bool) -> Option<&'static str> {
    applies.then_some("warn")
}

fn why_lost(ui: &Ui, text: &str) -> Html {
    ui.button("why-lost", text, Intent::AskWhyLost)
}
