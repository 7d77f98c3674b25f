//! `highwater why`, `record`, `inspect`, `danger`, `windows`: a question about a moment of a
//! run, answered as text.

use highwater_assessment::{Moment, danger, plain};
use highwater_protocol::node_ids::NodeIds;
use highwater_queries::question::QuestionError;
use highwater_queries::{Question, session};
use highwater_scenario::Timeline;

use crate::args::{LangArgs, ScenarioArgs, TimeArgs, number};
use crate::outcome::CommandResult;
use crate::{progress, suggest};

pub(crate) const WINDOWS_EXAMPLES: &str = "\
Examples:
  highwater windows two-crashes --acks 1";

#[derive(clap::Args)]
pub(crate) struct QueryArgs {
    #[command(flatten)]
    pub(crate) scenario: ScenarioArgs,
    #[command(flatten)]
    pub(crate) lang: LangArgs,
}

pub(crate) const DANGER_EXAMPLES: &str = "\
Examples:
  highwater danger two-crashes --at 1s";

#[derive(clap::Args)]
pub(crate) struct MomentArgs {
    #[command(flatten)]
    pub(crate) query: QueryArgs,
    #[command(flatten)]
    pub(crate) time: TimeArgs,
}

const WHY_EXAMPLES: &str = "\
Examples:
  highwater why kip101-loss --event 14
  highwater why kip101-loss --mark hw-1-0 --at 20ms";

#[derive(clap::Args)]
#[command(group = clap::ArgGroup::new("subject").required(true))]
#[command(after_help = WHY_EXAMPLES)]
pub(crate) struct WhyArgs {
    #[command(flatten)]
    moment: MomentArgs,
    /// An event number from `run --trace`
    #[arg(long, value_name = "N", value_parser = number, group = "subject")]
    event: Option<u32>,
    /// A value, as KIND-BROKER-PARTITION; KIND is hw, leo, epoch or isr
    #[arg(long, group = "subject")]
    mark: Option<String>,
}

const RECORD_EXAMPLES: &str = "\
Examples:
  highwater record kip101-loss
  highwater record kip101-loss m2";

#[derive(clap::Args)]
#[command(after_help = RECORD_EXAMPLES)]
pub(crate) struct RecordArgs {
    #[command(flatten)]
    moment: MomentArgs,
    /// A batch name or rec-PARTITION-OFFSET-BROKER; by default all batches
    name: Option<String>,
}

const INSPECT_EXAMPLES: &str = "\
Examples:
  highwater inspect kip101-loss broker-1 --at 5s
  highwater inspect kip101-loss cache-1-0 --kafka 0.11";

#[derive(clap::Args)]
#[command(after_help = INSPECT_EXAMPLES)]
pub(crate) struct InspectArgs {
    #[command(flatten)]
    moment: MomentArgs,
    /// broker-BROKER, or cache-BROKER-PARTITION for a leader epoch cache
    #[arg(default_value = "cluster")]
    mark: String,
}

pub(crate) fn why(args: &WhyArgs) -> Result<CommandResult, CommandResult> {
    let by_mark = || Question::Why(args.mark.clone().unwrap_or_default());
    args.moment.ask(&args.event.map_or_else(by_mark, Question::WhyEvent))
}

pub(crate) fn record(args: &RecordArgs) -> Result<CommandResult, CommandResult> {
    args.moment.ask(&args.name.clone().map_or(Question::Records, Question::Record))
}

pub(crate) fn inspect(args: &InspectArgs) -> Result<CommandResult, CommandResult> {
    args.moment.ask(&parse_question("inspect", &args.mark)?)
}

pub(crate) fn danger(args: &MomentArgs) -> Result<CommandResult, CommandResult> {
    args.ask(&Question::Danger)
}

pub(crate) fn windows(args: &QueryArgs) -> Result<CommandResult, CommandResult> {
    answer(args, &TimeArgs::default(), &Question::Windows)
}

pub(crate) fn parse_question(verb: &str, subject: &str) -> Result<Question, CommandResult> {
    // After a verb, a mark is looked up when the question is answered.
    Question::parse(&format!("{verb} {subject}"), &NodeIds::default()).map_err(|error| {
        let nearest = match &error {
            QuestionError::Setting(part) => suggest::column_part(part),
            _ => None,
        };
        CommandResult::bad_input(format!("{error}{}", suggest::did_you_mean(nearest.as_slice())))
    })
}

impl MomentArgs {
    pub(crate) fn ask(&self, question: &Question) -> Result<CommandResult, CommandResult> {
        answer(&self.query, &self.time, question)
    }
}

fn answer(
    args: &QueryArgs,
    time: &TimeArgs,
    question: &Question,
) -> Result<CommandResult, CommandResult> {
    let timeline = args.scenario.play()?;
    Ok(args.scenario.result(text(&timeline, args, time, question)?, [&timeline]))
}

/// The answer to a question about a run.
pub(crate) fn text(
    timeline: &Timeline,
    args: &QueryArgs,
    time: &TimeArgs,
    question: &Question,
) -> Result<String, CommandResult> {
    let position = time.position(timeline);
    let moment = Moment { timeline, position, lang: args.lang.get() };
    let answer = if *question == Question::Windows && timeline.pair().is_none() {
        let found = danger::windows_with_progress(timeline, &mut progress::counter(moment.lang));
        Some(danger::tell_windows(moment, &found))
    } else {
        session::answer(moment, question)
    };
    // The columns of a comparison name their own versions.
    let version = match question {
        Question::CompareSettings(_) => String::new(),
        _ => format!("\n{}\n", crate::source::version(timeline.last().kafka(), moment.lang)),
    };
    answer.map(|answer| plain::write(&answer) + &version).ok_or_else(|| {
        let at = timeline.time_at(position);
        CommandResult::bad_input(format!("at {at} ms there is no {}", what(question)))
    })
}

fn what(question: &Question) -> String {
    match question {
        Question::WhyEvent(number) => format!("event {number}"),
        Question::Record(name) => format!("record `{name}`"),
        Question::Why(mark) | Question::Inspect(mark) => {
            format!("`{mark}`{}", suggest::did_you_mean(suggest::mark(mark).as_slice()))
        }
        _ => "answer".to_owned(),
    }
}
