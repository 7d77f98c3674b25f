//! What a topic endures, told to people.

use highwater_answers::{Answer, Block, Line, Row};
use highwater_phrase::{Lang, before as text};

use super::{Advice, Blow, Diagnosis, EventKind, Remedy, words};
use crate::{PlannedMove, Situation, Toll, told};

/// The whole answer; the verdict is its title.
#[must_use]
pub fn of(diagnosis: &Diagnosis, lang: Lang) -> Answer {
    let mut blocks = Vec::new();
    for partitions in groups(diagnosis, lang) {
        let row = |(cells, stands_out): ([String; 3], bool)| Row {
            cells: cells.map(Line::from).to_vec(),
            stands_out,
        };
        blocks.push(Block::Table {
            name: words::names(lang, &partitions.names),
            head: vec![text::single_event(lang), text::writes(lang), text::impact(lang)],
            rows: partitions.events.into_iter().map(row).collect(),
        });
        let numbers = partitions.numbers.into_iter();
        blocks.push(Block::Terms(numbers.map(|(term, text)| (term, Line::from(text))).collect()));
    }
    for (situation, found) in &diagnosis.partitions {
        if found.is_none() {
            blocks.push(paragraph(text::transient(lang, &situation.name)));
        }
    }
    advice(&mut blocks, diagnosis, lang);
    blocks.push(Block::List {
        head: text::assumptions(lang),
        items: assumptions(diagnosis, lang).into_iter().map(Line::from).collect(),
    });
    Answer { title: verdict(diagnosis, lang), blocks, endangered: Vec::new() }
}

/// Partitions of which the same is to be said.
struct Alike<'a> {
    names: Vec<&'a str>,
    /// The cells of each row, and whether it is one to look at.
    events: Vec<([String; 3], bool)>,
    numbers: Vec<(String, String)>,
}

fn groups(diagnosis: &Diagnosis, lang: Lang) -> Vec<Alike<'_>> {
    let mut groups: Vec<Alike<'_>> = Vec::new();
    for (situation, endurance) in &diagnosis.partitions {
        let Some(endurance) = endurance else { continue };
        let event = |blow: &Blow| {
            let cells = [
                words::blow(lang, situation, blow),
                if blow.takes_writes {
                    text::writes_continue(lang)
                } else {
                    text::writes_stop(lang)
                },
                crate::words::toll(lang, blow.toll),
            ];
            let stops = !blow.takes_writes && endurance.takes_writes;
            (cells, blow.toll.is_harm() || stops)
        };
        let events: Vec<_> = endurance.blows.iter().map(event).collect();
        let numbers = words::numbers(lang, endurance, diagnosis.until_lost(situation));
        let same =
            groups.iter_mut().find(|known| known.events == events && known.numbers == numbers);
        match same {
            Some(known) => known.names.push(&situation.name),
            None => groups.push(Alike { names: vec![&situation.name], events, numbers }),
        }
    }
    groups
}

fn paragraph(text: String) -> Block {
    Block::Text(Line::from(text))
}

/// The answer in one sentence or two.
#[must_use]
pub fn verdict(diagnosis: &Diagnosis, lang: Lang) -> String {
    let mut anyway: Option<(&Situation, Toll)> = None;
    let mut worst: Option<(&Situation, &Blow)> = None;
    let (mut stopping, mut stopped, mut unknown) = (None, None, None);
    for (situation, endurance) in &diagnosis.partitions {
        let Some(endurance) = endurance else {
            unknown = unknown.or(Some(situation));
            continue;
        };
        if anyway.map_or(Toll::NOTHING, |(_, toll)| toll) < endurance.anyway {
            anyway = Some((situation, endurance.anyway));
        }
        if !endurance.takes_writes {
            stopped = stopped.or(Some(situation));
        }
        // Of equals the first, which is the most ordinary.
        for blow in &endurance.blows {
            if worst.map_or(Toll::NOTHING, |(_, worst)| worst.toll) < blow.toll {
                worst = Some((situation, blow));
            }
            if !blow.takes_writes {
                stopping = stopping.or(Some((situation, blow)));
            }
        }
    }
    if let Some((situation, toll)) = anyway {
        return words::lost_anyway(lang, &situation.name, toll);
    }
    if let Some((situation, blow)) = worst {
        return words::loses(lang, situation, blow);
    }
    if let Some(situation) = unknown {
        return text::transient(lang, &situation.name);
    }
    let verdict = match (stopped, stopping) {
        (Some(situation), _) => return text::state_blocked(lang, &situation.name),
        (None, Some((situation, blow))) => words::stops(lang, situation, blow),
        (None, None) => text::state_safe(lang),
    };
    if diagnosis.advice.is_empty() {
        verdict
    } else {
        format!("{verdict} {}", text::has_advice(lang))
    }
}

