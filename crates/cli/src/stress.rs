//! `highwater stress`: the same random incidents at every position of the three main settings.

use highwater_args::{ProducerFlags, VersionFlags, generation};
use highwater_engine::capacity::WRITE_RATE_MAX;
use highwater_engine::traffic::Producers;
use highwater_input::units::{parse_rate, parse_size};
use highwater_messages::{Label, Lang, capacity, tradeoffs as words};
use highwater_protocol::Generation;
use highwater_report::stress::{self, StressReport};
use highwater_scenario::own_cluster::Load;
use highwater_trials::stress::{INCIDENTS_MAX, Incidents, Mix, describe_timing};

use crate::args::LangArgs;
use crate::outcome::CommandResult;
use crate::output::ProgressLine;
use crate::sweep::{POSITION_NAMES, position_cells};
use crate::table::{Align, table};

const EXAMPLES: &str = "\
Examples:
  highwater stress --incidents 5 --mix lost-disk=3,lag=0
  highwater stress --seed 7 --print-incident 3";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct StressArgs {
    /// The same seed gives the same incidents, here and on the page
    #[arg(long, value_name = "N", default_value_t = Incidents::default().seed, help_heading = "Incidents")]
    seed: u64,
    /// How many incidents to play at each position
    #[arg(long, value_name = "N", default_value_t = 100, value_parser = number(), help_heading = "Incidents")]
    incidents: u32,
    /// Weights from 0 to 10 for crash, power-cut, lost-disk, isolation, lag and maintenance; the others keep theirs
    #[arg(long, value_name = "FAULT=WEIGHT,...", value_delimiter = ',', value_parser = weight, help_heading = "Incidents")]
    mix: Vec<(String, u8)>,
    /// The most brokers, of five, that one incident hits
    #[arg(long, value_name = "N", default_value_t = Mix::default().max_faults(), help_heading = "Incidents")]
    max_faults: u8,
    #[command(flatten)]
    load: LoadArgs,
    /// Print one incident as a scenario, and play nothing
    #[arg(long, value_name = "NUMBER", value_parser = number(), conflicts_with = "json", help_heading = "Output")]
    print_incident: Option<u32>,
    /// Replication rules; by default the latest
    #[arg(long, value_parser = generation(), help_heading = "Kafka version")]
    generation: Option<Generation>,
    #[command(flatten)]
    version: VersionFlags,
    #[command(flatten)]
    producer: ProducerFlags,
    #[command(flatten)]
    lang: LangArgs,
    /// Print JSON
    #[arg(long, help_heading = "Output")]
    json: bool,
}

#[derive(clap::Args)]
struct LoadArgs {
    /// Play with a load: the size of the topic, such as 500GB
    #[arg(long, value_name = "SIZE", value_parser = size, help_heading = "Load")]
    data_size: Option<u64>,
    /// The write rate of the load; by default 5MB/s
    #[arg(long, value_name = "RATE", value_parser = rate, requires = "data_size", help_heading = "Load")]
    write_rate: Option<u64>,
    /// What one broker can send to all its followers; by default 100MB/s
    #[arg(long, value_name = "RATE", value_parser = rate, requires = "data_size", help_heading = "Load")]
    copy_speed: Option<u64>,
    /// How many producers share the write rate; by default 20
    #[arg(long, value_name = "N", requires = "data_size", help_heading = "Load")]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=i64::from(Producers::COUNT_MAX)))]
    producers: Option<u32>,
}

impl LoadArgs {
    fn get(&self) -> Option<Load> {
        Some(Load {
            size: self.data_size?,
            write_rate: self.write_rate.unwrap_or(Load::MEDIUM.write_rate),
            copy_speed: self.copy_speed.unwrap_or(Load::MEDIUM.copy_speed),
            producers: self.producers.or(Load::MEDIUM.producers),
        })
    }
}

fn size(text: &str) -> Result<u64, &'static str> {
    let size = parse_size(text).filter(|size| *size >= 1_000);
    size.ok_or("expected a size from 1kB to 1000TB, such as `500GB`")
}

