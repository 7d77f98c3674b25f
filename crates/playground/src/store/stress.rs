//! The stress test: its incidents, and the trials that the workers have sent so far.

use std::collections::BTreeMap;

use highwater_messages::tradeoffs as words;
use highwater_scenario::link::{Link, OWN_TEXT};
use highwater_scenario::model::Scenario;
use highwater_scenario::sweep::{Position, RF_MAX};
use highwater_scenario::{Setup, Text};
use highwater_trials::grid::slider_position;
use highwater_trials::stress::{
    BROKERS, Fault, INCIDENTS_MAX, Incidents, Request, Trial, base_settings,
};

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

    /// The highest replication factor that applies to the cluster.
    #[must_use]
    pub fn rf_max(&self) -> u8 {
        self.series.iter().flat_map(|it| &it.positions).map(|at| at.rf).max().unwrap_or(RF_MAX)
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
            (it.incidents, &it.positions, &it.settings, &it.cluster)
                == (request.incidents, &request.positions, &request.settings, &request.cluster)
        })
    }

    /// What differs from the default test, as in `seed:2,lost-disk:6`.
    pub(super) fn write(&self) -> Option<String> {
        let pairs = self.values().into_iter().zip(Stress::default().values());
        let changed = pairs.filter(|(own, default)| own != default);
        changed.map(|((name, value), _)| format!("{name}:{value}")).reduce(|a, b| a + "," + &b)
    }

    fn values(&self) -> Vec<(&'static str, u64)> {
        let Incidents { seed, mix } = self.incidents;
        let weights = Fault::ALL.map(|fault| (fault.name(), mix.weight(fault).into()));
        let counts = [("incidents", self.count.into()), ("max-faults", mix.max_faults().into())];
        [&[("seed", seed)][..], &counts, &weights].concat()
    }

    /// Takes what [`Stress::write`] wrote. If a part is invalid, nothing changes.
    pub(super) fn read(&mut self, text: &str) -> Option<()> {
        let Stress { mut incidents, mut count, .. } = Stress::default();
        let mut weights = Vec::new();
        for part in text.split(',') {
            match part.split_once(':')? {
                ("seed", seed) => incidents.seed = seed.parse::<u32>().ok()?.into(),
                ("incidents", number) => count = number.parse().ok()?,
                ("max-faults", most) => {
                    incidents.mix = incidents.mix.with_max_faults(most.parse().ok()?).ok()?;
                }
                (fault, weight) => weights.push((fault, weight.parse().ok()?)),
            }
        }
        incidents.mix = incidents.mix.with_weights(weights).ok()?;
        (1..=INCIDENTS_MAX)
            .contains(&count)
            .then(|| (self.incidents, self.count) = (incidents, count))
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
        let unclean = self.stress_position().unclean;
        let cluster = self.stress_cluster();
        let applies = |at: &Position| {
            cluster.as_ref().is_none_or(|it| usize::from(at.rf) <= it.brokers().len())
        };
        let series = Request {
            incidents: self.stress.incidents,
            numbers: 1..1,
            positions: Position::all().filter(|it| it.unclean == unclean).filter(applies).collect(),
            cluster: cluster.as_ref().map(Scenario::to_string),
            settings: base_settings(&self.dial_settings()).write(),
        };
        if !self.stress.is_series_of(&series) {
            self.stress.series = Some(series);
            self.stress.trials.clear();
        }
    }

    /// The cell of the user's own settings.
    #[must_use]
    pub fn stress_position(&self) -> Position {
        slider_position(&self.choices.scenario, &self.own_overrides())
    }

    /// The number of brokers that the incidents can hit.
    #[must_use]
    pub fn stress_brokers(&self) -> u8 {
        self.stress_cluster().map_or(BROKERS, |cluster| cluster.brokers().len() as u8)
    }

    /// The user's own cluster, with the brokers that the settings have added.
    fn stress_cluster(&self) -> Option<Scenario> {
        let Setup { scenario, settings } =
            self.derived.table_failures[0].setup(&self.dial_settings());
        let healthy = Some(&*scenario).filter(|it| it.is_own_cluster())?;
        let changed = healthy.on_changed_cluster(None, &settings.without_version());
        Some(changed.map_or_else(|| healthy.clone(), |it| it.scenario))
    }

    pub(super) fn open_incident(&mut self, number: u32, at: Position) {
        let scenario = self.stress.incidents.scenario_on(self.stress_cluster().as_ref(), number);
        let title = Some(words::incident(self.lang, number).into());
        let scenario = scenario.with_texts(Text { ko: title.clone(), en: title }, Text::default());
        let settings = at.apply(&scenario, &base_settings(&self.dial_settings()));
        let link = Link {
            slug: OWN_TEXT.to_owned(),
            text: Some(scenario.to_string().into()),
            settings: settings.with_shortest_kafka(&scenario),
            ..Link::default()
        };
        let own = self.dial_settings();
        self.show_on_cluster(&link, self.choices.cluster.clone());
        self.keep_own_settings(own);
        self.play_from_first_fault();
    }
}
