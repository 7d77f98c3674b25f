//! A script played once, and cut into scenes.

use std::rc::Rc;

use highwater_assessment::assessment::{Assessment, Details};
use highwater_assessment::changed::Change;
use highwater_assessment::{assumptions, narration, notices};
use highwater_diagram::diagram::Subject;
use highwater_diagram::focus::Replicas;
use highwater_diagram::model::Span;
use highwater_diagram::{Scene as View, View as Look, course};
use highwater_engine::event::{Event, Fact, HighWatermarkCause};
use highwater_engine::{Category, Cluster, EventId, PartitionId};
use highwater_messages::{Lang, Sentence, figure, moments};
use highwater_protocol::sorting::SharedSort;
use highwater_scenario::Settings;
use highwater_scenario::concept::Concept;
use highwater_scenario::model::Scenario;
use highwater_scenario::moment_edit::MomentEdit;
use highwater_scenario::{Fit, ScriptEnd, Text, Timeline};
use highwater_storyboard::moments::script::first_with_records;
use highwater_storyboard::moments::{Moment, Moments};
use highwater_storyboard::{Storyboard, Which};

use crate::beat::{Beat, Beats};
use crate::division::{self, Division, Scenes};
use crate::edits::Edits;

/// A script, played under some settings.
pub struct Take {
    pub(crate) storyboard: Rc<Storyboard>,
    /// The storyboard's run that this take shows.
    pub(crate) which: Which,
    scenes: Vec<Shot>,
    /// The offsets that the run is about.
    pub(crate) course: Span,
    pub(crate) subject: Subject,
    /// Whether each replica shows its own high watermark.
    pub(crate) has_replica_details: bool,
    pub(crate) edits: Edits,
}

/// One text and the way there.
#[derive(Clone, Debug)]
pub struct Shot {
    /// The position of the run at which it ends.
    pub position: usize,
    /// What is seen on the way there.
    pub beats: Vec<Beat>,
    /// Whether an acknowledged record was lost on the way, or another promise broken.
    pub is_loss: bool,
    pub(crate) said: ShotText,
}

/// Whose text it is.
#[derive(Clone, Debug)]
pub(crate) enum ShotText {
    /// The author's.
    Author(Rc<Text>),
    /// Nobody said anything yet: what there is.
    Opening,
    /// The engine's, of what happened.
    Event(EventId),
    /// The engine's, of the whole scene, where the author's is not known to hold.
    Step,
    /// What the reader's settings changed.
    Outcome(Rc<Change>),
    /// The sentence of the storyboard's moment with this index.
    Moment(usize),
    /// Writes succeed again.
    Recovery,
    /// The storyboard's result.
    Result,
    /// The caption of a `moment` statement, in place of another text.
    Edited(Rc<MomentEdit>, Box<ShotText>),
}

impl ShotText {
    /// The text that decides what the picture shows.
    pub(crate) fn unedited(&self) -> &ShotText {
        match self {
            ShotText::Edited(_, text) => text,
            text => text,
        }
    }

    pub(crate) fn moment<'a>(&self, moments: &'a Moments) -> Option<&'a Moment> {
        match self.unedited() {
            ShotText::Moment(index) => moments.list.get(*index),
            ShotText::Result => moments.list.last(),
            _ => None,
        }
    }
}

impl Take {
    /// Plays a script; `None` for a scenario that was put together by hand and does not fit.
    pub(crate) fn play(
        scenario: &Rc<Scenario>,
        settings: Settings,
        division: Division,
    ) -> Option<Take> {
        let run = Timeline::run(Rc::clone(scenario), settings).ok()?.for_display();
        let storyboard = if division.uses_moments(&run) {
            Storyboard::new(run, None)
        } else {
            Storyboard::unjudged(run)
        };
        Some(Take::of(Rc::new(storyboard), Which::Now, division))
    }

