//! `highwater list`.

use highwater_messages::Lang;
use highwater_scenario::model::Scenario;
use highwater_scenario::near::similar;
use highwater_scenario::{Text, library};
use serde::Serialize;

use crate::args::LangArgs;
use crate::outcome::CommandResult;
use crate::report::pretty;
use crate::suggest::did_you_mean;
use crate::table::{Align, table};
use crate::trace::in_language;

const EXAMPLES: &str = "\
Examples:
  highwater list
  highwater list unclean election
  highwater list --lang ko";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct ListArgs {
    /// List only the scenarios whose name, title or description has all of these words
    #[arg(value_name = "WORD")]
    words: Vec<String>,
    #[command(flatten)]
    lang: LangArgs,
    /// Print JSON, with both languages
    #[arg(long, help_heading = "Output")]
    json: bool,
}

pub(crate) fn list(args: &ListArgs) -> CommandResult {
    let mut scenarios: Vec<Scenario> = library::slugs().filter_map(library::scenario).collect();
    scenarios.retain(|scenario| has_words(scenario, &args.words));
    let mut outcome = CommandResult::fine(if args.json {
        pretty(&scenarios.iter().map(entry).collect::<Vec<_>>())
    } else {
        let lang = args.lang.get();
        table(&Vec::from_iter(scenarios.iter().map(|scenario| row(scenario, lang))), Align::Left)
    });
    if scenarios.is_empty() {
        let words = args.words.join(" ");
        let nearest = did_you_mean(&similar(&words, library::slugs()));
        outcome.errors = format!("no scenario matches `{words}`{nearest}\n");
    }
    outcome
}

/// Kafka's terms are often English in a Korean text, so both languages are searched.
fn has_words(scenario: &Scenario, words: &[String]) -> bool {
    let (title, about) = (scenario.title(), scenario.about());
    let texts = [scenario.slug(), title.english(), title.korean(), about.english(), about.korean()];
    let text = texts.join("\n").to_lowercase();
    words.iter().all(|word| text.contains(&word.to_lowercase()))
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

fn row(scenario: &Scenario, lang: Lang) -> Vec<String> {
    let title = in_language(scenario.title(), lang);
    vec![scenario.slug().to_owned(), scenario.generation().name().to_owned(), title]
}
