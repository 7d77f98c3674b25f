//! What happened, frame by frame, and the states between, without keeping every state.
//!
//! A recording only grows. Full chunks are shared between recordings that have a beginning in
//! common, so a fork costs a few pointers. Any state is a keyframe stepped forward.

mod frames;
mod waiting;

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use frames::{CHUNK, Frames};
pub use frames::{Frame, FrameCause};
use highwater_engine::cluster::StepKind;
use highwater_engine::command::Command;
use highwater_engine::mirror::Site;
use highwater_engine::pair::{Clusters, Events};
use highwater_engine::{Cluster, Fact, Refusal};
use highwater_protocol::lag::Millis;
pub(crate) use waiting::STEPPED_WITHOUT_SIZES;

use crate::availability::AvailabilityLog;
use crate::budget::{self, WORK_MAX};
use crate::condition::Condition;
use crate::outcome::holds_offsets;

/// The most keyframes, fewer where they are large; above, every second one goes.
const KEYFRAMES_MAX: usize = 128;
/// The most recent states that are kept. A result and its moments need about as many.
const RECENT_MAX: usize = 16;

/// What is kept of a run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Keep {
    /// Every frame and event, so that any position can be shown.
    Frames,
    /// Only the last state and what its outcome needs.
    Outcome,
}

/// A run of a cluster, or of a pair.
#[derive(Clone)]
pub(crate) struct Recording {
    keep: Keep,
    /// By site. The source's frames have all commands, as they were given.
    frames: [Frames; 2],
    len: usize,
    keyframes: Vec<(usize, Clusters)>,
    keyframe_every: usize,
    head: Clusters,
    /// What it has cost so far.
    pub(crate) work: u32,
    /// [`budget::step`] of `head`.
    step_cost: u32,
    /// How many records were appended to logs, at least.
    appended: u32,
    /// The states that were asked for, the latest first. The next one is likely to be among them, or a little later.
    recent: RefCell<VecDeque<(usize, Clusters)>>,
    scratch: Events,
    /// Of the source.
    pub(crate) availability: AvailabilityLog,
    /// After a failover, of the cluster that the clients used at each time.
    client_availability: Option<AvailabilityLog>,
    /// The first position at which the controller had found no leader for a user's partition.
    offline_from: Option<usize>,
    /// Whether the source had a partition without an electable replica, or a follower that was not allowed to truncate.
    /// A fork inherits it from the whole run.
    pub(crate) has_lacked_unclean_election: bool,
    /// The first position at which a crash of the producer had interrupted its traffic.
    interrupted_from: Option<usize>,
    /// The end of each skip after which a copy or a log recovery was still in progress.
    pub(crate) skips_in_rebuilds: Vec<Millis>,
}

impl Recording {
    pub(crate) fn new(mut start: Clusters, keep: Keep) -> Recording {
        if keep == Keep::Outcome {
            start.omit_fetch_events();
        }
        let appended =
            start.source().ledger().record_count() * start.source().brokers().len() as u32;
        let first = (keep == Keep::Frames).then(|| (0, start.clone()));
        let availability = AvailabilityLog::default().forked_at(start.source());
        Recording {
            keep,
            offline_from: None,
            has_lacked_unclean_election: false,
            interrupted_from: None,
            skips_in_rebuilds: Vec::new(),
            frames: Default::default(),
            client_availability: None,
            availability,
            len: 0,
            keyframes: first.into_iter().collect(),
            // The clusters of a pair take turns, and a keyframe copies both.
            keyframe_every: CHUNK * start.sites().len(),
            step_cost: budget::step_of(&start),
            head: start,
            work: 0,
            appended,
            recent: RefCell::default(),
            scratch: Events::default(),
        }
    }

    /// How many frames there are.
    pub(crate) fn len(&self) -> usize {
        self.len
    }

    /// Whether the run has cost all that it may. Then nothing more happens in it.
    pub(crate) fn is_full(&self) -> bool {
        WORK_MAX <= self.work && budget::work_max(self.head.source()) <= self.work
            || budget::reached_limit(&self.head).is_some()
    }

    /// Counts work beside that of the steps: a look at the cluster, which may go through every record of
    /// every log, and so many records that are kept of it.
    pub(crate) fn look(&mut self, kept: usize) {
        self.work += self.appended / 128 + kept as u32;
    }

