//! Finds out on a copy of the cluster whether a wait will come true, so that a reader never sits through one that won't.

use highwater_engine::Cluster;
use highwater_engine::pair::{Clusters, Events};

use super::Deadline;
use crate::budget::{self, WORK_MAX};
use crate::condition::{Claim, Condition};
use crate::judge;

/// What will become of a wait.
pub(super) enum Forecast {
    /// It comes true, or the script is stopped before.
    Ends,
    /// It doesn't. The script waits for this instead, or for nothing.
    Never(Option<Condition>),
    /// The script has looked ahead as much as it may.
    OverBudget,
}

/// The work of looking ahead. It is not part of the run, and has a budget of its own.
#[derive(Default)]
pub(super) struct Lookahead {
    work: u32,
}

impl Lookahead {
    pub(super) fn forecast(
        &mut self,
        now: &Clusters,
        wanted: &Condition,
        stops: &[(u32, Condition)],
    ) -> Forecast {
        let ends = |cluster: &Clusters| {
            judge::holds_in(cluster, wanted)
                || stops.iter().any(|(_, stop)| judge::holds_in(cluster, stop))
        };
        if ends(now) {
            return Forecast::Ends;
        }
        let substitute = Condition::all(
            wanted.parts().iter().map(|part| decided(now.source(), &part.claim)).collect(),
        );
        let mut deadline = Deadline::starting(now);
        let (mut cluster, mut events) = (now.clone(), Events::default());
        let mut is_decided = false;
        // A wait that costs more than a whole run can't end. After that much, nothing more is expected of a quiet cluster.
        let is_hurried = self.work > WORK_MAX;
        let limit = self.work + if is_hurried { WORK_MAX / 8 } else { WORK_MAX };
        self.work += now.source().ledger().record_count();
        while !ends(&cluster) {
            is_decided = is_decided || judge::holds_in(&cluster, &substitute);
            let gives_up = self.work > limit || is_hurried && is_decided && cluster.is_quiet();
            if gives_up || !deadline.allows_step(&cluster) {
                return Forecast::Never(is_decided.then_some(substitute));
            }
            if self.work > 4 * WORK_MAX {
                return Forecast::OverBudget;
            }
            cluster.step_or_skip(deadline.latest, &mut events);
            events.iter_mut().for_each(Vec::clear);
            self.work += budget::step_of(&cluster) + cluster.source().ledger().record_count() / 128;
        }
        Forecast::Ends
    }
}

/// The condition under which the matter of a claim is decided, one way or the other.
fn decided(cluster: &Cluster, claim: &Claim) -> Condition {
    let ledger = cluster.ledger();
    let partition_of = |name: &str| ledger.by_name(name).map(|id| ledger.batch(id).partition);
    let at_once = Claim::All(Vec::new());
    Condition::is(match claim {
        Claim::Compare(_, claim) => return decided(cluster, claim),
        Claim::Pending(record)
        | Claim::Acked(record)
        | Claim::Refused(record, _)
        | Claim::Unknown(record, _) => Claim::Answered(record.clone()),
        Claim::Leader(partition, _) | Claim::Epoch(partition, _) => {
            Claim::ElectionDecided(*partition)
        }
        Claim::Isr(partition, _)
        | Claim::IsrHas(partition, _)
        | Claim::IsrOrder(partition, _)
        | Claim::IsrSize(partition, _)
        | Claim::Elr(partition, _) => Claim::IsrSettled(*partition),
        Claim::Lost(record) | Claim::Kept(record) => {
            partition_of(&record.batch).map_or(at_once, Claim::FailoverDone)
        }
        Claim::Leo(partition, broker, _)
        | Claim::Hw(partition, broker, _)
        | Claim::Fetching(partition, broker)
            if cluster.replica(*broker, *partition).is_none() =>
        {
            at_once
        }
        Claim::Has(broker, record)
            if partition_of(&record.batch)
                .and_then(|id| cluster.replica(*broker, id))
                .is_none() =>
        {
            at_once
        }
        Claim::Up(broker) | Claim::Down(broker) | Claim::Fenced(broker)
            if cluster.broker(*broker).is_none() =>
        {
            at_once
        }
        _ => Claim::Quiet,
    })
}
