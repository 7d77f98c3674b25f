//! Shapes as elements: the one place where a picture meets the document.

use highwater_diagram::draw::{Class, Shape, Style};
use highwater_diagram::svg::anchor_name;
use highwater_protocol::node_ids::NodeIds;
use yew::AttrValue;
use yew::prelude::*;

/// Siblings without an identity of their own are told apart by their place.
const PLACE: u32 = 1 << 31;

/// Shapes as elements, all of them keyed.
pub(crate) fn elements(shapes: &[Shape], ids: &NodeIds) -> Html {
    shapes
        .iter()
        .enumerate()
        .map(|(place, shape)| element(shape, PLACE | place as u32, ids))
        .collect()
}

fn element(shape: &Shape, key: u32, ids: &NodeIds) -> Html {
    match shape {
        Shape::Rect { class, x, y, w, h, r } => html! {
            <rect {key} class={class_text(*class)} x={unless_zero(*x)} y={unless_zero(*y)}
                width={w.to_string()} height={h.to_string()} rx={r.to_string()} />
        },
        Shape::Circle { class, cx, cy, r } => html! {
            <circle {key} class={class_text(*class)} cx={cx.to_string()} cy={cy.to_string()} r={r.to_string()} />
        },
        Shape::Path { class, d } => {
            html! { <path {key} class={class_text(*class)} d={d.clone()} /> }
        }
        Shape::Text { class, anchor, x, y, text } => html! {
            <text {key} class={class_text(*class)} x={x.to_string()} y={y.to_string()}
                text-anchor={anchor_name(*anchor)}>{ text.clone() }</text>
        },
        Shape::Group(group) => html! {
            <g key={group.key} class={class_text(group.class)} data-mark={group.mark.map(|mark| mark.name(ids))}
                ~style={format!("transform:translate({}px,{}px)", group.at.0, group.at.1)}>
                { elements(&group.shapes, ids) }
            </g>
        },
    }
}

/// A coordinate, unless it is the default.
fn unless_zero(value: i32) -> Option<String> {
    (value != 0).then(|| value.to_string())
}

/// A class attribute.
pub(crate) fn class_text(class: Class) -> AttrValue {
    let [only, second, third] = class;
    if second == Style::None && third == Style::None {
        return AttrValue::Static(only.name());
    }
    let mut text = only.name().to_owned();
    for style in [second, third] {
        if style != Style::None {
            text.push(' ');
            text.push_str(style.name());
        }
    }
    text.into()
}
