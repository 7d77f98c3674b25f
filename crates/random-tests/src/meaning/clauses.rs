//! The clauses of a caption that sums up the events between two positions.

use highwater_assessment::narration;
use highwater_engine::event::RemovedBy;
use highwater_engine::ledger::{Batch, ProduceOutcome};
use highwater_engine::verdict::Verdict;
use highwater_engine::{Event, Fact, Node, PartitionId, Stop};
use highwater_messages::record_label;
use highwater_messages::step::{Clause, Records};
use highwater_protocol::RecordId;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;

use super::evidence::Evidence;
use super::state::{State, set};
use super::{Report, claims_nothing};

pub(super) fn check(report: &mut Report, evidence: &Evidence<'_>, from: usize, to: usize) {
    let run = evidence.run;
    let (clauses, _) = narration::clauses(run, from, to);
    let (cluster, events) = (run.state_at(to), narration::events_between(run, from, to));
    let step = Step { evidence, state: State(&cluster), events };
    for clause in clauses {
        let holds = step.state.data_partitions().any(|id| step.holds(&clause, id) == Some(true));
        report.check(step.state, &clause, holds);
    }
}

struct Step<'a> {
    evidence: &'a Evidence<'a>,
    state: State<'a>,
    events: Vec<&'a Event>,
}

