//! What holds of the controllers' quorum whatever happens to its voters and to what they say: nobody leads beside another
//! one in an epoch, and what was committed stays, even if voters change and disks are lost.

use std::collections::{BTreeMap, VecDeque};

use highwater_protocol::log::Entry;
use highwater_protocol::quorum::{Letter, Letters, Voter, VoterChange, VoterRole};
use highwater_protocol::{BrokerId, Generation, LeaderEpoch, RecordId};
use proptest::prelude::*;

/// One thing that can happen. Numbers choose among what there is.
#[derive(Clone, Copy, Debug)]
enum Op {
    /// A connection delivers its next letter.
    Deliver(usize),
    /// A connection breaks: what was under way is lost, a leader at one end greets the other again.
    Break(usize),
    TimeOut(usize),
    Write(usize),
    /// A process ends and begins again.
    Restart(usize),
    /// The same, with another disk.
    ReplaceDisk(usize),
    /// A leader is asked for another set of voters.
    Change(usize, VoterChange),
}

struct Cluster {
    voters: Vec<Voter>,
    connections: BTreeMap<(usize, usize), VecDeque<Letter>>,
    leaders: BTreeMap<LeaderEpoch, BrokerId>,
    committed: Vec<Entry>,
    written: u32,
}

impl Cluster {
    fn new(count: u8) -> Cluster {
        let everybody = (0..count).map(BrokerId).collect();
        Cluster {
            voters: (0..count).map(|id| Voter::new(BrokerId(id), everybody)).collect(),
            connections: BTreeMap::new(),
            leaders: BTreeMap::new(),
            committed: Vec::new(),
            written: 0,
        }
    }

    fn post(&mut self, from: usize, letters: Letters) {
        for (to, letter) in letters {
            let connection = self.connections.entry((from, usize::from(to.0))).or_default();
            connection.push_back(letter);
        }
    }

    fn break_connection(&mut self, a: usize, b: usize) {
        for (from, to) in [(a, b), (b, a)] {
            self.connections.remove(&(from, to));
            let other = self.voters[to].id;
            self.voters[from].lose(other);
        }
        for (from, to) in [(a, b), (b, a)] {
            let greeting = self.voters[from].greet([self.voters[to].id].into_iter().collect());
            self.post(from, greeting);
        }
    }

    fn apply(&mut self, op: Op, generation: Generation) {
        let count = self.voters.len();
        match op {
            Op::Deliver(choice) => {
                let busy = self.connections.iter().filter(|(_, waiting)| !waiting.is_empty());
                let busy: Vec<_> = busy.map(|(ends, _)| *ends).collect();
                let Some(&(from, to)) = busy.get(choice % busy.len().max(1)) else { return };
                let next = self.connections.get_mut(&(from, to)).and_then(VecDeque::pop_front);
                let sender = self.voters[from].id;
                let letters = next.map(|letter| self.voters[to].take(sender, letter));
                self.post(to, letters.unwrap_or_default());
            }
            Op::Break(choice) => self.break_connection(choice % count, (choice / count) % count),
            Op::TimeOut(who) => {
                let letters = self.voters[who % count].time_out(generation);
                self.post(who % count, letters);
            }
            Op::Write(who) => {
                if self.voters[who % count].is_active() {
                    self.written += 1;
                    let letters = self.voters[who % count].append(RecordId(self.written), 1);
                    self.post(who % count, letters);
                }
            }
            Op::Change(choice, change) => {
                let (who, id) = (choice % count, BrokerId((choice / count % count) as u8));
                let letters = self.voters[who].change_voters(id, change, Generation::Elr);
                self.post(who, letters.unwrap_or_default());
            }
            Op::Restart(who) | Op::ReplaceDisk(who) => {
                if let Op::ReplaceDisk(_) = op {
                    self.voters[who % count].replace_disk();
                }
                self.voters[who % count].restart();
                (0..count).filter(|other| *other != who % count).for_each(|other| {
                    self.break_connection(who % count, other);
                });
            }
        }
    }

    fn check(&mut self) -> Result<(), TestCaseError> {
        for voter in &self.voters {
            if let VoterRole::Leader { .. } = voter.role {
                let known = *self.leaders.entry(voter.epoch).or_insert(voter.id);
                prop_assert_eq!(known, voter.id, "two lead in epoch {}", voter.epoch);
            }
            let own = voter.log.high_watermark().0 as usize;
            let known = self.committed.len().min(own);
            prop_assert_eq!(&voter.log.entries()[..known], &self.committed[..known]);
            self.committed.extend_from_slice(&voter.log.entries()[known..own]);
            if voter.is_active() && self.leaders.keys().next_back() == Some(&voter.epoch) {
                let held = voter.log.entries().get(..self.committed.len());
                prop_assert_eq!(held, Some(&self.committed[..]), "a leader lacks what counts");
            }
        }
        Ok(())
    }
}

fn op() -> impl Strategy<Value = Op> {
    prop_oneof![
        12 => any::<usize>().prop_map(Op::Deliver),
        1 => any::<usize>().prop_map(Op::Break),
        2 => any::<usize>().prop_map(Op::TimeOut),
        2 => any::<usize>().prop_map(Op::Write),
        1 => any::<usize>().prop_map(Op::Restart),
        1 => any::<usize>().prop_map(Op::ReplaceDisk),
        2 => any::<usize>().prop_map(|choice| Op::Change(choice, VoterChange::Add)),
        1 => any::<usize>().prop_map(|choice| Op::Change(choice, VoterChange::Remove)),
    ]
}

proptest! {
    #![proptest_config(super::seeded(400))]

    #[test]
    fn one_leads_in_an_epoch_and_what_counts_stays(
        count in prop::sample::select(vec![3_u8, 4, 5]),
        generation in prop::sample::select(vec![Generation::Kip320, Generation::Elr]),
        ops in prop::collection::vec(op(), 0..400),
    ) {
        let mut cluster = Cluster::new(count);
        for op in ops {
            cluster.apply(op, generation);
            cluster.check()?;
        }
    }
}
