//! The switch between the two sides of a scenario's `contrast`.

use highwater_scenario::settings::Setting;
use highwater_scenario::{Settings, Timeline};

/// A setting, and the two values that a scenario compares.
pub struct Contrast {
    pub name: &'static str,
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
        let played = scenario.effective_settings(settings).with_acks(Some(run.acks()));
        let side = |written: Settings| Side {
            value: match written.generation() {
                Some(generation) => generation.known_release().to_string(),
                None => setting.row().write(written.get(setting).unwrap_or_default()),
            },
            settings: written.over(settings).without_defaults(scenario),
            is_shown: written.over(&played) == played,
        };
        let is_version = matches!(setting, Setting::Generation | Setting::Kafka);
        Some(Contrast {
            name: if is_version { "Kafka" } else { setting.row().name },
            sides: sides.map(side),
        })
    }
}
