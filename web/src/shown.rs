//! What the page shows of a timeline at one position, made of it once and then only read.
//!
//! It is a pure function of timeline, position, width and language: scrubbing there shows the
//! same as playing to it.

use highwater_answers::narration;
use highwater_engine::{Cluster, Event, EventId, Fact, Weight};
use highwater_figure::in_sentences;
use highwater_phrase::playground::Text;
use highwater_phrase::tell::Card;
use highwater_phrase::{Label, Lang, Sentence, caption, tell};
use highwater_playground::milestones::Milestone;
use highwater_scenario::{Direction, Timeline};

/// How loud a piece of news is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tone {
    /// Nothing has happened, or a detail.
    Quiet,
    /// Something changed.
    Plain,
    /// A leader was chosen, records disappeared.
    Landmark,
    /// A promise was broken.
    Alarm,
}

/// What just happened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Now {
    /// How loud it is.
    pub tone: Tone,
    /// What and why.
    pub sentence: Sentence,
    /// What else happened in the same step.
    pub also: Vec<String>,
    /// The number of the event, to ask why it happened.
    pub event: Option<u32>,
    /// When it happened, in milliseconds: maybe a while before the moment that is shown.
    pub at: u64,
}

/// Whether promises were kept.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct VerdictView {
    /// The cards: broken promises first.
    pub cards: Vec<VerdictCard>,
    /// How many acknowledged writes there are.
    pub acked: u32,
    /// Whether this is the end of the run.
    pub at_end: bool,
}

/// One broken invariant.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct VerdictCard {
    /// The event that showed it.
    pub event: u32,
    /// The position of that event.
    pub position: usize,
    /// When, as a text.
    pub when: String,
    /// Whether a promise of Kafka was broken.
    pub breaks: bool,
    /// Its words.
    pub card: Card,
}

/// A mark on the time line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Tick {
    /// Where.
    pub position: usize,
    /// What is there.
    pub kind: TickKind,
}

/// What a mark on the time line stands for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TickKind {
    /// The script tells something new.
    Told,
    /// Records disappeared from a log.
    Cut,
    /// A leader was chosen, or there is none.
    Landmark,
    /// A promise was broken.
    Alarm,
}

/// Where a run is looked at.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Look {
    /// The position.
    pub position: usize,

    /// The language.
    pub lang: Lang,
    /// Whether steady traffic is left out.
    pub by_milestone: bool,
    /// Whether details are news, too.
    pub details: bool,
}

/// The marks on the time line, in order.
#[must_use]
pub fn ticks(timeline: &Timeline) -> Vec<Tick> {
    let mut ticks: Vec<Tick> = timeline
        .captions()
        .map(|caption| Tick { position: caption.position, kind: TickKind::Told })
        .collect();
    for (index, frame) in timeline.frames().enumerate() {
        if frame.weight < Weight::Landmark {
            continue;
        }
        let events = timeline.events_at(index + 1);
        let broken = events.iter().any(
            |event| matches!(&event.fact, Fact::Broken(verdict) if verdict.breaks_a_promise()),
        );
        let cut = events.iter().any(|event| matches!(event.fact, Fact::Removed { .. }));
        let kind = match (broken, cut) {
            (true, _) => TickKind::Alarm,
            (false, true) => TickKind::Cut,
            (false, false) => TickKind::Landmark,
        };
        ticks.push(Tick { position: index + 1, kind });
    }
    ticks
}

/// The events since the stop before, up to this position.
pub(crate) fn recent(timeline: &Timeline, position: usize) -> Vec<&Event> {
    let from = timeline.step_meaningful(position, Direction::Backward);
    let positions = from + 1..=position;
    positions.flat_map(|position| timeline.events_at(position)).collect()
}

fn removed_by(
    timeline: &Timeline,
) -> impl Fn(EventId) -> Option<highwater_engine::event::RemovedBy> {
    |id| timeline.event(id).and_then(tell::removed_by)
}

/// The news at a position: of the last stop at which anything changed, so that it can be read while
/// details go by; of the very position if the reader asked for details.
pub(crate) fn now(timeline: &Timeline, milestones: &[Milestone], look: Look) -> Now {
    if look.by_milestone {
        return at_milestone(timeline, milestones, look);
    }
    let here = timeline.time_at(look.position);
    let (position, events) = if look.details {
        (look.position, timeline.events_at(look.position).iter().collect())
    } else {
        last_change(timeline, look.position)
    };
    let cluster = timeline.state_at(position);
    let removed_by = removed_by(timeline);
    let told = told(timeline, look);
    let Some(headline) = tell::headline(&events) else {
        let quiet = quiet(look, position, here);
        return Now { sentence: told.unwrap_or(quiet.sentence), ..quiet };
    };
    let event = Some(headline.id.0);
    if let Some(sentence) = told {
        let tone = tone(&headline.fact);
        return Now { tone, sentence, also: Vec::new(), event, at: here };
    }
    let say = |event: &Event| tell::sentence(&cluster, event, &removed_by, look.lang);
    let also = events
        .iter()
        .filter(|event| event.id != headline.id && Weight::Meaningful <= event.fact.weight())
        .map(|event| say(event).what)
        .take(3)
        .collect();
    let (tone, sentence) = (tone(&headline.fact), say(headline));
    Now { tone, sentence, also, event, at: headline.at }
}