    pub(crate) fn of(storyboard: Rc<Storyboard>, which: Which, division: Division) -> Take {
        let timeline = storyboard.run(which);
        let mut ends = course(timeline.last().config(), timeline.events());
        // Preloaded logs end somewhere too, even if nothing is ever appended to them.
        let start = View::tail(&timeline.state_at(0), &[]);
        ends.extend(
            start
                .brokers
                .iter()
                .flat_map(|broker| &broker.lanes)
                .flat_map(|lane| [lane.hw, lane.leo]),
        );
        ends.sort_shared();
        let to = ends.last().copied().unwrap_or(0);
        let from = ends.first().copied().unwrap_or(to).saturating_sub(1);
        let moments = division.uses_moments(timeline).then(|| storyboard.moments()).flatten();
        let mut take = Take {
            storyboard: Rc::clone(&storyboard),
            which,
            scenes: Vec::new(),
            course: Span { from, to: to.max(from + 1) },
            subject: Subject::default(),
            has_replica_details: false,
            edits: Edits::default(),
        };
        match moments {
            Some(moments) if timeline.model().shows_result() => take.set_scenes(
                division::with_recoveries(division::by_moments(timeline, moments), &storyboard),
            ),
            Some(moments) => take.set_scenes(division::by_moments(timeline, moments)),
            None => take.divide_by_captions(),
        }
        take.apply_edits();
        take
    }

    /// Divides the run into other scenes, given the position at which each ends.
    pub(crate) fn set_scenes(&mut self, scenes: Scenes) {
        self.scenes.clear();
        for (position, said) in scenes {
            self.add(position, said);
        }
    }

    /// Shows each replica's own high watermark, and animates the responses that move it.
    pub(crate) fn show_replica_details(&mut self) {
        self.has_replica_details = true;
        self.set_scenes(self.division());
    }

    /// Opens the one row of each partition into its replicas, or closes it again.
    pub(crate) fn toggle_replicas(&mut self) {
        self.subject.focus.replicas = self.subject.focus.replicas.toggled();
        self.set_scenes(self.division());
    }

    pub(crate) fn division(&self) -> Scenes {
        self.scenes.iter().map(|shot| (shot.position, shot.said.clone())).collect()
    }

    /// The storyboard's moment that a scene shows.
    pub(crate) fn moment(&self, scene: usize) -> Option<&Moment> {
        let text = self.scenes.get(scene)?.said.unedited();
        // The moments are computed only for a scene that needs them.
        let is_moment = matches!(text, ShotText::Moment(_) | ShotText::Result);
        text.moment(is_moment.then(|| self.storyboard.moments())??)
    }

    pub(crate) fn result_scene(&self) -> Option<usize> {
        self.scenes.iter().position(|shot| matches!(shot.said, ShotText::Result))
    }

    /// The run.
    #[must_use]
    pub fn timeline(&self) -> &Timeline {
        self.storyboard.run(self.which)
    }

    /// Its scenes, in order; there is always one.
    #[must_use]
    pub fn scenes(&self) -> &[Shot] {
        &self.scenes
    }

    /// The scene on which a figure opens: its author's choice, or else the first whose picture has records.
    #[must_use]
    pub fn opening_scene(&self) -> usize {
        if let Some(scene) = self.edits.opening {
            return scene;
        }
        let scene = first_with_records(self.timeline(), self.scenes.iter().map(|it| it.position));
        // A figure must not open on its outcome.
        if scene + 1 == self.scenes.len() || self.scenes[scene].is_loss { 0 } else { scene }
    }

    /// Whether the first partition's leader epoch rises more often than a leader is elected.
    #[must_use]
    pub fn has_extra_epochs(&self) -> bool {
        let (run, partition) = (self.timeline(), PartitionId(0));
        let epoch = |state: &Cluster| state.acting_leader(partition)?.leader_epoch;
        let facts = run.events().map(|event| &event.fact);
        let elections = facts.filter(|fact| {
            matches!(fact, Fact::LeaderElected { .. }) && fact.partition() == Some(partition)
        });
        let epochs = epoch(&run.state_at(0)).zip(epoch(run.last()));
        epochs.is_some_and(|(first, last)| first.0 as usize + elections.count() < last.0 as usize)
    }

