//! Finds the labels and records of a diagram, and what is wrong with their places.

use highwater_diagram::diagram::{Drawing, text_width};
use highwater_diagram::draw::{Anchor, Shape, Style};
use highwater_diagram::layout::Box4;
use highwater_protocol::node_ids::NodeIds;

/// Every shape with the origin of its group.
pub(crate) fn shapes(drawing: &Drawing) -> Vec<(&Shape, (i32, i32))> {
    let parts = drawing.picture.parts.iter();
    let mut all: Vec<_> =
        parts.flat_map(|part| &part.shapes).map(|shape| (shape, (0, 0))).collect();
    let mut next = 0;
    while let Some(&(shape, (x, y))) = all.get(next) {
        if let Shape::Group(group) = shape {
            all.extend(group.shapes.iter().map(|shape| (shape, (x + group.at.0, y + group.at.1))));
        }
        next += 1;
    }
    all
}

pub(crate) fn labels(drawing: &Drawing) -> Vec<(String, Box4)> {
    let label = |(shape, (left, top)): (&Shape, (i32, i32))| {
        let Shape::Text { class, anchor, x, y, text } = shape else { return None };
        let w = text_width(text, class[0]);
        let h = if class[0] == Style::Title { 15 } else { 13 };
        let x = left + x - if *anchor == Anchor::Middle { w / 2 } else { 0 };
        Some((text.clone(), Box4 { x, y: top + y + 2 - h, w, h }))
    };
    shapes(drawing).into_iter().filter_map(label).collect()
}

pub(crate) fn has_label(drawing: &Drawing, text: &str) -> bool {
    labels(drawing).iter().any(|(label, _)| label == text)
}

pub(crate) fn overlap(a: Box4, b: Box4) -> bool {
    a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h
}

/// Labels or targets that overlap each other or leave the picture, and targets that are too small.
pub(crate) fn defects(drawing: &Drawing) -> Vec<String> {
    let targets: Vec<_> = drawing
        .targets
        .iter()
        .map(|target| (target.id(&NodeIds::default()), target.area))
        .collect();
    let small = targets.iter().filter(|(_, area)| area.w.min(area.h) < 24);
    let mut found: Vec<_> = small.map(|(key, _)| format!("{key} is too small")).collect();
    let (width, height) = (drawing.picture.width, drawing.picture.height);
    for boxes in [labels(drawing), targets] {
        for (index, (name, area)) in boxes.iter().enumerate() {
            if area.x < 0 || area.y < 0 || area.x + area.w > width || area.y + area.h > height {
                found.push(format!("{name} is clipped"));
            }
            let covered = boxes[..index].iter().filter(|(_, other)| overlap(*area, *other));
            found.extend(covered.map(|(other, _)| format!("{name} overlaps {other}")));
        }
    }
    found
}
