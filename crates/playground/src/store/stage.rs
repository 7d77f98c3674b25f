//! How the picture is drawn, and how much room it needs.

use highwater_assessment::assessment::ResultLine;
use highwater_diagram::diagram::{Diagram, PictureSize, Subject, has_room_for_logs};
use highwater_diagram::focus::{Focus, Replicas};
use highwater_diagram::stage::{OFFSET_SLIDER, Stage};
use highwater_diagram::{SceneSnapshot, View};
use highwater_engine::PartitionId;
use highwater_scenario::outcome::user_partitions;
use highwater_scenario::{Settings, Timeline};
use highwater_storyboard::moments::MomentKind;
use highwater_storyboard::result::{RunResult, write_state};
use highwater_storyboard::runs::{self, recent_events};
use highwater_storyboard::same_partition;

use super::{Store, Which};
use crate::intent::Partitions;

/// A narrower picture is assumed to be on a phone.
const TOUCH_WIDTH: i32 = 520;
/// A detailed picture that is higher scrolls within its frame.
const DETAILED_HEIGHT_MAX: i32 = 460;

/// With more partitions side by side, a log would show only a record or two.
const PARTITIONS_TOGETHER: usize = 3;

/// The scenes of the runs that are drawn. Each picture needs both, to show the same offsets.
pub struct Scenes {
    pub before: Option<SceneSnapshot>,
    pub now: SceneSnapshot,
}

impl Store {
    /// The room for the pictures.
    #[must_use]
    pub fn stage(&self) -> Stage {
        let size = PictureSize { width: self.size.0, height: self.size.1 };
        // The captions of a script name offsets and epochs.
        let is_script = !self.runs.now.is_live() && !self.is_finding();
        Stage {
            size,
            has_two: self.before_run().is_some(),
            has_details: !self.is_calm() || is_script,
        }
    }

    /// Whether the page leaves out what is under Details.
    #[must_use]
    pub fn is_calm(&self) -> bool {
        !(self.options.details || self.options.detailed || self.options.embed)
    }

    /// Whether the page shows the release, the menus and the tools.
    #[must_use]
    pub fn has_tools(&self) -> bool {
        self.has_tools || self.has_drawer()
    }

    /// Whether the tables and panels are open.
    #[must_use]
    pub fn has_drawer(&self) -> bool {
        !self.is_calm() || self.is_table_open || self.panel.is_some()
    }

    /// Whether the pictures are fitted to one screen with their caption or result.
    #[must_use]
    pub fn is_fitted(&self) -> bool {
        let is_small_run = (self.runs.now.is_live() || self.choices.is_finding)
            && (self.runs.now.last().partitions().count() == 1
                || self.runs.now.pair().is_some()
                || self.has_placement());
        self.before_run().is_some() || self.is_calm() && (self.result().is_some() || is_small_run)
    }

    /// Whether the picture is as narrow as on a phone.
    #[must_use]
    pub fn is_narrow(&self) -> bool {
        self.size.0 < TOUCH_WIDTH
    }

    /// Whether the partitions are listed above the picture, where one of them can be opened.
    #[must_use]
    pub fn has_placement(&self) -> bool {
        let has_several = user_partitions(self.runs.now.last()).nth(1).is_some();
        let can_open = self.runs.now.is_live() || self.needs_map();
        has_several && can_open && !self.options.detailed && !self.options.embed
    }

    /// Whether all partitions together are drawn as a map.
    fn needs_map(&self) -> bool {
        let run = &self.runs.now;
        !has_room_for_logs(
            user_partitions(run.last()).count(),
            self.stage().picture_width(),
            run.last().has_traffic(),
        )
    }

    /// Whether the moment needs the logs of its partition. The map shows a fault and what follows from it.
    fn needs_logs(&self) -> bool {
        self.moment().is_some_and(|moment| {
            moment.before.iter().chain([&moment.now]).any(|own| own.subject.record.is_some())
                || moment.kind == MomentKind::Step
                || moment.kind == MomentKind::Result
                    && self.result().is_some_and(|it| it.cause.is_about_group())
        })
    }

    /// The partition that is drawn alone: the user's choice, or the one that the result is about, or the
    /// first, at which the failures are aimed. Otherwise all are drawn, as a map or side by side.
    #[must_use]
    pub fn opened_partition(&self) -> Option<PartitionId> {
        let id = match (self.opened, self.result()) {
            _ if !self.has_placement() => return None,
            (Some(Partitions::All), _) => return None,
            (Some(Partitions::One(id)), _) => Some(id),
            (None, _) if self.needs_map() && !self.needs_logs() => return None,
            (None, Some(result)) => Some(result.now.subject.partition),
            (None, None) => {
                let most = if self.is_narrow() && self.is_calm() { 1 } else { PARTITIONS_TOGETHER };
                user_partitions(self.runs.now.last()).nth(most)?;
                None
            }
        };
        let exists =
            |id: &PartitionId| self.runs.now.state_at(self.position).registration(*id).is_some();
        Some(id.filter(exists).unwrap_or(PartitionId(0)))
    }

