//! Words, explains and draws the events of a run.

use std::collections::BTreeMap;

use highwater_assessment::{Answer, Block, ChainStep, Moment, record, why};
use highwater_diagram::SceneSnapshot;
use highwater_diagram::diagram::{Diagram, PictureSize, Subject};
use highwater_engine::{Event, Weight};
use highwater_messages::{Lang, tell};
use highwater_scenario::Timeline;

use crate::coverage::{kind_of, needs_rule};
use crate::failure::{Checked, ensure};

/// How many events of each kind are worded and explained in a run. Fetches and traffic repeat a few kinds
/// thousands of times.
const WORDED_OF_A_KIND: usize = 8;

/// A desktop and a phone.
const SIZES: [PictureSize; 2] =
    [PictureSize { width: 950, height: 400 }, PictureSize { width: 340, height: 340 }];

/// Checks events of every kind that a run has, and the questions about its state at six positions.
pub(crate) fn check(timeline: &Timeline) -> Checked {
    let subject = Subject::of(timeline.last(), timeline.events());
    let mut kinds: BTreeMap<&str, Vec<&Event>> = BTreeMap::new();
    for event in timeline.events() {
        kinds.entry(kind_of(&event.fact)).or_default().push(event);
    }
    for events in kinds.values() {
        let moment = |event: &Event, lang| {
            let position = timeline.position_of(event.id).expect("it has happened");
            Moment { timeline, position, lang }
        };
        for (lang, size) in Lang::ALL.into_iter().zip(SIZES) {
            for event in events.iter().step_by(events.len().div_ceil(WORDED_OF_A_KIND)) {
                word(moment(event, lang), event)?;
            }
            let event = events[events.len() / 2];
            draw(moment(event, lang), event, &subject, size)?;
        }
    }
    (0..=5).try_for_each(|fifths| {
        let lang = Lang::ALL[fifths % Lang::ALL.len()];
        ask(Moment { timeline, position: timeline.len() * fifths / 5, lang })
    })
}

fn word(moment: Moment<'_>, event: &Event) -> Checked {
    let removed_by = |id| tell::removed_by(moment.timeline.event(id)?);
    let sentence = tell::sentence(&moment.cluster(), event, &removed_by, moment.lang);
    let is_worded =
        !sentence.what.is_empty() && is_complete(&sentence.what) && is_complete(&sentence.why);
    ensure!(is_worded, Worded, "{event:?} is {sentence:?}");
    if event.fact.weight() == Weight::Detail {
        return Ok(());
    }
    let answer = why::event(moment, event.id.0);
    let steps = steps(answer.as_ref());
    ensure!((1..=6).contains(&steps.len()), Worded, "{event:?} has {} causes", steps.len());
    ensure!(!steps[0].rule.is_empty() || !needs_rule(&event.fact), Worded, "{event:?} has no rule");
    let is_nearest_first = steps.is_sorted_by(|a, b| a.position >= b.position);
    ensure!(is_nearest_first, Worded, "the causes of {event:?} are out of order");
    for step in steps {
        let is_worded = !step.what.is_empty() && !step.when.is_empty();
        let is_complete = is_complete(&step.what.plain()) && is_complete(&step.why.plain());
        ensure!(is_worded && is_complete, Worded, "{event:?} is explained by {step:?}");
    }
    Ok(())
}

/// Whether every placeholder of a text has been filled in.
fn is_complete(text: &str) -> bool {
    !text.contains('…') && !text.contains("{:")
}

fn steps(answer: Option<&Answer>) -> Vec<&ChainStep> {
    let blocks = answer.into_iter().flat_map(|answer| &answer.blocks);
    blocks
        .flat_map(|block| if let Block::Steps(steps) = block { &steps[..] } else { &[] })
        .collect()
}

fn draw(moment: Moment<'_>, event: &Event, subject: &Subject, size: PictureSize) -> Checked {
    let scene = SceneSnapshot::of(&moment.cluster(), &[event])
        .in_pair(&moment.timeline.clusters_at(moment.position), moment.timeline.shown());
    let diagram = Diagram::of(&scene, subject, size, moment.lang).interactive();
    let is_drawn = !diagram.draw().targets.is_empty() && !diagram.describe().is_empty();
    ensure!(is_drawn, Drawn, "the diagram of {event:?} is empty");
    Ok(())
}

/// Asks about every replica's offsets, epoch and ISR, and about the batches.
fn ask(moment: Moment<'_>) -> Checked {
    let cluster = moment.cluster();
    for broker in cluster.brokers() {
        for partition in broker.replicas.keys() {
            for kind in ["hw", "leo", "epoch", "isr"] {
                let mark = format!("{kind}-{}-{}", cluster.node_ids().get(broker.id), partition.0);
                let answer = why::mark(moment, &mark);
                let steps = steps(answer.as_ref());
                let is_answered = answer.as_ref().is_some_and(|it| !it.title.is_empty())
                    && (1..=12).contains(&steps.len())
                    && steps.iter().all(|it| it.position <= moment.position && !it.what.is_empty());
                ensure!(is_answered, Worded, "{mark} at {} is {answer:?}", moment.position);
            }
        }
    }
    let every = cluster.ledger().batch_count() as usize / 30 + 1;
    for (_, batch) in cluster.ledger().batches().step_by(every) {
        let is_answered = record::record(moment, &batch.name).is_some();
        ensure!(is_answered, Worded, "{} has no history at {}", batch.name, moment.position);
    }
    Ok(())
}
