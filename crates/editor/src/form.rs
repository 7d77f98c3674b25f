//! What the form beside a figure's preview shows.

use highwater_messages::Lang;
use highwater_messages::outcome::duration;
use highwater_scenario::moment_edit::EditKind;
use serde::Serialize;

use crate::Names;
use crate::figure_edit::open;

/// Sides and scenes count from 0.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Form {
    pub title: String,
    pub names: Names,
    pub controls: Vec<&'static str>,
    /// The side that the other fields are about.
    pub side: usize,
    /// The caption of each scene.
    pub scenes: Vec<String>,
    /// Whether the last scene is the result, on which a figure can't open.
    pub has_result: bool,
    pub opening: usize,
    /// Whether the leader epoch also rises without an election.
    pub has_extra_epochs: bool,
    pub events: Vec<FormEvent>,
}

/// An event that can get a scene.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct FormEvent {
    /// The scene that it would precede.
    pub scene: usize,
    pub time: u64,
    pub is_request: bool,
    pub label: String,
}

impl Form {
    /// Without a side, it is about the one on which the figure opens. The events take longest, so they are optional.
    #[must_use]
    pub fn of(text: &str, side: Option<usize>, has_events: bool, lang: Lang) -> Option<Form> {
        let mut figure = open(text)?;
        figure.choose(side.unwrap_or(figure.side()));
        let take = figure.take()?;
        let count = take.scenes().len();
        let events = if has_events { take.events_without_scene(lang) } else { Vec::new() };
        Some(Form {
            title: figure.title(lang).to_owned(),
            names: Names::of(text)?,
            controls: figure.model().controls().iter().map(|control| control.key()).collect(),
            side: figure.side(),
            scenes: (0..count).map(|scene| take.text(scene, lang)).collect(),
            has_result: take.moment_id(count - 1).is_none(),
            opening: take.opening_scene(),
            has_extra_epochs: take.has_extra_epochs(),
            events: Vec::from_iter(events.into_iter().map(|event| FormEvent {
                scene: event.scene,
                time: event.time,
                is_request: event.kind == EditKind::Request,
                label: format!("{} · {}", duration(lang, event.time), event.sentence),
            })),
        })
    }
}