    /// Whether the script came to its end.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        *self.timeline().script_end() == ScriptEnd::Finished
    }

    /// Ends a run under changed settings with what they changed, against these settings, unless it ends with its result.
    pub(crate) fn compare_with(&mut self, settings: Settings) {
        if self.timeline().fit() == Fit::Changed
            && self.result_scene().is_none()
            && let Ok(own) = Timeline::run_to_end(Rc::clone(self.timeline().model()), settings)
        {
            let change = Rc::new(Change::new(&own, self.timeline()));
            self.add(self.timeline().len(), ShotText::Outcome(change));
        }
    }

    /// What a reader is warned of in a scene: an error of the text in all of them, else what went differently in it.
    /// The last scene adds what the run assumes.
    #[must_use]
    pub fn warning(&self, scene: usize, lang: Lang) -> Option<String> {
        let last = self.scenes.len().saturating_sub(1);
        let scene_of =
            |position| self.scenes.partition_point(|shot| shot.position < position).min(last);
        let is_changed = self.timeline().fit() == Fit::Changed;
        let minimum =
            notices::min_above_rf(self.timeline(), lang).filter(|_| is_changed && scene == 0);
        let deviations = notices::deviations(self.timeline(), lang).into_iter();
        let here = deviations
            .filter(|(position, _)| scene_of((*position).max(1)) == scene)
            .map(|(_, text)| text);
        let notices = notices::errors(self.timeline(), lang).into_iter().chain(minimum).chain(here);
        let assumed = (scene == last).then(|| assumptions::below_caption(self.timeline(), lang));
        notices.take(1).chain(assumed.flatten()).reduce(|notice, more| format!("{notice} {more}"))
    }

    pub(crate) fn has_engine_captions(&self) -> bool {
        self.scenes.iter().any(|shot| {
            matches!(
                shot.said.unedited(),
                ShotText::Event(_) | ShotText::Step | ShotText::Moment(_)
            )
        })
    }

    fn divide_by_captions(&mut self) {
        self.set_scenes(division::by_captions(self.timeline()));
        let (from, end) =
            (self.scenes.last().map_or(0, |scene| scene.position), self.timeline().len());
        // What the script does after its last caption is shown too.
        if let Some(event) = division::last_landmark(self.timeline(), from)
            && !self.beats(from, end).is_empty()
        {
            self.add(end, ShotText::Event(event));
        }
        // Steady traffic has no event of its own, and would leave only the empty logs of the start.
        let is_untold = matches!(self.scenes[..], [Shot { said: ShotText::Opening, .. }]);
        if is_untold && self.timeline().last().traffic().records > 0 {
            self.add(self.timeline().len(), ShotText::Step);
        }
    }

    fn beats(&self, from: usize, to: usize) -> Beats {
        let mut beats = Beats::new();
        let hides_hw = self.timeline().model().hidden().contains(&Concept::HighWatermark);
        let is_collapsed = self.subject.focus.replicas == Replicas::Collapsed;
        for position in from + 1..=to {
            let events = self.timeline().events_at(position).iter();
            let shown = events.filter(|event| match event.fact {
                _ if is_collapsed && event.fact.category() == Category::Replication => false,
                _ if hides_hw => event.fact.category() != Category::HighWatermark,
                Fact::HighWatermarkMoved {
                    cause: HighWatermarkCause::FollowerResponse { .. },
                    ..
                } => self.has_replica_details && !is_collapsed,
                _ => true,
            });
            beats.step(position, &Vec::from_iter(shown), || self.timeline().state_at(position));
        }
        beats
    }

    fn add(&mut self, position: usize, said: ShotText) {
        let from = self.scenes.last().map_or(0, |scene| scene.position);
        let events = (from + 1..=position).flat_map(|at| self.timeline().events_at(at));
        let lost_at = |at| Assessment::at(self.timeline(), at).outcome.lost;
        let is_loss = lost_at(from) < lost_at(position)
            || events.into_iter().any(
                |event| matches!(&event.fact, Fact::Broken(verdict) if verdict.breaks_a_promise()),
            );
        let beats = self.beats(from, position).end_at(position);
        self.scenes.push(Shot { position, beats, is_loss, said });
    }

    /// No verdict reports a loss while the partition has no leader, so the scene in which it happens names it.
    fn with_unreported_loss(&self, scene: usize, sentence: String, lang: Lang) -> String {
        let Shot { position, is_loss, .. } = self.scenes[scene];
        if !is_loss || !self.timeline().state_at(position).verdicts().is_empty() {
            return sentence;
        }
        let records =
            Assessment::at(self.timeline(), position).records_line(Details::default(), lang);
        format!("{sentence} {}", records.sentence())
    }

    /// What is said in a scene.
    #[must_use]
    pub fn text(&self, scene: usize, lang: Lang) -> String {
        match self.scenes.get(scene).map(|scene| &scene.said) {
            Some(ShotText::Author(text)) => narration::authored(self.timeline(), text, lang),
            Some(ShotText::Edited(edit, _)) => edit
                .caption()
                .map(|text| narration::authored(self.timeline(), text, lang))
                .unwrap_or_default(),
            Some(ShotText::Event(id)) => {
                self.with_unreported_loss(scene, self.tell(*id, lang).what, lang)
            }
            Some(ShotText::Step) => {
                let from = scene.checked_sub(1).map_or(0, |before| self.scenes[before].position);
                narration::between(self.timeline(), from, self.scenes[scene].position, lang)
            }
            Some(ShotText::Outcome(change)) => change.headline(lang),
            Some(ShotText::Moment(_)) => self.with_unreported_loss(
                scene,
                self.moment_sentence(scene, lang).unwrap_or_default(),
                lang,
            ),
            Some(ShotText::Recovery) => moments::writes_resume(lang),
            Some(ShotText::Result) => self.result_paragraphs(lang).join(" "),
            Some(ShotText::Opening) => {
                let state = self.timeline().state_at(0);
                let topic = state.config().topics.first();
                let replicas =
                    topic.and_then(|topic| topic.assignments.first()).map_or(0, Vec::len);
                let min_isr = topic.map_or(1, |topic| topic.min_insync_replicas);
                let brokers = state.brokers().len() as u32;
                figure::opening(lang, brokers, replicas as u32, min_isr.into())
            }
            None => String::new(),
        }
    }

    fn moment_sentence(&self, scene: usize, lang: Lang) -> Option<String> {
        Some(self.moment(scene)?.of(self.which)?.sentence(self.timeline(), lang))
    }

    /// The lines of the result as sentences, followed by the cause of a single run.
    pub(crate) fn result_paragraphs(&self, lang: Lang) -> Vec<String> {
        let Some(result) = self.storyboard.result() else { return Vec::new() };
        let has_cause = result.before().is_none() && result.cause.question().is_some();
        let cause = self.storyboard.cause_sentence(lang).filter(|_| has_cause);
        result.lines(lang).iter().map(|line| line.sentence()).chain(cause).collect()
    }

    /// An event in the engine's words. Not for those who have but a part of them.
    pub(crate) fn tell(&self, id: EventId, lang: Lang) -> Sentence {
        let event = self.timeline().event(id);
        event.map(|event| narration::sentence(self.timeline(), event, lang)).unwrap_or_default()
    }

    /// What there is to see at a beat of a scene; what came or went since the one before is fresh.
    #[must_use]
    pub fn view(&self, scene: usize, beat: usize) -> View {
        let (before, position) = self.positions(scene, beat);
        let fresh: Vec<&Event> =
            (before + 1..=position).flat_map(|at| self.timeline().events_at(at)).collect();
        // What was cut stands behind the end of every log, and is to be seen all the same.
        let reach = [self.course.to];
        let look = Look { recent: &fresh, course: &reach, pan: None };
        View::of(&self.timeline().state_at(position), look)
    }

    /// From where to where a beat goes.
    pub(crate) fn positions(&self, scene: usize, beat: usize) -> (usize, usize) {
        let end_of = |scene: usize| self.scenes.get(scene).map_or(0, |scene| scene.position);
        let begins = scene.checked_sub(1).map_or(0, end_of);
        let beats = self.scenes.get(scene).map_or(&[][..], |scene| &scene.beats);
        let position = beats.get(beat).map_or_else(|| end_of(scene), |beat| beat.position);
        let before = beat.checked_sub(1).and_then(|before| beats.get(before));
        (before.map_or(begins, |beat| beat.position), position)
    }
}
