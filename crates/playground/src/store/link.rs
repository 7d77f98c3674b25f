//! The link to what the page shows, and the way back from a link to that page.

use std::rc::Rc;

use highwater_scenario::failures::Failure;
use highwater_scenario::link::{FREE_PLAY, Link, Note, OWN_TEXT, Page, View};
use highwater_scenario::model::Scenario;
use highwater_scenario::{Place, Setup, WrittenSetup};
use highwater_storyboard::runs::Drawn;
use highwater_trials::comparison::FailureScenario;

use super::choices::{implied_cluster, user_settings};
use super::opening::ALL_PARTITIONS;
use super::{Notice, Source, Store};
use crate::intent::{Panel, Partitions, StepMode};
use crate::playback::Playback;
use crate::steps::Step;

/// The tables of the drawer, by their names in a link.
const TABS: [(&str, Option<Panel>); 3] =
    [("failures", None), ("settings", Some(Panel::Grid)), ("stress", Some(Panel::Stress))];

impl Store {
    /// The link to what is shown.
    #[must_use]
    pub fn link(&self) -> Link {
        let (slug, text) = match &self.choices.source {
            Source::Library(slug) => (&**slug, None),
            Source::FreePlay => (FREE_PLAY, None),
            Source::OwnText => (OWN_TEXT, Some(Rc::clone(&self.choices.text))),
        };
        // The detailed view and the embedded form don't draw the run before, but the page that their link opens can.
        let has_two_runs = self.runs.result().is_some_and(|result| result.before().is_some());
        let is_said = self.runs.has_no_effect()
            || self.result().is_none() && self.change().is_some() && !self.is_healthy();
        let is_chosen = self.choices.before.as_ref().is_some_and(|it| it.drawn != Drawn::Never);
        let has_previous = !has_two_runs && is_said && is_chosen;
        Link {
            text,
            before: has_two_runs.then(|| self.written_before()).flatten(),
            pinned: self.pinned.as_ref().map(|pinned| pinned.column().written()),
            shown: self.choices.site,
            step: self.shown_step().map(Step::number),
            partition: self.opened.map(|opened| match opened {
                Partitions::All => ALL_PARTITIONS.into(),
                Partitions::One(id) => self.runs.now.last().config().partition_name(id).into(),
            }),
            at: self.place(),
            page: Page {
                previous: has_previous.then(|| self.written_before()).flatten(),
                own: self.written_own_setup(),
                edits_first_column: self.is_pinned() && self.edited_column() == 0,
                is_finding: self.choices.is_finding,
                is_running: self.choices.is_made_by_hand && !self.is_healthy(),
                view: self.written_view(),
                has_toggled_replicas: self.has_opened_replicas,
                recalls_start: self.has_skipped_start && self.position == self.opening_position(),
                steps_by_event: self.mode == StepMode::Event,
                offset: self.pan,
                tab: self.tab_name().map(Rc::from),
                stress: self.stress.write().map(Rc::from),
            },
            ..Link::to(slug, &self.runs.now, 0)
        }
    }

    /// The setup of the run that the present one is compared with.
    fn written_before(&self) -> Option<WrittenSetup> {
        let run = self.runs.before()?;
        let mut setup = Setup::new(run.model(), user_settings(run)).written_beside(self.scenario());
        // The script can name a zone that this cluster lacks, which no text can say. It is the present run's script anyway.
        let unreadable = setup.cluster.take_if(|it| Scenario::parse(&it.to_string()).is_err());
        setup.cluster = setup.cluster.or(unreadable.map(|it| Rc::new(Failure::NONE.on(&it))));
        Some(setup)
    }

    /// Where the page is; `None` where it opens by itself.
    fn place(&self) -> Option<Place> {
        let (run, time) = (&self.runs.now, self.clock.now());
        if self.position == 0 && self.opening_position() == 0 {
            return None;
        }
        // The run before has steps of its own between two of this run.
        let is_between_steps =
            run.time_at(self.position) < time && run.position_at(time) == self.position;
        Some(if is_between_steps { Place::StepAt(time, 0) } else { run.place_of(self.position) })
    }

    fn written_view(&self) -> Option<View> {
        let result = self.runs.result().filter(|_| !self.options.detailed && !self.is_playing)?;
        match self.view {
            _ if result.now.position != self.position => None,
            View::Moment if self.is_held() => Some(View::Result),
            view => Some(view),
        }
    }

    /// What the run does not have of the user's setup. An incident lacks its consumer, and a failure can add zones.
    fn written_own_setup(&self) -> Option<WrittenSetup> {
        let healthy = &self.derived.table_failures[0];
        let is_implied = |own: &Rc<Scenario>| {
            let on = |cluster: Rc<Scenario>| FailureScenario::new(Failure::NONE, Some(&cluster));
            Rc::ptr_eq(own, &self.choices.scenario)
                || implied_cluster(&self.runs.now).is_some_and(|it| on(it).text == healthy.text)
        };
        let differs = self.choices.cluster.as_ref().is_some_and(|own| !is_implied(own));
        let own = WrittenSetup {
            settings: self.choices.own_settings.unwrap_or_default(),
            cluster: differs.then(|| Rc::clone(&healthy.scenario)),
        };
        (own != WrittenSetup::default()).then_some(own)
    }

    /// The table of failures needs no name if the view or the pin opens it anyway.
    fn tab_name(&self) -> Option<&'static str> {
        let is_chosen = self.is_table_open && self.is_calm() && !self.is_pinned();
        let (name, _) = TABS.into_iter().find(|(_, panel)| *panel == self.panel)?;
        (is_chosen || self.panel.is_some()).then_some(name)
    }

    /// Shows what a link says besides its runs, which the store has. It opens at this position of the present run.
    pub(super) fn resume(&mut self, link: &Link, position: usize) {
        let page = &link.page;
        (self.pan, self.has_opened_replicas) = (page.offset, page.has_toggled_replicas);
        if page.has_toggled_replicas {
            self.update_least_height();
        }
        if page.steps_by_event {
            self.mode = StepMode::Event;
        }
        match link.at {
            Some(place) => self.open_at(place, position),
            None => self.start_playback(),
        }
        match (page.view, self.runs.result().map(|result| result.now.position)) {
            (Some(View::Moment), _) => self.go_to(position),
            (Some(view), Some(position)) => {
                self.go_to(position);
                self.go_to_result();
                self.view = view;
            }
            _ => {}
        }
        self.has_skipped_start |= page.recalls_start;
        self.resume_step(link);
        if let Some(name) = page.tab.as_deref().filter(|_| !self.options.embed) {
            match TABS.into_iter().find(|(known, _)| *known == name) {
                Some((_, panel)) => self.show_panel(panel),
                None => self.leave_out(&format!("tab={name}")),
            }
        }
        if let Some(text) = page.stress.as_deref()
            && self.stress.read(text).is_none()
        {
            self.leave_out(&format!("stress={text}"));
        }
        self.update_stress();
    }

    fn open_at(&mut self, place: Place, position: usize) {
        if self.result().is_some_and(|result| result.now.position == position) {
            return self.go_to_result();
        }
        self.go_to(position);
        if let Some(time) = place.time() {
            self.clock = Playback::at(time.min(self.runs.now.last().now()));
        }
    }

    fn leave_out(&mut self, part: &str) {
        match &mut self.notice {
            Some(Notice::BrokenLink(notes)) => notes.push(Note::left_out(part)),
            notice => *notice = Some(Notice::BrokenLink(vec![Note::left_out(part)])),
        }
    }
}
