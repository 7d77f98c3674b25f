//! One side of a comparison: a cluster with its topic, load and clients, under some settings.

use std::rc::Rc;

use crate::link::{Note, compression};
use crate::model::Scenario;
use crate::settings::Settings;
use crate::timeline::Timeline;

/// Everything that decides how a script plays.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Setup {
    /// Its cluster, racks, controllers and topics, and the clients with which its script begins.
    pub scenario: Rc<Scenario>,
    /// The settings that take the place of the scenario's own, such as the release.
    pub settings: Settings,
}

impl Setup {
    /// A scenario's cluster under some settings.
    #[must_use]
    pub fn new(scenario: &Rc<Scenario>, settings: Settings) -> Setup {
        Setup { scenario: Rc::clone(scenario), settings }
    }

    /// The setup that a run was played in.
    #[must_use]
    pub fn of(run: &Timeline) -> Setup {
        Setup::new(run.model(), *run.settings())
    }

    /// The same cluster under other settings.
    #[must_use]
    pub fn with(&self, settings: Settings) -> Setup {
        Setup::new(&self.scenario, settings)
    }

    /// This setup with the faults and the operations of another scenario.
    #[must_use]
    pub fn playing(&self, script: &Rc<Scenario>) -> Setup {
        if self.scenario.has_cluster_of(script) {
            return Setup::new(script, self.settings);
        }
        Setup::new(&Rc::new(self.scenario.in_failure_of(script)), self.settings)
    }

    /// Whether a script has the same run in both setups.
    #[must_use]
    pub fn plays_like(&self, other: &Setup) -> bool {
        self.scenario.has_cluster_of(&other.scenario)
            && self.scenario.plays_alike(&self.settings, &other.settings)
    }

    /// The form for a link or a figure that has this scenario anyway.
    #[must_use]
    pub fn written_beside(&self, scenario: &Scenario) -> WrittenSetup {
        let cluster = Some(Rc::clone(&self.scenario)).filter(|own| !own.has_cluster_of(scenario));
        WrittenSetup { settings: self.settings, cluster }
    }
}

/// A [`Setup`] in a link or in a figure's attribute: `rf=2&min=1&cluster=…`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct WrittenSetup {
    /// The settings.
    pub settings: Settings,
    /// `None` for the cluster of the link's or the figure's own scenario.
    pub cluster: Option<Rc<Scenario>>,
}

const CLUSTER: &str = "cluster=";

impl WrittenSetup {
    /// Reads what [`WrittenSetup::write`] wrote. Commas can stand for its ampersands.
    ///
    /// # Errors
    /// The first part that is neither a setting nor a cluster.
    pub fn read(text: &str) -> Result<WrittenSetup, Note> {
        let mut setup = WrittenSetup::default();
        for part in text.split(['&', ',']).filter(|part| !part.is_empty()) {
            let is_taken = match part.strip_prefix(CLUSTER) {
                Some(compressed) => setup.take_cluster(compressed),
                None => part.split_once('=').is_some_and(|(key, it)| setup.settings.take(key, it)),
            };
            if !is_taken {
                return Err(Note::left_out(part));
            }
        }
        Ok(setup)
    }

    /// Returns whether the compressed text is a scenario, and the first one.
    pub(crate) fn take_cluster(&mut self, compressed: &str) -> bool {
        let text = compression::expand(compressed).unwrap_or_default();
        let cluster = Scenario::parse(&text).ok().filter(Scenario::has_changeable_cluster);
        self.cluster.is_none() && cluster.map(|it| self.cluster.insert(Rc::new(it))).is_some()
    }

    /// The settings as in a link, followed by the compressed text of the cluster.
    #[must_use]
    pub fn write(&self) -> String {
        let settings = Some(self.settings.write()).filter(|text| !text.is_empty());
        let cluster = self.cluster.as_ref().map(|it| compression::compress(&it.to_string()));
        let parts = settings.into_iter().chain(cluster.map(|text| format!("{CLUSTER}{text}")));
        Vec::from_iter(parts).join("&")
    }

    /// The same as one value of a link.
    pub(crate) fn write_in_link(&self) -> String {
        self.write().replace('&', ",")
    }

    /// The setup that this means beside a scenario.
    #[must_use]
    pub fn beside(&self, scenario: &Rc<Scenario>) -> Setup {
        Setup::new(self.cluster.as_ref().unwrap_or(scenario), self.settings)
    }
}

impl From<Settings> for WrittenSetup {
    fn from(settings: Settings) -> WrittenSetup {
        WrittenSetup { settings, cluster: None }
    }
}
