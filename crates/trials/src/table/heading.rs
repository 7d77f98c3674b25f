//! What stands above a column.

use highwater_assessment::assessment::slider_position;
use highwater_messages::{Lang, tradeoffs as words};
use highwater_protocol::produce::Acks;
use highwater_scenario::Setup;

use super::Table;

pub struct Heading {
    /// What the column has and the other one does not; empty if there is nothing.
    pub differences: String,
    /// Each zone with its replicas of the first partition and its controllers: `a ■■ ◆`.
    pub zones: Vec<String>,
    /// Its replication factor, minimum and `acks`.
    pub settings: String,
}

impl Table<'_> {
    #[must_use]
    pub fn heading(&self, index: usize, lang: Lang) -> Heading {
        let column = self.columns[index].1;
        let other = self.columns.get(1 - index).filter(|(_, other)| !column.plays_like(*other));
        let Setup { scenario, settings } = column.setup();
        let (at, config) = (slider_position(&scenario, &settings), settings.config(&scenario));
        let replicas = config.topics.first().and_then(|topic| topic.assignments.first());
        let zones = config.distinct_racks().filter_map(|(rack, name)| {
            let replicas = replicas?.iter().filter(|id| config.rack_of_broker(**id) == Some(rack));
            let voters = config.controllers.voters();
            let voters = voters.iter().filter(|id| config.rack_of_controller(*id) == Some(rack));
            let marks = ["■".repeat(replicas.count()), "◆".repeat(voters.count())];
            Some(format!("{name} {}", marks.join(" ").trim()).trim_end().to_owned())
        });
        let acks = settings.acks().unwrap_or(Acks::All).name();
        Heading {
            differences: other.map(|(_, other)| column.title(*other, lang)).unwrap_or_default(),
            zones: zones.collect(),
            settings: words::column_settings(lang, at.rf, at.min_isr, acks),
        }
    }
}
