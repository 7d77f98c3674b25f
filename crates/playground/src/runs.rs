//! A storyboard, with the milestones and captions that playback shows outside its moments.

mod captions;

use std::ops::{Deref, DerefMut};

use highwater_engine::mirror::Site;
use highwater_messages::Lang;
use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;
use highwater_storyboard::Storyboard;
use highwater_storyboard::moments::{Moment, reading_time};
use highwater_storyboard::runs::{Before, SavedResult};

use crate::milestones::{self, Milestone};
use crate::playback::{OPENING_MS, Stop};
use crate::steps::is_first_run;

/// The runs that the page shows.
pub struct Runs {
    storyboard: Storyboard,
    milestones: Vec<Milestone>,
    /// The position up to which the milestones are known.
    scanned: usize,
    captions: captions::Cache,
}

impl Deref for Runs {
    type Target = Storyboard;

    fn deref(&self) -> &Storyboard {
        &self.storyboard
    }
}

impl DerefMut for Runs {
    fn deref_mut(&mut self) -> &mut Storyboard {
        &mut self.storyboard
    }
}

impl Runs {
    fn of(storyboard: Storyboard) -> Runs {
        Runs {
            storyboard,
            milestones: Vec::new(),
            scanned: 0,
            captions: captions::Cache::default(),
        }
    }

    pub(crate) fn unjudged(now: Timeline) -> Runs {
        Runs::of(Storyboard::unjudged(now))
    }

    pub(crate) fn with_present_run(&self, now: Timeline) -> Runs {
        Runs::of(self.storyboard.with_present_run(now))
    }

    pub(crate) fn update(
        &mut self,
        before: Option<Before>,
        selected: Option<Site>,
        needs_result: bool,
    ) {
        self.storyboard.introduction = is_first_run(&self.now).then_some(OPENING_MS);
        self.storyboard.update(before, selected, needs_result);
        (self.milestones, self.scanned, self.captions) = Default::default();
        self.find_milestones();
    }

    pub(crate) fn restore_result(&mut self, saved: SavedResult) {
        self.storyboard.restore_result(saved);
        self.find_milestones();
    }

    pub(crate) fn extend_until(&mut self, time: Millis) {
        self.storyboard.extend_until(time);
        self.find_milestones();
    }

    fn find_milestones(&mut self) {
        if self.now.is_live() {
            milestones::extend(&mut self.milestones, &self.storyboard.now, self.scanned);
            self.scanned = self.now.len();
        }
    }

    /// The milestones of a live run, as far as it is recorded.
    #[must_use]
    pub fn milestones(&self) -> &[Milestone] {
        &self.milestones
    }

    /// The moments as playback needs them.
    #[must_use]
    pub fn stops(&self, lang: Lang) -> Vec<Stop> {
        let Some(moments) = self.moments() else { return Vec::new() };
        let mut from = moments.start;
        let stop = |moment: &Moment| {
            let reading = reading_time(&self.sentences(moment, lang).join(" "), lang);
            Stop::new(&self.now, std::mem::replace(&mut from, moment.at), moment, reading)
        };
        moments.on_timeline().iter().map(stop).collect()
    }
}
