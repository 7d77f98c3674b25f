//! Requests and responses that stay in the still picture.
//!
//! A client's line has both labels. The request's arrow leaves the line on the left, and runs along the cards to the server.
//! The response's arrow comes back on the right.

use highwater_engine::Node;
use highwater_messages::{Lang, marks};
use highwater_protocol::BrokerId;

use super::canvas::{Canvas, when};
use super::requests::arrow;
use super::text::Line;
use super::{Diagram, lanes};
use crate::draw::{Shape, Style, key};
use crate::exchange::{Exchange, Request, Response};
use crate::layout::Box4;
use crate::model::{MessageShape, RoleView};

/// The width beside the cards in which the arrows run.
pub(super) const GUTTER: i32 = 10;
/// The least space between the two labels.
const SPACE: i32 = 14;
/// The part of a line that an arrow takes at either end.
const ARROW: i32 = 12;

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
        _ if exchange.is_in_flight => vec![marks::in_flight(lang, text), marks::no_response(lang)],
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
    vec![
        list(&|id| diagram.locale.broker(id).to_ascii_lowercase()),
        list(&|id| format!("b{}", diagram.locale.id(BrokerId(id)))),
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
    let mut shapes = Vec::new();
    for exchange in diagram.exchanges() {
        let server = match (exchange.server, exchange.client) {
            (Some(node), _) => frame.node(node),
            (None, Node::Member(id)) => frame.offsets_row(lanes::group_of(diagram, id)),
            (None, _) => None,
        };
        if let Some((line, server)) = frame.exchange_line(exchange.client).zip(server) {
            shapes.extend(of_exchange(canvas, exchange, line, server).into_iter().flatten());
        }
    }
    if let Some((leader, wordings)) = knowledge(diagram)
        && let Some(line) = frame.exchange_line(leader)
    {
        let text = Line::first(&wordings, Style::Note, line.w - 2 * ARROW);
        shapes.extend(text.map(|text| text.at(line.x + ARROW, line.centre().1)));
    }
    if !frame.exchange_lines.is_empty() {
        canvas.part(key::EXCHANGES, shapes);
    }
}

fn of_exchange(
    canvas: &Canvas<'_>,
    exchange: &Exchange,
    line: Box4,
    server: Box4,
) -> Option<Vec<Shape>> {
    let (diagram, centre) = (canvas.diagram, canvas.frame.centre);
    let (x, y, room) = (line.x + ARROW, line.centre().1, line.w - 2 * ARROW);
    let (requests, responses) =
        (request_wordings(diagram, &exchange.request), response_wordings(diagram, exchange));
    if !is_request(exchange) {
        return Some(vec![
            Line::first(&requests, Style::Strong, room)?.tone(Style::Stalled).at(x, y),
        ]);
    }
    // The response says more than the longer wording of its request.
    let (request, response) = responses.iter().find_map(|text| {
        let response = Line::first(&[text], Style::Strong, room)?;
        Some((Line::first(&requests, Style::Strong, room - response.width() - SPACE)?, response))
    })?;
    let server_y = server.y + server.h.min(2 * ARROW) / 2;
    let (left, right) = (centre.x - GUTTER + 3, centre.right() + GUTTER - 3);
    let mut shapes = arrow(
        &[(x - 3, y), (left, y), (left, server_y), (server.x + 2, server_y)],
        MessageShape::Request,
    );
    let response_x = (x + request.width() + SPACE)
        .max((line.centre().0 - ARROW).min(line.right() - ARROW - response.width()).min(x + 200));
    if exchange.response.is_sent() {
        let end = (response_x + response.width() + 3, y);
        let points = [(server.right(), server_y), (right, server_y), (right, y), end];
        shapes.extend(arrow(&points, MessageShape::Answer));
    }
    let font = if exchange.response.is_sent() { Style::Strong } else { Style::Note };
    shapes.push(request.at(x, y));
    shapes.push(response.font(font).tone(response_tone(&exchange.response)).at(response_x, y));
    Some(shapes)
}
