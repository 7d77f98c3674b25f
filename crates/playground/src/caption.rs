//! Chooses the caption below the picture.
//!
//! It depends only on the run and the position, so scrubbing to a position shows the same as playing to it.

use highwater_assessment::assessment::{Assessment, Measure};
use highwater_assessment::narration::{self, events_between};
use highwater_engine::obstacle::Obstacle;
use highwater_engine::{Category, Cluster, Event, EventId, Fact, PartitionId, Weight};
use highwater_messages::playground::Text;
use highwater_messages::status::{earlier, recovered};
use highwater_messages::{Label, Lang, Locale, Sentence, assessment, consumers, result, tell};
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_scenario::Timeline;
use highwater_scenario::availability::Availability;
use highwater_scenario::outcome::user_partitions;
use highwater_storyboard::label::short_duration;
use highwater_storyboard::result::failover;
use highwater_storyboard::runs::recent_events;

use crate::milestones::{Milestone, wait_for};
use crate::pair::PairStatus;
use crate::status::{Status, StatusLine};

/// The most further events that a caption lists.
const OTHERS_MAX: usize = 3;

/// For so long an event is the caption of a live run. After that the present state is, if something is wrong.
const RECENT_MS: Millis = 2_000;

/// The same for a violation and for what the script says, which take longer to read.
const IMPORTANT_MS: Millis = 12_000;

/// After so long, the present state is the caption even if the clients are served.
const OLD_MS: Millis = 6_000;

/// Which events get a caption.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Level {
    /// The milestones of a live run. Steady traffic is left out.
    Milestones,
    /// The same as `Changes`, but in a run with consumer groups the script's caption stays during replication.
    Lesson,
    /// Every change of the picture.
    Changes,
    /// Every event.
    Events,
}

/// Where a caption comes from.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// It describes events.
    Event,
    /// The script says it.
    Scripted,
    /// It describes the present state.
    Status,
    /// It introduces a cluster in which nothing has happened.
    Welcome,
}

/// What just happened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Caption {
    /// What happened, and why.
    pub sentence: Sentence,
    /// What else happened in the same step.
    pub others: Vec<String>,
    /// The event that it is about.
    pub event: Option<EventId>,
    /// Whether that event violates a guarantee.
    pub is_violation: bool,
    /// When it happened, which can be before the time that is shown.
    pub at: Millis,
    /// Whose sentence it is.
    pub kind: Kind,
}

/// The last position up to this one with a milestone or an author's caption.
#[must_use]
pub fn last_captioned(run: &Timeline, milestones: &[Milestone], position: usize) -> usize {
    let milestone = milestones.iter().rfind(|it| it.from < position);
    let scripted = run.captions().rfind(|it| it.position <= position && it.text.is_some());
    milestone.map(|it| it.to.min(position)).max(scripted.map(|it| it.position)).unwrap_or(0)
}

impl Caption {
    /// The caption at a position. What the script says there comes before what the engine says.
    #[must_use]
    pub fn at(
        run: &Timeline,
        milestones: &[Milestone],
        position: usize,
        level: Level,
        lang: Lang,
    ) -> Caption {
        let generated = match level {
            Level::Milestones => of_milestone(run, milestones, position, lang),
            Level::Lesson | Level::Changes => {
                of_events(run, position, &last_change(run, position), lang)
            }
            Level::Events => {
                let events: Vec<&Event> = run.events_at(position).iter().collect();
                of_events(run, position, &events, lang)
            }
        };
        let event = generated.event.and_then(|id| run.event(id));
        let stays =
            level == Level::Lesson && event.is_some_and(|it| is_beside_groups(run.last(), it));
        // A caption without its author's text is a summary of the state, which traffic outdates while it is shown.
        let mut told = run
            .captions()
            .filter(|it| level != Level::Milestones || it.text.is_some())
            .filter(|it| it.position == position || stays && it.position < position);
        let Some(scripted) = (if stays { told.next_back() } else { told.next() }) else {
            return generated;
        };
        let text = narration::caption(run, scripted, lang);
        let (what, why) = narration::split_first_sentence(&text);
        let sentence = Sentence { what: what.to_owned(), why: why.to_owned() };
        let at = run.time_at(position);
        Caption { sentence, others: Vec::new(), at, kind: Kind::Scripted, ..generated }
    }

