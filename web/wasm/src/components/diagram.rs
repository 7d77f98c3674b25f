//! The cluster's diagram, with a button over everything that can be pressed.

use std::rc::Rc;

use highwater_diagram::Mark;
use highwater_diagram::diagram::{Drawing, Target, TargetKind};
use highwater_diagram::draw::{Part, Shape};
use highwater_diagram::layout::Box4;
use highwater_diagram::model::Span;
use highwater_diagram::stage::OFFSET_SLIDER;
use highwater_engine::{Node, PartitionId};
use highwater_messages::Label;
use highwater_playground::actions::Action;
use highwater_playground::playback;
use highwater_protocol::BrokerId;
use highwater_protocol::node_ids::NodeIds;
use yew::prelude::*;

use super::controls::Range;
use super::shapes::{class_text, elements};
use super::terms::PictureTerms;
use super::{Ui, percent};
use crate::intent::{Intent, Menu, Partitions};
use crate::store::{Scenes, Store, Which};

/// A diagram at one position.
struct Drawn {
    description: AttrValue,
    drawing: Rc<Drawing>,
    /// The offsets of a detailed diagram, if they don't all fit.
    offsets: Option<Span>,
}

impl Drawn {
    fn of(store: &Store, scenes: &Scenes, which: Which) -> Drawn {
        let diagram = |height| store.run_diagram(scenes, which, height);
        let full = diagram(store.picture_height(which));
        let mut drawing = full.draw();
        let offsets = (store.options.detailed && drawing.has_folds()).then_some(scenes.now.span);
        if offsets.is_some() {
            drawing = diagram(store.size.1 - OFFSET_SLIDER).draw();
        }
        Drawn { description: full.describe().into(), drawing: Rc::new(drawing), offsets }
    }
}

#[derive(Properties)]
pub(super) struct DiagramProps {
    pub ui: Ui,
    pub scenes: Rc<Scenes>,
    pub micros: u64,
    pub which: Which,
}

impl PartialEq for DiagramProps {
    fn eq(&self, other: &Self) -> bool {
        (&self.ui, self.micros, self.which) == (&other.ui, other.micros, other.which)
    }
}

/// The name of an element in the picture of a run.
pub(super) fn test_id(which: Which, name: &str) -> String {
    if which == Which::Before { format!("before-{name}") } else { name.to_owned() }
}

#[component]
pub(super) fn DiagramStage(DiagramProps { ui, scenes, micros, which }: &DiagramProps) -> Html {
    let store = ui.store();
    let drawn = use_memo(ui.revision, |_| Drawn::of(&store, scenes, *which));
    let Drawn { description, drawing, offsets } = &*drawn;
    let moving = if store.options.detailed {
        drawing.requests(*micros)
    } else {
        packets(&store, *which, drawing, *micros)
    };
    let (width, height) = (drawing.picture.width, drawing.picture.height);
    let ids = store.timeline().last().node_ids();
    let view_box = AttrValue::from(format!("0 0 {width} {height}"));
    let style = format!("width:{}", percent(width, store.stage().picture_width().max(1)));
    html! {
        <div class="stage" data-testid={test_id(*which, "stage")}>
            <div class="cluster" ~{style}>
                <svg role="img" aria-label={description} data-testid={test_id(*which, "diagram")} viewBox={&view_box}>
                    for part in &drawing.picture.parts { <Layer key={part.key} part={part.clone()} ids={ids.clone()} /> }
                </svg>
                <svg class="packets" aria-hidden="true" data-testid={test_id(*which, "packets")} viewBox={view_box}>
                    <g class="diagram">{ elements(&moving, ids) }</g>
                </svg>
                <Targets ui={ui.clone()} drawing={drawing.clone()} which={*which} />
                <PictureTerms ui={ui.clone()} drawing={drawing.clone()} which={*which} />
            </div>
            if let Some(offsets) = offsets { { offset_slider(ui, *offsets) } }
        </div>
    }
}

/// Moves along a log that is longer than the picture.
fn offset_slider(ui: &Ui, offsets: Span) -> Html {
    let (pan, label) = (ui.store().pan, Label::LookAt.text(ui.lang));
    html! {
        <div class="along">
            <span aria-hidden="true">{ label }</span>
            <Range id="along" {label} min={u64::from(offsets.from)} max={u64::from(offsets.to)}
                value={u64::from(pan.unwrap_or(offsets.to))} oninput={ui.on.reform(|from| Intent::LookAt(Some(from as u32)))} />
            <button type="button" class="link" data-testid="along-ends" disabled={pan.is_none()}
                onclick={ui.send(Intent::LookAt(None))}>{ Label::LookAtEnds.text(ui.lang) }</button>
        </div>
    }
}

/// The records and acknowledgements in transit.
fn packets(store: &Store, which: Which, drawing: &Drawing, micros: u64) -> Vec<Shape> {
    if !store.shows_packets() {
        return Vec::new();
    }
    let (run, position) = store.shown(which);
    playback::packet_shapes(run, position, micros, drawing).into()
}

