//! Which faults the incidents are made of.

use highwater_messages::{Lang, tradeoffs as words};
use highwater_scenario::near;
use serde::{Deserialize, Serialize};

use super::BROKERS;

/// The highest weight of a fault.
pub const WEIGHT_MAX: u8 = 10;

/// What happens to one broker in an incident.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fault {
    /// Its process is killed.
    Crash,
    /// It loses what was not flushed.
    PowerCut,
    /// It crashes, and returns with an empty disk.
    LostDisk,
    /// It reaches neither brokers nor the controller. Clients still reach it.
    Isolation,
    /// Its replication traffic is delayed by seconds. If it is the leader, every follower lags.
    Lag,
    /// A controlled shutdown.
    Maintenance,
}

impl Fault {
    /// Every fault, in the order of a mix.
    pub const ALL: [Fault; 6] = [
        Fault::Crash,
        Fault::PowerCut,
        Fault::LostDisk,
        Fault::Isolation,
        Fault::Lag,
        Fault::Maintenance,
    ];

    /// Its name in `--mix` and in JSON.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Fault::Crash => "crash",
            Fault::PowerCut => "power-cut",
            Fault::LostDisk => "lost-disk",
            Fault::Isolation => "isolation",
            Fault::Lag => "lag",
            Fault::Maintenance => "maintenance",
        }
    }

    /// Its name for a reader.
    #[must_use]
    pub fn title(self, lang: Lang) -> String {
        match self {
            Fault::Crash => words::fault_crash(lang),
            Fault::PowerCut => words::fault_power_cut(lang),
            Fault::LostDisk => words::fault_lost_disk(lang),
            Fault::Isolation => words::fault_isolation(lang),
            Fault::Lag => words::fault_lag(lang),
            Fault::Maintenance => words::fault_maintenance(lang),
        }
    }
}

/// How likely each fault is, and how many brokers an incident can hit. Some fault always has a weight.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Mix {
    weights: [u8; Fault::ALL.len()],
    max_faults: u8,
}

impl Default for Mix {
    fn default() -> Mix {
        Mix { weights: [1, 2, 1, 1, 1, 4], max_faults: 4 }
    }
}

impl Mix {
    /// The weight of a fault.
    #[must_use]
    pub fn weight(&self, fault: Fault) -> u8 {
        self.weights[fault as usize]
    }

    /// The most brokers that one incident hits.
    #[must_use]
    pub fn max_faults(&self) -> u8 {
        self.max_faults
    }

    /// This mix with other weights for some faults, by name.
    ///
    /// # Errors
    /// If a name or weight is invalid, or no fault is left.
    pub fn with_weights<'a>(
        mut self,
        weights: impl IntoIterator<Item = (&'a str, u8)>,
    ) -> Result<Mix, String> {
        for (name, weight) in weights {
            let Some(fault) = Fault::ALL.into_iter().find(|fault| fault.name() == name) else {
                let names = Fault::ALL.map(Fault::name).join(", ");
                let nearest = near::nearest(name, Fault::ALL.into_iter().map(Fault::name));
                let tip = nearest
                    .map(|nearest| format!("; did you mean `{nearest}`?"))
                    .unwrap_or_default();
                return Err(format!("unknown fault `{name}`; expected {names}{tip}"));
            };
            if weight > WEIGHT_MAX {
                return Err(format!("the weight of `{name}` must be from 0 to {WEIGHT_MAX}"));
            }
            self.weights[fault as usize] = weight;
        }
        if self.total() == 0 {
            return Err("at least one fault needs a weight above 0".to_owned());
        }
        Ok(self)
    }

    /// This mix with another number of brokers that an incident can hit.
    ///
    /// # Errors
    /// If the cluster doesn't have that many.
    pub fn with_max_faults(self, max_faults: u8) -> Result<Mix, String> {
        if !(1..=BROKERS).contains(&max_faults) {
            return Err(format!("the number of faults must be from 1 to {BROKERS}"));
        }
        Ok(Mix { max_faults, ..self })
    }

    /// A fault's share of all faults, in percent.
    #[must_use]
    pub fn percent(&self, fault: Fault) -> u32 {
        (u32::from(self.weight(fault)) * 100 + self.total() / 2) / self.total()
    }

    /// The mix on so many brokers, as a sentence.
    #[must_use]
    pub fn describe(&self, brokers: u8, lang: Lang) -> String {
        let used = Fault::ALL.into_iter().filter(|fault| self.weight(*fault) > 0);
        let shares: Vec<String> =
            used.map(|fault| format!("{} {}%", fault.title(lang), self.percent(fault))).collect();
        words::stress_mix(lang, self.max_faults.min(brokers), brokers, shares.join(", "))
    }

    fn total(&self) -> u32 {
        self.weights.iter().copied().map(u32::from).sum()
    }

    /// Each fault as often as its weight says.
    pub(super) fn weighted(&self) -> Vec<Fault> {
        let repeated = |fault| std::iter::repeat_n(fault, self.weight(fault).into());
        Fault::ALL.into_iter().flat_map(repeated).collect()
    }
}
