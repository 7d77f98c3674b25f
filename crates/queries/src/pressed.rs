//! From an answer through the page to the explorer: what is searched for when a button is pressed.

use highwater_explorer::kafka::Guard;
use highwater_explorer::map::Measure;

/// A button of an answer that starts a search. Its text stands in the attribute `data-search`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SearchButton<'a> {
    /// A figure of the safety map, under the settings of its cell.
    Cell {
        /// The figure.
        measure: Measure,
        /// The settings, as a link has them.
        settings: &'a str,
    },
    /// A guard, where it matters.
    Guard {
        /// The guard.
        guard: Guard,
        /// Whether it is in force.
        is_on: bool,
    },
}

impl SearchButton<'_> {
    /// The button as text.
    #[must_use]
    pub fn write(self) -> String {
        match self {
            SearchButton::Cell { measure, settings } => {
                format!("cell {} {settings}", measure.name())
            }
            SearchButton::Guard { guard, is_on } => {
                format!("guard {} {}", guard.name(), if is_on { ON } else { OFF })
            }
        }
    }

    /// Reads what a button has; `None` if it is no such text.
    #[must_use]
    pub fn read(text: &str) -> Option<SearchButton<'_>> {
        let (kind, rest) = text.split_once(' ')?;
        let (name, value) = rest.split_once(' ').unwrap_or((rest, ""));
        match (kind, value) {
            ("cell", settings) => {
                Some(SearchButton::Cell { measure: Measure::by_name(name)?, settings })
            }
            ("guard", ON | OFF) => {
                Some(SearchButton::Guard { guard: Guard::by_name(name)?, is_on: value == ON })
            }
            _ => None,
        }
    }
}

const ON: &str = "on";
const OFF: &str = "off";
