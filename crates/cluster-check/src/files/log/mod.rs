//! Explains the messages of a log: a summary, and a timeline for each partition. It never says that all is well.

mod meaning;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use highwater_cluster_input::paste::blocks::Quote;
use highwater_cluster_input::paste::blocks::log::{Entry, Log, Message, Unrecognized};
use highwater_messages::{Lang, grouped, logs as text};
use highwater_protocol::sorting::SharedSort;

use super::Alert;
use super::view::{Kind, Section};
use crate::ranking::Harm;
pub(crate) use meaning::Subject;
use meaning::event;

pub(crate) fn sections(log: &Log, lang: Lang) -> Vec<Section> {
    let entries = log.entries.iter().filter(|it| Subject::of(&it.message).is_some());
    let mut partitions: BTreeMap<Option<&str>, Vec<&Entry>> = BTreeMap::new();
    for entry in entries {
        partitions.entry(entry.partition.as_deref()).or_default().push(entry);
    }
    let mut partitions = Vec::from_iter(partitions);
    partitions.sort_shared_by_key(|(name, entries)| {
        (
            Reverse(worst(entries).map(|(subject, entry)| (harm(subject, entry), subject))),
            name.is_some_and(|it| it.starts_with('_')),
        )
    });

    // What happens to brokers is often the cause of the rest, so it must not be cut off.
    if let Some(index @ 2..) = partitions.iter().position(|(name, _)| name.is_none()) {
        partitions[1..=index].rotate_right(1);
    }

    let current = log.entries.iter().filter(|it| !it.is_outdated);
    let current = current.filter_map(|it| Subject::of(&it.message)).collect();
    let mut explained = BTreeSet::new();
    let mut sections: Vec<Section> = partitions
        .iter()
        .map(|(name, entries)| section(*name, entries, &current, &mut explained, lang))
        .collect();
    if sections.is_empty() {
        sections.push(Section {
            headline: match log.unrecognized {
                0 if log.entries.is_empty() => text::quiet(lang),
                0 => text::only_routine(lang),
                count => text::only_unrecognized(lang, grouped(count as u64)),
            },
            ..Section::new(Kind::Log, text::source_all(lang), &[], lang)
        });
    }
    let [lines, unrecognized] = [log.lines, log.unrecognized].map(|count| grouped(count as u64));
    sections[0].assumptions.push(text::unrecognized(lang, unrecognized, lines));
    match &log.first_unrecognized {
        Some(Unrecognized { input, quote, is_error: true })
            if sections[0].harm < Harm::UnknownError =>
        {
            let headline = text::unknown_error(lang, quoted(input, quote, lang));
            let section = Section::new(Kind::Log, text::source_all(lang), &[], lang);
            if sections[0].timeline.is_empty() {
                sections[0].headline = headline;
            } else {
                sections.insert(0, Section { headline, ..section });
            }
            sections[0].harm = Harm::UnknownError;
        }
        Some(Unrecognized { input, quote, .. }) => {
            sections[0].note(text::first_unrecognized(lang, quoted(input, quote, lang)));
        }
        None => {}
    }
    sections[0].background.push(text::no_all_clear(lang));
    sections
}

fn quoted(input: &str, Quote { line, text }: &Quote, lang: Lang) -> String {
    format!(
        "{input} {}",
        highwater_messages::before::skipped_line(lang, line, crate::objection::quoted(text, lang))
    )
    .trim_start()
    .to_owned()
}

/// What happened, with the cause of a fatal error and the start that followed it.
fn describe(entry: &Entry, lang: Lang) -> String {
    let mut sentences = vec![event(&entry.message, lang)];
    if let Some(exit) = &entry.exit {
        sentences.push(text::fatal_cause(lang, quoted(&exit.input, &exit.cause, lang)));
        sentences
            .extend(exit.started_after.map(|seconds| text::started_after(lang, grouped(seconds))));
    }
    sentences.join(" ")
}

fn harm(subject: Subject, entry: &Entry) -> Harm {
    Harm::of_message(subject, entry.is_outdated)
}

/// The entry with its partition.
fn headline(entry: &Entry, lang: Lang) -> String {
    let sentence = describe(entry, lang);
    let sentence = entry.partition.iter().fold(sentence, |text, name| format!("{name}: {text}"));
    if entry.is_outdated { text::before_snapshot(lang, sentence) } else { sentence }
}

