//! The runs behind the columns: the scenario under each column's settings, with what a reader has
//! done to the run that is asked about done again as far as it goes.

use std::rc::Rc;

use highwater_engine::Cluster;
use highwater_scenario::Settings;
use highwater_scenario::{Frame, Place, Timeline};

use crate::moment::Moment;

/// The runs of the columns that were asked for last, so that asking at another position is cheap.
/// They belong to one run: whoever makes another one begins with none.
#[derive(Default)]
pub struct Columns {
    played: Vec<Rc<PlayedColumn>>,
}

/// A run under a column's settings.
pub(super) struct PlayedColumn {
    settings: Settings,
    /// `None` where the scenario can't be played like that.
    timeline: Option<Timeline>,
    /// How many of the reader's actions were done again.
    done: usize,
}

/// One column at its position.
pub(super) struct Column<'a> {
    pub(super) settings: Settings,
    pub(super) position: usize,
    run: ColumnRun<'a>,
}

enum ColumnRun<'a> {
    /// The run that is asked about.
    Own(&'a Timeline),
    Other(Rc<PlayedColumn>),
}

impl Columns {
    /// The columns for settings that are laid over the run's own.
    pub(super) fn of<'a>(&mut self, moment: Moment<'a>, settings: &[Settings]) -> Vec<Column<'a>> {
        let timeline = moment.timeline;
        let columns: Vec<Column<'a>> = settings
            .iter()
            .map(|settings| {
                let settings = settings.over(timeline.settings());
                let own = plain(&settings, timeline) == plain(timeline.settings(), timeline);
                let run = if own {
                    ColumnRun::Own(timeline)
                } else {
                    ColumnRun::Other(self.run(moment, settings))
                };
                let mut column = Column { settings, position: moment.position, run };
                if let ColumnRun::Other(_) = column.run {
                    column.position = column.timeline().map_or(0, |other| place(moment, other));
                }
                column
            })
            .collect();
        let used = |played: &Rc<PlayedColumn>| {
            columns.iter().any(
                |column| matches!(&column.run, ColumnRun::Other(run) if Rc::ptr_eq(run, played)),
            )
        };
        self.played.retain(used);
        columns
    }

    fn run(&mut self, moment: Moment<'_>, settings: Settings) -> Rc<PlayedColumn> {
        if let Some(known) = self.played.iter().find(|played| played.settings == settings) {
            return Rc::clone(known);
        }
        let played = Rc::new(play(moment.timeline, settings));
        self.played.push(Rc::clone(&played));
        played
    }
}

impl Column<'_> {
    /// Its run; `None` where the scenario can't be played under its settings.
    pub(super) fn timeline(&self) -> Option<&Timeline> {
        match &self.run {
            ColumnRun::Own(timeline) => Some(timeline),
            ColumnRun::Other(played) => played.timeline.as_ref(),
        }
    }

    /// The cluster at its position.
    pub(super) fn cluster(&self) -> Option<Rc<Cluster>> {
        self.timeline().map(|timeline| timeline.state_at(self.position))
    }

    /// How many of so many actions were done again.
    pub(super) fn done(&self, all: usize) -> usize {
        match &self.run {
            ColumnRun::Own(_) => all,
            ColumnRun::Other(played) => played.done,
        }
    }
}

/// Settings in a form that is the same for the same run.
fn plain(settings: &Settings, timeline: &Timeline) -> Settings {
    settings.with_shortest_kafka(timeline.model())
}

/// What all actions of one column may cost together, in the units of [`highwater_scenario::budget`].
const WORK_MAX: u32 = 20_000_000;

fn play(own: &Timeline, settings: Settings) -> PlayedColumn {
    let mut played = PlayedColumn { settings, timeline: None, done: 0 };
    let Ok(mut timeline) = Timeline::run(Rc::clone(own.model()), settings) else {
        return played;
    };
    timeline.show(own.shown());
    let mut spent = 0;
    for action in own.user_actions() {
        // Another run gets to a time by other steps; a reader acted at a time.
        let position = at_the_same_time(own, action.position, &timeline);
        if timeline.repeat(&[(Place::Position(position), action.kind.clone())]) == 0 {
            break;
        }
        played.done += 1;
        // Each action is played to its end, to find the time of the next one.
        let work = |frame: Option<&Frame>| frame.map_or(0, |frame| frame.work);
        spent += work(timeline.frames().next_back()) - work(timeline.frame(position));
        if WORK_MAX < spent {
            break;
        }
    }
    played.timeline = Some(timeline);
    played
}

/// Whether the moment is the end of its run: then the ends of all columns are compared.
pub(super) fn is_at_end(moment: Moment<'_>) -> bool {
    moment.timeline.len() <= moment.position
}

/// Where another run stands at the moment: at the same time, or at its end if the run is at its.
fn place(moment: Moment<'_>, other: &Timeline) -> usize {
    if is_at_end(moment) {
        return other.len();
    }
    at_the_same_time(moment.timeline, moment.position, other)
}

/// The position of another run at the same ms, after as many steps of that ms.
fn at_the_same_time(own: &Timeline, position: usize, other: &Timeline) -> usize {
    let at = own.time_at(position);
    let first =
        |timeline: &Timeline| at.checked_sub(1).map_or(0, |before| timeline.position_at(before));
    let within = position.saturating_sub(first(own));
    (first(other) + within).min(other.position_at(at))
}