    /// The same for either run. The run before can have other partitions.
    fn opened_in(&self, which: Which) -> Option<PartitionId> {
        let opened = self.opened_partition();
        let before = self.before_run().zip(self.result()).filter(|_| which == Which::Before);
        let Some((run, result)) = before else { return opened };
        let own = result.before()?.subject.partition;
        match opened {
            Some(id) if id == result.now.subject.partition => Some(own),
            Some(id) => Some(same_partition(&self.runs.now, id, run)),
            None if self.has_placement() || !run.is_live() => None,
            None => user_partitions(run.last()).nth(1).map(|_| own),
        }
    }

    /// The part of a run's scene that is drawn.
    fn part_of(
        &self,
        which: Which,
        scene: SceneSnapshot,
        opened: Option<PartitionId>,
    ) -> SceneSnapshot {
        let named = || self.moments().map(|it| it.named_brokers(which)).unwrap_or_default();
        match opened {
            Some(id) if self.shows_groups() => scene.of_partition_and(id.0, named()),
            Some(id) => scene.of_partition_and(id.0, named()).without_groups(),
            None if self.has_placement() && self.needs_map() && !self.shows_groups() => {
                scene.without_groups()
            }
            // Its script cuts them only to hold fetches back.
            None if self.is_finding() => scene.without_broker_cuts(),
            // Two pictures of a pair leave a phone no room for brokers without a replica.
            None if self.stage().is_stacked()
                && self.runs.now.pair().is_some()
                && let [only] = &scene.partitions[..] =>
            {
                let id = only.id;
                scene.of_partition(id)
            }
            None => scene,
        }
    }

    /// Where a result leaves little room, consumers are drawn only if they can be its subject.
    fn shows_groups(&self) -> bool {
        let group = |settings: &Settings| settings.filter(|setting, _| setting.is_of_group());
        match self.before_setup() {
            _ if self.runs.now.pair().is_some_and(|it| it.has_failed_over()) => true,
            _ if self.result().is_some_and(|result| result.cause.is_about_group()) => true,
            _ if self.moments().is_some_and(|it| it.name_consumer(&self.runs.now)) => true,
            Some(before) => {
                let consumers =
                    |which| self.runs.run(which).model().group().map(|group| group.consumers);
                group(&before.settings) != group(&self.choices.settings)
                    || consumers(Which::Before) != consumers(Which::Now)
            }
            None if self.derived.failure.is_none() => true,
            None => !(self.is_fitted() && self.is_narrow() && self.result().is_some()),
        }
    }

    /// A run, and the position at which it is shown.
    #[must_use]
    pub fn shown(&self, which: Which) -> (&Timeline, usize) {
        let (run, position) = self.runs.shown(which, self.position, self.clock.now());
        let held = self.result().filter(|_| self.is_held()).and_then(|result| result.side(which));
        (run, held.map_or(position, |side| side.position))
    }

    #[must_use]
    pub fn scenes(&self) -> Scenes {
        Scenes {
            before: self.before_run().map(|_| self.scene(Which::Before)),
            now: self.scene(Which::Now),
        }
    }

    /// The diagram of a run at a height, which marks what the moment's sentence names.
    #[must_use]
    pub fn run_diagram<'a>(&'a self, scenes: &'a Scenes, which: Which, height: i32) -> Diagram<'a> {
        let (own, other) = match (which, &scenes.before) {
            (Which::Before, Some(before)) => (before, Some(&scenes.now)),
            (_, before) => (&scenes.now, before.as_ref()),
        };
        let diagram = self.diagram_of(which, own, height).aligned_with(other);
        match self.moment().and_then(|moment| moment.of(which)) {
            Some(moment) => moment.mark_in(diagram),
            None => diagram,
        }
    }

    /// What the picture of a run shows.
    #[must_use]
    pub fn scene(&self, which: Which) -> SceneSnapshot {
        if self.options.detailed {
            let (run, position) = self.shown(which);
            let view = View {
                recent: &recent_events(run, position),
                course: &self.derived.course,
                pan: self.pan,
            };
            let (state, focus) = (run.state_at(position), Focus::default());
            let past = runs::View { position, since: position, recent: &[], focus: &focus };
            return past.complete(SceneSnapshot::detailed(&state, view), run, &state);
        }
        let held = self.moment().and_then(|moment| {
            self.runs.moment_scene(moment, which, self.position, self.clock.now())
        });
        let scene = held.unwrap_or_else(|| self.runs.scene(which, self.position, self.clock.now()));
        self.part_of(which, scene, self.opened_in(which))
    }

