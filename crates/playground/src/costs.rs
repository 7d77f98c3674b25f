//! The line below each control: what its value buys, and what it costs.

use crate::recommendation::down_until_writes_stop;
use highwater_assessment::outcome::ack_latency;
use highwater_assessment::remarks;
use highwater_messages::{Lang, tradeoffs as words};
use highwater_protocol::leader::effective_min_isr;
use highwater_protocol::produce::Acks;
use highwater_scenario::Settings;
use highwater_trials::comparison::FailureScenario;
use highwater_trials::grid::slider_position;

/// One line for each control.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Costs {
    /// The replication factor.
    pub rf: String,
    /// `min.insync.replicas`.
    pub min_isr: String,
    /// Unclean election.
    pub unclean: String,
    /// `acks`, with the time that it takes on a healthy cluster.
    pub acks: String,
}

impl Costs {
    /// The lines for these settings, given the run without a failure.
    #[must_use]
    pub fn of(healthy: &FailureScenario, settings: &Settings, lang: Lang) -> Costs {
        let at = slider_position(&healthy.scenario, settings);
        let acks = healthy.scenario.effective_settings(settings).acks().unwrap_or(Acks::All);
        let kafka = settings.kafka(&healthy.scenario);
        let (rf, min) =
            (usize::from(at.rf), effective_min_isr(at.min_isr.into(), at.rf.into(), kafka));
        let latency = healthy.play(settings).and_then(|cell| cell.outcome.ack_latency_p50);
        let latency = latency.map_or("–".to_owned(), |ms| ack_latency(lang, ms));
        Costs {
            rf: if rf == 1 { words::rf_one(lang) } else { words::rf_many(lang, rf) },
            min_isr: match min {
                2.. if acks != Acks::All && kafka.gates_high_watermark() => {
                    words::min_uncommitted(lang, acks.name())
                }
                _ if acks != Acks::All => words::min_ignored(lang, acks.name()),
                _ if min > rf => words::min_unreachable(lang),
                1 => words::min_one(lang),
                _ if min == rf => words::min_all(lang, min),
                _ => words::min_some(lang, min, down_until_writes_stop(rf, min)),
            },
            unclean: match (at.unclean, kafka.supports_unclean_setting()) {
                (true, true) => words::unclean_on(lang),
                (true, false) => words::unclean_ignored(lang),
                (false, _) => words::unclean_off(lang),
            },
            acks: match acks {
                Acks::None => words::acks_none(lang),
                Acks::Leader => words::acks_leader(lang, latency),
                Acks::All if remarks::has_old_clients(kafka) && settings.client().is_none() => {
                    words::acks_not_default(lang, latency)
                }
                Acks::All => words::acks_all(lang, latency),
            },
        }
    }
}
