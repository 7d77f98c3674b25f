//! The strip that shows when writes worked, and scrubs.
//!
//! A live run is laid out by time. A scripted one is laid out by position, since its events are milliseconds apart.

use std::ops;

use highwater_phrase::{Label, caption, playground};
use highwater_playground::label::short_duration;
use highwater_playground::strip::{self, TickKind};
use highwater_scenario::availability::Availability;
use yew::prelude::*;

use super::charts::Charts;
use super::controls::Range;
use super::{Ui, percent};
use crate::intent::Intent;
use crate::store::Store;

/// One step of the slider in a live run.
const STEP_MS: u64 = 250;

#[component]
pub(super) fn Scrubber(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let (run, position) = (store.timeline(), store.position());
    let marks =
        use_memo((store.run(), run.len(), store.inquiry.windows().to_vec()), |_| marks(&store));
    let now = store.micros() / 1_000;
    let (value, max, oninput) = if run.is_live() {
        (
            now / STEP_MS,
            run.last().now() / STEP_MS,
            ui.on.reform(|step| Intent::SeekTime(step * STEP_MS)),
        )
    } else {
        (position as u64, run.len() as u64, ui.on.reform(|to| Intent::Seek(to as usize)))
    };
    let wait = store.countdown();
    html! {
        <div class="scrub" ~style={format!("--now:{}", percent(value, max.max(1)))}>
            if !store.options.embed { <Charts ..ui.clone() /> }
            <p class="clock">
                <span data-testid="clock">{ if run.is_live() { short_duration(lang, now) } else { caption::time(lang, now) } }</span>
                if let Some((next, _)) = wait {
                    <b data-testid="countdown">{ playground::countdown(lang, next.wait.text(lang), (next.at - now).div_ceil(1_000)) }</b>
                }
            </p>
            <div class="track" aria-hidden="true">
                { (*marks).clone() }
                <i class="future" />
            </div>
            <Range id="scrubber" label={Label::Timeline.text(lang)} {value} {max} {oninput}
                text={caption::position(lang, position as u32, run.len() as u32, now)} />
        </div>
    }
}

fn marks(store: &Store) -> Html {
    let run = store.timeline();
    let of_position =
        |position| if run.is_live() { run.time_at(position) } else { position as u64 };
    let of_time =
        |time| if run.is_live() || time == 0 { time } else { run.position_at(time) as u64 };
    let end = of_position(run.len()).max(1);
    let span = |from: u64, to: u64| {
        format!(
            "left:{};width:{}",
            percent(from, end),
            percent(to.min(end).saturating_sub(from), end)
        )
    };
    let period = |class: &'static str, time: ops::Range<u64>| html! { <i {class} ~style={span(of_time(time.start), of_time(time.end))} /> };
    let periods = run.availability(run.last().now()).map(|(time, state)| match state {
        Availability::Writable => period("writable", time),
        Availability::Blocked => period("blocked", time),
        Availability::NoLeader => period("leaderless", time),
    });
    let losses = strip::losses(run.last(), if run.is_live() { 1_000 } else { 10 });
    let ticks = store.ticks.iter().map(|tick| {
        let class = match tick.kind {
            TickKind::Caption => "told",
            TickKind::Truncation => "cut",
            TickKind::Landmark => "peak",
            TickKind::Violation => "peak alarm",
        };
        let style = format!("left:{}", percent(of_position(tick.position), end));
        html! { <span {class} ~{style} /> }
    });
    html! {
        <>
            { for periods }
            { for run.rebalances(run.last().now()).map(|time| period("rebalancing", time)) }
            { for losses.into_iter().map(|time| period("lost", time)) }
            <div class="ticks">
                for (from, to) in store.inquiry.windows() { <span class="risk" ~style={span(of_position(*from), of_position(*to))} /> }
                { for ticks }
            </div>
        </>
    }
}
