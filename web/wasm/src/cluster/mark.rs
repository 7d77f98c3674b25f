//! The marks of brokers, racks and checks.

use highwater_cluster_check::Harm;
use highwater_cluster_check::cluster::{CheckStatus, Risk};
use highwater_messages::{Lang, cluster as text};
use yew::prelude::*;

/// A colour, with a symbol and a name that say the same.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Mark {
    Risk(Risk),
    /// A check that warns, or a broker or rack that is out of sync. Losing that broker may do no further harm.
    Warning,
    /// A check that the answer does not need, and that had no input.
    NotChecked,
    Down,
    TakenDown,
}

impl Mark {
    pub(super) fn of_harm(harm: Harm) -> Mark {
        match harm {
            Harm::None => Mark::Risk(Risk::Safe),
            Harm::Routine => Mark::NotChecked,
            Harm::NotKnown => Mark::Risk(Risk::Unknown),
            Harm::UnknownError | Harm::Degraded | Harm::LossAfterTwoFaults => Mark::Warning,
            Harm::OutageAfterFault | Harm::Outage => Mark::Risk(Risk::StopsWrites),
            Harm::LossAfterFault | Harm::Loss => Mark::Risk(Risk::LosesData),
        }
    }

    pub(super) fn class(self) -> &'static str {
        match self {
            Mark::Risk(Risk::Safe) => "safe",
            Mark::Risk(Risk::Unknown) => "unknown",
            Mark::Risk(Risk::StopsWrites) => "stops-writes",
            Mark::Risk(Risk::LosesData) => "loses-data",
            Mark::Warning => "warning",
            Mark::NotChecked => "not-checked",
            Mark::Down => "down",
            Mark::TakenDown => "taken-down",
        }
    }

    pub(super) fn name(self, lang: Lang) -> String {
        match self {
            Mark::Risk(Risk::Safe) => text::risk_safe(lang),
            Mark::Risk(Risk::Unknown) => text::risk_unknown(lang),
            Mark::Risk(Risk::StopsWrites) => text::risk_outage(lang),
            Mark::Risk(Risk::LosesData) => text::risk_loss(lang),
            Mark::Warning => text::lagging(lang),
            Mark::NotChecked => CheckStatus::NotChecked.label(lang),
            Mark::Down => text::down(lang),
            Mark::TakenDown => text::taken_down(lang),
        }
    }

    pub(super) fn symbol(self) -> Html {
        let d = match self {
            Mark::Risk(Risk::Safe) => "M3 8.5l3.5 3.5L13 4.5",
            Mark::Risk(Risk::Unknown) => "M5 5.5a3 3 0 1 1 4.5 2.6Q8 9 8 10M8 13.5v.1",
            Mark::Risk(Risk::StopsWrites) => "M5.5 3.5v9m5-9v9",
            Mark::Risk(Risk::LosesData) => "M4 4l8 8m0-8l-8 8",
            Mark::Warning => "M8 3v6M8 12.5v.1",
            Mark::NotChecked => "M4 8h8",
            Mark::Down => "M8 3v10M4 9l4 4l4-4",
            Mark::TakenDown => "M8 2v6M4.5 5a5 5 0 1 0 7 0",
        };
        html! { <svg class="symbol" viewBox="0 0 16 16" aria-hidden="true"><path {d} /></svg> }
    }

    pub(super) fn badge(self, lang: Lang) -> Html {
        html! { <span class={classes!("badge", self.class())}>{ self.symbol() }{ self.name(lang) }</span> }
    }
}
