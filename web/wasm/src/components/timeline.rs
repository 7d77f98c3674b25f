//! The bar that shows when writes worked, has the moments, and scrubs.

use std::ops;
use std::rc::Rc;

use highwater_messages::{Label, caption, moments as words, playground};
use highwater_playground::axis::{Axis, LENGTH};
use highwater_playground::strip::{self, TickKind};
use highwater_scenario::Timeline;
use highwater_scenario::availability::Availability;
use highwater_storyboard::label::short_duration;
use highwater_storyboard::moments::Moments;
use web_sys::Element;
use yew::prelude::*;

use super::charts::Charts;
use super::controls::Range;
use super::{Ui, filtered, percent};
use crate::intent::Intent;
use crate::store::Store;

/// One step of the slider in a live run.
const STEP_MS: u64 = 250;

#[component]
pub(super) fn Scrubber(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let (run, position) = (store.timeline(), store.position());
    let (moments, axis) = (bar_moments(&store), axis(&store));
    // Scripts without traffic are laid out by position, which two runs don't share.
    let before = store.before_run().filter(|it| it.is_live() && run.is_live());
    let key = (
        store.run(),
        run.len(),
        before.is_some(),
        moments.is_some(),
        store.inquiry.windows().to_vec(),
    );
    let marks = use_memo(key, |_| {
        html! {
            <>
                for shown in before.into_iter().chain([run]) {
                    <div class="strip">if !store.is_finding() { { periods(shown, &axis) } }</div>
                }
                { ticks(&store, &axis) }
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
    let is_at = |index: &usize| {
        store.is_held() || store.moments().and_then(|all| all.index_at(position)) == Some(*index)
    };
    // The picture of a result can be earlier than the last moment, and must not look like the end of the run.
    let is_rewound = store.is_held() && store.moments().is_some_and(Moments::rewinds_to_result);
    let time = if run.is_live() { short_duration(lang, now) } else { caption::time(lang, now) };
    let thumb = match moments.zip(store.moment_index().filter(is_at)).filter(|_| !is_rewound) {
        Some((moments, index)) => Axis::middle(index, moments.list.len()),
        None if run.is_live() => axis.of_time(now),
        None => axis.of_position(position),
    };
    let wait = store.countdown().filter(|_| store.moment().is_none());
    html! {
        <div class={classes!("scrub", moments.map(|_| "with-moments"))} ~style={format!("--now:{}", percent(thumb, LENGTH))}>
            if !store.options.embed && !store.is_calm() && !store.is_finding() { <Charts ..ui.clone() /> }
            <p class="clock">
                <span data-testid="clock">{ time.clone() }</span>
                if is_rewound {
                    <b class="rewound" data-testid="rewound">{ words::rewound(lang, &time) }</b>
                } else if let Some((next, _)) = wait {
                    <b data-testid="countdown">{ playground::countdown(lang, next.wait.text(lang), (next.at - now).div_ceil(1_000)) }</b>
                } else if let Some(moment) = moments.and(store.moment()) {
                    <span class="title" aria-hidden="true">{ moment.title(lang) }</span>
                }
            </p>
            <div class="track" aria-hidden="true">
                { (*marks).clone() }
                <i class="future" />
            </div>
            <Range id="scrubber" label={Label::Timeline.text(lang)} {value} {max} {oninput}
                text={caption::position(lang, position as u32, run.len() as u32, now)} />
            if let Some(moments) = moments {
                <div class="thumb" data-testid="bar" onpointerdown={drag(ui)} onpointermove={drag(ui)} />
                { moment_buttons(ui, moments) }
            }
        </div>
    }
}

/// The moments that divide the bar. Below charts, the bar has to keep their axis.
pub(super) fn bar_moments(store: &Store) -> Option<&Moments> {
    store.moments().filter(|moments| moments.list.len() > 1 && store.is_calm())
}

fn axis(store: &Store) -> Axis<'_> {
    Axis::new(store.timeline(), bar_moments(store))
}

/// A range input is linear, so a bar with moments follows the pointer itself. The input stays for the keyboard.
fn drag(ui: &Ui) -> Callback<PointerEvent> {
    let store = Rc::clone(&ui.store);
    filtered(&ui.on, move |event: PointerEvent| {
        let bar = event.target_dyn_into::<Element>().filter(|_| event.buttons() == 1)?;
        bar.set_pointer_capture(event.pointer_id()).ok()?;
        let place = event.offset_x().max(0) as u64 * LENGTH / bar.client_width().max(1) as u64;
        Some(axis(&store.borrow()).seek(place))
    })
}

pub(super) fn moment_buttons(ui: &Ui, moments: &Moments) -> Html {
    let current = ui.store().moment_index();
    let buttons = moments.list.iter().enumerate().map(|(index, moment)| {
        let (number, title) = (index + 1, moment.title(ui.lang));
        html! {
            <button type="button" data-testid={format!("moment-{number}")} aria-label={format!("{number} {title}").trim_end().to_owned()}
                aria-current={(current == Some(index)).then_some("step")}
                onclick={ui.send(Intent::ToMoment(index))}>{ number }<span>{ " " }{ title }</span></button>
        }
    });
    html! { <div class="moments" role="group" aria-label={words::list(ui.lang)}>{ for buttons }</div> }
}

fn span(from: u64, to: u64) -> String {
    format!("left:{};width:{}", percent(from, LENGTH), percent(to.saturating_sub(from), LENGTH))
}

fn periods(run: &Timeline, axis: &Axis<'_>) -> Html {
    let period = |class: &'static str, time: ops::Range<u64>| {
        html! { <i {class} ~style={span(axis.of_time(time.start), axis.of_time(time.end))} /> }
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

fn ticks(store: &Store, axis: &Axis<'_>) -> Html {
    // The moments mark the bar in their place.
    let shown = store.derived().ticks.iter().filter(|_| bar_moments(store).is_none());
    let ticks = shown.map(|tick| {
        let class = match tick.kind {
            TickKind::Caption => "told",
            TickKind::Truncation => "cut",
            TickKind::Landmark => "peak",
            TickKind::Violation => "peak alarm",
        };
        let style = format!("left:{}", percent(axis.of_position(tick.position), LENGTH));
        html! { <span {class} ~{style} /> }
    });
    html! {
        <div class="ticks">
            for (from, to) in store.inquiry.windows() {
                <span class="risk" ~style={span(axis.of_position(*from), axis.of_position(*to))} />
            }
            { for ticks }
        </div>
    }
}
