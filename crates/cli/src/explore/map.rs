//! The safety map as a table or as JSON, computed cell by cell.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::num::NonZeroUsize;

use highwater_explorer::kafka::Settings;
use highwater_explorer::map::{CellSearch, MapBounds, MapCell, MapPlace, Measure};
use highwater_messages::{Lang, cli, schedule};
use highwater_protocol::control::UncleanElection;
use serde::Serialize;

use super::{ExploreArgs, SLICE};
use crate::outcome::CommandResult;
use crate::progress;
use crate::report::pretty;

/// The most replicas and faults that a map is computed for: with more it would take days.
const REPLICAS_MAX: u8 = 5;
const FAULTS_MAX: u8 = 5;

pub(super) fn map(args: &ExploreArgs) -> Result<CommandResult, CommandResult> {
    let bounds = bounds(args).map_err(CommandResult::bad_input)?;
    let places = bounds.places().into_iter();
    let places: Vec<MapPlace> =
        places.filter(|place| args.generation.is_none_or(|g| g == place.generation)).collect();
    let mut cells = Vec::with_capacity(places.len());
    let mut on_progress = progress::counter(args.lang.get());
    for place in &places {
        cells.push(compute(*place, bounds, args.threads()));
        if !args.quiet {
            on_progress(cells.len(), places.len());
        }
    }
    Ok(CommandResult::fine(if args.json {
        pretty(&cells.iter().map(entry).collect::<Vec<_>>())
    } else {
        table(&cells, bounds, args.lang.get())
    }))
}

fn bounds(args: &ExploreArgs) -> Result<MapBounds, String> {
    let checked = |flag: &str, value: u8, max: u8| {
        if (1..=max).contains(&value) {
            Ok(value)
        } else {
            Err(format!("with `--map`, `{flag}` takes 1 to {max}, not {value}"))
        }
    };
    let default = MapBounds::DEFAULT;
    Ok(MapBounds {
        replicas: checked(
            "--rf",
            args.topic.0.replication_factor().unwrap_or(default.replicas),
            REPLICAS_MAX,
        )?,
        faults: checked("--faults", args.faults.unwrap_or(default.faults), FAULTS_MAX)?,
        records: checked(
            "--records",
            args.records.unwrap_or(default.records),
            Settings::RECORDS_MAX,
        )?,
        states: args.states.unwrap_or(default.states),
    })
}

fn compute(place: MapPlace, bounds: MapBounds, threads: NonZeroUsize) -> MapCell {
    let mut search = CellSearch::new(place, bounds);
    loop {
        if let Some(cell) = search.run_parallel(SLICE, threads) {
            return cell;
        }
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Cell {
    generation: &'static str,
    rf: u8,
    #[serde(rename = "min.insync.replicas")]
    min_insync_replicas: u8,
    acks: &'static str,
    #[serde(rename = "unclean.leader.election.enable")]
    unclean: bool,
    #[serde(flatten)]
    measures: BTreeMap<&'static str, String>,
}

fn entry(cell: &MapCell) -> Cell {
    let place = cell.place;
    Cell {
        generation: place.generation.name(),
        rf: place.replication_factor,
        min_insync_replicas: place.min_insync_replicas,
        acks: place.acks.name(),
        unclean: place.unclean == UncleanElection::Enabled,
        measures: Measure::ALL
            .map(|measure| (measure.name(), cell.fewest(measure).to_string()))
            .into(),
    }
}

/// How wide a cell is, and what stands before the cells.
const CELL: usize = 13;
const ROW: usize = 32;

/// What the figures of a cell are.
fn legend(bounds: MapBounds, lang: Lang) -> String {
    let MapBounds { faults, records, .. } = bounds;
    let mut text = cli::map_legend(lang, faults, records) + "\n";
    for measure in Measure::ALL {
        let name = measure.name();
        // Writing to a string can't fail.
        let _ = writeln!(text, "  {name:<18}{}", schedule::measure(lang, name));
    }
    text.push('\n');
    text
}

/// A row for each generation, kind of election and acks; a column for each number of replicas with
/// each minimum.
fn table(cells: &[MapCell], bounds: MapBounds, lang: Lang) -> String {
    let mut text = legend(bounds, lang);
    let columns: Vec<(u8, u8)> =
        (1..=bounds.replicas).flat_map(|rf| (1..=rf).map(move |min| (rf, min))).collect();
    let mut line = |head: &str, cells: &mut dyn Iterator<Item = String>| {
        let mut row = format!("{head:<ROW$}");
        for cell in cells {
            // Writing to a string can't fail.
            let _ = write!(row, "{cell:<CELL$}");
        }
        text.push_str(row.trim_end());
        text.push('\n');
    };
    line("rf", &mut columns.iter().map(|(rf, _)| rf.to_string()));
    line("min.insync.replicas", &mut columns.iter().map(|(_, min)| min.to_string()));
    for row in cells.chunks(columns.len().max(1)) {
        let Some(first) = row.first() else { continue };
        let MapPlace { generation, unclean, acks, .. } = first.place;
        let unclean = unclean == UncleanElection::Enabled;
        let head = format!("{:<8}acks={:<4}unclean={unclean}", generation.name(), acks.name());
        let mut fewest = row.iter().map(|cell| {
            let all: Vec<String> =
                Measure::ALL.iter().map(|measure| cell.fewest(*measure).to_string()).collect();
            let (block, lose) = all.split_last().map_or(("", &[][..]), |(b, l)| (b.as_str(), l));
            format!("{} {block}", lose.join("/"))
        });
        line(&head, &mut fewest);
    }
    text
}
