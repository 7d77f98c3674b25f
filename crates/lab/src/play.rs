//! Plays a scenario on a real cluster: every statement is done, and every expectation looked at.

mod bytes;
mod pair;
mod setup;
pub(crate) mod target;
mod totals;

use std::collections::{BTreeSet, VecDeque};
use std::mem;
use std::path::Path;
use std::rc::Rc;
use std::thread;
use std::time::{Duration, Instant};

use highwater_engine::idempotence::Idempotence;
use highwater_engine::{Command, Event, Fact};
use highwater_protocol::{ErrorCode, KafkaVersion};
use highwater_scenario::Settings;
use highwater_scenario::condition::{Claim, Condition};
use highwater_scenario::model::{Scenario, Statement};
use highwater_scenario::{Action, Timeline, judge};

use crate::clients::Clients;
use crate::clock::ScriptClock;
use crate::cluster::RealCluster;
use crate::engine::script_end;
use crate::failure::{LabFailure, LabResult};
use crate::members::{GROUP, Work, set_work};
use crate::names::ClusterNames;
use crate::operator::Deal;
use crate::plans;
use crate::releases::Release;
use crate::room::wait_for;
use crate::sight::{Observer, Sight};
use crate::stops::Stops;
use crate::totals::Totals;
use crate::unheard::{self, HeldBack};

/// How long an `until` waits: a follower may be behind for 30 s before its leader drops it.
const PATIENCE: Duration = Duration::from_secs(90);

/// How long it waits for a group, which may have work to do, and for records to become old: as long as in the engine.
const GROUP_PATIENCE: Duration = Duration::from_secs(300);

/// The limit and the added pause of an `until` in a script that has already waited for the cluster to settle.
const SETTLED_PATIENCE: Duration = Duration::from_secs(40);
const SETTLED_PAUSE: Duration = Duration::from_millis(80);

/// How long an expectation may take to come true: a high watermark is written down every so often.
const GRACE: Duration = Duration::from_secs(3);

/// How long it may take until a broker knows that it leads; before that it refuses writes.
const LEADER_HEARS: Duration = Duration::from_millis(700);

/// What is to be played.
pub(crate) struct PlayPlan {
    /// The scenario.
    pub(crate) scenario: Rc<Scenario>,
    /// Whether that is how it is under the second of the settings that it compares.
    pub(crate) is_second: bool,
    /// Whether every condition is about a lasting state. The run then polls slowly and ends at the first difference.
    pub(crate) settles: bool,
    /// The settings that were given on the command line.
    pub(crate) settings: Settings,
    /// The rules that its expectations are for.
    pub(crate) kafka: KafkaVersion,
    /// The Kafka that plays it.
    pub(crate) release: Release,
}

/// What became of a line of the script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum LineEnd {
    /// It is as the line says.
    Holds,
    /// Something else is the case.
    Differs(String),
    /// The engine says that it lasts for less than a second; nobody could have seen it.
    Fleeting,
    /// It can't be seen from outside.
    Hidden,
    /// The script ends here, for this reason.
    Stuck(String),
    /// The script ends here, since nobody can do this to a real cluster.
    Impossible(&'static str),
}

impl LineEnd {
    /// Whether the script can't go on behind it.
    pub(crate) fn is_last(&self) -> bool {
        matches!(self, LineEnd::Stuck(_) | LineEnd::Impossible(_))
    }
}

/// A finished play.
pub(crate) struct Performance {
    pub(crate) cluster: RealCluster,
    pub(crate) clients: Clients,
    pub(crate) names: ClusterNames,
    /// What became of each `expect`, and of an `until` that was never reached, by line.
    pub(crate) lines: Vec<(u32, LineEnd)>,
    /// The totals of a run with traffic.
    pub(crate) totals: Option<Totals>,
}

impl Performance {
    /// Whether the script was played to its end.
    pub(crate) fn is_whole(&self) -> bool {
        !self.lines.iter().any(|(_, end)| end.is_last())
    }
}

