//! The moments of the runs: their sentences, and the sequence diagrams of their record.

use highwater_diagram::sequence::Sequence;
use highwater_engine::mirror::Site;
use highwater_messages::Lang;
use highwater_scenario::Timeline;

use super::{Storyboard, Which};
use crate::cause::sequence;
use crate::cause::{Question, failover, group, metadata};
use crate::moments::{Moment, Moments};
use crate::write::Write;

impl Storyboard {
    /// The moments that lead to the result.
    #[must_use]
    pub fn moments(&self) -> Option<&Moments> {
        let result = self.result()?;
        Some(self.moments.get_or_init(|| Moments::new(self.drawn_before(), &self.now, result)))
    }

    pub(super) fn drawn_before(&self) -> Option<&Timeline> {
        self.result()?.before().and(self.before())
    }

    /// What a moment says about the runs before and now.
    #[must_use]
    pub fn sentences(&self, moment: &Moment, lang: Lang) -> [String; 2] {
        moment.sentences(self.before(), &self.now, lang)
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
        let write = Write::named(run, own.or(moments.records[which as usize].as_ref())?)?;
        Some(sequence(&write, question, run.time_at(result.side(which)?.position), lang))
    }
}
