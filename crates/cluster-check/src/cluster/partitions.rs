//! The results for each partition, in its worst possibility.

use std::collections::HashMap;

use highwater_assessment::danger::Writes;
use highwater_explorer::map::{CardQuestion, Fewest, MapPlace, fewest_on_card};
use highwater_protocol::Generation;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;

use super::effects::{Effects, State};
use super::simulator::Instance;
use super::verdicts::lower_bound;
use super::{Analysis, Effect};
use crate::endurance::{Blow, Endurance};
use crate::event_kind::EventKind;
use crate::play::{Event, Play};
use crate::remedies::Advice;
use crate::shape::Shape;
use crate::{Forecast, Situation};

impl Analysis {
    /// The likeliest of the generations that were evaluated.
    #[must_use]
    pub fn generation(&self) -> Generation {
        let shows_elr = self.simulator.cases.first().is_some_and(|case| !case.layout.is_elr_hidden);
        let all = &self.simulator.versions;
        all.iter().rfind(|kafka| shows_elr || !kafka.has_elr()).unwrap_or(&all[0]).generation()
    }

    /// Each partition in its current state, with the fewest broker failures that can lose one of its records.
    pub fn states(&self) -> impl Iterator<Item = (Situation, Option<Endurance>, Option<Fewest>)> {
        let mut by_case = HashMap::new();
        self.instances.iter().map(move |instance| {
            let (min_isr, endurance, until_lost) =
                by_case.entry(instance.case).or_insert_with(|| {
                    let shape = self.worst(instance, |shape| {
                        Some(self.simulator.state(shape)?.effects(shape, &self.simulator.faults))
                    });
                    let endurance =
                        self.simulator.state(&shape).map(|state| self.endurance(&shape, state));
                    (shape.rules.min_isr, endurance, self.until_lost(instance.case))
                });
            (self.situation(instance, *min_isr), endurance.clone(), *until_lost)
        })
    }

    /// Each partition that the change affects.
    pub fn forecasts(&self) -> impl Iterator<Item = (Situation, Forecast)> {
        let mut by_case = HashMap::new();
        let instances = self
            .change
            .iter()
            .flat_map(|change| change.instances.iter().map(move |instance| (change, instance)));
        instances.map(move |(change, instance)| {
            let (min_isr, forecast) = by_case.entry(instance.case).or_insert_with(|| {
                let shape = self.worst(instance, |shape| self.simulator.change(shape).cloned());
                (shape.rules.min_isr, Forecast::of(&shape))
            });
            let mut forecast = forecast.clone();
            if let Forecast::Played(_, helpful) = &mut forecast {
                helpful
                    .retain(|help| !change.ruled_out[&instance.topic].contains(&help.precaution));
            }
            (self.situation(instance, *min_isr), forecast)
        })
    }

    /// The recommended changes, by topic.
    #[must_use]
    pub fn advice(&self) -> Vec<(String, Vec<Advice>)> {
        let by_topic = self.advice.chunk_by(|a, b| a.topic == b.topic);
        by_topic
            .map(|all| {
                (
                    self.model.topics[all[0].topic].name.clone(),
                    all.iter().map(|one| one.advice).collect(),
                )
            })
            .collect()
    }

    fn until_lost(&self, case: usize) -> Option<Fewest> {
        let shapes = self.simulator.cases.get(case)?.shapes();
        shapes.filter_map(|shape| self.tolerance(&shape)).min_by_key(|fewest| lower_bound(*fewest))
    }

    /// The explorer's figure for a healthy partition with these settings.
    pub(super) fn tolerance(&self, Shape { layout, rules }: &Shape) -> Option<Fewest> {
        let replication_factor = layout.replicas.len() as u8;
        let place = MapPlace {
            generation: rules.kafka.generation(),
            unclean: if rules.unclean {
                UncleanElection::Enabled
            } else {
                UncleanElection::Disabled
            },
            acks: Acks::All,
            replication_factor,
            min_insync_replicas: rules.min_isr.min(replication_factor),
        };
        let question = match [EventKind::ProcessDies, EventKind::PowerFails]
            .map(|kind| self.simulator.faults.contains(&kind))
        {
            [true, true] => CardQuestion::Lose,
            [true, false] => CardQuestion::LoseByCrash,
            [false, true] => CardQuestion::LoseByPowerCut,
            [false, false] => return None,
        };
        fewest_on_card(place, question).filter(|fewest| *fewest != Fewest::Unknown)
    }

    fn worst(&self, instance: &Instance, effects: impl Fn(&Shape) -> Option<Effects>) -> Shape {
        let severity = |shape: &Shape| -> Option<(Option<Effect>, usize)> {
            effects(shape).map(|all| (all.iter().map(|(.., effect)| *effect).max(), all.len()))
        };
        self.simulator.cases[instance.case]
            .shapes()
            .rev()
            .max_by_key(severity)
            .expect("a case has a possibility")
    }

    fn situation(&self, instance: &Instance, min_isr: u8) -> Situation {
        let name = format!("{}-{}", self.model.topics[instance.topic].name, instance.number);
        Situation { name, ids: instance.ids.clone(), min_isr }
    }

    fn endurance(&self, shape: &Shape, state: &State) -> Endurance {
        let mut blows = Vec::new();
        for &kind in self.simulator.faults.iter().chain(&[EventKind::Returns]) {
            let mut of_kind: Vec<Blow> = Vec::new();
            for (event, outcome) in
                state.events.iter().filter(|(event, _)| event.kind == Some(kind))
            {
                let (takes_writes, toll) = (outcome.takes_writes(), outcome.toll);
                match of_kind
                    .iter_mut()
                    .find(|blow| (blow.takes_writes, blow.toll) == (takes_writes, toll))
                {
                    Some(blow) => blow.brokers.extend(event.brokers.iter()),
                    None => of_kind.push(Blow {
                        kind,
                        brokers: event.brokers.iter().collect(),
                        is_any: false,
                        takes_writes,
                        toll,
                    }),
                }
            }
            if let [only] = &mut of_kind[..] {
                only.is_any = true;
            }
            blows.extend(of_kind);
        }
        Endurance {
            takes_writes: state.now.takes_writes(),
            anyway: state.now.toll,
            blows,
            until_blocked: until_blocked(shape),
        }
    }
}

/// How many ISR members crash until writes stop.
fn until_blocked(shape: &Shape) -> Option<u8> {
    let mut play = Play::begin(shape)?;
    for crashes in 0..=shape.layout.brokers {
        if play.writes() != Writes::Taken {
            return Some(crashes);
        }
        play.inject(Event::each(&[EventKind::ProcessDies], play.isr()).last()?);
    }
    None
}