/// Plays a scenario to its end.
pub(crate) fn play(
    play: &PlayPlan,
    cache: &Path,
    say: &mut dyn FnMut(&str),
) -> LabResult<Performance> {
    let scenario = &*play.scenario;
    let engine = engine(&play.scenario, play.kafka)?;
    let mut stage = RealPlayer::start(play, &engine, cache, say)?;
    let began = Instant::now();
    let settings = scenario.effective_settings(&Settings::default());
    for (place, statement) in scenario.script().iter().enumerate() {
        if !statement.is_for(play.kafka.generation(), &settings) {
            continue;
        }
        let members = stage.played.cluster.running_members();
        let held_back =
            unheard::hold_back(&scenario.script()[place..], members, scenario.brokers())?;
        if let Some((late, end)) = held_back {
            stage.late = Some((late, place + end));
        }
        if !stage.play(statement)? {
            break;
        }
        if scenario.has_sizes()
            && matches!(statement.action, Action::Until(_))
            && let Some(done) = engine.executed().iter().rfind(|it| it.line == statement.line)
        {
            let predicted = Duration::from_millis(engine.time_at(done.position));
            (stage.say)(&format!(
                "{:14}at {:.1?}; in the engine: {predicted:.1?}",
                "",
                began.elapsed()
            ));
        }
        let is_over = |(_, end): &mut HeldBack| *end <= place && unheard::is_lost(statement);
        if let Some((late, _)) = stage.late.take_if(is_over) {
            late.end()?;
        }
    }
    if plans::has_totals(scenario) && stage.played.is_whole() {
        stage.compare_totals()?;
    }
    if stage.played.is_whole() {
        stage.report_bytes(&engine)?;
    }
    Ok(stage.played)
}

/// The same scenario in the engine.
fn engine(scenario: &Rc<Scenario>, kafka: KafkaVersion) -> LabResult<Timeline> {
    Timeline::run_strict(Rc::clone(scenario), Settings::of_kafka(kafka))
        .map_err(LabFailure::while_to("play the scenario in the engine"))
}

fn rejection(event: &Event) -> Option<ErrorCode> {
    match event.fact {
        Fact::RequestRefused { error, .. } => Some(error),
        _ => None,
    }
}

struct RealPlayer<'a> {
    play: &'a PlayPlan,
    played: Performance,
    lost: BTreeSet<String>,
    idempotence: Option<Idempotence>,
    /// What keeps an answer or a copy that is to be lost, and up to which statement.
    late: Option<HeldBack>,
    stops: Stops,
    /// The clock of a script with traffic in records.
    clock: Option<ScriptClock>,
    /// The errors that the engine's controller returns to the admin requests that are still to come.
    rejections: VecDeque<ErrorCode>,
    /// The engine's state before each command for a whole cluster that is still to come.
    before_cluster_commands: VecDeque<highwater_engine::pair::Clusters>,
    say: &'a mut dyn FnMut(&str),
}