/// The worst fault that may be newer than the topics, or the worst loss from before the snapshot.
pub(super) fn alert(log: &Log, is_outdated: bool, lang: Lang) -> Option<Alert> {
    let faults =
        log.entries.iter().filter(|it| it.is_outdated == is_outdated && it.message.is_fault());
    let (subject, entry) = worst(&Vec::from_iter(faults))?;
    let (harm, line) = (harm(subject, entry), Some(entry.line));
    (!is_outdated || harm == Harm::Loss).then(|| Alert {
        harm,
        text: headline(entry, lang),
        advice: subject.explain(lang),
        line,
    })
}

/// The most serious entry; of several, the first that has the most details.
fn worst<'a>(entries: &[&'a Entry]) -> Option<(Subject, &'a Entry)> {
    let has_details = |entry: &Entry| {
        matches!(
            entry.message,
            Message::NotEnoughReplicas { min: Some(_), .. } | Message::AllLogDirsFailed
        )
    };
    let all = entries.iter().rev().filter_map(|entry| Some((Subject::of(&entry.message)?, *entry)));
    let is_over =
        |entry: &Entry| entry.exit.as_ref().is_some_and(|exit| exit.started_after.is_some());
    all.max_by_key(|(subject, entry)| {
        (harm(*subject, entry), *subject, !entry.is_outdated, !is_over(entry), has_details(entry))
    })
}

/// Each kind of message is explained where it first appears. `current` has those that no snapshot outdates.
fn section(
    partition: Option<&str>,
    entries: &[&Entry],
    current: &BTreeSet<Subject>,
    explained: &mut BTreeSet<Subject>,
    lang: Lang,
) -> Section {
    let mut subjects = Vec::from_iter(BTreeSet::from_iter(
        entries.iter().filter_map(|it| Subject::of(&it.message)),
    ));
    subjects.reverse();
    let source = partition
        .map_or_else(|| text::source_other(lang), |name| text::source_partition(lang, name));
    let mut section = Section::new(Kind::Log, source, &[], lang);
    for scenario in subjects.iter().filter_map(|subject| subject.scenario()) {
        section.relate(scenario, lang);
    }
    section.timeline = timeline(entries, lang);
    for subject in subjects.into_iter().filter(|subject| explained.insert(*subject)) {
        match Harm::of_message(subject, !current.contains(&subject)) {
            Harm::Routine => section.note(subject.explain(lang)),
            harm => section.add(harm, subject.explain(lang)),
        }
    }
    if let Some((subject, entry)) = worst(entries) {
        (section.harm, section.headline) = (harm(subject, entry), headline(entry, lang));
    }
    section
}

/// The cause of a fatal error, and whether a start followed it.
fn outcome(entry: &Entry) -> Option<(&str, bool)> {
    entry.exit.as_ref().map(|exit| (&*exit.cause.text, exit.started_after.is_some()))
}

/// A message that is repeated before anything else changes has one line. Retries alternate between a few messages.
fn timeline(entries: &[&Entry], lang: Lang) -> Vec<String> {
    let mut runs: Vec<(&Entry, &Entry, u64)> = Vec::new();
    for &entry in entries {
        let is_error =
            |entry: &Entry| Subject::of(&entry.message).is_some_and(Subject::is_repeated);
        let is_same = |first: &Entry| {
            (&first.message, first.broker) == (&entry.message, entry.broker)
                && outcome(first) == outcome(entry)
        };
        let errors = runs.iter().rev().take(8).take_while(|(first, ..)| is_error(first)).count();
        let start = runs.len().saturating_sub(if is_error(entry) { errors } else { 1 });
        match runs[start..].iter_mut().find(|(first, ..)| is_same(first)) {
            Some((_, last, count)) => (*last, *count) = (entry, *count + 1),
            None => runs.push((entry, entry, 1)),
        }
    }
    let mut date = None;
    let line = |(first, last, count): (&'_ Entry, &'_ Entry, u64)| {
        // The date is shown when it changes.
        let mut time = |entry: &Entry| match entry.time.as_deref()?.split_once(' ') {
            Some((day, clock)) if date.replace(day.to_owned()).as_deref() == Some(day) => {
                Some(clock.to_owned())
            }
            _ => entry.time.clone(),
        };
        let broker = first.broker.map(|id| text::on_broker(lang, id));
        let mut parts: Vec<String> =
            time(first).into_iter().chain(broker).chain([describe(first, lang)]).collect();
        parts.extend((count > 1).then(|| match time(last) {
            Some(until) => text::repeated_until(lang, grouped(count), until),
            None => text::repeated(lang, grouped(count)),
        }));
        parts.join(" ")
    };
    runs.into_iter().map(line).collect()
}
