//! The brokers by rack, coloured by what their loss would do. Pressing one simulates its shutdown.

use std::collections::BTreeSet;
use std::rc::Rc;

use highwater_before::cluster::{Broker, BrokerState, Question, Rack, Report, Risk};
use highwater_phrase::{Lang, cluster as text, grouped};
use yew::prelude::*;

/// With more brokers, each is a small tile, and a legend explains the colours.
const MAX_CARDS: usize = 12;

/// A colour, with a symbol and a name that say the same.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Mark {
    Risk(Risk),
    Down,
    TakenDown,
}

impl Mark {
    fn class(self) -> &'static str {
        match self {
            Mark::Risk(Risk::Safe) => "safe",
            Mark::Risk(Risk::Unknown) => "unknown",
            Mark::Risk(Risk::StopsWrites) => "stops-writes",
            Mark::Risk(Risk::LosesData) => "loses-data",
            Mark::Down => "down",
            Mark::TakenDown => "taken-down",
        }
    }

    fn name(self, lang: Lang) -> String {
        match self {
            Mark::Risk(Risk::Safe) => text::risk_safe(lang),
            Mark::Risk(Risk::Unknown) => text::risk_unknown(lang),
            Mark::Risk(Risk::StopsWrites) => text::risk_outage(lang),
            Mark::Risk(Risk::LosesData) => text::risk_loss(lang),
            Mark::Down => text::down(lang),
            Mark::TakenDown => text::taken_down(lang),
        }
    }

    fn symbol(self) -> Html {
        let d = match self {
            Mark::Risk(Risk::Safe) => "M3 8.5l3.5 3.5L13 4.5",
            Mark::Risk(Risk::Unknown) => "M5 5.5a3 3 0 1 1 4.5 2.6Q8 9 8 10M8 13.5v.1",
            Mark::Risk(Risk::StopsWrites) => "M5.5 3.5v9m5-9v9",
            Mark::Risk(Risk::LosesData) => "M4 4l8 8m0-8l-8 8",
            Mark::Down => "M8 3v10M4 9l4 4l4-4",
            Mark::TakenDown => "M8 2v6M4.5 5a5 5 0 1 0 7 0",
        };
        html! { <svg class="symbol" viewBox="0 0 16 16" aria-hidden="true"><path {d} /></svg> }
    }

    fn badge(self, lang: Lang) -> Html {
        html! { <span class={classes!("badge", self.class())}>{ self.symbol() }{ self.name(lang) }</span> }
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct PictureProps {
    pub(super) lang: Lang,
    pub(super) report: Rc<Report>,
    /// The brokers whose shutdown is simulated. The report can lag behind.
    pub(super) down: Vec<u32>,
    pub(super) set_down: Callback<Vec<u32>>,
}

#[component]
pub(super) fn Picture(props: &PictureProps) -> Html {
    let PictureProps { lang, ref report, .. } = *props;
    let by_restart = use_state(|| false);
    let switch = |value: bool, label: String| {
        let (pressed, state) = (*by_restart == value, by_restart.clone());
        html! { <button type="button" aria-pressed={pressed.to_string()} onclick={move |_| state.set(value)}>{ label }</button> }
    };
    let is_compact = report.brokers.len() > MAX_CARDS;
    let racks = report
        .racks
        .iter()
        .map(Some)
        .chain([None])
        .filter_map(|rack| props.rack(rack, *by_restart));
    let marks: BTreeSet<Mark> =
        report.brokers.iter().map(|broker| props.mark(broker, *by_restart)).collect();
    html! {
        <section class={classes!("picture", is_compact.then_some("compact"))} aria-label={text::picture(lang)}>
            <div class="toolbar">
                <div class="segments">{ switch(false, text::if_fails(lang)) }{ switch(true, text::if_restarted(lang)) }</div>
                <span class="hint">{ text::press_hint(lang) }</span>
            </div>
            <div class="racks">{ for racks }</div>
            <div class="legend">
                if report.sections.iter().any(|section| section.question == Question::Change) {
                    <span>{ text::before_change(lang) }</span>
                }
                if is_compact {
                    { for marks.iter().map(|mark| mark.badge(lang)) }
                }
                if !props.down.is_empty() {
                    <button type="button" class="link" onclick={props.set_down.reform(|_| Vec::new())}>{ text::start_all(lang) }</button>
                }
            </div>
        </section>
    }
}

impl PictureProps {
    fn mark(&self, broker: &Broker, by_restart: bool) -> Mark {
        match broker.state {
            BrokerState::Down => Mark::Down,
            BrokerState::TakenDown => Mark::TakenDown,
            _ if self.down.contains(&broker.id) => Mark::TakenDown,
            _ => Mark::Risk(if by_restart { broker.restart } else { broker.loss }),
        }
    }

    /// Whether all these brokers are shut down, and a listener that reverses that.
    fn toggle(&self, ids: Vec<u32>) -> (bool, Callback<MouseEvent>) {
        let pressed = !ids.is_empty() && ids.iter().all(|id| self.down.contains(id));
        let down = self.down.clone();
        let onclick = self.set_down.reform(move |_| {
            let others = down.iter().filter(|id| !ids.contains(id));
            others.chain(ids.iter().filter(|_| !pressed)).copied().collect()
        });
        (pressed, onclick)
    }

    /// A rack, or the brokers without one if there are any.
    fn rack(&self, rack: Option<&Rack>, by_restart: bool) -> Option<Html> {
        let name = rack.map(|rack| &rack.name);
        let brokers: Vec<&Broker> =
            self.report.brokers.iter().filter(|broker| broker.rack.as_ref() == name).collect();
        let running: Vec<u32> = brokers
            .iter()
            .filter(|broker| broker.state != BrokerState::Down)
            .map(|broker| broker.id)
            .collect();
        let disabled = running.is_empty();
        let (pressed, onclick) = self.toggle(running);
        (!brokers.is_empty()).then(|| html! {
            <div class="rack">
                if let Some(rack) = rack {
                    <button type="button" class="name" data-rack={rack.name.clone()} aria-pressed={pressed.to_string()} {disabled} {onclick}>
                        <b>{ text::rack(self.lang, &rack.name) }</b>
                        // A rack's risk is that of a power loss, and says nothing about restarts.
                        if !by_restart && !disabled && !pressed {
                            { Mark::Risk(rack.loss).badge(self.lang) }
                        }
                    </button>
                } else {
                    <div class="name hint">{ text::no_rack(self.lang) }</div>
                }
                <div class="brokers">{ for brokers.iter().map(|broker| self.broker(broker, by_restart)) }</div>
            </div>
        })
    }

    fn broker(&self, broker: &Broker, by_restart: bool) -> Html {
        let (lang, mark) = (self.lang, self.mark(broker, by_restart));
        let (pressed, onclick) = self.toggle(vec![broker.id]);
        let is_compact = self.report.brokers.len() > MAX_CARDS;
        let load = match broker.state {
            BrokerState::Lagging => text::lagging(lang),
            _ => text::replicas(lang, grouped(broker.replicas as u64)),
        };
        let label = format!("{}: {}. {load}", text::broker(lang, broker.id), mark.name(lang));
        let findings =
            broker.findings.iter().take(3).map(|index| &self.report.findings[*index].text);
        let title = findings.fold(label.clone(), |title, finding| format!("{title}\n{finding}"));
        html! {
            <button type="button" class={classes!("broker", mark.class())} data-broker={broker.id.to_string()} aria-label={is_compact.then_some(label)} {title}
                aria-pressed={pressed.to_string()} disabled={mark == Mark::Down} {onclick}>
                <b>{ mark.symbol() }{ if is_compact { broker.id.to_string() } else { text::broker(lang, broker.id) } }</b>
                if !is_compact {
                    <span>{ mark.name(lang) }</span>
                    <small>{ load }</small>
                }
            </button>
        }
    }
}