impl RealPlayer<'_> {
    /// Does a statement, unless the script has stopped. Says whether it can go on.
    fn play(&mut self, statement: &Statement) -> LabResult<bool> {
        if statement.action == Action::Finally {
            if self.stops.are_reached && self.clock.is_some() {
                self.clock = Some(ScriptClock::start());
            }
            self.stops = Stops::default();
        }
        if self.stops.are_reached {
            return Ok(true);
        }
        let goes_on = self.carry_out(statement)?;
        // The script's times count from the first record of the traffic, and from the end of each `until`.
        if matches!(statement.action, Action::Until(_) | Action::Command(Command::StartTraffic(_)))
            && plans::has_totals(&self.play.scenario)
        {
            self.clock = Some(ScriptClock::start());
        }
        self.has_to_stop(statement.line);
        Ok(goes_on)
    }

    /// Whether the script is to stop here.
    fn has_to_stop(&mut self, line: u32) -> bool {
        let mut stops = mem::take(&mut self.stops);
        if let Some(condition) = stops.look(&mut self.observer()) {
            let text = self.play.scenario.format_condition(&condition);
            (self.say)(&format!("{line:4} stopped  {text}"));
        }
        self.stops = stops;
        self.stops.are_reached
    }

    fn carry_out(&mut self, statement: &Statement) -> LabResult<bool> {
        let line = statement.line;
        match &statement.action {
            Action::Template(_) if statement.action.caption().is_some() => Ok(true),
            Action::Template(template) | Action::OnTarget(template) => {
                let end = LineEnd::Impossible(
                    "the engine ended before this line, so its roles are unknown",
                );
                Ok(self.note(line, &template.source, end))
            }
            Action::Command(command) | Action::Reconfigure(command) => {
                let text = self.play.scenario.format_command(command);
                (self.say)(&format!("{line:4}          {text}"));
                Ok(match self.operate(command)? {
                    Deal::Done => true,
                    Deal::Refused(error)
                        if self.rejections.pop_front_if(|it| it.name() == error).is_some() =>
                    {
                        self.note(line, &format!("{text} is rejected: {error}"), LineEnd::Holds)
                    }
                    Deal::Refused(error) => {
                        self.note(line, &text, LineEnd::Stuck(format!("refused: {error}")))
                    }
                    Deal::Impossible(why) => self.note(line, &text, LineEnd::Impossible(why)),
                })
            }
            Action::Wait(ms) => {
                set_work(Work::GoesOn)?;
                let wait = Duration::from_millis(*ms);
                let limit = self.clock.as_mut().map_or(wait, |clock| clock.advance(wait));
                if self.stops.conditions.is_empty() {
                    thread::sleep(limit);
                } else {
                    wait_for(limit, || self.has_to_stop(line));
                }
                set_work(Work::Rests)?;
                Ok(true)
            }
            Action::Steps(count) => {
                let end = LineEnd::Impossible("real time has no steps");
                Ok(self.note(line, &format!("steps {count}"), end))
            }
            Action::Until(condition) => self.until(line, condition),
            Action::Expect(condition) => self.expect(line, condition),
            Action::StopIf(condition) => {
                self.stops.conditions.push(condition.clone());
                Ok(true)
            }
            Action::Finally
            | Action::End
            | Action::Say(_)
            | Action::Predict(_)
            | Action::Reveal => Ok(true),
        }
    }

    fn look(&mut self, condition: &Condition) -> LabResult<Sight> {
        self.observer().look(condition)
    }

    fn observer(&mut self) -> Observer<'_> {
        let Performance { cluster, clients, names, .. } = &mut self.played;
        Observer { cluster, clients, names, lost: &mut self.lost, group: GROUP.to_owned() }
    }

    /// Looks until a condition holds or the time is over.
    fn watch(&mut self, condition: &Condition, limit: Duration) -> LabResult<Sight> {
        let mut last = self.look(condition);
        if !matches!(last, Ok(Sight::NotSo(_))) {
            return last;
        }
        set_work(Work::GoesOn)?;
        let pause = if self.play.settles { SETTLED_PAUSE } else { Duration::ZERO };
        wait_for(limit, || {
            thread::sleep(pause);
            last = self.look(condition);
            !matches!(last, Ok(Sight::NotSo(_)))
        });
        set_work(Work::Rests)?;
        last
    }

    fn until(&mut self, line: u32, condition: &Condition) -> LabResult<bool> {
        let text = format!("until {}", self.play.scenario.format_condition(condition));
        // `resolve` has put what can be seen of these before them.
        if matches!(
            condition.claim,
            Claim::ElectionDecided(_) | Claim::FailoverDone(_) | Claim::IsrSettled(_)
        ) {
            return Ok(true);
        }
        if condition.claim == Claim::Quiet {
            let mut last = Ok(Sight::So);
            set_work(Work::GoesOn)?;
            wait_for(GROUP_PATIENCE, || {
                last = match self.played.cluster.target.as_mut().filter(|it| it.has_clients) {
                    Some(target) => target.look(&Claim::Quiet),
                    None => self.observer().groups_are_quiet(),
                };
                !matches!(last, Ok(Sight::NotSo(_)))
            });
            if let Sight::NotSo(found) = last? {
                return Ok(self.note(line, &text, LineEnd::Stuck(format!("never; {found}"))));
            }
            thread::sleep(Duration::from_secs(2));
            return Ok(true);
        }
        if !self.stops.conditions.is_empty() {
            wait_for(PATIENCE, || {
                self.has_to_stop(line) || !matches!(self.look(condition), Ok(Sight::NotSo(_)))
            });
            if self.stops.are_reached {
                return Ok(true);
            }
        }
        let limit = if self.play.scenario.group().is_some() || self.play.scenario.has_sizes() {
            GROUP_PATIENCE
        } else {
            PATIENCE
        };
        let limit = if self.play.settles { SETTLED_PATIENCE } else { limit };
        Ok(match self.watch(condition, limit)? {
            Sight::So => {
                (self.say)(&format!("{line:4} reached  {text}"));
                if matches!(condition.claim, Claim::Leader(_, Some(_))) {
                    thread::sleep(LEADER_HEARS);
                }
                true
            }
            Sight::Hidden => self.note(line, &text, LineEnd::Hidden),
            Sight::NotSo(_) if self.is_fleeting(line, condition)? => {
                self.note(line, &text, LineEnd::Fleeting)
            }
            Sight::NotSo(found) => {
                self.note(line, &text, LineEnd::Stuck(format!("never; {found}")))
            }
        })
    }

    fn expect(&mut self, line: u32, condition: &Condition) -> LabResult<bool> {
        let text = format!("expect {}", self.play.scenario.format_condition(condition));
        let end = match self.watch(condition, GRACE)? {
            Sight::So => LineEnd::Holds,
            Sight::Hidden => LineEnd::Hidden,
            Sight::NotSo(_) if self.is_fleeting(line, condition)? => LineEnd::Fleeting,
            Sight::NotSo(found) => LineEnd::Differs(found),
        };
        Ok(self.note(line, &text, end))
    }

    /// Notes what became of a line. Says whether the script can go on.
    fn note(&mut self, line: u32, text: &str, end: LineEnd) -> bool {
        let (word, more) = match &end {
            LineEnd::Holds => ("holds", String::new()),
            LineEnd::Differs(found) => ("DIFFERS", format!("   [{found}]")),
            LineEnd::Fleeting => ("too fast", String::new()),
            LineEnd::Hidden => ("hidden", String::new()),
            LineEnd::Stuck(why) => ("STUCK", format!("   [{why}]")),
            LineEnd::Impossible(why) => ("CAN'T", format!("   [{why}]")),
        };
        (self.say)(&format!("{line:4} {word:8} {text}{more}"));
        let goes_on = !(end.is_last() || self.play.settles && matches!(end, LineEnd::Differs(_)));
        self.played.lines.push((line, end));
        goes_on
    }

    fn is_fleeting(&self, line: u32, condition: &Condition) -> LabResult<bool> {
        let PlayPlan { scenario, kafka, settles, .. } = self.play;
        Ok(!settles && holds_briefly(scenario, *kafka, line, condition)?)
    }
}

