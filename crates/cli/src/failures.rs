//! `highwater failures`: every failure of the playground in two setups.

use std::rc::Rc;

use highwater_args::{SettingFlags, generation};
use highwater_assessment::{markdown, remarks};
use highwater_messages::{Lang, tradeoffs as words};
use highwater_protocol::{Generation, KafkaVersion};
use highwater_report::comparison::{self, Results};
use highwater_scenario::Settings;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_trials::caveats;
use highwater_trials::comparison::{Column, FailureResults, baseline};
use highwater_trials::table::{NAMES, Row, Table, alike_summary};

use crate::args::LangArgs;
use crate::outcome::CommandResult;
use crate::{progress, source};

const EXAMPLES: &str = "\
Examples:
  highwater failures --acks 1
  highwater failures --kafka 3.6 --rf 2 --min-isr 1
  highwater failures three-zones two-zones --markdown";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct FailuresArgs {
    /// Scenario files whose clusters, topics and clients are compared. One file is compared with the usual settings
    #[arg(value_name = "FILE", num_args = 0..=2, value_hint = clap::ValueHint::FilePath)]
    files: Vec<String>,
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
    /// Print Markdown, with the assumptions
    #[arg(long, conflicts_with = "json", help_heading = "Output")]
    markdown: bool,
}

pub(crate) fn failures(args: &FailuresArgs) -> Result<CommandResult, CommandResult> {
    let settings = args.settings.checked().map_err(CommandResult::bad_input)?;
    let (settings, lang) = (settings.with_generation(args.generation), args.lang.get());
    let clusters = args.files.iter().map(|file| cluster(file, &settings));
    let clusters = clusters.collect::<Result<Vec<_>, _>>()?;
    if clusters.is_empty() {
        source::kafka(&Failure::NONE.scenario(), &settings)?;
    }
    let on_progress = &mut progress::counter(lang);
    let scenarios = FailureResults::scenarios(clusters.last());
    let own = Column::new(&scenarios, settings);
    let first = (clusters.len() == 2).then(|| FailureResults::scenarios(clusters.first()));
    let reference = match &first {
        Some(scenarios) => Column::new(scenarios, settings),
        None => own.with(baseline(&own.explicit_settings())),
    };
    let text = if args.json && clusters.is_empty() {
        comparison::json_with_progress(&settings, on_progress)
    } else {
        Results::play(own, reference, on_progress).map(|results| {
            let columns = match first {
                Some(_) => NAMES.map(str::to_owned).into_iter().zip([reference, own]),
                None => [words::yours(lang), words::usual(lang)].into_iter().zip([own, reference]),
            };
            let is_alone = first.is_none() && own.plays_like(reference);
            let table = results.table(columns.take(if is_alone { 1 } else { 2 }).collect());
            match args {
                FailuresArgs { json: true, .. } => results.json(),
                FailuresArgs { markdown: true, .. } => markdown::write(&table.document(None, lang)),
                _ => text(&table, &results.comparison(), &args.files, lang),
            }
        })
    };
    text.map(CommandResult::fine).map_err(CommandResult::bad_input)
}

/// The cluster of a file. Its script matters only for the clients with which it begins.
fn cluster(file: &str, settings: &Settings) -> Result<Scenario, CommandResult> {
    let scenario: Rc<Scenario> = source::load(file)?;
    source::kafka(&scenario, settings)?;
    Ok(scenario.as_own_cluster())
}

fn text(table: &Table<'_>, results: &FailureResults<'_>, files: &[String], lang: Lang) -> String {
    let own = results.own().setup();
    let kafka: KafkaVersion = own.settings.kafka(&own.scenario);
    let mut lines = match files {
        [_, _] => table.main_differences(lang),
        _ => [
            vec![source::version(kafka, lang), results.survival(lang)],
            results.gain_and_cost(lang),
        ]
        .concat(),
    };
    lines.push(String::new());
    let width = table.columns.iter().map(|(name, _)| name.chars().count()).max().unwrap_or(0);
    let in_columns = |texts: Vec<String>| {
        let named = table.columns.iter().zip(texts);
        Vec::from_iter(named.map(|((name, _), text)| format!("  {name:width$}  {text}")))
    };
    let headings = (0..table.columns.len()).map(|index| {
        let (heading, file) =
            (table.heading(index, lang), files.get(index).filter(|_| files.len() == 2));
        let parts = [
            file.cloned().unwrap_or_default(),
            if files.len() == 2 { heading.differences } else { String::new() },
            heading.settings,
            heading.zones.join(", "),
        ];
        Vec::from_iter(parts.into_iter().filter(|part| !part.is_empty())).join(" · ")
    });
    lines.extend(in_columns(headings.collect()));
    let labels = |row: &Row<'_>| {
        Vec::from_iter(row.cells.iter().filter_map(|it| Some(it.label(lang)?.text())))
    };
    let title = |row: &Row<'_>| format!("{} ({})", row.failure.title(lang), row.failure.id.name);
    let (differing, alike) = table.differing_and_alike();
    lines.push(String::new());
    for row in differing {
        lines.push(title(row));
        lines.extend(in_columns(labels(row)));
    }
    for (title, values) in table.standing_costs(lang) {
        lines.push(title);
        lines.extend(in_columns(values.into()));
    }
    if table.columns.len() == 2 {
        lines.extend(alike_summary(&alike, lang).map(|summary| format!("\n{summary}")));
    }
    for row in alike {
        lines.extend([title(row), format!("  {}", table.line(row, lang))]);
    }
    lines.push(String::new());
    if table.rows.iter().any(|row| row.failure.id.zone.is_some()) {
        lines.push(words::placement_legend(lang));
    }
    let settings = results.own().settings;
    lines.extend(remarks::ignored_settings(&own.scenario, &settings, lang));
    lines.extend(remarks::old_java_producer(&own.scenario, &settings, lang));
    lines.push(words::latency_note(lang));
    lines.extend(caveats::of_table(results, lang));
    lines.join("\n") + "\n"
}
