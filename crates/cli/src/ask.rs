//! `highwater why`, `record`, `inspect`, `danger`, `windows`: a question about a moment of a
//! run, answered as text.

use highwater_answers::{Moment, Question, plain, session};
use highwater_protocol::node_ids::NodeIds;

use crate::args::{LangArgs, ScenarioArgs, TimeArgs, number};
use crate::outcome::CommandResult;

#[derive(clap::Args)]
pub(crate) struct QueryArgs {
    #[command(flatten)]
    pub(crate) scenario: ScenarioArgs,
    #[command(flatten)]
    pub(crate) lang: LangArgs,
}

#[derive(clap::Args)]
pub(crate) struct MomentArgs {
    #[command(flatten)]
    pub(crate) query: QueryArgs,
    #[command(flatten)]
    pub(crate) time: TimeArgs,
}

#[derive(clap::Args)]
#[command(group = clap::ArgGroup::new("subject").required(true))]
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

#[derive(clap::Args)]
pub(crate) struct RecordArgs {
    #[command(flatten)]
    moment: MomentArgs,
    /// A batch name or rec-PARTITION-OFFSET-BROKER; by default all batches
    name: Option<String>,
}

#[derive(clap::Args)]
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
    Question::parse(&format!("{verb} {subject}"), &NodeIds::default())
        .map_err(|error| CommandResult::bad_input(error.to_string()))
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
    let position = time.position(&timeline);
    let moment = Moment { timeline: &timeline, position, lang: args.lang.get() };
    let answer = session::answer(moment, question);
    // The columns of a comparison name their own versions.
    let version = match question {
        Question::CompareSettings(_) => String::new(),
        _ => format!("\n{}\n", crate::source::version(timeline.last().kafka(), moment.lang)),
    };
    answer.map(|answer| CommandResult::fine(plain::write(&answer) + &version)).ok_or_else(|| {
        let at = timeline.time_at(position);
        CommandResult::bad_input(format!("at {at} ms there is no {}", what(question)))
    })
}

fn what(question: &Question) -> String {
    match question {
        Question::WhyEvent(number) => format!("event {number}"),
        Question::Record(name) => format!("record `{name}`"),
        Question::Why(mark) | Question::Inspect(mark) => format!("`{mark}`"),
        _ => "answer".to_owned(),
    }
}
