//! Simulates every single event on one shape, and names the effects.

#[cfg(test)]
mod tests;

use std::cell::LazyCell;

use foldhash::HashMap;
use highwater_assessment::danger::Writes;
use highwater_protocol::BrokerSet;

use super::{Effect, Risk};
use crate::event_kind::EventKind;
use crate::play::{Event, Outcome, Outcomes, Play, StableIsr, Trial};
use crate::shape::Shape;
use crate::{LostShare, Toll};

/// When an event occurs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Stage {
    Current,
    /// The change is applied, and new replicas are still empty.
    Changing,
    /// The change is complete, and every replica is in sync.
    Changed,
}

pub(super) type Effects = Vec<(Stage, Event, Effect)>;

impl Effect {
    /// How bad it is.
    #[must_use]
    pub fn risk(self) -> Risk {
        match self {
            Effect::Reassigning | Effect::UnderReplicated => Risk::Safe,
            Effect::Rejected | Effect::Unknown => Risk::Unknown,
            Effect::ShrinksIsr
            | Effect::StopsReads
            | Effect::StopsWrites
            | Effect::Offline
            | Effect::LosesQuorum => Risk::StopsWrites,
            Effect::Diverges | Effect::StaysOffline | Effect::LosesNewest | Effect::LosesAll => {
                Risk::LosesData
            }
        }
    }

    /// The worst lasting effect.
    pub(super) fn of(toll: Toll) -> Option<Effect> {
        match toll {
            Toll { lost: LostShare::Everything, .. } => Some(Effect::LosesAll),
            Toll { lost: LostShare::Newest, .. } => Some(Effect::LosesNewest),
            Toll { is_leaderless: true, .. } => Some(Effect::StaysOffline),
            Toll { is_diverged: true, .. } => Some(Effect::Diverges),
            Toll { is_unsettled, .. } => is_unsettled.then_some(Effect::Unknown),
        }
    }
}

impl Outcome {
    /// How availability is worse than in the baseline.
    pub(super) fn outage(self, baseline: Outcome) -> Option<Effect> {
        match (baseline.writes, self.writes) {
            (_, Writes::Taken) | (Writes::Offline, _) => None,
            (Writes::Taken, _) => Some(Effect::StopsWrites),
            (_, Writes::Offline) => Some(Effect::StopsReads),
            _ => (self.isr_size < baseline.isr_size).then_some(Effect::ShrinksIsr),
        }
    }

    /// The lasting effect, unless the baseline is as bad.
    pub(super) fn damage(self, baseline: Outcome) -> Option<Effect> {
        let is_worse = !self.toll.is_within(baseline.toll)
            || self.loses_new_write && !baseline.loses_new_write;
        Effect::of(self.toll).filter(|_| is_worse && baseline.toll.lost != LostShare::Everything)
    }

    fn is_harmless(self) -> bool {
        self.takes_writes() && !self.toll.is_harm()
    }
}

/// A shape without a change.
pub(super) struct State {
    pub(super) now: Outcome,
    pub(super) events: Vec<(Event, Outcome)>,
    /// The brokers that can't be restarted even when every replica is in sync.
    pub(super) never_restartable: BrokerSet,
    isr: BrokerSet,
    stable_isr: Option<StableIsr>,
    /// A rack's failure can tell apart the shapes that share this state.
    racks: HashMap<(Shape, Event), Option<Outcome>>,
}

impl State {
    pub(super) fn of(shape: &Shape, outcomes: &mut Outcomes) -> Option<State> {
        let play = Play::begin(shape)?.written();
        let (isr, stable_isr) = (play.isr(), play.stable_isr());
        let (events, trial) = (play.events(), Trial::on(play));
        let now = outcomes.of(&trial, Event::NONE);
        let events: Vec<_> =
            events.into_iter().map(|event| (event, outcomes.of(&trial, event))).collect();
        let healed = Trial::on(trial.into_play().healed());
        let blocks = |restart: &Event| {
            let outcome = outcomes.of(&healed, *restart);
            !outcome.takes_writes() || outcome.damage(now).is_some()
        };
        let blocking = Event::each(&[EventKind::Restart], healed.play().replicas()).filter(blocks);
        let never_restartable = blocking.flat_map(|event| event.brokers.iter()).collect();
        Some(State { now, events, never_restartable, isr, stable_isr, racks: HashMap::default() })
    }

