//! `highwater svg`: a scenario as a picture file, still or playing.

use std::fs;

use highwater_figure::{Figure, Film, STYLE};
use highwater_scenario::Overrides;

use crate::args::{SvgWish, Which};
use crate::outcome::CommandResult;
use crate::source;

pub(crate) fn svg(wish: &SvgWish) -> CommandResult {
    match picture(wish) {
        Err(result) => result,
        Ok(text) => match &wish.output {
            None => CommandResult::fine(text),
            Some(path) => match fs::write(path, text) {
                Ok(()) => CommandResult::fine(String::new()),
                Err(error) => CommandResult::not_written(format!("{path}: {error}")),
            },
        },
    }
}

fn picture(wish: &SvgWish) -> Result<String, CommandResult> {
    let scenario = source::load(&wish.source)?;
    let generation = match wish.which {
        Which::One(generation) => Some(generation),
        Which::Own | Which::All => None,
    };
    let settings = Overrides { generation, ..wish.settings }.without_defaults(&scenario);
    let figure = Figure::of(scenario, settings);
    let film = Film { figure: &figure, lang: wish.lang, theme: wish.theme, style: STYLE };
    let Some(number) = wish.scene else { return Ok(film.playing()) };
    let count = figure.take().map_or(0, |take| take.scenes().len());
    let scene = number.checked_sub(1).and_then(|index| film.still(index as usize));
    scene.ok_or_else(|| {
        CommandResult::bad_input(format!("there is no scene {number}; there are 1 to {count}"))
    })
}
