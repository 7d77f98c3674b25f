//! A schedule as somebody would tell it: a scenario in which followers fetch by themselves.
//!
//! [`Kafka::scenario`] has every exchange of a schedule and holds all others back, so that the engine does step by step
//! what was found. It is to be checked, not to be watched. Here everything takes its course; only those who run and
//! never get the record are cut off from those who have it. That this comes to the same end is no matter of course:
//! whoever shows such a scenario plays it first.

use highwater_protocol::control::UncleanElection;
use highwater_protocol::{BrokerId, RecordId};

use crate::kafka::ledger::RecordOutcome;
use crate::kafka::model::Kafka;
use crate::kafka::settings::Forbidden;
use crate::kafka::step::{Disturbance, Step};
use crate::kafka::world::World;

impl Kafka {
    /// The scenario, up to what the question asks about; its lines after the name, which the caller gives it. `None` if a
    /// step can't happen when its turn comes, or would need more than brokers that stop and start.
    #[must_use]
    pub fn plain_scenario(&self, steps: &[Step]) -> Option<String> {
        let steps = self.in_plain_order(steps)?;
        let worlds = self.follow(&steps)?;
        let mut lines = vec![self.cluster()];
        for (step, around) in steps.iter().zip(worlds.windows(2)) {
            let [before, after] = around else { continue };
            if !matches!(step, Step::Exchange(_)) {
                lines.push(self.told(*step, before, &worlds)?);
            }
            // Nobody writes before the sessions have run out, so the schedule need not say that they do.
            if let Step::Fault(Disturbance::Crash(dead) | Disturbance::PowerCut(dead)) = step
                && self.question() == Forbidden::WriteBlocked
            {
                lines.push(format!("until fenced {}", dead.0));
            }
            if !before.is_acked() && after.is_acked() {
                lines.push("until acked r1".to_owned());
            }
        }
        match self.question() {
            Forbidden::WriteBlocked => lines.push(format!(
                "produce r1 acks={}\nwait 1s\nexpect not acked r1",
                self.settings().acks.name()
            )),
            _ => lines.push("until lost r1".to_owned()),
        }
        lines.push(String::new());
        Some(lines.join("\n"))
    }

    /// The same steps in an order in which nobody has to be held back, if that leads there as well: who is stopped before
    /// it gets the record is stopped first, and who starts again does so at the end.
    fn in_plain_order(&self, steps: &[Step]) -> Option<Vec<Step>> {
        let (with, _) = self.holders(&self.follow(steps)?);
        let place = |step: &&Step| match step {
            Step::Fault(Disturbance::CleanStop(broker)) if !with.contains(broker) => 0,
            Step::Start(_) => 2,
            _ => 1,
        };
        let of = |wanted| {
            steps.iter().filter(|step| place(step) == wanted).copied().collect::<Vec<Step>>()
        };
        let plain = [of(0), of(1), of(2)].concat();
        let end = self.follow(&plain).and_then(|mut worlds| worlds.pop());
        let is_as_good = end.is_some_and(|world| self.breaks(&world));
        Some(if is_as_good { plain } else { steps.to_vec() })
    }

    /// Who has the produced record at some time, and who never does.
    fn holders(&self, worlds: &[World]) -> (Vec<BrokerId>, Vec<BrokerId>) {
        let record = self.first_record();
        self.brokers().partition(|id| worlds.iter().any(|world| world.has(*id, record)))
    }

    fn cluster(&self) -> String {
        let settings = self.settings();
        format!(
            "cluster brokers={rf} generation={}\ntopic t rf={rf} min.insync.replicas={} \
             unclean.leader.election.enable={}\npreload t-0 name=old records={} epoch=0",
            settings.generation,
            settings.min_insync_replicas,
            settings.unclean == UncleanElection::Enabled,
            settings.preloaded,
            rf = settings.replication_factor,
        )
    }

    fn told(&self, step: Step, before: &World, worlds: &[World]) -> Option<String> {
        Some(match step {
            Step::Write => {
                let cuts =
                    self.apart(before, worlds).map(|(a, b)| format!("cut {} {}\n", a.0, b.0));
                let acks = self.settings().acks.name();
                format!("{}produce r1 acks={acks}", cuts.collect::<String>())
            }
            Step::Fence(BrokerId(broker)) => format!("until fenced {broker}"),
            Step::Start(BrokerId(broker)) => format!("start {broker}\nuntil up {broker}"),
            Step::Fault(Disturbance::CleanStop(BrokerId(id))) => {
                format!("stop {id} clean\nuntil down {id}")
            }
            Step::Fault(Disturbance::Crash(BrokerId(broker))) => format!("stop {broker} crash"),
            Step::Fault(Disturbance::PowerCut(BrokerId(broker))) => {
                format!("stop {broker} power-cut")
            }
            _ => return None,
        })
    }

    /// Who runs at the write and never gets the record, with each who has it at some time.
    fn apart(&self, now: &World, worlds: &[World]) -> impl Iterator<Item = (BrokerId, BrokerId)> {
        let (with, without) = self.holders(worlds);
        let late: Vec<BrokerId> = without.into_iter().filter(|id| now.runs(*id)).collect();
        late.into_iter().flat_map(move |a| with.clone().into_iter().map(move |b| (a, b)))
    }
}

impl World {
    fn has(&self, broker: BrokerId, record: RecordId) -> bool {
        let mut entries = self.replica(broker).into_iter().flat_map(|copy| copy.log.entries());
        entries.any(|entry| entry.record == record)
    }

    fn is_acked(&self) -> bool {
        self.ledger.records().any(|written| written.fate == RecordOutcome::Acked)
    }
}
