//! `highwater compare`: the gain, the cost and the cause of each run beside the first.

use std::rc::Rc;

use highwater_assessment::assessment::Assessment;
use highwater_assessment::compare::{column_name, furthest};
use highwater_assessment::{assumptions, clients};
use highwater_messages::{Lang, decisions};
use highwater_queries::Question;
use highwater_scenario::Setup;
use highwater_scenario::{Settings, Timeline};
use highwater_storyboard::{Remark, Storyboard};

use crate::ask::{self, MomentArgs, parse_question};
use crate::outcome::CommandResult;
use crate::{progress, report, source};

const EXAMPLES: &str = "\
Examples:
  highwater compare kip101-loss 0.10,0.11,4.4
  highwater compare two-crashes 'rf=2|rf=3&min=2'
  highwater compare zone-power-cut --before three-zones";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct CompareArgs {
    #[command(flatten)]
    moment: MomentArgs,
    /// Versions (`3.6-zookeeper,4.4`, `hw,elr`) or settings (`kafka=3.6|kafka=4.4&min=2`)
    #[arg(value_name = "COLUMNS")]
    columns: Option<String>,
    /// Compare with the same script in the setup of this scenario file
    #[arg(long, value_name = "FILE", conflicts_with_all = ["columns", "all", "at"])]
    before: Option<String>,
    /// Print every difference between the states, as --at does
    #[arg(long, help_heading = "Output")]
    all: bool,
    /// Print the assessments, moments and causes as JSON
    #[arg(long, conflicts_with_all = ["all", "at"], help_heading = "Output")]
    json: bool,
}

pub(crate) fn compare(args: &CompareArgs) -> Result<CommandResult, CommandResult> {
    if let Some(file) = &args.before {
        return beside_file(args, file);
    }
    let question = parse_question("compare", args.columns.as_deref().unwrap_or_default())?;
    let Question::CompareSettings(mut columns) = question.clone() else {
        return args.moment.ask(&question);
    };
    let scenario = &args.moment.query.scenario;
    let own = scenario.play()?;
    if columns.is_empty() {
        columns = vec![Settings::NONE, Settings::NONE.with_kafka(furthest(own.last().kafka()))];
    }
    let lang = args.moment.query.lang.get();
    // Every column is played, and every column after the first is then compared with the first.
    let (mut on_progress, steps) = (progress::counter(lang), 2 * columns.len() - 1);
    let runs = columns.iter().enumerate().map(|(done, column)| {
        on_progress(done, steps);
        source::play(own.model(), column.over(own.settings()))
    });
    let runs = runs.collect::<Result<Vec<_>, _>>()?;
    let result = |text| scenario.result(text, &runs);
    if args.all || !args.moment.time.is_end() {
        return ask::text(&own, &args.moment.query, &args.moment.time, &question).map(result);
    }
    let first = &runs[0];
    let others =
        Vec::from_iter(runs[1..].iter().cloned().zip(columns.len()..).map(|(run, done)| {
            on_progress(done, steps);
            Storyboard::new(run, Some(Setup::of(first)))
        }));
    if args.json {
        return Ok(result(report::compare_json(first, &others)));
    }
    let names =
        columns.iter().map(|column| column_name(own.model(), &column.over(own.settings()), lang));
    Ok(result(text(names, first, &others, lang) + &decisions::all_differences(lang) + "\n"))
}

/// The scenario's run beside its script on the cluster of a file. The flags apply to both.
fn beside_file(args: &CompareArgs, file: &str) -> Result<CommandResult, CommandResult> {
    let (scenario, lang) = (&args.moment.query.scenario, args.moment.query.lang.get());
    let own = scenario.play()?;
    let now = source::play(&Rc::new(own.model().as_own_cluster()), *own.settings())?;
    let before = Setup::new(&Rc::new(source::load(file)?.as_own_cluster()), *own.settings());
    let played = before.playing(now.model());
    let first = source::play(&played.scenario, played.settings)?;
    let both = [Storyboard::new(now.clone(), Some(before))];
    let names = [file.to_owned(), scenario.source.clone()].into_iter();
    let output = if args.json {
        report::compare_json(&first, &both)
    } else {
        text(names, &first, &both, lang)
    };
    Ok(scenario.result(output, &[first, now]))
}

fn text(
    names: impl Iterator<Item = String>,
    first: &Timeline,
    others: &[Storyboard],
    lang: Lang,
) -> String {
    let paragraphs = [summary(first, lang)]
        .into_iter()
        .chain(others.iter().map(|other| beside_first(other, lang)));
    names
        .zip(paragraphs)
        .map(|(name, lines)| format!("{name}\n  {}\n\n", lines.join("\n  ")))
        .collect()
}

fn summary(run: &Timeline, lang: Lang) -> Vec<String> {
    [Assessment::of(run).summary(lang) + "."]
        .into_iter()
        .chain(assumptions::paragraph(run, lang))
        .chain(clients::paragraph(run, lang))
        .collect()
}

fn beside_first(storyboard: &Storyboard, lang: Lang) -> Vec<String> {
    let mut lines = summary(storyboard.now(), lang);
    if storyboard.change().is_some() {
        lines.push(storyboard.result_sentence(lang));
    }
    lines.extend(storyboard.cause_sentence(lang).map(|cause| decisions::cause(lang, cause)));
    lines.extend(storyboard.remarks(
        &[Remark::OffsetsTopic],
        &storyboard.assessment().outcome,
        lang,
    ));
    lines
}
