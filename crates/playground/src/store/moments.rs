//! The moment that is shown, going from one to another, and Why?.

use highwater_assessment::narration::split_first_sentence;
use highwater_assessment::why_event;
use highwater_diagram::sequence::{Entry, Sequence};
use highwater_engine::broker::Broker;
use highwater_messages::{Locale, moments, result as words};
use highwater_scenario::Direction;
use highwater_scenario::link::View;
use highwater_storyboard::label::short_duration;
use highwater_storyboard::moments::script::first_with_records;
use highwater_storyboard::moments::{Moment, MomentKind, Moments};

use super::{Store, Which};
use crate::playback::{Motion, Stop};

impl Store {
    #[must_use]
    pub fn moments(&self) -> Option<&Moments> {
        self.result().and(self.runs.moments())
    }

    /// The index of the moment whose sentences are shown. While the picture moves to a moment, it is that one.
    #[must_use]
    pub fn moment_index(&self) -> Option<usize> {
        let moments = self.moments()?;
        match self.motion {
            _ if self.is_held() => Some(moments.before_result().len()),
            Motion::Full => self.moment_ahead(),
            Motion::Reduced => moments.index_at(self.position),
        }
    }

    /// The index of the moment at which playback holds, or to which it is on its way.
    pub(super) fn moment_ahead(&self) -> Option<usize> {
        let moments = self.moments()?;
        if self.is_playing && moments.start <= self.clock.now() {
            moments.index_ahead(self.position, self.clock.micros())
        } else {
            moments.index_at(self.position)
        }
    }

    #[must_use]
    pub fn moment(&self) -> Option<&Moment> {
        if self.options.embed {
            return self.embedded_moment();
        }
        self.moments()?.list.get(self.moment_index()?)
    }

    /// An embedded page plays no moments, but says the one that it stands at. A script has its captions anyway.
    fn embedded_moment(&self) -> Option<&Moment> {
        let moments = self.runs.moments().filter(|_| !self.is_playing && !self.options.detailed)?;
        if self.shown_result().is_some() {
            return moments.list.last();
        }
        let index = moments.index_at(self.position).filter(|_| self.runs.now.is_live())?;
        moments.before_result().get(index)
    }

    /// What the moment says about the runs before and now. Below another partition's picture, it names its own.
    #[must_use]
    pub fn sentences(&self) -> Option<[String; 2]> {
        let moment = self.moment()?;
        if self.options.embed {
            return Some([String::new(), moment.now.sentence(&self.runs.now, self.lang)]);
        }
        // Until its picture is reached, that would contradict who is said to lead.
        if self.is_playing && moment.is_reaction() && self.clock.now() < moment.at {
            let mut sentences = [String::new(), self.wait_sentence()];
            sentences.rotate_left(moment.before.is_some().into());
            return Some(sentences);
        }
        let (sentences, id) =
            (self.runs.sentences(moment, self.lang), moment.now.subject.partition);
        let is_other = self.has_placement() && self.opened_partition() != Some(id);
        Some(sentences.map(|sentence| match is_other && !sentence.is_empty() {
            true => format!("{}: {sentence}", self.runs.now.last().config().partition_name(id)),
            false => sentence,
        }))
    }

    /// What the cluster waits for on its way to a reaction of the controller.
    fn wait_sentence(&self) -> String {
        let stop = self.moment_index().and_then(|index| self.stops().get(index));
        let Some(session) = stop.and_then(|stop| stop.session) else {
            return moments::awaited(self.lang);
        };
        let (cluster, time) = (self.runs.now.last(), short_duration(self.lang, session.limit));
        let broker = Locale::of(self.lang, cluster).heading(session.node).to_ascii_lowercase();
        match cluster.kafka().uses_zookeeper() {
            true => moments::awaits_zookeeper(self.lang, broker, time),
            false => moments::awaits_heartbeat(self.lang, broker, time),
        }
    }

    /// The moment on which a scenario opens.
    pub(super) fn opening_moment(&self) -> Option<usize> {
        let steps = self.moments().filter(|_| self.before_run().is_none())?.before_result();
        let positions = steps.iter().map(|moment| moment.now.position);
        (!steps.is_empty()).then(|| first_with_records(&self.runs.now, positions))
    }

    /// The first sentence of a scenario, beside the later moment on which it has opened.
    #[must_use]
    pub fn skipped_start(&self) -> Option<String> {
        let is_shown = self.has_skipped_start && self.moment_index() == self.opening_moment();
        let first = self.moments().filter(|_| is_shown)?.list.first()?;
        let [_, caption] = self.runs.sentences(first, self.lang);
        Some(moments::at_start(self.lang, split_first_sentence(&caption).0))
    }

    /// The moment for a screen reader: the result if playback holds there, and the sentence of each run.
    #[must_use]
    pub fn announcement(&self) -> Option<String> {
        let [before, now] = self.sentences()?;
        let result = self.result_lines().into_iter().chain(self.remedy_lines()).flatten();
        let mut lines = Vec::from_iter(result.map(|line| format!("{} {}", line.lead, line.text)));
        match self.before_run() {
            Some(_) if now.is_empty() => lines.push(before),
            Some(_) => lines.extend([
                format!("{}: {before}", words::before(self.lang)),
                format!("{}: {now}", words::now(self.lang)),
            ]),
            None => lines.push(now),
        }
        Some(lines.join("\n"))
    }

