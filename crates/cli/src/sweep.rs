//! `highwater sweep`: the outcome of one scenario at every position of the three main settings.

use highwater_answers::outcome::{all_figures, remarks};
use highwater_args::{ClusterFlags, ProducerFlags, VersionFlags, generation};
use highwater_phrase::Lang;
use highwater_protocol::Generation;
use highwater_report::SweepRow;
use highwater_scenario::Completion;
use highwater_scenario::sweep::Position;

use crate::args::LangArgs;
use crate::outcome::{CommandResult, Exit};
use crate::table::Align;
use crate::{report, source};

#[derive(clap::Args)]
pub(crate) struct SweepArgs {
    /// A library scenario (see `highwater list`) or a .hw file
    #[arg(value_name = "SCENARIO")]
    source: String,
    /// Replication rules; by default the scenario's
    #[arg(long, value_parser = generation())]
    generation: Option<Generation>,
    #[command(flatten)]
    version: VersionFlags,
    #[command(flatten)]
    producer: ProducerFlags,
    #[command(flatten)]
    cluster: ClusterFlags,
    #[command(flatten)]
    lang: LangArgs,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

pub(crate) fn sweep(args: &SweepArgs) -> Result<CommandResult, CommandResult> {
    let base = &args
        .version
        .0
        .over(&args.producer.0)
        .over(&args.cluster.0)
        .with_generation(args.generation);
    let scenario = source::load(&args.source)?;
    let kafka = source::kafka(&scenario, base)?;
    let sweep = report::sweep_positions(&scenario, base)
        .map_err(|error| CommandResult::bad_input(format!("{}: {error}", scenario.slug())))?;
    let positions = &sweep.positions;
    let ended_early = positions.iter().any(|row| row.outcome.completion == Completion::EndedEarly);
    let text = if args.json {
        report::pretty(&sweep)
    } else {
        format!(
            "{} (Kafka {})\n\n{}",
            scenario.slug(),
            kafka.label(),
            table(positions, args.lang.get())
        )
    };
    Ok(CommandResult {
        exit: if ended_early { Exit::Failed } else { Exit::Fine },
        ..CommandResult::fine(text)
    })
}

fn table(rows: &[SweepRow], lang: Lang) -> String {
    let first = rows.first().map(|row| row.outcome.for_clients()).unwrap_or_default();
    let names = all_figures(&first, lang).into_iter().map(|(name, _)| name);
    let mut lines = vec![POSITION_NAMES.map(str::to_owned).into_iter().chain(names).collect()];
    for SweepRow { at, outcome, .. } in rows {
        let outcome = &outcome.for_clients();
        let values = all_figures(outcome, lang).into_iter().map(|(_, value)| value);
        let remarks = remarks(outcome).map(|label| label.text(lang).to_owned());
        lines.push(position_cells(*at).into_iter().chain(values).chain(remarks).collect());
    }
    crate::table::table(&lines, Align::Right)
}

/// The headings of [`position_cells`].
pub(crate) const POSITION_NAMES: [&str; 3] = ["rf", "min-isr", "unclean"];

pub(crate) fn position_cells(at: Position) -> [String; 3] {
    [at.rf.to_string(), at.min_isr.to_string(), at.unclean.to_string()]
}
