//! Divides a run into scenes.

use std::rc::Rc;

use highwater_engine::{EventId, Weight};
use highwater_messages::tell;
use highwater_protocol::sorting::SharedSort;
use highwater_scenario::{Text, Timeline};
use highwater_storyboard::moments::script::{has_authored_moments, notable_events};
use highwater_storyboard::moments::{Moment, MomentKind, Moments, Statement};
use highwater_storyboard::{Storyboard, Which};

use crate::take::ShotText;

/// [`Division::Events`] shows no more events than this.
const EVENTS_MAX: usize = 12;

/// Where the scenes of a run end, unless its author's captions decide that.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Division {
    /// At the storyboard's moments, and at its result.
    Moments,
    /// At the first notable events. A released `scene=N` counts these scenes.
    Events,
}

impl Division {
    pub(crate) fn uses_moments(self, run: &Timeline) -> bool {
        self == Division::Moments && (!has_authored_moments(run) || run.model().shows_result())
    }
}

/// The position at which each scene ends, with its text.
pub(crate) type Scenes = Vec<(usize, ShotText)>;

/// The moments and the captions that add to them, followed by the result.
pub(crate) fn by_moments(run: &Timeline, moments: &Moments) -> Scenes {
    let all = moments.list.iter().enumerate();
    let mut scenes =
        Vec::from_iter(all.map(|(index, moment)| (moment.now.position, ShotText::Moment(index))));
    let result = scenes.pop().map(|(position, _)| (position, ShotText::Result));
    let mut authored = Vec::from_iter(captions(run));
    if !has_authored_moments(run) {
        authored.retain(|(_, text)| matches!(text, ShotText::Author(_)));
    }
    // Each caption is a scene of its own. One at the time of a fault describes that fault.
    let is_replaced = |moment: &Moment| match moment.kind {
        MomentKind::Fault(_) => {
            authored.iter().any(|(position, _)| run.time_at(*position) == moment.at)
        }
        _ => matches!(moment.now.statements[..], [Statement::Caption(_), ..]),
    };
    scenes.retain(|(_, text)| !text.moment(moments).is_some_and(is_replaced));
    scenes.extend(authored);
    scenes.sort_shared_by_key(|(position, _)| *position);
    scenes.extend(result);
    let mut scenes = with_opening(scenes);
    // Steady traffic has filled the logs by the time at which the moments begin.
    if let [(position, ShotText::Opening), (next, _), ..] = &mut scenes[..]
        && run.is_live()
    {
        *position = run.position_at(moments.start).min(*next - 1);
    }
    scenes
}

/// Adds a scene wherever writes succeed again, unless one shows that already. A result that says so gets that picture too,
/// and its own picture stays in the scene before it.
pub(crate) fn with_recoveries(mut scenes: Scenes, storyboard: &Storyboard) -> Scenes {
    let (run, Some(moments)) = (storyboard.now(), storyboard.moments()) else { return scenes };
    let Some((mut result, _)) = scenes.pop() else { return scenes };
    let mut recoveries = storyboard.recoveries();
    let ends_well = storyboard.assessment().writes.waits_for.is_none();
    if let Some((_, last)) = recoveries.pop_if(|(end, _)| ends_well && run.time_at(result) < *end) {
        let index = moments.before_result().len();
        let has_cause = !moments.list[index].now.statements.is_empty();
        if scenes.iter().all(|(position, _)| *position != result) {
            scenes.push((result, if has_cause { ShotText::Moment(index) } else { ShotText::Step }));
        }
        result = last;
    }
    for (end, position) in recoveries {
        let is_shown = |other: usize| end <= run.time_at(other) && other <= position;
        if position < result && !scenes.iter().any(|(other, _)| is_shown(*other)) {
            scenes.push((position, ShotText::Recovery));
        }
    }
    scenes.sort_shared_by_key(|(position, _)| *position);
    scenes.push((result, ShotText::Result));
    scenes
}

/// The captions, or else the first notable events.
pub(crate) fn by_captions(run: &Timeline) -> Scenes {
    let mut scenes = Vec::from_iter(captions(run));
    if scenes.is_empty() {
        let events = notable_events(run).into_iter().take(EVENTS_MAX);
        scenes.extend(events.map(|(position, event)| (position, ShotText::Event(event))));
    }
    with_opening(scenes)
}

/// The landmark that sums up a run after a position, if it has one.
pub(crate) fn last_landmark(run: &Timeline, from: usize) -> Option<EventId> {
    let events =
        Vec::from_iter((from + 1..=run.len()).flat_map(|position| run.events_at(position)));
    tell::headline(&events)
        .filter(|event| event.fact.weight() >= Weight::Landmark)
        .map(|event| event.id)
}

/// The scenes of the run before that match these scenes of the present run, given its own.
pub(crate) fn matching(storyboard: &Storyboard, scenes: &Scenes, own: &Scenes) -> Option<Scenes> {
    let (moments, now, before) = (storyboard.moments()?, storyboard.now(), storyboard.before()?);
    let mut reached = 0;
    let matching = scenes.iter().map(|(position, text)| {
        if let Some(moment) = text.moment(moments) {
            return Some((moment.before.as_ref()?.position, text.unedited().clone()));
        }
        let is_end =
            *position == now.len() && now.captions().all(|caption| caption.position < now.len());
        reached = reached.max(match position {
            0 => 0,
            _ if is_end && !now.is_live() => before.len(),
            _ => storyboard.shown(Which::Before, *position, now.time_at(*position)).1,
        });
        if matches!(text.unedited(), ShotText::Opening) {
            return Some((reached, ShotText::Opening));
        }
        let same = own.iter().find(|(position, _)| *position == reached);
        Some((reached, same.map_or(ShotText::Step, |(_, text)| text.clone())))
    });
    matching.collect()
}

fn captions(run: &Timeline) -> impl Iterator<Item = (usize, ShotText)> {
    let text = |text: &Option<Rc<Text>>| text.clone().map_or(ShotText::Step, ShotText::Author);
    run.captions().map(move |caption| (caption.position, text(&caption.text)))
}

fn with_opening(mut scenes: Scenes) -> Scenes {
    if scenes.first().is_none_or(|(position, _)| 0 < *position) {
        scenes.insert(0, (0, ShotText::Opening));
    }
    scenes
}
