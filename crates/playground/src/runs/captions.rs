//! The caption of the present run at a position.

use std::cell::RefCell;
use std::rc::Rc;

use highwater_messages::Lang;

use super::Runs;
use crate::caption::{self, Caption, Level};

/// What the caption of a run depends on.
type Key = (usize, Level, Lang);
type Slot = RefCell<Option<(Key, Rc<Caption>)>>;

/// The last captions of a run.
#[derive(Default)]
pub(super) struct Cache {
    /// The caption of the last event or line of the script.
    event: Slot,
    /// What has become of that caption in a live run.
    continued: Slot,
}

fn cached(slot: &Slot, key: Key, make: impl FnOnce() -> Caption) -> Rc<Caption> {
    let mut slot = slot.borrow_mut();
    slot.take_if(|(known, _)| *known != key);
    Rc::clone(&slot.get_or_insert_with(|| (key, Rc::new(make()))).1)
}

impl Runs {
    /// The sentence below the picture. At the level of milestones, it is that of the last one, brought up to date.
    #[must_use]
    pub fn caption(&self, position: usize, level: Level, lang: Lang) -> Rc<Caption> {
        let (run, milestones) = (&self.now, &self.milestones);
        let at = |position| {
            cached(&self.captions.event, (position, level, lang), || {
                Caption::at(run, milestones, position, level, lang)
            })
        };
        if level != Level::Milestones {
            return at(position);
        }
        cached(&self.captions.continued, (position, level, lang), || {
            at(caption::last_captioned(run, milestones, position)).continued(run, position, lang)
        })
    }
}
