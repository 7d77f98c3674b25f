//! A storyboard, with the milestones and captions that playback shows outside its moments.

mod captions;

use std::ops::{Deref, DerefMut};

use highwater_engine::mirror::Site;
use highwater_engine::timeouts::{RunningTimeout, Timeout};
use highwater_messages::Lang;
use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;
use highwater_storyboard::Storyboard;
use highwater_storyboard::moments::{Moment, reading_time};
use highwater_storyboard::runs::Before;

use crate::milestones::{self, Milestone};
use crate::playback::Stop;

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
        self.storyboard.update(before, selected, needs_result);
        (self.milestones, self.scanned, self.captions) = Default::default();
        self.find_milestones();
    }

    /// Takes back the part of the present run that was left out while it was judged.
    pub(crate) fn continue_as(&mut self, longer: Timeline) {
        self.storyboard.record(|now| now.continue_as(longer));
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
        let mut previous = None;
        let stop = |moment| {
            let reading = reading_time(&self.sentences(moment, lang).join(" "), lang);
            let previous: Option<&Moment> = previous.replace(moment);
            // Two runs have enough to read, and the wait is not what they compare.
            let explains_wait = moment.is_reaction() && moment.before.is_none();
            let session = previous.filter(|_| explains_wait).and_then(|it| self.session(it));
            Stop::new(
                &self.now,
                previous.map_or(moments.start, |it| it.at),
                moment,
                reading,
                session,
            )
        };
        moments.on_timeline().iter().map(stop).collect()
    }

    /// The session of a broker that runs out after a moment.
    fn session(&self, moment: &Moment) -> Option<RunningTimeout> {
        let state = self.now.state_at(moment.now.position);
        state.running_timeouts(Timeout::BrokerSession).into_iter().next()
    }
}
