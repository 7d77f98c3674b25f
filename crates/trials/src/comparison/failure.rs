//! One of the playground's failures on a cluster.

use std::cell::RefCell;
use std::rc::Rc;

use highwater_assessment::assessment::Assessment;
use highwater_messages::{Lang, tradeoffs};
use highwater_protocol::control::RackId;
use highwater_protocol::produce::Acks;
use highwater_scenario::failures::{Failure, FailureClass};
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Setup};

/// What names a failure on any cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FailureId {
    pub name: &'static str,
    /// The zone that fails, in a row of the table. Otherwise it is that of the first replica.
    pub zone: Option<Rc<str>>,
}

impl From<&'static str> for FailureId {
    fn from(name: &'static str) -> FailureId {
        FailureId { name, zone: None }
    }
}

/// A failure on a particular cluster.
#[derive(Clone, Debug)]
pub struct FailureScenario {
    pub id: FailureId,
    /// Whether it hits one broker or several.
    pub class: FailureClass,
    title: highwater_scenario::Text,
    /// The scenario.
    pub scenario: Rc<Scenario>,
    /// Its text.
    pub text: Rc<str>,
    /// The latest arguments of [`FailureScenario::settings`], with their results. A table asks for each many times.
    known_settings: RefCell<Vec<(Settings, Settings)>>,
}

/// A page needs the settings of two columns, and those before the last change.
const KNOWN_SETTINGS_MAX: usize = 4;

impl FailureScenario {
    /// A failure on a user's cluster, or on that of its own file.
    #[must_use]
    pub fn new(failure: Failure, cluster: Option<&Scenario>) -> FailureScenario {
        FailureScenario::in_zone(failure, cluster, None)
    }

    /// An everyday failure that is written for one cluster.
    #[must_use]
    pub fn everyday(name: &'static str, scenario: Rc<Scenario>) -> FailureScenario {
        FailureScenario {
            id: name.into(),
            class: FailureClass::Everyday,
            title: scenario.title().clone(),
            text: scenario.to_string().into(),
            scenario,
            known_settings: RefCell::default(),
        }
    }

    /// The rows of the table for a failure: one for each zone of a cluster that has zones, if a zone fails in it.
    pub(super) fn rows(failure: Failure, cluster: Option<&Scenario>) -> Vec<FailureScenario> {
        let zoned = cluster.filter(|_| failure == Failure::ZONE_LOST);
        let zones = zoned.into_iter().flat_map(|cluster| cluster.config().distinct_racks());
        let rows = Vec::from_iter(
            zones.map(|zone| FailureScenario::in_zone(failure, cluster, Some(zone))),
        );
        if rows.is_empty() { vec![FailureScenario::new(failure, cluster)] } else { rows }
    }

    fn in_zone(
        failure: Failure,
        cluster: Option<&Scenario>,
        zone: Option<(RackId, &str)>,
    ) -> FailureScenario {
        let (own, (rack, zone)) = (failure.scenario(), zone.unzip());
        let title = own.title().clone();
        let scenario = cluster.map_or(own, |cluster| failure.in_zone(cluster, rack));
        let text =
            if cluster.is_some() { scenario.to_string().into() } else { failure.text().into() };
        FailureScenario {
            id: FailureId { name: failure.name, zone: zone.map(Rc::from) },
            class: failure.class(),
            title,
            scenario: Rc::new(scenario),
            text,
            known_settings: RefCell::default(),
        }
    }

    /// The failure's title, which for a zone counts those of the cluster.
    #[must_use]
    pub fn title(&self, lang: Lang) -> String {
        let config = self.scenario.config();
        let used = &config.racks[..config.racks.len().min(self.scenario.brokers().len())];
        let has_broker = |(_, name): &(RackId, &str)| used.iter().any(|rack| **rack == **name);
        match config.distinct_racks().filter(has_broker).count() {
            _ if let Some(zone) = &self.id.zone => tradeoffs::zone_fails(lang, &**zone),
            1 if self.id.name == Failure::ZONE_LOST.name => tradeoffs::only_zone_lost(lang),
            count if self.id.name == Failure::ZONE_LOST.name && count != 2 => {
                tradeoffs::one_zone_lost(lang, count)
            }
            _ => lang.pick(self.title.korean(), self.title.english()).to_owned(),
        }
    }

    /// Its scenario under some settings.
    #[must_use]
    pub fn setup(&self, settings: &Settings) -> Setup {
        Setup::new(&self.scenario, self.settings(settings))
    }

    /// These settings without those that the scenario has anyway, so that equal runs have equal settings.
    #[must_use]
    pub fn settings(&self, settings: &Settings) -> Settings {
        let mut known = self.known_settings.borrow_mut();
        if let Some((_, fewest)) = known.iter().find(|(asked, _)| asked == settings) {
            return *fewest;
        }
        let fewest = self.fewest_settings(settings);
        known.truncate(KNOWN_SETTINGS_MAX - 1);
        known.insert(0, (*settings, fewest));
        fewest
    }

    fn fewest_settings(&self, settings: &Settings) -> Settings {
        let mut fewest = settings.without_defaults(&self.scenario);
        // `without_defaults` has shortened any other choice of a version.
        if fewest.generation().is_some() {
            fewest = fewest.with_shortest_kafka(&self.scenario);
        }
        fewest.with_acks(settings.acks().filter(|it| {
            *it != Acks::All || settings.client().or(self.scenario.config().client).is_some()
        }))
    }

    /// Whether two settings give the same run.
    #[must_use]
    pub fn plays_alike(&self, a: &Settings, b: &Settings) -> bool {
        a == b || self.settings(&self.with_acks(*a)) == self.settings(&self.with_acks(*b))
    }

    /// These settings with the `acks` that their client has by default, unless they name one.
    pub(super) fn with_acks(&self, settings: Settings) -> Settings {
        settings.with_acks(self.scenario.effective_settings(&settings).acks())
    }

    /// Plays it for its result.
    #[must_use]
    pub fn play(&self, settings: &Settings) -> Option<Assessment> {
        Assessment::play(&self.scenario, self.settings(settings)).ok()
    }
}