    /// Whether records and acks in transit are drawn. They would only flicker during a fast-forward.
    #[must_use]
    pub fn shows_packets(&self) -> bool {
        self.motion == Motion::Full
            && match self.moment_index() {
                Some(index) => {
                    self.is_playing
                        && self.stops().get(index).is_some_and(|stop| stop.is_slow_at(self.clock))
                }
                None => self.countdown().is_none(),
            }
    }

    pub(super) fn stops(&self) -> &[Stop] {
        self.derived.stops[self.lang.pick(0, 1)].get_or_init(|| self.runs.stops(self.lang))
    }

    /// The index of the next or the previous moment. Going back ends at the first; after the result there is none.
    pub(super) fn adjacent_moment(&self, direction: Direction) -> Option<usize> {
        let moments = self.moments()?;
        let (steps, result) = (moments.before_result(), moments.before_result().len());
        if moments.list.iter().all(|moment| moment.now.position < self.position) {
            return None;
        }
        match (direction, self.is_held()) {
            (Direction::Forward, true) => moments.returns_to_result().then_some(result),
            (Direction::Forward, false) => {
                Some(steps.partition_point(|moment| moment.now.position <= self.position))
            }
            (Direction::Backward, true) => result.checked_sub(1),
            (Direction::Backward, false) => steps
                .iter()
                .rposition(|moment| moment.now.position < self.position)
                .or(self.moment_index()),
        }
    }

    pub(super) fn go_to_moment(&mut self, index: usize) {
        match self.moments().and_then(|moments| moments.before_result().get(index)) {
            Some(moment) => self.go_to(moment.now.position),
            None => self.go_to_result(),
        }
    }

    /// Plays the moments from their start.
    pub(super) fn replay_moments(&mut self) {
        match self.moments().map_or(0, |moments| moments.start) {
            0 => self.go_to(0),
            time => self.go_to_time(time),
        }
        self.play_after_reading();
    }

    /// Plays on, once the sentences of a moment at the present position have been read.
    pub(super) fn play_after_reading(&mut self) {
        self.play();
        if let Some(stop) = self.stops().iter().copied().find(|it| it.position == self.position) {
            self.clock.hold(&stop);
        }
    }

    /// Whether playback of the moments has come to the result, if it moves to this position.
    pub(super) fn reaches_result(&self, position: usize) -> bool {
        let Some(moments) = self.moments() else { return false };
        let Some(last) = moments.on_timeline().last().map(|moment| moment.now.position) else {
            return false;
        };
        if !moments.returns_to_result() {
            return self.position < last && last <= position;
        }
        // The last caption has to be read first.
        self.position <= last && (last < position || last == position && !self.clock.is_pausing())
    }

    /// Answers the sentence that is shown: a failure's moment with the cause, and a step or an event with the chain that
    /// led to it.
    pub(super) fn ask_why(&mut self) {
        if self.moment().is_some_and(|moment| moment.kind != MomentKind::Step) {
            self.show_cause();
        } else if let Some(event) = self.now().event {
            self.ask(why_event(event.0).into());
        }
    }

    pub(super) fn show_cause(&mut self) {
        self.go_to_result();
        if self.result().is_some() {
            self.view = View::Cause;
        }
    }

    /// The sentence with which Why? begins, while that takes the place of the pictures.
    #[must_use]
    pub fn shown_cause(&self) -> Option<String> {
        let result = self.result().filter(|_| self.view == View::Cause && self.is_held())?;
        Some(result.cause_sentence(&Locale::of(self.lang, self.runs.now.last())))
    }

    /// Asks for the events that led to the present run's loss, or else to its decision.
    pub(super) fn ask_for_chain(&mut self) {
        let Some(result) = self.result() else { return };
        let decision = result
            .cause
            .decision(Which::Now)
            .filter(|decision| decision.record.is_some() && decision.position <= self.position);
        let event =
            decision.and_then(|decision| self.runs.now.events_at(decision.position).first());
        if result.now.record.as_ref().is_some_and(|record| record.is_lost) {
            self.ask_why_lost();
        } else if let Some(event) = event.map(|event| event.id).or(self.now().event) {
            self.ask(why_event(event.0).into());
        }
    }

    /// The cause and the messages of each run, as one diagram for Mermaid.
    #[must_use]
    pub fn cause_as_mermaid(&self) -> Option<String> {
        let (result, locale) = (self.result()?, Locale::of(self.lang, self.runs.now.last()));
        let settings = result.before().and(self.change()).map(|change| change.settings(self.lang));
        let mut whole = Sequence::new(self.runs.now.last().brokers().iter().map(Broker::node));
        whole.push(Entry::remark(result.cause_sentence(&locale)));
        for which in result.before().map(|_| Which::Before).into_iter().chain([Which::Now]) {
            whole.extend(
                settings.as_ref().map(|settings| Entry::remark(settings[which as usize].clone())),
            );
            whole.extend(self.runs.sequence(which, self.lang)?.entries().iter().cloned());
        }
        Some(whole.mermaid(&locale))
    }
}