    /// Counts the work of evaluating conditions once.
    pub(crate) fn evaluate<'a>(&mut self, conditions: impl IntoIterator<Item = &'a Condition>) {
        let parts = conditions.into_iter().flat_map(Condition::parts);
        for _ in parts.filter(|part| budget::reads_records(&part.claim)) {
            self.look(0);
        }
    }

    /// Whether traffic runs, or waits for its producer to be started again.
    pub(crate) fn is_live(&self) -> bool {
        self.head.active().traffic().running().next().is_some()
            || self.interrupted_from.is_some() && !self.head.active().producer().is_up()
    }

    /// Whether the controller had found no replica to elect for a user's partition, up to a position.
    pub(crate) fn went_offline_by(&self, position: usize) -> bool {
        self.offline_from.is_some_and(|from| from <= position)
    }

    /// The state after the last frame.
    pub(crate) fn head(&self) -> &Clusters {
        &self.head
    }

    pub(crate) fn source(&self) -> &Cluster {
        self.head.source()
    }

    pub(crate) fn frames(&self, site: Site) -> &Frames {
        &self.frames[site as usize]
    }

    pub(crate) fn client_availability(&self) -> &AvailabilityLog {
        self.client_availability.as_ref().unwrap_or(&self.availability)
    }

    fn frame(&self, index: usize) -> Option<&Frame> {
        self.frames(Site::Source).frame(index)
    }

    /// The state at a position; the end of the recording for one beyond it.
    pub(crate) fn state_at(&self, position: usize) -> Clusters {
        let position = position.min(self.len);
        let mut recent = self.recent.borrow_mut();
        let known = recent.iter().position(|(at, _)| *at == position);
        let state = match known.and_then(|index| recent.remove(index)) {
            Some((_, state)) => state,
            None if position == self.len => self.head.clone(),
            None => self.replayed(position, &mut recent),
        };
        recent.push_front((position, state.clone()));
        recent
            .truncate((budget::states_max(self.source(), self.appended) / 8).clamp(1, RECENT_MAX));
        state
    }

    /// The state at a position before the end, from the nearest known one that is not later.
    fn replayed(&self, position: usize, recent: &mut VecDeque<(usize, Clusters)>) -> Clusters {
        // During playback the latest state is stepped in place, which is cheaper than copying one.
        let latest = recent.pop_front_if(|(at, _)| (*at..=*at + CHUNK).contains(&position));
        let known = latest.or_else(|| {
            let earlier = self.keyframes.iter().chain(&*recent).filter(|(at, _)| *at <= position);
            earlier.max_by_key(|(at, _)| *at).cloned()
        });
        let Some((mut at, mut state)) = known else {
            return self.head.clone();
        };
        let mut events = Events::default();
        while at < position
            && let Some(frame) = self.frame(at)
        {
            replay(&mut state, frame, &mut events);
            events.iter_mut().for_each(Vec::clear);
            at += 1;
        }
        state
    }

    /// A recording that has the same frames up to a position and nothing after it. It shares what fills a chunk, and
    /// plays the rest again.
    pub(crate) fn fork(&self, position: usize) -> Recording {
        let position = position.min(self.len);
        let len = position - position % CHUNK;
        let head = self.state_at(len);
        let keyframes = self.keyframes.iter().filter(|(at, _)| *at <= len);
        let mut fork = Recording {
            keep: self.keep,
            has_lacked_unclean_election: self.has_lacked_unclean_election,
            offline_from: self.offline_from.filter(|from| *from <= len),
            interrupted_from: self.interrupted_from.filter(|from| *from <= position),
            skips_in_rebuilds: Vec::from_iter(
                self.skips_in_rebuilds.iter().copied().filter(|at| *at <= head.now()),
            ),
            availability: self.availability.forked_at(head.source()),
            client_availability: self
                .client_availability
                .as_ref()
                .filter(|_| head.active_site() == Site::Target)
                .map(|it| it.forked_at(head.active())),
            frames: self.frames.each_ref().map(|it| it.up_to(position)),
            len,
            keyframes: keyframes.cloned().collect(),
            keyframe_every: self.keyframe_every,
            step_cost: budget::step_of(&head),
            head,
            work: 0,
            appended: self.appended,
            recent: RefCell::default(),
            scratch: Events::default(),
        };
        while fork.len < position
            && let Some(frame) = self.frame(fork.len)
        {
            replay(&mut fork.head, frame, &mut fork.scratch);
            fork.push(frame.cause.clone(), StepKind::Other);
        }
        // Looks were counted, too, and nothing counts twice.
        fork.work = position.checked_sub(1).and_then(|i| self.frame(i)).map_or(0, |f| f.work);
        fork.appended = self.appended;
        fork
    }

    /// Does the next thing; false when there is none.
    pub(crate) fn step(&mut self) -> bool {
        let Some(kind) = self.head.take_step(&mut self.scratch) else { return false };
        self.push(FrameCause::Step, kind);
        true
    }

    /// Carries out a command, if there is room for more.
    pub(crate) fn command(&mut self, command: Command) -> Result<(), Refusal> {
        if self.is_full() {
            return Err(Refusal::Full);
        }
        let (was_live, command) = (self.is_live(), Rc::new(command));
        self.prepare(&command);
        self.head.submit(&command, &mut self.scratch)?;
        if was_live && !self.head.active().producer().is_up() {
            self.interrupted_from.get_or_insert(self.len + 1);
        }
        self.push(FrameCause::Command(command), StepKind::Other);
        Ok(())
    }

    fn prepare(&mut self, command: &Rc<Command>) {
        while self.head.prepare(command, &mut self.scratch) {
            self.push(FrameCause::Prepare(Rc::clone(command)), StepKind::Other);
        }
    }

    /// Writes what is due of a load with many partitions, as if it ended now, so that the outcome counts those writes.
    pub(crate) fn write_due_records(&mut self) {
        if !self.is_full() && self.head.active().has_long_rounds() {
            self.prepare(&Rc::new(Command::StopTraffic));
            self.note_availability(StepKind::Other);
        }
    }

    /// Notes what just became of `head`, with the events in `scratch`, which is left empty.
    fn push(&mut self, cause: FrameCause, kind: StepKind) {
        if kind != StepKind::Replication {
            self.step_cost = budget::step_of(&self.head);
            self.note_elections();
            if self.client_availability.is_none() && self.head.active_site() == Site::Target {
                self.client_availability = Some(self.availability.clone());
            }
        }
        debug_assert_eq!(
            self.step_cost,
            budget::step_of(&self.head),
            "replication leaves the producer alone"
        );
        if cause == FrameCause::Skip && self.head.is_rebuilding() {
            self.skips_in_rebuilds.push(self.head.now());
        }
        let appended = self.scratch.iter().map(|it| budget::appended(it)).sum::<u32>();
        self.appended += appended;
        self.work += self.step_cost + appended;
        if matches!(cause, FrameCause::Prepare(_)) {
            // The next step follows within the same millisecond.
            self.client_availability.iter_mut().for_each(AvailabilityLog::invalidate);
            self.availability.invalidate();
        } else {
            self.note_availability(kind);
        }
        match self.keep {
            Keep::Frames => self.keep_frame(cause),
            Keep::Outcome => self.scratch.iter_mut().for_each(Vec::clear),
        }
        self.len += 1;
        if self.keep == Keep::Frames && self.len.is_multiple_of(self.keyframe_every) {
            self.keep_keyframe();
        }
    }

    fn note_availability(&mut self, kind: StepKind) {
        self.availability.note(self.head.source(), kind);
        if let Some(log) = &mut self.client_availability {
            log.note(self.head.active(), kind);
        }
    }

    fn note_elections(&mut self) {
        for event in &self.scratch[0] {
            match event.fact {
                Fact::WentOffline { partition, .. } => {
                    self.has_lacked_unclean_election = true;
                    if !holds_offsets(self.head.source(), partition) {
                        self.offline_from.get_or_insert(self.len + 1);
                    }
                }
                Fact::CutRefused { .. } => self.has_lacked_unclean_election = true,
                _ => {}
            }
        }
    }

    fn keep_frame(&mut self, cause: FrameCause) {
        if let Some(pair) = self.head.pair() {
            let own = match &cause {
                FrameCause::Command(command) => match self.head.route(command) {
                    (Site::Target, command) | (_, command @ Command::Pair(_)) => {
                        FrameCause::Command(Rc::new(command.clone()))
                    }
                    (Site::Source, _) => FrameCause::Time,
                },
                other => other.clone(),
            };
            self.frames[1].push(own, pair.target, &mut self.scratch[1], self.work);
        }
        self.frames[0].push(cause, self.head.source(), &mut self.scratch[0], self.work);
    }

    fn keep_keyframe(&mut self) {
        self.keyframes.push((self.len, self.head.clone()));
        let most = budget::states_max(self.source(), self.appended).clamp(1, KEYFRAMES_MAX);
        while most < self.keyframes.len() {
            self.keyframe_every *= 2;
            let every = self.keyframe_every;
            self.keyframes.retain(|(at, _)| at.is_multiple_of(every));
        }
    }
}

fn replay(state: &mut Clusters, frame: &Frame, events: &mut Events) {
    match &frame.cause {
        FrameCause::Step => {
            state.take_step(events);
        }
        FrameCause::Command(command) => {
            // It was accepted in this very state when it was recorded.
            let _ = state.submit(command, events);
        }
        FrameCause::Prepare(command) => _ = state.prepare(command, events),
        FrameCause::Skip => _ = state.skip(frame.at - state.now(), events),
        FrameCause::Time => state.run_until(frame.at, events),
    }
}

#[cfg(test)]
mod tests;
