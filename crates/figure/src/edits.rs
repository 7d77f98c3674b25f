//! Applies an author's `moment` statements to the scenes of a run.

use std::cmp::Reverse;
use std::rc::Rc;

use highwater_engine::{Event, Fact};
use highwater_messages::{Lang, tell};
use highwater_protocol::lag::Millis;
use highwater_protocol::sorting::SharedSort;
use highwater_scenario::Timeline;
use highwater_scenario::moment_edit::{EditKind, MomentEdit, MomentId};

use crate::Take;
use crate::division::Scenes;
use crate::take::ShotText;

/// Between two scenes, only so many events are offered, the most important first. An idle cluster has thousands.
const OFFERED_MAX: usize = 40;

/// How the scenes of a take relate to its `moment` statements.
#[derive(Default)]
pub(crate) struct Edits {
    /// What a statement calls each scene. The result has no name, because it is computed.
    ids: Vec<Option<MomentId>>,
    /// The lines of the statements that name no scene of the run.
    pub(crate) unmatched: Vec<u32>,
    /// The scene on which the author opens the figure.
    pub(crate) opening: Option<usize>,
}

/// An event that has no scene yet.
pub struct OfferedEvent {
    /// The scene that it would precede.
    pub scene: usize,
    /// Its simulated time.
    pub time: Millis,
    /// The statement that gives it a scene.
    pub kind: EditKind,
    /// The caption that it would get.
    pub sentence: String,
}

impl Take {
    pub(crate) fn apply_edits(&mut self) {
        let storyboard = Rc::clone(&self.storyboard);
        let run = storyboard.run(self.which);
        let mut scenes = self.division();
        let mut ids = ids_of(run, &scenes);
        let mut edits = run.moment_edits();
        edits.sort_shared_by_key(|edit| edit.kind as u8);
        for edit in &edits {
            let index = ids.iter().position(|id| *id == Some(edit.id));
            match (edit.kind, index, edit.caption()) {
                (EditKind::Add | EditKind::Request, Some(_), _) => {}
                (EditKind::Open, Some(_), _) => self.edits.opening = index,
                (_, Some(index), Some(_)) => scenes[index].1 = edited(edit, &scenes[index].1),
                (_, Some(index @ 1..), None) => {
                    scenes.remove(index);
                    ids.remove(index);
                }
                // A caption describes that time of the same run, so a release with other moments still shows it.
                (EditKind::Add | EditKind::Request, ..) | (_, None, Some(_))
                    if edit.id.time <= run.last().now() =>
                {
                    let position = run.position_at(edit.id.time);
                    let earlier = scenes.iter().take_while(|(end, text)| {
                        *end <= position && !matches!(text, ShotText::Result)
                    });
                    let index = earlier.count();
                    let shown = scenes[..index].last().map_or(0, |(end, _)| *end);
                    let text = match (edit.kind, request_at(run, position)) {
                        (EditKind::Add, _) => headline_at(run, shown, position)
                            .map_or(ShotText::Step, |event| ShotText::Event(event.id)),
                        (EditKind::Request, Some(event)) => ShotText::Event(event.id),
                        _ => {
                            self.edits.unmatched.push(edit.statement.line);
                            if edit.kind == EditKind::Request {
                                continue;
                            }
                            edited(edit, &ShotText::Step)
                        }
                    };
                    scenes.insert(index, (position, text));
                    ids.insert(index, Some(edit.id));
                }
                _ => self.edits.unmatched.push(edit.statement.line),
            }
        }
        self.edits.ids = ids;
        if !edits.is_empty() {
            self.set_scenes(scenes);
        }
    }

    /// What a `moment` statement calls a scene of a single run.
    #[doc(hidden)]
    #[must_use]
    pub fn moment_id(&self, scene: usize) -> Option<MomentId> {
        *self.edits.ids.get(scene)?
    }

    fn moment_ids(&self) -> impl Iterator<Item = MomentId> {
        self.edits.ids.iter().map_while(|id| *id)
    }

    /// What a `moment` statement calls a new scene, which follows the others of its time.
    #[doc(hidden)]
    #[must_use]
    pub fn new_moment_id(&self, time: Millis) -> MomentId {
        let last = self.moment_ids().filter(|id| id.time == time).map(|id| id.nth).max();
        MomentId { time, nth: last.unwrap_or(0) + 1 }
    }

    /// The request that a scene is about.
    pub(crate) fn request(&self, scene: usize) -> Option<&Fact> {
        let ShotText::Event(id) = self.scenes().get(scene)?.said.unedited() else { return None };
        Some(&self.timeline().event(*id)?.fact).filter(|fact| is_request(fact))
    }

