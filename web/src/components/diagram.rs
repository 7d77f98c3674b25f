//! The cluster's diagram, with a button over everything that can be pressed.

use highwater_playground::actions::Action;
use highwater_playground::caption::recent_events;
use highwater_playground::playback::{self, Motion};
use highwater_protocol::node_ids::NodeIds;
use highwater_scene::SceneSnapshot;
use highwater_scene::diagram::{Diagram, Drawing, PictureSize, Target, TargetKind};
use yew::prelude::*;

use super::shapes::{class_text, elements};
use super::{Ui, WithClock, percent};
use crate::intent::Intent;

#[component]
pub(crate) fn DiagramStage(WithClock { ui, micros }: &WithClock) -> Html {
    let store = ui.store();
    let (run, position) = (store.timeline(), store.position());
    let drawn = use_memo(ui.revision, |_| {
        let scene = SceneSnapshot::of(&run.state_at(position), &recent_events(run, position));
        let size = PictureSize { width: store.size.0, height: store.size.1 };
        let diagram = Diagram::of(&scene, &store.subject, size, ui.lang).interactive();
        (AttrValue::from(diagram.describe()), std::rc::Rc::new(diagram.draw()))
    });
    let (description, drawing) = &*drawn;
    let is_still = store.motion() == Motion::Reduced || store.countdown().is_some();
    let packets = if is_still { Vec::new() } else { playback::packets(run, position, *micros) };
    let packets: Vec<_> = packets
        .iter()
        .filter_map(|it| {
            let route = drawing.route(it.from, it.to, it.partition.0, it.offset)?;
            Some(drawing.packet(it.id, route.at(it.progress), it.epoch))
        })
        .collect();
    let (width, height) = (drawing.picture.width, drawing.picture.height);
    let ids = run.last().node_ids();
    let view_box = AttrValue::from(format!("0 0 {width} {height}"));
    html! {
        <div class="cluster">
            <svg role="img" aria-label={description} data-testid="diagram" viewBox={&view_box}>
                for part in &drawing.picture.parts { <Layer key={part.key} part={part.clone()} ids={ids.clone()} /> }
            </svg>
            <svg class="packets" aria-hidden="true" data-testid="packets" viewBox={view_box}>
                <g class="diagram">{ elements(&packets, ids) }</g>
            </svg>
            <Targets ui={ui.clone()} drawing={drawing.clone()} />
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct LayerProps {
    part: std::rc::Rc<highwater_scene::draw::Part>,
    ids: NodeIds,
}

#[component]
fn Layer(LayerProps { part, ids }: &LayerProps) -> Html {
    html! { <g class={class_text(part.class)}>{ elements(&part.shapes, ids) }</g> }
}

#[derive(Properties)]
struct TargetsProps {
    ui: Ui,
    drawing: std::rc::Rc<Drawing>,
}

impl PartialEq for TargetsProps {
    fn eq(&self, other: &Self) -> bool {
        self.ui == other.ui
    }
}

#[component]
fn Targets(TargetsProps { ui, drawing }: &TargetsProps) -> Html {
    let (width, height) = (drawing.picture.width, drawing.picture.height);
    let store = ui.store();
    let ids = store.timeline().last().node_ids();
    let button = |target: &Target| {
        let area = target.area;
        let style = format!(
            "left:{};top:{};width:{};height:{}",
            percent(area.x, width),
            percent(area.y, height),
            percent(area.w, width),
            percent(area.h, height)
        );
        let broker = if let TargetKind::Menu(id) = target.kind { Some(id) } else { None };
        let mark = match target.kind {
            TargetKind::Record { mark, .. } | TargetKind::HighWatermark(mark) => {
                Some(mark.name(ids))
            }
            _ => None,
        };
        // The drawer lists all records, so Tab stops only at the lost ones.
        let is_skipped = matches!(target.kind, TargetKind::Record { is_lost: false, .. });
        let class = classes!(
            "target",
            broker.filter(|id| store.inquiry.endangered().contains(id)).map(|_| "endangered")
        );
        html! {
            <button type="button" key={target.id(ids)} {class} ~{style} data-testid={target.id(ids)} data-mark={mark}
                aria-label={target.label.clone()} title={target.label.clone()} tabindex={is_skipped.then_some("-1")}
                data-broker={broker.map(|id| id.to_string())} aria-haspopup={broker.map(|_| "menu")}
                onclick={ui.send(intent(&target.kind, ids))} />
        }
    };
    drawing.targets.iter().map(button).collect()
}

fn intent(kind: &TargetKind, ids: &NodeIds) -> Intent {
    match *kind {
        TargetKind::Menu(id) => Intent::OpenMenu(id),
        TargetKind::Record { mark, .. } | TargetKind::HighWatermark(mark) => {
            Intent::Ask(mark.name(ids))
        }
        TargetKind::Link { a, b, .. } => Intent::Act(Action::ToggleLink(a, b)),
        TargetKind::Power { node, .. } => Intent::Act(Action::CrashOrStart(node)),
    }
}