    /// What stands above the picture of a run, beside its settings.
    #[must_use]
    pub fn heading(&self, which: Which) -> Vec<ResultLine> {
        // A loss in one partition must not stand above the intact log of another.
        let is_drawn = |result: &&RunResult| {
            self.opened_partition().is_none_or(|opened| opened == result.now.subject.partition)
        };
        let shown = [Which::Before, Which::Now].map(|which| self.shown(which));
        let (run, position) = shown[which as usize];
        match self.result().filter(|_| self.is_held()).filter(is_drawn) {
            Some(result) => std::mem::take(&mut result.headings(shown, self.lang)[which as usize]),
            // At an election, the producer's backoff alone decides which run resumes first.
            None if self.moment().is_some_and(|moment| moment.kind == MomentKind::Election) => {
                Vec::new()
            }
            None => Vec::from_iter(write_state(run, position, self.lang)),
        }
    }

    /// The height of its picture.
    #[must_use]
    pub fn picture_height(&self, which: Which) -> i32 {
        if self.stage().is_stacked() {
            // The page is as high as these pictures, so it has no spare room to share.
            self.least_heights[which as usize]
        } else if self.is_fitted() {
            self.stage().heights(self.least_heights)[which as usize]
        } else if self.has_placement() {
            self.size.1.max(self.least_height())
        } else {
            self.size.1
        }
    }

    /// The height that the pictures need to show everything.
    #[must_use]
    pub fn least_height(&self) -> i32 {
        self.stage().least_height(self.least_heights)
    }

    /// The diagram of a scene of this run, at a height.
    #[must_use]
    pub fn diagram<'a>(&self, scene: &'a SceneSnapshot, height: i32) -> Diagram<'a> {
        self.diagram_of(Which::Now, scene, height)
    }

    fn subject(&self, which: Which) -> Subject {
        let before = self.derived.subject_before.as_ref().filter(|_| which == Which::Before);
        let mut subject = before.unwrap_or(&self.derived.subject).clone();
        if self.options.detailed {
            subject.focus = Focus::default();
        } else if self.options.details && !self.options.embed {
            subject.focus.replicas = Replicas::Each;
        } else if self.has_opened_replicas {
            subject.focus.replicas = subject.focus.replicas.toggled();
        }
        // The simple view names the controller if its choice is the point. Its link and its timeouts add it too.
        let has_controller =
            if self.is_calm() { subject.focus.elections } else { !self.options.embed };
        subject.controller |= has_controller && !self.stage().is_stacked();
        subject
    }

    fn diagram_of<'a>(&self, which: Which, scene: &'a SceneSnapshot, height: i32) -> Diagram<'a> {
        let diagram = self.diagram_with(&self.subject(which), scene, height);
        match (self.is_calm(), self.has_tools()) {
            (false, _) => diagram,
            (true, true) => diagram.without_wires(),
            (true, false) => diagram.without_wires().without_menus(),
        }
    }

    fn diagram_with<'a>(
        &self,
        subject: &Subject,
        scene: &'a SceneSnapshot,
        height: i32,
    ) -> Diagram<'a> {
        if self.is_fitted() {
            let diagram = self.stage().diagram(scene, subject, height, self.lang);
            // The simple view shows each replica's high watermark only where a truncation or a fetch depends on it.
            let has_details =
                !self.is_calm() || self.runs.now.is_live() || subject.focus.requests.of_followers();
            return diagram.with_replica_details(has_details);
        }
        let size = PictureSize { width: self.size.0, height };
        let diagram = Diagram::of(scene, subject, size, self.lang)
            .interactive()
            .with_replica_details(self.options.details && !self.options.embed);
        if self.options.detailed {
            diagram.detailed()
        } else if self.is_narrow() && !self.options.embed {
            diagram.for_touch().with_map()
        } else {
            diagram.with_map()
        }
    }

    pub(super) fn update_least_height(&mut self) {
        let before = self.before_run().map_or(0, |_| self.least_height_of(Which::Before));
        self.least_heights = [before, self.least_height_of(Which::Now)];
    }

    fn least_height_of(&self, which: Which) -> i32 {
        if self.options.detailed {
            let (run, clusters) = (self.runs.run(which), self.runs.run(which).last_clusters());
            // Room is kept for the clients in either cluster.
            let scene = SceneSnapshot::detailed(run.last(), View::default())
                .in_pair(clusters, clusters.active_site());
            let diagram = self.diagram(&scene, 0);
            let slider = if diagram.draw().has_folds() { OFFSET_SLIDER } else { 0 };
            return (diagram.preferred_height() + slider).min(DETAILED_HEIGHT_MAX);
        }
        let subject = self.subject(which);
        let height = |scene: SceneSnapshot, opened| {
            let scene = self.part_of(which, scene, opened);
            let diagram = self.diagram_with(&subject, &scene, 0);
            // Without a result, the user is about to press the brokers' buttons.
            if self.result().is_none() {
                diagram.height_for_buttons()
            } else {
                diagram.least_height()
            }
        };
        let scene = self.runs.last_scene(which);
        // The moments go from the map to one partition's logs and back, in one frame.
        match self
            .result()
            .and_then(|result| result.side(which))
            .filter(|_| self.opened.is_none() && self.has_placement() && self.needs_map())
        {
            Some(side) => {
                height(scene.clone(), None).max(height(scene, Some(side.subject.partition)))
            }
            None => height(scene, self.opened_in(which)),
        }
    }
}
