//! `highwater list`.

use highwater_scenario::model::Scenario;
use highwater_scenario::{Text, library};
use serde::Serialize;

use crate::outcome::CommandResult;
use crate::report::pretty;

#[derive(clap::Args)]
pub(crate) struct ListArgs {
    /// Print JSON
    #[arg(long)]
    json: bool,
}

pub(crate) fn list(args: &ListArgs) -> CommandResult {
    let scenarios: Vec<Scenario> = library::slugs().filter_map(library::scenario).collect();
    CommandResult::fine(if args.json {
        pretty(&scenarios.iter().map(entry).collect::<Vec<_>>())
    } else {
        let longest = scenarios.iter().map(|scenario| scenario.slug().len()).max();
        scenarios.iter().map(|scenario| line(scenario, longest.unwrap_or(0) + 2)).collect()
    })
}

#[derive(Serialize)]
struct Entry<'a> {
    scenario: &'a str,
    generation: &'static str,
    title: Translations<'a>,
    about: Translations<'a>,
}

#[derive(Serialize)]
struct Translations<'a> {
    ko: &'a str,
    en: &'a str,
}

fn entry(scenario: &Scenario) -> Entry<'_> {
    Entry {
        scenario: scenario.slug(),
        generation: scenario.generation().name(),
        title: text(scenario.title()),
        about: text(scenario.about()),
    }
}

fn text(text: &Text) -> Translations<'_> {
    Translations { ko: text.korean(), en: text.english() }
}

fn line(scenario: &Scenario, width: usize) -> String {
    let (slug, generation) = (scenario.slug(), scenario.generation().name());
    let (korean, english) = (scenario.title().korean(), scenario.title().english());
    format!("{slug:<width$}{generation:<8}{english}\n{:<1$}{korean}\n", "", width + 8)
}
