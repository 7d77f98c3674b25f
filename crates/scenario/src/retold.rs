//! A run as a scenario of its own: the settings that held, what was done by the script and by its reader, and the
//! times between.
//!
//! Where something was done in the middle of a millisecond, the text counts the steps up to there. A run is told anew
//! only if playing it again comes to the same events; nothing here guesses. A run that never comes to rest ends somewhere,
//! and the text may go on for longer.

use highwater_engine::config::ClusterConfig;
use highwater_engine::mirror::Site;
use std::rc::Rc;

use crate::model::{Scenario, Statement};
use crate::recording::FrameCause;
use crate::script::{Action, TopicSetup};
use crate::settings::Settings;
use crate::timeline::Timeline;

/// The selected branch as a scenario, if there is one that comes to the same.
#[must_use]
#[doc(hidden)]
pub fn as_scenario(timeline: &Timeline) -> Option<Scenario> {
    let timeline = &*timeline.showing(Site::Source);
    let scenario =
        Rc::new(Scenario { controls: Vec::new(), script: script(timeline), ..set_up(timeline) });
    let again = Timeline::run(Rc::clone(&scenario), Settings::NONE).ok()?;
    let last = timeline.events().next_back();
    let there = last.map_or(Some(0), |event| again.position_of(event.id));
    let is_same = there.is_some_and(|there| {
        again.state_at(there).events_digest() == timeline.last().events_digest()
    });
    drop(again);
    is_same.then(|| Rc::unwrap_or_clone(scenario))
}

/// The scenario with the settings under which it was played.
fn set_up(timeline: &Timeline) -> Scenario {
    with_settings(timeline.model(), timeline.settings())
}

/// A scenario with these settings for its own. What its script does is left as it is.
#[must_use]
#[doc(hidden)]
pub fn with_settings(scenario: &Scenario, overrides: &Settings) -> Scenario {
    let config = overrides.config(scenario);
    let topics = config.topics.iter().map(|topic| {
        let placed = |ids: &highwater_protocol::BrokerList| (!ids.is_empty()).then(|| ids.clone());
        let assignments: Vec<_> = topic.assignments.iter().map(placed).collect();
        TopicSetup {
            name: topic.name.clone(),
            replication_factor: assignments
                .iter()
                .flatten()
                .next()
                .map_or(1, |ids| ids.len() as u8),
            min_insync_replicas: topic.min_insync_replicas,
            unclean: topic.unclean,
            retention: topic.retention,
            compaction_lag: topic.compaction_lag,
            partitions: assignments.iter().flatten().count(),
            assignments,
        }
    });
    let topics = topics.collect();
    let mut config = ClusterConfig { topics: Vec::new(), placement_seed: 0, ..config };
    // A target does not grow with the source.
    if let Some(mirror) = config.mirror.as_mut().filter(|_| config.brokers != scenario.brokers()) {
        let brokers = scenario.brokers().len() as u8;
        mirror.brokers.get_or_insert(brokers.max(mirror.settings.replication_factor));
    }
    Scenario {
        contrast: None,
        moment_edits: Vec::new(),
        topics,
        config,
        ..Scenario::clone(scenario)
    }
}

/// What was said and done, with what passed between.
fn script(timeline: &Timeline) -> Vec<Statement> {
    let mut script = Vec::new();
    let mut put = |action| script.push(Statement::of(action));
    let mut says = timeline.narrations().peekable();
    let mut from = 0;
    for (position, frame) in timeline.frames().enumerate() {
        let command = match &frame.cause {
            FrameCause::Command(command) => Some(Action::Command((**command).clone())),
            FrameCause::Step | FrameCause::Time | FrameCause::Skip | FrameCause::Prepare(_) => None,
        };
        let said = says.next_if(|(from, _)| *from <= position);
        let said = said.map(|(_, text)| Action::Say(text.clone()));
        if said.is_none() && command.is_none() {
            continue;
        }
        between(timeline, from, position).into_iter().for_each(&mut put);
        // A command is a frame of its own.
        from = if command.is_some() { position + 1 } else { position };
        said.into_iter().chain(command).for_each(&mut put);
    }
    between(timeline, from, timeline.len()).into_iter().for_each(&mut put);
    says.for_each(|(_, text)| put(Action::Say(text.clone())));
    script
}

/// What leads from one position to another: time, and steps where that is not enough.
pub(crate) fn between(timeline: &Timeline, from: usize, to: usize) -> Vec<Action> {
    let to = (from..to).rfind(|index| !timeline.prepares(*index)).map_or(from, |index| index + 1);
    let (mut now, at) = (timeline.time_at(from), timeline.time_at(to));
    if timeline.clusters_at(to).next_at().is_none_or(|next| at < next) {
        // All that was due by then had happened.
        return if from < to { vec![Action::Wait(at - now)] } else { Vec::new() };
    }
    let mut passed = Vec::new();
    let frames = timeline.frames().take(to).skip(from);
    let mut steps = frames.filter(|frame| frame.cause == FrameCause::Step).collect::<Vec<_>>();
    if now + 1 < at {
        now = at - 1;
        passed.push(Action::Wait(now - timeline.time_at(from)));
        steps.retain(|frame| now < frame.at);
    }
    if !steps.is_empty() {
        passed.push(Action::Steps(steps.len() as u32));
    }
    passed
}
