//! The stress test: its incidents, and the trials that the workers have sent so far.

use std::collections::BTreeMap;

use highwater_phrase::tradeoffs as words;
use highwater_playground::grid::slider_position;
use highwater_playground::stress::{Incidents, Request, Trial, base_settings};
use highwater_scenario::Text;
use highwater_scenario::link::{Link, OWN_TEXT};
use highwater_scenario::sweep::Position;

use super::Store;
use crate::intent::{Panel, StressChange};

/// How many incidents a worker gets at once.
const BATCH: u32 = 2;

/// The state of the stress test.
pub struct Stress {
    /// The seed and the mix.
    pub incidents: Incidents,
    /// How many incidents are to be played.
    pub count: u32,
    /// Whether a worker failed.
    pub has_failed: bool,
    /// What the trials are of. Its numbers are the incidents that have been requested.
    series: Option<Request>,
    /// The trials of each incident, in the order of the series' positions.
    trials: BTreeMap<u32, Vec<Trial>>,
}

impl Default for Stress {
    fn default() -> Stress {
        let incidents = Incidents::default();
        Stress { incidents, count: 100, has_failed: false, series: None, trials: BTreeMap::new() }
    }
}

impl Stress {
    /// How many incidents have been played.
    #[must_use]
    pub fn done(&self) -> u32 {
        self.trials.range(..=self.count).count() as u32
    }

    /// The trials at a position, each with the number of its incident.
    pub fn trials(&self, at: Position) -> impl Iterator<Item = (u32, Trial)> + Clone {
        let index =
            self.series.as_ref().and_then(|it| it.positions.iter().position(|it| *it == at));
        self.trials.range(..=self.count).filter_map(move |(number, it)| Some((*number, it[index?])))
    }

    /// The next incidents to play. They count as requested from now on.
    pub fn next_request(&mut self) -> Option<Request> {
        let series = self.series.as_mut().filter(|_| !self.has_failed)?;
        let numbers = series.numbers.end..(series.numbers.end + BATCH).min(self.count + 1);
        series.numbers.end = numbers.end.max(numbers.start);
        (!numbers.is_empty()).then(|| Request { numbers, ..series.clone() })
    }

    /// Takes a response, unless it is about other incidents or settings.
    pub fn receive(&mut self, request: Request, response: Result<Vec<Vec<Trial>>, String>) {
        match response {
            Ok(trials) if self.is_series_of(&request) => {
                self.trials.extend(request.numbers.zip(trials))
            }
            Ok(_) => {}
            Err(_) => self.has_failed = true,
        }
    }

    fn is_series_of(&self, request: &Request) -> bool {
        self.series.as_ref().is_some_and(|it| {
            (it.incidents, &it.positions, &it.settings)
                == (request.incidents, &request.positions, &request.settings)
        })
    }

    pub(super) fn change(&mut self, change: StressChange) {
        let Incidents { seed, mix } = &mut self.incidents;
        match change {
            // The last fault with a weight keeps it.
            StressChange::Weight(fault, weight) => {
                *mix = mix.with_weights([(fault.name(), weight)]).unwrap_or(*mix);
            }
            StressChange::MaxFaults(count) => *mix = mix.with_max_faults(count).unwrap_or(*mix),
            StressChange::Count(count) => self.count = count,
            StressChange::NextSeed => *seed += 1,
        }
    }
}

impl Store {
    /// Starts the open stress test again if its incidents or settings have changed.
    pub(super) fn update_stress(&mut self) {
        if self.panel != Some(Panel::Stress) {
            return;
        }
        let unclean = slider_position(&self.scenario, &self.overrides).unclean;
        let series = Request {
            incidents: self.stress.incidents,
            numbers: 1..1,
            positions: Position::all().filter(|it| it.unclean == unclean).collect(),
            settings: base_settings(&self.dial_settings()).write(),
        };
        if !self.stress.is_series_of(&series) {
            self.stress.series = Some(series);
            self.stress.trials.clear();
        }
    }

    pub(super) fn open_incident(&mut self, number: u32, at: Position) {
        let scenario = self.stress.incidents.scenario(number);
        let title = Some(words::incident(self.lang, number).into());
        let scenario = scenario.with_texts(Text { ko: title.clone(), en: title }, Text::default());
        let settings = at.apply(&scenario, &base_settings(&self.dial_settings()));
        self.show_on_same_cluster(&Link {
            slug: OWN_TEXT.to_owned(),
            text: Some(scenario.to_string().into()),
            settings: settings.with_shortest_kafka(&scenario),
            ..Link::default()
        });
        self.play_from_first_fault();
    }
}
