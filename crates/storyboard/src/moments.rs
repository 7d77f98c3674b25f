//! A run as a few moments: its author's captions, or else where a setting decides something, the fault and what the
//! cluster does. The last moment is the result.

mod choice;
mod observer;
pub mod script;
mod statement;

use std::rc::Rc;

use highwater_diagram::diagram::Diagram;
use highwater_messages::{Lang, Locale, moments as words};
use highwater_protocol::BrokerSet;
use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;

use crate::Subject;
pub use crate::faults::BrokerFault;
use crate::faults::member_of;
use crate::result::{RunResult, Side};
use crate::runs::Which;
use observer::Observer;
pub use statement::{Marks, Statement};

/// The page time for reading an English word, in ms: 230 words a minute.
const WORD_MS: u64 = 260;
/// The page time for reading a Korean character other than a space: 480 characters a minute.
const CHARACTER_MS: u64 = 125;
/// The least page time for looking at a moment's picture.
pub const LOOK_MS: u64 = 2_000;

/// The moments of a result. The last one shows the result itself.
#[derive(Clone, Debug)]
pub struct Moments {
    /// The record that the moments follow, in the runs before and now.
    pub(crate) records: [Option<Rc<str>>; 2],
    pub list: Vec<Moment>,
    /// The time at which a replay begins.
    pub start: Millis,
    /// The brokers whose return the result names, in the runs before and now.
    awaited: [BrokerSet; 2],
}

/// A time at which playback holds.
#[derive(Clone, Debug)]
pub struct Moment {
    pub kind: MomentKind,
    pub at: Millis,
    /// The run in which its kind happens, if the other one has nothing of the kind.
    pub only_in: Option<Which>,
    pub before: Option<RunMoment>,
    pub now: RunMoment,
}

/// One run at a moment.
#[derive(Clone, Debug)]
pub struct RunMoment {
    pub position: usize,
    pub statements: Vec<Statement>,
    pub subject: Subject,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MomentKind {
    /// The cluster before anything has failed.
    Healthy,
    Write,
    /// Where an older record is before the fault.
    Copies,
    /// `None` for a fault that stops no broker.
    Fault(Option<BrokerFault>),
    Operation,
    /// The user brings something back.
    Repair,
    Election,
    IsrShrink,
    /// A caption or an event of a script.
    Step,
    Result,
}

impl Moments {
    /// The moments of one run or two.
    #[must_use]
    pub fn new(before: Option<&Timeline>, now: &Timeline, result: &RunResult) -> Moments {
        let followed = choice::record(before, now, result);
        let observer = |(run, side): (_, &Side)| {
            let partition = side.subject.partition;
            let same = followed.as_ref().and_then(|write| write.in_run(run));
            let first =
                || choice::first_write(run, partition, result).filter(|_| followed.is_some());
            let write = same.filter(|write| write.batch.partition == partition).or_else(first);
            Observer { run, partition, result, write }
        };
        let sides = before.zip(result.before()).into_iter().chain([(now, &result.now)]);
        let observers = Vec::from_iter(sides.map(observer));
        let (before, now) = (before.map(|_| &observers[0]), &observers[observers.len() - 1]);

        let mut list = match result.start {
            Some(_) => Vec::new(),
            None => script::of_events(before.map(|before| before.run), now.run, &result.cause),
        };
        for (kind, period) in choice::periods(&observers, result) {
            let observe = |observer: &Observer<'_>| observer.at(kind, &period);
            list.push(Moment {
                kind,
                at: *period.end(),
                only_in: before.and_then(|before| {
                    match [before, now].map(|observer| observer.has(kind, &period)) {
                        [true, false] => Some(Which::Before),
                        [false, true] => Some(Which::Now),
                        _ => None,
                    }
                }),
                before: before.map(observe),
                now: observe(now),
            });
        }
        let mut list = script::with_captions(list, before.map(|before| before.run), now.run);
        // The steps of a script are about whatever its captions and events name, and are drawn in the result's partition.
        for moment in list.iter_mut().filter(|moment| moment.kind == MomentKind::Step) {
            for (own, observer) in
                moment.before.iter_mut().zip(before).chain([(&mut moment.now, now)])
            {
                own.subject.partition = observer.partition;
            }
        }
        let start =
            result.start.filter(|start| list.first().is_none_or(|first| *start <= first.at));
        list.push(Moment {
            kind: MomentKind::Result,
            at: now.run.time_at(result.now.position),
            only_in: None,
            before: before
                .zip(result.before())
                .map(|(observer, side)| observer.at_result(Which::Before, side)),
            now: now.at_result(Which::Now, &result.now),
        });
        let records = [before, Some(now)].map(|it| Some(Rc::clone(&it?.write.as_ref()?.name)));
        let awaited = [before.unwrap_or(now), now].map(|it| result.awaited_brokers(it.run));
        Moments { records, list, start: start.unwrap_or(0), awaited }
    }

