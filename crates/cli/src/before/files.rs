//! `highwater before` for the inputs that are explained, not checked.

use highwater_application::Answer;
use highwater_cluster_check::files::Explanation;
use highwater_cluster_check::{Harm, markdown};
use highwater_messages::files as text;

use super::args::SharedArgs;
use super::json::Inputs;
use crate::outcome::CommandResult;
use crate::report::pretty;
use crate::save;

/// The result where no input describes topics.
pub(super) fn answer(
    args: &SharedArgs,
    needs_topics: bool,
    answer: &Answer,
    explanation: &Explanation,
) -> Result<CommandResult, CommandResult> {
    let lang = args.lang.get();
    let text = if args.quiet {
        String::new()
    } else if args.json {
        pretty(&Inputs::of(answer))
    } else if args.markdown {
        markdown::write(None, Some(explanation), lang)
    } else if args.out.is_none() && scenarios(explanation).next().is_some() {
        format!("{}\n{}\n", explanation.to_text(lang, args.all), text::use_out(lang))
    } else {
        explanation.to_text(lang, args.all)
    };
    // A script must not take an explanation for a check that passed.
    if needs_topics {
        return Err(CommandResult { text, ..CommandResult::bad_input(text::needs_topics(lang)) });
    }
    if let Some(folder) = &args.out {
        save::new_folder(folder, of_explanation(explanation), lang)?;
    }
    let warnings = explanation.sections.iter().filter(|it| args.quiet && it.harm > Harm::Routine);
    let errors = warnings.map(|it| format!("{}: {}\n", it.source, it.worst_finding())).collect();
    Ok(CommandResult { errors, ..CommandResult::fine(text) })
}

/// The names and texts that `--out` saves for the clusters that the inputs define.
pub(super) fn of_explanation(explanation: &Explanation) -> impl Iterator<Item = (String, String)> {
    (1..)
        .zip(scenarios(explanation))
        .map(|(number, text)| (format!("cluster-{number}.hw"), text.clone()))
}

fn scenarios(explanation: &Explanation) -> impl Iterator<Item = &String> {
    explanation.sections.iter().filter_map(|section| section.scenario.as_ref())
}