    /// The events that a `moment` statement can give a scene, in the order of time.
    #[must_use]
    pub fn events_without_scene(&self, lang: Lang) -> Vec<OfferedEvent> {
        let run = self.timeline();
        let scenes = &self.scenes()[..self.moment_ids().count()];
        let is_last_of_time = |position: &usize| {
            *position == run.len() || run.time_at(*position) < run.time_at(position + 1)
        };
        let mut events = Vec::new();
        for position in (1..=run.len()).filter(is_last_of_time) {
            let next = scenes.partition_point(|scene| scene.position <= position);
            let has_request = next.checked_sub(1).is_some_and(|last| {
                scenes[last].position == position && self.request(last).is_some()
            });
            // A request follows from the other events of its time.
            let before = next - usize::from(has_request);
            let shown = scenes[..before].last().map_or(0, |scene| scene.position);
            let headline = headline_at(run, shown, position).filter(|it| !is_request(&it.fact));
            // A request ranks with the event that it follows, above the fetches of an idle follower.
            let weight = events_at_time(run, 0, position).map(|it| it.fact.weight()).max();
            events.extend(headline.map(|it| (before, Some(it.fact.weight()), EditKind::Add, it)));
            let request = request_at(run, position).filter(|_| !has_request);
            events.extend(request.map(|it| (next, weight, EditKind::Request, it)));
        }
        let mut offered = Vec::new();
        for between in events.chunk_by_mut(|first, second| first.0 == second.0) {
            between.sort_shared_by_key(|(_, weight, ..)| Reverse(*weight));
            offered.extend(between.iter().take(OFFERED_MAX).copied());
        }
        offered.sort_shared_by_key(|(.., event)| event.id);
        Vec::from_iter(offered.into_iter().map(|(scene, _, kind, event)| OfferedEvent {
            scene,
            time: event.at,
            kind,
            sentence: self.tell(event.id, lang).what,
        }))
    }

    /// The line of the `say` or `moment` statement whose caption a scene shows.
    #[doc(hidden)]
    #[must_use]
    pub fn caption_line(&self, scene: usize) -> Option<u32> {
        match &self.scenes().get(scene)?.said {
            ShotText::Edited(edit, _) => Some(edit.statement.line),
            ShotText::Author(text) => {
                let mut captions = self.timeline().captions();
                let own = captions
                    .find(|caption| caption.text.as_ref().is_some_and(|own| Rc::ptr_eq(own, text)));
                Some(own?.line)
            }
            _ => None,
        }
    }
}

/// Gives the scenes of the run before the captions that its `moment` statements have, each at the nearest scene.
pub(crate) fn with_captions_of(run: &Timeline, mut scenes: Scenes) -> Scenes {
    for edit in run.moment_edits().into_iter().filter(|edit| edit.caption().is_some()) {
        let steps = scenes.iter_mut().filter(|(_, text)| !matches!(text, ShotText::Result));
        if let Some((_, text)) =
            steps.min_by_key(|(end, text)| time_of(run, *end, text).abs_diff(edit.id.time))
        {
            *text = edited(edit, text);
        }
    }
    scenes
}

/// The events at the time of a position, after the position `shown`.
fn events_at_time(run: &Timeline, shown: usize, position: usize) -> impl Iterator<Item = &Event> {
    let earlier = run.time_at(position).checked_sub(1).map_or(0, |time| run.position_at(time));
    (earlier.max(shown) + 1..=position).flat_map(|at| run.events_at(at))
}

fn headline_at(run: &Timeline, shown: usize, position: usize) -> Option<&Event> {
    tell::headline(&Vec::from_iter(events_at_time(run, shown, position)))
}

fn request_at(run: &Timeline, position: usize) -> Option<&Event> {
    events_at_time(run, 0, position).find(|event| is_request(&event.fact))
}

fn is_request(fact: &Fact) -> bool {
    matches!(fact, Fact::FetchSent { .. } | Fact::EpochAsked { .. })
}

fn edited(edit: &MomentEdit, text: &ShotText) -> ShotText {
    ShotText::Edited(Rc::new(edit.clone()), Box::new(text.unedited().clone()))
}

/// The time by which a `moment` statement names a scene. That of the opening is 0, whichever picture it has.
fn time_of(run: &Timeline, position: usize, text: &ShotText) -> Millis {
    if matches!(text.unedited(), ShotText::Opening) { 0 } else { run.time_at(position) }
}

fn ids_of(run: &Timeline, scenes: &Scenes) -> Vec<Option<MomentId>> {
    let mut ids: Vec<Option<MomentId>> = Vec::new();
    for (position, text) in scenes {
        let time = time_of(run, *position, text);
        let earlier = ids.iter().flatten().filter(|id| id.time == time).count();
        let id = MomentId { time, nth: earlier as u32 + 1 };
        ids.push((!matches!(text, ShotText::Result)).then_some(id));
    }
    ids
}
