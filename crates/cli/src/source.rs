//! Where a scenario comes from: the library, by name, a file, or stdin.

mod mistakes;
mod other_file;

use std::borrow::Cow;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Read};
use std::path::Path;
use std::rc::Rc;

use highwater_args::completion::scenario_names;
use highwater_messages::{Lang, cli};
use highwater_protocol::KafkaVersion;
use highwater_scenario::block::Reference;
use highwater_scenario::model::Scenario;
use highwater_scenario::near::similar;
use highwater_scenario::{
    ScenarioError, Settings, Timeline, conformance, encoding, failures, library,
};

use crate::outcome::CommandResult;
use crate::suggest::did_you_mean;
use other_file::{OtherFile, has_scenario_line};

/// The largest scenario file. Its 2,000 lines can have 500 bytes each.
const MAX_BYTES: usize = 1 << 20;

/// The most mistakes that are listed for a text that does not look like a scenario.
const MAX_FOREIGN_MISTAKES: usize = 3;

/// The scenario of this name or in this file.
pub(crate) fn load(source: &str) -> Result<Rc<Scenario>, CommandResult> {
    load_with_text(source).map(|(scenario, _)| scenario)
}

/// The same with its text. For a library scenario, that is a reference.
pub(crate) fn load_with_text(source: &str) -> Result<(Rc<Scenario>, String), CommandResult> {
    let bytes = match built_in(source) {
        Some(text) => text.into_bytes(),
        None => read_start(source).map_err(|error| unreadable(source, &error))?,
    };
    let refuse = |error: String| {
        CommandResult::bad_input(match OtherFile::of(source, &bytes) {
            Some(other) => format!("{error}\n{}", other.advice(source)),
            None => error,
        })
    };
    if bytes.len() > MAX_BYTES {
        let limit = MAX_BYTES >> 20;
        return Err(refuse(format!(
            "{source}: larger than {limit} MiB, the limit for a scenario file"
        )));
    }
    let text = encoding::decode(&bytes).map_err(|error| refuse(format!("{source}:{error}")))?;
    let mut errors = match parse(&text) {
        Ok(scenario) => return Ok((Rc::new(scenario), text)),
        Err(errors) => errors,
    };
    // Decoding has removed the log lines, by which the bytes can be recognized.
    let other = OtherFile::of(source, &bytes);
    if other.is_some() || !has_scenario_line(&text) {
        errors.truncate(MAX_FOREIGN_MISTAKES);
    }
    Err(match other {
        // A Markdown file that has nothing but one scenario is read here too, so its mistakes matter.
        None | Some(OtherFile::Markdown) => refuse(mistakes::list(source, errors)),
        Some(other) => CommandResult::bad_input(other.advice(source)),
    })
}

/// The text for the name of a built-in scenario. Such a name is never taken for a file.
pub(crate) fn built_in(name: &str) -> Option<String> {
    if library::entry(name).is_some() {
        return Some(format!("scenario {name}"));
    }
    conformance::text(name).or_else(|| failures::text(name)).map(str::to_owned)
}

/// Reads a file, or stdin for `-`, up to the first byte past the limit.
fn read_start(path: &str) -> io::Result<Vec<u8>> {
    let reader: Box<dyn Read> =
        if path == "-" { Box::new(io::stdin()) } else { Box::new(File::open(path)?) };
    let mut bytes = Vec::new();
    reader.take(MAX_BYTES as u64 + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Parses a text, or the library scenario that it names.
fn parse(text: &str) -> Result<Scenario, Vec<ScenarioError>> {
    let resolved = Reference::read(text).and_then(|reference| {
        Scenario::parse(&reference.resolve(&library::text(reference.name)?)).ok()
    });
    resolved.map_or_else(|| Scenario::parse(text), Ok)
}

/// The command line that reads a file.
pub(crate) fn call_for_file(path: &str) -> String {
    match OtherFile::of(path, &read_start(path).unwrap_or_default()) {
        Some(other) => other.call(path),
        None => format!("highwater run {}", shell_word(path)),
    }
}

/// A path as a shell needs it: in quotes only if it has special characters.
pub(crate) fn shell_word(path: &str) -> Cow<'_, str> {
    shlex::try_quote(path).unwrap_or(path.into())
}

fn unreadable(source: &str, error: &io::Error) -> CommandResult {
    CommandResult::bad_input(match error.kind() {
        ErrorKind::NotFound => {
            let nearest = did_you_mean(&nearest_sources(source));
            if source.contains(['/', '.']) {
                format!("{source}: {error}{nearest}")
            } else {
                format!(
                    "there is no scenario `{source}`{nearest}\n`highwater list` prints the library, and `highwater list WORD` searches it"
                )
            }
        }
        ErrorKind::IsADirectory => {
            format!("{source}: this is a directory; name the .hw files in it")
        }
        _ => format!("{source}: {error}"),
    })
}

/// The scenario files beside a missing file, and the library's scenarios, that have a similar name.
fn nearest_sources(source: &str) -> Vec<String> {
    let path = Path::new(source);
    let stem = path.file_stem().unwrap_or_default().to_string_lossy();
    let entries = fs::read_dir(path.with_file_name(".")).into_iter().flatten().flatten();
    let file_names = entries.filter_map(|entry| entry.file_name().into_string().ok());
    let stems =
        Vec::from_iter(file_names.filter_map(|name| Some(name.strip_suffix(".hw")?.to_owned())));
    let source_of = |name: &str| {
        if stems.iter().any(|stem| stem == name) {
            path.with_file_name(format!("{name}.hw")).display().to_string()
        } else {
            name.to_owned()
        }
    };
    let mut names = Vec::<&str>::from_iter(scenario_names());
    names.extend(stems.iter().map(String::as_str));
    similar(&stem, names).into_iter().map(source_of).collect()
}

/// The version that settings choose for a scenario.
pub(crate) fn kafka(
    scenario: &Scenario,
    settings: &Settings,
) -> Result<KafkaVersion, CommandResult> {
    settings.checked(scenario).map_err(|error| CommandResult::bad_input(error.to_string()))
}

/// Plays a scenario. Another version alone leaves the script as strict as under its own.
pub(crate) fn play(scenario: &Rc<Scenario>, settings: Settings) -> Result<Timeline, CommandResult> {
    kafka(scenario, &settings)?;
    highwater_report::run(scenario, settings)
        .map_err(|error| CommandResult::bad_input(format!("{}: {error}", scenario.slug())))
}

/// The line that says which version a command has played.
pub(crate) fn version(kafka: KafkaVersion, lang: Lang) -> String {
    match kafka.release() {
        Some(_) => format!("Kafka {kafka}"),
        None => cli::generation(lang, kafka.generation(), kafka.generation().releases()),
    }
}