fn rate(text: &str) -> Result<u64, &'static str> {
    let rate = parse_rate(text).filter(|rate| (1_000..=WRITE_RATE_MAX).contains(rate));
    rate.ok_or("expected a rate from 1kB/s to 10GB/s, such as `5MB/s`")
}

fn number() -> impl clap::builder::TypedValueParser<Value = u32> {
    clap::value_parser!(u32).range(1..=i64::from(INCIDENTS_MAX))
}

fn weight(text: &str) -> Result<(String, u8), String> {
    let parts =
        text.split_once('=').and_then(|(name, it)| Some((name.trim(), it.trim().parse().ok()?)));
    let (name, weight) =
        parts.ok_or("expected a fault and a weight from 0 to 10, such as `lost-disk=3`")?;
    Ok((name.to_owned(), weight))
}

pub(crate) fn stress(args: &StressArgs) -> Result<CommandResult, CommandResult> {
    let invalid = |flag| move |error| CommandResult::bad_input(format!("`{flag}`: {error}"));
    let mix = Mix::default()
        .with_weights(args.mix.iter().map(|(name, weight)| (&**name, *weight)))
        .map_err(invalid("--mix"))?
        .with_max_faults(args.max_faults)
        .map_err(invalid("--max-faults"))?;
    let incidents = Incidents { seed: args.seed, mix };
    let load = args.load.get();
    if let Some(number) = args.print_incident {
        return Ok(CommandResult::fine(incidents.scenario_with(load, number).to_string()));
    }
    let base = args.version.0.over(&args.producer.0).with_generation(args.generation);
    let kafka = crate::source::kafka(&incidents.scenario(1), &base)?;
    let (lang, mut progress) = (args.lang.get(), ProgressLine::default());
    let on_progress = |done| progress.show(&words::stress_progress(lang, done, args.incidents));
    let report = stress::run(&incidents, load, args.incidents, &base, on_progress)
        .map_err(invalid("--incidents"))?;
    Ok(CommandResult::fine(if args.json {
        highwater_report::pretty(&report)
    } else {
        let title = words::stress_title(lang, args.incidents);
        let (mix, caveat) =
            (mix.describe(highwater_trials::stress::BROKERS, lang), words::stress_caveat(lang));
        let version = crate::source::version(kafka, lang);
        let load = load.map(|load| describe_load(load, lang)).unwrap_or_default();
        format!("{title}\n{version}\n{mix}\n{load}{caveat}\n\n{}", rows(&report, lang))
    }))
}

fn describe_load(load: Load, lang: Lang) -> String {
    let [writes, speed] = [load.write_rate, load.copy_speed].map(capacity::speed);
    let producers = capacity::producer_count(lang, load.producers);
    let values = capacity::stress_load(lang, capacity::size(load.size), writes, speed, producers);
    format!("{values}\n{}\n", describe_timing(load, lang))
}

fn rows(report: &StressReport, lang: Lang) -> String {
    let names = [
        words::with_loss(lang),
        words::interval(lang),
        words::undecided(lang),
        Label::OutcomeWithoutWrites.text(lang).to_owned(),
        words::first_loss(lang),
    ];
    let has_load = report.positions.iter().any(|row| row.lost_bytes.is_some());
    let names = names.into_iter().chain(has_load.then(|| capacity::lost_in_all(lang)));
    let mut lines = vec![POSITION_NAMES.map(str::to_owned).into_iter().chain(names).collect()];
    for row in &report.positions {
        let estimate = &row.estimate;
        let values = [
            format!("{} ({})", estimate.with_loss, estimate.share_text()),
            estimate.interval_text(),
            estimate.undecided.to_string(),
            estimate.outage_text(lang),
            row.loss_incidents
                .first()
                .map_or("–".to_owned(), |number| words::incident(lang, number)),
        ];
        let values = values.into_iter().chain(row.lost_bytes.map(capacity::size));
        lines.push(position_cells(row.at).into_iter().chain(values).collect());
    }
    table(&lines, Align::Right)
}