#[derive(PartialEq, Properties)]
struct LayerProps {
    part: Rc<Part>,
    ids: NodeIds,
}

#[component]
fn Layer(LayerProps { part, ids }: &LayerProps) -> Html {
    html! { <g class={class_text(part.class)}>{ elements(&part.shapes, ids) }</g> }
}

#[derive(Properties)]
pub(super) struct TargetsProps {
    pub ui: Ui,
    pub drawing: Rc<Drawing>,
    pub which: Which,
}

impl PartialEq for TargetsProps {
    fn eq(&self, other: &Self) -> bool {
        self.ui == other.ui
    }
}

#[component]
fn Targets(TargetsProps { ui, drawing, which }: &TargetsProps) -> Html {
    let store = ui.store();
    let ids = store.timeline().last().node_ids();
    let button = |target: &Target| {
        let style = covering(target.area, drawing);
        let broker = if let TargetKind::Menu(id) = target.kind { Some(id) } else { None };
        let mark = match target.kind {
            TargetKind::Record { mark, .. }
            | TargetKind::HighWatermark(mark)
            | TargetKind::Detail(mark) => Some(mark.name(ids)),
            TargetKind::Menu(id) => Some(Mark::Broker(id).name(ids)),
            TargetKind::Power { .. }
            | TargetKind::Link { .. }
            | TargetKind::Region { .. }
            | TargetKind::ClientMenu(_)
            | TargetKind::Partition(_)
            | TargetKind::OpenPartition(_)
            | TargetKind::Replicas => None,
        };
        // The drawer lists all records and details, and the menus all links. Of these, Tab stops only at lost records and cut links.
        let is_skipped = *which == Which::Before
            || matches!(
                target.kind,
                TargetKind::Record { is_lost: false, .. }
                    | TargetKind::Detail(_)
                    | TargetKind::Link { is_cut: false, .. }
            );
        let popup = broker
            .map(|_| "menu")
            .or(matches!(target.kind, TargetKind::ClientMenu(_)).then_some("dialog"));
        let class = classes!(
            "target",
            broker.filter(|id| store.inquiry.endangered().contains(id)).map(|_| "endangered")
        );
        let intent = match target.kind {
            // A dead disk has no log in which to look the record up.
            TargetKind::Record { mark: Mark::Record { broker, partition, .. }, is_lost: true }
                if store
                    .timeline()
                    .state_at(store.position())
                    .replica(BrokerId(broker), PartitionId(partition))
                    .is_none() =>
            {
                Intent::AskWhyLost
            }
            _ => intent(&target.kind, ids),
        };
        html! {
            <button type="button" key={target.id(ids)} {class} ~{style} data-testid={test_id(*which, &target.id(ids))} data-mark={mark}
                aria-label={target.label.clone()} title={target.label.clone()} tabindex={is_skipped.then_some("-1")}
                data-broker={broker.filter(|_| *which == Which::Now).map(|id| id.to_string())} aria-haspopup={popup}
                onclick={ui.send(intent)} />
        }
    };
    let is_offered = |target: &&Target| match intent(&target.kind, ids) {
        // A frame has no drawer for the operations.
        Intent::Operate(_) => !store.options.embed,
        Intent::OpenPartitions(_) => store.has_placement(),
        // Answers and menus are about the present run.
        Intent::Ask(_) => *which == Which::Now,
        Intent::OpenMenu(Menu::Node(Node::Broker(id))) => {
            store.timeline().last().broker(id).is_some()
        }
        _ => true,
    };
    drawing.targets.iter().filter(is_offered).map(button).collect()
}

/// The style of a button that covers an area of a drawing.
pub(super) fn covering(area: Box4, drawing: &Drawing) -> String {
    let (width, height) = (drawing.picture.width, drawing.picture.height);
    format!(
        "left:{};top:{};width:{};height:{}",
        percent(area.x, width),
        percent(area.y, height),
        percent(area.w, width),
        percent(area.h, height)
    )
}

fn intent(kind: &TargetKind, ids: &NodeIds) -> Intent {
    match *kind {
        TargetKind::Menu(id) => Intent::OpenMenu(Menu::Node(Node::Broker(BrokerId(id)))),
        TargetKind::ClientMenu(node) => Intent::OpenMenu(Menu::Node(node)),
        TargetKind::Partition(id) => Intent::Operate(PartitionId(id)),
        TargetKind::OpenPartition(id) => Intent::OpenPartitions(Partitions::One(PartitionId(id))),
        TargetKind::Replicas => Intent::ToggleReplicas,
        TargetKind::Record { mark, .. }
        | TargetKind::HighWatermark(mark)
        | TargetKind::Region { mark, .. }
        | TargetKind::Detail(mark) => Intent::Ask(mark.name(ids)),
        TargetKind::Link { a, b, .. } => Intent::Act(Action::ToggleLink(a, b)),
        TargetKind::Power { node, .. } => Intent::Act(Action::CrashOrStart(node)),
    }
}
