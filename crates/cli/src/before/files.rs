//! `highwater before` for the inputs that are explained, not checked.

use std::collections::BTreeMap;

use highwater_before::cluster::Options;
use highwater_before::files::Explanation;
use highwater_phrase::files as text;

use super::args::Request;
use crate::outcome::CommandResult;
use crate::report::pretty;
use crate::save;

/// The result where no input describes topics.
pub(super) fn answer(
    &Request { args, can_fail, .. }: &Request<'_>,
    options: &Options,
    explanation: &Explanation,
) -> Result<CommandResult, CommandResult> {
    let lang = args.lang.get();
    let text = if args.quiet {
        String::new()
    } else if args.json {
        pretty(&BTreeMap::from([("explanation", explanation)]))
    } else if args.out.is_none() && scenarios(explanation).next().is_some() {
        format!("{}\n{}\n", explanation.to_text(lang, args.all), text::use_out(lang))
    } else {
        explanation.to_text(lang, args.all)
    };
    // A script must not take an explanation for a check that passed.
    if can_fail || *options != Options::default() {
        return Err(CommandResult { text, ..CommandResult::bad_input(text::needs_topics(lang)) });
    }
    if let Some(folder) = &args.out {
        save::new_folder(folder, of_explanation(explanation), lang)?;
    }
    Ok(CommandResult::fine(text))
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