/// Whether a condition holds in the engine at a line, and is over a second later if nothing more is done.
fn holds_briefly(
    scenario: &Scenario,
    kafka: KafkaVersion,
    line: u32,
    condition: &Condition,
) -> LabResult<bool> {
    let holds = |scenario: &Scenario| {
        let run = engine(&Rc::new(scenario.clone()), kafka);
        run.map(|run| judge::holds_in(&run.clusters_at(script_end(&run)), condition))
    };
    let mut scenario = scenario.clone();
    scenario.script_mut().retain(|statement| statement.line <= line);
    let Some(mut wait) = scenario.script().last().cloned() else { return Ok(false) };
    let holds_now = holds(&scenario)?;
    (wait.line, wait.action) = (line + 1, Action::Wait(1_000));
    scenario.script_mut().push(wait);
    Ok(holds_now && !holds(&scenario)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_condition_that_never_holds_is_not_too_fast() {
        for (claim, is_brief) in [("pending m", true), ("lost m", false), ("up 0", false)] {
            let text = format!(
                "scenario s\ncluster brokers=2 generation=elr\ntopic t rf=2\nproduce m\nexpect {claim}"
            );
            let scenario = Scenario::parse(&text).unwrap();
            let Action::Expect(condition) = &scenario.script().last().unwrap().action else {
                panic!()
            };
            assert_eq!(
                holds_briefly(&scenario, scenario.kafka(), 5, condition),
                Ok(is_brief),
                "{claim}"
            );
        }
    }
}
