//! `highwater sweep`: the outcome of one scenario at every position of the three main settings.

use highwater_args::{ClusterFlags, ProducerFlags, VersionFlags, generation};
use highwater_assessment::assessment::{Assessment, Harm, Measure, Status, Undecided};
use highwater_messages::metadata;
use highwater_messages::{Label, Lang, assessment as words, tradeoffs};
use highwater_protocol::Generation;
use highwater_report::SweepRow;
use highwater_scenario::Completion;
use highwater_scenario::sweep::Position;

use crate::args::LangArgs;
use crate::outcome::{CommandResult, Exit};
use crate::table::Align;
use crate::{progress, report, source};

const EXAMPLES: &str = "\
Examples:
  highwater sweep wait-or-lose
  highwater sweep my.hw --acks 1 --json";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct SweepArgs {
    /// A library scenario (see `highwater list`), a .hw file, or - for stdin
    #[arg(value_name = "SCENARIO")]
    source: String,
    /// Replication rules; by default the scenario's
    #[arg(long, value_parser = generation(), help_heading = "Kafka version")]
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
    #[arg(long, help_heading = "Output")]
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
    let sweep =
        report::sweep_with_progress(&scenario, base, &mut progress::counter(args.lang.get()))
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
    let is_column =
        |measure: &Measure| rows.iter().any(|row| measure.is_listed_for(&row.assessment));
    let columns = Vec::from_iter(Measure::ALL.iter().copied().filter(is_column));
    let names = columns.iter().map(|measure| measure.label(lang)).chain([words::status(lang)]);
    let mut lines = vec![POSITION_NAMES.map(str::to_owned).into_iter().chain(names).collect()];
    for SweepRow { at, assessment, .. } in rows {
        let values = columns.iter().map(|measure| assessment.figure(*measure, lang));
        lines.push(
            position_cells(*at).into_iter().chain(values).chain(status(assessment, lang)).collect(),
        );
    }
    let has_race = rows.iter().any(|row| row.assessment.depends_on_timing());
    let advice = has_race.then(|| format!("\n{}\n", metadata::race_advice(lang)));
    crate::table::table(&lines, Align::Right) + &advice.unwrap_or_default()
}

/// The status of a run, followed by what its figures don't show.
fn status(run: &Assessment, lang: Lang) -> impl Iterator<Item = String> {
    let status = match run.status() {
        Status::Harmed(Harm::Records) => words::status_records(lang),
        Status::Harmed(Harm::Service) => words::status_service(lang),
        Status::Undecided(_) => tradeoffs::undecided(lang),
        Status::Clear => words::status_clear(lang),
    };
    let outage =
        if run.writes.waits_for.is_some() { Measure::WithoutWrites } else { Measure::WithoutReads };
    let undecided = run.undecided().map(|reason| match reason {
        Undecided::EndedEarly => Label::RemarkEndedEarly.text(lang).to_owned(),
        Undecided::StepsSkipped => Label::RemarkDeviated.text(lang).to_owned(),
        Undecided::NoLeader => Label::RemarkStaysOffline.text(lang).to_owned(),
        Undecided::DependsOnTiming => metadata::depends_short(lang),
        Undecided::NoMetadataCopy | Undecided::AwaitsMirror | Undecided::NothingWritten => {
            reason.text(lang)
        }
    });
    let remarks = [run.waits_for().map(|_| run.describe(outage, lang)), undecided];
    [status].into_iter().chain(remarks.into_iter().flatten())
}

/// The headings of [`position_cells`].
pub(crate) const POSITION_NAMES: [&str; 3] = ["rf", "min-isr", "unclean"];

pub(crate) fn position_cells(at: Position) -> [String; 3] {
    [at.rf.to_string(), at.min_isr.to_string(), at.unclean.to_string()]
}
