//! The load in the cluster's menu.

use highwater_messages::capacity as words;
use highwater_scenario::own_cluster::{ClusterChange, Load};
use yew::prelude::*;

use super::controls::Range;
use super::{Ui, filtered};
use crate::intent::Intent;

const MB: u64 = 1_000_000;
/// The stops of the sliders, in GB and MB/s.
const SIZES: &[u64] = &[1, 10, 50, 100, 250, 500, 1_000, 2_000, 5_000, 10_000];
const WRITE_RATES: &[u64] = &[1, 2, 5, 10, 20, 30, 50, 100, 200];
const COPY_SPEEDS: &[u64] = &[10, 25, 50, 100, 125, 250, 500, 1_000];
const PRODUCERS: &[u64] = &[1, 4, 10, 20, 50, 100, 200, 1_000];

pub(super) fn change(load: Option<Load>) -> Intent {
    Intent::ChangeCluster(ClusterChange::Load(load))
}

pub(super) fn controls(ui: &Ui) -> Html {
    let (lang, current) = (ui.lang, Load::of(ui.store().scenario()));
    let presets =
        [None].into_iter().chain(Load::PRESETS.map(Some)).enumerate().map(|(index, load)| {
            let text = load.map_or_else(|| words::no_load(lang), |it| words::size(it.size));
            (format!("load-{index}"), text, load == current, change(load))
        });
    let sliders = current.into_iter().flat_map(|load| {
        [
            Slider {
                id: "data-size",
                label: words::data_size(lang),
                stops: SIZES,
                unit: 1_000 * MB,
                text: words::size(load.size),
                value: load.size,
                change: ClusterChange::DataSize,
            },
            Slider {
                id: "write-rate",
                label: words::write_rate(lang),
                stops: WRITE_RATES,
                unit: MB,
                text: words::speed(load.write_rate),
                value: load.write_rate,
                change: ClusterChange::WriteRate,
            },
            Slider {
                id: "copy-speed",
                label: words::copy_speed(lang),
                stops: COPY_SPEEDS,
                unit: MB,
                text: words::speed(load.copy_speed),
                value: load.copy_speed,
                change: ClusterChange::CopySpeed,
            },
            Slider {
                id: "producers",
                label: words::producers(lang),
                stops: PRODUCERS,
                unit: 1,
                text: words::producer_count(lang, load.producers),
                value: load.producers.map_or(u64::MAX, u64::from),
                change: |count| ClusterChange::Producers(count as u32),
            },
        ]
        .map(|it| it.view(ui))
    });
    html! {
        <>
            { ui.segments(&words::load(lang), presets) }
            if current.is_some() {
                { for sliders }
                <p class="hint">{ words::load_hint(lang) }</p>
            }
        </>
    }
}

struct Slider {
    id: &'static str,
    label: String,
    stops: &'static [u64],
    unit: u64,
    text: String,
    value: u64,
    change: fn(u64) -> ClusterChange,
}

impl Slider {
    fn view(self, ui: &Ui) -> Html {
        let Slider { id, label, stops, unit, text, value, change } = self;
        let max = stops.len() as u64 - 1;
        let stop = stops.iter().position(|it| value <= it * unit).map_or(max, |it| it as u64);
        let oninput = filtered(&ui.on, move |stop: u64| {
            Some(Intent::ChangeCluster(change(stops.get(stop as usize)? * unit)))
        });
        html! {
            <label class="count wide">
                <span>{ &label }</span>
                <Range {id} label={label.clone()} {max} value={stop} text={text.clone()} {oninput} />
                <b>{ text }</b>
            </label>
        }
    }
}
