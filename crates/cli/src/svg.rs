//! `highwater svg`: a scenario as a picture file, still or playing.

mod format;

use std::path::Path;

use highwater_args::{Generations, NameParser, SettingFlags, generations};
use highwater_figure::{Division, Figure, Film, FilmWriter, Layout, Palette, STYLE};
use highwater_messages::Lang;
use highwater_raster::{Fonts, Rasterizer};
use highwater_scenario::Settings;
use highwater_scenario::Setup;

use crate::args::{LangArgs, number};
use crate::outcome::CommandResult;
use crate::save::OutputFile;
use crate::{progress, source};
use format::Format;

const EXAMPLES: &str = "\
Examples:
  highwater svg two-crashes --animated -o two-crashes.svg
  highwater svg two-crashes --scene 1 --theme dark -o scene.png";

#[derive(clap::Args)]
#[command(group = clap::ArgGroup::new("scenes").required(true))]
#[command(after_help = EXAMPLES)]
pub(crate) struct SvgArgs {
    /// A library scenario (see `highwater list`), a .hw file, or - for stdin
    #[arg(value_name = "SCENARIO")]
    source: String,
    /// Draw this scene, counted from 1
    #[arg(long, value_name = "N", value_parser = number, group = "scenes", help_heading = "What to draw")]
    moment: Option<u32>,
    /// The same, but a text without captions has a scene for each of its first events
    #[arg(long, value_name = "N", value_parser = number, group = "scenes", help_heading = "What to draw")]
    scene: Option<u32>,
    /// Animate all scenes
    #[arg(long, group = "scenes", help_heading = "What to draw")]
    animated: bool,
    /// Draw two runs: the scenario's own beside that under the settings' flags, or else both sides of its contrast
    #[arg(long, help_heading = "What to draw")]
    both: bool,
    /// Lay the picture out for a phone: 360 pixels wide instead of 768
    #[arg(long, help_heading = "Output")]
    narrow: bool,
    /// Color scheme; in a PNG or GIF, auto is light
    #[arg(long, default_value = "auto", value_parser = theme(), help_heading = "Output")]
    theme: Palette,
    /// Write to this file instead of standard output: .svg, .png (one scene) or .gif (animated)
    #[arg(short, long, value_name = "FILE", allow_hyphen_values = true, help_heading = "Output")]
    output: Option<String>,
    /// Enlarge a PNG or GIF by a factor from 1 to 4 [default: 2, but 1 for a wide GIF]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=4), help_heading = "Output")]
    scale: Option<u8>,
    /// Replication rules; by default, and with `all`, the scenario's
    #[arg(long, value_parser = generations(), help_heading = "Kafka version")]
    generation: Option<Generations>,
    #[command(flatten)]
    lang: LangArgs,
    #[command(flatten)]
    settings: SettingFlags,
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
    let format =
        args.output.as_ref().map_or(Ok(Format::Svg), |path| Format::of(path, args.animated));
    let format = format.map_err(CommandResult::bad_input)?;
    if format == Format::Svg && args.scale.is_some() {
        return Err(CommandResult::bad_input(
            "--scale needs -o with a .png or .gif file".to_owned(),
        ));
    }
    let figure = figure(args)?;
    let film = Film { figure: &figure, lang: args.lang.get(), theme: args.theme, style: STYLE }
        .writer(Layout::narrow_if(args.narrow));
    // The standard output can be the picture.
    let done =
        |text| CommandResult { errors: versions(&figure, film.lang), ..CommandResult::fine(text) };
    let Some(path) = &args.output else {
        return picture(&film, args.moment.or(args.scene)).map(done);
    };

    let input = source::built_in(&args.source).is_none().then(|| Path::new(&args.source));
    let file = OutputFile::new(Path::new(path), input.as_slice(), film.lang)?;
    let not_drawn = |error| CommandResult::bad_input(format!("{}: {error}", args.source));
    let rasterizer = |default_scale| {
        Rasterizer::new(Fonts::WithSystemFallback, args.scale.unwrap_or(default_scale))
    };
    let bytes = match format {
        Format::Svg => picture(&film, args.moment.or(args.scene))?.into_bytes(),
        Format::Png => {
            rasterizer(2).png(&picture(&film, args.moment.or(args.scene))?).map_err(not_drawn)?
        }
        Format::Gif => {
            let frames = film.frames().map_err(|error| {
                CommandResult::bad_input(format!(
                    "{}: {error}; shorten it, or write an .svg",
                    args.source
                ))
            })?;
            let mut on_progress = progress::counter(film.lang);
            rasterizer(if args.narrow { 2 } else { 1 })
                .gif(&frames, |done| on_progress(done, frames.len()))
                .map_err(not_drawn)?
        }
    };
    file.write(&bytes)?;
    Ok(done(String::new()))
}

/// A line for each version that the picture shows.
fn versions(figure: &Figure, lang: Lang) -> String {
    let takes = figure.comparison().map(|takes| &takes.before).into_iter().chain(figure.take());
    let mut lines = Vec::from_iter(
        takes.map(|take| source::version(take.timeline().last().initial_kafka(), lang) + "\n"),
    );
    lines.dedup();
    lines.concat()
}

fn figure(args: &SvgArgs) -> Result<Figure, CommandResult> {
    let scenario = source::load(&args.source)?;
    let generation = match args.generation {
        Some(Generations::One(generation)) => Some(generation),
        Some(Generations::All) | None => None,
    };
    let settings = args.settings.checked().map_err(CommandResult::bad_input)?;
    let settings = settings.with_generation(generation);
    source::kafka(&scenario, &settings)?;
    let settings = settings.without_defaults(&scenario);
    let division = if args.scene.is_some() { Division::Events } else { Division::Moments };
    let mut figure = Figure::divided(scenario, settings, division);
    if !args.both {
        return Ok(figure);
    }
    // A version is compared only if nothing else differs.
    figure.compare_with(Some(Setup::new(figure.model(), settings.of_version())));
    if figure.comparison().is_none() {
        if let Some(sides) = figure.with_both_sides() {
            return Ok(sides);
        }
        figure.compare_with(Some(Setup::new(figure.model(), Settings::NONE)));
    }
    figure.comparison().is_some().then_some(figure).ok_or_else(|| {
        CommandResult::bad_input(format!(
            "{}: --both needs a contrast, or a flag that changes the run, such as --rf 2",
            args.source
        ))
    })
}

/// A scene, counted from 1, or the animation, as SVG.
fn picture(film: &FilmWriter<'_>, scene: Option<u32>) -> Result<String, CommandResult> {
    let Some(number) = scene else { return Ok(film.playing()) };
    let count = film.figure.take().map_or(0, |take| take.scenes().len());
    let scene = number.checked_sub(1).and_then(|index| film.still(index as usize));
    scene.ok_or_else(|| {
        CommandResult::bad_input(format!("there is no scene {number}; there are 1 to {count}"))
    })
}
