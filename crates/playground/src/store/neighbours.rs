//! Plays the slider positions next to the present one ahead of time, so that a step to one of them replays nothing.

use std::task::Poll;

use highwater_scenario::PendingRun;
use highwater_scenario::settings::Setting;
use highwater_scenario::sweep::RF_MAX;
use highwater_storyboard::runs::Before;

use super::settings::with;
use super::visited::{Visit, Visits};
use super::{Choices, Store};
use crate::pair;
use crate::runs::Runs;

/// What a neighbouring position still lacks. Each part is done in calls of its own.
#[expect(clippy::large_enum_variant, reason = "a store has only one")]
pub(super) enum Preparation {
    Now(PendingRun, Choices),
    Before(PendingRun, Runs, Choices),
    Result(Runs, Choices),
    Moments(Visit),
}

impl Store {
    /// Whether the picture stands still, so that a pause of the page would not be seen.
    #[must_use]
    pub fn is_idle(&self) -> bool {
        !self.is_playing || self.clock.is_pausing()
    }

    /// Whether [`Store::prepare_neighbour`] has something to do.
    #[must_use]
    pub fn has_unprepared_neighbour(&self) -> bool {
        self.is_preparing_neighbour() || self.next_neighbour().is_some()
    }

    /// Whether it has begun with a position.
    #[must_use]
    pub fn is_preparing_neighbour(&self) -> bool {
        self.preparation.is_some()
    }

    /// Does a short part of playing a neighbouring position, which is then kept with the visited ones.
    pub fn prepare_neighbour(&mut self) {
        self.preparation = match self.preparation.take() {
            Some(preparation) => self.continue_preparation(*preparation),
            None => self.next_neighbour().map(|choices| {
                self.visits.note_attempt(choices.settings);
                Preparation::Now(PendingRun::new(&choices.setup()), choices)
            }),
        }
        .map(Box::new);
    }

    fn continue_preparation(&mut self, preparation: Preparation) -> Option<Preparation> {
        Some(match preparation {
            Preparation::Now(mut pending, choices) => {
                let Poll::Ready(run) = pending.advance() else {
                    return Some(Preparation::Now(pending, choices));
                };
                let runs = self.runs.with_present_run(run.ok()?);
                match choices
                    .before
                    .as_ref()
                    .and_then(|it| runs.missing_before(it, &choices.scenario))
                {
                    Some(setup) => Preparation::Before(PendingRun::new(&setup), runs, choices),
                    None => Preparation::Result(runs, choices),
                }
            }
            Preparation::Before(mut pending, mut runs, choices) => {
                let Poll::Ready(run) = pending.advance() else {
                    return Some(Preparation::Before(pending, runs, choices));
                };
                runs.supply_before(choices.before.clone()?, run.ok()?);
                Preparation::Result(runs, choices)
            }
            Preparation::Result(runs, choices) => Preparation::Moments(self.judged(choices, runs)),
            Preparation::Moments(visit) => {
                // The moments are computed on first use, which would be during the move.
                let _ = visit.runs.moments();
                self.visits.keep(visit);
                return None;
            }
        })
    }

    /// The choices that one step of a slider would lead to, unless their runs are kept or were tried.
    fn next_neighbour(&self) -> Option<Choices> {
        let run = &self.runs.now;
        // After an action, each move writes the history as a new scenario. A pair's sliders depend on its shown cluster.
        let is_repeatable =
            self.derived.is_script_only && run.pair().is_none() && !self.choices.is_finding;
        // The healthy cluster never stands still, and its runs are short.
        if !is_repeatable
            || self.is_healthy()
            || self.is_watching()
            || !Visits::can_keep_two(run.work())
        {
            return None;
        }
        let at = pair::slider_position(run);
        let mut sliders =
            [(Setting::ReplicationFactor, at.rf), (Setting::MinInsyncReplicas, at.min_isr)];
        if self.last_set == Some(Setting::MinInsyncReplicas) {
            sliders.reverse();
        }
        let most = RF_MAX.max(run.last().brokers().len() as u8);
        let steps = sliders.into_iter().flat_map(|(setting, value)| {
            [value + 1, value.saturating_sub(1)].map(|value| (setting, value))
        });
        steps.filter(|(_, value)| (1..=most).contains(value)).find_map(|(setting, value)| {
            let settings = with(self.choices.settings, setting, Some(value.into()))
                .without_defaults(&self.choices.scenario);
            let mut choices = Choices {
                settings,
                fast_forward: None,
                site: None,
                ..self.choices.without_actions()
            };
            if self.last_set != Some(setting) && self.before_run().is_none() {
                choices.before =
                    Some(Before { setup: self.choices.setup(), drawn: self.drawn_after_move() });
            }
            self.visits.lacks(&choices).then_some(choices)
        })
    }
}
