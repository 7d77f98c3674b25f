//! A cluster of the engine with one partition of interest, and what is done to it. The engine's verdicts say what is lost.

mod outcomes;
mod setup;
mod symmetry;

pub(crate) use outcomes::{Outcomes, StableIsr, Trial};
pub(crate) use setup::broker_settings;

use highwater_assessment::danger::{FaultInjector, Writes};
use highwater_engine::command::{Election, Node, Produce};
use highwater_engine::verdict::Verdict;
use highwater_engine::{Command, Fact, PartitionId, Stop};
use highwater_protocol::control::UncleanElection;
use highwater_protocol::{BrokerSet, ErrorCode};

use crate::event_kind::EventKind;
use crate::harm::{LostShare, Toll};
use crate::shape::{Setting, Shape, Size, intersection, other_minimum, slots};

/// The batch that every replica has on disk.
pub(crate) const FLUSHED: &str = "old";

/// The batch that was acknowledged last. Replicas that are out of sync lack it.
const UNFLUSHED: &str = "recent";

/// The batch that is written in the described state, or during the change.
const NEW: &str = "new";

/// A fault that strikes some brokers at once, or none.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) struct Event {
    pub(crate) kind: Option<EventKind>,
    pub(crate) brokers: BrokerSet,
}

impl Event {
    pub(crate) const NONE: Event = Event { kind: None, brokers: BrokerSet::EMPTY };

    /// One event for each kind and broker.
    pub(crate) fn each(kinds: &[EventKind], brokers: BrokerSet) -> impl Iterator<Item = Event> {
        kinds.iter().flat_map(move |kind| {
            brokers.iter().map(|id| Event { kind: Some(*kind), brokers: BrokerSet::of(id) })
        })
    }
}

/// The partition during an event, and what is lost after recovery.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Outcome {
    pub(crate) writes: Writes,
    pub(crate) isr_size: usize,
    pub(crate) toll: Toll,
    pub(crate) loses_new_write: bool,
}

impl Outcome {
    pub(crate) fn takes_writes(self) -> bool {
        self.writes == Writes::Taken
    }
}

/// A recorded step.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Step {
    Run(Command),
    Rejected(Command),
    Settle,
}

#[derive(Clone)]
pub(crate) struct Play<'s> {
    pub(crate) shape: &'s Shape,
    injector: FaultInjector,
    steps: Option<Vec<Step>>,
    /// Whether no command has been submitted since the cluster last settled.
    is_settled: bool,
}

impl<'s> Play<'s> {
    /// Submits a command, unless the cluster is already in that state. Returns the controller's error.
    fn run(&mut self, command: Command) -> Option<ErrorCode> {
        self.is_settled = false;
        let applies = self.steps.is_some() && self.injector.cluster.check(&command).is_ok();
        let error = self.injector.submit(&command).into_iter().find_map(|event| match event.fact {
            Fact::RequestRefused { error, .. } => Some(error),
            _ => None,
        });
        if let Some(steps) = self.steps.as_mut().filter(|_| applies) {
            steps.push(if error.is_some() { Step::Rejected(command) } else { Step::Run(command) });
        }
        error
    }

    fn settle(&mut self) {
        if std::mem::replace(&mut self.is_settled, true) {
            return;
        }
        self.injector.settle();
        if let Some(steps) =
            self.steps.as_mut().filter(|steps| matches!(steps.last(), Some(Step::Run(_))))
        {
            steps.push(Step::Settle);
        }
    }

    /// The steps that were recorded since the last call.
    pub(crate) fn take_steps(&mut self) -> Vec<Step> {
        self.steps.as_mut().map(std::mem::take).unwrap_or_default()
    }

    /// Stops brokers one after the other. Those that may not have shut down cleanly crash, if the shape says so.
    pub(crate) fn shut_down(&mut self, brokers: BrokerSet) {
        let Shape { layout, rules } = self.shape;
        let uncertain = intersection(layout.elr, layout.down).union(layout.down_in_isr);
        for id in brokers.iter() {
            let crashes = rules.unclean_shutdown && uncertain.contains(id);
            self.run(Command::Stop(id, if crashes { Stop::Crash } else { Stop::Clean }));
            self.settle();
        }
    }

