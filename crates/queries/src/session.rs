//! A run that is asked about, one message at a time, for a program that is loaded by itself.
//!
//! The messages are `highwater-queries`'s. What can't be done is refused with a reason. Where a run does not come out
//! as the page shows it, every question about it is answered with just that: never with another run. Nothing here
//! panics, reads a clock or keeps more than one run, and that under the settings that were compared last.

use highwater_engine::mirror::Site;
use std::rc::Rc;

use highwater_assessment::compare::Columns;
use highwater_assessment::danger::Windows;
use highwater_assessment::document::{Answer, Block};
use highwater_assessment::moment::Moment;
use highwater_assessment::{changed, compare, danger, html, mistakes, record, why};
use highwater_messages::{Label, Lang};
use highwater_protocol::node_ids::NodeIds;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Timeline, link};

use crate::answers::{Answered, FromAnswers, Request};
use crate::question::Question;
use crate::{guards, inspect, map, table, unmet};

/// A run that can be asked about.
#[derive(Default)]
pub struct Session {
    run: Option<(Timeline, Lang)>,
    /// The language of a run that the page shows and that could not be made again.
    lost: Option<Lang>,
    /// The runs beside it that were compared last.
    columns: Columns,
    /// Its danger windows, once they were asked for: they are the same at every position.
    windows: Option<Windows>,
}

impl Session {
    /// A session without a run.
    #[must_use]
    pub fn new() -> Session {
        Session::default()
    }

    /// Handles a request.
    ///
    /// # Errors
    /// The reason why it can't be done.
    pub fn respond(&mut self, request: &Request) -> Result<FromAnswers, String> {
        match request {
            Request::Run { lang, settings, actions, fingerprint, scenario } => {
                // Whatever comes of it, the page no longer shows the run before.
                *self = Session { lost: Some(*lang), ..Session::default() };
                let mut timeline = play(scenario, settings, actions)?;
                // The page may have recorded more of a live run.
                while timeline.fingerprint() != *fingerprint
                    && timeline.extend_to(timeline.len() + 1)
                {}
                if timeline.fingerprint() != *fingerprint {
                    return Err("the run came out as another one".to_owned());
                }
                (self.run, self.lost) = (Some((timeline, *lang)), None);
                Ok(FromAnswers::Ready)
            }
            Request::Ask { position, question } => self.ask(*position, question),
            Request::Changed { from } => self.changed(from),
            Request::Check { lang, scenario } => {
                Ok(reply(&mistakes::mistakes(scenario, *lang), &[], &NodeIds::default()))
            }
        }
    }

    fn ask(&mut self, position: usize, question: &str) -> Result<FromAnswers, String> {
        if let Some(lang) = self.lost {
            let blocks = vec![Block::Text(Label::RunLost.text(lang).into())];
            return Ok(reply(&Answer { blocks, ..Answer::default() }, &[], &NodeIds::default()));
        }
        let (timeline, lang) = self.run.as_mut().ok_or(NO_RUN)?;
        timeline.extend_to(position);
        let about_target = question.strip_prefix(crate::answers::ABOUT_TARGET);
        timeline.show(if about_target.is_some() { Site::Target } else { Site::Source });
        let question = about_target.unwrap_or(question);
        let moment = Moment { timeline, position: position.min(timeline.len()), lang: *lang };
        let ids = timeline.last().node_ids();
        let asked = Question::parse(question, ids).map_err(|error| error.to_string())?;
        if asked == Question::Windows && timeline.pair().is_none() {
            let found = self.windows.get_or_insert_with(|| danger::windows(timeline));
            return Ok(reply(&danger::tell_windows(moment, found), &found.ranges, ids));
        }
        let answer = match &asked {
            Question::CompareSettings(settings) => {
                Some(compare::side_by_side(moment, settings, &mut self.columns))
            }
            asked => answer(moment, asked),
        };
        let answer = answer.ok_or_else(|| format!("`{question}` is not here"))?;
        Ok(reply(&answer, &[], ids))
    }

    fn changed(&self, settings: &str) -> Result<FromAnswers, String> {
        let (timeline, lang) = self.run.as_ref().ok_or(NO_RUN)?;
        let moment = Moment { timeline, position: timeline.len(), lang: *lang };
        let answer = changed::since(moment, overrides(settings)?)
            .ok_or_else(|| format!("`{settings}` does not fit the scenario"))?;
        Ok(reply(&answer, &[], timeline.last().node_ids()))
    }
}

const NO_RUN: &str = "there is no run";

fn overrides(settings: &str) -> Result<Settings, String> {
    Settings::read(settings).map_err(|_| format!("`{settings}` are no settings"))
}

/// The run that these texts make, if all of them can be done as they stand.
fn play(text: &str, settings: &str, actions: &str) -> Result<Timeline, String> {
    let scenario = Scenario::parse(text).map_err(|errors| {
        let line = errors.first().map_or(0, |error| error.line);
        format!("the scenario has a mistake in line {line}")
    })?;
    let mut timeline = Timeline::run(Rc::new(scenario), overrides(settings)?)
        .map_err(|_| "the settings do not fit the scenario".to_owned())?;
    match link::repeat(&mut timeline, actions) {
        None => Ok(timeline),
        Some(_) => Err("an action was refused".to_owned()),
    }
}

fn reply(answer: &Answer, windows: &[(usize, usize)], ids: &NodeIds) -> FromAnswers {
    FromAnswers::Answered(Answered {
        endangered: answer.endangered.clone(),
        windows: windows.to_vec(),
        html: html::render(answer, ids).into(),
    })
}