fn is_decision(fact: &Fact) -> bool {
    matches!(
        fact,
        Fact::LeaderElected { .. }
            | Fact::WentOffline { .. }
            | Fact::IsrChanged { .. }
            | Fact::Broken(_)
    )
}

/// What happened at the latest milestone of a live run.
fn at_milestone(timeline: &Timeline, milestones: &[Milestone], look: Look) -> Now {
    let reached = &milestones[..milestones.partition_point(|it| it.from < look.position)];
    let text = |text: Text| text.text(look.lang).to_owned();
    let mut now = quiet(look, look.position, timeline.time_at(look.position));
    let (what, why) = match reached.last() {
        None if milestones.is_empty() => (text(Text::Welcome), text(Text::WelcomeHint)),
        None => (text(Text::BeforeFailure), String::new()),
        Some(last) => {
            let events: Vec<&Event> =
                (last.from + 1..=look.position).flat_map(|at| timeline.events_at(at)).collect();
            let headline = tell::headline(&events);
            now.tone = headline.map_or(Tone::Quiet, |event| tone(&event.fact));
            now.event = headline.map(|event| event.id.0);
            // A decision is explained. Faults are summed up, since several come at once.
            match headline.filter(|event| is_decision(&event.fact)) {
                Some(event) => {
                    let state =
                        timeline.state_at(timeline.position_of(event.id).unwrap_or(look.position));
                    let Sentence { what, why } =
                        tell::sentence(&state, event, &removed_by(timeline), look.lang);
                    (what, why)
                }
                None => (
                    narration::between(timeline, last.from, look.position, look.lang),
                    String::new(),
                ),
            }
        }
    };
    Now { sentence: told(timeline, look).unwrap_or(Sentence { what, why }), ..now }
}

/// The last position up to this one at which something changed, and all events of that step.
fn last_change(timeline: &Timeline, position: usize) -> (usize, Vec<&Event>) {
    let changed = |at: &usize| {
        let events = timeline.events_at(*at);
        events.iter().any(|event| Weight::Meaningful <= event.fact.weight())
    };
    match (1..=position).rev().find(changed) {
        Some(at) => (at, recent(timeline, at)),
        None => (position, Vec::new()),
    }
}

fn quiet(look: Look, position: usize, at: u64) -> Now {
    let (what, why) = if position == 0 {
        (Label::NothingYet, Label::PressStep)
    } else {
        (Label::TimePassed, Label::TimePassedWhy)
    };
    let text = |label: Label| label.text(look.lang).to_owned();
    Now {
        tone: Tone::Quiet,
        sentence: Sentence { what: text(what), why: text(why) },
        also: Vec::new(),
        event: None,
        at,
    }
}

fn tone(fact: &Fact) -> Tone {
    match fact {
        Fact::Broken(verdict) if verdict.breaks_a_promise() => Tone::Alarm,
        fact => match fact.weight() {
            Weight::Detail => Tone::Quiet,
            Weight::Meaningful => Tone::Plain,
            Weight::Landmark => Tone::Landmark,
        },
    }
}

/// What the script says from this very position on: its first sentence, and the rest. There is one voice at a time.
fn told(timeline: &Timeline, look: Look) -> Option<Sentence> {
    let caption = timeline.captions().find(|caption| caption.position == look.position)?;
    let text = narration::caption(timeline, caption, look.lang);
    let (what, why) = in_sentences(&text);
    Some(Sentence { what: what.to_owned(), why: why.to_owned() })
}

pub(crate) fn verdict(timeline: &Timeline, position: usize, lang: Lang) -> VerdictView {
    let cluster: &Cluster = &timeline.state_at(position);
    let removed_by = removed_by(timeline);
    let cards = tell::cards(cluster, &removed_by, lang);
    let cards = cards.into_iter().map(|(event, breaks, card)| {
        let at = timeline.event(event).map_or(0, |event| event.at);
        VerdictCard {
            event: event.0,
            position: timeline.position_of(event).unwrap_or(0),
            when: caption::time(lang, at),
            breaks,
            card,
        }
    });
    let acked = cluster.ledger().batches().filter(|(_, batch)| batch.acked_append.is_some());
    VerdictView {
        cards: cards.collect(),
        acked: acked.count() as u32,
        at_end: position == timeline.len(),
    }
}
