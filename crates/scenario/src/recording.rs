//! What happened, frame by frame, and the states between, without keeping every state.
//!
//! A recording only grows. Full chunks are shared between recordings that have a beginning in
//! common, so a fork costs a few pointers. Any state is a keyframe stepped forward.

mod waiting;

use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;

use highwater_engine::cluster::StepKind;
use highwater_engine::command::Command;
use highwater_engine::{Cluster, Event, EventId, Fact, Refusal, Weight};
use highwater_protocol::lag::Millis;

use crate::availability::AvailabilityLog;
use crate::budget::{self, WORK_MAX};
use crate::condition::Condition;
use crate::outcome::holds_offsets;

/// Frames in one chunk, and between two keyframes to begin with.
const CHUNK: usize = 64;
/// The most keyframes, fewer where they are large; above, every second one goes.
const KEYFRAMES_MAX: usize = 128;

/// One step of a cluster: from one position to the next.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Frame {
    /// The time after the step.
    pub at: Millis,
    /// The numbers of the events that happened in it.
    pub events: Range<u32>,
    /// How much the weightiest of them means.
    pub weight: Weight,
    /// What made the step.
    pub cause: FrameCause,
    /// What the run has cost up to here; see [`crate::budget`].
    pub work: u32,
}

/// What a step is.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum FrameCause {
    /// The next message arrived or timer rang.
    Step,
    /// A command was carried out.
    Command(Rc<Command>),
    /// Time passed and nothing happened.
    Time,
    /// Time was skipped, in which only bytes moved.
    #[doc(hidden)]
    Skip,
}

struct Chunk {
    frames: Vec<Frame>,
    first_event: u32,
    events: Vec<Event>,
}

/// What is kept of a run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Keep {
    /// Every frame and event, so that any position can be shown.
    Frames,
    /// Only the last state and what its outcome needs.
    Outcome,
}

/// A run of a cluster.
pub(crate) struct Recording {
    keep: Keep,
    chunks: Vec<Rc<Chunk>>,
    len: usize,
    keyframes: Vec<(usize, Rc<Cluster>)>,
    keyframe_every: usize,
    head: Cluster,
    /// What it has cost so far.
    work: u32,
    /// [`budget::step`] of `head`.
    step_cost: u32,
    /// How many records were appended to logs, at least.
    appended: u32,
    /// The state that was asked for last: the next one is likely to be a little later.
    recent: RefCell<Option<(usize, Rc<Cluster>)>>,
    scratch: Vec<Event>,
    pub(crate) availability: AvailabilityLog,
    /// The first position at which the controller had found no leader for a user's partition.
    offline_from: Option<usize>,
    /// The first position at which a crash of the producer had interrupted its traffic.
    interrupted_from: Option<usize>,
}

impl Recording {
    pub(crate) fn new(start: Cluster, keep: Keep) -> Recording {
        let appended = start.ledger().record_count() * start.brokers().len() as u32;
        let first = (keep == Keep::Frames).then(|| (0, Rc::new(start.clone())));
        Recording {
            keep,
            offline_from: None,
            interrupted_from: None,
            chunks: Vec::new(),
            availability: AvailabilityLog::default().forked_at(&start),
            len: 0,
            keyframes: first.into_iter().collect(),
            keyframe_every: CHUNK,
            step_cost: budget::step(&start),
            head: start,
            work: 0,
            appended,
            recent: RefCell::new(None),
            scratch: Vec::new(),
        }
    }

    /// How many frames there are.
    pub(crate) fn len(&self) -> usize {
        self.len
    }

    /// Whether the run has cost all that it may. Then nothing more happens in it.
    pub(crate) fn is_full(&self) -> bool {
        WORK_MAX <= self.work || self.head.traffic().is_full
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
        self.head.traffic().running().next().is_some()
            || self.interrupted_from.is_some() && !self.head.producer().is_up()
    }

    /// Whether the controller ever found no replica to elect for a user's partition.
    pub(crate) fn went_offline(&self) -> bool {
        self.offline_from.is_some()
    }

    /// The state after the last frame.
    pub(crate) fn head(&self) -> &Cluster {
        &self.head
    }

