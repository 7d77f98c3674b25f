//! The charts above the timeline, each with its value at the moment that is shown.

use gloo::timers::callback::Timeout;
use highwater_assessment::outcome::ack_latency;
use highwater_messages::tradeoffs as words;
use highwater_playground::charts::{self, Chart, HEIGHT, Sample, WIDTH};
use yew::prelude::*;

use super::Ui;

/// Sampling replays the run. It waits this long, so that it neither delays the picture nor runs during a drag.
const REDRAW_MS: u32 = 50;

/// The samples so far, and the number of their run.
#[derive(Default)]
struct Samples {
    run: u64,
    charts: charts::Charts,
}

impl Samples {
    /// Samples the rest of the current run, and draws ISR size, time to acknowledge and lag.
    fn draw(&mut self, ui: &Ui) -> [Option<Html>; 3] {
        let store = ui.store();
        let run = store.timeline();
        if self.run != store.run() {
            *self = Samples { run: store.run(), ..Samples::default() };
        }
        self.charts.extend(run);
        let plain = |chart: Chart| plot(&chart, chart.top.to_string());
        [
            Some(plain(self.charts.isr(run))),
            charts::latency(run).map(|chart| plot(&chart, ack_latency(ui.lang, chart.top))),
            self.charts.lag(run).map(plain),
        ]
    }
}

#[component]
pub(super) fn Charts(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let run = store.timeline();
    let samples = use_mut_ref(Samples::default);
    let drawn = use_state(|| samples.borrow_mut().draw(ui));
    use_effect_with((store.run(), run.len(), lang), {
        let (ui, drawn) = (ui.clone(), drawn.setter());
        move |_| {
            let timer = Timeout::new(REDRAW_MS, move || {
                let plots = samples.borrow_mut().draw(&ui);
                drawn.set(plots);
            });
            move || drop(timer)
        }
    });
    let state = run.state_at(store.position());
    let now = Sample::of(&state);
    let unknown = || "–".to_owned();
    let latency = charts::latency_label(&state, lang);
    let labels = [
        ("isr", words::chart_isr(lang, now.isr, now.min_isr), now.isr < now.min_isr),
        ("latency", words::chart_latency(lang, latency), false),
        (
            "lag",
            words::chart_lag(
                lang,
                now.lag.map_or_else(unknown, highwater_messages::capacity::amount),
            ),
            false,
        ),
    ];
    let rows = labels.into_iter().zip(drawn.iter()).filter_map(|((id, label, is_low), plot)| {
        let plot = plot.clone()?;
        Some(html! {
            <div key={id} class={classes!("chart", is_low.then_some("warn"))} data-testid={format!("chart-{id}")}>
                <span>{ label }</span>{ plot }
            </div>
        })
    });
    html! { <div class="charts">{ for rows }</div> }
}

/// The lines of a chart, and its scale.
fn plot(chart: &Chart, top: String) -> Html {
    html! {
        <>
            <svg viewBox={format!("0 0 {WIDTH} {HEIGHT}")} preserveAspectRatio="none" aria-hidden="true">
                <path class="limit" d={chart.limit.clone()} />
                <path d={chart.line.clone()} />
            </svg>
            <small>{ format!("0–{top}") }</small>
        </>
    }
}