    /// The caption of a live run at a later position, before the next milestone. An event gives way to the present state.
    #[must_use]
    pub fn continued(&self, run: &Timeline, position: usize, lang: Lang) -> Caption {
        let (mut caption, now) = (self.clone(), run.time_at(position));
        let is_important = self.kind == Kind::Scripted || self.is_violation;
        let shown_until = self.at + if is_important { IMPORTANT_MS } else { RECENT_MS };
        let recovery = || {
            let (period, state) = run.availability(now).last()?;
            (state == Availability::Writable && shown_until < period.start).then_some(period.start)
        };
        let clusters = run.clusters_at(position);
        if let Some(status) = PairStatus::of(&clusters, run.shown()) {
            // A controller that can't fail goes on electing in a lost site, which is no news.
            let is_due =
                shown_until < now || self.event.is_none() || status == PairStatus::SourceDown;
            return if is_due {
                self.replaced(status.sentence(&clusters, lang), lang)
            } else {
                caption
            };
        }
        let state = run.state_at(position);
        let is_old = shown_until.max(recovery().unwrap_or(self.at) + OLD_MS) < now;
        match StatusLine::of_obstacle(&state).map(|it| it.sentence(&state, lang)) {
            Some(sentence) if shown_until < now => {
                let event = shrink_below_minimum(run, &state).or(self.event);
                return Caption { event, ..self.replaced(sentence, lang) };
            }
            Some(sentence) if self.sentence.why.is_empty() => caption.sentence.why = sentence.what,
            None if is_old && let Some(sentence) = group_status(run, position, &state, lang) => {
                return self.replaced(sentence, lang);
            }
            None if is_old && (self.event.is_some() || is_important) && state.has_traffic() => {
                return self.replaced(StatusLine::of_working(&state).sentence(&state, lang), lang);
            }
            None if let Some(at) = recovery() => {
                let sentence = Sentence { what: recovered(lang), why: String::new() };
                return Caption { at, kind: Kind::Event, ..self.replaced(sentence, lang) };
            }
            _ => {}
        }
        caption
    }

    /// A sentence on the present state in its place. A violation moves to the second line, so that a cluster that has
    /// lost records is never just called healthy.
    fn replaced(&self, mut sentence: Sentence, lang: Lang) -> Caption {
        if self.is_violation {
            let loss = earlier(lang, short_duration(lang, self.at), self.sentence.what.as_str());
            sentence.why = format!("{} {loss}", sentence.why).trim_start().to_owned();
        }
        Caption { sentence, kind: Kind::Status, is_violation: false, ..self.clone() }
    }

    fn new(sentence: Sentence, event: Option<&Event>, at: Millis) -> Caption {
        let is_violation = event.is_some_and(
            |event| matches!(&event.fact, Fact::Broken(verdict) if verdict.breaks_a_promise()),
        );
        Caption {
            sentence,
            others: Vec::new(),
            event: event.map(|it| it.id),
            is_violation,
            at,
            kind: Kind::Event,
        }
    }

    fn fixed(what: &str, why: &str, at: Millis) -> Caption {
        Caption::new(Sentence { what: what.to_owned(), why: why.to_owned() }, None, at)
    }
}

/// The status of a working cluster whose groups have delayed or skipped records.
fn group_status(run: &Timeline, position: usize, state: &Cluster, lang: Lang) -> Option<Sentence> {
    if state.groups().next().is_none() || !state.has_traffic() {
        return None;
    }
    let so_far = Assessment::at(run, position);
    let skips = so_far.harm(Measure::Unprocessed).map(|_| Measure::Unprocessed);
    let harms = Vec::from_iter(
        so_far.group_delay().into_iter().chain(skips).map(|harm| so_far.describe(harm, lang)),
    );
    if harms.is_empty() {
        return None;
    }
    let status = StatusLine::of_working(state);
    let mut sentence = status.sentence(state, lang);
    if status.what == Status::Healthy && so_far.stalled_group().is_some() {
        sentence.what = consumers::falls_behind(lang);
    } else if !sentence.why.is_empty() {
        return None;
    }
    sentence.why = consumers::so_far(lang, assessment::join(lang, harms));
    Some(sentence)
}

/// The last change of an ISR that is too small now. It explains the status better than a later election does.
fn shrink_below_minimum(run: &Timeline, state: &Cluster) -> Option<EventId> {
    let is_short = |id| {
        matches!(
            state.obstacle(id, run.acks()),
            Some(Obstacle::TooFewInSync { .. } | Obstacle::HighWatermarkHeld { .. })
        )
    };
    let short = user_partitions(state).find(|id| is_short(*id))?;
    let is_change = |event: &&Event| {
        event.at <= state.now()
            && matches!(event.fact, Fact::IsrChanged { partition, .. } if partition == short)
    };
    run.events().rfind(is_change).map(|event| event.id)
}

/// Whether an event is routine replication in a run that is about its consumers.
fn is_beside_groups(cluster: &Cluster, event: &Event) -> bool {
    let category = event.fact.category();
    let is_internal = event.fact.partition().is_some_and(|id| cluster.config().is_internal(id));
    cluster.groups().next().is_some()
        && match category {
            Category::Replication | Category::HighWatermark => true,
            Category::Append | Category::Response => is_internal,
            _ => false,
        }
}

/// The position of the last violation of a guarantee.
#[must_use]
pub fn last_violation(run: &Timeline) -> Option<usize> {
    let (event, _) = run.last().verdicts().iter().rfind(|(_, it)| it.breaks_a_promise())?;
    run.position_of(*event)
}