    /// What is wrong now, and what restarts and these faults would add.
    pub(super) fn effects(&self, shape: &Shape, faults: &[EventKind]) -> Effects {
        let layout = &shape.layout;
        let mut found = Vec::new();
        let mut add = |event, effect: Option<Effect>| {
            found.extend(effect.map(|effect| (Stage::Current, event, effect)))
        };
        if self.now.writes == Writes::Offline {
            let to_start =
                crate::shape::intersection(layout.complete(), layout.down.union(layout.stopped));
            add(Event { kind: None, brokers: to_start }, Some(Effect::Offline));
        } else {
            let is_missing_replicas =
                !layout.replicas.minus(layout.adding).minus(self.isr).is_empty();
            add(Event::NONE, is_missing_replicas.then_some(Effect::UnderReplicated));
            add(Event::NONE, (!self.now.takes_writes()).then_some(Effect::StopsWrites));
        }
        add(
            Event::NONE,
            (!layout.adding.union(layout.removing).is_empty()).then_some(Effect::Reassigning),
        );
        add(Event::NONE, self.now.toll.is_leaderless.then_some(Effect::StaysOffline));
        add(Event::NONE, Effect::of(Toll { is_leaderless: false, ..self.now.toll }));
        // If a restart causes an outage, it goes without saying that a crash does.
        let mut with_outage = Vec::new();
        for (event, outcome) in &self.events {
            let is_planned = matches!(event.kind, Some(EventKind::Restart | EventKind::Returns));
            if is_planned || event.kind.is_some_and(|kind| faults.contains(&kind)) {
                let outage =
                    outcome.outage(self.now).filter(|_| !with_outage.contains(&event.brokers));
                with_outage.extend(outage.map(|_| event.brokers));
                add(*event, outage);
                add(*event, outcome.damage(self.now));
            }
        }
        found
    }

    /// What a power loss on these brokers would add.
    pub(super) fn rack_effects(
        &mut self,
        shape: &Shape,
        rack: BrokerSet,
        outcomes: &mut Outcomes,
    ) -> Option<Effects> {
        let brokers = rack.minus(shape.layout.down).minus(shape.layout.stopped);
        let event = Event { kind: Some(EventKind::PowerFails), brokers };
        let isr = self.stable_isr.map(|isr| isr.with_min_isr(shape.rules.min_isr));
        let single =
            self.events.iter().find(|(known, _)| *known == event).map(|(_, outcome)| *outcome);
        let outcome = match single.or_else(|| outcomes.known(isr, event)) {
            _ if brokers.is_empty() => self.now,
            Some(outcome) => outcome,
            None => {
                let play = |(shape, event): &(Shape, Event)| {
                    Some(outcomes.of(&Trial::on(Play::begin(shape)?.written()), *event))
                };
                (*self.racks.entry((shape.for_faults_of(brokers), event)).or_insert_with_key(play))?
            }
        };
        let effects = outcome.outage(self.now).into_iter().chain(outcome.damage(self.now));
        Some(effects.map(|effect| (Stage::Current, event, effect)).collect())
    }
}

/// What the shape's change makes worse, while it is in progress and once it is complete.
pub(super) fn of_change(shape: &Shape, outcomes: &mut Outcomes) -> Option<Effects> {
    let unchanged = Play::begin(shape)?;
    let mut changed = unchanged.clone();
    if changed.change().is_err() {
        return Some(vec![(Stage::Changing, Event::NONE, Effect::Rejected)]);
    }
    let takes_time = shape.layout.is_degraded() || shape.layout.has_copies_to_make();
    let events = if takes_time {
        let disk_losses = Event::each(&[EventKind::DiskEmpty], changed.replicas());
        changed.events_during_change().into_iter().chain(disk_losses).collect()
    } else {
        vec![Event::NONE]
    };
    let mut found =
        compare(Stage::Changing, changed.clone(), || unchanged.clone(), &events, outcomes);
    let changed = changed.healed();
    let events = [vec![Event::NONE], changed.events()].concat();
    for (stage, event, effect) in
        compare(Stage::Changed, changed, || unchanged.healed(), &events, outcomes)
    {
        if event != Event::NONE || !found.contains(&(Stage::Changing, event, effect)) {
            found.push((stage, event, effect));
        }
    }
    if found.contains(&(Stage::Changing, Event::NONE, Effect::StaysOffline)) {
        found.retain(|(.., effect)| effect.risk() != Risk::StopsWrites);
    }
    Some(found)
}

/// The unchanged cluster is needed only if an event does harm.
fn compare<'s>(
    stage: Stage,
    changed: Play<'s>,
    unchanged: impl FnOnce() -> Play<'s>,
    events: &[Event],
    outcomes: &mut Outcomes,
) -> Effects {
    let changed = Trial::on(changed.written());
    let unchanged = LazyCell::new(|| Trial::on(unchanged().written()));
    let mut found = Effects::new();
    for event in events {
        let outcome = outcomes.of(&changed, *event);
        if outcome.is_harmless() {
            continue;
        }
        // A risk that merely moves to another broker is not added.
        let baselines: Vec<Outcome> = match (stage, event.kind) {
            (Stage::Changed, Some(kind)) => Event::each(&[kind], unchanged.play().replicas())
                .map(|event| outcomes.of(&unchanged, event))
                .collect(),
            _ => vec![outcomes.of(&unchanged, *event)],
        };
        let added = |effect: fn(Outcome, Outcome) -> Option<Effect>| {
            baselines.iter().map(|baseline| effect(outcome, *baseline)).min().flatten()
        };
        for effect in added(Outcome::outage).into_iter().chain(added(Outcome::damage)) {
            let implies = |(_, other, known): &(Stage, Event, Effect)| {
                let is_same_outage =
                    effect.risk() == Risk::StopsWrites && other.brokers == event.brokers;
                *known == effect && (*other == Event::NONE || is_same_outage)
            };
            if !found.iter().any(implies) {
                found.push((stage, *event, effect));
            }
        }
    }
    found
}