impl Step<'_> {
    fn holds(&self, clause: &Clause, id: PartitionId) -> Option<bool> {
        let (state, known) = (self.state, self.state.registration(id)?);
        let each = |nodes: &[Node], is_meant: &dyn Fn(Node, &Fact) -> bool| {
            nodes.iter().all(|node| self.has(|it| is_meant(*node, it)))
        };
        let has = |node: &Node, record| matches!(*node, Node::Broker(broker) if state.holds(broker, record));
        Some(match clause {
            Clause::Stopped(nodes, how) => {
                each(nodes, &|node, it| stopped(it) == Some((node, *how)))
            }
            Clause::Started(nodes) => each(nodes, &|node, it| started(it) == Some(node)),
            Clause::Restarted(nodes) => {
                each(nodes, &|node, it| started(it) == Some(node))
                    && each(nodes, &|node, it| stopped(it).is_some_and(|it| it.0 == node))
            }
            Clause::ShuttingDown(nodes) => each(nodes, &|node, it| {
                matches!(
                    *it,
                    Fact::ShutdownStarted { broker }
                        if node == Node::Broker(broker)
                )
            }),
            Clause::Halted(nodes) => each(nodes, &|node, it| {
                matches!(
                    *it,
                    Fact::CutRefused { broker, .. }
                        if node == Node::Broker(broker)
                )
            }),
            Clause::Fetched(nodes) => each(nodes, &|node, it| {
                matches!(
                    *it,
                    Fact::Replicated { broker, .. }
                        if node == Node::Broker(broker)
                )
            }),
            Clause::Host(nodes, done) => each(nodes, &|node, it| {
                matches!(
                    *it,
                    Fact::HostChanged { broker, action }
                        if (node, *done) == (Node::Broker(broker), action)
                )
            }),
            Clause::NoLongerSlow(nodes) => each(nodes, &|node, it| match *it {
                Fact::Slowed { broker, extra: 0 } => node == Node::Broker(broker),
                Fact::MemberSlowed { member, extra: 0 } => node == Node::Member(member),
                _ => false,
            }),
            Clause::Slowed(nodes) => each(nodes, &|node, it| match *it {
                Fact::Slowed { broker, extra: 1.. } => node == Node::Broker(broker),
                Fact::MemberSlowed { member, extra: 1.. } => node == Node::Member(member),
                _ => false,
            }),
            Clause::Disconnected(node, others) => others.iter().all(|it| state.is_cut(*node, *it)),
            Clause::Reconnected(node, others) => others.iter().all(|it| !state.is_cut(*node, *it)),
            Clause::RackLink { racks, is_cut } => {
                let config = state.config();
                let rack = |node| config.rack_of(node).map(|it| config.rack_name(it));
                let nodes = |index: usize| {
                    state
                        .brokers()
                        .iter()
                        .map(|it| it.node())
                        .filter(move |it| rack(*it) == Some(&racks[index]))
                };
                nodes(0).all(|a| nodes(1).all(|b| state.is_cut(a, b) == *is_cut))
            }
            Clause::Configured(_, text) | Clause::ClusterConfigured(_, text) => {
                self.has(|it| match it {
                    Fact::Finalized { kafka } => {
                        kafka.finalized().is_some_and(|level| level.name() == text)
                    }
                    Fact::ClusterMinIsrSet { value }
                    | Fact::InheritedMinIsrLowered { to: value, .. }
                    | Fact::MinInsyncReplicasSet { value, .. } => value.to_string() == *text,
                    Fact::UncleanElectionSet { value, .. } => {
                        (*value == UncleanElection::Enabled).to_string() == *text
                    }
                    _ => false,
                })
            }
            Clause::ReadReplica(broker) => state.read_replica()? == *broker,
            Clause::Elected(broker, how) => self.has(|it| {
                matches!(
                    it,
                    Fact::LeaderElected { partition, leader, from, .. }
                        if (*partition, leader, from) == (id, broker, how)
                )
            }),
            Clause::Leader(broker) => known.leader? == *broker,
            Clause::NoLeader => known.leader.is_none(),
            Clause::NoEligibleLeader => {
                known.leader.is_none()
                    && known.isr.iter().chain(&known.elr).all(|it| !state.is_available(*it, id))
            }
            Clause::AwaitingElection => {
                !state.leads(known.leader?, id)
                    && !self.has(|it| {
                        matches!(
                            *it,
                            Fact::LeaderElected { partition, .. }
                                if partition == id
                        )
                    })
            }
            Clause::Isr { isr, elr } => (set(isr), set(elr)) == (set(&known.isr), set(&known.elr)),
            Clause::Reassigned(replicas) => *replicas == known.replicas,
            Clause::Written { records, result, holders } => self.all(records, |record, batch| {
                let has_result = match result {
                    ProduceOutcome::Acked(_) => {
                        matches!(batch.outcome, ProduceOutcome::Acked(_))
                            && batch.acks != Acks::None
                    }
                    other => batch.outcome == *other,
                };
                let last = RecordId(batch.first.0 + batch.count - 1).max(record);
                has_result && holders.iter().all(|it| has(it, last))
            }),
            Clause::SentWithoutAck(records) => {
                self.all(records, |_, batch| batch.acks == Acks::None)
            }
            Clause::Lost(records) => self.all(records, |record, batch| {
                batch.acks != Acks::None && self.evidence.missed.contains(&record)
            }),
            Clause::SentLost(records) => {
                let lost = self.evidence.lost(state);
                self.all(records, |record, batch| {
                    batch.acks == Acks::None && lost.contains(&record)
                })
            }
            Clause::Restored(records) => {
                self.all(records, |record, _| !self.evidence.missed.contains(&record))
            }
            Clause::NewLeaderDown(broker) => known.leader? == *broker && !state.leads(*broker, id),
            Clause::MetadataLost => {
                self.has(|fact| matches!(fact, Fact::Broken(Verdict::MetadataLost(_))))
            }
            Clause::TombstoneMissed(id, name) => self.has(|it| {
                matches!(
                    it,
                    Fact::Broken(Verdict::TombstoneMissed { broker, key, .. })
                        if (broker, &**key) == (id, name)
                )
            }),
            Clause::NotLost(name) => !self
                .evidence
                .lost(state)
                .contains(&state.ledger().batch(state.ledger().by_name(name)?).first),
            Clause::LostCommit => {
                self.evidence.missed.iter().any(|it| state.ledger().commit_in(*it).is_some())
            }
            Clause::Diverged(at) => self.has(|it| {
                matches!(
                    it,
                    Fact::Broken(Verdict::Diverged { offset, .. })
                        if offset == at
                )
            }),
            Clause::Truncated(nodes, records) | Clause::Unflushed(nodes, records) => {
                let is_power_cut = matches!(clause, Clause::Unflushed(..));
                let had = |node: &Node, record| {
                    matches!(
                        *node,
                        Node::Broker(it)
                            if self.evidence.stored.contains(&(record, it))
                    )
                };
                each(nodes, &|node, it| {
                    matches!(
                        *it,
                        Fact::Removed { broker, by, .. }
                            if node == Node::Broker(broker) && (by == RemovedBy::PowerCut) == is_power_cut
                    )
                }) && self.all(records, |record, _| {
                    nodes.iter().all(|it| had(it, record) && !has(it, record))
                })
            }
            Clause::NoReplica(broker) => state.log(*broker, id).is_none(),
            Clause::LogEnd(broker, end) => state.log(*broker, id)?.end() == *end,
            Clause::LeaderHighWatermark(at) | Clause::HighWatermarkHeld(at) => {
                state.log(known.leader?, id)?.high_watermark() == *at
            }
            Clause::FollowerHighWatermark(nodes, at) => nodes.iter().all(|it| {
                matches!(
                    *it,
                    Node::Broker(it)
                        if state.log(it, id).is_some_and(|log| log.high_watermark() == *at)
                )
            }),
            Clause::Consumed(at) => state.consumer()?.position == *at,
            Clause::Processed(records) | Clause::ProcessedBy(_, records) => {
                let done = self
                    .events
                    .iter()
                    .filter(|it| matches!(it.fact, Fact::WorkDone { .. }))
                    .count();
                match *records {
                    Records::Sized(bytes, _) => {
                        let ledger = state.ledger();
                        let processed = (0..ledger.record_count()).map(RecordId).filter(|record| {
                            state.groups().any(|group| group.times_done(*record) > 0)
                        });
                        done > 0 && bytes <= processed.map(|record| ledger.size_of(record)).sum()
                    }
                    Records::Counted(count) => count as usize <= done,
                    Records::Named(_) => false,
                }
            }
            Clause::Committed(at) => state.committed(id)? == *at,
            Clause::CommitFailed => self.has(|it| matches!(it, Fact::OffsetCommitRefused { .. })),
            Clause::Application(fact) => self.has(|it| it == fact),
            Clause::ActiveController(active) => {
                state.active_controller().map(|it| it.id) == *active
            }
            Clause::In(names, clause) => names.split(", ").all(|name| {
                state.partitions().any(|id| {
                    state.config().partition_name(id) == name
                        && self.holds(clause, id) == Some(true)
                })
            }),
            Clause::Nothing => claims_nothing("it stands for an empty list of clauses"),
        })
    }

    fn has(&self, is_meant: impl Fn(&Fact) -> bool) -> bool {
        self.events.iter().any(|it| is_meant(&it.fact))
    }

    /// Whether the named records are such, or at least as many as are counted.
    fn all(&self, records: &Records, is_meant: impl Fn(RecordId, &Batch) -> bool) -> bool {
        let ledger = self.state.ledger();
        let meant = || {
            (0..ledger.record_count())
                .rev()
                .map(RecordId)
                .filter(|it| self.state.batch_of(*it).is_some_and(|batch| is_meant(*it, batch)))
        };
        match records {
            Records::Named(names) => names
                .iter()
                .all(|name| meant().any(|it| record_label(&ledger.record_name(it)) == *name)),
            Records::Sized(bytes, _) => {
                *bytes
                    <= meant()
                        .filter_map(|it| {
                            Some(
                                self.state.batch_of(it)?.appends.len().max(1) as u64
                                    * ledger.size_of(it),
                            )
                        })
                        .sum()
            }
            // A log can have a record more than once.
            Records::Counted(count) => {
                *count as usize
                    <= meant()
                        .filter_map(|it| Some(self.state.batch_of(it)?.appends.len().max(1)))
                        .sum()
            }
        }
    }
}

fn stopped(fact: &Fact) -> Option<(Node, Stop)> {
    match *fact {
        Fact::Stopped { broker, how } => Some((Node::Broker(broker), how)),
        Fact::ControllerStopped { controller, how } => Some((Node::Voter(controller), how)),
        Fact::MemberStopped { member, how } => Some((Node::Member(member), how)),
        Fact::ProducerCrashed => Some((Node::Producer, Stop::Crash)),
        _ => None,
    }
}

fn started(fact: &Fact) -> Option<Node> {
    match *fact {
        Fact::Started { broker } => Some(Node::Broker(broker)),
        Fact::ControllerStarted { controller } => Some(Node::Voter(controller)),
        Fact::MemberStarted { member } => Some(Node::Member(member)),
        Fact::ProducerStarted => Some(Node::Producer),
        _ => None,
    }
}