    /// The brokers that the sentences about a run name. Its picture keeps their rows throughout.
    #[must_use]
    pub fn named_brokers(&self, which: Which) -> BrokerSet {
        let statements =
            self.list.iter().filter_map(|it| it.of(which)).flat_map(|it| &it.statements);
        let named = statements.flat_map(|statement| statement.named_brokers().iter());
        named.chain(self.awaited[which as usize].iter()).collect()
    }

    /// Whether a sentence names a consumer of a group.
    #[must_use]
    pub fn name_consumer(&self, now: &Timeline) -> bool {
        self.list.iter().flat_map(|moment| &moment.now.statements).any(
            |statement| match statement {
                Statement::Event(id, _) => {
                    now.event(*id).is_some_and(|it| member_of(&it.fact).is_some())
                }
                Statement::Decided(decision) => decision.group.is_some(),
                _ => false,
            },
        )
    }

    /// The moments before the result.
    #[must_use]
    pub fn before_result(&self) -> &[Moment] {
        &self.list[..self.list.len() - 1]
    }

    /// The moments that playback passes, in the order of their positions. A result that shows an earlier picture again
    /// is not among them.
    #[must_use]
    pub fn on_timeline(&self) -> &[Moment] {
        if self.returns_to_result() { self.before_result() } else { &self.list }
    }

    /// Whether the result shows a picture that playback has reached already.
    #[must_use]
    pub fn returns_to_result(&self) -> bool {
        matches!(&self.list[..], [.., last, result] if result.now.position <= last.now.position)
    }

    /// Whether the result's picture is from before the last moment.
    #[must_use]
    pub fn rewinds_to_result(&self) -> bool {
        matches!(&self.list[..], [.., last, result] if result.now.position < last.now.position)
    }

    /// The index of the moment at a position of the present run.
    #[must_use]
    pub fn index_at(&self, position: usize) -> Option<usize> {
        self.on_timeline().iter().position(|moment| moment.now.position == position)
    }

    /// The index of the moment at which playback holds, or to which it is on its way.
    #[must_use]
    pub fn index_ahead(&self, position: usize, micros: u64) -> Option<usize> {
        self.on_timeline()
            .iter()
            .position(|moment| (position, micros) <= (moment.now.position, moment.at * 1_000))
    }

    /// The position of the run before, while the present run is at this position and time. On the way to a moment
    /// that the runs reach at different times, the run before goes on from the previous moment.
    pub(crate) fn position_before(
        &self,
        before: &Timeline,
        position: usize,
        time: Millis,
    ) -> usize {
        let list = self.on_timeline();
        let passed =
            list.partition_point(|moment| (moment.now.position, moment.at) <= (position, time));
        let own = |moment: &Moment| Some((moment.at, moment.before.as_ref()?.position));
        let Some((at, from)) = list[..passed].last().and_then(own) else {
            return if position == 0 { 0 } else { before.position_at(time) };
        };
        if time == at {
            return from;
        }
        if before.is_live() {
            return before.position_at(time);
        }
        let to = list.get(passed).and_then(own).map_or(before.len(), |(_, to)| to);
        before.position_at(before.time_at(from) + time.saturating_sub(at)).min(to).max(from)
    }
}

impl Moment {
    #[must_use]
    pub fn of(&self, which: Which) -> Option<&RunMoment> {
        match which {
            Which::Before => self.before.as_ref(),
            Which::Now => Some(&self.now),
        }
    }