/// The events of the last step up to a position in which the picture changed.
fn last_change(run: &Timeline, position: usize) -> Vec<&Event> {
    let is_change = |at: &usize| {
        run.events_at(*at).iter().any(|event| event.fact.weight() >= Weight::Meaningful)
    };
    (1..=position).rev().find(is_change).map(|at| recent_events(run, at)).unwrap_or_default()
}

fn of_events(run: &Timeline, position: usize, events: &[&Event], lang: Lang) -> Caption {
    let Some(headline) = tell::headline(events) else {
        let (what, why) = match position {
            0 => (Label::NothingYet, Label::PressStep),
            _ => (Label::TimePassed, Label::TimePassedWhy),
        };
        return Caption::fixed(what.text(lang), why.text(lang), run.time_at(position));
    };
    let sentence = narration::sentence(run, headline, lang);
    let others = events
        .iter()
        .filter(|event| event.id != headline.id && event.fact.weight() >= Weight::Meaningful)
        .map(|event| narration::sentence(run, event, lang).what)
        // The events of one loss have the same sentence.
        .filter(|other| *other != sentence.what)
        .take(OTHERS_MAX)
        .collect();
    Caption { others, ..Caption::new(sentence, Some(headline), headline.at) }
}

/// Says when a healthy cluster acknowledges a record.
fn welcome(run: &Timeline, at: Millis, lang: Lang) -> Caption {
    let replicas = run.last().registration(PartitionId(0)).map_or(1, |it| it.isr.len());
    let what = match run.acks() {
        Acks::None => result::welcome_no_acks(lang),
        _ if replicas == 1 => result::welcome_one_replica(lang),
        Acks::Leader => result::welcome_leader(lang),
        Acks::All => result::welcome_all(lang, replicas),
    };
    let why = if replicas == 1 { result::simulated(lang) } else { result::welcome_roles(lang) };
    Caption { kind: Kind::Welcome, ..Caption::fixed(&what, &why, at) }
}

fn of_milestone(run: &Timeline, milestones: &[Milestone], position: usize, lang: Lang) -> Caption {
    let at = run.time_at(position);
    let Some(milestone) = milestones.iter().rfind(|it| it.from < position) else {
        return match milestones {
            [] => welcome(run, at, lang),
            _ => Caption::fixed(Text::BeforeFailure.text(lang), "", at),
        };
    };
    // The group's first rebalance in the target is part of the failover.
    if let Some(event) = failover::event(run)
        .filter(|it| run.position_of(it.id) <= Some(position) && at <= it.at + failover::RESUMED_MS)
    {
        return Caption::new(narration::sentence(run, event, lang), Some(event), at);
    }
    let mut events = events_between(run, milestone.from, position);
    events.retain(|event| wait_for(event, run).is_some());
    let mut visible = events.clone();
    visible.retain(|event| {
        let is_internal =
            event.fact.partition().is_some_and(|id| run.last().config().is_internal(id));
        !is_internal || event.fact.category() == Category::Violation
    });
    let headline = tell::headline(&visible).or_else(|| tell::headline(&events));
    // A controller that fails together with brokers is not the whole news.
    let has_fault = events.iter().any(|event| event.fact.category() == Category::Fault);
    let is_whole = |event: &&Event| {
        is_explained(event.fact.category()) && !(has_fault && event.fact.is_about_controllers())
    };
    let sentence = match headline.filter(is_whole) {
        Some(event) => narration::sentence(run, event, lang),
        None => {
            let what = lost_disks(run.last(), &events, lang)
                .unwrap_or_else(|| narration::between(run, milestone.from, position, lang));
            Sentence { what, why: String::new() }
        }
    };
    Caption::new(sentence, headline, at)
}

/// Names the brokers whose disks die in these events of a milestone.
fn lost_disks(cluster: &Cluster, events: &[&Event], lang: Lang) -> Option<String> {
    let locale = Locale::of(lang, cluster);
    let brokers = events.iter().filter_map(|event| match event.fact {
        Fact::CopyDeleted { broker, .. } => Some(locale.id(broker)),
        _ => None,
    });
    let mut brokers: Vec<String> = brokers.collect();
    brokers.dedup();
    match &brokers[..] {
        [] => None,
        [only] => Some(result::disk_dies(lang, only)),
        several => Some(result::disks_die(lang, several.join(", "))),
    }
}

/// Whether an event gets its own sentence with an explanation. Otherwise the whole milestone is summarized.
fn is_explained(category: Category) -> bool {
    match category {
        Category::Election
        | Category::Membership
        | Category::Violation
        | Category::Configuration
        | Category::Operation
        | Category::Append
        | Category::Response => true,
        // Several of these come at once, as when a rack loses power.
        Category::Fault | Category::SessionTimeout | Category::Truncation => false,
        // These are no milestones, apart from the deletion of a log with its disk.
        Category::Protocol
        | Category::Replication
        | Category::HighWatermark
        | Category::Divergence
        | Category::Read
        | Category::Poll
        | Category::Processing
        | Category::Cleanup
        | Category::Flush => false,
    }
}
