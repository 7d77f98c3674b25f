//! What the drawer's tables share: a run as a button, and the triangle of replication factors and minimums.

use highwater_assessment::assessment::Assessment;
use highwater_scenario::sweep::{Position, RF_MAX};
use highwater_storyboard::label::{CellLabel, Severity};
use yew::prelude::*;

use super::Ui;
use crate::intent::Intent;

/// A cell that can be pressed to watch its run.
pub(super) struct CellButton {
    pub id: String,
    /// Its row and column, for a screen reader.
    pub name: String,
    /// `None` while the run has not been played.
    pub label: Option<CellLabel>,
    /// The run whose figures its tooltip lists.
    pub result: Option<Assessment>,
    pub is_current: bool,
    pub intent: Option<Intent>,
}

impl CellButton {
    pub(super) fn view(self, ui: &Ui) -> Html {
        let CellLabel { severity, headline, details } = self.label.unwrap_or(CellLabel {
            severity: Severity::Unknown,
            headline: "…".to_owned(),
            details: Vec::new(),
        });
        let class = severity_class(severity);
        let title = self.result.map(|cell| {
            let figures = cell.figures(ui.lang);
            figures.map(|(name, value)| format!("{name}: {value}")).collect::<Vec<_>>().join("\n")
        });
        let spoken =
            [std::slice::from_ref(&headline), &details].concat().join(", ").replace(".,", ".");
        html! {
            <button type="button" {class} {title} aria-current={self.is_current.to_string()} data-testid={self.id}
                aria-label={format!("{}: {spoken}", self.name)} onclick={self.intent.map(|it| ui.send(it))}>
                { headline }
                for detail in details { { " " }<small>{ detail }</small> }
            </button>
        }
    }
}

/// A table with a cell for each replication factor and minimum.
pub(super) fn position_table(unclean: bool, cell: impl Fn(Position) -> Html) -> Html {
    html! {
        <table>
            <thead><tr>
                <th scope="col">{ "min ISR" }</th>
                for min in 1..=RF_MAX { <th scope="col">{ min }</th> }
            </tr></thead>
            <tbody>
                for rf in 1..=RF_MAX {
                    <tr>
                        <th scope="row">{ format!("RF {rf}") }</th>
                        for min_isr in 1..=rf { <td>{ cell(Position { rf, min_isr, unclean }) }</td> }
                    </tr>
                }
            </tbody>
        </table>
    }
}

/// A position, for a screen reader.
pub(super) fn position_name(at: Position) -> String {
    format!("RF {}, min ISR {}", at.rf, at.min_isr)
}

/// The class that gives a result its colour.
pub(super) fn severity_class(severity: Severity) -> &'static str {
    match severity {
        Severity::Good => "good",
        Severity::Outage => "warn",
        Severity::LongOutage => "warn long",
        Severity::Loss => "loss",
        Severity::Unknown => "unknown",
    }
}