/// Answers a question; `None` if what it asks about does not exist at the moment.
#[must_use]
pub fn answer(moment: Moment<'_>, question: &Question) -> Option<Answer> {
    match question {
        Question::WhyEvent(event) => why::event(moment, *event),
        Question::Why(mark) => why::mark(moment, mark),
        Question::Record(name) => record::record(moment, name),
        Question::Records => Some(record::records(moment)),
        Question::Inspect(mark) => inspect::inspect(moment, mark),
        Question::Map(measure) => Some(map::map(*measure, moment.lang)),
        Question::Table => Some(table::table(moment)),
        Question::Unmet => Some(unmet::unmet(moment)),
        Question::Guards => Some(guards::guards(moment.lang)),
        Question::Danger | Question::Windows if moment.timeline.pair().is_some() => {
            let blocks = vec![Block::Text(
                highwater_messages::mirror::not_covered(moment.lang).as_str().into(),
            )];
            Some(Answer {
                title: Label::Danger.text(moment.lang).to_owned(),
                blocks,
                ..Answer::default()
            })
        }
        Question::Danger => Some(danger::danger(moment)),
        Question::Windows => Some(danger::tell_windows(moment, &danger::windows(moment.timeline))),
        Question::CompareSettings(settings) => {
            Some(compare::side_by_side(moment, settings, &mut Columns::default()))
        }
        Question::Upgrade(from, to) => {
            let settings = moment.timeline.model().effective_settings(moment.timeline.settings());
            let settings = settings.filter(|setting, _| !setting.is_of_group());
            Some(crate::upgrade::upgrade(*from, *to, &settings, moment.lang))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCENARIO: &str = "\
scenario two
cluster brokers=2 generation=strict
topic orders partitions=1 rf=2 min.insync.replicas=1
produce m1
until acked m1
";

    fn run(actions: &str, scenario: &str) -> Request {
        let settings = "gen=elr";
        let fingerprint = play(scenario, settings, actions).map_or(0, |run| run.fingerprint());
        Request::Run {
            lang: Lang::En,
            settings: settings.to_owned(),
            actions: actions.to_owned(),
            fingerprint,
            scenario: scenario.to_owned(),
        }
    }

    fn session() -> Session {
        let mut session = Session::new();
        let reply = session.respond(&run("3:stop 1 crash", SCENARIO));
        assert_eq!(reply, Ok(FromAnswers::Ready));
        session
    }

    fn answered(session: &mut Session, message: &Request) -> Answered {
        match session.respond(message) {
            Ok(FromAnswers::Answered(answered)) => answered,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn a_question_is_answered() {
        let ask = Request::Ask { position: 99_999, question: "danger".to_owned() };
        let answered = answered(&mut session(), &ask);
        assert_eq!((answered.windows.len(), answered.html.starts_with("<h2>")), (0, true));
    }

    #[test]
    fn other_settings_are_compared_and_texts_are_checked() {
        let told = answered(&mut session(), &Request::Changed { from: "gen=hw".to_owned() });
        assert!(!told.html.is_empty());
        let scenario = "scenario x\ncluster brokerz=2\n";
        let check = Request::Check { lang: Lang::En, scenario: scenario.to_owned() };
        let html = answered(&mut Session::new(), &check).html;
        assert!(html.contains("line 2, column 9") && html.contains("brokers"), "{html}");
    }

    #[test]
    fn windows_are_told_beside_the_answer() {
        let mut session = Session::new();
        // With one replica, what is in its page cache only is lost with the power.
        let alone = SCENARIO.replace("rf=2", "rf=1");
        assert_eq!(session.respond(&run("", &alone)), Ok(FromAnswers::Ready));
        let ask = Request::Ask { position: 0, question: "windows".to_owned() };
        assert_eq!(answered(&mut session, &ask).windows, [(2, 3)]);
    }

    #[test]
    fn what_can_not_be_done_is_said() {
        let said = |message: Request, reason: &str| {
            assert_eq!(session().respond(&message), Err(reason.to_owned()));
        };
        let ask = |question: &str| Request::Ask { position: 1, question: question.to_owned() };
        said(ask("who"), "`who` is no question");
        said(ask("compare hw"), "2 to 4 columns can be compared, not 1");
        said(ask("record nobody"), "`record nobody` is not here");
        let wrong = format!("{SCENARIO}nonsense\n");
        said(run("", &wrong), "the scenario has a mistake in line 6");
        said(run("0:start 1", SCENARIO), "an action was refused");
        assert_eq!(Session::new().respond(&ask("danger")), Err(NO_RUN.to_owned()));
    }

    #[test]
    fn about_a_run_that_comes_out_as_another_one_nothing_is_answered() {
        let settings = "gen=elr";
        let Request::Run { fingerprint, .. } = run("", SCENARIO) else { panic!("a run") };
        let message = |settings: &str, actions: &str, fingerprint| Request::Run {
            lang: Lang::En,
            settings: settings.to_owned(),
            actions: actions.to_owned(),
            fingerprint,
            scenario: SCENARIO.to_owned(),
        };
        for (message, reason) in [
            (message(settings, "", fingerprint + 1), "the run came out as another one"),
            (message(settings, "0:zz", fingerprint), "an action was refused"),
            (message("gen=elr&x=1", "", fingerprint), "`gen=elr&x=1` are no settings"),
        ] {
            // There was a run before, which is not the one that is shown now.
            let mut session = session();
            assert_eq!(session.respond(&message), Err(reason.to_owned()));
            for question in ["danger", "windows", "record m1"] {
                let told = answered(
                    &mut session,
                    &Request::Ask { position: 9, question: question.to_owned() },
                );
                assert!(told.html.contains(Label::RunLost.text(Lang::En)), "{}", told.html);
                assert_eq!((told.endangered, told.windows), (Vec::new(), Vec::new()));
            }
            assert!(session.respond(&Request::Changed { from: String::new() }).is_err());
        }
    }
}
