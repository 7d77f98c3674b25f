//! The frames and events of one cluster.

use std::ops::Range;
use std::rc::Rc;

use highwater_engine::{Cluster, Command, Event, EventId, Weight};
use highwater_protocol::lag::Millis;

/// Frames in one chunk, and between two keyframes to begin with.
pub(super) const CHUNK: usize = 64;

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
    /// A load was divided before the command that follows.
    #[doc(hidden)]
    Prepare(Rc<Command>),
}

#[derive(Clone)]
struct Chunk {
    frames: Vec<Frame>,
    first_event: u32,
    events: Vec<Event>,
}

#[derive(Clone, Default)]
pub(crate) struct Frames {
    chunks: Vec<Rc<Chunk>>,
}

impl Frames {
    /// The chunks that are full at a position.
    pub(super) fn up_to(&self, position: usize) -> Frames {
        Frames { chunks: self.chunks.iter().take(position / CHUNK).cloned().collect() }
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

    pub(crate) fn events_before(&self, end: EventId) -> impl DoubleEndedIterator<Item = &Event> {
        let count = self.chunks.partition_point(|chunk| chunk.first_event < end.0);
        self.chunks[..count].iter().flat_map(move |chunk| {
            &chunk.events[..chunk.events.len().min((end.0 - chunk.first_event) as usize)]
        })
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

    /// Adds the frame that has led to a state, and takes its events.
    pub(super) fn push(
        &mut self,
        cause: FrameCause,
        state: &Cluster,
        events: &mut Vec<Event>,
        work: u32,
    ) {
        let end = state.event_count();
        let start = end - events.len() as u32;
        let least = match cause {
            // A reader who did something stops there, even if nothing came of it at once.
            FrameCause::Command(_) => Weight::Meaningful,
            FrameCause::Step | FrameCause::Time | FrameCause::Skip | FrameCause::Prepare(_) => {
                Weight::Detail
            }
        };
        let weight = events.iter().map(|event| event.fact.weight()).fold(least, Ord::max);
        let frame = Frame { at: state.now(), events: start..end, weight, cause, work };
        if self.chunks.last().is_none_or(|it| it.frames.len() == CHUNK) {
            let frames = Vec::with_capacity(CHUNK);
            self.chunks.push(Rc::new(Chunk { frames, first_event: start, events: Vec::new() }));
        }
        if let Some(chunk) = self.chunks.last_mut().map(Rc::make_mut) {
            chunk.frames.push(frame);
            chunk.events.append(events);
        }
    }
}
