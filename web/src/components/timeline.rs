//! The strip that shows when writes worked, and scrubs.
//!
//! A live run is laid out by time. A scripted one is laid out by position, since its events are milliseconds apart.

use std::ops;

use highwater_phrase::{Label, caption, playground};
use highwater_playground::strip::{self, TickKind};
use highwater_scenario::Timeline;
use highwater_scenario::availability::Availability;
use highwater_storyboard::label::short_duration;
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
    // Scripts without traffic are laid out by position, which two runs don't share.
    let before = store.before_run().filter(|it| it.is_live() && run.is_live());
    let key = (store.run(), run.len(), before.is_some(), store.inquiry.windows().to_vec());
    let marks = use_memo(key, |_| {
        html! {
            <>
                for shown in before.into_iter().chain([run]) {
                    <div class="strip">if !store.is_finding() { { periods(shown, Axis(run)) } }</div>
                }
                { ticks(&store, Axis(run)) }
            </>
        }
    });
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
    let wait = store.countdown().filter(|_| store.moment().is_none());
    html! {
        <div class="scrub" ~style={format!("--now:{}", percent(value, max.max(1)))}>
            if !store.options.embed && !store.is_calm() && !store.is_finding() { <Charts ..ui.clone() /> }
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

/// The horizontal axis of a run.
#[derive(Clone, Copy)]
struct Axis<'a>(&'a Timeline);

impl Axis<'_> {
    fn of_position(self, position: usize) -> u64 {
        if self.0.is_live() { self.0.time_at(position) } else { position as u64 }
    }

    fn of_time(self, time: u64) -> u64 {
        if self.0.is_live() || time == 0 { time } else { self.0.position_at(time) as u64 }
    }

    fn end(self) -> u64 {
        self.of_position(self.0.len()).max(1)
    }

    fn span(self, from: u64, to: u64) -> String {
        let end = self.end();
        format!(
            "left:{};width:{}",
            percent(from.min(end), end),
            percent(to.min(end).saturating_sub(from), end)
        )
    }
}

fn periods(run: &Timeline, axis: Axis<'_>) -> Html {
    let period = |class: &'static str, time: ops::Range<u64>| {
        html! { <i {class} ~style={axis.span(axis.of_time(time.start), axis.of_time(time.end))} /> }
    };
    let periods = run.availability(run.last().now()).map(|(time, state)| match state {
        Availability::Writable => period("writable", time),
        Availability::Blocked => period("blocked", time),
        Availability::NoLeader => period("leaderless", time),
    });
    let losses = strip::losses(run.last(), if run.is_live() { 1_000 } else { 10 });
    let rebalances = run.rebalances(run.last().now()).map(|time| period("rebalancing", time));
    let delays = strip::delays(run).into_iter().map(|time| period("delayed", time));
    periods
        .chain(delays)
        .chain(rebalances)
        .chain(losses.into_iter().map(|time| period("lost", time)))
        .collect()
}

fn ticks(store: &Store, axis: Axis<'_>) -> Html {
    let ticks = store.derived().ticks.iter().map(|tick| {
        let class = match tick.kind {
            TickKind::Caption => "told",
            TickKind::Truncation => "cut",
            TickKind::Landmark => "peak",
            TickKind::Violation => "peak alarm",
        };
        let style = format!("left:{}", percent(axis.of_position(tick.position), axis.end()));
        html! { <span {class} ~{style} /> }
    });
    html! {
        <div class="ticks">
            for (from, to) in store.inquiry.windows() {
                <span class="risk" ~style={axis.span(axis.of_position(*from), axis.of_position(*to))} />
            }
            { for ticks }
        </div>
    }
}
