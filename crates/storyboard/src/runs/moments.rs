//! The moments of the runs: their sentences, their scenes and the sequence diagrams of their record.

use highwater_engine::Event;
use highwater_engine::mirror::Site;
use highwater_phrase::Lang;
use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;
use highwater_scene::SceneSnapshot;
use highwater_scene::sequence::Sequence;

use super::{Storyboard, Which, recent_events, scene};
use crate::cause::sequence;
use crate::cause::{Question, failover, group, metadata};
use crate::moments::{Moment, MomentKind, Moments};
use crate::write::Write;

impl Storyboard {
    /// The moments that lead to the result.
    #[must_use]
    pub fn moments(&self) -> Option<&Moments> {
        let result = self.result()?;
        Some(self.moments.get_or_init(|| {
            Moments::new(self.drawn_before(), &self.now, result, self.introduction)
        }))
    }

    fn drawn_before(&self) -> Option<&Timeline> {
        self.result()?.before().and(self.before())
    }

    /// What a moment says about the runs before and now.
    #[must_use]
    pub fn sentences(&self, moment: &Moment, lang: Lang) -> [String; 2] {
        moment.sentences(self.before(), &self.now, lang)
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
        self.scene_around(moment, which, position, &recent_events(run, position))
    }

    /// The scene of a run at one of its own positions, around a moment's record.
    #[must_use]
    pub fn scene_around(
        &self,
        moment: &Moment,
        which: Which,
        position: usize,
        recent: &[&Event],
    ) -> Option<SceneSnapshot> {
        let (own, run) = (moment.of(which)?, self.run(which));
        let is_at_result = moment.kind == MomentKind::Result && position == own.position;
        let state = if is_at_result && which == Which::Before {
            self.result()?.state_before(run, &self.now)?
        } else {
            run.state_at(position)
        };
        let scene = scene(run, position, &state, recent, own.offset);
        Some(match &own.record {
            Some(name) => scene.with_write(&state, name),
            None => scene,
        })
    }

    /// The messages that show a run's part of the cause. There are none unless the moments follow a record.
    #[must_use]
    pub fn sequence(&self, which: Which, lang: Lang) -> Option<Sequence> {
        let (result, moments) = (self.result()?, self.moments()?);
        let run = if which == Which::Before { self.drawn_before()? } else { &self.now };
        let decision = result.cause.decision(which);
        let question = decision.map(|decision| decision.kind.question());
        if let Some(decision) = decision.filter(|decision| decision.group.is_some()) {
            return group::sequence(run, decision, lang);
        }
        if question == Some(Question::Mirror) {
            return failover::sequence(run, decision?, lang);
        }
        let run = &*run.showing(if question == Some(Question::Transaction) {
            Site::Source
        } else {
            run.shown()
        });
        if question == Some(Question::Quorum) && !run.last().voters().is_empty() {
            return Some(metadata::sequence(run, lang));
        }
        let own = decision.and_then(|decision| decision.record.as_ref());
        let write = Write::named(run, own.unwrap_or(moments.record.as_ref()?))?;
        Some(sequence(&write, question, run.time_at(result.side(which)?.position), lang))
    }
}
