//! The history of a record, and its name.

use highwater_assessment::record::{self, Statement};
use highwater_assessment::{Answer, Moment, changed, html};
use highwater_engine::Fact;
use highwater_engine::event::RemovedBy;
use highwater_engine::ledger::{Batch, ProduceOutcome};
use highwater_engine::verdict::Verdict;
use highwater_messages::difference::{AnswerWord, FateWord};
use highwater_messages::fate::CopyState;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, Offset};

use super::Report;
use super::evidence::Evidence;
use super::state::{State, records, set_of_ids};

/// Checks the first batch, one in the middle, the last, and one that is lost.
pub(super) fn check(report: &mut Report, evidence: &Evidence<'_>, moment: Moment<'_>) {
    let cluster = moment.cluster();
    let state = State(&cluster);
    let (all, lost): (Vec<&Batch>, _) =
        (cluster.ledger().batches().map(|(_, it)| it).collect(), evidence.lost(state));
    let chosen = [all.first(), all.get(all.len() / 2), all.last()].into_iter().flatten().copied();
    for batch in chosen.chain(lost.first().and_then(|it| state.batch_of(*it))) {
        // In the target of a mirror, a name leads to one of its copies.
        let batch =
            cluster.ledger().by_name(&batch.name).map_or(batch, |id| cluster.ledger().batch(id));
        let subject = Subject {
            evidence,
            state,
            batch,
            is_lost: records(batch).any(|it| lost.contains(&it)),
        };
        let (name, history) =
            (&batch.name, record::history(moment, &batch.name).expect("every batch has a history"));
        for (statement, _) in history.terms.iter().flat_map(|(_, entries)| entries) {
            report.check(state, &(statement, name), subject.holds(statement));
        }
        for replica in &history.replicas {
            for (copy, offsets) in &replica.states {
                let is_empty = !state.holders(batch).contains(replica.broker);
                let holds = subject
                    .copy(replica.broker, *copy, offsets)
                    .filter(|_| is_empty == offsets.is_empty());
                report.check(state, &(copy, name, replica.broker), holds);
            }
        }
        report.check(state, &(history.fate, name), subject.fate(history.fate));
        let answer = changed::answer_in(&state, name);
        report.check(state, &(answer, name), subject.answer(answer));
    }
}

/// A record of the traffic is called by letters everywhere, and a gap in a log has no name.
pub(super) fn check_names(report: &mut Report, state: State<'_>, answer: &Answer) {
    let html = html::render(answer, state.node_ids());
    let text = html.split('<').filter_map(|it| Some(it.split_once('>')?.1));
    let is_number = |word: &&str| {
        word.strip_prefix(['#', '?'])
            .is_some_and(|it| it.starts_with(|it: char| it.is_ascii_digit()))
    };
    let found = text.flat_map(str::split_whitespace).find(is_number);
    report.check(state, &("The name", found, &answer.title), found.is_none());
}

struct Subject<'a> {
    evidence: &'a Evidence<'a>,
    state: State<'a>,
    batch: &'a Batch,
    is_lost: bool,
}

