//! A run told line by line: narration, and events where they are wanted.

use highwater_assessment::{narration, notices};
use highwater_engine::{Cluster, Event, Fact, Weight};
use highwater_messages::tell;
use highwater_messages::{Lang, caption};
use highwater_scenario::{Text, Timeline};
use highwater_storyboard::Storyboard;

/// Tells a whole run.
pub(crate) fn tell(storyboard: &Storyboard, with_events: bool, lang: Lang) -> String {
    let timeline = storyboard.now();
    let mut text = String::new();
    // Generated moments would repeat the events.
    let moments: Vec<(usize, String)> = if with_events {
        timeline
            .captions()
            .map(|caption| (caption.position, narration::caption(timeline, caption, lang)))
            .collect()
    } else {
        let moments = storyboard.moments_before_result().into_iter();
        moments.map(|moment| (moment.now.position, moment.now.sentence(timeline, lang))).collect()
    };
    let mut moments = moments.iter().peekable();
    let mut notes = notices::deviations(timeline, lang).into_iter().peekable();
    for position in 0..=timeline.len() {
        if with_events {
            events_at(timeline, position, lang, &mut text);
        }
        while let Some((_, sentence)) = moments.next_if(|(at, _)| *at == position) {
            let words = sentence.replace('\n', " ");
            text.push_str(&line(timeline.time_at(position), &format!("> {words}"), lang));
        }
        while let Some((_, note)) = notes.next_if(|(at, _)| *at == position) {
            text.push_str(&line(timeline.time_at(position), &format!("! {note}"), lang));
        }
    }
    text
}

/// A text in the wanted language, or in the one that there is, as one line: no text can pass for a
/// line of the report.
pub(crate) fn in_language(text: &Text, lang: Lang) -> String {
    lang.pick(text.korean(), text.english()).replace('\n', " ")
}

fn events_at(timeline: &Timeline, position: usize, lang: Lang, text: &mut String) {
    let events = timeline.events_at(position);
    if events.iter().all(|event| !is_told(event)) {
        return;
    }
    let state = timeline.state_at(position);
    for event in events.iter().filter(|event| is_told(event)) {
        let sentence = sentence(timeline, &state, event, lang);
        text.push_str(&line(event.at, &format!("#{} {sentence}", event.id.0), lang));
    }
}

/// Messages and metadata that change nothing would drown the rest; they are in `--json`.
fn is_told(event: &Event) -> bool {
    Weight::Meaningful <= event.fact.weight()
}

/// An event in a sentence, with the reason for what matters most.
fn sentence(timeline: &Timeline, state: &Cluster, event: &Event, lang: Lang) -> String {
    let removed_by = |id| tell::removed_by(timeline.event(id)?);
    let sentence = tell::sentence(state, event, &removed_by, lang);
    let explained = matches!(event.fact, Fact::Broken(_) | Fact::Removed { .. });
    if explained && !sentence.why.is_empty() {
        return format!("{} {}", sentence.what, sentence.why);
    }
    sentence.what
}

fn line(at: u64, what: &str, lang: Lang) -> String {
    format!("{:>10}  {what}\n", caption::time(lang, at))
}
