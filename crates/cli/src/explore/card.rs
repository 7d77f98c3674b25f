//! The card, computed anew: the text that the build has of it.

use highwater_explorer::map::CardFigure;

use super::args::ExploreArgs;
use crate::outcome::CommandResult;
use crate::progress;

pub(super) fn card(args: &ExploreArgs) -> CommandResult {
    let states = args.states.unwrap_or(CardFigure::STATES);
    let asked = CardFigure::asked();
    let mut figures = Vec::new();
    let mut on_progress = progress::counter(args.lang.get());
    for (place, question) in &asked {
        match CardFigure::compute_parallel(*place, *question, states, args.threads()) {
            Ok(figure) => figures.push(figure),
            Err(why) => return CommandResult::bad_input(why.to_string()),
        }
        if !args.quiet {
            on_progress(figures.len(), asked.len());
        }
    }
    CommandResult::fine(CardFigure::print(&figures))
}
