//! Every scene of the library draws the marks of its focus, and no line crosses a label.

use highwater_diagram::SceneSnapshot;
use highwater_diagram::diagram::{Diagram, Drawing, PictureSize};
use highwater_diagram::draw::{Shape, Style};
use highwater_diagram::exchange::Request;
use highwater_diagram::layout::Box4;
use highwater_engine::timeouts::Timeout;
use highwater_figure::{Figure, Take};
use highwater_messages::Lang;
use highwater_scenario::{Settings, library};
use highwater_test_support::sample;
use svgtypes::{SimplePathSegment, SimplifyingPathParser};

use crate::shapes::{labels, overlap, shapes};

/// The picture of a figure on a phone, and in the column of a blog.
const PHONE: PictureSize = PictureSize { width: 388, height: 312 };
const COLUMN: PictureSize = PictureSize { width: 698, height: 242 };

const LINES: [Style; 5] =
    [Style::Watermark, Style::TrackLine, Style::Link, Style::Guide, Style::Segment];

/// The box around each straight piece of a line.
fn line_pieces(drawing: &Drawing) -> Vec<Box4> {
    let mut pieces = Vec::new();
    for (shape, (left, top)) in shapes(drawing) {
        let Shape::Path { class, d } = shape else { continue };
        if !LINES.contains(&class[0]) {
            continue;
        }
        let point = |x: f64, y: f64| Box4 { x: left + x as i32, y: top + y as i32, w: 0, h: 0 };
        let mut from = Box4::default();
        for segment in SimplifyingPathParser::from(d.as_str()) {
            match segment.unwrap() {
                SimplePathSegment::MoveTo { x, y } => from = point(x, y),
                SimplePathSegment::LineTo { x, y } => {
                    let to = point(x, y);
                    let (w, h) = ((to.x - from.x).abs(), (to.y - from.y).abs());
                    pieces.push(Box4 { x: from.x.min(to.x), y: from.y.min(to.y), w, h });
                    from = to;
                }
                other => panic!("{other:?} is not straight"),
            }
        }
    }
    pieces
}

fn crossed_or_cut_labels(drawing: &Drawing) -> Vec<String> {
    let pieces = line_pieces(drawing);
    let mut found = Vec::new();
    for (text, area) in labels(drawing) {
        if pieces.iter().any(|piece| overlap(*piece, area)) {
            found.push(format!("a line crosses {text}"));
        }
        // An ellipsis alone is the mark of a polled record.
        if text.ends_with('…') && text != "…" {
            found.push(format!("{text} is cut"));
        }
    }
    found
}

fn missing_marks(diagram: &Diagram<'_>, drawing: &Drawing) -> Vec<String> {
    let count = |is_meant: &dyn Fn(&Shape) -> bool| {
        shapes(drawing).into_iter().filter(|(shape, _)| is_meant(shape)).count()
    };
    let mut missing = Vec::new();
    let requests = diagram.exchanges().iter();
    let requests =
        requests.filter(|exchange| !matches!(exchange.request, Request::OwnHighWatermark(_)));
    let arrows = count(&|shape| {
        matches!(shape, Shape::Path { class: [Style::TrackLine, Style::Ask | Style::None, _], .. })
    });
    if arrows != requests.count() {
        missing.push("a request is not drawn".to_owned());
    }
    // Where the name of a session's setting does not fit, the controller's line has it in words.
    let is_in_words = |text: &str| text.contains("no heartbeat") || text.contains("하트비트 없음");
    if let Some(timeout) = diagram.timeout()
        && !labels(drawing).iter().any(|(text, _)| {
            text.contains(timeout.setting)
                || timeout.timeout == Timeout::BrokerSession && is_in_words(text)
        })
    {
        missing.push(format!("{} is not drawn", timeout.setting));
    }
    if drawing.omits_details {
        missing.push("a row is left out".to_owned());
    }
    missing
}

/// The records of the logs that a caption names and the picture lacks.
fn missing_records(caption: &str, snapshot: &SceneSnapshot, drawing: &Drawing) -> Vec<String> {
    let words = |text: &str| {
        Vec::from_iter(text.split(|sign: char| !sign.is_ascii_alphanumeric()).map(str::to_owned))
    };
    let drawn = Vec::from_iter(labels(drawing).iter().flat_map(|(text, _)| words(text)));
    let lanes = snapshot.brokers.iter().flat_map(|broker| &broker.lanes);
    let names = Vec::from_iter(lanes.flat_map(|lane| &lane.cells).map(|cell| &*cell.name));
    // A record's name can also be the English article.
    let named = words(caption).into_iter().filter(|word| word != "a" && names.contains(&&**word));
    named.filter(|name| !drawn.contains(name)).map(|name| format!("{name} is not drawn")).collect()
}

fn faults(take: &Take, scene: usize) -> Vec<String> {
    let snapshot = take.snapshot(scene, usize::MAX);
    let mut faults = Vec::new();
    for (size, lang) in
        [PHONE, COLUMN].into_iter().flat_map(|size| Lang::ALL.map(|lang| (size, lang)))
    {
        let diagram = take.diagram(&snapshot, size, lang).highlight(take.asked(scene, lang));
        let drawing = diagram.draw();
        let found = [
            crossed_or_cut_labels(&drawing),
            missing_marks(&diagram, &drawing),
            missing_records(&take.text(scene, lang), &snapshot, &drawing),
        ];
        faults.extend(found.concat().iter().map(|fault| format!("{} px: {fault}", size.width)));
    }
    faults
}

#[test]
fn every_scene_has_its_marks_and_no_label_is_crossed_or_cut() {
    let mut found = Vec::new();
    for slug in sample(library::slugs()) {
        let figure = Figure::parse(&library::text(slug).unwrap(), Settings::NONE).unwrap();
        for take in figure.take().into_iter().chain(figure.other()) {
            for scene in 0..take.scenes().len() {
                let first = faults(take, scene).into_iter().next();
                found.extend(first.map(|fault| format!("{slug}:{} {fault}", scene + 1)));
            }
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}