    fn start(&mut self, brokers: BrokerSet) {
        for id in brokers.minus(self.running()).iter() {
            self.run(Command::Start(id));
        }
        self.settle();
    }

    /// Keeps brokers from catching up.
    fn cut(&mut self, brokers: BrokerSet) {
        for id in brokers.iter() {
            for source in self.shape.layout.complete().without(id).iter() {
                self.run(Command::CutLink(
                    Node::Broker(id.min(source)),
                    Node::Broker(id.max(source)),
                ));
            }
        }
    }

    fn produce(&mut self, name: &str) {
        if self.writes() == Writes::Taken {
            let write = Produce::new(name, self.shape.partition());
            self.run(Command::Produce(Produce { retries: Some(0), ..write }));
            self.settle();
        }
    }

    /// Continues with a write, if the partition accepts it.
    pub(crate) fn written(mut self) -> Play<'s> {
        self.produce(NEW);
        self
    }

    fn set_min_isr(&mut self, value: u8) {
        if self.injector.cluster.min_insync_replicas(PartitionId(0)) != value {
            self.run(Command::SetMinInsyncReplicas(PartitionId(0), value));
            self.settle();
        }
    }

    pub(crate) fn empty_elr(&mut self) {
        let current = self.injector.cluster.min_insync_replicas(PartitionId(0));
        self.set_min_isr(other_minimum(current));
        self.set_min_isr(current);
    }

    /// Applies the change, as far as it gets before new replicas have fetched anything.
    pub(crate) fn change(&mut self) -> Result<(), ErrorCode> {
        let layout = &self.shape.layout;
        if layout.setting.is_some_and(|setting| setting.disables_unclean) {
            self.run(Command::SetUncleanElection(PartitionId(0), UncleanElection::Disabled));
        }
        if let Some(Setting { min_isr: Some(value), .. }) = layout.setting {
            // Overriding an inherited value with the same one also empties the ELR, and the input doesn't show which it is.
            if value == self.shape.rules.min_isr && !self.elr().is_empty() {
                self.set_min_isr(other_minimum(value));
            }
            self.set_min_isr(value);
        }
        self.cut(layout.new_replicas());
        if let Some(target) = &layout.target {
            self.run(Command::Reassign(self.shape.partition(), target.clone()))
                .map_or(Ok(()), Err)?;
        }
        if let Some(Size { replicas, kept, added }) = layout.first
            && (kept, added) != (replicas, 0)
        {
            let target = slots((0..kept).chain(replicas..replicas + added));
            self.run(Command::Reassign(PartitionId(0), target.iter().collect()));
        }
        self.settle();
        Ok(())
    }

    /// What can happen to one broker during a change, the most ordinary first.
    pub(crate) fn events_during_change(&self) -> Vec<Event> {
        use EventKind::{LinkCut, PowerFails, ProcessDies, Restart, Returns};
        let layout = &self.shape.layout;
        let involved = layout.replicas.union(layout.new_replicas()).union(layout.elr);
        let down = involved.minus(self.running());
        let faults =
            Event::each(&[Restart, ProcessDies, LinkCut, PowerFails], involved.minus(down));
        [Event::NONE].into_iter().chain(Event::each(&[Returns], down)).chain(faults).collect()
    }

    /// What can happen to one replica. The order in which stopped ones return matters only without a leader.
    pub(crate) fn events(&self) -> Vec<Event> {
        let running = intersection(self.replicas(), self.running());
        let mut events: Vec<Event> = Event::each(&EventKind::FAULTS, running).collect();
        if self.writes() == Writes::Offline {
            events.extend(Event::each(
                &[EventKind::DiskEmpty, EventKind::Returns],
                self.replicas().minus(running),
            ));
        }
        events
    }

    /// Plays an event and the recovery on a copy.
    pub(crate) fn outcome(&self, event: Event) -> Outcome {
        let mut play = self.clone();
        play.inject(event);
        let (writes, isr_size) = (play.writes(), play.isr().len());
        play.recover(event);
        let is_leaderless = play.writes() == Writes::Offline;
        play.elect_only_replica();
        let share = |name| if name == FLUSHED { LostShare::Everything } else { LostShare::Newest };
        let toll = Toll {
            lost: play.lost().map(share).max().unwrap_or(LostShare::Nothing),
            is_leaderless,
            is_diverged: play
                .violations()
                .any(|verdict| matches!(verdict, Verdict::Diverged { .. })),
            is_unsettled: play.injector.hit_step_limit(),
        };
        Outcome { writes, isr_size, toll, loses_new_write: play.lost().any(|name| name == NEW) }
    }

    pub(crate) fn inject(&mut self, event: Event) {
        let Some(kind) = event.kind else { return };
        for id in event.brokers.iter() {
            self.run(match kind {
                EventKind::Restart => Command::Stop(id, Stop::Clean),
                EventKind::ProcessDies | EventKind::DiskEmpty => Command::Stop(id, Stop::Crash),
                EventKind::PowerFails => Command::Stop(id, Stop::PowerCut),
                EventKind::LinkCut => Command::CutLink(Node::Broker(id), Node::Controller),
                EventKind::Returns => Command::Start(id),
            });
        }
        self.settle();
    }

    /// Repairs the event, and then everything else.
    pub(crate) fn recover(&mut self, event: Event) {
        for id in event.brokers.iter() {
            match event.kind {
                Some(EventKind::DiskEmpty) => self.run(Command::ReplaceDisk(id)),
                Some(EventKind::LinkCut) => {
                    self.run(Command::HealLink(Node::Broker(id), Node::Controller))
                }
                _ => None,
            };
        }
        if event.kind.is_some() {
            self.start(event.brokers);
        }
        self.heal();
    }

    /// A loss shows only in a leader's log. Electing the only replica reveals it, and can't add to it.
    pub(crate) fn elect_only_replica(&mut self) {
        if self.writes() == Writes::Offline && self.replicas().len() == 1 {
            self.run(Command::Elect(self.shape.partition(), Election::Unclean));
            self.settle();
        }
    }

    /// Restores every link and starts every broker, those with all records first.
    pub(crate) fn heal(&mut self) {
        for (a, b) in self.injector.cluster.cut_links().collect::<Vec<_>>() {
            self.run(Command::HealLink(a, b));
        }
        self.start(self.shape.layout.complete());
        self.start(slots(0..self.injector.cluster.brokers().len()));
    }

    pub(crate) fn healed(mut self) -> Play<'s> {
        self.heal();
        self
    }

    pub(crate) fn writes(&self) -> Writes {
        Writes::of(&self.injector.cluster, self.shape.partition())
    }

    pub(crate) fn running(&self) -> BrokerSet {
        let brokers = self.injector.cluster.brokers().iter();
        brokers.filter(|broker| broker.has_process()).map(|broker| broker.id).collect()
    }

    pub(crate) fn replicas(&self) -> BrokerSet {
        let known = self.injector.cluster.registration(self.shape.partition());
        known.iter().flat_map(|known| &known.replicas).copied().collect()
    }

    pub(crate) fn isr(&self) -> BrokerSet {
        let known = self.injector.cluster.registration(self.shape.partition());
        known.iter().flat_map(|known| &known.isr).copied().collect()
    }

    pub(crate) fn elr(&self) -> BrokerSet {
        let known = self.injector.cluster.registration(self.shape.partition());
        known.iter().flat_map(|known| &known.elr).copied().collect()
    }

    /// The names of the acknowledged batches that are lost.
    pub(crate) fn lost(&self) -> impl Iterator<Item = &str> {
        self.violations().filter_map(|verdict| match verdict {
            Verdict::AckedRecordLost(loss) => {
                Some(&*self.injector.cluster.ledger().batch(loss.batch).name)
            }
            _ => None,
        })
    }

    fn violations(&self) -> impl Iterator<Item = &Verdict> {
        let verdicts = self.injector.cluster.verdicts().iter().map(|(_, verdict)| verdict);
        verdicts.filter(|verdict| {
            matches!(verdict, Verdict::AckedRecordLost(_) | Verdict::Diverged { .. })
        })
    }
}
