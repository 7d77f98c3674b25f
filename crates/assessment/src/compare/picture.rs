//! The columns as narrow diagrams, in which what differs from the first one is marked.

use std::rc::Rc;

use highwater_diagram::diagram::{Diagram, PictureSize, Subject};
use highwater_diagram::draw::Shape;
use highwater_diagram::{SceneSnapshot, View, course, svg};
use highwater_engine::Cluster;
use highwater_messages::{Label, Lang, caption, compare as phrase, tell};
use highwater_scenario::Timeline;
use highwater_scenario::run::ScriptEnd;

use super::columns::{Column, is_at_end};
use crate::assessment::Assessment;
use crate::changed;
use crate::document::{Block, Line};
use crate::moment::Moment;

/// How wide a picture is, in pixels: a phone's width.
const WIDTH: i32 = 360;

/// A figure for each column, with its verdict below.
pub(super) fn figures(moment: Moment<'_>, columns: &[Column<'_>], names: &[String]) -> Vec<Block> {
    // One axis for all, so that offsets stand at the same place.
    let events = columns.iter().filter_map(Column::timeline).flat_map(Timeline::events);
    let course = course(moment.timeline.last().config(), events);
    let scenes: Vec<Option<SceneSnapshot>> =
        columns.iter().map(|column| scene(column, &course)).collect();
    let first = scenes.first().and_then(Option::as_deref);
    let mut subject = Subject::default();
    for run in columns.iter().filter_map(Column::timeline) {
        subject.add_run(run.last(), run.events());
    }
    let figures = columns.iter().zip(&scenes).zip(names).map(|((column, scene), name)| {
        let Some((timeline, scene)) = column.timeline().zip(scene.as_ref()) else {
            let note = Line::text(phrase::unplayable(moment.lang));
            return Block::Figure {
                caption: name.clone().into(),
                svg: String::new(),
                notes: vec![note],
            };
        };
        let caption = format!("{name} · {}", caption::time(moment.lang, scene.at));
        let size = PictureSize { width: WIDTH, height: 0 };
        let diagram = Diagram::of(scene, &subject, size, moment.lang).detailed().compare(first);
        Block::Figure {
            svg: picture(&diagram, scene.at, &caption),
            caption: caption.into(),
            notes: notes(moment, column, timeline),
        }
    });
    figures.collect()
}

fn scene(column: &Column<'_>, course: &[u32]) -> Option<SceneSnapshot> {
    let recent: Vec<_> = column.timeline()?.events_at(column.position).iter().collect();
    Some(SceneSnapshot::detailed(&*column.cluster()?, View { recent: &recent, course, pan: None }))
}

fn picture(diagram: &Diagram<'_>, at: u64, title: &str) -> String {
    let mut drawing = diagram.draw();
    for part in &mut drawing.picture.parts {
        Rc::make_mut(part).shapes.iter_mut().for_each(unmark);
    }
    let (requests, head) = (drawing.requests(at * 1_000), svg::PictureHead { title, style: "" });
    svg::document(&drawing.picture, &requests, head, diagram.node_ids())
}

/// What is pressed on the stage is asked of the run; a column is another one.
fn unmark(shape: &mut Shape) {
    if let Shape::Group(group) = shape {
        group.mark = None;
        group.shapes.iter_mut().for_each(unmark);
    }
}

/// The verdict, and where the column's run is not what one would take it for.
fn notes(moment: Moment<'_>, column: &Column<'_>, timeline: &Timeline) -> Vec<Line> {
    let lang = moment.lang;
    let state = timeline.state_at(column.position);
    let mut notes = vec![format!("{}.", Assessment::at(timeline, column.position).summary(lang))];
    notes.extend(verdicts(timeline, &state, lang));
    let removed_by = |id| timeline.event(id).and_then(tell::removed_by);
    let ahead = timeline.last().verdict_groups(&|event, verdict| {
        verdict.breaks_a_promise() && state.event_count() <= event.0
    });
    for group in ahead {
        let later = tell::group_sentence(timeline.last(), &group, &removed_by, lang).what;
        notes.push(format!("{} {later}", Label::VerdictAhead.text(lang)));
    }
    let (at, end) = (timeline.time_at(column.position), timeline.time_at(timeline.len()));
    if !is_at_end(moment) && at == end && at < moment.timeline.time_at(moment.position) {
        notes.push(phrase::ended(lang, &caption::time(lang, end)));
    }
    let all = moment.timeline.user_actions().len();
    if column.done(all) < all {
        notes.push(phrase::actions(lang, column.done(all) as u32, all as u32));
    }
    if *timeline.script_end() != ScriptEnd::Finished {
        notes.push(changed::ended(timeline.script_end(), timeline.model(), lang).say(lang));
    }
    notes.into_iter().map(Line::text).collect()
}

fn verdicts(timeline: &Timeline, state: &Cluster, lang: Lang) -> Vec<String> {
    let broken = state.verdict_groups(&|_, verdict| verdict.breaks_a_promise());
    let removed_by = |id| timeline.event(id).and_then(tell::removed_by);
    let cards = tell::cards(state, &removed_by, lang);
    let mut notes = Vec::new();
    for group in broken {
        notes.push(tell::group_sentence(state, &group, &removed_by, lang).what);
        let card = cards.iter().find(|(id, ..)| *id == group[0].0).map(|(.., card)| card);
        // Its first row says where the record was; the sentence has said which one it is.
        let rows = card.into_iter().flat_map(|card| card.rows.iter().skip(1));
        notes.extend(rows.map(|(term, text)| format!("{term}: {text}")));
    }
    notes
}
