//! Settings as text: `gen=kip101&rf=3`.

use highwater_protocol::Generation;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;

use super::{Note, joined, pairs_of};
use crate::choices::GroupOverrides;
use crate::overrides::Overrides;

impl Overrides {
    /// The most brokers that a link or a flag may ask for, so that no link makes a page slow.
    pub const BROKERS_MAX: u8 = 9;

    /// The settings that are not the scenario's own, each as a key and a value.
    #[must_use]
    pub fn pairs(&self) -> Vec<(&'static str, String)> {
        let mut pairs = Vec::new();
        let mut add = |key, value: Option<String>| {
            if let Some(value) = value {
                pairs.push((key, value));
            }
        };
        add("gen", self.generation.map(|generation| generation.name().to_owned()));
        add("brokers", self.brokers.map(|count| count.to_string()));
        add("rf", self.replication_factor.map(|count| count.to_string()));
        add("min", self.min_insync_replicas.map(|count| count.to_string()));
        add("unclean", self.unclean.map(|value| unclean_name(value).to_owned()));
        add("acks", self.acks.map(|acks| acks.name().to_owned()));
        add("lag", self.replica_lag_time_max.map(|ms| ms.to_string()));
        pairs.extend(self.group.pairs().map(|(name, word)| (name, word.to_owned())));
        pairs
    }

    /// Takes a setting over from a key and a value. False, and nothing has changed, for what is no setting, for a
    /// value that it can't have, and for a setting that was given before.
    pub fn take(&mut self, key: &str, value: &str) -> bool {
        let mut given = Overrides::default();
        let count = || value.parse().ok().filter(|count| (1..=Self::BROKERS_MAX).contains(count));
        match key {
            "gen" => given.generation = Generation::by_name(value),
            "brokers" => given.brokers = count(),
            "rf" => given.replication_factor = count(),
            "min" => given.min_insync_replicas = count(),
            "unclean" => {
                given.unclean = [UncleanElection::Enabled, UncleanElection::Disabled]
                    .into_iter()
                    .find(|choice| unclean_name(*choice) == value);
            }
            "acks" => {
                given.acks = [Acks::None, Acks::Leader, Acks::All]
                    .into_iter()
                    .find(|acks| acks.name() == value);
            }
            "lag" => given.replica_lag_time_max = value.parse::<u32>().ok().map(u64::from),
            _ => given.group = GroupOverrides::named(key, value).unwrap_or_default(),
        }
        // Nothing is added by what is no setting, and by what was there before.
        let all = self.over(&given);
        std::mem::replace(self, all) != all
    }

    /// The settings as one text, `gen=elr&rf=3`.
    #[must_use]
    pub fn write(&self) -> String {
        joined(&self.pairs())
    }

    /// Reads what [`Overrides::write`] wrote.
    ///
    /// # Errors
    /// The first part that is no setting.
    pub fn read(text: &str) -> Result<Overrides, Note> {
        let mut overrides = Overrides::default();
        for (part, key, value) in pairs_of(text) {
            if !overrides.take(key, value) {
                return Err(Note::left_out(part));
            }
        }
        Ok(overrides)
    }
}

fn unclean_name(value: UncleanElection) -> &'static str {
    match value {
        UncleanElection::Enabled => "on",
        UncleanElection::Disabled => "off",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn settings_that_are_written_are_read() {
        let overrides = Overrides {
            generation: Some(Generation::Kip101),
            brokers: Some(5),
            unclean: Some(UncleanElection::Disabled),
            acks: Some(Acks::Leader),
            ..Overrides::default()
        };
        assert_eq!(overrides.write(), "gen=kip101&brokers=5&unclean=off&acks=1");
        assert_eq!(Overrides::read(&overrides.write()), Ok(overrides));
    }

    #[test]
    fn what_is_no_setting_is_named() {
        for wrong in ["gen=zz", "rf=0", "brokers=10", "min", "lag=-1", "colour=red", "gen=elr"] {
            let read = Overrides::read(&format!("gen=hw&{wrong}"));
            assert_eq!(read, Err(Note::left_out(wrong)));
        }
    }
}
