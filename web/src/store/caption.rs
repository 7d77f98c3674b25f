//! The caption of the position that is shown.

use std::rc::Rc;

use highwater_phrase::Lang;
use highwater_playground::caption::{self, Caption, Level};

use super::Store;
use crate::intent::StepMode;

/// What the caption of a run depends on.
type Key = (usize, Level, Lang);

/// The last captions of a run.
#[derive(Default)]
pub(super) struct Cache {
    /// That of the last event or line of the script.
    event: Option<(Key, Rc<Caption>)>,
    /// What has become of it in a live run.
    continued: Option<(Key, Rc<Caption>)>,
}

fn cached(
    slot: &mut Option<(Key, Rc<Caption>)>,
    key: Key,
    make: impl FnOnce() -> Caption,
) -> Rc<Caption> {
    slot.take_if(|(known, _)| *known != key);
    Rc::clone(&slot.get_or_insert_with(|| (key, Rc::new(make()))).1)
}

impl Store {
    /// The sentence below the picture.
    #[must_use]
    pub fn now(&self) -> Rc<Caption> {
        let (run, milestones) = (&self.timeline, &self.live.milestones);
        let level = if run.is_live() && !self.options.detailed {
            Level::Milestones
        } else if self.mode == StepMode::Event && !self.is_playing {
            Level::Events
        } else if self.options.detailed {
            Level::Changes
        } else {
            Level::Lesson
        };
        let position = if level == Level::Milestones || (self.stops_at_captions && self.is_playing)
        {
            caption::last_captioned(run, milestones, self.position)
        } else if self.stops_at_captions && self.position == run.len() {
            // A finding of the explorer ends on what it has found.
            caption::last_violation(run).unwrap_or(self.position)
        } else {
            self.position
        };
        let (lang, cache) = (self.lang, &mut *self.captions.borrow_mut());
        let caption = cached(&mut cache.event, (position, level, lang), || {
            Caption::at(run, milestones, position, level, lang)
        });
        if level != Level::Milestones {
            return caption;
        }
        cached(&mut cache.continued, (self.position, level, lang), || {
            caption.continued(run, self.position, lang)
        })
    }
}