    /// The frame that leads from position `index` to the next.
    pub(crate) fn frame(&self, index: usize) -> Option<&Frame> {
        self.chunks.get(index / CHUNK)?.frames.get(index % CHUNK)
    }

    pub(crate) fn frames(&self) -> impl DoubleEndedIterator<Item = &Frame> {
        self.chunks.iter().flat_map(|chunk| &chunk.frames)
    }

    pub(crate) fn events(&self) -> impl DoubleEndedIterator<Item = &Event> {
        self.chunks.iter().flat_map(|chunk| &chunk.events)
    }

    /// The events of the frame that leads from position `index` to the next.
    pub(crate) fn events_of(&self, index: usize) -> &[Event] {
        let found = self.chunks.get(index / CHUNK).and_then(|chunk| {
            let events = &chunk.frames.get(index % CHUNK)?.events;
            let first = events.start.checked_sub(chunk.first_event)? as usize;
            chunk.events.get(first..first + events.len())
        });
        found.unwrap_or_default()
    }

    pub(crate) fn event(&self, id: EventId) -> Option<&Event> {
        let after = self.chunks.partition_point(|chunk| chunk.first_event <= id.0);
        let chunk = self.chunks.get(after.checked_sub(1)?)?;
        chunk.events.get((id.0 - chunk.first_event) as usize)
    }

    /// The position that a frame with this event leads to.
    pub(crate) fn position_of(&self, id: EventId) -> Option<usize> {
        let after = self.chunks.partition_point(|chunk| chunk.first_event <= id.0);
        let place = after.checked_sub(1)?;
        let within = self.chunks[place].frames.iter().position(|f| f.events.contains(&id.0))?;
        Some(place * CHUNK + within + 1)
    }

    /// The last position that is not later than `at`.
    pub(crate) fn position_at(&self, at: Millis) -> usize {
        let full = self
            .chunks
            .partition_point(|chunk| chunk.frames.first().is_some_and(|frame| frame.at <= at));
        let Some(place) = full.checked_sub(1) else {
            return 0;
        };
        place * CHUNK + self.chunks[place].frames.partition_point(|frame| frame.at <= at)
    }

    /// The state at a position; the end of the recording for one beyond it.
    pub(crate) fn state_at(&self, position: usize) -> Rc<Cluster> {
        let position = position.min(self.len);
        if let Some((at, state)) = &*self.recent.borrow()
            && *at == position
        {
            return Rc::clone(state);
        }
        let state = if position == self.len {
            Rc::new(self.head.clone())
        } else {
            Rc::new(self.replayed(position, self.recent.take()))
        };
        *self.recent.borrow_mut() = Some((position, Rc::clone(&state)));
        state
    }

    /// The state at a position before the end, from the nearest known one that is not later.
    fn replayed(&self, position: usize, recent: Option<(usize, Rc<Cluster>)>) -> Cluster {
        let after = self.keyframes.partition_point(|(at, _)| *at <= position);
        let keyframe = after.checked_sub(1).map(|place| self.keyframes[place].clone());
        let recent = recent.filter(|(at, _)| *at <= position);
        // During playback the recent state is stepped in place, which is cheaper than copying a keyframe.
        let keyframe =
            keyframe.filter(|_| recent.as_ref().is_none_or(|(at, _)| position - at > CHUNK));
        let known = keyframe.into_iter().chain(recent).max_by_key(|(at, _)| *at);
        let Some((mut at, known)) = known else {
            return self.head.clone();
        };
        let mut state = Rc::unwrap_or_clone(known);
        let mut events = Vec::new();
        while at < position
            && let Some(frame) = self.frame(at)
        {
            replay(&mut state, frame, &mut events);
            events.clear();
            at += 1;
        }
        state
    }

