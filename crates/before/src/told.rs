//! What was found out, told to people.

use highwater_answers::{Answer, Block, Line, Row};
use highwater_kafka_text::DescribedTopic;
use highwater_phrase::{Lang, before as text};
use highwater_protocol::{BrokerId, Generation};

use crate::situation::ascending;
use crate::{Forecast, Foreseen, Help, Precaution, Situation, words};

/// The whole answer; the verdict is its title.
#[must_use]
pub fn of(foreseen: &Foreseen, lang: Lang) -> Answer {
    let mut blocks = Vec::new();
    let mut harmless = Vec::new();
    for (situation, forecast) in &foreseen.partitions {
        match forecast {
            Forecast::Played(prospects, _) if !prospects.iter().any(|f| f.toll.is_harm()) => {
                harmless.push(situation.name.as_str());
            }
            _ => partition(&mut blocks, lang, situation, forecast),
        }
    }
    if !harmless.is_empty() {
        blocks.push(Block::Text(text::safe_partitions(lang, harmless.join(", ")).into()));
    }
    blocks.push(Block::List {
        head: text::assumptions(lang),
        items: assumptions(foreseen, lang).into_iter().map(Line::from).collect(),
    });
    Answer { title: verdict(foreseen, lang), blocks, endangered: Vec::new() }
}

/// The answer in one sentence.
#[must_use]
pub fn verdict(foreseen: &Foreseen, lang: Lang) -> String {
    if let Some((situation, prospect)) = foreseen.worst() {
        return words::verdict(lang, &foreseen.change, situation, prospect);
    }
    let failed = foreseen.partitions.iter().find_map(|(of, forecast)| failure(lang, of, forecast));
    failed.unwrap_or_else(|| words::harmless(lang, &foreseen.change))
}

/// Why nothing was played.
fn failure(lang: Lang, situation: &Situation, forecast: &Forecast) -> Option<String> {
    let name = &situation.name;
    match forecast {
        Forecast::Played(..) => None,
        Forecast::Refused(error) => Some(text::change_rejected(lang, name, error)),
        Forecast::Unplayable => Some(text::transient(lang, name)),
    }
}

fn partition(blocks: &mut Vec<Block>, lang: Lang, situation: &Situation, forecast: &Forecast) {
    let Forecast::Played(prospects, helpful) = forecast else {
        blocks.push(Block::Heading(situation.name.clone()));
        let failure = failure(lang, situation, forecast).unwrap_or_default();
        blocks.push(Block::Text(failure.into()));
        return;
    };
    let rows = prospects.iter().map(|prospect| {
        let event = words::incident(lang, situation, prospect.incident);
        let tolls = [prospect.toll, prospect.otherwise].map(|toll| words::toll(lang, toll));
        let cells = [event].into_iter().chain(tolls).map(Line::from).collect();
        Row { cells, stands_out: prospect.is_added() }
    });
    blocks.push(Block::Table {
        name: text::change_table(lang, &situation.name),
        head: vec![text::event(lang), text::impact_with(lang), text::impact_without(lang)],
        rows: rows.collect(),
    });
    if helpful.is_empty() {
        blocks.push(Block::Text(text::no_precaution(lang).into()));
        return;
    }
    let precaution = |help: &Help| {
        let precaution = words::precaution(lang, situation, help.precaution);
        Line::text(format!("{precaution} {}", left(lang, situation, help)))
    };
    blocks.push(Block::List {
        head: text::precautions(lang),
        items: helpful.iter().map(precaution).collect(),
    });
}

/// What a precaution doesn't prevent.
fn left(lang: Lang, situation: &Situation, help: &Help) -> String {
    if help.left.is_empty() && help.precaution == Precaution::CopiesFinished {
        return text::safe_afterwards(lang);
    }
    if help.left.is_empty() {
        return text::no_remaining_risk(lang);
    }
    let each = help.left.iter().map(|prospect| {
        let event = words::incident(lang, situation, prospect.incident);
        format!("{event} ({})", words::toll(lang, prospect.toll))
    });
    let each = each.collect::<Vec<_>>().join(", ");
    text::remaining_risk(lang, each)
}

/// What the answer rests on and the texts don't say.
#[must_use]
pub fn assumptions(foreseen: &Foreseen, lang: Lang) -> Vec<String> {
    let situations: Vec<&Situation> = foreseen.partitions.iter().map(|(of, _)| of).collect();
    let mut lines = vec![rules(foreseen.generation, lang), text::assume_disks_intact(lang)];
    if situations.iter().any(|situation| situation.has_copies_to_make()) {
        lines.push(text::assume_nothing_fetched(lang));
    }
    lines.extend(read_into(&foreseen.topics, &situations, lang));
    lines
}

/// By which rules it was played.
pub(crate) fn rules(generation: Generation, lang: Lang) -> String {
    text::assume_rules(lang, generation.releases(), generation)
}

/// What was taken from a text that doesn't say it.
pub(crate) fn read_into(
    topics: &[DescribedTopic],
    situations: &[&Situation],
    lang: Lang,
) -> Vec<String> {
    let names_no_minimum = |topic: &&DescribedTopic| topic.config("min.insync.replicas").is_none();
    let topics = topics.iter().filter(names_no_minimum);
    let minimum = topics.map(|topic| text::assume_min_isr(lang, &topic.name));
    let mut lines: Vec<String> = minimum.collect();
    let ids = |of: fn(&Situation) -> &[BrokerId]| {
        let all = situations.iter();
        let ids = all.flat_map(|situation| of(situation).iter().map(|id| situation.id(*id)));
        let ids: Vec<String> = ascending(ids).iter().map(ToString::to_string).collect();
        (!ids.is_empty()).then(|| ids.join(", "))
    };
    lines.extend(ids(|situation| &situation.down).map(|ids| text::assume_down(lang, ids)));
    lines.extend(ids(|situation| &situation.behind).map(|ids| text::assume_lagging(lang, ids)));
    lines
}
