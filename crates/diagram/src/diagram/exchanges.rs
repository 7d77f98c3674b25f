//! Requests and responses that stay in the still picture.
//!
//! A client's line has both labels. One arrow, in the column of the record, shows which way the data goes.

use highwater_engine::Node;
use highwater_messages::{Lang, marks};
use highwater_protocol::BrokerId;

use super::arrows::{self, Arrow};
use super::canvas::{Canvas, when};
use super::text::Line;
use super::{Diagram, lanes};
use crate::draw::{Shape, Style, key};
use crate::exchange::{Exchange, Request, Response};
use crate::layout::Box4;
use crate::model::{MessageShape, RoleView};

/// The space between the two labels.
const SPACE: i32 = 8;
/// The space at either end of a line.
const MARGIN: i32 = 8;

impl<'a> Diagram<'a> {
    /// The requests that the picture is about.
    #[must_use]
    pub fn exchanges(&self) -> &'a [Exchange] {
        self.applications.map_or(&[], |snapshot| &snapshot.exchanges)
    }
}

/// Wordings of a request, the longest first. A compact diagram has no offsets, and names a record instead.
fn request_wordings(diagram: &Diagram<'_>, request: &Request) -> Vec<String> {
    let lang = diagram.locale.lang;
    match request {
        Request::Fetch { after: Some(record), .. } if diagram.is_compact => {
            vec![marks::fetch_after(lang, record), "Fetch".to_owned()]
        }
        Request::Fetch { offset, .. } => vec![marks::fetch_from(lang, offset)],
        Request::FetchInEpoch { offset, epoch } => {
            vec![marks::fetch_in_epoch(lang, offset, epoch), marks::fetch_from(lang, offset)]
        }
        Request::EpochEnd(epoch) => {
            vec![marks::epoch_question(lang, epoch), marks::epoch_question_short(lang, epoch)]
        }
        Request::OwnHighWatermark(offset) => {
            vec![marks::own_watermark(lang, offset), marks::own_watermark_short(lang, offset)]
        }
        Request::Retry { record, sequence } => {
            let again = marks::sends_again(lang, record);
            let number = match sequence {
                Some(number) => marks::sequence(lang, number),
                None => marks::no_sequence(lang),
            };
            vec![format!("{again}, {number}"), again]
        }
        Request::Commit(offset) => vec![marks::commit(lang, offset)],
    }
}

fn response_text(diagram: &Diagram<'_>, exchange: &Exchange) -> String {
    let lang = diagram.locale.lang;
    match &exchange.response {
        Response::Pending => marks::no_response(lang),
        Response::WaitsForRecords => marks::waits_for_records(lang),
        Response::Unreachable => marks::unreachable(lang),
        Response::Records { names, high_watermark } => {
            let records = names.as_ref().map(|[first, last]| {
                if first == last { first.to_string() } else { format!("{first}–{last}") }
            });
            match records {
                Some(records) if diagram.is_compact => records,
                None if diagram.is_compact => "HW".to_owned(),
                Some(records) => format!("{records}, HW {high_watermark}"),
                None => format!("{}, HW {high_watermark}", marks::no_records(lang)),
            }
        }
        Response::EpochEnd { epoch, offset } if exchange.request == Request::EpochEnd(*epoch) => {
            marks::epoch_ends_at(lang, offset)
        }
        Response::EpochEnd { epoch, offset } => marks::epoch_ends(lang, epoch, offset),
        Response::UnknownEpoch => marks::unknown_epoch(lang),
        Response::NoDivergence => marks::logs_match(lang),
        Response::Recognized => marks::recognized(lang),
        Response::Appended { is_duplicate: true } => marks::appended_again(lang),
        Response::Appended { is_duplicate: false } => marks::appended(lang),
        Response::Stored => marks::stored(lang),
        Response::Error(name) => (*name).to_owned(),
    }
}

fn response_wordings(diagram: &Diagram<'_>, exchange: &Exchange) -> Vec<String> {
    let (lang, text) = (diagram.locale.lang, response_text(diagram, exchange));
    match exchange.response {
        _ if !is_request(exchange) => Vec::new(),
        Response::Error(_) => vec![text, marks::rejected(lang)],
        // Without the note, a shorter wording would say that the response has arrived.
        _ if exchange.is_in_flight => {
            vec![marks::in_flight(lang, text), marks::in_flight_short(lang)]
        }
        _ => vec![text],
    }
}

