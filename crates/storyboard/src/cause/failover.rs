//! Why the target lacks records after a failover, and why the consumer group resumes where it does.

use highwater_assessment::assessment::Measure;
use highwater_diagram::sequence::{Entry, Sequence, Tone};
use highwater_engine::mirror::Site;
use highwater_engine::pair::MirrorFate;
use highwater_engine::{Fact, Node};
use highwater_messages::{Lang, decisions as words, record_label};
use highwater_scenario::Timeline;

use super::{Decision, DecisionKind};

/// The decision behind a measure of a run that has failed over.
pub(super) fn of_run(run: &Timeline, measure: Measure) -> Option<Decision> {
    run.pair().filter(|pair| pair.has_failed_over())?;
    match measure {
        Measure::Lost => Some(not_mirrored(run)?.followed_by(group_offset(run))),
        Measure::Unprocessed | Measure::Reprocessed => group_offset(run),
        _ => None,
    }
}

fn not_mirrored(run: &Timeline) -> Option<Decision> {
    let pair = run.pair()?;
    let first = pair.records().into_iter().find(|record| record.fate.is_missing())?;
    matches!(first.fate, MirrorFate::Stranded | MirrorFate::Buffered).then(|| Decision {
        record: Some(record_label(&pair.source.ledger().record_name(first.record)).into()),
        ..Decision::of_whole_run(run, first.partition, DecisionKind::NotMirrored)
    })
}

/// Where the group got its first position in the target.
fn group_offset(run: &Timeline) -> Option<Decision> {
    let target = run.showing(Site::Target);
    let (start, partition, offset) = target.events().find_map(|event| match event.fact {
        Fact::ReadsOn { partition, from, .. } => Some((event.id, partition, from)),
        _ => None,
    })?;
    let mut facts = target.events_before(start).map(|event| &event.fact);
    let last_sync = facts.rfind(|fact| {
        matches!(fact, Fact::GroupOffsetSynced { .. }) && fact.partition() == Some(partition)
    });
    let kind = match last_sync {
        None => DecisionKind::NoSyncedOffset,
        Some(sync) if *sync == (Fact::GroupOffsetSynced { partition, offset }) => {
            DecisionKind::SyncedOffset
        }
        Some(_) => return None,
    };
    Some(Decision::of_whole_run(run, partition, kind))
}

/// The diagram of a failover: the last offset that was synced, and where the group resumes in the target.
pub(crate) fn sequence(run: &Timeline, decision: &Decision, lang: Lang) -> Option<Sequence> {
    let target = run.showing(Site::Target);
    let broker = Node::Broker(*target.last().registration(decision.partition)?.replicas.first()?);
    let note = |node, text, tone| Entry::Note { node: Some(node), text, tone };
    let mut sequence = Sequence::of_nodes(vec![Node::Producer, broker]);
    let mut synced = None;
    for event in target
        .events()
        .filter(|event| event.fact.partition().is_none_or(|id| id == decision.partition))
    {
        match event.fact {
            Fact::GroupOffsetSynced { offset, .. } => synced = Some(offset),
            Fact::FailedOver { .. } => {
                sequence.push(Entry::remark(words::fails_over(lang)));
                sequence.extend(
                    decision
                        .record
                        .as_ref()
                        .map(|name| note(broker, words::not_copied(lang, name), Tone::Loss)),
                );
            }
            Fact::ReadsOn { member, from, .. } => {
                let (text, tone) = match synced {
                    Some(offset) => (words::offset(lang, offset.0), Tone::Plain),
                    None => (words::no_valid_offset(lang), Tone::Failure),
                };
                sequence.push(Entry::Response {
                    from: broker,
                    to: Node::Member(member),
                    text,
                    tone,
                });
                sequence.push(note(
                    Node::Member(member),
                    words::resumes(lang, from.0),
                    Tone::Plain,
                ));
                break;
            }
            _ => {}
        }
    }
    Some(sequence)
}
