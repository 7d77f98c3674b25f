//! The switch between the two sides of a scenario's `contrast`.

use highwater_messages::playground::Text;
use highwater_messages::{Lang, result};
use highwater_scenario::settings::Setting;
use highwater_scenario::{Settings, Timeline};

/// A setting, and the two values that a scenario compares.
pub struct Contrast {
    setting: Setting,
    pub sides: [Side; 2],
}

pub struct Side {
    pub value: String,
    /// The user's settings with this value.
    pub settings: Settings,
    pub is_shown: bool,
}

impl Contrast {
    /// The switch beside a run under the user's settings.
    pub(crate) fn of(run: &Timeline, settings: &Settings) -> Option<Contrast> {
        let scenario = run.model();
        let sides = scenario.contrast()?;
        let (setting, _) = sides[0].iter().next()?;
        let acks = settings.acks().unwrap_or_else(|| run.acks());
        let played = scenario.effective_settings(settings).with_acks(Some(acks));
        let side = |written: Settings| Side {
            value: match written.generation() {
                Some(generation) => generation.known_release().to_string(),
                None => setting.row().write(written.get(setting).unwrap_or_default()),
            },
            settings: written.over(settings).without_defaults(scenario),
            is_shown: written.over(&played) == played,
        };
        Some(Contrast { setting, sides: sides.map(side) })
    }

    /// The name of the setting, or plain words for one that only the scenario language has.
    #[must_use]
    pub fn name(&self, lang: Lang) -> String {
        match self.setting {
            Setting::Generation | Setting::Kafka => "Kafka".to_owned(),
            Setting::UncleanElection => Text::Unclean.text(lang).to_owned(),
            Setting::StaticMembership => result::static_membership(lang),
            setting => setting.row().name.to_owned(),
        }
    }
}

impl Side {
    #[must_use]
    pub fn label(&self, lang: Lang) -> String {
        match self.value.parse() {
            Ok(true) => Text::On.text(lang).to_owned(),
            Ok(false) => Text::Off.text(lang).to_owned(),
            Err(_) => self.value.clone(),
        }
    }
}
