//! What was probably meant by a command, flag, scenario or column that does not exist.

use std::path::Path;

use clap::Command;
use clap::error::{ContextKind, ContextValue, Error, ErrorKind};
use highwater_args::completion::scenario_names;
use highwater_args::{subcommands, versions};
use highwater_protocol::Generation;
use highwater_scenario::Settings;
use highwater_scenario::near::similar;
use highwater_scenario::settings::{Kind, Row, Setting};

use crate::before::QUESTIONS;
use crate::source;

const NPM_COMMANDS: [&str; 5] = ["html", "render", "assets", "markdown", "blog-script"];

/// The end of an error that offers some names. It is empty without names.
pub(crate) fn did_you_mean(names: &[impl AsRef<str>]) -> String {
    let quoted = Vec::from_iter(names.iter().map(|name| format!("`{}`", name.as_ref())));
    match &quoted[..] {
        [] => String::new(),
        [only] => format!("; did you mean {only}?"),
        [others @ .., last] => format!("; did you mean {} or {last}?", others.join(", ")),
    }
}

/// The text of clap's error, with the tips that need Highwater's names.
pub(crate) fn usage_error(mut error: Error, command: &Command, arguments: &[String]) -> String {
    let arguments = arguments.strip_prefix(&["help".to_owned()]).unwrap_or(arguments);
    let path = subcommands(command, arguments);
    let innermost = path.last().copied().unwrap_or(command);
    let context = |kind| error.get(kind).map(ToString::to_string).unwrap_or_default();
    match error.kind() {
        ErrorKind::InvalidSubcommand => {
            let name = context(ContextKind::InvalidSubcommand);
            if path.is_empty() && NPM_COMMANDS.contains(&&*name) {
                return format!(
                    "error: `{name}` is a command of the npm package; install that, and run `npx highwater {name}`"
                );
            }
            if path.is_empty()
                && let Some(call) = call_for_operand(&name)
            {
                error.remove(ContextKind::SuggestedSubcommand);
                add_tip(&mut error, format!("the command is missing; try `{call}`"));
            } else if error.get(ContextKind::SuggestedSubcommand).is_none() {
                let names = similar(&name, innermost.get_subcommands().map(Command::get_name));
                if let Some(name) = names.first() {
                    error.insert(
                        ContextKind::SuggestedSubcommand,
                        ContextValue::String((*name).to_owned()),
                    );
                } else if path.is_empty()
                    && let Some(scenario) = similar(&name, scenario_names()).first()
                {
                    add_tip(
                        &mut error,
                        format!("to run a scenario, try `highwater run {scenario}`"),
                    );
                }
            }
        }
        ErrorKind::UnknownArgument if !path.is_empty() => {
            if let Some(tip) = setting_tip(&context(ContextKind::InvalidArg), innermost) {
                error.remove(ContextKind::SuggestedArg);
                add_tip(&mut error, tip);
            }
        }
        _ => {}
    }
    error.to_string().trim_end().to_owned()
}

fn add_tip(error: &mut Error, tip: String) {
    error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
}

/// The command line for a question, a scenario or a file that was given without a command.
fn call_for_operand(operand: &str) -> Option<String> {
    if QUESTIONS.contains(&operand) {
        Some(format!("highwater before {operand}"))
    } else if scenario_names().any(|name| name == operand) {
        Some(format!("highwater run {operand}"))
    } else if Path::new(operand).is_file() {
        Some(source::call_for_file(operand))
    } else {
        None
    }
}

/// The settings with a similar name in Kafka, in scenarios, in links or among the flags, each with that name.
fn similar_settings(written: &str) -> Vec<(&'static str, &'static Row)> {
    let mut names = Vec::new();
    for row in Setting::ALL.iter().map(|setting| setting.row()) {
        let spellings = [Some(row.name), Some(row.text), row.other_name, row.link, row.flag];
        names.extend(spellings.into_iter().flatten().map(|name| (name, row)));
    }
    // Several statements can have a setting of one name, and only one of those settings has the flag.
    names.sort_by_key(|(_, row)| row.flag.is_none());
    let nearest = similar(written, names.iter().map(|(name, _)| *name));
    nearest
        .iter()
        .filter_map(|name| names.iter().find(|(known, _)| known == name).copied())
        .collect()
}

/// The tip for a flag that is named after a setting, such as `--min.insync.replicas`.
fn setting_tip(argument: &str, command: &Command) -> Option<String> {
    let written = argument.strip_prefix("--")?.split('=').next()?;
    let flags = || command.get_arguments().filter_map(clap::Arg::get_long);
    let (name, row) = *similar_settings(written).first()?;
    let is_exact = name.replace('.', "-") == written.replace('.', "-");
    // For a mistyped flag, clap's own tip is the better one.
    if !is_exact && !similar(written, flags()).is_empty() {
        return None;
    }
    match row.flag {
        Some(flag) if flags().any(|known| known == flag) => {
            Some(format!("the flag for {} is '--{flag}'", row.name))
        }
        Some(flag) if is_exact => {
            Some(format!("`{}` does not take '--{flag}'", command.get_name()))
        }
        None if written.contains(['.', '-']) && name.contains('.') => {
            Some(format!("{name} has no flag; set it in a scenario file"))
        }
        _ => None,
    }
}

/// The nearest valid spelling of a version or a `key=value` in a column of `compare`.
pub(crate) fn column_part(part: &str) -> Option<String> {
    let Some((key, value)) = part.split_once('=') else {
        return match similar(part, Generation::ALL.map(Generation::name)).first() {
            Some(generation) => Some((*generation).to_owned()),
            None => versions::nearest(part),
        };
    };
    similar_settings(key).into_iter().find_map(|(_, row)| {
        let corrected = if row.kind == Kind::Release {
            versions::nearest(value)
        } else {
            similar(value, row.kind.words()).first().map(|word| (*word).to_owned())
        };
        let key = row.link.unwrap_or(row.text);
        let mut values = [value].into_iter().chain(corrected.as_deref());
        let value = values.find(|value| Settings::default().take(key, value))?;
        Some(format!("{key}={value}"))
    })
}

/// The nearest spelling of a mark such as `broker-1` or `hw-1-0`, if its first word is mistyped.
pub(crate) fn mark(written: &str) -> Option<String> {
    const KINDS: [&str; 7] = ["cluster", "broker", "cache", "hw", "leo", "epoch", "isr"];
    let (kind, numbers) = written.split_at(written.find('-').unwrap_or(written.len()));
    let nearest = *similar(kind, KINDS).first()?;
    (nearest != kind).then(|| format!("{nearest}{numbers}"))
}
