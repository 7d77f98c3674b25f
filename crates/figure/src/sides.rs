//! The settings on each side of a figure's switch.

use highwater_protocol::KafkaVersion;
use highwater_scenario::Settings;
use highwater_scenario::concept::Detail;
use highwater_scenario::model::Scenario;

pub(crate) struct Side {
    /// What the scenario's `contrast` says.
    pub(crate) written: Settings,
    /// The same together with the figure's settings.
    pub(crate) played: Settings,
    /// Whether the figure's settings are on this side.
    pub(crate) is_chosen: bool,
}

/// A value that is on neither side of the switch takes the place of the switch.
pub(crate) fn of(scenario: &Scenario, settings: &Settings) -> Vec<Side> {
    let wanted = scenario.effective_settings(settings);
    let side = |written: Settings| Side {
        written,
        played: written.over(settings),
        is_chosen: written.over(&wanted) == wanted,
    };
    match scenario.contrast() {
        Some(sides) if sides.iter().any(|it| it.over(settings) == settings.over(it)) => {
            sides.map(side).into()
        }
        sides => sides
            .and_then(|it| of_releases(it, settings))
            .unwrap_or_else(|| vec![side(Settings::NONE)]),
    }
}

/// The side on which a figure opens: that of its settings, or the one that its text shows, or that of the scenario's own.
pub(crate) fn opening(scenario: &Scenario, settings: &Settings, sides: &[Side]) -> Option<usize> {
    let shown = scenario.details().iter().rev().find_map(|detail| match detail {
        Detail::Side(side) if *settings == Settings::NONE => Some(usize::from(*side)),
        _ => None,
    });
    shown.or_else(|| sides.iter().position(|side| side.is_chosen))
}

/// A switch between generations becomes one between releases, if the settings name one of those.
fn of_releases(sides: [Settings; 2], settings: &Settings) -> Option<Vec<Side>> {
    let chosen = settings.chosen_kafka().ok()??;
    let side = |written: Settings| {
        let kafka = KafkaVersion::typical_of(written.generation()?);
        Some(Side {
            written,
            played: Settings::of_kafka(kafka).over(&settings.without_version()),
            is_chosen: kafka == chosen,
        })
    };
    let sides: Vec<Side> = sides.into_iter().map(side).collect::<Option<_>>()?;
    sides.iter().any(|it| it.is_chosen).then_some(sides)
}
