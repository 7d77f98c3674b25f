//! The brokers by rack, coloured by what their loss would do. Pressing one simulates its shutdown.

use std::collections::BTreeSet;
use std::rc::Rc;

use highwater_cluster_check::cluster::{
    Broker, BrokerState, DiskUse, Question, Rack, Report, Risk,
};
use highwater_input::units::format_size;
use highwater_messages::{Lang, checks, cluster as text, grouped};
use highwater_protocol::sorting::InsertAll;
use yew::prelude::*;

use super::mark::Mark;

/// With more brokers, each is a small tile, and a legend explains the colours.
const MAX_CARDS: usize = 12;

#[derive(Properties, PartialEq)]
pub(super) struct PictureProps {
    pub(super) lang: Lang,
    pub(super) report: Rc<Report>,
    /// Whether the marks begin as those for restarts.
    pub(super) is_restart: bool,
    /// The brokers whose shutdown is simulated. The report can lag behind.
    pub(super) down: Vec<u32>,
    pub(super) set_down: Callback<Vec<u32>>,
}

#[component]
pub(super) fn Picture(props: &PictureProps) -> Html {
    let PictureProps { lang, ref report, .. } = *props;
    let by_restart = use_state(|| props.is_restart);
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
        report.brokers.iter().map(|broker| props.mark(broker, *by_restart)).insert_all();
    html! {
        <section id="cluster-picture" class={classes!("picture", is_compact.then_some("compact"))} aria-label={text::picture(lang)}>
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
        let risk = if by_restart { broker.restart } else { broker.loss };
        match broker.state {
            BrokerState::Down => Mark::Down,
            BrokerState::TakenDown => Mark::TakenDown,
            _ if self.down.contains(&broker.id) => Mark::TakenDown,
            BrokerState::Lagging if risk == Risk::Safe => Mark::Warning,
            BrokerState::Up | BrokerState::Lagging => Mark::Risk(risk),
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
        let mut running: Vec<u32> = brokers
            .iter()
            .filter(|broker| broker.state != BrokerState::Down)
            .map(|broker| broker.id)
            .collect();
        let is_healthy = brokers.iter().all(|broker| broker.state == BrokerState::Up);
        let disabled = running.is_empty();
        running.extend(rack.iter().flat_map(|rack| &rack.controllers));
        let controllers =
            Vec::from_iter(rack.iter().flat_map(|rack| &rack.controllers).map(u32::to_string));
        let (pressed, onclick) = self.toggle(running);
        (!brokers.is_empty()).then(|| html! {
            <div class="rack">
                if let Some(rack) = rack {
                    <button type="button" class="name" data-rack={rack.name.clone()} aria-pressed={pressed.to_string()} {disabled} {onclick}>
                        <b>{ text::rack(self.lang, &rack.name) }</b>
                        // A rack's risk is that of a power loss, and says nothing about restarts.
                        if !by_restart && !disabled && !pressed {
                            { if is_healthy || rack.loss != Risk::Safe { Mark::Risk(rack.loss) } else { Mark::Warning }.badge(self.lang) }
                        }
                    </button>
                } else {
                    <div class="name hint">{ text::no_rack(self.lang) }</div>
                }
                <div class="brokers">{ for brokers.iter().map(|broker| self.broker(broker, by_restart)) }</div>
                if !controllers.is_empty() {
                    <p class="hint">{ text::rack_controllers(self.lang, controllers.join(", ")) }</p>
                }
            </div>
        })
    }

    fn broker(&self, broker: &Broker, by_restart: bool) -> Html {
        let (lang, mark) = (self.lang, self.mark(broker, by_restart));
        let (pressed, onclick) = self.toggle(vec![broker.id]);
        let is_compact = self.report.brokers.len() > MAX_CARDS;
        let load = match broker.state {
            BrokerState::Lagging if mark == Mark::Warning => text::risk_safe(lang),
            BrokerState::Lagging => text::lagging(lang),
            _ => text::replicas(lang, grouped(broker.replicas as u64)),
        };
        let label = format!("{}: {}. {load}", text::broker(lang, broker.id), mark.name(lang));
        let disk = broker.disk.as_ref().map(|disk| disk_text(disk, lang));
        let label = disk.iter().fold(label, |label, disk| format!("{label}. {disk}"));
        let has_alert = broker
            .disk
            .as_ref()
            .is_some_and(|disk| disk.is_at_risk || disk.offline_directories > 0);
        let findings =
            broker.findings.iter().take(3).map(|index| &self.report.findings[*index].text);
        let title = findings.fold(label.clone(), |title, finding| format!("{title}\n{finding}"));
        html! {
            <button type="button" class={classes!("broker", mark.class(), has_alert.then_some("disk-alert"))} data-broker={broker.id.to_string()} aria-label={is_compact.then_some(label)} {title}
                aria-pressed={pressed.to_string()} disabled={mark == Mark::Down} {onclick}>
                <b>{ mark.symbol() }{ if is_compact { broker.id.to_string() } else { text::broker(lang, broker.id) } }</b>
                if !is_compact {
                    <span>{ mark.name(lang) }</span>
                    <small>{ load }</small>
                    if let Some(disk) = disk {
                        <small class="disk">{ disk }</small>
                    }
                }
                if let Some(percent) = broker.disk.as_ref().and_then(|disk| disk.used_percent) {
                    <svg class="disk" aria-hidden="true"><rect width={format!("{percent}%")} height="100%" /></svg>
                }
            </button>
        }
    }
}

fn disk_text(disk: &DiskUse, lang: Lang) -> String {
    match disk.used_percent {
        _ if disk.offline_directories > 0 => {
            checks::offline_directories(lang, disk.offline_directories)
        }
        Some(percent) => checks::disk_used(lang, percent),
        None => checks::log_size(lang, format_size(disk.log_bytes)),
    }
}
