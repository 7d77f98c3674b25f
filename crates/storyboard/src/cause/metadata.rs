//! The election that has lost the cluster metadata, or the majority that could have.

use highwater_diagram::sequence::{Entry, Sequence, Tone};
use highwater_engine::{Fact, Node, PartitionId, Stop};
use highwater_messages::{Lang, decisions, metadata as words};
use highwater_scenario::Timeline;

use super::{Decision, DecisionKind};

pub(super) fn of_run(run: &Timeline, partition: PartitionId) -> Option<Decision> {
    let kind = match run.last().metadata_loss() {
        Some(loss) => DecisionKind::ElectedWithoutMetadata(loss.leader),
        None => DecisionKind::StaleMajority,
    };
    Some(Decision::new(kind, partition, decisive_position(run)?))
}

/// The position that shows the loss or the race. Lost records matter more than a race that the run has survived.
pub(crate) fn decisive_position(run: &Timeline) -> Option<usize> {
    let end = run.last();
    if end.metadata_loss().is_some() {
        return Some(run.len());
    }
    end.metadata_race().filter(|_| end.lost_records().is_empty())?;
    run.position_of(run.events().find(|event| matches!(event.fact, Fact::StaleMajority { .. }))?.id)
}

/// The diagram of the controllers, up to the election that decides.
pub(crate) fn sequence(run: &Timeline, lang: Lang) -> Sequence {
    let (end, mut is_race) = (run.last(), false);
    let voters = || end.voters().iter().map(|node| &node.voter);
    let note = |controller: Option<_>, text, tone| Entry::Note {
        node: controller.map(Node::Voter),
        text,
        tone,
    };
    let mut sequence = Sequence::of_nodes(voters().map(|voter| Node::Voter(voter.id)).collect());
    let mut exited = None;
    for event in run.events() {
        match event.fact {
            Fact::ControllerExited { controller } => exited = Some(controller),
            Fact::ControllerStopped { controller, how } => {
                let text = match how {
                    _ if exited.take() == Some(controller) => words::exits(lang),
                    Stop::Clean => decisions::shuts_down(lang),
                    Stop::Crash => decisions::crashes(lang),
                    Stop::PowerCut => decisions::loses_power(lang),
                };
                sequence.push(Entry::Stop { node: Node::Voter(controller), text });
            }
            Fact::ControllerEmptied { controller } => {
                sequence.push(note(Some(controller), decisions::loses_disk(lang), Tone::Failure))
            }
            Fact::ControllerStarted { controller } => sequence.push(Entry::Start {
                node: Node::Voter(controller),
                text: decisions::restarts(lang),
            }),
            Fact::ControllerLost { .. } if decisive_position(run).is_none() => {
                sequence.push(note(None, decisions::no_controller(lang), Tone::Failure))
            }
            Fact::ControllerElected { controller, .. } if decisive_position(run).is_none() => {
                sequence.push(note(Some(controller), decisions::wins(lang), Tone::Plain))
            }
            Fact::StaleMajority { .. } => {
                is_race = true;
                sequence.push(note(None, words::majority_note(lang), Tone::Failure));
            }
            Fact::ControllerElected { controller, .. }
                if is_race && end.metadata_loss().is_none() =>
            {
                sequence.push(note(Some(controller), words::wins_this_time(lang), Tone::Plain));
                break;
            }
            Fact::StaleControllerElected { controller } => {
                for voter in voters().filter(|voter| {
                    voter.id != controller
                        && end.active_controller().is_some_and(|leader| voter.supports(leader))
                }) {
                    sequence.push(Entry::Response {
                        from: Node::Voter(voter.id),
                        to: Node::Voter(controller),
                        text: words::vote(lang),
                        tone: Tone::Plain,
                    });
                }
                sequence.push(note(None, words::lost(lang), Tone::Loss));
            }
            _ => {}
        }
    }
    sequence
}