/// What to set, each with the reason and with what to type.
fn advice(blocks: &mut Vec<Block>, diagnosis: &Diagnosis, lang: Lang) {
    blocks.push(Block::Heading(text::advice(lang)));
    let mut groups: Vec<(Advice, Vec<&str>)> = Vec::new();
    for (topic, advice) in &diagnosis.advice {
        for advice in advice {
            match groups.iter_mut().find(|(known, _)| known == advice) {
                Some((_, topics)) => topics.push(topic),
                None => groups.push((*advice, vec![topic])),
            }
        }
    }
    if groups.is_empty() {
        blocks.push(paragraph(text::no_advice(lang)));
    }
    for (advice, topics) in groups {
        blocks.push(paragraph(words::advice(lang, &topics, advice)));
        let setting = match advice.remedy {
            Remedy::Replicas(count) => {
                let moves = diagnosis.moves.iter();
                let moves = moves.filter(|planned| topics.contains(&&*planned.topic));
                let plan = file(&moves.collect::<Vec<_>>(), usize::from(count));
                blocks.push(Block::Verbatim { name: "plan.json".to_owned(), text: plan.clone() });
                if plan.contains('?') {
                    blocks.push(paragraph(text::fill_in_brokers(lang)));
                }
                blocks.push(Block::Choices(vec![(text::simulate_plan(lang), plan)]));
                let command = "kafka-reassign-partitions.sh --bootstrap-server localhost:9092 \
                               --reassignment-json-file plan.json --execute";
                blocks.push(typed(lang, command.to_owned()));
                continue;
            }
            Remedy::Minimum(least) => format!("min.insync.replicas={least}"),
            Remedy::CleanElections => "unclean.leader.election.enable=false".to_owned(),
        };
        let commands = topics.iter().map(|topic| {
            format!(
                "kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type topics \
                 --entity-name {topic} --add-config {setting}"
            )
        });
        blocks.push(typed(lang, commands.collect::<Vec<_>>().join("\n")));
    }
}

fn typed(lang: Lang, text: String) -> Block {
    Block::Verbatim { name: text::command(lang), text }
}

/// What the answer rests on and the text doesn't say.
#[must_use]
pub fn assumptions(diagnosis: &Diagnosis, lang: Lang) -> Vec<String> {
    let situations = diagnosis.partitions.iter().map(|(situation, _)| situation);
    let situations: Vec<&Situation> = situations.collect();
    let mut lines = vec![told::rules(diagnosis.generation, lang), text::assume_one_event(lang)];
    let left_out = EventKind::FAULTS.into_iter().filter(|kind| !diagnosis.kinds.contains(kind));
    let left_out: Vec<String> = left_out.map(|kind| words::kind(lang, kind)).collect();
    if !left_out.is_empty() {
        lines.push(text::excluded(lang, left_out.join(", ")));
    }
    lines.extend(diagnosis.supposed.iter().map(|topic| text::assume_healthy(lang, topic)));
    lines.extend(told::read_into(&diagnosis.topics, &situations, lang));
    lines
}

/// The file of a plan. Where a partition has too few brokers, there are question marks.
fn file(moves: &[&PlannedMove], count: usize) -> String {
    let line = |planned: &&PlannedMove| {
        let mut ids: Vec<String> = planned.replicas.iter().map(ToString::to_string).collect();
        ids.resize(count.max(ids.len()), "?".to_owned());
        let (topic, partition, ids) = (&planned.topic, planned.partition, ids.join(","));
        format!("  {{\"topic\":\"{topic}\",\"partition\":{partition},\"replicas\":[{ids}]}}")
    };
    let lines: Vec<String> = moves.iter().map(line).collect();
    format!("{{\"version\":1,\"partitions\":[\n{}\n]}}", lines.join(",\n"))
}
