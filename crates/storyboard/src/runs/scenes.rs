//! What the pictures of the runs draw.

use highwater_diagram::SceneSnapshot;
use highwater_diagram::diagram::Subject;
use highwater_diagram::focus::{Focus, RecordNote};
use highwater_engine::{Cluster, Event, EventId};
use highwater_protocol::lag::Millis;
use highwater_scenario::script::Action;
use highwater_scenario::{Timeline, judge};

use super::{Storyboard, Which, recent_events};
use crate::focus::last_expired;
use crate::moments::{Moment, MomentKind};

/// A run at a position, as a picture sees it.
#[derive(Clone, Copy)]
pub struct View<'a> {
    pub position: usize,
    /// The position of the previous moment. The picture keeps the requests and the elections that came after it.
    pub since: usize,
    /// The events whose changes are fresh.
    pub recent: &'a [&'a Event],
    pub focus: &'a Focus,
}

impl View<'_> {
    /// The scene of a run's state, with the records around one more offset.
    #[must_use]
    pub fn scene(self, run: &Timeline, state: &Cluster, around: Option<u32>) -> SceneSnapshot {
        self.complete(SceneSnapshot::around(state, self.recent, around), run, state)
    }

    /// Adds the run's past and its other cluster to the scene of a state.
    #[must_use]
    pub fn complete(self, scene: SceneSnapshot, run: &Timeline, state: &Cluster) -> SceneSnapshot {
        let last = (1..=self.position).rev().find_map(|position| run.events_at(position).last());
        let end = EventId(last.map_or(0, |event| event.id.0 + 1));
        let mut later = self.since + 1..=self.position;
        let first = later.find_map(|position| run.events_at(position).first());
        let mut events = run.events_before(end).rev();
        let mut scene =
            scene.with_past(state, self.focus, &mut events, first.map_or(end, |event| event.id));
        // A live run is seen while its timeouts run. A script's next caption can come after their end.
        if !run.is_live() {
            let positions = self.since + 1..=self.position;
            scene = scene.or_timeout(|| last_expired(run, &self.focus.timeouts, positions));
        }
        scene
            .with_stop_conditions(stop_conditions(run, state))
            .in_pair(&run.clusters_at(self.position), run.shown())
    }
}

/// Each `stop if` of a run's script, with whether it holds in a state.
fn stop_conditions(run: &Timeline, state: &Cluster) -> Vec<(String, bool)> {
    let conditions = run.executed().iter().filter_map(|done| match &done.action {
        Action::StopIf(condition) if run.pair().is_none() => Some(condition),
        _ => None,
    });
    let entry =
        |condition| (run.model().format_condition(condition), judge::holds(state, condition));
    conditions.map(entry).collect()
}

impl Storyboard {
    /// The rows and marks that the pictures of both runs have.
    #[must_use]
    pub fn focus(&self) -> &Focus {
        self.focus.get_or_init(|| {
            let runs = Vec::from_iter([&self.now].into_iter().chain(self.drawn_before()));
            let question = self.result().and_then(|result| result.cause.question());
            crate::focus::of(&runs, question)
        })
    }

    /// What the picture of a run draws. It leaves room for whatever the other run has, but its racks and consumers are its own.
    #[must_use]
    pub fn subject(&self, which: Which) -> Subject {
        let own = self.run(which);
        let mut subject = Subject::default();
        if self.drawn_before().is_some() {
            let other = self.run(if which == Which::Now { Which::Before } else { Which::Now });
            subject.add_run(other.last(), other.events());
            subject.members.clear();
        }
        subject.add_run(own.last(), own.events());
        subject.focus = self.focus().clone();
        subject.added.lso = subject.focus.notes.contains(&RecordNote::Transaction);
        subject
    }

    /// The scene of a run, while the present run is at this position and time.
    #[must_use]
    pub fn scene(&self, which: Which, position: usize, time: Millis) -> SceneSnapshot {
        let (run, position) = self.shown(which, position, time);
        let recent = recent_events(run, position);
        self.view(which, position, &recent).scene(run, &run.state_at(position), None)
    }

    /// The scene of a run at a moment or on the way there, around the moment's record.
    #[must_use]
    pub fn moment_scene(
        &self,
        moment: &Moment,
        which: Which,
        position: usize,
        time: Millis,
    ) -> Option<SceneSnapshot> {
        let (own, (run, on_the_way)) = (moment.of(which)?, self.shown(which, position, time));
        let is_reached = position == moment.now.position && time <= moment.at;
        let position = if is_reached { own.position } else { on_the_way };
        self.scene_around(moment, which, self.view(which, position, &recent_events(run, position)))
    }

    /// The scene of a run at one of its own positions, around a moment's record.
    #[must_use]
    pub fn scene_around(
        &self,
        moment: &Moment,
        which: Which,
        view: View<'_>,
    ) -> Option<SceneSnapshot> {
        let (own, run) = (moment.of(which)?, self.run(which));
        let is_at_result = moment.kind == MomentKind::Result && view.position == own.position;
        let state = if is_at_result && which == Which::Before {
            self.result()?.state_before(run, &self.now)?
        } else {
            run.state_at(view.position)
        };
        let scene = view.scene(run, &state, own.subject.offset);
        Some(match &own.subject.record {
            Some(name) => scene.with_write(&state, name),
            None => scene,
        })
    }

    /// A scene with every row that the run has at its end, for the height of its picture.
    #[must_use]
    pub fn last_scene(&self, which: Which) -> SceneSnapshot {
        let run = self.run(which);
        let scene = SceneSnapshot::of(run.last(), &[]);
        // Room is kept for the clients in either cluster.
        scene
            .with_past(run.last(), self.focus(), &mut std::iter::empty(), EventId(0))
            .with_stop_conditions(stop_conditions(run, run.last()))
            .in_pair(run.last_clusters(), run.last_clusters().active_site())
    }

    fn view<'a>(&'a self, which: Which, position: usize, recent: &'a [&'a Event]) -> View<'a> {
        let moments = self.moments().into_iter().flat_map(|moments| moments.on_timeline());
        let earlier = moments.filter_map(|moment| moment.of(which)).map(|own| own.position);
        let captions = self.run(which).captions().map(|caption| caption.position);
        let since = earlier.chain(captions).filter(|earlier| *earlier < position).max();
        View { position, since: since.unwrap_or(0), recent, focus: self.focus() }
    }
}
