//! `highwater failures`: every failure of the playground under some settings, beside the usual ones.

use highwater_args::{SettingFlags, generation};
use highwater_assessment::assessment::Assessment;
use highwater_assessment::remarks;
use highwater_messages::{Lang, tradeoffs as words};
use highwater_protocol::Generation;
use highwater_report::comparison;
use highwater_scenario::Settings;
use highwater_scenario::failures::Failure;
use highwater_storyboard::label::{CellLabel, class_title};
use highwater_trials::caveats;
use highwater_trials::comparison::FailureResults;

use crate::args::LangArgs;
use crate::outcome::CommandResult;
use crate::progress;
use crate::table::{Align, table};

const EXAMPLES: &str = "\
Examples:
  highwater failures --acks 1
  highwater failures --kafka 3.6 --rf 2 --min-isr 1";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct FailuresArgs {
    /// Replication rules; by default the latest
    #[arg(long, value_parser = generation(), help_heading = "Kafka version")]
    generation: Option<Generation>,
    #[command(flatten)]
    settings: SettingFlags,
    #[command(flatten)]
    lang: LangArgs,
    /// Print JSON
    #[arg(long, help_heading = "Output")]
    json: bool,
}

pub(crate) fn failures(args: &FailuresArgs) -> Result<CommandResult, CommandResult> {
    let settings = args.settings.checked().map_err(CommandResult::bad_input)?;
    let settings = settings.with_generation(args.generation);
    crate::source::kafka(&Failure::NONE.scenario(), &settings)?;
    let lang = args.lang.get();
    let text = if args.json {
        comparison::json_with_progress(&settings, &mut progress::counter(lang))
    } else {
        text(&settings, lang)
    };
    text.map(CommandResult::fine).map_err(CommandResult::bad_input)
}

fn text(settings: &Settings, lang: Lang) -> Result<String, String> {
    let scenarios = FailureResults::scenarios(None);
    let comparison = comparison::compare(&scenarios, settings, &mut progress::counter(lang))?;
    let label = |cell: &Assessment, other: &Assessment| {
        let CellLabel { headline, details, .. } = CellLabel::beside(cell, other, lang);
        [vec![headline], details].concat().join(", ")
    };
    let mut rows = vec![vec![
        words::failure(lang),
        String::new(),
        words::yours(lang),
        "3 / 2 / all".to_owned(),
    ]];
    for class in comparison.rows.chunk_by(|a, b| a.failure.class == b.failure.class) {
        let heading = class_title(class[0].failure.class, lang);
        rows.push(vec![heading, String::new(), String::new(), String::new()]);
        rows.extend(class.iter().map(|row| {
            vec![
                format!("  {}", row.failure.name),
                row.failure.title(lang),
                label(&row.cell, &row.reference),
                label(&row.reference, &row.cell),
            ]
        }));
    }
    let mut notes = vec![comparison.survival(lang)];
    notes.extend(comparison.gain_and_cost(lang));
    notes.extend(remarks::ignored_settings(&scenarios[0].scenario, settings, lang));
    notes.extend(remarks::old_java_producer(&scenarios[0].scenario, settings, lang));
    notes.extend([words::seconds_legend(lang), words::latency_note(lang)]);
    notes.extend(caveats::of_table(&comparison, lang));
    let version = crate::source::version(settings.kafka(&scenarios[0].scenario), lang);
    Ok(format!("{version}\n\n{}\n{}\n", table(&rows, Align::Left), notes.join("\n")))
}
