//! The messages that show a group's decision: those about one record, between the changes of the group's members.

use highwater_diagram::sequence::{Entry, Sequence, Tone};
use highwater_engine::{Event, Fact, Node, Stop};
use highwater_messages::{Lang, decisions as words};
use highwater_protocol::group::MemberGone;
use highwater_scenario::Timeline;

use super::reading::Reading;
use crate::cause::Decision;
use crate::cause::sequence::with_pauses;
use crate::faults::member_of;
use crate::write::Write;

pub(crate) fn sequence(run: &Timeline, decision: &Decision, lang: Lang) -> Option<Sequence> {
    let group = run.last().group_named(decision.group.as_ref()?)?;
    let reading = Reading::new(Write::named(run, decision.record.as_ref()?)?, group)?;
    let commit = reading.commit().map(|(_, commit)| commit.id);
    let last_effect = reading.processed(group.times_done(reading.write.record()));
    let until = last_effect
        .map_or(run.last().now(), |(_, done)| done.at.max(run.time_at(decision.position)));
    let events = run.events().filter(|event| {
        Some(event.id) == commit
            || event.at <= until
                && member_of(&event.fact)
                    .is_none_or(|member| group.members().any(|own| own.id.consumer == member))
                && event.fact.partition().is_none_or(|partition| partition == decision.partition)
    });
    let entries = events.filter_map(|event| Some((event.at, entry(&reading, event, lang)?)));
    let mut sequence =
        Sequence::of_nodes(vec![Node::Broker(reading.write.batch.appends.last()?.broker)]);
    sequence.extend(with_pauses(entries.collect(), lang));
    if group.has_skipped(decision.partition)(reading.offset, reading.write.record()) {
        sequence.push(Entry::Note {
            node: None,
            text: words::never_processed(lang, &reading.write.name),
            tone: Tone::Loss,
        });
    }
    Some(sequence)
}

fn entry(reading: &Reading<'_>, event: &Event, lang: Lang) -> Option<Entry> {
    let (run, name) = (reading.write.run, &reading.write.name);
    let node = member_of(&event.fact).map(Node::Member);
    let note = |text, tone| Entry::Note { node, text, tone };
    let on_broker =
        |broker, text, tone| Entry::Note { node: Some(Node::Broker(broker)), text, tone };
    let leader = |partition| {
        Some(Node::Broker(
            run.state_at(run.position_of(event.id)?).registration(partition)?.leader?,
        ))
    };
    Some(match event.fact {
        Fact::Appended { batch, broker, .. } if batch == reading.write.id => {
            on_broker(broker, words::at_offset(lang, name, reading.offset.0), Tone::Plain)
        }
        Fact::RecordsDeleted { broker, to, .. } => {
            on_broker(broker, words::deletes(lang, to.0), Tone::Failure)
        }
        Fact::Polled { partition, .. } if reading.is_poll(&event.fact) => {
            Entry::Records { from: leader(partition)?, to: node?, text: words::polled(lang, name) }
        }
        Fact::Appended { broker, .. } if let Some(commit) = reading.commit_in(event) => {
            Entry::Response {
                from: Node::Member(commit.by),
                to: Node::Broker(broker),
                text: words::commits(lang, commit.offset.0),
                tone: Tone::Plain,
            }
        }
        Fact::WorkDone { offset, .. }
        | Fact::WorkFailed { offset, .. }
        | Fact::PutAside { offset, .. }
        | Fact::DuplicateSkipped { offset, .. }
        | Fact::ResultDiscarded { offset, .. }
            if offset != reading.offset =>
        {
            return None;
        }
        Fact::WorkDone { times: 1, .. } => note(words::processes(lang, name), Tone::Success),
        Fact::WorkDone { .. } => note(words::processes_again(lang, name), Tone::Failure),
        Fact::WorkFailed { times: 1, .. } => note(words::fails_on(lang, name), Tone::Failure),
        Fact::PutAside { is_skipped: true, .. } => {
            note(words::gives_up_on(lang, name), Tone::Failure)
        }
        Fact::PutAside { .. } => note(words::to_dead_letters(lang, name), Tone::Failure),
        Fact::DuplicateSkipped { .. } | Fact::ResultDiscarded { .. } => {
            note(words::discards(lang, name), Tone::Success)
        }
        Fact::ReadsOn { from: offset, .. }
        | Fact::PositionSet { to: offset, .. }
        | Fact::PositionReset { to: offset, .. } => {
            note(words::resumes(lang, offset.0), Tone::Plain)
        }
        Fact::GroupRebalanced { .. } if run.last().groups().count() == 1 => {
            Entry::remark(words::rebalance_ends(lang))
        }
        Fact::PositionUnknown { .. } => note(words::no_valid_offset(lang), Tone::Failure),
        Fact::PartitionRevoked { .. } | Fact::PartitionLost { .. } => {
            note(words::gives_up_partition(lang), Tone::Plain)
        }
        Fact::MemberSlowed { extra: 1.., .. } => note(words::slows_down(lang), Tone::Failure),
        Fact::MemberGone { why: MemberGone::SessionExpired, .. } => {
            note(words::session_expires(lang), Tone::Failure)
        }
        Fact::MemberGone { why: MemberGone::PolledTooLate, .. } => {
            note(words::polls_too_late(lang), Tone::Failure)
        }
        Fact::MemberStopped { how: Stop::Clean, .. } => {
            Entry::Stop { node: node?, text: words::shuts_down(lang) }
        }
        Fact::MemberStopped { .. } => Entry::Stop { node: node?, text: words::crashes(lang) },
        Fact::MemberStarted { .. } => Entry::Start { node: node?, text: words::starts(lang) },
        _ => return None,
    })
}
