//! How an outage has ended: by itself, or only because the script has brought something back.

use std::ops::Range;

use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;
use highwater_scenario::availability::{OutageCause, Repair, Service};
use serde::{Deserialize, Serialize};

use super::{OUTAGE_MS, WaitsFor};

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Ending {
    /// Something was done during the outage, and the run does not show whether that has ended it.
    #[default]
    Unknown,
    ByItself,
    /// It has ended with a repair, and might have ended by itself later.
    WithRepair,
    /// The script has chosen the length of the wait, so only the time after the repair is a result.
    Repaired {
        by: WaitsFor,
        /// How many outages have needed a repair. The other fields describe the longest.
        count: u32,
        start: Millis,
        waited: Millis,
        recovery: Millis,
    },
}

impl Ending {
    /// The ending of the longest outage that has needed a repair, or else that of all.
    pub(super) fn of(
        run: &Timeline,
        periods: &[(Range<Millis>, Service)],
        outages: &[&Range<Millis>],
        repair: fn(&Service) -> Option<Repair>,
    ) -> Ending {
        let repairs = run.repair_times();
        let within = |outage: &Range<Millis>| {
            let outage = outage.clone();
            periods.iter().filter(move |(period, _)| outage.contains(&period.start))
        };
        let repaired = outages.iter().filter_map(|outage| {
            let waits = within(outage).filter_map(|(period, it)| Some((period, repair(it)?)));
            let (last, repair) = waits.clone().next_back()?;
            let repair = waits.clone().rev().map(|(_, it)| it).fold(repair, Repair::with_earlier);
            let (waited, recovery) =
                (waits.map(|(it, _)| it.end - it.start).sum(), outage.end - last.end);
            // A node that has returned needs some time. Otherwise something else has ended the outage.
            let is_repaired = (recovery > 0 || repair == Repair::Network)
                && repairs.iter().any(|(at, _)| (outage.start..=last.end).contains(at))
                && repairs
                    .iter()
                    .all(|(at, is_start)| *is_start || !(last.end + 1..outage.end).contains(at));
            let by = WaitsFor::repair(run.last_clusters().active(), repair);
            is_repaired.then_some((by, outage.start, waited, recovery))
        });
        let count = repaired.clone().count() as u32;
        let is_left_alone = |outage: &&Range<Millis>| {
            // A group or a transaction can need a node that no stopped partition does.
            let needs_node = within(outage).any(|(_, service)| {
                repair(service).is_some()
                    || matches!(
                        service.read_outage,
                        Some(OutageCause::BlockedCommit | OutageCause::OpenTransaction)
                    )
            });
            let mut during = repairs
                .iter()
                .filter(|(at, _)| (outage.start + OUTAGE_MS..=outage.end).contains(at));
            during.all(|(_, is_start)| *is_start && !needs_node)
        };
        let ends_with_repair = |outage: &Range<Millis>| {
            repairs.iter().any(|(at, _)| (*at..=at + OUTAGE_MS).contains(&outage.end))
        };
        match repaired.max_by_key(|(_, _, waited, _)| *waited) {
            Some((by, start, waited, recovery)) => {
                Ending::Repaired { by, count, start, waited, recovery }
            }
            None if !outages.is_empty() && outages.iter().all(is_left_alone) => Ending::ByItself,
            None if matches!(outages, [only] if ends_with_repair(only)) => Ending::WithRepair,
            None => Ending::Unknown,
        }
    }

    /// What the script has brought back.
    #[must_use]
    pub fn repair(self) -> Option<WaitsFor> {
        match self {
            Ending::Repaired { by, .. } => Some(by),
            Ending::Unknown | Ending::ByItself | Ending::WithRepair => None,
        }
    }
}