    /// A step of a script has no title.
    #[must_use]
    pub fn title(&self, lang: Lang) -> String {
        let title = self.title_of_kind(lang);
        match self.only_in {
            Some(Which::Before) => words::title_before(lang, title),
            Some(Which::Now) => words::title_now(lang, title),
            None => title,
        }
    }

    fn title_of_kind(&self, lang: Lang) -> String {
        match self.kind {
            MomentKind::Copies => words::title_copies(lang),
            MomentKind::Healthy => words::title_healthy(lang),
            MomentKind::Write => match (&self.now.subject.record, &self.before) {
                (Some(name), before)
                    if before
                        .as_ref()
                        .is_none_or(|it| it.subject.record.as_ref() == Some(name)) =>
                {
                    words::title_write(lang, &**name)
                }
                _ => words::title_next_write(lang),
            },
            MomentKind::Fault(Some(BrokerFault::Crash)) => words::title_crash(lang),
            MomentKind::Fault(Some(BrokerFault::Shutdown)) => words::title_shutdown(lang),
            MomentKind::Fault(Some(BrokerFault::PowerCut)) => words::title_power_cut(lang),
            MomentKind::Fault(Some(BrokerFault::DiskLoss)) => words::title_disk(lang),
            MomentKind::Fault(None) => words::title_fault(lang),
            MomentKind::Operation => words::title_operation(lang),
            MomentKind::Repair => words::title_repair(lang),
            MomentKind::Election => words::title_election(lang),
            MomentKind::IsrShrink => words::title_isr(lang),
            MomentKind::Step => String::new(),
            MomentKind::Result => words::title_result(lang),
        }
    }

    /// The sentences of the runs before and now. Where they agree, the first is about both and the second is empty.
    #[must_use]
    pub fn sentences(&self, before: Option<&Timeline>, now: &Timeline, lang: Lang) -> [String; 2] {
        let before =
            self.before.as_ref().zip(before).map(|(moment, run)| moment.sentence(run, lang));
        let now = self.now.sentence(now, lang);
        if !now.is_empty() && before.as_ref() == Some(&now) {
            return [words::both(lang, now), String::new()];
        }
        [before.unwrap_or_default(), now]
    }

    /// Whether it is about what the controller has done.
    #[must_use]
    pub fn is_reaction(&self) -> bool {
        matches!(self.kind, MomentKind::Election | MomentKind::IsrShrink)
    }

    /// Whether the record travels just before this moment, which is then approached in slow motion.
    pub fn shows_messages(&self) -> bool {
        matches!(self.kind, MomentKind::Write | MomentKind::Step)
            || self
                .before
                .iter()
                .chain([&self.now])
                .any(|run| run.statements.contains(&Statement::SendsAgain))
    }
}

impl RunMoment {
    #[must_use]
    pub fn sentence(&self, run: &Timeline, lang: Lang) -> String {
        let locale = Locale::of(lang, run.last());
        let texts = self
            .statements
            .iter()
            .map(|statement| statement.text(self.subject.record.as_deref(), run, &locale));
        Vec::from_iter(texts).join(" ")
    }

    /// What the picture has to mark besides the record.
    #[must_use]
    pub fn marks(&self) -> Marks {
        Marks::of(&self.statements)
    }

    /// Marks the record, and whatever else the sentence names.
    #[must_use]
    pub fn mark_in<'a>(&'a self, diagram: Diagram<'a>) -> Diagram<'a> {
        let marks = self.marks();
        diagram
            .marking(self.subject.record.as_deref())
            .marking_brokers(marks.brokers)
            .marking_isr(marks.isr)
            .marking_high_watermark(marks.high_watermark)
    }
}

/// The page time for reading a text and looking at its picture, in ms.
pub fn reading_time(text: &str, lang: Lang) -> u64 {
    let time = |word: &str| lang.pick(word.chars().count() as u64 * CHARACTER_MS, WORD_MS);
    text.split_whitespace().map(time).sum::<u64>().max(LOOK_MS)
}

/// The time of one network hop.
pub fn hop(run: &Timeline) -> Millis {
    run.last().config().timings.network_delay.max(1)
}