    /// A recording that has the same frames up to a position and nothing after it. It shares what fills a chunk, and
    /// plays the rest again.
    pub(crate) fn fork(&self, position: usize) -> Recording {
        let position = position.min(self.len);
        let chunks = self.chunks[..position / CHUNK].to_vec();
        let len = chunks.len() * CHUNK;
        let keyframes = self.keyframes.iter().filter(|(at, _)| *at <= len);
        let mut fork = Recording {
            keep: self.keep,
            offline_from: self.offline_from.filter(|from| *from <= len),
            interrupted_from: self.interrupted_from.filter(|from| *from <= position),
            availability: self.availability.forked_at(&self.state_at(len)),
            chunks,
            len,
            keyframes: keyframes.cloned().collect(),
            keyframe_every: self.keyframe_every,
            step_cost: budget::step(&self.state_at(len)),
            head: Cluster::clone(&self.state_at(len)),
            work: 0,
            appended: self.appended,
            recent: RefCell::new(None),
            scratch: Vec::new(),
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
        let (mut events, was_live) = (Vec::new(), self.is_live());
        self.head.submit(&command, &mut events)?;
        if was_live && !self.head.producer().is_up() {
            self.interrupted_from.get_or_insert(self.len + 1);
        }
        self.scratch.append(&mut events);
        self.push(FrameCause::Command(Rc::new(command)), StepKind::Other);
        Ok(())
    }

    /// Notes what just became of `head`, with the events in `scratch`, which is left empty.
    fn push(&mut self, cause: FrameCause, kind: StepKind) {
        if kind == StepKind::Other {
            self.step_cost = budget::step(&self.head);
            self.note_offline();
        }
        debug_assert_eq!(self.step_cost, budget::step(&self.head), "replication opens no batch");
        let appended = budget::appended(&self.scratch);
        self.appended += appended;
        self.work += self.step_cost + appended;
        self.availability.note(&self.head, kind);
        match self.keep {
            Keep::Frames => self.keep_frame(cause),
            Keep::Outcome => self.scratch.clear(),
        }
        self.len += 1;
        if self.keep == Keep::Frames && self.len.is_multiple_of(self.keyframe_every) {
            self.keep_keyframe();
        }
    }

    fn note_offline(&mut self) {
        let goes_offline = |event: &Event| match event.fact {
            Fact::WentOffline { partition, .. } => !holds_offsets(&self.head, partition),
            _ => false,
        };
        if self.offline_from.is_none() && self.scratch.iter().any(goes_offline) {
            self.offline_from = Some(self.len + 1);
        }
    }

    fn keep_frame(&mut self, cause: FrameCause) {
        let events = &mut self.scratch;
        let end = self.head.event_count();
        let start = end - events.len() as u32;
        let least = match cause {
            // A reader who did something stops there, even if nothing came of it at once.
            FrameCause::Command(_) => Weight::Meaningful,
            FrameCause::Step | FrameCause::Time | FrameCause::Skip => Weight::Detail,
        };
        let weight = events.iter().map(|event| event.fact.weight()).fold(least, Ord::max);
        let (at, work) = (self.head.now(), self.work);
        let frame = Frame { at, events: start..end, weight, cause, work };
        if self.len.is_multiple_of(CHUNK) {
            let frames = Vec::with_capacity(CHUNK);
            self.chunks.push(Rc::new(Chunk { frames, first_event: start, events: Vec::new() }));
        }
        // A chunk that is not full belongs to one recording: a fork copies its part of it.
        if let Some(chunk) = self.chunks.last_mut().and_then(Rc::get_mut) {
            chunk.frames.push(frame);
            chunk.events.append(events);
        }
    }

    fn keep_keyframe(&mut self) {
        self.keyframes.push((self.len, Rc::new(self.head.clone())));
        let most = budget::states_max(&self.head, self.appended).clamp(1, KEYFRAMES_MAX);
        while most < self.keyframes.len() {
            self.keyframe_every *= 2;
            let every = self.keyframe_every;
            self.keyframes.retain(|(at, _)| at.is_multiple_of(every));
        }
    }
}

fn replay(state: &mut Cluster, frame: &Frame, events: &mut Vec<Event>) {
    match &frame.cause {
        FrameCause::Step => {
            state.step(events);
        }
        FrameCause::Command(command) => {
            // It was accepted in this very state when it was recorded.
            let _ = state.submit(command, events);
        }
        FrameCause::Skip => state.skip(frame.at - state.now(), events),
        FrameCause::Time => state.run_until(frame.at, events),
    }
}

#[cfg(test)]
mod tests;
