//! What a reader has to know besides a result and its cause.

use highwater_assessment::{assumptions, clients, exhaustion, notices, remarks};
use highwater_messages::{Lang, decisions};
use highwater_scenario::RunOutcome;

use crate::Storyboard;
use crate::cause::{DecisionKind, GroupDecision};

/// A kind of remark on the present run. Each output chooses the kinds that it has room for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Remark {
    /// The order of starts that avoids a race for the cluster metadata.
    SafeOrder,
    /// What has slowed down the producers, or else the follower that lacks lost records.
    Slowdown,
    /// Why a follower never catches up.
    EndlessCopy,
    /// The limit of the model that has ended the run.
    Limit,
    /// A changed minimum does not apply to the offsets topic.
    OffsetsTopic,
    /// What the release, the client and the disks have done.
    Settings,
    /// Why MirrorMaker never catches up.
    SlowMirror,
    Assumptions,
    /// The clients and their `acks`.
    Clients,
}

impl Remark {
    pub const ALL: [Remark; 9] = [
        Remark::SafeOrder,
        Remark::Slowdown,
        Remark::EndlessCopy,
        Remark::Limit,
        Remark::OffsetsTopic,
        Remark::Settings,
        Remark::SlowMirror,
        Remark::Assumptions,
        Remark::Clients,
    ];
}

impl Storyboard {
    /// The remarks of some kinds, given the outcome of the present run.
    #[must_use]
    pub fn remarks(&self, kinds: &[Remark], outcome: &RunOutcome, lang: Lang) -> Vec<String> {
        let (run, mut texts) = (self.now(), Vec::new());
        for kind in kinds {
            match kind {
                Remark::SafeOrder => texts.extend(notices::metadata_race(run, lang)),
                Remark::Slowdown => texts.extend(
                    notices::slowdown_cause(run, lang)
                        .or_else(|| remarks::lag_before_loss(run, lang)),
                ),
                Remark::EndlessCopy => texts.extend(remarks::endless_copy(run, lang)),
                Remark::Limit => texts.extend(exhaustion::explain(run, lang)),
                Remark::OffsetsTopic if self.misses_offsets_topic() => {
                    texts.push(decisions::offsets_topic_unchanged(lang));
                }
                Remark::OffsetsTopic => {}
                Remark::Settings => texts.extend(remarks::of_settings(run, outcome, lang)),
                Remark::SlowMirror => texts.extend(remarks::slow_mirror(run, lang)),
                Remark::Clients => texts.extend(clients::paragraph(run, lang)),
                Remark::Assumptions => {
                    texts.extend(match self.result().and_then(|result| result.comparison()) {
                        Some(comparison) => assumptions::below_comparison(run, comparison, lang),
                        None => assumptions::paragraph(run, lang),
                    });
                }
            }
        }
        texts
    }

    /// Whether the user has changed the minimum, and the offsets topic's own minimum holds up a group.
    fn misses_offsets_topic(&self) -> bool {
        let mut decisions = self.result().into_iter().flat_map(|result| result.cause.decisions());
        self.now().settings().min_insync_replicas().is_some()
            && decisions.any(|decision| {
                matches!(decision.kind, DecisionKind::Group(GroupDecision::OffsetsBelowMinimum(_)))
            })
    }
}