impl Subject<'_> {
    fn holds(&self, statement: &Statement) -> Option<bool> {
        let Subject { evidence, state, batch, is_lost } = *self;
        let (holders, leader) =
            (state.holders(batch), state.acting_leader(batch.partition).map(|it| it.broker));
        let is_committed = evidence.committed.contains(&records(batch).next_back()?);
        let is_fetched = records(batch).any(|it| evidence.fetched.contains(&it));
        let is_acked =
            matches!(batch.outcome, ProduceOutcome::Acked(_)) && batch.acks != Acks::None;
        let mut brokers = state.0.brokers().iter().map(|it| it.id);
        Some(match statement {
            Statement::Appended(append) => self.had(append.broker),
            Statement::NeverAppended => brokers.all(|it| !self.had(it)),
            Statement::Preloaded => !State(&evidence.run.state_at(0)).holders(batch).is_empty(),
            Statement::Committed(_) => is_committed,
            Statement::NotCommitted => !is_committed,
            Statement::Read(broker) => is_fetched && self.had(*broker),
            Statement::Hidden(_) => {
                is_fetched && batch.part != highwater_engine::transactions::TransactionPart::None
            }
            Statement::Polled(id) => {
                let is_inside = |record| {
                    let mut begun = state.groups().flat_map(|group| group.records_in_progress());
                    begun.any(|pair| pair == (*id, record))
                };
                is_fetched
                    && evidence.has(|it| matches!(it, Fact::Polled { member, .. } if member == id))
                    || records(batch).any(is_inside)
            }
            Statement::Cleaned => {
                is_committed
                    && !is_lost
                    && leader.map_or(holders.is_empty(), |it| !holders.contains(it))
            }
            Statement::AbortedByTimeout => is_acked && evidence.has_timed_out_transaction(state),
            Statement::NotRead => !is_fetched,
            Statement::Removed(broker, how) => {
                self.had(*broker) && self.copy(*broker, *how, &[])?
            }
            Statement::NotRemoved => brokers.all(|it| self.had(it) == holders.contains(it)),
            Statement::Lost(loss, _) => {
                is_lost
                    && evidence.has(
                        |it| matches!(it, Fact::Broken(Verdict::AckedRecordLost(it)) if it == loss),
                    )
            }
            Statement::Forgotten => is_lost && state.is_forgotten(batch.partition),
            Statement::LostWithoutVerdict => {
                is_lost && matches!(batch.outcome, ProduceOutcome::Acked(_))
            }
            Statement::NotAcknowledged => {
                !is_acked && leader.is_none_or(|it| !holders.contains(it))
            }
            Statement::KeptWithoutAck => !is_acked && !is_lost && holders.contains(leader?),
            Statement::Kept => is_acked && !is_lost && holders.contains(leader?),
            Statement::Undecided => !is_lost && leader.is_none() && !holders.is_empty(),
            Statement::HeldBy(brokers) => set_of_ids(brokers).minus(holders).is_empty(),
            Statement::HeldLastBy(brokers) => {
                let is_on_disk = |id| {
                    state.log(id, batch.partition).is_some_and(|log| {
                        log.range(log.local_start(), log.end())
                            .iter()
                            .any(|it| records(batch).any(|record| it.record == record))
                    })
                };
                set_of_ids(brokers).iter().all(|it| self.had(it) && !is_on_disk(it))
            }
            Statement::Nowhere => {
                brokers.filter_map(|it| state.log(it, batch.partition)).all(|log| {
                    !records(batch).all(|record| {
                        log.range(log.local_start(), log.end()).iter().any(|it| it.record == record)
                    })
                })
            }
        })
    }

    fn had(&self, broker: BrokerId) -> bool {
        records(self.batch).any(|it| self.evidence.stored.contains(&(it, broker)))
    }

    fn copy(&self, id: BrokerId, copy: CopyState, offsets: &[u32]) -> Option<bool> {
        let Subject { evidence, state, batch, .. } = *self;
        let was_removed = |how| {
            evidence.has(|it| {
                matches!(
                    *it,
                    Fact::Removed { partition, broker, by, .. }
                        if (partition, broker, by) == (batch.partition, id, how)
                )
            })
        };
        Some(match copy {
            CopyState::OnDisk | CopyState::InPageCache => {
                let log = state.log(id, batch.partition)?;
                offsets.iter().copied().map(Offset).all(|at| {
                    log.entry(at).is_some_and(|entry| records(batch).any(|it| it == entry.record))
                        && (at < log.on_disk()) == (copy == CopyState::OnDisk)
                })
            }
            CopyState::Remote => {
                let start = state.log(id, batch.partition)?.local_start();
                offsets.iter().all(|at| *at < start.0)
            }
            CopyState::Cut(rule) => was_removed(RemovedBy::Cut(rule)),
            CopyState::PowerCut => was_removed(RemovedBy::PowerCut),
            CopyState::Deleted | CopyState::Compacted => {
                let compacts =
                    state.config().partition(batch.partition)?.0.retention.policy.compacts();
                self.had(id) && (compacts || copy == CopyState::Deleted)
            }
            CopyState::CopyDeleted | CopyState::DiskLost => evidence
                .has(|it| *it == Fact::CopyDeleted { partition: batch.partition, broker: id }),
            CopyState::NeverHad => !self.had(id),
        })
    }

    fn fate(&self, fate: FateWord) -> Option<bool> {
        let Subject { state, batch, is_lost, .. } = *self;
        let (leader, holders) = (state.leader(batch.partition), state.holders(batch));
        let has_all = |broker| records(batch).all(|it| state.holds(broker, it));
        Some(match fate {
            FateWord::Kept => has_all(leader?),
            FateWord::Lost => is_lost,
            FateWord::Elsewhere => !has_all(leader?) && !holders.is_empty(),
            FateWord::LeaderDown => !state.leads(leader?, batch.partition),
            FateWord::NoLeader => leader.is_none(),
            FateWord::Absent => holders.is_empty(),
        })
    }

    fn answer(&self, answer: AnswerWord) -> bool {
        let outcome = self.batch.outcome;
        match answer {
            AnswerWord::NotSent => false,
            AnswerWord::Sent => self.batch.acks == Acks::None,
            AnswerWord::Pending => outcome == ProduceOutcome::Pending,
            AnswerWord::Acked => {
                matches!(outcome, ProduceOutcome::Acked(_)) && self.batch.acks != Acks::None
            }
            AnswerWord::Refused(name) => {
                matches!(outcome, ProduceOutcome::Refused(it) if it.name() == name)
            }
            AnswerWord::Unknown(name) => {
                matches!(outcome, ProduceOutcome::Unknown(it) if it.name() == name)
            }
        }
    }
}