fn is_request(exchange: &Exchange) -> bool {
    !matches!(exchange.request, Request::OwnHighWatermark(_))
}

fn response_tone(response: &Response) -> Style {
    match response {
        Response::Error(_) | Response::Appended { is_duplicate: true } => Style::Bad,
        Response::WaitsForRecords => Style::None,
        _ => when(!response.is_sent(), Style::Stalled),
    }
}

/// The acting leader, with wordings of what it knows of its followers.
fn knowledge(diagram: &Diagram<'_>) -> Option<(Node, Vec<String>)> {
    let (snapshot, lang) = (diagram.applications?, diagram.locale.lang);
    let leader = diagram.scene.leader(diagram.scene.partitions.first()?.id)?;
    let ends = &snapshot.known_ends;
    if !diagram.subject.focus.requests.fetch || leader.role != RoleView::Leader {
        return None;
    }
    let lowest = ends.iter().map(|(_, end)| *end).min()?;
    let wordings = if diagram.is_compact {
        let last = lowest?.checked_sub(1)?;
        let cell = leader.cells.iter().find(|cell| cell.offset == last)?;
        vec![marks::known_record(lang, &cell.name)]
    } else if let Some(end) = lowest.filter(|_| ends.iter().all(|(_, end)| *end == lowest)) {
        vec![marks::known_end(lang, end), marks::known_end_short(lang, end)]
    } else {
        each_known_end(diagram, ends, lang)
    };
    Some((Node::Broker(BrokerId(leader.broker)), wordings))
}

fn each_known_end(diagram: &Diagram<'_>, ends: &[(u8, Option<u32>)], lang: Lang) -> Vec<String> {
    let list = |name: &dyn Fn(u8) -> String| {
        let entries = ends.iter().map(|(id, end)| {
            format!("{} = {}", name(*id), end.map_or("?".to_owned(), |end| end.to_string()))
        });
        marks::known_ends(lang, Vec::from_iter(entries).join(", "))
    };
    let prefix = if diagram.locale.ids.names().is_empty() { "b" } else { "" };
    vec![
        list(&|id| diagram.locale.lower_heading(Node::Broker(BrokerId(id)))),
        list(&|id| format!("{prefix}{}", diagram.locale.id(BrokerId(id)))),
    ]
}

pub(super) fn describe(diagram: &Diagram<'_>) -> Vec<String> {
    let sentences = diagram.exchanges().iter().map(|exchange| {
        let (client, request) =
            (diagram.locale.heading(exchange.client), request_wordings(diagram, &exchange.request));
        let server = exchange.server.filter(|_| is_request(exchange));
        let server = server.map(|node| format!(" → {}", diagram.locale.heading(node)));
        let response = response_wordings(diagram, exchange).into_iter().next();
        let response = response.map(|text| format!(" · {text}"));
        format!(
            "{client}{}: {}{}",
            server.unwrap_or_default(),
            request[0],
            response.unwrap_or_default()
        )
    });
    let known = knowledge(diagram)
        .map(|(leader, wordings)| format!("{}: {}", diagram.locale.heading(leader), wordings[0]));
    sentences.chain(known).collect()
}

pub(super) fn draw(canvas: &mut Canvas<'_>) {
    let (diagram, frame) = (canvas.diagram, canvas.frame);
    if frame.exchange_lines.is_empty() {
        return;
    }
    let exchanges = diagram.exchanges().iter();
    let exchanges = exchanges.filter_map(|it| Some((it, frame.exchange_line(it.client)?)));
    let requests = exchanges.clone().filter(|(exchange, _)| is_request(exchange));
    let arrows = Vec::from_iter(requests.filter_map(|(it, line)| arrow(canvas, it, line)));
    let areas = Vec::from_iter(arrows.iter().map(|(arrow, _)| arrow.area()));
    let mut shapes = Vec::new();
    for (exchange, line) in exchanges {
        let texts = texts(diagram, exchange, line.w - 2 * MARGIN).unwrap_or_default();
        shapes.extend(place(texts, line, &areas));
    }
    if let Some((leader, wordings)) = knowledge(diagram)
        && let Some(line) = frame.exchange_line(leader)
    {
        let text = Line::first(&wordings, Style::Note, line.w - 2 * MARGIN);
        shapes.extend(place(Vec::from_iter(text), line, &areas));
    }
    let mut labels = canvas.labels();
    arrows::add_labels(&shapes, (0, 0), &mut labels);
    // On a phone, labels can fill a record's column. Its arrow then stands right of the logs.
    let log_end = canvas
        .columns
        .partitions
        .first()
        .map_or(0, |column| column.window.edge(diagram.scene.log_end(column.partition)));
    for (arrow, shape) in arrows {
        let arrow = arrow.avoiding(&labels, log_end + 8..=frame.card.right() + 2);
        shapes.extend(arrow.draw(shape, &labels));
    }
    canvas.part(key::EXCHANGES, shapes);
}

