//! Answers and copies that a script has lost on their way: it cuts off a broker once that has written a record, and before the
//! producer hears of it; or the others die before they have copied it.
//!
//! In a real cluster that is a millisecond. So what the broker exchanges with its clients, or with the others, takes longer
//! from the write until the script has gone on behind that: a broker that crashes then has told nobody.

use std::time::Duration;

use highwater_engine::Command;
use highwater_engine::command::{Node, Stop};
use highwater_protocol::BrokerId;
use highwater_scenario::Action;
use highwater_scenario::condition::{Claim, Polarity};
use highwater_scenario::model::Statement;

use crate::delay::SlowMachine;
use crate::failure::LabResult;
use crate::network::Machine;

/// Long enough to see that a record is written, and to cut a connection then.
const DELAY: Duration = Duration::from_millis(500);

/// What is held back, and how many statements have to be over before that may end.
pub(crate) type HeldBack = (SlowMachine, usize);

/// Makes the answer to a write late, or its copies, if the script is about to lose them; `script` begins with the write.
pub(crate) fn hold_back(
    script: &[Statement],
    members: impl IntoIterator<Item = u8>,
    brokers: &[BrokerId],
) -> LabResult<Option<HeldBack>> {
    if let Some(broker) = loses_answer_of(script) {
        let members = members.into_iter().map(Machine::Member);
        let clients: Vec<Machine> = members.chain([Machine::Clients]).collect();
        let late = SlowMachine::begin(Machine::Broker(broker), &clients, DELAY)?;
        return Ok(Some((late, 0)));
    }
    let Some((leader, end)) = loses_copies_of(script) else { return Ok(None) };
    let others = brokers.iter().copied().filter(|id| *id != leader);
    let others: Vec<Machine> = others.map(Machine::Broker).collect();
    let late = SlowMachine::begin(Machine::Broker(leader), &others, 2 * DELAY)?;
    Ok(Some((late, end)))
}

/// Whether a late answer is lost for good: the script has gone on behind the cut.
pub(crate) fn is_lost(statement: &Statement) -> bool {
    !matches!(
        statement.action,
        Action::Command(Command::Produce(_) | Command::CutLink(..))
            | Action::Until(_)
            | Action::Say(_)
            | Action::Predict(_)
    )
}

fn loses_answer_of(script: &[Statement]) -> Option<BrokerId> {
    let (write, rest) = script.split_first()?;
    if !matches!(write.action, Action::Command(Command::Produce(_))) {
        return None;
    }
    let mut is_written = false;
    for statement in rest {
        match &statement.action {
            Action::Until(condition) => match condition.claim {
                Claim::Has(..) | Claim::Hw(..) | Claim::Leo(..) => is_written = true,
                _ => return None,
            },
            Action::Say(_) | Action::Predict(_) => {}
            Action::Command(Command::CutLink(Node::Broker(id), Node::Producer))
            | Action::Command(Command::CutLink(Node::Producer, Node::Broker(id)))
                if is_written =>
            {
                return Some(*id);
            }
            _ => return None,
        }
    }
    None
}

/// The leader that alone has a record, and the place of the last of those who die without it.
fn loses_copies_of(script: &[Statement]) -> Option<(BrokerId, usize)> {
    let (write, rest) = script.split_first()?;
    if !matches!(write.action, Action::Command(Command::Produce(_))) {
        return None;
    }
    let (mut leader, mut last) = (None, None);
    for (place, statement) in rest.iter().enumerate() {
        match &statement.action {
            Action::Until(condition) if last.is_none() => match condition.claim {
                Claim::Has(id, _) | Claim::Leo(_, id, _) if leader.is_none() => leader = Some(id),
                _ => return None,
            },
            Action::Command(Command::Stop(id, Stop::Crash | Stop::PowerCut))
                if leader.is_some_and(|leader| leader != *id) =>
            {
                last = Some(place + 1);
            }
            Action::Expect(condition) if last.is_some() => {
                let lacks = matches!(condition.claim, Claim::Has(..));
                if lacks && condition.polarity == Polarity::IsNot {
                    return leader.zip(last);
                }
            }
            Action::Command(_) => return None,
            _ => {}
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    fn from_write(script: &[Statement]) -> &[Statement] {
        let is_write = |it: &Statement| matches!(it.action, Action::Command(Command::Produce(_)));
        &script[script.iter().position(is_write).unwrap()..]
    }

    #[test]
    fn an_answer_is_lost_where_the_cut_follows_the_record_and_not_the_answer() {
        let lost = |condition: &str| {
            let text = format!(
                "scenario s\ncluster brokers=1 generation=elr\ntopic t partitions=1 rf=1\n\
                 produce m\nuntil {condition}\ncut 0 producer\n"
            );
            let scenario = highwater_scenario::model::Scenario::parse(&text).unwrap();
            loses_answer_of(from_write(scenario.script()))
        };
        assert_eq!(lost("has 0 m"), Some(BrokerId(0)));
        assert_eq!(lost("acked m"), None);
    }

    #[test]
    fn copies_are_lost_where_others_die_without_the_record() {
        let lost = |rest: &str| {
            let text = format!(
                "scenario s\ncluster brokers=3 generation=elr\ntopic t partitions=1 rf=3\n\
                 produce m\nuntil has 0 m\n{rest}\n"
            );
            let scenario = highwater_scenario::model::Scenario::parse(&text).unwrap();
            loses_copies_of(from_write(scenario.script()))
        };
        let both = "stop 1 crash\nstop 2 crash\nuntil isr = 0\nexpect not has 1 m";
        assert_eq!(lost(both), Some((BrokerId(0), 3)));
        assert_eq!(lost("stop 1 crash\nexpect has 1 m"), None);
        assert_eq!(lost("stop 0 crash\nexpect not has 1 m"), None);
    }
}
