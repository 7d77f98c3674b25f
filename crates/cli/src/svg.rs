//! `highwater svg`: a scenario as a picture file, still or playing.

use std::fs;

use highwater_args::{Generations, NameParser, SettingsArgs, generations};
use highwater_figure::{Figure, Film, Palette, STYLE};
use highwater_scenario::Overrides;

use crate::args::{LangArgs, number};
use crate::outcome::CommandResult;
use crate::source;

#[derive(clap::Args)]
#[command(group = clap::ArgGroup::new("scenes").required(true))]
pub(crate) struct SvgArgs {
    /// A library scenario (see `highwater list`) or a .hw file
    #[arg(value_name = "SCENARIO")]
    source: String,
    /// Draw this scene, counted from 1
    #[arg(long, value_name = "N", value_parser = number, group = "scenes")]
    scene: Option<u32>,
    /// Animate all scenes
    #[arg(long, group = "scenes")]
    animated: bool,
    /// Color scheme
    #[arg(long, default_value = "auto", value_parser = theme())]
    theme: Palette,
    /// Write to this file instead of standard output
    #[arg(short, long, value_name = "FILE", allow_hyphen_values = true)]
    output: Option<String>,
    /// Replication rules; by default, and with `all`, the scenario's
    #[arg(long, value_parser = generations())]
    generation: Option<Generations>,
    #[command(flatten)]
    lang: LangArgs,
    #[command(flatten)]
    settings: SettingsArgs,
}

fn theme() -> NameParser<Palette> {
    NameParser::new(["auto", "light", "dark"], |name| match name {
        "auto" => Some(Palette::Auto),
        "light" => Some(Palette::Light),
        "dark" => Some(Palette::Dark),
        _ => None,
    })
}

pub(crate) fn svg(args: &SvgArgs) -> Result<CommandResult, CommandResult> {
    let text = picture(args)?;
    let Some(path) = &args.output else { return Ok(CommandResult::fine(text)) };
    fs::write(path, text)
        .map_err(|error| CommandResult::not_written(format!("{path}: {error}")))?;
    Ok(CommandResult::fine(String::new()))
}

fn picture(args: &SvgArgs) -> Result<String, CommandResult> {
    let scenario = source::load(&args.source)?;
    let generation = match args.generation {
        Some(Generations::One(generation)) => Some(generation),
        Some(Generations::All) | None => None,
    };
    let settings = args.settings.overrides().map_err(CommandResult::bad_input)?;
    let settings = Overrides { generation, ..settings }.without_defaults(&scenario);
    let figure = Figure::of(scenario, settings);
    let film = Film { figure: &figure, lang: args.lang.get(), theme: args.theme, style: STYLE };
    let Some(number) = args.scene else { return Ok(film.playing()) };
    let count = figure.take().map_or(0, |take| take.scenes().len());
    let scene = number.checked_sub(1).and_then(|index| film.still(index as usize));
    scene.ok_or_else(|| {
        CommandResult::bad_input(format!("there is no scene {number}; there are 1 to {count}"))
    })
}
