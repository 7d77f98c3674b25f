//! A goal for each chapter of the story, judged from the run.

use highwater_engine::event::{ElectedFrom, RemovedBy};
use highwater_engine::{Category, Cluster, Fact};
use highwater_messages::Lang;
use highwater_messages::playground::Text;
use highwater_protocol::produce::Acks;
use highwater_scenario::{Completion, Timeline};
use highwater_trials::grid;

use crate::milestones::is_shrink_for_lag;

/// Something to achieve in the playground.
#[derive(Debug)]
pub struct Challenge {
    /// The value of `?challenge=`, which is also the chapter's anchor.
    pub id: &'static str,
    /// The link that it starts from.
    pub start: &'static str,
    goal: Text,
    hint: Text,
    judge: fn(&Timeline, usize) -> bool,
}

/// All challenges, in the order of the chapters.
pub static ALL: [Challenge; 6] = [
    Challenge {
        id: "late",
        start: "playground",
        goal: Text::GoalLate,
        hint: Text::HintLate,
        judge: follower_fell_behind_and_returned,
    },
    Challenge {
        id: "vanish",
        start: "playground",
        goal: Text::GoalVanish,
        hint: Text::HintVanish,
        judge: lost_with_acks_all,
    },
    Challenge {
        id: "epoch",
        start: "playground",
        goal: Text::GoalEpoch,
        hint: Text::HintEpoch,
        judge: truncated,
    },
    Challenge {
        id: "last",
        start: "playground",
        goal: Text::GoalLast,
        hint: Text::HintLast,
        judge: elected_from_elr,
    },
    Challenge {
        id: "today",
        start: "playground",
        goal: Text::GoalToday,
        hint: Text::HintToday,
        judge: lost_with_recommended_settings,
    },
    Challenge {
        id: "settings",
        start: "playground?min=3",
        goal: Text::GoalSettings,
        hint: Text::HintSettings,
        judge: restarted_without_outage,
    },
];

impl Challenge {
    /// The challenge with this ID.
    #[must_use]
    pub fn by_id(id: &str) -> Option<&'static Challenge> {
        ALL.iter().find(|challenge| challenge.id == id)
    }

    /// The challenge after it.
    #[must_use]
    pub fn next(&self) -> Option<&'static Challenge> {
        ALL.iter().skip_while(|it| it.id != self.id).nth(1)
    }

    /// The goal, as one sentence.
    #[must_use]
    pub fn title(&self, lang: Lang) -> &'static str {
        self.goal.text(lang)
    }

    /// A first step towards it.
    #[must_use]
    pub fn hint(&self, lang: Lang) -> &'static str {
        self.hint.text(lang)
    }

    /// Whether the goal is reached at a position.
    #[must_use]
    pub fn is_won(&self, run: &Timeline, position: usize) -> bool {
        (self.judge)(run, position)
    }

    /// Whether the user has reached it by hand. A failure from the list would solve most with one press.
    #[must_use]
    pub fn is_solved(&self, run: &Timeline, position: usize) -> bool {
        !run.has_script_after(run.position_at(0)) && self.is_won(run, position)
    }
}

fn facts(run: &Timeline, position: usize) -> impl Iterator<Item = &Fact> {
    run.events().take(run.state_at(position).event_count() as usize).map(|event| &event.fact)
}

/// The user has to repair it: a slow follower can return by itself.
fn follower_fell_behind_and_returned(run: &Timeline, position: usize) -> bool {
    let mut since_shrink = facts(run, position).skip_while(|fact| !is_shrink_for_lag(fact));
    is_fully_replicated(&run.state_at(position))
        && since_shrink.any(|fact| fact.category() == Category::Fault)
}

fn lost_with_acks_all(run: &Timeline, position: usize) -> bool {
    let state = run.state_at(position);
    state.lost_records().keys().any(|id| state.ledger().batch(*id).acks == Acks::All)
}

fn truncated(run: &Timeline, position: usize) -> bool {
    facts(run, position).any(|fact| matches!(fact, Fact::Removed { by: RemovedBy::Cut(_), .. }))
}

fn elected_from_elr(run: &Timeline, position: usize) -> bool {
    facts(run, position)
        .any(|fact| matches!(fact, Fact::LeaderElected { from: ElectedFrom::Elr, .. }))
}

fn lost_with_recommended_settings(run: &Timeline, position: usize) -> bool {
    let settings = grid::slider_position(run.model(), run.settings());
    run.last().kafka().has_elr()
        && settings.rf >= 3
        && settings.min_isr >= 2
        && !settings.unclean
        && lost_with_acks_all(run, position)
}

fn restarted_without_outage(run: &Timeline, position: usize) -> bool {
    let (state, score) = (run.state_at(position), run.score_at(position));
    let restarted = |id| facts(run, position).any(|fact| *fact == Fact::Started { broker: id });
    run.is_live()
        && run.acks() == Acks::All
        && score.completion == Completion::Complete
        && score.lost + score.rejected == 0
        && score.without_writes < 2_000
        && is_fully_replicated(&state)
        && state.brokers().iter().all(|broker| broker.is_up() && restarted(broker.id))
}

fn is_fully_replicated(state: &Cluster) -> bool {
    state
        .partitions()
        .filter_map(|id| state.registration(id))
        .all(|it| it.isr.len() == it.replicas.len())
}
