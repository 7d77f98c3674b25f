//! Settings as text: `gen=kip101&rf=3`.

use super::{Note, joined, pairs_of};
use crate::settings::{Setting, Settings};

impl Settings {
    /// The settings that are given, each as a key and a value.
    #[doc(hidden)]
    #[must_use]
    pub fn pairs(&self) -> Vec<(&'static str, String)> {
        self.iter()
            .map(|(setting, value)| (setting.key(), setting.row().write_in_link(value)))
            .collect()
    }

    /// Adds a setting from a key and a value. False, and nothing has changed, for what is no setting, for a
    /// value that it can't have or that does not go with the version, and for a setting that was given before.
    #[doc(hidden)]
    pub fn take(&mut self, key: &str, value: &str) -> bool {
        let setting =
            Setting::ALL.iter().find(|it| it.row().link == Some(key) && self.get(**it).is_none());
        let given =
            setting.and_then(|setting| Some((*setting, setting.row().read_in_link(value)?)));
        let taken = given.map(|(setting, value)| self.with(setting, Some(value)));
        let taken = taken.filter(|settings| settings.chosen_kafka().is_ok());
        *self = taken.unwrap_or(*self);
        taken.is_some()
    }

    /// The settings as one text, `gen=elr&rf=3`.
    #[must_use]
    pub fn write(&self) -> String {
        joined(&self.pairs())
    }

    /// Reads what [`Settings::write`] wrote.
    ///
    /// # Errors
    /// The first part that is no setting.
    pub fn read(text: &str) -> Result<Settings, Note> {
        let mut overrides = Settings::default();
        for (part, key, value) in pairs_of(text) {
            if !overrides.take(key, value) {
                return Err(Note::left_out(part));
            }
        }
        Ok(overrides)
    }
}

#[cfg(test)]
mod tests {
    use highwater_protocol::Generation;
    use highwater_protocol::control::UncleanElection;
    use highwater_protocol::produce::Acks;

    use super::*;

    #[test]
    fn settings_that_are_written_are_read() {
        let overrides = Settings::of_generation(Generation::Kip101)
            .with_brokers(Some(5))
            .with_unclean(Some(UncleanElection::Disabled))
            .with_acks(Some(Acks::Leader));
        assert_eq!(overrides.write(), "gen=kip101&brokers=5&unclean=off&acks=1");
        assert_eq!(Settings::read(&overrides.write()), Ok(overrides));
    }

    #[test]
    fn what_is_no_setting_is_named() {
        for wrong in ["gen=zz", "rf=0", "brokers=10", "min", "lag=-1", "colour=red", "gen=elr"] {
            let read = Settings::read(&format!("gen=hw&{wrong}"));
            assert_eq!(read, Err(Note::left_out(wrong)));
        }
    }
}