/// The arrow of a request, or of its response if that has the data.
fn arrow(canvas: &Canvas<'_>, exchange: &Exchange, line: Box4) -> Option<(Arrow, MessageShape)> {
    let (diagram, frame, client) = (canvas.diagram, canvas.frame, exchange.client);
    let column = canvas.columns.partitions.first()?;
    let lanes = || diagram.scene.replicas(column.partition);
    let offset = match (&exchange.request, &exchange.response) {
        (_, Response::EpochEnd { offset, .. })
        | (Request::Fetch { offset, .. } | Request::FetchInEpoch { offset, .. }, _) => *offset,
        (Request::Commit(offset), _) => offset.saturating_sub(1),
        (Request::Retry { record, .. }, _) => {
            let copies = lanes().flat_map(|lane| &lane.cells).filter(|cell| cell.name == *record);
            copies.map(|cell| cell.offset).max().unwrap_or(diagram.scene.log_end(column.partition))
        }
        _ => lanes().find(|lane| Node::Broker(BrokerId(lane.broker)) == client)?.leo,
    };
    let request = match (exchange.server, client) {
        (Some(server), _) => Arrow::new(frame, column, (client, server), offset)?,
        (None, Node::Member(id)) => {
            let lane = frame.node(client).map(|lane| Box4 { h: lane.h - line.h, ..lane })?;
            let rows = [lane, frame.offsets_row(lanes::group_of(diagram, id))?];
            let [from, to] = rows.map(|row| arrows::in_row(column, offset, row));
            Arrow::between(frame, (client, client), from, to)
        }
        (None, _) => return None,
    };
    Some(match exchange.request {
        Request::Retry { .. } | Request::Commit(_) => (request, MessageShape::Request),
        _ if exchange.response.is_sent() => (request.reversed(), MessageShape::Answer),
        _ => (request, MessageShape::Request),
    })
}

/// The labels of a request and of its response.
fn texts(diagram: &Diagram<'_>, exchange: &Exchange, room: i32) -> Option<Vec<Line>> {
    let requests = request_wordings(diagram, &exchange.request);
    if !is_request(exchange) {
        return Some(vec![Line::first(&requests, Style::Strong, room)?.tone(Style::Stalled)]);
    }
    let (sign, font) =
        if exchange.response.is_sent() { ('→', Style::Strong) } else { ('·', Style::Note) };
    // The response says more than the longer wording of its request.
    response_wordings(diagram, exchange).iter().find_map(|text| {
        let response = Line::first(&[format!("{sign} {text}")], font, room)?;
        let request = Line::first(&requests, Style::Strong, room - response.width() - SPACE)?;
        Some(vec![request, response.tone(response_tone(&exchange.response))])
    })
}

/// Writes texts on a line, beside the arrows that cross it if there is room for that.
fn place(texts: Vec<Line>, line: Box4, arrows: &[Box4]) -> Vec<Shape> {
    let y = line.centre().1;
    let starts = |arrows: &[Box4]| {
        let mut x = line.x + MARGIN;
        let starts = Vec::from_iter(texts.iter().map(|text| {
            while let Some(arrow) = arrows.iter().find(|arrow| arrow.overlaps(text.area(x, y))) {
                x = arrow.right();
            }
            let start = x;
            x += text.width() + SPACE;
            start
        }));
        (x <= line.right() || arrows.is_empty()).then_some(starts)
    };
    let starts = starts(arrows).or_else(|| starts(&[])).unwrap_or_default();
    texts.into_iter().zip(starts).map(|(text, x)| text.at(x, y)).collect()
}
